// On a phone: appointing a matchday's referees, unavailable dates, linked tasks and registrations.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { password } from '../../support/league/privacy_league.mjs';
import { becomes, season, startServer } from '../../support/league/club_league.mjs';
import { checkPage, RealBrowser } from '../../support/browser/real_browser.mjs';
import { OfficialsLeague } from '../../support/league/officials_league.mjs';

const browser = new RealBrowser();
let cluster, server;

before(async () => {
  ({ cluster, server } = await startServer('officials-pages'));
  await browser.start();
});

afterEach(() => browser.releaseAll());

after(async () => {
  await browser.stop();
  await cluster.stop();
});

const addressOf = (competition, path) => `${server.base}/league/${competition}/${season}/${path}`;

/** Follows a link while signed out, two days before the season starts, and signs in. */
async function open(account, competition, path) {
  const page = await browser.open({ viewport: { width: 320, height: 640 }, fixedTime: '2024-08-30T12:00:00Z' });
  page.expectsRefusals = true;
  await page.goto(addressOf(competition, path));
  await page.locator('main').getByRole('link', { name: 'Sign in' }).click();
  await page.fill('input[name=account]', account);
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForURL(addressOf(competition, path));
  return page;
}

const press = (place, name) => place.getByRole('button', { name, exact: true }).click();
const refereeList = (page, match) => page.getByLabel(`Referee for ${match}`);
const appointed = async x =>
  (await x.leagueSeason()).divisions.map(y => y.referees.filter(z => z.state !== 'REFUSED').map(z => z.name));

async function addDates(place, start) {
  await press(place, 'Add unavailable dates');
  await place.getByLabel('First date').fill(start);
  await press(place, 'Save dates');
}

test('the secretary fills a matchday across divisions and cups, and saves once', async () => {
  const x = await (await new OfficialsLeague(server, 'valley').create()).withKickOffs();
  await x.withCup();
  await x.move(x.cup, 2, { date: '2024-09-01', time: '14:00', ground: 'Mill Lane' });
  await x.op('PATCH', `/v1/accounts/${encodeURIComponent(await x.official('ash'))}`, { name: 'Alex' });
  const [rita, sam] = [await x.referee('Rita'), await x.referee('Sam'), await x.referee('Tom')];
  await x.setRules(x.first, { referees: true });
  await x.appoint(x.first, 3, sam, 'Sam');
  await x.appoint(x.first, 1, rita);
  await x.answer(x.first, 1, rita, false);
  const page = await open('op', x.first, 'weekend');
  await page.locator('.task', { hasText: 'without a referee' }).getByRole('link').click();
  await page.getByText('14:00 · Mill Lane · Valley Cup').waitFor();
  await press(page, 'Edit dates of Tom');
  await addDates(page, '2024-09-01');
  await page.locator('.tag', { hasText: 'Unavailable' }).waitFor();
  await press(page, 'Suggest referees');
  assert.deepEqual(await refereeList(page, 'Ash v Birch').locator('option').allTextContents(), [
    'No referee',
    'Sam (3 matches)',
    'Rita (2 matches, declined this match, also at Fir v Oak)',
    'Tom (0 matches, unavailable)',
    'Alex (0 matches, official of Ash)'
  ]);
  await checkPage(page, 'appointments-suggested', { whole: true });
  await press(page, 'Save 4 changes');
  await page.getByText('4 changes saved.').waitFor();
  assert.deepEqual(await appointed(x), [['Sam', 'Rita', 'Sam'], ['Rita'], ['Sam']]);
  assert.deepEqual((await x.leagueSeason()).clashes.filter(y => y.kind.startsWith('REFEREE')), []);
  await refereeList(page, 'Fir v Oak').selectOption(sam);
  await page.locator('.tag', { hasText: 'also at Ash v Birch' }).waitFor();
});

test('a refused appointment is shown at its match, and the others are saved', async () => {
  const x = await (await new OfficialsLeague(server, 'refused').create()).withKickOffs();
  for (const division of [x.first, x.second]) await x.setRules(division, { referees: true });
  const page = await open('op', x.first, 'appointments');
  await page.getByText('No referees yet').waitFor();
  await checkPage(page, 'appointments-empty', { whole: true });
  await x.referee('Rita');
  await x.referee('Sam');
  await page.reload();
  await press(page, 'Suggest referees');
  // A colleague switches appointments off while the request is on its way.
  await page.route(`**/${x.second}/**/referee`, route => x.setRules(x.second, { referees: false }).then(() => route.continue()), { times: 1 });
  await press(page, 'Save 3 changes');
  await page.getByText('2 changes saved.').waitFor();
  await page.locator('.appointment', { hasText: 'Fir v Oak' }).getByText(/Not saved\. .*switched off/).waitFor();
  await checkPage(page, 'appointments-refused');
  assert.deepEqual((await appointed(x)).map(y => y.length), [2, 0]);
});

test('a referee enters unavailable dates before their first appointment', async () => {
  const x = await new OfficialsLeague(server, 'first').create();
  const rita = await x.referee('Rita');
  const page = await open(rita, x.first, 'referee');
  await page.goto(addressOf(x.first, 'table'));
  await page.getByRole('link', { name: 'My matches' }).click();
  await page.getByText('No unavailable dates.').waitFor();
  const stored = async () => (await x.op('GET', x.availabilityPath(rita))).unavailable.map(y => y.start);
  await addDates(page, '2024-09-15');
  await addDates(page, '2024-09-08');
  await becomes(stored, ['2024-09-08', '2024-09-15']);
  await checkPage(page, 'availability', { whole: true });
  await page.getByRole('button', { name: /^Remove .* 8 Sep/ }).click();
  await becomes(stored, ['2024-09-15']);
});

