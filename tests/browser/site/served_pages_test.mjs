// What the server sends to search engines, link previews and browsers without JavaScript.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { startServer, sunday, teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const premier = `/league/town.1/${year}`;
const markup = '</script><b x="\'">&amp;';
const browser = new RealBrowser();
let front;
let server;
let town;
let plain;

before(async () => {
  ({ front, server } = await startServer('served'));
  town = await new TownLeague(server, 'town').create();
  const ground = { name: 'Ash Park', address: '1 Mill Lane', teams: ['ash'] };
  await town.send('POST', '/v1/pyramids/town/grounds', ground);
  const goals = [{ team: 'ash', player: 'Anna Berg' }];
  await town.send('POST', `${town.at(1)}/results`, { number: 1, score: { home: 2, away: 1 }, goals });
  await town.send('POST', `${town.at(1)}/results`, { number: 2, score: { award: 'TO_AWAY' } });
  await town.send('PATCH', `${town.at(1)}/fixtures/4`, { postponed: true });
  await town.createCup('ash elm', [8]);
  await town.draw('ash:elm');
  await town.result(1, 0, 3);
  await eventually(async () => (await town.get(`${town.at(1)}/table`)).results === 2, 'the table');
  await browser.start();
  plain = await browser.open({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } });
});

after(async () => {
  await browser.stop();
  await front.stop();
});

const get = (path, headers = {}, base = front.base) =>
  fetch(base + path, { headers: { accept: 'text/html', ...headers } });
const textOf = async (...request) => (await get(...request)).text();
const lines = async selector =>
  (await plain.locator(selector).allTextContents()).map(x => x.replace(/\s+/gu, ' ').trim());
const attribute = async (selector, name) =>
  (await plain.locator(selector).count()) ? plain.locator(selector).getAttribute(name) : null;

async function headOf(path) {
  await plain.goto(front.base + path);
  const data = await plain.locator('script[type="application/ld+json"]').allTextContents();
  return {
    title: await attribute('meta[property="og:title"]', 'content'),
    description: await attribute('meta[property="og:description"]', 'content'),
    canonical: (await attribute('link[rel=canonical]', 'href'))?.replace(front.base, ''),
    robots: await attribute('meta[name=robots]', 'content'),
    event: data.map(x => JSON.parse(x))[0]
  };
}

test('without JavaScript, links lead from the start to the table, a team and a match', async () => {
  await eventually(async () => (await textOf('/')).includes('Town League'), 'the league is listed');
  await plain.goto(front.base + '/');
  assert.deepEqual(await lines('h1'), ['Town League']);
  await plain.getByRole('link', { name: 'Premier', exact: true }).click();
  assert.deepEqual(await lines('tbody tr:first-child > *'), '1 Ash 1 1 0 0 2 1 +1 3'.split(' '));
  await plain.getByRole('link', { name: 'Ash', exact: true }).click();
  assert.equal((await lines('.match'))[0], 'Ash 2–1 Bay Sunday 6 September 2099 · Ash Park');
  await plain.locator('.match a').nth(1).click();
  assert.deepEqual((await lines('main .card p')).slice(0, 2), [
    'Sunday 13 September 2099, 10:30',
    'Ash Park · 1 Mill Lane'
  ]);
  await plain.getByRole('link', { name: 'Fixtures and results' }).click();
  assert.deepEqual(await lines('.match'), ['Ash 2–1 Bay Ash Park', 'Cove A/W Dale away walkover']);
  await plain.getByRole('link', { name: 'All matches' }).click();
  assert.equal((await lines('.match')).length, 12);
  await plain.goto(`${front.base}/league/town.101`);
  assert.deepEqual(await lines('main strong'), ['Winners: Elm']);
});

test("the server's table has the same cells as the page's", async () => {
  await town.send('POST', `${town.at(1)}/adjustments`, { team: 'bay', points: -2, reason: 'Late fee' });
  const cells = 'th.n, td.n, td.place';
  const page = await browser.open();
  await eventually(async () => (await textOf(`${premier}/table`)).includes('Late fee'), 'the note');
  for (const language of ['en', 'de']) {
    const address = `${front.base}${premier}/table?language=${language}`;
    await Promise.all([plain.goto(address), page.goto(address)]);
    const drawn = await page.locator(cells.replace('td.place', '.place-number')).allTextContents();
    assert.deepEqual(await lines(cells), drawn);
  }
  await page.context().close();
});

