// The steps of tools/kubernetes-trial. They follow one installation through its life, with the commands that the manual prints.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { PrintedLines } from '../packaging/printed_lines.mjs';
import { namespace, startApiServer } from './api_server.mjs';
import { Load } from './load.mjs';
import { Servers, chartVersion, flags, lacks, root, run } from './programs.mjs';
import { importImage, startWorker, workerAddress } from './worker.mjs';

assert.equal(lacks('kubelet', 'coredns'), false);
const servers = new Servers(process.argv[2]);
const api = await startApiServer(servers, [6443, 2379, 2380]);
await startWorker(servers, api);
await importImage(servers.path('image.tar'));

const manual = new PrintedLines(['kubernetes.md']);
const isCommand = /^(helm |kubectl |\()/;
const load = new Load();
/** The steps in which commands failed. */
const disrupted = [];
const password = 'correct horse battery';
const values = {
  image: { repository: 'localhost/touchline', pullPolicy: 'Never' },
  replicaCount: 3,
  zones: { enabled: true },
  encryption: { keySecret: 'storage-key' }
};

async function type(section, pattern = isCommand) {
  let output = '';
  for (const { text } of manual.take('kubernetes.md', section, pattern)) output += await api.shell(text);
  return output;
}

const applyLine = manual.take('kubernetes.md', 'Install', /^helm/)[0].text.replace('VERSION', chartVersion);
function apply(changes, options = '--timeout 6m') {
  servers.write('values.yaml', Object.assign(values, changes));
  return api.shell(`${applyLine} ${options}`);
}

const pods = async () => (await api.get('pods', '--selector=app.kubernetes.io/component=node')).items;
const podIds = async () => (await pods()).map(x => x.metadata.uid);
const isReady = pod =>
  !pod.metadata.deletionTimestamp && pod.status.conditions?.some(x => x.type === 'Ready' && x.status === 'True');
const touchline = (...args) => api.kubectl('exec', 'touchline-0', '--', 'touchline', ...args);
const createKey = name =>
  api.kubectl('create', 'secret', 'generic', name, `--from-literal=key=${randomBytes(32).toString('hex')}`);
const findService = async () => (load.address = (await api.get('service/touchline')).spec.clusterIP);

/** Waits until the pods are ready, and are exactly the cluster's nodes. */
const settle = () =>
  servers.until(`${values.replicaCount} nodes`, async () => {
    assert.deepEqual((await pods()).map(isReady), Array(values.replicaCount).fill(true));
    const text = await touchline('nodes');
    assert.deepEqual(
      text.match(/^ *\d+ .*/gm).map(x => / active /.test(x)),
      Array(values.replicaCount).fill(true),
      text
    );
    return true;
  });

async function step(name, action) {
  console.log(`${Math.round(process.uptime())} s: ${name}`);
  try {
    await action();
    await settle();
    let count = 0;
    for (const { status } of await pods()) {
      await servers.until('a quorum', async () => (await fetch(`http://${status.podIP}:8080/readyz`)).ok);
      count = await load.check(`${status.podIP}:8080`);
    }
    console.log(`  Every pod serves all ${count} acknowledged commands.`);
  } catch (error) {
    console.log(
      await api.shell(
        'kubectl get pods,pvc --output=wide; kubectl logs --selector app.kubernetes.io/name=touchline --all-containers --prefix || true'
      )
    );
    throw error;
  }
}

/** Unless the step `isOutage`, no command may fail. */
const stepUnderLoad = (name, action, { isOutage = false } = {}) =>
  step(name, async () => {
    const { acknowledged, slowestMs, failures } = await load.during(() => action().then(settle));
    console.log(
      `  ${acknowledged} commands were acknowledged, the slowest in ${slowestMs} ms, and ${failures.length} failed.`
    );
    assert.ok(acknowledged > 0, failures[0]);
    if (isOutage || failures.length === 0) return;
    console.log(failures.slice(0, 10));
    disrupted.push(name);
  });

async function startBucket() {
  const endpoint = `http://${workerAddress}:8333`;
  const installed = `${root}/build/seaweedfs/bin/weed`;
  const identities = [
    { name: 'league', actions: ['Admin'], credentials: [{ accessKey: 'YOUR_ID', secretKey: 'YOUR_SECRET' }] }
  ];
  servers.start(fs.existsSync(installed) ? installed : 'weed', [
    'server',
    ...flags({
      s3: true,
      ip: workerAddress,
      dir: 'bucket',
      's3.config': servers.write('bucket/s3.json', { identities }),
      'master.volumeSizeLimitMB': 64,
      'master.telemetry': false,
      'volume.port': 8090
    })
  ]);
  await servers.until('the bucket', () =>
    run('curl', ['-fi', '-XPUT', '--aws-sigv4', 'aws:amz:eu-west-2:s3', '-uYOUR_ID:YOUR_SECRET', `${endpoint}/league`])
  );
  return { endpoint, region: 'eu-west-2', credentialsSecret: 'bucket', keySecret: 'backup-key' };
}

/** Follows the notes that Helm has printed. */
async function createFirstAccount(notes) {
  const link = new URL(await servers.until('the link', () => api.shell(notes.match(/kubectl .* logs .*/)[0])));
  const forwarder = new Servers(servers.folder);
  forwarder.start('kubectl', [
    `--kubeconfig=${api.kubeconfig}`,
    ...notes.match(/kubectl (.* port-forward .*)/)[1].split(' ')
  ]);
  await forwarder.until('the page', async () => (await (await fetch(link)).text()).includes('<html'));
  const account = { code: link.hash.split('/').at(-1), account: 'ops', name: 'Operator', password };
  load.token = (await load.request('/first-account', account, link.host)).token;
  await forwarder.stop();
}

async function replaceFirstVolume(remove) {
  const volume = async () => (await api.get('pvc/data-touchline-0')).spec.volumeName;
  const before = await volume();
  await remove();
  await settle();
  assert.notEqual(await volume(), before);
}

await step('First start', async () => {
  await createKey('storage-key');
  await type('Back up', /create secret|urandom/);
  await createFirstAccount(await apply({ backup: { ...(await startBucket()), folder: 's3://league/backups' } }));
  assert.match(await type('Install'), /london/);
  await findService();
});

await stepUnderLoad('Rolling restart', async () => {
  const before = (await pods()).map(x => x.status.podIP);
  await type('Restart and upgrade');
  assert.ok((await pods()).every(x => !before.includes(x.status.podIP)));
});

await stepUnderLoad('Pod 0 loses its volume', () => replaceFirstVolume(() => type('Replace a volume')));

await stepUnderLoad('From 3 to 5 nodes', async () => {
  const before = await podIds();
  await apply({ replicaCount: 5 });
  assert.deepEqual((await podIds()).slice(0, 3), before);
});

await stepUnderLoad('From 5 to 3 nodes', () => apply({ replicaCount: 3 }));

await stepUnderLoad('A rollback to 5 nodes, with their old volumes', async () => {
  await api.helm('rollback', 'touchline', '--wait');
  values.replicaCount = 5;
});

await stepUnderLoad('From 5 to 3 nodes, drained by hand', async () => {
  await type('Scale', /^kubectl .* resize/);
  await apply({ replicaCount: 3 }, '--no-hooks');
  await type('Scale');
});

await stepUnderLoad('Only one pod can be evicted', async () => {
  const evict = name =>
    api.kubectl(
      'create',
      `--raw=/api/v1/namespaces/${namespace}/pods/${name}/eviction`,
      '--filename',
      servers.write('eviction.json', { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } })
    );
  await servers.until('an eviction', () => evict('touchline-1'));
  await assert.rejects(evict('touchline-2'), /disruption budget/);
});

