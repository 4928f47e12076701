// What the officials of a match may see of each other: both line-ups, and telephone numbers.
import { action, buttonRow, panel, row, rowList } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, div, el, p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { badge, instead } from '../components/pieces.js';
import { isOpen } from '../shared/match_rules.js';
import { leaguePath } from '../shared/route.js';
import { teamSheet } from '../shared/team_sheet.js';
import { texts as office } from '../signed_in/texts/office.js';
import { isNear, lineUpOf } from './due.js';
import { texts } from './texts/match_day.js';

/** @import { OwnMatch } from './own_matches.js' */

/**
 * The home and the away team's players; null until the server has sent both.
 * @param {OwnMatch} item
 */
function bothLineUps(item) {
  const { number, home, away } = item.match;
  const all =
    'desk' in item
      ? [{ number, team: item.team, players: lineUpOf(item) }, ...(item.desk.opponent_line_ups ?? [])]
      : item.lineUps;
  const both = [home, away].flatMap(team => all.filter(x => x.number === number && x.team === team));
  return both.length === 2 ? both : null;
}

/** @param {Api.LinedPlayer} x */
const markedPlayer = x => [
  x.name,
  ' ',
  (x.suspended || x.barred) && badge(x.suspended ? texts.sheets.suspended : phraseText(x.phrase, x.barred), 'bad')
];

/** @param {{item: OwnMatch}} properties */
function Contacts({ item: { where, match, names } }) {
  const words = texts.contacts;
  const source = read(`${leaguePath(where)}fixtures/${match.number}/contacts`);
  /** @param {Api.MatchContacts_Official} x */
  const official = x =>
    row(
      { title: x.name, detail: names.get(x.team) ?? office.referee.of },
      // "+44 (0)20" is dialled without the zero.
      a({ class: 'button', href: `tel:${x.phone.replace(/^(\+\d+) *\(0\)/u, '$1').replace(/[^+\d]/gu, '')}` }, x.phone)
    );
  return panel(
    instead(source, words.theNumbers, 2) ||
      (source.data.officials.length > 0 ? rowList(source.data.officials, official) : p({}, words.none)),
    p({}, a({ class: 'more', href: '#/account' }, words.manage))
  );
}

/** @typedef {{item: OwnMatch}} MatchDayProperties */

/** @extends {Component<MatchDayProperties>} */
export class MatchDay extends Component {
  /** @param {this['props']} properties */
  render({ item }, { open = '' }) {
    if (!isOpen(item.match) && !(item.match.score && isNear(item.match))) return null;
    const lineUps = bothLineUps(item);
    const toggle = (part, words) =>
      action(words, () => this.setState({ open: open === part ? '' : part }), 'small', {
        'aria-expanded': String(open === part)
      });
    return div(
      { class: 'match-day' },
      buttonRow(lineUps && toggle('sheets', texts.sheets.show), toggle('contacts', texts.contacts.show)),
      open === 'contacts' && el(Contacts, { item }),
      open === 'sheets' &&
        lineUps &&
        panel(
          div({ class: 'team-sheets' }, ...lineUps.map(x => teamSheet(item.names.get(x.team), x.players, markedPlayer)))
        )
    );
  }
}
