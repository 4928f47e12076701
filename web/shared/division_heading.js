// The heading of a page about one division.
import { read } from '../components/data.js';
import { div, h1, span } from '../components/elements.js';
import { leagueEntry, pyramidPath } from './league_data.js';
import { leaguePath } from './route.js';
import { withoutSeason } from './words.js';

/** Whether the server has answered that a competition has no fixtures in this season. */
export const lacksSeason = where => read(`${leaguePath(where)}table`).problem?.body.phrase?.code === 'season.not-found';

/** Until a division has fixtures, only its league's description names it. */
const plannedName = where =>
  lacksSeason(where) && read(`${pyramidPath(where)}league`).data?.divisions.find(x => x.league === where.league)?.name;

/** The name of a division; empty while it is loading. */
export const divisionName = where =>
  withoutSeason(
    leagueEntry(where.league)?.name || read(`${leaguePath(where)}table`).data?.league_name || plannedName(where) || ''
  );

/** The name of a division's league; empty when it adds nothing to the division's. */
export function leagueName(where) {
  const name = withoutSeason(leagueEntry(where.league)?.pyramid_name ?? '');
  return divisionName(where).includes(name) ? '' : name;
}

/** As `heading`, with the league's and the division's name above the page's. */
export const divisionHeading = (where, title, ...beside) =>
  div(
    { class: 'heading' },
    leagueName(where) && span({ class: 'league-name on-paper-only' }, leagueName(where)),
    h1(
      { tabindex: '-1', id: 'heading' },
      span({ class: 'division-name' }, divisionName(where) || '\u00a0'),
      ' ',
      span({ class: 'page-name' }, title)
    ),
    ...beside
  );
