// The to-do list of club officials and referees on a phone, and the links that emails lead to.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { becomes, startServer } from '../../support/league/club_league.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { inDays, signIn, YouthLeague } from '../../support/league/club_fixture.mjs';

const browser = new RealBrowser();
let cluster, server;
let leagues = 0;

before(async () => {
  ({ cluster, server } = await startServer('due-page'));
  await browser.start();
});

afterEach(async () => {
  await browser.releaseAll();
  assert.deepEqual(browser.watched.complaints.splice(0), []);
});

after(async () => {
  await browser.stop();
  await cluster.stop();
});

const newLeague = (...size) => new YouthLeague(server, `valley${++leagues}`).create(...size);
const button = (place, name) => place.getByRole('button', { name, exact: typeof name === 'string' }).first();
const taskCard = (page, text) => page.locator('.due-tasks > .card', { hasText: text });
const taskTitles = page => page.locator('.due-tasks > .card > h2').allInnerTexts();
const dueCount = page => page.locator('nav.bottom .due-count').allTextContents();
const plus = (card, team) => button(card, `Add a goal for ${team}`);

const allowTransfers = x =>
  x.op('PUT', `/v1/leagues/${x.division(1)}/rules`, { rules: { windows: [{ name: 'Always', from: '01-01', to: '12-31' }] } });

