// Enter scores: one pitch of a tournament, with its matches in playing order.
import { a, div, el, li, p, section, span, ul } from '../components/elements.js';
import { empty, heading, instead, linkButton, tabs } from '../components/pieces.js';
import { toCupAdmin } from '../cups/admin/cup_data.js';
import { texts } from '../cups/admin/texts/cups.js';
import { pitchesOf, pitchName, timetableOf } from '../cups/timetable.js';
import { clashingKeys, line, matchesOf } from '../fixtures/league_matches.js';
import { texts as matchTexts } from '../fixtures/texts/matches.js';
import { sideName } from '../shared/cup_words.js';
import { readCup } from '../shared/league_data.js';
import { progress } from '../shared/league_pieces.js';
import { toLeague } from '../shared/route.js';
import { versus } from '../shared/words.js';
import { LastChange } from '../signed_in/last_change.js';
import { cupsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { MatchRow } from './match_row.js';

const words = texts.scores;

/**
 * A match whose teams are not yet known.
 * @param {import('../cups/timetable.js').Entry} entry
 */
const awaitedRow = ({ match, home, away, round }) =>
  li(
    { class: 'entry entry-awaited', key: `${match.time} ${round}` },
    span({}, versus(sideName(home), sideName(away))),
    div({ class: 'entry-details' }, line(match.time, round))
  );

/** The address may end with the pitch's number, so that each scorer can be sent their own link. */
export function PitchPage({ where }) {
  const frame = (...content) => div({ class: 'middle' }, heading(words.title), ...content);
  const [source, cupSource] = [readLeagueSeason(where), readCup(where)];
  const absent = instead(cupSource, matchTexts.theMatches) ?? instead(source, matchTexts.theMatches);
  if (absent) return frame(absent);
  const [season, cup] = [source.data, cupSource.data];
  if (!cup.format.tournament)
    return frame(
      empty(cup.league_name, words.noPitches, linkButton(matchTexts.week.title, toLeague(where, 'weekend')))
    );
  const all = timetableOf(cup);
  const pitches = pitchesOf(cup, all);
  const pitch = pitches[Number(where.rest[0]) - 1] ?? pitches[0];
  const entries = all.filter(x => x.match.pitch === pitch);
  const own = cupsOf(season).filter(x => x.where.league === where.league);
  const items = new Map(matchesOf(own).map(x => [x.match.number, x]));
  const clashing = clashingKeys(season);
  /** @param {import('../cups/timetable.js').Entry} entry */
  const row = entry => {
    const item = items.get(entry.match.number);
    if (!item) return awaitedRow(entry);
    return el(MatchRow, {
      key: item.key,
      season,
      item,
      position: 0,
      hasClash: clashing.has(item.key),
      isLinked: false
    });
  };
  const done = entries.filter(x => items.get(x.match.number)?.match.score).length;
  return div(
    { class: 'middle' },
    heading(
      words.title,
      entries.length > 0 &&
        progress(done, entries.length, matchTexts.week.progress(done, entries.length, done === entries.length))
    ),
    tabs(
      texts.tournament.pitches,
      pitches.map((x, i) => ({
        words: pitchName(x),
        href: toLeague(where, 'pitches', String(i + 1)),
        isCurrent: x === pitch
      }))
    ),
    entries.length > 0
      ? section({ class: 'card entries', 'aria-label': pitchName(pitch) }, ul({}, ...entries.map(row)))
      : empty(pitchName(pitch), words.noMatches),
    p({}, a({ class: 'more', href: toCupAdmin(where) }, words.back(cup.league_name))),
    el(LastChange, {})
  );
}
