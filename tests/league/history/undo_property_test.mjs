// Random changes to a league: every undo that the history offers restores the
// state, and one that is out of date is refused and changes nothing. TOUCHLINE_SEED repeats a run.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Server } from '../../support/league/privacy_league.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { divisions, keyOf, pyramid, season, seasonOf, teamOf, TwoDivisions } from '../../support/league/two_divisions.mjs';

const front = new RealFront('undo');
const league = new TwoDivisions();
const send = (method, path, body) => league.send(method, path, body);
const keys = Object.keys(divisions);
const seed = Number(process.env.TOUCHLINE_SEED ?? 33);

let random = seed;
const below = count => {
  random = (Math.imul(random, 1664525) + 1013904223) >>> 0;
  return (random >>> 8) % count;
};
const pick = list => list[below(list.length)];
const shuffled = list =>
  list
    .map(x => [below(1e6), x])
    .sort((x, y) => x[0] - y[0])
    .map(x => x[1]);

let serial = 0;
/** A number, and a date, that no earlier action has used. */
const fresh = () => ++serial;
const freshDate = () => new Date(Date.UTC(2025, 4, fresh())).toISOString().slice(0, 10);
const pounds = x => ({ currency: 'GBP', minor_units: x });

/** What counts changes, follows from other values, or says why a match was last changed. */
const derived = new Set(['revision', 'left', 'already_played', 'cause', 'cause_team']);
const tidy = value => JSON.parse(JSON.stringify(value, (name, x) => (derived.has(name) ? undefined : x)));
const sorted = (list, key) => [...list].sort((x, y) => String(x[key]).localeCompare(String(y[key])));

async function stateOfDivision({ key, team, other }) {
  const [list, desk, scored, members, sponsors, ...teams] = await Promise.all(
    [`${seasonOf(key)}/fixtures`, `${seasonOf(key)}/desk`, `${seasonOf(key)}/goals`]
      .concat(`/v1/leagues/${key}/teams`, `/v1/leagues/${key}/sponsors`)
      .concat(teamOf(key, team), teamOf(key, other))
      .map(x => league.get(x))
  );
  const hasResult = number => list.fixtures.some(x => x.number === number && x.score);
  return {
    fixtures: list.fixtures,
    rules: list.rules,
    goals: scored.matches.filter(x => x.goals.length && hasResult(x.number)),
    desk: [desk.rules, sorted(desk.suspensions, 'name')],
    names: members.teams.map(x => x.name),
    teams: teams.map(x => [sorted(x.squad, 'shirt_number'), x.balances]),
    sponsors: sorted(sponsors.sponsors, 'sponsor')
  };
}

/** Everything that a script about this subject can change. */
async function state(about) {
  const paths = ['/league', '/clubs', '/grounds', `/seasons/${season}/calendar`].map(x => pyramid + x);
  paths.push(...['rules', 'site', 'hidden-people'].map(x => `/v1/leagues/mill/${x}`));
  paths.push('/v1/accounts/mill%2Fann');
  const [described, clubs, grounds, calendar, rules, site, people, account] = await Promise.all(
    paths.map(x => league.get(x))
  );
  return tidy({
    division: await stateOfDivision(about),
    otherDivision: await league.fixtures(keys.find(x => x !== about.key)),
    described,
    clubs: sorted(clubs.clubs, 'club'),
    grounds: sorted(grounds.grounds, 'ground_id'),
    calendar,
    rules: { disclosure: { audience: 'BY_FRONT', opened: [], competitions: [] }, ...rules },
    site,
    hidden: people.hidden.map(x => x.name).sort(),
    account: [account.name, account.contact, account.role]
  });
}

/** Scorers reach the statistics a moment after the answer. */
async function assertState(about, expected, what) {
  const isSame = async () => JSON.stringify(await state(about)) === JSON.stringify(expected);
  await eventually(isSame, what).catch(async () => assert.deepEqual(await state(about), expected, what));
}

const squadOf = async ({ key, team }) => (await league.get(teamOf(key, team))).squad;
const matchOf = async ({ key, number }) => (await league.fixtures(key)).find(x => x.number === number);