test('an official with three teams reports three results with scorers in 25 taps and 10 keys', async () => {
  const x = await newLeague(19, 3);
  await x.addCup('fir-u13', 'oak-u13');
  const teams = ['ash-u12', 'ash-u13', 'ash-u14'];
  const jo = await x.account('jo', 'TEAM_OWNER', teams);
  await x.report('op', x.division(3), 'elm-u14', 1, [2, 1], { goals: [{ team: 'elm-u14', player: 'Fay Elm' }] });
  const page = await browser.open({ viewport: sizes.phone, hasTouch: true });
  await page.goto(server.base + '/#/account');
  const requested = new Set();
  page.on('request', y => y.method() === 'GET' && y.url().includes('/v1/') && requested.add(new URL(y.url()).pathname));
  await signIn(page, jo);
  await becomes(() => taskTitles(page), ['Ash U14 v Elm U14', 'Ash U12 v Elm U12', 'Ash U13 v Elm U13']);
  assert.match(page.url(), /#\/due$/u);
  assert.deepEqual(await dueCount(page), ['3 open']);
  await page.evaluate(() => {
    window.effort = { click: 0, keydown: 0 };
    for (const type in window.effort) addEventListener(type, event => event.isTrusted && ++window.effort[type], true);
  });

  const u14 = taskCard(page, 'Ash U14');
  await button(u14, '3 Cleo Ash').tap();
  await button(u14, 'Someone else').tap();
  await u14.getByLabel('Scorer’s name').tap();
  await page.keyboard.type('Zoe New');
  await checkPage(page, 'due-confirm-phone', { whole: true });
  await button(u14, 'Confirm 2–1').tap();

  const u12 = taskCard(page, 'Ash U12');
  for (const team of ['Ash U12', 'Ash U12', 'Ash U12', 'Elm U12']) await plus(u12, team).tap();
  for (const name of ['1 Ada Ash', '1 Ada Ash', 'Own goal']) await button(u12, name).tap();
  await u12.getByLabel('Penalty by Ada Ash').first().tap();
  assert.equal(await button(u12, '2 Bea Ash').count(), 0, 'there cannot be more scorers than goals');
  await checkPage(page, 'due-scorers-phone', { whole: true });
  await button(u12, 'Report 3–1').tap();

  const u13 = taskCard(page, 'Ash U13');
  for (const team of ['Ash U13', 'Ash U13', 'Elm U13', 'Elm U13']) await plus(u13, team).tap();
  for (const name of ['2 Bea Ash', '4 Dara Ash', 'Report 2–2']) await button(u13, name).tap();

  await page.getByText('Nothing to do').waitFor();
  const effort = await page.evaluate(() => window.effort);
  assert.ok(effort.click >= 15 && effort.click <= 25 && effort.keydown <= 10, JSON.stringify(effort));
  assert.deepEqual(await dueCount(page), []);
  const others = [...requested].filter(y => /valley\d+\.([4-9]|\d\d+)\//u.test(y));
  assert.deepEqual(others, [], 'nothing is read from the 17 other competitions');
  assert.ok(requested.size <= 30, [...requested].join('\n'));
  await checkPage(page, 'due-done-phone', { whole: true });

  await becomes(async () => (await x.desk(x.division(2))).reports.length, 1);
  await x.report('op', x.division(1), 'elm-u12', 1, [3, 1]);
  await x.report('op', x.division(2), 'elm-u13', 1, [2, 2]);
  await becomes(
    () => Promise.all([1, 2, 3].map(n => x.scorers(x.division(n), 1))),
    [
      ['ash-u12: (og)', 'ash-u12: Ada Ash', 'ash-u12: Ada Ash (pen)'],
      ['ash-u13: Bea Ash', 'ash-u13: Dara Ash'],
      ['ash-u14: Cleo Ash', 'ash-u14: Zoe New', 'elm-u14: Fay Elm']
    ]
  );
  await page.goto(server.base + x.page(x.division(3), 'match/1'));
  await page.getByText('Zoe New').waitFor();
  await page.locator('nav.bottom').getByText('My club').click();
  await page.getByRole('heading', { name: 'Ash U14', level: 1 }).waitFor();
  await page.locator('.tabs').getByText('Ash U12').click();
  await page.getByText('Scorers: Ada Ash (pen.), Ada Ash, Own goal').waitFor();
});

/** Jo runs Ash U12 and Ash U13, referees in the U13 division, and has one task of every kind. */
async function busyOfficial() {
  const x = await newLeague(2);
  const [u12, u13] = [1, 2].map(x.division);
  const jo = await x.account('jo', 'TEAM_OWNER', ['ash-u12', 'ash-u13']);
  await x.addCup('ash-u13', 'elm-u12');
  await x.setRules(u12, { line_ups: true, cards: true, registration: true });
  await x.setRules(u13, { referees: true, cards: true });
  await x.setRules(x.cup, { line_ups: false });
  const ada = { player: 'ash-u12.1', name: 'Ada Ash' };
  await x.op('POST', x.path(u12, 'line-ups'), { team: 'ash-u12', number: 1, players: [ada] });
  await x.report(jo, u12, 'ash-u12', 1, [2, 1]);
  await x.report('op', u12, 'elm-u12', 1, [1, 1]);
  await x.report('op', u13, 'elm-u13', 1, [0, 0]);
  await x.appoint(u13, 2, jo);
  await x.appoint(u13, 4, jo);
  await x.op('POST', x.path(u13, 'requests'), { team: 'oak-u13', number: 5, date: inDays(22), reason: 'School trip' });
  await x.op('POST', x.path(u12, 'suspensions'), { team: 'ash-u12', ...ada, matches: 2, reason: 'Misconduct' });
  await x.op('POST', x.path(u12, 'registrations'), { team: 'ash-u12', players: [{ player: 'ash-u12.2', name: 'Bea Ash' }] });
  await x.op('PUT', x.path(u12, 'registrations'), { team: 'ash-u12', approved: false, reason: 'No photo' });
  await allowTransfers(x);
  await x.op('POST', `/v1/leagues/${u13}/teams/oak-u13/transfers/proposals`, { with: 'ash-u12', buys: true, player: ada.player });
  await x.op('POST', `/v1/pyramids/${x.key}/grounds`, { name: 'Mill Field', address: '1 Mill Lane', teams: ['fir-u12', 'fir-u13'] });
  return { x, u12, u13, jo };
}

test('every kind of task is listed, the most urgent first, and is done in place', async () => {
  const { x, u12, u13, jo } = await busyOfficial();
  const page = await x.phone(browser, jo, '/', { viewport: { width: 320, height: 700 } });
  await becomes(
    () => taskTitles(page),
    [
      ...['Ash U12 v Elm U12', 'Ash U13 v Elm U13', 'Fir U13 v Oak U13', 'Ash U13 v Elm U12'],
      ...['Requests to rearrange', 'Oak U13 v Elm U13', 'Suspended players: Ash U12'],
      ...['Line-up: Fir U12 v Ash U12', 'Transfer offers', 'Rejected registrations: Ash U12']
    ]
  );
  assert.deepEqual(await dueCount(page), ['9 open']);
  await taskCard(page, 'Ash U12 v Elm U12').getByText('Disputed score').waitFor();
  await taskCard(page, 'Transfer offers').getByText('from Ash U12 to Oak U13').waitFor();
  await taskCard(page, 'Transfer offers').getByText('The player is suspended for 2 more matches.').waitFor();
  await taskCard(page, 'Fir U13 v Oak U13').getByText('Mill Field').waitFor();
  const map = page.locator('.coming li', { hasText: 'Fir U12 v Ash U12' }).getByRole('link', { name: /map/iu });
  assert.match(await map.getAttribute('href'), /Mill%20Lane/u);
  await checkPage(page, 'due-full-phone', { whole: true });
  const large = await page.evaluateHandle(() => document.documentElement.style);
  await large.evaluate(style => (style.fontSize = '200%'));
  await checkPage(page, 'due-full-large-text', { whole: true });
  await large.evaluate(style => (style.fontSize = ''));

  const steps = [
    ['Ash U12 v Elm U12', 'Accept 1–1', 'Ada Ash', 'Confirm 1–1'],
    ['Ash U13 v Elm U13', 'Confirm 0–0'],
    ['Fir U13 v Oak U13', 'Continue with 0–0', 'Send report'],
    ['Valley Cup', 'Add a goal for Elm U12', /^Report 0–1/u],
    ['Requests to rearrange', 'Agree'],
    ['Oak U13 v Elm U13', 'Accept appointment'],
    ['Transfer offers', 'Decline'],
    ['Rejected registrations', 'Ask again'],
    ['Line-up: Fir', 'Choose players for Ash U12']
  ];
  for (const [text, ...names] of steps) for (const name of names) await button(taskCard(page, text), name).click();
  await page.getByLabel('3 Cleo Ash').check();
  await button(page, 'Save line-up (1)').click();
  await becomes(async () => (await x.desk(u12, 'ash-u12')).line_ups.length, 2);
  await becomes(() => x.scorers(u12, 1), ['ash-u12: Ada Ash']);
  const desk = await x.desk(u13);
  assert.deepEqual([desk.consents[0].agrees, desk.appointments[1].state, desk.sheets.length], [true, 'ACCEPTED', 1]);
  // Without this device's own entries, the list shows only what the server has.
  await page.reload();
  await becomes(() => taskTitles(page), ['Suspended players: Ash U12']);
  assert.deepEqual(await dueCount(page), []);
});

test('a link opens on its item after signing in, and says when it is done', async () => {
  const { x, u12, u13, jo } = await busyOfficial();
  const page = await browser.open({ viewport: sizes.phone });
  const linked = page.locator('.linked');
  const opens = async (address, text) => {
    if (address) await page.goto(server.base + address);
    await linked.getByText(text).first().waitFor();
    await page.waitForFunction(() => document.activeElement.matches('.linked'));
    assert.ok((await linked.boundingBox()).y < sizes.phone.height / 3, address);
  };
  const request = x.page(u13, 'club/ash-u13?match=5');
  await page.goto(server.base + request);
  await page.locator('main').getByRole('link', { name: 'Sign in' }).click();
  await signIn(page, jo);
  await opens('', 'School trip');
  await checkPage(page, 'club-link-request-phone');
  await Promise.all([page.waitForResponse('**/consent'), button(linked, 'Agree').click()]);
  await linked.getByText('nothing more to do').waitFor();
  await x.op('POST', x.path(u13, 'requests/1/answer'), { granted: true });
  await opens(request, 'The league approved the request');
  await opens(x.page(x.cup, 'club/ash-u13?match=1'), 'Valley Cup');
  await opens(x.page(u12, 'club/ash-u12?match=1'), 'The two reports differ');
  await opens(x.page(u12, 'club/ash-u12?match=99'), 'not in your fixtures');
  await opens(x.page(u12, 'club/ash-u12?show=suspensions'), 'Misconduct');
  await opens(x.page(u13, 'club/ash-u13?show=suspensions'), 'None of your players is suspended');
  await opens(x.page(u12, 'club/ash-u12?show=transfers'), 'Ada Ash');
  await checkPage(page, 'club-full-phone', { whole: true });
  await button(linked, 'Decline').click();
  await linked.getByText('No transfer offer is waiting').waitFor();
  await opens(x.page(u13, 'referee?match=4'), 'Oak U13 v Elm U13');
  await checkPage(page, 'referee-link-phone', { whole: true });
  await button(linked, 'Decline').click();
  await linked.getByText('You are not the referee of this match').waitFor();
  await page.goto(server.base + x.page(u12, 'club/oak-u12?match=2'));
  await page.getByText('This is not one of your teams').waitFor();
});

test('a referee without signal names scorers and books players who are not in the line-up', async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  await x.setRules(u12, { referees: true, cards: true, line_ups: true });
  const rita = await x.account('rita', 'VIEWER');
  await x.appoint(u12, 1, rita);
  for (const team of ['ash-u12', 'elm-u12']) await x.lineUp(u12, 1, team, [1, 2, 4]);
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(server.base + '/#/account');
  const squads = ['ash', 'elm'].map(team => page.waitForResponse(`**/teams/${team}-u12`).then(y => y.finished()));
  await signIn(page, rita);
  const card = taskCard(page, 'Ash U12 v Elm U12');
  await Promise.all([card.waitFor(), ...squads]);
  page.expectsRefusals = true;
  await page.context().setOffline(true);
  for (const name of ['Add a goal for Ash U12', 'Add a goal for Elm U12', 'Continue with 1–1', '1 Ada Ash', '2 Bea Elm'])
    await button(card, name).click();
  await card.locator('select[name=player]').selectOption({ label: 'Cleo Ash (not in the line-up)' });
  await card.locator('select[name=kind]').selectOption('RED');
  await button(card, 'Add card').click();
  await card.locator('select[name=side]').selectOption({ label: 'Elm U12' });
  await card.locator('select[name=player]').selectOption({ label: 'Someone else' });
  await card.locator('select[name=kind]').selectOption('RED');
  await card.getByLabel('Player’s name').fill('Kim Guest');
  await checkPage(page, 'due-referee-phone', { whole: true });
  await button(card, 'Send report').click();
  await page.locator('.due-recent').getByText('Cards: Cleo Ash (Red), Kim Guest (Red)').waitFor();
  await page.context().setOffline(false);
  await becomes(() => x.scorers(u12, 1), ['ash-u12: Ada Ash', 'elm-u12: Bea Elm']);
  const { suspensions } = await x.desk(u12);
  assert.deepEqual(suspensions.map(y => [y.player, y.name]), [['ash-u12.3', 'Cleo Ash'], ['', 'Kim Guest']]);
});

test('a referee who was offline sees both scores, the decision, and how the scorers differ', async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  await x.setRules(u12, { referees: true });
  const rita = await x.account('rita', 'VIEWER');
  for (const number of [1, 3]) await x.appoint(u12, number, rita);
  const page = await x.phone(browser, rita, '/#/due');
  const card = page.getByRole('region', { name: 'Refereeing Ash U12 v Elm U12' });
  await taskCard(page, 'Fir U12 v Ash U12').waitFor();
  assert.equal(await page.getByText('You have no more matches').count(), 0);
  page.expectsRefusals = true;
  await page.context().setOffline(true);
  for (const name of ['Add a goal for Ash U12', 'Continue with 1–0', '3 Cleo Ash', 'Send report']) await button(card, name).click();
  for (const team of ['ash-u12', 'elm-u12']) await x.report('op', u12, team, 1, [2, 0]);
  await page.context().setOffline(false);
  const disputed = taskCard(page, 'You reported 1–0. The saved result is 2–0. The league will decide.');
  await becomes(async () => (await x.desk(u12)).reports.map(y => y.state), ['RESULT_DISPUTED']);
  await disputed.waitFor();
  await page.reload();
  await disputed.getByText('Scorers: Cleo Ash').waitFor();
  await checkPage(page, 'due-referee-dispute', { whole: true });
  await x.op('DELETE', x.path(u12, 'reports/1'));
  const decided = 'You reported 1–0. The league has decided that the result is 2–0.';
  await page.goto(server.base + x.page(u12, 'match/1'));
  await page.getByText(decided).waitFor();
  await page.setViewportSize(sizes.desktop);
  await checkPage(page, 'match-referee-decision');
  await page.goto(server.base + '/#/due');
  await card.getByText(decided).waitFor();

  const goals = name => [{ team: 'ash-u12', player: name }];
  const report = { account: rita, number: 1, score: { home: 3, away: 0 }, goals: goals('Eve Ash') };
  await server.must(rita, 'POST', x.path(u12, 'match-reports'), report);
  await page.reload();
  await button(card, 'Accept 2–0').click();
  await becomes(async () => (await x.desk(u12)).reports, []);
  await server.must(rita, 'POST', x.path(u12, 'match-reports'), { ...report, score: { home: 2, away: 0 } });
  await x.report('op', u12, 'ash-u12', 1, [2, 0], { goals: goals('Dara Ash') });
  const difference = 'Scorers for Ash U12: the referee named Eve Ash, and the club named Dara Ash.';
  await page.reload();
  await card.getByText(difference).waitFor();
  const jo = await x.account('jo', 'TEAM_OWNER', ['ash-u12']);
  for (const [who, address] of [[jo, '/#/due'], ['op', x.page(u12, 'match/1')]]) {
    const other = await x.phone(browser, who, address);
    await other.getByText(difference).waitFor();
    await checkPage(other, `scorer-difference-${who === jo ? 'club' : 'league'}`, { whole: true });
    await other.close();
  }
});

