// A secretary sets a league up on a phone, changes it, and takes it into its second season.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage, holdReply, leavePicture } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { enter, Secretary, sees, tap } from '../../support/browser/secretary.mjs';

const secretary = new Secretary();
const api = secretary.api.bind(secretary);
const whole = { whole: true };

const pasted = `Millbrook Sunday League 2026/27

Premier Division:
1. Red Lion
2. Northgate Rovers - Northgate Park
3. AFC Millbrook
4. Park Rangers
5. Old Grammarians
6. Railway Tavern
7. St. Mary's Athletic
8. Dog & Duck
9. Harbour Town
10. Polonia FC

Division One
Red Lion Reserves
Eastfield United
King's Head
The Plough
Sporting Westside
Brickworks 1904
Real Ale Madrid
Castle Vale
Mill Lane

DIVISION TWO
• Northgate Rovers Reserves
• Harbour Town 'B'
• Polonia II
• Oak Tree
• Post Office
• Hillside
• Canal Street
• Market Cross
• White Hart`;

const key = 'millbrook-sunday-league';
const first = '2026-27';
const second = '2027-28';
const at = (season, ...names) => ['/league', `${key}.1`, season, ...names].join('/');
const namesIn = entry => entry.list.teams.map(x => x.name).sort();
const groundOf = (season, team) => season.grounds.find(x => x.teams.includes(team));

/** Every round is on one Sunday and is full, and teams on one pitch are never at home together. */
function checkFixtures(season) {
  assert.deepEqual(season.clashes, []);
  const booked = new Map();
  for (const { list } of season.divisions) {
    const size = list.teams.length;
    const rounds = [...new Set(list.fixtures.map(x => x.round))];
    assert.equal(rounds.length, 2 * (size % 2 ? size : size - 1));
    assert.equal(new Set(list.fixtures.map(x => `${x.home} ${x.away}`)).size, size * (size - 1));
    for (const round of rounds) {
      const matches = list.fixtures.filter(x => x.round === round);
      assert.equal(matches.length, Math.floor(size / 2), round);
      assert.equal(new Set(matches.map(x => x.date)).size, 1, round);
    }
    for (const { date, time, home } of list.fixtures) {
      assert.deepEqual([new Date(date).getUTCDay(), time], [0, '10:30']);
      assert.ok(!season.calendar.closed.some(x => x.start <= date && date <= x.end), date);
      const ground = groundOf(season, home);
      const slot = `${ground?.name ?? home} on ${date}`;
      booked.set(slot, (booked.get(slot) ?? 0) + 1);
      assert.ok(booked.get(slot) <= (ground?.pitches.length || 1), slot);
    }
  }
}

/** Drafts a league on a page that does not learn of other leagues. `answers` are for "Who plays". */
async function draftLeague(name, clubs, { answers = { players: 'Adults' }, ...options } = {}) {
  const prepare = x => x.route(/\/v1\/leagues\?/u, y => y.fulfill({ json: { leagues: [] } }));
  const page = await secretary.phone('/#/office/new', { prepare, ...options });
  await enter(page, { name, clubs, ...answers });
  await tap(page, 'Draft fixtures');
  await page.waitForSelector('.draft-top');
  return page;
}

/** Returns the key of the top division. */
async function accept(page, button = 'Create league') {
  await tap(page, button);
  await page.waitForURL('**/schedule');
  return /league\/([^/]+)/u.exec(page.url())[1];
}

async function startNextSeason(page, season) {
  await tap(page, 'Draft fixtures');
  await sees(page, 'No ground or team is double-booked.');
  await leavePicture(page, 'rollover-draft', whole);
  await tap(page, `Start ${season}`);
  await page.waitForURL(`**/${season}/schedule`);
}

before(() => secretary.start(), { timeout: 180000 });
afterEach(() => secretary.browser.releaseAll());
after(() => secretary.stop());

