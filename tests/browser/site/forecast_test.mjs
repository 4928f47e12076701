// The forecast, as somebody reads it who likes football: chances, what if, and how good it was.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront();
const browser = new RealBrowser();
const source = process.env.TOUCHLINE_SOURCE_DIR;

/** The season as it stood after its 28th round. */
function seasonInMarch() {
  const season = JSON.parse(readFileSync(path.join(source, 'data/2022-23/en.1.json'), 'utf8'));
  const known = x => Number(/\d+/.exec(x.round)[0]) <= 28;
  return {
    ...season,
    matches: season.matches.map(x => (known(x) ? x : { ...x, score: undefined }))
  };
}

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = (await front.firstLink()).split('/').at(-1);
    const post = (where, body, token) =>
      fetch(front.base + where, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json', ...(token && { Authorization: token }) },
        body: JSON.stringify(body)
      });
    const who = { code, account: 'erika', name: 'Erika', password: 'a whole sentence' };
    const { token } = await (await post('/v1/first-account', who)).json();
    const file = '/v1/imports?file=2022-23/en.1.json&into=en.1';
    const brought = await post(file, seasonInMarch(), `Bearer ${token}`);
    assert.equal(brought.status, 200, await brought.text());
  },
  { timeout: 120000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

const chanceOf = (page, team) =>
  page.locator('.chances tr', { hasText: team }).locator('td').first().innerText();

test('the chances of a season in March, and what if', async () => {
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(front.base + '/#/league/en.1/2022-23/forecast');
  await page.waitForSelector('.chances');
  const before = await chanceOf(page, 'Arsenal');
  assert.match(before, /^\d+%$/);
  assert.match(await page.innerText('.heat-map'), /Southampton/);
  await checkPage(page, 'forecast-phone', { whole: true });
  // Arsenal lose their next match.
  const next = page.locator('.what-if', { hasText: 'Arsenal' }).first();
  const isAtHome = (await next.locator('strong').innerText()).startsWith('Arsenal');
  await next.locator('button').nth(isAtHome ? 2 : 0).click();
  await page.waitForSelector('text=This forecast assumes 1 result that you chose.');
  await eventually(async () => (await chanceOf(page, 'Arsenal')) !== before, 'other chances');
  assert.ok(parseInt(await chanceOf(page, 'Arsenal')) < parseInt(before));
  await page.click('text=Clear my choices');
  await browser.release(page);
});

test('a "what if" that is put off leaves the chances in sight, and is asked again', async () => {
  const page = await browser.open({});
  page.expectsRefusals = true;
  await page.goto(front.base + '/#/league/en.1/2022-23/forecast');
  const whatIf = /\/forecast\?if=/;
  const busy = { status: 429, headers: { 'Retry-After': '1' }, json: { code: 'overloaded' } };
  await page.route(whatIf, route => route.fulfill(busy), { times: 1 });
  const refused = page.waitForResponse(x => whatIf.test(x.url()) && x.status() === 429);
  const answered = page.waitForResponse(x => whatIf.test(x.url()) && x.ok());
  await page.locator('.what-if button').first().click();
  const chances = await page.$('.chances');
  await refused;
  await answered;
  assert.ok(await chances.evaluate(x => x.isConnected));
  await browser.release(page);
});

test('how the chances moved, and how good such forecasts are', async () => {
  const page = await browser.open({});
  await page.goto(front.base + '/#/league/en.1/2022-23/forecast');
  await page.click('text=How the chances have changed');
  await page.waitForSelector('.forecast .chart canvas');
  await page.click('text=How accurate are these forecasts?');
  await page.waitForSelector('text=Outcomes given a');
  await checkPage(page, 'forecast-desktop', { whole: true });
  await browser.release(page);
});

test('no other host was asked, and the browser complained about nothing', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(front.base).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
