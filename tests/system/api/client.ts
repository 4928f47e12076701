// A program of somebody who has nothing but /openapi.json: every operation, through a client whose
// types are generated from it. client_test.mjs compiles and runs it.
import createClient, { type Client } from 'openapi-fetch';
import type { components, paths } from './schema.js';

type Problem = components['schemas']['Problem'];
type League = Client<paths>;

/** What was answered to an operation, as "GET /v1/leagues". */
export interface Answer {
  operation: string;
  response: Response;
}

const account = 'en/jane';
const cup = { league: 'en.1', season: '2022-23' };
const team = { league: 'en.1', team: 'ash' };
const pounds = (minor_units: number) => ({ minor_units, currency: 'GBP' });

interface Result<T> {
  data?: T;
  error?: Problem;
  response: Response;
}

async function done<T>(asked: Promise<Result<T>>): Promise<T> {
  const { data, error, response } = await asked;
  if (error || data === undefined) throw new Error(`${response.url}: ${error?.detail}`);
  return data;
}

/** Of an operation that answers with CSV too. */
function asJson<T>(x: T): Exclude<T, string> {
  if (typeof x === 'string') throw new Error('this is no JSON');
  return x as Exclude<T, string>;
}

async function refused(asked: Promise<Result<unknown>>): Promise<Problem> {
  const { error, response } = await asked;
  if (!error) throw new Error(`${response.url} was not refused`);
  return error;
}

async function eventually<T>(ask: () => Promise<T | undefined>, what: string): Promise<T> {
  for (const end = Date.now() + 60000; Date.now() < end;) {
    const found = await ask();
    if (found !== undefined) return found;
    await new Promise(resolve => setTimeout(resolve, 50));
  }
  throw new Error(`waited too long for ${what}`);
}

/** Waits until the flow of a command has ended; its messages. */
async function endOf(client: League, id: string) {
  const params = { path: { id } };
  const flow = await eventually(async () => {
    const { data } = await client.GET('/v1/flows/{id}', { params });
    return data?.state === 'completed' ? data : undefined;
  }, `the end of ${id}`);
  return flow.steps.map(x => x.message);
}

// -- accounts -------------------------------------------------------------------------------------

async function logIn(client: League, account: string, password: string) {
  const how = { params: { path: { account } }, body: { password } };
  return done(client.POST('/v1/accounts/{account}/tokens', how));
}

/** The first person, with the code that the start of the program says. */
async function beFirst(client: League, account: string, password: string, code: string) {
  const { open } = await done(client.GET('/v1/first-account'));
  const body = { account, name: 'The Secretary', password, code };
  const { token } = await done(client.POST('/v1/first-account', { body }));
  return { open, token };
}

/** From an invitation to a token that is revoked; and a viewer wants to make a team. */
async function haveAccount(client: League, viewer: League, show: (token: string) => void) {
  const params = { path: { account } };
  const made = await done(
    client.POST('/v1/accounts', { body: { account, name: 'Jane', role: 'VIEWER' } })
  );
  const again = await done(client.POST('/v1/accounts/{account}/invitations', { params }));
  const invitation = again.invitation_code ?? '';
  if (!made.invitation_code || made.invitation_code === invitation)
    throw new Error('no invitation');
  const first = { invitation, password: 'battery staple' };
  await done(viewer.POST('/v1/accounts/{account}/activation', { params, body: first }));
  show((await logIn(viewer, account, 'battery staple')).token);
  const change = { password: 'battery staple', new_password: 'correct horse' };
  await done(viewer.PUT('/v1/accounts/{account}/password', { params, body: change }));
  const signIn = { user: account.toUpperCase(), password: 'correct horse' };
  const granted = await done(viewer.POST('/v1/tokens', { body: signIn }));
  if (!('token' in granted)) throw new Error('a user name needs no choice');
  show(granted.token);
  const forbidden = await refused(
    viewer.POST('/v1/leagues/{league}/teams', { params: { path: cup }, body: { name: 'Mine' } })
  );
  const revoke = { params: { path: { account, token: granted.id } } };
  await done(viewer.DELETE('/v1/accounts/{account}/tokens/{token}', revoke));
  const unknown = await refused(viewer.GET('/v1/accounts/{account}', { params }));
  await done(client.PATCH('/v1/accounts/{account}', { params, body: { suspended: true } }));
  const { suspended } = await done(client.GET('/v1/accounts/{account}', { params }));
  await done(client.DELETE('/v1/accounts/{account}/locks', { params }));
  const all = await done(client.GET('/v1/accounts'));
  if (!all.accounts.some(x => x.account === account)) throw new Error('the account is not listed');
  await done(client.DELETE('/v1/accounts/{account}', { params }));
  return { forbidden, unknown, suspended };
}

// -- teams ----------------------------------------------------------------------------------------

async function makeTeams(client: League) {
  const path = { league: cup.league };
  for (const name of ['Ash', 'Birch', 'Cedar', 'Elm'])
    await done(
      client.POST('/v1/leagues/{league}/teams', {
        params: { path, header: { 'Idempotency-Key': `make-${name}` } },
        body: { name, balance: pounds(100000) }
      })
    );
  await endOf(client, 'make-Ash');
  const unused = { params: { path: { league: 'en.9' } }, body: { attempt: 'first' } };
  await done(client.POST('/v1/leagues/{league}/reservation', unused));
  const rules = { windows: [{ name: 'always', from: '01-01', to: '12-31' }] };
  await done(client.PUT('/v1/leagues/{league}/rules', { params: { path }, body: { rules } }));
  await done(
    client.PATCH('/v1/leagues/{league}/rules', { params: { path }, body: { squad_max: 40 } })
  );
  const known = await done(client.GET('/v1/leagues/{league}/rules', { params: { path } }));
  if (known.squad_max !== 40) throw new Error('the rules are not changed');
  const body = { stadium: 'The Grove' };
  await done(client.PATCH('/v1/leagues/{league}/teams/{team}', { params: { path: team }, body }));
  const details = await eventually(async () => {
    const read = await done(
      client.GET('/v1/leagues/{league}/teams/{team}', { params: { path: team } })
    );
    return read.stadium ? read : undefined;
  }, 'the stadium');
  const { teams } = await done(client.GET('/v1/leagues/{league}/teams', { params: { path } }));
  return { stadium: details.stadium, teams: teams?.map(x => x.team) };
}

