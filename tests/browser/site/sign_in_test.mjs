// Signing in with an email address, on a server whose accounts release 0.2.0 stored.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { accountPath, password, Server } from '../../support/league/privacy_league.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const archive = fileURLToPath(new URL('../../data/stored/2c41290-office.tar.xz', import.meta.url));
const front = new RealFront('sign-in');
const browser = new RealBrowser();
const config = path.join(front.folder, 'front.conf');
/** @type {Server} */
let server;

/** `from` is the client's IP address, as the proxy in front of the server reports it. */
async function post(target, body, from = '192.0.2.1') {
  const reply = await fetch(front.base + target, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Forwarded-For': from },
    body: JSON.stringify(body)
  });
  const text = await reply.text();
  return { status: reply.status, text, body: text.startsWith('{') ? JSON.parse(text) : {} };
}

const signIn = (user, secret = password, from) => post('/v1/tokens', { user, password: secret }, from);
const accountOf = async (user, secret) => (await signIn(user, secret)).body.account;

async function invite(account, name, mail, secret = password) {
  const made = await server.must('op', 'POST', '/v1/accounts', { account, name, role: 'VIEWER', mail });
  const activation = { invitation: made.invitation_code, password: secret };
  if (secret) await server.must(undefined, 'POST', accountPath(account, '/activation'), activation);
}

