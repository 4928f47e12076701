// The jobs for which a phone's navigation bar has no room.
import { linkRow, rowList } from '../../components/controls.js';
import { div } from '../../components/elements.js';
import { heading, icon } from '../../components/pieces.js';
import { dueEntry, hasOwnMatches } from '../../officials/roles.js';
import { pyramidFor } from '../../shared/league_data.js';
import { adminEntries } from './navigation.js';
import { texts } from '../../signed_in/texts/office.js';
import { toLeague } from '../../shared/route.js';
import { administers, committeePages } from '../../signed_in/committee.js';

/** @param {{where: import('../../signed_in/league_season.js').Where}} properties */
export const MorePage = ({ where }) =>
  div(
    { class: 'middle' },
    heading(texts.navigation.office),
    div(
      { class: 'card' },
      rowList(
        adminEntries(hasOwnMatches(pyramidFor(where)) && dueEntry(0)).filter(
          x => x.room === 'wide-only' && (administers(where) || committeePages(where.league).includes(x.page))
        ),
        ({ page, words, drawing }) =>
          linkRow({
            href: toLeague(where, page),
            before: icon(...drawing),
            title: words,
            detail: administers(where) && texts.navigation.help[page]
          })
      )
    )
  );
