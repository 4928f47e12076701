// The league office as its secretary meets it: from an empty folder to a league, a weekend of
// results on a phone, and the way back from what was wrong.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront();
const browser = new RealBrowser();
const password = 'a whole sentence';
const clubs = [
  'Ash Rovers',
  'Elm Town',
  'Oak United',
  'Beech Athletic',
  'Birch Wanderers',
  'Cedar FC',
  'Hazel Albion',
  'Willow City'
];
const league = 'sunday-league-north';
const season = '2026-27';

const at = (...names) => '#/' + names.map(encodeURIComponent).join('/');
const ofLeague = (...names) => at('league', league, season, ...names);

async function go(page, hash) {
  await page.evaluate(x => {
    location.hash = x;
  }, hash);
  await page.waitForSelector('main h1');
  await page.waitForSelector('main .loading', { state: 'detached' });
}

async function signIn(page, account = 'erika-muster', secret = password) {
  await go(page, at('account'));
  await page.fill('input[name=account]', account);
  await page.fill('input[name=password]', secret);
  await page.keyboard.press('Enter');
  await page.waitForSelector(`a[data-account="${account}"]`);
}

const signedIn = async options => {
  const page = await browser.open(options);
  await page.goto(front.base + '/');
  await signIn(page);
  return page;
};

const tokenOf = page =>
  page.evaluate(() => JSON.parse(sessionStorage.getItem('touchline.token')).token);

const read = async what =>
  (await fetch(`${front.base}/v1/leagues/${league}/seasons/${season}/${what}`)).json();
const fixtures = async () => (await read('fixtures')).fixtures;

/** A day of the first round, as a browser sees it that is there then. */
const sunday = async page => {
  const [first] = await fixtures();
  await page.clock.setFixedTime(new Date(`${first.date}T18:00:00`));
  return first;
};

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
  },
  { timeout: 180000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

test('the first person with the code of the start becomes the administrator', async () => {
  const link = await front.firstLink();
  const page = await browser.open({ viewport: sizes.phone });
  page.expectsRefusals = true;
  await page.goto(front.base + '/');
  assert.match(await page.innerText('.first-steps'), /This site has no administrator yet/);
  await checkPage(page, 'office-nobody-phone');
  // A code that somebody guessed.
  await page.click('.first-steps a');
  await page.fill('input[name=code]', 'AAAA-BBBB-CCCC');
  await page.fill('input[name=name]', 'Erika Muster');
  assert.equal(await page.inputValue('input[name=account]'), 'admin');
  await page.fill('input[name=password]', password);
  await page.click('button[type=submit]');
  assert.match(await page.innerText('.bad-words'), /set-up code is not correct/);
  await checkPage(page, 'office-first-wrong-phone');
  // The link of the start has it; so has a hand that types it in small letters.
  await page.goto(link);
  await page.reload();
  const code = await page.inputValue('input[name=code]');
  await page.fill('input[name=code]', code.toLowerCase().replaceAll('-', ' '));
  await page.fill('input[name=name]', 'Erika Muster');
  await page.fill('input[name=account]', 'erika-muster');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('input[name=clubs], textarea[name=clubs]');
  // Once.
  const again = await fetch(front.base + '/v1/first-account', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ code, account: 'second', name: 'Second', password })
  });
  assert.equal(again.status, 409);
  assert.deepEqual(await (await fetch(front.base + '/v1/first-account')).json(), { open: false });
  await browser.release(page);
});

test('a league of one division gets its fixtures from a program', async () => {
  const page = await signedIn();
  const made = await page.request.post(
    `${front.base}/v1/leagues/${league}/seasons/${season}/fixtures`,
    {
      headers: { Authorization: `Bearer ${await tokenOf(page)}` },
      data: {
        league_name: 'Sunday League North',
        teams: clubs.map(name => ({ team: name.toLowerCase().replace(' ', '-'), name })),
        start: '2026-09-05',
        end: '2027-01-30'
      }
    }
  );
  assert.ok(made.ok(), await made.text());
  await eventually(async () => (await read('table')).rows?.length === 8, 'the table');
  await page.reload();
  await go(page, ofLeague('schedule'));
  assert.equal(await page.locator('.fixture').count(), 56);
  await checkPage(page, 'office-fixtures-desktop');
  await browser.release(page);
});