test('three divisions with reserves and shared grounds are set up on a phone', async t => {
  const page = await secretary.phone('/#/office/new');
  await page.waitForSelector('[name=clubs]');
  await leavePicture(page, 'setup-empty', whole);
  await enter(page, { name: 'Millbrook Sunday League', clubs: pasted, players: 'Adults' });
  await sees(page, 'DIVISION TWO: 9 teams');
  await sees(page, 'Division One and Premier Division: 2 up, 2 down.');
  await sees(page, 'Northgate Park (1 pitch): Northgate Rovers and Northgate Rovers Reserves');
  await tap(page, 'Add a shared ground');
  await enter(page, { 'ground-4-name': 'The Rec' });
  for (const team of ['Park Rangers', 'The Plough', 'Oak Tree', 'Hillside'])
    await enter(page, { 'ground-4-teams': team });
  assert.equal(await page.inputValue('[name=ground-4-pitches]'), '2');
  await enter(page, { public: true });
  await checkPage(page, 'setup-questions', whole);
  await tap(page, 'Draft fixtures');
  await sees(page, 'No ground or team is double-booked.');
  await checkPage(page, 'setup-draft', whole);
  assert.deepEqual((await api('GET', '/v1/leagues')).leagues, []);
  assert.equal(await accept(page), `${key}.1`);
  t.diagnostic(`set-up took ${page.actions} taps and entries`);
  assert.ok(page.actions <= 13);
  await sees(page, 'Red Lion');
  await leavePicture(page, 'setup-landing');

  const season = await secretary.season(key, first);
  checkFixtures(season);
  assert.deepEqual(
    season.divisions.map(({ division: x, list }) => [
      x.name,
      x.tier,
      list.rules.promoted,
      list.rules.relegated,
      list.teams.length
    ]),
    [
      ['Premier Division', 1, 0, 2, 10],
      ['Division One', 2, 2, 2, 9],
      ['DIVISION TWO', 3, 2, 0, 9]
    ]
  );
  assert.equal(season.league.settings.time_zone, 'Europe/London');
  assert.equal(season.clubs.length, 24);
  assert.deepEqual(season.clubs.find(x => x.name === 'Harbour Town').teams, [
    'harbour-town',
    'harbour-town-b'
  ]);
  assert.equal(groundOf(season, 'hillside').name, 'The Rec');
  const visitor = await fetch(
    `${secretary.front.base}/v1/leagues/${key}.3/seasons/${first}/fixtures`
  );
  assert.equal(visitor.status, 200);
});

test('settings and the calendar are changed in forms that show the present values', async () => {
  const page = await secretary.phone(at(first, 'site'));
  await page.waitForSelector('.public-switch [name=public]:checked');
  await page.goto(page.url().replace(/site$/u, 'settings'));
  await sees(page, 'League details');
  await checkPage(page, 'settings', whole);
  await page.click('a:has(strong:text-is("League details"))');
  assert.equal(await page.inputValue('[name=time_zone]'), 'Europe/London');
  await tap(page, 'Advanced');
  await enter(page, { sender_name: 'Erika at Millbrook', uses_transfers: true });
  await tap(page, 'Save');
  await sees(page, 'Settings saved.');
  await checkPage(page, 'settings-details', whole);
  await tap(page, 'Back to Settings');
  await sees(page, 'Name, time zone, transfers and email sender');
  await page.click('a:has(strong:text-is("Divisions"))');
  assert.ok(await page.isChecked('[name=separate_club_teams]'), 'set-up keeps reserve teams apart');
  await enter(page, { [`name-${key}.3`]: 'Division Two', separate_club_teams: false });
  await tap(page, 'Save');
  await sees(page, 'Divisions saved.');
  await checkPage(page, 'settings-divisions', whole);
  await tap(page, 'Back to Settings');
  await page.click('a:has(strong:text-is("Calendar"))');
  await tap(page, 'Scheduling rules');
  await tap(page, 'Add a rule');
  await enter(page, {
    'rule-0-kind': 'Teams are never at home together',
    'rule-0-teams': 'Railway Tavern'
  });
  await tap(page, 'Save');
  assert.equal(
    await page.locator('[name=rule-0-teams]:invalid').count(),
    1,
    'a half-filled rule stops the form'
  );
  await enter(page, { 'rule-0-teams': 'Post Office' });
  await page.click('nav.bottom a');
  assert.equal(page.questions.length, 1, 'the page asks before the rule is lost');
  await tap(page, 'Save');
  await sees(page, 'Calendar saved.');
  await checkPage(page, 'calendar', whole);
  const { league, calendar } = await secretary.season(key, first);
  assert.deepEqual(
    [league.settings.sender_name, league.settings.uses_transfers, league.divisions[2].name],
    ['Erika at Millbrook', true, 'Division Two']
  );
  assert.deepEqual(
    calendar.rules.map(x => [x.kind, ...x.teams]),
    [['ALTERNATE_AT_HOME', 'railway-tavern', 'post-office']]
  );
});

