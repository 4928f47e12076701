// The rules that hold after every decision about a season, whether it is a command or an undo.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { RealFront } from '../../support/front/real_front.mjs';
import { nameOf, playedBy, season, settles, SmallLeague, startServer } from '../../support/league/small_leagues.mjs';

const front = new RealFront('invariants');
const cup = 101;
let server;
let serial = 0;
const create = (divisions, options) => SmallLeague.create(server, `vale${++serial}`, divisions, options);

before(async () => (server = await startServer(front)));
after(() => front.stop());

/** The status and the phrase's code. */
async function outcomeOf(request) {
  const { status, text } = await request;
  return `${status} ${JSON.parse(text).phrase?.code}`;
}

const matchOf = async (league, key, number) => (await league.matches(key)).find(x => x.number === number);
const sendUndo = (league, { undo }) =>
  league.ask(undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
const undoMatch = (league, key, number) => league.ask('POST', league.path(key, '/undo'), { number });
const move = (league, key, number, change) => league.ask('PATCH', league.path(key, `/fixtures/${number}`), change);
const changeAll = (league, key, matches) => league.ask('POST', league.path(key, '/fixtures/changes'), { matches });

async function importFile(league, key, body, query = '') {
  const reply = await fetch(`${front.base}/v1/imports?into=${league.key}.${key}&season=${season}&file=a.csv${query}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens.op}`, 'content-type': 'text/csv' },
    body
  });
  assert.ok(reply.ok, await reply.text());
}

/** Restores a match as it is now, apart from `change`. */
async function restore(league, key, number, change) {
  const fixture = { ...(await matchOf(league, key, number)), state: 'SCHEDULED', ...change };
  return league.ask('POST', league.path(key, '/restorations'), { matches: [{ fixture }] });
}

/** History gives the reason why `entry`, which it offered earlier, can no longer be undone, and so does the command. */
async function assertBarred(league, entry, code) {
  const { entries } = await league.send('GET', `${league.year}/history?kinds=${entry.kind}&limit=50`);
  const { state, obstacle_phrase } = entries.find(x => x.id === entry.id);
  assert.deepEqual([state, JSON.parse(obstacle_phrase || '{}').code], ['CLOSED', code]);
  assert.equal(await outcomeOf(sendUndo(league, entry)), `409 ${code}`);
}

/** A cup of four teams, whose semi-finals start on 2 and continue on 9 October. */
async function createCup(format, draw = 'SEEDED_BRACKET') {
  const league = await create(['ash birch cedar damson']);
  await league.send('POST', league.path(cup, '/cup'), {
    league_name: 'Vale Cup',
    teams: ['ash', 'birch', 'cedar', 'damson'].map(team => ({ team, name: nameOf(team) })),
    format: { draw, rules: { format }, rounds: [{ dates: ['2024-10-02', '2024-10-09'], time: '14:00' }] }
  });
  return league;
}

async function legsOf(league, key = cup) {
  const matches = (await league.matches(key)).filter(x => (x.stage === 1 || x.play_off) && playedBy('ash')(x));
  return matches.map(x => x.number);
}

/** A division of five whose last four play off, with the first legs drawn. */
async function createPlayOffs() {
  const league = await create(['elm fir gorse', 'ace ash birch cedar damson'], {
    promotion: { up: 1, play_offs: 4, down: 2 },
    rules: { meetings: 1 }
  });
  const [last, ...others] = await league.matches(2);
  for (const x of others) await league.result(2, x, +(x.home < x.away), +(x.home > x.away));
  const entry = await league.entry('RESULT_ENTERED');
  await league.result(2, last, +(last.home < last.away), +(last.home > last.away));
  await settles(async () => (await legsOf(league, 2)).length, 2, 'the play-offs');
  return { league, entry };
}