/** The smallest PNG there is. */
const dot =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAQAAAC1HAwCAAAAC0lEQVR42mNkYAAAAAYAAjCB0C8AAAAASUVORK5CYII=';

/** How the league looks, and whom it hides. */
async function haveSite(client: League) {
  const params = { path: { league: cup.league } };
  const site = '/v1/leagues/{league}/site';
  await done(client.PATCH(site, { params, body: { colour: '#0b3d27', crest: dot } }));
  const { colour } = await done(client.GET(site, { params }));
  const { image } = await done(client.GET('/v1/leagues/{league}/crest', { params }));
  await done(client.GET('/v1/leagues/{league}/youth-competitions', { params }));
  const people = '/v1/leagues/{league}/hidden-people';
  const { person = 0 } = await done(client.POST(people, { params, body: { name: 'Kim Roth' } }));
  const { hidden } = await done(client.GET(people, { params }));
  await done(
    client.DELETE('/v1/leagues/{league}/hidden-people/{person}', {
      params: { path: { ...params.path, person } }
    })
  );
  await done(client.POST('/v1/leagues/{league}/struck-texts', { params, body: { text: 'is ill' } }));
  return { colour, isSame: image === dot, hidden: hidden?.map(x => x.name) };
}

/** A notice, the legal texts, the home page and the search. */
async function haveHome(client: League) {
  const params = { path: { pyramid: 'en' } };
  const notices = '/v1/pyramids/{pyramid}/notices';
  const { notice = 0 } = await done(client.POST(notices, { params, body: { title: 'Frost', on_home_page: true } }));
  const one = '/v1/pyramids/{pyramid}/notices/{notice}';
  const ofNotice = { path: { ...params.path, notice } };
  await done(client.PATCH(one, { params: ofNotice, body: { text: 'No matches.' } }));
  const listed = await done(client.GET(notices, { params }));
  const home = await done(client.GET('/v1/pyramids/{pyramid}/home', { params }));
  await done(client.DELETE(one, { params: ofNotice }));
  const left = await done(client.GET('/v1/pyramids/{pyramid}/club-notices', { params }));
  const legal = '/v1/pyramids/{pyramid}/legal';
  await done(client.PATCH(legal, { params, body: { legal_notice: 'Run by Ann.' } }));
  const { legal_notice } = await done(client.GET(legal, { params }));
  const { results } = await done(client.GET('/v1/search', { params: { query: { q: home.name } } }));
  const isFound = results?.some(x => x.pyramid === home.pyramid);
  return [listed.notices?.[0]?.text, home.notices?.[0]?.title, left.notices?.length, legal_notice, isFound];
}

async function keepSquad(client: League) {
  const add = (name: string, shirt_number: number) =>
    done(
      client.POST('/v1/leagues/{league}/teams/{team}/players', {
        params: { path: team },
        body: { player: { name, position: 'FW', shirt_number } }
      })
    );
  await add('Bo', 9);
  await add('Kim', 10);
  const path = { ...team, shirt_number: 9 };
  await done(
    client.PATCH('/v1/leagues/{league}/teams/{team}/players/{shirt_number}', {
      params: { path },
      body: { player: { name: 'Bo Smith' } }
    })
  );
  const gone = await done(
    client.DELETE('/v1/leagues/{league}/teams/{team}/players/{shirt_number}', { params: { path } })
  );
  const begun = [
    await done(
      client.POST('/v1/leagues/{league}/teams/{team}/transfers/in', {
        params: { path: team },
        body: { player: { name: 'Lee', position: 'GK', shirt_number: 1 }, fee: pounds(700) }
      })
    ),
    await done(
      client.POST('/v1/leagues/{league}/teams/{team}/transfers/out', {
        params: { path: team },
        body: { shirt_number: 10, to_team: 'birch', fee: pounds(900) }
      })
    )
  ];
  const states = [];
  for (const { transfer = '' } of begun) {
    const params = { path: { league: cup.league, transfer } };
    const ended = await eventually(async () => {
      const x = await done(client.GET('/v1/leagues/{league}/transfers/{transfer}', { params }));
      return x.state === 'COMPLETED' || x.state === 'CANCELLED' ? x : undefined;
    }, `the transfer ${transfer}`);
    states.push(ended.state);
  }
  const all = await done(
    client.GET('/v1/leagues/{league}/transfers', { params: { path: { league: cup.league } } })
  );
  return { gone: gone.name, states, completed: all.completed };
}

/** One club offers a player, the other declines; and then it agrees. */
async function agreeOnTransfer(client: League) {
  const { squad } = await done(
    client.GET('/v1/leagues/{league}/teams/{team}', { params: { path: team } })
  );
  const body = { with: 'birch', player: squad?.[0]?.player, fee: pounds(800) };
  const offer = () =>
    done(
      client.POST('/v1/leagues/{league}/teams/{team}/transfers/proposals', {
        params: { path: team },
        body
      })
    );
  const other = { league: team.league, team: 'birch' };
  const { proposal = '' } = await offer();
  await done(
    client.DELETE('/v1/leagues/{league}/teams/{team}/transfers/proposals/{proposal}', {
      params: { path: { ...other, proposal } }
    })
  );
  const again = await offer();
  await done(
    client.POST('/v1/leagues/{league}/teams/{team}/transfers/proposals/{proposal}/acceptance', {
      params: { path: { ...other, proposal: again.proposal ?? '' } }
    })
  );
}

async function haveSponsor(client: League) {
  const path = { league: cup.league };
  const body = { sponsor: 'acme', name: 'Acme', amount_per_season: pounds(500) };
  await done(client.POST('/v1/leagues/{league}/sponsors', { params: { path }, body }));
  await done(
    client.PATCH('/v1/leagues/{league}/sponsors/{sponsor}', {
      params: { path: { ...path, sponsor: 'acme' } },
      body: { name: 'Acme & Sons' }
    })
  );
  const offered = { path: { ...path, sponsor: 'acme' } };
  const terms = { amount_per_season: pounds(600) };
  await done(
    client.PUT('/v1/leagues/{league}/sponsors/{sponsor}/proposal', {
      params: offered,
      body: { terms }
    })
  );
  await done(
    client.POST('/v1/leagues/{league}/sponsors/{sponsor}/acceptance', {
      params: offered,
      body: { terms }
    })
  );
  const all = await done(client.GET('/v1/leagues/{league}/sponsors', { params: { path } }));
  return all.sponsors?.map(x => x.name);
}