test("a link opens on the task for a referee's note from a cup match in another week", async () => {
  const x = await (await new OfficialsLeague(server, 'note').create()).withCup();
  const rita = await x.referee('Rita');
  for (const competition of [x.first, x.cup]) await x.setRules(competition, { referees: true });
  for (const [competition, number] of [1, 2, 3, 4, 5].map(y => [x.first, y]).concat([[x.cup, 2]])) {
    await x.appoint(competition, number, rita);
    const report = { number, account: rita, text: 'A parent came onto the pitch. <b>Twice</b>' };
    await server.must(rita, 'POST', x.path(competition, '/match-reports'), report);
  }
  const page = await open('op', x.cup, 'weekend?match=2');
  const task = page.locator('.task:focus');
  assert.match(await task.innerText(), /Birch v Yew[^]*<b>Twice<\/b>/);
  const { y, height } = await task.boundingBox();
  assert.ok(y > 0 && y + height < 640, 'it is in view');
  assert.match(await page.innerText('.week-name'), /8 Sep/);
  await checkPage(page, 'linked-task');
  await press(task, 'Mark as read');
  await becomes(async () => (await x.desk(x.cup)).sheets.map(z => z.unread), [false]);
  await page.reload();
  assert.match(await page.locator('.entry:focus').innerText(), /Birch[^]*Yew/);
});

test('the secretary sets age limits and decides each registration, and the club sees both', async () => {
  const x = await new OfficialsLeague(server, 'youth').create();
  const players = [];
  for (const [name, born] of [['Olly', '1985-03-02'], ['Nat', ''], ['Yan', '2013-09-01'], ['Zoe', '2014-01-01'], ['Kit', '2014-01-02']])
    players.push(await x.addPlayer('ash', name, born));
  const page = await open('op', x.first, 'settings/ages');
  await press(page, 'Edit the age limits of Division 1');
  await page.getByLabel('Under (years)').fill('12');
  await page.getByLabel('The league must approve players').check();
  await checkPage(page, 'age-limits-form', { whole: true });
  await press(page, 'Save age limits');
  await page.getByText('Players must be under 12 on 31 Aug 2024.').waitFor();
  await x.register('ash', players);
  await page.goto(addressOf(x.first, 'weekend'));
  await press(page, 'Review players');
  await page.locator('.player-decision', { hasText: 'Over the age limit' }).getByText('Age 39 on 31 Aug 2024, born 2 Mar 1985').waitFor();
  await page.getByText(/Age 10 on 31 Aug 2024, born 1 Sept? 2013/).waitFor();
  await checkPage(page, 'registrations', { whole: true });
  await press(page, 'Reject: Olly');
  await page.getByLabel('Reason for the rejection').fill('Too old for the U12s');
  await press(page, 'Reject registration');
  await press(page, 'Approve: Yan');
  await press(page, 'Approve the 2 within the limits');
  await press(page, 'Grant dispensation: Nat');
  await press(page, 'Grant dispensation');
  const decided = async () => (await x.desk(x.first, '?team=ash')).registrations.map(y => `${y.state} ${y.dispensation}`);
  await becomes(decided, ['REJECTED false', 'REGISTERED true', ...Array(3).fill('REGISTERED false')]);
  const club = await open(await x.official('ash'), x.first, 'club/ash');
  await club.getByText('Players must be under 12 on 31 Aug 2024.').first().waitFor();
  await club.getByText('Too old for the U12s').waitFor();
  await checkPage(club, 'club-age-limits', { whole: true });
});

test("a player over a cup's limit is a task until the secretary grants a dispensation", async () => {
  const x = await (await new OfficialsLeague(server, 'line').create()).withCup();
  const players = [await x.addPlayer('ash', 'Olly', '2011-03-02')];
  await x.setRules(x.cup, { line_ups: true, age_limits: { under: 12 } });
  await x.op('POST', x.path(x.cup, '/line-ups'), { number: 1, team: 'ash', players });
  const page = await open('op', x.cup, 'weekend?match=1');
  await page.getByText('Age 13 on 31 Aug 2024').waitFor();
  await press(page, 'Grant dispensation: Olly');
  await checkPage(page, 'line-up-dispensation');
  await press(page, 'Grant dispensation');
  await page.getByText('ineligible player').waitFor({ state: 'detached' });
  assert.deepEqual(browser.watched.complaints, []);
});

test('awarding a match for an ineligible player asks whether it was played', async () => {
  const x = await (await new OfficialsLeague(server, 'award').create()).withCup();
  const players = [await x.addPlayer('ash', 'Olly', '2011-03-02')];
  await x.setRules(x.cup, { line_ups: true, age_limits: { under: 12 } });
  await x.op('POST', x.path(x.cup, '/line-ups'), { number: 1, team: 'ash', players });
  await x.op('POST', x.path(x.cup, '/results'), { number: 1, score: { home: 1, away: 0 } });
  const page = await open('op', x.cup, 'weekend?match=1');
  await page.getByRole('button', { name: /^Awarded to/u }).click();
  await page.getByLabel('Was the match played?').selectOption('true');
  await checkPage(page, 'line-up-award');
  const [request] = await Promise.all([page.waitForRequest('**/results'), press(page, 'Award match')]);
  assert.equal(request.postDataJSON().played, true);
});
