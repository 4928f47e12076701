// The notice of coming erasures, and deleting accounts, on a phone. The league is one that release
// 0.2.0 stored, so its former players left long enough ago.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { accountPath, Server } from '../../support/league/privacy_league.mjs';
import { enter, Secretary, sees, tap } from '../../support/browser/secretary.mjs';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';

const secretary = new Secretary(new RealNode('retention'));
const { front } = secretary;
// The stored league is old, so the node would doubt its clock and hold the notices back.
front.settings = 'clock-trust-delay = 0s';
let server;

const admin = (...request) => server.must('u12/admin', ...request);
const retention = () => admin('GET', '/v1/pyramids/u12/retention');
const phone = (account, address) => secretary.phone(address, { holder: { account, token: server.tokens[account] } });
const pages = '/#/league/u12/2027-28';

before(async () => {
  const archive = fileURLToPath(new URL('../../data/stored/2c41290-office.tar.xz', import.meta.url));
  execFileSync('tar', ['-xJf', archive, '-C', front.folder, '--strip-components=1']);
  const upgrade = await front.run('', 'upgrade', 'finish');
  assert.equal(upgrade.status, 0, upgrade.errors);
  await Promise.all([front.start(), secretary.browser.start()]);
  server = new Server(front.base);
  await server.signIn('u12/admin');
  // Its only season was removed.
  const teams = ['ash', 'elm'].map(team => ({ team, name: team }));
  const season = { league_name: 'Under 12', teams, start: '2027-09-05', end: '2028-04-30' };
  await admin('POST', '/v1/leagues/u12/seasons/2027-28/fixtures', season);
});

after(() => secretary.stop());

test('the administrator is told who is due, and keeps one of them', async () => {
  await admin('PUT', '/v1/pyramids/u12/retention', { months: 1 });
  await eventually(async () => (await retention()).people.length > 0, 'the first check');
  const page = await phone('u12/admin', `${pages}/weekend`);
  await sees(page, 'due to be erased');
  await checkPage(page, 'retention-notice');
  await tap(page, 'View list');
  const [{ person }] = (await retention()).people;
  const { name } = (await admin('GET', `/v1/pyramids/u12/people/${person}`)).person;
  await tap(page, `Keep for a year: ${name}`);
  await sees(page, 'Kept until');
  await checkPage(page, 'retention', { whole: true });
  assert.equal(Number((await retention()).people[0].erase_ms), 0);
  await tap(page, `Stop keeping: ${name}`);
  await page.getByText('Kept until').waitFor({ state: 'detached' });

  await enter(page, { months: 'For ever' });
  await tap(page, 'Save');
  await sees(page, 'Nobody will be erased automatically.');
  assert.deepEqual((await retention()).people, []);
});

test('a holder deletes their own account', async () => {
  const account = 'u12/lee-tarn';
  await server.activate(account, await admin('POST', '/v1/accounts', { account, name: 'Lee Tarn', role: 'VIEWER' }));
  const own = await phone(account, '/#/account');
  await tap(own, 'Delete account');
  await sees(own, 'does not remove its holder’s name');
  await checkPage(own, 'delete-own-account', { whole: true });
  await tap(own, 'Delete permanently');
  // The Account page has a password field too, so that alone does not show that the request is over.
  await own.getByRole('button', { name: 'Delete permanently' }).waitFor({ state: 'detached' });
  await own.locator('input[name=password]').waitFor();
  assert.equal((await server.ask('u12/admin', 'GET', accountPath(account))).status, 404);
});

test("an administrator is shown the way to erasure before deleting somebody's account", async () => {
  await admin('POST', '/v1/accounts', { account: 'u12/kim', name: 'Kim Roe', role: 'LEAGUE_ADMINISTRATOR' });
  const page = await phone('u12/admin', `${pages}/people`);
  const row = page.locator('.person', { hasText: 'Kim Roe' });
  await tap(page, 'Manage Kim Roe', row);
  await tap(page, 'Delete account', row);
  await checkPage(page, 'delete-account');
  await tap(page, 'Erase the person instead', row);
  await page.waitForURL('**/people/everyone');
});
