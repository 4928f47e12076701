// Six real nodes under load are given three zones, lose one, get it back and are cut down to two.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { eventually, pause } from '../../../support/cluster/real_cluster.mjs';
import { ZonedCluster } from '../../../support/cluster/zoned_cluster.mjs';

const cluster = new ZonedCluster({ name: 'zones' });
const partitions = [0, 1, 2, 3, 4, 5];
const timeoutMs = 90000;
/** The gateway that clients use. Its zone, b, stays up. */
const gateway = 3;

const run = (...words) => cluster.run('', ...words);
const zoneOf = node => cluster.zones[node - 1];
const teamPath = i => `/v1/leagues/load-${i >> 5}/teams`;

/** The JSON of a successful response; undefined otherwise. */
async function call(target, body) {
  const reply = await fetch(cluster.base(gateway) + target, {
    method: body ? 'POST' : 'GET',
    headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${cluster.token}` },
    body: JSON.stringify(body)
  }).catch(() => undefined);
  const json = await reply?.json().catch(() => undefined);
  return reply?.ok ? json : undefined;
}

/** Creates teams one after another, and lists the numbers of those that were acknowledged. */
const load = { acknowledged: [], next: 0, isStopped: false, writing: null };

async function write() {
  while (!load.isStopped) {
    const i = load.next++;
    if (await call(teamPath(i), { team: `t${i}`, name: `Team ${i}` })) load.acknowledged.push(i);
    await pause(50);
  }
}

/** Waits until each partition has acknowledged a new team, and reads those teams back. */
async function everyPartitionServes() {
  const first = load.next;
  const served = new Set();
  const servesAll = async () => {
    const page = await call('/v1/cluster/actors?pattern=team/*&limit=1000&active=true');
    for (const { address, partition } of page?.actors ?? []) {
      const i = Number(/\/t(\d+)$/u.exec(address)?.[1]);
      if (i < first || served.has(partition) || !load.acknowledged.includes(i)) continue;
      if (JSON.stringify(await call(`${teamPath(i)}/t${i}`))?.includes(`"Team ${i}"`))
        served.add(partition);
    }
    return served.size === partitions.length;
  };
  await eventually(servesAll, 'every partition takes a write and a read', timeoutMs);
}

/** Waits until this holds for each partition's leader, with the state that the leader reports. */
function untilEachPartition(what, holds) {
  const holdsForAll = async () =>
    (await call('/v1/cluster/partitions'))?.partitions.every(
      x => x.leader && holds(x.leader, x.replicas[x.leader])
    );
  return eventually(holdsForAll, what, timeoutMs);
}

const isSpreadAndLedFromA = (leader, { voters }) =>
  zoneOf(leader) === 'a' && voters.map(zoneOf).sort().join('') === 'abc';

const untilNodesPrints = pattern =>
  eventually(async () => pattern.exec(await run('nodes'))?.input, pattern, timeoutMs);

const untilNoWarning = () =>
  eventually(async () => !/Warning|zone:/u.test(await run('nodes')), 'no warning', timeoutMs);

/** The sum of a metric over these nodes. */
async function metric(name, nodes) {
  let sum = 0;
  for (const id of nodes) {
    const lines = (await (await fetch(`${cluster.base(id)}/metrics`)).text()).split('\n');
    sum += Number(lines.find(x => x.startsWith(`${name} `))?.split(' ')[1]);
  }
  return sum;
}

before(async () => {
  await cluster.start(6);
  await cluster.account('erika', 'operator', 'a whole sentence');
  await cluster.actAs('erika', 'a whole sentence');
  load.writing = write();
});

after(async () => {
  load.isStopped = true;
  await cluster.stop();
});

test('a rolling restart adds zones, and the replicas and leaders follow', async () => {
  assert.doesNotMatch(await run('nodes'), /zone/iu);
  Object.assign(cluster, { zones: 'aabbcc', leaderZone: 'a' });
  for (const id of [1, 2, 3, 4, 5]) await cluster.restart(id);
  await untilNodesPrints(/node 5 has leader-zone "a", but the cluster keeps no leader-zone/u);
  await cluster.restart(6);
  await untilEachPartition('one voter in each zone, led from a', isSpreadAndLedFromA);
  await untilNoWarning();
  const text = await run('nodes');
  assert.match(text, /^Node {2}Zone {2}Address.*\n {3}1 {2}a {5}127\.0\.0\.1/u);
  assert.match(text, /^Leaders prefer zone a\.$/mu);
  const check = execFileSync(cluster.program, ['config', 'check', cluster.configuration]);
  assert.match(String(check), /node-6 {2}zone c\nLeaders prefer zone a\./u);
  const json = JSON.parse(await run('nodes', '--format', 'json'));
  assert.equal(json.nodes.map(x => x.zone).join(''), 'aabbcc');
  assert.deepEqual([json.leader_zone, json.zone_warnings], ['a', []]);
});

test('every partition keeps serving when the zone of the leaders is killed', async () => {
  await Promise.all([1, 2].map(id => cluster.end(id, 'SIGKILL')));
  await everyPartitionServes();
  const text = await untilNodesPrints(/zone b would stop all partitions; bring back .* 1 and 2\./u);
  assert.match(text, /^ {3}1 {2}a {5}- +unreachable/mu);
});

test('leadership returns with the zone', async () => {
  for (const id of [1, 2]) cluster.startNode(id);
  await untilEachPartition('zone a leads again', isSpreadAndLedFromA);
  await untilNoWarning();
  await everyPartitionServes();
});

test('with two zones, the warning names the zone that has the majority', async () => {
  for (const id of ['5', '6']) await run('nodes', 'drain', id);
  const isInTwoZones = (_, { voters }) => voters.map(zoneOf).sort().join('') === 'aab';
  await untilEachPartition('zone c is drained', isInTwoZones);
  const warnings = (await call('/v1/cluster/nodes')).zone_warnings;
  assert.deepEqual(
    warnings.map(x => [x.zone, x.partitions]),
    [['a', partitions]]
  );
  const warning = /^Warning: the loss of zone a would stop all partitions; add nodes so that/mu;
  assert.match(await run('nodes'), warning);
  const shell = await run('shell', '-c', 'nodes');
  assert.match(shell, warning);
  assert.match(shell, /Zone +Health\n.* a +\S/u);
  const sum = name => metric(name, [1, 2, 3, 4]);
  const countsAll = async () => (await sum('touchline_zone_dependent_partitions')) === 6;
  await eventually(countsAll, 'the metric counts every partition');
  assert.ok((await sum('touchline_troubles{trouble="zone"}')) > 0);
});

test('no acknowledged command was lost', async () => {
  load.isStopped = true;
  await load.writing;
  const events = await run('export', '-');
  assert.deepEqual(
    load.acknowledged.filter(i => !events.includes(`"Team ${i}"`)),
    []
  );
});