/** A division, two of its teams that still play, and two of its open matches. */
async function subject() {
  const key = pick(keys);
  const { fixtures, rules } = await league.get(seasonOf(key) + '/fixtures');
  const playing = divisions[key].teams.map(keyOf).filter(x => !rules.withdrawn.some(y => y.team === x));
  const [team, other] = shuffled(playing);
  const [first, second] = shuffled(fixtures.filter(x => x.state === 'SCHEDULED'));
  return { key, team, other, number: first.number, second: second.number, id: `thing-${fresh()}` };
}

async function score(x, method) {
  const match = await matchOf(x);
  const player = `Scorer ${fresh()}`;
  const body = { number: x.number, score: { home: 1 + (serial % 30), away: below(3) } };
  await send(method, seasonOf(x.key) + '/results', { ...body, goals: [{ team: match.home, player }] });
  const path = `${seasonOf(x.key)}/goals?number=${x.number}`;
  await eventually(async () => JSON.stringify(await league.get(path)).includes(player), 'the scorer');
}

const onMatch = (method, body) => x => send(method, `${seasonOf(x.key)}/fixtures/${x.number}`, body());
const onSeason = (method, rest, body) => x => send(method, seasonOf(x.key) + rest, body(x));
const onTeam = (method, rest, body) => x => send(method, teamOf(x.key, x.team) + rest, body(x));
const onLeague = (method, rest, body) => x => send(method, pyramid + rest.replace('ID', x.id), body(x));
const onTenant = (method, rest, body) => x =>
  send(method, `/v1/leagues/${x.key}${rest.replace('ID', x.id)}`, body(x));

const move = onMatch('PATCH', () => ({ date: freshDate(), time: '14:00', ground: `Park ${serial}` }));
const moveBoth = x => [x.number, x.second].map(number => ({ number, date: freshDate() }));
const deduct = onSeason('POST', '/adjustments', x => ({ team: x.team, points: -fresh() % 40 || -1 }));
const rules = onSeason('PATCH', '', () => ({ rules: { seed: fresh() } }));
const fine = onTeam('POST', '/fines', () => ({ amount: pounds(fresh()), reason: 'late' }));
const rename = onTeam('PATCH', '', () => ({ name: `United ${fresh()}`, stadium: `Road ${serial}` }));
const register = onTeam('POST', '/players', () => ({ player: { name: `New ${fresh()}` } }));
const onPlayer = (method, body) => async x =>
  send(method, `${teamOf(x.key, x.team)}/players/${(await squadOf(x)).at(-1).shirt_number}`, body());
const editPlayer = onPlayer('PATCH', () => ({ player: { name: `Changed ${fresh()}`, position: 'GK' } }));
const transfer = async x =>
  send('POST', teamOf(x.key, x.team) + '/transfers/out', {
    shirt_number: (await squadOf(x)).at(-1).shirt_number,
    to_team: x.other,
    fee: pounds(fresh())
  });
const sign = onTeam('POST', '/transfers/in', () => ({
  player: { name: `Signed ${fresh()}`, position: 'FW' },
  fee: pounds(serial)
}));
const suspend = onSeason('POST', '/suspensions', x => ({
  team: x.team,
  name: x.id,
  matches: 1 + (fresh() % 9)
}));
const editSponsor = onTenant('PATCH', '/sponsors/ID', () => ({ amount_per_season: pounds(fresh()) }));
const site = onTenant('PATCH', '/site', () => ({ colour: `#${100000 + fresh()}` }));
const desk = onSeason('PATCH', '/desk', () => ({ rules: { one_report_hours: 1 + (fresh() % 100) } }));
const squadRules = onTenant('PATCH', '/rules', () => ({ squad_max: 30 + (fresh() % 31) }));
const account = () => send('PATCH', '/v1/accounts/mill%2Fann', { contact: `0123 ${fresh()}` });
const settings = onLeague('PATCH', '', () => ({ settings: { name: `League ${fresh()}` } }));
const calendar = onLeague('PUT', `/seasons/${season}/calendar`, () => ({
  calendar: { match_minutes: 60 + (fresh() % 100) }
}));
const editClub = onLeague('PATCH', '/clubs/ID', () => ({ name: `Club ${fresh()}` }));
const editGround = onLeague('PATCH', '/grounds/ID', () => ({ ground: { pitches: [`P${fresh()}`] } }));
const nothing = () => ({});

/**
 * Each script is a series of changes to one subject. Every step makes the undo of the step before
 * it out of date.
 */
