// A match that has been played: what has been reported, and what the club can still do about it.
import { action, buttonRow, problem } from '../components/controls.js';
import { el, p, section } from '../components/elements.js';
import { isByGoals } from '../shared/match_rules.js';
import { reportText } from '../signed_in/desk.js';
import { pairOf } from '../signed_in/matches.js';
import { refusal } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { weekdayAndTime } from '../shared/words.js';
import { cardsLine, isSetAside, setAsideCards, setAsideNote } from './cards.js';
import { differenceNotes } from './differences.js';
import { clubReportsCards, hasUnreportedEntries, reportsOf, resultStep } from './due.js';
import { isBeingRecorded, takesLiveScore } from './live_log.js';
import { liveButton, LiveRecorder } from './live_recorder.js';
import { MatchDay } from './match_day.js';
import { matchHeading } from './match_heading.js';
import { Movable } from './movable.js';
import { aboutClubReport } from './own_matches.js';
import { ownEntries, ResultForm } from './result_form.js';
import { goalsToName, scorersLine } from './scorers.js';
import { texts } from './texts/club.js';
import { isSameScore } from '../shared/result_rules.js';

/** @import { TeamMatch } from './own_matches.js' */

/** @param {import('./own_matches.js').TeamMatch} item */
function statusText(item) {
  const { match, said } = item;
  const words = texts.result;
  const deadline = Number(said?.enough_ms) ? weekdayAndTime(Number(said?.enough_ms)) : '';
  const step = resultStep(item);
  if (step === 'confirmation') return deadline && words.standsAt(deadline);
  if (step === 'dispute') return match.score ? words.disputed : words.differs;
  if (step !== 'waiting') return '';
  if (match.score || said?.state === 'NOT_RECORDED') return words.leagueDecides;
  return reportsOf(item).theirs ? '' : words.waits(deadline);
}

/** @typedef {{item: TeamMatch, task?: string}} ResultCardProperties */

/**
 * Properties: `item`, a TeamMatch; and `task`, as in `matchHeading`.
 * @extends {Movable<ResultCardProperties>}
 */
export class ResultCard extends Movable {
  constructor(properties) {
    /** @type {{open: '' | 'score' | 'details' | 'accept' | 'live'}} */
    const state = { open: isBeingRecorded(properties.item) ? 'live' : '' };
    super(properties, `result-card ${properties.item.key}`, state);
  }

  get mayRecord() {
    return takesLiveScore(this.props.item) && !reportsOf(this.props.item).mine;
  }

  /** The form that is open, or that the match needs; null if there is none. */
  form() {
    const { item } = this.props;
    const open = this.state.open === 'live' && !this.mayRecord ? '' : this.state.open;
    const { mine, theirs } = reportsOf(item);
    const words = texts.result;
    const close = () => this.setState({ open: '' });
    /** @param {{score?: Api.Score, isScoreFixed?: boolean, submit?: Function, changeScore?: any}} more */
    const show = more => el(ResultForm, { item, done: close, cancel: open && close, submit: words.report, ...more });
    const score = mine ?? item.match.score ?? undefined;
    if (open === 'live') return el(LiveRecorder, { item, close });
    if (open === 'score') return show({ score });
    if (open === 'details') return show({ score, isScoreFixed: true, submit: () => words.save });
    const takesTheirs = theirs && (open === 'accept' || !score);
    const offered = takesTheirs ? theirs.score : !theirs && hasUnreportedEntries(item) && score;
    if (offered)
      return show({
        score: offered,
        isScoreFixed: true,
        changeScore: !open && words.wasDifferent,
        submit: x => (isSameScore(x, offered) ? words.confirm : words.report)(x)
      });
    return score ? null : show({});
  }

  buttons() {
    const { item } = this.props;
    const { match, team } = item;
    const { mine, theirs } = reportsOf(item);
    const score = mine ?? match.score;
    const words = texts.result;
    const opens = open => () => this.setState({ open });
    const scored = goalsToName(match, score, team);
    const details = scored
      ? words[ownEntries(item).goals.length < scored ? 'addScorers' : 'editScorers']
      : clubReportsCards(item) && isByGoals(score) && words.editCards;
    const isRecorded = match.score && isSameScore(score, match.score);
    return buttonRow(
      resultStep(item) === 'dispute' && action(words.accept(theirs.score), opens('accept'), 'main'),
      details && action(details, opens('details')),
      action(isRecorded ? words.dispute : words.change, opens('score'))
    );
  }

  /** @param {this['props']} properties */
  render({ item, task }) {
    const { names, match } = item;
    const { mine, theirs } = reportsOf(item);
    const { goals, cards } = ownEntries(item);
    const setAside = setAsideCards(item.sheet, item.team);
    const form = this.form();
    const record = () => this.setState({ open: 'live' });
    return section(
      { class: 'card report', 'aria-label': pairOf(names, match) },
      matchHeading(item, task),
      this.mayRecord && this.state.open !== 'live' && liveButton(item, record),
      problem(refusal(aboutClubReport(item))?.sentence),
      match.score && p({}, office.tasks.recorded(match.score)),
      theirs && p({}, reportText(theirs)),
      mine && !(match.score && isSameScore(mine, match.score)) && p({}, texts.result.youSaid(mine)),
      !form && [scorersLine(goals), cardsLine(cards.filter(x => !isSetAside(x, setAside)))],
      setAsideNote(setAside),
      differenceNotes(item, item.desk, [item.team]),
      p({ role: 'status' }, statusText(item)),
      form ?? this.buttons(),
      el(MatchDay, { item })
    );
  }
}
