// A secretary's year on a phone, before a cluster of three of which one node dies: squads, scorers,
// transfers, sponsors, rules, a file, a club that leaves, the end of the season and the next one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from './real_browser.mjs';
import { eventually, RealCluster } from './real_cluster.mjs';

const cluster = new RealCluster({ name: 'year' });
const browser = new RealBrowser();
const password = 'a whole sentence';
const clubs = ['Ash', 'Elm', 'Oak', 'Beech', 'Birch', 'Cedar', 'Hazel', 'Willow'];
const season = 'seasons/2024-25/';
const patienceMs = 90000;
let page;
let token;
/** The matches as they were drawn. */
let drawn;

/** What the league has at a path, as soon as that fits. */
const known = (path, fits = () => true) =>
  eventually(
    async () => {
      const reply = await fetch(new URL(path, cluster.base(1) + '/v1/leagues/valley/'), {
        headers: { Authorization: `Bearer ${token}` }
      }).catch(() => null);
      const body = await reply?.json();
      return reply?.ok && fits(body) && body;
    },
    `${path}: ${fits}`,
    patienceMs
  );

/** What a program does, beside the page. */
async function change(method, path, body) {
  const reply = await fetch(new URL(path, cluster.base(1) + '/v1/leagues/valley/'), {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body)
  });
  assert.ok(reply.ok, await reply.text());
}

const list = fits => known(season + 'fixtures', fits);
const match = ({ number }, fits) => list(x => fits(x.fixtures.find(y => y.number === number)));
const nameOf = team => clubs.find(x => x.toLowerCase() === team);

/** Goes to a page of the season, or to one behind #. */
async function go(to, on = page) {
  await on.evaluate(
    address => {
      history.pushState(null, '', address);
      dispatchEvent(new Event('popstate'));
    },
    to.startsWith('#') ? '/' + to : '/league/valley/2024-25/' + to
  );
  await on.waitForSelector('main .loading', { state: 'detached' });
}

const tap = (words, within = page) => within.getByText(words, { exact: true }).first().click();

/** What does not wait on the device is tried again when it meets a change of leaders. */
const insist = (words, success) =>
  eventually(
    async () => {
      await tap(words);
      await page.waitForSelector(`${success}, .bad-words`);
      return page.locator(success).count();
    },
    words,
    patienceMs
  );

async function fromOffice(words) {
  await go('office');
  await tap(words);
}

/** Types and chooses, by the names of the fields. */
async function fill(values, on = page) {
  for (const [name, value] of Object.entries(values)) {
    const field = on.locator(`main [name="${name}"]`);
    if (await field.evaluate(x => x.tagName === 'SELECT')) await field.selectOption(value);
    else await field.fill(value);
  }
}

async function save(values, on = page) {
  await fill(values, on);
  await on.click('main button[type=submit]');
  await on.waitForSelector('main .card[role=status], main .bad-words');
  assert.deepEqual(await on.locator('main .bad-words').allInnerTexts(), []);
}

const rowOf = x => page.locator('.entry', { hasText: nameOf(x.home) });

/** The week of a match that is played on a Saturday. */
const toWeek = x =>
  go('weekend/' + new Date(Date.parse(x.date) - 5 * 86400000).toISOString().slice(0, 10));

async function type(x, home, away) {
  await page.fill(`#goals-${x.number}-home`, String(home));
  await page.fill(`#goals-${x.number}-away`, String(away));
}

async function fromMenu(x, words) {
  await rowOf(x).locator('.more-button').click();
  await tap(words, rowOf(x));
}

async function undo(words) {
  await go('history');
  await tap('Undo', page.locator('.history-entry', { hasText: words }));
}

async function drop(name, text) {
  await page.waitForSelector('.drop');
  const dataTransfer = await page.evaluateHandle(
    ([file, content]) => {
      const all = new DataTransfer();
      all.items.add(new File([content], file));
      return all;
    },
    [name, text]
  );
  await page.dispatchEvent('h1', 'drop', { dataTransfer });
}

