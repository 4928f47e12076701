// Random matches, teams and dates for the actions.
import { cup } from './league.mjs';
import { isBetweenPlayingTeams, isLeagueMatch, isOpen, teamsOf } from './model/matches.mjs';
import { only } from './model/values.mjs';

export const keyOf = name => name.toLowerCase().replaceAll(' ', '-');

/** A date between September and April. */
export function anyDate({ year, random }) {
  return new Date(Date.UTC(year, 8, 1 + random.below(240))).toISOString().slice(0, 10);
}

export const anyScore = ({ random }) => ({ home: random.below(5), away: random.below(4) });

/** The numbers of the matches that a report, card, referee, fine, line-up or live score depends on. */
function markedMatches({ now, records, season }, key) {
  const { reports = [], sheets = [], appointments = [] } = now[key].desk;
  const own = [...(records.fines?.fines ?? []), ...(records.lineUps ?? [])].filter(
    x => x.key === key && x.season === season
  );
  const live = records.live.matches.filter(x => x.key === key).map(x => x.match);
  return new Set([...reports, ...sheets, ...appointments, ...own, ...live].map(x => x.number));
}

/**
 * A random match that `fits`, as {key, match}. Each competition that has one is as likely, and the cup counts twice.
 * Features meet in matches that something depends on, so those and their competitions get more weight.
 */
export function anyMatch(league, fits, keys = [...league.competitions, cup]) {
  const weighted = key => {
    const [all, marked] = [league.matches(key).filter(x => fits(x, key)), markedMatches(league, key)];
    const preferred = all.filter(x => marked.has(x.number));
    const copies = preferred.length > 0 ? Math.ceil(all.length / preferred.length) : 0;
    return { key, matches: [...all, ...Array(copies).fill(preferred).flat()], weight: preferred.length > 0 ? 2 : 1 };
  };
  const choices = keys.map(weighted).filter(x => x.matches.length > 0);
  const key = league.random.pick(choices.flatMap(x => Array(x.weight).fill(x.key)));
  return { key, match: league.random.pick(choices.find(x => x.key === key).matches) };
}

export const playedMatch = (league, keys) => anyMatch(league, x => x.score, keys);

/** A match without a result. Now and then it is a void one. */
export function unplayedMatch(league, keys) {
  return anyMatch(league, x => isOpen(x) || (!x.score && league.random.chance(0.1)), keys);
}

/** A division's match that has a date and is waiting to be played. */
export function scheduledMatch(league, fits = () => true) {
  const isDue = (x, key) =>
    x.state === 'SCHEDULED' && x.date && isLeagueMatch(x) && isBetweenPlayingTeams(league.list(key), x);
  return anyMatch(league, (x, key) => isDue(x, key) && fits(x, key), league.divisions);
}

/** A division, or the cup if it exists. */
export const anyCompetition = league => league.random.pick(league.competitions.filter(x => league.list(x).teams));

export const identityOf = player => only(player, ['team', 'player', 'name']);

/** A team's players, without any that were erased. */
export const namedPlayers = (league, team) => league.players(team).filter(x => x.name.startsWith('Pat'));

/** Up to three cards. Each team's first two players get them all, so that yellow cards add up. */
export function anyCards(league, match, random = league.random) {
  const players = teamsOf(match).flatMap(x => namedPlayers(league, x).slice(0, 2));
  const cardFor = x => ({ ...identityOf(x), kind: random.chance(0.65) ? 'YELLOW' : 'RED' });
  return random.sample(players, random.below(4)).map(cardFor);
}

/** A random team that `fits`, as {team, key}, with the key of its division. */
export function anyTeam(league, fits = () => true) {
  const teams = Object.keys(league.homes).filter(x => x in league.now.teams && fits(x, league.homes[x]));
  const team = league.random.pick(teams.sort());
  return { team, key: league.homes[team] };
}
