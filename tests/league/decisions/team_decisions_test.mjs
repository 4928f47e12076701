// One decision reaches a team's division, cups, entries, money and officials, and one undo takes all of it back.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { download, load } from '../../runtime/tenants/league_files.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { DecidedLeague } from '../../support/league/decided_league.mjs';
import { codeOf } from '../../support/league/entry_league.mjs';
import { last, next } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { pounds } from '../../support/league/money_league.mjs';
import { accountPath } from '../../support/league/privacy_league.mjs';

/** Premier finished Ash, Bay, Cove, Dale, and Division One Kingsley, Ivybridge, Lyme, Moor. */
const open = async t => DecidedLeague.create(await HostingSite.open(t), 'vale');

const says = (preview, ...sentences) => {
  const notes = preview.notes.map(x => x.text);
  for (const x of sentences) assert.ok(notes.includes(x), `"${x}" in:\n${notes.join('\n')}`);
};

test('an expelled team leaves its division and its cup, with its fee and its official', async t => {
  const x = await open(t);
  await x.startNextSeason();
  await x.drawCup(['ash', 'bay', 'cove', 'lyme']);
  const [{ entry }] = await x.charge(130, ['bay']);
  await x.addOfficial('vale/ben', ['bay']);
  await x.addOfficial('vale/both', ['bay', 'cove']);
  const [played, postponed] = (await x.matches(1, next)).filter(y => [y.home, y.away].includes('bay'));
  await x.must('POST', x.at(1, next, '/results'), { number: played.number, score: { home: 2, away: 1 } });
  await x.must('PATCH', x.at(1, next, `/fixtures/${postponed.number}`), { postponed: true });
  const before = await x.everything(next);

  const request = { kind: 'EXPELLED', team: 'bay', results_stand: false, reason: 'Unpaid fines' };
  const kept = await x.preview(request);
  says(kept, 'Bay withdraw from Vale Cup.', 'Their result will no longer count in the table.', 'Bay will owe £130.00.');
  assert.deepEqual([kept.asks_access, kept.end_access, kept.last_season], [true, false, '']);
  assert.deepEqual(await x.everything(next), before);

  const preview = await x.preview({ ...request, reductions: [{ entry, team: 'bay', minor_units: 13000 }] });
  says(preview, 'Bay will owe nothing.', 'vale/ben can no longer sign in.');
  assert.equal((await x.make(preview)).text, 'Bay were expelled.');
  const tie = (await x.cup()).stages[0].ties.find(y => [y.home.team, y.away.team].includes('bay'));
  assert.ok(tie.winner && tie.winner !== 'bay');
  assert.ok(!(await x.table(1, next)).includes('Bay'));
  assert.deepEqual(await x.owed(), {});
  assert.deepEqual([await x.canSignIn('vale/ben'), await x.canSignIn('vale/both')], [false, true]);
  const [listed, earlier] = await x.history(next);
  assert.deepEqual([listed.text, listed.reason, listed.account], ['Bay were expelled', 'Unpaid fines', x.admin]);
  assert.equal(earlier.kind, 'MATCH_POSTPONED');
  assert.equal(codeOf(await x.ask('POST', '/team-decisions', { plan: preview.plan })), 'decision.already-made');

  await x.undo(next);
  assert.deepEqual(await x.everything(next), before);
  assert.ok(await x.canSignIn('vale/ben'));
  assert.deepEqual(
    (await x.history(next)).slice(0, 2).map(y => `${y.state} ${y.text}`),
    ['IRREVERSIBLE This decision was undone: Bay were expelled', 'UNDONE Bay were expelled']
  );
  assert.equal(codeOf(await x.ask('POST', '/team-decisions/1/undo', {})), 'decision.not-in-force');
  await x.audit();
});