async function phone() {
  const opened = await browser.open({ viewport: sizes.phone });
  // Leaders change.
  opened.expectsRefusals = true;
  return opened;
}

before(
  async () => {
    await cluster.start(3);
    await browser.start();
    page = await phone();
    // Nothing is left to the luck of the draw.
    await page.route('**/fixtures/draft', x =>
      x.continue({ postData: { ...x.request().postDataJSON(), seed: 7 } })
    );
    await page.goto(`${cluster.base(1)}/#/first/${await cluster.firstCode()}`);
    await fill({ name: 'Erika', password });
    await page.keyboard.press('Enter');
    await page.waitForSelector('textarea[name=clubs]');
    token = await page.evaluate(() => JSON.parse(sessionStorage.getItem('touchline.token')).token);
  },
  { timeout: 240000 }
);

after(async () => {
  await browser.stop();
  await cluster.stop();
});

test('eight clubs play on Saturdays from September to May', async () => {
  await fill({ name: 'Valley', clubs: clubs.join('\n'), start: '2024-09-07', until: '2025-05-31' });
  await insist('Draft the fixture list', '.draft-top');
  await tap('Accept, and begin the season');
  await page.waitForSelector('h1:text("People and rights")');
  drawn = (await list()).fixtures;
  assert.ok(drawn.every(x => new Date(x.date).getUTCDay() === 6));
  assert.match(`${drawn[0].date} ${drawn.at(-1).date}`, /^2024-09-.. 2025-05-..$/);
});

test('players are added one after the other, and one is let go', async () => {
  await go(`team/${drawn[0].home}/squad`);
  await tap('Add a player');
  for (const [i, name] of ['Ada', 'Bea', 'Cleo', 'Dora'].entries()) {
    await save({ 'player.name': name, 'player.shirt_number': `${i + 1}`, 'player.position': 'FW' });
    await tap('Add another player');
  }
  await tap('Back to the squad');
  await tap('Let go', page.locator('.squad tr', { hasText: 'Dora' }));
  await save({});
  await tap('Back to the squad');
  await page.waitForSelector('text=(3)');
  await checkPage(page, 'year-squad-phone', { whole: true });
});

test('scorers are chosen from the squad, and one more leaves the others', async () => {
  const [first] = drawn;
  await toWeek(first);
  await type(first, 2, 0);
  for (const [i, name] of ['1 Ada', '2 Bea'].entries()) {
    await fromMenu(first, 'Scorers');
    await page.locator('.scorers-form select').nth(i).selectOption(name);
    if (i) await checkPage(page, 'year-scorers-phone', { whole: true });
    await tap('Save the scorers');
    await known(season + 'goals', x => x.matches[0]?.goals.length === i + 1);
    await page.reload();
  }
  await undo(nameOf(first.home) + ' – ');
  await known(season + 'goals', x => x.matches[0].goals.length === 1);
  await page.reload();
  await undo(nameOf(first.home) + ' – ');
  await known(season + 'goals', x => x.matches[0].goals.length === 2);
  await toWeek(first);
});

test('a result that is corrected without a connection arrives as corrected', async () => {
  await rowOf(drawn[1]).waitFor();
  await page.context().setOffline(true);
  try {
    await type(drawn[1], 1, 1);
    await type(drawn[2], 3, 0);
    await page.waitForSelector('text=2 entries wait on this device');
    await page.fill(`#goals-${drawn[2].number}-away`, '2');
    await page.waitForSelector('text=3 entries wait on this device');
  } finally {
    await page.context().setOffline(false);
  }
  await match(drawn[2], x => x.score?.home === 3 && x.score.away === 2);
  await page.waitForSelector('.waiting', { state: 'detached' });
});

test('a file is dropped on the page, asks what it cannot know, and is shown first', async () => {
  const x = drawn[3];
  await go('office');
  await drop('week.csv', `Date,Home,Away,Score\n07/09/2024,${nameOf(x.home)},${nameOf(x.away)},4-4`);
  await tap('The day is first');
  await tap('1 new result');
  await checkPage(page, 'year-file-phone');
  assert.ok(!(await list()).fixtures[3].score);
  await insist('Take it over', '.import-plan a');
  await match(x, y => y.score?.home === 4);
});

