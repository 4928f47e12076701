// The clubhouse screen: what is on each pitch, the tables and the bracket, without menus.
import { action, buttonRow } from '../components/controls.js';
import { classes, Component, div, el, h1, h2, p, section, strong } from '../components/elements.js';
import { texts } from '../components/language.js';
import { linkButton } from '../components/pieces.js';
import { stageName } from '../shared/cup_words.js';
import { localMinute } from '../shared/league_time.js';
import { liveMark } from '../shared/live_mark.js';
import { liveOf } from '../shared/match_list.js';
import { toLeague } from '../shared/route.js';
import { day } from '../shared/words.js';
import { bracketCards, outcomeCards } from './bracket.js';
import { groupCards } from './groups.js';
import { Rotation } from './rotation.js';
import { factsOf } from './schedule.js';
import { isOpenToVisitors, publishesResults, scheduleCode } from './sharing.js';
import { matchSides } from './tie.js';
import { onPitch, pitchesOf, pitchName, timetableOf } from './timetable.js';
import { hasGroups } from './tree.js';

/** @import { Entry } from './timetable.js' */

/** How long each page is shown. */
const turnMs = 12000;

/**
 * @param {Api.Cup} cup
 * @param {string} minute
 */
function pitchCards(cup, minute) {
  const words = texts.cup.screen;
  const entries = timetableOf(cup);
  /** @type {(kind: 'now' | 'next' | 'later', entry?: Entry) => any} */
  const block = (kind, entry) => {
    if (!entry) return null;
    const { match, home, away, round } = entry;
    const live = publishesResults(cup) ? liveOf(cup, match) : undefined;
    const otherDay = match.date !== cup.format.tournament.date && day(match.date);
    return div(
      { class: classes('screen-match', kind === 'now' && 'on-now') },
      p(
        { class: 'tie-note' },
        strong({}, words[kind]),
        ' ',
        [otherDay, match.time, round].filter(Boolean).join(' · '),
        live && liveMark(live)
      ),
      ...matchSides(cup, match, home, away, live)
    );
  };
  return pitchesOf(cup, entries).flatMap(pitch => {
    const { now, coming } = onPitch(cup, entries, pitch, minute);
    if (!now && coming.length === 0) return [];
    return section(
      { class: 'card screen-pitch', key: pitch },
      h2({}, pitchName(pitch)),
      block('now', now),
      block('next', coming[0]),
      !now && block('later', coming[1])
    );
  });
}

/**
 * The tables come first while groups are being played, and the bracket afterwards.
 * @param {Api.Cup} cup
 */
function standingCards(cup) {
  const stages = cup.stages.filter(x => hasGroups(cup, x));
  /** @param {boolean} isComplete */
  const tables = isComplete =>
    stages
      .filter(x => x.complete === isComplete)
      .map(x => [h2({ class: 'unseen' }, stageName(x)), ...groupCards(cup, x)]);
  return [outcomeCards(cup), tables(false), bracketCards(cup), tables(true)];
}

/** @typedef {{cup: Api.Cup}} ScreenProperties */

/** @extends {Component<ScreenProperties>} */
export class Screen extends Component {
  state = { turn: 0, isPaused: false };

  timer = 0;

  /** @type {Promise<WakeLockSentinel | undefined> | undefined} */
  wakeLock;

  /** The browser releases the lock whenever the page is hidden, and may refuse it to save power. */
  keepAwake = () => {
    if (!document.hidden) this.wakeLock = navigator.wakeLock?.request('screen').catch(() => undefined);
  };

  componentDidMount() {
    // A paused screen is drawn again too, for its clock.
    this.timer = setInterval(() => this.setState(x => ({ turn: x.turn + (x.isPaused ? 0 : 1) })), turnMs);
    this.keepAwake();
    document.addEventListener('visibilitychange', this.keepAwake);
  }

  componentWillUnmount() {
    clearInterval(this.timer);
    document.removeEventListener('visibilitychange', this.keepAwake);
    this.wakeLock?.then(x => x?.release());
    if (document.fullscreenElement) document.exitFullscreen();
  }

  controls() {
    const words = texts.cup.screen;
    const { isPaused } = this.state;
    return buttonRow(
      action(isPaused ? words.resume : words.pause, () => this.setState({ isPaused: !isPaused }), 'small screen-pause'),
      document.fullscreenEnabled &&
        !document.fullscreenElement &&
        action(words.fullScreen, () => document.documentElement.requestFullscreen(), 'small'),
      linkButton(words.close, toLeague(this.props.cup, 'fixtures'), 'small')
    );
  }

  /** @param {this['props']} properties */
  render({ cup }, { turn }) {
    const minute = localMinute(Date.now());
    const pitches = pitchCards(cup, minute);
    // The whole clubhouse sees this page, even if the organiser is signed in on it.
    const hasResults = publishesResults(cup);
    return div(
      { class: 'clubhouse' },
      div(
        { class: 'screen-head' },
        div({ class: 'grow' }, h1({ id: 'heading', tabindex: '-1' }, cup.league_name), p({}, factsOf(cup))),
        this.controls(),
        p({ class: 'screen-clock' }, minute.slice(11)),
        isOpenToVisitors(cup) && scheduleCode(cup)
      ),
      div(
        { class: 'screen-body' },
        pitches.length > 0 && el(Rotation, { turn, kind: 'screen-pitches' }, pitches),
        hasResults && el(Rotation, { turn, kind: 'screen-standings' }, standingCards(cup)),
        !hasResults && pitches.length === 0 && p({ class: 'screen-over' }, texts.cup.screen.over)
      )
    );
  }
}