test('link previews tell results from walkovers and postponements', async () => {
  const titles = [];
  for (const number of [1, 2, 3, 4]) titles.push((await headOf(`${premier}/match/${number}`)).title);
  assert.deepEqual(titles, [
    'Ash 2–1 Bay',
    'Cove v Dale: away walkover',
    'Ash v Cove',
    'Dale v Bay: postponed, with no new date yet'
  ]);
  assert.equal(
    (await headOf(`${premier}/fixtures/Round%201`)).description,
    'Ash 2–1 Bay · Cove v Dale: away walkover'
  );
  assert.match((await headOf(`${premier}/table`)).description, /^1\. Ash 3 · 2\. Dale 3/u);
  assert.match((await headOf('/league/town.101')).description, /^Winners: Elm · Ash 0–3 Elm/u);
  const german = await textOf(`${premier}/match/1`, { 'accept-language': 'fr, de-AT;q=0.8, en;q=0.5' });
  assert.match(german, /<html lang="de">.*<title>Ash 2:1 Bay</su);
});

test('a walkover is never shown as 0–0, unlike a match that was awarded with goals', async () => {
  const second = `/league/town.2/${year}`;
  const scores = [{ award: 'TO_HOME' }, { award: 'TO_NOBODY' }, { award: 'TO_AWAY', away: 3 }];
  for (const [i, score] of scores.entries()) await town.send('POST', `${town.at(2)}/results`, { number: i + 1, score });
  assert.equal((await headOf(`${second}/match/2`)).title, 'Glen v Holt: a defeat for both teams');
  const page = await browser.open({ viewport: sizes.phone });
  for (const [path, selector, expected] of [
    ['match/1', '.big-score', ['H/W']],
    ['match/3', '.big-score', ['0–3']],
    ['table', '.played .score', ['0–3', 'L/L', 'H/W']],
    ['fixtures?all=1', '.played .score', ['H/W', 'L/L', '0–3']],
    ['team/fir', '.own-score strong', ['H/W']]
  ]) {
    await page.goto(`${front.base}${second}/${path}`);
    await page.locator(selector).first().waitFor();
    assert.deepEqual(await page.locator(selector).allTextContents(), expected, path);
    assert.equal(await page.getByRole('img', { name: 'Home walkover' }).count() > 0, expected.includes('H/W'), path);
  }
  await page.context().close();
});

test('a fixture list can be limited to its nearest matches', async () => {
  const numbers = async query => (await town.get(`${town.at(2)}/fixtures${query}`)).fixtures.map(x => x.number);
  assert.deepEqual(await numbers('?nearest=2'), [2, 3, 4, 5]);
  assert.equal((await numbers('')).length, 12);
});

test('a match has structured data, with its kick-off as an instant', async () => {
  await town.send('PATCH', `${town.at(1)}/fixtures/3`, { date: '2030-07-07', time: '10:30' });
  assert.deepEqual((await headOf(`${premier}/match/3`)).event, {
    '@context': 'https://schema.org',
    '@type': 'SportsEvent',
    name: 'Ash v Cove',
    sport: 'Football',
    startDate: '2030-07-07T09:30:00Z',
    eventStatus: 'https://schema.org/EventScheduled',
    homeTeam: { '@type': 'SportsTeam', name: 'Ash' },
    awayTeam: { '@type': 'SportsTeam', name: 'Cove' },
    location: { '@type': 'Place', name: 'Ash Park', address: { '@type': 'PostalAddress', name: '1 Mill Lane' } },
    organizer: { '@type': 'SportsOrganization', name: 'Town League' }
  });
  assert.equal((await headOf(`${premier}/match/4`)).event, undefined, 'an event needs a location');
  const ground = await town.send('POST', '/v1/pyramids/town/grounds', { name: 'Dale Park', teams: ['dale'] });
  assert.equal((await headOf(`${premier}/match/4`)).event, undefined, 'a location needs an address');
  await town.send('PATCH', `/v1/pyramids/town/grounds/${ground.ground_id}`, { ground: { address: '2 Mill Lane' }, mask: ['address'] });
  const event = await eventually(async () => (await headOf(`${premier}/match/4`)).event, 'the event');
  assert.deepEqual([event.eventStatus, event.startDate], ['https://schema.org/EventPostponed', sunday(1)]);
});

