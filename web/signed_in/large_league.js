// Keeps the admin pages usable in a league with very many divisions.
import { hint, textField } from '../components/controls.js';
import { Component, div } from '../components/elements.js';
import { readLeagueSeason } from './league_season.js';
import { comparable } from './team_names.js';
import { texts } from './texts/shared.js';

/** With more divisions than this, a search chooses the few that are shown. */
const mostListed = 32;
const mostFound = 5;

/** Says that a page about the whole league shows only a part of it, if so. */
export function PartNotice({ where }) {
  const season = readLeagueSeason(where).data;
  const omitted = season?.omitted_competitions;
  if (!omitted) return null;
  return hint(
    texts.part(season.divisions.length, season.divisions.length + omitted),
    season.incomplete_clashes && ' ' + texts.partClashes
  );
}

/** @typedef {Pick<Api.Division, 'league' | 'name' | 'age_group'>} Findable */

/**
 * The keys of the divisions that best match a search; null for an empty one.
 * @param {Findable[]} divisions
 */
function keysMatching(divisions, query) {
  const wanted = comparable(query);
  if (!wanted) return null;
  /** @param {Findable} x */
  const isExact = x => Number(comparable(x.name) === wanted);
  return divisions
    .filter(x => comparable(`${x.age_group ?? ''} ${x.name}`).includes(wanted))
    .sort((x, y) => isExact(y) - isExact(x))
    .slice(0, mostFound)
    .map(x => x.league);
}

/** @typedef {{divisions: Findable[], first: any, draw: Function}} DivisionFinderProperties */

/**
 * Properties: `divisions`; `first`, the key of the one to start with; and `draw(shown)`. The state
 * has the keys that were found, so that a division stays while it is being renamed.
 * @extends {Component<DivisionFinderProperties>}
 */
export class DivisionFinder extends Component {
  /** @param {this['props']} properties */
  render({ divisions, first, draw }, { query = '', found }) {
    if (divisions.length <= mostListed) return draw(divisions);
    const start = Math.max(
      0,
      divisions.findIndex(x => x.league === first)
    );
    const shown = found
      ? found.flatMap(key => divisions.filter(x => x.league === key))
      : divisions.slice(start, start + mostFound);
    const search = textField({
      label: texts.findDivision,
      name: 'find-division',
      type: 'search',
      value: query,
      change: x => this.setState({ query: x, found: keysMatching(divisions, x) }),
      note: texts.foundDivisions(shown.length, divisions.length)
    });
    return [div({ class: 'card' }, search), draw(shown)];
  }
}
