// One match: when and where, who scored, and how both teams stand.
import { a, div, el, li, p, section, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { placeInCup, roundOfMatch, rulingText, teamName, verdictText } from '../shared/cup_words.js';
import { adminPart, loadedOffice } from '../shared/lazy.js';
import { hidesResults, readCup } from '../shared/league_data.js';
import { byDay, matchLine, stateOf } from '../shared/match_list.js';
import { crest, formMarks } from '../shared/league_pieces.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { reasonOf } from '../shared/match_reason.js';
import { isPlayed, isStruck, isSuperseded, isUnarranged } from '../shared/match_rules.js';
import { PageTools } from '../shared/page_tools.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { texts as teamTexts } from '../team_page/texts/team.js';
import { readVenue, venueLines } from '../team_page/venue.js';
import { positionOf, tiedWith } from '../shared/table_positions.js';
import { day, versus } from '../shared/words.js';
import { texts as matchTexts } from './texts/match.js';

const MatchAdmin = adminPart('MatchAdmin', true);

/**
 * The goals of one side, by minute.
 * @param {Api.Goal[]} goals
 */
const goalsOf = (where, team, goals) =>
  ul(
    {},
    ...goals
      .filter(x => x.team === team)
      .sort((x, y) => x.minute - y.minute)
      .map((x, i) =>
        li(
          { key: i },
          x.minute > 0 && span({ class: 'minute' }, `${x.minute}′ `),
          // Whoever scored an own goal plays for the other side.
          x.player && !x.own_goal
            ? a({ href: toLeague(where, 'player', team, x.player) }, x.player)
            : x.player || matchTexts.unnamed,
          x.penalty && span({ class: 'quiet' }, ` (${matchTexts.penalty})`),
          x.own_goal && span({ class: 'quiet' }, ` (${matchTexts.ownGoal})`)
        )
      )
  );

/** Who played for one side, as far as the league shows them. */
const playersOf = (where, team, lineUps) =>
  ul(
    {},
    ...(lineUps.find(x => x.team === team)?.players ?? [])
      .filter(x => x.name)
      .map((x, i) => li({ key: i }, a({ href: toLeague(where, 'player', team, x.name) }, x.name)))
  );

/**
 * @param {{where: any, team: any, names: Map<string, string>, table: Api.LeagueTable | undefined, forms: Map<string,
 *   string>}} properties
 */
function Side({ where, team, names, table, forms }) {
  const row = table?.rows.find(x => x.team === team);
  return a(
    { href: toLeague(where, 'team', team) },
    crest(team, names.get(team) ?? '', 56),
    span({}, names.get(team) ?? ''),
    table &&
      row &&
      span({ class: 'quiet' }, matchTexts.place(positionOf(table, row), row.points, tiedWith(table, row).length > 1)),
    forms.has(team) && formMarks(forms.get(team))
  );
}

/**
 * The outcome of a cup match's tie, where the match's own score does not show it.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
function tieNote(cup, match) {
  const { tie } = placeInCup(cup, match);
  if (!tie?.winner || tie.matches.length < 2 || isSuperseded(match)) return '';
  return [texts.cup.wonBy(teamName(cup, tie.winner)), verdictText(tie)].filter(Boolean).join(' · ');
}

/**
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
const cupNotes = (cup, match) => [
  rulingText(cup, match) && p({ class: 'match-note' }, rulingText(cup, match)),
  tieNote(cup, match) && p({ class: 'match-note' }, tieNote(cup, match)),
  p(
    { class: 'match-note' },
    match.group > 0
      ? a({ class: 'more', href: toLeague(cup, 'groups') }, texts.cup.seeGroups)
      : a({ class: 'more', href: toLeague(cup, 'table') }, texts.cup.seeBracket)
  )
];

/**
 * @param {Api.Cup | false | undefined} cup
 * @param {Api.Fixture} match
 */
const roundOf = (cup, match) =>
  match.stage > 0 ? cup && roundOfMatch(cup, match) : match.round && texts.round(match.round);

/**
 * The team that a match was awarded to, which its score need not show. Empty for any other match.
 * @param {Api.Fixture} match
 * @param {Map<string, string>} names
 */
function awardNote({ score, home, away }, names) {
  if (score?.award === 'TO_NOBODY') return matchTexts.lostByBoth;
  const winner = { TO_HOME: home, TO_AWAY: away }[score?.award];
  return winner ? matchTexts.awardedTo(names.get(winner)) : '';
}

/**
 * The date, the teams and the score.
 * @param {{where: any, match: Api.Fixture, list: Api.FixtureList, cup: Api.Cup | false | undefined,
 *   names: Map<string, string>}} properties
 */
function Summary({ where, match, list, cup, names }) {
  const words = texts.match;
  const hasResults = !hidesResults(where);
  const table = hasResults && !(match.tie > 0) ? read(`${leaguePath(where)}table`).data : undefined;
  const stats = hasResults ? read(`${leaguePath(where)}stats`).data : undefined;
  const forms = new Map((stats?.teams ?? []).map(x => [x.team, x.form]));
  const side = team => el(Side, { where, team, names, table, forms });
  const facts = [
    match.date ? day(match.date) : !isUnarranged(match) && texts.fixtures.noDay,
    match.time,
    cup && cup.league_name,
    roundOf(cup, match),
    match.decider && words.decider
  ];
  const state = (!isStruck(match, list.rules) && awardNote(match, names)) || stateOf(where, match);
  return section(
    { class: 'card', 'aria-label': words.title },
    p({ class: 'match-note' }, facts.filter(Boolean).join(' · ')),
    div(
      { class: 'face-off' },
      side(match.home),
      match.score
        ? strong({ class: 'big-score' }, `${match.score.home}${texts.dash}${match.score.away}`)
        : span({ class: 'big-score open' }, match.time || words.versus),
      side(match.away)
    ),
    (state || match.reason) &&
      p(
        { class: 'match-note' },
        strong({}, state),
        (match.reason || isSuperseded(match)) && span({ class: 'quiet' }, ` ${reasonOf(match, list)}`)
      ),
    !hasResults && isPlayed(match) && p({ class: 'match-note' }, matchTexts.playedWithoutResult),
    cup && hasResults && cupNotes(cup, match)
  );
}

/** @param {{where: any, match: Api.Fixture, list: Api.FixtureList}} properties */
function Ground({ where, match, list }) {
  const venue = readVenue(where, match, list);
  return venue?.name ? div({ class: 'card' }, venueLines(venue)) : null;
}

/**
 * The goals and line-ups of a match that has a result.
 * @param {{where: any, match: Api.Fixture}} properties
 */
function GoalsAndLineUps({ where, match }) {
  const goals = read(`${leaguePath(where)}goals?number=${match.number}`).data?.matches[0]?.goals ?? [];
  const lineUps = read(`${leaguePath(where)}line-ups?number=${match.number}`).data?.line_ups ?? [];
  /**
   * @param {(...values: any[]) => any} listOf
   * @param {(Api.Goal | Api.LineUps_Side)[]} items
   */
  const bothSides = (title, listOf, items) =>
    card(title, div({ class: 'goals' }, listOf(where, match.home, items), listOf(where, match.away, items)));
  return [
    goals.length > 0 && bothSides(matchTexts.goals, goalsOf, goals),
    lineUps.some(x => x.players.some(y => y.name)) && bothSides(matchTexts.lineUps, playersOf, lineUps)
  ];
}

/**
 * @param {{where: any, match: Api.Fixture, list: Api.FixtureList, cup: Api.Cup | false | undefined,
 *   names: Map<string, string>}} properties
 */
function OtherMeetings({ where, match, list, cup, names }) {
  /** @param {Api.Fixture} x */
  const pairOf = x => [x.home, x.away].sort().join();
  const others = list.fixtures.filter(x => x !== match && pairOf(x) === pairOf(match) && !isSuperseded(x)).sort(byDay);
  /** @param {Api.Fixture} x */
  const noteOf = x => [x.stage > 0 && roundOf(cup, x), x.date && day(x.date)].filter(Boolean).join(' · ');
  const lines = others.map(x => matchLine(where, names, x, noteOf(x)));
  return others.length > 0 && card(matchTexts.others, ul({ class: 'matches' }, ...lines));
}

export function MatchPage({ where }) {
  const words = texts.match;
  const source = read(`${leaguePath(where)}fixtures`);
  const missing = instead(source, matchTexts.theMatch, 6);
  if (missing) return div({}, heading(words.title), missing);
  const list = source.data;
  const match = list.fixtures.find(x => String(x.number) === where.rest[0]);
  if (!match) {
    const next = linkButton(teamTexts.seeFixtures, toLeague(where, 'fixtures'));
    return div({}, heading(words.title), empty(matchTexts.none, matchTexts.noneHelp, next));
  }
  const names = new Map(list.teams.map(x => [x.team, x.name]));
  const shown = { where, match, list, names, cup: match.stage > 0 && readCup(where).data };
  const office = loadedOffice();
  return div(
    { class: 'match-page' },
    heading(versus(names.get(match.home) ?? '', names.get(match.away) ?? ''), el(PageTools, {})),
    el(Summary, shown),
    office && el(office.RefereeOutcome, { where, number: match.number }),
    el(Ground, shown),
    office?.managesMatches(where) && el(MatchAdmin, { where, number: match.number }),
    match.score && el(GoalsAndLineUps, shown),
    el(OtherMeetings, shown)
  );
}
