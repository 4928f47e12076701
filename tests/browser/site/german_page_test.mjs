// The signed-in pages and the server's errors, in German and with names.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accounts, Demo } from '../../support/demo/demo.mjs';
import { sees } from '../../support/browser/secretary.mjs';
import { checkPage } from '../../support/browser/real_browser.mjs';

const demo = new Demo();
const german = { locale: 'de-DE' };
let season;
let division;

before(async () => {
  await demo.start();
  const { leagues } = await demo.api(null, 'GET', '/v1/leagues');
  season = leagues[0].seasons.at(-1);
  division = `/league/millbrook.1/${season}`;
});

after(() => demo.stop());

/** Common English words in a text, apart from what the demo's people typed. */
const englishIn = text =>
  text
    .replace(/Crown and Anchor|The Rec|Six of our players are at a wedding/gu, '')
    .match(/[^\n]*\b(?:the|and|with|your|has|have|is|are|not|from|for|of|to)\b[^\n]*/giu) ?? [];

async function settledText(page) {
  await page.locator('main h1').waitFor();
  await page.waitForFunction(() => !document.querySelector('main .loading'));
  await page.evaluate(() => document.querySelectorAll('main details').forEach(x => (x.open = true)));
  return page.locator('body').innerText();
}

const pagesOf = {
  secretary: ['weekend', 'schedule', 'teams', 'people', 'discipline', 'money', 'settings', 'history'],
  club: ['club', 'club#/due'],
  referee: ['referee', 'referee#/due']
};

for (const [who, names] of Object.entries(pagesOf))
  test(`every page of the ${who} is German, fits a phone, and says that it is not reviewed`, async () => {
    const page = await demo.phone(accounts[who], '/', german);
    for (const name of names) {
      await page.goto(`${demo.base}${division}/${name}`);
      const text = await settledText(page);
      assert.deepEqual(englishIn(text), [], name);
      assert.match(text, /maschinell/u, name);
      const tabs = await page.locator('nav.bottom a:visible').all();
      const rows = await Promise.all(tabs.map(async x => (await x.boundingBox()).y));
      assert.equal(new Set(rows).size, 1, 'the navigation has one row');
      await checkPage(page, `german-${name.replace('#/', '-')}`, { whole: true });
    }
    await demo.browser.release(page);
  });

test('choosing another language changes a signed-in page', async () => {
  const page = await demo.phone(accounts.secretary, `${division}/history`, german);
  await sees(page, 'Das Konto von Chris Bell wurde angelegt');
  await page.getByRole('button', { name: 'English' }).click();
  await sees(page, 'The account of Chris Bell was created');
  await demo.browser.release(page);
});

for (const [locale, button, shown] of [
  ['en-GB', 'Report 0–0', /"Red Lion" are not playing in match \d+, which is .+ v .+\./u],
  ['de-DE', '0:0 melden', /„Red Lion“ ist an Spiel \d+ \(.+ – .+\) nicht beteiligt\./u]
])
  test(`an error has a code and parameters, and the page shows it with names in ${locale}`, async () => {
    const fixtures = `/v1/leagues/millbrook.1/seasons/${season}/fixtures`;
    const other = (await demo.api(null, 'GET', fixtures)).fixtures.find(
      x => ![x.home, x.away].includes('red-lion')
    );
    const page = await demo.phone(accounts.club, `${division}/club`, { locale });
    // The page offers only the club's own matches, so its report is sent for another one.
    await page.route('**/reports', route =>
      route.continue({ postData: { ...route.request().postDataJSON(), number: other.number } })
    );
    const [reply] = await Promise.all([
      page.waitForResponse('**/reports'),
      page.getByRole('button', { name: button }).first().click()
    ]);
    const { code, detail, phrase } = await reply.json();
    assert.deepEqual(
      [code, phrase.code, phrase.parameters.team, phrase.parameters.number],
      ['forbidden', 'report.not-own-match', 'red-lion', other.number]
    );
    assert.match(detail, /"red-lion" are not playing/u);
    await sees(page, shown);
    await demo.browser.release(page);
  });

test('an error shows a name that arrives after it', async () => {
  const page = await demo.phone(null, '/');
  let release;
  const released = new Promise(done => (release = done));
  await page.route(/\/v1\/leagues\?/u, route => released.then(() => route.continue()));
  const refusal = await (await fetch(`${demo.base}/v1/leagues/millbrook.2/seasons/1999-00/table`)).json();
  await page.route(`**/millbrook.2/seasons/${season}/*`, route =>
    route.request().url().endsWith('/table') ? route.abort() : route.fulfill({ status: 404, json: refusal })
  );
  await page.goto(`${demo.base}/league/millbrook.2/${season}/scorers`);
  await sees(page, /millbrook\.2\W* has no season 1999-00/u);
  release();
  await sees(page, 'The division Division One has no season 1999-00.');
  await demo.browser.release(page);
});

test('a wrong password is reported in German', async () => {
  const page = await demo.phone(null, '/#/account', german);
  await page.locator('main [name=account]').first().fill(accounts.club);
  await page.locator('main [name=password]').fill('not the password');
  await page.locator('main [name=password]').press('Enter');
  await page.locator('main [role=alert]', { hasText: 'Passwort' }).waitFor();
  await demo.browser.release(page);
});

test('no page threw an error', () => assert.deepEqual(demo.browser.watched.complaints, []));
