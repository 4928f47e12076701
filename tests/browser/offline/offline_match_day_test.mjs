// A referee and a club's official open the app once at home, and do a match day's work without a
// signal.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import {
  ask,
  cachesOf,
  front,
  makeAccount,
  makeLeague,
  newPhone,
  password,
  signal,
  startServer,
  useOfflineSite,
  waitingCount,
  waitUntilCached,
  waitUntilSent
} from './offline_site.mjs';

useOfflineSite();

/** Signs in on the table, opens no page of a match, and closes the app. */
async function preparedPhone(league, account, teams) {
  const phone = await newPhone();
  const token = await ask('POST', `/v1/accounts/${encodeURIComponent(account)}/tokens`, { password });
  const page = await phone.open(league.address + 'table');
  await page.evaluate(x => localStorage.setItem('touchline.token', JSON.stringify({ ...x, stays: true })), token);
  await page.reload();
  const reads = [...teams.map(x => `/v1/leagues/${league.key}/teams/${x}`), `/v1/pyramids/${league.key}/grounds`];
  await waitUntilCached(page, reads, { isSignedIn: true });
  await page.close();
  signal.log = [];
  return phone;
}

/** The first replies are lost, and the server restarts before the phone has a good signal. */
async function comeHome(phone, count) {
  signal.set('one-way');
  const first = await phone.open();
  await waitingCount(first, count);
  await eventually(() => signal.effects().length, 'the first attempt');
  await first.close();
  await front.kill();
  await startServer();
  signal.set('good');
  const tabs = await Promise.all([phone.open(), phone.open()]);
  await waitUntilSent(tabs[0]);
  assert.ok(signal.log.some(x => x.isRepeat));
}

test('a referee answers an appointment and reports a match with hidden players as scorers and for cards', async () => {
  const league = await makeLeague();
  const account = await makeAccount(league, 'Rita', 'VIEWER');
  for (const number of [1, 3]) await ask('PUT', `${league.season}fixtures/${number}/referee`, { account, name: 'Rita' });
  const { squad } = await ask('GET', `/v1/leagues/${league.key}/teams/ash`);
  const players = squad.slice(0, 1).map(({ player, name }) => ({ player, name }));
  await ask('POST', league.season + 'line-ups', { team: 'ash', number: 1, players });
  for (const name of [players[0].name, 'Bo Marsh']) await ask('POST', `/v1/leagues/${league.key}/hidden-people`, { name });
  const phone = await preparedPhone(league, account, ['ash', 'bay', 'elm']);

  signal.set('hanging');
  const page = await phone.open();
  const today = page.getByRole('region', { name: 'Refereeing Ash v Bay' }).first();
  await page.getByRole('region', { name: 'Refereeing Elm v Ash' }).getByText('Accept appointment').click();
  await today.getByLabel('Add a goal for Ash').click();
  await today.getByText('Continue with 1–0').click();
  await today.getByRole('button', { name: players[0].name }).click();
  await page.selectOption('select[name=side]', { label: 'Bay' });
  await page.selectOption('select[name=kind]', 'RED');
  await page.selectOption('select[name=player]', { label: 'Bo Marsh' });
  await page.fill('textarea[name=text]', 'A dog ran onto the pitch.');
  await page.click('text=Send report');
  await waitingCount(page, 2);
  await page.close();

  signal.set('none');
  const reopened = await phone.open(league.address + 'referee');
  await reopened.waitForSelector('text=Cards: Bo Marsh (Red)');
  await waitingCount(reopened, 2);
  await checkPage(reopened, 'offline-referee-phone', { whole: true });
  await reopened.close();

  await comeHome(phone, 2);
  assert.deepEqual(signal.effects(), ['answer', 'match-reports']);
  const desk = await ask('GET', league.season + 'desk');
  assert.equal(desk.appointments.find(x => x.number === 3).state, 'ACCEPTED');
  assert.deepEqual(desk.sheets.map(x => [x.text, ...x.cards.map(y => y.name)]), [['A dog ran onto the pitch.', 'Bo Marsh']]);
  const goals = await eventually(async () => (await ask('GET', league.season + 'goals')).matches[0]?.goals, 'the goal');
  assert.deepEqual(goals.map(x => x.player), [players[0].name]);
  const [{ score, revision }] = (await ask('GET', league.season + 'fixtures')).fixtures;
  assert.deepEqual([score.home, score.away, revision], [1, 0, 1]);
});