test('the second season has two up and two down, and squads and grounds follow', async () => {
  const last = await secretary.season(key, first);
  const player = { name: 'Anna Berg', shirt_number: 9, position: 'FW' };
  await api('POST', `/v1/leagues/${key}.2/teams/brickworks-1904/players`, { player });
  // The team that comes first in the alphabet wins. The top division leaves a match unplayed.
  await Promise.all(
    last.divisions.map(async ({ list }, i) => {
      for (const { number, home, away } of list.fixtures.slice(i === 0 ? 1 : 0))
        await api('POST', `/v1/leagues/${list.league}/seasons/${first}/results`, {
          number,
          score: home < away ? { home: 1, away: 0 } : { home: 0, away: 1 }
        });
    })
  );
  const page = await secretary.phone(at(first, 'rollover'));
  await sees(page, 'Premier Division: 1 match to play');
  await checkPage(page, 'rollover-unfinished', whole);
  await tap(page, 'End 1 division');
  await tap(page, 'Change Post Office');
  await enter(page, { division: 'No division (leaves the league)' });
  await tap(page, 'Apply');
  await sees(page, 'Leaving the league');
  await tap(page, 'Add a new team to Division Two');
  await enter(page, { 'team-name': 'New Inn' });
  await tap(page, 'Add team');
  await sees(page, 'New Inn');
  assert.equal(await page.locator('.tag:text-is("Promoted")').count(), 4);
  await checkPage(page, 'rollover-teams', whole);
  await tap(page, 'Continue to dates');
  assert.equal(await page.inputValue('[name=start]'), '2027-09-05');
  await leavePicture(page, 'rollover-dates', whole);
  await startNextSeason(page, second);
  assert.deepEqual(page.questions, []);

  const next = await secretary.season(key, second);
  checkFixtures(next);
  const arrivals = next.divisions.map((x, i) =>
    namesIn(x).filter(y => !namesIn(last.divisions[i]).includes(y))
  );
  assert.deepEqual(arrivals, [
    ['Brickworks 1904', 'Castle Vale'],
    ['Canal Street', "Harbour Town 'B'", 'Red Lion', "St. Mary's Athletic"],
    ['New Inn', 'Sporting Westside', 'The Plough']
  ]);
  assert.deepEqual(
    next.divisions.map(x => x.list.teams.length),
    [10, 9, 9]
  );
  assert.deepEqual(groundOf(next, 'red-lion').teams, ['red-lion', 'red-lion-reserves']);
  assert.equal(groundOf(next, 'the-plough').name, 'The Rec');
  const promoted = await api('GET', `/v1/leagues/${key}.1/teams/brickworks-1904`);
  assert.deepEqual(
    promoted.squad.map(x => x.name),
    ['Anna Berg']
  );
  await page.goto(`${secretary.front.base}/#/office/next/${key}.1/${first}`);
  await sees(page, `The ${second} season has already started`);
});

