// One league of 1,000 imported divisions, from its first import to its second season.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { isSanitized } from '../../support/build_settings.mjs';
import { password } from '../../support/league/privacy_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { metricOf, postImport } from '../../support/league/import_requests.mjs';
import { leavePicture, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';

// A sanitized server cannot roll over 1,000 divisions before the page's requests time out.
const count = Number(process.env.TOUCHLINE_DIVISIONS ?? (isSanitized ? 100 : 1000));
const season = '2024-25';
const whole = `/v1/pyramids/fa/seasons/${season}`;
const browser = new RealBrowser();
let front;
let server;
let page;

const send = (method, target, body) => server.must('op', method, target, body);
const seasonOf = number => `/v1/leagues/fa.${number}/seasons/${season}`;
const numbers = Array.from({ length: count }, (_, i) => i + 1);

async function importDivision(number) {
  const [a, b, c, d, e, f] = ['Ash', 'Bay', 'Cove', 'Dale', 'Elm', 'Fir'].map(x => `${x} ${number}`);
  const rows = [
    'date,time,home,away,score',
    `2024-09-07,15:00,${a},${b},3-0`,
    `2024-09-14,15:00,${c},${d},1-0`,
    `2024-09-14,15:00,${e},${f},1-1`,
    `2025-04-26,15:00,${c},${e},`
  ];
  const query = [['name', `Division ${number} 2024/25`], ['into', `fa.${number}`], ['meetings', '1']];
  const { status, body } = await postImport(server, query, rows.join('\n'));
  assert.equal(status, 200, `${number}: ${body.detail}`);
}

/** The number of messages that entities handle for an action. */
async function workOf(act) {
  const handled = () => metricOf(server, /^touchline_messages_handled/);
  const first = await handled();
  await act();
  return (await handled()) - first;
}

async function show(address, name, selector) {
  await page.goto(`${front.base}/#/${address}`);
  await page.waitForSelector(selector);
  await leavePicture(page, `thousand-${name}`, { whole: true });
}

before(async () => {
  ({ front, server } = await startServer('thousand-divisions'));
  await browser.start();
});

after(async () => {
  await browser.stop();
  await front.stop();
});

test('the last division costs no more reads than the 70th', async () => {
  const work = {};
  for (const number of numbers)
    if (number === 70 || number === count) work[number] = await workOf(() => importDivision(number));
    else await importDivision(number);
  assert.ok(work[70] > 0 && work[count] <= work[70] + 2, JSON.stringify(work));
  assert.equal((await send('GET', `${seasonOf(count)}/table`)).rows.length, 6);
  assert.equal((await send('GET', `/v1/leagues/fa.${count}/teams`)).teams.length, 6);
});

test('a fixture change is checked against the divisions that share its ground', async () => {
  await server.signIn('op');
  await send('POST', '/v1/pyramids/fa/grounds', { name: 'The Rec', teams: ['ash-3', `cove-${count}`] });
  let changed;
  const work = await workOf(async () => {
    changed = await send('PATCH', `${seasonOf(count)}/fixtures/4`, { date: '2024-09-07', time: '15:00' });
  });
  assert.match(changed.warnings.map(x => x.text).join(), /^The Rec is double-booked.*Ash 3 v Bay 3/);
  assert.ok(work < 40, `${work} reads`);
  const part = await send('GET', `${whole}?league=fa.3`);
  assert.deepEqual(part.divisions.map(x => x.division.league), ['fa.3', `fa.${count}`]);
  assert.deepEqual([part.omitted_competitions, part.incomplete_clashes, part.clashes.length], [count - 2, false, 1]);
  const unchosen = await send('GET', whole);
  assert.deepEqual([unchosen.divisions.length, unchosen.incomplete_clashes], [64, true]);
  assert.match((await server.ask('op', 'POST', `${whole}/draft`, {})).text, /Choose the divisions/);
});

test('the pages stay short on a phone, and a division is found and renamed', async () => {
  page = await browser.open({ viewport: sizes.phone });
  await page.goto(`${front.base}/#/account`);
  await page.fill('input[name=account]', 'op');
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  await page.waitForSelector('a[data-account="op"]', { state: 'attached' });
  await show('league/fa', 'home', '.league-home .card');
  await show(`league/fa.${count}/${season}/table`, 'table', `text=Cove ${count}`);
  await show(`league/fa.3/${season}/teams`, 'teams', `text=This page shows 2 of the league’s ${count}`);
  await show(`league/fa.3/${season}/settings/divisions`, 'divisions', '[name="name-fa.3"]');
  assert.equal(await page.locator('fieldset.group').count(), 5);
  await page.fill('[name=find-division]', `Division ${count}`);
  await page.fill(`[name="name-fa.${count}"]`, 'Last Division');
  await page.keyboard.press('Enter');
  await page.waitForSelector('text=Divisions saved.');
  const { divisions } = await send('GET', '/v1/pyramids/fa/league');
  assert.deepEqual([divisions.length, divisions.at(-1).name], [count, 'Last Division']);
});

test('the season ends and the next one starts, with promotion in every division', async () => {
  const { divisions } = await send('GET', '/v1/pyramids/fa/league');
  await send('PATCH', '/v1/pyramids/fa', {
    divisions: divisions.map((x, i) => ({ ...x, promotion: i > 0 ? { league: `fa.${i}`, up: 1, down: 1 } : undefined }))
  });
  for (let i = 0; i < count; i += 20)
    await Promise.all(
      numbers.slice(i, i + 20).map(x => send('POST', `${seasonOf(x)}/end`, { how: 'AS_IT_STANDS', reason: 'Snow' }))
    );
  await show(`league/fa.3/${season}/rollover`, 'rollover', '[name=find-division]');
  assert.equal(await page.locator('.rollover-teams section.card').count(), 5);
  await page.click('button:text-is("Start 2025-26")');
  await page.waitForURL(/2025-26/);
  const { rows } = await send('GET', `/v1/leagues/fa.${count - 1}/seasons/2025-26/table`);
  assert.ok(rows.some(x => x.team === `ash-${count}`) && rows.some(x => x.team === `bay-${count - 2}`), JSON.stringify(rows));
  assert.equal(await metricOf(server, /^touchline_dead_letters/), 0);
  // On a busy machine the rollover outlasts one request. The page then repeats it with the same key.
  const isRepeated = x => x.includes('status of 504') && x.endsWith(`${whole}/rollover)`);
  assert.deepEqual(browser.watched.complaints.filter(x => !isRepeated(x)), []);
});
