// Four nodes with three replicas: gateways read what their node lacks from other nodes, and the loss
// of two nodes stops only some partitions.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { replica, ReplicaCluster } from '../../../support/cluster/replica_cluster.mjs';

const cluster = new ReplicaCluster('remote-replicas');
const partitionCount = 6n;
const keys = Array.from({ length: 200 }, (_, i) => `league-${i}`);
let partitions;

/** As `partition_of` in actors/runtime/partitions/placement.hpp. */
function partitionOf(address) {
  let hash = 14695981039346656037n;
  for (const byte of Buffer.from(address)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 1099511628211n);
  return Number((hash ^ (hash >> 32n)) % partitionCount);
}

const hostsOf = address => Object.keys(partitions[partitionOf(address)].replicas).map(Number);
const site = key => `/v1/leagues/${key}/site`;

async function setColour(key, colour) {
  const reply = await cluster.send(1, 'PATCH', site(key), { colour });
  assert.ok(reply.ok, await reply.text());
}

/** The rules of a league whose own partitions have leaders are read, and follow a change. */
async function checkUnaffectedLeague(isLed) {
  const key = keys.find(x => [`team-manager/${x}`, `site/${x}`, `fixture-manager/${x}/2026`].every(isLed));
  const status = async () => (await cluster.get(1, `/v1/leagues/${key}/seasons/2026/fixtures`, {})).status;
  assert.equal(await status(), 404);
  const reply = await cluster.send(1, 'PATCH', `/v1/leagues/${key}/rules`, {
    disclosure: { audience: 'OWN_ACCOUNTS' }
  });
  assert.ok(reply.ok, await reply.text());
  assert.equal(await status(), 401);
}

before(async () => {
  await cluster.start(4);
  await cluster.signIn();
  partitions = await eventually(async () => {
    const all = JSON.parse(await cluster.run('', 'partitions', '--format', 'json'));
    return all.every(x => Object.keys(x.replicas).length === 3 && x.lag === 0) && all;
  }, 'every partition has its replicas');
});

after(() => cluster.stop());

test('a gateway without a replica reads from another node', async () => {
  const key = keys.find(x => !hostsOf('site/' + x).includes(1));
  await setColour(key, '#123456');
  assert.match((await cluster.get(1, site(key))).text, /#123456/u);
  assert.ok((await cluster.metric(1, 'touchline_front_reads_total', 'remote-replica')) > 0);
});

test('stale rules do not cover what was recorded after them', async () => {
  const lost = [2, 3, 4].flatMap(x => [2, 3, 4].map(y => [x, y])).filter(([x, y]) => x < y);
  const stops = (pair, address) => pair.every(node => hostsOf(address).includes(node));
  const fits = (pair, key) => stops(pair, 'team-manager/' + key) && !stops(pair, 'site/' + key);
  const pair = lost.find(x => !stops(x, 'identity/op') && keys.some(key => fits(x, key)));
  const key = keys.find(x => fits(pair, x));
  await setColour(key, '#111111');
  pair.forEach(node => cluster.kill(node));
  const staleness = reply => Number(reply.headers.get('Touchline-Stale'));
  const old = await eventually(async () => {
    const reply = await cluster.get(1, site(key));
    return staleness(reply) > 3 && reply;
  }, 'the rules are stale');
  assert.match(old.text, /#111111/u);
  await setColour(key, '#222222');
  assert.equal((await cluster.get(1, site(key))).status, 503);
  const signedIn = await cluster.get(1, site(key), { ...replica, Authorization: `Bearer ${cluster.token}` });
  assert.match(signedIn.text, /#222222/u);
  await checkUnaffectedLeague(address => !stops(pair, address));
});