describe("the order of a tie's legs", () => {
  const [tooLate, tooEarly] = ['409 match.after-next-leg', '409 match.before-previous-leg'];

  test('no command places a first leg after the second', async () => {
    const league = await createCup('TWO_LEGS');
    const [number, second] = await legsOf(league);
    const date = '2024-10-16';
    await move(league, cup, number, { postponed: true });
    const refused = await move(league, cup, number, { date });
    assert.match(JSON.parse(refused.text).detail, /must be played before the second leg on .* rearrange that match/u);
    const divisions = [{ league: `${league.key}.${cup}`, matches: [{ number, date }] }];
    const schedule = await league.ask('POST', `${league.year}/changes`, { divisions });
    assert.deepEqual([schedule.status, /before the second leg/u.test(schedule.text)], [409, true]);
    for (const request of [
      () => move(league, cup, number, { date: '2024-10-09', time: '16:00' }),
      () => changeAll(league, cup, [{ number, date }]),
      () => league.ask('POST', league.path(cup, '/fixtures/changes'), { commands: [{ update: { number, date } }] }),
      () => league.ask('POST', league.path(cup, '/results'), { number, date, score: { home: 1 } }),
      () => restore(league, cup, number, { date })
    ])
      assert.equal(await outcomeOf(request()), tooLate);
    assert.equal((await matchOf(league, cup, number)).state, 'POSTPONED');

    const commands = [{ update: { number, date } }, { update: { number: second, date: '2024-10-23' } }];
    await league.send('POST', league.path(cup, '/fixtures/changes'), { commands });
    assert.equal(await outcomeOf(move(league, cup, second, { date: '2024-10-15' })), tooEarly);
  });

  test("a round's new dates and an undo cannot place a second leg before the first", async () => {
    const league = await createCup('TWO_LEGS');
    const [first, second] = await legsOf(league);
    await move(league, cup, first, { date: '2024-10-08' });
    const round = { dates: ['2024-10-02', '2024-10-05'] };
    assert.equal(await outcomeOf(league.ask('PATCH', league.path(cup, '/cup/rounds/1'), { round })), tooEarly);

    await move(league, cup, second, { postponed: true });
    assert.equal((await move(league, cup, first, { date: '2024-10-16' })).status, 200);
    assert.equal(await outcomeOf(undoMatch(league, cup, second)), tooEarly);
    assert.match((await league.entry('MATCH_POSTPONED')).obstacle, /must be played after the first leg/u);
  });

  test('a draw by hand cannot either, and a second leg whose planned date is too early gets none', async () => {
    const league = await createCup('TWO_LEGS', 'DRAW_EACH_ROUND');
    const ties = [
      { home: 'ash', away: 'birch' },
      { home: 'cedar', away: 'damson' }
    ];
    const draw = match => league.ask('POST', league.path(cup, '/cup/draws'), { ties, matches: [match] });
    assert.equal(await outcomeOf(draw({ home: 'birch', away: 'ash', date: '2024-10-01' })), tooEarly);
    assert.equal((await draw({ home: 'ash', away: 'birch', date: '2024-10-16' })).status, 200);
    const dates = (await league.matches(cup)).filter(playedBy('ash')).map(x => x.date);
    assert.deepEqual(dates, ['2024-10-16', '']);
  });

  test('a replay follows the drawn match', async () => {
    const league = await createCup('REPLAY');
    const [number] = await legsOf(league);
    await league.result(cup, { number, date: '2024-10-16' }, 1, 1);
    const replay = await matchOf(league, cup, (await legsOf(league))[1]);
    assert.deepEqual([replay.state, replay.date], ['POSTPONED', '']);
    assert.equal(await outcomeOf(move(league, cup, replay.number, { date: '2024-10-09' })), tooEarly);
    await move(league, cup, replay.number, { date: '2024-10-23' });
    assert.match((await move(league, cup, number, { date: '2024-10-30' })).text, /before its replay/u);
  });

  test("a division's play-offs keep their order too", async () => {
    const { league } = await createPlayOffs();
    const [first, second] = await legsOf(league, 2);
    assert.equal(await outcomeOf(move(league, 2, first, { date: '2025-08-01' })), tooLate);
    assert.equal(await outcomeOf(move(league, 2, second, { date: '2025-01-01' })), tooEarly);
  });

  test('an imported file may have any dates, and the tie can still be worked on', async () => {
    const league = await createCup('TWO_LEGS');
    const [first, second] = await legsOf(league);
    const { home, away } = await matchOf(league, cup, first);
    const row = `"Semi-finals, first leg",2024-10-16,${nameOf(home)},${nameOf(away)},2-1`;
    await importFile(league, cup, `round,date,home,away,score\n${row}\n`, '&kind=cup');
    const { date, score } = await matchOf(league, cup, first);
    assert.deepEqual([date, score?.home], ['2024-10-16', 2]);
    assert.equal((await move(league, cup, second, { time: '15:00', ground: 'Town Park' })).status, 200);
    await league.send('POST', league.path(cup, '/results'), { number: second, score: {} });
  });
});