test('the same data directory takes commands and the shell while the front runs', async () => {
  const made = await front.run('', 'account', 'create', 'by-hand', '--role', 'viewer');
  assert.equal(made.status, 0, made.errors);
  assert.match(made.output, /^by-hand:1:/);
  const shell = await front.run('', 'shell', '-c', `table ${league} ${season}`);
  assert.equal(shell.status, 0, shell.errors);
  assert.match(shell.output, /Ash Rovers/);
});

test('clubs get links, and a secretary who follows his is in', async () => {
  const page = await signedIn({ viewport: sizes.phone });
  await go(page, ofLeague('accounts'));
  await page.click('text=Create links for 8 clubs without an official');
  await page.waitForSelector('text=8 links to send');
  const letters = await page.inputValue('#all-links');
  await checkPage(page, 'office-accounts-phone', { whole: true });
  const link = /Ash Rovers: (\S+)/.exec(letters)[1];
  const other = await browser.open({ viewport: sizes.phone });
  await other.goto(link);
  await other.waitForSelector('text=Your user name is sunday-league-north/ash-rovers');
  await checkPage(other, 'office-invitation-phone');
  await other.fill('input[name=password]', 'another sentence');
  await other.keyboard.press('Enter');
  await other.waitForSelector(`a[data-account="${league}/ash-rovers"]`);
  // His squad is his; the league's weekend is not offered.
  assert.equal(await other.locator('nav a', { hasText: 'This week' }).count(), 0);
  await other.click('nav.bottom >> text=My club');
  await other.click('a.row >> text="Squad"');
  await other.click('text=Register player');
  await other.fill('input[name=name]', 'Anna Berg');
  await checkPage(other, 'office-player-phone', { whole: true });
  await other.click('main button[type=submit]');
  await other.waitForSelector('text=Anna Berg is registered.');
  await go(other, ofLeague('team', 'ash-rovers', 'squad'));
  await other.waitForSelector('.squad >> text=Anna Berg');
  await browser.release(other);
  // He has moved away; the next one gets the club.
  await page.reload();
  const row = page.locator('li.person', { hasText: 'Ash Rovers' });
  await row.locator('text=Manage').click();
  await row.locator('text=Hand over').click();
  await row.locator('input[name=name]').fill('Mia Linde');
  await row.locator('input[name=contact]').fill('0171 2345678');
  await row.locator('button[type=submit]').click();
  assert.match(await page.inputValue('.invitation input'), /#\/invitation\//);
  await browser.release(page);
});

test('a weekend is typed digit by digit, and saved as it is typed', async () => {
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(front.base + '/');
  const first = await sunday(page);
  await signIn(page);
  await page.request.patch(
    `${front.base}/v1/accounts/${encodeURIComponent(`${league}/${first.home}`)}`,
    { headers: { Authorization: `Bearer ${await tokenOf(page)}` }, data: { contact: '0171 555000' } }
  );
  await go(page, ofLeague('weekend'));
  await page.waitForSelector('.entry');
  assert.equal(await page.locator('.entry').count(), 4);
  await page.waitForSelector('.entry-ask a[href="tel:0171555000"]');
  await checkPage(page, 'office-weekend-empty-phone');
  await page.focus('input.goals');
  await page.keyboard.type('213004');
  await eventually(
    async () => (await fixtures()).filter(x => x.score).length === 3,
    'three results'
  );
  const scores = (await fixtures())
    .filter(x => x.date === first.date)
    .map(x => x.score && [x.score.home, x.score.away]);
  assert.deepEqual(scores.slice(0, 3), [
    [2, 1],
    [3, 0],
    [0, 4]
  ]);
  assert.ok(!scores[3]);
  // The last one fell to the snow: two taps.
  const last = page.locator('.entry').last();
  await last.locator('.more-button').click();
  await checkPage(page, 'office-match-menu-phone', { whole: true });
  await last.locator('text=Snow').click();
  await eventually(
    async () => (await fixtures()).some(x => x.state === 'POSTPONED' && x.reason === 'Snow'),
    'the postponed match'
  );
  await page.waitForSelector('text=No results missing');
  await checkPage(page, 'office-weekend-full-phone');
  // And it was played after all.
  await last.locator('text=Undo').click();
  await eventually(
    async () => (await fixtures()).every(x => x.state !== 'POSTPONED'),
    'the match is back'
  );
  await browser.release(page);
});

test('a lost connection loses no entry, and it goes once', async () => {
  const page = await browser.open({ viewport: sizes.phone });
  page.expectsRefusals = true;
  await page.goto(front.base + '/');
  await sunday(page);
  await signIn(page);
  await go(page, ofLeague('weekend'));
  const last = page.locator('.entry').last();
  await last.waitFor();
  await front.kill();
  await last.locator('input.goals').first().focus();
  await page.keyboard.type('22');
  await page.waitForSelector('text=1 change is waiting to be sent');
  await page.waitForSelector('.entry-waits');
  await checkPage(page, 'office-offline-phone');
  await front.start('--public-reads');
  await eventually(
    async () => (await fixtures()).filter(x => x.score).length === 4,
    'the entry has gone'
  );
  await page.waitForSelector('.waiting', { state: 'detached' });
  const history = await front.run('', 'history', `fixture-manager/${league}/${season}`);
  if (history.status === 0)
    assert.equal(history.output.match(/result\.create/g)?.length, 4, history.output);
  await browser.release(page);
});

test('two people who enter the same match are told', async () => {
  const [one, two] = await Promise.all([signedIn(), signedIn()]);
  two.expectsRefusals = true;
  const second = (await fixtures()).find(x => !x.score);
  const day = new Date(`${second.date}T18:00:00`);
  for (const page of [one, two]) {
    await page.clock.setFixedTime(day);
    await go(page, ofLeague('weekend'));
    await page.waitForSelector('.entry');
  }
  // The second one does not hear of the first one's entry in time.
  await two.route('**/v1/events*', x => x.abort());
  await two.route('**/v1/pyramids/*/seasons/*', x => x.abort());
  await one.focus('input.goals');
  await one.keyboard.type('10');
  await eventually(
    async () => (await fixtures()).find(x => x.number === second.number).score,
    'the first entry'
  );
  await two.focus('input.goals');
  await two.keyboard.type('20');
  await two.unroute('**/v1/pyramids/*/seasons/*');
  await two.waitForSelector('text=The saved result is 1–0. You typed 2–0.');
  await checkPage(two, 'office-conflict-desktop');
  await two.click('text=Keep 1–0');
  await two.waitForSelector('.entry-refused', { state: 'detached' });
  const { score } = (await fixtures()).find(x => x.number === second.number);
  assert.deepEqual([score.home, score.away], [1, 0]);
  await Promise.all([one, two].map(x => browser.release(x)));
});

test('points are deducted with a reason, and the history takes them back', async () => {
  // The table is computed by another entity, shortly after the command is answered.
  const tableDeducts = points =>
    eventually(
      async () => ((await read('table')).rows.find(x => x.team === 'elm-town').deducted ?? 0) === points,
      `${points} points deducted in the table`
    );
  const page = await signedIn();
  await go(page, ofLeague('do', 'table.adjust'));
  await page.selectOption('select[name=team]', 'elm-town');
  await page.fill('input[name=points]', '3');
  await page.fill('input[name=reason]', 'Late accounts');
  await checkPage(page, 'office-adjust-desktop');
  await page.click('main button[type=submit]');
  await page.waitForSelector('text=3 points were deducted from Elm Town');
  await tableDeducts(3);
  await go(page, ofLeague('history'));
  const entry = page.locator('.history-entry', { hasText: 'deducted from Elm Town' });
  await entry.waitFor();
  assert.match(await entry.innerText(), /Late accounts[^]*Erika Muster/);
  await checkPage(page, 'office-history-desktop', { whole: true });
  await entry.locator('button').click();
  await page.locator('.history-entry.undone', { hasText: 'deducted from Elm Town' }).waitFor();
  await tableDeducts(0);
  await browser.release(page);
});

test('a result that was taken back by mistake returns with its scorers', async () => {
  const page = await signedIn({ viewport: sizes.phone });
  const [{ number, home, score }] = await fixtures();
  const results = `${front.base}/v1/leagues/${league}/seasons/${season}/results`;
  const headers = { Authorization: `Bearer ${await tokenOf(page)}` };
  const scorers = count =>
    eventually(
      async () => (await read('goals')).matches.flatMap(x => x.goals).length === count,
      `${count} scorers`
    );
  const goals = [{ team: home, player: 'Ida Holm' }];
  await page.request.put(results, { headers, data: { number, score, goals } });
  await scorers(1);
  await page.request.delete(`${results}/${number}`, { headers });
  await scorers(0);
  await go(page, ofLeague('history'));
  await page.click('.history-entry:has-text("had its result removed") button');
  await scorers(1);
  await browser.release(page);
});

test('a calendar is subscribed to, and a spreadsheet opens right', async () => {
  const page = await signedIn();
  await go(page, ofLeague('settings', 'files'));
  await page.click('text=Get calendar link');
  const address = await page.inputValue('input[name=calendar]');
  const calendar = await fetch(address);
  assert.equal(calendar.status, 200);
  assert.match(await calendar.text(), /^BEGIN:VCALENDAR/);
  const saved = page.waitForEvent('download');
  await page.locator('main button', { hasText: /^Table$/ }).click();
  const table = readFileSync(await (await saved).path(), 'utf8');
  assert.match(table, /^\ufeffPosition[,;]Name/);
  await browser.release(page);
});

test('results are pasted from a chat, with or without their day', async () => {
  const page = await signedIn({ viewport: sizes.phone });
  const { teams, fixtures: all } = await read('fixtures');
  const name = key => teams.find(x => x.team === key).name;
  const [one, two] = all.filter(x => !x.score);
  const day = new Date(two.date).toLocaleDateString('en-GB', {
    day: 'numeric',
    month: 'long',
    timeZone: 'UTC'
  });
  await go(page, ofLeague('settings', 'files'));
  await page.click('text=Paste results');
  await page.fill(
    'textarea[name=pasted]',
    `Evening all!\n${name(one.home)} 4-2 ${name(one.away)}\n` +
      `${day}\n${name(two.home)} 0 - 3 ${name(two.away)}\n`
  );
  await page.click('text=Preview import');
  await page.waitForSelector('.import-plan >> text=2 new results');
  await checkPage(page, 'office-pasted-phone');
  await page.click('.import-plan button:text-is("Import")');
  await page.waitForSelector('text=View table');
  const now = await fixtures();
  assert.deepEqual(
    [one, two].map(x => now[x.number - 1]).map(x => [x.date, x.score.home, x.score.away]),
    [
      [one.date, 4, 2],
      [two.date, 0, 3]
    ]
  );
  await browser.release(page);
});

test('nothing in the top bar covers anything else, however wide the window is', async () => {
  const page = await signedIn();
  await go(page, ofLeague('settings'));
  for (const width of [870, 1024, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const cramped = await page.$$eval('.top-row, .top-row > *', all =>
      all.filter(x => x.scrollWidth > x.clientWidth).map(x => x.className)
    );
    assert.deepEqual(cramped, [], `at ${width} pixels`);
  }
  await browser.release(page);
});

test('who asks for it stays signed in on the device, until he signs out', async () => {
  const page = await signedIn();
  const asInNewTab = async () => {
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
    await go(page, at('account'));
  };
  await asInNewTab();
  await page.fill('input[name=account]', 'erika-muster');
  await page.fill('input[name=password]', password);
  await page.click('text=Stay signed in');
  const granted = page.waitForResponse('**/tokens');
  await page.click('main button.main');
  assert.ok((await (await granted).json()).expires_ms > Date.now() + 29 * 86400000);
  await page.waitForSelector('input[name=stays]', { state: 'detached' });
  await asInNewTab();
  await page.click('text=Sign out');
  assert.equal(await page.evaluate(() => localStorage.getItem('touchline.token')), null);
  await browser.release(page);
});

test('a forgotten password is changed on the page by who knows it', async () => {
  const page = await signedIn();
  await go(page, at('account'));
  await page.fill('input[name=old]', password);
  await page.fill('input[name=password]', 'another whole sentence');
  await checkPage(page, 'office-account-desktop');
  // A poll between the change and the new sign-in would carry a revoked token, and end the session.
  const held = [];
  page.expectsRefusals = true;
  await page.route('**/v1/**', route => (route.request().method() === 'GET' ? held.push(route) : route.continue()));
  await page.click('button:text("Change password")');
  await page.waitForSelector('text=Password changed.');
  await Promise.all(held.map(route => route.continue()));
  await page.unroute('**/v1/**');
  await page.click('text=Sign out');
  await signIn(page, 'erika-muster', 'another whole sentence');
  await browser.release(page);
});

test('no other host was asked, and the browser complained about nothing', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(front.base).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
