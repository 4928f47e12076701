// Eight gateways divide the views among them. Nodes 1 to 3 hold the data, so the others can fail.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually, pause, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { FinishedLeague, next as nextSeason } from '../../support/league/finished_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { password, Server } from '../../support/league/privacy_league.mjs';

const allNodes = [1, 2, 3, 4, 5, 6, 7, 8];
const slots = 1024;
const cluster = new RealCluster({
  name: 'divided-views',
  front: 'public-reads = true\ntoken-memory = 60s\nlimits { requests-per-second = 100000, burst = 100000 }',
  edit: text => text.replace('replicas = 8', 'replicas = 3').replaceAll(/id = [4-8],/gu, '$& roles = ["front"],')
});
const leagues = Array.from({ length: 12 }, (_, i) => `league-${i}`);
const gateways = {};
let running = allNodes;
let changes = 0;

const send = (...request) => gateways[1].must('op', ...request);
const sum = all => all.reduce((a, b) => a + b, 0);
const atEach = use => Promise.all(running.map(id => use(gateways[id], id)));

const metric = name =>
  atEach(async gateway => {
    const { text } = await gateway.ask('op', 'GET', '/metrics');
    return Number(new RegExp(`^touchline_${name} (\\S+)$`, 'mu').exec(text)?.[1] ?? 0);
  });

async function untilDivided() {
  for (let waited = 0; sum(await metric('front_view_slots')) !== 3 * slots; ++waited) {
    assert.ok(waited < 30, 'each slot has three holders');
    await pause(5000);
  }
}

function kill(...ids) {
  for (const id of ids) cluster.kill(id);
  running = running.filter(x => !ids.includes(x));
}

async function restartAll() {
  const down = allNodes.filter(x => !running.includes(x));
  for (const id of down) cluster.startNode(id);
  for (const id of down) await eventually(() => cluster.isReady(id), `node ${id} is ready`);
  running = allNodes;
}

async function accountsAt(gateway, query) {
  const names = [];
  let next = '';
  do {
    const page = await gateway.must(
      'op',
      'GET',
      `/v1/accounts?${query}${next && `&after=${encodeURIComponent(next)}`}`
    );
    names.push(...page.accounts.map(x => x.account));
    next = page.next;
  } while (next);
  return names;
}

/** A group, a read across groups, a view without groups, and the cache of leagues. */
async function assertWritesAreRead() {
  const name = `new-${++changes}`;
  await send('POST', '/v1/accounts', { account: name, name, role: 'VIEWER' });
  await atEach(async x => assert.ok((await accountsAt(x, 'global=true')).includes(name)));
  for (const league of leagues) {
    const account = `${league}/${name}`;
    await send('POST', '/v1/accounts', { account, name, role: 'VIEWER' });
    await atEach(async x => assert.ok((await accountsAt(x, `pyramid=${league}`)).includes(account)));
  }
  const lists = await atEach((x, id) => accountsAt(x, `limit=${10 * id}`));
  for (const list of lists) {
    assert.deepEqual(list, lists[0]);
    assert.equal(list.filter(x => x.endsWith(name)).length, leagues.length + 1);
    assert.equal(new Set(list).size, list.length);
  }
  const league = leagues[changes];
  const isListed = async x => (await x.ask(undefined, 'GET', '/v1/leagues')).text.includes(`"${league}"`);
  const isFound = async x => (await x.ask(undefined, 'GET', '/v1/search?q=ash')).text.includes(`"${league}"`);
  for (const audience of ['BY_FRONT', 'OWN_ACCOUNTS', 'BY_FRONT']) {
    await send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience } });
    const isPublic = audience === 'BY_FRONT';
    await atEach(async x => assert.deepEqual([await isListed(x), await isFound(x)], [isPublic, isPublic]));
  }
}

