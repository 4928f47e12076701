// This week, Fixtures and the match page on a phone, in a league whose two divisions share a ground.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { unfold } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('matchdays');
const browser = new RealBrowser();
const password = 'a whole sentence';
const [one, two] = ['millbrook.1', 'millbrook.2'];
const pyramid = '/v1/pyramids/millbrook';
const teams = {
  [one]: ['Northgate Rovers', 'AFC Millbrook', 'Park Rangers', 'Red Lion'],
  [two]: ['Northgate Reserves', 'Eastfield United', 'Old Boys', 'Railway Tavern']
};
const started = Date.now();
/** The league plays on today's weekday. Weeks 3 and 4 are its winter break. */
const week = n => new Date(started + n * 7 * 86400000).toISOString().slice(0, 10);
const weeks = [-1, 0, 1, 2, 5, 6];
let token;
let page;

const keyOf = name => name.toLowerCase().replaceAll(' ', '-');
const seasonOf = league => `/v1/leagues/${league}/seasons/now/`;

async function ask(method, target, body) {
  const reply = await fetch(front.base + target, {
    method,
    headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${token}` },
    body: body && JSON.stringify(body)
  });
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

/** Two matches a week. The Reserves are away whenever Northgate Rovers are at home. */
function fixturesOf(league) {
  const half = ['01', '23', '20', '13', '03', '12'];
  const flipped = x => x[1] + x[0];
  return [...half, ...half.map(flipped)].map((pair, i) => {
    const [home, away] = [...(league === one ? pair : flipped(pair))].map(x => teams[league][x]);
    const round = Math.floor(i / 2);
    return {
      number: i + 1,
      round: `Round ${round + 1}`,
      home: keyOf(home),
      away: keyOf(away),
      date: week(weeks[round]),
      time: '10:30'
    };
  });
}

const stored = async league => (await ask('GET', seasonOf(league) + 'fixtures')).fixtures;
const everyMatch = async () => [...(await stored(one)), ...(await stored(two))];
const slots = async () =>
  (await everyMatch()).map(x => [x.home, x.away, x.round, x.date, x.time, x.state].join(' '));
const match = (league, number, fits) =>
  eventually(async () => {
    const found = (await stored(league)).find(x => x.number === number);
    return found && fits(found) && found;
  }, `${league} match ${number}: ${fits}`);

const open = (path, league = one, on = page) =>
  on.goto(`${front.base}/league/${league}/now/${path}`);
const tap = (name, within = page) =>
  within.getByRole('button', { name, exact: true }).first().click();
const select = title => page.getByLabel(`Select ${title}`, { exact: true }).check();

async function undo() {
  await tap('Undo', page.locator('.last-change'));
  await page.waitForSelector('text=The change was undone.');
}

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = /first\/(\S+)/.exec(await front.firstLink())[1];
    const first = await fetch(front.base + '/v1/first-account', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ code, account: 'erika', name: 'Erika', password })
    });
    ({ token } = await first.json());
    await ask('PATCH', pyramid, {
      settings: { name: 'Millbrook Sunday League', time_zone: 'UTC' },
      divisions: [
        { name: 'Division One', tier: 1 },
        { name: 'Division Two', tier: 2 }
      ]
    });
    for (const [league, name] of [
      [one, 'Division One'],
      [two, 'Division Two']
    ])
      await ask('POST', seasonOf(league) + 'fixtures', {
        league_name: name,
        teams: teams[league].map(x => ({ team: keyOf(x), name: x })),
        fixtures: fixturesOf(league)
      });
    await ask('POST', pyramid + '/grounds', {
      name: 'Northgate Park',
      address: '1 Mill Lane',
      teams: ['northgate-rovers', 'northgate-reserves']
    });
    await ask('POST', pyramid + '/grounds', { name: 'The Rec', pitches: ['Top', 'Bottom'] });
    await ask('PUT', pyramid + '/seasons/now/calendar', {
      calendar: {
        start: week(-1),
        end: week(12),
        days: [{ weekday: new Date(started).getUTCDay() || 7, kick_offs: ['10:30'] }],
        closed: [{ start: week(3), end: week(4), reason: 'Winter break' }]
      }
    });
    await ask('POST', '/v1/accounts', { account: 'millbrook/rita', name: 'Rita', role: 'VIEWER' });
    page = await browser.open({ viewport: sizes.phone, timezoneId: 'UTC' });
    page.on('dialog', x => x.accept());
    await page.addInitScript(
      x => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'erika', token: x })),
      token
    );
  },
  { timeout: 180000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

test('every job is in the navigation, and divisions are chosen by name', async () => {
  await open('table');
  await page.click('nav.bottom >> text=More');
  await page.waitForSelector('a.row');
  const jobs = await page.locator('nav.bottom a:visible, a.row strong').allInnerTexts();
  for (const job of ['This week', 'Fixtures', 'Teams', 'People', 'Discipline', 'Money', 'Settings'])
    assert.ok(jobs.includes(job), `${job} in ${jobs}`);
  assert.equal(await page.locator('a[href*=cluster], a[href$=".json"]').count(), 0);
  await checkPage(page, 'matchdays-more-phone');
  await page.click('nav.bottom >> text=Table');
  const divisions = page.locator('.picker optgroup[label="Millbrook Sunday League"] option');
  await divisions.first().waitFor({ state: 'attached' });
  assert.deepEqual(await divisions.allTextContents(), ['Division One', 'Division Two']);
});

test('This week has all divisions with their grounds, and a referee booked twice is a warning', async () => {
  await open('weekend');
  const rows = page.locator('.entry');
  await rows.nth(3).waitFor();
  assert.deepEqual(await page.locator('.division-bar').allInnerTexts(), [
    'Division One',
    'Division Two'
  ]);
  assert.match(await rows.nth(2).innerText(), /Northgate Reserves[^]*10:30 · Northgate Park/);
  for (const row of [rows.nth(0), rows.nth(2)]) {
    await tap('Appoint referee', row);
    await row.locator('select').selectOption(await row.locator('option', { hasText: 'Rita' }).getAttribute('value'));
    await row.getByText('Referee: Rita').waitFor();
  }
  assert.match(await page.innerText('.last-change .warnings'), /Rita/);
  await checkPage(page, 'matchdays-week-phone', { whole: true });
  await tap('Dismiss');
  await tap('Referee: Rita', rows.nth(2));
  await rows.nth(2).locator('select').selectOption({ label: 'No referee' });
  await rows.nth(2).getByText('Appoint referee').waitFor();
});

test('scores run on into the next division, and 12-0 is not saved as 1-2', async () => {
  await page.focus('#goals-4-home');
  await page.keyboard.type('12-030');
  await match(one, 4, x => x.score?.home === 12 && x.score.away === 0);
  await match(two, 3, x => x.score?.home === 3 && x.score.away === 0);
});

test('a whole past date is postponed in one step, and that can be undone', async () => {
  const before = await slots();
  const postponeAll = async () => {
    await page.click('text=Postpone all');
    await tap('Snow', page.locator('.postpone-all'));
    await page.waitForSelector('text=4 matches will change');
    await tap('Postpone 4 matches');
    await page.waitForSelector('text=4 matches postponed.');
  };
  await page.click('.task >> text=Enter results');
  await page.waitForSelector('#goals-1-home');
  await postponeAll();
  await undo();
  assert.deepEqual(await slots(), before);
  await postponeAll();
  const [question] = await Promise.all([page.waitForEvent('dialog'), tap('Undo', page.locator('.entry'))]);
  assert.match(question.message(), /^4 matches were changed together/u);
  await page.waitForSelector('text=The change was undone.');
  assert.deepEqual(await slots(), before);
  await postponeAll();
  const postponed = (await everyMatch()).filter(x => x.state === 'POSTPONED');
  assert.deepEqual(
    postponed.map(x => [x.postponed_from, x.reason]),
    Array(4).fill([week(-1), 'Snow'])
  );
  await page.waitForSelector('text=4 matches without a date');
  await checkPage(page, 'matchdays-postponed-phone', { whole: true });
});

test('new dates avoid the winter break, and only the previewed matches change', async () => {
  const before = await everyMatch();
  await page.click('.task >> text=Find new dates');
  await page.waitForSelector('text=4 matches will change');
  const shown = await page.locator('.changed-matches li strong').allInnerTexts();
  await checkPage(page, 'matchdays-new-dates-phone', { whole: true });
  await tap('Save new dates');
  await page.waitForSelector('text=4 matches moved.');
  const now = await everyMatch();
  const changed = now.filter((x, i) => x.revision !== before[i].revision);
  assert.deepEqual(changed.map(x => `${x.home}-v-${x.away}`).sort(), shown.map(keyOf).sort());
  assert.ok(changed.every(x => x.date > week(6)));
  assert.deepEqual(
    now.map(x => x.round),
    before.map(x => x.round)
  );
});

test('a move that double-books a ground across divisions is a warning before it is saved', async () => {
  const before = await slots();
  await open('schedule');
  await page.selectOption('select[name=division]', { label: 'Division Two' });
  await select('Northgate Reserves v Railway Tavern');
  await select('Eastfield United v Old Boys');
  await checkPage(page, 'matchdays-fixtures-phone');
  await tap('Move');
  await page.fill('input[name=date]', week(1));
  assert.match(await page.innerText('.preview .warnings'), /Northgate Park/);
  assert.deepEqual(await slots(), before);
  await checkPage(page, 'matchdays-move-phone', { whole: true });
  await tap('Move anyway');
  assert.match(await page.innerText('.last-change'), /2 matches moved[^]*Northgate Park/);
  await undo();
  assert.deepEqual(await slots(), before);
});

test('a club’s request shows its clashes before it is approved', async () => {
  const request = { team: 'northgate-reserves', number: 11, date: week(1) };
  await ask('POST', seasonOf(two) + 'requests', request);
  await open('weekend');
  assert.match(await page.innerText('.task .warnings'), /Northgate Park/);
  await tap('Decline');
  await page.waitForSelector('.task .warnings', { state: 'detached' });
});

test('a result is corrected in a form that has its score and the teams’ names', async () => {
  await open('match/4');
  await tap('Correct result');
  const box = name => page.getByLabel(name, { exact: true });
  assert.equal(await box('AFC Millbrook').inputValue(), '12');
  assert.equal(await box('Red Lion').inputValue(), '0');
  await box('Red Lion').fill('12');
  assert.equal(await page.locator('[name^=shootout]').count(), 0);
  await box('Red Lion').fill('1');
  await checkPage(page, 'matchdays-correct-phone', { whole: true });
  await tap('Save result');
  await match(one, 4, x => x.score.away === 1);
  await tap('Scorers');
  await page.selectOption('[name=scorer-away-1]', { label: 'Another player…' });
  await page.fill('[name=scorer-away-1-name]', 'Sam Hill');
  await tap('Save scorers');
  await page.waitForSelector('.goals >> text=Sam Hill');
});

test('an abandoned match is replayed on another date and pitch', async () => {
  const visible = await page.locator('.match-menu .choice:visible').allInnerTexts();
  assert.deepEqual(visible, ['Correct result', 'Scorers', 'Walkover', 'Remove result', 'Move']);
  await unfold(page, 'More actions');
  await page.locator('.rare-change', { hasText: 'Abandon' }).getByText('started but was not finished').waitFor();
  await tap('Abandon');
  await page.fill('input[name=reason]', 'Floodlight failure');
  await tap('Abandon match');
  await match(one, 4, x => x.state === 'ABANDONED' && !x.score);
  await page.fill('input[name=date]', week(11));
  await page.selectOption('select[name=ground]', { label: 'The Rec' });
  await page.selectOption('select[name=pitch]', 'Bottom');
  await page.waitForSelector('text=No clashes.');
  await tap('Move match');
  await match(one, 4, x => x.state === 'SCHEDULED' && x.date === week(11) && x.pitch === 'Bottom');
  await page.waitForSelector('.match-venue >> text=The Rec, Bottom');
});

test('a match is reversed with its return match, or alone', async () => {
  const homes = async () => (await stored(one)).filter(x => [6, 12].includes(x.number)).map(x => x.home);
  await open('match/6');
  await unfold(page, 'More actions');
  await tap('Reverse');
  await tap('Reverse 2 matches');
  await page.waitForSelector('text=2 matches reversed.');
  assert.deepEqual(await homes(), ['park-rangers', 'afc-millbrook']);
  await undo();
  await tap('Reverse');
  await page.uncheck('input[name=with-return]');
  await tap('Reverse match');
  await page.waitForSelector('text=1 match reversed.');
  assert.deepEqual(await homes(), ['park-rangers', 'park-rangers']);
});

test('a decider is added, takes a shoot-out home team first, and is marked for visitors', async () => {
  await open('schedule');
  await tap('Add match');
  await page.selectOption('select[name=home]', 'northgate-rovers');
  await page.selectOption('select[name=away]', 'red-lion');
  await page.fill('input[name=date]', week(12));
  await page.check('input[name=decider]');
  await checkPage(page, 'matchdays-add-phone', { whole: true });
  await tap('Add match');
  await page.click('.fixture:has(.tag:text("Decider")) a');
  await tap('Enter result');
  for (const side of ['home', 'away']) await page.fill(`[name=goals-${side}]`, '1');
  const shootout = page.getByRole('group', { name: 'Penalty shoot-out' }).locator('input');
  await shootout.nth(0).fill('4');
  await shootout.nth(1).fill('2');
  await tap('Save result');
  await match(one, 13, x => x.score?.shootout_home === 4 && x.score.shootout_away === 2);
  const visitor = await browser.open({ viewport: sizes.phone });
  await open('fixtures?all=1', one, visitor);
  await visitor.waitForSelector('text=Decider · 4–2 pens · Northgate Park');
  await visitor.click('text=Decider · 4–2 pens');
  await visitor.waitForSelector('.match-venue:has-text("Northgate Park") >> text=1 Mill Lane');
  assert.equal(await visitor.locator('.match-admin').count(), 0);
  await browser.release(visitor);
});

test('selected matches are voided, and one is deleted', async () => {
  await open('schedule?division=millbrook.2&team=millbrook.2/old-boys');
  await select('Old Boys v Eastfield United');
  await select('Eastfield United v Old Boys');
  await tap('Void');
  await tap('Void 2 matches');
  await page.waitForSelector('text=2 matches voided.');
  assert.equal((await stored(two)).filter(x => x.state === 'VOID').length, 2);
  await open('match/6', two);
  await unfold(page, 'More actions');
  await tap('Delete');
  await page.waitForSelector('text=Old Boys v Eastfield United was deleted.');
  assert.equal((await stored(two)).length, 11);
});

test('Undo after adding a match undoes its History entry', async () => {
  await open('schedule');
  await tap('Add match');
  await page.selectOption('select[name=home]', 'park-rangers');
  await page.selectOption('select[name=away]', 'red-lion');
  await tap('Add match');
  await undo();
  const { entries } = await ask('GET', pyramid + '/seasons/now/history?kinds=MATCH_ADDED');
  assert.equal(entries.find(x => !x.undoes).state, 'UNDONE');
});

test('an official with teams in two divisions switches between them', async () => {
  const { invitation_code: code } = await ask('POST', '/v1/accounts', {
    account: 'millbrook/nora',
    name: 'Nora',
    role: 'TEAM_OWNER',
    teams: ['northgate-reserves', 'northgate-rovers']
  });
  const nora = await browser.open({ viewport: sizes.phone });
  await nora.goto(`${front.base}/#/invitation/${code}`);
  await nora.fill('input[name=password]', password);
  await nora.keyboard.press('Enter');
  await nora.click('nav.bottom >> text=My club');
  await nora.waitForSelector('h1:text("Northgate Rovers")');
  await nora.click('.tabs >> text=Northgate Reserves');
  await nora.waitForSelector('h1:text("Northgate Reserves")');
  assert.match(await nora.innerText('.coming'), /Railway Tavern/);
  await browser.release(nora);
});

test('when every division has finished, This week offers the next season', async () => {
  for (const league of [one, two])
    await ask('POST', seasonOf(league) + 'end', { how: 'WITHOUT_RESULT' });
  await page.setViewportSize(sizes.desktop);
  await open('weekend');
  const link = await page.getAttribute('text=Start next season', 'href');
  assert.equal(link, `/league/${one}/now/rollover`);
  await checkPage(page, 'matchdays-week-desktop');
});

test('the browser complained about nothing', () => {
  assert.deepEqual(browser.watched.complaints, []);
});
