// The rest of a club's page: its earlier results, its officials and the links to its other pages.
import { linkRow, row, rowList } from '../components/controls.js';
import { a, details, div, p, summary } from '../components/elements.js';
import { card, icon } from '../components/pieces.js';
import { accountsOf, usesTransfers } from '../signed_in/catalogue.js';
import { texts as office } from '../signed_in/texts/office.js';
import { pyramidOf, toLeague } from '../shared/route.js';
import { shortScoreText } from '../shared/words.js';
import { isolated } from '../shared/text_direction.js';
import { kickOffText } from './match_heading.js';
import { texts } from './texts/club.js';

/** @typedef {import('./own_matches.js').Team} Team */

/** Each is a part of the club's or the team's page, with its icon. */
const parts = [
  { part: 'squad', page: 'club', drawing: ['M9 5a3.5 3.5 0 1 0 .01 0', 'M3 20c0-4 2.5-6 6-6s6 2 6 6'] },
  { part: 'transfers', page: 'team', drawing: ['M4 8h14', 'M14 4l4 4-4 4', 'M20 16H6', 'M10 12l-4 4 4 4'] },
  { part: 'results', page: 'team', drawing: ['M5 5h14v15H5z', 'M8 12l3 3 5-6'] },
  { part: 'fees', page: 'statement', drawing: ['M3 7h18v10H3z', 'M12 10a2 2 0 1 0 .01 0'] }
];

/** @param {{own: Team}} properties */
export const ClubLinks = ({ own: { where, team } }) =>
  div(
    { class: 'card' },
    rowList(
      parts.filter(x => x.part !== 'transfers' || usesTransfers(where)),
      ({ part, page, drawing }) =>
        linkRow({ href: toLeague(where, page, team, part), before: icon(...drawing), title: texts.club[part] })
    )
  );

/**
 * Each leads to its match's card, where scorers can be added.
 * @param {{items: import('./own_matches.js').TeamMatch[]}} properties
 */
export const EarlierResults = ({ items }) =>
  items.length > 0 &&
  details(
    { class: 'card' },
    summary({}, texts.club.earlier),
    rowList(items, ({ where, team, names, match }) =>
      linkRow({
        href: `${toLeague(where, 'club', team)}?match=${match.number}`,
        title: `${isolated(names.get(match.home) ?? match.home)} ${shortScoreText(match.score)} ${isolated(names.get(match.away) ?? match.away)}`,
        detail: kickOffText(match)
      })
    )
  );

/** @param {{own: Team}} properties */
export function ClubOfficials({ own: { where, team } }) {
  const people = (accountsOf(pyramidOf(where.league)).data?.accounts ?? []).filter(x => x.teams.includes(team));
  /** @param {Api.AccountDetails} x */
  const detailOf = x =>
    [office.roles[x.role], x.contact, !x.active && office.accounts.invited].filter(Boolean).join(' · ');
  return card(
    texts.club.people,
    rowList(people, x => row({ title: x.name, detail: detailOf(x) })),
    p({}, a({ href: '#/account' }, office.first.change))
  );
}
