// Teams that withdraw, move, enter late or take another team's place.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealFront } from '../../support/front/real_front.mjs';
import { nameOf, playedBy, season, settles, SmallLeague, startServer } from '../../support/league/small_leagues.mjs';

const front = new RealFront('departures');
let server;
let serial = 0;
const create = (divisions, options) => SmallLeague.create(server, `vale${++serial}`, divisions, options);

before(async () => (server = await startServer(front)));
after(() => front.stop());

const states = matches => matches.map(x => x.state).sort();
const pairings = matches => matches.map(x => `${x.number} ${x.home} v ${x.away}`);
/** A team's matches with their dates, with "?" for the team. */
const slotsOf = (matches, team) =>
  matches
    .filter(playedBy(team))
    .map(x => `${x.date} ${x.time} ${x.round}: ${x.home} v ${x.away}`.replace(team, '?'))
    .sort();

async function importFile(league, body, division = 1) {
  const reply = await fetch(`${front.base}/v1/imports?into=${league.key}.${division}&season=${season}&file=a.csv`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens.op}`, 'content-type': 'text/csv' },
    body
  });
  assert.ok(reply.ok, await reply.text());
}

async function assertOwnList(league, division, team) {
  const listed = pairings((await league.matches(division)).filter(playedBy(team)));
  await settles(async () => pairings((await league.team(division, team)).fixtures), listed, `the matches of ${team}`);
}

test('a team whose withdrawal is undone also meets a team that entered meanwhile', async () => {
  for (const stand of [true, false]) {
    const league = await create(['ash birch elm', 'fir gorse ivy']);
    await league.withdraw(1, 'elm', stand);
    await league.move('ivy', 1);
    const points = async () => (await league.table(1)).rows.filter(x => x.team !== 'elm').map(x => x.points);
    await settles(points, stand ? [6, 6, 6] : [0, 0, 0], 'the points from walkovers');
    await league.undo('TEAM_WITHDRAWN');
    await league.playOut(1);
    await settles(async () => (await league.table(1)).rows.map(x => x.played), [6, 6, 6, 6], 'the matches played');
    assert.ok((await league.table(1)).complete);
  }
});

test('a match of a withdrawn team is a walkover when its result is removed, or when it is added', async () => {
  const league = await create(['ash birch cedar']);
  const match = (await league.matches(1)).find(x => x.home === 'cedar');
  await league.result(1, match, 2, 1);
  await league.withdraw(1, 'cedar', true);
  const removed = await league.send('DELETE', league.path(1, `/results/${match.number}`));
  assert.deepEqual([removed.state, removed.score.award], ['AWARDED', 'TO_AWAY']);
  const again = await league.ask('DELETE', league.path(1, `/results/${match.number}`));
  assert.deepEqual([again.status, /Undo that withdrawal/u.test(again.text)], [409, true]);
  await league.undo('RESULT_REMOVED');
  assert.equal((await league.matches(1)).find(x => x.number === match.number).score.home, 2);
  const added = await league.send('POST', league.path(1, '/fixtures/extra'), { home: 'ash', away: 'cedar' });
  assert.equal(added.score.award, 'TO_HOME');
  await league.undo('MATCH_ADDED');
  assert.deepEqual(states((await league.matches(1)).filter(playedBy('cedar'))), [
    ...Array(3).fill('AWARDED'),
    'PLAYED'
  ]);
});

test('a team that was renamed in another division returns with its new name', async () => {
  const league = await create(['ash birch cedar', 'elm fir']);
  await league.move('cedar', 2);
  await league.send('PATCH', `/v1/leagues/${league.key}.2/teams/cedar`, { name: 'Cedar Park' });
  const nameIn = async division => (await league.table(division)).rows.find(x => x.team === 'cedar')?.name;
  await settles(() => nameIn(2), 'Cedar Park', 'the name in the new division');
  await league.move('cedar', 1);
  await settles(() => nameIn(1), 'Cedar Park', 'the name in the old division');
  const { teams } = await league.send('GET', league.path(1, '/fixtures'));
  assert.equal(teams.find(x => x.team === 'cedar').name, 'Cedar Park');
});

test('a withdrawal can be undone after one of its walkovers was corrected to a score', async () => {
  const league = await create(['ash birch cedar']);
  await league.withdraw(1, 'cedar', true);
  const { number } = (await league.matches(1)).find(playedBy('cedar'));
  await league.send('PUT', league.path(1, '/results'), { number, score: { home: 2, away: 2 } });
  await league.undo('TEAM_WITHDRAWN');
  assert.deepEqual(states(await league.matches(1)), ['PLAYED', ...Array(5).fill('SCHEDULED')]);
  assert.equal((await league.entry('TEAM_WITHDRAWN')).state, 'UNDONE');
});

test('undoing an import leaves no match of a withdrawn team to be played', async () => {
  for (const [stand, state] of [
    [true, 'AWARDED'],
    [false, 'VOID']
  ]) {
    const league = await create(['ash birch cedar']);
    const matches = await league.matches(1);
    await league.result(
      1,
      matches.find(x => !playedBy('cedar')(x)),
      0,
      0
    );
    const { date, home, away } = matches.find(playedBy('cedar'));
    await importFile(league, `date,home,away,score\n${date},${nameOf(home)},${nameOf(away)},2-1\n`);
    await league.withdraw(1, 'cedar', stand);
    await league.undo('FILE_IMPORTED');
    assert.deepEqual(states((await league.matches(1)).filter(playedBy('cedar'))), Array(4).fill(state));
  }
});

test('a withdrawn team loses its matches after a split by walkover', async () => {
  const league = await create(['ash birch cedar elm'], { rules: { meetings: 1, split: { sizes: [2, 2] } } });
  await league.withdraw(1, 'elm', true);
  await league.playOut(1);
  await settles(async () => states((await league.matches(1)).slice(6)), ['AWARDED', 'SCHEDULED'], 'the split');
});

test('a team cannot return to a division that has split without it', async () => {
  const league = await create(['ash birch cedar elm fir gorse'], { rules: { meetings: 1, split: { sizes: [2, 4] } } });
  await league.withdraw(1, 'elm');
  await league.send('PATCH', league.path(1), { rules: { expelled: ['fir'] } });
  await league.playOut(1);
  await settles(async () => (await league.matches(1)).some(x => x.round.startsWith('Top half')), true, 'the split');

  assert.match((await league.entry('TEAM_WITHDRAWN')).obstacle, /Elm cannot return/u);
  const refused = await league.ask('PATCH', league.path(1), { rules: { expelled: [] } });
  assert.deepEqual([refused.status, JSON.parse(refused.text).phrase?.code], [409, 'season.team-left-out-of-groups']);
  assert.equal((await league.send('GET', league.path(1, '/table'))).rows.length, 4);
});

test('a team lists the matches of its present division only, with play-offs', async () => {
  const league = await create(['ash birch cedar damson', 'elm fir gorse'], {
    promotion: { up: 1, play_offs: 2, down: 2 }
  });
  const match = (await league.matches(1)).find(x => x.home === 'damson');
  await league.result(1, match, 1, 3);
  await league.move('damson', 2);
  const calendar = await league.ask('GET', `/v1/leagues/${league.key}.2/teams/damson/fixtures.ics`);
  assert.deepEqual([calendar.status, /X-WR-CALNAME:\W*Damson/u.test(calendar.text)], [200, true]);
  await league.send('PUT', league.path(1, '/results'), { number: match.number, score: { home: 1, away: 1 } });
  await league.undo('RESULT_CORRECTED');
  await league.playOut(2);
  await settles(async () => (await league.matches(2)).some(x => x.play_off), true, 'the play-off');
  for (const team of ['damson', 'elm', 'fir']) await assertOwnList(league, 2, team);
});

test('a team that moves to a division without fixtures has no matches', async () => {
  const league = await create(['ash birch cedar']);
  await league.result(1, (await league.matches(1)).find(playedBy('ash')), 1, 0);
  const divisions = [1, 2].map(tier => ({ league: `${league.key}.${tier}`, name: `Division ${tier}`, tier }));
  await league.send('PATCH', `/v1/pyramids/${league.key}`, { divisions });
  await league.move('ash', 2);
  await settles(async () => (await league.team(2, 'ash')).fixtures, [], 'no matches');
  await league.move('ash', 1);
  await assertOwnList(league, 1, 'ash');
});

test("a result of an undated cup match takes today's date in the league's time zone", async () => {
  // At any hour, one of these zones has another date than UTC.
  for (const time_zone of ['Pacific/Pago_Pago', 'Pacific/Kiritimati']) {
    const league = await create(['ash birch'], { time_zone });
    const teams = ['ash', 'birch'].map(team => ({ team, name: nameOf(team) }));
    const cup = { league_name: 'Cup', teams, format: { draw: 'SEEDED_BRACKET' }, rules: { time_zone } };
    await league.send('POST', league.path(101, '/cup'), cup);
    const today = () => new Date().toLocaleDateString('sv', { timeZone: time_zone });
    const earlier = today();
    await league.send('POST', league.path(101, '/results'), { number: 1, score: { home: 1, away: 0 } });
    assert.ok([earlier, today()].includes((await league.matches(101))[0].date), time_zone);
  }
});

test("before the first result, a team takes a folded team's dates and nothing void is left", async () => {
  for (const meetings of [1, 2, 3]) {
    const league = await create(['ash birch denby', 'elm fir foxley gorse'], { rules: { meetings } });
    const slots = slotsOf(await league.matches(2), 'foxley');
    await league.withdraw(2, 'foxley');
    const { text } = await league.move('denby', 2, { replaces: 'foxley' });
    assert.match(
      text,
      new RegExp(`${2 * meetings} matches removed.*${3 * meetings} matches on the dates left free by Foxley\\.$`, 'u')
    );
    assert.deepEqual(slotsOf(await league.matches(2), 'denby'), slots);
    assert.deepEqual(states(await league.matches(1)), Array(meetings).fill('SCHEDULED'));
    assert.deepEqual(states(await league.matches(2)), Array(6 * meetings).fill('SCHEDULED'));
    await assertOwnList(league, 2, 'denby');
    await assertOwnList(league, 2, 'foxley');
    assert.match(
      (await league.entry('TEAM_MOVE')).text,
      /^Denby were moved from Division 1 and took the place of Foxley in Division 2$/u
    );
  }
});

test('two replacements meet on the dates of the two teams that folded', async () => {
  const league = await create(['ash birch cedar denby', 'elm fir foxley hatton']);
  const dates = async () => (await league.matches(2)).map(x => x.date).sort();
  const listed = await dates();
  for (const team of ['foxley', 'hatton']) await league.withdraw(2, team);
  await league.move('denby', 2, { replaces: 'foxley' });
  await league.move('cedar', 2, { replaces: 'hatton' });
  assert.deepEqual(await dates(), listed);
});

test('a new team takes the dates that are left, and a team that is reinstated needs new ones', async () => {
  const league = await create(['elm fir foxley gorse']);
  const listed = await league.matches(1);
  // Foxley play in the first round, and miss the second.
  for (const x of listed.slice(0, 6)) if (x.number <= 2 || !playedBy('foxley')(x)) await league.result(1, x, 1, 0);
  await league.register(1, 'oak');
  const refusal = replaces =>
    league.ask('POST', league.year + '/team-moves', { team: 'oak', to_league: `${league.key}.1`, replaces });
  assert.match((await refusal('foxley')).text, /Foxley still play in Division 1/u);
  assert.equal((await refusal('nobody')).status, 404);
  await league.withdraw(1, 'foxley');
  await league.move('oak', 1, { replaces: 'foxley' });
  const own = (await league.matches(1)).filter(playedBy('oak'));
  assert.deepEqual(
    slotsOf(
      own.filter(x => x.date),
      'oak'
    ),
    slotsOf(listed.slice(4), 'foxley')
  );
  assert.equal(own.filter(x => x.state === 'POSTPONED').length, 2);
  await league.undo('TEAM_WITHDRAWN');
  const back = (await league.matches(1)).filter(playedBy('foxley'));
  assert.deepEqual(states(back), ['PLAYED', ...Array(6).fill('POSTPONED'), 'SCHEDULED']);
});

test('a team that has its matches already can still take the dates of one that moved out', async () => {
  const league = await create(['ash birch denby', 'elm fir gorse']);
  const slots = slotsOf(await league.matches(1), 'denby');
  await league.move('elm', 1);
  await league.move('denby', 2);
  await league.move('elm', 1, { replaces: 'denby' });
  assert.deepEqual(slotsOf(await league.matches(1), 'elm'), slots);
});

test('a copy of a division with withdrawn, moved and replaced teams has the same matches and table', async () => {
  const league = await create(['ash birch denby', 'elm fir foxley gorse holly']);
  await league.withdraw(2, 'foxley');
  await league.withdraw(2, 'holly', true);
  await league.move('denby', 2, { replaces: 'foxley' });
  for (const division of [1, 2]) {
    const { text } = await league.ask('GET', league.path(division, '/fixtures.csv'));
    const copy = new SmallLeague(server, `copy${division}`);
    await importFile(copy, text);
    const brief = async (x, n) => [
      (await x.matches(n)).map(y => `${y.date} ${y.home} ${y.away} ${y.state}`).sort(),
      (await x.table(n)).rows.map(y => `${y.team} ${y.points}`).sort()
    ];
    await settles(() => brief(copy, 1), await brief(league, division), 'the copy');
    const before = await league.matches(division);
    await importFile(league, text, division);
    assert.deepEqual(await league.matches(division), before);
  }
});

test('a team whose only result no longer counts stays in a table that ended on points per game', async () => {
  const league = await create(['ash birch cedar elm']);
  const matches = await league.matches(1);
  const between = (home, away) => matches.find(x => x.home === home && x.away === away);
  await league.result(1, between('ash', 'elm'), 3, 0);
  await league.result(1, between('cedar', 'birch'), 1, 0);
  await league.send('POST', league.path(1, '/end'), { how: 'ON_POINTS_PER_GAME' });
  await league.withdraw(1, 'elm');
  const rows = async () => (await league.table(1)).rows.map(x => `${x.position} ${x.team} ${x.played}`);
  await settles(rows, ['1 cedar 1', '2 birch 1', '3 ash 0'], 'the table');
  const plan = await league.send('POST', league.year + '/rollover/preview', { next_season: '2025-26' });
  assert.deepEqual(plan.divisions[0].teams.map(x => `${x.position} ${x.team}`).sort(), ['1 cedar', '2 birch', '3 ash']);
});

test('undoing more meetings keeps an extra match from before, and voids one that was added since', async () => {
  const league = await create(['ash birch cedar']);
  const meet = meetings => league.send('PATCH', league.path(1), { rules: { meetings } });
  const add = (home, away) => league.send('POST', league.path(1, '/fixtures/extra'), { home, away });
  await meet(1);
  await add('ash', 'birch');
  const before = states(await league.matches(1));
  await meet(3);
  await add('ash', 'cedar');
  await league.undo('RULES_CHANGED');
  const matches = await league.matches(1);
  assert.deepEqual(states(matches.slice(0, 7)), before);
  assert.deepEqual([matches[6].state, matches[7].state], ['POSTPONED', 'VOID']);
});

test('a withdrawal applies to the team that is kept when a duplicate is merged', async () => {
  for (const [withdrawn, expected] of [
    ['ash', ['AWARDED', 'AWARDED']],
    ['ashes', ['SCHEDULED', 'SCHEDULED']]
  ]) {
    const league = new SmallLeague(server, `merged${++serial}`);
    const teams = ['ash', 'ashes', 'birch'].map(team => ({ team, name: nameOf(team) }));
    const fixtures = [
      { number: 1, home: 'ash', away: 'birch', date: '2024-09-01' },
      { number: 2, home: 'birch', away: 'ashes', date: '2024-09-08' }
    ];
    await league.send('POST', league.path(1, '/fixtures'), { league_name: 'Division 1', teams, fixtures });
    await league.withdraw(1, withdrawn, true);
    await league.send('POST', league.path(1, '/merges'), { team: 'ash', duplicate: 'ashes' });
    assert.deepEqual(states((await league.matches(1)).filter(playedBy('ash'))), expected);
  }
});

test('a postponed or abandoned cup match is the same again when a withdrawal is undone', async () => {
  const league = await create(['ash birch cedar damson']);
  const teams = ['ash', 'birch', 'cedar', 'damson'].map(team => ({ team, name: nameOf(team) }));
  const cup = { league_name: 'Vale Cup', teams, format: { draw: 'SEEDED_BRACKET' }, start: '2024-09-04' };
  await league.send('POST', league.path(101, '/cup'), cup);
  await league.send('PATCH', league.path(101, '/fixtures/1'), { postponed: true });
  await league.send('POST', league.path(101, '/results'), { number: 2, abandoned: 'TO_BE_REPLAYED' });
  const read = async () => (await league.matches(101)).map(x => [x.state, x.date, x.postponed_from, x.abandoned_on]);
  const expected = await read();
  for (const { home, number } of await league.matches(101)) {
    await league.withdraw(101, home);
    const { state, postponed_from } = (await league.matches(101))[number - 1];
    assert.deepEqual([state, postponed_from], ['AWARDED', '']);
    await settles(async () => (await league.entry('TEAM_WITHDRAWN'))?.team, home, 'the entry');
    await league.undo('TEAM_WITHDRAWN');
    assert.deepEqual(await read(), expected);
  }
});

test('a season cannot end early if its only results are against a team that has left', async () => {
  const league = await create(['ash birch cedar']);
  for (const x of (await league.matches(1)).filter(playedBy('cedar'))) await league.result(1, x, 1, 0);
  await league.withdraw(1, 'cedar');
  const { status, text } = await league.ask('POST', league.path(1, '/end'), { how: 'AS_IT_STANDS' });
  assert.deepEqual([status, JSON.parse(text).phrase.code], [409, 'season.team-has-not-played']);
});

test('a file does not add a team whose only match is against a team that has left', async () => {
  const league = await create(['ash birch cedar']);
  await league.withdraw(1, 'cedar');
  await importFile(league, 'Date,Home,Away\n2024-10-02,Holly,Cedar\n');
  const { teams } = await league.send('GET', `/v1/leagues/${league.key}.1/teams`);
  const listed = (await league.send('GET', league.path(1, '/fixtures'))).teams;
  assert.ok([...teams, ...listed].every(x => x.team !== 'holly'));
});
