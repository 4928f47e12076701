// A match to which a referee is appointed: to accept or decline, and to report on.
import { holder } from '../components/account.js';
import { action, buttonRow, hint, problem } from '../components/controls.js';
import { div, el, p, section, strong } from '../components/elements.js';
import { isVoid } from '../shared/match_rules.js';
import { announce } from '../signed_in/last_change.js';
import { pairOf, stateText } from '../signed_in/matches.js';
import { refusal, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { unsaved } from '../signed_in/unsaved.js';
import { today } from '../signed_in/weeks.js';
import { leaguePath } from '../shared/route.js';
import { scoreText } from '../shared/words.js';
import { cardsLine, setAsideCards, setAsideNote } from './cards.js';
import { differenceNotes } from './differences.js';
import { awaitsLeague, awaitsResult, isComing, refereeScoreOf } from './due.js';
import { contradictsLiveScore, isBeingRecorded, liveReport, refereeMayRecord } from './live_log.js';
import { liveButton, LiveRecorder } from './live_recorder.js';
import { MatchDay } from './match_day.js';
import { groundLine, matchHeading } from './match_heading.js';
import { acceptSavedResult, ReportForm, reportSoFar } from './match_report.js';
import { Movable } from './movable.js';
import { aboutAnswer, aboutMatchReport } from './own_matches.js';
import { outcomeSentence } from './referee_outcome.js';
import { draftedScore, scoreDraft, scoreFields } from './score_entry.js';
import { scorersLine } from './scorers.js';
import { texts } from './texts/club.js';
import { isSameScore } from '../shared/result_rules.js';

/** @typedef {import('./own_matches.js').RefereedMatch} RefereedMatch */

/**
 * @param {RefereedMatch} item
 * @param {boolean} accepts
 */
function answer(item, accepts) {
  const { where, match, names } = item;
  const state = accepts ? 'ACCEPTED' : 'REFUSED';
  const label = `${pairOf(names, match)}: ${office.referee.states[state]}`;
  send({
    method: 'POST',
    path: `${leaguePath(where)}fixtures/${match.number}/referee/answer`,
    body: { account: holder()?.account, accepts },
    about: aboutAnswer(item),
    label,
    shown: state
  });
  announce({ text: label });
}

/**
 * An appointment can be declined until the day before the match, or on the day if it is unanswered.
 * @param {RefereedMatch} item
 */
function appointment(item) {
  const { match, state } = item;
  const isUnansweredToday = state === 'APPOINTED' && match.date === today() && !match.score && !item.sent;
  if (!isUnansweredToday && (!isComing(item) || match.state === 'ABANDONED')) return null;
  return [
    p({ role: 'status' }, office.referee.states[state]),
    buttonRow(
      state !== 'ACCEPTED' && action(texts.referee.accept, () => answer(item, true), 'main'),
      action(texts.referee.decline, () => answer(item, false))
    )
  ];
}

/** @typedef {{item: RefereedMatch, task?: string}} RefereeCardProperties */

/**
 * Properties: `item`, a RefereedMatch; and `task`, as in `matchHeading`.
 * @extends {Movable<RefereeCardProperties>}
 */
export class RefereeCard extends Movable {
  constructor(properties) {
    const { item } = properties;
    // If the result agrees with the live score, the referee has probably only missed the final whistle.
    const isLive = isBeingRecorded(item) && (!item.match.score || contradictsLiveScore(item));
    super(properties, `referee-card ${item.key}`, { draft: null, accepted: null, isWriting: false, isLive });
  }

  /** The referee's unsent score: as they set it, as the server refused it, or as they recorded it live. */
  get draft() {
    const { item } = this.props;
    return this.state.draft ?? scoreDraft(refusal(aboutMatchReport(item))?.shown.score ?? liveReport(item)?.score);
  }

  /** Whether the result contradicts the live score, and the referee has not accepted it. */
  get isLiveScoreContradicted() {
    const { item } = this.props;
    const { accepted } = this.state;
    return contradictsLiveScore(item) && !(accepted && isSameScore(accepted, item.match.score));
  }

  /** Whether a result has arrived that differs from the referee's unsent score. */
  get isOvertaken() {
    const { item } = this.props;
    const hasOwnScore = Boolean(this.state.draft) || this.isLiveScoreContradicted;
    const saved = item.match.score;
    return Boolean(hasOwnScore && saved && !isSameScore(draftedScore(item, this.draft).score, saved));
  }

  /** A live score is stored on the server, so only a report can replace it. An open form will send one. */
  acceptResult() {
    const { item } = this.props;
    if (contradictsLiveScore(item) && !this.state.isWriting) acceptSavedResult(item, holder()?.account ?? '');
    this.setState({ draft: null, accepted: this.state.isWriting ? item.match.score : null });
  }

  /** @param {boolean} mayAccept */
  overtakenNote(mayAccept) {
    const { item } = this.props;
    const saved = item.match.score;
    return (
      this.isOvertaken &&
      div(
        { class: 'stack', role: 'status' },
        hint(texts.referee.overtaken(draftedScore(item, this.draft).score, saved)),
        mayAccept && action(texts.result.accept(saved), () => this.acceptResult())
      )
    );
  }

  report() {
    const { item } = this.props;
    const { match, sent } = item;
    const { draft, isOvertaken } = this;
    const own = refereeScoreOf(item);
    const isWaiting = awaitsLeague(item);
    const known = !isOvertaken && (isWaiting ? own.score : (match.score ?? sent?.score));
    const { score, isComplete } = known ? { score: known, isComplete: true } : draftedScore(item, draft);
    const takesScore = isOvertaken || this.isLiveScoreContradicted || (!known && awaitsResult(item));
    // A score of 0-0 needs no taps, so it becomes a draft only here.
    const write = () => this.setState({ isWriting: true, draft: takesScore ? draft : null });
    const reported = known || takesScore ? score : undefined;
    const note = this.overtakenNote(true);
    if (this.state.isWriting)
      return [
        note,
        (takesScore || isWaiting) && p({}, strong({}, scoreText(score))),
        el(ReportForm, {
          ...item,
          account: holder()?.account,
          score: match.score && !isWaiting && !isOvertaken ? undefined : reported,
          isOvertaken,
          onSent: () => this.setState({ draft: null }),
          close: () => this.setState({ isWriting: false, accepted: null })
        })
      ];
    if (takesScore)
      return div(
        { class: 'stack result-form', ...unsaved(this.state.draft) },
        note,
        scoreFields(item, draft, changed => this.setState({ draft: changed })),
        action(texts.referee.goOn(score), write, 'main whole-width', { disabled: !isComplete })
      );
    if (!known && match.state !== 'ABANDONED') return null;
    const { goals, cards } = reportSoFar(item);
    const isReported = sent || (item.sheet && !item.sheet.from_clubs);
    const status = outcomeSentence(item) || (isReported && texts.referee.reported);
    const accept = () => acceptSavedResult(item, holder()?.account ?? '');
    return [
      status && p({ role: 'status' }, status),
      scorersLine(goals),
      cardsLine(cards),
      differenceNotes(item, item.refereed),
      buttonRow(
        action(texts.referee.report, write),
        own.outcome === 'DISPUTED' && action(texts.result.accept(match.score), accept)
      )
    ];
  }

  /** @param {this['props']} properties */
  render({ item, task }) {
    const { match, names, sent } = item;
    // Beside the sentence that gives both scores, one alone would be ambiguous.
    const score = !awaitsLeague(item) && !this.isOvertaken && (match.score ?? sent?.score);
    const mayRecord = refereeMayRecord(item);
    const isLive = mayRecord && this.state.isLive;
    const record = () => this.setState({ isLive: true, isWriting: false, draft: null, accepted: null });
    return section(
      { class: 'card report', 'aria-label': texts.referee.of(pairOf(names, match)) },
      matchHeading(item, task),
      !isLive && groundLine(item),
      problem((refusal(aboutMatchReport(item)) ?? refusal(aboutAnswer(item)))?.sentence),
      score
        ? p({}, strong({}, scoreText(score)))
        : (isVoid(match) || match.state === 'ABANDONED') && p({}, stateText(match)),
      !sent && !this.state.isWriting && setAsideNote(setAsideCards(item.sheet)),
      !isLive && appointment(item),
      mayRecord && !isLive && liveButton(item, record),
      isLive && this.overtakenNote(false),
      isLive ? el(LiveRecorder, { item, close: () => this.setState({ isLive: false }) }) : this.report(),
      el(MatchDay, { item })
    );
  }
}
