// The menus, the home page, a desktop's layout and Settings, in the demo league.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { laptop } from '../../support/browser/layout_faults.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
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
const phone = { width: 390, height: 844 };
const isOnFirstScreen = locator =>
  locator.evaluate(
    x => x.getBoundingClientRect().bottom + scrollY < innerHeight - document.querySelector('nav.bottom').offsetHeight
  );
const api = async (method, path, body) => {
  const headers = { Authorization: `Bearer ${site.people.admin.token}`, 'Content-Type': 'application/json' };
  const reply = await fetch(site.base + path, { method, headers, body: JSON.stringify(body) });
  assert.equal(reply.status, 200);
  return reply.json();
};
const entry = (page, name) => page.locator('nav.menu').getByRole('link', { name, exact: true });

test('the home page starts with the league’s name and colour, results, next matches and a table', async t => {
  await api('PATCH', `/v1/leagues/${site.league.pyramid}/site`, { colour: '#f2c200' });
  const page = await open(t, `/league/${site.league.pyramid}`);
  for (const part of ['[aria-label="Latest results"] .match', '[aria-label="Next matches"] .match', '.league-table'])
    assert.ok((await bottomOf(page.locator(part).first())) < laptop.height, part);
  assert.equal(await page.getByText('Millbrook Sunday League').locator('visible=true').count(), 1);
  assert.equal(await page.$eval('.league-banner', x => getComputedStyle(x).backgroundColor), 'rgb(242, 194, 0)');
  assert.equal(await page.locator('main details').count(), 0);
  await checkPage(page, 'home-desktop');
  await page.setViewportSize(sizes.phone);
  assert.ok((await bottomOf(page.locator('.match').nth(2))) < sizes.phone.height);
  await page.setViewportSize(phone);
  await eventually(() => isOnFirstScreen(page.locator('[aria-label="Next matches"] .match').first()), 'a next match');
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
  await page.getByLabel('Competition').first().selectOption('millbrook.2');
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

test('on a phone, This week starts with a score box and leads to what needs attention', async t => {
  const page = await open(t, at('weekend'), 'admin', phone);
  const button = page.getByRole('button', { name: /^\d+ items need attention$/u });
  await page.locator('.task', { hasText: 'without a referee' }).waitFor();
  const count = await page.locator('.task').count();
  assert.ok(count >= 3);
  await eventually(async () => (await button.innerText()).startsWith(count + ' '), 'the count');
  assert.ok(await isOnFirstScreen(page.locator('input.goals').nth(1)));
  await button.click();
  assert.ok((await bottomOf(page.locator('.task').first())) < phone.height);
  await page.setViewportSize(laptop);
  await button.waitFor({ state: 'hidden' });
  const lefts = await page
    .locator('.entry-details > .link')
    .evaluateAll(all => all.map(x => x.getBoundingClientRect().left));
  assert.ok(lefts.length > 1);
  assert.equal(new Set(lefts).size, 1, 'the referee links line up');
});

test('a secretary sees a match’s goals where a visitor does', async t => {
  const { fixtures } = await api('GET', `/v1/leagues/${site.league.division}/seasons/${site.league.season}/fixtures`);
  const address = at(`match/${fixtures.find(x => x.score?.home > 1).number}`);
  const pages = [await open(t, address), await open(t, address, 'admin')];
  await pages[1].locator('.match-admin').waitFor();
  const gap = async page =>
    (await page.locator('ol.goals').boundingBox()).y - (await bottomOf(page.locator('.match-page > .card').first()));
  for (const size of [laptop, phone]) {
    for (const page of pages) await page.setViewportSize(size);
    assert.equal(await gap(pages[1]), await gap(pages[0]));
  }
});

test('a table’s next matches leave out overdue ones, and a crest’s letters fit it', async t => {
  const path = `/v1/leagues/${site.league.division}/seasons/${site.league.season}/fixtures`;
  const list = await api('GET', path);
  const page = await open(t, '/search');
  // All of the nearest matches are overdue, so the page needs the whole list.
  const overdue = { ...list.fixtures.findLast(x => !x.score), date: '2020-01-05' };
  const fixtures = Array.from({ length: 24 }, (_, i) => ({ ...overdue, number: 1000 + i }));
  await page.route(/\/fixtures\?nearest=/u, route => route.fulfill({ json: { ...list, fixtures } }));
  await page.goto(site.base + at('table'));
  const next = page.locator('[aria-label="Next matches"] .match a');
  await next.nth(5).waitFor();
  const yesterday = new Date(Date.now() - 86400000).toISOString().slice(0, 10);
  const numbers = await next.evaluateAll(all => all.map(x => Number(x.href.split('/').at(-1))));
  assert.ok(numbers.every(number => list.fixtures.find(x => x.number === number).date >= yesterday));
  await next.first().click();
  await page.locator('.face-off .crest').first().waitFor();
  // The shield is 18 units wide.
  const widths = await page.locator('.crest-letters').evaluateAll(all => all.map(x => x.getBBox().width));
  assert.ok(widths.length > 2 && widths.every(x => x < 16), String(widths));
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('pages about the whole league offer no division', async t => {
  for (const name of ['money', 'entries', 'discipline', 'people', 'history']) {
    const page = await open(t, at(name), 'admin');
    await entry(page, 'Settings').waitFor();
    assert.equal(await page.locator('.picker option', { hasText: 'Division One' }).count(), 0, name);
    await browser.release(page);
  }
});

test('a division without fixtures says so by name, and leads its secretary on', async t => {
  const { revision, divisions } = await api('GET', '/v1/pyramids/millbrook/league');
  const added = [...divisions, { name: 'Division Three', tier: 4 }];
  const { league } = (await api('PATCH', '/v1/pyramids/millbrook', { revision, divisions: added })).divisions.at(-1);
  for (const [name, role, next] of [
    ['table', undefined, 'Go to the home page'],
    ['fixtures', 'admin', 'Create fixtures'],
    ['rules', 'admin', 'Create fixtures']
  ]) {
    const page = await open(t, at(name, league), role);
    await page.getByText(`Division Three has no fixtures for ${site.league.season}.`).waitFor();
    await page.locator('main').getByRole('link', { name: next }).waitFor();
  }
  await (await open(t, at('table', 'millbrook.9'))).getByText('This page does not exist', { exact: true }).waitFor();
});
