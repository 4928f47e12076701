// A league's home page. It needs one read.
import { read } from '../components/data.js';
import { a, div, el, Fragment, h1, h2, h3, li, option, p, section, select, span, ul } from '../components/elements.js';
import { texts as shared } from '../components/language.js';
import { phraseText } from '../components/phrases.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { leagueTable } from '../tables/league_table.js';
import { matchLine } from '../shared/match_list.js';
import { crestImage } from '../shared/league_crest.js';
import { localDate } from '../shared/league_time.js';
import { followedTeams } from '../shared/remembered.js';
import { go, to, toLeague } from '../shared/route.js';
import { dayOfSeason, withoutSeason } from '../shared/words.js';
import { noticeView } from '../notices/notice.js';
import { texts } from './texts/home.js';

/** A notice is announced above the matches for a week. */
const newNoticeMs = 7 * 24 * 60 * 60 * 1000;

/** Tables that are shown when a league is too large for all its divisions to be. */
const mostTables = 4;

/** Tables that a desktop shows beside the matches. The others follow below. */
const tablesBeside = 3;

/** A phone lists only these results, so that its first screen reaches the next matches or a table. */
const mostResultsOnPhone = 4;

/** @param {Api.HomeCompetition} competition */
const nameOf = ({ name, age_group }) => (name.includes(age_group) ? '' : age_group + ' ') + withoutSeason(name);

/**
 * @param {string} href
 * @param {string} words
 */
const more = (href, words) => a({ class: 'more', href }, words);

/** @param {Api.HomeCompetition[]} competitions */
function teamFinder(competitions) {
  const groups = competitions
    .filter(x => x.teams.length > 0)
    .map(x =>
      el(
        'optgroup',
        { label: nameOf(x) },
        x.teams.map(y => option({ value: toLeague(x, 'team', y.team) }, y.name))
      )
    );
  // A key changes a closed list's value at once, so a keyboard user confirms their choice with Enter.
  const onChange = ({ currentTarget: list }) => list.dataset.typing || (list.value && go(list.value));
  const onKeyDown = event => {
    event.currentTarget.dataset.typing = event.key === 'Enter' ? '' : 'yes';
    onChange(event);
  };
  const onKeyUp = event => delete event.currentTarget.dataset.typing;
  return (
    groups.length > 0 &&
    select(
      { 'aria-label': texts.findTeam, onChange, onKeyDown, onKeyUp, onBlur: onKeyUp },
      option({ value: '' }, texts.findTeam),
      groups
    )
  );
}

/** @param {Api.LeagueHome} home */
const banner = home =>
  div(
    { class: 'league-banner' },
    crestImage(home),
    div({ class: 'grow' }, h1({ id: 'heading', tabindex: '-1' }, withoutSeason(home.name)), home.season),
    div(
      { class: 'team-finder' },
      followedTeams()
        .filter(x => x.pyramid === home.pyramid)
        .map(x => linkButton([crest(x.team, x.name, 20), x.name], to('team', x.pyramid, x.team))),
      home.more_competitions > 0 ? linkButton(texts.search, to('search')) : teamFinder(home.competitions)
    )
  );

/**
 * @param {string} title
 * @param {Api.HomeMatch[]} matches
 * @param {Api.HomeCompetition[]} competitions
 */
function matchCard(title, matches, competitions) {
  if (matches.length === 0) return null;
  /** @param {Api.HomeMatch} match */
  const line = ({ league, season, fixture, home_name, away_name }) => {
    const names = new Map([
      [fixture.home, home_name],
      [fixture.away, away_name]
    ]);
    return el(Fragment, { key: fixture.number }, matchLine({ league, season, rules: {} }, names, fixture));
  };
  const dates = [...new Set(matches.map(x => x.fixture.date))];
  const groups = dates.flatMap(date =>
    competitions.map(competition => {
      const own = matches.filter(x => x.fixture.date === date && x.league === competition.league);
      const words = [date && dayOfSeason(date), competitions.length > 1 && nameOf(competition)]
        .filter(Boolean)
        .join(' · ');
      return own.length > 0 && [words && h3({ class: 'day' }, words), ul({ class: 'compact' }, own.map(line))];
    })
  );
  // A tournament's schedule has no view of the whole league's day.
  const linked = matches.find(x => competitions.some(y => y.league === x.league && !y.cup)) ?? matches[0];
  return card(title, groups, more(`${toLeague(linked, 'fixtures')}?day=${dates[0]}`, texts.allMatches));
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
function headlines({ pyramid, notices: [notice], entry_forms: titles = [] }) {
  const line = (words, link) => p({ class: 'headline' }, span({}, words), link);
  return [
    Date.now() - Number(notice?.posted_ms) < newNoticeMs &&
      line(notice.title, more(to('notices', pyramid), texts.readNotice)),
    titles.length > 0 && line(`${texts.entriesOpen}: ${titles.join(' · ')}`, more(to('enter', pyramid), texts.enter))
  ];
}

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
  const { pyramid, notices, results, fixtures, competitions, more_competitions: hidden } = source.data;
  const who = office?.me();
  const isAdmin = office?.isOfficial(who, pyramid);
  // The set-up page creates another league for an account that belongs to none.
  const maySetUp = isAdmin && who.account.startsWith(pyramid + '/');
  const cups = competitions.filter(x => x.cup);
  const tables = competitions.filter(x => x.table).slice(0, hidden > 0 ? mostTables : Infinity);
  const withoutTable = competitions.filter(x => !x.cup && !x.table);
  const isMatchday = fixtures[0]?.fixture.date === localDate(Date.now());
  const latest =
    !isMatchday && matchMedia('(max-width: 620px)').matches ? results.slice(0, mostResultsOnPhone) : results;
  const matches = [matchCard(texts.results, latest, competitions), matchCard(texts.next, fixtures, competitions)];
  const toNotices = more(to('notices', pyramid), isAdmin ? texts.writeNotice : texts.allNotices);
  return div(
    { class: 'league-home' },
    banner(source.data),
    headlines(source.data),
    competitions.length === 0 &&
      empty(texts.noSeason, texts.noSeasonHelp, maySetUp && linkButton(texts.setUp, '#/office/new')),
    div(
      { class: 'home-columns' },
      isMatchday ? matches.reverse() : matches,
      tables.length > 0 && div({}, tables.slice(0, tablesBeside).map(tableCard))
    ),
    div(
      { class: 'home-columns' },
      tables.slice(tablesBeside).map(tableCard),
      withoutTable.length > 0 &&
        card(
          texts.fixturesOnly,
          p(
            { class: 'home-links' },
            withoutTable.map(x => more(toLeague(x, 'fixtures'), nameOf(x)))
          )
        ),
      cups.length > 0 && card(texts.cups, ul({}, cups.map(cupLine))),
      // Clubs may have notices that are not public.
      (who || notices.length > 0) &&
        card(
          texts.notices,
          notices.map(x => noticeView(x, 'h3')),
          toNotices
        )
    ),
    hidden > 0 && p({}, texts.more(hidden + competitions.length - tables.length - withoutTable.length - cups.length))
  );
}
