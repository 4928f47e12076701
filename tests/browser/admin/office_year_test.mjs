// A secretary's year on a phone, before a cluster of three of which one node dies: squads, scorers,
// transfers, sponsors, rules, a file, a club that leaves and the end of the season.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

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
      await tap(words, page.locator('.import-plan'));
      await page.waitForSelector(`${success}, .bad-words`);
      return page.locator(success).count();
    },
    words,
    patienceMs
  );

/** Opens the generated form of a message. */
async function openForm(message) {
  await go('office');
  await go('do/' + message);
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
  opened.on('dialog', x => x.accept());
  return opened;
}

before(
  async () => {
    await cluster.start(3);
    await browser.start();
    page = await phone();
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
  const teams = clubs.map(name => ({ team: name.toLowerCase(), name }));
  // Seven teams move round the eighth; the second half of the season mirrors the first.
  const fixtures = Array.from({ length: 56 }, (_, i) => {
    const [round, k] = [Math.floor(i / 4), i % 4];
    const pair = [(round + k) % 7, k ? (round + 7 - k) % 7 : 7].map(x => teams[x].team);
    const [home, away] = round < 7 ? pair : pair.reverse();
    const date = new Date(Date.UTC(2024, 8, 7 + 21 * round - (round > 11 ? 14 : 0)));
    return { number: i + 1, home, away, date: date.toISOString().slice(0, 10), time: '15:00' };
  });
  await change('POST', season + 'fixtures', { league_name: 'Valley', teams, fixtures });
  drawn = (await list()).fixtures;
  await known('teams', x => x.teams.length === 8);
  await page.reload();
});

test('players are added one after the other, and one is released', async () => {
  await go(`team/${drawn[0].home}/squad`);
  await tap('Register player');
  for (const [i, name] of ['Ada', 'Bea', 'Cleo', 'Dora'].entries()) {
    await save({ 'player.name': name, 'player.shirt_number': `${i + 1}`, 'player.position': 'FW' });
    await tap('Register another player');
  }
  await tap('Back to the squad');
  await tap('Release', page.locator('.squad tr', { hasText: 'Dora' }));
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
    await page.locator('.match-form select').nth(i).selectOption(name);
    if (i) await checkPage(page, 'year-scorers-phone', { whole: true });
    await tap('Save scorers');
    await known(season + 'goals', x => x.matches[0]?.goals.length === i + 1);
    await page.reload();
  }
  await undo(nameOf(first.home) + ' v ');
  await known(season + 'goals', x => x.matches[0].goals.length === 1);
  await toWeek(first);
});

test('a result that is corrected without a connection arrives as corrected', async () => {
  await rowOf(drawn[1]).waitFor();
  await page.context().setOffline(true);
  try {
    await type(drawn[1], 1, 1);
    await type(drawn[2], 3, 0);
    await page.waitForSelector('text=2 changes are waiting to be sent');
    await page.fill(`#goals-${drawn[2].number}-away`, '2');
    await page.waitForSelector('text=3 changes are waiting to be sent');
  } finally {
    await page.context().setOffline(false);
  }
  await match(drawn[2], x => x.score?.home === 3 && x.score.away === 2);
  await page.waitForSelector('.waiting', { state: 'detached' });
});

test('a file is dropped on the page, asks what it cannot know, and is shown first', async () => {
  const x = drawn[3];
  await go('settings/files');
  await drop('week.csv', `Date,Home,Away,Score\n07/09/2024,${nameOf(x.home)},${nameOf(x.away)},4-4`);
  await page.selectOption('.import-question select', { label: 'Day first (31/12)' });
  await tap('1 new result');
  await checkPage(page, 'year-file-phone');
  assert.ok(!(await list()).fixtures[3].score);
  await insist('Import', '.import-plan a');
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
  await page.waitForSelector('text=1 match without a date');
  await toWeek(x);
  await fromMenu(x, 'Move');
  await fill({ date: '2025-04-02' });
  await tap('Move match');
  await match(x, y => y.date === '2025-04-02' && y.time === '15:00' && y.reason === 'Snow');
});

test('a result is taken back, and matches are awarded, broken off and corrected', async () => {
  const [wrong, absent, foggy] = drawn.slice(8);
  await fromMenu(wrong, 'Remove result');
  await match(wrong, x => !x.score);
  await rowOf(wrong).locator('.more-button').click();
  await rowOf(wrong).getByText('More actions').click();
  await tap('Abandon', rowOf(wrong));
  await tap('Abandon match');
  await tap('Cancel');
  await match(wrong, x => x.state === 'ABANDONED');
  await fromMenu(absent, 'Walkover');
  await fill({ award: `${nameOf(absent.home)} (home walkover)`, played: 'false' });
  await tap('Award match');
  await match(absent, x => x.score.award === 'TO_HOME');
  await fromMenu(foggy, 'Correct result');
  await fill({ 'goals-home': '0', 'goals-away': '5', reason: 'Misheard' });
  await tap('Save result');
  await match(foggy, x => x.score.away === 5);
  await undo('0–5');
  await match(foggy, x => x.score.away === 1);
});

