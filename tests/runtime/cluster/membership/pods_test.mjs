// Nodes that are named by a pattern: creating a cluster, returning to it, and resizing it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { canRunPods, PodCluster } from '../../../support/cluster/pod_cluster.mjs';
import { eventually } from '../../../support/cluster/real_cluster.mjs';

const skip = !canRunPods() && 'it needs root and namespaces';

const addTeam = (cluster, name) => cluster.run('send', 'team.create', '--id', name, 'league=town.1', `name=${name}`);
const hasTeams = (cluster, count) =>
  eventually(
    async () => JSON.parse(await cluster.run('send', 'team.list', 'league=town.1')).teams?.length === count,
    `${count} teams`
  );

async function grow(cluster, ...ids) {
  cluster.count = Math.max(cluster.count, ...ids);
  for (const id of ids) cluster.start(id);
  await cluster.ready(...ids);
}

test('a cluster grows from one node, and an empty first pod never creates another', { skip }, async t => {
  const cluster = await PodCluster.create(t);
  cluster.start(1, { env: { TOUCHLINE_CLUSTER_MAY_CREATE: 'false' } });
  await cluster.logs(1, 'waiting for a node of the cluster');
  assert.equal(await cluster.stop(1), 0);
  await grow(cluster, 1);
  await addTeam(cluster, 'ash');

  assert.equal(await cluster.start(2).ended, 2);
  await cluster.logs(2, 'cluster.peers.count is 1');
  cluster.count = 3;
  const readiness = `http://${cluster.start(2).address}:${cluster.httpPort}/readyz?scope=node`;
  await eventually(() => cluster.probe(2), 'node 2 answers');
  await eventually(
    async () => (await (await fetch(readiness)).text()).includes('not connected to node 3'),
    'node 2 waits for the other new pod'
  );
  await grow(cluster, 3);
  await cluster.ready(2);

  // The only founder is empty and still has the old count. The others cannot resolve its name.
  await cluster.stop(1);
  cluster.loseVolume(1);
  const { address } = cluster.start(1, { isPublished: false, env: { TOUCHLINE_CLUSTER_PEERS_COUNT: '1' } });
  await cluster.logs(1, 'connected to node');
  cluster.addresses.set(1, address);
  cluster.publish();
  await cluster.ready(1);
  await hasTeams(cluster, 1);

  // Without a quorum, a node stays ready for its public pages.
  await Promise.all([cluster.stop(2), cluster.stop(3)]);
  await eventually(async () => (await cluster.probe(1, '/readyz')) === 503, 'the quorum is lost');
  assert.equal(await cluster.probe(1), 200);

  await cluster.stop(1);
  cluster.loseVolume(1);
  cluster.start(1);
  await cluster.logs(1, 'waiting for node 2');
  cluster.start(2);
  await eventually(() => cluster.probe(1), 'node 1 has the map');
  assert.equal(await cluster.probe(1), 503);
  cluster.start(3);
  await cluster.ready(1, 2, 3);
  await hasTeams(cluster, 1);
});

test('pods return at other addresses, and one that is ready can be relied on', { skip }, async t => {
  const cluster = await PodCluster.create(t);
  await grow(cluster, 1, 2, 3);
  await addTeam(cluster, 'ash');

  // The old process keeps its connections open and says nothing.
  cluster.signal(2, 'SIGSTOP');
  cluster.loseVolume(2);
  await grow(cluster, 2);
  assert.equal(await cluster.stop(1), 0);
  assert.match(cluster.pods.get(1).log, /transferring leadership/u);
  await addTeam(cluster, 'elm');

  // Node 2 takes over the address to which node 1's name still resolves.
  await cluster.stop(2);
  const { address } = cluster.pods.get(1);
  cluster.addresses.set(1, address);
  cluster.start(2, { address, isPublished: false });
  await cluster.logs(2, 'connected to node');
  cluster.addresses.set(2, address);
  cluster.start(1, { env: { TOUCHLINE_CLUSTER_ZONE: 'West_1' } });
  await cluster.ready(1, 2);
  await cluster.stop(2);
  await addTeam(cluster, 'oak');
  await hasTeams(cluster, 3);
  assert.match(await cluster.run('nodes'), /west-1/u);
});

test('a cluster goes from 3 nodes to 5, 3, 5 and 1', { skip }, async t => {
  const cluster = await PodCluster.create(t);
  cluster.renewCertificate([1, 2, 3]);
  await grow(cluster, 1, 2, 3);
  await addTeam(cluster, 'ash');
  const invitation = await cluster.run('account', 'create', 'ada', '--role', 'operator');
  await cluster.runWith(
    'a long password\na long password\n',
    'account',
    'activate',
    /[^\s"]+:\d+:[^\s"]+/u.exec(invitation)[0]
  );
  cluster.renewCertificate();
  await grow(cluster, 4, 5);

  cluster.issue('other', '/CN=other/OU=operator', ['other.test']);
  const other = ['--tls-certificate', 'other.pem', '--tls-key', 'other.key'];
  await assert.rejects(
    cluster.run('nodes', 'resize', '3', '--connect', `pod-0.peers.test:${cluster.port}`, ...other),
    /operator|sign in/iu
  );

  await cluster.run('nodes', 'resize', '3');
  await Promise.all([cluster.stop(4), cluster.stop(5)]);
  cluster.loseVolume(5);
  for (const id of [4, 5]) cluster.start(id);
  await cluster.logs(4, 'was removed from the cluster');
  await cluster.logs(5, 'resized to end at node 3');
  await cluster.run('nodes', 'resize', '3');
  for (const id of [4, 5]) assert.equal(await eventually(() => cluster.probe(id), 'an answer'), 503);
  await addTeam(cluster, 'elm');

  await cluster.run('nodes', 'resize', '5');
  await cluster.ready(4, 5);
  await cluster.stop(4);
  await cluster.run('nodes', 'resize', '1');
  for (const id of [2, 3, 5]) cluster.signal(id, 'SIGKILL');
  await addTeam(cluster, 'oak');
  await hasTeams(cluster, 3);
});
