// The next matches, with their grounds. A club can ask to rearrange its own.
import { action, problem } from '../components/controls.js';
import { a, Component, div, el, li, p, strong, ul } from '../components/elements.js';
import { badge, card } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { isUnarranged } from '../shared/match_rules.js';
import { pairOf } from '../signed_in/matches.js';
import { latest, refusal } from '../signed_in/outbox.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { toLeague } from '../shared/route.js';
import { isComing, requestsOf } from './due.js';
import { MatchDay } from './match_day.js';
import { groundLine, matchLine } from './match_heading.js';
import { aboutOwnRequest, RequestForm } from './request_form.js';
import { texts } from './texts/club.js';

/**
 * A team's next matches. Its next cup match is included even if it is a long way off, or has no date.
 * @param {import('./own_matches.js').Team} own
 * @param {number} count
 */
export function comingOf(own, count) {
  const coming = own.matches.filter(isComing);
  return coming.filter((x, i) => i < count || x === coming.find(y => y.match.stage > 0));
}

/** Properties: `items`, each a TeamMatch or a RefereedMatch. */
export class ComingMatches extends Component {
  constructor(properties) {
    super(properties);
    this.state = { moving: '' };
  }

  rearrangeButton(item, opponents) {
    const { key, match } = item;
    if (requestsOf(item).length > 0 || latest(aboutOwnRequest(item))) return badge(texts.coming.requested, 'under-way');
    if (!match.date && !isUnarranged(match)) return null;
    const isMoving = this.state.moving === key;
    const toggle = event =>
      mayDiscard(event.currentTarget.closest('.coming')) && this.setState({ moving: isMoving ? '' : key });
    const words = texts.coming;
    return action(match.date ? words.rearrange : words.proposeDate, toggle, 'small', {
      'aria-expanded': String(isMoving),
      'aria-label': (match.date ? words.rearrangeAgainst : words.proposeDateAgainst)(opponents)
    });
  }

  row(item) {
    const { key, where, names, team, match } = item;
    const other = match.home === team ? match.away : match.home;
    const href = toLeague(where, 'match', match.number);
    return li(
      { key },
      div(
        { class: 'row' },
        crest(other, names.get(other), 26),
        div({ class: 'grow' }, a({ href }, strong({}, pairOf(names, match))), matchLine(item)),
        team ? this.rearrangeButton(item, names.get(other)) : badge(texts.coming.refereeing)
      ),
      groundLine(item),
      el(MatchDay, { item }),
      team && problem(refusal(aboutOwnRequest(item))?.sentence),
      this.state.moving === key && el(RequestForm, { item, close: () => this.setState({ moving: '' }) })
    );
  }

  render({ items }) {
    return card(
      texts.coming.title,
      items.length === 0 && p({ class: 'quiet' }, texts.coming.none),
      ul({ class: 'rows coming' }, ...items.map(x => this.row(x)))
    );
  }
}
