// Tournaments on a node: starting one with and without a league, and its pages for the day.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { layoutFaults, smallPhone } from '../../support/browser/layout_faults.mjs';
import { scanCode } from '../../support/browser/qr_code.mjs';
import { checkPage, leavePicture, RealBrowser } from '../../support/browser/real_browser.mjs';
import { enter, sees, tap } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';

const site = new HostingSite();
const browser = new RealBrowser();
const phone = { width: 390, height: 844 };
const television = { width: 1366, height: 768 };
const date = '2026-06-06';
const turnMs = 12000;
const names = ['Ash', 'Bayside', 'Cove', 'Northgate'].flatMap(x =>
  ['Rovers', 'Town', 'Wanderers'].map(y => `${x} ${y}`)
);
const sixes = 'summer-sixes.101';

const api = (...request) => site.must('op', ...request);
const pathOf = league => `/v1/leagues/${league}/seasons/2026`;
const pageOf = (league, name) => `/league/${league}/2026/${name}`;
const fixturesOf = async league => (await api('GET', `${pathOf(league)}/fixtures`)).fixtures;
const byTime = (x, y) => x.time.localeCompare(y.time);
const onPitch = async (league, pitch) => (await fixturesOf(league)).filter(x => x.pitch === pitch).sort(byTime);
const record = (league, { number }, home, away) =>
  api('POST', `${pathOf(league)}/results`, { number, score: { home, away } });
const whoPlaysIn = async league =>
  (await api('GET', `/v1/leagues/${league}/rules`)).disclosure.competitions.map(x => [x.league, x.players]);
const shown = (page, selector) => page.locator(selector).locator('visible=true').allInnerTexts();
const sheetsOf = async page => (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/gu).length;

/** Opens a page at 10:25 on the day, five minutes after the second kick-off. */
async function open(account, address, viewport = phone, more = {}) {
  const page = await browser.open({ viewport, locale: 'en-GB', timezoneId: 'Europe/London', ...more });
  page.expectsRefusals = true;
  await page.clock.install({ time: new Date(`${date}T10:25:00+01:00`) });
  const holder = { account, token: site.tokens[account] };
  if (account) await page.addInitScript(x => sessionStorage.setItem('touchline.token', JSON.stringify(x)), holder);
  await page.goto(site.base + address);
  return page;
}

async function check(page, name) {
  await checkPage(page, `tournament-${name}`, { whole: true });
  assert.deepEqual(await page.evaluate(layoutFaults), [], name);
}

async function create(page) {
  await tap(page, 'Create tournament');
  await sees(page, 'On the day');
}

before(async () => {
  site.node.settings = 'clock-trust-delay = 0s';
  site.clock.shift(Math.round((Date.parse(`${date}T10:25:00+01:00`) - Date.now()) / 1000));
  await Promise.all([site.start(), browser.start()]);
  await site.addOperator();
});
afterEach(() => browser.releaseAll());
after(() => Promise.all([browser.stop(), site.stop()]));

test('the first account starts a tournament in nine taps, without a division', async () => {
  const page = await open('op', '/#/office/new');
  const taps = new Taps(page);
  await taps.tap('Start a tournament');
  await taps.fill('Tournament name', 'Summer Sixes');
  await taps.fill('guests', names.map((x, i) => `${i + 1}. ${x}`).join('\n'));
  await taps.fill('Date', date);
  await taps.fill('First kick-off', '10:00');
  await taps.fill('Pitches', 3);
  await taps.choose('players', 'Adults');
  await sees(page, '12 teams and 19 matches, from 10:00 to');
  await check(page, 'start');
  await taps.tap('Create tournament');
  await sees(page, 'On the day');
  taps.assertAtMost(9);
  await page.locator('.danger', { hasText: 'Remove Summer Sixes' }).waitFor();
  await check(page, 'manage');

  const { leagues } = await site.must(undefined, 'GET', '/v1/leagues');
  assert.deepEqual(
    leagues.map(x => [x.league, x.cup]),
    [[sixes, true]]
  );
  assert.doesNotMatch(JSON.stringify(await api('GET', '/v1/usage')), /preview/u);
  const { teams, fixtures } = await site.must(undefined, 'GET', `${pathOf(sixes)}/fixtures`);
  assert.deepEqual(
    teams.map(x => x.name),
    names
  );
  assert.equal(new Set(fixtures.filter(x => x.date === date).map(x => x.time + x.pitch)).size, 12);

  await page.goto(site.base + pageOf(sixes, 'teams'));
  await page.getByLabel('Edit Cove Town').click();
  await enter(page, { name: 'Cove City' });
  await tap(page, 'Save');
  await eventually(
    async () => (await api('GET', `${pathOf(sixes)}/cup`)).teams.some(x => x.name === 'Cove City'),
    'the new name'
  );
  for (const name of ['rollover', 'settings/end']) {
    await page.goto(site.base + pageOf(sixes, name));
    await sees(page, 'This page is for leagues with divisions');
  }
});

