// The league "home", in which Ash's official, a sponsor and a referee have work to do, and the
// private league "away". Everything that they must not read contains SECRET.
import { becomes, ClubLeague, season } from '../../../support/league/club_league.mjs';
import { accountPath, password } from '../../../support/league/privacy_league.mjs';

export const [official, sponsor, referee, administrator] = ['home/ash', 'home/sue', 'home/rita', 'solo/admin'];

const money = minor_units => ({ minor_units, currency: 'GBP' });
const terms = { amount_per_season: money(7) };

async function addAccount(server, account, more) {
  await server.activate(
    account,
    await server.must('op', 'POST', '/v1/accounts', { account, name: 'Somebody', ...more })
  );
}

async function switchOn(league) {
  const windows = [{ name: 'Always', from: '01-01', to: '12-31' }];
  await league.op('PUT', `/v1/leagues/${league.first}/rules`, { rules: { windows } });
  await league.setRules(league.first, { line_ups: true, cards: true, referees: true, registration: true });
}

/** Gives a team a sponsor, a request and two offers, which all wait for its answer. */
async function addBusiness(league, team, opponents, number, reason) {
  const at = `/v1/leagues/${league.first}`;
  const key = `${team}-sponsor`;
  await league.op('POST', `${at}/sponsors`, { sponsor: key, name: key, team, amount_per_season: money(5) });
  await league.op('PUT', `${at}/sponsors/${key}/proposal`, { terms });
  const wish = { team: opponents, number, time: '11:00', reason };
  const { request } = await league.op('POST', league.path(league.first, '/requests'), wish);
  const offer = n =>
    league.op('POST', `${at}/teams/${opponents}/transfers/proposals`, { with: team, player: `${opponents}.${n}` });
  return { sponsor: key, request, proposals: [(await offer(1)).proposal, (await offer(2)).proposal] };
}

/** Returns the IDs of everything that a team has, by kind. */
async function addRival(league, team, opponents, match) {
  const { server, key } = league;
  const at = `/v1/leagues/${league.first}`;
  const business = await addBusiness(league, team, opponents, match, 'SECRET request');
  const name = 'SECRET Child';
  const { player } = await league.op('POST', `${at}/teams/${team}/players`, { player: { name } });
  await league.op('POST', `${at}/hidden-people`, { team, player, name });
  const ban = { team, player, name, number: match, matches: 9, reason: 'SECRET suspension' };
  await league.op('POST', league.path(league.first, '/suspensions'), ban);
  const { transfer } = await league.op('POST', `${at}/teams/${team}/transfers/in`, { player: { name: 'New' } });
  const account = await league.official(team);
  await league.op('PATCH', accountPath(account), { contact: 'SECRET contact' });
  await league.op('PUT', league.path(league.first, `/fixtures/${match}/referee`), { account, name: 'Rex' });
  const { link } = await server.must(account, 'POST', '/v1/links', { name: 'SECRET link' });
  const { id: token } = await server.must(undefined, 'POST', accountPath(account, '/tokens'), { password });
  await league.op('POST', `/v1/pyramids/${key}/grounds`, { ground_id: `${team}-park`, name: 'Park', teams: [team] });
  await league.op('POST', `/v1/pyramids/${key}/clubs`, { club: `${team}-fc`, name: 'FC', teams: [team] });
  return {
    ...{ team, player, account, link, token, transfer, match, person: account },
    ...{ sponsor: business.sponsor, request: business.request, proposal: business.proposals[0] },
    ...{ ground: `${team}-park`, club: `${team}-fc` }
  };
}

