// The home page, the search, notices and legal texts in a real browser, on a phone.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, afterEach, before, test } from 'node:test';
import { password, Server } from '../../support/league/privacy_league.mjs';
import { teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { checkInBothColours, checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('home-pages');
const browser = new RealBrowser();
const whole = { whole: true };
let server;
let town;

/** Opens an address on a small phone, as a visitor or signed in. */
async function open(address, account, options = {}) {
  const page = await browser.open({ viewport: { width: 320, height: 640 }, ...options });
  page.expectsRefusals = Boolean(account);
  if (account)
    await page.addInitScript(
      x => sessionStorage.setItem('touchline.token', JSON.stringify(x)),
      { account, token: server.tokens[account] }
    );
  await page.goto(front.base + address);
  return page;
}

const button = (page, name) => page.getByRole('button', { name, exact: true });
const link = (page, name) => page.getByRole('link', { name, exact: true });

before(async () => {
  const [closedPort] = await freePorts(1, 0);
  const config = front.folder + '/front.conf';
  writeFileSync(
    config,
    `front {\npublic-reads = true\nlimits { requests-per-second = 100000 }\n}
mail {\nserver = "127.0.0.1"\nport = ${closedPort}\nfrom = "office@league.test"\naddress = "https://league.test"\n}\n`
  );
  await front.start('--config', config);
  server = new Server(front.base);
  const code = /first\/(\S+)/.exec(await front.firstLink())[1];
  await server.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
  await server.signIn('op');
  town = await new TownLeague(server, 'town').create();
  await town.createCup('ash bay elm fir', [1, 9]);
  await town.draw('ash:elm bay:fir');
  for (const number of [1, 2]) await town.send('POST', `${town.at(1)}/results`, { number, score: { home: number, away: 1 } });
  await addAccount(server, 'op', 'town/admin', 'LEAGUE_ADMINISTRATOR');
  await addAccount(server, 'op', 'town/coach', 'TEAM_OWNER', { teams: ['ash'], mail: 'coach@league.test' });
  for (let i = 1; i <= 4; ++i)
    await town.send('POST', `/v1/leagues/county.${i}/seasons/${year}/fixtures`, {
      league_name: `County Division ${i}`,
      teams: teamsOf([...'abcdefghij'].map(x => `${x}shford${i}`).join(' ')),
      start: '2099-09-06',
      end: '2100-05-01'
    });
  await browser.start();
});

afterEach(async () => {
  await browser.releaseAll();
  assert.deepEqual(browser.watched.complaints.splice(0), []);
});

after(async () => {
  await browser.stop();
  await front.stop();
});

test('the secretary posts a notice, emails one, edits, removes and restores', async () => {
  const page = await open('/league/town', 'town/admin');
  await link(page, 'Write a notice').click();
  await page.getByText('No notices yet').waitFor();
  await checkPage(page, 'notices-admin-empty');
  const write = async (title, text) => {
    await button(page, 'Write a notice').click();
    await page.fill('input[name=title]', title);
    await page.fill('textarea[name=text]', text);
  };
  await write('Gate code', 'It is 4711.');
  await page.uncheck('input[name=on_home_page]');
  await button(page, 'Post notice').click();
  await page.getByText('Choose to show the notice').waitFor();
  await page.check('input[name=email]');
  await checkPage(page, 'notices-admin-form', whole);
  await button(page, 'Post notice').click();
  await page.getByText('The notice is being emailed to all clubs.').waitFor();
  await eventually(
    async () => (await town.get('/v1/pyramids/town/mail')).letters.some(x => x.kind === 'NOTICES' && x.account === 'town/coach'),
    'the email is queued'
  );

  await write('Frost', 'Pitches are open.');
  await button(page, 'Post notice').click();
  await button(page, 'Edit Frost').click();
  const text = '<b>Closed</b>, see https://example.org/pitches?a=1. javascript:alert(1)\n\nAsk ann@example.org (www.example.org).';
  await page.fill('textarea[name=text]', text);
  await button(page, 'Save').click();
  await button(page, 'Remove Frost').click();
  await button(page, 'Undo').click();
  await button(page, 'Edit Frost').waitFor();
  await checkPage(page, 'notices-admin', whole);
});

test('visitors read public notices as text with safe links, and clubs read theirs too', async () => {
  const page = await open('/league/town');
  await link(page, 'All notices').click();
  await page.getByRole('heading', { name: 'Frost', level: 2 }).waitFor();
  assert.match(await page.innerText('.plain-text p'), /^<b>Closed<\/b>, see/);
  assert.deepEqual(await page.$$eval('.plain-text a', all => all.map(x => x.href)), [
    'https://example.org/pitches?a=1',
    'mailto:ann@example.org',
    'https://www.example.org/'
  ]);
  assert.doesNotMatch(await page.innerText('main'), /Gate code/);
  const club = await open('/#/notices/town', 'town/coach');
  await club.locator('article', { hasText: 'Gate code' }).getByText('Clubs only').waitFor();
  await checkPage(club, 'notices-club', whole);
});

test('the home page needs no read of a competition, and leads to a team in one tap', async () => {
  const page = await browser.open({ viewport: { width: 320, height: 640 } });
  const reads = [];
  page.on('request', x => reads.push(new URL(x.url()).pathname));
  await page.goto(front.base + '/league/town');
  await page.getByRole('heading', { name: 'Town League', level: 1 }).waitFor();
  assert.match(await page.innerText('section[aria-label="Cups"]'), /Town Cup\s+Semi-finals/);
  assert.equal(await page.locator('section[aria-label="Latest results"] .match').count(), 2);
  assert.deepEqual(reads.filter(x => x.includes('/seasons/')), []);
  await checkInBothColours(page, 'home-phone', whole);
  await page.evaluate(() => (document.documentElement.style.fontSize = '200%'));
  await checkPage(page, 'home-large-text', whole);
  await page.locator('.league-table').getByRole('link', { name: 'Glen' }).click();
  await page.waitForURL(`**/league/town.2/${year}/team/glen`);
});

test('a large league leads to a team in two taps, and a league without a season says so', async () => {
  const page = await open('/league/county', undefined, { viewport: sizes.desktop, locale: 'de-DE' });
  await link(page, 'Ganze Tabelle (10 Mannschaften)').nth(3).waitFor();
  await checkPage(page, 'home-large-league', whole);
  await page.locator('.team-finder select').selectOption({ label: 'Cshford3' });
  await page.waitForURL('**/team/cshford3');
  await new TownLeague(server, 'new').describe();
  const empty = await open('/league/new');
  await empty.getByText('No fixtures yet').waitFor();
  await checkPage(empty, 'home-empty');
});

test('the search lists leagues, finds teams while one types, and keeps the query in the address', async () => {
  const page = await open('/#/search');
  await link(page, 'Town League').waitFor();
  await checkPage(page, 'search-leagues');
  await page.fill('input[name=q]', 'zzz');
  await page.getByText('Nothing found').waitFor();
  await checkPage(page, 'search-empty');
  await page.fill('input[name=q]', 'a');
  await link(page, 'Ash Premier · Town League').waitFor();
  await checkPage(page, 'search-teams', whole);
  await link(page, 'Ash Premier · Town League').click();
  await page.waitForURL(/team\/(town\/)?ash$/);
  await page.goBack();
  assert.equal(await page.inputValue('input[name=q]'), 'a');

  for (let i = 10; i < 40; ++i)
    await town.send('POST', `/v1/leagues/d${i}/seasons/${year}/fixtures`, {
      league_name: `District ${i}`,
      teams: teamsOf('one two'),
      start: '2099-09-06',
      end: '2099-10-06'
    });
  await eventually(async () => (await server.ask(undefined, 'GET', '/v1/search?q=39')).text.includes('District 39'), 'found');
  await page.fill('input[name=q]', 'district');
  await button(page, 'Show more').click();
  await link(page, 'District 39').waitFor();
  assert.equal(await button(page, 'Show more').count(), 0);
});

test('the privacy notice is written on the site page and linked in the footer', async () => {
  const admin = await open(`/league/town.1/${year}/site`, 'town/admin');
  await admin.fill('textarea[name=privacy_notice]', 'We store names.\n\nWrite to ann@example.org.');
  await button(admin, 'Save texts').click();
  await admin.getByText('The texts were saved.').waitFor();
  await checkPage(admin, 'site-page', whole);
  const page = await open('/league/town');
  await link(page, 'Privacy notice').click();
  await link(page, 'ann@example.org').and(page.locator('.middle a')).waitFor();
  assert.equal(await link(page, 'Legal notice').count(), 0);
  await checkPage(page, 'privacy-notice');

  await town.send('PATCH', '/v1/leagues/town/rules', { disclosure: { audience: 'OWN_ACCOUNTS' } });
  await page.close();
  const outsider = await browser.open();
  outsider.expectsRefusals = true;
  await outsider.goto(front.base + '/league/town');
  await link(outsider, 'Privacy notice').click();
  await outsider.getByText('We store names.').waitFor();
});

test('the People page lists accounts beyond the first hundred', async () => {
  for (let i = 100; i < 210; ++i)
    await town.send('POST', '/v1/accounts', { account: `town/a${i}`, name: `Reader ${i}`, role: 'VIEWER' });
  await town.send('POST', '/v1/accounts', { account: 'town/zoe', name: 'Zoe Last', role: 'LEAGUE_ADMINISTRATOR' });
  await town.send('POST', '/v1/accounts', { account: 'zack', name: 'Zack Outside', role: 'VIEWER' });
  const page = await open(`/league/town.1/${year}/people`, 'op');
  await page.getByText('Zoe Last').waitFor();
  await page.getByText('Zack Outside').waitFor();
});