test('the served HTML links the manifest of its league', async () => {
  const manifestOf = path => headOf(path).then(() => attribute('link[rel=manifest]', 'href'));
  const others = ['table', 'match/1', 'scorers', 'settings'].map(x => `${premier}/${x}`);
  for (const path of ['/', '/league/town', '/league/town.101', '/team/town/ash', '/notices/town', ...others])
    assert.equal(await manifestOf(path), '/manifest/town', path);
  for (const path of ['/search', '/league/nowhere']) assert.equal(await manifestOf(path), '/page/offline/app.webmanifest');
});

test('each page has one canonical address, and pages that name players are not indexed', async () => {
  const canonical = {
    '/': '/league/town',
    '/league/town/': '/league/town',
    '/league/town.1?utm_source=x': `${premier}/table`,
    [premier]: `${premier}/table`,
    [`${premier}/fixtures?team=ash`]: `${premier}/fixtures`,
    '/team/town/elm': `/league/town.2/${year}/team/elm`
  };
  for (const [path, expected] of Object.entries(canonical)) {
    const head = await headOf(path);
    assert.deepEqual([head.canonical, head.robots], [expected, null], path);
  }
  for (const path of ['player/ash/Anna%20Berg', 'scorers', 'team/ash/squad', 'weekend']) {
    const head = await headOf(`${premier}/${path}`);
    assert.deepEqual([head.canonical, head.robots], [undefined, 'noindex'], path);
  }
  for (const path of ['player/ash/Anna%20Berg', 'match/1', 'team/ash'])
    assert.doesNotMatch(await textOf(`${premier}/${path}`), /Anna/u);
});

test('addresses that lead nowhere are 404, and every page of the app is not', async () => {
  for (const path of [
    ...['/league/nope', '/league/town.7', '/league/town.1/1999-00', '/league/%FF/x', '/tabel'],
    ...['/team/town/nope', '/privacy/town', '/notices/nope', '/sitemap.xml?league=nope'],
    ...['match/77', 'team/nope', 'tabel', 'groups'].map(x => `${premier}/${x}`)
  ])
    assert.equal((await get(path)).status, 404, path);
  assert.match(await textOf('/tabel'), /<title>Page not found/u);
  assert.match((await get('/v1/nope')).headers.get('content-type'), /json/u);
  const source = readFileSync(new URL('../../../web/app/pages.js', import.meta.url), 'utf8');
  const lists = source.matchAll(/const (?:admin|officials|shared)Pages = \[(.*?)\];/gsu);
  const names = [...lists].flatMap(x => [...x[1].matchAll(/'([\w-]+)'/gu)].map(y => y[1]));
  assert.ok(names.includes('weekend') && names.includes('referee'));
  for (const name of [...names, 'fixtures', 'positions', 'forecast'])
    assert.equal((await get(`${premier}/${name}/${name === 'match' ? 1 : 'ash'}`)).status, 200, name);
});

test('robots.txt leads to sitemaps, whose addresses are all canonical', async () => {
  const robots = await textOf('/robots.txt');
  assert.match(robots, /^Allow: \/v1\/\*\.ics$/mu);
  const addressesIn = async url =>
    [...(await (await fetch(url)).text()).matchAll(/<loc>(.*?)<\/loc>/gu)].map(x => x[1]);
  const pages = await eventually(async () => {
    const [league] = await addressesIn(/^Sitemap: (.*)$/mu.exec(robots)[1]);
    const all = await addressesIn(league);
    return all.length === 1 + 3 * 2 + 8 && all;
  }, 'the home page, two pages for each competition, and the teams');
  for (const path of pages.map(x => x.replace(front.base, '')))
    assert.equal((await headOf(path)).canonical, path);
});

