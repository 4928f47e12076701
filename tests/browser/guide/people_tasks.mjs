// Invitations, squads and discipline in docs/guide/{secretary,players,teams}.md.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import {
  api,
  isComing,
  matches,
  playedBy,
  secretary,
  squadOf,
  stored,
  visitor
} from '../../support/demo/league.mjs';
import { copied, fill, open, picture, press, read } from '../../support/demo/reader.mjs';

async function createLink(page, name) {
  await fill(page, { Name: name });
  await press(page, 'Create link');
  return copied(page, 'Copy link');
}

async function acceptInvitation(link) {
  const page = await visitor(link);
  await sees(page, 'Your user name is millbrook/');
  await fill(page, { 'New password': 'a whole sentence' });
  await press(page, 'Set password');
  await page.waitForURL(/\/league\/|#\/due/u);
  return page;
}

test('an official is invited for all of a club’s teams, and gets a new password', async () => {
  const page = await secretary();
  await open(page, 'People');
  const club = page.locator('.club-officials', { hasText: 'Northgate Rovers Reserves' });
  await press(club, 'Invite');
  const official = await acceptInvitation(await createLink(page, 'Dana Fox'));
  await open(official, 'My club');
  await press(official.locator('.tabs'), 'Northgate Rovers Reserves');
  await official.locator('h1:text("Northgate Rovers Reserves")').waitFor();

  await page.reload();
  await press(page.locator('.person', { hasText: 'Dana Fox' }), 'Manage', 'Reset password');
  await acceptInvitation(await copied(page, 'Copy link'));
});

test('an administrator, a referee and all remaining clubs are invited', async () => {
  const page = await secretary();
  await open(page, 'People', 'Invite administrator');
  await createLink(page, 'Sam Vale');
  await press(page, 'Referees', 'Invite referee');
  await createLink(page, 'Rita Lane');
  const { accounts } = await api('GET', '/v1/accounts');
  assert.deepEqual(
    ['Sam Vale', 'Rita Lane'].map(name => accounts.find(x => x.name === name).role),
    ['LEAGUE_ADMINISTRATOR', 'VIEWER']
  );
  await press(page, 'Officials', 'Create links for 22 clubs without an official');
  await read(page, '22 links to send');
  await page.getByText('Creating links…').waitFor({ state: 'detached' });
  await page.getByText('No official yet').first().waitFor({ state: 'detached' });
});

test('players are pasted into a squad', async () => {
  const page = await secretary();
  await open(page, 'People', 'Squads');
  await fill(page, { Team: 'Ashby Town (Premier Division)' });
  await page.locator('.squad-editor h2', { hasText: 'Ashby Town' }).waitFor();
  await read(page, 'Register player');
  await press(page, 'Paste squad');
  await fill(page, { 'Players, one per line': 'Jo Smith\n17 Al Dunn, midfielder, 14/03/2001' });
  await press(page, 'Register 2 players');
  await sees(page, '2 players registered.');
  await press(page.locator('li', { hasText: 'Jo Smith' }), 'Edit', 'Release player');
  await sees(page, 'Jo Smith has been released.');
  const squad = await squadOf('ashby-town');
  assert.deepEqual([squad.includes('Al Dunn'), squad.includes('Jo Smith')], [true, false]);
});

test('points are deducted, and the reason is published', async () => {
  const page = await secretary();
  await open(page, 'Discipline', 'Deduct points');
  await fill(page, { Team: 'Ashby Town', Points: '2', Reason: 'Unpaid fees' });
  await press(page, 'Deduct points');
  await sees(page, '2 points deducted from Ashby Town.');
  await sees(await visitor(), 'Unpaid fees');
});

test('a match is awarded', async () => {
  const page = await secretary();
  await open(page, 'Discipline', 'Award a match');
  await fill(page, {
    Team: 'Oakwood',
    Match: { index: 1 },
    'Awarded to': 'Oakwood',
    'Was the match played?': 'Yes, it was played',
    'Goals for the winner': '0',
    Reason: 'Opponents fielded a suspended player'
  });
  await press(page, 'Award match');
  await sees(page, 'was awarded to Oakwood.');
  assert.equal((await matches()).filter(playedBy('oakwood')).filter(x => x.state === 'AWARDED').length, 1);
});

test('a player is suspended, and the suspension is lifted', async () => {
  const [, name] = await squadOf('ashby-town');
  const page = await secretary();
  await open(page, 'Discipline', 'Suspend a player');
  await fill(page, { Team: 'Ashby Town', Player: name, Matches: '2', Reason: 'Misconduct' });
  await press(page, 'Suspend player');
  const row = page.locator('.in-force li', { hasText: `${name}, Ashby Town` });
  await row.getByText('2 of 2 matches left').waitFor();
  await press(row, 'Lift');
  await sees(page, `${name} can play again.`);
});

test('an expulsion and a merger are previewed', async () => {
  const page = await secretary();
  await open(page, 'Discipline', 'Withdraw or expel a team');
  await fill(page, { Team: 'Abbey Vale', 'What has happened': 'The team is expelled', When: 'From next season' });
  await read(page, 'Expel team');
  await press(page, 'Cancel', 'Merge clubs or teams');
  await fill(page, { 'Club or team that is absorbed': 'Abbey Vale', 'Club or team that continues': { index: 1 } });
  await read(page, 'What will happen', 'Merge clubs');
  // The club has a team of the same name, which is further down the list.
  const value = await page.locator('[name=leaving] option[value$="/abbey-vale"]').getAttribute('value');
  await fill(page, { 'Club or team that is absorbed': { value }, 'Club or team that continues': { index: 1 } });
  await read(page, 'What will happen', 'Merge teams');
});

test('a team is withdrawn', async () => {
  const match = (await matches()).filter(playedBy('abbey-vale')).find(isComing);
  const page = await secretary();
  await open(page, 'Discipline', 'Withdraw or expel a team');
  await fill(page, { Team: 'Abbey Vale', 'Their results so far': 'No longer count' });
  await read(page, 'What will happen');
  await press(page, 'Withdraw team');
  await stored(match, x => x.state === 'VOID');
});

test('the withdrawal is undone in History', async () => {
  const match = (await matches()).filter(playedBy('abbey-vale')).find(x => x.state === 'VOID');
  const page = await secretary();
  await open(page, 'History');
  const entry = page.locator('.history-entry').first();
  await entry.getByText('Pat Morgan').waitFor();
  await picture(page, 'history');
  await press(entry, 'Undo');
  await stored(match, x => x.state === 'SCHEDULED');
});
