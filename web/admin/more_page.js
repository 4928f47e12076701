// The jobs for which a phone's navigation bar has no room.
import { a, div, span, strong } from '../components/elements.js';
import { heading, icon } from '../components/pieces.js';
import { dueEntry, hasOwnMatches } from '../club/roles.js';
import { pyramidFor } from '../league_data.js';
import { adminEntries } from '../office/navigation.js';
import { texts } from '../office/texts.js';
import { toLeague } from '../route.js';

/** @param {{where: import('./league_season.js').Where}} properties */
export const MorePage = ({ where }) =>
  div(
    { class: 'middle' },
    heading(texts.navigation.office),
    div(
      { class: 'office-tiles' },
      ...adminEntries(hasOwnMatches(pyramidFor(where)) && dueEntry(0))
        .filter(x => x.room === 'wide-only')
        .map(({ page, words, drawing }) =>
          a(
            { class: 'office-tile', href: toLeague(where, page), key: page },
            icon(...drawing),
            span({}, strong({}, words), span({ class: 'quiet' }, texts.navigation.help[page]))
          )
        )
    )
  );
