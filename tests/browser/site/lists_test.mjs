// The league list, the search and the accounts page by page, through the API and in a browser.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { startServer, teamsOf, year } from '../../support/league/town_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const visitor = undefined;
const browser = new RealBrowser();
const divisions = Array.from({ length: 11 }, (_, i) => `big.${i + 1}`);
/** More leagues than a page holds. */
const districts = Array.from({ length: 520 }, (_, i) => `c${100 + i}`);
const everybodys = ['ash', ...divisions, ...districts, 'cove', 'zed'];
let front;
let server;

const send = (...request) => server.must('op', ...request);
const setAudience = (league, audience) => send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience } });
const create = (key, league_name, teams = 'one two') =>
  send('POST', `/v1/leagues/${key}/seasons/${year}/fixtures`, {
    league_name,
    teams: teamsOf(teams),
    start: '2099-09-06',
    end: '2099-12-20'
  });

/** Every page of a list. */
async function pagesOf(who, path, query = {}) {
  const pages = [];
  do {
    const cursor = pages.length ? { after: pages.at(-1).next } : {};
    pages.push(await server.must(who, 'GET', `${path}?${new URLSearchParams({ ...query, ...cursor })}`));
  } while (pages.at(-1).next);
  return pages;
}

const keysIn = pages => pages.flatMap(x => x.leagues).map(x => x.league);
const listed = async (who, query) => keysIn(await pagesOf(who, '/v1/leagues', query));
const found = async (who, q) => (await pagesOf(who, '/v1/search', { q })).flatMap(x => x.results).map(x => x.name);
const accounts = async query => (await pagesOf('op', '/v1/accounts', query)).flatMap(x => x.accounts).map(x => x.account);

before(async () => {
  ({ front, server } = await startServer('lists'));
  for (const key of ['ash', 'cove', 'secret', 'zed']) await create(key, `${key} league`, `${key}-town ${key}-rovers`);
  await setAudience('secret', 'OWN_ACCOUNTS');
  for (const [i, key] of divisions.entries()) await create(key, `Division ${i + 1}`, `east-${i} west-${i}`);
  for (let i = 0; i < districts.length; i += 20)
    await Promise.all(districts.slice(i, i + 20).map(x => create(x, `District ${x}`, `north-${x} south`)));
  for (const key of ['secret', 'zed']) await addAccount(server, 'op', `${key}/admin`, 'LEAGUE_ADMINISTRATOR');
  await browser.start();
});

afterEach(() => browser.releaseAll());

after(async () => {
  await browser.stop();
  await front.stop();
});

test('a client that passes nothing gets 512 entries, and sees that there are more', async () => {
  const [first, last] = await pagesOf(visitor, '/v1/leagues');
  assert.deepEqual([first.leagues.length, first.truncated, last.next, last.truncated], [512, true, null, undefined]);
  assert.deepEqual(keysIn([first, last]), everybodys);
  assert.deepEqual(await listed(visitor, { pyramid: 'big', limit: 4 }), divisions);
  assert.deepEqual(await listed(visitor, { pyramid: 'nowhere' }), []);
});

test('wrong parameters are named', async () => {
  for (const query of ['limit=0', 'limit=513', 'limit=x', 'after=ash', 'after=%22/%22', 'pyramid=A%20B']) {
    const { status, text } = await server.ask(visitor, 'GET', '/v1/leagues?' + query);
    assert.deepEqual([status, JSON.parse(text).field], [422, query.split('=')[0]]);
  }
});

test('no page and no cursor gives a private league away, whoever asked before', async () => {
  for (const limit of [1, 2, 512]) {
    const query = { after: 'c618/c618', limit };
    assert.deepEqual(await listed('secret/admin', query), ['c619', 'cove', 'secret', 'zed']);
    for (const who of [visitor, 'zed/admin']) {
      const pages = await pagesOf(who, '/v1/leagues', query);
      assert.deepEqual(keysIn(pages), ['c619', 'cove', 'zed']);
      assert.doesNotMatch(JSON.stringify(pages), /secret/);
    }
  }
  assert.deepEqual(await listed(visitor, { pyramid: 'secret' }), []);
  assert.deepEqual(await listed(visitor, { after: 'secret/other' }), ['zed']);
  assert.deepEqual(await found(visitor, 'secret'), []);
  assert.ok((await found('secret/admin', 'secret')).includes('secret league'));
});