test("users' text stays text, under the strict content policy", async () => {
  const odd = new TownLeague(server, 'odd');
  await odd.send('PATCH', '/v1/pyramids/odd', {
    settings: { name: markup },
    divisions: [{ name: markup, tier: 1 }]
  });
  const fixture = { number: 1, round: markup, date: sunday(0), home: 'a', away: 'b', ground: markup };
  await odd.send('POST', `${odd.at(1)}/fixtures`, {
    league_name: markup,
    teams: [{ team: 'a', name: markup }, ...teamsOf('b')],
    fixtures: [fixture]
  });
  await odd.send('POST', '/v1/pyramids/odd/grounds', { name: markup, address: markup, teams: ['a'] });
  await odd.send('POST', '/v1/pyramids/odd/notices', { title: markup, text: markup, on_home_page: true });
  await odd.send('PATCH', '/v1/pyramids/odd/legal', { privacy_notice: markup });
  const season = ['table', 'fixtures', 'team/a', 'match/1'].map(x => `/league/odd.1/${year}/${x}`);
  for (const path of ['/', '/league/odd', '/notices/odd', '/privacy/odd', ...season]) {
    const { headers } = await eventually(async () => {
      const reply = await get(path);
      return (await reply.text()).includes('&lt;/script&gt;') && reply;
    }, path);
    assert.match(headers.get('content-security-policy'), /^default-src 'none'; script-src 'self'; style-src 'self';/u);
    await plain.goto(front.base + path);
    assert.equal(await plain.locator('b, [x], [style]').count(), 0, path);
    assert.ok((await plain.locator('main').textContent()).includes(markup), path);
  }
  assert.equal((await headOf(season.at(-1))).event.homeTeam.name, markup);
});

test("a crawler that may not use the API keeps the server's HTML, which is accessible", async () => {
  const page = await browser.open({ viewport: { width: 320, height: 640 } });
  page.expectsRefusals = true;
  await page.route('**/v1/**', route => route.abort());
  for (const path of ['/league/town', ...['table', 'fixtures', 'match/3'].map(x => `${premier}/${x}`)]) {
    const failed = page.waitForEvent('requestfailed');
    await page.gotoServed(front.base + path);
    await failed;
    await checkPage(page, `served${path.replaceAll('/', '-')}`);
    assert.equal(await page.locator('.served h1').count(), 1, path);
  }
  await page.context().close();
});

test("a visitor's first view, with all of its data, is under 50 kB in English and in German", async t => {
  const large = new RealFront('first-view');
  try {
    await large.run('', 'season', 'replay', `${process.env.TOUCHLINE_SOURCE_DIR}/data/2022-23/en.1.json`);
    await large.start('--public-reads');
    const table = '/league/english-premier-league/2022-23/table';
    const views = [table, '/'].flatMap(path => [
      [path, 'en-GB', 'Latest results'],
      [path, 'de-DE', 'Letzte Ergebnisse']
    ]);
    for (const [path, locale, heading] of views) {
      const page = await browser.open({ viewport: sizes.phone, locale });
      await page.goto(large.base + path);
      await page.getByRole('region', { name: heading }).locator('.match').first().waitFor();
      if (path !== '/') await page.locator('.mark.W').first().waitFor({ state: 'attached' });
      const sent = await page.evaluate(() =>
        performance.getEntries().flatMap(x => (x.encodedBodySize ? [[x.name, x.encodedBodySize]] : []))
      );
      const bytes = sent.reduce((sum, x) => sum + x[1], 0);
      t.diagnostic(`${path} in ${locale}: ${bytes} bytes`);
      assert.ok(bytes > 10000 && bytes < 50000, `${path}: ${bytes} bytes\n${sent.join('\n')}`);
      // The texts of the other pages follow when one of them is opened.
      await page.locator('.match a').first().click();
      await page.getByRole('region', { name: locale === 'de-DE' ? 'Weitere Begegnungen in dieser Saison' : 'Other meetings this season' }).waitFor();
      await page.context().close();
    }
  } finally {
    await large.stop();
  }
});

test('a private league is not named in any page or sitemap', async () => {
  const rules = { disclosure: { audience: 'OWN_ACCOUNTS' } };
  await town.send('PATCH', '/v1/leagues/town.1/rules', rules);
  for (const path of [
    ...['/', '/search', '/search?q=ash', '/league/town', '/team/town/ash', '/notices/town'],
    ...['/sitemap.xml', '/sitemap.xml?league=town', '/league/town.101'],
    ...['table', 'fixtures', 'match/1', 'scorers'].map(x => `${premier}/${x}`)
  ])
    assert.doesNotMatch(await textOf(path), /Town|Premier|Ash|=town/u, path);
  assert.equal((await get(`${premier}/table`)).status, 200);
  assert.equal((await headOf(`${premier}/table`)).robots, 'noindex');
});

test('without public reads, a private league cannot be told from an unknown one', async () => {
  await front.kill();
  await front.start();
  const [known, unknown] = await Promise.all([get('/league/town'), get('/league/nope')]);
  assert.deepEqual([known.status, await known.text()], [404, await unknown.text()]);
  assert.equal((await get(`${premier}/club/ash`)).status, 200);
});
