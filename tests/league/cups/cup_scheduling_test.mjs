// Cup dates in drafts and rearrangements, and double bookings between cups and divisions.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import {
  calendar,
  divisionTeams,
  startServer,
  sunday,
  teamsOf,
  tiesOf,
  TownLeague
} from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => {
  ({ front, server } = await startServer('cup-scheduling'));
});

after(() => front.stop());

const rearrange = (town, body) => town.send('POST', `${town.season}/rearrangement`, body);
const clashesOf = async town => (await town.get(town.season)).clashes;
const movesOf = ({ matches }) => matches.map(({ after: x }) => `${x.home}:${x.away} ${x.date}`);

test('drafts keep cup dates and rounds free, and next season keeps them', async () => {
  const town = new TownLeague(server, 'draft');
  await town.describe();
  const wrong = { calendar: { ...calendar, cup_dates: [{ start: '2099-02-31' }] } };
  assert.match((await town.refusal('PUT', `${town.season}/calendar`, wrong)).detail, /2099-02-31/);
  const short = { ...calendar, end: sunday(8), cup_dates: [{ start: sunday(0) }] };
  await town.send('PUT', `${town.season}/calendar`, { calendar: short });
  await town.createCup('ash bay elm visitors', [2, 5]);
  const divisions = divisionTeams.map((x, i) => ({ league: `draft.${i + 1}`, teams: teamsOf(x) }));
  const { lists, problems } = await town.send('POST', `${town.season}/draft`, { divisions });
  assert.deepEqual(problems, []);
  const dates = new Set(lists.flatMap(x => x.fixtures.map(match => match.date)));
  assert.deepEqual([...dates].sort(), [1, 3, 4, 6, 7, 8].map(sunday));
  const ofCup = { divisions: [{ league: 'draft.101' }] };
  assert.match(
    (await town.refusal('POST', `${town.season}/draft`, ofCup)).detail,
    /Town Cup is a cup/
  );
  for (const [i, list] of lists.entries())
    await town.send('POST', `${town.at(i + 1)}/fixtures`, list);
  const next = await town.get('/v1/pyramids/draft/seasons/2100-01/calendar/proposal');
  assert.deepEqual(
    next.cup_dates.map(x => x.start),
    [52, 54, 57].map(sunday)
  );
});

test('a draw warns of league matches, and a rearrangement makes room for it', async () => {
  const town = await new TownLeague(server, 'draw').create();
  await town.createCup('ash bay elm visitors', [0, 6]);
  const ties = 'ash:visitors bay:elm';
  const { warnings } = await town.draw(ties, { preview: true });
  assert.deepEqual(
    warnings.map(x => x.subject),
    ['Ash', 'Bay', 'Elm']
  );
  const found = await rearrange(town, { draw: { league: 'draw.101', ties: tiesOf(ties) } });
  // The final is on the first free Sunday.
  assert.deepEqual(movesOf(found), [`ash:bay ${sunday(7)}`, `elm:fir ${sunday(7)}`]);
  assert.deepEqual(await town.matches(), []);
  await town.send('POST', `${town.season}/changes`, found.change);
  assert.deepEqual((await town.draw(ties)).warnings, []);
});

test('one change moves a tie and the league matches that it displaces', async () => {
  const town = await new TownLeague(server, 'move').create();
  await town.createCup('ash bay elm visitors', [6, 10]);
  await town.draw('ash:visitors bay:elm');
  // This match needs a date too, but the tie has nothing to do with that.
  await town.send('PATCH', `${town.at(2)}/fixtures/2`, { postponed: true });
  const changes = [{ league: 'move.101', matches: [{ number: 1, date: sunday(1) }] }];
  const found = await rearrange(town, { changes });
  assert.deepEqual(movesOf(found), [`ash:visitors ${sunday(1)}`, `ash:cove ${sunday(6)}`]);
  const done = await town.send('POST', `${town.season}/changes`, found.change);
  assert.deepEqual(done.matches, found.matches);
  assert.deepEqual(await clashesOf(town), []);
});

test('league matches give way when everything is rearranged', async () => {
  const town = await new TownLeague(server, 'all').create();
  await town.createCup('ash elm', [2]);
  await town.draw('ash:elm');
  assert.equal((await clashesOf(town)).length, 2);
  assert.deepEqual(movesOf(await rearrange(town, {})), [
    `dale:ash ${sunday(6)}`,
    `holt:elm ${sunday(6)}`
  ]);
});

test('a postponed tie is played before the next round', async () => {
  const town = await new TownLeague(server, 'late').create();
  await town.createCup('ash visitors others strangers', [0, 2]);
  await town.draw('ash:visitors others:strangers');
  await town.send('PATCH', `${town.cup}/fixtures/1`, { postponed: true });
  const found = await rearrange(town, { matches: [{ league: 'late.101', number: 1 }] });
  assert.deepEqual(movesOf(found), [`ash:cove ${sunday(6)}`, `ash:visitors ${sunday(1)}`]);
});