// -- seasons --------------------------------------------------------------------------------------

async function playSeason(client: League) {
  const params = { path: cup };
  const accepted = await done(
    client.POST('/v1/leagues/{league}/seasons/{season}/fixtures', {
      params,
      body: {
        league_name: 'The Cup',
        teams: ['Ash', 'Birch', 'Cedar', 'Elm'].map(name => ({ team: name.toLowerCase(), name })),
        start: '2022-08-06',
        end: '2023-05-28',
        rules: { rule_set: 'england', tier: 1, start_year: 2022 }
      }
    })
  );
  const flow = await endOf(client, accepted.id);
  const season = '/v1/leagues/{league}/seasons/{season}';
  const list = asJson(await done(client.GET(`${season}/fixtures`, { params })));
  const { home, away } = list.fixtures?.[0] ?? {};
  const first = { home, away, score: { home: 2, away: 1 }, goals: [] };
  const result = await done(
    client.POST('/v1/leagues/{league}/seasons/{season}/results', { params, body: first })
  );
  await endOf(client, result.id);
  const better = { ...first, score: { home: 3, away: 1 } };
  const corrected = await done(
    client.PUT('/v1/leagues/{league}/seasons/{season}/results', { params, body: better })
  );
  await endOf(client, corrected.id);
  const table = asJson(await done(client.GET(`${season}/table`, { params })));
  const stats = await done(client.GET(`${season}/stats`, { params }));
  const { matches } = await done(client.GET(`${season}/goals`, { params }));
  if (matches?.length) throw new Error('nobody is known to have scored');
  const places = await done(client.GET(`${season}/positions`, { params }));
  return {
    flow,
    leader: table.rows?.[0],
    home,
    form: stats.teams?.find(x => x.team === home)?.form,
    first: places.teams[0]?.positions[0]
  };
}

/** A season in which little goes as planned. */
async function decideSeason(client: League) {
  const path = { league: cup.league, season: '2023-24' };
  const params = { path };
  const accepted = await done(
    client.POST('/v1/leagues/{league}/seasons/{season}/fixtures', {
      params,
      body: {
        teams: ['Ash', 'Birch', 'Cedar'].map(name => ({ team: name.toLowerCase(), name })),
        league_name: 'The Cup',
        start: '2023-08-05',
        end: '2024-05-25'
      }
    })
  );
  await endOf(client, accepted.id);
  const season = '/v1/leagues/{league}/seasons/{season}';
  const more = { home: 'ash', away: 'birch', date: '2024-05-26' };
  const added = await done(client.POST(`${season}/fixtures/extra`, { params, body: more }));
  const extra = { path: { ...path, number: added.number ?? 0 } };
  await done(client.DELETE(`${season}/fixtures/{number}`, { params: extra }));
  const first = { path: { ...path, number: 1 } };
  const snow = { date: '2023-12-09', reason: 'snow' };
  await done(client.PATCH(`${season}/fixtures/{number}`, { params: first, body: snow }));
  const result = await done(
    client.POST(`${season}/results`, {
      params,
      body: { number: 1, score: { home: 1, away: 0 } }
    })
  );
  await endOf(client, result.id);
  await done(client.DELETE(`${season}/results/{number}`, { params: first }));
  const points = { team: 'ash', points: -3, reason: 'accounts' };
  await done(client.POST(`${season}/adjustments`, { params, body: points }));
  const left = { team: 'cedar', reason: 'no players' };
  await done(client.POST(`${season}/withdrawals`, { params, body: left }));
  const ending = { how: 'WITHOUT_RESULT' as const, reason: 'flood' };
  await done(client.POST(`${season}/end`, { params, body: ending }));
}

/** Line-ups, cards, referees and a register of players, which this league wants. */
async function keepSheets(client: League, number: number) {
  const season = '/v1/leagues/{league}/seasons/{season}';
  const path = { league: cup.league, season: '2023-24' };
  const params = { path };
  const rules = { line_ups: true, cards: true, registration: true, referees: true };
  await done(client.PATCH(`${season}/desk`, { params, body: { rules } }));
  const kim = { player: 'ash.1', name: 'Kim' };
  const wanted = { team: 'ash', players: [kim] };
  await done(client.POST(`${season}/registrations`, { params, body: wanted }));
  await done(client.PUT(`${season}/registrations`, { params, body: { team: 'ash', approved: true } }));
  const lined = { team: 'ash', number, players: [kim] };
  await done(client.POST(`${season}/line-ups`, { params, body: lined }));
  const referee = { account: 'en/ref', name: 'The Referee' };
  const ofMatch = { path: { ...path, number } };
  const asked = { params: ofMatch, body: referee };
  await done(client.PUT(`${season}/fixtures/{number}/referee`, asked));
  await done(
    client.POST(`${season}/fixtures/{number}/note/acknowledgement`, { params: ofMatch, body: {} })
  );
  const yes = { params: ofMatch, body: { account: 'en/ref', accepts: true } };
  await done(client.POST(`${season}/fixtures/{number}/referee/answer`, yes));
  const entry = { id: 1, kind: 'GOAL' as const, team: 'ash', minute: 12 };
  await done(client.POST(`${season}/live-entries`, { params, body: { number, team: 'ash', entry } }));
  await done(client.GET(`${season}/live-scores`, { params }));
  await done(client.POST(`${season}/live-removals`, { params, body: { number, team: 'ash', entry: 1 } }));
  await done(client.GET(`${season}/fixtures/{number}/contacts`, { params: ofMatch }));
  const red = { ...kim, team: 'ash', kind: 'RED' as const };
  const report = { number, account: 'en/ref', cards: [red] };
  await done(client.POST(`${season}/match-reports`, { params, body: report }));
  const own = { path: { ...path, account: 'en/ref' } };
  await done(client.GET(`${season}/referees/{account}`, { params: own }));
  const banned = { ...kim, team: 'ash', number, matches: 2 };
  await done(client.POST(`${season}/suspensions`, { params, body: banned }));
  const fine = { amount: pounds(500), reason: 'red card' };
  await done(client.POST('/v1/leagues/{league}/teams/{team}/fines', { params: { path: team }, body: fine }));
  await done(client.GET(`${season}/line-ups`, { params }));
}

