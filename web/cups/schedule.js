// A one-day tournament's matches by time and pitch.
import { a, caption, div, p, span, table, tbody, td, th, thead, tr } from '../components/elements.js';
import { texts } from '../components/language.js';
import { scroller } from '../components/pieces.js';
import { isVoid } from '../shared/match_rules.js';
import { toLeague } from '../shared/route.js';
import { day, scoreNote } from '../shared/words.js';
import { legName, placesName, stageName } from '../shared/cup_words.js';
import { matchSides } from './tie.js';
import './style.js';

/**
 * @typedef {{match: Api.Fixture, home: Api.CupSide, away: Api.CupSide, round: string}} Entry `home` and `away` are
 *   sides.
 */

/** @type {() => any} A side with only the fields that a match's lines show. */
const unknownSide = () => ({ team: '', name: texts.cup.schedule.unknownTeam, candidates: [] });

/**
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @returns {Entry[]}
 */
function entriesOf(cup, stage) {
  const ofGroups = stage.groups.flatMap(group =>
    group.matches.map(match => {
      const side = team => group.teams.find(x => team && x.team === team) ?? unknownSide();
      const round = texts.cup.group(group.name);
      return { match, home: side(match.home), away: side(match.away), round };
    })
  );
  const ofTies = stage.ties.flatMap(tie =>
    tie.matches.map((match, i) => {
      const isReversed = match.home ? match.home === tie.away.team : i % 2 === 1;
      const [home, away] = isReversed ? [tie.away, tie.home] : [tie.home, tie.away];
      const parts = [placesName(stage, tie) || stageName(stage), stage.ties.length > 1 && texts.cup.tie(tie.number)];
      return { match, home, away, round: [...parts, legName(tie, match)].filter(Boolean).join(' · ') };
    })
  );
  const undrawn = stage.planned.map(match => ({
    match,
    home: unknownSide(),
    away: unknownSide(),
    round: match.group > 0 ? texts.cup.group(match.round) : stageName(stage)
  }));
  return [...ofGroups, ...ofTies, ...undrawn].filter(x => !isVoid(x.match));
}

/**
 * @param {Api.Cup} cup
 * @param {Entry} entry
 */
function matchCell(cup, entry) {
  const { match, home, away, round } = entry;
  const state = match.score && match.state === 'PLAYED' ? scoreNote(match.score) : '';
  const note = [round, state || texts.match.states[match.state]].filter(Boolean).join(' · ');
  return div(
    { class: 'schedule-match' },
    p(
      { class: 'tie-note' },
      match.pitch && span({ class: 'schedule-pitch' }, match.pitch),
      match.number > 0 ? a({ href: toLeague(cup, 'match', String(match.number)) }, note) : note
    ),
    ...matchSides(cup, match, home, away)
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
  const { date, ground, pitches, match_minutes } = cup.format.tournament;
  const entries = cup.stages.flatMap(x => entriesOf(cup, x)).filter(x => !team || concerns(team, x));
  const columns = [...new Set([...pitches, ...entries.map(x => x.match.pitch)])];
  // A match can be rearranged for another day, or postponed.
  /** @param {Entry} entry */
  const slotOf = ({ match }) => (match.date ? `${match.date} ${match.time}` : 'later');
  const slots = [...new Set(entries.map(slotOf))].sort();
  const row = slot => {
    const own = entries.filter(x => slotOf(x) === slot);
    const { match } = own[0];
    const otherDay = match.date ? match.date !== date && day(match.date) : texts.fixtures.noDay;
    return tr(
      { key: slot },
      th({ scope: 'row' }, [otherDay, match.date && match.time].filter(Boolean).join(', ')),
      ...columns.map(pitch => td({}, ...own.filter(x => x.match.pitch === pitch).map(x => matchCell(cup, x))))
    );
  };
  return div(
    { class: 'schedule', style: { '--pitches': columns.length } },
    p({ class: 'schedule-facts' }, [day(date), ground, words.length(match_minutes)].filter(Boolean).join(' · ')),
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
                tr({}, th({ scope: 'col' }, words.time), ...columns.map(x => th({ scope: 'col' }, x || words.noPitch)))
              ),
              tbody({}, ...slots.map(row))
            )
          )
        )
  );
}
