// The jobs for which a phone's navigation bar has no room.
import { linkRow, rowList } from '../../components/controls.js';
import { div } from '../../components/elements.js';
import { card, heading, icon } from '../../components/pieces.js';
import { dueEntry, hasOwnMatches } from '../../officials/roles.js';
import { grouped } from '../../fixtures/league_matches.js';
import { entriesOf, isCup, pyramidFor } from '../../shared/league_data.js';
import { firstCompetition } from '../../shared/start.js';
import { adminEntries, withPublicLinks } from './navigation.js';
import { texts } from '../../signed_in/texts/office.js';
import { toLeague } from '../../shared/route.js';
import { administers, committeePages } from '../../signed_in/committee.js';

/** @param {{where: import('../../signed_in/league_season.js').Where}} properties */
export function MorePage({ where }) {
  const all = adminEntries(hasOwnMatches(pyramidFor(where)) && dueEntry(0));
  const division = isCup(where) ? firstCompetition(entriesOf(where.league), pyramidFor(where)) : where;
  const entries = withPublicLinks(all, division).filter(
    x => x.room === 'wide-only' && (administers(where) || committeePages(where.league).includes(x.page))
  );
  const link = ({ page, words, drawing, href = toLeague(where, page) }) =>
    linkRow({
      href,
      before: icon(...drawing),
      title: words,
      detail: administers(where) && texts.navigation.help[page]
    });
  return div(
    { class: 'middle' },
    heading(texts.navigation.office),
    grouped(entries, x => x.group).map(([title, own]) => card(title, rowList(own, link)))
  );
}
