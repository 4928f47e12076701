// How days, scores and names are written, in the language of the page.
import { dates } from '../components/formats.js';
import { texts } from '../components/language.js';
import { localDate } from './league_time.js';
import { hasShootout, isKnockout, isWalkover } from './match_rules.js';
import { isolated } from './text_direction.js';

const dateParts = { day: 'numeric', month: 'short', timeZone: 'UTC' };
const dayParts = { ...dateParts, weekday: 'short' };

export const ordinal = n => texts.ordinal(n);

const dayIn = (kind, parts, text) => {
  const at = new Date(text + 'T00:00:00Z');
  return Number.isNaN(at.getTime()) ? text : dates(kind, parts).format(at);
};

/** A day of the catalogue, "2023-05-28". */
export const day = text => dayIn('day', { ...dayParts, year: 'numeric' }, text);

/** Nobody cares which day of the week it was. */
export const birthday = text => dayIn('birthday', { ...dateParts, year: 'numeric' }, text);

/** Without the year, where the season says it. */
export const dayOfSeason = text => dayIn('dayOfSeason', dayParts, text);

/** "May 2023" of "2023-05". */
export const month = text =>
  dayIn('month', { month: 'long', year: 'numeric', timeZone: 'UTC' }, text + '-01');

/** "15 Jun" of "06-15". */
export const dayOfYear = text => dayIn('dayOfYear', dateParts, '2000-' + text);

/** "Sun 15:00", in the reader's time zone. */
export const weekdayAndTime = ms =>
  dates('weekdayAndTime', { weekday: 'short', hour: '2-digit', minute: '2-digit' }).format(ms);

/** Today in the league's time zone, for a printed page. */
export const todayInWords = () =>
  dayIn('today', { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'UTC' }, localDate(Date.now()));

/**
 * What follows the goals: "a.e.t.", "4–3 pens", both, or nothing.
 * @param {import('./match_rules.js').Score} score
 */
export const scoreNote = score =>
  [
    score.extra_time && texts.match.extraTime,
    hasShootout(score) && texts.match.penalties(score.shootout_home ?? 0, score.shootout_away ?? 0)
  ]
    .filter(Boolean)
    .join(', ');

/**
 * "2–1", or "H/W" for a home walkover.
 * @param {import('./match_rules.js').Score} score
 */
export const goalsText = score =>
  isWalkover(score) ? texts.match.walkoverMarks[score.award ?? ''] : `${score.home}${texts.dash}${score.away}`;

/**
 * "2–1", "2–1 (a.e.t.)", "1–1 (4–3 pens)" or "Home walkover".
 * @param {import('./match_rules.js').Score} score
 */
export function scoreText(score) {
  if (isWalkover(score)) return texts.match.walkovers[score.award ?? ''];
  const goals = goalsText(score);
  return scoreNote(score) ? `${goals} (${scoreNote(score)})` : goals;
}

/**
 * The same between two teams' names, where a walkover is "H/W".
 * @param {import('./match_rules.js').Score} score
 */
export const shortScoreText = score => (isWalkover(score) ? goalsText(score) : scoreText(score));

/**
 * The note beside a result that the league decided: "Home walkover", or "awarded" if it has goals.
 * @param {import('./match_rules.js').Score} score
 */
export const awardText = score => (isWalkover(score) ? scoreText(score) : texts.match.awarded);

/** "Ash Rovers v Elm Town". */
export const versus = (home, away) => texts.match.pair(isolated(home), isolated(away));

/** "Round 3": rounds that the server has named are stored in English. */
export const roundName = name => texts.round(name);

/** Playing positions, by their codes. */
export const positionNames = () => texts.player.positions;

export const signed = n => (n > 0 ? '+' : n < 0 ? '−' : '') + Math.abs(n);

const ending = /\s+(FC|AFC|CF|SC|SV|AC)$/u;

/** "Arsenal" of "Arsenal FC": only for labels that have no room for the whole name. */
export const shortName = name => name.replace(ending, '');

/** Three letters for a team: those of its words, or the first of its only word. */
export const initials = name => {
  const parts = shortName(name)
    .replace(/^(AFC|FC)\s+/u, '')
    .split(/[\s\-&.]+/u)
    .filter(x => x && x !== 'and');
  if (parts.length >= 3) return (parts[0][0] + parts[1][0] + parts[2][0]).toUpperCase();
  if (parts.length === 2) return (parts[0][0] + parts[1].slice(0, 2)).toUpperCase();
  return (parts[0] ?? '?').slice(0, 3).toUpperCase();
};

/** Whom a result was good for: W, D or L for the hosts, or for the visitors. */
export const outcome = (score, isHome) => {
  if (score.award === 'TO_NOBODY') return 'L';
  const won =
    score.award === 'TO_HOME' ? 1 : score.award === 'TO_AWAY' ? -1 : score.home - score.away;
  const mine = isHome ? won : -won;
  return mine > 0 ? 'W' : mine < 0 ? 'L' : 'D';
};

/** "home" or "away" for the team that won a match, if any. A shoot-out counts in a knock-out match. */
export function winnerOf(match) {
  const { score } = match;
  if (!score) return '';
  if (outcome(score, true) === 'D' && isKnockout(match) && hasShootout(score))
    return score.shootout_home > score.shootout_away ? 'home' : 'away';
  return outcome(score, true) === 'W' ? 'home' : outcome(score, false) === 'W' ? 'away' : '';
}

/** "Sunday League" of "Sunday League 2026/27": the season stands beside it. */
export const withoutSeason = name => name.replace(/\s+\d{4}[/-]\d{2,4}$/u, '');
