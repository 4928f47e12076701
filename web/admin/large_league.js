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
  return hint(texts.part(season.divisions.length, season.divisions.length + omitted), season.incomplete_clashes && ' ' + texts.partClashes);
}

/** Properties: `divisions`; `first`, the key of the one to start with; and `draw(shown)`. */
export class DivisionFinder extends Component {
  render({ divisions, first, draw }, { query = '' }) {
    if (divisions.length <= mostListed) return draw(divisions);
    const wanted = comparable(query);
    const start = Math.max(0, divisions.findIndex(x => x.league === first));
    const found = wanted
      ? divisions.filter(x => comparable(`${x.age_group ?? ''} ${x.name}`).includes(wanted))
      : divisions.slice(start);
    const isExact = x => Number(comparable(x.name) === wanted);
    const shown = found.sort((x, y) => isExact(y) - isExact(x)).slice(0, mostFound);
    const search = textField({
      label: texts.findDivision,
      name: 'find-division',
      type: 'search',
      value: query,
      change: x => this.setState({ query: x }),
      note: texts.foundDivisions(shown.length, divisions.length)
    });
    return [div({ class: 'card' }, search), draw(shown)];
  }
}
