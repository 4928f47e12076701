// A league's home page. It needs one read.
import { read } from '../components/data.js';
import { a, details, div, el, Fragment, h2, h3, li, p, section, span, summary, ul } from '../components/elements.js';
import { texts as shared } from '../components/language.js';
import { phraseText } from '../components/phrases.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { leagueTable } from '../tables/league_table.js';
import { matchLine } from '../shared/match_list.js';
import { to, toLeague } from '../shared/route.js';
import { dayOfSeason, withoutSeason } from '../shared/words.js';
import { noticeView } from '../notices/notice.js';
import { texts } from './texts/home.js';

/** With more teams than this, visitors choose a division first. */
const mostListedTeams = 16;

/** Tables that are shown when a league is too large for all its divisions to be. */
const mostTables = 4;

/** @param {Api.HomeCompetition} competition */
const nameOf = ({ name, age_group }) => (name.includes(age_group) ? '' : age_group + ' ') + withoutSeason(name);

/**
 * @param {string} href
 * @param {string} words
 */
const more = (href, words) => a({ class: 'more', href }, words);

/** @param {Api.HomeCompetition} competition */
const teamLinks = competition =>
  ul(
    { class: 'team-links' },
    competition.teams.map(x =>
      li({}, a({ href: toLeague(competition, 'team', x.team) }, crest(x.team, x.name, 20), x.name))
    )
  );

/** @param {Api.HomeCompetition[]} competitions */
function teamFinder(competitions) {
  const all = competitions.filter(x => x.teams.length > 0);
  const isLarge = all.length > 1 && all.flatMap(x => x.teams).length > mostListedTeams;
  /** @param {Api.HomeCompetition} x */
  const group = x =>
    isLarge
      ? details({ key: x.league }, summary({}, nameOf(x)), teamLinks(x))
      : [all.length > 1 && h3({ class: 'day' }, nameOf(x)), teamLinks(x)];
  return all.length > 0 && card(texts.findTeam, div({ class: 'team-finder' }, all.map(group)));
}

/**
 * @param {string} title
 * @param {Api.HomeMatch[]} matches
 * @param {Api.HomeCompetition[]} competitions
 */
function matchCard(title, matches, competitions) {
  const isMixed = competitions.length > 1;
  /** @param {Api.HomeMatch} match */
  const line = ({ league, season, fixture, home_name, away_name }) => {
    const names = new Map([
      [fixture.home, home_name],
      [fixture.away, away_name]
    ]);
    const note = isMixed
      ? nameOf(/** @type {Api.HomeCompetition} */ (competitions.find(x => x.league === league)))
      : '';
    return el(
      Fragment,
      { key: league + fixture.number },
      matchLine({ league, season, rules: {} }, names, fixture, note)
    );
  };
  const days = [...new Set(matches.map(x => x.fixture.date))].map(date => [
    date && h3({ class: 'day' }, dayOfSeason(date)),
    ul({}, matches.filter(x => x.fixture.date === date).map(line))
  ]);
  const links = competitions
    .filter(x => matches.some(y => y.league === x.league))
    .map(x => more(toLeague(x, 'fixtures'), texts.allMatches + (isMixed ? ': ' + nameOf(x) : '')));
  return matches.length > 0 && card(title, days, p({ class: 'home-links' }, links));
}

/** @param {Api.HomeCompetition} division */
function tableCard(division) {
  const { table, more_rows: hidden } = division;
  const all = hidden ? texts.fullTable(table.rows.length + hidden) : texts.table;
  return section(
    { class: 'card flush', key: division.league },
    h2({ class: 'inset' }, nameOf(division), ' ', span({ class: 'day' }, division.season)),
    leagueTable({ where: division, data: table, isPlain: true }),
    p(
      { class: 'legend home-links' },
      more(toLeague(division, 'table'), all),
      more(toLeague(division, 'fixtures'), texts.allMatches)
    )
  );
}

/** @param {Api.LeagueHome} home An earlier release's has no `entry_forms`. */
const entryCard = ({ pyramid, entry_forms: titles = [] }) =>
  titles.length > 0 && card(texts.entriesOpen, p({}, titles.join(' · ')), more(to('enter', pyramid), texts.enter));

/** @param {Api.HomeCompetition} cup */
const cupLine = cup =>
  li(
    { class: 'home-cup' },
    more(toLeague(cup, 'table'), nameOf(cup)),
    span(
      { class: 'quiet' },
      cup.winner ? texts.wonBy(cup.winner.name) : phraseText(cup.round_phrase, cup.round) || texts.finished
    )
  );

/**
 * A private league's footer has no links for a visitor, who may want to read them before signing in.
 * @param {string} pyramid
 * @param {any} problem Why the league cannot be shown.
 */
function otherLinks(pyramid, problem) {
  const legal = problem.status === 401 && read(`/v1/pyramids/${encodeURIComponent(pyramid)}/legal`).data;
  return p(
    { class: 'home-links' },
    more(to('search'), texts.search),
    ['privacy', 'legal'].map(x => legal?.[x + '_notice'] && more(to(x, pyramid), shared.frame[x]))
  );
}

/** @param {{where: import('../shared/route.js').Where, office: any}} properties */
export function HomePage({ where, office }) {
  const source = read(`/v1/pyramids/${encodeURIComponent(where.pyramid)}/home`);
  const missing = instead(source, texts.theLeague, 12);
  if (missing)
    return div({}, heading('Touchline'), missing, source.problem && otherLinks(where.pyramid, source.problem));
  const { pyramid, name, notices, competitions, more_competitions: hidden } = source.data;
  const who = office?.me();
  const isAdmin = office?.isOfficial(who, pyramid);
  // The set-up page creates another league for an account that belongs to none.
  const maySetUp = isAdmin && who.account.startsWith(pyramid + '/');
  const cups = competitions.filter(x => x.cup);
  const tables = competitions.filter(x => x.table).slice(0, hidden > 0 ? mostTables : Infinity);
  const withoutTable = competitions.filter(x => !x.cup && !x.table);
  const toNotices = more(to('notices', pyramid), isAdmin ? texts.writeNotice : texts.allNotices);
  return div(
    { class: 'league-home' },
    // Clubs may have notices that are not public.
    heading(withoutSeason(name), who && notices.length === 0 && toNotices),
    entryCard(source.data),
    notices.length > 0 &&
      card(
        texts.notices,
        notices.map(x => noticeView(x, 'h3')),
        toNotices
      ),
    competitions.length === 0 &&
      empty(texts.noSeason, texts.noSeasonHelp, maySetUp && linkButton(texts.setUp, '#/office/new')),
    hidden > 0
      ? card(
          texts.findTeam,
          p({}, texts.more(hidden + competitions.length - tables.length - withoutTable.length - cups.length)),
          linkButton(texts.search, to('search'), 'main')
        )
      : teamFinder(competitions),
    div(
      { class: 'home-columns' },
      matchCard(texts.next, source.data.fixtures, competitions),
      matchCard(texts.results, source.data.results, competitions)
    ),
    div({ class: 'home-columns' }, tables.map(tableCard)),
    withoutTable.length > 0 &&
      card(
        texts.fixturesOnly,
        p(
          { class: 'home-links' },
          withoutTable.map(x => more(toLeague(x, 'fixtures'), nameOf(x)))
        )
      ),
    cups.length > 0 && card(texts.cups, ul({}, cups.map(cupLine)))
  );
}