before(
  async () => {
    execFileSync('tar', ['-xJf', archive, '-C', front.folder, '--strip-components=1']);
    // Nothing listens on this port, so emails stay in the queue.
    const [port] = await freePorts(1, 0);
    writeFileSync(
      config,
      `front {\npublic-reads = true\ntrusted-proxies = ["127.0.0.1"]\n}\n` +
        `mail {\nserver = "127.0.0.1"\nport = ${port}\nfrom = "office@league.test"\n` +
        `address = "https://league.test"\n}\n`
    );
    await front.start('--config', config);
    server = new Server(front.base);
    await server.signIn('op');
    await browser.start();
  },
  { timeout: 120000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

test('an account that an earlier release stored signs in with its address, also after a restart', async () => {
  const { mail } = await server.must('op', 'GET', accountPath('u12/oak'));
  assert.match(mail, /@/u);
  assert.equal(await accountOf(mail.toUpperCase()), 'u12/oak');
  await front.kill();
  await front.start('--config', config);
  assert.equal(await accountOf(mail), 'u12/oak');
});

test('letter case and stray spaces do not matter in an address or a user name', async () => {
  await invite('u12/jane', 'Jane Doe', 'Jane.Doe@example.org');
  for (const user of [' JANE.doe@EXAMPLE.org\t', 'Jane <jane.doe@example.org>', ' U12/Jane '])
    assert.equal(await accountOf(user), 'u12/jane', user);
  const { body } = await post(accountPath('U12/JANE', '/tokens'), { password });
  server.tokens.jane = body.token;
  assert.equal((await server.must('jane', 'GET', accountPath('u12/jane'))).name, 'Jane Doe');
});

test('an address stops working once it is changed, however that is done', async () => {
  await invite('u12/kim', 'Kim', 'kim@example.org');
  await server.must('op', 'PATCH', accountPath('u12/kim'), { mail: 'kim@example.net' });
  assert.equal(await accountOf('kim@example.net'), 'u12/kim');
  assert.equal((await signIn('kim@example.org')).status, 401);
  await server.must('op', 'PATCH', accountPath('u12/kim', '/mail'), { mail: 'kim@example.com' });
  assert.equal(await accountOf('kim@example.com'), 'u12/kim');
});

test('the password decides between the accounts of one address, or else the person chooses', async () => {
  await invite('u12/sam', 'Sam (U12)', 'sam@example.org');
  await invite('u14/sam', 'Sam (U14)', 'SAM@example.org', 'another long sentence');
  await invite('u16/sam', 'Sam (U16)', 'sam@example.org');
  await invite('pub/sam', 'Sam (invited)', 'sam@example.org', '');
  assert.equal(await accountOf('sam@example.org', 'another long sentence'), 'u14/sam');
  assert.deepEqual((await signIn('sam@example.org')).body, {
    choices: [
      { account: 'u12/sam', name: 'Sam (U12)' },
      { account: 'u16/sam', name: 'Sam (U16)' }
    ]
  });
  await server.must('op', 'PATCH', accountPath('u14/sam'), { suspended: true });
  const suspended = await signIn('sam@example.org', 'another long sentence');
  assert.deepEqual([suspended.status, suspended.body.phrase.code], [403, 'sign-in.suspended']);
});

test('wrong passwords get the same refusals and delay, whether or not the address has an account', async () => {
  const guess = async user => {
    // On a busy machine the first, short delay can pass between two guesses, so there are spare ones.
    const replies = await Promise.all(Array.from({ length: 14 }, () => signIn(user, 'a wrong guess', '192.0.2.7')));
    const refusals = replies.map(x => `${x.status} ${x.body.phrase.code}`).sort();
    assert.deepEqual([...new Set(refusals)], ['401 sign-in.wrong-email-or-password', '429 sign-in.too-many-attempts']);
    const checked = replies.filter(x => x.status === 401).length;
    assert.ok(checked >= 10);
    return checked;
  };
  const failures = await guess('jane.doe@example.org');
  await guess('nobody@example.org');
  const { locks } = await server.must('op', 'GET', accountPath('u12/jane'));
  assert.deepEqual(locks.map(x => [x.failures, x.from.includes('192.0.2.7')]), [[failures, false]]);
  assert.equal(await accountOf('jane.doe@example.org'), 'u12/jane');
});

test('a password reset goes to each account of an address, and the answer gives nothing away', async () => {
  const resets = async league => {
    const { text } = await server.ask('op', 'GET', `/v1/pyramids/${league}/mail`);
    return text.match(/"LOST_PASSWORDS"/gu)?.length ?? 0;
  };
  const counts = () => Promise.all(['u12', 'u16'].map(resets));
  const [u12, u16] = await counts();
  const unknown = await post('/v1/lost-password', { user: 'nobody@example.org' });
  assert.equal(unknown.status, 200);
  assert.deepEqual(await post('/v1/lost-password', { user: ' Sam@Example.org ' }), unknown);
  assert.deepEqual(await post('/v1/lost-password', { user: 'U12/Kim' }), unknown);
  await eventually(async () => String(await counts()) === String([u12 + 2, u16 + 1]), 'three emails are queued');
});

test('on a phone, a person signs in with their address and chooses an account', async () => {
  const page = await browser.open({ viewport: { ...sizes.phone, width: 320 } });
  const urls = [];
  page.on('request', x => urls.push(decodeURIComponent(x.url())));
  await page.goto(`${front.base}/#/account`);
  await page.getByText('Forgotten your password?').click();
  await page.locator('details input[name=account]').fill('Jane.Doe@example.org');
  await page.getByRole('button', { name: 'Send reset link' }).click();
  await page.getByText('a reset link is on its way').waitFor();
  await page.getByLabel('Email address or user name').first().fill(' Sam@Example.org ');
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.getByText('Choose an account').waitFor();
  await checkPage(page, 'sign-in-choice', { whole: true });
  await page.getByRole('button', { name: 'Sign in as Sam (U16)' }).click();
  await page.locator('a[data-account="u16/sam"]').waitFor();
  assert.deepEqual(urls.filter(x => x.includes('@')), []);
});

test('a mistyped address is explained, and no address reaches the log or the metrics', async () => {
  const mistyped = await signIn('jane@example');
  assert.deepEqual([mistyped.status, mistyped.body.field], [422, 'user']);
  assert.equal((await signIn('jane at example.org')).status, 422);
  for (const route of ['/tokens', '/lost-password']) {
    const inUrl = await post(accountPath('jane@example.org', route), { password });
    assert.match(inUrl.body.detail, /send it as the field `user`/u);
  }
  await signIn('u12/kim');
  await eventually(() => front.said.includes('sign-in for an invalid user name'), 'the attempt is logged');
  const metrics = await server.ask('op', 'GET', '/metrics');
  assert.match(metrics.text, /sign-in/u);
  assert.doesNotMatch(front.said + metrics.text, /example/iu);
});
