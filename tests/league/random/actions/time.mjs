// Hours and days that pass. The models of fines, debts, entry forms and live scores check what they do to those.
import { invariant } from '../findings.mjs';
import { dayMs, hourMs, minuteMs } from '../model/dates.mjs';
import { differences, only } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { sharedPlayOff } from './play_offs.mjs';

const oneReportCounts = invariant("one club's report becomes the result after 48 hours, and nothing else does");

const oneReportMs = 48 * hourMs;

/**
 * Deadlines are at midnight, or whole hours after a command. Some extra minutes and a skipped night keep them from
 * passing during a later action, where they would look like its effect.
 */
function awayFromDeadlines(nowMs, ms) {
  const longer = ms + 17 * minuteMs;
  return new Date(nowMs + longer).getUTCHours() < 19 ? longer : longer + 10 * hourMs;
}

const resultsOf = (league, key) =>
  Object.fromEntries(league.matches(key).flatMap(x => (x.score ? [[x.number, only(x.score, ['home', 'away'])]] : [])));

function resultsAt(league, key, endMs) {
  const counting = (league.now[key].desk.reports ?? [])
    .filter(x => x.state === 'ONE_REPORT')
    .map(x => ({ number: x.number, ...(x.home ?? x.away) }))
    .filter(x => Number(x.reported_ms) + oneReportMs <= endMs);
  return {
    ...resultsOf(league, key),
    ...Object.fromEntries(counting.map(x => [x.number, only(x.score, ['home', 'away'])]))
  };
}

async function pass(league, wantedMs) {
  // The model of fines does not read a shared play-off, so it could not tell which of its results are late.
  const shared = await sharedPlayOff(league);
  if (shared?.stages && !shared.complete) throw new NothingToChoose();
  const ms = awayFromDeadlines(league.nowMs(), wantedMs);
  const wanted = league.divisions.map(key => resultsAt(league, key, league.nowMs() + ms));
  const known = league.divisions.map(key => new Set(league.matches(key).map(x => String(x.number))));
  await league.pass(ms);
  // A result can complete the regular season, and a withdrawn team loses its matches after the split at once.
  const found = (key, i) => Object.fromEntries(Object.entries(resultsOf(league, key)).filter(([x]) => known[i].has(x)));
  await league.check(oneReportCounts, () =>
    league.divisions.flatMap((key, i) => differences(wanted[i], found(key, i), [], key))
  );
  return true;
}

function passUntilMatchDay(league) {
  const dates = league.competitions
    .flatMap(league.matches)
    .filter(x => x.state === 'SCHEDULED' && x.date > league.today)
    .map(x => x.date);
  const date = league.random.pick(dates.sort().slice(0, 1));
  return pass(league, Date.parse(date) - Date.parse(league.today));
}

const durations = {
  '2 hours': 2 * hourMs,
  '1 day': dayMs,
  '2 days': 2 * dayMs,
  '4 days': 4 * dayMs,
  '16 days': 16 * dayMs
};

export const actions = {
  'wait for the next match day': { weight: 3, isCompound: true, run: passUntilMatchDay },
  'let time pass': {
    weight: 6,
    afterSeason: true,
    isCompound: true,
    run: league => pass(league, durations[league.random.pick(Object.keys(durations))])
  }
};
