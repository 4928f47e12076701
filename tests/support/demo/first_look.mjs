// The demo as each of its accounts first sees it, and the pictures of that.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { sees, tap } from '../browser/secretary.mjs';
import { leavePicture, pictures } from '../browser/real_browser.mjs';
import { accounts } from './demo.mjs';
import { addGoals, demo, season, secretary, visitor } from './league.mjs';
import { fill, open, picture, press, read } from './reader.mjs';

/** Puts pictures that were left earlier side by side. */
async function composeOverview(...names) {
  if (!process.env.TOUCHLINE_SCREENSHOTS) return;
  const page = await demo.browser.open({ viewport: { width: 1290, height: 904 } });
  const screen = name => {
    const bytes = readFileSync(path.join(pictures, `guide-${name}.png`), 'base64');
    return `<img src="data:image/png;base64,${bytes}" style="border-radius: 24px; outline: 6px solid #222">`;
  };
  await page.setContent(
    `<body style="display: flex; gap: 30px; margin: 30px">${names.map(screen).join('')}</body>`
  );
  await leavePicture(page, 'guide-overview');
}

test('a visitor sees the table at the address that the demo prints', async () => {
  const page = await visitor();
  await page.locator('main tbody tr').nth(9).waitFor();
  await sees(page, 'Ineligible player');
  await picture(page, 'table');
});

test('the cup has reached the quarter-finals, with a guest, and no tie within a club', async () => {
  const cupPath = `/v1/leagues/millbrook.101/seasons/${(await season()).season}/cup`;
  const cup = await demo.api(null, 'GET', cupPath);
  assert.equal(cup.teams.at(-1).name, 'Lowfield Village');
  assert.deepEqual(
    cup.stages.map(x => x.ties.filter(tie => !tie.winner).length),
    [0, 0, 4, 0, 0]
  );
  const clubOf = side => side.name.replace(' Reserves', '');
  assert.ok(cup.stages.flatMap(x => x.ties).every(x => clubOf(x.home) !== clubOf(x.away)));
  assert.deepEqual((await season()).clashes, []);
});

test('the secretary has the menu that the guide describes, and work to do', async () => {
  const page = await secretary();
  await read(page.locator('nav.bottom'), 'This week', 'Fixtures', 'Teams', 'Table', 'More');
  await open(page, 'Money');
  await sees(page, 'Who owes what');
  await open(page, 'Discipline');
  await sees(page, '3 points deducted');
  await read(page, 'Issue a fine', 'Merge clubs or teams');
  await picture(page, 'discipline');
  await open(page, 'This week');
  await press(page, '4 items need attention');
  await read(page, 'Needs attention', 'Approve');
  await sees(page, /reported 2–1/u);
  await picture(page, 'needs-attention', page.locator('.tasks'));
  await picture(page, 'results', page.locator('.week-bar'));
});

test('a club official signs in with the printed password, and has a result to report', async () => {
  assert.ok(Object.values(accounts).every(x => demo.run.output.includes(x)));
  const page = await visitor();
  await tap(page, 'Sign in', page.locator('header'));
  await fill(page, { 'Email address or user name': accounts.club, Password: demo.password });
  await press(page, 'Sign in');
  await open(page, 'My club');
  await read(page, 'Results to report');
  await addGoals(page.locator('.report'), 2, 1);
  await picture(page, 'club');
  await composeOverview('table', 'results', 'club');
});
