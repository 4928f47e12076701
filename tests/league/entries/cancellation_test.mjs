// What cancelling an entry, and undoing that, does to the places and the waiting list, and who is told.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { becomes } from '../../support/league/club_league.mjs';
import { EntryLeague } from '../../support/league/entry_league.mjs';
import { last } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';

const day = 86400;

/** Two approved teams, and two that wait. */
async function fullTournament(t) {
  const site = await HostingSite.open(t);
  const x = await EntryLeague.create(site, 'vale');
  x.admin = 'op';
  await x.must('POST', x.season.path(101, last, '/cup'), { league_name: 'Sixes', format: { places: 2 } });
  const fee = { minor_units: 4000, currency: 'GBP' };
  await x.saveForm({ kind: 'CUP', league: 'vale.101', capacity: 2, waiting_list: 2, fee });
  const entries = {};
  for (const team of ['Elm', 'Fir', 'Oak', 'Yew']) entries[team] = await x.enter(team);
  for (const team of ['Elm', 'Fir']) await x.approve(entries[team]);
  return { site, x, entries };
}

async function cancel(x, team, reason) {
  const { plan } = await x.must('POST', '/team-decisions/preview', { kind: 'ENTRY_CANCELLED', form: 1, team, reason });
  return (await x.must('POST', '/team-decisions', { plan })).decision;
}

const undo = (x, decision) => x.ask('POST', `/team-decisions/${decision}/undo`, { team: 'elm' });
const listed = async x =>
  (await x.must('GET', '/entries')).teams.map(y => `${y.name} ${y.cancelled ? 'cancelled' : y.payment}`).join(', ');
const playing = async x => (await x.must('GET', x.season.path(101, last, '/cup'))).teams.map(y => y.name).join(', ');

test("a cancelled entry's place goes to the waiting list, and returns until it is filled", async t => {
  const { x, entries } = await fullTournament(t);
  const first = await cancel(x, 'elm', 'The fee was not paid.');
  await becomes(() => x.stages(), 'Elm CANCELLED, Fir APPROVED, Oak PENDING, Yew WAITING');
  assert.deepEqual([await listed(x), await playing(x)], ['Fir UNPAID, Elm cancelled', 'Fir']);
  await x.emailTo(x.mailOf('Elm'), /cancelled the entry of Elm.*The fee was not paid/u);
  await x.emailTo(x.mailOf('Oak'), /now reserved/u);
  assert.equal((await x.follow('check', entries.Elm.code)).body.reason, 'The fee was not paid.');
  assert.equal((await x.approve(entries.Elm)).status, 409);

  assert.equal((await undo(x, first)).status, 200);
  await becomes(() => x.stages(), 'Elm APPROVED, Fir APPROVED, Oak WAITING, Yew WAITING');
  assert.deepEqual([await listed(x), await playing(x)], ['Elm UNPAID, Fir UNPAID', 'Elm, Fir']);
  await x.emailTo(x.mailOf('Elm'), /have their place again/u);
  await x.emailTo(x.mailOf('Oak'), /head of the waiting list/u);

  const second = await cancel(x, 'elm');
  await x.emailTo(x.mailOf('Elm'), /cancelled the entry/u, 1);
  await x.emailTo(x.mailOf('Oak'), /now reserved/u, 1);
  assert.equal((await x.approve(entries.Oak)).status, 200);
  assert.match((await undo(x, second)).body.detail, /another team now has its place/u);
  assert.deepEqual([await listed(x), await playing(x)], ['Fir UNPAID, Oak UNPAID, Elm cancelled', 'Fir, Oak']);
  assert.equal(x.site.emailsTo(x.mailOf('Elm'), /cancelled\s+the\s+entry/u).length, 2);
});

test("an entry whose application has been deleted can be cancelled, and its club's officials are told", async t => {
  const { site, x } = await fullTournament(t);
  await site.travel(31 * day);
  await becomes(() => x.stages(), 'Oak WAITING, Yew WAITING');
  assert.equal(await listed(x), 'Elm UNPAID, Fir UNPAID');
  const decision = await cancel(x, 'elm', 'The fee was not paid.');
  await x.emailTo(x.mailOf('Elm'), /cancelled the entry of Elm.*The fee was not paid.*official of the team's club/u);
  await becomes(() => x.stages(), 'Oak PENDING, Yew WAITING');
  await undo(x, decision);
  await x.emailTo(x.mailOf('Elm'), /have their place again/u);
  assert.equal(await listed(x), 'Elm UNPAID, Fir UNPAID');
  assert.equal((await site.command('dead-letters', 'list')).trim(), '');
});
