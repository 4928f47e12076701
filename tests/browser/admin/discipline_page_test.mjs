// The Discipline and History pages on a phone: an ineligible player and an appeal, a result in the
// wrong division, and the merger of two teams that play each other.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { addAccount, password } from '../../support/league/old_leagues.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { season, seasonOf, teamOf, TwoDivisions } from '../../support/league/two_divisions.mjs';

const front = new RealFront('discipline');
const browser = new RealBrowser();
const league = new TwoDivisions();
let page;

const open = name => page.goto(`${front.base}/league/mill.1/${season}/${name}`);
const tap = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
const sees = text => page.locator('main').getByText(text).first().waitFor();
const entry = words => page.locator('.history-entry', { hasText: words }).first();
const undo = words => entry(words).getByRole('button').click();

async function submit(values) {
  for (const [name, value] of Object.entries(values)) {
    const field = page.locator(`main [name=${name}]`);
    if (await field.evaluate(x => x.tagName === 'SELECT')) await field.selectOption(value);
    else await field.fill(value);
  }
  await page.click('main button[type=submit]');
}

const list = (key = 'mill.1') => league.get(seasonOf(key) + '/fixtures');
const matchOf = async (key, home, away) =>
  (await league.fixtures(key)).find(x => x.home === home && x.away === away);
const record = (key, home, away, score) =>
  league.send('POST', seasonOf(key) + '/results', { home, away, score });

const hasPoints = (team, points) =>
  eventually(
    async () =>
      (await league.get(seasonOf('mill.1') + '/table')).rows.find(x => x.team === team).points === points,
    `${points} points for ${team}`
  );

before(async () => {
  await league.start(front);
  await addAccount(league.server, 'op', 'mill/ann', 'LEAGUE_ADMINISTRATOR');
  await browser.start();
  page = await browser.open({ viewport: sizes.phone });
  page.setDefaultTimeout(30000);
  page.expectsRefusals = true;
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

test('an ineligible player costs the match and three points, which an appeal restores', async () => {
  await record('mill.1', 'ash', 'bay', { home: 2, away: 1 });
  const { number } = await matchOf('mill.1', 'ash', 'bay');
  await open('discipline');
  await tap('Award a match');
  await submit({ team: 'mill.1/ash', number: String(number), award: 'TO_AWAY', reason: 'Ineligible player' });
  await sees('Ash v Bay was awarded to Bay.');
  const { score } = await matchOf('mill.1', 'ash', 'bay');
  assert.deepEqual([score.home, score.away, score.award], [0, 3, 'TO_AWAY']);
  await tap('Deduct points');
  await submit({ team: 'mill.1/ash', reason: 'Ineligible player' });
  await sees('Ash: 3 points deducted');
  await hasPoints('ash', -3);
  await tap('Restore points to Ash');
  await submit({ reason: 'Appeal upheld' });
  await sees('Ash: 3 points given');
  await hasPoints('ash', 0);
  assert.equal(await page.getByText('Restore points').count(), 0);
});

test('a player of another division is suspended and a team is fined', async () => {
  await tap('Suspend a player');
  await page.selectOption('main [name=team]', 'mill.2/glen');
  await submit({ player: { label: 'Glen Player 2' }, count: '2', reason: 'Dissent' });
  await sees('2 of 2 matches left');
  await tap('Issue a fine');
  await submit({ team: 'mill.2/glen', amount: '12.50', reason: 'Late team sheet' });
  await entry('Glen were fined £12.50').waitFor();
  await checkPage(page, 'discipline-phone', { whole: true });
  await tap('Lift the suspension of Glen Player 2');
  await sees('Glen Player 2 can play again.');
  assert.deepEqual((await league.get(seasonOf('mill.2') + '/desk')).suspensions, []);
  await undo('Glen were fined');
  await entry('Glen were fined').waitFor({ state: 'detached' });
  assert.equal((await league.get(teamOf('mill.2', 'glen'))).balances[0].minor_units, '10000000');
});

test('two teams that play each other are merged, as the preview says', async () => {
  await record('mill.1', 'bay', 'cove', { home: 1, away: 1 });
  await open('discipline');
  await tap('Merge two teams');
  await submit({ staying: 'mill.1/bay', leaving: 'mill.1/cove', name: 'Dale' });
  await sees('Another team is called Dale.');
  assert.deepEqual((await list()).rules.withdrawn, []);
  await page.fill('main [name=name]', 'Bay Cove');
  await sees('1 result will no longer count');
  await sees('9 remaining matches will be void');
  await sees('Bay is renamed Bay Cove');
  await checkPage(page, 'discipline-merger-phone', { whole: true });
  await submit({});
  await sees('Cove has withdrawn, and the merged team plays as Bay Cove.');
  const { fixtures, rules } = await list();
  assert.deepEqual([rules.withdrawn[0].team, fixtures.filter(x => x.state === 'VOID').length], ['cove', 9]);
  await eventually(async () => (await list()).teams.some(x => x.name === 'Bay Cove'), 'the new name');
  for (const address of ['table', 'team/bay']) {
    await open(address);
    const match = page.locator('main li', { hasText: 'Does not count' });
    assert.match(await match.innerText(), /(?<!Bay )Cove/u, address);
  }
});

test('History undoes a result in another division, and refuses an undo that is out of date', async () => {
  await record('mill.2', 'glen', 'holt', { home: 4, away: 0 });
  const { number, date } = await matchOf('mill.2', 'isle', 'kirk');
  const path = `${seasonOf('mill.2')}/fixtures/${number}`;
  await league.send('PATCH', path, { postponed: true, reason: 'Waterlogged' });
  await open('history');
  const spoken = new Date(date).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
  await sees(`Isle v Kirk was postponed from ${spoken}`);
  await sees('Cove withdrew');
  await checkPage(page, 'history-phone');
  await page.selectOption('main [name=division]', { label: 'Division One' });
  await entry('Cove withdrew').waitFor({ state: 'detached' });
  await undo('Glen v Holt finished 4–0');
  await entry('Glen v Holt finished 4–0').getByText('Undone').waitFor();
  assert.equal((await matchOf('mill.2', 'glen', 'holt')).score, undefined);

  // Somebody else rearranges the match just before the undo arrives.
  await page.route('**/restorations', async route => {
    await league.send('PATCH', path, { date: '2025-05-04' });
    await route.continue();
  });
  await undo('Isle v Kirk was postponed');
  await sees('Isle v Kirk has changed since you saw it.');
  assert.equal((await matchOf('mill.2', 'isle', 'kirk')).date, '2025-05-04');
});
