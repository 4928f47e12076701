// From the answers on the Create cup page to a cup.create.
import { entriesOf, leagueEntry } from '../../shared/league_data.js';
import { grouped } from '../../fixtures/league_matches.js';
import { suggestedPlayers } from '../../publishing/age_hints.js';
import { saveFirstChoices } from '../../publishing/choice.js';
import { ageOfDivision } from '../../publishing/competitions.js';
import { comparable } from '../../signed_in/team_names.js';

/** Cups are numbered from here, so that new divisions find their own numbers free. */
export const firstCupNumber = 101;

export const isSeeded = draw => draw === 'SEEDED_BRACKET' || draw === 'RESEEDED';

/** Numbers are texts, as they are typed. */
export const usualAnswers = {
  name: '',
  guests: '',
  places: '',
  draw: 'DRAW_EACH_ROUND',
  /** @type {string[]} The teams' ids, best first, once the order has been changed. */
  seeding: [],
  firstRound: 'preliminary',
  /** @type {{stage: string, teams: string[]}[]} */
  late: [],
  hasGroups: false,
  groups: { count: '2', advance: '2', best_placed: '0', meetings: '1' },
  rules: { format: 'ONE_MATCH', extra_time: false, away_goals: false, neutral: false },
  third_place: false,
  plate: false,
  every_place: false,
  keepsClubsApart: false,
  /** How many teams are left when those of one club may meet. */
  apartUntil: '2',
  /** @type {Record<number, string>} The proposed dates that were changed, by their position. */
  dates: {},
  /** @type {string | null} Null for the calendar's usual kick-off. */
  time: null
};

/** @typedef {typeof usualAnswers & {ticked: string[]}} Answers */
/** @typedef {import('./cup_teams_field.js').Entrant} Entrant */

/**
 * The key of a new cup. One that was played in an earlier season keeps its key, so that its seasons
 * are listed together, unless it is now for other players: the answer holds for all seasons of a key.
 * @param {Api.LeagueSeason} season
 * @param {string} name
 * @param {string} [players]
 */
export function cupKey(season, name, players) {
  const { pyramid } = season.league;
  const earlier = entriesOf(pyramid).find(
    x =>
      x.cup &&
      x.league.startsWith(pyramid + '.') &&
      comparable(x.name) === comparable(name) &&
      (!players || !x.players || x.players === players) &&
      x.seasons.every(y => y < season.season)
  );
  if (earlier) return earlier.league;
  const taken = new Set([...entriesOf(pyramid), ...season.divisions.map(x => x.division)].map(x => x.league));
  let number = firstCupNumber;
  while (taken.has(`${pyramid}.${number}`)) ++number;
  return `${pyramid}.${number}`;
}

/**
 * The league's time zone, or else the one that its divisions use.
 * @param {Api.LeagueSeason} season
 */
export const timeZoneOf = season =>
  season.league.settings?.time_zone || (season.divisions.map(x => x.list?.rules?.time_zone).find(Boolean) ?? '');

/**
 * A cup for the question of who plays. It has an answer if it was played in an earlier season.
 * @param {{answers: Answers, entrants: Entrant[]}} plan
 * @param {string} [key] Absent if the cup gets a new league.
 * @returns {import('../../publishing/who_plays.js').Asked}
 */
export const askedAboutCup = ({ answers, entrants }, key) => ({
  league: '',
  name: answers.name,
  teams: entrants.map(x => (x.member ? `${ageOfDivision(x.member.division.entry.division)} ${x.name}` : x.name)),
  known: key ? leagueEntry(key) : undefined
});

/**
 * Saves who plays in a cup that is about to be created.
 * @param {string} league Its key.
 * @param {import('../../publishing/who_plays.js').Answer} answer
 * @param {Entrant[]} entrants
 */
export function saveWhoPlays(league, answer, entrants) {
  /** @param {Entrant} x */
  const hasAgeGroup = x => suggestedPlayers({ name: x.member?.division.entry.division.age_group ?? '' });
  return saveFirstChoices([{ ...answer, league }], { haveAgeGroups: entrants.every(hasAgeGroup) });
}

