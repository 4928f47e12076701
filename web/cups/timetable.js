// A tournament's matches in playing order, and what is on each pitch at a given time.
import { texts } from '../components/language.js';
import { legName, placesName, stageName } from '../shared/cup_words.js';
import { isPlayed, isScheduled, isVoid } from '../shared/match_rules.js';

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
 * "2026-09-05 15:00". A match without a date sorts last.
 * @param {Entry} entry
 */
export const slotOf = ({ match }) => (match.date ? `${match.date} ${match.time}` : 'later');

/**
 * All matches by kick-off, including those whose teams are not yet known.
 * @param {Api.Cup} cup
 */
export const timetableOf = cup =>
  cup.stages.flatMap(x => entriesOf(cup, x)).sort((x, y) => slotOf(x).localeCompare(slotOf(y)));

/**
 * The tournament's pitches, and any others that matches have been moved to.
 * @param {Api.Cup} cup
 * @param {Entry[]} entries
 */
export const pitchesOf = (cup, entries) => [
  ...new Set([...cup.format.tournament.pitches, ...entries.map(x => x.match.pitch)])
];

/** @param {string} pitch */
export const pitchName = pitch => pitch || texts.cup.schedule.noPitch;

/**
 * When a match is due to end, in the form of `slotOf`.
 * @param {Api.Cup} cup
 * @param {Entry} entry One with a date.
 */
export function endOf(cup, { match }) {
  const start = Date.parse(`${match.date}T${match.time || '00:00'}Z`);
  return new Date(start + cup.format.tournament.match_minutes * 60000).toISOString().slice(0, 16).replace('T', ' ');
}

/**
 * The match that is being played on a pitch, and those to come. Tournaments run late, so a match is
 * on until it or a later one on its pitch has a result. While nobody enters results, the clock decides.
 * @param {Api.Cup} cup
 * @param {Entry[]} entries The whole timetable.
 * @param {string} pitch
 * @param {string} minute The local time, in the form of `slotOf`.
 * @returns {{now?: Entry, coming: Entry[]}}
 */
export function onPitch(cup, entries, pitch, minute) {
  // A walkover can be entered long before its kick-off, so it says nothing about progress.
  /** @param {Entry} x */
  const hasEnded = x => isPlayed(x.match) && x.match.state !== 'AWARDED' && slotOf(x) <= minute;
  const own = entries.filter(x => x.match.pitch === pitch && x.match.date >= minute.slice(0, 10));
  const left = entries.some(hasEnded)
    ? own.slice(own.findLastIndex(hasEnded) + 1)
    : own.filter(x => endOf(cup, x) > minute);
  const coming = left.filter(x => isScheduled(x.match));
  const [first, ...later] = coming;
  return first?.match.number > 0 && slotOf(first) <= minute ? { now: first, coming: later } : { coming };
}
