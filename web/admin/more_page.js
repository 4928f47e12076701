// The jobs for which a phone's navigation bar has no room.
import { linkRow, rowList } from '../components/controls.js';
import { div } from '../components/elements.js';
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
      { class: 'card' },
      rowList(
        adminEntries(hasOwnMatches(pyramidFor(where)) && dueEntry(0)).filter(x => x.room === 'wide-only'),
        ({ page, words, drawing }) =>
          linkRow({
            href: toLeague(where, page),
            before: icon(...drawing),
            title: words,
            detail: texts.navigation.help[page]
          })
      )
    )
  );