test('the poster leads to a grid that works on a phone, a desktop and paper', async () => {
  const page = await open('', pageOf(sixes, 'poster'), phone, { colorScheme: 'dark' });
  const address = await scanCode(page);
  assert.equal(address, site.base + pageOf(sixes, 'fixtures'));
  await check(page, 'poster');
  assert.equal(await sheetsOf(page), 1);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto(address);
  await page.waitForSelector('.schedule-match');
  const lineCounts = cells =>
    cells.map(cell => {
      const range = document.createRange();
      range.selectNodeContents(cell);
      return new Set([...range.getClientRects()].map(x => x.top)).size;
    });
  for (const size of [smallPhone, television]) {
    await page.setViewportSize(size);
    assert.deepEqual(await shown(page, '.schedule thead th'), ['Time', 'Pitch 1', 'Pitch 2', 'Pitch 3']);
    assert.equal(Math.max(...(await page.$$eval('.schedule tbody th', lineCounts))), 1);
    await check(page, `grid-${size.width}`);
  }
  assert.equal(await sheetsOf(page), 1);
});

test('scores typed for a pitch, even offline, move the clubhouse screen on', async () => {
  const screen = await open('', pageOf(sixes, 'screen'), television);
  const now = (pitch, time) =>
    screen.locator(`.screen-pitch:has-text("${pitch}") .on-now`, { hasText: time }).waitFor();
  await now('Pitch 1', '10:20');
  assert.deepEqual(await shown(screen, '.top, nav, footer'), []);

  const page = await open('op', pageOf(sixes, 'weekend'));
  await tap(page, 'Enter scores');
  await tap(page, 'Pitch 2');
  await page.waitForSelector('.entries[aria-label="Pitch 2"] input.goals');
  const times = (await shown(page, '.entry:has(input) .entry-details')).map(x => x.slice(0, 5));
  assert.deepEqual(
    times,
    (await onPitch(sixes, 'Pitch 2')).map(x => x.time)
  );
  await page.context().setOffline(true);
  await page.locator('input.goals').first().pressSequentially('30');
  await page.waitForSelector('.entry-waits');
  await page.context().setOffline(false);
  await eventually(async () => (await onPitch(sixes, 'Pitch 2'))[0].score?.home === 3, 'the score');
  await check(page, 'pitch');

  // Results are being entered now, so a pitch without one is running late.
  await now('Pitch 1', '10:00');
  await screen.waitForSelector('.cup-group tr[data-points="1/3"]');
  assert.equal(await screen.locator('.screen-pitch:has-text("Pitch 2"):has-text("10:00")').count(), 0);
  await check(screen, 'screen');
  assert.equal(await scanCode(screen), site.base + pageOf(sixes, 'fixtures'));

  const seen = new Set();
  const inFullView = all =>
    all
      .filter(x => {
        const [own, view] = [x, x.closest('.rotation-view')].map(y => y.getBoundingClientRect());
        return getComputedStyle(x).visibility === 'visible' && own.top >= view.top - 1 && own.bottom <= view.bottom + 1;
      })
      .map(x => x.textContent);
  const look = () => screen.$$eval('.cup-group, .cup-tie', inFullView);
  assert.ok((await look()).length < 4 + 7);
  await eventually(async () => {
    for (const x of await look()) seen.add(x);
    if (seen.size < 4 + 7) await screen.clock.fastForward(turnMs);
    return seen.size === 4 + 7;
  }, 'every table and tie');
  await leavePicture(screen, 'tournament-screen-turned');
});

test('the screen and the grid mark a running score as live', async () => {
  const [{ number, home: team }] = await onPitch(sixes, 'Pitch 1');
  await api('POST', `${pathOf(sixes)}/live-entries`, { number, team, entry: { id: 1, kind: 'GOAL', team } });
  const page = await open('', pageOf(sixes, 'screen'), television);
  await page.waitForSelector('.on-now:has(.tag:has-text("Live")) .tie-goals:has-text("1")');
  await tap(page, 'Close');
  await page.waitForSelector('.schedule-match:has(.tag:has-text("Live")) .tie-goals:has-text("1")');
});

