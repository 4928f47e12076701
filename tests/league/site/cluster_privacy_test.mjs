// Privacy at every gateway of a cluster: a name that has just been hidden, and /metrics.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { password, Server } from '../../support/league/privacy_league.mjs';

const front = 'public-reads = true\nevents { heartbeat = 200ms }\nlimits { requests-per-second = 100000 }';
const cluster = new RealCluster({ name: 'cluster-privacy', front });
const season = '/v1/leagues/town/seasons/2026-27';
const scorers = ['Una Quill', 'Dua Wren', 'Tria Lark'];
let gateways = [];

const send = (...request) => gateways[0].must('op', ...request);
const setAudience = (league, audience) => send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience } });

/** What visitors get at the other two gateways, from leaders and from replicas. */
async function published(...targets) {
  const read = async (id, target, level) =>
    (await fetch(cluster.base(id) + target, { headers: { 'touchline-consistency': level } })).text();
  return Promise.all([2, 3].flatMap(id => targets.flatMap(x => ['leader', 'replica'].map(y => read(id, x, y)))));
}

const metricsAt = (who, ids = [1, 2, 3]) =>
  Promise.all(ids.map(id => gateways[id - 1].ask(who, 'GET', '/metrics'))).then(replies => {
    for (const x of replies) assert.equal(x.status, 200);
    return replies.map(x => x.text).join('');
  });

const tenantsIn = text => [...new Set(text.match(/(?<=tenant=")\w+/gu))].sort();

before(async () => {
  await cluster.start(3);
  await cluster.account('op', 'operator', password);
  gateways = [1, 2, 3].map(id => new Server(cluster.base(id)));
  for (const x of gateways) x.tokens = gateways[0].tokens;
  await gateways[0].signIn('op');
  const teams = ['ash', 'oak'].map(team => ({ team, name: team }));
  for (const league of ['town', 'zqkids', 'zqgone']) {
    for (const team of teams)
      await send('POST', `/v1/leagues/${league}/teams`, {
        ...team,
        squad: team.team === 'ash' ? scorers.map(name => ({ name })) : []
      });
    const list = {
      league_name: league,
      teams,
      fixtures: [{ number: 1, date: '2026-09-06', home: 'ash', away: 'oak' }]
    };
    await send('POST', `/v1/leagues/${league}/seasons/2026-27/fixtures`, list);
    await addAccount(gateways[0], 'op', `${league}/admin`, 'LEAGUE_ADMINISTRATOR');
    await gateways[0].must(`${league}/admin`, 'POST', '/v1/subscriptions', { name: `feed-of-${league}` });
  }
  await Promise.all(['zqkids', 'zqgone'].map(x => setAudience(x, 'OWN_ACCOUNTS')));
  await addAccount(gateways[0], 'op', 'prometheus', 'VIEWER');
  await send('PATCH', `${season}/fixtures/1`, { ground: 'Field of Mrs Lowe' });
  const goals = scorers.map(player => ({ team: 'ash', player }));
  await send('POST', `${season}/results`, { number: 1, score: { home: 3, away: 0 }, goals });
});

after(() => cluster.stop());

/** The reads before the command fill the gateways' caches. */
async function assertHiddenAtOnce(text, targets, hide) {
  await eventually(async () => (await published(...targets)).every(x => x.includes(text)), `${text} is public`);
  await hide();
  for (const reply of await published(...targets)) assert.ok(!reply.includes(text), reply);
}

test('a hidden name is gone from the next answer of every gateway', async () => {
  const targets = ['/v1/leagues/town/teams/ash', `${season}/goals`, `${season}/stats`];
  const hide = name => send('POST', '/v1/leagues/town/hidden-people', { name });
  await assertHiddenAtOnce(scorers[0], targets, () => hide(scorers[0]));
  await eventually(async () => (await gateways[1].readEvents()).includes(scorers[1]), 'the goal is an event');
  await hide(scorers[1]);
  assert.ok(!(await gateways[1].readEvents()).includes(scorers[1]));
  await assertHiddenAtOnce(scorers[2], targets, () => send('PATCH', '/v1/leagues/town/site', { people: 'NO_NAMES' }));
});

test('so is a removed text, and a league that has become private', async () => {
  const pages = ['/v1/pyramids/town/home', '/league/town/2026-27/match/1', `${season}/fixtures.csv`];
  await assertHiddenAtOnce('Mrs Lowe', [...pages, `${season}/fixtures.ics`], () =>
    send('POST', '/v1/leagues/town/struck-texts', { text: 'Mrs Lowe' })
  );
  await assertHiddenAtOnce('oak', [...pages, '/v1/search?q=oak'], () => setAudience('town', 'OWN_ACCOUNTS'));
  await setAudience('town', 'BY_FRONT');
});

test('/metrics names a private league only to accounts that may read it', async () => {
  const all = ['town', 'zqgone', 'zqkids'];
  await eventually(async () => tenantsIn(await metricsAt('op')).length === all.length, 'the lags are reported');
  /** A gateway that cannot read the rules in time omits more. */
  const shownTo = (who, count) =>
    eventually(async () => {
      const text = await metricsAt(who);
      return tenantsIn(text).length >= count && text;
    }, `the series for ${who}`);
  const open = await shownTo(undefined, 1);
  assert.doesNotMatch(open, /zq/u);
  assert.match(open, /^touchline_subscription_lag\{subscription="feed-of-town",tenant="town"\} \d+$/mu);
  // Each node reports the subscriptions that it leads.
  const withheld = open.match(/(?<=^touchline_front_withheld_series )\d+$/gmu);
  assert.equal(
    withheld.reduce((sum, x) => sum + Number(x), 0),
    2
  );
  const whole = await shownTo('prometheus', all.length);
  assert.doesNotMatch(whole, /^touchline_front_withheld_series [^0]/mu);
  assert.deepEqual(tenantsIn(await shownTo('zqkids/admin', 2)), ['town', 'zqkids']);
  gateways[0].tokens.stranger = 'expired';
  assert.deepEqual(tenantsIn(await shownTo('stranger', 1)), ['town']);
});

test('a private league stays unnamed after it has been deleted', async () => {
  const deletion = '/v1/pyramids/zqgone/deletion';
  await send('POST', deletion, { confirm: 'zqgone', grace_days: 0 });
  await eventually(async () => (await send('GET', deletion)).stage === 'NO_DELETION', 'the league is deleted');
  assert.doesNotMatch(await metricsAt(undefined), /zq/u);
});

test('without a quorum /metrics still answers, and names no private league', async () => {
  const counts = await Promise.all([1, 2, 3].map(async id => tenantsIn(await metricsAt('op', [id])).length));
  const reporter = counts.indexOf(Math.max(...counts)) + 1;
  for (const id of [1, 2, 3]) if (id !== reporter) cluster.kill(id);
  assert.match(await metricsAt('prometheus', [reporter]), /^touchline_replica_leader/mu);
  const open = await metricsAt(undefined, [reporter]);
  assert.match(open, /^touchline_replica_leader/mu);
  assert.doesNotMatch(open, /zq/u);
});
