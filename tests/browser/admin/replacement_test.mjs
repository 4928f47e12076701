// A team folds before the season, and another takes its place: on a phone, in at most 20 taps.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';

const secretary = new Secretary();
const divisions = {
  'Premier Division': ['Ashford', 'Barton', 'Denby United', 'Eastfield'],
  'Division One': ['Foxley', 'Glenside', 'Hatton', 'Ivybridge']
};
const keyOf = name => name.toLowerCase().replace(' ', '-');
const pathOf = tier => `/v1/leagues/vale.${tier}/seasons/2026-27/fixtures`;
const matchesOf = async tier => (await secretary.api('GET', pathOf(tier))).fixtures;
const slotsOf = async team =>
  (await matchesOf(2))
    .filter(x => [x.home, x.away].includes(team))
    .map(x => `${x.date} ${x.home === team}`)
    .sort();

before(async () => {
  await secretary.start();
  await secretary.api('PATCH', '/v1/pyramids/vale', {
    settings: { name: 'Vale League', time_zone: 'Europe/London' },
    divisions: Object.keys(divisions).map((name, i) => ({ name, tier: i + 1 }))
  });
  for (const [i, [league_name, names]] of Object.entries(divisions).entries()) {
    const teams = names.map(name => ({ team: keyOf(name), name }));
    for (const team of teams) await secretary.api('POST', `/v1/leagues/vale.${i + 1}/teams`, team);
    await secretary.api('POST', pathOf(i + 1), { league_name, teams, start: '2026-09-05', end: '2027-04-24' });
  }
});

afterEach(() => secretary.browser.releaseAll());

after(() => secretary.stop());

async function withdraw(taps, name) {
  await taps.tap('Teams');
  await taps.tap(`Edit ${name}`);
  await taps.tap('Withdraw from season');
  await sees(taps.page, 'removed from the fixture list');
  await taps.tap('Withdraw team');
  await sees(taps.page, `${name} withdrew.`);
  await taps.tap('Teams');
}

test('a team folds, and another moves down and takes its dates', async () => {
  const slots = await slotsOf('foxley');
  const taps = await Taps.start(secretary, { holder: await secretary.leagueAdministrator('vale/sam') });
  const { page } = taps;
  await withdraw(taps, 'Foxley');
  await taps.tap('Edit Denby United');
  await taps.tap('Move to another division');
  await taps.choose('division', 'Division One');
  assert.equal(await page.locator('[name=replaces] option:checked').innerText(), 'Take Foxley’s place');
  await taps.tap('Preview move');
  await sees(page, '6 matches on the dates left free by Foxley');
  await checkPage(page, 'replacement-preview-phone', { whole: true });
  await taps.tap('Move team');
  await sees(page, 'Denby United have joined Division One');
  taps.assertAtMost(20);
  assert.deepEqual(await slotsOf('denby-united'), slots);
  assert.deepEqual(
    [...(await matchesOf(1)), ...(await matchesOf(2))].map(x => x.state),
    Array(18).fill('SCHEDULED')
  );
  assert.equal(await page.getByText('Find new dates').count(), 0);
});

test("a new team takes a folded team's dates", async () => {
  const slots = await slotsOf('hatton');
  const taps = await Taps.start(secretary, { holder: await secretary.leagueAdministrator('vale/kim') });
  await withdraw(taps, 'Hatton');
  await taps.tap('Add teams to Division One');
  await taps.fill('clubs', 'Kingsley');
  await taps.tap(taps.page.locator('main button[type=submit]'));
  await sees(taps.page, 'Take Hatton’s place');
  await taps.page.getByText('Take Foxley’s place').first().waitFor({ state: 'detached' });
  await checkPage(taps.page, 'replacement-new-team-phone', { whole: true });
  await taps.tap('Take Hatton’s place');
  await sees(taps.page, 'Kingsley have joined Division One');
  taps.assertAtMost(20);
  assert.deepEqual(await slotsOf('kingsley'), slots);
});
