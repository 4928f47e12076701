// Two clubs merge in the summer, and the champions are expelled: each on a phone, in at most 20 taps.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { becomes, refOf } from '../../support/league/club_league.mjs';
import { FinishedLeague, last, next } from '../../support/league/finished_league.mjs';
import { pounds } from '../../support/league/money_league.mjs';

const secretary = new Secretary();
const api = (...request) => secretary.api(...request);

before(() => secretary.start());
afterEach(() => secretary.browser.releaseAll());
after(() => secretary.stop());

async function open(key) {
  const league = await new FinishedLeague(api, key).create();
  const path = `/v1/pyramids/${key}`;
  const calendar = { start: '2026-09-13', end: '2026-12-13', days: [{ weekday: 7 }] };
  await api('PUT', `${path}/seasons/${next}/calendar`, { calendar });
  return Object.assign(league, {
    post: (rest, body) => api('POST', path + rest, body),
    charge: (team, amount) =>
      league.post('/money/charges', { teams: [team], title: 'Entry fee', amount: pounds(amount) }),
    table: async (number, season) => (await api('GET', league.path(number, season, '/table'))).rows.map(x => x.name),
    owed: async () =>
      (await api('GET', `${path}/money`)).clubs.filter(x => Number(x.balance)).map(x => `${x.name} ${x.balance / 100}`),
    phone: async () => Taps.start(secretary, { holder: await secretary.leagueAdministrator(`${key}/sam`) })
  });
}

async function openDiscipline(taps, form) {
  await taps.tap('More');
  await taps.tap(/^Discipline/u);
  await taps.tap(form);
}

async function startNextSeason(taps) {
  await taps.tap('Continue to dates');
  await taps.tap('Draft fixtures');
  await taps.tap(`Start ${next}`);
  await taps.page.waitForURL(`**/${next}/schedule`);
}

test('two clubs merge after the season, and the final table stays', async () => {
  const league = await open('vale');
  await api('POST', '/v1/accounts', { account: 'vale/carol', name: 'Carol', role: 'TEAM_OWNER', teams: ['cove'] });
  await league.post('/clubs', { name: 'Bayside', teams: ['bay'] });
  await league.post('/clubs', { name: 'Coveham', teams: ['cove'] });
  await api('PATCH', '/v1/pyramids/vale/clubs/coveham', { add_officials: ['vale/carol'] });
  await league.charge('bay', 210);
  await league.charge('cove', 85);

  const taps = await league.phone();
  const { page } = taps;
  await openDiscipline(taps, 'Merge clubs or teams');
  await taps.choose('leaving', 'Coveham');
  await taps.choose('staying', 'Bayside');
  await taps.fill('name', 'Bay Cove');
  await sees(page, 'Bay Cove will owe £295.00.');
  await sees(page, 'Relegated from Premier: Dale, as before.');
  await checkPage(page, 'decision-merger-phone', { whole: true });
  await taps.tap('Merge clubs');
  await sees(page, 'Coveham merged with Bayside, with effect from next season.');
  assert.deepEqual(await league.owed(), ['Bay Cove 295']);
  await becomes(async () => (await api('GET', '/v1/accounts/vale%2Fcarol')).teams, ['bay']);
  await page.locator('.history-entry').getByRole('button', { name: /^Undo/u }).waitFor();
  await taps.tap(page.locator('nav a[href$="/weekend"]').locator('visible=true'));
  await taps.tap('Start next season');
  await startNextSeason(taps);
  taps.assertAtMost(20);
  assert.deepEqual(await league.table(1, last), ['Ash', 'Bay', 'Cove', 'Dale']);
  assert.deepEqual((await league.table(1, next)).sort(), ['Ash', 'Bay Cove', 'Kingsley']);
});

test('a form can be closed while its preview is on the way', async () => {
  const taps = await (await open('lode')).phone();
  const { page } = taps;
  const held = Promise.withResolvers();
  await page.route('**/team-decisions/preview', held.resolve);
  await openDiscipline(taps, 'Withdraw or expel a team');
  await taps.choose('team', 'Ash');
  const route = await held.promise;
  await taps.tap('Cancel');
  await page.locator('[name=reason]').waitFor({ state: 'detached' });
  await Promise.all([page.waitForEvent('requestfinished', x => x === route.request()), route.continue()]);
  await page.unrouteAll();
  await taps.tap('Withdraw or expel a team');
  await taps.choose('team', 'Bay');
  await sees(page, 'Bay leave Premier');
  assert.deepEqual(secretary.browser.watched.complaints, []);
});

test('the champions are expelled after the next season and its cup have been set up', async () => {
  const league = await open('dene');
  await api('POST', league.rollover, {});
  const teams = ['ash', 'bay', 'cove', 'lyme'].map(refOf);
  await api('POST', league.path(101, next, '/cup'), { league_name: 'Dene Cup', teams, start: '2026-10-07' });
  await api('POST', league.path(101, next, '/cup/draws'), { seed: 1 });
  await league.charge('ash', 130);

  const taps = await league.phone();
  const { page } = taps;
  await openDiscipline(taps, 'Withdraw or expel a team');
  await taps.choose('team', 'Ash');
  await taps.choose('kind', 'The team is expelled');
  await sees(page, 'Ash withdraw from Dene Cup.');
  await taps.tick('from_last_season');
  await sees(page, 'Bay become champions of Premier, instead of Ash.');
  await taps.choose(page.getByLabel('Fee: Entry fee'), 'Cancel all £130.00');
  await sees(page, 'Ash will owe nothing.');
  await checkPage(page, 'decision-expulsion-phone', { whole: true });
  await page.setViewportSize({ width: 1366, height: 768 });
  await checkPage(page, 'decision-expulsion-desktop', { whole: true });
  await page.setViewportSize({ width: 390, height: 844 });
  await taps.tap('Expel team');
  await sees(page, 'Now start the next season again.');
  await startNextSeason(taps);
  taps.assertAtMost(20);
  assert.deepEqual(await league.table(1, last), ['Bay', 'Cove', 'Dale']);
  assert.ok(!(await league.registered()).includes('ash'));
  assert.deepEqual(await league.owed(), []);
});
