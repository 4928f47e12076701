// Ends the season in all divisions that still have matches to play.
import { selectField, textField } from '../components/controls.js';
import { a, div, el, h2, li, p, ul } from '../components/elements.js';
import { isOpen, needsDate } from '../shared/match_rules.js';
import { send } from '../signed_in/outbox.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { divisionsOf } from '../signed_in/league_season.js';
import { Editing, publishedText } from '../signed_in/setup_pieces.js';
import { texts } from './texts/rollover.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/**
 * The divisions of a LeagueSeason that have the season and have not completed it.
 * @param {Api.LeagueSeason} season
 */
export const unfinishedDivisions = season =>
  divisionsOf(season).filter(x => x.fixtures.length > 0 && !x.entry.list.complete);

/** @param {{where: any, season: Api.LeagueSeason}} properties */
export function SeasonEnding({ where, season }) {
  const open = unfinishedDivisions(season);
  const hasUndated = open.some(x => x.fixtures.some(needsDate));
  /** @param {DivisionView} division */
  const end = (division, body) =>
    send({ method: 'POST', path: `${leaguePath(division.where)}end`, body, label: division.name });
  // One division's refusal does not stop the others, so only it is left to end in another way.
  const endAll = async body => {
    const outcomes = await Promise.all(open.map(x => end(x, body)));
    return outcomes.find(x => !x.ok) ?? outcomes[0];
  };
  const draw = (values, change) =>
    el(
      Form,
      { save: () => endAll(values), submit: texts.end(open.length), isDestructive: true },
      selectField({
        label: texts.how,
        name: 'how',
        value: values.how,
        options: Object.entries(texts.endings),
        change: how => change({ how }),
        note: texts.endingHelp
      }),
      textField({
        label: texts.reason,
        name: 'reason',
        maxlength: 200,
        value: values.reason,
        change: reason => change({ reason }),
        note: publishedText()
      })
    );
  return div(
    { class: 'card stack' },
    h2({}, texts.unfinished),
    ul({}, ...open.map(x => li({}, texts.openMatches(x.name, x.fixtures.filter(isOpen).length)))),
    p({}, a({ href: toLeague(where, hasUndated ? 'schedule' : 'weekend') }, texts.enterResults), texts.orEndNow),
    el(Editing, { initial: { how: 'AS_IT_STANDS', reason: '' }, draw })
  );
}
