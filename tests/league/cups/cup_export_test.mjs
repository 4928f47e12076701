// Every export of a cup can be imported again.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { realCup } from '../../support/league/cup_files.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { startServer, sunday, teamsOf, year } from '../../support/league/town_league.mjs';

let front;
let server;
let headers;
let copies = 0;

before(async () => {
  ({ front, server } = await startServer('cup-export', RealNode));
  headers = { Authorization: `Bearer ${server.tokens.op}` };
});

after(() => front.stop());

const send = (method, path, body) => server.must('op', method, path, body);

async function importFile(body, query) {
  const reply = await fetch(`${front.base}/v1/imports?${new URLSearchParams(query)}`, { method: 'POST', headers, body });
  const report = await reply.json();
  assert.ok(reply.ok, JSON.stringify(report));
  assert.deepEqual([report.left_out, report.kept], [[], []]);
  return report;
}

/** A cup without what depends on its key and on the order of the commands. */
async function contentOf(at, ignored) {
  const skipped = new Set(['league', 'revision', 'number', 'listed', 'listed_slot', ...ignored]);
  return JSON.parse(JSON.stringify(await send('GET', `${at}/cup`), (key, value) => (skipped.has(key) ? undefined : value)));
}

const formats = ['fixtures', 'fixtures.xlsx', 'fixtures.csv', 'fixtures.csv?locale=de-DE', 'fixtures.ics'];

async function assertRoundTrips(at, files = formats) {
  for (const file of files) {
    const reply = await fetch(`${front.base}${at}/${file}`, { headers });
    const body = await reply.arrayBuffer();
    if (file.endsWith('ics') && !(await send('GET', `${at}/fixtures`)).fixtures.some(x => x.date && x.state !== 'REMOVED')) {
      assert.doesNotMatch(Buffer.from(body).toString(), /BEGIN:VEVENT/u);
      continue;
    }
    const query = { into: `copy${++copies}.101` };
    const { league, season } = await importFile(body, query);
    const ignored = file.endsWith('ics') ? ['reason', 'ground', 'pitch'] : [];
    assert.deepEqual(await contentOf(`/v1/leagues/${league}/seasons/${season}`, ignored), await contentOf(at, ignored), file);
    const again = await importFile(body, query);
    assert.deepEqual([again.new_matches, again.moved, again.results], [[], [], []], file);
  }
}

const openMatches = async at =>
  (await send('GET', `${at}/fixtures`)).fixtures.filter(x => !x.score && !['REMOVED', 'VOID'].includes(x.state));

const enter = (at, { number }, score) => send('POST', `${at}/results`, { number, score });

for (const [name, winner] of [['world-cup-2018', 'France'], ['champions-league-2018-19', 'Liverpool FC (ENG)']])
  test(name, async () => {
    const report = await importFile(readFileSync(realCup(name)), { file: `${name}.json`, rules: 'standard' });
    assert.equal(report.winner, winner);
    await assertRoundTrips(`/v1/leagues/${report.league}/seasons/${report.season}`);
  });

test('random draws, replays, a plate, an overturned result and a withdrawal', async () => {
  const at = `/v1/leagues/town.101/seasons/${year}`;
  await send('POST', `${at}/cup`, {
    league_name: 'Town Cup',
    teams: teamsOf('ash bay cove dale elm fir glen holt ivy jet kit'),
    format: { rules: { format: 'REPLAY', extra_time: true }, plate: true, third_place: true },
    rules: { time_zone: 'Europe/London' },
    start: sunday(0),
    end: sunday(12)
  });
  await assertRoundTrips(at);
  await send('POST', `${at}/cup/draws`, { seed: 7 });
  const [first, second, third] = await openMatches(at);
  await enter(at, first, { home: 1, away: 1 });
  await enter(at, second, { home: 2, away: 0 });
  await send('PATCH', `${at}/fixtures/${third.number}`, { date: sunday(1), time: '11:15', ground: 'Northgate Park', pitch: 'Pitch 2' });
  await send('POST', `${at}/cup/draws`, { stage: 2, seed: 11 });
  await assertRoundTrips(at);
  await enter(at, third, { home: 0, away: 0, award: 'TO_AWAY' });
  await enter(at, (await openMatches(at)).find(x => x.leg === 2), { home: 2, away: 2, extra_time: true, shootout_home: 3, shootout_away: 4 });
  await send('PUT', `${at}/results`, { number: second.number, score: { home: 2, away: 0, award: 'TO_AWAY' }, confirm: true });
  await send('POST', `${at}/withdrawals`, { team: third.away, date: sunday(2), reason: 'No players', confirm: true });
  for (let cup = await send('GET', `${at}/cup`); !cup.complete; cup = await send('GET', `${at}/cup`)) {
    const open = await openMatches(at);
    if (open.length === 0) await send('POST', `${at}/cup/draws`, {});
    for (const match of open) await enter(at, match, { home: 3, away: 1 });
  }
  await assertRoundTrips(at);
});

