// A suspended player's team folds, and they are registered again with another team next season.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes } from '../../support/league/club_league.mjs';
import { addAccount, password } from '../../support/league/old_leagues.mjs';
import { pyramid, season, seasonOf, teamOf, TwoDivisions } from '../../support/league/two_divisions.mjs';

const front = new RealFront('suspended');
const browser = new RealBrowser();
const league = new TwoDivisions();
const next = '2025-26';
const warning = 'Cove Player 1, formerly of Cove, is still suspended for 4 matches.';
let page;

const open = name => page.goto(`${front.base}/league/mill.1/${next}/${name}`);
const tap = name => page.getByRole('button', { name, exact: true }).click();
const shown = text => page.locator('main').getByText(text).first();
const listed = async () =>
  (await league.get(`/v1/leagues/mill.1/seasons/${next}/desk`)).suspensions.map(x => `${x.team} ${x.left}`);

async function checkBothSizes(name) {
  for (const size of ['desktop', 'phone']) {
    await page.setViewportSize(sizes[size]);
    await checkPage(page, `${name}-${size}`, { whole: true });
  }
}

before(async () => {
  await league.start(front);
  await front.mustRun('upgrade', 'finish');
  const [{ player, name }] = (await league.get(teamOf('mill.1', 'cove'))).squad;
  const suspension = { team: 'cove', player, name, matches: 4, reason: 'Violent conduct' };
  await league.send('POST', seasonOf('mill.1') + '/suspensions', suspension);
  await league.send('POST', seasonOf('mill.1') + '/withdrawals', { team: 'cove' });
  for (const key of ['mill.1', 'mill.2']) await league.send('POST', seasonOf(key) + '/end', { how: 'WITHOUT_RESULT' });
  await league.send('POST', `${pyramid}/seasons/${season}/rollover`, { start: '2025-09-06', end: '2026-05-06' });
  await becomes(listed, ['cove 4']);
  await addAccount(league.server, 'op', 'mill/ann', 'LEAGUE_ADMINISTRATOR');
  await browser.start();
  page = await browser.open({ viewport: sizes.phone });
  page.on('dialog', x => x.accept());
  await page.goto(front.base + '/#/account');
  await page.fill('input[name=account]', 'mill/ann');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('a[data-account="mill/ann"]');
});

after(async () => {
  await browser.stop();
  await front.stop();
  assert.deepEqual(browser.watched.complaints, []);
});

test('Discipline lists the suspension in the next season', async () => {
  await open('discipline');
  await shown('Cove Player 1, Cove').waitFor();
  await shown('Carried over from 2024-25 · The team has left').waitFor();
  await checkBothSizes('suspension-without-team');
});

test('a namesake gets a warning, which ends when they are marked as different', async () => {
  await league.send('POST', teamOf('mill.1', 'bay') + '/players', { player: { name: 'Cove Player 1' } });
  await open('people/squads/bay');
  await shown(warning).waitFor();
  await tap('Mark as different');
  await shown(warning).waitFor({ state: 'detached' });
  assert.deepEqual(await listed(), ['cove 4']);
});

test('registering the player warns, and merging the records moves the suspension', async () => {
  await open('people/squads/ash');
  await tap('Register player');
  await page.fill('main [name=name]', 'cove player 1');
  await page.click('main button[type=submit]');
  await shown(warning).waitFor();
  await checkBothSizes('suspended-namesake');

  const desk = `/v1/leagues/mill.1/seasons/${next}`;
  const { player, name } = (await league.get(teamOf('mill.1', 'ash'))).squad.at(-1);
  await league.send('PATCH', desk + '/desk', { rules: { registration: true } });
  await league.send('POST', desk + '/registrations', { team: 'ash', players: [{ player, name }] });
  await open('weekend');
  await shown(warning).waitFor();
  await checkBothSizes('suspended-namesake-request');
  await tap('Merge records');
  await shown(warning).waitFor({ state: 'detached' });
  await becomes(listed, ['ash 4']);

  await open('people/squads/ash');
  await page.getByRole('listitem').filter({ hasText: 'cove player 1' }).getByText('Suspended for 4 matches').waitFor();
  await checkBothSizes('suspended-in-squad');

  await open('discipline');
  await shown('Cove Player 1, Ash').waitFor();
  await tap('Lift the suspension of Cove Player 1');
  await becomes(listed, []);
});