test("a result that arrives while a referee is writing does not replace the referee's score", async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  await x.setRules(u12, { referees: true });
  const rita = await x.account('rita', 'VIEWER');
  await x.appoint(u12, 1, rita);
  const page = await x.phone(browser, rita, '/#/due');
  const card = page.getByRole('region', { name: 'Refereeing Ash U12 v Elm U12' });
  for (const name of ['Add a goal for Ash U12', 'Continue with 1–0', '3 Cleo Ash']) await button(card, name).click();
  await x.op('POST', x.path(u12, 'results'), { number: 1, score: { home: 0, away: 2 } });
  await card.getByText('A result of 0–2 has just been saved. If you send your score of 1–0').waitFor();
  await checkPage(page, 'due-referee-overtaken', { whole: true });
  await button(card, 'Send report').click();
  await card.getByText('You reported 1–0. The saved result is 0–2.').waitFor();
  // The page shows a report while it is still on its way.
  await becomes(async () => (await x.desk(u12)).reports.length, 1);
  const [{ referee }] = (await x.desk(u12)).reports;
  assert.deepEqual([referee.score.home, referee.goals.map(y => y.player)], [1, ['Cleo Ash']]);
});

test('a club adds scorers and cards afterwards, and a refused report keeps its input', async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  await x.setRules(u12, { cards: true, referees: true });
  await x.op('POST', x.path(u12, 'results'), { number: 1, score: { home: 1, away: 0 } });
  const page = await x.phone(browser, await x.account('jo', 'TEAM_OWNER', ['ash-u12']));
  const card = page.locator('.due-recent .report');
  await button(card, 'Add scorers').click();
  await button(card, '5 Eve Ash').click();
  await card.getByText('Your players’ cards').click();
  await card.locator('select[name=player]').selectOption({ label: 'Bea Ash' });
  // The league appoints a referee while the report is on its way.
  const rita = await x.account('rita', 'VIEWER');
  await page.route('**/reports', route => x.appoint(u12, 1, rita).then(() => route.continue()), { times: 1 });
  page.expectsRefusals = true;
  await button(card, 'Save changes').click();
  await card.getByText('The referee or the league reports the cards').waitFor();
  await x.appoint(u12, 1, '');
  await page.reload();
  await button(card, 'Add scorers').click();
  await card.getByText('Your players’ cards (1)').waitFor();
  await button(card, 'Save changes').click();
  await becomes(() => x.scorers(u12, 1), ['ash-u12: Eve Ash']);
  assert.deepEqual((await x.desk(u12)).sheets[0].cards.map(y => [y.player, y.kind]), [['ash-u12.2', 'YELLOW']]);
  await button(card, 'Edit scorers').click();
  await button(card, 'Remove goal: Eve Ash').click();
  await button(card, 'Save changes').click();
  await becomes(() => x.scorers(u12, 1), []);
});

