// Undoing the start of a season over HTTP, on a node.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { becomes, refOf, startServer } from '../../support/league/club_league.mjs';
import { FinishedLeague, last, next } from '../../support/league/finished_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('undo-season')));
after(() => cluster.stop());

const api = (...request) => server.must('op', ...request);
const statusOf = async path => (await server.ask('op', 'GET', path)).status;
const atTheEnd = 'ash bay cove dale | ivybridge kingsley lyme moor';

async function refusalOf(...request) {
  const { status, text } = await server.ask('op', ...request);
  assert.equal(status, 409, text);
  return JSON.parse(text).phrase;
}

/** Ivybridge beat Kingsley, and win the division. */
const correction = league => ['PUT', league.path(2, last, '/results'), { number: 6, score: { home: 0, away: 1 } }];

test('the undo takes back cups, desks and carried suspensions, and the next attempt follows a correction', async () => {
  const league = await new FinishedLeague(api, 'vale').create();
  const desk = (number, season) => api('GET', league.path(number, season, '/desk'));
  const suspended = async number => (await desk(number, next)).suspensions.map(x => x.name);
  await api('PATCH', league.path(2, last, '/desk'), { rules: { cards: true, age_limits: { under: 12 } } });
  await api('POST', league.path(2, last, '/suspensions'), { team: 'kingsley', name: 'Kim', matches: 2 });
  const cup = name => ({ league_name: name, teams: ['ash', 'bay'].map(refOf), start: '2026-10-04' });
  await api('POST', league.path(102, next, '/cup'), cup('Shield'));
  await becomes(() => statusOf('/v1/leagues/vale.102/teams'), 200);
  const placements = [
    { name: 'New Town', to_league: 'vale.2' },
    { from_league: 'vale.2', team: 'moor', name: 'Moor', to_league: 'vale.1' },
    { from_league: 'vale.2', team: 'kingsley', name: 'Kingsley Town', to_league: 'vale.1' }
  ];
  await api('POST', league.rollover, { placements, start: '2026-09-06', end: '2027-04-25' });
  await becomes(() => suspended(1), ['Kim']);
  await api('POST', league.path(101, next, '/cup'), cup('Vale Cup'));
  await becomes(() => statusOf('/v1/leagues/vale.101/teams'), 200);
  await api('PATCH', '/v1/leagues/vale.1/teams/bay', { name: 'Bay City' });
  await api('POST', '/v1/leagues/vale.1/teams/moor/players', { player: { name: 'Mo' } });

  const { code, parameters } = await refusalOf(...correction(league));
  assert.deepEqual([code, parameters.season, parameters.next], ['season.succeeded', last, next]);
  const undo = `${league.rollover}/undo`;
  const stale = await api('POST', undo, { preview: true });
  await api('PATCH', league.path(1, next, '/fixtures/1'), { date: '2026-09-09' });
  assert.equal((await refusalOf('POST', undo, { fingerprint: stale.fingerprint })).code, 'rollover.undo-out-of-date');
  const preview = await api('POST', undo, { preview: true });
  assert.match(
    preview.discarded.map(x => x.text).join('\n'),
    /Premier and Division One.*\n.*of Vale Cup\n1 match .*\n1 suspension/u
  );
  await api('POST', undo, { fingerprint: preview.fingerprint });

  assert.equal(await league.registered(), atTheEnd);
  const left = await Promise.all([1, 2, 101, 102].map(x => statusOf(league.path(x, next, '/fixtures'))));
  assert.deepEqual(left, [404, 404, 404, 200]);
  await becomes(async () => (await api('GET', '/v1/leagues/vale.2/teams/kingsley')).name, 'Kingsley');
  const moor = await api('GET', '/v1/leagues/vale.2/teams/moor');
  assert.deepEqual(
    [moor.season, moor.squad.length, moor.fixtures.map(x => x.score)],
    [last, 1, [undefined, undefined, undefined]]
  );
  await becomes(async () => (await api('GET', '/v1/leagues?pyramid=vale')).leagues[0].seasons, [last]);

  await api(...correction(league));
  await api('PATCH', league.path(2, last, '/desk'), { rules: { age_limits: { under: 14 } } });
  const choices = await api('GET', `${league.rollover}/choices`);
  assert.deepEqual([choices.next_season, choices.start], [next, '2026-09-06']);
  await api('POST', league.rollover, choices);
  assert.equal(await league.registered(), 'ash bay cove ivybridge moor | dale kingsley lyme new-town');
  const names = async number => (await api('GET', league.path(number, next, '/fixtures'))).teams.map(x => x.name);
  assert.ok((await names(1)).includes('Bay City') && (await names(2)).includes('Kingsley Town'));
  await becomes(() => suspended(2), ['Kim']);
  assert.deepEqual(await suspended(1), []);
  assert.equal((await desk(2, next)).rules.age_limits.under, 14);
});

