// The buttons with which a referee or a club keeps a live score, and what they have recorded.
import { action, row, rowList } from '../components/controls.js';
import { Component, div, el, p, span, strong } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { inMatchOrder, lastWhistle, whistles } from '../shared/live_entries.js';
import { texts as liveTexts } from '../shared/texts/live.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { LiveEntryForm } from './live_entry_form.js';
import { entryText, liveEntries, liveReport, recordWhistle, removeEntry } from './live_log.js';
import { removeButton } from './remove_button.js';
import { texts } from './texts/match_day.js';

/** @import { Entry } from '../shared/live_entries.js' */
/** @import { OwnMatch } from './own_matches.js' */

/**
 * The button that puts the recorder in the place of a card's report form.
 * @param {OwnMatch} item
 * @param {() => void} open
 */
export const liveButton = (item, open) =>
  action(
    liveEntries(item).length > 0 ? texts.live.resume : texts.live.start,
    event => mayDiscard(event.currentTarget.closest('.card')) && open(),
    'whole-width match-day'
  );

/**
 * @param {OwnMatch} item
 * @param {Entry & {isUnsent?: boolean}} entry
 */
const entryRow = (item, entry) =>
  row(
    { title: entryText(entry), detail: [entry.player?.name, item.names.get(entry.team)].filter(Boolean).join(' · ') },
    entry.isUnsent && badge(texts.live.unsent, 'under-way'),
    removeButton(texts.live.remove(entryText(entry)), () => removeEntry(item, entry))
  );

/** @typedef {{item: OwnMatch, close: () => void}} LiveRecorderProperties */

/** @extends {Component<LiveRecorderProperties>} */
export class LiveRecorder extends Component {
  /** @type {HTMLElement | null} */
  element = null;

  constructor(properties) {
    super(properties);
    /** @type {{adding: {team: string, isCard: boolean} | null}} */
    this.state = { adding: null };
  }

  /** @param {'home' | 'away'} side */
  side(side) {
    const { item } = this.props;
    const words = texts.live;
    const team = item.match[side];
    const name = item.names.get(team);
    const hasCards = 'team' in item ? item.team === team && item.desk.rules?.cards : item.hasCards;
    const adds = isCard => () => this.setState({ adding: { team, isCard } });
    return div(
      { class: 'score-side', role: 'group', 'aria-label': name },
      crest(team, name, 30),
      span({ class: 'score-name' }, name),
      strong({ class: 'score-number', 'aria-live': 'polite' }, liveReport(item)?.score[side] ?? 0),
      action(liveTexts.kinds.GOAL, adds(false), 'main live-goal', { 'aria-label': words.goalFor(name) }),
      hasCards
        ? action(words.card, adds(true), 'whole-width', { 'aria-label': words.cardFor(name) })
        : 'team' in item && item.desk.rules?.cards && span({ class: 'whole-width' })
    );
  }

  /** @param {Entry[]} entries */
  whistleButtons(entries) {
    const { item, close } = this.props;
    // Whoever has begun with a goal has missed the kick-off.
    const last = lastWhistle(entries)?.kind ?? (entries.length > 0 && 'KICK_OFF');
    const next = whistles[whistles.findIndex(x => x === last) + 1];
    /** @param {Entry['kind']} kind */
    const whistle = kind =>
      action(liveTexts.kinds[kind], () => {
        recordWhistle(item, kind);
        if (kind === 'FULL_TIME') close();
      });
    return next && div({ class: 'live-players' }, next !== 'FULL_TIME' && whistle(next), last && whistle('FULL_TIME'));
  }

  /** @param {this['props']} properties */
  render({ item, close }, { adding }) {
    const entries = liveEntries(item);
    const closeForm = () => this.setState({ adding: null }, () => this.element?.focus());
    const ref = element => void (this.element = element);
    return div(
      { class: 'stack live-recorder', role: 'group', 'aria-label': texts.live.title, tabindex: '-1', ref },
      adding
        ? el(LiveEntryForm, { item, ...adding, close: closeForm })
        : [
            div({ class: 'score-sides' }, this.side('home'), this.side('away')),
            this.whistleButtons(entries),
            entries.length > 0 &&
              rowList(
                inMatchOrder(entries).reverse(),
                x => entryRow(item, x),
                x => x.id
              ),
            p({ class: 'quiet' }, texts.live.help),
            action(texts.live.close, close)
          ]
    );
  }
}
