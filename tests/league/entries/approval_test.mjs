// What an approval creates, and how approved teams and clubs' answers reach a competition.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, refOf } from '../../support/league/club_league.mjs';
import { codeOf, EntryLeague } from '../../support/league/entry_league.mjs';
import { last, next } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { accountPath, addAccount } from '../../support/league/old_leagues.mjs';

const site = new HostingSite();
const fee = { minor_units: 12000, currency: 'GBP' };

before(async () => {
  await site.start();
  await site.addOperator();
});
after(() => site.stop());

const clubsOf = async x =>
  (await x.must('GET', '/clubs')).clubs.map(y => `${y.name}: ${y.teams} (${y.officials.length})`);
const debtsOf = async x =>
  (await x.must('GET', '/money')).clubs.filter(y => Number(y.balance)).map(y => `${y.name} ${y.balance}`);
const namesIn = list =>
  list.teams
    .map(x => x.name)
    .sort()
    .join(', ');
const accountOf = entry => `${entry.pyramid}/official-${entry.application.slice(0, 8)}`;

async function approved(x, entry, choices) {
  const { body } = await x.approve(entry, choices);
  assert.equal(body.stage, 'APPROVED', body.detail);
}

test('an approval creates the club, team, invitation and fee, or nothing', async () => {
  const x = await EntryLeague.create(site, 'vale');
  await x.saveForm({ fee });
  const elm = await x.enter('Elm', { club_name: 'Elm FC' });
  assert.equal(codeOf(await x.approve(elm, { name: 'ASH' })), 'entries.name-taken');
  assert.equal(codeOf(await x.approve(elm, { name: 'Ash', same_team: true })), 'entries.already-playing');
  assert.equal(codeOf(await x.approve(elm, { league: 'vale.7' })), 'team.unknown-division');
  assert.equal(codeOf(await x.approve(elm, { club: 'none' })), 'entries.no-such-club');
  for (const [quota, limit] of Object.entries({ teams: 8, accounts: 1 })) {
    await x.must('PUT', '/quotas', { quotas: { [quota]: limit } }, 'op');
    assert.equal(codeOf(await x.approve(elm)), `quota.${quota}`);
  }
  await x.must('PUT', '/quotas', { quotas: {} }, 'op');
  assert.deepEqual([await clubsOf(x), await debtsOf(x), await x.stages()], [[], [], 'Elm PENDING']);

  const twice = await Promise.all([x.approve(elm), x.approve(elm)]);
  assert.deepEqual(twice.map(codeOf).sort(), [200, 'entries.already-decided']);
  await x.emailTo(x.mailOf('Elm'), /approved.*£120\.00/u);
  await x.emailTo(x.mailOf('Elm'), /#\/invitation\//u);
  assert.deepEqual([await clubsOf(x), await debtsOf(x)], [['Elm FC: elm (1)'], ['Elm FC 12000']]);
  const { entries } = await x.must('GET', `/seasons/${last}/history?kinds=TEAM,ACCOUNT&limit=2`);
  const texts = entries.map(y => y.text);
  assert.deepEqual(texts, ['The account of Pat Applicant was created', 'The team Elm was added']);

  const second = await x.enter('Elm B', { club_name: 'Elm FC', mail: x.mailOf('Elm') });
  assert.deepEqual((await x.must('GET', '/entries')).applications[1].clubs, ['elm-fc']);
  assert.equal(codeOf(await x.approve(second)), 'season.club-or-ground-name-taken');
  await approved(x, second, { club: 'elm-fc', without_account: true });
  assert.deepEqual([await clubsOf(x), await debtsOf(x)], [['Elm FC: elm,elm-b (1)'], ['Elm FC 24000']]);
  await becomes(async () => (await x.must('GET', accountPath(accountOf(elm)))).teams, ['elm', 'elm-b']);
});

test('an approval whose later step is refused can be finished', async () => {
  const x = await EntryLeague.create(site, 'fell');
  await x.saveForm({ fee });
  const elm = await x.enter('Elm');
  await addAccount(site, 'op', accountOf(elm), 'VIEWER');
  assert.equal(codeOf(await x.approve(elm)), 'entries.unfinished');
  assert.equal(await x.stages(), 'Elm UNFINISHED');
  assert.equal(codeOf(await x.ask('DELETE', '/entry-forms/1')), 'entries.form-unfinished');
  await approved(x, elm, { without_account: true });
  assert.deepEqual([await clubsOf(x), await debtsOf(x)], [['Elm: elm (0)'], ['Elm 12000']]);
  await x.must('DELETE', '/entry-forms/1');
});

test('approved teams enter a tournament, until it has been drawn', async () => {
  const x = await EntryLeague.create(site, 'park');
  const cup = x.season.path(101, last, '/cup');
  const tournament = { date: '2026-06-06', time: '10:00', match_minutes: 20, pitches: ['1'] };
  await x.must('POST', cup, { league_name: 'Sixes', teams: ['one', 'two'].map(refOf), format: { tournament } });
  await x.saveForm({ kind: 'CUP', league: 'park.101', fee });
  await approved(x, await x.enter('Elm'), { replaces: 'one', confirm: true });
  await approved(x, await x.enter('Fir'), { confirm: true, without_fee: true });
  await approved(x, await x.enter('Ash'), { confirm: true, same_team: true });
  assert.equal(namesIn(await x.must('GET', cup)), 'Ash, Elm, Fir, Two');
  assert.match(await x.season.registered(), /^ash bay/u);
  await x.must('POST', `${cup}/draws`, {});
  assert.equal((await x.approve(await x.enter('Oak'), { confirm: true })).status, 409);
  assert.deepEqual(await clubsOf(x), ['Elm: elm (1)', 'Fir: fir (1)', 'Ash: ash (1)']);
  assert.deepEqual((await debtsOf(x)).sort(), ['Ash 12000', 'Elm 12000']);
});

test("the rollover starts from clubs' answers and approved teams", async () => {
  const x = await EntryLeague.create(site, 'glen');
  await x.saveForm();
  const renewal = { kind: 'RENEWAL', league: '' };
  const { form } = await x.saveForm(renewal);
  assert.equal(codeOf(await x.send('Elm', { form })), 'entries.no-form');
  await addAccount(site, 'op', 'glen/kim', 'TEAM_OWNER', { teams: ['kingsley', 'lyme'] });
  const answer = (team, body, who = 'glen/kim') =>
    x.ask('PUT', `/v1/leagues/glen.2/teams/${team}/renewal`, { form, ...body }, who).then(codeOf);
  assert.equal(namesIn(await x.must('GET', '/renewals', undefined, 'glen/kim')), 'Kingsley, Lyme');
  assert.equal(await answer('moor', { leaves: true }), 'permission.out-of-scope');
  await answer('kingsley', { leaves: true });
  await answer('kingsley', { name: 'Kingsley Town' });
  await x.saveForm({ ...renewal, last_day: '2020-01-01' }, form);
  assert.equal(await answer('lyme', { leaves: true }), 'entries.closed');
  await answer('lyme', { leaves: true }, x.admin);
  await approved(x, await x.enter('Elm'));
  const late = await x.enter('Fir');

  const { rollover } = x.season;
  const playing = number => x.must('GET', x.season.path(number, next, '/fixtures'));
  const start = async () => {
    const { placements } = await x.must('GET', `${rollover}/choices`);
    const { fingerprint } = await x.must('POST', `${rollover}/preview`, { placements });
    await x.must('POST', rollover, { placements, fingerprint });
    assert.equal(namesIn(await playing(1)), 'Ash, Bay, Cove, Kingsley Town');
    assert.equal(namesIn(await playing(2)), 'Dale, Elm, Ivybridge, Moor');
    await becomes(() => x.season.registered(), 'ash bay cove kingsley | dale elm ivybridge moor');
  };
  await start();
  await x.must('POST', `${rollover}/undo`, {});
  await answer('lyme', {}, x.admin);
  await answer('kingsley', { leaves: true }, x.admin);
  const leaving = (await x.must('GET', `${rollover}/choices`)).placements.filter(y => !y.to_league);
  assert.equal(leaving.map(y => y.team).join(), 'kingsley');
  await answer('lyme', { leaves: true }, x.admin);
  await answer('kingsley', { name: 'Kingsley Town' }, x.admin);
  await addAccount(site, 'op', 'glen/tess', 'TEAM_OWNER', { teams: ['lyme'], duties: ['treasurer'] });
  await start();
  // The treasurer's own team has left.
  await becomes(async () => (await x.ask('GET', '/renewals', undefined, 'glen/tess')).status, 403);
  await x.must('GET', '/money', undefined, 'glen/tess');
  await approved(x, late);
  assert.equal((await playing(2)).fixtures.filter(y => [y.home, y.away].includes('fir')).length, 4);
});

test('an application moves to another server with its league', async t => {
  const x = await EntryLeague.create(site, 'dene');
  await x.saveForm({ fee });
  const elm = await x.enter('Elm');
  await x.emailTo(x.mailOf('Elm'), /now reserved/u);
  const headers = to => ({ authorization: `Bearer ${to.tokens.op}`, 'content-type': 'application/octet-stream' });
  const body = await (await fetch(`${site.base}/v1/leagues/dene/data`, { headers: headers(site) })).arrayBuffer();
  const other = await HostingSite.open(t);
  const loaded = await fetch(`${other.base}/v1/league-data`, { method: 'POST', headers: headers(other), body });
  assert.ok(loaded.ok, await loaded.text());
  Object.assign(x, { site: other, admin: 'op' });
  await approved(x, elm);
  await x.emailTo(x.mailOf('Elm'), /approved/u);
});

test('an approval that a crash interrupts is completed once', async () => {
  const x = await EntryLeague.create(site, 'moor');
  await x.saveForm({ fee });
  const elm = await x.enter('Elm');
  const restart = async settings => {
    await site.node.kill();
    site.node.settings = settings;
    await site.start();
  };
  await restart(`supervision {\nblocked-entities = ["identity/${accountOf(elm)}"]\n}`);
  const request = x.approve(elm).catch(() => {});
  await becomes(async () => (await x.follow('check', elm.code)).body.stage, 'UNFINISHED');
  await restart('');
  await request;
  await becomes(() => x.stages(), 'Elm APPROVED');
  assert.deepEqual([await clubsOf(x), await debtsOf(x)], [['Elm: elm (1)'], ['Elm 12000']]);
  await x.emailTo(x.mailOf('Elm'), /#\/invitation\//u);
  await site.command('audit');
});