test('the history offers the undo until the new season has been changed', async () => {
  const league = await new FinishedLeague(api, 'hill').create();
  const entries = async () =>
    (await api('GET', `/v1/pyramids/hill/seasons/${last}/history?kinds=ROLLOVER,ROLLOVER_UNDONE`)).entries;
  await api('POST', league.rollover, {});
  const [{ undo }] = await entries();
  await api(undo.method, undo.path, JSON.parse(undo.body));
  await api('POST', league.rollover, {});
  const all = await entries();
  assert.deepEqual(
    all.map(x => x.state),
    ['UNDOABLE', 'CHANGED_SINCE', 'UNDONE']
  );
  assert.equal(all[1].undoes, all[2].id);
  await api('PATCH', league.path(2, next, '/fixtures/2'), { postponed: true });
  assert.match((await entries())[0].obstacle, /has been changed since it started/u);
  await api('POST', league.path(2, next, '/results'), { number: 1, score: { home: 1, away: 0 } });
  assert.match((await entries())[0].obstacle, /has results/u);
  assert.equal((await refusalOf('POST', undo.path, {})).code, 'rollover.undo-has-results');
});

test('an undo discards suspensions from the history too, and does not bring back an erased player', async () => {
  const league = await new FinishedLeague(api, 'glen').create();
  await api('POST', '/v1/leagues/glen.1/teams/ash/players', { player: { name: 'Ada Quill' } });
  const [{ player }] = (await api('GET', '/v1/leagues/glen.1/teams/ash')).squad;
  const suspend = (season, more) =>
    api('POST', league.path(1, season, '/suspensions'), { team: 'ash', matches: 2, ...more });
  await suspend(last, { player, name: 'Ada Quill' });
  await api('POST', league.rollover, {});
  await suspend(next, { name: 'Kim' });
  const erasure = `/v1/pyramids/glen/people/${player}/erasure`;
  await api('POST', erasure, { confirm: player });
  await eventually(async () => (await api('GET', erasure)).stage !== 'ERASURE_ORDERED', 'the erasure');
  await api('POST', `${league.rollover}/undo`, {});
  await api('POST', league.rollover, {});

  await suspend(next, { name: 'Lou' });
  const { entries } = await api('GET', `/v1/pyramids/glen/seasons/${next}/history?kinds=SUSPENSION`);
  assert.equal(entries.find(x => x.text.includes('Kim')).state, 'CHANGED_SINCE');
  const { undo } = entries.find(x => x.text.includes('Lou'));
  await api(undo.method, undo.path, JSON.parse(undo.body));
  const desks = await Promise.all([last, next].map(x => api('GET', league.path(1, x, '/desk'))));
  assert.deepEqual(desks[1].suspensions, []);
  assert.doesNotMatch(JSON.stringify([desks, entries, await api('GET', '/v1/leagues/glen.1/teams/ash')]), /Quill/u);
});

test('an undo survives the death of the node, and a repeated command does not undo the next attempt', async () => {
  const league = await new FinishedLeague(api, 'dale').create();
  await api('POST', league.rollover, {});
  const undo = () =>
    fetch(`${server.base}${league.rollover}/undo`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${server.tokens.op}`,
        'content-type': 'application/json',
        'idempotency-key': 'undo-1'
      },
      body: '{}'
    }).then(
      x => x.ok,
      () => false
    );
  const first = undo();
  // The teams go back before the seasons are removed.
  while ((await league.registered()) !== atTheEnd);
  cluster.kill(1);
  await Promise.all([once(cluster.nodes.get(1), 'exit'), first]);
  cluster.startNode(1);
  await eventually(undo, 'the answer to the undo');
  await api(...correction(league));
  await api('POST', league.rollover, {});
  assert.ok(await undo());
  assert.equal(await league.registered(), 'ash bay cove ivybridge | dale kingsley lyme moor');
});

test('a deleted entity ends a task that has changed nothing, and is skipped afterwards', async () => {
  const league = await new FinishedLeague(api, 'holt').create();
  const remove = address => cluster.run('', 'shell', '--yes', '-c', `delete ${address}`);
  await api('POST', league.rollover, {});
  await remove(`stats-manager/holt.1/${next}`);
  await api('POST', `${league.rollover}/undo`, {});
  assert.equal(await league.registered(), atTheEnd);

  await remove('sponsor-manager/holt');
  const { status, text } = await server.ask('op', 'POST', league.rollover, {});
  assert.deepEqual([status, JSON.parse(text).phrase.code], [404, 'runtime.entity-deleted']);
  await becomes(async () => (await server.ask('op', ...correction(league))).status < 300, true);
});

test('subscribers get a rollover as pyramid.report, as they did from 0.3', async () => {
  const league = await new FinishedLeague(api, 'isle').create();
  const filter = { message: 'pyramid.report' };
  await api('POST', '/v1/subscriptions', { name: 'rollovers', filter });
  await api('POST', league.rollover, {});
  await eventually(async () => {
    const { events } = await api('GET', '/v1/subscriptions/rollovers/events');
    return events.some(x => x.subject === 'pyramid/isle' && x.data.facts.some(fact => fact.rolled_over));
  }, 'the event of the rollover');
});