test('two legs that both need a date are played in their order', async () => {
  const town = await new TownLeague(server, 'legs').create();
  const rounds = [{ rules: { format: 'TWO_LEGS' }, dates: [sunday(8), sunday(9)], time: '14:00' }];
  await town.createCup('ash visitors', [], { format: { rounds } });
  await town.draw('ash:visitors');
  // The first leg cannot be played until two weeks after the best date for the second.
  const ground = { name: 'Ash Lane', teams: ['ash'], closed: [{ start: sunday(0), end: sunday(11) }] };
  await town.send('POST', '/v1/pyramids/legs/grounds', ground);
  const matches = [1, 2].map(number => ({ league: 'legs.101', number }));
  for (const { number } of matches) await town.send('PATCH', `${town.cup}/fixtures/${number}`, { postponed: true });
  assert.deepEqual(movesOf(await rearrange(town, { matches })), [
    `ash:visitors ${sunday(12)}`,
    `visitors:ash ${sunday(13)}`
  ]);
});

test('a first leg is not placed after its second leg', async () => {
  const town = await new TownLeague(server, 'overtaken').create();
  const rounds = [{ rules: { format: 'TWO_LEGS' }, dates: [sunday(8), sunday(9)], time: '14:00' }];
  await town.createCup('ash visitors', [], { format: { rounds } });
  await town.draw('ash:visitors');
  const ground = { name: 'Ash Lane', teams: ['ash'], closed: [{ start: sunday(0), end: sunday(11) }] };
  await town.send('POST', '/v1/pyramids/overtaken/grounds', ground);
  await town.send('PATCH', `${town.cup}/fixtures/1`, { postponed: true });
  const matches = [{ league: 'overtaken.101', number: 1 }];
  const found = await rearrange(town, { matches });
  assert.deepEqual(movesOf(found), []);
  assert.match(found.problems[0].text, /before its second leg/u);
});

test('cup dates are used for a league match once both teams are out', async () => {
  const town = await new TownLeague(server, 'out').create();
  await town.send('PUT', `${town.season}/calendar`, {
    calendar: { ...calendar, cup_dates: [{ start: sunday(7) }] }
  });
  await town.createCup('ash bay elm fir', [-1, 6]);
  await town.draw('ash:elm bay:fir');
  const newDate = async () =>
    (await rearrange(town, { matches: [{ league: 'out.1', number: 1 }] })).matches[0].after.date;
  assert.equal(await newDate(), sunday(8));
  await town.result(1, 0, 1);
  assert.equal(await newDate(), sunday(8));
  await town.result(2, 0, 1);
  assert.equal(await newDate(), sunday(6));
});

test('a rearrangement refuses what it cannot preview', async () => {
  const town = await new TownLeague(server, 'bad').create();
  await town.createCup('ash elm', [2]);
  const refusal = async body =>
    (await town.refusal('POST', `${town.season}/rearrangement`, body)).detail;
  assert.match(await refusal({ draw: { league: 'bad.101' } }), /neither a seed nor ties/);
  assert.match(
    await refusal({ draw: { league: 'out.101', seed: 1 } }),
    /no division or cup "out\.101"/
  );
  const change = date => ({ league: 'bad.1', matches: [{ number: 1, date }] });
  assert.match(await refusal({ changes: [change('2099-02-31')] }), /2099-02-31/);
  assert.match(await refusal({ changes: [change(sunday(7)), change(sunday(8))] }), /listed twice/);
  assert.match(
    await refusal({ changes: [change(sunday(7))], matches: [{ league: 'bad.1', number: 1 }] }),
    /at once/
  );
});

test("a tournament's matches clash only when they overlap, or with another competition", async () => {
  const town = await new TownLeague(server, 'gala').create();
  await town.send('POST', '/v1/pyramids/gala/grounds', { name: 'Rec' });
  const create = (week, more) => {
    const tournament = {
      date: sunday(week),
      time: '10:00',
      match_minutes: 12,
      changeover_minutes: 3,
      rest_minutes: 10,
      pitches: ['A', 'B'],
      ground: 'Rec'
    };
    const format = {
      draw: 'SEEDED_BRACKET',
      tournament,
      rounds: [{ groups: { count: 2, advance: 1 } }]
    };
    return town.createCup('ash t1 t2 t3 t4 t5 t6 t7', [], { format, ...more });
  };
  assert.deepEqual(
    (await create(0, { preview: true })).warnings.map(x => x.subject),
    ['Ash']
  );
  assert.deepEqual((await create(7)).warnings, []);
  assert.deepEqual((await rearrange(town, {})).matches, []);
  const [first, ...rest] = await town.matches();
  const later = rest.find(x => x.time > first.time && [x.home, x.away].includes(first.home));
  const { warnings } = await town.send('PATCH', `${town.cup}/fixtures/${later.number}`, {
    date: later.date,
    time: '10:05'
  });
  assert.deepEqual([...new Set(warnings.map(x => x.kind))].sort(), ['PITCH_CLASH', 'TEAM_CLASH']);
  assert.match(
    (await server.ask(undefined, 'GET', `${town.cup}/fixtures.ics`)).text,
    /DURATION:PT12M/
  );
});