describe('barriers', () => {
  const splitBarrier = 'season.split-prevents-undo';
  const createSplit = () => create(['ash birch cedar elm'], { rules: { meetings: 1, split: { sizes: [2, 2] } } });
  const awaitSplit = league => settles(async () => (await league.matches(1)).length, 8, 'the split');

  /** Plays all regular matches except those that `stays`. */
  async function playExcept(league, stays) {
    for (const x of await league.matches(1)) if (!stays(x)) await league.result(1, x, 1, 0);
  }

  test('a result from before a split can be corrected, but not undone', async () => {
    const league = await createSplit();
    await playExcept(league, x => x.number === 6);
    const earlier = await league.entry('RESULT_ENTERED');
    await league.result(1, await matchOf(league, 1, 6), 1, 0);
    await awaitSplit(league);
    await assertBarred(league, earlier, splitBarrier);
    assert.equal(JSON.parse((await league.entry('RESULT_ENTERED')).obstacle_phrase).code, splitBarrier);
    assert.equal(await outcomeOf(undoMatch(league, 1, 6)), `409 ${splitBarrier}`);

    await league.send('PUT', league.path(1, '/results'), { number: 6, score: { away: 3 } });
    await league.undo('RESULT_CORRECTED');
    assert.equal((await matchOf(league, 1, 6)).score.home, 1);
  });

  test('a change from after a split can be undone, even to a regular match', async () => {
    const league = await createSplit();
    await league.playOut(1);
    await awaitSplit(league);
    await league.send('PUT', league.path(1, '/results'), { number: 1, abandoned: 'TO_BE_REPLAYED' });
    for (const number of [1, 7]) {
      await league.result(1, await matchOf(league, 1, number), 2, 0);
      await league.undo('RESULT_ENTERED');
      assert.equal((await matchOf(league, 1, number)).score, undefined);
    }
  });

  test('voiding the last regular match cannot be undone, because it causes the split', async () => {
    const league = await createSplit();
    await playExcept(league, x => x.number === 6);
    await changeAll(league, 1, [{ number: 6, make_void: true }]);
    await awaitSplit(league);
    const { state, obstacle_phrase } = await league.entry('DIVISION_SPLIT');
    assert.deepEqual([state, JSON.parse(obstacle_phrase).code], ['CLOSED', splitBarrier]);
    assert.equal(await outcomeOf(undoMatch(league, 1, 6)), `409 ${splitBarrier}`);
    assert.equal(await outcomeOf(restore(league, 1, 6, {})), `409 ${splitBarrier}`);
  });

  test('a withdrawal whose walkovers the split has counted cannot be undone', async () => {
    const league = await createSplit();
    await playExcept(league, playedBy('elm'));
    await league.withdraw(1, 'elm', true);
    await awaitSplit(league);
    assert.equal(JSON.parse((await league.entry('TEAM_WITHDRAWN')).obstacle_phrase).code, splitBarrier);
    const undo = league.ask('POST', league.path(1, '/undo'), { team: 'elm' });
    assert.equal(await outcomeOf(undo), '404 season.nothing-to-undo-since-split');
  });

  test('an import that caused the split is undone with it, and an earlier import is refused', async () => {
    const importResults = async (league, count) => {
      const rows = (await league.matches(1))
        .slice(0, count)
        .map(x => `${x.date},${nameOf(x.home)},${nameOf(x.away)},1-0`);
      await importFile(league, 1, ['date,home,away,score', ...rows].join('\n'));
    };
    const [whole, part] = [await createSplit(), await createSplit()];
    await importResults(whole, 6);
    await awaitSplit(whole);
    await whole.undo('FILE_IMPORTED');
    const { rules, fixtures } = await whole.send('GET', whole.path(1, '/fixtures'));
    assert.deepEqual([rules.groups, fixtures.map(x => x.state)], [[], Array(6).fill('SCHEDULED')]);

    await importResults(part, 5);
    const entry = await part.entry('FILE_IMPORTED');
    await part.playOut(1);
    await awaitSplit(part);
    const refused = await sendUndo(part, entry);
    assert.deepEqual([refused.status, /has split/u.test(refused.text)], [409, true]);
  });

  test('History names the split that prevents the undo of a rule change', async () => {
    const league = await create(['ash birch cedar elm'], { rules: { meetings: 1 } });
    await league.send('PATCH', league.path(1), { rules: { split: { sizes: [2, 2] } } });
    await league.playOut(1);
    await awaitSplit(league);
    assert.equal(JSON.parse((await league.entry('RULES_CHANGED')).obstacle_phrase).code, 'rules.split-done');
  });

  test('the play-off draws and the rollover are named by History and by every command', async () => {
    const { league, entry } = await createPlayOffs();
    await assertBarred(league, entry, 'play-off.started');
    const [first] = await legsOf(league, 2);
    const playLegs = async () => {
      for (const x of await league.matches(2))
        if (!x.score) await league.result(2, x, +(x.home < x.away), +(x.home > x.away));
    };

    await move(league, 2, first, { ground: 'Town Park' });
    assert.equal((await undoMatch(league, 2, first)).status, 200);
    await playLegs();
    await settles(async () => (await league.matches(2)).length, 15, 'the final');
    for (const request of [
      () => league.ask('DELETE', league.path(2, `/results/${first}`)),
      () => undoMatch(league, 2, first),
      () => restore(league, 2, first, { score: undefined })
    ])
      assert.equal(await outcomeOf(request()), '409 play-off.next-round-drawn');

    await playLegs();
    await settles(async () => (await league.table(2)).complete, true, 'the end');
    await assertBarred(league, entry, 'play-off.cannot-reopen-match');
    assert.equal(await outcomeOf(undoMatch(league, 2, 15)), '409 play-off.decided-season');

    await league.playOut(1);
    await settles(async () => (await league.table(1)).complete, true, 'the end');
    await league.send('POST', `${league.year}/rollover`, { start: '2025-09-07', end: '2026-04-26' });
    await assertBarred(league, entry, 'season.succeeded');
  });
});

