// Correcting a result after the next season has started, on a phone.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkInBothColours, checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { FinishedLeague, last, next } from '../../support/league/finished_league.mjs';

const secretary = new Secretary();
const league = new FinishedLeague((...request) => secretary.api(...request), 'vale');
const undo = `Undo the start of ${next}`;

before(async () => {
  await secretary.start();
  await league.create();
  const calendar = { start: '2026-09-13', end: '2026-12-13', days: [{ weekday: 7 }] };
  await secretary.api('PUT', `/v1/pyramids/vale/seasons/${next}/calendar`, { calendar });
  await secretary.api('POST', league.rollover, {
    placements: [
      { from_league: 'vale.2', team: 'lyme', to_league: 'vale.1' },
      { name: 'Newton', to_league: 'vale.2' }
    ]
  });
});
afterEach(() => secretary.browser.releaseAll());
after(() => secretary.stop());

test('a wrong result is corrected and the season started again in at most 20 taps', async () => {
  const taps = await Taps.start(secretary);
  const { page } = taps;
  await taps.choose(page.locator('.picker .season select'), last);
  await sees(page, `The ${last} results are final`);
  await taps.tap(page.getByRole('button', { name: /Kingsley v Ivybridge/u }));
  const menu = page.locator('.match-menu');
  await menu.getByRole('link', { name: undo }).waitFor();
  assert.equal(await menu.getByRole('button', { name: 'Correct result' }).count(), 0);
  await checkPage(page, 'undo-offer', { whole: true });
  await taps.tap(undo, menu);
  await sees(page, 'This is discarded');
  await checkInBothColours(page, 'undo-preview');
  await taps.tap(undo);
  await taps.tap('Correct result');
  await taps.fill(page.getByRole('textbox', { name: 'Kingsley' }), 0);
  await taps.fill(page.getByRole('textbox', { name: 'Ivybridge' }), 1);
  await taps.tap(page.locator('.match-form [type=submit]'));
  await page.locator('.big-score', { hasText: '0–1' }).waitFor();
  await taps.tap(page.locator('nav a[href$="/weekend"]').locator('visible=true'));
  await taps.tap('Start next season');
  await sees(page, 'Your changes from the last time');
  await checkPage(page, 'undo-remembered');
  await taps.tap('Continue to dates');
  await taps.tap('Draft fixtures');
  await taps.tap(`Start ${next}`);
  await page.waitForURL(`**/${next}/schedule`);
  taps.assertAtMost(20);
  assert.equal(await league.registered(), 'ash bay cove ivybridge lyme | dale kingsley moor newton');
  const { fixtures } = await secretary.api('GET', league.path(1, next, '/fixtures'));
  assert.equal(fixtures[0].date, '2026-09-13');
});

test('History repairs a half-removed season, and pages of that season lead to the restored one', async () => {
  const taps = await Taps.start(secretary);
  const { page } = taps;
  const open = rest => page.goto(`${secretary.front.base}/league/${rest}`);
  await open(`vale.2/${next}/do/season.remove`);
  await page.getByRole('link', { name: undo }).waitFor();
  await checkPage(page, 'remove-season');
  await taps.tap(page.locator('.button.danger', { hasText: `Remove ${next} from Division One` }));
  await sees(page, 'was removed');
  await open(`vale.1/${next}/settings`);
  await sees(page, 'Undo the start of this season');
  await open(`vale.1/${next}/history`);
  await taps.tap(/^Undo.*season was started/u);
  await taps.tap(undo);
  await page.waitForURL(`**/${last}/weekend`);
  await sees(page, `${last} is the current season again`);
  await open(`vale.1/${next}/rollover`);
  await taps.tap(`Open ${last}`);
  await sees(page, 'Start next season');
});
