// The table, or the next matches, within somebody else's web site: /embed/LEAGUE/table and
// /embed/LEAGUE/fixtures, with ?team=KEY for those of one team. What one clicks opens beside it.
// A cup has /embed/CUP/bracket in place of the table, and /embed/CUP/groups.
import { a, div, el, h1, h2, main, render, ul } from './components/elements.js';
import { begin, read, startReading } from './components/data.js';
import { oncePerFrame, staleBanner } from './components/frame.js';
import { offerLanguages, texts } from './components/language.js';
import { withStyles } from './components/load_style.js';
import { roundOfMatch } from './shared/cup_words.js';
import { hidesResults, isCup, leagueEntry, readCup, readLeague } from './shared/league_data.js';
import { leagueTable } from './tables/league_table.js';
import { wear } from './shared/look.js';
import { byDay, isUpcoming, matchLine } from './shared/match_list.js';
import { isPlayed } from './shared/match_rules.js';
import { empty, instead } from './components/pieces.js';
import { leaguePath, toLeague } from './shared/route.js';
import './shared/phrase_rules.js';
import './texts/pages.js';
import { translations } from './texts/translations.js';
import { dayOfSeason, withoutSeason } from './shared/words.js';

const minuteMs = 60000;
const listed = 6;

const [, , league = '', what = ''] = location.pathname.split('/').map(decodeURIComponent);
const query = new URLSearchParams(location.search);
const theme = query.get('theme');
if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
const isDark = () => (theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';

const leagueOf = /** @type {const} */ (`/v1/leagues/${encodeURIComponent(league)}/`);

/** @param {{where: any, cup: Api.Cup}} properties */
function Matches({ where, cup }) {
  const source = read(`${leaguePath(where)}fixtures`);
  const missing = instead(source, texts.fixtures.theFixtures, 4);
  if (missing) return missing;
  const team = query.get('team');
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  const own = source.data.fixtures.filter(x => !team || x.home === team || x.away === team).sort(byDay);
  const coming = own.filter(isUpcoming).slice(0, listed);
  const played = own.filter(isPlayed).slice(-listed).reverse();
  if (!coming.length && !played.length)
    return empty(texts.fixtures.none, cup ? texts.cup.noMatchesHelp : texts.fixtures.noneHelp);
  /** @param {Api.Fixture} x */
  const noteOf = x => [cup && roundOfMatch(cup, x), !x.score && dayOfSeason(x.date)].filter(Boolean).join(' · ');
  /** @param {Api.Fixture[]} list */
  const part = (title, list) =>
    list.length > 0 && [
      h2({ key: title }, title),
      ul({ key: title + 's', class: 'matches' }, ...list.map(x => matchLine(where, names, x, noteOf(x))))
    ];
  return div(
    { class: 'inset' },
    part(texts.table.next, coming),
    part(hidesResults(where) ? texts.fixtures.lastPlayed : texts.table.latest, played)
  );
}

function Table({ where }) {
  const source = read(`${leaguePath(where)}table`);
  const missing = instead(source, texts.table.theTable, 10);
  if (missing) return missing;
  return div(
    {},
    leagueTable({
      where,
      data: source.data,
      season: read(`${leaguePath(where)}fixtures`).data,
      stats: read(`${leaguePath(where)}stats`).data
    })
  );
}

/** @type {typeof import('./cups/embedded_views.js') | undefined} */
let cupViews;
/** @type {Promise<void> | undefined} */
let cupViewsLoading;

/** Loads the style sheet too, which a division does not need. */
async function loadCupViews() {
  cupViews = await withStyles(() => import('./cups/embedded_views.js'));
  draw();
}

function Cup({ where }) {
  cupViewsLoading ??= loadCupViews();
  const source = readCup(where);
  const missing = instead(cupViews ? source : {}, texts.cup.theCup, 10);
  if (missing || !cupViews) return missing;
  const cup = source.data;
  const view = hidesResults(where) ? 'fixtures' : what;
  if (view === 'fixtures' && !cup.format.tournament) return el(Matches, { where, cup });
  return el(cupViews.CupView, { cup, view, team: query.get('team') });
}

const titled = (where, name, content) =>
  div(
    { class: 'card flush' },
    h1({ class: 'embedded-title' }, a({ href: toLeague(where, 'table') }, `${withoutSeason(name)} ${where.season}`)),
    el(content, { where })
  );

function Embedded() {
  startReading();
  wear(read(`${leagueOf}site`).data, isDark());
  const leagues = readLeague(league);
  if (!leagues.data && !leagues.problem) return instead(leagues, texts.frame.thePage, 6);
  const entry = leagueEntry(league);
  if (entry?.cup) return titled({ league, season: entry.seasons.at(-1) }, entry.name, Cup);
  // The season that is being played, without a word from whoever put the line into his page.
  const teams = read(`${leagueOf}teams`);
  const missing = instead(teams, texts.frame.thePage, 6);
  if (missing) return missing;
  const where = { league, season: teams.data.season };
  if (hidesResults(where)) return titled(where, entry?.name ?? '', Matches);
  const name = read(`${leaguePath(where)}table`).data?.league_name ?? '';
  return titled(where, name, isCup(where) ? Cup : what === 'fixtures' ? Matches : Table);
}

const root = document.getElementById('app');
const draw = oncePerFrame(() => render(main({}, staleBanner(), el(Embedded, {})), root));

offerLanguages(translations).then(() => {
  begin(draw, minuteMs);
  draw();
});