describe('a restore follows the rules of the ordinary commands', () => {
  test('a league match cannot have a shoot-out, a time without a date, or one team twice', async () => {
    const league = await create(['ash birch cedar']);
    const { home } = await matchOf(league, 1, 1);
    for (const [change, code] of [
      [{ score: { shootout_home: 4, shootout_away: 3 } }, 'result.shoot-out-in-league-match'],
      [{ state: 'POSTPONED', date: '', time: '14:00' }, 'match.time-without-date'],
      [{ away: home }, 'match.same-team']
    ])
      assert.equal(await outcomeOf(restore(league, 1, 1, change)), `422 ${code}`);
  });

  test("an undo that restores an awarded first leg cancels the second leg's walkover", async () => {
    const league = await createCup('TWO_LEGS');
    const [number] = await legsOf(league);
    const { home, away } = await matchOf(league, cup, number);
    await league.send('POST', league.path(cup, '/results'), { number, score: { award: 'TO_HOME' } });
    await league.withdraw(cup, away);
    const read = async () => (await league.matches(cup)).filter(playedBy(home)).map(x => [x.number, x.state]);
    const expected = await read();
    await league.send('PUT', league.path(cup, '/results'), { number, score: { home: 2 } });
    assert.equal((await read()).length, expected.length + 1);
    assert.equal((await sendUndo(league, await league.entry('RESULT_CORRECTED'))).status, 200);
    assert.deepEqual(await read(), expected);
  });
});

