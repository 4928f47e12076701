// Promotion paths between divisions: the usual ones, and what follows from a change.
import { comparable } from './team_names.js';
import { texts } from './texts/setup.js';

/**
 * @typedef {{league: string, up: number, down: number, play_offs: number}} Path
 *
 * @typedef {object} Division As in the API.
 * @property {string} league
 * @property {string} name
 * @property {number} tier
 * @property {string} age_group
 * @property {Path | null} [promotion]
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

/** The divisions above one, from the nearest upwards. */
function chainAbove(division, divisions) {
  const chain = [];
  for (let at = division; at?.promotion && chain.length < divisions.length;) {
    const { league } = at.promotion;
    at = divisions.find(x => x.league === league);
    if (at) chain.push(at);
  }
  return chain;
}

/** The divisions that one may promote teams to. */
export const possibleUppers = (division, divisions) =>
  divisions.filter(
    x =>
      x.league !== division.league &&
      x.age_group === division.age_group &&
      !chainAbove(x, divisions).some(y => y.league === division.league)
  );

/**
 * Drops paths that lead nowhere, and puts each division one tier below the one it promotes to.
 * @param {Division[]} divisions
 * @returns {Division[]}
 */
export function consistent(divisions) {
  const linked = divisions.map(x =>
    possibleUppers(x, divisions).some(y => y.league === x.promotion?.league)
      ? x
      : { ...x, promotion: undefined }
  );
  return linked.map(x => {
    const chain = chainAbove(x, linked);
    return chain.length ? { ...x, tier: chain.at(-1).tier + chain.length } : x;
  });
}

/** How many teams leave a division at the end of a season, as the fields of its rules. */
export const movesOf = (division, divisions) => ({
  promoted: division.promotion?.up ?? 0,
  play_offs: division.promotion?.play_offs ?? 0,
  relegated: divisions
    .filter(x => x.promotion?.league === division.league)
    .reduce((sum, x) => sum + x.promotion.down, 0)
});

/**
 * A sentence for each division that has fewer teams than its paths need.
 * @param {Division[]} divisions
 * @param {(division: Division) => number} sizeOf
 */
export const pathProblems = (divisions, sizeOf) =>
  divisions.flatMap(division => {
    const { promoted, play_offs, relegated } = movesOf(division, divisions);
    const needed = promoted + play_offs + relegated;
    const size = sizeOf(division);
    return size > 0 && needed > size ? [texts.promotion.tooSmall(division.name, size, needed)] : [];
  });
