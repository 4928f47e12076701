// Spreadsheets for people are in their language, have no JSON, and can be imported.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, TownLeague, year } from '../../support/league/town_league.mjs';

let front;
let server;
let town;
let copies = 0;

const download = async path => Buffer.from(await (await fetch(front.base + path)).arrayBuffer());
const textOf = async file => String(await download(`${town.at(1)}/${file}`));

async function importCopy(body) {
  const into = `copy${++copies}.1`;
  const headers = { Authorization: `Bearer ${server.tokens.op}` };
  const query = new URLSearchParams({ into, season: year, name: 'Copy 2099/00' });
  const reply = await fetch(`${front.base}/v1/imports?${query}`, { method: 'POST', headers, body });
  return { status: reply.status, text: await reply.text(), at: `/v1/leagues/${into}/seasons/${year}` };
}

before(async () => {
  ({ front, server } = await startServer('people-files'));
  town = await new TownLeague(server, 'town').create();
  const send = (method, path, body) => town.send(method, town.at(1) + path, body);
  await town.send('PATCH', '/v1/leagues/town.1/teams/ash', { name: '1860' });
  await town.send('PATCH', '/v1/leagues/town.1/teams/bay', { name: 'Bay; "B" = 1.5' });
  for (const [i, score] of [
    { home: 2, away: 1 },
    { award: 'TO_AWAY' },
    { award: 'TO_NOBODY' },
    { home: 3, award: 'TO_HOME' }
  ].entries())
    await send('POST', '/results', { number: i + 1, score });
  const matches = [
    { number: 5, postpone: true },
    { number: 6, make_void: true },
    { number: 7, ground: 'Rec', pitch: 'North' }
  ];
  await send('POST', '/fixtures/changes', { matches, reason: 'Rain' });
  await send('POST', '/adjustments', { team: 'bay', points: -3, reason: 'Late accounts' });
  await send('POST', '/adjustments', { team: 'bay', points: 1, date: '2099-09-20', reason: 'Appeal' });
});
after(() => front.stop());

test('headings and states are translated, and no cell has JSON', async () => {
  for (const file of ['fixtures', 'results']) {
    const text = await textOf(`${file}.csv?locale=de-DE`);
    assert.match(text, /^\ufeffNummer;Runde;Datum;Uhrzeit;Heim;Gast;Tore Heim;.*;Gast;;;nein;gewertet;/su);
    assert.match(text, /;3 abgezogen.*: Late accounts \| 1 gutgeschrieben am 2099-09-20: Appeal/u);
    assert.doesNotMatch(text + (await textOf(`${file}.csv?locale=en-GB`)), /[{}]/u);
  }
  assert.match(await textOf('table.csv?locale=AT'), /^\ufeffPosition;Mannschaft;Spiele;/u);
  assert.match(await textOf('table.csv?locale=en-GB&language=de'), /^\ufeffPosition,Mannschaft,/u);
  assert.match(await textOf('table.csv?locale=fr-FR'), /^\ufeffPosition;Name;Played;/u);
});

test('the file for programs keeps its form', async () => {
  assert.match(
    await textOf('fixtures.csv'),
    /^number,round,date,time,home,home_name,.*,season_rules.*,false,played,.*"\{""teams""/su
  );
});

test('every form gives the same copy', async () => {
  const copyOf = async file => {
    const { status, text, at } = await importCopy(await download(`${town.at(1)}/${file}&postponed_from=true`));
    assert.equal(status, 200, text);
    return String(await download(`${at}/fixtures.csv?postponed_from=true`));
  };
  // Without a language, the workbook is in English and has its rules as JSON.
  const expected = await copyOf('fixtures.xlsx?language=');
  for (const file of ['csv?locale=de-DE', 'csv?locale=en-GB', 'xlsx?language=de'])
    assert.equal(await copyOf(`fixtures.${file}`), expected, file);
});

test('the rules survive sorting and a new first column', async () => {
  const [headings, ...rows] = (await textOf('fixtures.csv?locale=de-DE')).slice(1).trim().split('\r\n');
  const rulesOf = async lines => {
    const { status, text, at } = await importCopy(lines.join('\r\n'));
    assert.equal(status, 200, text);
    return { ...(await town.get(`${at}/fixtures`)).rules, adjustments: [] };
  };
  const all = rows.map(x => x.replace('Europe/London', 'Asia/Tokyo'));
  const expected = await rulesOf([headings, ...all]);
  assert.equal(expected.time_zone, 'Asia/Tokyo');
  assert.deepEqual(await rulesOf([headings, ...[...all].sort((x, y) => x.localeCompare(y))]), expected);
  assert.deepEqual(await rulesOf([headings, ...[...all].reverse()]), expected);
  assert.deepEqual(await rulesOf([headings, ...all].map(x => `;${x}`)), expected);
});

test('a damaged rule is refused with its row', async () => {
  const text = await textOf('fixtures.csv?locale=en-GB');
  const names = ['teams.4000000000.name', 'teams.name', 'teams.1.name.a', 'teams.1.name', 'rules.'.repeat(5000)];
  for (const line of [...names.map(x => `${x} = X`), 'rules.meetings: 2'])
    assert.match((await importCopy(text + line)).text, /The season rule in row \d+/u, line.slice(0, 30));
});
