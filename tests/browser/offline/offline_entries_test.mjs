// Entries made without a signal are kept on the phone, and take effect exactly once.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import {
  ask,
  front,
  makeAccount,
  makeLeague,
  newPhone,
  signal,
  signIn,
  startServer,
  useOfflineSite,
  waitingCount,
  waitUntilCached,
  waitUntilSent
} from './offline_site.mjs';

useOfflineSite();

const teamsOf = async league =>
  (await ask('GET', `/v1/leagues/${league.key}/teams`)).teams.map(x => x.name).sort().join(' ');

/** A secretary on the form that adds a team. A second attempt with a new key would be refused. */
async function secretary() {
  const league = await makeLeague();
  const account = await makeAccount(league, 'Sam', 'LEAGUE_ADMINISTRATOR');
  const phone = await newPhone();
  const form = league.address + 'do/team.create';
  const page = await phone.open(form);
  await signIn(page, account);
  await waitUntilCached(page, ['/openapi.json', '/v1/leagues?pyramid=' + league.key], { isSignedIn: true });
  await page.waitForSelector('main input[name=name]');
  signal.log = [];
  return { league, account, phone, page, form };
}

async function addTeam(page, name) {
  await page.fill('main input[name=name]', name);
  await page.click('main button[type=submit]');
}

test('a command whose reply is lost takes effect once, although the server and the app restart', async () => {
  const { league, phone, page, form } = await secretary();
  signal.set('one-way');
  await addTeam(page, 'Oak');
  await waitingCount(page, 1);
  await eventually(() => signal.log.some(x => x.isRepeat), 'a second attempt');
  await page.close();
  await front.kill();
  signal.set('good');
  const reopened = await phone.open(form);
  await waitingCount(reopened, 1);
  await startServer();
  await waitUntilSent(reopened);
  assert.deepEqual(signal.effects(), ['teams']);
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir Oak');
});

test("two tabs keep each other's entries while their requests hang, and each is sent once", async () => {
  const { league, phone, page, form } = await secretary();
  const other = await phone.open(form);
  await other.waitForSelector('main input[name=name]');
  const attempts = () => signal.missed.filter(x => x.method === 'POST').length;
  signal.set('hanging');
  await addTeam(page, 'Oak');
  await eventually(attempts, 'the first attempt');
  await addTeam(other, 'Yew');
  await eventually(() => attempts() > 1, 'the second attempt');
  signal.set('none');
  for (const tab of [page, other]) await waitingCount(tab, 2);
  signal.set('good');
  for (const tab of [page, other]) await tab.evaluate(() => dispatchEvent(new Event('online')));
  await waitUntilSent(page);
  for (const tab of [page, other]) await tab.waitForSelector('.waiting', { state: 'detached' });
  assert.deepEqual(signal.effects(), ['teams', 'teams']);
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir Oak Yew');
});

test('after its token has ended, an entry waits for the same account and is hidden from others', async () => {
  const { league, account, page } = await secretary();
  const other = await makeAccount(league, 'Olga', 'TEAM_OWNER', { teams: ['ash'] });
  signal.set('none');
  await addTeam(page, 'Oak');
  await waitingCount(page, 1);
  const { id, token } = await page.evaluate(() => JSON.parse(localStorage.getItem('touchline.token')));
  const own = `/v1/accounts/${encodeURIComponent(account)}`;
  await ask('DELETE', `${own}/tokens/${id}`);
  const isEnded = async () => (await fetch(front.base + own, { headers: { Authorization: 'Bearer ' + token } })).status === 401;
  await eventually(isEnded, 'the token has ended');
  signal.set('good');
  await page.waitForSelector('text=Sign in again to finish sending');
  await signIn(page, other);
  await page.click('text=sign in with the account that was used before');
  assert.equal(await page.locator('.waiting li').count(), 0);
  await checkPage(page, 'offline-other-account-phone');
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir');
  await page.click('header a[href="#/account"]');
  await page.click('text=Sign out');
  await signIn(page, account);
  await waitUntilSent(page);
  assert.deepEqual(signal.effects().filter(x => x === 'teams'), ['teams']);
});

test("a proxy's own page is neither a success nor a refusal", async () => {
  const { league, page } = await secretary();
  signal.set('maintenance');
  await addTeam(page, 'Oak');
  for (const status of [200, 404, 500]) {
    Object.assign(signal, { maintenanceStatus: status, missed: [] });
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await eventually(() => signal.missed.some(x => x.method === 'POST'), 'an attempt');
  }
  signal.set('good');
  await waitUntilSent(page);
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir Oak');
});

test('an entry that is refused after its form was left is reported, and one can be discarded', async () => {
  const { league, page, form } = await secretary();
  signal.set('none');
  await addTeam(page, 'Oak');
  await page.click('text=1 change is waiting to be sent');
  await checkPage(page, 'offline-waiting-phone');
  page.once('dialog', x => x.accept());
  await page.click('text=Discard change');
  await waitUntilSent(page);

  await page.goto(signal.base + form);
  await addTeam(page, 'Yew');
  await waitingCount(page, 1);
  await ask('POST', `/v1/leagues/${league.key}/teams`, { name: 'Yew' });
  await page.click('header a[href="#/account"]');
  signal.set('good');
  await page.waitForSelector('text=1 change was not saved');
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir Yew');
});

test('if the storage is full, the page says that it must stay open', async () => {
  const { league, page } = await secretary();
  await page.evaluate(() => {
    for (let size = 1 << 22, i = 0; size > 0; ++i)
      try {
        localStorage.setItem('filler' + i, 'x'.repeat(size));
      } catch {
        size >>= 1;
      }
  });
  signal.set('none');
  await addTeam(page, 'Oak');
  await page.waitForSelector('text=Keep this page open');
  signal.set('good');
  await page.waitForSelector('.waiting', { state: 'detached' });
  assert.equal(await teamsOf(league), 'Ash Bay Elm Fir Oak');
});
