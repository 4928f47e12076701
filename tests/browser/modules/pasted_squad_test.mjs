// Squads as people paste them from spreadsheets and messages.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './prepared_page.mjs';

const { readSquad } = await load('squads/pasted_squad.js');

const read = (text, more = {}) =>
  readSquad(text, { squad: [], today: '2026-12-27', isMonthFirst: false, ...more });
const summary = x => x.problem || [x.number, x.name, x.position, x.born].filter(Boolean).join('|');
const lines = (text, more) => read(text, more).players.map(summary);

test('a line may have a number, a position and a date of birth in any usual form', () => {
  for (const [line, expected] of [
    ['Jo Smith', '1|Jo Smith'],
    ['  • Zoë O’Neil-Brandt ', '1|Zoë O’Neil-Brandt'],
    ['7 Jo Smith', '7|Jo Smith'],
    ['7.Jo Smith (GK)', '7|Jo Smith|GK'],
    ['No. 9 Jo Smith - striker', '9|Jo Smith|FW'],
    ['Jo Smith #4 centre back', '4|Jo Smith|DF'],
    ['Jo Smith (C), 10, CM', '10|Jo Smith|MF'],
    ['GK: Jo Smith', '1|Jo Smith|GK'],
    ['Ronaldo ST', '1|Ronaldo|FW'],
    ['12\tJo\tSmith\tDefender\t14/03/2011', '12|Jo Smith|DF|2011-03-14'],
    ['Smith, Jo', '1|Smith, Jo'],
    ['Jo Smith; 2011-03-04', '1|Jo Smith|2011-03-04'],
    ['Jo Smith born 3rd May 2011', '1|Jo Smith|2011-05-03'],
    ['Jo Smith, May 3, 2011', '1|Jo Smith|2011-05-03'],
    ['Jo May 3 June 2011', '1|Jo May|2011-06-03'],
    ['Jo Smith (03-Sep-98)', '1|Jo Smith|1998-09-03'],
    ['Jo Smith 24.12.09', '1|Jo Smith|2009-12-24'],
    ['Sam Forward', '1|Sam Forward'],
    ['Alex St John', '1|Alex St John']
  ])
    assert.deepEqual(lines(line), [expected], line);
});

test('a line that is not fully understood is flagged, never guessed', () => {
  for (const [line, expected] of [
    ['Jo Smith, Sam Roe', /“Sam Roe” was not recognised/],
    ['Jo Smith (injured)', /“injured” was not recognised/],
    ['7 Jo Smith 23', /“23” was not recognised/],
    ['Jo Smith 07700 900123', /not recognised/],
    ['Jo Smith jo@example.org', /does not look like a name/],
    ['Jo Smith 2011', /from 1 to 99/],
    ['Jo Smith 31/02/2011', /not a valid past date/],
    ['Jo Smith 01/01/2031', /not a valid past date/],
    ['Jo Smith, GK, FW', /“FW” was not recognised/],
    ['14', /no name/]
  ])
    assert.match(read(line).players[0].problem, expected, line);
});

test('headings name the columns, and other columns are reported', () => {
  const text = 'Surname,First name,Age,No.,DOB\n"Smith","Jo Anne",15,8,14/03/2011\nRoe,Sam,14,,';
  assert.deepEqual(lines(text), ['8|Jo Anne Smith|2011-03-14', '1|Sam Roe']);
  assert.deepEqual(read(text).ignored, ['Age']);
});

test('a list may be counted, or grouped by position', () => {
  const squad = [{ name: 'Old Hand', shirt_number: 1 }];
  assert.deepEqual(lines('1. Jo Smith\n2. Sam Roe #9', { squad }), ['2|Jo Smith', '9|Sam Roe']);
  assert.deepEqual(lines('Goalkeepers:\nJo Smith\n\nDefenders\nSam Roe'), [
    '1|Jo Smith|GK',
    '2|Sam Roe|DF'
  ]);
});

test('one date settles the order of day and month; otherwise the page has to ask', () => {
  const settled = read('Jo Smith 03/04/2011\nSam Roe 12/25/2010');
  assert.deepEqual([settled.players[0].born, settled.isOrderUnclear], ['2011-03-04', false]);
  assert.equal(read('Jo Smith 03/04/2011').isOrderUnclear, true);
  assert.deepEqual(lines('Jo Smith 03/04/2011', { isMonthFirst: true }), ['1|Jo Smith|2011-03-04']);
});

test('duplicates and taken numbers are flagged, and free numbers avoid those given later', () => {
  const squad = [{ name: 'Zoë Reid', shirt_number: 1, date_of_birth: '2010-01-20' }];
  assert.deepEqual(
    lines('Reid, Zoe\nJo Smith\n2 Sam Roe\njo smith\n2 Max Low\nZoe Reid 21/05/2012', { squad }),
    [
      'Duplicate: already in the squad or in this list.',
      '3|Jo Smith',
      '2|Sam Roe',
      'Duplicate: already in the squad or in this list.',
      'Sam Roe already has number 2.',
      '4|Zoe Reid|2012-05-21'
    ]
  );
});

test('German column titles and positions are understood', () => {
  assert.deepEqual(
    lines('Nummer;Vorname;Nachname;Position;Geburtsdatum\n7;Jo;Kahn;Torwart;14.03.2011'),
    ['7|Jo Kahn|GK|2011-03-14']
  );
  assert.deepEqual(lines('9 Uwe Berg, Stürmer\nBenjamin Sturm'), ['9|Uwe Berg|FW', '1|Benjamin Sturm']);
});

test("a spreadsheet's title, headings and total are not registered as players", () => {
  const { players } = read('Ash Rovers squad\n\nSurname\tFirst name\tNo\nSmith\tJo\t7\nTotal\t\t7');
  assert.deepEqual(players.filter(x => !x.problem).map(summary), ['7|Jo Smith']);
  assert.deepEqual(players.filter(x => x.problem).map(x => x.name), ['Ash Rovers squad', 'Total']);
  assert.equal(lines('Jo Smith\nPlayers\nAl Jones')[0], '1|Jo Smith');
});

test('a column of shirt numbers may have decimal places or full-width digits', () => {
  assert.deepEqual(lines('Name;No\nJo Smith;7.0\nAl Jones;10,00\nDi Ray;９'), ['7|Jo Smith', '10|Al Jones', '9|Di Ray']);
});
