// What an administrator sees of email while the mail server cannot be reached.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('mail');
const browser = new RealBrowser();
let page;

/** Sends a command as the administrator, and returns the answer. */
async function ask(method, route, body) {
  const { token } = JSON.parse(await page.evaluate(() => sessionStorage.getItem('touchline.token')));
  const reply = await fetch(front.base + route, {
    method,
    headers: {
      Authorization: `Bearer ${token}`,
      'Content-Type': 'application/json',
      'Idempotency-Key': crypto.randomUUID()
    },
    body: body && JSON.stringify(body)
  });
  assert.ok(reply.ok, await reply.clone().text());
  return reply.json();
}

before(
  async () => {
    const [closed] = await freePorts(1, 0);
    const config = path.join(front.folder, 'mail.conf');
    writeFileSync(
      config,
      `mail {
  server = "127.0.0.1"
  port = ${closed}
  from = "office@league.test"
  address = "https://league.test"
}
`
    );
    await front.start('--config', config);
    await browser.start();
    page = await browser.open({ viewport: sizes.phone });
    page.expectsRefusals = true;
    await page.goto(await front.firstLink());
    await page.fill('input[name=name]', 'Erika Muster');
    await page.fill('input[name=account]', 'erika-muster');
    await page.fill('input[name=password]', 'a whole sentence');
    await page.click('button[type=submit]');
    await page.waitForSelector('a[data-account="erika-muster"]');
  },
  { timeout: 180000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

test('the accounts page says that email is paused, and why', async () => {
  await ask('POST', '/v1/leagues/sunday/seasons/2026-27/fixtures', {
    league_name: 'Sunday League',
    teams: ['ash', 'elm'].map(team => ({ team, name: team })),
    start: '2026-09-06',
    end: '2027-05-30'
  });
  await ask('POST', '/v1/accounts', {
    account: 'sunday/vera',
    name: 'Vera',
    role: 'VIEWER',
    mail: 'vera@league.test'
  });
  const isPaused = async () => (await ask('GET', '/v1/pyramids/sunday/mail')).pause;
  await eventually(isPaused, 'the queue is paused', 90000);
  await page.goto(`${front.base}/#/league/sunday/2026-27/accounts`);
  const card = await page.innerText('section:has(h2:text("Email is paused"))');
  assert.match(card, /1 email will be sent automatically/);
  assert.match(card, /could not be sent to the mail server 127\.0\.0\.1/);
  await checkPage(page, 'mail-paused-phone', { whole: true });
});

test('correcting a name on the People page keeps the email address', async () => {
  await page.goto(`${front.base}/league/sunday/2026-27/accounts/referees`);
  await page.getByRole('button', { name: /Manage.*Vera/ }).click();
  await page.locator('.person input[name=name]').fill('Vera Vale');
  await page.locator('.person button[type=submit]').click();
  await page.locator('.person strong', { hasText: 'Vera Vale' }).waitFor();
  assert.equal((await ask('GET', '/v1/accounts/sunday%2Fvera')).mail, 'vera@league.test');
});

test('the account page offers no way to turn off invitations and password resets', async () => {
  await page.goto(`${front.base}/#/account`);
  const form = page.locator('form:has(input[name=mail])');
  await form.locator('input[name=WEEKLY_SHEET]').uncheck();
  assert.equal(await form.locator('input[name=INVITATIONS], input[name=LOST_PASSWORDS]').count(), 0);
  await form.locator('button[type=submit]').click();
  await form.locator('[role=status]').waitFor();
  assert.deepEqual((await ask('GET', '/v1/accounts/erika-muster')).without_mail, ['WEEKLY_SHEET']);
  await checkPage(page, 'mail-account-phone', { whole: true });
});

test('Remind clubs says who was reminded, and a double tap sends one reminder', async () => {
  const yesterday = new Date(Date.now() - 86400000).toISOString().slice(0, 10);
  await ask('POST', '/v1/leagues/pub/seasons/2026-27/fixtures', {
    league_name: 'Pub League',
    teams: [
      { team: 'lion', name: 'Red Lion' },
      { team: 'swan', name: 'Old Swan' }
    ],
    fixtures: [{ number: 1, home: 'lion', away: 'swan', date: yesterday }]
  });
  await ask('POST', '/v1/accounts', {
    account: 'pub/leo',
    name: 'Leo',
    role: 'TEAM_OWNER',
    teams: ['lion'],
    mail: 'leo@league.test'
  });
  const queue = () => ask('GET', '/v1/pyramids/pub/mail');
  await eventually(async () => (await queue()).subscribers === 1, 'the club gets email');
  await page.goto(`${front.base}/league/pub/2026-27/weekend?match=1`);
  await page.getByRole('button', { name: 'Remind clubs: Red Lion v Old Swan' }).dblclick();
  await page.getByText('There is no email address for Old Swan.').waitFor();
  await checkPage(page, 'mail-reminded-phone', { whole: true });
  await page.getByRole('button', { name: /Remind clubs/ }).click();
  await page.getByText('Red Lion were already reminded in the last hour.').waitFor();
  const reminders = (await queue()).letters.filter(x => x.kind === 'MISSING_RESULTS');
  assert.deepEqual(reminders.map(x => x.account), ['pub/leo']);
});

test('the sign-in page takes a request for a password reset', async () => {
  const visitor = await browser.open({ viewport: sizes.phone });
  visitor.expectsRefusals = true;
  await visitor.goto(`${front.base}/#/account`);
  const reset = visitor.locator('details', { hasText: 'Forgotten your password?' });
  await reset.locator('summary').click();
  await reset.locator('input[name=account]').fill('sunday/vera');
  await reset.getByRole('button', { name: 'Send reset link' }).click();
  assert.match(await reset.locator('[role=status]').innerText(), /a reset link is on its way/);
  await visitor.evaluate(() => (location.hash = '#/invitation/sunday/vera:2:code'));
  await visitor.getByRole('heading', { name: 'Choose a new password' }).waitFor();
});