test('two weekends are typed while a node dies, and each result counts once', async () => {
  const { actors } = await known('/v1/cluster/actors?pattern=fixture-manager/valley/*', x =>
    x.actors.some(y => y.node)
  );
  // The one that has the season, unless the page comes from there.
  const victim = Math.max(2, actors[0].node);
  for (const [i, x] of drawn.slice(4, 11).entries()) {
    await toWeek(x);
    await type(x, i, 1);
    if (i === 1) cluster.kill(victim);
  }
  const { fixtures } = await list(x => x.fixtures.filter(y => y.score).length === 11);
  for (const [i, x] of fixtures.slice(4, 11).entries())
    assert.deepEqual([x.score.home, x.score.away, x.revision], [i, 1, 1]);
  await known(season + 'table', x => x.results === 11);
  await page.waitForSelector('.waiting, .entry-waits', { state: 'detached' });
});

test('a match that fell to the snow is not forgotten, and keeps its kick-off', async () => {
  const x = drawn[11];
  await fromMenu(x, 'Snow');
  await toWeek(drawn[12]);
  await page.waitForSelector('text=1 postponed match without a new day');
  await toWeek(x);
  await fromMenu(x, 'Move it…');
  await fill({ date: '2025-04-02' });
  await tap('Move it');
  await match(x, y => y.date === '2025-04-02' && y.time === '15:00' && y.reason === 'Snow');
});

test('a result is taken back, and matches are awarded, broken off and corrected', async () => {
  const [wrong, absent, foggy] = drawn.slice(8);
  await fromMenu(wrong, 'Take it back');
  await match(wrong, x => !x.score);
  await fromMenu(wrong, 'Fog');
  await match(wrong, x => x.state === 'ABANDONED');
  await fromMenu(absent, `${nameOf(absent.away)} did not come`);
  await match(absent, x => x.score.award === 'TO_HOME');
  await fromMenu(foggy, 'Another reason or case…');
  await save({ 'score.home': '0', 'score.away': '5', reason: 'Misheard' });
  await match(foggy, x => x.score.away === 5);
  await undo('0–5');
  await match(foggy, x => x.score.away === 1);
});

test('the first transfer of a league opens a window, and its player is chosen by name', async () => {
  const { home, away } = drawn[0];
  await fromOffice('A player goes');
  await tap('Allow transfers all year');
  await fill({ team: home, shirt_number: '3 Cleo', to_team: away });
  await checkPage(page, 'year-transfer-phone', { whole: true });
  await save({});
  await known('teams/' + away, x => x.squad[0]?.name === 'Cleo');
});

test('a club gets a second account, and agrees to a transfer that it is offered', async () => {
  const { home, away } = drawn[0];
  await go(`team/${home}/squad`);
  await tap('Offer a transfer');
  await save({ with: away, player: '2 Bea' });
  await go('accounts');
  await tap('Another account');
  await fill({ name: 'Jan Esche', role: 'TEAM_OWNER' });
  await page.getByLabel(nameOf(away), { exact: true }).check();
  await save({});
  const club = await phone();
  await club.goto(await page.inputValue('.invitation input'));
  await fill({ password }, club);
  await club.keyboard.press('Enter');
  await club.locator('.offers', { hasText: 'Bea' }).scrollIntoViewIfNeeded();
  await checkPage(club, 'year-offer-phone');
  await tap('Agree', club);
  await known('teams/' + away, x => x.squad.length === 2);
  await go('do/table.adjust', club);
  await club.waitForSelector('text=Not for this account');
  await club.context().close();
});