const scripts = {
  result: [
    x => score(x, 'POST'),
    x => score(x, 'PUT'),
    x => send('DELETE', `${seasonOf(x.key)}/results/${x.number}`)
  ],
  match: [move, onMatch('PATCH', () => ({ postponed: true, reason: 'snow' })), move, onMatch('DELETE', nothing)],
  added: [onSeason('POST', '/fixtures/extra', x => ({ home: x.team, away: x.other, date: freshDate() }))],
  batch: [
    onSeason('POST', '/fixtures/changes', x => ({ matches: moveBoth(x) })),
    onSeason('POST', '/fixtures/changes', x => ({ matches: [{ number: x.number, reverse: true }] }))
  ],
  schedule: [
    async x => {
      const other = keys.find(y => y !== x.key);
      const { number } = (await league.fixtures(other)).find(y => y.state === 'SCHEDULED');
      await send('POST', `${pyramid}/seasons/${season}/changes`, {
        divisions: [
          { league: x.key, matches: moveBoth(x) },
          { league: other, matches: [{ number, postpone: true }] }
        ],
        close: [{ start: freshDate() }]
      });
    },
    move
  ],
  list: [
    async x => {
      const list = await league.get(seasonOf(x.key) + '/fixtures');
      const shifted = freshDate();
      const fixtures = list.fixtures
        .filter(y => y.number <= 8 && y.state === 'SCHEDULED')
        .map(({ home, away, round }) => ({ home, away, round, date: shifted }));
      await send('POST', seasonOf(x.key) + '/fixtures', {
        league_name: list.league_name,
        teams: list.teams,
        rules: { ...list.rules, adjustments: [] },
        fixtures
      });
    }
  ],
  points: [deduct, deduct],
  withdrawal: [
    onSeason('POST', '/withdrawals', x => ({ team: x.team, results_stand: below(2) === 0 })),
    deduct
  ],
  ending: [onSeason('POST', '/end', () => ({ how: 'WITHOUT_RESULT' }))],
  rules: [rules, rules],
  meetings: [onSeason('PATCH', '', () => ({ rules: { meetings: 1 } }))],
  team: [rename, rename],
  player: [register, editPlayer, onPlayer('DELETE', nothing), register],
  fine: [fine, fine],
  transfer: [transfer, sign],
  suspension: [suspend, suspend],
  sponsor: [
    onTenant('POST', '/sponsors', x => ({ sponsor: x.id, name: x.id, amount_per_season: pounds(1e6) })),
    editSponsor,
    onTenant('DELETE', '/sponsors/ID', nothing)
  ],
  site: [site, onTenant('POST', '/hidden-people', x => ({ name: x.id })), site],
  desk: [desk, desk],
  squadRules: [squadRules, squadRules],
  account: [account, account],
  settings: [settings, settings],
  calendar: [calendar, calendar],
  club: [
    onLeague('POST', '/clubs', x => ({ club: x.id, name: x.id })),
    editClub,
    editClub
  ],
  ground: [
    onLeague('POST', '/grounds', x => ({ ground_id: x.id, name: x.id })),
    editGround,
    editGround
  ]
};

/** These would leave later scripts without matches, so they are always undone. */
const drastic = new Set(['withdrawal', 'ending', 'meetings', 'list']);

before(async () => {
  await league.start(front);
  await addAccount(league.server, 'op', 'mill/ann', 'LEAGUE_ADMINISTRATOR');
  await send('PATCH', '/v1/leagues/mill/rules', {
    windows: [{ name: 'All year', from: '01-01', to: '12-31' }]
  });
  await send('PUT', `${pyramid}/seasons/${season}/calendar`, { calendar: { match_minutes: 200 } });
});

after(() => front.stop());

const entryWith = async id => (await league.history({ limit: 20 })).entries.find(x => x.id === id);

/** Makes a change, and gives the one entry that it adds. */
async function entryOf(change, about) {
  const [newest] = (await league.history({ limit: 1 })).entries;
  await change(about);
  const added = (await league.history({ limit: 3 })).entries.filter(x => x.id > newest.id);
  assert.equal(added.length, 1, `one entry: ${added.map(x => x.text)}`);
  assert.equal(added[0].state, 'UNDOABLE', `${added[0].text}: ${added[0].obstacle}`);
  return added[0];
}

async function assertRefused({ undo, text }, expected) {
  const { status, text: answer } = await league.undo(undo);
  assert.equal(status, expected, `an old undo of "${text}": ${answer}`);
}

