// Three real nodes and a fourth that is only a gateway, while links between them are broken.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { FaultyCluster } from './faulty_cluster.mjs';

const gateway = 4;
const cluster = new FaultyCluster({
  name: 'links',
  // Each new connection blocks the test's proxies while they look for its owner.
  edit: text =>
    text.replace(`id = ${gateway},`, `id = ${gateway},\n      roles = ["front"],`).replace(/reconnect-max.*/u, '')
});
let leagues = 0;

const linkMetric = (name, from, to) => cluster.metric(from, `touchline_link_${name}{from="${from}",to="${to}"}`);
const nodes = async () => JSON.parse(await cluster.run('', 'nodes', '--format', 'json')).nodes;
const brokenLinksOf = node => node.troubles.filter(x => x.kind === 'broken-link').map(x => x.text);

async function request(id, path, body) {
  const headers = { Authorization: `Bearer ${cluster.token}`, 'Content-Type': 'application/json' };
  const method = body ? 'POST' : 'GET';
  const reply = await fetch(cluster.base(id) + path, { method, headers, body: JSON.stringify(body) });
  return { status: reply.status, text: await reply.text() };
}

/** Every gateway takes commands for several partitions, and finds them in a view. */
function checkService() {
  const check = async id => {
    const key = `league-${++leagues}`;
    const teams = ['ash', 'birch'].map(team => ({ team, name: team }));
    const season = { league_name: key, teams, start: '2026-09-05', end: '2027-05-01' };
    const fixtures = [{ home: 'ash', away: 'birch', date: '2026-09-05', time: '10:00' }];
    const created = await request(id, `/v1/leagues/${key}/seasons/2026-27/fixtures`, { ...season, fixtures });
    assert.ok(created.status < 300, `node ${id}: ${created.text}`);
    const listed = await request(id, `/v1/leagues?pyramid=${key}`);
    assert.ok(listed.text.includes(`"${key}"`), `node ${id}: ${listed.text}`);
  };
  return Promise.all(cluster.ids.flatMap(id => [id, id, id, id]).map(check));
}

async function repair() {
  cluster.heal();
  await eventually(async () => {
    const all = await nodes();
    const isDirect = x => x.connected.length === 3 && x.relayed.length === 0 && brokenLinksOf(x).length === 0;
    return all.length === 4 && all.every(isDirect);
  }, 'all links are direct');
}

before(async () => {
  await cluster.start(4);
  await cluster.untilFormed();
  await cluster.account('op', 'operator', 'correct horse');
  await cluster.actAs('op', 'correct horse');
});
afterEach(repair);
after(() => cluster.stop());

const faults = {
  'drops packets from a leader to a follower': leader => [leader, (leader % 3) + 1, false],
  'drops packets from a gateway to a leader': leader => [gateway, leader, false],
  'resets connections between a leader and a follower': leader => [leader, (leader % 3) + 1, true]
};

for (const [name, faultOf] of Object.entries(faults))
  test(`every gateway serves while a link ${name}`, async () => {
    const [from, to, resets] = faultOf(await cluster.leaderOf(0, [1, 2, 3]));
    cluster.breakLink(from, to, resets);
    const [low, high] = [from, to].sort();
    // Until the relay has connected, the report names no relay, or lacks the node that is cut off.
    await eventually(async () => {
      const [text] = (await nodes()).filter(x => x.node === from).flatMap(brokenLinksOf);
      const relay = await linkMetric('relay', from, to);
      return text === `the link between node ${low} and node ${high} is broken, so node ${relay} relays their traffic`;
    }, 'the link and its relay are named');
    assert.equal(await linkMetric('up', from, to), 0);
    await checkService();
  });

test('a gateway that is cut off is not ready, and its links are named', async () => {
  for (const id of [1, 2, 3]) cluster.breakLink(gateway, id, true);
  await eventually(async () => !(await cluster.isReady(gateway)), 'the gateway is not ready');
  const others = await eventually(async () => {
    const all = (await nodes()).filter(x => x.node !== gateway);
    return all.every(x => brokenLinksOf(x).length > 0) && all;
  }, 'the links are named');
  for (const node of others)
    assert.deepEqual(brokenLinksOf(node), [`node ${node.node} and node 4 are both running, but are not connected`]);
  assert.ok(await cluster.isReady(1));
  await repair();
  await eventually(() => cluster.isReady(gateway), 'the gateway is ready');
  await checkService();
});
