// A secretary changes a division's rules on a phone, and the public table follows them.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage, holdReply, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('rules');
const browser = new RealBrowser();
const password = 'a whole sentence';
const names = { ash: 'AFC Ash', bay: 'Bay United', cove: 'Cove Rovers Reserves', dale: 'Dale' };
const pairs = ['ash bay', 'cove dale', 'ash cove', 'bay dale', 'ash dale', 'bay cove'];
let token;

const pathOf = league => `/v1/leagues/${league}/seasons/2022-23`;

const request = (method, target, body) =>
  fetch(front.base + target, {
    method,
    headers: {
      'Content-Type': 'application/json',
      ...(token && { Authorization: `Bearer ${token}` })
    },
    body: body && JSON.stringify(body)
  });

async function ask(method, target, body) {
  const reply = await eventually(async () => {
    const attempt = await request(method, target, body);
    return attempt.status !== 429 && attempt;
  }, 'the rate limit');
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

/** Four teams who play on Sundays at 10:30, from 4 September 2022. */
async function makeDivision(league, name, rules = { meetings: 1 }) {
  const first = pairs.map(x => x.split(' '));
  const all = rules.meetings === 1 ? first : [...first, ...first.map(x => [...x].reverse())];
  await ask('POST', pathOf(league) + '/fixtures', {
    league_name: name,
    teams: Object.entries(names).map(([team, words]) => ({ team, name: words })),
    rules,
    fixtures: all.map(([home, away], i) => ({
      home,
      away,
      round: `Round ${Math.floor(i / 2) + 1}`,
      date: new Date(Date.UTC(2022, 8, 4 + 7 * Math.floor(i / 2))).toISOString().slice(0, 10),
      time: '10:30'
    }))
  });
  await eventually(async () => (await request('GET', `/v1/leagues/${league}/teams`)).ok, 'teams');
}

/** The first match ends with `first`; the home teams win the other five 1-0. */
async function play(league, first = { home: 1, away: 0 }) {
  for (let number = 1; number <= pairs.length; ++number) {
    const score = number === 1 ? first : { home: 1, away: 0 };
    await ask('POST', pathOf(league) + '/results', { number, score });
  }
}

const listOf = league => ask('GET', pathOf(league) + '/fixtures');

async function phone(league, name, { isSignedIn = true, locale = 'en-GB' } = {}) {
  const page = await browser.open({ viewport: sizes.phone, timezoneId: 'UTC', locale });
  page.expectsRefusals = true;
  if (isSignedIn)
    await page.addInitScript(
      own => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'erika', token: own })),
      token
    );
  await page.goto(`${front.base}/league/${league}/2022-23/${name}`);
  return page;
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const sees = (page, words) => page.locator('main').getByText(words).first().waitFor();

/** Waits until the visible cells of the table's rows are these. */
async function showsRows(page, wanted) {
  const rows = () =>
    page.$$eval('.league-table tr', all =>
      all.map(row =>
        [...row.cells]
          .filter(x => x.offsetParent)
          .map(x => (x.querySelector('.place-number, .long') ?? x).textContent)
          .join(' ')
      )
    );
  await eventually(async () => String(await rows()) === String(wanted), 'the table').catch(() => {});
  assert.deepEqual(await rows(), wanted);
}

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = /first\/(\S+)/.exec(await front.firstLink())[1];
    await ask('POST', '/v1/first-account', { code, account: 'erika', name: 'Erika', password });
    ({ token } = await ask('POST', '/v1/accounts/erika/tokens', { password }));
  },
  { timeout: 180000 }
);

afterEach(async () => {
  await browser.releaseAll();
  assert.deepEqual(browser.watched.complaints.splice(0), []);
});

after(async () => {
  await browser.stop();
  await front.stop();
});

test('meeting only once voids the return matches of all divisions, after a preview', async () => {
  await makeDivision('once.1', 'Premier', {});
  await makeDivision('once.2', 'Division One', {});
  const countVoid = async league =>
    (await listOf(league)).fixtures.filter(x => x.state === 'VOID').length;
  const page = await phone('once.1', 'rules');
  assert.equal(await page.inputValue('[name=win]'), '3');
  assert.equal(await page.inputValue('[name=meetings]'), '2');
  await page.selectOption('[name=meetings]', 'Once');
  await page.selectOption('[name=tie_break]', 'Goal average');
  await press(page, 'Move Goal average up');
  await press(page, 'Remove Goals scored');
  await page.check('[name=toAll]');
  await press(page, 'Save rules');
  await sees(page, 'Premier: 6 matches will be void.');
  await sees(page, 'Division One: 6 matches will be void.');
  await checkPage(page, 'rules-review');
  assert.equal(await countVoid('once.1'), 0);
  await press(page, 'Confirm and save');
  await sees(page, /Saved for Premier and Division One\..*Teams meet once\..*12 matches are now void/);
  assert.deepEqual([await countVoid('once.1'), await countVoid('once.2')], [6, 6]);
  assert.deepEqual((await listOf('once.2')).rules.tie_breaks, [
    'GOAL_DIFFERENCE',
    'HEAD_TO_HEAD_POINTS',
    'GOAL_AVERAGE',
    'HEAD_TO_HEAD_GOAL_DIFFERENCE'
  ]);
});