/** A second undo does not find what the first removed, and may store the same calendar again. */
const repeated = {
  'club.remove': 404,
  'ground.remove': 404,
  'schedule.undo': 404,
  'season.import': 404,
  'calendar.set': 200
};

async function undoStep(about, { earlier, entry: { id, text } }) {
  const entry = await entryWith(id);
  assert.equal(entry.state, 'UNDOABLE', `${text}: ${entry.obstacle}`);
  const { status, text: answer } = await league.undo(entry.undo);
  assert.ok(status < 300, `the undo of "${text}": ${answer}`);
  await assertRefused(entry, repeated[entry.undo.message] ?? 409);
  await assertState(about, earlier, `the undo of "${text}"`);
  assert.equal((await entryWith(id)).state, 'UNDONE', text);
}

test(`every undo restores the state, and an old one is refused (seed ${seed})`, async () => {
  for (const name of shuffled(Object.keys(scripts))) {
    const about = await subject();
    const done = [];
    let present = await state(about);
    for (const change of scripts[name]) {
      done.push({ earlier: present, entry: await entryOf(change, about) });
      const earlier = present;
      present = await state(about);
      assert.notDeepEqual(present, earlier, `${done.at(-1).entry.text} changes the state`);
      if (done.length === 1) continue;
      await assertRefused(done.at(-2).entry, 409);
      assert.deepEqual(await state(about), present, name);
    }
    // Some changes stay, so that later scripts start from other states.
    const kept = drastic.has(name) || done.length === 1 ? 0 : below(2);
    while (done.length > kept) await undoStep(about, done.pop());
  }
});

test('the tables agree with the fixtures after all those undos', async () => {
  for (const key of keys) {
    const results = (await league.fixtures(key)).filter(x => x.score);
    const goals = results.reduce((sum, x) => sum + x.score.home + x.score.away, 0);
    await eventually(async () => {
      const { rows } = await league.get(seasonOf(key) + '/table');
      const total = field => rows.reduce((sum, x) => sum + x[field], 0);
      return (
        rows.length === divisions[key].teams.length &&
        total('played') === 2 * results.length &&
        total('goals_for') === goals
      );
    }, `the table of ${key}`);
  }
});

test('pages, and the filters by division and kind, list each entry once', async () => {
  const all = async query => {
    const entries = [];
    for (let before = ''; ; ) {
      const page = await league.history({ ...query, ...(before ? { before } : {}) });
      entries.push(...page.entries);
      before = page.next;
      if (!before) return entries;
    }
  };
  const entries = await all({ limit: 200 });
  assert.deepEqual(await all({ limit: 23 }), entries);
  assert.deepEqual(
    await all({ league: 'mill.2' }),
    entries.filter(x => x.leagues.includes('mill.2'))
  );
  assert.deepEqual(
    await all({ kinds: 'FINE,MATCHES_CHANGED' }),
    entries.filter(x => ['FINE', 'MATCHES_CHANGED'].includes(x.kind))
  );
  const change = entries.find(x => x.message === 'schedule.change');
  assert.deepEqual([change.changed, [...change.leagues].sort()], [3, keys]);
  const path = `${pyramid}/seasons/${season}/history`;
  for (const [query, status] of [['limit=201', 422], ['kinds=FINES', 422], ['league=u12', 404]])
    assert.equal((await league.server.ask('op', 'GET', `${path}?${query}`)).status, status, query);
  await league.server.signIn('u12/admin');
  assert.equal((await league.server.ask('u12/admin', 'GET', path)).status, 403);
});

test('season.restore refuses a match that the season cannot have had', async () => {
  const about = await subject();
  await move(about);
  const { undo } = (await league.history({ kinds: 'MATCH_MOVED' })).entries[0];
  const { fixture } = JSON.parse(undo.body).matches[0];
  const present = await state(about);
  const wrong = [
    { home: 'nobody' },
    { home: fixture.away },
    { date: '2025-02-31' },
    { time: '25:00' },
    { score: { home: 99, away: 0 } },
    { score: { home: 1, away: 0 }, state: 'VOID' },
    { play_off: true },
    { reason: 'two\nlines' }
  ];
  const bodies = wrong.map(x => ({ matches: [{ fixture: { ...fixture, ...x } }] }));
  for (const body of [...bodies, {}, { withdrawn_team: 'ash' }, { matches: [{ fixture }, { fixture }] }])
    assert.equal((await league.server.ask('op', 'POST', undo.path, body)).status, 422, JSON.stringify(body));
  assert.deepEqual(await state(about), present);
});

