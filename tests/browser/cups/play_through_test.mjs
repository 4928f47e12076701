// A secretary creates a 19-team cup on a phone and plays it to the end, on a cluster of three nodes
// of which one is killed part-way.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const cluster = new RealCluster({ name: 'cup' });
const browser = new RealBrowser();
const pyramid = '/v1/pyramids/valley';
const seasonPath = pyramid + '/seasons/now';
const cupPath = '/v1/leagues/valley.101/seasons/now';
const divisions = {
  'Division One': [
    ...['AFC Millbrook', 'Ashby Town', 'Eastfield United', 'Kings Arms', 'Northgate Rovers'],
    ...['Old Boys', 'Park Rangers', 'Railway Tavern', 'Red Lion', 'Westbury Athletic']
  ],
  'Division Two': [
    ...['Brookside', 'Church End', 'Dynamo Dockers', 'Elm Town', 'Harbour Lights'],
    ...['Oakwood', 'St Mary’s', 'The Plough', 'White Hart']
  ]
};
const started = Date.now();
const inDays = days => new Date(started + days * 86400000).toISOString().slice(0, 10);
/** The league plays weekly from here. The first week is also reserved for the cup, too late. */
const firstDate = inDays(7);
const cupDates = [firstDate, ...[150, 157, 164, 171].map(inDays)];
/** The node whose gateway the phone uses. */
let gateway = 1;
let token;
let page;
let taps = 0;

const keyOf = name => name.toLowerCase().replace(/\W+/gu, '-');

async function request(method, target, body) {
  const reply = await fetch(cluster.base(gateway) + target, {
    method,
    headers: {
      'Content-Type': 'application/json',
      ...(token && { Authorization: `Bearer ${token}` })
    },
    body: body && JSON.stringify(body)
  });
  return { ok: reply.ok, body: await reply.json() };
}

