// On a phone: a cup that keeps clubs apart, an overturned tie, and matches for every place.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';

const secretary = new Secretary();
const clubs = ['Ashford', 'Barton', 'Calder'];
const divisions = {
  Premier: [...clubs, 'Denby', 'Elmstead', 'Foxley', 'Garston'],
  'Division One': [...clubs.map(x => `${x} Reserves`), 'Hatton', 'Ivybridge', 'Kingsley'],
  'Division Two North': ['Langley', 'Marden'],
  'Division Two South': ['Northgate', 'Oakley']
};
const keyOf = name => name.toLowerCase().replaceAll(' ', '-');
const refs = names => names.map(name => ({ team: keyOf(name), name }));
const at = number => `/v1/leagues/vale.${number}/seasons/2026-27`;
const address = number => `/league/vale.${number}/2026-27`;
const cupOf = number => secretary.api('GET', `${at(number)}/cup`);
const createCup = (number, names, format) =>
  secretary.api('POST', `${at(number)}/cup`, {
    league_name: `Cup ${number}`,
    teams: refs(names),
    format,
    start: `2027-0${number - 97}-06`
  });

before(async () => {
  await secretary.start();
  await secretary.api('PATCH', '/v1/pyramids/vale', {
    settings: { name: 'Vale League', time_zone: 'Europe/London' },
    divisions: Object.keys(divisions).map((name, i) => ({ name, tier: Math.min(i + 1, 3) }))
  });
  const calendar = { start: '2026-09-06', end: '2027-04-25', days: [{ weekday: 7, kick_offs: ['10:30'] }] };
  await secretary.api('PUT', '/v1/pyramids/vale/seasons/2026-27/calendar', { calendar });
  for (const [i, [league_name, names]] of Object.entries(divisions).entries())
    await secretary.api('POST', `${at(i + 1)}/fixtures`, {
      league_name,
      teams: refs(names),
      rules: { meetings: 1 },
      start: '2026-09-06',
      end: '2026-10-25'
    });
  const competitions = [1, 2, 3, 4].map(x => ({ league: `vale.${x}`, players: 'ADULTS' }));
  await secretary.api('PATCH', '/v1/leagues/vale/rules', { disclosure: { competitions } });
  for (const name of clubs)
    await secretary.api('POST', '/v1/pyramids/vale/clubs', { name, teams: [name, `${name} Reserves`].map(keyOf) });
});

afterEach(() => secretary.browser.releaseAll());
after(() => secretary.stop());

test('a whole bracket of 13 teams, with a plate and clubs kept apart, takes at most 20 taps', async () => {
  const taps = await Taps.start(secretary);
  const { page } = taps;
  for (const name of ['More', /^Cups/u, 'Create cup']) await taps.tap(name);
  await taps.fill('name', 'Vale Cup');
  await taps.tick('Division Two North', false);
  await taps.tick('Division Two South', false);
  await taps.tap('Further options');
  await taps.tick('Plate for teams that go out first');
  await taps.choose('draw', 'Draw the whole bracket once');
  await taps.tick('Keep a club’s teams apart');
  await taps.choose('apartUntil', 'Until the semi-finals');
  await checkPage(page, 'cup-apart-options', { whole: true });
  await taps.tap('Create cup', page.locator('form'));
  await taps.tap(page.getByRole('button', { name: /^Draw at random/u }));
  await page.locator('.cup-later').first().waitFor();
  assert.deepEqual(await page.locator('.cup-later h2').allTextContents(), [
    ...['Quarter-finals', 'Semi-finals', 'Final'],
    ...['Plate quarter-finals', 'Plate semi-finals', 'Plate final']
  ]);
  await page.getByText('Checking the league’s fixtures…').waitFor({ state: 'detached' });
  await checkPage(page, 'cup-whole-bracket', { whole: true });
  await taps.tap(page.getByRole('button', { name: /^Confirm draw/u }));
  await sees(page, 'Draw saved');
  taps.assertAtMost(20);
  const { format, teams, stages, not_kept_apart } = await cupOf(101);
  assert.deepEqual(
    [teams.length, format.keep_apart_until, format.plate_first_match_only, not_kept_apart],
    [13, 4, true, []]
  );
  for (const { home, away } of stages[1].ties) {
    const names = [...home.candidates, ...away.candidates].map(x => x.replace('-reserves', ''));
    assert.equal(new Set(names).size, names.length);
  }
});

