// A team: how it stands, its results, its squad, its transfers, its ledger.
import {
  a,
  caption,
  classes,
  div,
  el,
  h1,
  li,
  nav,
  p,
  section,
  span,
  strong,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
  ul,
  unseen,
  h2
} from './components/elements.js';
import { Chart, colourOf } from './components/chart.js';
import { read } from './components/data.js';
import { roundOfMatch } from './cup/cup_words.js';
import { progressOf } from './cup/progress.js';
import { EmbedHelp } from './embed_help.js';
import { divisionName } from './division_heading.js';
import { texts } from './components/language.js';
import { loadedOffice } from './lazy.js';
import { isCup } from './league_data.js';
import { stateOf, teamNames } from './match_list.js';
import { isByGoals, isOpen, isStruck } from './match_rules.js';
import { PageTools } from './page_tools.js';
import { leaguePath, toLeague } from './route.js';
import { navLink } from './components/address.js';
import { crest, formMarks } from './league_pieces.js';
import { empty, instead, tile } from './components/pieces.js';
import { positionOf, ranking, tiedWith } from './table_positions.js';
import { cupsOf, divisionOf, matchesOf } from './team_competitions.js';
import { birthday, day, dayOfSeason, money, outcome, scoreNote, signed } from './words.js';
import { number } from './components/formats.js';

const leagueOf = where => `/v1/leagues/${encodeURIComponent(where.league)}/`;

// -- results --------------------------------------------------------------------------------------

const listed = 6;

const extremes = ({ positions }) =>
  texts.team.extremes(Math.min(...positions), Math.max(...positions));

function sparkOptions(rounds, total, count) {
  const tone = colourOf('--accent');
  const ink = colourOf('--muted');
  const font = '11px ' + (colourOf('--font') || 'sans-serif');
  return {
    legend: { show: false },
    cursor: { show: false },
    padding: [8, 12, 8, 0],
    scales: {
      x: { time: false, range: () => [1, Math.max(2, total)] },
      y: { dir: -1, range: () => [0.5, count + 0.5] }
    },
    axes: [
      { show: false },
      {
        font,
        stroke: ink,
        size: 28,
        grid: { stroke: colourOf('--line') },
        ticks: { show: false },
        splits: () => [1, Math.ceil(count / 2), count],
        values: (_, at) => at.map(String)
      }
    ],
    series: [{}, { stroke: tone, width: 2.5, points: { show: rounds === 1 } }]
  };
}

/** A match from a team's point of view. */
function ownMatch(team, { match, where, list, cup }) {
  const words = texts.team;
  const { score } = match;
  const isHome = match.home === team;
  const other = isHome ? match.away : match.home;
  const name = list.teams.find(x => x.team === other)?.name ?? other;
  const isCounted = score && !isStruck(match, list.rules ?? {});
  const what = isCounted ? outcome(score, isHome) : null;
  const venue = isHome ? words.home : words.guest;
  const ownScore = score && (isHome ? score : reversed(score));
  const cupNote =
    cup &&
    [
      `${cup.league_name}: ${roundOfMatch(cup, match)}`,
      score ? (isByGoals(score) ? scoreNote(ownScore) : texts.match.awarded) : stateOf(where, match)
    ]
      .filter(Boolean)
      .join(' · ');
  return li(
    { key: `${where.league}/${match.number}`, class: classes('own-match', what) },
    span(
      { class: 'when' },
      span({ class: 'date' }, match.date ? dayOfSeason(match.date) : ''),
      !cup && span({ class: 'round' }, texts.round(match.round))
    ),
    span(
      { class: 'venue', title: venue[1] },
      span({ 'aria-hidden': 'true' }, venue[0]),
      unseen(venue[2])
    ),
    a(
      { href: toLeague(where, 'match', String(match.number)) },
      crest(other, name, 20),
      span({}, name)
    ),
    what
      ? span(
          { class: 'own-score' },
          span({ class: 'mark ' + what, 'aria-hidden': 'true' }, texts.form.letters[what]),
          strong({}, [ownScore.home, ownScore.away].join(texts.dash)),
          unseen(texts.form.said[what])
        )
      : span({ class: 'own-score quiet' }, score ? texts.match.struck : match.time || words.toCome),
    cupNote && span({ class: 'own-cup' }, cupNote)
  );
}

/** A score with the away team first. */
const reversed = x => ({
  ...x,
  home: x.away,
  away: x.home,
  shootout_home: x.shootout_away,
  shootout_away: x.shootout_home
});

