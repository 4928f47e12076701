// Everything besides the API server that real pods need: controllers, a scheduler, a kubelet, containerd, services, DNS and volumes.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { flags, run } from './programs.mjs';

/** The address at which pods reach this process's servers. */
export const workerAddress = '10.200.0.1';
const podNetwork = '10.244.0.0/24';
const socket = '/run/containerd/trial.sock';
const pauseImage = 'localhost/pause:1';
const volumes = 24;

export const importImage = file => run('ctr', ['--address', socket, '--namespace=k8s.io', 'images', 'import', file]);

/** Builds the image whose idle process holds a pod's namespaces. */
async function buildPauseImage(servers) {
  const cwd = servers.path('pause');
  servers.write('pause/pause.c', '#include <unistd.h>\nint main(void) { for (;;) pause(); }\n');
  await run('cc', ['-static', '-o', 'pause', 'pause.c'], { cwd });
  await run('tar', ['--mode=755', '-cf', 'layer.tar', 'pause'], { cwd });
  const digest = createHash('sha256')
    .update(fs.readFileSync(`${cwd}/layer.tar`))
    .digest('hex');
  servers.write('pause/config.json', {
    architecture: 'amd64',
    os: 'linux',
    config: { Entrypoint: ['/pause'] },
    rootfs: { type: 'layers', diff_ids: [`sha256:${digest}`] }
  });
  servers.write('pause/manifest.json', [{ Config: 'config.json', RepoTags: [pauseImage], Layers: ['layer.tar'] }]);
  await run('tar', ['-cf', 'image.tar', 'manifest.json', 'config.json', 'layer.tar'], { cwd });
  return `${cwd}/image.tar`;
}

async function startContainerd(servers) {
  servers.write('cni/pods.conflist', {
    cniVersion: '0.4.0',
    name: 'pods',
    plugins: [{ type: 'ptp', ipam: { type: 'host-local', subnet: podNetwork, routes: [{ dst: '10.0.0.0/8' }] } }]
  });
  const settings = `version = 2
root = "${servers.path('containerd')}"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[grpc]
address = "${socket}"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${pauseImage}"
# The trial loads no profile into the kernel, and takes no priority over the machine's other processes.
disable_apparmor = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
conf_dir = "${servers.path('cni')}"
`;
  servers.start('containerd', ['--config', servers.write('containerd.toml', settings)]);
  const image = await buildPauseImage(servers);
  await servers.until('containerd', () => importImage(image), 60);
}

function startKubelet(servers, kubeconfig) {
  const config = servers.write('kubelet.json', {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    containerRuntimeEndpoint: `unix://${socket}`,
    authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
    clusterDNS: [workerAddress],
    clusterDomain: 'cluster.local',
    resolvConf: '',
    failSwapOn: false,
    oomScoreAdj: 0,
    maxOpenFiles: 4096,
    makeIPTablesUtilChains: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'nodefs.available': '100Mi' },
    volumePluginDir: servers.path('plugins'),
    podLogsDir: servers.path('pods')
  });
  servers.start(
    'kubelet',
    flags({
      config,
      kubeconfig,
      'root-dir': servers.path('kubelet'),
      'node-ip': workerAddress,
      'node-labels': 'topology.kubernetes.io/zone=london'
    })
  );
}

/** A volume is never reused, so a new claim gets an empty one. */
function emptyVolume(servers, name) {
  fs.mkdirSync(servers.path(`volumes/${name}`), { recursive: true });
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      capacity: { storage: '10Gi' },
      accessModes: ['ReadWriteOnce'],
      local: { path: servers.path(`volumes/${name}`) },
      nodeAffinity: {
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] }] }
      }
    }
  };
}

export async function startWorker(servers, api) {
  assert(process.env.TOUCHLINE_ISOLATED, 'A kubelet changes its machine. Run this with tools/kubernetes-trial.');
  const { kubeconfig } = api;
  await run('ip', ['-batch', '-'], {
    input: `link add worker type bridge\naddress add ${workerAddress}/24 dev worker\nlink set worker up\nroute add 10.96.0.0/24 dev worker\n`
  });
  await startContainerd(servers);
  startKubelet(servers, kubeconfig);
  const alone = { kubeconfig, 'leader-elect': false, 'secure-port': 0 };
  servers.start('kube-controller-manager', flags({ ...alone, 'flex-volume-plugin-dir': servers.path('plugins') }));
  servers.start('kube-scheduler', flags(alone));
  servers.start(
    'kube-proxy',
    flags({ kubeconfig, 'proxy-mode': 'nftables', 'conntrack-max-per-core': 0, 'oom-score-adj': 0 })
  );
  // As in most clusters, answers can be 30 seconds out of date.
  servers.start('coredns', [
    '-conf',
    servers.write(
      'Corefile',
      `. {\nbind ${workerAddress}\nkubernetes cluster.local {\nkubeconfig ${kubeconfig} test\nttl 30\n}\ncache 30\n}\n`
    )
  ]);
  await api.create(...Array.from({ length: volumes }, (_, i) => emptyVolume(servers, `volume-${i}`)));
  await servers.until('the kubelet', () => api.kubectl('wait', '--for=condition=Ready', 'node/worker'));
}