before(async () => {
  await cluster.start(allNodes.length);
  await cluster.account('op', 'operator', password);
  for (const id of allNodes) gateways[id] = new Server(cluster.base(id));
  for (const id of allNodes) gateways[id].tokens = gateways[1].tokens;
  await gateways[1].signIn('op');
  cluster.token = gateways[1].tokens.op;
  const teams = ['ash', 'oak'].map(team => ({ team, name: team }));
  for (const league of leagues) {
    for (const team of teams)
      await send('POST', `/v1/leagues/${league}/teams`, { ...team, squad: [{ name: `Una Quill${team.team}` }] });
    const fixtures = [{ number: 1, date: '2026-09-06', home: 'ash', away: 'oak' }];
    await send('POST', `/v1/leagues/${league}/seasons/2026-27/fixtures`, { league_name: league, teams, fixtures });
  }
  await untilDivided();
});

after(() => cluster.stop());

test('each group, and each view without groups, is built on three gateways', async () => {
  const statuses = name =>
    atEach(async x => (await x.must('op', 'GET', '/v1/cluster/views')).views.find(y => y.name === name));
  await eventually(
    async () => sum((await statuses('league-rules')).map(x => x.entities)) >= 3 * leagues.length,
    'the views are built'
  );
  await pause(5000);
  const rules = await statuses('league-rules');
  const { rows } = JSON.parse(
    await cluster.run('', 'shell', '--format', 'json', '-c', 'view league-rules --limit 1000')
  );
  assert.equal(sum(rules.map(x => x.rows)), 3 * rows.length);
  assert.ok(rules.every(x => x.percent_held > 30 && x.percent_held < 45));
  const whole = await statuses('touchline.global-accounts');
  assert.deepEqual(whole.map(x => x.stage).sort(), [...Array(5).fill('elsewhere'), ...Array(3).fill('ready')]);
});

test('every gateway reads the writes of another', async () => {
  const failures = await metric('front_view_reads_failed_total');
  await assertWritesAreRead();
  assert.ok((await metric('front_view_reads_sent_total')).every(x => x > 0));
  assert.deepEqual(await metric('front_view_reads_failed_total'), failures);
});

test("a result reaches only its league's three gateways", async () => {
  await pause(3000);
  const before = await metric('front_view_records_total');
  await send('POST', `/v1/leagues/${leagues[0]}/seasons/2026-27/results`, { number: 1, score: { home: 1, away: 0 } });
  await pause(3000);
  assert.equal((await metric('front_view_records_total')).filter((x, i) => x > before[i]).length, 3);
});

test('a hidden name and an erased person are gone from every gateway', async () => {
  const league = leagues[5];
  const people = `/v1/pyramids/${league}/people`;
  const countAt = (who, target, name) =>
    atEach(async x => {
      const reply = await x.ask(who, 'GET', target);
      assert.equal(reply.status, 200, reply.text);
      return Number(reply.text.includes(name));
    }).then(sum);
  const team = `/v1/leagues/${league}/teams/ash`;
  assert.equal(await countAt(undefined, team, 'Quillash'), running.length);
  // After this, a gateway keeps the rules until it hears of a change.
  await pause(6000);
  assert.equal(await countAt(undefined, team, 'Quillash'), running.length);
  await send('POST', `/v1/leagues/${league}/hidden-people`, { name: 'Una Quillash' });
  assert.equal(await countAt(undefined, team, 'Quillash'), 0);

  assert.equal(await countAt('op', people, 'Quilloak'), running.length);
  // Only the league's own gateways hear of a new account.
  await send('POST', '/v1/accounts', { account: `${league}/dua`, name: 'Dua Wren', role: 'VIEWER' });
  assert.equal(await countAt('op', people, 'Dua Wren'), running.length);
  const { id: person } = (await send('GET', people)).people.find(x => x.name === 'Una Quilloak');
  await send('POST', `${people}/${person}/erasure`, { confirm: person });
  await eventually(
    async () => (await send('GET', `${people}/${person}/erasure`)).stage === 'ERASURE_COMPLETE',
    'the erasure is complete'
  );
  assert.equal(await countAt('op', people, 'Quilloak'), 0);
  assert.equal(await countAt('op', `/v1/pyramids/${league}/duplicates`, 'Quilloak'), 0);
});