/** Of the fixture lists: the fixtures that the team itself knows have no results. */
function Results({ where, team, division, cups, positions }) {
  const words = texts.team;
  const missing = instead(read(leaguePath(where) + 'fixtures'), texts.fixtures.theFixtures, 8);
  if (missing) return missing;
  const matches = matchesOf(team.team, division, cups);
  if (!matches.length) return empty(words.noFixtures, words.noFixturesHelp);
  const row = x => ownMatch(team.team, x);
  const done = matches.filter(x => x.match.score).reverse();
  const coming = matches.filter(x => isOpen(x.match));
  // The link to more matches leads to one competition, so every other one's are listed here.
  const more = coming.slice(listed).filter(x => x.where.league === (division ?? where).league);
  const mine = positions?.teams.find(x => x.team === team.team);
  return div(
    { class: 'two' },
    div(
      {},
      mine?.positions.length > 0 &&
        section(
          { class: 'card' },
          h2({}, words.byRound),
          el(Chart, {
            name: `${words.chart(team.name, mine.positions.at(-1))} ${extremes(mine)}`,
            height: 130,
            shape:
              team.team +
              positions.season_rounds +
              positions.teams.length +
              '/' +
              (mine.positions.length === 1),
            data: [mine.positions.map((_, i) => i + 1), mine.positions],
            options: () =>
              sparkOptions(
                mine.positions.length,
                Math.max(positions.season_rounds ?? 0, mine.positions.length),
                positions.teams.length
              )
          }),
          p({ class: 'quiet' }, extremes(mine))
        ),
      section(
        { class: 'card' },
        h2({}, words.coming),
        coming.length
          ? ul({ class: 'own-matches' }, ...coming.filter(x => !more.includes(x)).map(row))
          : p({ class: 'quiet' }, words.over),
        more.length > 0 &&
          p(
            { class: 'more-matches' },
            a(
              { href: `${toLeague(more[0].where, 'fixtures')}?team=${encodeURIComponent(team.team)}` },
              words.more(more.length)
            )
          )
      )
    ),
    section(
      { class: 'card' },
      h2({}, words.results),
      done.length
        ? ul({ class: 'own-matches' }, ...done.map(row))
        : p({ class: 'quiet' }, words.noneYet)
    )
  );
}

// -- squad ----------------------------------------------------------------------------------------

const lines = ['GK', 'DF', 'MF', 'FW'];

/** What the one who is signed in may do about a squad, as links. */
function squadActions(where, team) {
  const office = loadedOffice();
  const about = { league: where.league, team };
  const transfers = ['transfer.in', 'transfer.out', 'transfer.propose'];
  const link = (name, ...more) =>
    office?.may(name, about) &&
    a(
      {
        class: 'button small',
        key: name,
        href: toLeague(where, 'do', name, `team=${team}`, ...more)
      },
      office.texts.actions[name].short ?? office.texts.actions[name].title
    );
  return {
    ofTeam: ['player.add', ...(office?.usesTransfers(where) ? transfers : []), 'team.update']
      .map(x => link(x))
      .filter(Boolean),
    ofPlayer: x => {
      const links = [
        link('player.update', `shirt_number=${x.shirt_number}`),
        link('player.delete', `shirt_number=${x.shirt_number}`),
        link('person.hide', `name=${x.name}`, `player=${x.player}`)
      ].filter(Boolean);
      return links.length > 0 && span({ class: 'player-actions' }, ...links);
    }
  };
}

