// From the answers on Start a tournament to a drawn cup, in a new league if there is none.
import { checkRoom } from '../../quotas/room.js';
import { namesInList, readLines } from '../../setup/pasted_lines.js';
import { longestName } from '../../setup/pasted_teams.js';
import { claimLeague, ownPyramid, storeAudience, timeZone } from '../../setup/setup_store.js';
import { texts as setupTexts } from '../../setup/texts/setup.js';
import { divisionsOf } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { inTurn } from '../../signed_in/setup_pieces.js';
import { comparable } from '../../signed_in/team_names.js';
import { cupPath, dueDraw } from './cup_data.js';
import { tournamentOf } from './cup_fields.js';
import { cupKey, firstCupNumber, formatOf, saveWhoPlays, timeZoneOf, usualAnswers } from './cup_plan.js';
import { teamRefs } from './cup_teams_field.js';
import { texts } from './texts/cups.js';

/** @import { Entrant } from './cup_teams_field.js' */

/**
 * @typedef {object} TournamentPlan
 * @property {Api.LeagueSeason} [season] Absent if the organiser has no league.
 * @property {import('./cup_plan.js').Answers & {tournament: any, isPublic: boolean, drawsNow: boolean}} answers
 * @property {Entrant[]} entrants
 * @property {import('../../publishing/who_plays.js').Answer} whoPlays
 */

/** As on the server. */
const mostTeams = 256;

/** A preview needs a league's key, even before the organiser has a league. */
const previewLeague = 'tournament-preview';

/** Stands in for the season of a league that does not exist yet. */
export const withoutGrounds = /** @type {Api.LeagueSeason} */ (/** @type {unknown} */ ({ grounds: [] }));

/**
 * A line that ends with a colon, or stands above a numbered or bulleted list. Its words do not
 * decide, because "U10 Red" and "North" can be teams.
 * @param {string} text
 * @param {import('../../setup/pasted_lines.js').Line[]} lines
 */
function titleIn(text, lines) {
  const leadsList = lines.length > 2 && lines.every((x, i) => (i === 0 ? !x.isListed : x.isListed));
  return leadsList ? lines[0] : lines.find(x => x.kind === 'heading' && text.includes(`${x.text}:`));
}

/**
 * The names in a pasted list, without numbering or bullets, and what has to be corrected in it.
 * @param {string} text
 */
export function pastedNames(text) {
  const words = texts.start;
  if (text.split('\n').filter(x => x.trim()).length > mostTeams) return { names: [], wrong: words.tooMany(mostTeams) };
  const lines = readLines(text, {});
  const names = lines.flatMap(x => (x.kind === 'list' ? namesInList(x.text) : [x.text]));
  const ids = names.map(comparable);
  const twice = names.find((_, i) => ids.indexOf(ids[i]) !== i);
  const heading = names.find((_, i) => /^(?:group|pool|gruppe) \w$/u.test(ids[i]));
  const title = titleIn(text, lines);
  const long = names.find(x => x.length > longestName);
  const sentence = lines.find(x => x.kind === 'skip');
  const problems = [
    sentence && words.isSentence(sentence.text),
    heading && words.isHeading(heading),
    title && words.isTitle(title.text),
    long && setupTexts.paste.tooLong(long.slice(0, 30), longestName),
    twice && words.twice(twice)
  ];
  return { names, wrong: problems.find(Boolean) ?? '' };
}

/**
 * Groups of three to six teams, whose top two fill a bracket without byes.
 * @param {number} teams
 */
export const usualGroups = teams => ({
  ...usualAnswers.groups,
  count: String(2 ** Math.max(0, Math.floor(Math.log2(teams / 3))))
});

/** @param {Api.LeagueSeason} [season] */
const hasDivisions = season => Boolean(season && divisionsOf(season).length > 0);

/**
 * Where a tournament is stored. Without divisions, each calendar year is a season.
 * @param {Omit<TournamentPlan, 'whoPlays'> & Partial<TournamentPlan>} plan
 * @param {string} [pyramid] The key of the new league, if the plan has no season.
 */
export function placeOf({ season, answers, whoPlays }, pyramid) {
  const year = answers.tournament.date.slice(0, 4);
  if (!season) return { league: `${pyramid}.${firstCupNumber}`, season: year };
  const key = !hasDivisions(season) && /^\d{4}$/u.test(season.season) ? year : season.season;
  return { league: cupKey({ ...season, season: key }, answers.name, whoPlays?.players), season: key };
}

/** @param {TournamentPlan} plan */
const creation = ({ season, answers, entrants }) =>
  /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/cup'>} */ ({
    league_name: answers.name.trim(),
    teams: teamRefs(entrants),
    rules: { time_zone: season ? timeZoneOf(season) : timeZone() },
    format: { ...formatOf(answers, entrants), tournament: tournamentOf(season ?? withoutGrounds, answers.tournament) }
  });

/**
 * The question for a Preview. Guests are only numbered in it, so typing a name does not repeat it.
 * @param {TournamentPlan} plan
 */
export function previewOf(plan) {
  const ids = new Map(plan.entrants.map((x, i) => [x.id, x.member ? x.id : `entrant-${i}`]));
  /** @param {string} id */
  const idOf = id => ids.get(id) ?? id;
  const entrants = plan.entrants.map(x => (x.member ? x : { ...x, id: idOf(x.id), name: idOf(x.id) }));
  const late = plan.answers.late.map(x => ({ ...x, teams: x.teams.map(idOf) }));
  const tournament = { ...plan.answers.tournament, venue: { choice: '' } };
  const unnamed = { ...plan, entrants, answers: { ...plan.answers, name: texts.start.title, late, tournament } };
  const path = cupPath(placeOf(unnamed, ownPyramid() || previewLeague));
  return { path, body: { ...creation(unnamed), preview: true } };
}

/**
 * A league without divisions, named after the tournament.
 * @param {TournamentPlan} plan
 * @param {import('../../setup/setup_store.js').Progress} progress
 */
function storeLeague({ answers, entrants }, progress) {
  const league = { name: answers.name.trim(), teams: entrants, divisionsIn: () => [] };
  return inTurn([
    () => checkRoom(ownPyramid(), { teams: entrants.length, competitions: 1 }, true),
    () => claimLeague(league, progress, change => Object.assign(progress, change)),
    () => storeAudience({ league: progress.pyramid ?? '' }, answers.isPublic)
  ]);
}

/**
 * Who may see the tournament is stored before it exists.
 * @param {TournamentPlan} plan
 * @param {import('../../setup/setup_store.js').Progress} progress
 */
export async function storeTournament(plan, progress) {
  const stored = plan.season ? null : await storeLeague(plan, progress);
  if (stored && !stored.ok) return stored;
  const where = placeOf(plan, progress.pyramid);
  const label = plan.answers.name;
  const chosen = await saveWhoPlays(where.league, plan.whoPlays, plan.entrants);
  if (!chosen.ok) return chosen;
  const created = await send({ method: 'POST', path: cupPath(where), body: creation(plan), label });
  // If the draw fails, the tournament's page offers it again.
  if (created.ok && plan.answers.drawsNow && dueDraw(created.body)?.stage === 1)
    await send({ method: 'POST', path: `${cupPath(where)}/draws`, body: { stage: 1 }, label });
  return created;
}
