// Reads a cup for the admin pages, and describes its rounds.
import { roundOf } from '../tree.js';
import { leaguePath, toLeague } from '../../shared/route.js';
import { dayOfSeason } from '../../shared/words.js';
import { line } from '../../fixtures/league_matches.js';
import { texts } from './texts/cups.js';

/** @typedef {import('../../signed_in/league_season.js').Where} Where */

/** @param {Where} where */
export const cupPath = where => /** @type {const} */ (`${leaguePath(where)}cup`);

/** @param {Where} where */
export const toCupAdmin = where => toLeague(where, 'cups', 'manage');

/**
 * The matches of a CupStage whose teams are known.
 * @param {Api.CupStage} stage
 */
export const matchesOfStage = stage =>
  [...stage.ties, ...stage.groups].flatMap(x => x.matches).filter(x => x.number > 0);

/** @param {Api.Cup} cup */
export const freePlaces = cup => Math.max(0, cup.format.places - cup.teams.length);

/**
 * The first round that is waiting for its draw and for nothing else.
 * @param {Api.Cup} cup
 */
export const dueDraw = cup =>
  cup.stages.find(x => x.ready_to_draw && !freePlaces(cup) && x.teams.every(side => side.team || side.vacant));

/**
 * "3 ties, 13 byes" or "4 groups".
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
export function sizeOf(cup, stage) {
  const { groups, ties } = roundOf(cup, stage);
  const teams = stage.teams.length + (stage.stage === 1 ? freePlaces(cup) : 0);
  return groups ? texts.round.groups(groups.count) : texts.round.ties(ties, teams - 2 * ties);
}

/**
 * A round's size, dates, kick-off and ground, on one line.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
export function roundLine(cup, stage) {
  const { dates, time, ground } = roundOf(cup, stage);
  if (cup.format.tournament) return sizeOf(cup, stage);
  const when = dates.filter(Boolean).map(dayOfSeason).join(', ') || texts.round.undated;
  return line(sizeOf(cup, stage), when, time, ground);
}

/** "Group A" for 0, and "Group 27" after "Group Z", as on the server. */
export const groupName = at => texts.group('ABCDEFGHIJKLMNOPQRSTUVWXYZ'[at] ?? String(at + 1));
