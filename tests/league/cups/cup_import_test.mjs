// Cups in the files that secretaries have: unfinished, with mistakes, or among league matches.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Desk, readRealCup, tablesOf, winnersOf } from '../../support/league/cup_files.mjs';

/** Rows of "round,day,home,away,score" as a file for September 2026. */
const sheet = (desk, rows, name = 'Town Cup 2026-27.csv') =>
  desk.file(name, ['Round,Date,Home,Away,Score', ...rows.map(x => x.replace(/,(\d\d),/, ',2026-09-$1,'))].join('\n'));

const scoresOf = tie => tie.matches.map(x => x.score);

test('a knock-out with a bye, late entrants, replays, two legs and a walkover', context => {
  const desk = new Desk(context);
  const file = sheet(desk, [
    'Round 1,01,Ash,Bay,1-1',
    'Round 1,01,Cob,Dun,2-0',
    'Round 1,01,Elm,BYE,',
    'Round 1 replay,04,Ash,Bay,0-1 (a.e.t.)',
    'Round 2,08,Bay,Elm,cancelled',
    'Round 2,08,Cob,Fig,0-0 (4-5 pen)',
    'Round 2,08,Gum,Hay,3-0',
    'Round 2,08,Ivy,Jet,2-1',
    '"Semi-final, 1st leg",15,Elm,Fig,2-1',
    '"Semi-final, 1st leg",15,Hay,Ivy,1-0',
    '"Semi-final, 2nd leg",22,Fig,Elm,1-0',
    'Final,29,Fig,Hay,1-2'
  ]);
  const preview = desk.import(file, '--preview');
  assert.deepEqual([preview.winner, preview.new_teams.length, preview.rounds], ['Hay', 10, []]);
  const { rounds, winner, notes, results } = desk.import(file);
  assert.equal(results.length, preview.results.length);
  assert.deepEqual(rounds.map(winnersOf), [['Bay', 'Cob'], ['Elm', 'Fig', 'Hay', 'Ivy'], ['Fig', 'Hay'], ['Hay']]);
  assert.deepEqual([winner, rounds[0].byes], ['Hay', ['Elm']]);
  assert.deepEqual(scoresOf(rounds[0].ties[0]), ['1-1', '1-0 (a.e.t.)']);
  assert.deepEqual(rounds[2].ties.map(x => [x.decided_by, ...scoresOf(x)]), [['away goals', '2-1', '1-0'], ['goals', '1-0', 'void']]);
  for (const note of [/Elm play again/, /awarded to Hay/, /Ivy v Hay, so that leg is void/]) assert.match(notes.join('\n'), note);
});

test("one tie's first leg may come after another tie's second leg", context => {
  const desk = new Desk(context);
  const file = sheet(desk, [
    '"Semi-final, 1st leg",01,Ash,Bay,1-0',
    '"Semi-final, 2nd leg",04,Bay,Ash,0-0',
    '"Semi-final, 1st leg",15,Cob,Dun,2-0',
    '"Semi-final, 2nd leg",22,Dun,Cob,1-0',
    'Final,29,Ash,Cob,1-2'
  ]);
  const { rounds, winner } = desk.import(file);
  const dates = rounds[0].ties.flatMap(tie => tie.matches.map(x => x.date.slice(-2)));
  assert.deepEqual([winner, dates], ['Cob', ['01', '04', '15', '22']]);
});

test('a drawn tie without a winner is refused, and nothing is stored', context => {
  const desk = new Desk(context);
  const rows = ['Semi-final,01,Ash,Bay,1-0', 'Semi-final,01,Cob,Dun,2-0'];
  const { status, stderr } = desk.run('import', sheet(desk, [...rows, 'Final,08,Ash,Cob,1-1']));
  assert.equal(status, 1);
  assert.match(stderr, /Ash v Cob, row 4, has no winner\. Add the penalty shoot-out/);
  assert.match(desk.run('import', sheet(desk, [...rows, 'Final,08,Ash,Cob,1:x'])).stderr, /row 4.*not a valid score/);
  assert.match(desk.run('import', sheet(desk, [...rows.map(x => x.slice(0, -3)), 'Final,08,Ash,Cob,'])).stderr, /but no results/);
  assert.equal(desk.import(sheet(desk, rows), '--preview').new_teams.length, 4);
});

