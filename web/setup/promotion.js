// Promotion paths between divisions: the usual ones, and what follows from a change.
import { comparable } from '../signed_in/team_names.js';
import { texts } from './texts/setup.js';

/**
 * @typedef {{league: string, up: number, down: number, play_offs: number, shared_play_off?: number,
 *   shared_cup?: string}} Path
 *
 * @typedef {object} Division As in the API.
 * @property {string} league
 * @property {string} name
 * @property {number} tier
 * @property {string} age_group
 * @property {Path | null} [promotion]
 * @property {number} [relegated_total]
 */

const region = /\b(?:north|south|east|west|central)(?:ern)?\b|\b(?:nord|sud|ost)\b/gu;
const regionOf = name => comparable(name).match(region)?.join(' ') ?? '';
const withoutRegion = name => comparable(name).replace(region, '').replace(/\s+/gu, ' ').trim();

/** "Division 2A" and "Division 2B" are parallel, as are "North" and "South". */
function areParallel(one, other) {
  const stem = name => /^(.* \d+) ?[a-h]$/u.exec(comparable(name))?.[1];
  if (stem(one)) return stem(one) === stem(other);
  return Boolean(regionOf(one) && regionOf(other)) && withoutRegion(one) === withoutRegion(other);
}

/** A smaller division exchanges one team with its neighbours, not two. */
const fewestForTwo = 5;

/**
 * Two up and two down between consecutive tiers, shared among parallel divisions. Age groups get
 * tiers but no promotion.
 * @param {{league: string, name: string, age_group: string, size: number}[]} divisions Top first.
 * @returns {Division[]}
 */
export function usualPaths(divisions) {
  /** @type {(Division & {size: number})[]} */
  const ranked = [];
  for (const division of divisions) {
    const last = ranked.filter(x => x.age_group === division.age_group).at(-1);
    const tier = last ? last.tier + (areParallel(last.name, division.name) ? 0 : 1) : 1;
    ranked.push({ ...division, tier });
  }
  const upperOf = division => {
    const above = ranked.filter(x => !x.age_group && x.tier === division.tier - 1);
    const same = above.find(x => regionOf(x.name) === regionOf(division.name));
    return division.age_group ? undefined : (same ?? above[0]);
  };
  return ranked.map(({ size, ...division }) => {
    const upper = upperOf(division);
    if (!upper) return division;
    const isShared = ranked.filter(x => upperOf(x) === upper).length > 1;
    const count = isShared || Math.min(size, upper.size) < fewestForTwo ? 1 : 2;
    return {
      ...division,
      promotion: { league: upper.league, up: count, down: count, play_offs: 0 }
    };
  });
}

const byKey = divisions => new Map(divisions.map(x => [x.league, x]));

/** The divisions above one, from the nearest upwards. `all` has the divisions by key. */
function chainAbove(division, all) {
  const chain = [];
  for (let at = division; at?.promotion && chain.length < all.size;) {
    at = all.get(at.promotion.league);
    if (at) chain.push(at);
  }
  return chain;
}

const mayPromote = (division, upper, all) =>
  upper.league !== division.league &&
  upper.age_group === division.age_group &&
  !chainAbove(upper, all).some(x => x.league === division.league);

/** The divisions that one may promote teams to. */
export function possibleUppers(division, divisions) {
  const all = byKey(divisions);
  return divisions.filter(x => mayPromote(division, x, all));
}

/**
 * The divisions that promote to one.
 * @param {string} league
 * @param {any[]} divisions
 * @returns {(Division & {promotion: Path})[]}
 */
export const divisionsBelow = (league, divisions) => divisions.filter(x => x.promotion?.league === league);

/** How many teams come up from these parallel divisions. */
export const placesUp = below =>
  below.reduce((sum, { promotion }) => sum + promotion.up + (promotion.play_offs ? 1 : 0), 0) +
  (below.some(x => x.promotion.shared_play_off) ? 1 : 0);

/** A play-off is shared, and a total is spread, only among two or more divisions. */
function withParallelPaths(divisions) {
  const all = byKey(divisions);
  const below = new Map(divisions.map(x => [x.league, /** @type {Division[]} */ ([])]));
  for (const x of divisions) below.get(x.promotion?.league)?.push(x);
  return divisions.map(x => {
    const own = x.relegated_total && below.get(x.league).length < 2 ? { ...x, relegated_total: 0 } : x;
    if (!x.promotion) return own;
    const parallel = below.get(x.promotion.league);
    const total = parallel.length > 1 && all.get(x.promotion.league).relegated_total;
    const promotion = { ...x.promotion };
    if (total) promotion.down = Math.ceil((total - parallel.indexOf(x)) / parallel.length) || 0;
    if (promotion.shared_play_off && parallel.filter(y => y.promotion.shared_play_off).length < 2)
      promotion.shared_play_off = 0;
    return { ...own, promotion };
  });
}

/**
 * Drops paths that lead nowhere, and puts each division one tier below the one it promotes to.
 * @param {Division[]} divisions
 * @returns {Division[]}
 */
export function consistent(divisions) {
  const before = byKey(divisions);
  const linked = divisions.map(x => {
    const upper = before.get(x.promotion?.league);
    return upper && mayPromote(x, upper, before) ? x : { ...x, promotion: undefined };
  });
  const after = byKey(linked);
  return withParallelPaths(linked).map(x => {
    const chain = chainAbove(x, after);
    return chain.length ? { ...x, tier: chain.at(-1).tier + chain.length } : x;
  });
}

/** How many teams leave a division at the end of a season, as the fields of its rules. */
export const movesOf = (division, divisions) => ({
  promoted: division.promotion?.up ?? 0,
  play_offs: division.promotion?.play_offs ?? 0,
  relegated: divisionsBelow(division.league, divisions).reduce((sum, x) => sum + x.promotion.down, 0)
});

/**
 * A sentence for each division that has fewer teams than its paths need.
 * @param {Division[]} divisions
 * @param {(division: Division) => number} sizeOf
 */
export const pathProblems = (divisions, sizeOf) =>
  divisions.flatMap(division => {
    const { promoted, play_offs, relegated } = movesOf(division, divisions);
    const needed = promoted + play_offs + (division.promotion?.shared_play_off ?? 0) + relegated;
    const size = sizeOf(division);
    return size > 0 && needed > size ? [texts.promotion.tooSmall(division.name, size, needed)] : [];
  });