test('a past table marks the teams that really moved, and teams can meet less often', async () => {
  const teams = 'Division 1\nAsh\nBay\nElm\n\nDivision 2\nFir\nOak\nYew\n\nU12\nCubs\nColts';
  const answers = { 'players-0': 'Adults', 'players-1': 'Adults' };
  const league = await accept(await draftLeague('Juniors', teams, { answers }));
  const lower = league.replace('.1', '.2');
  const { people, youth_names } = await api('GET', `/v1/leagues/${league}/site`);
  assert.deepEqual([people, youth_names], ['FULL_NAMES', false]);
  for (const { list } of (await secretary.season('juniors', first)).divisions)
    for (const { number, home, away } of list.fixtures)
      await api('POST', `/v1/leagues/${list.league}/seasons/${first}/results`, {
        number,
        score: home < away ? { home: 1, away: 0 } : { home: 0, away: 1 }
      });
  const page = await secretary.phone(`/league/${league}/${first}/rollover`);
  for (const [team, division] of [
    ['Fir', 'Division 2'],
    ['Oak', 'Division 1']
  ]) {
    await tap(page, `Change ${team}`);
    await enter(page, { division });
    await tap(page, 'Apply');
    await page.waitForSelector(`[aria-label="${division}"] li >> text=${team}`);
  }
  await tap(page, 'Continue to dates');
  await enter(page, { [`meetings-${lower}`]: 'Once' });
  await startNextSeason(page, second);
  const next = await secretary.season('juniors', second);
  assert.deepEqual(
    next.divisions.map(({ list }) => [list.rules.meetings, list.fixtures.length]),
    [
      [2, 6],
      [1, 3],
      [2, 2]
    ]
  );
  await page.goto(`${secretary.front.base}/league/${lower}/${first}/table`);
  await page.getByText('Fir stayed in this division.', { exact: true }).waitFor();
  await page.waitForSelector('tr.promoted >> text=Oak');
  assert.equal(await page.locator('tr.promoted').count(), 1);
  assert.equal(await page.innerText('.logo'), 'Juniors');
  await checkPage(page, 'table-past', whole);
});

test('a renamed team keeps its old name in the season before', async () => {
  const page = await secretary.phone(at(second, 'teams'));
  await tap(page, 'Edit Castle Vale');
  assert.equal(await page.inputValue('main [name=name]'), 'Castle Vale');
  await enter(page, { name: 'Castle Vale Athletic' });
  await checkPage(page, 'teams', whole);
  const release = await holdReply(page, '**/teams/*');
  await tap(page, 'Save');
  await sees(page, 'Castle Vale Athletic');
  release();
  await sees(page, 'Castle Vale is now Castle Vale Athletic.');
  const has = async (season, name) =>
    (await secretary.season(key, season)).divisions.flatMap(namesIn).includes(name);
  await eventually(() => has(second, 'Castle Vale Athletic'), 'the new name');
  assert.ok(await has(first, 'Castle Vale'));
});

test('a ground that loses a pitch shows its clashes, and leads to new dates', async () => {
  const page = await secretary.phone(at(second, 'teams', 'grounds'));
  await tap(page, 'Edit The Rec');
  await enter(page, { address: '1 Mill Lane', pitches: '1' });
  await checkPage(page, 'grounds', whole);
  await tap(page, 'Save');
  await tap(page, 'Show the clashes');
  await sees(page, 'The Rec is double-booked');
  await leavePicture(page, 'grounds-clashes');
  await tap(page, 'Find new dates');
  await page.waitForURL('**/schedule/rearrange');
});

test('teams are added and moved, and a new division gets its fixtures', async () => {
  const page = await draftLeague('Coast', 'Division 1\nAsh\nBay\nElm\nDivision 2\nFir\nOak\nYew', {
    prepare: null
  });
  await accept(page);
  await page.goto(`${secretary.front.base}/league/coast.1/${first}/teams`);
  await tap(page, 'Edit Elm');
  await tap(page, 'Move to another division');
  await tap(page, 'Preview move');
  await page.waitForSelector('.move-preview');
  await leavePicture(page, 'teams-move', whole);
  await tap(page, 'Move team');
  await page.waitForSelector('.confirmation >> text=Find new dates');
  await page.waitForSelector('[aria-label="Division 2"] >> text=Elm');
  await tap(page, 'Add teams to Division 1');
  await enter(page, { clubs: 'Oak Reserves - Top Field' });
  await page.click('main button[type=submit]');
  await sees(page, 'Oak Reserves added.');
  await tap(page, 'Add matches for Oak Reserves');
  await page.waitForSelector('.confirmation >> text=Find new dates');
  await page.goto(`${secretary.front.base}/league/coast.1/${first}/settings/divisions`);
  await enter(page, { 'new-division': 'Division 3' });
  await tap(page, 'Add division');
  await tap(page, 'Add teams');
  await tap(page, 'Add teams to Division 3');
  await enter(page, { clubs: "Oak 'C'\nPine\nLime" });
  await sees(page, "Oak 'C' will play at Top Field.");
  await page.click('main button[type=submit]');
  await sees(page, 'Pine and Lime added.');
  await tap(page, 'Draft fixtures for Division 3');
  await tap(page, 'Draft fixtures');
  await tap(page, 'Accept fixtures');
  await sees(page, 'Fixtures for Division 3 saved.');
  await tap(page, 'Clubs');
  await sees(page, "Oak Reserves, Oak and Oak 'C'");
  await checkPage(page, 'clubs', whole);
  const season = await secretary.season('coast', first);
  const matchesOf = (i, team) =>
    season.divisions[i].list.fixtures.filter(
      x => x.state !== 'VOID' && [x.home, x.away].includes(team)
    ).length;
  assert.deepEqual(
    [matchesOf(0, 'elm'), matchesOf(1, 'elm'), matchesOf(0, 'oak-reserves'), matchesOf(2, 'pine')],
    [0, 6, 4, 4]
  );
  assert.deepEqual(groundOf(season, 'oak-c').teams, ['oak-reserves', 'oak-c']);
});