test('a cup can have 256 teams, but not more', context => {
  const desk = new Desk(context);
  const club = i => `${String.fromCodePoint(65 + (i % 26), 97 + Math.floor(i / 26))}ton Rovers`;
  const ties = count => Array.from({ length: count }, (_, i) => `Round 1,01,${club(2 * i)},${club(2 * i + 1)},1-0`);
  assert.match(desk.run('import', sheet(desk, ties(129))).stderr, /258 teams, and the limit is 256\. Remove the qualifying rounds/);
  assert.equal(desk.import(sheet(desk, ties(128))).rounds[0].ties.at(-1).winner, club(254));
});

for (const name of ['german-cup-2018-19', 'champions-league-2018-19'])
  test(`${name} grows from file to file`, context => {
    const [whole, weekly] = [new Desk(context), new Desk(context)];
    const cup = readRealCup(name);
    const expected = whole.import(whole.file('cup.json', cup));
    const dates = [...new Set(cup.matches.map(x => x.date))].sort();
    // Groups without a knock-out round would be divisions.
    const first = cup.matches.find(x => !x.round.startsWith('Group')).date;
    let report;
    for (const date of dates.filter(x => x >= first))
      report = weekly.import(weekly.file('cup.json', { ...cup, matches: cup.matches.filter(x => x.date <= date) }));
    const ties = x => x.rounds.map(round => [tablesOf(round), round.ties.map(tie => JSON.stringify(tie)).sort()]);
    assert.deepEqual([report.winner, ties(report)], [expected.winner, ties(expected)]);
  });

test('a later file brings new entrants, and a correction changes the next round', context => {
  const desk = new Desk(context);
  const first = ['Round 1,01,Ash,Bay,1-0', 'Round 1,01,Cob,Dun,2-0'];
  assert.equal(desk.import(sheet(desk, first)).winner, '');
  const second = desk.import(sheet(desk, [...first, 'Round 2,08,Ash,Elm,', 'Round 2,08,Fig,Cob,']));
  assert.deepEqual([second.new_teams, second.new_matches.length], [['Elm', 'Fig'], 2]);
  const corrected = sheet(desk, ['Round 1,01,Ash,Bay,0-1', first[1], 'Round 2,08,Bay,Elm,2-0', 'Round 2,09,Fig,Cob,1-0', 'Final,15,Bay,Fig,1-0']);
  assert.equal(desk.json('import', corrected, '--preview')[0].kept.length, 1);
  const last = desk.import(corrected, '--corrections');
  assert.deepEqual([last.winner, last.corrected.length, last.moved.map(x => x.match)], ['Bay', 1, ['Fig v Cob']]);
  assert.match(desk.run('undo-import', 'town-cup', '2026-27').stdout, /1 result restored/);
  const earlier = desk.import(sheet(desk, [...first, 'Round 2,08,Ash,Elm,', 'Round 2,08,Fig,Cob,']));
  assert.deepEqual([earlier.rounds, earlier.kept, earlier.moved], [second.rounds, [], []]);
});

test('undoing the import that created a cup removes it', context => {
  const desk = new Desk(context);
  const file = sheet(desk, ['Semi-final,01,Ash,Bay,1-0', 'Semi-final,01,Cob,Dun,2-0', 'Final,08,Ash,Cob,2-1']);
  desk.import(file);
  assert.match(desk.run('undo-import', 'town-cup', '2026-27').stdout, /the season is removed/);
  assert.equal(desk.import(file).results.length, 3);
});

test('a cup among league matches joins that league, and takes a plain list of results', context => {
  const desk = new Desk(context);
  const file = desk.file('all.csv', `Date,Home,Away,Score,Competition
2026-09-05,Ash Town,Bay,1-0,Premier
2026-09-05,Cob,Dun,1-0,Premier
2026-09-12,Ash Town FC,Cob,3-0,League Cup
2026-09-12,Dun,Elm,,League Cup`);
  const [division, cup] = desk.json('import', file, '--into', 'town.1', '--season', '2026-27');
  assert.deepEqual([division.league, division.cup, cup.league, cup.new_teams], ['town.1', undefined, 'town.101', ['Elm']]);
  assert.equal(cup.rounds[0].ties[0].winner_key, 'ash-town');
  assert.equal(desk.json('import', file, '--into', 'town.1', '--season', '2026-27')[1].league, 'town.101');
  const pasted = desk.import(desk.file('chat.txt', 'Dun 1-1 (3-4 on penalties) Elm'), '--into', 'town.101', '--season', '2026-27');
  assert.deepEqual(winnersOf(pasted.rounds[0]), ['Ash Town', 'Elm']);
});

