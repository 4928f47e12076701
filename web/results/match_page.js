// One match: when and where, who scored, and how both teams stand.
import { a, classes, div, el, p, section, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { loadStyle } from '../components/load_style.js';
import { placeInCup, roundOfMatch, rulingText, teamName, verdictText } from '../shared/cup_words.js';
import { adminPart, loadedOffice } from '../shared/lazy.js';
import { hidesResults, readCup } from '../shared/league_data.js';
import { liveMark } from '../shared/live_mark.js';
import { byDay, liveOf, matchLine, stateOf } from '../shared/match_list.js';
import { crest, formMarks, walkoverMark } from '../shared/league_pieces.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { reasonOf } from '../shared/match_reason.js';
import { isPlayed, isStruck, isSuperseded, isUnarranged, isWalkover } from '../shared/match_rules.js';
import { PageTools } from '../shared/page_tools.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { texts as teamTexts } from '../team_page/texts/team.js';
import { readVenue, venueLines } from '../team_page/venue.js';
import { positionOf, tiedWith } from '../shared/table_positions.js';
import { teamSheet } from '../shared/team_sheet.js';
import { texts as liveTexts } from '../shared/texts/live.js';
import { day, goalsText, versus } from '../shared/words.js';
import { texts as matchTexts } from './texts/match.js';
import { goalEntries, Timeline } from './timeline.js';

loadStyle('/page/results/match.css');

const MatchAdmin = adminPart('MatchAdmin', true);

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
  const live = liveOf(where, match);
  const { score } = live ?? match;
  return section(
    { class: 'card', 'aria-label': words.title },
    p({ class: 'match-note' }, facts.filter(Boolean).join(' · ')),
    div(
      { class: 'face-off' },
      side(match.home),
      score
        ? strong(
            { class: classes('big-score', live && 'is-live'), 'aria-live': 'polite' },
            isWalkover(score) ? walkoverMark(score) : goalsText(score)
          )
        : span({ class: 'big-score open' }, match.time || words.versus),
      side(match.away)
    ),
    live && [p({ class: 'match-note' }, liveMark(live)), p({ class: 'match-note quiet' }, liveTexts.notFinal)],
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
 * The live entries of a match that is being played, or the goals of its result.
 * @param {{where: any, match: Api.Fixture, names: Map<string, string>}} properties
 */
function Incidents({ where, match, names }) {
  const entries = match.score
    ? goalEntries(read(`${leaguePath(where)}goals?number=${match.number}`).data?.matches[0]?.goals ?? [])
    : (liveOf(where, match)?.entries ?? []);
  const title = match.score ? matchTexts.goals : liveTexts.timeline;
  return entries.length > 0 && card(title, el(Timeline, { where, match, names, entries }));
}

/**
 * Who played, as far as the league shows them.
 * @param {{where: any, match: Api.Fixture, names: Map<string, string>}} properties
 */
function LineUps({ where, match, names }) {
  const lineUps = read(`${leaguePath(where)}line-ups?number=${match.number}`).data?.line_ups ?? [];
  const sheets = [match.home, match.away].flatMap(team => {
    const players = lineUps.find(x => x.team === team)?.players.filter(x => x.name) ?? [];
    const link = x => a({ href: toLeague(where, 'player', team, x.name) }, x.name);
    return players.length > 0 ? [teamSheet(names.get(team), players, link)] : [];
  });
  return sheets.length > 0 && card(matchTexts.lineUps, div({ class: 'team-sheets' }, ...sheets));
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
  return others.length > 0 && card(matchTexts.others, ul({ class: 'matches compact' }, ...lines));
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
  const isManaged = office?.managesMatches(where);
  const lineUps = match.score && el(LineUps, shown);
  return div(
    { class: 'match-page' },
    heading(versus(names.get(match.home) ?? '', names.get(match.away) ?? ''), el(PageTools, {})),
    el(Summary, shown),
    office && el(office.RefereeOutcome, { where, number: match.number }),
    div(
      { class: 'match-columns' },
      div({}, el(Incidents, shown), !isManaged && lineUps),
      div({}, isManaged && el(MatchAdmin, { where, number: match.number }), el(Ground, shown), el(OtherMeetings, shown))
    ),
    // On a phone they would come between the goals and the secretary's buttons.
    isManaged && lineUps
  );
}