test('a club that adds a card keeps those that were set aside with the result', async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  const jo = await x.account('jo', 'TEAM_OWNER', ['ash-u12']);
  const score = { home: 0, away: 0 };
  await x.setRules(u12, { cards: true });
  await x.op('POST', x.path(u12, 'results'), { number: 1, score });
  const cards = [{ team: 'ash-u12', player: 'ash-u12.2', name: 'Bea Ash', kind: 'RED' }];
  await x.op('POST', x.path(u12, 'reports'), { number: 1, team: 'ash-u12', score, cards });
  await x.op('DELETE', x.path(u12, 'results/1'), {});
  const page = await x.phone(browser, jo, x.page(u12, 'club/ash-u12'));
  const card = page.getByRole('region', { name: 'Ash U12 v Elm U12' });
  await card.getByText('Cards that do not count until the match has a result: Bea Ash (Red)').waitFor();
  await card.getByText('Your players’ cards (1)').click();
  await card.locator('select[name=player]').selectOption({ label: 'Eve Ash' });
  await checkPage(page, 'due-set-aside-phone', { whole: true });
  await button(card, 'Report 0–0').click();
  await becomes(async () => (await x.desk(u12)).sheets[0].cards.map(y => y.name), ['Bea Ash', 'Eve Ash']);
});

