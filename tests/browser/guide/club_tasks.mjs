// docs/guide/clubs.md, and what the secretary does in answer to clubs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { accounts } from '../../support/demo/demo.mjs';
import {
  addGoals,
  demo,
  inDays,
  isComing,
  isDue,
  matches,
  officialOf,
  playedBy,
  scoreOf,
  season,
  secretary,
  squadOf,
  stored,
  visitor
} from '../../support/demo/league.mjs';
import { beside, copied, fill, open, press, read } from '../../support/demo/reader.mjs';

const team = 'red-lion';
const ownMatch = async fits => (await matches()).filter(playedBy(team)).find(fits);

async function myClub(account = accounts.club) {
  const page = await demo.phone(account, demo.address);
  await open(page, 'My club');
  return page;
}

const opponentIn = async match =>
  myClub(await officialOf(match.home === team ? match.away : match.home));

test('a club reports a result, and the other club confirms it', async () => {
  const match = await ownMatch(isDue);
  const page = await myClub();
  await read(page, 'Results to report');
  await open(page, 'To do');
  const card = page.locator('.due-tasks .report').first();
  await addGoals(card, 2, 1);
  await read(card, 'Own goal', 'Someone else');
  await card.locator('.scorers .choice').first().click();
  await fill(card, { Penalty: true });
  await press(card, 'Report 2–1');
  await sees(page, 'your result will stand');
  const other = await opponentIn(match);
  await read(other, 'Report a different score');
  await press(other, 'Confirm 2–1');
  await stored(match, x => scoreOf(x) === '2–1');
  await press(other, 'Add scorers');
  await read(other, 'Your players’ cards');
  await other.locator('.scorers .choice').first().click();
  await press(other, 'Save changes');
  await eventually(async () => {
    const recorded = await demo.api(null, 'GET', `${match.path}/goals?number=${match.number}`);
    return recorded.matches[0]?.goals.length === 2;
  }, 'both clubs’ scorers');
});

test('a club disputes its latest result, and the secretary corrects it', async () => {
  const match = (await matches()).filter(playedBy(team)).findLast(x => x.score);
  const page = await myClub();
  await press(page, 'Dispute result');
  await addGoals(page.locator('.report'), 0, 1);
  await press(page, 'Report 2–2');
  const admin = await secretary();
  await open(admin, 'This week');
  const task = admin.locator('.task', { hasText: match.title });
  await read(task, 'Keep 2–1');
  await press(task, 'Correct to 2–2');
  await stored(match, x => scoreOf(x) === '2–2');
});

test('a club asks to rearrange, the other club agrees, and the secretary approves', async () => {
  const match = (await matches()).filter(playedBy(team)).filter(isComing)[2];
  const date = new Date(Date.parse(match.date) + 3 * 86400000).toISOString().slice(0, 10);
  const page = await myClub();
  await read(page, 'Next matches');
  await press(page.locator('.coming > li').nth(2), 'Rearrange');
  await fill(page.locator('.coming'), { Date: date, Reason: 'County cup tie' });
  await press(page, 'Send request');
  const other = await opponentIn(match);
  await read(other, 'Requests to rearrange', 'Object');
  await press(other.locator('.task', { hasText: match.title }), 'Agree');
  const admin = await secretary();
  await open(admin, 'This week');
  const task = admin.locator('.task', { hasText: match.title });
  await task.getByText('agreed').waitFor();
  await stored(match, x => x.date === match.date);
  await press(task, 'Approve');
  await stored(match, x => x.date === date);
});

test('a club registers and releases a player', async () => {
  const page = await myClub();
  await press(page, 'Squad');
  await read(page, 'Paste squad');
  await press(page, 'Register player');
  await fill(page, { Name: 'Joe Finch' });
  await press(page, 'Register player');
  await sees(page, 'Joe Finch is registered.');
  assert.ok((await squadOf(team)).includes('Joe Finch'));
  await press(page.locator('li', { hasText: 'Joe Finch' }), 'Edit', 'Release player');
  await sees(page, 'Joe Finch has been released.');
  assert.ok(!(await squadOf(team)).includes('Joe Finch'));
});