async function addOtherLeague(server) {
  const away = new ClubLeague(server, 'away');
  const divisions = [{ name: 'SECRET Division', tier: 1 }];
  await away.op('PATCH', '/v1/pyramids/away', { settings: { name: 'SECRET League' }, divisions });
  await away.addDivision(away.first, ['lark wren 09-01']);
  await switchOn(away);
  const ids = await addRival(away, 'lark', 'wren', 1);
  await away.op('PATCH', `/v1/leagues/${away.first}/teams/lark`, { name: 'SECRET Larks' });
  await away.op('PATCH', `/v1/leagues/${away.first}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
  // Numbers count within a league. Joined leagues name each other's teams as LEAGUE/TEAM.
  const numbers = { match: undefined, request: undefined };
  return { ...ids, ...numbers, team: 'away/lark', division: away.first, league: away.key };
}

/** The administrator has a league of their own, whose second division has finished, and one that may join it. */
async function addAdministeredLeagues(server) {
  const solo = await new ClubLeague(server, 'solo').create();
  await switchOn(solo);
  await solo.result(solo.second, 1, 1, 0);
  await solo.op('POST', '/v1/pyramids/solo/clubs', { club: 'ash-fc', name: 'Ash FC' });
  await solo.op('PATCH', '/v1/pyramids/duo', { settings: { name: 'Duo' }, divisions: [{ name: 'Duo', tier: 1 }] });
  for (const account of [administrator, 'duo/admin'])
    await addAccount(server, account, { role: 'LEAGUE_ADMINISTRATOR' });
}

/** A valid request for everything that a member of a league may change, in an order that works. */
function membersRequests(own, token, link) {
  const ann = { player: 'ash.1', name: 'Ann' };
  const ours = { team: 'ash', number: 1 };
  const report = {
    score: { home: 1, away: 0 },
    goals: [{ team: 'ash', player: 'Ann' }],
    cards: [{ team: 'ash', ...ann, kind: 'YELLOW' }]
  };
  const byOfficial = {
    'fixture.request': { body: { ...ours, time: '12:00' } },
    'fixture.consent': { path: { request: own.request }, body: { team: 'ash', agrees: true } },
    'ground.close': { body: { days: [{ from: '2024-12-24' }] } },
    'player.register': { body: { team: 'ash', players: [ann] } },
    'lineup.report': { body: { ...ours, players: [ann] } },
    'live.record': { body: { ...ours, entry: { id: 1, kind: 'GOAL', team: 'ash', player: ann } } },
    'live.remove': { body: { ...ours, entry: 1 } },
    'phone.share': { body: { phone: '07700 900123' } },
    'person.hide': { body: { team: 'ash', ...ann } },
    'renewal.answer': { body: { form: 1 } },
    'team.update': { body: { stadium: 'Ash Lane' } },
    'player.add': { body: { player: { name: 'Cleo', shirt_number: 9 } } },
    'player.update': { path: { shirt_number: 1 }, body: { player: { position: 'GK' } } },
    'player.delete': { path: { shirt_number: 9 } },
    'transfer.in': { body: { player: { name: 'Dina' } } },
    'transfer.propose': { body: { with: 'elm', player: 'ash.1' } },
    'transfer.out': { body: { player: 'ash.2' } },
    'transfer.accept': { path: { proposal: own.proposals[0] } },
    'transfer.decline': { path: { proposal: own.proposals[1] } },
    'sponsor.accept': { body: { team: 'ash', terms } },
    'result.report': { body: { ...ours, number: 3, ...report, score: { home: 0, away: 1 } } },
    'link.create': { body: { name: 'Parents' } },
    'link.revoke': { path: { link } },
    'subscriptions.create': { body: { name: 'second' } },
    'subscriptions.acknowledge': { body: { position: 0 } },
    'subscriptions.replay': { body: { position: 0 } },
    'subscriptions.delete': {}
  };
  const byReferee = {
    'referee.answer': { body: { account: referee, accepts: true } },
    'match.report': { body: { number: 1, account: referee, ...report } },
    'availability.set': { body: { unavailable: [{ start: '2024-12-24' }] } },
    'account.setmail': { body: { language: 'de' } },
    'token.revoke': { path: { token } }
  };
  const bySponsor = {
    'sponsor.update': { body: { name: 'Acme' } },
    'sponsor.propose': { body: { terms: { amount_per_season: money(8) } } },
    'account.delete': {}
  };
  const last = { 'account.setpassword': { body: { password, new_password: `${password}!` } } };
  const from = (who, requests) =>
    Object.entries(requests).map(([name, x]) => [name, { ...x, who, path: { ...ownPath(who), ...x.path } }]);
  return new Map([
    ...from(official, byOfficial),
    ...from(referee, byReferee),
    ...from(sponsor, bySponsor),
    ...from(referee, last)
  ]);
}

/** For the requests of an administrator that are not valid without further fields. */
export function administratorsRequest(name, tokens = {}, field) {
  const match = { league: 'solo.1', number: 1 };
  const teams = ['ash', 'birch'].map(team => ({ team, name: team }));
  const rollover = { body: { placements: [{ team: 'ash', from_league: 'solo.1', to_league: 'solo.2' }] } };
  const divisions = [1, 2].map(tier => ({ league: `solo.${tier}`, name: `Division ${tier}`, tier }));
  const request = {
    'person.show': { path: { person: 1 } },
    'table.adjust': { body: { points: 1 } },
    'season.close': { body: { how: 'WITHOUT_RESULT' } },
    'season.next': { path: { league: 'solo.2' } },
    'fixture.answer': { body: { granted: true } },
    'link.create': { body: { name: 'Parents' } },
    'club.update': { path: { club: 'ash-fc' } },
    'season.import': { body: { name: 'Own 2010/11', matches: [{ date: '2010-08-06', team1: 'Oak', team2: 'Yew' }] } },
    'pyramid.update': { body: { divisions } },
    'league.join': {
      body: { joining: 'duo', token: tokens['duo/admin'], divisions: [{ league: 'duo.1', name: 'Duo', tier: 3 }] }
    },
    'schedule.draft': {
      path: { season: '2025-26' },
      body: {
        calendar: {
          start: '2025-09-01',
          end: '2026-05-01',
          days: [{ weekday: 7 }],
          division_days: [{ league: 'solo.1', days: [{ weekday: 6 }] }]
        },
        divisions: [{ league: 'solo.1', name: 'One', teams }]
      }
    },
    'schedule.rearrange': {
      body: { matches: [match], ...(field?.path.startsWith('draw.') && { draw: { league: 'solo.1', seed: '1' } }) }
    },
    'rollover.confirm': rollover,
    'rollover.preview': rollover,
    'team.move': { body: { team: 'ash', from_league: 'solo.1', to_league: 'solo.2' } }
  }[name];
  return { ...request, who: administrator, path: { ...ownPath(administrator), ...request?.path } };
}

/** The parameters of addresses that are about an account's own things. */
export function ownPath(account) {
  const [pyramid] = account.split('/');
  return {
    ...{ pyramid, league: `${pyramid}.1`, season, account, team: 'ash', sponsor: 'ash-sponsor' },
    ...{ number: 1, name: 'first', date: '2024-09-01', person: 'ash.1' }
  };
}

export async function createTwoLeagues(server) {
  const home = await new ClubLeague(server, 'home').create();
  await switchOn(home);
  await home.official('ash');
  const renewal = { kind: 'RENEWAL', season, title: 'Next season', last_day: '2099-01-01' };
  await home.op('POST', '/v1/pyramids/home/entry-forms', { terms: renewal });
  await addAccount(server, sponsor, { role: 'SPONSOR', sponsors: ['ash-sponsor'] });
  await addAccount(server, referee, { role: 'VIEWER' });
  await home.op('PUT', home.path(home.first, '/fixtures/1/referee'), { account: referee, name: 'Rita' });
  const own = await addBusiness(home, 'ash', 'birch', 1, 'Harvest festival');
  const rival = await addRival(home, 'elm', 'cedar', 2);
  await server.must(rival.account, 'POST', '/v1/subscriptions', { name: 'theirs' });
  await server.must(official, 'POST', '/v1/subscriptions', { name: 'first' });
  const { link } = await server.must(official, 'POST', '/v1/links', { name: 'Parents' });
  const { id: token } = await server.must(undefined, 'POST', accountPath(referee, '/tokens'), { password });
  await becomes(async () => (await home.desk(home.first)).suspensions.length, 1);

  await addAdministeredLeagues(server);
  return {
    home,
    requests: membersRequests(own, token, link),
    foreign: { 'another club': { ...rival, subscription: 'theirs' }, 'another league': await addOtherLeague(server) }
  };
}
