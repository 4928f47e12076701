// A cup's public pages in a real browser: on a phone, on a desktop, on paper and in another website.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import path from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { checkInBothColours, checkPage, pictures, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('cup-pages');
const browser = new RealBrowser();
const season = '2026-27';
const smallPhone = { width: 320, height: 640 };
let token;

async function send(method, where, body) {
  const reply = await fetch(`${front.base}/v1/${where}`, {
    method,
    headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${token}` },
    body: JSON.stringify(body)
  });
  const answer = await reply.text();
  assert.ok(reply.ok, `${where}: ${reply.status} ${answer}`);
  return answer && JSON.parse(answer);
}

const towns = 'Ash Bay Cole Dale Elm Fir Glen Holt Ivy Jay Kirk Lime Moor Nash Oak Pine'.split(' ');
const endings = [
  ...['Rovers', 'Town', 'United', 'Athletic', 'Wanderers', 'Albion', 'City', 'Rangers'],
  ...['Park', 'Villa', 'Harriers', 'Celtic', 'Swifts', 'Borough', 'Old Boys', 'Social Club']
];
const teams = count =>
  Array.from({ length: count }, (_, i) => {
    const name = `${towns[i % 16]} ${endings[(i + Math.floor(i / 16)) % 16]}`;
    return { team: name.toLowerCase().replaceAll(' ', '-'), name };
  });

const api = league => `leagues/${league}/seasons/${season}`;
const cupOf = league => send('GET', `${api(league)}/cup`);
const draw = (league, seed = 7) => send('POST', `${api(league)}/cup/draws`, { seed });

const create = (league, league_name, count, format) =>
  send('POST', `${api(league)}/cup`, { league_name, teams: teams(count), format, start: '2026-10-07' });

const play = (league, { home, away, number }, score) =>
  send('POST', `${api(league)}/results`, { home, away, number, score });

const correct = (league, { home, away, number }, score) =>
  send('PUT', `${api(league)}/results`, { home, away, number, score, confirm: true });

const openMatches = stage =>
  [...stage.ties, ...stage.groups].flatMap(x => x.matches).filter(x => x.number > 0 && !x.score);

/** Plays a round's open matches. By default, the home teams win. */
async function playRound(league, stage, scoreOf = () => ({ home: 2, away: 1 })) {
  for (const match of openMatches((await cupOf(league)).stages[stage - 1]))
    await play(league, match, scoreOf(match));
}

const onPenalties = { home: 1, away: 1, extra_time: true, shootout_home: 3, shootout_away: 4 };

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = (await front.firstLink()).split('/').at(-1);
    const account = { code, account: 'erika', name: 'Erika', password: 'a whole sentence' };
    const made = await fetch(front.base + '/v1/first-account', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(account)
    });
    ({ token } = await made.json());
    for (const team of teams(8)) await send('POST', 'leagues/mill.2/teams', team);
    await send('POST', `${api('mill.2')}/fixtures`, {
      league_name: 'Millbrook Division Two',
      teams: teams(8),
      start: '2026-09-05',
      end: '2027-05-29'
    });
    await create('mill.101', 'Millbrook Cup', 19, {
      preliminary_round: true,
      rules: { extra_time: true }
    });
    await draw('mill.101');
    await playRound('mill.101', 1, x => (x.tie === 1 ? onPenalties : { home: 3, away: 0 }));
    await draw('mill.101');
  },
  { timeout: 120000 }
);

afterEach(() => browser.releaseAll());

after(async () => {
  await browser.stop();
  await front.stop();
});

/** Opens a page of a competition, and waits for an element of it. */
async function open(league, rest, waitFor, options = { viewport: sizes.phone }) {
  const page = await browser.open(options);
  await page.goto(`${front.base}/league/${league}/${season}/${rest}`);
  await page.locator(`${waitFor} >> visible=true`).first().waitFor();
  return page;
}

const desktop = { viewport: sizes.desktop };
const shown = (page, selector) => page.locator(`${selector} >> visible=true`).allInnerTexts();

/** Prints a page, and leaves the PDF among the screenshots. */
async function sheetsOf(page, name) {
  const pdf = await page.pdf({ path: path.join(pictures, `${name}.pdf`), preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length;
}

test("a league's table is its division's, without the code for cups, and offers its cup", async () => {
  const page = await browser.open({ viewport: sizes.phone });
  const requested = [];
  page.on('request', x => requested.push(new URL(x.url()).pathname));
  await page.goto(front.base + '/league/mill');
  await page.click('.bottom >> text=Table');
  await page.waitForSelector('.table-page .league-table');
  assert.match(page.url(), /mill\.2/);
  assert.deepEqual(requested.filter(x => /cup/.test(x)), []);
  const picker = page.locator('.picker select').first();
  assert.deepEqual(await picker.locator('option').allInnerTexts(), [
    'Millbrook Division Two',
    'Millbrook Cup'
  ]);
  await picker.selectOption('mill.101');
  await page.waitForSelector('.bracket');
  assert.deepEqual(await shown(page, '.bottom a'), ['Home', 'Bracket', 'Fixtures', 'Forecast', 'Scorers']);
});

test('a phone shows one round at a time, beginning with the current one', async () => {
  const page = await open('mill.101', 'table', '.cup-tie', { viewport: smallPhone });
  assert.deepEqual(await shown(page, '.round-tabs [aria-pressed=true]'), ['Round 1']);
  assert.equal((await shown(page, '.cup-tie')).length, 8);
  await checkInBothColours(page, 'cup-round-phone', { whole: true });
  await page.click('.round-tabs >> text=Preliminary round');
  await page.waitForSelector('text=a.e.t., 4–3 on penalties');
  assert.equal((await shown(page, '.cup-tie')).length, 3);
  assert.match((await shown(page, '.round-notes li')).join(), /have byes\. Drawn at random with seed 7\./);
  await checkPage(page, 'cup-preliminary-phone', { whole: true });
  await page.click('.round-tabs >> text=Semi-finals');
  await page.waitForSelector('.chosen.cup-round >> text=To be drawn');
});

test('a result, a draw and an overturned result appear without reloading', async () => {
  const page = await open('mill.101', 'table', '.cup-tie', desktop);
  const { home, away, matches } = (await cupOf('mill.101')).stages[1].ties[0];
  await draw('mill.101');
  await page.waitForSelector(`text=${home.name} or ${away.name}`);
  await play('mill.101', matches[0], { home: 0, away: 5 });
  const quarterFinals = page.locator('.cup-round', { hasText: 'Quarter-finals' });
  await quarterFinals.getByRole('link', { name: away.name }).waitFor();
  await correct('mill.101', matches[0], { home: 0, away: 5, award: 'TO_HOME' });
  await quarterFinals.getByRole('link', { name: home.name }).waitFor();
  await page.waitForSelector('.tie-verdict:text("Awarded")');
  await checkInBothColours(page, 'cup-tree-desktop', { whole: true });
});

test('with a draw for each round, every tie still stands between the ties that lead to it', async () => {
  const page = await open('mill.101', 'table', '.cup-tie', desktop);
  const columns = await page.$$eval('.cup-round', rounds =>
    rounds.map(round =>
      [...round.querySelectorAll('.cup-tie')].map(tie => {
        const { top, height } = tie.getBoundingClientRect();
        const names = [...tie.querySelectorAll('.tie-name')].map(x => x.textContent);
        return { names, middle: top + height / 2 };
      })
    )
  );
  assert.equal(columns[2].length, 4);
  for (const { names, middle } of columns[2]) {
    const [first, second] = names.map(name =>
      columns[1].findIndex(x => x.names.includes(name.split(' or ')[0]))
    );
    assert.equal(second, first + 1, names.join());
    assert.ok(Math.abs(middle - (columns[1][first].middle + columns[1][second].middle) / 2) < 1);
  }
});

test("a winner's bye in a later round keeps its path unbroken", async () => {
  await create('byes.101', 'Junior Cup', 8, { rounds: [{ ties: 4 }, { ties: 1 }, { ties: 1 }] });
  for (const stage of [1, 2, 3]) {
    await draw('byes.101');
    await playRound('byes.101', stage);
  }
  await playRound('byes.101', 4);
  const page = await open('byes.101', 'table', '.honours', desktop);
  assert.equal(await page.locator('.cup-round .bye').count(), 2 + 1);
  // Every place but the final has a line to the next round.
  assert.equal(await page.locator('.cup-round li:is(.up, .down)').count(), 7 + 3 - 1);
  await checkPage(page, 'cup-byes-desktop', { whole: true });
});

test('legs, away goals, withdrawals, third place, the plate and the winner are shown', async () => {
  const league = 'mill.102';
  await create(league, 'Senior Shield', 8, {
    draw: 'SEEDED_BRACKET',
    third_place: true,
    plate: true,
    rounds: [{ rules: { format: 'REPLAY' } }, { rules: { format: 'TWO_LEGS', away_goals: true } }]
  });
  await playRound(league, 1, x => ({ home: 1, away: x.tie === 1 ? 1 : 0 }));
  await playRound(league, 1);
  await playRound(league, 2, x => (x.leg === 1 ? { home: 1, away: 0 } : { home: 2, away: 1 }));
  const leaver = (await cupOf(league)).stages[3].ties[0].away;
  await send('POST', `${api(league)}/withdrawals`, { team: leaver.team, confirm: true });
  await playRound(league, 3, () => ({ home: 0, away: 0, shootout_home: 5, shootout_away: 4 }));
  for (const stage of [5, 6]) await playRound(league, stage);
  const cup = await cupOf(league);
  const nameOf = team => cup.teams.find(x => x.team === team).name;
  const page = await open(league, 'table', '.honours', desktop);
  assert.deepEqual(
    await shown(page, '.honours strong'),
    [cup.winner, cup.runner_up, cup.third, cup.plate_winner].map(nameOf)
  );
  const text = await page.innerText('.bracket');
  for (const words of ['Replay', '2nd leg', '2–2 on aggregate, won on away goals', '5–4 on penalties'])
    assert.ok(text.includes(words), words);
  assert.ok(text.includes(`Walkover · ${leaver.name} withdrew`), text);
  await checkPage(page, 'cup-finished-desktop', { whole: true });
  assert.equal(await sheetsOf(page, 'cup-8'), 1);
  await page.click('.tie-note a:has-text("2nd leg")');
  await page.waitForSelector('.match-note:has-text("Senior Shield · Semi-finals, 2nd leg")');
  await page.waitForSelector('.match-note:has-text("won the tie · 2–2 on aggregate")');
  await browser.release(page);

  const german = await open(league, 'table?language=de', '.honours');
  await german.click('.round-tabs >> text=Halbfinale');
  await german.waitForSelector('text=Gesamt 2:2, Auswärtstorregel');
  await checkPage(german, 'cup-legs-phone-german', { whole: true });
});

test('a bracket of any size prints on one sheet, from a phone too', async () => {
  await create('big.101', 'County Cup', 64, { draw: 'SEEDED_BRACKET', rules: { extra_time: true } });
  await playRound('big.101', 1, x => (x.tie % 5 ? { home: 2, away: 1 } : onPenalties));
  await create('big.102', 'National Cup', 256, { draw: 'SEEDED_BRACKET' });
  for (const stage of [1, 2]) await playRound('big.102', stage);
  await create('big.103', 'National Vase', 200, { draw: 'SEEDED_BRACKET', plate: true });
  for (const [league, size, ties] of [
    ['mill.101', 19, 18],
    ['big.101', 64, 63],
    // A list leaves out the ties that have no team yet.
    ['big.102', 256, 128 + 64 + 32],
    ['big.103', 200, 72 + 56]
  ]) {
    const page = await open(league, 'table', '.cup-tie');
    assert.equal(await sheetsOf(page, `cup-${size}`), 1, `${size} teams`);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await page.locator('.cup-tie >> visible=true').count(), ties);
    await browser.release(page);
  }
});

const tournament = {
  date: '2027-06-12',
  time: '10:00',
  match_minutes: 12,
  changeover_minutes: 3,
  rest_minutes: 10,
  pitches: ['Pitch 1', 'Pitch 2', 'Pitch 3'],
  ground: 'Northgate Park'
};

test('a schedule has the times of rounds that are still to be drawn', async () => {
  await create('fives.101', 'Fives', 8, { rounds: [{ groups: { count: 2, advance: 2 } }], tournament });
  await draw('fives.101');
  const page = await open('fives.101', 'fixtures', '.schedule-match');
  assert.equal(await page.locator('.schedule-match').count(), 12 + 2 + 1);
  assert.match(await page.innerText('.schedule tbody tr:last-child'), /^\d\d:\d\d\s+Pitch \d\s+Final/);
});

test('a tournament has group tables and a schedule that includes its later matches', async () => {
  const league = 'mill.103';
  await create(league, 'Summer Sixes', 12, {
    draw: 'SEEDED_BRACKET',
    rounds: [{ groups: { count: 3, advance: 1, best_placed: 1 } }],
    tournament
  });
  const page = await open(league, 'fixtures', '.schedule-match', desktop);
  assert.deepEqual(await shown(page, '.schedule thead th'), ['Time', 'Pitch 1', 'Pitch 2', 'Pitch 3']);
  assert.deepEqual((await shown(page, '.schedule tbody th')).slice(0, 2), ['10:00', '10:15']);
  assert.equal(await page.locator('.schedule-match').count(), 18 + 2 + 1);
  assert.match(await page.innerText('.schedule tbody'), /Winner, Group A/);
  await checkPage(page, 'cup-schedule-desktop', { whole: true });
  assert.equal(await sheetsOf(page, 'cup-schedule'), 1);
  await page.setViewportSize(smallPhone);
  await page.selectOption('main select', 'ash-rovers');
  await eventually(
    async () => (await page.locator('.schedule-match', { hasText: /^Pitch \dGroup/ }).count()) === 3,
    "one team's group matches"
  );
  await checkInBothColours(page, 'cup-schedule-phone', { whole: true });

  await playRound(league, 1, x => (x.home < x.away ? { home: x.group, away: 0 } : { home: 0, away: 1 }));
  await page.click('.bottom >> text=Groups');
  await page.waitForSelector('text=Ranking of 2nd-placed teams');
  const qualified = (await cupOf(league)).stages[0].groups.flatMap(x => x.qualified);
  assert.equal(qualified.length, 4);
  const marked = () => page.$$eval('.zone.qualified', rows => rows.map(x => x.dataset.team));
  // The best runners-up are marked in their group and in the ranking.
  await eventually(async () => (await marked()).length === 5, 'the qualified teams');
  assert.deepEqual([...new Set(await marked())].sort(), qualified.sort());
  await checkInBothColours(page, 'cup-groups-phone', { whole: true });
  assert.equal(await sheetsOf(page, 'cup-groups'), 1);
});

test("a team's page shows all of its competitions, from its division and from a cup", async () => {
  for (const league of ['mill.2', 'mill.102']) {
    const page = await open(league, 'team/ash-rovers', '.cup-tile:has-text("Senior Shield")');
    await page.waitForSelector('.team-head :text("Millbrook Division Two")');
    await page.waitForSelector('.own-match a[href*="/mill.2/"]');
    await page.waitForSelector('.own-cup:text("Senior Shield: Quarter-finals, Replay")');
    await page.waitForSelector('.own-cup:text("Summer Sixes: Group A")');
    await checkPage(page, `cup-team-${league}-phone`, { whole: true });
    await browser.release(page);
  }
  const { ties } = (await cupOf('mill.101')).stages[0];
  const isGuest = side => !teams(8).some(x => x.team === side.team);
  const { home, away } = ties.slice(1).find(x => isGuest(x.away));
  const page = await open('mill.101', `team/${away.team}`, '.own-match');
  assert.equal(await page.innerText('h1'), away.name);
  assert.match(
    await page.innerText('.cup-tile:has-text("Millbrook Cup")'),
    new RegExp(`Preliminary round\\s+Lost to ${home.name}`)
  );
});

test('fixtures name their round, and explain undated and superseded matches', async () => {
  const league = 'mill.104';
  await send('POST', `${api(league)}/cup`, {
    league_name: 'Charity Cup',
    teams: teams(4),
    format: { draw: 'SEEDED_BRACKET' }
  });
  const page = await open(league, 'fixtures?all=1', '.match');
  assert.deepEqual(await shown(page, '.match .extra'), Array(2).fill('Date to be arranged · Semi-finals'));
  await playRound(league, 1);
  await playRound(league, 2);
  const [semiFinal, final] = (await cupOf(league)).stages.map(x => x.ties[0].matches[0]);
  await correct(league, semiFinal, { home: 0, away: 1 });
  await page.waitForSelector('.match :text("Date to be arranged · Final")');
  assert.equal(await page.locator('.match').count(), 3);
  await checkPage(page, 'cup-fixtures-phone', { whole: true });
  await page.goto(`${front.base}/league/${league}/${season}/match/${final.number}`);
  await page.waitForSelector('text=This match is no longer part of the cup');
  await checkPage(page, 'cup-superseded-phone');
});

test('the forecast gives the chance of each round for the teams that are still in', async () => {
  const page = await open('mill.101', 'forecast', '.cup-chances');
  assert.deepEqual(await shown(page, '.cup-chances thead th'), [
    ...['Team', 'Win the cup', 'Final', 'Semi-finals', 'Quarter-finals']
  ]);
  const wins = await shown(page, '.cup-chances tbody td:nth-child(2)');
  assert.equal(wins.length, 15);
  const total = wins.reduce((sum, x) => sum + parseFloat(x.replace('<', '')), 0);
  assert.ok(Math.abs(total - 100) <= wins.length / 2, wins.join());
  assert.equal(await page.locator('.cup-chances :text("✓")').count(), 1);
  await checkInBothColours(page, 'cup-forecast-phone', { whole: true });
});

test('a club can embed the bracket, the groups and the schedule', async t => {
  await send('PATCH', 'leagues/mill.2/site', { shown_elsewhere: true });
  const page = await open('mill.101', 'table', '.embed-help');
  const line = await page.textContent('.embed-help code');
  const club = createServer((request, reply) => {
    const frame = request.url === '/' ? line : line.replace('/mill.101/bracket', request.url);
    reply.setHeader('Content-Type', 'text/html');
    reply.end(`<!doctype html><html lang="en"><title>Ash Rovers</title>${frame}</html>`);
  });
  t.after(() => club.close());
  await new Promise(done => club.listen(0, '127.0.0.1', done));
  for (const [address, selector, count] of [
    ['/', '.cup-tie', 8],
    ['/mill.103/groups', '.league-table', 4],
    ['/mill.103/fixtures', '.schedule-match', 21],
    ['/mill.102/fixtures', '.match', 6]
  ]) {
    await page.goto(`http://127.0.0.1:${club.address().port}${address}`);
    const found = page.frameLocator('iframe').locator(`${selector} >> visible=true`);
    await found.first().waitFor();
    assert.equal(await found.count(), count, address);
  }
});

test('the browser had no complaints', () => assert.deepEqual(browser.watched.complaints, []));