test('a new league never takes a key that is in use, even if the page does not know of it', async () => {
  await secretary.oldLeague('valley', ['Ash', 'Bay']);
  const pages = [await draftLeague('Valley', 'Elm\nFir'), await draftLeague('Valley', 'Oak\nYew')];
  const keys = await Promise.all(pages.map(x => accept(x)));
  assert.equal(pages[0].actions, 5, 'one division takes three entries and two taps');
  assert.deepEqual([...keys].sort(), ['valley-2.1', 'valley-3.1']);
  const teamsOf = async x =>
    (await api('GET', `/v1/leagues/${x}/teams`)).teams
      .map(y => y.name)
      .sort()
      .join();
  await eventually(
    async () => (await secretary.request('GET', `/v1/leagues/${keys[1]}/teams`)).ok,
    'its teams'
  );
  assert.deepEqual(await Promise.all(['valley', ...keys].map(teamsOf)), [
    'Ash,Bay',
    'Elm,Fir',
    'Oak,Yew'
  ]);
  const visitor = await fetch(
    `${secretary.front.base}/v1/leagues/${keys[0]}/seasons/${first}/fixtures`
  );
  assert.equal(visitor.status, 401);
});

test('set-up says what stops it, and its draft keeps every kind of scheduling rule', async () => {
  const page = await secretary.phone('/#/office/new');
  const clubs = 'North\nAsh\nAsh B\nElm\nFir\nSouth\nOak\nYew';
  await enter(page, { name: 'Downs', clubs, players: 'Adults', separate_club_teams: true, end: '2026-09-19' });
  await tap(page, 'Draft fixtures');
  await sees(page, 'Ash and Ash B are in North together.');
  await enter(page, { clubs: clubs.replace('Ash B', 'Bay') });
  await tap(page, 'Draft fixtures');
  await page.waitForSelector('form > [role=alert]:has-text("North")');
  await enter(page, { end: '2026-11-28' });
  await tap(page, 'Scheduling rules');
  const rules = [
    { teams: 'Ash', '0-start': '2026-09-05' },
    {
      kind: 'Teams cannot play at home on some dates',
      teams: 'Bay',
      '0-start': '2026-09-05',
      '0-end': '2026-09-26'
    },
    { kind: 'Teams must be at home on some dates', teams: 'Oak', '0-start': '2026-09-05' },
    {
      kind: 'A match is played on a set date',
      'team-0': 'Elm',
      'team-1': 'Fir',
      '0-start': '2026-10-17'
    },
    { kind: 'Teams have their own home day', teams: 'Yew', weekday: 'Friday', 'time-0': '19:45' }
  ];
  for (const [i, fields] of rules.entries()) {
    await tap(page, 'Add a rule');
    for (const [name, value] of Object.entries(fields))
      await enter(page, { [`rule-${i}-${name}`]: value });
  }
  await page.reload();
  await tap(page, 'Draft fixtures');
  await sees(page, 'No ground or team is double-booked.');
  await accept(page);
  const { league, calendar, divisions } = await secretary.season('downs', '2026');
  assert.deepEqual(
    [league.settings.separate_club_teams, new Set(calendar.rules.map(x => x.kind)).size],
    [true, 5]
  );
  const matches = divisions.flatMap(x => x.list.fixtures);
  assert.equal(matches.find(x => x.home === 'elm' && x.away === 'fir').date, '2026-10-17');
  assert.equal(matches.find(x => x.home === 'yew').time, '19:45');
  assert.ok(matches.every(x => x.home !== 'bay' || x.date > '2026-09-26'));
  assert.ok(matches.every(x => ![x.home, x.away].includes('ash') || x.date !== '2026-09-05'));
});