test('a level knock-out match asks for its shoot-out', async () => {
  for (const x of await fixturesOf(sixes)) if (!x.score) await record(sixes, x, 2, 0);
  const tie = (await onPitch(sixes, 'Pitch 1')).find(x => x.tie);
  const page = await open('op', pageOf(sixes, 'pitches/1'));
  await page.locator(`#goals-${tie.number}-home`).pressSequentially('22');
  await enter(page, { 'shootout-home': '3', 'shootout-away': '4' });
  await tap(page, 'Save result');
  const winner = async () => (await api('GET', `${pathOf(sixes)}/cup`)).stages[1].ties[tie.tie - 1].winner;
  assert.equal(await eventually(winner, 'a winner'), tie.away);
});

test('after sign-up, a private children’s tournament shows no results on its screen', async () => {
  const admin = await site.signUp('Minis');
  const page = await open(admin, '/#/office/new?name=Minis', television);
  await tap(page, 'Start a tournament');
  await enter(page, { guests: 'U9 Red\nU9 Blue\nu9 red' });
  await sees(page, 'is listed twice');
  await enter(page, { guests: 'U9 Red\nU9 Blue\nU9 Green\nU9 Gold', time: '23:00', isPublic: false });
  await sees(page, 'would not finish by midnight');
  await enter(page, { time: '10:00' });
  await create(page);
  await record('minis.101', (await onPitch('minis.101', 'Pitch 1'))[0], 7, 0);
  assert.equal((await fetch(`${site.base}${pathOf('minis.101')}/cup`)).status, 401);
  assert.deepEqual(await whoPlaysIn('minis'), [['minis.101', 'U10']], 'its name proposes the age group');
  await tap(page, /^QR code poster/u);
  await sees(page, 'must sign in');
  await page.goto(site.base + pageOf('minis.101', 'screen'));
  await page.waitForSelector('.screen-pitch');
  assert.deepEqual(await shown(page, '.cup-group, .cup-tie, .tie-goals, .qr-code'), []);

  await api('PATCH', '/v1/leagues/minis/rules', { disclosure: { audience: 'EVERYBODY' }, mask: ['audience'] });
  await eventually(async () => (await fetch(site.base + pageOf('minis.101', 'screen'))).ok, 'a public page');
  const visitor = await open('', pageOf('minis.101', 'screen'), television, { locale: 'de' });
  await visitor.waitForSelector('.qr-code');
  assert.deepEqual(await shown(visitor, '.cup-group, .cup-tie, .tie-goals'), []);
  assert.equal(await visitor.locator('.on-now').count(), 1);
  await check(visitor, 'screen-children');

  // An organiser who was only trying it out can start again at once.
  await page.goto(site.base + pageOf('minis.101', 'cups/manage'));
  await tap(page, 'Remove Minis');
  await enter(page, { 'with-results': true });
  await tap(page, 'Remove Minis');
  await sees(page, 'League name');
  await tap(page, 'Start a tournament');
  await enter(page, { guests: 'Ash\nElm', name: 'Maxis', players: 'Adults' });
  await create(page);
});

test('a secretary starts one from Cups, on all of a ground’s pitches, and its ranking is explained', async () => {
  const teams = ['Elm', 'Oak'].map(name => ({ team: name.toLowerCase(), name }));
  await api('POST', `${pathOf('vale.1')}/fixtures`, {
    league_name: 'Vale',
    teams,
    start: '2026-03-07',
    end: '2026-04-25'
  });
  const pitches = ['Top', 'Middle', 'Bottom'];
  await api('POST', '/v1/pyramids/vale/grounds', { ground_id: 'rec', name: 'The Rec', pitches });
  const page = await open('op', pageOf('vale.1', 'cups'));
  await tap(page, 'Start a tournament');
  await tap(page, 'Add teams from the league');
  await tap(page, 'Further options');
  await enter(page, {
    name: 'Gala',
    guests: names.slice(0, 5).join('\n'),
    'division-0': true,
    ground: 'The Rec',
    best_placed: '1',
    players: 'Adults'
  });
  await create(page);
  assert.deepEqual((await api('GET', `${pathOf('vale.101')}/cup`)).format.tournament.pitches, pitches);

  await tap(page, 'Delete draw: Group stage');
  await page.waitForSelector('form .danger');
  assert.deepEqual(await shown(page, 'main form button'), ['Delete draw: Group stage', 'Cancel']);
  await tap(page, 'Delete draw: Group stage');
  await tap(page, /^Draw at random/u);
  assert.equal(await page.locator('.cup-draw').evaluate(x => getComputedStyle(x).listStyleType), 'none');
  await page.getByText('Checking the league’s fixtures…').waitFor({ state: 'detached' });
  await tap(page, 'Confirm draw');
  await sees(page, 'Draw saved');
  for (const x of await fixturesOf('vale.101')) if (x.state === 'SCHEDULED') await record('vale.101', x, 0, 0);
  await page.goto(site.base + pageOf('vale.101', 'groups'));
  await sees(page, /points per match.* 1\.00 · .* 1\.00/u);
  await check(page, 'ranking');
});

