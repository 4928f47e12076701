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

/** A random match that `fits`, as {key, match}. Each competition that has one is as likely, and the cup counts twice. */
export function anyMatch(league, fits, keys = [...league.competitions, cup]) {
  const fitting = key => league.matches(key).filter(x => fits(x, key));
  const key = league.random.pick(keys.filter(x => fitting(x).length > 0));
  return { key, match: league.random.pick(fitting(key)) };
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

/** Up to three cards. Each team's first two players get them all, so that yellow cards add up. */
export function anyCards(league, match) {
  const { random } = league;
  const players = teamsOf(match).flatMap(x => league.players(x).slice(0, 2));
  const cardFor = x => ({ ...identityOf(x), kind: random.chance(0.65) ? 'YELLOW' : 'RED' });
  return random.sample(players, random.below(4)).map(cardFor);
}

/** A random team that `fits`, as {team, key}, with the key of its division. */
export function anyTeam(league, fits = () => true) {
  const teams = Object.keys(league.homes).filter(x => x in league.now.teams && fits(x, league.homes[x]));
  const team = league.random.pick(teams.sort());
  return { team, key: league.homes[team] };
}
