// A league in mid-season whose keys all contain "zq", which none of its names does.
import { sunday, year } from './town_league.mjs';
import { eventually } from '../cluster/real_cluster.mjs';

export { year };
export const league = 'zqleague';
export const [premier, second, cup] = [1, 2, 101].map(x => `${league}.${x}`);

const names = [
  ...['Ash Rovers', 'Bay Town', 'Cove United', 'Dale Athletic'],
  ...['Elm Wanderers', 'Fir Albion', 'Glen City', 'Holt Rangers']
];
export const teams = names.map((name, i) => ({ team: `zqteam${i}`, name }));
export const [ash, bay, cove, dale, elm, fir] = teams.map(x => x.team);
export const guest = { team: 'zqguest', name: 'Ivy Visitors' };

export const seasonPath = competition => `/v1/leagues/${competition}/seasons/${year}`;
export const pagePath = (competition, rest) => `/league/${competition}/${year}/${rest}`;

/** Every team plays on each of the first six Sundays. The first team is at home in weeks 0, 1 and 5. */
function fixturesOf([a, b, c, d]) {
  const half = [[a, b], [c, d], [a, c], [d, b], [d, a], [b, c]];
  return [...half, ...half.map(x => [x[1], x[0]])].map(([home, away], i) => ({
    number: i + 1,
    round: `Round ${(i >> 1) + 1}`,
    date: sunday(i >> 1),
    time: '10:30',
    home: home.team,
    away: away.team
  }));
}

async function createTeams(send) {
  const divisions = [
    [premier, 'Premier Division', teams.slice(0, 4)],
    [second, 'Division One', teams.slice(4)]
  ];
  await send('PATCH', `/v1/pyramids/${league}`, {
    // Two hours ahead of UTC all year.
    settings: { name: 'Millbrook Sunday League', time_zone: 'Africa/Johannesburg' },
    divisions: divisions.map(([, name], i) => ({ name, tier: i + 1 }))
  });
  await send('PATCH', `/v1/pyramids/${league}`, {
    divisions: divisions.map(([key, name], i) => ({
      ...{ league: key, name, tier: i + 1 },
      promotion: i > 0 ? { league: premier, up: 1, down: 1 } : undefined
    }))
  });
  for (const [key, league_name, own] of divisions) {
    for (const { team, name } of own) {
      const [town] = name.split(' ');
      const squad = ['Ada', 'Ben'].map((x, i) => ({ name: `${x} ${town}`, shirt_number: i + 9, position: 'FW' }));
      const capital = { minor_units: 100000, currency: 'GBP' };
      await send('POST', `/v1/leagues/${key}/teams`, { team, name, squad, balance: capital, stadium: `${town} Lane` });
    }
    await send('POST', `${seasonPath(key)}/fixtures`, { league_name, teams: own, fixtures: fixturesOf(own) });
  }
  await send('POST', `/v1/pyramids/${league}/grounds`, {
    ground_id: 'zqground',
    name: 'Northgate Park',
    address: '12 Mill Road & Canal Side, Millbrook MB1 2AB',
    teams: [ash]
  });
  await send('POST', `/v1/pyramids/${league}/clubs`, { club: 'zqclub', name: 'Ash FC', teams: [ash, fir] });
}

/** The first round is played. Ash's next matches are at home to Cove, and then a cup tie at Elm. */
export async function createKeyedLeague(server) {
  const send = (...request) => server.must('op', ...request);
  await createTeams(send);
  const goals = [{ team: ash, player: 'Ada Ash', minute: 11 }];
  await send('POST', `${seasonPath(premier)}/results`, { number: 1, score: { home: 1, away: 0 }, goals });
  await send('POST', `${seasonPath(premier)}/results`, { number: 2, score: { home: 2, away: 2 } });
  const wednesday = new Date(Date.parse(sunday(1)) + 3 * 86400000).toISOString().slice(0, 10);
  await send('POST', `${seasonPath(cup)}/cup`, {
    league_name: 'Millbrook Cup',
    teams: [teams[0], teams[1], teams[4], guest],
    format: { rounds: [wednesday, sunday(9)].map(x => ({ dates: [x], time: '19:00' })) }
  });
  const ties = [
    { home: elm, away: ash },
    { home: guest.team, away: bay }
  ];
  await send('POST', `${seasonPath(cup)}/cup/draws`, { ties });
}

/** Adds a transfer between divisions, a suspension, a request, and a club's and a referee's account. */
export async function addBusiness(server) {
  const send = (...request) => server.must('op', ...request);
  const division = `/v1/leagues/${premier}`;
  await send('PUT', `${division}/rules`, { rules: { windows: [{ name: 'Always', from: '01-01', to: '12-31' }] } });
  const fee = { minor_units: 5000, currency: 'GBP' };
  const move = { from_team: elm, player: { name: 'Ben Elm', shirt_number: 4 }, fee };
  const { transfer } = await send('POST', `${division}/teams/${ash}/transfers/in`, move);
  await eventually(
    async () => (await send('GET', `${division}/transfers/${transfer}`)).state === 'COMPLETED',
    'the transfer is complete'
  );
  const season = seasonPath(premier);
  await send('PATCH', `${season}/desk`, { rules: { line_ups: true, cards: true, referees: true } });
  await send('POST', `${season}/suspensions`, { team: ash, name: 'Ben Ash', matches: 1 });
  await send('POST', `${season}/requests`, { team: cove, number: 3, date: sunday(8) });
  const [official, referee] = ['pat', 'rex'].map(x => `${league}/${x}`);
  const accounts = [
    { account: official, name: 'Pat Morgan', role: 'TEAM_OWNER', teams: [ash, fir] },
    { account: referee, name: 'Rex Whistle', role: 'VIEWER' }
  ];
  for (const x of accounts) await server.activate(x.account, await send('POST', '/v1/accounts', x));
  await send('PUT', `${season}/fixtures/3/referee`, { account: referee, name: 'Rex Whistle' });
  return { official, referee, transfer };
}

/** Opens a page as a visitor, or signed in as `account`. */
export async function openAs(browser, server, account, options) {
  const page = await browser.open(options);
  if (account)
    await page.addInitScript(
      holder => sessionStorage.setItem('touchline.token', holder),
      JSON.stringify({ account, token: server.tokens[account] })
    );
  return page;
}
