// Match day on officials' phones, and what a visitor sees of it.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { becomes, season } from '../../support/league/club_league.mjs';
import { openAs } from '../../support/league/keyed_league.mjs';
import { MatchDayLeague, playerOf } from '../../support/league/match_day_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';

const browser = new RealBrowser();
const narrow = { width: 320, height: 640 };
let front, server;
before(
  async () => ([{ front, server }] = await Promise.all([startServer('match-day-page', RealNode), browser.start()]))
);
afterEach(() => browser.releaseAll());
after(() => Promise.all([browser.stop(), front.stop()]));

const pageOf = (x, rest) => `/league/${x.first}/${season}/${rest}`;
const check = (page, name) => checkPage(page, `match-day-${name}`, { whole: true });

async function open(account, address, viewport = sizes.phone, locale = 'en-GB') {
  const page = await openAs(browser, server, account, { viewport, locale });
  await page.goto(server.base + address);
  return page;
}

async function tap(place, ...names) {
  for (const name of names) await place.getByRole('button', { name }).first().click();
}

async function record(page, button, minute, choice) {
  await tap(page, button);
  await page.getByLabel('Minute').fill(String(minute));
  await tap(page, choice);
}

test('a referee records a match, partly offline, while a visitor watches', async () => {
  const x = await new MatchDayLeague(server, 'live').create();
  const visitor = await open(null, `/league/${x.key}`, { width: 1366, height: 800 });
  const page = await open(x.referee, pageOf(x, 'referee'), narrow);
  await tap(page, 'Record live score', 'Kick-off', 'Goal for Ash');
  assert.match(await page.getByLabel('Minute').inputValue(), /^[12]$/u);
  await page.getByLabel('Minute').fill('12');
  await check(page, 'goal');
  await tap(page, 'Ann Ashley');
  await visitor.locator('.match', { hasText: /1–0.*Live, not final/u }).waitFor();
  await check(visitor, 'home');
  for (const rest of ['fixtures', 'team/ash', 'match/1']) {
    await visitor.goto(server.base + pageOf(x, rest));
    await visitor.getByText('Live, not final').waitFor();
  }

  await page.context().setOffline(true);
  await record(page, 'Goal for Ash', 14, 'Save without a scorer');
  await tap(page, 'Remove 14′ Goal');
  await record(page, 'Card for Birch', 30, 'Cleo Birchley');
  await tap(page, 'Half-time', 'Second half');
  await record(page, 'Goal for Birch', 58, 'Bea Birchley');
  await becomes(() => page.locator('.live-recorder').getByText('Not sent yet').count(), 4);
  assert.deepEqual(await page.locator('.score-number').allInnerTexts(), ['1', '1']);
  await check(page, 'recorder');
  await page.context().setOffline(false);
  await visitor.locator('.big-score', { hasText: '1–1' }).waitFor();
  assert.match(await visitor.innerText('.goals'), /12′.*Ann Ashley.*30′.*Yellow card.*Half-time.*58′.*1–1/su);
  await check(visitor, 'match-desktop');
  await visitor.setViewportSize(narrow);
  await check(visitor, 'match-phone');

  await tap(page, 'Full time');
  await visitor.getByText('Full time, unconfirmed').waitFor();
  await tap(page, 'Continue with 1–1', 'Send report');
  await visitor.getByText('Full time, unconfirmed').waitFor({ state: 'detached' });
  await becomes(async () => (await x.op('GET', x.at('/goals'))).matches[0]?.goals.map(y => y.minute), [12, 58]);
  const [card] = (await x.desk(x.first)).sheets[0].cards;
  assert.deepEqual(card, { ...playerOf('birch', 3), team: 'birch', kind: 'YELLOW', minute: 30, id: 1 });
});