test('a club asks to register its players once the league requires approval', async () => {
  const admin = await secretary();
  await open(admin, 'Settings', 'Match reports, cards and referees');
  await fill(admin, { 'The league must approve players before they play': true });
  await press(admin, 'Save');
  const page = await myClub();
  await press(page, 'Ask to register 14 players');
  await read(page, 'awaiting approval');
  await open(admin, 'This week');
  // Registrations are not live events, so an open page would take a while to show them.
  await admin.reload();
  await press(admin, 'Review players');
  await read(admin, 'Reject');
  await press(admin.locator('.player-decision'), 'Approve');
  await open(admin, 'Settings', 'Age limits');
  await press(admin, 'Edit');
  await fill(admin, { 'Under (years)': '12', 'At least (years)': '', 'Cut-off date (optional)': '' });
  await press(admin, 'Save age limits');
  await open(admin, 'This week');
  await press(admin, 'Review players');
  await read(admin, 'Grant dispensation');
  await open(admin, 'Settings', 'Age limits');
  await press(admin, 'Edit');
  await fill(admin, { 'Under (years)': '' });
  await press(admin, 'Save age limits');
  await read(admin, 'No age limits');
  await page.reload();
  await read(page, 'registered');
});

test('a club hides a player’s name', async () => {
  const [name] = await squadOf(team);
  const page = await myClub();
  await press(page, 'All matches', 'Squad');
  await press(page.locator('tr', { hasText: name }), 'Hide');
  await press(page, 'Hide name');
  await eventually(async () => {
    const { squad } = await demo.api(null, 'GET', `/v1/leagues/millbrook.1/teams/${team}`);
    return squad.every(x => x.name !== name);
  }, 'the name is hidden');
});

test('a club submits a line-up, which visitors see only after the match', async () => {
  const own = (await matches()).filter(playedBy(team));
  const page = await myClub();
  await read(page, 'Line-up');
  for (const match of [own.find(isComing), own.findLast(x => x.score)]) {
    const card = beside(page, `Line-up: ${match.title}`);
    for (let i = 0; i < 11; ++i) await card.getByRole('checkbox').nth(i).check();
    await press(card, 'Save line-up (11)');
    await card.getByText('Line-up saved.').waitFor();
  }
  await sees(await visitor(own.findLast(x => x.score).page), 'Line-ups');
  const coming = own.find(isComing);
  const published = await demo.api(null, 'GET', `${coming.path}/line-ups?number=${coming.number}`);
  assert.ok(published.line_ups.every(x => x.number !== coming.number));
});

test('a club closes its ground for some days', async () => {
  const before = (await matches()).map(x => x.date);
  const page = await myClub();
  await read(page, 'Ground closures');
  await fill(page, { From: inDays(200), 'Until (optional)': inDays(203) });
  await press(page, 'Add closure');
  await page.getByRole('button', { name: 'Remove the closure' }).waitFor();
  assert.equal((await season()).clashes.length, 0);
  assert.deepEqual(
    (await matches()).map(x => x.date),
    before
  );
});

test('a club’s calendar link works without a password', async () => {
  const page = await myClub();
  await press(page, 'Get calendar link');
  const reply = await fetch(await copied(page, 'Copy link'));
  assert.match(await reply.text(), /BEGIN:VCALENDAR[^]*Red Lion/u);
});

// offline/alerts_test.mjs continues in a browser that has notifications.
test('a visitor follows a team, and is offered alerts', async () => {
  const page = await visitor(`/team/millbrook/${team}`);
  await press(page, 'Follow');
  await read(page, 'Turn on alerts');
  await press(page, 'Following');
});

test('a club shares its fixtures with parents, and revokes the link', async () => {
  const page = await myClub();
  await press(page, 'Share fixtures with parents', 'Create link');
  const link = new URL(await copied(page, 'Copy link'));
  const shown = () => fetch(`${link.origin}/v1/team-link?key=${link.hash.slice(1)}`);
  assert.equal(link.pathname, '/parents');
  assert.match((await (await shown()).json()).name, /Red Lion/u);
  await press(page, 'Revoke link');
  await read(page, 'Create link');
  assert.equal((await shown()).status, 401);
});