async function ask(method, target, body) {
  const reply = await request(method, target, body);
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(reply.body)}`);
  return reply.body;
}

const known = (target, fits = () => true) =>
  eventually(async () => {
    const { ok, body } = await request('GET', target);
    return ok && fits(body) && body;
  }, `${target}: ${fits}`);

const cup = fits => known(cupPath + '/cup', fits);
const leagueMatches = async () =>
  (await known(seasonPath)).divisions.filter(x => !x.division.cup).flatMap(x => x.list.fixtures);

/** More may follow a colon in a button's name. */
async function tap(label, within = page.locator('main')) {
  ++taps;
  const name = new RegExp(`^${label}(:.*)?$`, 'u');
  const [button, link] = ['button', 'link'].map(role => within.getByRole(role, { name }));
  await button.or(link).first().click();
}

const sees = text => page.locator('main').getByText(text).first().waitFor();
const roundCard = stage => page.locator('.cup-round').nth(stage - 1);
const openCup = () => page.goto(`${cluster.base(gateway)}/league/valley.101/now/cups/manage`);
/** Until a new draw has loaded, another week is shown, in which the teams may meet in the league. */
const rowOf = tie =>
  page
    .locator('.division-bar:text-is("Valley Cup") + ul .entry', { hasText: tie.home.name })
    .filter({ hasText: tie.away.name });

async function confirmDraw() {
  await page.getByRole('button', { name: /^Confirm draw/u }).waitFor();
  await page.getByText('Checking the league’s fixtures…').waitFor({ state: 'detached' });
  await tap('Confirm draw.*');
  await sees('Draw saved');
}

/** Types a score on This week. The match is in the future, which the page points out. */
async function typeScore(tie, home, away) {
  const row = rowOf(tie);
  await row.locator('input.goals').first().focus();
  await page.keyboard.type(`${home}${away}`);
  await page.keyboard.press('Enter');
  await tap(`Save ${home}–${away}`, row);
}

/** Draws a round if it needs a draw, and opens its week. */
async function beginRound(stage) {
  await openCup();
  if ((await cup()).stages[stage - 1].ready_to_draw) {
    await tap('Draw at random', roundCard(stage));
    await confirmDraw();
  }
  await tap('Enter results', roundCard(stage));
  return (await cup()).stages[stage - 1].ties;
}

const finished = stage => cup(x => x.stages[stage - 1].complete);

before(
  async () => {
    await Promise.all([cluster.start(3), browser.start()]);
    const first = {
      code: await cluster.firstCode(),
      account: 'erika',
      name: 'Erika',
      password: 'a whole sentence'
    };
    ({ token } = await ask('POST', '/v1/first-account', first));
    await ask('PATCH', pyramid, {
      settings: { name: 'Valley League', time_zone: 'Europe/London' },
      divisions: Object.keys(divisions).map((name, i) => ({ name, tier: i + 1 }))
    });
    const calendar = {
      start: firstDate,
      end: inDays(180),
      days: [{ weekday: new Date(firstDate).getUTCDay() || 7, kick_offs: ['10:30'] }]
    };
    const { lists } = await ask('POST', seasonPath + '/draft', {
      calendar: { ...calendar, end: inDays(7 * 9) },
      divisions: Object.entries(divisions).map(([name, teams], i) => ({
        league: `valley.${i + 1}`,
        name,
        meetings: 1,
        teams: teams.map(x => ({ team: keyOf(x), name: x }))
      }))
    });
    for (const { league, season, ...list } of lists)
      await ask('POST', `/v1/leagues/${league}/seasons/${season}/fixtures`, list);
    const competitions = lists.map(({ league }) => ({ league, players: 'ADULTS' }));
    await ask('PATCH', '/v1/leagues/valley/rules', { disclosure: { competitions } });
    const cup_dates = cupDates.map(start => ({ start }));
    await ask('PUT', seasonPath + '/calendar', { calendar: { ...calendar, cup_dates } });
    page = await browser.open({ viewport: sizes.phone, hasTouch: true, timezoneId: 'UTC' });
    page.expectsRefusals = true;
    page.on('dialog', x => x.accept());
    await page.addInitScript(
      x =>
        sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'erika', token: x })),
      token
    );
  },
  { timeout: 120000 }
);

after(async () => {
  await browser.stop();
  await cluster.stop();
});

test('a 19-team cup is created and drawn in six taps, which also move the league matches in its way', async () => {
  const before = await leagueMatches();
  await page.goto(`${cluster.base(gateway)}/league/valley.1/now/weekend`);
  await page.locator('.entry').first().waitFor();
  await tap('Fixtures', page.locator('nav.bottom'));
  await tap('Create cup');
  ++taps;
  await page.getByLabel('Cup name').fill('Valley Cup');
  await sees(/^19 teams, 5 rounds, .* Preliminary round: 3 ties, 13 byes\.$/u);
  await checkPage(page, 'cup-create', { whole: true });
  await tap('Create cup');
  await roundCard(1).waitFor();
  await checkPage(page, 'cup-undrawn', { whole: true });
  await tap('Draw at random', roundCard(1));
  await sees('will move to make room');
  await checkPage(page, 'cup-draw', { whole: true });
  const shown = await page.locator('.cup-draw li').allInnerTexts();
  const announced = await page.locator('.changed-matches li').count();
  assert.deepEqual(await leagueMatches(), before);
  await confirmDraw();
  assert.ok(taps <= 6, `${taps} taps`);
  await checkPage(page, 'cup-drawn', { whole: true });

  const { teams, format, stages } = await cup();
  assert.equal(teams.length, 19);
  assert.deepEqual(
    format.rounds.flatMap(x => x.dates),
    cupDates
  );
  assert.deepEqual(
    stages[0].ties.map(x => `${x.home.name} v ${x.away.name}`),
    shown
  );
  assert.equal((await known(cupPath + '/fixtures')).rules.time_zone, 'Europe/London');
  const playing = stages[0].ties.flatMap(x => [x.home.team, x.away.team]);
  const isInTheWay = x =>
    x.date === firstDate && (playing.includes(x.home) || playing.includes(x.away));
  const moved = (await leagueMatches()).map((x, i) => x.date !== before[i].date);
  assert.deepEqual(moved, before.map(isInTheWay));
  assert.equal(announced, before.filter(isInTheWay).length);
  assert.deepEqual((await known(seasonPath)).clashes, []);
});

test('a level tie is refused without penalties', async () => {
  const [level, ...others] = await beginRound(1);
  const { number } = level.matches[0];
  const refused = await request('POST', cupPath + '/results', {
    number,
    score: { home: 2, away: 2 }
  });
  assert.equal(refused.body.phrase.code, 'cup.shoot-out-needed');
  await typeScore(level, 2, 2);
  const row = rowOf(level);
  await sees('The tie is level.');
  await tap('Save result', row);
  assert.equal(await row.locator('[name=shootout-home]:invalid').count(), 1);
  await checkPage(page, 'cup-penalties');
  assert.ok(!(await cup()).stages[0].ties[0].matches[0].score);
  await row.locator('[name=shootout-home]').fill('3');
  await row.locator('[name=shootout-away]').fill('4');
  await tap('Save result', row);
  for (const tie of others) await typeScore(tie, 3, 0);
  const { stages } = await finished(1);
  assert.deepEqual(
    stages[0].ties.map(x => x.winner),
    [level.away.team, ...others.map(x => x.home.team)]
  );
});

test('the node that has the cup is killed during a round, and each result counts once', async () => {
  const { actors } = await known('/v1/cluster/actors?pattern=fixture-manager/valley.101/*', x =>
    x.actors.some(y => y.node)
  );
  const victim = actors.find(x => x.node).node;
  gateway = victim === 1 ? 2 : 1;
  const ties = await beginRound(2);
  assert.equal(ties.length, 8);
  for (const [i, tie] of ties.entries()) {
    await typeScore(tie, i + 2, 0);
    if (i === 2) cluster.kill(victim);
  }
  const { stages } = await finished(2);
  assert.deepEqual(
    stages[1].ties.map(({ matches: [x] }) => [x.score.home, x.revision]),
    ties.map((x, i) => [i + 2, x.matches[0].revision + 1])
  );
});

test('a result is overturned after the next round was played, once the consequences are confirmed', async () => {
  for (const tie of await beginRound(3)) await typeScore(tie, 2, 0);
  const { stages } = await finished(3);
  const [overturned] = stages[1].ties;
  const at = stages[2].ties.findIndex(x => [x.home.team, x.away.team].includes(overturned.winner));
  const cancelled = stages[2].ties[at];
  await page.getByLabel('Previous week').click();
  const row = rowOf(overturned);
  await row.locator('.more-button').click();
  await tap('Overturn result', row);
  await row.getByLabel('Awarded to').selectOption({ label: overturned.away.name });
  await row.getByLabel('Was the match played?').selectOption('true');
  await tap('Award match', row);
  const consequences = await row.locator('.consequences').innerText();
  for (const side of [cancelled.home, cancelled.away])
    assert.ok(consequences.includes(side.name), consequences);
  await checkPage(page, 'cup-consequences');
  assert.deepEqual((await cup()).stages, stages);
  await tap('Confirm change', row);
  const now = await cup(x => x.stages[1].ties[0].winner === overturned.away.team);
  const replaced = now.stages[2].ties[at];
  assert.ok([replaced.home.team, replaced.away.team].includes(overturned.away.team));
  assert.equal(now.stages[1].ties[0].matches[0].score.home, overturned.matches[0].score.home);
  // The round has been played, so the new match needs a date of its own.
  await openCup();
  await tap('Date to be arranged', roundCard(3));
  await tap('Enter result');
  await page.fill('[name=goals-home]', '0');
  await page.fill('[name=goals-away]', '4');
  await tap('Save result');
  await finished(3);
});

test('the semi-finals and the final are played, and the winner is shown', async () => {
  for (const tie of await beginRound(4)) await typeScore(tie, 3, 2);
  await finished(4);
  const [final] = await beginRound(5);
  await typeScore(final, 0, 2);
  assert.equal((await cup(x => x.complete)).winner, final.away.team);
  await openCup();
  await sees(`Won by ${final.away.name}`);
  await checkPage(page, 'cup-won', { whole: true });
  assert.deepEqual(browser.watched.complaints, []);
});
