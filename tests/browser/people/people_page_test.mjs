// The People, Money and Join pages and the public switch, on a phone, with leagues of release 0.2.0.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { addAccount, password, serveOldLeagues } from '../../support/league/old_leagues.mjs';

const front = new RealFront('people');
const browser = new RealBrowser();
let server;
let page;

const get = target => server.must('op', 'GET', target);
const tap = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
const sees = (text, on = page) => on.getByText(text).first().waitFor();

async function phone() {
  const opened = await browser.open({ viewport: sizes.phone });
  opened.setDefaultTimeout(30000);
  // Until somebody signs in, a private server refuses the list of leagues.
  opened.expectsRefusals = true;
  opened.on('dialog', x => x.accept());
  return opened;
}

const open = rest => page.goto(`${front.base}/league/u14/2026-27/${rest}`);

before(async () => {
  server = await serveOldLeagues(front);
  await addAccount(server, 'op', 'u14/admin', 'LEAGUE_ADMINISTRATOR');
  await addAccount(server, 'op', 'u16/admin', 'LEAGUE_ADMINISTRATOR');
  await browser.start();
  page = await phone();
  await page.goto(front.base + '/#/account');
  await page.fill('input[name=account]', 'u14/admin');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('a[data-account="u14/admin"]');
});

after(async () => {
  await browser.stop();
  await front.stop();
});

test('a league is joined with the password of its administrator', async () => {
  await open('join');
  await page.fill('input[name=other-account]', 'u16/admin');
  await page.fill('input[name=other-password]', password);
  await tap('Continue');
  await page.fill('input[name=name-0]', 'Under 16');
  await page.fill('input[name=down-0]', '1');
  await page.fill('input[name=up-0]', '1');
  await checkPage(page, 'join-phone', { whole: true });
  await tap('Join leagues');
  await page.getByRole('button', { name: 'Separate Under 16' }).waitFor();
  const { divisions } = await get('/v1/pyramids/u14/league');
  const { league, up, play_offs, down } = divisions[1].promotion;
  assert.deepEqual([league, up, play_offs, down], ['u14', 1, 0, 1]);
});

test('the switch makes the league and its joined division public, and private again', async () => {
  const visitor = await phone();
  await visitor.goto(`${front.base}/league/u16/2026-27/table`);
  await sees('This league is private. Sign in to see the table.', visitor);
  await page.getByRole('switch').check();
  await sees('This league is public.');
  assert.equal(await page.inputValue('input[name=public-address]'), `${front.base}/league/u14`);
  await checkPage(page, 'public-switch-phone', { whole: true });
  await visitor.reload();
  await visitor.locator('table', { hasText: 'Oak United' }).first().waitFor();
  await browser.release(visitor);
  await page.getByRole('switch').uncheck();
  await sees('This league is private.');
  assert.equal((await server.ask(undefined, 'GET', '/v1/leagues/u16/teams')).status, 401);
});

test('one invitation covers a club’s teams in two divisions, and can be handed over', async () => {
  const { clubs } = await get('/v1/pyramids/u14/clubs');
  assert.deepEqual(clubs.find(x => x.name === 'Oak United').teams, ['oak', 'u16/oak'], 'found by the join');
  await open('people');
  await tap('Invite an official of Oak United');
  await page.fill('input[name=name]', 'Jo Smith');
  await tap('Create link');
  const link = await page.inputValue('.invitation input');
  await checkPage(page, 'people-phone', { whole: true });
  const official = await phone();
  await official.goto(link);
  await official.fill('input[name=password]', password);
  await official.keyboard.press('Enter');
  await official.waitForURL('**/due');
  await official.locator('main a[href*="/u16/"][href$="/club/oak"]').click();
  await official.getByRole('heading', { name: 'Oak United', level: 1 }).waitFor();
  await browser.release(official);

  await tap('Close');
  await tap('Manage Jo Smith');
  await tap('Hand over');
  await page.fill('input[name=name]', 'Mia Lund');
  await tap('Hand over');
  await page.locator('.person', { hasText: 'Mia Lund' }).locator('.invitation').waitFor();
  const handedOver = (await get('/v1/accounts')).accounts.find(x => x.name === 'Mia Lund');
  assert.match(handedOver.account, /^u14\/official-\d+$/u);
  assert.equal(handedOver.active, false);

  await tap('Create links for 3 clubs without an official');
  await sees('3 links to send');
  await page.getByText('No official yet').first().waitFor({ state: 'detached' });
});