test('meeting more often adds the missing matches without dates', async () => {
  await makeDivision('more', 'Premier');
  await ask('POST', pathOf('more') + '/withdrawals', { team: 'dale', results_stand: true });
  const page = await phone('more', 'rules');
  await page.selectOption('[name=meetings]', 'Twice');
  await press(page, 'Save rules');
  await sees(page, 'Premier: 6 matches will be added without dates.');
  await press(page, 'Confirm and save');
  await sees(page, '6 matches were added without dates.');
  await sees(page, 'Find new dates');
  const added = (await listOf('more')).fixtures.slice(6);
  assert.deepEqual(added.map(x => `${x.away} ${x.home}`).sort(), [...pairs].sort());
  for (const x of added) assert.equal(x.state, x.home === 'dale' ? 'AWARDED' : 'POSTPONED');
});

test('a split keeps only the results within each section', async () => {
  await makeDivision('halves', 'Premier');
  await play('halves');
  await eventually(async () => (await listOf('halves')).complete, 'the end of the season');
  const page = await phone('halves', 'rules');
  await page.check('[name=hasSplit]');
  await page.selectOption('[name=halving]', 'Keep results within each section');
  await checkPage(page, 'rules-section-results', { whole: true });
  await press(page, 'Save rules');
  await press(page, 'Confirm and save');
  await sees(page, 'The division splits into sections of 2 and 2 teams. Only results within each section will count.');
  await page.click('text=Show table');
  await showsRows(page, [
    '# Team P W D L GD Pts',
    'Top half',
    '1 AFC Ash 1 1 0 0 +1 3',
    '2 Bay United 1 0 0 1 −1 0',
    'Bottom half',
    '3 Cove Rovers Reserves 1 1 0 0 +1 3',
    '4 Dale 1 0 0 1 −1 0'
  ]);
  await sees(page, 'Only results between teams in the same section count.');
});

test('a finished division splits, with halved points rounded up and a deduction explained', async () => {
  await makeDivision('split', 'Premier');
  await ask('PUT', '/v1/pyramids/split/seasons/2022-23/calendar', {
    calendar: {
      start: '2022-09-04',
      end: '2023-04-30',
      days: [{ weekday: 7, kick_offs: ['10:30'] }],
      closed: [{ start: '2022-09-25' }]
    }
  });
  await play('split');
  await eventually(async () => (await listOf('split')).complete, 'the end of the season');
  const page = await phone('split', 'rules');
  await page.check('[name=hasSplit]');
  await page.fill('[name=sizes]', '3, 2');
  await page.selectOption('[name=halving]', 'Halve and round up');
  await press(page, 'Save rules');
  await sees(page, 'They must add up to 4 teams.');
  await page.fill('[name=sizes]', '2, 2');
  await press(page, 'Save rules');
  await sees(page, 'it will split as soon as you save');
  await press(page, 'Confirm and save');
  await sees(page, 'with points halved and rounded up.');
  assert.deepEqual(
    (await listOf('split')).fixtures.slice(6).map(x => `${x.date} ${x.time}`),
    ['2022-10-02 10:30', '2022-10-02 10:30']
  );
  const deduction = { team: 'cove', points: -3, date: '2022-09-20', reason: 'Ineligible player' };
  await ask('POST', pathOf('split') + '/adjustments', deduction);
  await page.click('text=Show table');
  await showsRows(page, [
    '# Team P W D L GD Pts',
    'Top half',
    '1 AFC Ash 3 3 0 0 +3 5',
    '2 Bay United 3 2 0 1 +1 3',
    'Bottom half',
    '3 Dale 3 0 0 3 −3 0',
    '4 Cove Rovers Reserves 3 1 0 2 −1 −1'
  ]);
  await sees(page, /Cove Rovers Reserves: 3 points deducted on 20 Sept? 2022: Ineligible player/);
  await sees(page, 'Points were halved at the split, rounded up.');
  assert.equal(await page.locator('.league-table .footnote-mark').count(), 1);
  assert.equal(await page.textContent('h1'), 'Premier Table');
  assert.match(await page.title(), /^Table · .*Premier/);
  await checkPage(page, 'table-split', { whole: true });

  const visitor = await phone('split', 'table', { isSignedIn: false, locale: 'de-DE' });
  await sees(visitor, 'Untere Hälfte');
  await sees(visitor, /3 Punkte am .* abgezogen: Ineligible player/);
});

