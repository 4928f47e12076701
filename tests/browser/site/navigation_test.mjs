// The menus, the home page, a desktop's layout and Settings, in the demo league.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { laptop } from '../../support/browser/layout_faults.mjs';
import { sampleSites } from './sample_sites.mjs';

const browser = new RealBrowser();
let site;
let stop;

before(async () => {
  await browser.start();
  site = await sampleSites.full(x => (stop = x));
});
after(async () => {
  await browser.stop();
  await stop();
});

const at = (name, key = site.league.division) => `/league/${key}/${site.league.season}/${name}`;

async function open(t, address, role, viewport = laptop) {
  const page = await browser.open({ viewport });
  t.after(() => browser.release(page));
  if (role)
    await page.addInitScript(x => sessionStorage.setItem('touchline.token', JSON.stringify(x)), site.people[role]);
  await page.goto(site.base + address);
  return page;
}

const bottomOf = locator => locator.evaluate(x => x.getBoundingClientRect().bottom);
const entry = (page, name) => page.locator('nav.menu').getByRole('link', { name, exact: true });

test('the home page starts with the league’s name and colour, results, next matches and a table', async t => {
  const changed = await fetch(`${site.base}/v1/leagues/${site.league.pyramid}/site`, {
    method: 'PATCH',
    headers: { Authorization: `Bearer ${site.people.admin.token}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ colour: '#f2c200' })
  });
  assert.equal(changed.status, 200);
  const page = await open(t, `/league/${site.league.pyramid}`);
  for (const part of ['[aria-label="Latest results"] .match', '[aria-label="Next matches"] .match', '.league-table'])
    assert.ok((await bottomOf(page.locator(part).first())) < laptop.height, part);
  await page.locator('.logo', { hasText: 'Millbrook Sunday League' }).waitFor();
  assert.equal(await page.$eval('.league-banner', x => getComputedStyle(x).backgroundColor), 'rgb(242, 194, 0)');
  assert.equal(await page.locator('main details').count(), 0);
  await checkPage(page, 'home-desktop');
  await page.setViewportSize(sizes.phone);
  assert.ok((await bottomOf(page.locator('.match').nth(2))) < sizes.phone.height);
  const finder = page.getByLabel('Find your team');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await finder.press(key);
  await page.waitForURL('**/team/ashby-town');
});

test('a matchday of three divisions fits on a laptop’s screen', async t => {
  const list = await (await fetch(`${site.base}/v1/leagues/millbrook.3/seasons/${site.league.season}/fixtures`)).json();
  const { date } = list.fixtures[0];
  const page = await open(t, at(`fixtures?day=${date}`), 'admin');
  assert.ok((await bottomOf(page.locator('.days .match').nth(12))) < laptop.height);
  assert.deepEqual(await page.locator('.days h2').allInnerTexts(), [
    'Premier Division',
    'Division One',
    'Division Two'
  ]);
  await page.goto(site.base + at('schedule?show=all'));
  assert.ok((await bottomOf(page.locator('.fixture').nth(11))) < laptop.height);
  await page.goto(site.base + at('weekend?match=1'));
  await page.locator('.entry').nth(12).waitFor();
  assert.ok((await page.locator('.entries').first().boundingBox()).height < laptop.height - 180);
});

test('a day that is not a date shows the next matchday', async t => {
  const firstMatch = async day => (await open(t, at(`fixtures?day=${day}`))).getAttribute('.days .match a', 'href');
  assert.equal(await firstMatch('nonsense'), await firstMatch(''));
});

test('a secretary’s menu is grouped, and Table leads to a division from a cup', async t => {
  const page = await open(t, at('table', 'millbrook.2'), 'admin');
  await entry(page, 'Settings').waitFor();
  assert.deepEqual(await page.locator('nav.menu p').allInnerTexts(), [
    'Season',
    'Membership',
    'Website',
    'Administration'
  ]);
  assert.ok((await bottomOf(entry(page, 'History'))) < laptop.height);
  await page.selectOption('.picker select >> nth=0', site.league.cup);
  await page.locator('nav.menu [aria-current]', { hasText: 'Cups' }).waitFor();
  await entry(page, 'This week').click();
  await entry(page, 'Table').click();
  await page.waitForURL('**' + at('table', 'millbrook.2'));
});

test('a visitor has a cup’s menu only within the cup', async t => {
  const page = await open(t, at('table'));
  await entry(page, 'Millbrook Trophy').click();
  await entry(page, 'Bracket').waitFor();
  await entry(page, 'Home').click();
  await entry(page, 'Table').click();
  await page.waitForURL('**' + at('table'));
});

test('Settings are found by other words, and a removal is red and names its division', async t => {
  const page = await open(t, at('settings'), 'admin', sizes.phone);
  await page.getByLabel('Competition').selectOption('millbrook.2');
  const find = async (query, count) => {
    await page.getByRole('searchbox').fill(query);
    await page
      .getByRole('status')
      .getByText(new RegExp(`^${count} setting`, 'u'))
      .waitFor();
    return page.locator('main a.row strong').allInnerTexts();
  };
  assert.deepEqual(await find(' LOGO ', 1), ['Public pages']);
  assert.deepEqual(await find('zzz', 0), []);
  await page.getByText('No setting was found').waitFor();
  assert.deepEqual(await find('season remove', 1), ['Remove a season']);
  await page.locator('a.row.danger', { hasText: 'Division One' }).click();
  const button = page.getByRole('button', { name: `Remove ${site.league.season} from Division One` });
  assert.equal(await button.evaluate(x => getComputedStyle(x).backgroundColor), 'rgb(179, 38, 30)');
});

test('a table of matches without rounds explains its arrows', async t => {
  const page = await open(t, '/search');
  await page.route('**/positions', async route => {
    const json = await (await route.fetch()).json();
    await route.fulfill({ json: { ...json, rounds: json.rounds.map(x => ({ ...x, name: '' })) } });
  });
  await page.goto(site.base + at('table'));
  assert.equal(await page.innerText('.legend-note'), 'Arrows show the latest movement.');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