test('the first transfer of a league opens a window, and its player is chosen by name', async () => {
  const { home, away } = drawn[0];
  await openForm('transfer.out');
  await tap('Allow transfers all year');
  await fill({ team: home, shirt_number: '3 Cleo', to_team: away });
  await checkPage(page, 'year-transfer-phone', { whole: true });
  await save({});
  await known('teams/' + away, x => x.squad[0]?.name === 'Cleo');
});

test('other accounts say when they cannot be read, and their link waits for the list above it', async () => {
  await page.route('**/v1/accounts?global=true', x => x.abort());
  await go('accounts');
  const card = page.locator('section', { hasText: 'Other accounts' });
  const link = card.getByText('Create another kind of account');
  await card.locator('.notice').or(link).waitFor();
  const linksWithoutList = await link.count();
  await page.unroute('**/v1/accounts?global=true');
  assert.equal(linksWithoutList, 0);
  await link.waitFor();
  assert.match(await card.locator('.rows').innerText(), /Erika/u);
});

test('a club gets a second account, and agrees to a transfer that it is offered', async () => {
  const { home, away } = drawn[0];
  await go(`team/${home}/squad`);
  await tap('Offer a transfer');
  await save({ with: away, player: '2 Bea' });
  await go('accounts');
  await tap('Create another kind of account');
  await fill({ name: 'Jan Esche', role: 'TEAM_OWNER' });
  await page.getByLabel(nameOf(away), { exact: true }).check();
  await save({});
  const club = await phone();
  await club.goto(await page.inputValue('.invitation input'));
  await fill({ password }, club);
  await club.keyboard.press('Enter');
  await club.locator('.offers', { hasText: 'Bea' }).scrollIntoViewIfNeeded();
  await checkPage(club, 'year-offer-phone');
  await tap('Accept', club);
  await known('teams/' + away, x => x.squad.length === 2);
  await go('do/table.adjust', club);
  await club.waitForSelector('text=You do not have access');
  await browser.release(club);
});

test('sponsors are added by their names, listed, and changed', async () => {
  for (const name of ['Corner Bakery', 'Mill Garage']) {
    await openForm('sponsor.create');
    await tap('Add another');
    await fill({ 'bonuses.0.from': '1', 'bonuses.0.to': '1', 'bonuses.0.minor_units': '50' });
    await save({ name, amount_per_season: '800' });
  }
  await openForm('sponsor.update/sponsor=mill-garage');
  await tap('Remove');
  await save({ amount_per_season: '950,50' });
  const { sponsors } = await known('sponsors', x => x.sponsors[1]?.bonuses.length === 0);
  assert.equal(sponsors[0].bonuses[0].minor_units, '5000');
  assert.equal(sponsors[1].amount_per_season.minor_units, '95050');
});

test('a club is fined, and a player is suspended by name', async () => {
  const team = drawn[0].home;
  await openForm('team.fine');
  await save({ team, amount: '25', reason: 'No nets' });
  await known('teams/' + team, x => x.ledger.some(y => y.amount.minor_units === '-2500'));
  await openForm('desk.update');
  await page.check('[name="rules.cards"]');
  await save({});
  await openForm('player.suspend');
  await save({ team, player: '1 Ada', 'match-count': '20', reason: 'Abuse' });
  await known(season + 'desk', x => x.suspensions[0]?.name === 'Ada');
});

test('the rules are changed, and what was decided stays', async () => {
  await openForm('table.adjust');
  await save({ team: 'oak', points: '3', reason: 'Late accounts' });
  await openForm('season.update');
  await fill({ time_zone: 'Europe/London', 'rules.points.win': '2', 'rules.tie_breaks.0': 'WINS' });
  await checkPage(page, 'year-rules-phone', { whole: true });
  await save({});
  const { rules } = await list(x => x.rules.points);
  const unused = { shootout_win: 0, shootout_loss: 0, bonuses: [] };
  assert.deepEqual(rules.points, { win: 2, draw: 1, loss: 0, ...unused });
  assert.equal(rules.adjustments.length, 1);
});

test('every form opens, and fits a phone with text of 200 %', async () => {
  await go('settings');
  await page.waitForSelector('a.row[href*="/do/"]', { state: 'attached' });
  const forms = await page
    .locator('a.row[href*="/do/"]')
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
    await toWeek(drawn[0]);
    await fromMenu(drawn[0], 'Move');
    await checkPage(page, 'year-large-weekend-phone', { whole: true });
    const name = await page.locator('.entry-team > span').first().boundingBox();
    const goals = await page.locator('input.goals').first().boundingBox();
    assert.ok(name.x + name.width <= goals.x, 'the goals do not cover the name');
  } finally {
    await enlarge('');
    await page.emulateMedia({ colorScheme: 'light' });
  }
});

