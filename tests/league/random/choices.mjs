// Random matches, teams and dates for the actions.
import { cup } from './league.mjs';
import { isOpen } from './model/matches.mjs';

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

/** A random team that `fits`, as {team, key}, with the key of its division. */
export function anyTeam(league, fits = () => true) {
  const teams = Object.keys(league.homes).filter(x => x in league.now.teams && fits(x, league.homes[x]));
  const team = league.random.pick(teams.sort());
  return { team, key: league.homes[team] };
}