/** What a league changes its mind about, in the season that was just ended, and the next one. */
async function rethinkSeason(client: League) {
  const season = '/v1/leagues/{league}/seasons/{season}';
  const params = { path: { league: cup.league, season: '2023-24' } };
  const next = { path: { league: cup.league, season: '2024-25' } };
  await done(client.DELETE(`${season}/end`, { params, body: { reason: 'the flood is gone' } }));
  await done(client.PATCH(season, { params, body: { league_name: 'The Old Cup' } }));
  const gift = { team: 'ash', points: 1, reason: 'a mistake' };
  await done(client.POST(`${season}/adjustments`, { params, body: gift }));
  const undone = await done(client.POST(`${season}/undo`, { params, body: { team: 'ash' } }));
  const list = asJson(await done(client.GET(`${season}/fixtures`, { params })));
  const number = list.fixtures?.find(x => x.home === 'ash' && x.away === 'birch')?.number;
  const wish = { team: 'ash', number, date: '2023-12-16', reason: 'a wedding' };
  const { request = 0 } = await done(client.POST(`${season}/requests`, { params, body: wish }));
  const asked = { path: { ...params.path, request } };
  const word = { team: 'birch', agrees: true };
  await done(client.POST(`${season}/requests/{request}/consent`, { params: asked, body: word }));
  const report = { team: 'ash', number, score: { home: 2, away: 1 } };
  const reported = await done(client.POST(`${season}/reports`, { params, body: report }));
  const desk = await done(client.GET(`${season}/desk`, { params }));
  const own = { path: { ...params.path, team: 'ash' } };
  const days = [{ from: '2023-12-24', to: '2023-12-26', reason: 'the fair' }];
  await done(client.PUT(`${season}/teams/{team}/closed-days`, { params: own, body: { days } }));
  const match = { path: { ...params.path, number: number ?? 0 } };
  await keepSheets(client, number ?? 0);
  await done(client.DELETE(`${season}/reports/{number}`, { params: match }));
  await done(client.PATCH(`${season}/desk`, { params, body: { rules: { one_report_hours: 24 } } }));
  const refusal = { granted: false, reason: 'too late' };
  const answer = await done(
    client.POST(`${season}/requests/{request}/answer`, { params: asked, body: refusal })
  );
  await done(client.POST(`${season}/end`, { params, body: { how: 'WITHOUT_RESULT' } }));
  await done(
    client.POST(`${season}/next`, {
      params,
      body: { next_season: '2024-25', start: '2024-08-03', end: '2025-05-24' }
    })
  );
  await done(client.DELETE(season, { params: next, body: { reason: 'the clubs want to wait' } }));
  const history = await done(client.GET(`${season}/history`, { params }));
  await done(
    client.POST('/v1/leagues/{league}/sponsors', {
      params,
      body: { sponsor: 'ink', name: 'Ink', amount_per_season: { minor_units: 5, currency: 'EUR' } }
    })
  );
  await done(
    client.DELETE('/v1/leagues/{league}/sponsors/{sponsor}', {
      params: { path: { ...params.path, sponsor: 'ink' } }
    })
  );
  await done(client.GET(`${season}/changes`, { params }));
  const minutes = await done(client.GET(`${season}/minutes`, { params }));
  return {
    answer: answer.state,
    reported: [reported.state, desk.reports?.length, desk.consents?.[0]?.agrees],
    undone: undone.changed,
    decided: history.entries?.[0]?.message,
    said: Boolean(minutes.minutes?.length)
  };
}