await stepUnderLoad('A wrong setting stops one pod, and is corrected', async () => {
  const before = await podIds();
  await apply({ settings: { front: { 'public-raeds': true } } }, '--wait=hookOnly');
  await servers.until('the error', async () => /public-raeds/.test(await api.kubectl('logs', 'touchline-2')));
  await apply({ settings: {} });
  assert.deepEqual((await podIds()).slice(0, 2), before.slice(0, 2));
});

await stepUnderLoad(
  'All pods are killed and get new addresses, and pod 0 loses its volume',
  () =>
    replaceFirstVolume(async () => {
      await api.kubectl('delete', 'pvc/data-touchline-0', '--wait=false');
      await api.kubectl('delete', 'pods', '--all', '--grace-period=1');
    }),
  { isOutage: true }
);

await step('Backup and restore', async () => {
  // The schedule has made the first one.
  assert.match(await type('Back up'), /Backup 2 covers/);
  await type('Restore', /^helm|delete/);
  assert.deepEqual((await api.get('pvc')).items, []);
  await apply({
    restore: { from: values.backup.folder },
    backup: { ...values.backup, folder: 's3://league/backups-2' }
  });
  assert.match(await type('Restore'), /restored/i);
  await apply({ restore: {}, createCluster: false });
  await findService();
  load.token = '';
  load.token = (await servers.until('a sign-in', () => load.request('/tokens', { user: 'ops', password }))).token;
});

await stepUnderLoad('From 3 nodes to 1', async () => {
  await apply({ replicaCount: 1 });
  await api.kubectl('delete', 'pvc', 'data-touchline-1', 'data-touchline-2');
});

await step('The single node gets a new encryption key', async () => {
  await createKey('second-key');
  await apply({ encryption: { keySecret: 'second-key', oldKeySecret: 'storage-key' } });
  await apply({ encryption: { keySecret: 'second-key' } });
});
await stepUnderLoad('From 1 node to 3', () => apply({ replicaCount: 3 }));

assert.deepEqual(
  manual.left.filter(x => isCommand.test(x.text)),
  []
);
assert.deepEqual(disrupted, []);
await servers.stop();
console.log(`The trial has passed after ${Math.round(process.uptime())} s.`);