for (const place of ['due', 'referee'])
  test(`a referee's unsent report stays when the result arrives and moves its card: ${place}`, async () => {
    const x = await newLeague();
    const u12 = x.division(1);
    await x.setRules(u12, { referees: true });
    const rita = await x.account('rita', 'VIEWER');
    await x.appoint(u12, 1, rita);
    const page = await x.phone(browser, rita, place === 'due' ? '/#/due' : x.page(u12, place));
    const card = page.getByRole('region', { name: 'Refereeing Ash U12 v Elm U12' });
    for (const name of ['Add a goal for Ash U12', 'Continue with 1–0', '3 Cleo Ash']) await button(card, name).click();
    const note = card.getByLabel('Notes for the league');
    await note.fill('No corner flags.');
    const first = await card.elementHandle();
    await x.op('POST', x.path(u12, 'results'), { number: 1, score: { home: 1, away: 0 } });
    await page.waitForFunction(y => !y.isConnected, first);
    assert.equal(await note.count(), 1, 'the form is still open');
    await button(card, 'Send report').click();
    await becomes(async () => (await x.desk(u12)).sheets.map(y => y.text), ['No corner flags.']);
    await becomes(() => x.scorers(u12, 1), ['ash-u12: Cleo Ash']);
  });

test("a club's unsent scorers stay when the opponents' report moves the card, but not once discarded", async () => {
  const x = await newLeague();
  const u12 = x.division(1);
  const jo = await x.account('jo', 'TEAM_OWNER', ['ash-u12']);
  await x.report(jo, u12, 'ash-u12', 1, [1, 0]);
  const page = await x.phone(browser, jo, x.page(u12, 'club/ash-u12'));
  const card = page.getByRole('region', { name: 'Ash U12 v Elm U12' });
  for (const name of ['Add scorers', '5 Eve Ash']) await button(card, name).click();
  const first = await card.elementHandle();
  await x.report('op', u12, 'elm-u12', 1, [1, 0]);
  await page.waitForFunction(y => !y.isConnected, first);
  assert.equal(await button(card, 'Remove goal: Eve Ash').count(), 1, 'the form is still open');
  await button(card, 'Save changes').click();
  await becomes(() => x.scorers(u12, 1), ['ash-u12: Eve Ash']);

  for (const name of ['Edit scorers', 'Remove goal: Eve Ash']) await button(card, name).click();
  page.once('dialog', dialog => dialog.accept());
  await page.locator('nav.bottom').getByText('To do').click();
  await page.locator('.due-recent').getByText('Scorers: Eve Ash').waitFor();
});