/** A league of two divisions, from its draft to its second season, with a league that joins it. */
async function runDivisions(client: League) {
  const league = '/v1/pyramids/{pyramid}';
  const season = `${league}/seasons/{season}` as const;
  const params = { path: { pyramid: 'town', season: '2090-91' } };
  const described = [{ name: 'One', tier: 1 }, { name: 'Two', tier: 2 }];
  const settings = { name: 'Town League' };
  await done(client.PATCH(league, { params, body: { settings, divisions: described } }));
  const keys = (await done(client.GET(`${league}/league`, { params }))).divisions?.map(x => x.league ?? '') ?? [];
  const days = [{ weekday: 7, kick_offs: ['10:30'] }];
  const calendar = { start: '2090-09-03', end: '2091-04-29', days };
  await done(client.PUT(`${season}/calendar`, { params, body: { calendar } }));
  await done(client.GET(`${season}/calendar`, { params }));
  const teamsOf = (letter: string) => [1, 2, 3].map(n => ({ team: letter + n, name: `Team ${letter}${n}` }));
  const divisions = keys.map((key, i) => ({ league: key, teams: teamsOf('ab'[i] ?? '') }));
  const draft = await done(client.POST(`${season}/draft`, { params, body: { divisions } }));
  const hamlet = { league: 'hamlet', league_name: 'Hamlet', teams: teamsOf('c'), start: calendar.start, end: calendar.end };
  const division = '/v1/leagues/{league}/seasons/{season}';
  const within = (key = '') => ({ path: { league: key, season: params.path.season } });
  for (const body of [...(draft.lists ?? []), hamlet]) {
    const { id } = await done(client.POST(`${division}/fixtures`, { params: within(body.league), body }));
    await endOf(client, id);
  }
  await done(client.GET(`${season}/calendar/proposal`, { params }));

  const named = { path: { ...params.path, club: 'lions', ground_id: 'park', joined: 'hamlet' } };
  await done(client.POST(`${league}/clubs`, { params, body: { name: 'Lions', teams: ['a1'] } }));
  await done(client.PATCH(`${league}/clubs/{club}`, { params: named, body: { add_teams: ['b1'] } }));
  const { clubs } = await done(client.GET(`${league}/clubs`, { params }));
  await done(client.DELETE(`${league}/clubs/{club}`, { params: named }));
  await done(client.POST(`${league}/grounds`, { params, body: { name: 'Park', teams: ['a1'] } }));
  const ground = { address: '1 Mill Lane' };
  await done(client.PATCH(`${league}/grounds/{ground_id}`, { params: named, body: { ground } }));
  const { grounds } = await done(client.GET(`${league}/grounds`, { params }));
  await done(client.DELETE(`${league}/grounds/{ground_id}`, { params: named }));
  const referee = { path: { ...params.path, account: `${params.path.pyramid}/ref`, date: calendar.start } };
  const unavailable = [{ start: calendar.start }];
  await done(client.PUT(`${league}/referees/{account}/availability`, { params: referee, body: { unavailable } }));
  await done(client.GET(`${league}/referees/{account}/availability`, { params: referee }));
  await done(client.GET(`${league}/availability`, { params }));
  const twins = { person: 'ash.1', other: 'birch.1' };
  await done(client.POST(`${league}/identities/merges`, { params, body: twins }));
  await done(client.POST(`${league}/identities/splits`, { params, body: { ids: [twins.other] } }));
  await done(client.POST(`${league}/identities/distinctions`, { params, body: twins }));
  await done(client.GET(`${league}/identities`, { params }));
  await done(client.GET(`${season}/matchdays/{date}`, { params: referee }));
  await done(client.POST(`${league}/joined-leagues`, { params, body: { joining: 'hamlet' } }));
  const joined = await done(client.GET(season, { params }));
  await done(client.GET('/v1/leagues/{league}/carried-teams', { params: within('hamlet') }));
  await done(client.DELETE(`${league}/joined-leagues/{joined}`, { params: named }));

  const first = within(keys[0]);
  const matches = [{ number: 1, postpone: true }];
  await done(client.POST(`${division}/fixtures/changes`, { params: first, body: { matches } }));
  const found = await done(client.POST(`${season}/rearrangement`, { params, body: {} }));
  const { change = 0 } = await done(client.POST(`${season}/changes`, { params, body: found.change ?? {} }));
  const changed = { path: { ...params.path, change } };
  await done(client.POST(`${season}/changes/{change}/undo`, { params: changed }));
  const deduction = { team: 'a1', points: -3, reason: 'Ineligible player' };
  await done(client.POST(`${division}/adjustments`, { params: first, body: deduction }));
  const { entries } = await done(client.GET(`${season}/history`, { params }));
  const undo = JSON.parse(entries?.[0]?.undo?.body ?? '');
  await done(client.POST(`${division}/restorations`, { params: first, body: undo }));

  const decisions = '/v1/pyramids/{pyramid}/team-decisions';
  const leaving = await done(client.POST(`${decisions}/preview`, { params, body: { kind: 'FOLDS', team: 'a2' } }));
  const { decision = 0 } = await done(client.POST(decisions, { params, body: { plan: leaving.plan } }));
  const decided = { path: { pyramid: params.path.pyramid, decision } };
  await done(client.POST(`${decisions}/{decision}/undo`, { params: decided, body: {} }));

  await done(client.POST(`${season}/team-moves`, { params, body: { team: 'b3', to_league: keys[0] } }));
  for (const key of keys)
    await done(client.POST(`${division}/end`, { params: within(key), body: { how: 'WITHOUT_RESULT' } }));
  const plan = await done(client.POST(`${season}/rollover/preview`, { params, body: {} }));
  const body = { fingerprint: plan.fingerprint };
  await done(client.POST(`${season}/rollover`, { params, body }));
  await done(client.POST(`${season}/rollover/undo`, { params, body: {} }));
  const choices = await done(client.GET(`${season}/rollover/choices`, { params }));
  const next = await done(client.POST(`${season}/rollover`, { params, body: choices }));
  await done(client.GET('/v1/accounts/{account}/rights', { params: { path: { account: 'boss' } } }));
  const boss = { path: { account: 'boss' } };
  await done(client.PUT('/v1/accounts/{account}/phone', { params: boss, body: { phone: '07700 900123' } }));
  await done(client.GET('/v1/accounts/{account}/phone', { params: boss }));
  const own = { path: { pyramid: params.path.pyramid, account: 'boss' } };
  await done(client.GET('/v1/pyramids/{pyramid}/accounts/{account}/matches', { params: own }));
  return {
    teamsOfClub: clubs?.[0]?.teams,
    address: grounds?.[0]?.address,
    divisionsWhenJoined: joined.divisions?.length,
    sizes: plan.divisions?.map(x => x.teams?.length),
    next: next.season
  };
}

/** A cup of four teams, from its creation to its winner. */
async function runCup(client: League) {
  const season = '/v1/leagues/{league}/seasons/{season}';
  const params = { path: { league: 'shire.101', season: '2090-91', stage: 1 } };
  const teams = ['Oak', 'Yew', 'Ivy', 'Fig'].map(name => ({ team: name.toLowerCase(), name }));
  const body = { league_name: 'Shire Cup', teams, start: '2090-09-03' };
  await done(client.POST(`${season}/cup`, { params, body }));
  await done(client.PATCH(`${season}/cup`, { params, body: { format: { draw: 'DRAWN_BRACKET' } } }));
  await done(client.PATCH(`${season}/cup/rounds/{stage}`, { params, body: { round: { name: 'Last four' } } }));
  await done(client.POST(`${season}/cup/draws`, { params, body: {} }));
  await done(client.DELETE(`${season}/cup/draws/{stage}`, { params }));
  const semiFinals = [{ home: 'oak', away: 'yew' }, { home: 'ivy', away: 'fig' }];
  await done(client.POST(`${season}/cup/draws`, { params, body: { ties: semiFinals } }));
  const forecast = await eventually(
    async () => (await client.GET(`${season}/cup/forecast`, { params })).data,
    "the cup's forecast"
  );
  for (const match of [...semiFinals, { home: 'oak', away: 'ivy' }])
    await done(client.POST(`${season}/results`, { params, body: { ...match, score: { home: 1, away: 0 } } }));
  const { stages, winner } = await done(client.GET(`${season}/cup`, { params }));
  return { rounds: stages?.map(x => x.name), forecast: forecast.teams?.length, winner };
}