for (const [key, more] of [
  ['places', { every_place: true }],
  ['mates', { plate: true, preliminary_round: true, plate_first_match_only: true }]
])
  test(`a drawn bracket that keeps clubs apart, with rulings and ${Object.keys(more)[0]}`, async () => {
    const at = `/v1/leagues/${key}.101/seasons/${year}`;
    await send('POST', `${at}/cup`, {
      league_name: 'Vase',
      teams: teamsOf('ash bay cove dale elm fir glen holt ivy jet kit'),
      format: { draw: 'DRAWN_BRACKET', keep_apart: [{ teams: ['ash', 'bay'] }], ...more },
      start: sunday(0)
    });
    await send('POST', `${at}/cup/draws`, { seed: 5 });
    const [first, second, third] = (await openMatches(at)).filter(x => x.stage === 1);
    for (const match of [first, second, third]) await enter(at, match, { home: 1, away: 0 });
    const later = (await openMatches(at)).find(x => [x.home, x.away].includes(first.home));
    await enter(at, later, later.home === first.home ? { home: 0, away: 1 } : { home: 1, away: 0 });
    for (const [{ number }, ruling] of [[first, 'LATER_RESULT_STANDS'], [second, 'DISQUALIFIED']])
      await send('PUT', `${at}/results`, { number, score: { home: 1, award: 'TO_AWAY', ruling }, confirm: true });
    for (let open; (open = await openMatches(at)).length > 0; )
      for (const match of open) await enter(at, match, { home: 3, away: 1 });
    await assertRoundTrips(at);
  });

test('both legs at one ground, because the first was reversed', async () => {
  const at = `/v1/leagues/legs.101/seasons/${year}`;
  await send('POST', `${at}/cup`, {
    league_name: 'Shield',
    teams: teamsOf('ash bay cove dale'),
    format: { draw: 'SEEDED_BRACKET', rules: { format: 'TWO_LEGS' } },
    start: sunday(0)
  });
  const [first, second] = (await openMatches(at)).filter(x => x.tie === 1);
  await send('POST', `${at}/fixtures/changes`, { matches: [{ number: first.number, reverse: true }] });
  await enter(at, first, { home: 2, away: 0 });
  await enter(at, second, { home: 1, away: 3, shootout_home: 5, shootout_away: 4 });
  await assertRoundTrips(at);
});

test('a first leg that was overturned after the second, and the undated tie that follows', async () => {
  const at = `/v1/leagues/overturn.101/seasons/${year}`;
  await send('POST', `${at}/cup`, {
    league_name: 'Trophy',
    teams: teamsOf('ash bay cove dale elm fir glen holt'),
    format: { draw: 'DRAW_EACH_ROUND', rules: { format: 'TWO_LEGS' } },
    start: sunday(0)
  });
  let first;
  for (const seed of [1, 2]) {
    await send('POST', `${at}/cup/draws`, { seed });
    const open = await openMatches(at);
    first ??= open[0];
    for (const match of open) await enter(at, match, { home: match.leg === 1 ? 2 : 1, away: 0 });
  }
  await send('PUT', `${at}/results`, { number: first.number, score: { award: 'TO_AWAY', ruling: 'DISQUALIFIED' }, confirm: true });
  assert.ok((await openMatches(at)).some(x => x.state === 'POSTPONED' && !x.date));
  // A calendar has no undated matches.
  await assertRoundTrips(at, ['fixtures', 'fixtures.xlsx']);
});

test('a one-day tournament with a points deduction and an unfinished final', async () => {
  const at = `/v1/leagues/fives.101/seasons/${year}`;
  const tournament = { date: sunday(0), time: '10:00', match_minutes: 10, rest_minutes: 5, pitches: ['East', 'West'], ground: 'The Rec' };
  await send('POST', `${at}/cup`, {
    league_name: 'Summer Fives',
    teams: teamsOf('ash bay cove dale elm fir'),
    format: { draw: 'SEEDED_BRACKET', rounds: [{ groups: { count: 2, advance: 1 } }], tournament }
  });
  await send('POST', `${at}/adjustments`, { team: 'ash', points: -6, date: sunday(0), reason: 'Ineligible player' });
  for (const match of await openMatches(at)) await enter(at, match, match.home < match.away ? { home: 1, away: 0 } : { home: 0, away: 1 });
  await assertRoundTrips(at);
});

test('a cup of 256 teams with long names', async () => {
  const at = `/v1/leagues/county.101/seasons/${year}`;
  const teams = Array.from({ length: 256 }, (_, i) => {
    const place = `${String.fromCodePoint(65 + (i % 26), 97 + Math.floor(i / 26))}ington Park Wanderers Reserves`;
    return { team: place.toLowerCase().replaceAll(' ', '-'), name: place };
  });
  await send('POST', `${at}/cup`, { league_name: 'County Cup', teams, start: sunday(0) });
  await send('POST', `${at}/cup/draws`, { seed: 3 });
  await assertRoundTrips(at);
});