describe('matches that were added on purpose', () => {
  async function withExtraMatch(meetings) {
    const league = await create(['ash birch cedar']);
    const meet = times => league.send('PATCH', league.path(1), { rules: { meetings: times } });
    if (meetings !== 2) await meet(meetings);
    await league.send('POST', league.path(1, '/fixtures/extra'), { home: 'ash', away: 'birch' });
    const other = (await league.matches(1)).find(x => playedBy('cedar')(x) && x.state === 'SCHEDULED');
    const forgetDecisions = async () => {
      for (let i = 10; i < 27; ++i) await move(league, 1, other.number, { time: `10:${i}` });
    };
    return { league, meet, forgetDecisions };
  }

  for (const meetings of [1, 2])
    test(`one beyond ${meetings} stays when more meetings are undone, however long ago it was added`, async () => {
      const { league, meet, forgetDecisions } = await withExtraMatch(meetings);
      await forgetDecisions();
      const states = async () => (await league.matches(1)).map(x => x.state);
      const expected = await states();
      await meet(3);
      await league.undo('RULES_CHANGED');
      assert.deepEqual(await states(), expected);
    });

  test('it and a regular match can each be voided and restored, however long ago that was', async () => {
    const { league, forgetDecisions } = await withExtraMatch(1);
    const pair = (await league.matches(1)).filter(x => !playedBy('cedar')(x) && x.state !== 'VOID');
    for (const { number, state } of pair) {
      await changeAll(league, 1, [{ number, make_void: true }]);
      await forgetDecisions();
      await league.undo('MATCH_VOIDED');
      assert.equal((await matchOf(league, 1, number)).state, state);
    }
  });
});

describe('undoing a rollover', () => {
  async function rollOverAndUndo(league, placements) {
    for (const key of [1, 2]) await league.playOut(key);
    for (const key of [1, 2]) await settles(async () => (await league.table(key)).complete, true, 'the end');
    const rules = async () => (await league.send('GET', league.path(2, '/fixtures'))).rules;
    const expected = await rules();
    await league.send('POST', `${league.year}/rollover`, { placements, start: '2025-09-07', end: '2026-04-26' });
    await league.send('POST', `${league.year}/rollover/undo`, {});
    return { rules, expected };
  }

  test('keeps the places of a division that has become too small to fill them', async () => {
    const league = await create(['ash birch cedar', 'elm fir gorse ivy'], {
      promotion: { up: 1, play_offs: 2, down: 1 }
    });
    for (const team of ['gorse', 'ivy']) await league.withdraw(2, team);
    const placements = ['Oak', 'Pine'].map(name => ({ name, to_league: `${league.key}.2` }));
    const { rules, expected } = await rollOverAndUndo(league, placements);
    assert.equal(expected.play_offs, 2);
    assert.deepEqual(await rules(), expected);
  });

  test('takes a newly registered team out of the removed season', async () => {
    const league = await create(['ash birch', 'elm fir'], { promotion: { up: 1, down: 1 } });
    await rollOverAndUndo(league, [{ name: 'Oak', to_league: `${league.key}.2` }]);
    await settles(async () => (await league.team(2, 'oak')).season, '', "the new team's season");
    await settles(async () => (await league.team(2, 'elm')).season, season, "the old team's season");
  });
});