function Squad({ where, team, stats }) {
  const words = texts.team;
  const { ofTeam, ofPlayer } = squadActions(where, team.team);
  const tools = ofTeam.length > 0 && div({ class: 'toolbar' }, ...ofTeam);
  if (!team.squad.length)
    return div({}, tools, empty(words.noPlayers, words.noPlayersHelp));
  // Nobody is named whom the league hides.
  const formerPlayers = team.former_players.filter(
    x => x.player?.name && !team.squad.some(y => y.player === x.player.player)
  );
  const goals = new Map(
    (stats?.top_scorers ?? []).filter(x => x.team === team.team).map(x => [x.player, x.goals])
  );
  // Who may not see them has no columns for them.
  const hasBirths = team.squad.some(x => x.date_of_birth);
  const hasWages = team.squad.some(x => Number(x.wage_minor_units));
  const groups = [...lines, '']
    .map(position => [
      words.lines[position],
      team.squad
        .filter(x => (position ? x.position === position : !lines.includes(x.position)))
        .sort((x, y) => x.shirt_number - y.shirt_number)
    ])
    .filter(x => x[1].length);
  return div(
    {},
    tools,
    div(
      { class: 'card flush' },
      table(
        { class: 'squad' },
        caption({ class: 'unseen' }, words.squadOf(team.name, where.season)),
        thead(
          {},
          tr(
            {},
            th({ scope: 'col', class: 'n' }, words.number),
            th({ scope: 'col' }, words.player),
            hasBirths && th({ scope: 'col', class: 'wide' }, words.born),
            hasWages && th({ scope: 'col', class: 'n wide' }, words.wage),
            th({ scope: 'col', class: 'n' }, words.goals)
          )
        ),
        ...groups.map(([name, players]) =>
          tbody(
            { key: name },
            tr(
              { class: 'group' },
              th({ colspan: 3 + hasBirths + hasWages, scope: 'rowgroup' }, `${name} (${players.length})`)
            ),
            ...players.map(x =>
              tr(
                { key: x.player || x.shirt_number },
                td({ class: 'n shirt' }, x.shirt_number || '–'),
                th(
                  { scope: 'row' },
                  a({ class: 'player', href: toLeague(where, 'player', team.team, x.name) }, x.name),
                  x.transfer && span({ class: 'tag' }, words.toBePaid),
                  ' ',
                  ofPlayer(x)
                ),
                hasBirths &&
                  td({ class: 'wide' }, x.date_of_birth ? birthday(x.date_of_birth) : '–'),
                hasWages && td(
                  { class: 'n wide' },
                  Number(x.wage_minor_units)
                    ? money({
                        minor_units: x.wage_minor_units,
                        currency: team.balances[0]?.currency ?? 'EUR'
                      })
                    : '–'
                ),
                td({ class: 'n' }, goals.get(x.name) ?? '–')
              )
            )
          )
        )
      )
    ),
    formerPlayers.length > 0 &&
      section(
        { class: 'card' },
        h2({}, words.whoLeft),
        ul(
          { class: 'plain' },
          ...formerPlayers
            .reverse()
            .slice(0, 24)
            .map((x, i) =>
              li(
                { key: i },
                strong({}, x.player.name),
                ' ',
                span(
                  { class: 'quiet' },
                  [
                    texts.player.positions[x.player.position],
                    x.season,
                    x.transfer ? words.how.transfer : words.how.deleted
                  ]
                    .filter(Boolean)
                    .join(' · ')
                )
              )
            )
        )
      )
  );
}

// -- transfers ------------------------------------------------------------------------------------

/** A team's transfers: the open ones, then the newest first. */
const transfersOf = ({ open, closed }, team) =>
  [...open, ...[...closed].reverse()].filter(x => x.from_team === team || x.to_team === team);

/** Most amateur leagues have no transfers, and their teams no tab for them. */
function showsTransfers(where, team) {
  const all = read(leagueOf(where) + 'transfers').data;
  return (all && transfersOf(all, team).length > 0) || loadedOffice()?.usesTransfers(where);
}

function Transfers({ where, team, names }) {
  const source = read(leagueOf(where) + 'transfers');
  const words = texts.team;
  const missing = instead(source, words.theTransfers, 5);
  if (missing) return missing;
  const all = transfersOf(source.data, team.team);
  if (!all.length)
    return empty(words.noTransfers, words.noTransfersHelp);
  const name = key => (key ? (names.get(key) ?? key) : words.outside);
  return ul(
    { class: 'transfers' },
    ...all.map(x => {
      const came = x.to_team === team.team;
      const other = came ? x.from_team : x.to_team;
      return li(
        { key: x.transfer, class: 'card transfer' },
        span({ class: classes('way', came ? 'in' : 'out') }, came ? words.in : words.out),
        div(
          { class: 'grow' },
          strong({}, x.player?.name || x.player?.player || words.somebody),
          ' ',
          span({ class: 'quiet' }, texts.player.positions[x.player?.position]),
          p(
            {},
            came ? words.fromTeam : words.toTeam,
            other ? a({ href: toLeague(where, 'team', other) }, name(other)) : name(other),
            x.date && words.on(day(x.date))
          ),
          x.reason && p({ class: 'bad-words' }, x.reason)
        ),
        div(
          { class: 'fee' },
          strong({}, x.fee?.currency ? money(x.fee) : words.free),
          span(
            {
              class: classes(
                'tag',
                x.state === 'COMPLETED' ? 'good' : x.state === 'CANCELLED' ? 'bad' : 'under-way'
              )
            },
            words.states[x.state] ?? x.state.toLowerCase()
          )
        )
      );
    })
  );
}

// -- ledger ---------------------------------------------------------------------------------------

function Ledger({ team }) {
  const words = texts.team;
  if (!team.ledger.length)
    return empty(words.emptyLedger, words.emptyLedgerHelp);
  return div(
    {},
    div(
      { class: 'tiles' },
      ...team.balances.map(x =>
        tile(words.balance, money(x), words.now, Number(x.minor_units) < 0 ? 'bad' : 'good')
      ),
      ...team.totals.map(x =>
        tile(words.kinds[x.kind] ?? x.kind, money(x.amount), words.ever, '')
      )
    ),
    div(
      { class: 'card flush' },
      table(
        { class: 'ledger' },
        caption({ class: 'unseen' }, words.entries),
        thead(
          {},
          tr({}, th({ scope: 'col' }, words.entry), th({ scope: 'col', class: 'n' }, words.amount))
        ),
        tbody(
          {},
          ...[...team.ledger]
            .reverse()
            .map((x, i) =>
              tr(
                { key: team.ledger.length - i },
                th(
                  { scope: 'row' },
                  strong({}, words.kinds[x.kind] ?? x.kind),
                  span({ class: 'reference' }, x.reference)
                ),
                td(
                  { class: classes('n', Number(x.amount?.minor_units) < 0 ? 'minus' : 'plus') },
                  money(x.amount)
                )
              )
            )
        )
      )
    ),
    p(
      { class: 'quiet' },
      team.ledger.length === 64 ? words.newest : ''
    )
  );
}

