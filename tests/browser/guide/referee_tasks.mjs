// docs/guide/referee.md, and what the secretary does about referees.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees, tap } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { accounts } from '../../support/demo/demo.mjs';
import { addGoals, api, demo, matches, scoreOf, secretary, stored } from '../../support/demo/league.mjs';
import { fill, open, picture, press, read } from '../../support/demo/reader.mjs';

async function myMatches() {
  const page = await demo.phone(accounts.referee, demo.address);
  await open(page, 'My matches');
  return page;
}

test('a referee reports a match with a card and a note, which the secretary reads', async () => {
  const page = await myMatches();
  const card = page.locator('.report').first();
  const title = await card.locator('h2').innerText();
  await addGoals(card, 2, 1);
  await picture(page, 'referee');
  await press(card, 'Continue with 2–1');
  await read(card, 'Cards');
  await fill(card, { Player: { index: 3 }, Card: 'Red' });
  await press(card, 'Add card');
  await fill(card, { 'Notes for the league (optional)': 'No corner flags.' });
  await press(card, 'Send report');
  const match = (await matches()).find(x => x.title === title);
  await stored(match, x => scoreOf(x) === '2–1');

  await page.locator('.match-report').waitFor({ state: 'detached' });
  await press(page.locator('.report', { hasText: title }).first(), 'Match report');
  await fill(page, { 'Notes for the league (optional)': 'No corner flags or nets.' });
  await press(page, 'Send report');
  const admin = await secretary();
  await open(admin, 'This week');
  const task = admin.locator('.task', { hasText: 'No corner flags or nets.' });
  await press(task, 'Mark as read');
  await task.waitFor({ state: 'detached' });
  await open(admin, 'Discipline');
  await sees(admin, '1 of 1 match left');

  const sheet = async () => (await api('GET', `${match.path}/desk`)).sheets.find(x => x.number === match.number);
  const { cards, text } = await sheet();
  const report = { account: accounts.referee, number: match.number, score: { home: 3, away: 1 }, cards, text };
  await api('POST', `${match.path}/match-reports`, report);
  await page.reload();
  await press(page.locator('.report', { hasText: 'The league will decide' }), 'Accept 2–1');
  await eventually(
    async () => (await api('GET', `${match.path}/desk`)).reports.every(x => x.number !== match.number),
    'the end of the dispute'
  );
  assert.deepEqual((await sheet()).cards, cards);
});

test('a referee accepts an appointment and then declines it, and the secretary is told', async () => {
  const page = await myMatches();
  await press(page, 'Accept appointment');
  await read(page, 'Accepted');
  await press(page, 'Decline');
  const admin = await secretary();
  await open(admin, 'This week');
  await admin.locator('.task', { hasText: 'Chris Bell cannot referee' }).waitFor();
});

test('the secretary appoints a referee', async () => {
  const admin = await secretary();
  await open(admin, 'This week');
  await tap(admin, 'Next week');
  const row = admin.locator('.entry').last();
  await press(row, 'Appoint referee');
  await fill(row, { Referee: { value: accounts.referee } });
  const home = await row.locator('.entry-team.home > span').last().innerText();
  const page = await myMatches();
  const card = page.locator('.report', { hasText: `${home} v` }).last();
  await read(card, 'Accept appointment');
  assert.match(await card.innerText(), /10:30/u);
});

test('the secretary fills a matchday with suggested referees', async () => {
  const admin = await secretary();
  await open(admin, 'This week');
  await tap(admin, 'Next week');
  await tap(admin, 'Next week');
  await press(admin, 'Referees', 'Suggest referees');
  await press(admin, await admin.locator('.save-bar .main').innerText());
  await sees(admin, 'saved.');
  await press(admin, 'Edit dates');
  await read(admin, 'Add unavailable dates');
});

test('a referee says when they are unavailable', async () => {
  const page = await myMatches();
  await press(page, 'Add unavailable dates');
  await fill(page, { 'First date': '2099-07-01', 'Last date (optional)': '2099-07-14' });
  await press(page, 'Save dates');
  await sees(page, '14 Jul 2099');
});
