// A real Kubernetes API server with its etcd, on loopback.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { flags, run } from './programs.mjs';

export const namespace = 'league';

/** Starts the server, with a namespace that enforces the restricted Pod Security Standard, and returns its clients. */
export async function startApiServer(servers, [port, etcdPort, etcdPeerPort]) {
  const etcd = `http://127.0.0.1:${etcdPort}`;
  servers.start(
    'etcd',
    flags({
      'data-dir': 'etcd',
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': `http://127.0.0.1:${etcdPeerPort}`
    })
  );
  await servers.until('etcd', async () => (await fetch(`${etcd}/health`)).ok);
  const token = randomUUID();
  const key = servers.write(
    'accounts.key',
    generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'sec1', format: 'pem' })
  );
  servers.start(
    'kube-apiserver',
    flags({
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port,
      'cert-dir': 'api',
      'token-auth-file': servers.write('tokens.csv', `${token},admin,admin,system:masters\n`),
      'service-account-issuer': 'https://127.0.0.1',
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      'service-cluster-ip-range': '10.96.0.0/24',
      'kubelet-preferred-address-types': 'InternalIP',
      'feature-gates': 'PodTopologyLabelsAdmission=true'
    })
  );
  const kubeconfig = servers.write('kubeconfig', {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: 'test',
        cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': servers.path('api/apiserver.crt') }
      }
    ],
    users: [{ name: 'admin', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin', namespace } }],
    'current-context': 'test'
  });
  const options = { cwd: servers.folder, env: { KUBECONFIG: kubeconfig, HOME: servers.folder } };
  const api = {
    kubeconfig,
    shell: line => run('bash', ['-eo', 'pipefail', '-c', line], options),
    helm: (...args) => run('helm', args, options),
    kubectl: (...args) => run('kubectl', args, options),
    get: async (...args) => JSON.parse(await api.kubectl('get', ...args, '--output=json')),
    create: (...items) =>
      run('kubectl', ['create', '--filename=-'], {
        ...options,
        input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
      })
  };
  await servers.until('the API server', () => api.kubectl('get', '--raw=/readyz'));
  await api.create({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } }
  });
  return api;
}
