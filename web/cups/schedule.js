// A one-day tournament's matches by time and pitch.
import { a, caption, classes, div, p, span, table, tbody, td, th, thead, tr } from '../components/elements.js';
import { texts } from '../components/language.js';
import { liveMark } from '../shared/live_mark.js';
import { liveOf } from '../shared/match_list.js';
import { toLeague } from '../shared/route.js';
import { day, scoreNote } from '../shared/words.js';
import { matchSides } from './tie.js';
import { pitchesOf, pitchName, slotOf, timetableOf } from './timetable.js';
import './style.js';
import { scroller } from '../components/figures.js';
import '../texts/cup.js';

/** @import { Entry } from './timetable.js' */

/**
 * The tournament's date, ground and length of matches, on one line.
 * @param {Api.Cup} cup
 */
export function factsOf(cup) {
  const { date, ground, match_minutes } = cup.format.tournament;
  return [day(date), ground, texts.cup.schedule.length(match_minutes)].filter(Boolean).join(' · ');
}

/**
 * @param {Api.Cup} cup
 * @param {Entry} entry
 */
function matchCell(cup, entry) {
  const { match, home, away, round } = entry;
  const live = liveOf(cup, match);
  const state = match.score && match.state === 'PLAYED' ? scoreNote(match.score) : '';
  const note = [round, state || texts.match.states[match.state]].filter(Boolean).join(' · ');
  return div(
    { class: 'schedule-match' },
    p(
      { class: 'tie-note' },
      match.pitch && span({ class: 'schedule-pitch' }, match.pitch),
      match.number > 0 ? a({ href: toLeague(cup, 'match', String(match.number)) }, note) : note,
      live && liveMark(live)
    ),
    ...matchSides(cup, match, home, away, live)
  );
}

/**
 * Whether a team plays in a match, or still can.
 * @param {string} team
 * @param {Entry} entry
 */
const concerns = (team, { home, away }) =>
  [home, away].some(x => x.team === team || (!x.team && x.candidates.includes(team)));

/** @param {{cup: Api.Cup, team?: string | null}} properties With `team`, only that team's matches. */
export function Schedule({ cup, team }) {
  const words = texts.cup.schedule;
  const { date } = cup.format.tournament;
  const entries = timetableOf(cup).filter(x => !team || concerns(team, x));
  const columns = pitchesOf(cup, entries);
  const slots = [...new Set(entries.map(slotOf))];
  const row = slot => {
    const own = entries.filter(x => slotOf(x) === slot);
    const { match } = own[0];
    const otherDay = match.date ? match.date !== date && day(match.date) : texts.fixtures.noDay;
    return tr(
      { key: slot },
      th({ scope: 'row' }, otherDay && `${otherDay} `, match.date && span({ class: 'schedule-time' }, match.time)),
      ...columns.map(pitch => td({}, ...own.filter(x => x.match.pitch === pitch).map(x => matchCell(cup, x))))
    );
  };
  return div(
    { class: classes('schedule', team && 'of-team'), style: { '--pitches': columns.length } },
    p({ class: 'schedule-facts' }, factsOf(cup)),
    slots.length === 0
      ? p({ class: 'quiet' }, texts.cup.noMatchesHelp)
      : div(
          { class: 'card flush' },
          scroller(
            texts.frame.schedule,
            table(
              {},
              caption({ class: 'unseen' }, words.caption),
              thead(
                {},
                tr({}, th({ scope: 'col' }, words.time), ...columns.map(x => th({ scope: 'col' }, pitchName(x))))
              ),
              tbody({}, ...slots.map(row))
            )
          )
        )
  );
}