/** A round robin in which each team beats those after it. */
const group = (label, day, teams) =>
  teams.flatMap((home, i) => teams.slice(i + 1).map(away => `${label},${day},${home},${away},1-0`));

test('qualifying rounds, two group stages and a final group', context => {
  const desk = new Desk(context);
  const { rounds, winner } = desk.import(sheet(desk, [
    'Qualifying round,01,Ash,Kit,2-0',
    ...group('Group 1', '05', ['Ash', 'Bay', 'Cob']),
    ...group('Group 2', '05', ['Dun', 'Elm', 'Fig']),
    ...group('Final round', '12', ['Elm', 'Ash', 'Dun', 'Bay'])
  ]));
  assert.deepEqual(rounds.map(tablesOf), [[], ['Ash 6, Bay 3, Cob 0', 'Dun 6, Elm 3, Fig 0'], ['Elm 9, Ash 6, Dun 3, Bay 0']]);
  assert.deepEqual([winner, rounds[1].groups[1].name], ['Elm', 'Group 2']);
});

test('the qualifiers show that head-to-head came before goal difference', context => {
  const desk = new Desk(context);
  const file = desk.file('results.csv', `Stage,Group,Date,Home,Away,Score,Penalties
Groups,A,2026-09-01,Ash,Bay,1-0,
Groups,A,2026-09-01,Cob,Dun,0-0,
Groups,A,2026-09-02,Ash,Cob,0-1,
Groups,A,2026-09-02,Bay,Dun,9-0,
Groups,A,2026-09-03,Ash,Dun,1-0,
Groups,A,2026-09-03,Bay,Cob,1-0,
Groups,B,2026-09-01,Elm,Fig,1-0,
Groups,B,2026-09-02,Elm,Gum,1-0,
Groups,B,2026-09-03,Fig,Gum,1-0,
Final,,2026-09-05,Ash,Elm,0-0,5-4`);
  const { rounds, winner, notes } = desk.import(file);
  assert.deepEqual([tablesOf(rounds[0])[0], winner, notes], ['Ash 6, Bay 6, Cob 4, Dun 1', 'Ash', []]);
});

test('Football.TXT with a league phase, whose best teams skip the play-offs', context => {
  const desk = new Desk(context);
  const club = i => `${String.fromCodePoint(65 + (i % 16))}ford`;
  const match = (a, b) => `  ${club(Math.min(a % 16, b % 16))} v ${club(Math.max(a % 16, b % 16))}  ${16 - Math.min(a % 16, b % 16)}-0`;
  const phase = Array.from({ length: 16 }, (_, i) => match(i, i + 1));
  const file = desk.file('el.txt', ['= Winter Series 2026/27', '» League phase', 'Tue Sep/1 2026', ...phase,
    ...Array.from({ length: 8 }, (_, i) => match(i, i + 8)),
    '» Playoffs', 'Tue Sep/8', match(2, 5), match(3, 4), '» Semifinals', 'Tue Sep/15', match(0, 3), match(1, 2),
    '» Final', `Sep 22 20:00  ${club(0)}  1-1  ${club(1)}  (aet, 2-4 pen)`, '  Penalties: 1-0 Smith, 1-1 Jones,', '             2-1 Brown, 2-2 Green'].join('\n'));
  const { rounds, winner } = desk.import(file);
  assert.deepEqual([rounds[0].groups[0].table.length, rounds[1].byes, winner], [16, ['Aford', 'Bford'], 'Bford']);
});

test('a table with play-offs and groups without a final are still divisions', context => {
  const desk = new Desk(context);
  const table = group('Round 1', '01', ['Ash', 'Bay', 'Cob', 'Dun']);
  const playOffs = ['Semi-final,08,Ash,Dun,1-0', 'Semi-final,08,Bay,Cob,1-0', 'Final,15,Ash,Bay,0-1'];
  const kinds = rows => desk.json('import', sheet(desk, rows, 'Town League 2026-27.csv'), '--preview').map(x => x.cup);
  assert.deepEqual(kinds([...table, ...playOffs]), [undefined]);
  assert.deepEqual(kinds([...group('Group A', '01', ['Ash', 'Bay', 'Cob']), ...group('Group B', '01', ['Dun', 'Elm', 'Fig'])]), [undefined, undefined]);
});