test('live scorers and cards reach the reports when the league enters the result first', async t => {
  const x = await new MatchDayLeague(server, 'late').create();
  const scorers = async number => (await x.op('GET', x.at(`/goals?number=${number}`))).matches[0]?.goals.length;
  async function play(number, team, sender) {
    for (const [i, kind] of ['GOAL', 'RED'].entries()) {
      const entry = { id: i + 1, kind, team, minute: 10, player: playerOf(team, 1) };
      await x.op('POST', x.at('/live-entries'), { number, ...sender, entry });
    }
    await x.result(x.first, number, 1, 0);
  }

  await t.test('the referee', async () => {
    await play(1, 'ash', { account: x.referee });
    await tap(await open(x.referee, '/#/due'), 'Match report', 'Send report');
    await becomes(() => scorers(1), 1);
  });
  await t.test('a club', async () => {
    await play(2, 'cedar', { team: 'cedar' });
    const page = await open(await x.official('cedar'), '/#/due');
    await tap(page, 'Confirm 1–0');
    await becomes(() => scorers(2), 1);
    assert.equal((await x.desk(x.first, '?team=cedar')).sheets[0].cards[0].name, 'Ann Cedarley');
    await page.locator('.result-form').waitFor({ state: 'detached' });
  });
});

test("a different result does not replace a referee's live score, and their report disputes it", async () => {
  const x = await new MatchDayLeague(server, 'overtaken').create();
  const page = await open(x.referee, '/#/due');
  const note = own => page.getByText(`A result of 1–1 has just been saved. If you send your score of ${own}`).waitFor();
  await tap(page, 'Record live score', 'Kick-off');
  await record(page, 'Goal for Ash', 12, 'Ann Ashley');
  await page.context().setOffline(true);
  await record(page, 'Goal for Ash', 20, 'Bea Ashley');
  const goals = [{ team: 'ash', player: 'Cleo Ashley' }];
  for (const team of ['ash', 'birch'])
    await x.op('POST', x.at('/reports'), { team, number: 1, score: { home: 1, away: 1 }, goals });
  await page.context().setOffline(false);
  await note('2–0');
  await record(page, 'Goal for Birch', 58, 'Bea Birchley');
  await note('2–1');
  await check(page, 'overtaken-recorder');
  await tap(page, 'Full time');
  await becomes(
    async () => (await x.op('GET', x.at(`/referees/${encodeURIComponent(x.referee)}`))).live_logs[0].entries.length,
    5
  );
  await page.reload();
  await note('2–1');
  await check(page, 'overtaken');
  await tap(page, 'Continue with 2–1', 'Send report');
  await becomes(async () => (await x.desk(x.first)).reports.map(y => y.state), ['RESULT_DISPUTED']);
  const [{ referee }] = (await x.desk(x.first)).reports;
  assert.deepEqual(
    referee.goals.map(y => y.player),
    ['Ann Ashley', 'Bea Ashley', 'Bea Birchley']
  );
});

test("a referee who accepts the league's result keeps their live cards, and is not asked again", async () => {
  const x = await new MatchDayLeague(server, 'accepted').create();
  const refereed = () => x.op('GET', x.at(`/referees/${encodeURIComponent(x.referee)}`));
  await x.op('PUT', x.at('/fixtures/2/referee'), { account: x.referee, name: 'Rita' });
  for (const [i, team] of ['ash', 'cedar'].entries())
    for (const [id, more] of [{ kind: 'RED', team, player: playerOf(team, 1) }, { kind: 'FULL_TIME' }].entries())
      await x.op('POST', x.at('/live-entries'), { number: i + 1, account: x.referee, entry: { id: id + 1, ...more } });
  await x.op('POST', x.at('/match-reports'), { number: 1, score: { home: 1, away: 0 } });
  await x.op('POST', x.at('/results'), { number: 2, score: { home: 3, away: 0, award: 'TO_HOME' } });
  const page = await open(x.referee, '/#/due');
  await tap(page, 'Accept 1–0', 'Accept 3–0');
  await becomes(async () => (await refereed()).live_logs, []);
  assert.deepEqual(
    (await refereed()).sheets.map(y => y.cards.map(z => z.name)),
    [['Ann Ashley'], ['Ann Cedarley']]
  );
  assert.deepEqual((await x.desk(x.first)).reports, []);
});