test("every gateway's lists follow a new club, a rollover, its undo and a deletion", async () => {
  const league = await new FinishedLeague(send, 'glen').create();
  const assertShown = (target, text, isShown) =>
    eventually(
      async () => (await gateways[1].ask(undefined, 'GET', target)).text.includes(text) === isShown,
      text
    ).then(() => atEach(async x => assert.equal((await x.ask(undefined, 'GET', target)).text.includes(text), isShown)));
  const [list, search] = ['/v1/leagues?pyramid=glen', '/v1/search?q=wanderers'];
  await assertShown(search, 'glen', false);
  // No cache but the list of leagues needs a club's records.
  await send('POST', '/v1/pyramids/glen/clubs', { name: 'Wanderers', teams: ['ash', 'bay'] });
  await assertShown(search, 'glen', true);
  await assertShown(list, nextSeason, false);
  await send('POST', league.rollover, {});
  await assertShown(list, nextSeason, true);
  const undo = () => gateways[1].ask('op', 'POST', `${league.rollover}/undo`, {});
  await eventually(async () => (await undo()).status < 300, 'the rollover can be undone');
  await assertShown(list, nextSeason, false);
  await send('POST', '/v1/pyramids/glen/deletion', { confirm: 'glen', grace_days: 0 });
  await assertShown(search, 'glen', false);
});

test('a read across groups refuses a wrong cursor with the reason', async () => {
  const shown = cluster.run('', 'shell', '-c', 'view league --after nonsense');
  await assert.rejects(shown, /`after` is not valid/u);
});

test('each feed is collected by the node that leads its subscriptions', async () => {
  for (const league of leagues.slice(6)) {
    await addAccount(gateways[1], 'op', `${league}/admin`, 'LEAGUE_ADMINISTRATOR');
    await gateways[1].must(`${league}/admin`, 'POST', '/v1/subscriptions', { name: 'results' });
  }
  await pause(2000);
  for (const league of leagues.slice(6)) {
    await send('POST', `/v1/leagues/${league}/seasons/2026-27/results`, { number: 1, score: { home: 2, away: 0 } });
    const pull = () => gateways[4].ask(`${league}/admin`, 'GET', '/v1/subscriptions/results/events');
    await eventually(async () => (await pull()).text.includes('result.create'), `${league} has its event`, 5000);
  }
  const lags = await atEach(async x =>
    (await x.ask('op', 'GET', '/metrics')).text.match(/^touchline_subscription_lag/gmu)
  );
  assert.equal(sum(lags.map(x => x?.length ?? 0)), 6);
  assert.ok(lags.filter(Boolean).length > 1);
});

test('a node that restarts moves no slots, and reads go on without it', async () => {
  const builds = (await metric('front_model_builds_total')).slice(0, -1);
  kill(8);
  await assertWritesAreRead();
  await restartAll();
  await assertWritesAreRead();
  assert.deepEqual((await metric('front_model_builds_total')).slice(0, -1), builds);
});

test('others stand in when all holders of a slot are down, and give it up afterwards', async () => {
  kill(4, 5, 6, 7, 8);
  await assertWritesAreRead();
  await pause(65000);
  assert.deepEqual(await metric('front_view_slots'), [slots, slots, slots]);
  await assertWritesAreRead();
  await restartAll();
  await assertWritesAreRead();
  await untilDivided();
  await assertWritesAreRead();
});

test('without a quorum no gateway lists accounts from old rows, or takes further slots', async () => {
  // The gateways check the token again, and then remember it during the outage.
  await pause(61000);
  await atEach(x => accountsAt(x, 'global=true'));
  kill(2, 3);
  await pause(5000);
  const held = await metric('front_view_slots');
  for (const league of leagues)
    await atEach(async x => assert.equal((await x.ask('op', 'GET', `/v1/accounts?pyramid=${league}`)).status, 503));
  // Visitors may get a page from a replica, but without names.
  await atEach(async x =>
    assert.doesNotMatch((await x.ask(undefined, 'GET', '/v1/leagues/league-1/teams/ash')).text, /Quill/u)
  );
  assert.deepEqual(await metric('front_view_slots'), held);
});
