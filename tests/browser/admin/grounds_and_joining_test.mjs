// On a phone: one of three pitches is closed for a month, and two old leagues become one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { Secretary, sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { FinishedLeague, last, next } from '../../support/league/finished_league.mjs';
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

test('a ground is closed on Sunday afternoons, and its match kicks off earlier', async () => {
  const league = await parkLeague(api, 'lamps', [[1, pitches[0]]], ['10:30', '09:00']);
  const taps = new Taps(await secretary.phone('/league/lamps.1/2099-00/teams'));
  for (const name of ['Grounds', /^Edit/u, 'Add closed dates']) await taps.tap(name);
  await taps.fill('closed-0-start', sunday(0));
  await taps.fill('closed-0-end', sunday(6));
  for (const name of ['Only on some weekdays or from a certain time', 'Sunday', 'Tuesday'])
    await taps.tap(taps.page.getByLabel(name));
  await taps.fill('closed-0-from-time', '12:00');
  await checkPage(taps.page, 'close-on-weekdays', { whole: true });
  await taps.tap('Save');
  await sees(taps.page, 'Park is closed from 12:00 on');
  await taps.tap('Find new dates');
  await sees(taps.page, '09:00');
  const { grounds } = await api('GET', league.season);
  assert.deepEqual(grounds[0].closed[0].times, { weekdays: [2, 7], from_time: '12:00' });
});

test('a club closes one pitch, and it stays closed next season', async () => {
  const league = await new FinishedLeague(api, 'vale').create();
  await api('POST', '/v1/pyramids/vale/grounds', { name: 'Rec', pitches: pitches.slice(0, 2), teams: ['ash'] });
  const dates = { start: '2026-09-01', end: '2027-06-30', reason: '' };
  const club = new Taps(await secretary.phone(`/league/vale.1/${last}/club/ash`));
  await club.choose('pitch', 'Pitch 1');
  await club.fill('from', dates.start);
  await club.fill('to', dates.end);
  await club.tap('Add closure');
  await club.page.getByRole('listitem').filter({ hasText: 'Pitch 1' }).waitFor();
  await club.fill('from', dates.start);
  await club.fill('to', dates.end);
  for (const name of ['Only on some weekdays or from a certain time', 'Tuesday'])
    await club.tap(club.page.getByLabel(name));
  await club.fill('closure-from-time', '18:00');
  await checkPage(club.page, 'club-closes-a-pitch', { whole: true });
  await club.tap('Add closure');
  await sees(club.page, 'every Tuesday from 18:00');
  const closures = async () => (await secretary.season('vale', last)).divisions[0].closed[0]?.days.length;
  await eventually(async () => (await closures()) === 2, 'the closures');

  const taps = new Taps(await secretary.phone(`/league/vale.1/${last}/rollover`));
  for (const name of ['Continue to dates', 'Draft fixtures', `Start ${next}`]) await taps.tap(name);
  await taps.page.waitForURL(`**/${next}/schedule`);
  const [ground] = (await secretary.season('vale', next)).grounds;
  assert.deepEqual(ground.closed_pitches, [{ pitch: 'Pitch 1', dates }]);
  assert.deepEqual(ground.closed, [{ ...dates, times: { weekdays: [2], from_time: '18:00' } }]);
  const { fixtures } = await api('GET', league.path(1, next, '/fixtures'));
  assert.deepEqual(new Set(fixtures.filter(x => x.home === 'ash').map(x => x.pitch)), new Set(['Pitch 2']));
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
  await taps.tap('Advanced');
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

/** Elm have gone down from `upper` to `lower` and Oak have come up, while the leagues were separate. */
async function swapTeams(upper, lower) {
  await playSeason(upper, 'Upper', 2024, ['Ash', 'Bay', 'Elm']);
  await playSeason(lower, 'Lower', 2024, ['Oak', 'Fir', 'Yew']);
  await playSeason(upper, 'Upper', 2025, ['Ash', 'Bay', 'Oak']);
  await playSeason(lower, 'Lower', 2025, ['Elm', 'Fir', 'Yew']);
}

test('leagues that were joined with their old registrations show each team once', async () => {
  await swapTeams('north', 'south');
  await api('POST', '/v1/pyramids/north/joined-leagues', { joining: 'south' });
  // Adding the teams again gives the state that release 0.3.0 left.
  await api('POST', '/v1/leagues/north/teams', { name: 'Elm' });
  await api('POST', '/v1/leagues/south/teams', { name: 'Oak' });
  await api('POST', '/v1/leagues/south/teams', { name: 'Bay' });
  const page = await secretary.phone('/league/north/2025-26/teams');
  const rows = name => page.getByRole('listitem').filter({ hasText: new RegExp(`^${name}`, 'u') });
  await rows('Bay').nth(1).waitFor();
  assert.deepEqual([await rows('Elm').count(), await rows('Oak').count()], [1, 1]);

  const rollover = '/v1/pyramids/north/seasons/2025-26/rollover';
  const plan = await api('POST', `${rollover}/preview`, {});
  assert.deepEqual(plan.issues, []);
  await api('POST', rollover, {});
  await eventually(async () => {
    const lists = await Promise.all(plan.divisions.map(x => api('GET', `/v1/leagues/${x.league}/teams`)));
    return lists.map(x => x.teams.map(y => y.name).sort()).join(' ') === 'Ash,Bay,Oak Elm,Fir,Yew';
  }, 'each team in one division');
});

test('a join keeps a registration that a cup needs, and an ended one can be restored', async () => {
  await swapTeams('east', 'west');
  await api('POST', '/v1/leagues/east/teams/elm/players', { player: { name: 'Pat Lee' } });
  await api('POST', '/v1/leagues/west.101/seasons/2025-26/cup', {
    league_name: 'West Cup',
    teams: ['Oak', 'Fir'].map(name => ({ team: keyOf(name), name }))
  });
  const elm = () => api('GET', '/v1/leagues/east/teams/elm');
  await api('POST', '/v1/pyramids/east/joined-leagues', { joining: 'west' });
  await eventually(async () => (await elm()).relegated, 'the end of the registration');
  assert.ok((await api('GET', '/v1/leagues/west/teams')).teams.some(x => x.team === 'oak'));
  await api('DELETE', '/v1/pyramids/east/joined-leagues/west');
  await api('POST', '/v1/leagues/east/teams', { name: 'Elm' });
  await eventually(async () => !(await elm()).relegated, 'the restored registration');
  assert.equal((await elm()).squad[0].name, 'Pat Lee');
});
