// On a phone, the runners-up of two parallel divisions play off for a third promotion place.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { RankedLeague, year } from '../../support/league/ranked_league.mjs';

const secretary = new Secretary();

before(() => secretary.start(), { timeout: 180000 });
after(() => secretary.stop());

test('a shared play-off is set up and played, and the next season started, in at most 20 taps', async t => {
  const promotion = { to: 1, up: 1, down: 1 };
  const league = await new RankedLeague(secretary.api.bind(secretary), 'vale').create([
    { name: 'Premier', tier: 1, teams: 'ash bay cove dale' },
    { name: 'North', tier: 2, teams: 'elm fen glen', promotion },
    { name: 'South', tier: 2, teams: 'holt thorpe kirk', promotion }
  ]);
  await league.play(1, 2, 3);
  const taps = await Taps.start(secretary, { holder: await secretary.leagueAdministrator('vale/sam') });
  const { page } = taps;

  await taps.tap('More');
  await taps.tap(/^Settings/u);
  await taps.tap(/^Divisions/u);
  await taps.choose('shared-vale.1', '1 team from each');
  await sees(page, 'In total, 3 up and 3 down.');
  await checkPage(page, 'shared-play-off-settings', { whole: true });
  await taps.tap('Save');

  await taps.tap('This week');
  await taps.tap('Enter results');
  await taps.fill('Goals for Fen against Thorpe', 0);
  await taps.fill('Goals for Thorpe against Fen', 2);
  await taps.tap('Start next season');

  const relegated = team => page.getByRole('group', { name: team });
  await relegated('Bay').getByRole('button', { name: 'South', pressed: true }).waitFor();
  await taps.tap('North', relegated('Bay'));
  await relegated('Cove').getByRole('button', { name: 'South', pressed: true }).waitFor();
  const tagOf = (division, team) => page.locator(`[aria-label="${division}"] li`, { hasText: team }).locator('.tag');
  assert.equal(await tagOf('Premier', 'Thorpe').innerText(), 'Promoted');
  assert.equal(await tagOf('North', 'Bay').innerText(), 'Relegated');
  await checkPage(page, 'shared-play-off-rollover');
  await taps.tap('Continue to dates');
  await taps.tap('Draft fixtures');
  await taps.tap('Start 2026-27');
  await page.waitForURL('**/2026-27/schedule');
  taps.assertAtMost(20);
  t.diagnostic(`${taps.count} taps`);

  const { divisions } = await secretary.season('vale', '2026-27');
  assert.deepEqual(
    divisions.map(x => x.list.teams.map(y => y.team).join(' ')),
    ['ash elm holt thorpe', 'fen glen bay', 'kirk cove dale']
  );
  await page.goto(`${secretary.front.base}/league/vale.3/${year}/table`);
  await sees(page, 'Thorpe are promoted through the play-offs.');
  await page.waitForSelector('tr.promoted[data-team=thorpe]');
  await checkPage(page, 'shared-play-off-table');
  await page.click('tr[data-team=thorpe] a');
  await sees(page, 'Premier play-off');
});
