// /league/LEAGUE/SEASON/referee: a referee's matches in all competitions of the league.
import { holder } from '../components/account.js';
import { div, el } from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { pyramidFor } from '../shared/league_data.js';
import { LastChange } from '../signed_in/last_change.js';
import { toLeague } from '../shared/route.js';
import { Availability } from '../referees/availability.js';
import { awaitsLeague, isComing, needsMatchReport } from './due.js';
import { Linked, linkedMatch } from './linked.js';
import { appointmentsIn, readSeasonMatches } from './own_matches.js';
import { prepareForms } from './prepare_forms.js';
import { RefereeCard } from './referee_card.js';
import { texts } from './texts/club.js';

/** @import { RefereedMatch } from './own_matches.js' */

/** @param {{where: import('../shared/route.js').Where}} properties */
export function RefereePage({ where }) {
  const words = texts.referee;
  const { source, entries } = readSeasonMatches(pyramidFor(where), where.season);
  const absent = instead(source, texts.theMatches, 4);
  if (absent) return div({ class: 'middle' }, heading(words.title), absent);
  const all = appointmentsIn(entries);
  prepareForms([], all);
  const linked = linkedMatch(where, all);
  const others = all.filter(x => x !== linked);
  /** @param {RefereedMatch} x */
  const isFinished = x => !needsMatchReport(x) && !isComing(x) && !awaitsLeague(x) && !x.sent;
  /** @param {RefereedMatch} item */
  const card = item => el(RefereeCard, { item, key: item.key });
  return div(
    { class: 'middle club' },
    heading(words.title),
    div(
      { class: 'two' },
      div(
        {},
        where.query.has('match') &&
          el(
            Linked,
            { key: where.query.get('match') },
            linked ? card(linked) : empty(words.notAppointed, words.notAppointedHelp)
          ),
        all.length === 0 && empty(words.none, words.noneYet, linkButton(texts.toFixtures, toLeague(where, 'fixtures'))),
        others.filter(x => !isFinished(x)).map(card)
      ),
      div(
        {},
        el(Availability, { account: /** @type {string} */ (holder()?.account), pyramid: pyramidFor(where) }),
        others.filter(isFinished).reverse().map(card)
      )
    ),
    el(LastChange, {})
  );
}