/** A club that is there twice, under other names. */
async function nameClubs(client: League) {
  const season = '/v1/leagues/{league}/seasons/{season}';
  const params = { path: { league: 'village.1', season: '2023-24' } };
  const body = {
    league_name: 'Village League',
    teams: ['Oak', 'Yew', 'Yew FC'].map(name => ({
      team: name.toLowerCase().replace(' ', '-'),
      name
    })),
    fixtures: [
      { number: 1, home: 'oak', away: 'yew', date: '2023-09-02' },
      { number: 2, home: 'yew-fc', away: 'oak', date: '2023-09-09' }
    ]
  };
  const wishes = { wishes: 'from: 2023-09-02', teams: ['Oak', 'Yew, Elder'], seconds: 1 };
  const draft = await done(client.POST(`${season}/fixtures/draft`, { params, body: wishes }));
  await endOf(client, (await done(client.POST(`${season}/fixtures`, { params, body }))).id);
  const twice = { team: 'yew', duplicate: 'yew-fc' };
  const merged = await done(client.POST(`${season}/merges`, { params, body: twice }));
  const names = { add: ['The Ashes'] };
  await done(client.POST('/v1/leagues/{league}/teams/{team}/aliases', { params: { path: team }, body: names }));
  const { teams } = await done(
    client.GET('/v1/leagues/{league}/aliases', { params: { path: { league: cup.league } } })
  );
  const record = { import: 'by-hand', file: 'village.csv' };
  await done(client.POST(`${season}/imports`, { params, body: record }));
  const { imports } = await done(client.GET(`${season}/imports`, { params }));
  const choices = '/v1/leagues/{league}/interpretation';
  const ofLeague = { path: { league: cup.league } };
  const statements = [{ parameter: 'dates', value: 'day' }];
  await done(client.PUT(choices, { params: ofLeague, body: { statements } }));
  const saved = await done(client.GET(choices, { params: ofLeague }));
  const moving = { path: { league: 'moving' } };
  await done(client.POST('/v1/leagues/{league}/teams', { params: moving, body: { name: 'Ash' } }));
  const file = await done(client.GET('/v1/leagues/{league}/data', { params: moving, parseAs: 'blob' }));
  const replacing = { query: { replace: 'true' } };
  await done(client.POST('/v1/league-data', { params: replacing, body: '', bodySerializer: () => file }));
  const deletion = '/v1/pyramids/{pyramid}/deletion';
  const ofPyramid = { path: { pyramid: 'unwanted' } };
  await done(client.POST(deletion, { params: ofPyramid, body: { confirm: 'unwanted' } }));
  await done(client.GET(deletion, { params: ofPyramid }));
  await done(client.DELETE(deletion, { params: ofPyramid }));
  await done(client.PUT('/v1/pyramids/{pyramid}/quotas', { params: ofPyramid, body: { quotas: { teams: 40 } } }));
  const suspension = '/v1/pyramids/{pyramid}/suspension';
  await done(client.PUT(suspension, { params: ofPyramid, body: { reason: 'Unpaid invoice' } }));
  await done(client.DELETE(suspension, { params: ofPyramid }));
  await done(client.GET('/v1/pyramids/{pyramid}/usage', { params: ofPyramid }));
  await done(client.GET('/v1/usage'));
  await done(client.GET('/v1/sign-ups'));
  const retention = '/v1/pyramids/{pyramid}/retention';
  await done(client.PUT(retention, { params: ofPyramid, body: { months: 0 } }));
  await done(client.GET(retention, { params: ofPyramid }));
  await refused(client.POST('/v1/pyramids/{pyramid}/retention/extensions', { params: ofPyramid, body: { person: 'nobody', months: 12 } }));
  return {
    remembered: saved.statements?.map(x => x.value),
    drafted: draft.list?.fixtures?.length,
    merged: merged.changed,
    aliases: teams?.find(x => x.team === 'ash')?.aliases,
    imports: imports?.map(x => x.file)
  };
}

/** How the season will end, and how it would if the next match ended so. */
async function lookAhead(client: League) {
  const season = '/v1/leagues/{league}/seasons/{season}';
  const path = { path: cup };
  const now = await done(client.GET(`${season}/forecast`, { params: path }));
  const query = { runs: 100, days: 30, if: [] };
  await done(client.GET(`${season}/forecast`, { params: { ...path, query } }));
  const { matches } = await done(client.GET(`${season}/forecast/quality`, { params: path }));
  return { tooFew: now.too_few_results, teams: now.teams?.length, judged: matches };
}

async function readForms(client: League) {
  const params = { path: cup };
  const parseAs = 'text';
  const season = '/v1/leagues/{league}/seasons/{season}';
  const table = await done(client.GET(`${season}/table.csv`, { params, parseAs }));
  const fixtures = await done(client.GET(`${season}/fixtures.csv`, { params, parseAs }));
  const results = await done(client.GET(`${season}/results.csv`, { params, parseAs }));
  const ofTeam = { path: { ...cup, team: 'ash' } };
  const calendar = await done(
    client.GET(`${season}/teams/{team}/fixtures.ics`, { params: ofTeam, parseAs })
  );
  const sheets = [];
  for (const form of ['table.xlsx', 'fixtures.xlsx'] as const) {
    const { data } = await client.GET(`${season}/${form}`, { params, parseAs: 'arrayBuffer' });
    sheets.push(new TextDecoder().decode(data as unknown as ArrayBuffer).slice(0, 2));
  }
  const lines = [table, fixtures, results].map(x => x.trim().split('\n').length - 1);
  // What is kept is not sent again.
  const { response } = await client.GET(`${season}/table.csv`, { params, parseAs: 'text' });
  const header = { 'If-None-Match': response.headers.get('etag') ?? '' };
  const kept = await client.GET(`${season}/table.csv`, { params: { path: cup, header } });
  const matches = calendar.split('BEGIN:VEVENT').length - 1;
  return { lines, sheets, matches, kept: kept.response.status };
}

/** A calendar that knows a URL and shows no token. */
async function subscribe(client: League, baseUrl: string) {
  const { league } = cup;
  const ofTeam = { path: { league, team: 'ash' } };
  const made = await done(client.POST('/v1/links', { body: { name: 'Parents', league } }));
  const key = made.key;
  const season = '/v1/leagues/{league}/seasons/{season}/fixtures.ics';
  const all = { path: cup, query: { key } };
  const calendar = await done(client.GET(season, { params: all, parseAs: 'text' }));
  const team = '/v1/leagues/{league}/teams/{team}/fixtures.ics';
  await done(client.GET(team, { params: ofTeam, parseAs: 'text' }));
  const url = `${baseUrl}/v1/leagues/${league}/teams/ash/fixtures.ics?key=${key}`;
  const before = (await fetch(url)).status;
  const { links = [] } = await done(client.GET('/v1/links', { params: { query: { league } } }));
  await done(client.DELETE('/v1/links/{link}', { params: { path: { link: made.link ?? '' } } }));
  const after = (await fetch(url)).status;
  const parents = await done(client.POST('/v1/links', { body: { name: 'Ash', league, team: 'ash' } }));
  const params = { query: { key: parents.key } };
  await done(client.GET('/v1/team-link', { params }));
  await done(client.GET('/v1/team-link/fixtures.ics', { params, parseAs: 'text' }));
  await done(client.GET('/v1/links', { params: { query: { league } } }));
  await done(client.DELETE('/v1/links/{link}', { params: { path: { link: parents.link ?? '' } } }));
  const matches = calendar.split('BEGIN:VEVENT').length - 1;
  return { matches, links: links.map(x => x.name), before, after };
}

