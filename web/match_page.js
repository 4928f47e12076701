// One match: when and where, who scored, and how both teams stand.
import { a, div, el, h2, li, p, section, span, strong, ul } from './components/elements.js';
import { read } from './components/data.js';
import { texts } from './components/language.js';
import { placeInCup, roundOfMatch, teamName, verdictText } from './cup/cup_words.js';
import { readGrounds, venueText } from './grounds.js';
import { adminPart, loadedOffice } from './lazy.js';
import { readCup } from './league_data.js';
import { byDay, matchLine, stateOf } from './match_list.js';
import { crest, formMarks } from './league_pieces.js';
import { empty, heading, instead } from './components/pieces.js';
import { reasonOf } from './match_reason.js';
import { isSuperseded, isUnarranged } from './match_rules.js';
import { PageTools } from './page_tools.js';
import { leaguePath, toLeague } from './route.js';
import { positionOf, tiedWith } from './table_positions.js';
import { day, versus } from './words.js';

const MatchAdmin = adminPart('MatchAdmin', true);

/** The goals of one side, by minute. */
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
            : x.player || texts.match.unnamed,
          x.penalty && span({ class: 'quiet' }, ` (${texts.match.penalty})`),
          x.own_goal && span({ class: 'quiet' }, ` (${texts.match.ownGoal})`)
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

function Side({ where, team, names, table, forms }) {
  const row = table?.rows.find(x => x.team === team);
  return a(
    { href: toLeague(where, 'team', team) },
    crest(team, names.get(team) ?? team, 56),
    span({}, names.get(team) ?? team),
    row && span({ class: 'quiet' }, texts.match.place(positionOf(table, row), row.points, tiedWith(table, row).length > 1)),
    forms.has(team) && formMarks(forms.get(team))
  );
}

/** The outcome of a cup match's tie, where the match's own score does not show it. */
function tieNote(cup, match) {
  const { tie } = placeInCup(cup, match);
  if (!tie?.winner || tie.matches.length < 2 || isSuperseded(match)) return '';
  return [texts.cup.wonBy(teamName(cup, tie.winner)), verdictText(tie)].filter(Boolean).join(' · ');
}

const cupNotes = (cup, match) => [
  tieNote(cup, match) && p({ class: 'match-note' }, tieNote(cup, match)),
  p(
    { class: 'match-note' },
    match.group > 0
      ? a({ class: 'more', href: toLeague(cup, 'groups') }, texts.cup.seeGroups)
      : a({ class: 'more', href: toLeague(cup, 'table') }, texts.cup.seeBracket)
  )
];

export function MatchPage({ where }) {
  const words = texts.match;
  const source = read(leaguePath(where) + 'fixtures');
  const missing = instead(source, words.theMatch, 6);
  if (missing) return div({}, heading(words.title), missing);
  const { fixtures, teams } = source.data;
  const match = fixtures.find(x => String(x.number) === where.rest[0]);
  if (!match) return div({}, heading(words.title), empty(words.none, words.noneHelp));
  const cup = match.stage > 0 && readCup(where).data;
  const roundOf = x => (x.stage > 0 ? cup && roundOfMatch(cup, x) : x.round && texts.round(x.round));
  const table = match.tie > 0 ? undefined : read(leaguePath(where) + 'table').data;
  const stats = read(leaguePath(where) + 'stats').data;
  const known = match.score && read(`${leaguePath(where)}goals?number=${match.number}`).data;
  const goals = known?.matches[0]?.goals ?? [];
  const played = match.score && read(`${leaguePath(where)}line-ups?number=${match.number}`).data;
  const lineUps = played?.line_ups ?? [];
  const names = new Map(teams.map(x => [x.team, x.name]));
  const forms = new Map((stats?.teams ?? []).map(x => [x.team, x.form]));
  const name = team => names.get(team) ?? team;
  const others = fixtures
    .filter(
      x => x !== match && [x.home, x.away].sort().join() === [match.home, match.away].sort().join()
    )
    .filter(x => !isSuperseded(x))
    .sort(byDay);
  const otherNote = x => [x.stage > 0 && roundOf(x), x.date && day(x.date)].filter(Boolean).join(' · ');
  const side = team => el(Side, { where, team, names, table, forms });
  const { home, away } = match.score ?? {};
  const ground = readGrounds(where)(match);
  const venue = [venueText(match, ground), ground?.address].filter(Boolean).join(', ');
  const office = loadedOffice();
  return div(
    { class: 'match-page' },
    heading(versus(name(match.home), name(match.away)), el(PageTools, {})),
    section(
      { class: 'card', 'aria-label': words.title },
      p(
        { class: 'match-note' },
        [
          match.date ? day(match.date) : !isUnarranged(match) && texts.fixtures.noDay,
          match.time,
          cup && cup.league_name,
          roundOf(match),
          match.decider && words.decider
        ]
          .filter(Boolean)
          .join(' · ')
      ),
      venue && p({ class: 'match-note quiet' }, venue),
      div(
        { class: 'face-off' },
        side(match.home),
        match.score
          ? strong({ class: 'big-score' }, `${home}${texts.dash}${away}`)
          : span({ class: 'big-score open' }, match.time || words.versus),
        side(match.away)
      ),
      (stateOf(where, match) || match.reason) &&
        p(
          { class: 'match-note' },
          strong({}, stateOf(where, match)),
          (match.reason || isSuperseded(match)) &&
            span({ class: 'quiet' }, ` ${reasonOf(match, source.data)}`)
        ),
      cup && cupNotes(cup, match)
    ),
    office?.isOfficial(office.me(), where.league) && el(MatchAdmin, { where, number: match.number }),
    goals.length > 0 &&
      section(
        { class: 'card', 'aria-label': words.goals },
        h2({}, words.goals),
        div(
          { class: 'goals' },
          goalsOf(where, match.home, goals),
          goalsOf(where, match.away, goals)
        )
      ),
    lineUps.some(x => x.players.some(y => y.name)) &&
      section(
        { class: 'card', 'aria-label': words.lineUps },
        h2({}, words.lineUps),
        div(
          { class: 'goals' },
          playersOf(where, match.home, lineUps),
          playersOf(where, match.away, lineUps)
        )
      ),
    others.length > 0 &&
      section(
        { class: 'card', 'aria-label': words.others },
        h2({}, words.others),
        ul({ class: 'matches' }, ...others.map(x => matchLine(where, names, x, otherNote(x))))
      )
  );
}
