// One entry of a league's history. Undo sends the command that the server gave the entry.
import { action, problem } from '../components/controls.js';
import { badge } from '../components/pieces.js';
import { read } from '../components/data.js';
import { classes, Component, details, div, el, li, p, strong, summary, ul } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { phraseText } from '../components/phrases.js';
import { undoAddress } from '../rollover/undo_offer.js';
import { current, go, leaguePath } from '../shared/route.js';
import { Consequences } from '../signed_in/consequences.js';
import { sendUndo } from '../signed_in/history_undo.js';
import { ask } from '../signed_in/outbox.js';
import { seasonPath } from '../signed_in/league_season.js';
import { texts } from './texts/history.js';
import { Warnings } from '../signed_in/warnings.js';

loadStyle('/page/history/history.css');

const pageSize = 50;

/** More lines of details than this are folded away. */
const mostOpenDetails = 3;

/**
 * One page of a league's history, as `read` gives it.
 * @param {Record<string, string>} query Empty values are left out.
 */
function readPage(where, query) {
  const given = Object.entries({ ...query, limit: String(pageSize) }).filter(([, value]) => value);
  const source = read(`${seasonPath(where)}/history?${new URLSearchParams(given)}`);
  // A copy from before the last change would offer undo commands that the server refuses.
  return source.at === 0 ? { ...source, data: null } : source;
}

/**
 * The first `count` pages of a league's history, as far as they have arrived.
 * @param {Record<string, string>} query
 */
export function readHistory(where, query, count) {
  const pages = [readPage(where, query)];
  while (pages.length < count && pages.at(-1)?.data?.next)
    pages.push(readPage(where, { ...query, after: pages.at(-1)?.data?.next ?? '' }));
  return pages;
}

/** @param {Api.HistoryEntry} entry */
const sentenceOf = entry => phraseText(entry.text_phrase, entry.text);

/** @param {{details: string[], detail_phrases: string[]}} entry */
function detailsOf(entry) {
  const lines = entry.details.map((x, i) => phraseText(entry.detail_phrases[i], x));
  const list = ul({ class: 'quiet' }, ...lines.map((x, i) => li({ key: i }, x)));
  if (lines.length > mostOpenDetails) return details({}, summary({}, texts.showDetails), list);
  return lines.length > 0 && list;
}

/**
 * What undoing the entry of a result does to the match's cards. Empty if it has none.
 * @param {Api.HistoryEntry} entry
 */
async function cardsWarning({ kind, ruling, matches: [changed] }) {
  if (kind !== 'RESULT_ENTERED' || !changed) return '';
  const where = { league: changed.league, season: current().season };
  const { body } = await ask({ method: 'GET', path: `${leaguePath(where)}desk` });
  const count = body.sheets?.find(x => x.number === changed.after.number)?.cards.length;
  if (!count) return '';
  // Without a ruling, the server cannot tell which cards came with the result.
  return (ruling ? texts.cardsOfResult : texts.cardsSetAside)(count);
}

/** @typedef {{entry: Api.HistoryEntry, context: any[]}} HistoryEntryProperties */

/**
 * Properties: `entry`, a HistoryEntry; `context`, texts that stand below its sentence.
 * @extends {Component<HistoryEntryProperties>}
 */
export class HistoryEntry extends Component {
  async undo() {
    const { entry } = this.props;
    const { undo } = entry;
    // Its own page lists what would be discarded.
    if (undo.message === 'rollover.undo') {
      const season = decodeURIComponent(undo.path.split('/').at(-3) ?? '');
      go(undoAddress({ league: current().league, season }));
      return;
    }
    this.setState({ isBusy: true });
    const answer = sendUndo(entry, await cardsWarning(entry));
    if (answer) this.showOutcome(answer);
    else this.setState({ isBusy: false });
  }

  /** @param {Promise<import('../signed_in/outbox.js').Outcome>} answer */
  async showOutcome(answer) {
    const { undo } = this.props.entry;
    this.setState({ isBusy: true, refused: '', resend: null });
    const outcome = await answer;
    this.setState({
      isBusy: false,
      // The button stays disabled until the server's list no longer has this command.
      sent: outcome.ok ? undo : null,
      refused: outcome.ok ? '' : outcome.body.detail,
      resend: outcome.confirm,
      warnings: outcome.body.warnings,
      notes: outcome.body.notes?.map((x, i) => phraseText(outcome.body.notes_phrases?.[i], x))
    });
  }

  /** @param {this['props']} properties */
  render({ entry, context }, { isBusy, sent, refused, resend, warnings, notes = [] }) {
    const isUndone = entry.state === 'UNDONE';
    const obstacle =
      !entry.undoes && (phraseText(entry.obstacle_phrase, entry.obstacle) || texts.obstacles[entry.state]);
    return li(
      { class: classes('row history-entry', isUndone && 'undone') },
      div(
        { class: 'grow' },
        strong({}, sentenceOf(entry)),
        entry.reason && p({}, texts.reason(entry.reason)),
        detailsOf(entry),
        p({ class: 'quiet' }, [...context, entry.undoes && texts.undoing].filter(Boolean).join(' · ')),
        obstacle && p({ class: 'quiet' }, obstacle),
        ...notes.map(x => p({ role: 'status' }, x)),
        !resend && problem(refused)
      ),
      isUndone && badge(texts.undone),
      entry.undo &&
        action(texts.undo, () => this.undo(), 'small', {
          disabled: isBusy || sent === entry.undo,
          'aria-label': texts.undoOf(sentenceOf(entry))
        }),
      resend &&
        el(Consequences, {
          sentence: refused,
          confirm: () => this.showOutcome(resend()),
          cancel: () => this.setState({ refused: '', resend: null })
        }),
      el(Warnings, { clashes: warnings })
    );
  }
}