test('the next list after a change has it', async () => {
  await setAudience('cove', 'OWN_ACCOUNTS');
  assert.deepEqual(await listed(visitor), everybodys.filter(x => x !== 'cove'));
  assert.deepEqual(await found(visitor, 'cove'), []);
  await setAudience('cove', 'BY_FRONT');
  assert.deepEqual(await listed(visitor), everybodys);
  await create('aaa', 'First League');
  assert.equal((await listed(visitor))[0], 'aaa');
  await send('PATCH', `/v1/leagues/aaa/seasons/${year}`, { league_name: 'Renamed League' });
  assert.deepEqual([await found(visitor, 'first'), await found(visitor, 'renamed')], [[], ['Renamed League']]);
  await send('DELETE', `/v1/leagues/aaa/seasons/${year}`);
  assert.deepEqual([await listed(visitor), await found(visitor, 'renamed')], [everybodys, []]);
});

test('a search for a common word is paged in order, and a rare word narrows it', async () => {
  const names = districts.map(x => `North-${x}`);
  await eventually(async () => (await found(visitor, 'north')).length === names.length, 'the teams');
  assert.deepEqual(await found(visitor, 'nor'), names);
  assert.deepEqual(await found(visitor, 'district north'), names);
  assert.deepEqual(await found(visitor, 'south c519'), ['South']);
  assert.deepEqual(await found(visitor, 'rovers zed'), ['Zed-rovers']);
});

test('accounts are paged, and can be limited to a league or to none', async () => {
  await server.ask(visitor, 'POST', '/v1/accounts/nobody/tokens', { password: 'wrong horse' });
  await send('POST', '/v1/accounts', { account: 'zoe', name: 'Zoe', role: 'VIEWER' });
  // Each team has an account.
  const ofZed = ['zed/admin', 'zed/zed-rovers', 'zed/zed-town'];
  assert.deepEqual(await accounts({ after: 'secret/secret-town', limit: 1 }), [...ofZed, 'zoe']);
  assert.equal((await accounts({ limit: 1000 })).filter(x => /^c\d/.test(x)).length, 2 * districts.length);
  assert.deepEqual(await accounts({ limit: 1, global: true }), ['op', 'zoe']);
  assert.deepEqual(await accounts({ pyramid: 'zed' }), ofZed);
  assert.equal((await server.ask('zed/admin', 'GET', '/v1/accounts?global=true')).status, 403);
});

test('a deleted league leaves every list', async () => {
  await create('gone', 'Gone League');
  await send('POST', '/v1/accounts', { account: 'gone/sam', name: 'Sam', role: 'VIEWER' });
  const lists = ['/v1/leagues?after=cove/cove', '/v1/search?q=gone', '/v1/accounts?after=cove/x', '/sitemap.xml'];
  const showing = async () =>
    (await Promise.all(lists.map(x => server.ask('op', 'GET', x)))).filter(x => x.text.includes('gone')).length;
  assert.equal(await showing(), lists.length);
  await send('POST', '/v1/pyramids/gone/deletion', { confirm: 'gone', grace_days: 0 });
  await eventually(async () => (await showing()) === 0, 'the league has gone');
});

/** Opens an address on a phone, and notes the queries with which it reads the league list. */
async function open(address, account, prepare = async () => {}) {
  const page = await browser.open({ viewport: sizes.phone });
  await prepare(page);
  const queries = new Set();
  page.on('request', x => new URL(x.url()).pathname === '/v1/leagues' && queries.add(new URL(x.url()).search));
  if (account)
    await page.addInitScript(x => sessionStorage.setItem('touchline.token', JSON.stringify(x)), {
      account,
      token: server.tokens[account]
    });
  await page.goto(front.base + address);
  return { page, queries };
}

test('the page reads only the league that it shows, wherever that is in the list', async () => {
  const { page, queries } = await open('/league/zed');
  await page.waitForSelector('.league-table >> text=Zed-rovers');
  assert.deepEqual([...queries], ['?pyramid=zed']);
  const secretary = await open('/', 'zed/admin');
  await secretary.page.waitForURL(`**/league/zed/${year}/weekend`);
  await secretary.page.waitForSelector('.picker option[value="?"]', { state: 'attached' });
  // The picker looks at the start of the list, to offer the other leagues of a small server.
  assert.deepEqual([...secretary.queries].sort(), ['?limit=64', '?pyramid=zed']);
});

test('the page follows the pages of a league with many divisions', async () => {
  const shortenPages = x => x.route(/\/v1\/leagues\?pyramid=/u, y => y.continue({ url: y.request().url() + '&limit=4' }));
  const { page } = await open(`/league/big.11/${year}/table`, visitor, shortenPages);
  await page.waitForSelector('.picker option[value="big.1"]', { state: 'attached' });
  assert.equal(await page.locator('.picker optgroup option').count(), divisions.length);
  await page.selectOption('.picker select >> nth=0', 'big.10');
  await page.waitForSelector('.league-table >> text=East-9');
  await checkPage(page, 'many-divisions-phone');
});
