// On a phone: one of three pitches is closed for a month, and two old leagues become one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { parkLeague, pitches, slotsIn, sunday } from '../../support/league/park_league.mjs';

const secretary = new Secretary();
const api = (...request) => secretary.api(...request);
const keyOf = name => name.toLowerCase().replaceAll(' ', '-');

before(() => secretary.start());
after(() => secretary.stop());

test('one of three pitches is closed for a month in at most 20 taps', async () => {
  const [one, two, three] = pitches;
  const league = await parkLeague(api, 'park', [
    [0, three],
    [0, one],
    [3, three],
    [3, one],
    [3, two]
  ]);
  const taps = await Taps.start(secretary);
  const { page } = taps;
  await taps.tap('Teams');
  await taps.tap('Grounds');
  await taps.tap(/^Edit/u);
  await taps.tap('Add closed dates');
  await taps.choose('closed-0-pitch', three);
  await taps.fill('closed-0-start', sunday(0));
  await taps.fill('closed-0-end', sunday(3));
  await checkPage(page, 'close-a-pitch');
  await taps.tap('Save');
  await sees(page, 'Park, Pitch 3 is closed on');
  await taps.tap('Find new dates');
  await sees(page, 'Park, Pitch 2');
  await checkPage(page, 'close-a-pitch-proposal');
  await taps.tap('Save new dates');
  taps.assertAtMost(20);
  const season = await eventually(async () => {
    const now = await api('GET', league.season);
    return !now.clashes.length && now;
  }, 'the new dates');
  assert.deepEqual(slotsIn(season), [
    '0 10:30 Pitch 2',
    '0 10:30 Pitch 1',
    '4 10:30 Pitch 3',
    '3 10:30 Pitch 1',
    '3 10:30 Pitch 2'
  ]);
});

/** A season of a separate league, with all of its results. Teams finish in the order of `names`. */
async function playSeason(key, title, year, names) {
  const path = `/v1/leagues/${key}/seasons/${year}-${year - 1999}`;
  await api('POST', `${path}/fixtures`, {
    league_name: `${title} ${year}/${year - 1999}`,
    teams: names.map(name => ({ team: keyOf(name), name })),
    start: `${year}-09-06`,
    end: `${year + 1}-04-25`,
    rules: { meetings: 1 }
  });
  const rank = team => names.map(keyOf).indexOf(team);
  for (const { number, home, away } of (await api('GET', `${path}/fixtures`)).fixtures) {
    const score = rank(home) < rank(away) ? { home: 1, away: 0 } : { home: 0, away: 1 };
    await api('POST', `${path}/results`, { number, home, away, score });
  }
}

test('joined leagues get one name, their clubs and each team once', async () => {
  await playSeason('two', 'Millbrook Division Two', 2024, ['Eastfield', 'Northgate Reserves', 'Oak']);
  await playSeason('two', 'Millbrook Division Two', 2025, ['Northgate Reserves', 'Oak', 'Yew']);
  await playSeason('one', 'Millbrook Division One', 2025, ['Northgate', 'Ash', 'Eastfield']);
  await api('POST', '/v1/leagues/two/teams', { name: 'Ash' });
  const teamsOfTwo = async () => (await api('GET', '/v1/leagues/two/teams')).teams.map(x => x.name).sort();
  assert.ok((await teamsOfTwo()).includes('Eastfield'));

  const page = await secretary.phone('/league/one/2025-26/settings');
  const taps = new Taps(page);
  await taps.tap(/^Add another league/u);
  await taps.choose('joining', 'Millbrook Division Two 2025/26');
  await sees(page, 'Northgate and Northgate Reserves');
  assert.equal(await page.locator('[name="league-name"]').inputValue(), 'Millbrook League');
  await taps.fill('up-0', 1);
  await taps.fill('down-0', 1);
  await checkPage(page, 'join-form');
  await taps.tap('Join leagues');
  await sees(page, 'Millbrook League now includes Millbrook Division Two.');
  assert.deepEqual(await teamsOfTwo(), ['Ash', 'Northgate Reserves', 'Oak', 'Yew'], 'a new entry stays');

  const rollover = '/v1/pyramids/one/seasons/2025-26/rollover';
  const plan = await api('POST', `${rollover}/preview`, {});
  assert.deepEqual(
    plan.divisions.map(x => [x.name, x.teams.map(y => y.name).sort()]),
    [
      ['Millbrook Division One', ['Ash', 'Northgate', 'Oak']],
      ['Millbrook Division Two', ['Eastfield', 'Northgate Reserves', 'Yew']]
    ]
  );
  const issues = plan.issues.map(x => x.text).join('\n');
  assert.match(issues, /Northgate Reserves cannot/u);
  assert.doesNotMatch(issues, /Eastfield/u);
  const keepApart = value => api('PATCH', '/v1/pyramids/one', { settings: { separate_club_teams: value } });
  await keepApart(false);
  await sees(await secretary.phone('/league/one/2025-26/rollover'), 'belong to the same club, and will play in');
  await keepApart(true);
  await api('POST', rollover, {});

  const { league } = plan.divisions[1];
  for (const [address, key] of [
    ['two/2026-27', league],
    [`${league}/2025-26`, 'two']
  ]) {
    await eventually(async () => {
      const { leagues } = await api('GET', '/v1/leagues?pyramid=one');
      return leagues.some(x => x.league === league);
    }, 'the new season');
    const opened = await secretary.phone(`/league/${address}/table`);
    await sees(opened, 'Yew');
    assert.ok(opened.url().includes(`/league/${key}/`), opened.url());
  }
  for (const key of ['one', 'two'])
    await api('PATCH', `/v1/leagues/${key}/rules`, { disclosure: { audience: 'EVERYBODY' } });
  await eventually(async () => {
    const served = await fetch(`${secretary.front.base}/league/two/2026-27/table`);
    return served.ok && (await served.text()).includes('Eastfield');
  }, 'the server’s own page');
});