/** TieRules as the form has them, without settings that their format does not use. */
export const tieRulesOf = ({ format, extra_time, away_goals, neutral, replays = 0 }) => ({
  format,
  extra_time: Boolean(extra_time),
  away_goals: format === 'TWO_LEGS' && Boolean(away_goals),
  neutral: Boolean(neutral),
  replays: format === 'REPLAY' ? replays : 0
});

/**
 * The rounds that need settings: a group stage, and those up to the last with late entrants.
 * @param {Answers} answers
 * @param {Entrant[]} entrants
 */
function givenRounds({ late, hasGroups, groups }, entrants) {
  const entering = stage =>
    entrants.map(x => x.id).filter(id => late.some(x => Number(x.stage) === stage && x.teams.includes(id)));
  const last = Math.max(Number(hasGroups), ...late.map(x => Number(x.stage)).filter(x => entering(x).length));
  const numbers = Object.fromEntries(Object.entries(groups).map(([name, x]) => [name, Number(x)]));
  return Array.from({ length: last }, (_, i) => ({
    entrants: entering(i + 1),
    ...(hasGroups && i === 0 ? { groups: numbers } : {})
  }));
}

/** @param {Entrant[]} entrants */
export const clubsWithSeveral = entrants =>
  grouped(entrants, x => x.member?.club)
    .filter(([club, all]) => club && all.length > 1)
    .map(([club, all]) => ({ name: club.name, teams: all.map(x => x.id) }));

/**
 * How many teams a new cup is planned for.
 * @param {{places?: string}} answers
 * @param {Entrant[]} entrants
 */
export const plannedTeams = ({ places }, entrants) => Math.max(Number(places) || 0, entrants.length);

/**
 * @param {{places?: string}} answers
 * @param {Entrant[]} entrants
 */
export const leavesPlacesFree = (answers, entrants) => plannedTeams(answers, entrants) > entrants.length;

/**
 * The CupFormat, without dates or a tournament's timetable.
 * @param {Answers} answers
 * @param {Entrant[]} entrants
 */
export function formatOf(answers, entrants) {
  const clubs = answers.keepsClubsApart && !isSeeded(answers.draw) ? clubsWithSeveral(entrants) : [];
  const hasPlate = answers.plate && !answers.every_place;
  return {
    draw: answers.draw,
    rounds: givenRounds(answers, entrants),
    rules: tieRulesOf(answers.rules),
    preliminary_round: answers.firstRound === 'preliminary',
    third_place: answers.third_place,
    plate: hasPlate,
    plate_first_match_only: hasPlate && answers.firstRound === 'preliminary' && !answers.hasGroups,
    every_place: answers.every_place,
    keep_apart: clubs,
    ...(leavesPlacesFree(answers, entrants) && { places: Number(answers.places) }),
    // The server has the same default, and accepts it during an upgrade.
    ...(clubs.length > 0 && answers.apartUntil !== '2' && { keep_apart_until: Number(answers.apartUntil) })
  };
}

/**
 * The different dates of a previewed cup, in order. Rounds that share one are played side by side.
 * @param {Api.Cup} cup
 * @returns {string[]}
 */
export const datesOfCup = cup => [...new Set(cup.format.rounds.flatMap(x => x.dates))].filter(Boolean).sort();

/**
 * A format with all of the rounds of its preview, each moved to the chosen dates.
 * @param {Api.CupFormat} format
 * @param {Api.Cup} cup The preview.
 * @param {string[]} dates One for each of `datesOfCup`.
 * @param {(date: string) => string} timeOn
 */
export function withDates(format, cup, dates, timeOn) {
  const planned = datesOfCup(cup);
  const rounds = cup.format.rounds.map((round, i) => {
    const own = round.dates.map(x => dates[planned.indexOf(x)] ?? '');
    return { ...format.rounds[i], section: round.section, dates: own, time: timeOn(own[0] ?? '') };
  });
  return { ...format, rounds };
}
