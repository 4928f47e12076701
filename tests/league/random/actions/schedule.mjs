// Changes to the dates and pitches of the whole league.
import { anyDate, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup, leaguePath } from '../league.mjs';
import { describe, involves, slotFields, teamsOf } from '../model/matches.mjs';
import { differences, only } from '../model/values.mjs';

const closedPitchIsFree = invariant('no match stays on a closed pitch');
const pitchChangesFirst = invariant('a match changes pitch before it changes date');
const othersStay = invariant('finding new dates leaves matches without a clash alone');

export const rec = 'the-rec';

async function postponeDay(league) {
  const date = unplayedMatch(league).match.date || anyDate(league);
  const changesOf = key =>
    league
      .matches(key)
      .filter(x => x.date === date && x.state === 'SCHEDULED')
      .map(x => ({ number: x.number, postpone: true }));
  const divisions = league.competitions
    .map(key => ({ league: key, matches: changesOf(key) }))
    .filter(x => x.matches.length > 0);
  return (await league.send('POST', league.seasonPath('/changes'), { divisions, close: [{ start: date }] })).ok;
}

export const everyMatch = league => league.competitions.flatMap(key => league.matches(key).map(x => ({ key, ...x })));

export const clashesOf = (league, { key, number }) =>
  league.now.clashes.filter(x => x.matches.some(y => y.league === key && y.number === number));

/**
 * A league match gives way to a cup match that the proposal moves to its date, if that needs its team or the last pitch.
 * A match that only changes pitch shows that there was another.
 */
function givesWay(match, proposal) {
  const moves = proposal?.matches ?? [];
  const ties = moves.filter(x => x.league === cup).map(x => x.after);
  const { date, time } = moves.find(x => x.league === match.key && x.after.number === match.number)?.after ?? match;
  const hasLostSlot = date !== match.date || time !== match.time;
  const competes = tie => (tie.pitch && match.pitch && hasLostSlot) || teamsOf(tie).some(x => involves(match, x));
  return match.key !== cup && ties.some(x => x.date === match.date && competes(x));
}

/** Applies the proposed dates, and returns the proposal, or nothing if it has no changes. */
export async function rearrange(league) {
  const plan = await league.client.call('POST', league.seasonPath('/rearrangement'), { start: `${league.year}-09-01` });
  if (!plan.ok || plan.json.matches.length === 0) return undefined;
  const settled = everyMatch(league).filter(
    x => x.state === 'SCHEDULED' && x.date && clashesOf(league, x).length === 0 && !givesWay(x, plan.json)
  );
  if (!(await league.sendValid('POST', league.seasonPath('/changes'), plan.json.change)).ok) return undefined;
  const slotOf = x => only(x, slotFields);
  await league.check(othersStay, () =>
    settled.flatMap(x => differences(slotOf(x), slotOf(league.match(x.key, x.number)), [], `${x.key} ${x.number}`))
  );
  return plan.json;
}

export function isAtRec({ now }, key, match) {
  const homeTeams = now.grounds.find(x => x.ground_id === rec).teams;
  const isAtHome = !match.ground && homeTeams.includes(key.startsWith('vale.') ? match.home : `dale/${match.home}`);
  return match.state !== 'VOID' && (match.ground_id === rec || isAtHome);
}

const atRecOn = (league, date) => everyMatch(league).filter(x => x.date === date && isAtRec(league, x.key, x));

/** Closes the pitch of one match on its date, which reopens any other, and finds new dates. */
async function closePitch(league) {
  const { random } = league;
  const isDue = x => x.state === 'SCHEDULED' && x.date > league.today;
  const isAlone = x => atRecOn(league, x.date).length === 1 && clashesOf(league, x).length === 0;
  const booked = everyMatch(league).filter(x => isDue(x) && x.pitch && isAtRec(league, x.key, x));
  const match = random.pick(booked.filter(x => isAlone(x) || random.chance(0.3)));
  const [{ key, number, date, pitch }, hasFreePitch] = [match, isAlone(match)];
  const ground = { closed_pitches: [{ pitch, dates: { start: date } }] };
  if (!(await league.sendValid('PATCH', `${leaguePath}/grounds/${rec}`, { ground })).ok) return false;
  const plan = await rearrange(league);
  if (hasFreePitch && !givesWay(match, plan))
    await league.check(pitchChangesFirst, () => differences(date, league.match(key, number).date));
  // The proposal lists the matches for which it found no date.
  if (!plan?.problems.length)
    await league.check(closedPitchIsFree, () =>
      atRecOn(league, date).flatMap(x => (isDue(x) && x.pitch === pitch ? [describe(x)] : []))
    );
  return true;
}

export const actions = {
  'postpone a match day': { weight: 1, run: postponeDay },
  'find new dates': { weight: 2, run: async league => Boolean(await rearrange(league)) },
  'close a pitch': { weight: 2, isCompound: true, run: closePitch }
};
