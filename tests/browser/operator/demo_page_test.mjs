// A newcomer makes an actor fail and kills nodes on the page of `touchline demo --cluster`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { builtProgram } from '../../support/built_program.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-demo-page-'));
const browser = new RealBrowser();
const demo = { child: null, ended: null, output: '', base: '', token: '' };
let page = null;

const press = name => page.getByRole('button', { name, exact: true }).click();
const follow = name => page.getByRole('link', { name, exact: true }).click();
const see = text => page.locator('main', { hasText: text }).waitFor();

async function checkBothSizes(name) {
  for (const size of ['phone', 'desktop']) {
    await page.setViewportSize(sizes[size]);
    await checkPage(page, `demo-${name}-${size}`, { whole: true });
  }
}

const post = (target, body, token) =>
  fetch(demo.base + target, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
    body: JSON.stringify(body)
  });

const tokenOf = async (user, password) => (await (await post('/v1/tokens', { user, password })).json()).token;

before(async () => {
  demo.child = spawn(builtProgram('touchline'), ['demo', '--cluster', '--pace', '2'], {
    cwd: folder,
    env: { ...process.env, TMPDIR: folder }
  });
  demo.ended = new Promise(done => demo.child.once('close', done));
  for (const stream of [demo.child.stdout, demo.child.stderr]) stream.on('data', x => (demo.output += x));
  await Promise.all([browser.start(), eventually(() => demo.output.includes('Ctrl-C'), 'the instructions')]);
  const [, account, password] = /as "(.+)" with the password "(.+)"/u.exec(demo.output);
  [demo.base] = /http:\/\/127\.0\.0\.1:\d+/u.exec(demo.output);
  demo.token = await tokenOf(account, password);
  page = await browser.open();
  await page.addInitScript(x => sessionStorage.setItem('touchline.token', JSON.stringify(x)), {
    account,
    token: demo.token
  });
  await page.goto(`${demo.base}/#/cluster`);
});

after(async () => {
  await browser.stop();
  demo.child.kill('SIGINT');
  await demo.ended;
  rmSync(folder, { recursive: true, force: true });
});

test('an actor that is made to fail restarts from its snapshot', async () => {
  const nodesWithTeams = page.locator('.placement tr:has(a:text-is("team")) .present');
  await eventually(async () => (await nodesWithTeams.count()) === 3, 'teams are on every node');
  await checkBothSizes('overview');
  await follow('team');
  await page.waitForSelector('.busiest');
  await checkBothSizes('top');
  await page.click('.busiest tbody a');
  await press('Make this actor fail');
  await see(/Restarted from its snapshot at record [1-9]/u);
  await checkBothSizes('entity');
  await follow('Restarts');
  await page.waitForSelector('.failures li:has(a[href*="team"]):has-text("Restarted from its snapshot")');
  await checkBothSizes('restarts');
  assert.deepEqual(browser.watched.complaints, []);
});

test('the routes refuse wrong targets, visitors and accounts that may only look', async () => {
  const password = 'a long enough password';
  const created = await post(
    '/v1/accounts',
    { account: 'vera', name: 'Vera', role: 'LEAGUE_ADMINISTRATOR' },
    demo.token
  );
  await post('/v1/accounts/vera/activation', { invitation: (await created.json()).invitation_code, password });
  const onlooker = await tokenOf('vera', password);
  const headers = { Authorization: `Bearer ${onlooker}` };
  assert.equal((await fetch(`${demo.base}/v1/cluster/top`, { headers })).status, 200);
  for (const [target, token, status] of [
    ['kill-node?node=2', null, 401],
    ['kill-node?node=2', onlooker, 403],
    ['fail-actor?address=team-manager/england', onlooker, 403],
    ['kill-node', demo.token, 422],
    ['kill-node?node=4294967298', demo.token, 422],
    ['kill-node?node=4', demo.token, 404],
    ['fail-actor', demo.token, 422],
    ['fail-actor?address=team/england/nobody', demo.token, 404]
  ])
    assert.equal((await post(`/v1/demo/${target}`, {}, token)).status, status, target);
});

test('the season goes on while a node is down', async () => {
  await follow('Overview');
  await press('Kill node 2');
  await see('Node 2 was killed');
  await page.waitForSelector('.node[aria-label="Node 2"] .tag:text-is("unreachable")');
  await checkBothSizes('killed');
  await follow('fixture-manager');
  await page.click('.busiest tbody a');
  const newest = async () => parseInt(await page.textContent('.records li:first-child summary'), 10);
  const first = await newest();
  await eventually(async () => (await newest()) > first, 'a new result');
  await see('Node 2 is back');
});

test('the page says when its own node is down, and recovers', async () => {
  await follow('Overview');
  await press('Kill node 1');
  await see('Node 1 serves this page, and is not responding');
  await checkBothSizes('own-node');
  await follow('Busiest');
  await see('Node 1 is back');
  await see('Updated every second.');
  await page.waitForSelector('.busiest tbody a');
});