test('a squad is pasted with a preview, corrected, and a player is released', async () => {
  for (const x of (await get('/v1/leagues/u14/teams/yew')).squad)
    await server.must('op', 'DELETE', `/v1/leagues/u14/teams/yew/players/${x.shirt_number}`);
  await open('people/squads/yew');
  await tap('Paste squad');
  const pasted = 'Ann Lee\n1 Bo Ray, GK, 14/03/98\nann lee\nCy Fox (injured)';
  await page.fill('textarea[name=squad]', pasted);
  await sees('2 lines will be left out.');
  await checkPage(page, 'squad-paste-phone', { whole: true });
  await tap('Register 2 players');
  await page.getByRole('button', { name: 'Edit Bo Ray' }).waitFor();
  await page.fill('textarea[name=squad]', pasted.replace(' (injured)', ''));
  await tap('Register 1 player');
  await tap('Edit Bo Ray');
  assert.equal(await page.inputValue('input[name=born]'), '1998-03-14');
  assert.equal(await page.locator('input[name=wage]').count(), 0);
  await page.selectOption('select[name=position]', '');
  await tap('Save');
  await sees('Bo Ray saved.');
  await tap('Edit Ann Lee');
  await checkPage(page, 'squad-phone', { whole: true });
  await tap('Release player');
  await sees('Ann Lee has been released.');
  const { squad } = await get('/v1/leagues/u14/teams/yew');
  assert.deepEqual(
    squad.map(x => [x.shirt_number, x.name, x.position, x.date_of_birth]),
    [
      [1, 'Bo Ray', '', '1998-03-14'],
      [3, 'Cy Fox', '', '']
    ]
  );
});

test('Money has fines and sponsors, and transfers only in a league that uses them', async () => {
  const fine = { amount: { minor_units: '2550', currency: 'GBP' }, reason: 'Late' };
  await server.must('op', 'POST', '/v1/leagues/u14/teams/yew/fines', fine);
  await open('money');
  await sees('Earlier fines may be missing');
  await front.mustRun('upgrade', 'finish');
  await page.reload();
  await page
    .locator('li', { hasText: 'Yew Albion' })
    .getByText('£25.50', { exact: true })
    .waitFor();
  assert.doesNotMatch(await page.innerText('main'), /sponsor|wage/iu);
  await open('money/sponsors');
  await tap('Add sponsor');
  await page.fill('input[name=name]', 'Mill Bakery');
  await page.fill('input[name=amount]', '120.50');
  await tap('Add sponsor');
  await tap('Edit Mill Bakery');
  assert.equal(await page.inputValue('input[name=amount]'), '120.5');
  await checkPage(page, 'money-phone', { whole: true });
  await page.fill('input[name=amount]', '200');
  await tap('Save');
  await eventually(
    async () =>
      (await get('/v1/leagues/u14/sponsors')).sponsors[0].amount_per_season.minor_units === '20000',
    'the new amount'
  );
  const transfers = page.getByRole('heading', { name: 'Transfers' });
  assert.equal(await transfers.count(), 0);
  await server.must('op', 'PATCH', '/v1/pyramids/u14', { settings: { uses_transfers: true } });
  await page.reload();
  await transfers.waitFor();
  assert.deepEqual(browser.watched.complaints, []);
});