test('sponsors are added by their names, listed, and changed', async () => {
  for (const name of ['Corner Bakery', 'Mill Garage']) {
    await fromOffice('Add a sponsor');
    await tap('Add one');
    await fill({ 'bonuses.0.from': '1', 'bonuses.0.to': '1', 'bonuses.0.minor_units': '50' });
    await save({ name, amount_per_season: '800' });
  }
  await fromOffice('Mill Garage');
  await tap('Remove');
  await save({ amount_per_season: '950,50' });
  const { sponsors } = await known('sponsors', x => x.sponsors[1]?.bonuses.length === 0);
  assert.equal(sponsors[0].bonuses[0].minor_units, '5000');
  assert.equal(sponsors[1].amount_per_season.minor_units, '95050');
});

test('a club is fined, and a player is suspended by name', async () => {
  const team = drawn[0].home;
  await fromOffice('Fine a club');
  await save({ team, amount: '25', reason: 'No nets' });
  await known('teams/' + team, x => x.ledger.some(y => y.amount.minor_units === '-2500'));
  await fromOffice('What clubs and referees do');
  await page.check('[name="rules.cards"]');
  await save({});
  await fromOffice('Suspend a player');
  await save({ team, player: '1 Ada', 'match-count': '20', reason: 'Abuse' });
  await known(season + 'desk', x => x.suspensions[0]?.name === 'Ada');
});

test('the rules are changed, and what was decided stays', async () => {
  await fromOffice('Deduct or give points');
  await save({ team: 'oak', points: '3', reason: 'Late accounts' });
  await fromOffice('Name, time zone and rules of the league');
  await fill({ time_zone: 'Europe/London', 'rules.points.win': '2', 'rules.tie_breaks.0': 'WINS' });
  await checkPage(page, 'year-rules-phone', { whole: true });
  await save({});
  const { rules } = await list(x => x.rules.points);
  assert.deepEqual(rules.points, { win: 2, draw: 1, loss: 0 });
  assert.equal(rules.adjustments.length, 1);
});

test('every form opens, and pages fit a phone with text of 200 %, in the dark', async () => {
  await go('office');
  await page.waitForSelector('.sponsors');
  const forms = await page
    .locator('.actions a')
    .evaluateAll(all => all.map(x => 'do/' + x.href.split('/do/')[1]));
  const enlarge = size => page.evaluate(x => (document.documentElement.style.fontSize = x), size);
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await enlarge('200%');
  try {
    for (const to of forms) {
      await go(to);
      await page.waitForSelector('main form');
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.equal(width, sizes.phone.width, to);
    }
    const rooms = ['office', 'accounts', 'history', 'mend', 'site', 'club/ash', '#/office/new'];
    for (const to of [...rooms, 'table', 'fixtures', 'match/1', 'scorers']) {
      await go(to);
      await checkPage(page, `year-large-${to.split('/').at(-1)}-phone`);
    }
    await toWeek(drawn[0]);
    await fromMenu(drawn[0], 'Move it…');
    await checkPage(page, 'year-large-weekend-phone', { whole: true });
    const name = await page.locator('.entry .short').first().boundingBox();
    const goals = await page.locator('input.goals').first().boundingBox();
    assert.ok(name.x + name.width <= goals.x, 'the goals do not cover the name');
  } finally {
    await enlarge('');
    await page.emulateMedia({ colorScheme: 'light' });
  }
});

test('the history undoes what was done to players, transfers and money', async () => {
  const { home, away } = drawn[0];
  const [dora] = (await known('teams/' + home)).former_players;
  await undo('let Dora go');
  await known('teams/' + home, x => x.squad.some(y => y.player === dora.player.player));
  await undo('Dora joined the squad');
  await known('teams/' + home, x => x.squad.length === 1);
  await undo(`Cleo went from ${nameOf(home)}`);
  await known('teams/' + home, x => x.squad.some(y => y.name === 'Cleo' && !y.transfer));
  await known('teams/' + away, x => x.squad.length === 1);
  await undo('was fined');
  await known('teams/' + home, x => x.balances.every(y => y.minor_units === '0'));
  await undo('is suspended for 20 matches');
  await known(season + 'desk', x => x.suspensions.length === 0);
  await undo('The deal with Mill Garage');
  await known('sponsors', x => x.sponsors[1].amount_per_season.minor_units === '80000');
  await undo('Corner Bakery became a sponsor');
  await known('sponsors', x => x.sponsors.length === 1);
  await undo('Corner Bakery is no sponsor');
  await known('sponsors', x => x.sponsors.filter(y => y.bonuses.length).length === 2);
});