test('a league’s own administrator resumes an interrupted set-up', async () => {
  const holder = await secretary.leagueAdministrator('hills/sam');
  const page = await draftLeague('Hills Youth', 'U12\nAsh\nBay\nU14\nAsh\nBay', {
    answers: {},
    holder,
    prepare: null
  });
  for (const [path, button] of [
    ['**/grounds', 'Create league'],
    ['**/hills.2/seasons/*/fixtures', 'Create league']
  ]) {
    await page.route(path, x => x.abort(), { times: 1 });
    await Promise.all([
      page.waitForEvent('requestfailed', x => x.method() === 'POST'),
      tap(page, button)
    ]);
    await page.reload();
  }
  assert.equal(await accept(page, 'Finish creating league'), 'hills.1');
  const season = await secretary.season('hills', first);
  assert.deepEqual(
    season.divisions.map(x => [
      x.division.age_group,
      x.list.rules.promoted,
      x.list.fixtures.length,
      ...namesIn(x)
    ]),
    [
      ['U12', 0, 2, 'Ash U12', 'Bay U12'],
      ['U14', 0, 2, 'Ash U14', 'Bay U14']
    ]
  );
  assert.deepEqual([season.clubs.length, season.grounds.length], [2, 2]);
  await page.goto(secretary.front.base + '/#/office/new');
  await sees(page, 'Your account belongs to Hills Youth');
});

test('an old league gets a real ground, and starts its next season', async () => {
  const stadium = name => (name < 'C' ? 'Mill Lane' : '');
  await secretary.oldLeague('old', ['Ash', 'Bay', 'Elm', 'Fir'], { stadium });
  const page = await secretary.phone('/league/old/2025-26/teams/grounds');
  await tap(page, 'Edit Mill Lane');
  await enter(page, { address: '2 Mill Lane' });
  await tap(page, 'Save');
  await sees(page, 'Mill Lane saved.');
  await page.goto(secretary.front.base + '/league/old/2025-26/rollover');
  await enter(page, { how: 'No final tables: nobody goes up or down' });
  await tap(page, 'End 1 division');
  await tap(page, 'Continue to dates');
  await startNextSeason(page, first);
  const season = await secretary.season('old', first);
  assert.deepEqual(season.divisions.map(namesIn), [['Ash', 'Bay', 'Elm', 'Fir']]);
  assert.deepEqual(
    season.grounds.map(x => [x.address, x.revision, ...x.teams]),
    [['2 Mill Lane', 1, 'ash', 'bay']]
  );
  assert.deepEqual(season.clashes, []);
});

