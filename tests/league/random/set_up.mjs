// The league with which a run starts: three divisions, two clubs with reserves, and a ground with two pitches.
import { firstTariff } from './actions/fines.mjs';
import { joinedDivision } from './actions/joining.mjs';
import { addTeam } from './actions/teams.mjs';
import { identityOf } from './choices.mjs';
import { secretary } from './client.mjs';
import { leaguePath } from './league.mjs';
import { timeZone } from './model/dates.mjs';

const teamNames = [
  ['Ash', 'Birch', 'Cedar', 'Damson'],
  ['Elm', 'Fir', 'Gorse', 'Hazel', 'Birch Reserves'],
  ['Ivy', 'Juniper', 'Larch', 'Ash Reserves']
];

/** Creates the administrator of an empty server, and signs in. */
export async function createSecretary({ server, client }) {
  const words = ['account', 'create', secretary, '--role', 'league-administrator', '--name', 'Secretary'];
  const { output, problems } = await server.run(...words);
  if (problems.length > 0) throw new Error(problems[0]);
  client.tokens.clear();
  await client.activate(secretary, output.trim().split(/\s/).at(-1));
}

export function saveCalendar({ client, year, season }, path = leaguePath) {
  const calendar = { start: `${year}-09-01`, end: `${year + 1}-05-15`, days: [{ weekday: 6, kick_offs: ['14:00'] }] };
  return client.must('PUT', `${path}/seasons/${season}/calendar`, { calendar });
}

function divisionsOf({ divisions: keys, random }, layout) {
  const [top, second, third] = keys.map((league, i) => ({ league, name: `Division ${i + 1}`, tier: i + 1 }));
  if (layout === 'small') return [top, { ...second, promotion: { league: top.league, up: 1, down: 1 } }];
  if (layout === 'parallel') {
    const promotion = { league: top.league, up: random.below(2), shared_play_off: 1 + random.below(2) };
    const relegated_total = 1 + 2 * promotion.up;
    return [{ ...top, relegated_total }, ...[second, third].map(x => ({ ...x, tier: 2, promotion }))];
  }
  const play_offs = random.pick([0, 0, 2]);
  second.promotion = { league: top.league, up: 1, play_offs, down: play_offs ? 2 : 1 };
  third.promotion = { league: second.league, up: 1, down: 1 };
  return [top, second, third];
}

/** Creates a league with its teams, clubs, ground and fixtures. */
async function createLeague(league, key, settings, divisions) {
  const { client, random, season } = league;
  const path = `/v1/pyramids/${key}`;
  await client.must('PATCH', path, { revision: 0, settings: { time_zone: timeZone, ...settings }, divisions });
  const teams = [];
  for (const { league: division } of divisions)
    for (const name of teamNames[league.divisions.indexOf(division)]) teams.push(await addTeam(league, division, name));
  const own = wanted => wanted.filter(x => teams.includes(x));
  for (const [name, club] of Object.entries({
    Ash: own(['ash', 'ash-reserves']),
    Birch: own(['birch', 'birch-reserves'])
  }))
    if (club.length > 0) await client.must('POST', `${path}/clubs`, { name, teams: club });
  const ground = { name: 'The Rec', pitches: ['1', '2'], teams: own(['ash', 'ash-reserves', 'elm']) };
  await client.must('POST', `${path}/grounds`, ground);
  const rules = { disclosure: { audience: 'EVERYBODY' }, windows: [{ name: 'Open', from: '01-01', to: '12-31' }] };
  await client.must('PATCH', `/v1/leagues/${divisions[0].league}/rules`, rules);
  await saveCalendar(league, path);
  await league.settle();
  const { lists } = await client.must('POST', `${path}/seasons/${season}/draft`, { seed: String(random.below(99)) });
  for (const list of lists) {
    await client.must('POST', league.path(list.league, '/fixtures'), list);
    const desk = { cards: true, yellow_cards: 2, red_card_matches: 3, referees: true, line_ups: true, ...firstTariff };
    await client.must('PATCH', league.path(list.league, '/desk'), {
      rules: { ...desk, propose_fines: random.chance(0.2) }
    });
  }
}

/** A long suspension shows every match that counts towards it. */
async function suspendPlayers(league) {
  const { client, divisions, now, path, year } = league;
  for (const key of divisions)
    for (const team of now.lists[key].slice(0, 2)) {
      const suspension = {
        ...identityOf(league.players(team).at(-1)),
        matches: 30,
        date: `${year}-09-01`,
        reason: 'Assault'
      };
      await client.must('POST', path(key, '/suspensions'), suspension);
    }
}

/**
 * @param {'ladder' | 'joined' | 'parallel' | 'small'} layout The lowest division is the third tier, or starts as a
 *   separate league, or shares the second tier and a play-off with the other one, or is left out.
 */
export async function setUp(league, layout) {
  await createSecretary(league);
  league.divisions = ['vale.1', 'vale.2', layout === 'joined' ? joinedDivision : 'vale.3'];
  if (layout === 'small') league.divisions.pop();
  const divisions = divisionsOf(league, layout);
  const settings = { name: 'Vale League', separate_club_teams: league.random.chance(0.5) };
  await createLeague(league, 'vale', settings, layout === 'joined' ? divisions.slice(0, 2) : divisions);
  if (layout === 'joined')
    await createLeague(league, 'dale', { name: 'Dale League' }, [{ league: joinedDivision, name: 'Dale', tier: 1 }]);
  await league.read();
  await suspendPlayers(league);
  await league.read();
}