test('a summer merger of two clubs leaves the final tables alone', async t => {
  const x = await open(t);
  await x.addOfficial('vale/carol', ['cove']);
  await x.must('POST', '/clubs', { club: 'bayside', name: 'Bayside', teams: ['bay'] });
  await x.must('POST', '/clubs', { club: 'coveham', name: 'Coveham', teams: ['cove', 'lyme'] });
  await x.must('PATCH', '/clubs/coveham', { add_officials: ['vale/carol'] });
  await x.charge(210, ['bay']);
  await x.charge(85, ['cove']);
  await x.must('POST', x.at(1, last, '/suspensions'), { team: 'cove', name: 'Sam Hill', matches: 4 });
  const before = await x.everything(last);

  const merged_teams = [{ team: 'cove', to_team: 'bay', name: 'Bay Cove' }];
  const clubs = { club: 'coveham', to_club: 'bayside', club_name: 'Bay Cove FC' };
  const preview = await x.preview({ kind: 'MERGES', ...clubs, merged_teams, from_next_season: false });
  assert.deepEqual([preview.plan.from_next_season, preview.asks_when], [true, false]);
  says(
    preview,
    'Relegated from Premier: Dale, as before.',
    'Bay Cove FC will owe £295.00.',
    'vale/carol can act for the merged club from today.',
    "Sam Hill is suspended for 4 more matches. What is not served applies at the player's next team."
  );
  await x.make(preview);
  await x.undo(last);
  assert.deepEqual(await x.everything(last), before);

  await x.make(preview);
  assert.deepEqual(await x.owed(), { 'Bay Cove FC': 295 });
  assert.deepEqual((await x.must('GET', '/v1/accounts/vale%2Fcarol')).teams, ['bay', 'lyme']);
  // The rollover follows the decision without being told.
  await x.startNextSeason();
  assert.deepEqual(await x.table(1, last), ['Ash', 'Bay', 'Cove', 'Dale']);
  assert.deepEqual((await x.table(1, next)).sort(), ['Ash', 'Bay Cove', 'Kingsley']);
  assert.deepEqual(await x.owed(), { 'Bay Cove FC': 295 });
  const { suspensions } = await x.must('GET', x.at(1, next, '/desk'));
  assert.deepEqual(
    suspensions.map(y => `${y.name} ${y.left}`),
    ['Sam Hill 4']
  );
  const [entry] = await x.history(last, 'TEAM_DECISION');
  assert.deepEqual([entry.state, JSON.parse(entry.obstacle_phrase).code], ['CLOSED', 'decision.next-season-started']);
  await x.audit();
});

test('two teams merge during the season, and the official of one follows', async t => {
  const x = await open(t);
  await x.startNextSeason();
  await x.addOfficial('vale/carol', ['cove']);
  await x.charge(85, ['cove']);
  const before = await x.everything(next);
  const merger = name => ({ kind: 'MERGES', merged_teams: [{ team: 'cove', to_team: 'bay', name }] });
  assert.equal(codeOf(await x.ask('POST', '/team-decisions/preview', merger('Ash'))), 'team.name-taken');
  await x.make(await x.preview(merger('Bay Cove')));
  assert.deepEqual((await x.table(1, next)).sort(), ['Ash', 'Bay Cove', 'Kingsley']);
  assert.deepEqual(await x.owed(), { 'Bay Cove': 85 });
  assert.deepEqual((await x.must('GET', '/v1/accounts/vale%2Fcarol')).teams, ['cove', 'bay']);

  await x.make(await x.preview({ kind: 'FOLDS', team: 'bay' }));
  assert.equal(codeOf(await x.ask('POST', '/team-decisions/1/undo', {})), 'decision.undo-later-first');
  await x.undo(next);
  await x.undo(next);
  assert.deepEqual(await x.everything(next), before);
});

test('expelled champions lose their results, even after the next season has been started', async t => {
  const x = await open(t);
  const summer = await x.preview({ kind: 'FOLDS', team: 'kingsley' });
  assert.deepEqual([summer.plan.from_next_season, summer.asks_when], [true, true]);
  await x.startNextSeason();
  await x.drawCup(['ash', 'bay', 'kingsley', 'lyme']);
  const request = { kind: 'EXPELLED', team: 'kingsley' };
  assert.equal((await x.preview(request)).last_season, last);
  const preview = await x.preview({ ...request, from_last_season: true });
  says(
    preview,
    'Ivybridge become champions of Division One, instead of Kingsley.',
    'Promoted from Division One: Ivybridge, instead of Kingsley.'
  );
  await x.make(preview);
  assert.deepEqual(await x.table(2, last), ['Ivybridge', 'Lyme', 'Moor']);
  await x.startNextSeason();
  assert.equal(await x.season.registered(), 'ash bay cove ivybridge | dale lyme moor');
});

test("a cancelled entry's place goes to the waiting list, and its fee is reversed", async t => {
  const x = await open(t);
  await x.saveForm({ capacity: 1, waiting_list: 1, fee: pounds(40) });
  await x.approve(await x.enter('Oak'));
  await x.enter('Pine');
  await x.settle();
  const before = [await x.everything(last), await x.stages()];
  const preview = await x.preview({ kind: 'ENTRY_CANCELLED', team: 'oak', form: 1, reason: 'The fee was not paid' });
  says(preview, 'Their place goes to Pine, from the waiting list. Approve that application next.');
  await x.make(preview);
  assert.deepEqual([await x.stages(), await x.owed()], ['Oak CANCELLED, Pine PENDING', {}]);
  await x.emailTo(x.mailOf('Oak'), /The fee was not paid/u);
  assert.ok(!(await x.season.registered()).includes('oak'));
  await x.undo(last);
  assert.deepEqual([await x.everything(last), await x.stages()], before);

  // An undo that cannot have the place back changes nothing.
  await x.make(preview);
  await x.approve((await x.must('GET', '/entries')).applications[1]);
  const replaced = await x.everything(last);
  const { undo } = (await x.history(last, 'TEAM_DECISION'))[0];
  assert.equal((await x.ask(undo.method, undo.path, JSON.parse(undo.body))).status, 409);
  assert.deepEqual(await x.everything(last), replaced);
  await x.startNextSeason(await x.must('GET', `/seasons/${last}/rollover/choices`));
  assert.equal(await x.season.registered(), 'ash bay cove kingsley | dale ivybridge lyme moor pine');
});

