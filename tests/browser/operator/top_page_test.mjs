// An operator finds the busiest actor of a cluster, and watches its messages.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { BusyBank } from '../../support/cluster/busy_bank.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const bank = new BusyBank();
const browser = new RealBrowser();
let page = null;

const press = name => page.getByRole('button', { name, exact: true }).click();
const follow = name => page.getByRole('link', { name, exact: true }).click();
const see = text => page.locator('main', { hasText: text }).waitFor();
const firstRow = name => page.waitForSelector(`.busiest tbody tr:first-child th a:text-is("${name}")`);
const open = path => page.goto(`${bank.base(1)}/#/cluster/${path}`);
const isSample = x => x.url().includes('/v1/cluster/top');

async function checkBothSizes(name) {
  for (const size of ['phone', 'desktop']) {
    await page.setViewportSize(sizes[size]);
    await checkPage(page, `top-${name}-${size}`, { whole: true });
  }
}

/** Moves the load to another account, and waits until the page has received and drawn a sample that says so. */
async function moveLoadTo(account) {
  bank.busiest = account;
  await page.waitForResponse(async x => isSample(x) && (await x.json()).rows[0].name === `account/${account}`);
  await page.waitForResponse(isSample);
}

before(async () => {
  await Promise.all([bank.launch(), browser.start()]);
  page = await browser.open();
  await page.addInitScript(
    token => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'olga', token })),
    bank.token
  );
});

after(async () => {
  await browser.stop();
  await bank.stop();
});

test("the overview counts each kind of actor by node, and has none of the demo's controls", async () => {
  await open('overview');
  const cells = page.locator('.placement tr:has(a:text-is("account")) td');
  const total = async () => (await cells.allTextContents()).reduce((sum, x) => sum + (Number(x) || 0), 0);
  await eventually(async () => (await total()) === 61, 'every account is counted');
  assert.equal(await cells.count(), 3);
  assert.doesNotMatch(await page.textContent('main'), /kill|demo/iu);
  await checkBothSizes('overview');
  await follow('account');
  await firstRow('account/hot');
  await see('Showing the first 50 of 61 rows.');
  await checkBothSizes('list');
});

test('a row opens the state and the live messages', async () => {
  await follow('account/hot');
  await see('After record');
  const newest = async () => parseInt(await page.textContent('.records li:first-child summary'), 10);
  const first = await newest();
  await eventually(async () => (await newest()) > first, 'a new message');
  assert.doesNotMatch(await page.textContent('main'), /fail|demo/iu);
  await page.click('.records li:first-child summary');
  await see('Paused while an item is open');
  const opened = await newest();
  await page.waitForResponse(async x => x.url().includes('/history') && (await x.json()).last > opened + 40);
  assert.equal(await newest(), opened);
  await checkBothSizes('entity');
  await page.goBack();
  await firstRow('account/hot');
  assert.equal(await page.inputValue('input[name=pattern]'), 'account/*');
});

test('a refresh leaves typed text, the focus and a click alone', async () => {
  await page.fill('input[name=pattern]', 'half a wo');
  await moveLoadTo('idle-7');
  await firstRow('account/idle-7');
  await page.keyboard.type('rd');
  assert.equal(await page.inputValue('input[name=pattern]'), 'half a word');

  await page.focus('.busiest tbody a');
  await moveLoadTo('idle-8');
  assert.equal(await page.textContent('.busiest tbody tr:first-child a:focus'), 'account/idle-7');
  await page.focus('input[name=pattern]');
  await firstRow('account/idle-8');

  await page.hover('.busiest tbody a');
  await page.mouse.down();
  await page.evaluate(() => document.activeElement.blur());
  await moveLoadTo('hot');
  await page.mouse.up();
  await page.waitForSelector('.entity h2:has-text("account/idle-8")');
  await page.goBack();
});

test('the list is sorted, filtered and grouped, and a group opens its actors', async () => {
  await page.fill('input[name=pattern]', 'idle-1');
  await press('Filter');
  await see('11 actors in memory');
  await press('Actor');
  await page.waitForSelector('[aria-sort=ascending] button:focus:has-text("Actor")');
  await firstRow('account/idle-1');
  await press('Actor');
  await firstRow('account/idle-19');
  await page.selectOption('select[name=group]', 'partition');
  await press('Actors');
  await page.waitForSelector('[aria-sort=descending]:has-text("Actors")');
  await checkBothSizes('groups');
  const members = await page.textContent('.busiest tbody td');
  await page.click('.busiest tbody a');
  await see(`${members} actors in memory`);
  await follow('Show every partition');
  await see('11 actors in memory');
  await page.fill('input[name=pattern]', '<b>nobody');
  await press('Filter');
  await see('No actor in memory matches “<b>nobody”');
});

test('nothing is requested while the tab is hidden or the list is paused', async () => {
  const own = await browser.open();
  await own.clock.install();
  await own.addInitScript(token => {
    sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'olga', token }));
    const send = fetch;
    Object.assign(window, { samples: 0, isHidden: false });
    window.fetch = (url, options) => {
      if (url.includes('/v1/cluster/top')) ++window.samples;
      return send(url, options);
    };
    Object.defineProperty(document, 'hidden', { get: () => window.isHidden });
  }, bank.token);
  await own.goto(`${bank.base(1)}/#/cluster/top`);
  const samples = () => own.evaluate(() => window.samples);
  const setHidden = isHidden => own.evaluate(x => (window.isHidden = x), isHidden);
  const toggle = () => own.click('.live-status button');
  for (const [stop, resume] of [
    [() => setHidden(true), () => setHidden(false)],
    [toggle, toggle]
  ]) {
    await own.waitForResponse(isSample);
    await stop();
    const before = await samples();
    await own.clock.runFor(3000);
    assert.equal(await samples(), before);
    await resume();
    await eventually(async () => (await samples()) > before, 'the next sample');
  }
  await own.close();
});

test('the list says that it is out of date while an answer is overdue', async () => {
  await open('top');
  await firstRow('account/hot');
  const own = bank.nodes.get(1);
  own.kill('SIGSTOP');
  await see('This list is out of date.').finally(() => own.kill('SIGCONT'));
  await see('Updated every second.');
});

test('the partitions show a pin', async () => {
  await bank.run('', 'shell', '--yes', '-c', 'pin account/hot 3');
  await open('overview');
  await page.waitForSelector('.partitions .tag.good:text-is("node 3")');
});

test('a node that does not answer is named, and so is the pin that yields', async () => {
  assert.deepEqual(browser.watched.complaints, []);
  await open('top');
  await firstRow('account/hot');
  bank.kill(3);
  await see('This list has no data from these nodes: 3.');
  await checkBothSizes('missing');
  await open('overview');
  await see(/The pin of partition \d is yielding, because node 3 is unreachable/u);
  await checkBothSizes('pin');
});