test('an import is undone as a whole, and a merger of duplicates can be undone', async () => {
  const about = await subject();
  const { home, away } = await matchOf(about);
  const { teams } = await league.get(`/v1/leagues/${about.key}/teams`);
  const nameOf = team => teams.find(x => x.team === team).name;
  const earlier = await state(about);
  const query = new URLSearchParams({ into: about.key, season, file: 'late.csv' });
  const reply = await fetch(`${front.base}/v1/imports?${query}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${league.server.tokens.op}`, 'content-type': 'text/csv' },
    body: `date,home,away,score\n2025-04-20,${nameOf(home)},${nameOf(away)},7-4\n`
  });
  assert.ok(reply.ok, await reply.text());
  assert.equal((await matchOf(about)).score.home, 7);
  await undoStep(about, { earlier, entry: await league.entry('late.csv was imported') });

  const path = '/v1/leagues/twins/seasons/' + season;
  await send('POST', path + '/fixtures', {
    league_name: 'Twins',
    teams: ['Ash', 'Ashe', 'Bay'].map(name => ({ team: keyOf(name), name })),
    fixtures: ['ash bay', 'bay ashe'].map(x => ({ home: x.split(' ')[0], away: x.split(' ')[1], date: '2024-10-06' }))
  });
  await send('POST', path + '/results', { number: 2, score: { home: 0, away: 2 } });
  const apart = tidy(await league.get(path + '/fixtures'));
  await send('POST', path + '/merges', { team: 'ash', duplicate: 'ashe' });
  const read = async () => (await league.get(`/v1/pyramids/twins/seasons/${season}/history?kinds=TEAMS_MERGED`)).entries[0];
  assert.equal((await read()).text, 'Ashe was merged into Ash');
  assert.equal((await league.undo((await read()).undo)).status, 200);
  assert.deepEqual(tidy(await league.get(path + '/fixtures')), apart);
  assert.equal((await read()).state, 'UNDONE');
});

test('a team move and a rollover are one entry each, and close the old season', async () => {
  await send('POST', `${pyramid}/seasons/${season}/team-moves`, {
    team: 'fir',
    from_league: 'mill.1',
    to_league: 'mill.2',
    reason: 'too strong'
  });
  const moved = await league.entry('were moved from Premier to Division One');
  assert.deepEqual([moved.kind, moved.reason, moved.state], ['TEAM_MOVE', 'too strong', 'IRREVERSIBLE']);
  for (const key of keys) {
    const { fixtures, rules: decided } = await league.get(seasonOf(key) + '/fixtures');
    const counts = x => !x.score && x.state !== 'VOID' && ![x.home, x.away].some(y => decided.moved.includes(y));
    for (const { number } of fixtures.filter(counts))
      await send('POST', seasonOf(key) + '/results', {
        number,
        score: { home: below(9), away: below(4) },
        date: '2025-04-27'
      });
    await eventually(async () => (await league.get(seasonOf(key) + '/fixtures')).complete, 'the end');
  }
  const [last] = (await league.history({ kinds: 'RESULT_ENTERED' })).entries;
  assert.equal(last.state, 'UNDOABLE');
  await send('POST', `${pyramid}/seasons/${season}/rollover`, {});
  assert.equal((await league.entry('The 2025-26 season was started')).kind, 'ROLLOVER');
  await eventually(async () => (await league.history({ kinds: 'RESULT_ENTERED', limit: 1 })).entries[0].state === 'CLOSED', 'a closed season');
  assert.equal((await league.undo(last.undo)).status, 409);
});

test('a restarted server reads the same history as the one that followed each change', async () => {
  const read = async () => {
    const pages = [await league.history({ limit: 200 })];
    while (pages.at(-1).next) pages.push(await league.history({ limit: 200, after: pages.at(-1).next }));
    return pages.flatMap(x => x.entries);
  };
  const followed = await read();
  await front.kill();
  await front.start('--config', front.folder + '/front.conf');
  league.server = new Server(front.base);
  await league.server.signIn('op');
  // The rollover's last steps may have added entries since.
  assert.deepEqual((await read()).slice(-followed.length), followed);
});
