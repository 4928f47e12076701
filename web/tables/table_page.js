// Where a visitor begins: the table, what was played, and what comes next.
import { a, div, el, h2, p, section, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { divisionHeading } from '../shared/division_heading.js';
import { texts } from '../components/language.js';
import { later, loadSignedInTexts, savesReads } from '../shared/lazy.js';
import { leagueTable } from './league_table.js';
import { byDay, comingLine, isUpcoming, matchLine } from '../shared/match_list.js';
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

/** The results, and the scheduled matches, that the first view asks for. Some may be overdue. */
const nearest = 24;

/**
 * The whole fixture list is several times the size of all the page's other data. It is read only if
 * its nearest matches are not enough, or to be saved for the other pages' use without a connection.
 * @param {import('../shared/route.js').Where} where
 * @returns {Api.FixtureList | undefined}
 */
function readFixtures(where) {
  const path = /** @type {const} */ (`${leaguePath(where)}fixtures`);
  const whole = savesReads() && read(path).data;
  if (whole) return whole;
  const part = read(`${path}?nearest=${nearest}`);
  const scheduled = part.data?.fixtures.filter(isScheduled) ?? [];
  const isShort = scheduled.length >= nearest && scheduled.filter(isUpcoming).length < listed;
  // A gateway of an earlier release refuses the parameter.
  return ((isShort || part.problem?.code === 'invalid-argument') && read(path).data) || part.data;
}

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
  const fixtures = readFixtures(where);
  const positions = read(`${leaguePath(where)}positions`);
  const missing = instead(source, words.theTable, 20);
  if (missing) return div({}, divisionHeading(where, words.title), missing);
  const { rows, results, fixtures: all, complete } = source.data;
  const names = new Map(fixtures?.teams.map(x => [x.team, x.name]));
  const withRules = { ...where, rules: fixtures?.rules ?? {} };
  const list = [...(fixtures?.fixtures ?? [])].sort(byDay);
  const news = list.filter(x => x.score).slice(-listed);
  const coming = list.filter(isUpcoming).slice(0, listed);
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
              season: fixtures,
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
            coming.map(x => comingLine(withRules, names, x)),
            ''
          ),
        matches(
          words.latest,
          news.reverse().map(x => matchLine(withRules, names, x)),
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
