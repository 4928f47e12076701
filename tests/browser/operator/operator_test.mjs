// The operator's page of an application that has no page of its own: the bank, on three nodes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkInBothColours, checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const cluster = new RealCluster({ name: 'bank', front: '', program: 'bank' });
const browser = new RealBrowser();
const password = 'a long enough password';
let page = null;

before(async () => {
  await Promise.all([cluster.start(3), browser.start()]);
  page = await browser.open({ viewport: sizes.phone });
});

after(async () => {
  await browser.stop();
  await cluster.stop();
});

/** Sends a command to the bank as the account that is signed in. */
async function send(method, path, body = {}) {
  const { token } = JSON.parse(await page.evaluate(() => sessionStorage['touchline.token']));
  const reply = await fetch(`${cluster.base(2)}/v1/bank/${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body)
  });
  assert.ok(reply.ok, `${path}: ${reply.status} ${await reply.text()}`);
}

/** The page fits a phone, is accessible, and says nothing about football. */
async function inspect(name, check = checkPage) {
  await check(page, `operator-${name}`, { whole: true });
  const text = await page.evaluate(() => document.title + document.body.innerHTML);
  assert.doesNotMatch(text, /league|pyramid|season|team|touchline/iu);
}

async function openTab(label, selector) {
  await page.click(`.tabs a:text("${label}")`);
  await page.waitForSelector(selector);
}

test('the link in the log creates the first account, an operator', async () => {
  const code = await cluster.firstCode();
  await page.goto(`${cluster.base(1)}/#/first/${code}`);
  await page.waitForSelector('.logo :text-is("bank")');
  assert.equal(await page.inputValue('input[name=code]'), code);
  assert.equal(await page.title(), 'Create the first account · bank');
  await inspect('first-account');
  await page.fill('input[name=name]', 'Olga');
  await page.fill('input[name=account]', 'olga');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('.node');
  assert.ok(!page.url().includes(code), 'the code has left the address bar');
});

test('the overview shows nodes and partitions', async () => {
  const leaders = page.locator('.partitions .role.leader');
  await eventually(async () => (await leaders.count()) === 6, 'every partition has a leader');
  assert.equal(await page.locator('.node').count(), 3);
  await page.waitForSelector('.u-over');
  await inspect('overview', checkInBothColours);
});

test('events appear as they are committed', async () => {
  await openTab('Events', 'main :text("Live.")');
  for (const account of ['ann', 'bob']) await send('PUT', account);
  await send('POST', 'ann/deposits', { cents: 500 });
  await page.click('.events summary:has-text("bank.deposit"):has-text("account/ann")');
  assert.match(await page.textContent('.events details[open] pre'), /500/u);
  await send('PUT', 'ann/transfers/rent', { to: 'bob', cents: 200 });
  await page.waitForSelector('.events summary:has-text("bank.book"):has-text("account/bob")');
  await inspect('events');
});

test('actors, restarts, dead letters and effects are shown', async () => {
  await openTab('Actors', '.actors th a:text-is("transfer/ann/rent")');
  await inspect('actors');
  await openTab('Restarts', '.tree');
  await inspect('restarts');
  await openTab('Dead letters', 'main :text("No dead letters")');
  await inspect('dead-letters');
  await openTab('Effects', 'main :text("No effects")');
});

test('a transfer is drawn as a flow', async () => {
  await openTab('Flows', '.flows tbody a');
  await inspect('flows');
  await page.click('.flows tbody a:text("transfer.start")');
  await page.waitForSelector('.steps li:has-text("account/bob")');
  await inspect('flow');
});

test('the list of events keeps only the newest', async () => {
  await openTab('Events', 'main :text("Live.")');
  for (let i = 0; i < 100; ++i) await send('POST', 'bob/deposits', { cents: 1 });
  // Events of different accounts can overtake each other, so wait for the last one of each.
  await send('POST', 'bob/deposits', { cents: 987654 });
  await send('PUT', 'cat');
  await page.waitForSelector('.events pre:has-text("987654")', { state: 'attached' });
  await page.waitForSelector('.events summary:has-text("account/cat")');
  assert.equal(await page.locator('.events li').count(), 100);
});

test('after signing out, a link leads through the sign-in form to its page', async () => {
  await page.click('a[aria-label="Account olga"]');
  await page.click('button:text("Sign out")');
  await page.goto(`${cluster.base(1)}/#/cluster/actors`);
  await page.waitForSelector('h1:text("Sign in")');
  await inspect('sign-in');
  await page.fill('input[name=account]', 'olga');
  await page.fill('input[name=password]', 'not the password');
  page.expectsRefusals = true;
  await page.keyboard.press('Enter');
  await page.waitForSelector('.bad-words:not(:empty)');
  page.expectsRefusals = false;
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('.actors');
});

test("the league's files are not served", async () => {
  for (const path of ['/page/app.js', '/page/embedded.html', '/league/en.1'])
    assert.equal((await fetch(cluster.base(1) + path)).status, 404, path);
});

test('the page asked no other host, and the browser reported no error', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(cluster.base(1)).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