// -- the page -------------------------------------------------------------------------------------

const record = x => `${x.won}–${x.drawn}–${x.lost}`;

const placeOf = (standings, row) =>
  texts.team.place(
    positionOf(standings, row),
    ranking(standings, row).length,
    tiedWith(standings, row).length > 1
  );

function cupTile(cup, team) {
  const { title, detail, isGood } = progressOf(cup, team);
  const name = a({ href: toLeague(cup, 'table') }, cup.league_name);
  return tile(name, title, detail || undefined, classes('cup-tile', isGood && 'good'));
}

/** A cup's guest, which the league may know only by its name there. */
function guestOf(cups, key) {
  const entered = cups[0]?.teams.find(x => x.team === key);
  return entered && { ...entered, squad: [], former_players: [], ledger: [] };
}

export function TeamPage({ where, site }) {
  const words = texts.team;
  const [key, part = 'results'] = where.rest;
  const source = read(leagueOf(where) + 'teams/' + encodeURIComponent(key ?? ''));
  const cups = cupsOf(where, key);
  const team = source.data ?? (source.problem?.status === 404 && guestOf(cups, key));
  const isKnown = isCup(where) !== undefined;
  const missing = !(team && isKnown) && instead({ problem: source.problem }, words.theTeam, 8);
  if (missing)
    return div(
      {},
      div({ class: 'heading' }, h1({ tabindex: '-1', id: 'heading' }, words.title)),
      missing
    );
  const division = divisionOf(where, key, team.league);
  const ofDivision = what => (division ? read(leaguePath(division) + what) : {});
  const table_ = ofDivision('table');
  const stats = ofDivision('stats');
  const positions = ofDivision('positions');
  const rows = table_.data?.rows ?? [];
  const row = rows.find(x => x.team === key);
  const own = stats.data?.teams.find(x => x.team === key);
  const names = teamNames(where);
  const office = loadedOffice();
  const body =
    { results: Results, squad: Squad, transfers: Transfers, ledger: Ledger }[part] ?? Results;
  return div(
    { class: 'team-page' },
    div(
      { class: 'team-head' },
      crest(key, team.name, 64),
      div(
        {},
        h1({ tabindex: '-1', id: 'heading' }, team.name),
        p(
          { class: 'quiet' },
          [
            team.stadium,
            team.relegated ? words.left : '',
            row ? divisionName(division) : '',
            row && table_.data.results > 0 ? placeOf(table_.data, row) : ''
          ]
            .filter(Boolean)
            .join(' · ')
        ),
        own && p({}, formMarks(own.form))
      ),
      el(PageTools, {})
    ),
    row &&
      div(
        { class: 'tiles' },
        tile(words.points, number(row.points), words.from(row.played)),
        tile(
          words.goals,
          `${row.goals_for}${texts.dash}${row.goals_against}`,
          signed(row.goals_for - row.goals_against)
        ),
        own &&
          tile(
            words.atHome,
            record(own.home),
            words.countOfGoals(own.home.goals_for, own.home.goals_against)
          ),
        own &&
          tile(
            words.away,
            record(own.away),
            words.countOfGoals(own.away.goals_for, own.away.goals_against)
          )
      ),
    cups.length > 0 &&
      div(
        { class: 'tiles', role: 'group', 'aria-label': words.cups },
        ...cups.map(x => cupTile(x, key))
      ),
    nav(
      { class: 'tabs', 'aria-label': words.about },
      ...Object.entries(words.parts)
        .filter(([x]) => x !== 'ledger' || team.ledger.length > 0 || x === part)
        .filter(([x]) => x !== 'transfers' || x === part || showsTransfers(where, key))
        .map(([x, name]) => navLink(toLeague(where, 'team', key, x), x === part, name))
    ),
    part === 'transfers' && office && el(office.Offers, { where, names, team: key }),
    el(body, {
      key: part,
      where,
      team,
      names,
      division,
      cups,
      stats: stats.data,
      positions: positions.data
    }),
    site?.shown_elsewhere &&
      part === 'results' &&
      el(EmbedHelp, {
        where,
        path: `fixtures?team=${encodeURIComponent(key)}`,
        title: team.name.replaceAll('"', '')
      })
  );
}