test('the history undoes what was done to players, transfers and money', async () => {
  const { home, away } = drawn[0];
  const dora = (await known('teams/' + home)).former_players.find(x => x.player.name === 'Dora');
  await undo('Dora was released');
  await known('teams/' + home, x => x.squad.some(y => y.player === dora.player.player));
  await undo('Dora was registered');
  await known('teams/' + home, x => x.squad.length === 1);
  await undo('Cleo was transferred');
  await known('teams/' + home, x => x.squad.some(y => y.name === 'Cleo' && !y.transfer));
  await known('teams/' + away, x => x.squad.length === 1);
  await undo('were fined');
  await known('teams/' + home, x => x.balances.every(y => y.minor_units === '0'));
  await undo('was suspended for 20 matches');
  await known(season + 'desk', x => x.suspensions.length === 0);
  await undo('Mill Garage was updated');
  await known('sponsors', x => x.sponsors[1].amount_per_season.minor_units === '80000');
  await undo('Corner Bakery was added');
  await known('sponsors', x => x.sponsors.length === 1);
  await undo('Corner Bakery was removed');
  await known('sponsors', x => x.sponsors.filter(y => y.bonuses.length).length === 2);
});

test('rights are changed and undone, and a lost password gets a new link', async () => {
  const jan = fits =>
    known('/v1/accounts?pyramid=valley', x => fits(x.accounts.find(y => y.name === 'Jan Esche')));
  const row = page.locator('li.person', { hasText: 'Jan Esche' });
  await go('accounts');
  await tap('Manage', row);
  await tap('Change role or teams', row);
  await save({ role: 'VIEWER' });
  await jan(x => x.role === 'VIEWER');
  await undo('The account of Jan Esche was updated');
  await jan(x => x.role === 'TEAM_OWNER' && x.teams[0] === drawn[0].away);
  await go('accounts');
  await tap('Manage', row);
  await tap('Reset password', row);
  await row.locator('.invitation').waitFor();
  await jan(x => !x.active);
  await go('history');
  await page.waitForSelector('text=Jan Esche was given a new invitation');
  await checkPage(page, 'year-changes-phone', { whole: true });
});

test('a file with unknown columns corrects a result, and is undone as a whole', async () => {
  const x = drawn[3];
  await go('settings/files');
  await drop('odd.csv', `Wann,Eins,Zwei,Wie\n2024-09-07,${nameOf(x.home)},${nameOf(x.away)},6-4`);
  for (const [heading, field] of Object.entries({ Eins: 'home', Zwei: 'away', Wann: 'date', Wie: 'score' }))
    await page.selectOption(`[name="column:${heading}"]`, field);
  await checkPage(page, 'year-columns-phone');
  await tap('Replace these with the results in the file');
  await page.waitForSelector('.import-plan .corrected');
  await insist('Import', '.import-plan a');
  await match(x, y => y.score.home === 6);
  await drop('late.csv', `date,home,away,score\n2024-09-07,${nameOf(x.home)},${nameOf(x.away)},7-4`);
  await tap('Replace these with the results in the file');
  await page.waitForSelector('.import-plan .corrected');
  await insist('Import', '.import-plan a');
  await match(x, y => y.score.home === 7);
  for (const [file, goals] of Object.entries({ 'late.csv': 6, 'odd.csv': 4 })) {
    await undo(`${file} was imported`);
    await match(x, y => y.score.home === goals);
  }
});

test('the history undoes an added match, a withdrawal and an early end', async () => {
  await openForm('fixture.add');
  await save({ home: 'ash', away: 'elm', date: '2025-05-07' });
  await undo('Ash v Elm was added');
  await list(x => x.fixtures.length === 56);
  await openForm('team.withdraw');
  await save({ team: 'willow', reason: 'Too few players' });
  await undo('Willow withdrew');
  await list(x => x.rules.withdrawn.length === 0);
  await openForm('season.close');
  await save({ how: 'AS_IT_STANDS', reason: 'Floods' });
  await undo('The season was ended early');
  await list(x => !x.complete);
  await page.waitForSelector('text=The season was reopened');
  await tap('Show older entries');
  await page.getByText('The fixtures were created').waitFor();
  assert.equal(await page.getByText('The fixtures were created').count(), 1);
  await checkPage(page, 'year-history-phone', { whole: true });
});

test('a league is made of a file, and a later file asks about a name', async () => {
  const file = (home, day) =>
    `Date,Home,Away\n2024-09-${day},${home},Altheim\n2025-03-${day},Altheim,${home}\n`;
  await go('#/office/new');
  await drop('Hill League.csv', file('TSV Neudorf', 14));
  await page.waitForSelector('text=2 new teams');
  await fill({ players: 'ADULTS' });
  await insist('Import', '.import-plan a');
  await tap('View table');
  await page.waitForSelector('.league-table tr:has-text("Neudorf")');
  await tap('More', page.locator('nav.bottom'));
  await tap('Settings', page.locator('main'));
  await tap('Import and export', page.locator('main'));
  // The same match on the same day would answer the question.
  await drop('more.csv', file('FC Neudorf', 21));
  await page.selectOption('.import-question select', 'TSV Neudorf');
  await insist('Import', '.import-plan a');
  assert.doesNotMatch(await page.innerText('.import-plan'), /new team/);
});

test('no other host was asked, and no script failed', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(cluster.base(1)).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