async function bringSeasons(client: League) {
  const tier = (number: number, names: string[]) => ({
    league: `wales.${number}`,
    name: `Wales ${number}`,
    teams: names.map(x => ({ team: x, name: x.toUpperCase() })),
    promoted: number - 1
  });
  const made = {
    pyramid: 'wales',
    name: 'Wales',
    tiers: [tier(1, ['a', 'b', 'c', 'd']), tier(2, ['e', 'f', 'g', 'h'])],
    rule_set: 'england',
    first_year: 2022,
    start: '08-06',
    end: '05-28'
  };
  await done(client.POST('/v1/pyramids', { body: made }));
  const pyramid = await done(
    client.GET('/v1/pyramids/{pyramid}', { params: { path: { pyramid: 'wales' } } })
  );
  const imported = await done(
    client.POST('/v1/imports', {
      params: { query: { file: '2022-23/en.9.json' } },
      body: {
        name: 'Small League 2022/23',
        matches: [
          { date: '2022-08-06', team1: 'Oak', team2: 'Yew', score: { ft: [1, 0] } },
          { date: '2022-08-13', team1: 'Yew', team2: 'Oak', score: { ft: [2, 2] } }
        ]
      }
    })
  );
  const { leagues } = await eventually(async () => {
    const found = await done(client.GET('/v1/leagues'));
    return found.leagues.length === 4 ? found : undefined;
  }, 'the leagues');
  return {
    tiers: pyramid.tiers?.length,
    results: imported.results_now,
    leagues: leagues.map(x => x.league)
  };
}

/** Changes a team, and reads of it from the stream of events. */
async function followEvents(client: League) {
  const end = new AbortController();
  const { data } = await client.GET('/v1/events', {
    params: { query: { message: 'team.update', team: 'elm' } },
    parseAs: 'stream',
    signal: end.signal
  });
  if (!data) throw new Error('there is no stream');
  const reader = data.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  const read = async (until: RegExp) => {
    while (!until.test(text)) {
      const { value, done } = await reader.read();
      if (done) throw new Error(`the stream ended with ${text}`);
      text += value;
    }
  };
  await read(/^id: /m);
  const params = { path: { ...team, team: 'elm' } };
  const body = { stadium: 'The Lane' };
  await done(client.PATCH('/v1/leagues/{league}/teams/{team}', { params, body }));
  await read(/^event: team.update\ndata: .*\n/m);
  end.abort();
  return JSON.parse(/^data: (.*)$/m.exec(text)?.[1] ?? '') as { message: string };
}

async function seeCluster(client: League) {
  const { nodes } = await done(client.GET('/v1/cluster/nodes'));
  const { partitions } = await done(client.GET('/v1/cluster/partitions'));
  const page = { params: { query: { pattern: 'team/*', limit: 2 } } };
  const { actors, next } = await done(client.GET('/v1/cluster/actors', page));
  const supervisors = await done(client.GET('/v1/cluster/supervisors'));
  const letters = await done(client.GET('/v1/cluster/dead-letters'));
  const { effects } = await done(client.GET('/v1/cluster/effects'));
  const body = { effect: effects?.[0].effect };
  await done(client.POST('/v1/cluster/effects/pause', { body }));
  await done(client.POST('/v1/cluster/effects/retry', { body }));
  await done(client.POST('/v1/cluster/effects/resume', { body }));
  await done(client.GET('/v1/cluster/schedules'));
  const entity = { params: { query: { address: actors[0].address } } };
  await done(client.GET('/v1/cluster/state', entity));
  await done(client.GET('/v1/cluster/history', entity));
  await done(client.GET('/v1/cluster/workflows'));
  await done(client.GET('/v1/cluster/views'));
  await done(client.GET('/v1/cluster/top', { params: { query: { group: 'kind' } } }));
  const flows = await done(
    client.GET('/v1/cluster/flows', { params: { query: { state: 'completed', limit: 3 } } })
  );
  return {
    nodes: nodes.length,
    partitions: partitions.length,
    actors: actors.length,
    more: next !== null,
    supervised: supervisors.nodes.length,
    letters: letters.dead_letters.length,
    flows: flows.flows.length,
    counted: flows.counts['New Team Added']?.completed
  };
}

/** Finds a player, gives them a copy of their data, and erases them. */
async function consumeEvents(client: League) {
  const query = { tenant: 'leavers' };
  const params = { path: { name: 'website' }, query };
  const body = { name: 'website', start: 'beginning' as const };
  await done(client.POST('/v1/subscriptions', { params: { query }, body }));
  await done(client.GET('/v1/subscriptions', { params: { query } }));
  const { events, position } = await done(client.GET('/v1/subscriptions/{name}/events', { params }));
  if (events.length === 0) throw new Error('the subscription has no events');
  await done(client.POST('/v1/subscriptions/{name}/acknowledgements', { params, body: { position } }));
  await done(client.POST('/v1/subscriptions/{name}/replay', { params, body: { position: 0 } }));
  await done(client.GET('/v1/subscriptions/{name}', { params }));
  await done(client.DELETE('/v1/subscriptions/{name}', { params }));
}

async function erasePlayer(client: League) {
  const league = { pyramid: 'leavers' };
  const ash = { path: { league: 'leavers', team: 'ash' } };
  const body = { team: 'ash', name: 'Ash', squad: [{ name: 'Una Rook', shirt_number: 1 }] };
  await done(client.POST('/v1/leagues/{league}/teams', { params: { path: { league: 'leavers' } }, body }));
  const people = '/v1/pyramids/{pyramid}/people';
  await done(client.GET('/v1/pyramids/{pyramid}/edition', { params: { path: league } }));
  await done(client.GET('/v1/pyramids/{pyramid}/duplicates', { params: { path: league } }));
  await done(client.GET('/v1/leagues/{league}/teams/{team}/duplicates', { params: ash }));
  await done(client.GET(people, { params: { path: league } }));
  const person = await eventually(async () => {
    const found = await done(client.POST(`${people}/search`, { params: { path: league }, body: { name: 'rook' } }));
    return found.people?.[0]?.id;
  }, 'the player');
  const params = { path: { ...league, person } };
  await done(client.GET(`${people}/{person}`, { params }));
  await done(client.GET(`${people}/{person}/export.json`, { params }));
  await done(client.GET(`${people}/{person}/export.html`, { params, parseAs: 'text' }));
  await done(client.POST(`${people}/{person}/erasure-preview`, { params, body: {} }));
  await done(client.POST(`${people}/{person}/erasure`, { params, body: { confirm: person } }));
  await done(client.GET(`${people}/{person}/erasure`, { params }));
}