test('the preview says that the own account of a team without fixtures is locked, whatever is chosen', async t => {
  const x = await open(t);
  await x.command('/v1/leagues/vale.2/teams', { name: 'Oak' });
  await x.must('PATCH', accountPath('vale/oak'), { mail: 'oak@example.org' });
  await x.addOfficial('vale/ben', ['oak']);
  const divisionOfAccount = async () => (await x.must('GET', accountPath('vale/oak'))).league;
  const preview = await x.preview({ kind: 'WITHDRAWS', team: 'oak', end_access: false });
  says(
    preview,
    'Oak can no longer sign in.',
    "vale/ben can still sign in, to see the team's statement and get reminders."
  );
  await x.make(preview);
  assert.equal(await divisionOfAccount(), '');
  assert.ok(await x.canSignIn('vale/ben'));
  await x.undo(last);
  assert.equal(await divisionOfAccount(), 'vale.2');
});

test('a decision is undone after a reload of its league, an erasure of its official and a change of the clock', async t => {
  const x = await open(t);
  await x.startNextSeason();
  await x.drawCup(['ash', 'bay', 'cove', 'lyme']);
  const [{ entry }] = await x.charge(130, ['bay']);
  await x.addOfficial('vale/ben', ['bay']);
  const { officials, ...before } = await x.everything(next);
  await x.make(
    await x.preview({ kind: 'FOLDS', team: 'bay', reductions: [{ entry, team: 'bay', minor_units: 13000 }] })
  );

  const erasure = `/people/${encodeURIComponent('vale/ben')}/erasure`;
  await x.must('POST', erasure, { confirm: 'vale/ben' });
  await eventually(async () => (await x.must('GET', erasure)).stage === 'ERASURE_COMPLETE', 'the erasure');
  const loaded = await load(x.site, 'op', await download(x.site, 'op', 'vale'), '?replace=true');
  assert.equal(loaded.status, 200, loaded.detail);
  await x.site.travel(3 * 24 * 3600);
  await x.site.signIn(x.admin);

  await x.undo(next);
  assert.deepEqual(await x.everything(next), { ...before, officials: officials.filter(y => y[0] !== 'vale/ben') });
  assert.doesNotMatch(await x.site.command('export', '-'), /vale\/ben/u);
  await x.audit();
});

test('neither an entry nor a remembered placement brings an absorbed team into the next season', async t => {
  const x = await open(t);
  await x.startNextSeason({ placements: [{ from_league: 'vale.2', team: 'lyme', to_league: 'vale.1' }] });
  await x.command(`/seasons/${last}/rollover/undo`, {});
  await x.saveForm({});
  await x.approve(await x.enter('Oak'));
  await x.settle();
  const merged_teams = [
    { team: 'lyme', to_team: 'moor' },
    { team: 'oak', to_team: 'ash' }
  ];
  await x.make(await x.preview({ kind: 'MERGES', merged_teams }));
  await x.startNextSeason(await x.must('GET', `/seasons/${last}/rollover/choices`));
  assert.equal(await x.season.registered(), 'ash bay cove kingsley | dale ivybridge moor');
});

test('a merger of clubs alone says if it bars a promotion', async t => {
  const x = await open(t);
  await x.must('PATCH', '', { settings: { name: 'Vale', separate_club_teams: true }, mask: ['separate_club_teams'] });
  for (const team of ['ash', 'kingsley']) await x.command('/clubs', { club: team, name: team, teams: [team] });
  const preview = await x.preview({ kind: 'MERGES', club: 'kingsley', to_club: 'ash' });
  says(preview, 'Promoted from Division One: Ivybridge, instead of Kingsley.');
});

test('a step that is rejected takes the earlier ones back, and no step reaches another league', async t => {
  const x = await open(t);
  await x.startNextSeason();
  const [{ entry }] = await x.charge(130, ['bay']);
  const { plan } = await x.preview({ team: 'bay', reductions: [{ entry, team: 'bay', minor_units: 13000 }] });
  await x.must('POST', `/money/entries/${entry}/reversal`, {});
  const before = await x.everything(next);
  assert.equal((await x.ask('POST', '/team-decisions', { plan })).status, 409);
  assert.deepEqual(await x.everything(next), before);
  assert.deepEqual(await x.history(next, 'TEAM_DECISION'), []);

  const foreign = [
    { withdrawal: { league: 'other.1', season: next, team: 'bay' } },
    { official: { kind: 'END_ACCESS', account: 'other/ben' } },
    { undoes: true, registration: { league: 'vale.1', team: 'bay' } }
  ];
  for (const step of foreign)
    assert.ok(
      [403, 422].includes((await x.ask('POST', '/team-decisions', { plan: { ...plan, steps: [step] } })).status)
    );
});
