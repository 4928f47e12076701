// The matches of the signed-in person's teams, and those that they referee. One request gives them
// for all divisions and cups of a league.
import { entriesOf } from '../shared/league_data.js';
import { isStruck, isSuperseded, isVoid } from '../shared/match_rules.js';
import { readMatches } from '../signed_in/account_matches.js';
import { aboutReport } from '../signed_in/desk.js';
import { aboutOf, expected } from '../signed_in/matches.js';
import { latest } from '../signed_in/outbox.js';
import { pyramidOf } from '../shared/route.js';

/**
 * @typedef {object} Competition
 * @property {import('../shared/route.js').Competition} where
 * @property {Api.FixtureList} list Its FixtureList, with only the person's matches.
 * @property {Map<string, string>} names The teams' names, by key.
 */

/**
 * @typedef {object} Team One of the person's teams.
 * @property {string} team
 * @property {string} name
 * @property {import('../shared/route.js').Competition} where Its division, or a cup if it has none.
 * @property {Api.Desk} desk That competition's desk.
 * @property {string[]} competitions The keys of all competitions in which it plays.
 * @property {TeamMatch[]} matches In all of them, by date.
 */

/**
 * @typedef {object} MatchParts
 * @property {string} key
 * @property {Api.Fixture} match
 * @property {Api.Goal[]} goals The recorded scorers of both teams.
 * @property {Api.MatchSheet} [sheet] The recorded cards.
 */

/**
 * A match of one of the person's teams. `said` has the reports that are still open.
 * @typedef {Competition & MatchParts & {team: string, desk: Api.Desk, said?: Api.ReportedMatch}} TeamMatch
 */

/**
 * A match to which the person is appointed. `state` is that of the appointment, `reported` is the
 * score that they reported, and `sent` is a match report that the server's data may not include yet.
 * @typedef {Competition & MatchParts & {state: string, hasCards: boolean, lineUps: Api.LineUp[],
 *   squads: Api.AccountMatches_Squad[], refereed: Api.RefereeMatches, reported?: Api.RefereeScore,
 *   sent?: any}} RefereedMatch
 */

/** @typedef {TeamMatch | RefereedMatch} OwnMatch */

/**
 * @param {Api.AccountMatches_Competition} competition
 * @returns {Competition}
 */
const competitionOf = ({ list }) => ({
  where: { league: list.league, season: list.season },
  list,
  names: new Map(list.teams.map(x => [x.team, x.name]))
});

/** @type {<T extends {number: number}>(items: T[] | undefined, match: {number: number}) => T | undefined} */
const ofMatch = (items, match) => items?.find(x => x.number === match.number);

/**
 * Earliest first, and matches without a date last.
 * @param {{match: Api.Fixture}} given
 * @param {{match: Api.Fixture}} more
 */
export const byKickOff = ({ match: x }, { match: y }) =>
  (x.date || '9').localeCompare(y.date || '9') || x.time.localeCompare(y.time);

/**
 * @param {Api.AccountMatches_Competition} entry
 * @param {Api.AccountMatches_Team} team
 * @returns {TeamMatch[]}
 */
function teamMatchesIn(entry, { team, desk }) {
  const competition = competitionOf(entry);
  const { where, list } = competition;
  return list.fixtures
    .map(x => expected(where, x))
    .filter(x => [x.home, x.away].includes(team) && !isVoid(x) && !isStruck(x, list.rules ?? {}))
    .map(match => ({
      ...competition,
      key: `${aboutOf(where, match)}/${team}`,
      team,
      desk,
      match,
      said: ofMatch(desk.reports, match),
      goals: ofMatch(entry.goals?.matches, match)?.goals ?? [],
      sheet: ofMatch(desk.sheets, match)
    }));
}

/**
 * @param {Api.AccountMatches_Competition[]} entries The answer's competitions, which has the divisions before the cups.
 * @returns {Team[]}
 */
export function teamsIn(entries) {
  /** @type {Map<string, Team>} */
  const teams = new Map();
  const newestFirst = [...entries].sort(
    (x, y) => Number(Boolean(x.list.cup)) - Number(Boolean(y.list.cup)) || y.list.season.localeCompare(x.list.season)
  );
  for (const entry of newestFirst) {
    const { where, list, names } = competitionOf(entry);
    for (const own of entry.teams.filter(x => !list.rules?.moved?.includes(x.team))) {
      const { team, desk } = own;
      const id = `${pyramidOf(where.league)}/${team}`;
      const name = names.get(team) ?? '';
      /** @type {Team} */
      const found = teams.get(id) ?? { team, name, where, desk, competitions: [], matches: [] };
      found.competitions.push(where.league);
      found.matches.push(...teamMatchesIn(entry, own));
      found.matches.sort(byKickOff);
      teams.set(id, found);
    }
  }
  return [...teams.values()];
}

/** @param {{where: any, match: Api.Fixture}} given */
export const aboutAnswer = ({ where, match }) => `${aboutOf(where, match)}/referee-answer`;
/** @param {{where: any, match: Api.Fixture}} given */
export const aboutMatchReport = ({ where, match }) => `${aboutOf(where, match)}/match-report`;

/** @param {TeamMatch} item */
export const aboutClubReport = ({ where, match, team }) => `${aboutReport(where, match)}/${team}`;

/**
 * @param {Api.AccountMatches_Competition} entry
 * @returns {RefereedMatch[]}
 */
function refereedMatchesIn(entry) {
  const competition = competitionOf(entry);
  const { where, list } = competition;
  const { appointments = [], sheets, scores, line_ups: lineUps, cards } = entry.refereed ?? {};
  return appointments.flatMap(appointment => {
    const match = ofMatch(list.fixtures, appointment);
    if (!match || isSuperseded(match) || match.state === 'REMOVED') return [];
    return {
      ...competition,
      key: aboutOf(where, match),
      match,
      state: latest(aboutAnswer({ where, match }))?.shown ?? appointment.state,
      hasCards: cards,
      lineUps,
      squads: entry.squads,
      refereed: entry.refereed,
      reported: ofMatch(scores, match),
      goals: ofMatch(entry.goals?.matches, match)?.goals ?? [],
      sheet: ofMatch(sheets, match),
      sent: latest(aboutMatchReport({ where, match }))?.shown
    };
  });
}

/** @param {Api.AccountMatches_Competition[]} entries The answer's competitions. */
export const appointmentsIn = entries =>
  entries
    .flatMap(refereedMatchesIn)
    .filter(x => x.state !== 'REFUSED')
    .sort(byKickOff);

/**
 * The same for a page of one season. The latest season uses the same request as the to-do list,
 * whose answer is available offline.
 * @param {string} pyramid
 * @param {string} season
 * @returns {{source: Api.Source<Api.AccountMatches>, entries: Api.AccountMatches_Competition[]}}
 */
export function readSeasonMatches(pyramid, season) {
  /** @param {Api.Source<Api.AccountMatches>} source */
  const inSeason = source => source.data?.competitions.filter(x => x.list.season === season) ?? [];
  const isNewest = entriesOf(pyramid)
    .filter(x => x.pyramid === pyramid)
    .every(x => x.seasons.every(y => y <= season));
  const source = readMatches(pyramid, isNewest ? {} : { season });
  return { source, entries: inSeason(source) };
}