test('joined leagues exchange teams, and a shared ground still counts', async () => {
  await secretary.oldLeague('five', ['Ash', 'Bay', 'Elm', 'Fir']);
  await secretary.oldLeague('eight', ['Lime', 'Oak', 'Pine', 'Yew']);
  const promotion = { league: 'five', up: 1, down: 1 };
  await api('POST', '/v1/pyramids/five/joined-leagues', {
    joining: 'eight',
    divisions: [{ league: 'eight', name: 'Second', tier: 2, promotion }]
  });
  await api('POST', '/v1/pyramids/five/grounds', { name: 'Park', teams: ['bay', 'eight/oak'] });
  const rules = [{ kind: 'ALTERNATE_AT_HOME', teams: ['elm', 'eight/pine'] }];
  const calendar = await api('GET', '/v1/pyramids/five/seasons/2025-26/calendar/proposal');
  await api('PUT', '/v1/pyramids/five/seasons/2025-26/calendar', {
    calendar: { ...calendar, rules }
  });
  for (const [league, winner, loser] of [
    ['five', 'ash', 'fir'],
    ['eight', 'lime', 'yew']
  ]) {
    const path = `/v1/leagues/${league}/seasons/2025-26/`;
    for (const { number, home, away } of (await api('GET', path + 'fixtures')).fixtures) {
      const goals = team => (team === winner ? 2 : team === loser ? 0 : 1);
      await api('POST', path + 'results', {
        number,
        score: { home: goals(home), away: goals(away) }
      });
    }
  }
  const page = await secretary.phone('/league/eight/2025-26/rollover');
  await tap(page, 'Continue to dates');
  await startNextSeason(page, first);
  const season = await secretary.season('five', first);
  assert.deepEqual(season.divisions.map(namesIn), [
    ['Ash', 'Bay', 'Elm', 'Lime'],
    ['Fir', 'Oak', 'Pine', 'Yew']
  ]);
  assert.deepEqual(
    [season.grounds[0].teams, season.calendar.rules[0].teams],
    [
      ['bay', 'oak'],
      ['elm', 'pine']
    ]
  );
  const matches = season.divisions.flatMap(x => x.list.fixtures);
  for (const sharing of [
    ['bay', 'oak'],
    ['elm', 'pine']
  ])
    assert.equal(new Set(matches.filter(x => sharing.includes(x.home)).map(x => x.date)).size, 6);
});

test('no other host was asked, and no script failed', () => {
  assert.deepEqual([...secretary.browser.watched.hosts], [new URL(secretary.front.base).host]);
  assert.deepEqual(secretary.browser.watched.complaints, []);
});

test('the rollover of a large league finds a division by its age group', async () => {
  const divisions = Array.from({ length: 33 }, (_, i) => ({ name: `Group ${i + 1}`, age_group: i < 32 ? 'U12' : 'U16' }));
  await api('PATCH', '/v1/pyramids/wide', { settings: { name: 'Wide League' }, divisions });
  for (let number = 1; number <= divisions.length; ++number) {
    await secretary.oldLeague(`wide.${number}`, [`Ash${number}`, `Bay${number}`]);
    await api('POST', `/v1/leagues/wide.${number}/seasons/2025-26/end`, { how: 'WITHOUT_RESULT' });
  }
  const page = await secretary.phone('/league/wide.1/2025-26/rollover');
  await enter(page, { 'find-division': 'U16' });
  await sees(page, 'Ash33');
});

test('a league of eight teams has its rare settings under Advanced, until it uses them', async () => {
  await secretary.oldLeague('octet', ['Ash', 'Bay', 'Cove', 'Dale', 'Elm', 'Fir', 'Glen', 'Holt']);
  const holder = await secretary.leagueAdministrator('octet/sam');
  const page = await secretary.phone('/league/octet/2025-26/settings', { holder });
  const shown = async () => {
    await sees(page, 'Name, time zone and email sender');
    return page.locator('main a.row strong:visible').allInnerTexts();
  };
  const routine = await shown();
  assert.deepEqual(routine, [
    ...['League details', 'Calendar', 'Rules', 'Public pages', 'Import and export'],
    ...['Start next season', 'End season', 'Download data', 'Delete league']
  ]);
  await page.getByRole('searchbox').fill('slack');
  await page.getByRole('link', { name: /^Webhooks/u }).waitFor();
  await page.getByRole('searchbox').fill('');
  await tap(page, 'Advanced');
  // The league's own secretary cannot create another league, and so is not offered New league.
  assert.deepEqual((await shown()).slice(routine.length), [
    ...['Divisions', 'Add another league', 'Age limits', 'Suspension rules', 'Webhooks'],
    ...['Match reports, cards and referees', 'Squad sizes, transfer windows and privacy', 'Merge a duplicate team'],
    ...['End one division early', 'Remove a season', 'Data retention']
  ]);

  await secretary.api('PATCH', '/v1/leagues/octet/seasons/2025-26/desk', { rules: { cards: true } });
  await secretary.api('PATCH', '/v1/leagues/octet/rules', { squad_max: 25 });
  await page.reload();
  assert.deepEqual(
    (await shown()).filter(x => !routine.includes(x)),
    ['Suspension rules', 'Match reports, cards and referees', 'Squad sizes, transfer windows and privacy']
  );
});