test('the history undoes what programs and other people changed, settings too', async () => {
  const team = 'teams/' + drawn[0].home;
  const player = { name: 'Eve', position: 'GK', shirt_number: 30 };
  const squad = x => x.squad.map(y => y.name + y.shirt_number + y.date_of_birth + y.transfer).sort();
  const fine = { red_card_fine: { minor_units: 900, currency: 'EUR' } };
  const crest = async width =>
    (await page.screenshot({ clip: { x: 0, y: 0, width, height: 32 } })).toString('base64');
  await change('PATCH', 'site', { crest: await crest(32) });
  const sale = { shirt_number: 1, to_team: drawn[1].home, new_shirt_number: 44 };
  const cases = [
    ['PATCH', 'site', { crest: await crest(40), colour: '#456' }, '→ #445566', 'crest', x => x],
    ['POST', team + '/transfers/out', sale, 'Ada went', team, squad],
    ['PATCH', team, { stadium: 'Dock' }, '→ Dock', team, x => x.stadium],
    ['PATCH', team + '/players/1', { player: { name: 'Adda' } }, 'Ada → Adda', team, squad],
    ['POST', team + '/transfers/in', { player }, 'Eve came to', team, squad],
    ['POST', team + '/transfers/out', { shirt_number: 1 }, 'Ada left', team, squad],
    ['PATCH', 'rules', { squad_max: 31 }, '→ 31', 'rules', x => [x.squad_max, x.windows]],
    ['PATCH', 'site', { colour: '#112233' }, '→ #112233', 'site', x => x.colour],
    ['POST', 'hidden-people', { name: 'Bea' }, 'Bea was taken off', 'hidden-people', x => x],
    [
      ...['PATCH', season + 'desk', { rules: fine }, '→ €9.00', season + 'desk'],
      x => Number(x.rules.red_card_fine?.minor_units ?? 0)
    ],
    [
      ...['PATCH', 'seasons/2024-25', { rules: { relegated: 2 }, reason: 'A slip' }, 'A slip'],
      ...[season + 'fixtures', x => x.rules]
    ]
  ];
  for (const [method, path, body, words, seenAt, seen] of cases) {
    const was = JSON.stringify(seen(await known(seenAt)));
    await change(method, path, body);
    await known(seenAt, x => JSON.stringify(seen(x)) !== was);
    await undo(words);
    await known(seenAt, x => JSON.stringify(seen(x)) === was);
  }
});

test('rights are changed and undone, and a lost password gets a new link', async () => {
  const jan = fits =>
    known('/v1/accounts?pyramid=valley', x => fits(x.accounts.find(y => y.name === 'Jan Esche')));
  const row = page.locator('.account', { hasText: 'Jan Esche' });
  await go('accounts');
  await tap('Rights', row);
  await save({ role: 'VIEWER' });
  await jan(x => x.role === 'VIEWER');
  await undo('The account of Jan Esche');
  await jan(x => x.role === 'TEAM_OWNER' && x.teams[0] === drawn[0].away);
  await go('accounts');
  await tap('Password lost', row);
  await row.locator('.invitation').waitFor();
  await jan(x => !x.active);
  await go('history');
  await page.waitForSelector('text=Jan Esche got a new link');
  await checkPage(page, 'year-changes-phone', { whole: true });
});