test("a club's official submits a line-up and reports a result with its scorer", async () => {
  const league = await makeLeague();
  const account = await makeAccount(league, 'Olga', 'TEAM_OWNER', { teams: ['ash'] });
  const phone = await preparedPhone(league, account, ['ash']);

  signal.set('none');
  const page = await phone.open();
  await page.getByText('Choose players for Ash').first().click();
  await page.getByRole('checkbox', { name: 'Amy Hill' }).check();
  await page.click('text=Save line-up (1)');
  await page.click('nav.bottom >> text=My club');
  await page.getByLabel('Add a goal for Ash').click();
  await page.getByRole('button', { name: 'Amy Hill' }).click();
  await page.click('text=Report 1–0');
  await waitingCount(page, 2);
  await checkPage(page, 'offline-club-phone', { whole: true });
  await page.close();

  await comeHome(phone, 2);
  assert.deepEqual(signal.effects(), ['line-ups', 'reports']);
  const desk = await ask('GET', league.season + 'desk?team=ash');
  assert.deepEqual(desk.line_ups.map(x => x.players.map(y => y.name)), [['Amy Hill']]);
  assert.deepEqual(desk.reports.map(x => [x.home.score.home, x.home.goals[0].player]), [[1, 'Amy Hill']]);
});

test("any contact after an erasure drops the saved pages, and an official's work is kept", async () => {
  const league = await makeLeague();
  const goals = [{ team: 'bay', player: 'Bo Marsh' }];
  await ask('POST', league.season + 'results', { number: 4, score: { home: 0, away: 1 }, goals });
  const account = await makeAccount(league, 'Olga', 'TEAM_OWNER', { teams: ['ash'] });
  const [official, visitor] = [await preparedPhone(league, account, ['ash']), await newPhone()];
  const scorers = league.season + 'stats';
  for (const phone of [official, visitor]) {
    const page = await phone.open(league.address + 'scorers');
    await page.waitForSelector('text=Bo Marsh');
    await waitUntilCached(page, [scorers], { isSignedIn: phone === official });
    await page.close();
  }
  signal.set('none');
  const atGround = await official.open();
  await atGround.getByText('Choose players for Ash').first().click();
  await atGround.getByRole('checkbox', { name: 'Amy Hill' }).check();
  await atGround.click('text=Save line-up (1)');
  await waitingCount(atGround, 1);
  await atGround.close();

  const erasure = `/v1/pyramids/${league.key}/people/bay.2/erasure`;
  await ask('POST', erasure, { confirm: 'bay.2' });
  await eventually(async () => (await ask('GET', erasure)).stage === 'ERASURE_COMPLETE', 'the erasure');
  const { edition } = await ask('GET', `/v1/pyramids/${league.key}/edition`);
  // The line-up does not get through, so it has to outlast the saved pages.
  signal.intercept = async x => x.method === 'POST' && { status: 503 };
  signal.set('good');
  for (const phone of [visitor, official]) {
    const page = await phone.open('/#/account');
    const isDropped = async () => !Object.values(await cachesOf(page)).flat().includes(scorers);
    await eventually(isDropped, 'the scorers are dropped');
    const editionOf = async path => (await caches.match(path))?.headers.get('Saved-Edition');
    if (phone === official)
      for (const path of [`/v1/leagues/${league.key}/teams/ash`, `/v1/pyramids/${league.key}/grounds`])
        await eventually(async () => (await page.evaluate(editionOf, path)) === edition, 'the next match is saved again');
    await page.close();
  }

  signal.set('none');
  for (const phone of [visitor, official]) {
    const page = await phone.open(league.address + 'scorers');
    await page.waitForSelector('text=The server cannot be reached');
    assert.doesNotMatch(await page.innerText('body'), /Marsh/u);
    await page.close();
  }
  const page = await official.open();
  await waitingCount(page, 1);
  await page.getByLabel('Add a goal for Ash').click();
  await page.getByRole('button', { name: 'Amy Hill' }).waitFor();
});
