// The line-up and the Discipline page on a phone, in a league with a cup.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { password } from '../../support/league/privacy_league.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { becomes, ClubLeague, season, startServer } from '../../support/league/club_league.mjs';

const browser = new RealBrowser();
let cluster, server, x;

async function open(account, competition, path) {
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(server.base + '/#/account');
  await page.fill('input[name=account]', account);
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector(`a[data-account="${account}"]`);
  await page.goto(`${server.base}/league/${competition}/${season}/${path}`);
  return page;
}

// Birch reach the final with a player who was sent off, and sign one who played for Fir.
before(async () => {
  ({ cluster, server } = await startServer('cup-discipline-pages'));
  await browser.start();
  x = await new ClubLeague(server, 'valley').create();
  await x.op('PUT', `/v1/leagues/${x.first}/rules`, {
    rules: { windows: [{ name: 'Always', from: '01-01', to: '12-31' }] }
  });
  await x.setRules(x.first, { cards: true, line_ups: true, red_card_matches: 3 });
  await x.addCup(['ash', 'birch', 'fir', 'yew'], { dates: ['09-08', '10-06'] });
  await x.draw(['ash fir', 'birch yew']);
  await becomes(async () => (await x.desk(x.cup)).rules.cards, true);
  const players = [{ player: 'fir.1', name: 'Ann' }];
  await x.op('POST', x.path(x.cup, '/line-ups'), { number: 1, team: 'fir', players });
  const cards = [{ team: 'birch', player: 'birch.2', name: 'Bea', kind: 'RED' }];
  await x.op('POST', x.path(x.cup, '/match-reports'), { number: 2, cards });
  for (const number of [1, 2]) await x.result(x.cup, number, 1, 0);
  await x.op('POST', `/v1/leagues/${x.second}/teams/fir/transfers/out`, { shirt_number: 1, to_team: 'birch' });
  await becomes(async () => (await x.team('birch')).squad.length, 3);
});

afterEach(() => browser.releaseAll());

after(async () => {
  await browser.stop();
  await cluster.stop();
});

test("a club sees who is cup-tied or suspended before it picks the final's line-up", async () => {
  const page = await open(await x.official('birch'), x.cup, 'club/birch');
  const tags = page.locator('section', { hasText: 'Line-up: Ash v Birch' }).locator('.line-up .tag');
  await tags.getByText('cup-tied: has played for Fir').waitFor();
  await tags.getByText('suspended for 3 matches').waitFor();
  await checkPage(page, 'cup-line-up', { whole: true });
});

test('the Discipline page lists a suspension once, lifts it everywhere, and can fine a guest', async () => {
  const page = await open('op', x.first, 'discipline');
  const listed = page.locator('.in-force li', { hasText: 'Bea, Birch' });
  await listed.getByText('Valley Cup').waitFor();
  assert.equal(await listed.count(), 1);
  await checkPage(page, 'cup-discipline', { whole: true });
  page.once('dialog', dialog => dialog.accept());
  await listed.getByRole('button').click();
  await becomes(async () => (await x.desk(x.first)).suspensions, []);
  await page.getByRole('button', { name: 'Issue a fine' }).click();
  const teams = await page.locator('select[name=team] option').allTextContents();
  assert.deepEqual(teams.slice(1), ['Ash', 'Birch', 'Cedar', 'Elm', 'Fir', 'Oak', 'Yew']);
  assert.deepEqual(browser.watched.complaints, []);
});

test("the secretary lengthens a cup's suspensions and clears its yellow cards after a round", async () => {
  const page = await open('op', x.first, 'settings/suspensions');
  const press = name => page.getByRole('button', { name, exact: true }).click();
  await press('Edit the suspension rules of Valley Cup');
  await press('Add step');
  await page.getByLabel('Clear yellow cards after').selectOption('Semi-finals');
  await page.getByLabel('A conceded walkover counts').check();
  await checkPage(page, 'suspension-rules-form', { whole: true });
  await press('Save suspension rules');
  await page
    .getByText('1 match at 5 yellow cards, 2 matches at 10 yellow cards · Cleared after: Semi-finals')
    .waitFor();
  assert.equal((await x.desk(x.cup)).rules.conceded_walkovers_serve, true);
  await page.setViewportSize(sizes.desktop);
  await checkPage(page, 'suspension-rules');
});

test("the page takes today's date in the league's time zone", async () => {
  await x.op('PATCH', '/v1/pyramids/valley', { settings: { name: 'Valley League', time_zone: 'Pacific/Kiritimati' } });
  const page = await open('op', x.first, 'discipline');
  await page.clock.setFixedTime('2024-09-20T10:30:00Z');
  await page.getByRole('button', { name: 'Deduct points' }).click();
  await page.selectOption('select[name=team]', `${x.first}/elm`);
  await page.fill('input[name=reason]', 'Late accounts');
  await page.click('main button[type=submit]');
  const dates = async () => (await x.op('GET', x.path(x.first, '/fixtures'))).rules.adjustments.map(y => y.date);
  await becomes(dates, ['2024-09-21']);
});