test("a live score adds only its own data to a visitor's first view", async () => {
  const x = await new MatchDayLeague(server, 'light').create();
  await x.op('POST', x.at('/live-entries'), { number: 1, team: 'ash', entry: { id: 1, kind: 'KICK_OFF' } });
  const page = await open(null, pageOf(x, 'table'));
  await page.getByText('Live, not final').waitFor();
  assert.equal(await page.locator('link[href$="/pages.css"]').count(), 0);
});

test('the home page asks for live scores less often than it polls', async () => {
  const x = await new MatchDayLeague(server, 'polling').create();
  const page = await open(null, `/league/${x.key}`);
  const starts = () =>
    page.evaluate(() => performance.getEntries().flatMap(y => (y.name.endsWith('/live-scores') ? [y.startTime] : [])));
  await becomes(async () => (await starts()).length > 0, true);
  for (let i = 0; i < 2; ++i) await page.waitForResponse('**/site');
  const [first, second = Infinity] = await starts();
  assert.ok(second - first > 9000, `${second - first} ms`);
});

test('clubs exchange line-ups and numbers, report from a live score, and explain a difference', async () => {
  const x = await new MatchDayLeague(server, 'clubs').create();
  await x.op('POST', x.at('/suspensions'), { team: 'ash', ...playerOf('ash', 3), matches: 1 });
  await x.op('POST', x.at('/line-ups'), {
    team: 'birch',
    number: 1,
    players: [1, 2, 3].map(n => playerOf('birch', n))
  });
  await x.op('POST', `/v1/leagues/${x.first}/teams/ash/players`, { player: { name: 'Di Ashley', shirt_number: 4 } });
  const ash = await open(x.ash, '/#/account');
  await ash.getByLabel('Telephone number').fill('+44 (0)7700 900123');
  await tap(ash, 'Share my number');
  await ash.getByRole('button', { name: 'Stop sharing' }).waitFor();
  await ash.goto(server.base + '/#/due');
  await tap(ash, 'Choose players for Ash');
  for (const [name, role] of Object.entries({ Ann: 'Captain', Bea: 'Captain', Cleo: 'Substitute', Di: 'Starts' })) {
    await ash.getByRole('checkbox', { name }).check();
    await ash.getByLabel(`Role of ${name}`).selectOption({ label: role });
  }
  assert.equal(await ash.getByText('Both line-ups', { exact: true }).count(), 0);
  await check(ash, 'line-up');
  await tap(ash, 'Save line-up');

  const birch = await open(x.birch, '/#/due');
  await tap(birch, 'Telephone numbers');
  await birch.waitForSelector('a[href="tel:+447700900123"]');
  await tap(birch, 'Both line-ups');
  assert.match(
    await birch.innerText('.team-sheets'),
    /Ann Ashley\s+2 Bea Ashley\s+Captain\s+4 Di Ashley\s+Substitutes\s+3 Cleo Ashley\s+Suspended/u
  );
  await check(birch, 'sheets');

  const german = await open(x.referee, pageOf(x, 'referee'), narrow, 'de-DE');
  await tap(german, 'Beide Aufstellungen', 'Liveticker starten', 'Anpfiff', 'Halbzeit');
  await check(german, 'german');

  await tap(ash, 'Record live score');
  await record(ash, 'Goal for Ash', 7, 'Ann Ashley');
  await record(ash, 'Goal for Birch', 9, 'Save goal');
  await check(ash, 'club-recorder');
  await tap(ash, 'Full time', 'Report 1–1');
  await tap(birch, 'Report a different score', 'Add a goal for Birch');
  await birch.getByLabel('Explain the difference').fill('We scored in added time.');
  await tap(birch, 'Report 1–2');
  await ash.getByText('We scored in added time.').waitFor();
  const [{ home, away }] = (await x.desk(x.first)).reports;
  assert.deepEqual([home.goals[0].minute, away.note], [7, 'We scored in added time.']);
});