test('a file with unknown columns corrects a result, and is undone as a whole', async () => {
  const x = drawn[3];
  await go('office');
  await drop('odd.csv', `Wann,Eins,Zwei,Wie\n2024-09-07,${nameOf(x.home)},${nameOf(x.away)},6-4`);
  await fill({ home: 'Eins', away: 'Zwei', date: 'Wann', score: 'Wie' });
  await checkPage(page, 'year-columns-phone');
  await tap('Read it so');
  await tap('Take the results of the file in their place');
  await page.waitForSelector('.import-plan .corrected');
  await insist('Take it over', '.import-plan a');
  await match(x, y => y.score.home === 6);
  await drop('late.csv', `date,home,away,score\n2024-09-07,${nameOf(x.home)},${nameOf(x.away)},7-4`);
  await tap('Take the results of the file in their place');
  await page.waitForSelector('.import-plan .corrected');
  await insist('Take it over', '.import-plan a');
  await match(x, y => y.score.home === 7);
  for (const [file, goals] of Object.entries({ 'late.csv': 6, 'odd.csv': 4 })) {
    await undo(`${file} was taken over`);
    await tap('Undo the whole file');
    await match(x, y => y.score.home === goals);
  }
});

test('the history undoes an added match, a withdrawal and an early end', async () => {
  await fromOffice('Add a match');
  await save({ home: 'ash', away: 'elm', date: '2025-05-07' });
  await undo('was added');
  await list(x => x.fixtures.length === 56);
  await fromOffice('A club leaves the season');
  await save({ team: 'willow', reason: 'Too few players' });
  await undo('Willow left the season');
  await list(x => x.rules.withdrawn.length === 0);
  await fromOffice('End the season early');
  await save({ how: 'AS_IT_STANDS', reason: 'Floods' });
  await undo('The season was closed');
  await list(x => !x.complete);
  await page.waitForSelector('text=The season was opened again');
  assert.equal(await page.getByText('The fixture list was made').count(), 1);
  await checkPage(page, 'year-history-phone', { whole: true });
});

test('the next season has the rules, the length and the remaining clubs of the last', async () => {
  await go('team/ash/squad');
  await tap('Change the club');
  await save({ name: 'Rowan' });
  await fromOffice('A club leaves the season');
  await save({ team: 'willow', reason: 'Too few players' });
  await fromOffice('End the season early');
  await save({ how: 'AS_IT_STANDS', reason: 'Floods' });
  await list(x => x.complete);
  await go('office');
  await page.waitForSelector('text=Go on with a season that is over');
  await tap('Next season');
  const staying = await page.inputValue('[name=clubs]');
  assert.deepEqual(staying.split('\n').sort(), ['Rowan', ...clubs.slice(1, 7)].sort());
  await fill({ clubs: staying + '\nYew' });
  await checkPage(page, 'year-next-phone', { whole: true });
  await insist('Draft the fixture list', '.draft-top');
  await tap('Accept, and begin the season');
  await page.waitForSelector('h1:text("People and rights")');
  const next = await known('seasons/2025-26/fixtures');
  assert.equal(next.teams.find(x => x.name === 'Rowan').team, 'ash');
  assert.equal(next.fixtures.length, 56);
  assert.match(next.fixtures.at(-1).date, /^2026-05/);
  const { points, tie_breaks, time_zone, adjustments } = next.rules;
  assert.deepEqual(
    [points.win, tie_breaks, time_zone, adjustments],
    [2, ['WINS'], 'Europe/London', []]
  );
});

test('a league is made of a file, and a later file asks about a name', async () => {
  const file = (home, day) =>
    `Date,Home,Away\n2024-09-${day},${home},Altheim\n2025-03-${day},Altheim,${home}\n`;
  await go('#/office/new');
  await drop('Hill League.csv', file('TSV Neudorf', 14));
  await page.waitForSelector('text=2 new clubs');
  await insist('Take it over', '.import-plan a');
  await tap('Look at the table');
  await page.waitForSelector('.league-table tr:has-text("Neudorf")');
  await tap('Office', page.locator('nav.bottom'));
  // The same match on the same day would answer the question.
  await drop('more.csv', file('FC Neudorf', 21));
  await page.selectOption('.import-plan select', 'TSV Neudorf');
  await insist('Take it over', '.import-plan a');
  assert.doesNotMatch(await page.innerText('.import-plan'), /new club/);
});

test('no other host was asked, and no script failed', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(cluster.base(1)).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
