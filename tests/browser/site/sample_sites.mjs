// Real servers on which to look at pages: with a full league, an empty one, only a tournament, and none.
import { calendar, startServer, teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';
import { accounts, Demo } from '../../support/demo/demo.mjs';

/**
 * @typedef {object} Site
 * @property {string} base
 * @property {Record<string, {account: string, token: string}>} people By role.
 * @property {{pyramid: string, division?: string, cup: string, season: string, team: string,
 *   player: string, match?: number, cupMatch: number}} [league]
 */

/** @returns {Promise<Site>} The demo league, in the middle of its season. */
async function full(atEnd) {
  const demo = new Demo();
  atEnd(() => demo.stop());
  await demo.startServer();
  const api = (...request) => demo.api(accounts.secretary, ...request);
  const { leagues } = await api('GET', '/v1/leagues');
  const [{ league: division, pyramid, seasons }] = leagues;
  const season = seasons.at(-1);
  await api('PATCH', `/v1/leagues/${division}/site`, { shown_elsewhere: true });
  const text = 'Pitches at Mill Lane are closed until further notice. Ask the league for another ground.';
  await api('POST', `/v1/pyramids/${pyramid}/notices`, { title: 'Closed pitches', text, on_home_page: true });
  const { revision } = await api('GET', `/v1/pyramids/${pyramid}/legal`);
  const legal = { privacy_notice: 'We store the names of players.', legal_notice: 'Run by Pat Morgan.' };
  await api('PATCH', `/v1/pyramids/${pyramid}/legal`, { ...legal, revision });
  const [team] = (await api('GET', `/v1/accounts/${encodeURIComponent(accounts.club)}`)).teams;
  const { top_scorers: scorers } = await api('GET', `/v1/leagues/${division}/seasons/${season}/stats`);
  const person = async account => ({ account, token: await demo.tokenOf(account) });
  return {
    base: demo.base,
    people: {
      admin: await person(accounts.secretary),
      club: await person(accounts.club),
      referee: await person(accounts.referee)
    },
    league: {
      ...{ pyramid, division, season, cup: leagues.find(x => x.cup).league },
      ...{ team, player: scorers.find(x => x.team === team).player, match: 1, cupMatch: 1 }
    }
  };
}

/** @returns {Promise<Site>} A new league with fixtures and a cup, but no results, players or draw. */
async function empty(atEnd) {
  const { front, server } = await startServer('empty-site');
  atEnd(() => front.stop());
  const town = new TownLeague(server, 'town');
  const teams = 'ash bay cove dale';
  await town.describe();
  await town.send('POST', `${town.at(1)}/fixtures`, {
    league_name: 'Premier',
    teams: teamsOf(teams),
    start: calendar.start,
    end: calendar.end
  });
  await town.createCup(teams, [7, 8]);
  await town.send('PATCH', '/v1/leagues/town/site', { shown_elsewhere: true });
  const person = async (name, fields) => {
    const account = `town/${name}`;
    await server.activate(account, await town.send('POST', '/v1/accounts', { account, name, ...fields }));
    return { account, token: server.tokens[account] };
  };
  return {
    base: front.base,
    people: {
      admin: await person('secretary', { role: 'LEAGUE_ADMINISTRATOR' }),
      club: await person('club', { role: 'TEAM_OWNER', teams: ['ash'] }),
      referee: await person('referee', { role: 'VIEWER' })
    },
    league: {
      ...{ pyramid: 'town', division: 'town.1', cup: 'town.101', season: year },
      ...{ team: 'ash', player: 'Nobody', match: 1, cupMatch: 1 }
    }
  };
}

/** @returns {Promise<Site>} A new server, with only its operator. */
async function bare(atEnd) {
  const { front, server } = await startServer('bare-site');
  atEnd(() => front.stop());
  const operator = { account: 'op', token: server.tokens.op };
  return { base: front.base, people: { operator } };
}

/** @returns {Promise<Site>} A league that has no division, during its tournament. */
async function tournament(atEnd) {
  const { front, server } = await startServer('tournament-site');
  atEnd(() => front.stop());
  const town = new TownLeague(server, 'town');
  const day = { date: calendar.start, time: '10:00', match_minutes: 12, pitches: ['Pitch 1', 'Pitch 2', 'Pitch 3'] };
  await town.send('PATCH', '/v1/pyramids/town', { settings: { name: 'Summer Sixes' } });
  await town.send('POST', `${town.at(101)}/cup`, {
    league_name: 'Summer Sixes',
    teams: teamsOf('ash bay cove dale elm fir glen'),
    format: { draw: 'SEEDED_BRACKET', rounds: [{ groups: { count: 2, advance: 2, best_placed: 1 } }], tournament: day }
  });
  await town.send('POST', `${town.at(101)}/results`, { number: 1, score: { home: 2, away: 1 } });
  const account = 'town/organiser';
  const details = { account, name: 'Sam Organiser', role: 'LEAGUE_ADMINISTRATOR' };
  await server.activate(account, await town.send('POST', '/v1/accounts', details));
  return {
    base: front.base,
    people: { admin: { account, token: server.tokens[account] } },
    league: { pyramid: 'town', cup: 'town.101', season: year, team: 'ash', player: 'Nobody', cupMatch: 1 }
  };
}

/** Each gets a function with which to register its clean-up. */
export const sampleSites = { full, empty, bare, tournament };
