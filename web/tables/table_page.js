// Where a visitor begins: the table, what was played, and what comes next.
import { a, div, el, h2, p, section, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { divisionHeading } from '../shared/division_heading.js';
import { texts } from '../components/language.js';
import { later, loadSignedInTexts } from '../shared/lazy.js';
import { leagueTable } from './league_table.js';
import { byDay, comingLine, matchLine, teamNames } from '../shared/match_list.js';
import { isScheduled } from '../shared/match_rules.js';
import { empty, instead } from '../components/pieces.js';
import { progress } from '../shared/league_pieces.js';
import { isAdministrator, nextStep } from '../shared/next_step.js';
import { PageTools } from '../shared/page_tools.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { number } from '../components/formats.js';
import { actualMoves } from './table_moves.js';

const EmbedHelp = later(() => import('../embedding/embed_help.js').then(x => x.EmbedHelp), true);

const listed = 6;

const matches = (title, list, none, ...more) =>
  section(
    { class: 'card side-card', 'aria-label': title },
    h2({}, title),
    list.length ? ul({ class: 'matches compact' }, ...list) : p({ class: 'quiet' }, none),
    ...more
  );

const Ties = later(() => loadSignedInTexts().then(async () => (await import('../rules/ties.js')).Ties), true);

/** @param {{where: import('../shared/route.js').Where, site?: Api.Site}} properties */
export function TablePage({ where, site }) {
  const words = texts.table;
  const source = read(`${leaguePath(where)}table`);
  const stats = read(`${leaguePath(where)}stats`);
  const fixtures = read(`${leaguePath(where)}fixtures`);
  const positions = read(`${leaguePath(where)}positions`);
  const missing = instead(source, words.theTable, 20);
  if (missing) return div({}, divisionHeading(where, words.title), missing);
  const { rows, results, fixtures: all, complete } = source.data;
  const names = teamNames(where);
  const list = [...(fixtures.data?.fixtures ?? [])].sort(byDay);
  const news = list.filter(x => x.score).slice(-listed);
  const coming = list.filter(isScheduled).slice(0, listed);
  return div(
    { class: 'table-page' },
    divisionHeading(
      where,
      words.title,
      progress(results, all, complete ? words.complete : words.progress(number(results), number(all), all)),
      el(PageTools, {})
    ),
    isAdministrator(where) && el(Ties, { where }),
    div(
      { class: 'columns' },
      div(
        { class: 'card flush' },
        rows.length === 0
          ? empty(words.noTeams, words.noTeamsHelp, nextStep(where, 'teams'))
          : leagueTable({
              where,
              data: source.data,
              season: fixtures.data,
              stats: stats.data,
              positions: positions.data,
              correct: actualMoves
            })
      ),
      div(
        { class: 'beside' },
        coming.length > 0 &&
          matches(
            words.next,
            coming.map(x => comingLine(where, names, x)),
            ''
          ),
        matches(
          words.latest,
          news.reverse().map(x => matchLine(where, names, x)),
          words.noneYet,
          a({ class: 'more', href: toLeague(where, 'fixtures') }, words.all),
          a({ class: 'more next', href: toLeague(where, 'positions') }, words.positions),
          !complete &&
            !site?.without_forecast &&
            a({ class: 'more next', href: toLeague(where, 'forecast') }, words.forecast),
          a({ class: 'more next', href: toLeague(where, 'seasons') }, words.seasons)
        )
      )
    ),
    site?.shown_elsewhere && el(EmbedHelp, { where, path: 'table', title: words.title })
  );
}
