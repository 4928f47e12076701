// Nodes that run as the pods of a StatefulSet do: as process 1 of an ordinary user, with their own
// host name, volume and address, settings from the environment, and one mounted certificate.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePorts } from '../free_ports.mjs';
import { eventually } from './real_cluster.mjs';

const user = 10001;
const namespaces = ['--mount', '--uts', '--pid', '--fork', '--kill-child'];
const hostOf = id => `pod-${id - 1}.peers.test`;

/** Names resolve only through the test's own hosts file. */
const enter = `mount --bind hosts /etc/hosts && mount --bind nsswitch.conf /etc/nsswitch.conf &&
  hostname "$0" && exec setpriv --reuid ${user} --regid ${user} --clear-groups --pdeathsig KILL "$@"`;

export const canRunPods = () =>
  process.getuid() === 0 && spawnSync('unshare', [...namespaces, 'setpriv', '--reuid', `${user}`, 'true']).status === 0;

export class PodCluster {
  /** Pods that start from now on get this count. */
  count = 1;
  pods = new Map();
  /** What each node's name resolves to. */
  addresses = new Map();
  #running = new Set();
  #serial = 1;

  static async create(t) {
    const cluster = new PodCluster();
    cluster.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-pods-'));
    t.after(() => cluster.#remove());
    [cluster.port, cluster.httpPort] = await freePorts(2, 0);
    fs.chmodSync(cluster.folder, 0o755);
    fs.copyFileSync(path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline'), cluster.path('touchline'));
    fs.writeFileSync(cluster.path('nsswitch.conf'), 'hosts: files\n');
    cluster.publish();
    cluster.issue('ca', '/CN=authority');
    cluster.renewCertificate();
    return cluster;
  }

  path(name) {
    return path.join(this.folder, name);
  }

  /** Writes NAME.pem and NAME.key. With hosts, the authority signs the certificate. */
  issue(name, subject, hosts = []) {
    const names = hosts.map(x => `DNS:${x}`).join(',');
    const signed = names && ` -CA ca.pem -CAkey ca.key -addext subjectAltName=${names}`;
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key`;
    const words = `req -x509 -days 90 ${key} -subj ${subject} -out ${name}.pem${signed}`;
    execFileSync('openssl', words.split(' '), { cwd: this.folder, stdio: 'pipe' });
    fs.chownSync(this.path(`${name}.key`), 0, user);
    fs.chmodSync(this.path(`${name}.key`), 0o440);
  }

  /** Swaps a symbolic link, as the kubelet does. */
  renewCertificate(ids = [1, 2, 3, 4, 5]) {
    const version = `secret-${++this.#serial}`;
    fs.mkdirSync(this.path(version));
    this.issue(`${version}/tls`, '/CN=nodes', ids.map(hostOf));
    fs.symlinkSync(version, this.path('next'));
    fs.renameSync(this.path('next'), this.path('secret'));
  }

  publish() {
    fs.writeFileSync(this.path('hosts'), [...this.addresses].map(([id, x]) => `${x} ${hostOf(id)}\n`).join(''));
  }

  #spawn(hostName, words, more) {
    const env = {
      PATH: process.env.PATH,
      TOUCHLINE_DATA_DIRECTORY: hostName,
      TOUCHLINE_PARTITIONS: '3',
      TOUCHLINE_CLUSTER_NAME: 'pods',
      TOUCHLINE_CLUSTER_PEERS_HOST: 'pod-{ordinal}.peers.test',
      TOUCHLINE_CLUSTER_PEERS_PORT: this.port,
      TOUCHLINE_CLUSTER_PEERS_COUNT: this.count,
      TOUCHLINE_CLUSTER_RECONNECT_MAX: '300ms',
      TOUCHLINE_CLUSTER_LIMITS_JOURNAL_BYTES: 4 << 20,
      TOUCHLINE_CLUSTER_TLS_CA: 'ca.pem',
      TOUCHLINE_CLUSTER_TLS_CERTIFICATE: 'secret/tls.pem',
      TOUCHLINE_CLUSTER_TLS_KEY: 'secret/tls.key',
      ...more
    };
    const command = [...namespaces, 'sh', '-c', enter, hostName, './touchline', ...words];
    const child = spawn('unshare', command, { cwd: this.folder, env });
    const pod = { child, output: '', log: '', ended: once(child, 'close').then(([status]) => status) };
    child.stdout.on('data', x => (pod.output += x));
    child.stderr.on('data', x => (pod.log += x));
    this.#running.add(pod);
    return pod;
  }

  /** Starts a pod at a new address, after opening its volume to the group as fsGroup does. */
  start(id, { address = `127.0.65.${++this.#serial}`, isPublished = true, env = {} } = {}) {
    const volume = this.path(`pod-${id - 1}`);
    fs.mkdirSync(path.join(volume, 'lost+found'), { recursive: true });
    const open = `chgrp -R ${user} . && chmod -R g+rwX . && find . -type d -exec chmod g+s {} +`;
    execFileSync('sh', ['-c', open], { cwd: volume });
    if (isPublished) this.addresses.set(id, address);
    this.publish();
    const pod = this.#spawn(`pod-${id - 1}`, ['node'], {
      TOUCHLINE_CLUSTER_PEERS_LISTEN: `${address}:${this.port}`,
      TOUCHLINE_FRONT_LISTEN: `${address}:${this.httpPort}`,
      ...env
    });
    this.pods.set(id, Object.assign(pod, { address }));
    return pod;
  }

  signal(id, name) {
    const { pid } = this.pods.get(id).child;
    process.kill(Number(execFileSync('pgrep', ['-P', `${pid}`])), name);
  }

  /** Deletes a pod, whose name then stops resolving, and returns its exit status. */
  async stop(id) {
    this.signal(id, 'SIGTERM');
    const status = await this.pods.get(id).ended;
    this.addresses.delete(id);
    this.publish();
    return status;
  }

  loseVolume(id) {
    fs.rmSync(this.path(`pod-${id - 1}`), { recursive: true });
  }

  /** The status of a probe, or 0 without an answer. */
  probe(id, route = '/readyz?scope=node') {
    return fetch(`http://${this.pods.get(id).address}:${this.httpPort}${route}`).then(
      x => x.status,
      () => 0
    );
  }

  async ready(...ids) {
    for (const id of ids) await this.#until(id, async () => (await this.probe(id)) === 200, 'is ready');
  }

  logs(id, text) {
    return this.#until(id, () => this.pods.get(id).log.includes(text), `logs "${text}"`);
  }

  #until(id, isTrue, what) {
    return eventually(isTrue, `node ${id} ${what}`).catch(error => {
      throw new Error(`${error.message}\n${this.pods.get(id).log}`);
    });
  }

  /** Runs a command in a pod without a volume, as a Helm hook does. */
  run(...words) {
    return this.runWith(undefined, ...words);
  }

  async runWith(input, ...words) {
    const job = this.#spawn('job', words);
    job.child.stdin.end(input);
    if ((await job.ended) !== 0) throw new Error(`${words.join(' ')}: ${job.log}`);
    return job.output;
  }

  async #remove() {
    for (const pod of this.#running) pod.child.kill('SIGKILL');
    await Promise.all([...this.#running].map(x => x.ended));
    fs.rmSync(this.folder, { recursive: true, force: true });
  }
}
