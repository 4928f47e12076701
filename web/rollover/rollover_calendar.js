// Next season's calendar and draft, as they follow from a rollover's plan.
import { withKnownTeams } from '../calendar/calendar_form.js';
import { savedTimes } from '../calendar/closure_times.js';
import { requestDraft } from '../setup/draft_summary.js';
import { divisionsOf, teamId } from '../signed_in/league_season.js';
import { fewestTeams } from '../calendar/scheduling_rules.js';
import { roundsNeeded, usualCalendar } from '../calendar/season_dates.js';
import { usualMeetings } from '../shared/result_rules.js';

/**
 * A planned team's id in the season that is over; empty for a new team.
 * @param {string} pyramid
 * @param {Api.PlannedTeam} team
 */
const presentId = (pyramid, team) => (team.from_team ? teamId(pyramid, team.from_league, team.from_team) : '');

/**
 * The divisions that will have a season.
 * @param {Api.RolloverPlan} plan
 */
export const playing = plan => plan.divisions.filter(x => x.teams.length > 0);

/**
 * Next season's teams, as a calendar's rules name them.
 * @param {Api.RolloverPlan} plan
 */
export const plannedTeams = plan => plan.divisions.flatMap(x => x.teams.map(({ team, name }) => ({ id: team, name })));

/**
 * Whether a club's closure takes the whole ground for whole dates, which a scheduling rule can express.
 * @param {Api.ClosedDays} x
 */
const isTotal = x => !x.pitch && !savedTimes(x.times).times;

/**
 * Dates on which clubs have said that their whole grounds will be closed, as rules.
 * @param {Api.LeagueSeason} season
 */
const closureRules = (season, since) =>
  divisionsOf(season)
    .flatMap(({ where, entry }) =>
      entry.closed.map(({ team, days }) => ({
        kind: 'NOT_AT_HOME',
        teams: [teamId(season.league.pyramid, where.league, team)],
        dates: days.filter(x => isTotal(x) && (x.to || x.from) >= since).map(x => ({ start: x.from, end: x.to }))
      }))
    )
    .filter(x => x.dates.length > 0);

/**
 * The grounds that gain closures when those that clubs have entered for single pitches, weekdays or times are added.
 * A club's closures belong to one season, but a ground's also apply in the next.
 * @param {Api.LeagueSeason} season The LeagueSeason that is over.
 * @param {string} since The first date of the next season.
 */
export const groundsWithClubClosures = (season, since) =>
  season.grounds.flatMap(ground => {
    /**
     * @param {Api.ClosedDays} x
     * @param {Api.DateRange} [dates]
     */
    const hasDates = (x, dates) =>
      dates?.start === x.from && dates.end === x.to && JSON.stringify(dates.times) === JSON.stringify(x.times);
    /** @param {Api.ClosedDays} x */
    const isNew = x =>
      x.pitch
        ? ground.pitches.includes(x.pitch) &&
          !ground.closed_pitches.some(y => y.pitch === x.pitch && hasDates(x, y.dates))
        : !ground.closed.some(y => hasDates(x, y));
    /** @param {Api.ClosedDays} x */
    const datesOf = x =>
      /** @type {Api.DateRange} */ ({ start: x.from, end: x.to, reason: '', ...savedTimes(x.times) });
    const added = season.divisions
      .flatMap(entry => entry.closed.filter(x => entry.home_grounds[x.team] === ground.ground_id))
      .flatMap(x => x.days)
      .filter(x => !isTotal(x) && (x.to || x.from) >= since && isNew(x));
    if (added.length === 0) return [];
    const ofPitches = added.filter(x => x.pitch).map(x => ({ pitch: x.pitch, dates: datesOf(x) }));
    const closed = [...ground.closed, ...added.filter(x => !x.pitch).map(datesOf)];
    return [{ ...ground, closed, closed_pitches: [...ground.closed_pitches, ...ofPitches] }];
  });

/**
 * The server's proposal with the keys that teams and divisions will have, and without the rules
 * about teams that leave.
 * @param {Api.LeagueSeason} season The LeagueSeason that is over.
 * @param {Api.Calendar} proposal Next season's Calendar. It has no dates when last season had none.
 * @param {Api.RolloverPlan} plan
 */
export function proposedCalendar(season, proposal, plan) {
  const teams = plan.divisions.flatMap(x => x.teams);
  const rounds = playing(plan).map(x => roundsNeeded(x.teams.length, usualMeetings(x.rules)));
  const calendar = proposal.start ? proposal : usualCalendar('', Math.max(0, ...rounds), {});
  const nextId = id =>
    (teams.find(x => presentId(season.league.pyramid, x) === id) ?? teams.find(x => x.team === id))?.team ?? [];
  const nextKey = key => plan.divisions.find(x => x.from_league === key)?.league ?? key;
  return {
    ...calendar,
    division_days: calendar.division_days.map(x => ({ ...x, league: nextKey(x.league) })),
    rules: [...calendar.rules, ...(proposal.revision ? [] : closureRules(season, calendar.start))]
      .map(x => ({ ...x, teams: x.teams.flatMap(nextId) }))
      .filter(x => x.teams.length >= fewestTeams(x.kind))
  };
}

/**
 * The calendar without the teams and divisions that the plan has lost since it was proposed.
 * @param {Api.RolloverPlan} plan
 */
export const fitted = (calendar, plan) => withKnownTeams(calendar, plannedTeams(plan), plan.divisions);

/**
 * @param {Api.LeagueSeason} season The LeagueSeason that is over.
 * @param {Api.RolloverPlan} plan
 */
export const draftNextSeason = (season, plan, calendar) =>
  requestDraft(season.league.pyramid, plan.next_season, {
    calendar: fitted(calendar, plan),
    grounds: groundsWithClubClosures(season, calendar.start),
    divisions: playing(plan).map(({ league, name, teams, rules }) => ({
      league,
      name,
      teams: teams.map(x => ({ team: x.team, name: x.name })),
      meetings: rules?.meetings ?? 0,
      present_ids: Object.fromEntries(
        teams.map(x => [x.team, presentId(season.league.pyramid, x)]).filter(([key, id]) => id && id !== key)
      )
    }))
  });
