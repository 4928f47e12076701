// The packaged Helm chart is accepted by a real API server, and its settings by the program. tools/kubernetes-trial runs its pods.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { blocksOf, read } from '../documents/pages.mjs';
import { program } from '../documents/program.mjs';
import { startApiServer } from './api_server.mjs';
import { Servers, chartVersion, lacks, root, run } from './programs.mjs';

const skip = lacks('helm', 'kubectl', 'kube-apiserver', 'etcd');
const servers = new Servers(fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-chart-')));
const chart = (await run(`${root}/packaging/helm/package`, [servers.folder])).trim();
const image = '--set=image.repository=localhost/touchline';
const everyValue = `--values=${root}/tests/system/kubernetes/every_value.yaml`;
let api;

const secret = (name, stringData) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData });

/** Lets the API server store another project's kind of object. It does not check the object's fields. */
function customKind(group, kind) {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema }]
    }
  };
}

before(async () => {
  if (skip) return;
  api = await startApiServer(servers, await freePorts(3, 0));
  await api.create(
    customKind('monitoring.coreos.com', 'PodMonitor'),
    customKind('monitoring.coreos.com', 'PrometheusRule'),
    customKind('cert-manager.io', 'Certificate'),
    secret('bucket', { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' }),
    secret('mail', { password: 'secret' }),
    secret('backup-key', { key: randomBytes(16).toString('hex') }),
    ...['new-key', 'old-key'].map(name => secret(name, { key: randomBytes(32).toString('hex') }))
  );
  await servers.until('the custom kinds', () => api.get('podmonitors,prometheusrules,certificates'));
});

after(async () => {
  await servers.stop();
  fs.rmSync(servers.folder, { recursive: true });
});

const podTemplate = async release => (await api.get(`statefulset/${release}-touchline`)).spec.template;

async function contentsOf({ configMap, secret }) {
  if (configMap) return (await api.get('configmap', configMap.name)).data;
  const { data } = await api.get('secret', secret.name);
  const items = secret.items ?? Object.keys(data).map(key => ({ key, path: key }));
  return Object.fromEntries(items.map(x => [x.path, atob(data[x.key])]));
}

/** Runs `config check` with the files and the environment that a release's first pod would have. */
async function checkSettings(release) {
  const { containers, volumes } = (await podTemplate(release)).spec;
  for (const { name, mountPath } of containers[0].volumeMounts.filter(x => x.readOnly)) {
    const volume = volumes.find(x => x.name === name);
    for (const source of volume.projected?.sources ?? [volume])
      for (const [file, text] of Object.entries(await contentsOf(source)))
        servers.write(`${release}${mountPath}/${file}`, text);
  }
  const env = { TOUCHLINE_NODE: 'node-1', TOUCHLINE_DATA_DIRECTORY: servers.path(release) };
  for (const x of containers[0].envFrom)
    Object.assign(env, await contentsOf({ configMap: x.configMapRef, secret: x.secretRef }));
  for (const { name, value = '' } of containers[0].env) env[name] = value;
  env.TOUCHLINE_CONFIG = servers.path(release + env.TOUCHLINE_CONFIG);
  return run(program, ['config', 'check'], { env });
}

/** Includes the hook. The API server warns about a pod template that breaks the namespace's security standard. */
const validate = (...options) =>
  api.shell(
    `helm template strict '${chart}' '${options.join("' '")}' | kubectl create --dry-run=server --warnings-as-errors --filename=-`
  );

test("the chart has the program's version, and passes Helm's lint", { skip }, async () => {
  const version = (await run(program, ['--version'])).trim();
  assert.equal(chartVersion, version);
  assert.ok((await api.helm('template', chart, image)).includes(`"localhost/touchline:${version}"`));
  await api.helm('lint', '--strict', chart, everyValue);
});

test('every object is valid, and every pod is restricted', { skip }, async () => {
  assert.match(await validate(everyValue), /job.batch/);
  assert.match(await validate(image, '--set=tls.issuerRef.name=own'), /certificate.cert-manager.io/);
  assert.doesNotMatch(await validate(image, '--set=tls.existingSecret=own,replicaCount=1'), /secret|disruption/);
  await assert.rejects(validate(image, '--set=securityContext.allowPrivilegeEscalation=true'), /PodSecurity/);
});

test('the program accepts the settings of one node, and names a wrong one', { skip }, async () => {
  await api.helm('install', 'single', chart, image, '--set=replicaCount=1');
  assert.match(await checkSettings('single'), /1 node/);
  const before = await podTemplate('single');
  await api.helm('upgrade', 'single', chart, '--reuse-values', '--set=settings.front.public-raeds=true');
  assert.notDeepEqual(await podTemplate('single'), before);
  await assert.rejects(checkSettings('single'), /public-raeds/);
});

test('the program accepts the settings with every value, and Prometheus the rules', { skip }, async () => {
  await api.helm('install', 'full', chart, everyValue);
  assert.match(await checkSettings('full'), /5 nodes/);
  const { spec } = await api.get('prometheusrule/full-touchline');
  const count = read('config/prometheus-alerts.yml').match(/- (alert|record):/g).length;
  assert.match(
    await run('promtool', ['check', 'rules', servers.write('rules.json', spec)]),
    new RegExp(` ${count} rules`)
  );
  const job = (await api.get('podmonitor/full-touchline')).spec.podMetricsEndpoints[0].relabelings[0].replacement;
  const selectors = spec.groups.flatMap(x => x.rules).flatMap(x => [...x.expr.matchAll(/job=~?"(.*?)"/g)]);
  assert.ok(selectors.length > 0);
  for (const [, pattern] of selectors) assert.match(job, new RegExp(`^${pattern}$`));
});

test("the manual's examples work together", { skip }, async () => {
  const examples = blocksOf(read('docs/operator/kubernetes.md')).filter(x => /^(?!restore)\w+:\n/.test(x.content));
  await api.helm(
    'install',
    'manual',
    chart,
    ...examples.map(x => `--values=${servers.write(`${x.line}.yaml`, x.content)}`)
  );
  assert.match(await checkSettings('manual'), /3 nodes/);
});

test('scaling keeps the certificate and the pods, and waits for the drain', { skip }, async () => {
  const upgrade = (size, ...options) =>
    api.helm('upgrade', '--install', 'size', chart, image, `--set=replicaCount=${size}`, ...options);
  const state = async () => [await podTemplate('size'), (await api.get('secret/size-touchline-nodes')).data];
  await upgrade(3);
  const before = await state();
  await upgrade(5, '--no-hooks', '--set=createCluster=false');
  assert.deepEqual(await state(), before);
  assert.doesNotMatch(await upgrade(5, '--dry-run=server'), /pre-upgrade/);
  // No Job can finish here.
  await assert.rejects(upgrade(3, '--timeout=1s'), /pre-upgrade/);
  assert.equal((await api.get('statefulset/size-touchline')).spec.replicas, 5);
  // The unfinished resize must not block the repair of a cluster that is down.
  assert.doesNotMatch(await upgrade(5, '--dry-run=server'), /pre-upgrade/);
  const quorum = JSON.stringify({ status: { replicas: 5, readyReplicas: 3 } });
  await api.kubectl('patch', 'statefulset/size-touchline', '--subresource=status', `--patch=${quorum}`);
  assert.match(await upgrade(5, '--dry-run=server'), /pre-upgrade/);
});

test('a restore replaces no nodes or volumes, and the nodes wait for it', { skip }, async () => {
  const restore = [everyValue, '--set=restore.from=s3://league/old,restore.at=2026-12-23 14:30'];
  assert.doesNotMatch(await validate(...restore), /statefulset/);
  await api.helm('install', 'running', chart, image);
  await assert.rejects(api.helm('upgrade', 'running', chart, ...restore), /already has nodes/);
  await api.helm('install', 'restored', chart, ...restore);
  await assert.rejects(api.helm('upgrade', 'restored', chart, everyValue), /has not succeeded/);
  await api.helm('uninstall', 'restored');
  assert.equal((await api.get('pvc/data-restored-touchline-0')).metadata.deletionTimestamp, undefined);
  await assert.rejects(api.helm('install', 'restored', chart, ...restore), /needs new volumes/);
});

test('a wrong value is refused with its name', { skip }, async () => {
  for (const [value, error] of [
    ['image.repository=', /image.repository is not set/],
    ['replicas=3', /'replicas' not allowed/],
    ['replicaCount=0', /replicaCount/],
    ['replicaCount=2', /Set replicaCount to 1/],
    ['fullnameOverride=1st', /Set fullnameOverride/],
    ['tls.existingSecret=a,tls.issuerRef.name=b', /Choose one/],
    ['ingress.host=', /ingress.host is not set/],
    ['trustedProxies=null', /trustedProxies is empty/],
    ['backup.folder=/backups', /backup.folder is not in a bucket/],
    ['backup.credentialsSecret=', /needs backup.credentialsSecret/],
    ['restore.from=s3://league/new/', /new, empty folder/],
    ['restore.at=now', /restore.at needs/],
    ['mail.from=', /mail.from is not set/],
    ['ingress.enabled=false', /mail.address is not set/],
    ['mail.user=', /both or neither/],
    ['settings.touchline.data-directory=/tmp', /data-directory is managed by the chart/]
  ])
    await assert.rejects(
      api.helm('template', chart, everyValue, `--set=${value}`),
      x => error.test(x.message.replace(/.*/, '')),
      value
    );
});