test('an administrator lands on the list only if they also run a team or referee', async () => {
  const x = await newLeague();
  const plain = await x.phone(browser, await x.account('pat', 'LEAGUE_ADMINISTRATOR'));
  await plain.waitForURL('**/weekend');
  await plain.goto(server.base + '/#/due');
  await plain.getByText('You have no team or appointment').waitFor();
  await checkPage(plain, 'due-empty-phone');
  await plain.goto(server.base + x.page(x.division(1), 'club/fir-u12'));
  await button(plain, 'Report 0–0').waitFor();
  await browser.release(plain);
  const page = await x.phone(browser, await x.account('erika', 'LEAGUE_ADMINISTRATOR', ['oak-u12']));
  await becomes(() => taskTitles(page), ['Fir U12 v Oak U12']);
  await checkPage(page, 'due-admin-phone');
  await page.getByText('League admin tasks').click();
  await page.waitForURL('**/weekend');
  assert.deepEqual(await dueCount(page), ['1 open']);
  await page.locator('nav.bottom').getByText('More').click();
  await page.locator('main').getByText('Table', { exact: true }).waitFor();
  await page.setViewportSize(sizes.desktop);
  await page.locator('nav.menu').getByText('To do').click();
  await taskCard(page, 'Fir U12').waitFor();
  await checkPage(page, 'due-admin-desktop', { whole: true });
});