test('a children’s tournament in an adult league hides its players’ names', async () => {
  await api('PATCH', '/v1/leagues/vale/rules', { disclosure: { audience: 'EVERYBODY' }, mask: ['audience'] });
  const page = await open('op', pageOf('vale.1', 'cups/tournament'));
  await enter(page, { name: 'U9 and U12 Gala', guests: 'Reds U9\nBlues U12' });
  const proposes = players => page.locator(`[name=players] [value=${players}]:checked`).waitFor({ state: 'attached' });
  await proposes('U9');
  await enter(page, { name: 'Festival', guests: 'Reds U14\nBlues U13' });
  await proposes('U13');
  await enter(page, { players: 'Under-14s' });
  await sees(page, '2 teams and');
  await check(page, 'who-plays');
  const refusal = { status: 422, json: { detail: 'The answer was refused.' } };
  await page.route('**/rules', x => (x.request().method() === 'PATCH' ? x.fulfill(refusal) : x.continue()));
  await tap(page, 'Create tournament');
  await sees(page, refusal.json.detail);
  await page.unroute('**/rules');
  await create(page);
  assert.equal(page.url(), site.base + pageOf('vale.102', 'cups/manage'));

  const at = pathOf('vale.102');
  const [{ number, home }] = await fixturesOf('vale.102');
  await api('POST', `${at}/results`, { number, score: { home: 1 }, goals: [{ team: home, player: 'Mia Young' }] });
  const readsName = async who => JSON.stringify(await site.must(who, 'GET', `${at}/stats`)).includes('Mia Young');
  await eventually(() => readsName('op'), 'the scorer');
  await eventually(async () => !(await readsName()), 'the hidden name');
  assert.deepEqual(await whoPlaysIn('vale'), [
    ['vale.101', 'ADULTS'],
    ['vale.102', 'U14']
  ]);
});

test('next year’s tournament is a new season of the same competition', async () => {
  const page = await open('op', pageOf(sixes, 'cups/tournament'));
  await enter(page, { name: 'Summer Sixes', guests: 'Ash Rovers\nElm', date: '2027-06-05' });
  await create(page);
  assert.equal(page.url(), `${site.base}/league/${sixes}/2027/cups/manage`);
});

test('headings and long names are refused, and similar names in other scripts are not', async () => {
  const page = await open('op', pageOf(sixes, 'cups/tournament'));
  for (const [guests, answer] of [
    ['भारत\nभारती\nバンビ\nパンビ\nالأهلي', '5 teams and 11 matches'],
    ['Spring Fives\n1. Ash\n2. Elm', '“Spring Fives” looks like a heading'],
    ['Ash\nElm\nNot paid yet:\nOak', '“Not paid yet” looks like a heading'],
    [`Ash\n${'Elm '.repeat(30)}`, 'is too long'],
    ...[3, 13, 64].map(length => [Array.from({ length }, (_, i) => `Team ${i}`).join('\n'), `${length} teams and`])
  ]) {
    await enter(page, { guests, pitches: '8' });
    await sees(page, answer);
  }
});

