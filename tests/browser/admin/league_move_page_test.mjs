// A secretary downloads a league on a phone, and it is loaded on the page of another server.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { startServer, TownLeague, year } from '../../support/league/town_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { openAs } from '../../support/league/keyed_league.mjs';

const browser = new RealBrowser();
let source, target;

before(async () => {
  [source, target] = await Promise.all([startServer('page-source'), startServer('page-target'), browser.start()]);
  await new TownLeague(source.server, 'town').create();
  await addAccount(source.server, 'op', 'town/sam', 'LEAGUE_ADMINISTRATOR');
});

after(() => Promise.all([browser.stop(), source.front.stop(), target.front.stop()]));

test('a league is downloaded in Settings and loaded under New league', async () => {
  const old = await openAs(browser, source.server, 'town/sam', { viewport: sizes.phone });
  await old.goto(`${source.front.base}/league/town.1/${year}/settings`);
  await old.getByRole('link', { name: /^Download data/ }).click();
  const saving = old.waitForEvent('download');
  await old.getByRole('button', { name: 'Download league data' }).click();
  const saved = await saving;
  assert.match(saved.suggestedFilename(), /^town-[\d-]{10}\.touchline$/);
  await checkPage(old, 'download-data');
  const buffer = readFileSync(await saved.path());

  const page = await openAs(browser, target.server, 'op', { viewport: sizes.phone });
  page.expectsRefusals = true;
  page.on('dialog', dialog => dialog.accept());
  await page.goto(`${target.front.base}/#/office/new`);
  const load = async (bytes, outcome) => {
    await page.getByLabel('League data file').setInputFiles({ name: 'town.touchline', mimeType: '', buffer: bytes });
    await page.getByRole('button', { name: 'Load league' }).click();
    await page.getByText(outcome).waitFor();
  };
  await load(buffer.subarray(0, 500), 'This file is incomplete or damaged.');
  await load(buffer, 'The league has been loaded.');
  await load(buffer, 'is already in use');
  await page.getByLabel('Replace a league').check();
  await load(buffer, 'The league has been loaded.');
  await checkPage(page, 'load-data');
  await page.getByRole('link', { name: 'Open league' }).click();
  await page.getByRole('heading', { name: 'Town League' }).first().waitFor();
});