test('a draw from a hat warns about a tie within a club, and can be confirmed', async () => {
  const names = ['Ashford', 'Ashford Reserves', 'Denby', 'Hatton'];
  await createCup(102, names, { keep_apart: [{ teams: names.slice(0, 2).map(keyOf) }] });
  const page = await secretary.phone(`${address(102)}/cups/manage`);
  await page.getByRole('button', { name: /^Enter draw from a hat/u }).click();
  for (const name of names) await page.locator('.cup-hat').getByRole('button', { name, exact: true }).click();
  await sees(page, 'Semi-finals: Ashford and Ashford Reserves meet.');
  await page.getByText('Checking the league’s fixtures…').waitFor({ state: 'detached' });
  await checkPage(page, 'cup-hat-warning', { whole: true });
  await page.getByRole('button', { name: 'Confirm draw anyway' }).click();
  await sees(page, 'Draw saved');
});

test('an overturned tie keeps the later result, and the pages show the ruling and the positions', async () => {
  await createCup(103, ['Ashford', 'Barton', 'Calder', 'Denby', 'Elmstead', 'Foxley', 'Garston', 'Hatton'], {
    draw: 'SEEDED_BRACKET',
    every_place: true
  });
  for (let number = 1; number <= 12; ++number)
    await secretary.api('POST', `${at(103)}/results`, { number, score: { home: 3, away: 0 } });
  // Denby beat Elmstead, lost to Ashford, and have played for third place.
  const page = await secretary.phone(`${address(103)}/match/2`);
  const taps = new Taps(page);
  await taps.tap('Overturn result');
  await taps.choose('award', 'Elmstead');
  await taps.choose('later-result', 'Keep that result');
  await sees(page, 'and makes its players cup-tied');
  await taps.choose('played', 'Yes, it was played');
  await checkPage(page, 'cup-ruling', { whole: true });
  await taps.tap('Award match');
  await page
    .getByRole('listitem')
    .filter({ hasText: /^Denby v Calder \(Match for 3rd place\) is cancelled/u })
    .waitFor();
  await checkPage(page, 'cup-ruling-consequences', { whole: true });
  await taps.tap('Confirm change');
  await sees(page, 'Denby were disqualified, and the result of their next tie stands');
  await page.locator('.match-note', { hasText: 'Awarded to Elmstead' }).waitFor();
  await page.goto(`${secretary.front.base}${address(103)}/table`);
  await sees(page, 'Final positions');
  const rows = await page.locator('.cup-positions li').evaluateAll(all => all.map(x => `${x.value} ${x.textContent}`));
  assert.deepEqual([...rows.slice(0, 3), rows.length], ['1 Ashford', '2 Barton', '3 Calder', 7]);
  await taps.tap('Finals for places 3 to 8');
  await checkPage(page, 'cup-positions', { whole: true });
  await page.setViewportSize({ width: 1366, height: 768 });
  await checkPage(page, 'cup-positions-wide', { whole: true });
});

test('overturning a tie warns when the new winner has a league match on the next round’s date', async () => {
  await createCup(104, ['Ashford', 'Barton', 'Langley', 'Northgate'], { draw: 'SEEDED_BRACKET' });
  for (const number of [1, 2])
    await secretary.api('POST', `${at(104)}/results`, { number, score: { home: 1, away: 0 } });
  const { date } = (await cupOf(104)).stages[1].ties[0].matches[0];
  await secretary.api('PATCH', `${at(4)}/fixtures/1`, { date });
  const taps = new Taps(await secretary.phone(`${address(104)}/match/1`));
  await taps.tap('Overturn result');
  await taps.choose('award', 'Northgate');
  await sees(taps.page, /^Northgate would take over a cup match on .* also play in Division Two South/u);
  await checkPage(taps.page, 'cup-ruling-clash', { whole: true });
});
