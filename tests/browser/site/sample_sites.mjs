// Three real servers on which to look at pages: with a full league, an empty one, and none.
import { calendar, startServer, teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';
import { accounts, Demo } from '../../support/demo/demo.mjs';

/**
 * @typedef {object} Site
 * @property {string} base
 * @property {Record<string, {account: string, token: string}>} people By role.
 * @property {{pyramid: string, division: string, cup: string, season: string, team: string,
 *   player: string, match: number, cupMatch: number}} [league]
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

/** Each gets a function with which to register its clean-up. */
export const sampleSites = { full, empty, bare };