async function pushEvents(client: League, url: string) {
  const query = { tenant: 'leavers' };
  const params = { path: { name: 'website' }, query };
  await done(client.POST('/v1/webhooks', { params: { query }, body: { name: 'website', url } }));
  await done(client.PATCH('/v1/webhooks/{name}', { params, body: { paused: true } }));
  await done(client.POST('/v1/webhooks/{name}/secret', { params }));
  const { error } = await done(client.POST('/v1/webhooks/{name}/test', { params }));
  if (error) throw new Error(`the test call failed: ${error}`);
  await done(client.POST('/v1/webhooks/{name}/replay', { params, body: { position: 0 } }));
  await done(client.GET('/v1/webhooks', { params: { query } }));
  await done(client.GET('/v1/webhooks/{name}', { params }));
  await done(client.DELETE('/v1/webhooks/{name}', { params }));
}

/** Returns what the team's club owes in the end, as each of the reports has it. */
async function keepAccounts(client: League) {
  const money = '/v1/pyramids/{pyramid}/money';
  const params = { path: { pyramid: 'en' } };
  await done(client.POST(`${money}/opening`, { params }));
  await done(client.PATCH(`${money}/settings`, { params, body: { settings: { currency: 'GBP' } } }));
  const fee = { teams: ['ash'], title: 'Entry fee', amount: pounds(12000) };
  await done(client.POST(`${money}/charges`, { params, body: fee }));
  const entry = (await done(client.POST(`${money}/charges`, { params, body: fee }))).entries?.[0].entry ?? 0;
  await done(client.POST(`${money}/entries/{entry}/reversal`, { params: { path: { ...params.path, entry } }, body: {} }));
  const levy = (await done(client.POST(`${money}/charges`, { params, body: fee }))).entries?.[0].entry ?? 0;
  const invoice = { path: { ...params.path, entry: levy } };
  await done(client.POST(`${money}/entries/{entry}/credit-notes`, { params: invoice, body: { team: 'ash', amount: pounds(100) } }));
  await done(client.POST(`${money}/reversals`, { params, body: { entries: [levy] } }));
  const { next_numbers } = await done(client.GET(`${money}/status`, { params }));
  await done(client.PUT(`${money}/numbers`, { params, body: { next_numbers } }));
  await done(client.POST(`${money}/closed-years`, { params, body: { date: '2020-06-30' } }));
  const file = btoa('Date,Description,Amount\n2022-08-14,INV-0001,20.00\n');
  const { lines = [] } = await done(client.POST(`${money}/bank-statement`, { params, body: { file } }));
  const payments = lines.map(({ team, amount, bank_line }) => ({ team, amount, bank_line }));
  await done(client.POST(`${money}/payments`, { params, body: { payments } }));
  await done(client.POST(`${money}/reminders`, { params, body: {} }));
  await done(client.POST(`${money}/fine-decisions`, { params, body: {} }));
  await done(client.GET('/v1/leagues/{league}/seasons/{season}/tariff', { params: { path: cup } }));
  await done(client.GET(`${money}/accounts.xlsx`, { params, parseAs: 'blob' }));
  return [
    (await done(client.GET(money, { params }))).clubs?.[0].balance,
    (await done(client.GET(`${money}/summary`, { params }))).total?.closing,
    (await done(client.GET('/v1/leagues/{league}/teams/{team}/statement', { params: { path: team } }))).club?.balance
  ];
}

/** All of it; `answers` gets every response. */
export async function useLeague(
  baseUrl: string,
  operator: { account: string; password: string; code: string },
  answers: Answer[],
  webhookUrl: string
) {
  const clientOf = (token: { now: string }) => {
    const client = createClient<paths>({ baseUrl });
    client.use({
      onRequest({ request }) {
        if (token.now) request.headers.set('Authorization', `Bearer ${token.now}`);
        return request;
      },
      onResponse({ request, response, schemaPath }) {
        const isEndless = response.headers.get('content-type') === 'text/event-stream';
        const { status, headers } = response;
        const kept = isEndless ? new Response('', { status, headers }) : response.clone();
        answers.push({ operation: `${request.method} ${schemaPath}`, response: kept });
      }
    });
    return client;
  };
  const tokens = { operator: { now: '' }, viewer: { now: '' } };
  const client = clientOf(tokens.operator);
  const viewer = clientOf(tokens.viewer);
  const nobody = await refused(client.GET('/v1/leagues'));
  const first = await beFirst(client, operator.account, operator.password, operator.code);
  tokens.operator.now = first.token;
  const wrong = client.GET('/v1/leagues/{league}/teams/{team}', { params: { path: team } });
  const told = {
    nobody,
    wasOpen: first.open,
    missing: await refused(wrong),
    account: await haveAccount(client, viewer, token => (tokens.viewer.now = token)),
    teams: await makeTeams(client),
    site: await haveSite(client),
    squad: await keepSquad(client),
    sponsors: await haveSponsor(client),
    season: await playSeason(client),
    home: await haveHome(client),
    ahead: await lookAhead(client),
    forms: await readForms(client),
    subscribed: await subscribe(client, baseUrl),
    brought: await bringSeasons(client),
    event: await followEvents(client),
    cluster: await seeCluster(client)
  };
  await agreeOnTransfer(client);
  const owed = await keepAccounts(client);
  await decideSeason(client);
  const rethought = await rethinkSeason(client);
  const clubs = await nameClubs(client);
  await erasePlayer(client);
  await consumeEvents(client);
  await pushEvents(client, webhookUrl);
  return { ...told, owed, rethought, clubs, town: await runDivisions(client), cup: await runCup(client) };
}
