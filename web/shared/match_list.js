// Matches as lists have them: a line that leads to the match.
import { a, classes, li, span, strong } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { hidesResults, leagueEntry } from './league_data.js';
import { crest, walkoverMark } from './league_pieces.js';
import { localDate } from './league_time.js';
import { isByGoals, isScheduled, isStruck, isSuperseded, isUnarranged, isWalkover } from './match_rules.js';
import { leaguePath, toLeague } from './route.js';
import { awardText, dayOfSeason, scoreNote, shortName, winnerOf } from './words.js';

/** @import { Where } from './route.js' */

/**
 * A match that is to come, with its day.
 * @param {Where} where
 * @param {Map<string, string>} names
 * @param {Api.Fixture} x
 */
export const comingLine = (where, names, x) => matchLine(where, names, x, dayOfSeason(x.date));

/**
 * What has become of a match, when that is not what one expects; or ''. `where.rules` saves a read.
 * @param {Api.Fixture} x
 */
export const stateOf = (where, x) => {
  const { score } = x;
  const rules = where.rules ?? read(`${leaguePath(where)}fixtures`).data?.rules;
  if (score && rules && isStruck(x, rules)) return texts.match.struck;
  if (score && !isByGoals(score)) return awardText(score);
  if (score && scoreNote(score)) return scoreNote(score);
  if (isUnarranged(x)) return texts.match.unarranged;
  if (isSuperseded(x)) return texts.match.superseded;
  return texts.match.states[x.state] ?? '';
};

/** The names of a season's teams by their keys, including teams that are no longer in its table. */
export const teamNames = where =>
  new Map(
    [
      ...((!hidesResults(where) && read(`${leaguePath(where)}table`).data?.rows) || []),
      ...(read(`${leaguePath(where)}fixtures`).data?.teams ?? [])
    ].map(x => [x.team, x.name])
  );

/**
 * By day and time; those without a day are the last.
 * @param {Api.Fixture} x
 * @param {Api.Fixture} y
 */
export const byDay = (x, y) =>
  (x.date || '9').localeCompare(y.date || '9') || x.time.localeCompare(y.time) || x.number - y.number;

/** A live score can outlast its match's day by this long. */
const lateMs = 3 * 3600000;

/** @param {Api.Fixture} x */
export const isPlayedToday = x => isScheduled(x) && [0, lateMs].some(ms => x.date === localDate(Date.now() - ms));

/**
 * Whether a match is still to come. One whose date has passed is waiting for its result instead.
 * @param {Api.Fixture} x
 */
export const isUpcoming = x => isScheduled(x) && x.date >= localDate(Date.now() - lateMs);

/**
 * A match's live score, if it has one. Only a match today causes a request.
 * @param {Api.Fixture} x
 */
export const liveOf = (where, x) =>
  isPlayedToday(x) && leagueEntry(where.league) && !hidesResults(where)
    ? read(`${leaguePath(where)}live-scores`).data?.matches.find(y => y.number === x.number)
    : undefined;

/**
 * Says that a live score is not final. Entries without a team are whistles.
 * @param {Api.LiveScore} live
 */
export const liveText = live =>
  texts.match.liveAfter[live.entries.filter(x => !x.team).at(-1)?.kind ?? ''] ?? texts.match.live;

/** @param {Api.Score} score */
const goalsOf = score =>
  isWalkover(score)
    ? walkoverMark(score, 'kick-off')
    : [
        span({ class: 'home-goals' }, score.home),
        span({ class: 'dash' }, texts.dash),
        span({ class: 'away-goals' }, score.away)
      ];

/**
 * `note` is shown below the teams: the date, in lists that do not say it otherwise, or the ground.
 * @param {Map<string, string>} names
 * @param {Api.Fixture} x
 */
export function matchLine(where, names, x, note = '') {
  const side = (team, isHome) =>
    span(
      { class: isHome ? 'home' : 'away' },
      crest(team, names.get(team) ?? team, 22),
      span(
        { class: classes('side', winnerOf(x) === (isHome ? 'home' : 'away') && 'winner') },
        span({ class: 'long' }, names.get(team) ?? team),
        span({ class: 'short' }, shortName(names.get(team) ?? team))
      )
    );
  const beside = [x.decider && texts.match.decider, stateOf(where, x), note].filter(Boolean).join(' · ');
  const live = liveOf(where, x);
  const { score } = live ?? x;
  return li(
    { class: classes('match', score ? 'played' : 'to-come'), key: x.number },
    a(
      { href: toLeague(where, 'match', String(x.number)) },
      side(x.home, true),
      span({ class: 'score' }, score ? goalsOf(score) : span({ class: 'kick-off' }, x.time || texts.match.versus)),
      side(x.away, false),
      (live || beside) && span({ class: 'extra' }, live && [strong({ class: 'tag bad' }, liveText(live)), ' '], beside)
    )
  );
}
