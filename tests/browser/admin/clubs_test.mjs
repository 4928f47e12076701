// Clubs and referees on their phones, and the league that decides what they do not agree on.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('clubs');
const browser = new RealBrowser();
const password = 'a whole sentence';
const league = 'sunday';
const season = 'now';
const names = { ash: 'Ash Rovers', elm: 'Elm Town', oak: 'Oak United', yew: 'Yew Albion' };
let boss;

const dayFromNow = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);
const path = `/v1/leagues/${league}/seasons/${season}/`;

async function ask(method, target, body) {
  const reply = await fetch(front.base + target, {
    method,
    headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${boss}` },
    body: body && JSON.stringify(body)
  });
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

const match = async number =>
  (await ask('GET', path + 'fixtures')).fixtures.find(x => x.number === number);

/** Somebody follows the invitation on a phone. */
async function enter(account) {
  const at = `/v1/accounts/${encodeURIComponent(account)}/invitations`;
  const { invitation_code: code } = await ask('POST', at, {});
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(`${front.base}/#/invitation/${code}`);
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForURL('**/due');
  await page.locator('nav.bottom a', { hasText: /My (club|matches)/u }).click();
  await page.waitForURL(/club|referee/u);
  return page;
}

/** What no event tells of is there when somebody comes back to the page. */
const comesBackAndSees = (page, text) =>
  eventually(async () => {
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    return page.isVisible(`text=${text}`);
  }, text);

async function asBoss(...hash) {
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(front.base + '/#/account');
  await page.fill('input[name=account]', 'erika');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('a[data-account="erika"]');
  await page.evaluate(
    x => {
      location.hash = x;
    },
    '#/' + ['league', league, season, ...hash].join('/')
  );
  return page;
}

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = /first\/(\S+)/.exec(await front.firstLink())[1];
    const first = { code, account: 'erika', name: 'Erika', password };
    const made = await fetch(front.base + '/v1/first-account', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(first)
    });
    boss = (await made.json()).token;
    for (const [team, name] of Object.entries(names)) {
      const squad = ['Ada', 'Bea', 'Cleo'].map((x, i) => ({
        name: `${x} of ${name}`,
        position: 'MF',
        shirt_number: i + 1
      }));
      await ask('POST', `/v1/leagues/${league}/teams`, { team, name, squad });
    }
    const rounds = [
      ['ash', 'elm', -7],
      ['oak', 'yew', -7],
      ['elm', 'oak', 14],
      ['yew', 'ash', 14]
    ];
    await ask('POST', path + 'fixtures', {
      league_name: 'Sunday League',
      teams: Object.entries(names).map(([team, name]) => ({ team, name })),
      fixtures: rounds.map(([home, away, days], i) => ({
        number: i + 1,
        home,
        away,
        date: dayFromNow(days),
        time: '15:00'
      }))
    });
  },
  { timeout: 180000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

test('an invitation leads to the own club, where a score is reported with two thumbs', async () => {
  const ash = await enter('sunday/ash');
  await ash.waitForSelector('text=Results to report');
  assert.equal(await ash.innerText('h1'), 'Ash Rovers');
  const more = ash.locator('.thumb.more');
  await more.first().click();
  await more.first().click();
  await more.last().click();
  await checkPage(ash, 'club-score-phone', { whole: true });
  await ash.click('text=Report 2–1');
  await ash.waitForSelector('text=You reported 2–1.');
  await ash.waitForSelector('text=your result will stand');
  await checkPage(ash, 'club-reported-phone', { whole: true });
  await browser.release(ash);
});

test('the other club says something else, and the league takes one of the two', async () => {
  const elm = await enter('sunday/elm');
  await elm.waitForSelector('text=Ash Rovers reported 2–1.');
  await elm.click('text=Report a different score');
  await elm.locator('.thumb:not(.more)').first().click();
  await checkPage(elm, 'club-different-phone', { whole: true });
  await elm.click('text=Report 1–1');
  await elm.waitForSelector('text=The two reports differ.');
  const official = await asBoss('weekend');
  await official.waitForSelector('.task >> text=Elm Town reported 1–1.');
  assert.match(await official.innerText('.tasks'), /Ash Rovers reported 2–1\. Elm Town reported 1–1\./);
  await checkPage(official, 'weekend-tasks-phone', { whole: true });
  await official.locator('.task button', { hasText: /^2–1$/ }).click();
  await eventually(async () => (await match(1)).score?.home === 2, 'the result');
  await official.waitForSelector('.task >> text=Elm Town reported 1–1.', { state: 'detached' });
  await Promise.all([elm, official].map(x => browser.release(x)));
});

test('both say the same with one tap, and that is the result', async () => {
  const oak = await enter('sunday/oak');
  await oak.waitForSelector('text=Results to report');
  await oak.click('text=Report 0–0');
  await oak.waitForSelector('text=You reported 0–0.');
  const yew = await enter('sunday/yew');
  await yew.click('text=Confirm 0–0');
  await eventually(async () => (await match(2)).score, 'the result');
  const { entries } = await ask('GET', path + 'history');
  assert.deepEqual([entries[0].message, entries[0].account], ['result.settle', 'sunday/yew']);
  await Promise.all([oak, yew].map(x => browser.release(x)));
});

test('a club asks for another day, the other one agrees, and the league moves the match', async () => {
  const elm = await browser.open({ viewport: sizes.phone });
  const signIn = async (page, account) => {
    await page.goto(front.base + '/#/account');
    await page.fill('input[name=account]', account);
    await page.fill('input[name=password]', password);
    await page.keyboard.press('Enter');
    await page.waitForSelector(`a[data-account="${account}"]`);
    await page.evaluate(x => {
      location.hash = x;
    }, `#/league/${league}/${season}/club`);
  };
  await elm.clock.install();
  await signIn(elm, 'sunday/elm');
  await elm.locator('button', { hasText: 'Rearrange' }).first().click();
  await elm.fill('.coming input[name=date]', dayFromNow(16));
  await elm.locator('.coming input[name=reason]').first().fill('a wedding');
  await checkPage(elm, 'club-request-phone', { whole: true });
  await elm.click('text=Send request');
  await elm.waitForSelector('text=Oak United has not replied yet.');
  const oak = await browser.open({ viewport: sizes.phone });
  await signIn(oak, 'sunday/oak');
  await oak.click('button:text-is("Agree")');
  // No event tells of it: the page asks again by itself.
  await eventually(async () => {
    await elm.clock.fastForward('00:21');
    return elm.isVisible('text=Oak United agreed.');
  }, 'the page knows the answer');
  const page = await asBoss('weekend');
  await page.waitForSelector('text=Oak United agreed.');
  await page.locator('.task button', { hasText: 'Approve' }).click();
  await eventually(async () => (await match(3)).date === dayFromNow(16), 'the match has moved');
  // The league hears of a closed ground before it moves a match to that day.
  await elm.fill('input[name=from]', dayFromNow(20));
  await elm.locator('form', { has: elm.locator('input[name=from]') }).locator('input[name=reason]').fill('the fair');
  await elm.click('text=Add closure');
  await elm.waitForSelector('.row >> text=the fair');
  await checkPage(elm, 'club-whole-phone', { whole: true });
  await Promise.all([elm, oak, page].map(x => browser.release(x)));
});

test('a league that wants it has referees, cards and line-ups', async () => {
  const page = await asBoss('do', 'desk.update');
  for (const words of ['Clubs submit line-ups', 'Record cards', 'The league appoints referees'])
    await page.locator('label.check', { hasText: words }).click();
  await checkPage(page, 'desk-rules-phone', { whole: true });
  await page.click('main button[type=submit]');
  await page.waitForSelector('text=Saved.');
  for (const [account, name] of [
    ['sunday/rita', 'Rita'],
    ['sunday/rosa', 'Rosa']
  ])
    await ask('POST', '/v1/accounts', { account, name, role: 'VIEWER' });
  const appoint = (number, account, name) =>
    ask('PUT', `${path}fixtures/${number}/referee`, { account, name });
  await appoint(3, 'sunday/rita', 'Rita');
  await appoint(1, 'sunday/rosa', 'Rosa');
  // She declines, and the league asks another one.
  const rita = await enter('sunday/rita');
  await rita.waitForSelector('text=Not yet accepted');
  await checkPage(rita, 'referee-asked-phone');
  await rita.click('text=Decline');
  await rita.waitForSelector('text=You have no appointments');
  await page.evaluate(x => {
    location.hash = x;
  }, `#/league/${league}/${season}/weekend`);
  await comesBackAndSees(page, 'Rita cannot referee.');
  await page.selectOption('.task .referee-choice select', 'sunday/rosa');
  await eventually(
    async () =>
      (await ask('GET', path + 'desk')).appointments.find(x => x.number === 3).account ===
      'sunday/rosa',
    'another referee'
  );
  // The other one was there, and sent somebody off.
  const rosa = await enter('sunday/rosa');
  await rosa.locator('text=Match report').first().click();
  await rosa.selectOption('select[name=side]', { label: 'Elm Town' });
  await rosa.selectOption('select[name=player]', { label: 'Ada of Elm Town' });
  await rosa.selectOption('select[name=kind]', 'RED');
  await rosa.click('text=Add card');
  await checkPage(rosa, 'referee-report-phone', { whole: true });
  await rosa.click('text=Send report');
  await rosa.waitForSelector('.match-report', { state: 'detached' });
  // She is listed all the same, and the league hears of it.
  const elm = await browser.open({ viewport: sizes.phone });
  await elm.goto(front.base + '/#/account');
  await elm.fill('input[name=account]', 'sunday/elm');
  await elm.fill('input[name=password]', password);
  await elm.keyboard.press('Enter');
  await elm.waitForSelector('a[data-account="sunday/elm"]');
  await elm.evaluate(x => {
    location.hash = x;
  }, `#/league/${league}/${season}/club`);
  const sheet = elm.locator('.card', { hasText: 'Line-up: Elm Town v Oak United' });
  await sheet.locator('text=suspended for 1 match').waitFor();
  await sheet.locator('label.check', { hasText: 'Ada of Elm Town' }).click();
  await checkPage(elm, 'club-line-up-phone', { whole: true });
  await sheet.locator('text=Save line-up (1)').click();
  await comesBackAndSees(page, 'Elm Town named an ineligible player, Ada of Elm Town');
  await checkPage(page, 'weekend-barred-phone', { whole: true });
  await Promise.all([page, rita, rosa, elm].map(x => browser.release(x)));
});

test('a line-up is given on the day of the match, and visitors see who played', async () => {
  await ask('PATCH', path + 'fixtures/4', { date: dayFromNow(-1) });
  const yew = await enter('sunday/yew');
  const sheet = yew.locator('.card', { hasText: 'Line-up: Yew Albion v Ash Rovers' });
  for (const name of ['Ada', 'Bea']) await sheet.locator('label.check', { hasText: name }).click();
  await sheet.locator('text=Save line-up (2)').click();
  await eventually(
    async () => (await ask('GET', path + 'desk?team=yew')).line_ups.some(x => x.number === 4),
    'the line-up'
  );
  await ask('POST', path + 'results', { number: 4, score: { home: 1, away: 0 } });
  await ask('POST', `/v1/leagues/${league}/hidden-people`, { name: 'Bea of Yew Albion' });
  await eventually(async () => {
    const shown = await (await fetch(front.base + path + 'line-ups?number=4')).text();
    return shown.includes('Ada of Yew') && !shown.includes('Bea of Yew');
  }, 'one of the two is shown');
  const visitor = await browser.open({ viewport: sizes.phone });
  await visitor.goto(`${front.base}/league/${league}/${season}/match/4`);
  await visitor.waitForSelector('text=Ada of Yew Albion');
  await checkPage(visitor, 'match-line-ups-phone', { whole: true });
  await visitor.click('text=Ada of Yew Albion');
  await visitor.waitForSelector('.tile:has-text("Appearances") >> text="1"');
  await Promise.all([yew, visitor].map(x => browser.release(x)));
});

test('a club asks to register its players, and the league approves', async () => {
  await ask('PATCH', path + 'desk', { rules: { registration: true } });
  const states = async () =>
    (await ask('GET', path + 'desk?team=oak')).registrations.map(x => x.state);
  const oak = await enter('sunday/oak');
  await oak.click('text=Ask to register 3 players');
  await eventually(async () => (await states()).length === 3, 'the request');
  await browser.release(oak);
  const official = await asBoss('weekend');
  await official.click('text=Approve all 3');
  await eventually(async () => (await states()).every(x => x === 'REGISTERED'), 'the approval');
  await browser.release(official);
});

test('no other host was asked, and the browser complained about nothing', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(front.base).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