test('a later tournament keeps its guests apart from earlier ones, and the site opens on it', async () => {
  const admin = await site.signUp('Fives');
  const page = await open(admin, '/#/office/tournament');
  await enter(page, { name: 'Spring', guests: 'Динамо\nСпартак', players: 'Adults' });
  await create(page);
  await page.goto(site.base + pageOf('fives.101', 'cups/tournament'));
  await enter(page, { name: 'U9 Autumn', guests: 'Зенит\nДинамо', date: '2027-09-04' });
  await sees(page, '2 teams and');
  await create(page);
  const keysAt = async path => (await api('GET', `${path}/cup`)).teams.map(x => x.team);
  assert.deepEqual(await keysAt(pathOf('fives.101')), ['guest', 'guest-2']);
  assert.deepEqual(await keysAt('/v1/leagues/fives.102/seasons/2027'), ['guest-3', 'guest']);
  assert.deepEqual(await whoPlaysIn('fives'), [
    ['fives.101', 'ADULTS'],
    ['fives.102', 'U9']
  ]);
  await page.goto(site.base);
  await page.waitForURL('**/fives.102/2027/weekend');
  const visitor = await open('', '/league/fives');
  assert.doesNotMatch(await visitor.innerText('.home-cup:has-text("U9 Autumn")'), /Finished/u);
});

test('an organiser without a league starts from places, and draws fewer teams from a hat', async () => {
  const page = await open(await site.signUp('Eights'), '/#/office/new?name=Eights');
  await tap(page, 'Start a tournament');
  await enter(page, { places: '16' });
  await page.selectOption('[name=players]', { label: 'Adults' });
  // A league hears of its new cup only after the cup has been created.
  const wholeSeason = /\/v1\/pyramids\/eights\/seasons\/2026$/u;
  await page.route(wholeSeason, async route => {
    const season = await api('GET', '/v1/pyramids/eights/seasons/2026');
    await route.fulfill({ json: { ...season, league: { ...season.league, cups: [] }, divisions: [] } });
  });
  await tap(page, 'Create tournament');
  await tap(page, 'Open form');
  await sees(page, 'Places taken: 0 of 16');
  await page.unrouteAll({ behavior: 'wait' });

  const visitor = await open('', pageOf('eights.101', 'table'));
  for (const [name, text] of Object.entries({ table: 'Final', fixtures: 'Pitch 1', forecast: 'No forecast yet' })) {
    await visitor.goto(site.base + pageOf('eights.101', name));
    await sees(visitor, text);
  }

  await page.goto(site.base + pageOf('eights.101', 'cups/manage'));
  await tap(page, 'Change teams');
  await enter(page, { guests: names.slice(0, 6).join('\n') });
  await tap(page, 'Save 6 teams');
  await sees(page, 'Places taken: 6 of 16');
  await check(page, 'free-places');
  await tap(page, /^Enter draw from a hat/u);
  await sees(page, '10 places are still free');
  for (const name of names.slice(0, 6)) await tap(page, name);
  await check(page, 'fewer-teams');
  await tap(page, 'Confirm draw');
  await sees(page, 'On the day');
  const { stages } = await api('GET', `${pathOf('eights.101')}/cup`);
  assert.deepEqual(
    stages.map(x => `${x.name} ${x.groups.length || x.ties.length}`),
    ['Group stage 2', 'Semi-finals 2', 'Final 1']
  );
});

test('the screen keeps its device awake until it is closed', async () => {
  const page = await open('', pageOf(sixes, 'fixtures'), television);
  await page.evaluate(() => {
    navigator.wakeLock.request = async () => {
      document.body.dataset.awake = 'yes';
      return { release: () => (document.body.dataset.awake = 'no') };
    };
  });
  await tap(page, 'Clubhouse screen');
  await page.waitForSelector('[data-awake=yes] .clubhouse');
  await tap(page, 'Close');
  await page.waitForSelector('[data-awake=no]');
});

test('a printed day of all competitions has the league’s name, even if it was never given one', async () => {
  const page = await open('op', pageOf('vale.1', 'fixtures?day='), television);
  await page.waitForSelector('.days .match');
  assert.equal(await page.innerText('.logo'), 'Vale');
  await page.emulateMedia({ media: 'print' });
  assert.deepEqual(await shown(page, '.on-paper strong'), []);
  assert.deepEqual(await shown(page, '.whole-league'), ['Vale']);
});

test('two-step sign-in shows its key as a QR code', async () => {
  const page = await open('op', '/#/account');
  await tap(page, 'Set up two-step sign-in');
  assert.equal(await scanCode(page), await page.getAttribute('a[href^=otpauth]', 'href'));
});

test('no page had an error in its script', () => assert.deepEqual(browser.watched.complaints, []));