test('penalties after a draw give 2 points and 1, and a bonus has its column', async () => {
  await makeDivision('pens', 'Under 12s');
  await ask('PATCH', pathOf('pens') + '/desk', { rules: { cards: true } });
  const score = { home: 3, away: 3, shootout_home: 2, shootout_away: 4 };
  const report = team => request('POST', pathOf('pens') + '/reports', { team, number: 1, score });
  assert.match((await (await report('ash')).json()).detail, /cannot have a penalty shoot-out/);
  const page = await phone('pens', 'rules');
  await page.check('[name=hasShootOuts]');
  await press(page, 'Add bonus');
  await checkPage(page, 'rules-form', { whole: true });
  await press(page, 'Save rules');
  await sees(page, 'A win on penalties is worth 2, and a defeat on penalties 1.');
  await eventually(async () => (await report('ash')).ok, 'the desk takes a shoot-out');
  assert.ok((await report('bay')).ok);
  await page.click('text=Show table');
  await showsRows(page, [
    '# Team P W PW PL L GD BP Pts',
    '1 Bay United 1 0 1 0 0 0 1 3',
    '2 AFC Ash 1 0 0 1 0 0 1 2',
    '3= Cove Rovers Reserves 0 0 0 0 0 0 0 0',
    '3= Dale 0 0 0 0 0 0 0 0'
  ]);
  await checkPage(page, 'table-penalties', { whole: true });
});

test('a tie for the title is shown as one, and a decider settles it outside the table', async () => {
  await makeDivision('title', 'Premier');
  await play('title', { home: 1, away: 1 });
  const page = await phone('title', 'table');
  const rest = ['3 Cove Rovers Reserves 3 1 0 2 −1 3', '4 Dale 3 0 0 3 −3 0'];
  const head = '# Team P W D L GD Pts';
  await showsRows(page, [head, '1= AFC Ash 3 2 1 0 +2 7', '1= Bay United 3 2 1 0 +2 7', ...rest]);
  await sees(page, 'This leaves the title undecided.');
  assert.equal(await page.locator('.champion').count(), 0);
  await checkPage(page, 'table-tie', { whole: true });
  await press(page, 'Add decider');
  await page.fill('.tie [name=date]', '2022-09-25');
  await checkPage(page, 'table-add-decider');
  const release = await holdReply(page, '**/fixtures/extra');
  await press(page, 'Add decider');
  await press(page, 'Enter result');
  release();
  await page.waitForSelector('.ties > [role=status]:not(:empty)');
  assert.equal(await page.locator('.tie form').count(), 1, 'a late reply leaves the next form open');
  await page.getByLabel('AFC Ash', { exact: true }).fill('1');
  await page.getByLabel('Bay United', { exact: true }).fill('1');
  await page.getByLabel('Penalties: AFC Ash').fill('3');
  await page.getByLabel('Penalties: Bay United').fill('4');
  await press(page, 'Save result');
  await sees(page, 'Bay United won the decider.');
  await showsRows(page, [head, '1 Bay United 3 2 1 0 +2 7', '2 AFC Ash 3 2 1 0 +2 7', ...rest]);
  await sees(page, 'AFC Ash 1–1 Bay United (3–4 pens)');
  assert.equal(await page.getAttribute('tr.champion', 'data-team'), 'bay');
  await checkPage(page, 'table-decided', { whole: true });
});

test('cards break a tie by fair play, also those reported before the rule or after the end', async () => {
  await makeDivision('cards', 'Premier', { meetings: 1, relegated: 3 });
  await ask('PATCH', pathOf('cards') + '/desk', { rules: { cards: true } });
  const show = (number, team, ...kinds) =>
    ask('POST', pathOf('cards') + '/match-reports', {
      number,
      cards: kinds.map(kind => ({ team, name: 'Kim', kind }))
    });
  const staysUp = team =>
    eventually(async () => {
      const { rows } = await ask('GET', pathOf('cards') + '/table');
      const { teams } = await ask('GET', '/v1/leagues/cards/teams');
      return (
        rows[0].team === team &&
        rows[1].decided_by === 'fair play' &&
        String(teams.map(x => x.team)) === team
      );
    }, `${team} stay up by fair play`);
  await show(3, 'ash', 'YELLOW', 'SECOND_YELLOW');
  await ask('PATCH', pathOf('cards'), { rules: { tie_breaks: ['GOAL_DIFFERENCE', 'FAIR_PLAY'] } });
  await play('cards', { home: 1, away: 1 });
  await staysUp('bay');
  await show(4, 'bay', 'YELLOW', 'RED');
  await staysUp('ash');
  assert.deepEqual((await listOf('cards')).rules.fair_play, [
    { team: 'ash', points: 3 },
    { team: 'bay', points: 4 }
  ]);
});
