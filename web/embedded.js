// The table, or the next matches, within somebody else's web site: /embed/LEAGUE/table and
// /embed/LEAGUE/fixtures, with ?team=KEY for those of one team. What one clicks opens beside it.
import { a, div, el, h2, p, render, ul } from './components/elements.js';
import { begin, read, startReading } from './components/data.js';
import { oncePerFrame } from './components/frame.js';
import { offerLanguages, texts } from './components/language.js';
import { leagueTable } from './league_table.js';
import { wear } from './look.js';
import { byDay, comingLine, matchLine } from './match_list.js';
import { isScheduled } from './match_rules.js';
import { instead } from './components/pieces.js';
import { leaguePath, toLeague } from './route.js';
import './phrase_rules.js';
import { translations } from './texts/translations.js';
import { withoutSeason } from './words.js';

offerLanguages(translations);

const minuteMs = 60000;
const listed = 6;

const [, , league = '', what = ''] = location.pathname.split('/').map(decodeURIComponent);
const query = new URLSearchParams(location.search);
const theme = query.get('theme');
if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
const isDark = () =>
  (theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';

const leagueOf = `/v1/leagues/${encodeURIComponent(league)}/`;

function Matches({ where }) {
  const source = read(leaguePath(where) + 'fixtures');
  const missing = instead(source, texts.fixtures.theFixtures, 4);
  if (missing) return missing;
  const team = query.get('team');
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  const own = source.data.fixtures
    .filter(x => !team || x.home === team || x.away === team)
    .sort(byDay);
  const coming = own.filter(isScheduled).slice(0, listed);
  const played = own
    .filter(x => x.score)
    .slice(-listed)
    .reverse();
  const part = (title, list, line) =>
    list.length > 0 && [
      h2({ key: title }, title),
      ul(
        { key: title + 's', class: 'matches' },
        ...list.map(x => line(where, names, x))
      )
    ];
  return div(
    { class: 'inset' },
    part(texts.table.next, coming, comingLine),
    part(texts.table.latest, played, matchLine)
  );
}

function Table({ where }) {
  const source = read(leaguePath(where) + 'table');
  const missing = instead(source, texts.table.theTable, 10);
  if (missing) return missing;
  return div(
    {},
    leagueTable({
      where,
      data: source.data,
      season: read(leaguePath(where) + 'fixtures').data,
      stats: read(leaguePath(where) + 'stats').data
    })
  );
}

function Embedded() {
  startReading();
  wear(read(leagueOf + 'site').data, isDark());
  // The season that is being played, without a word from whoever put the line into his page.
  const teams = read(leagueOf + 'teams');
  const missing = instead(teams, texts.frame.thePage, 6);
  if (missing) return missing;
  const where = { league, season: teams.data.season };
  const name = read(leaguePath(where) + 'table').data?.league_name ?? '';
  return div(
    { class: 'card flush' },
    p(
      { class: 'embedded-title' },
      a({ href: toLeague(where, 'table') }, `${withoutSeason(name)} ${where.season}`)
    ),
    el(what === 'fixtures' ? Matches : Table, { where })
  );
}

const root = document.getElementById('app');
const draw = oncePerFrame(() => render(el(Embedded, {}), root));

begin(draw, minuteMs);
draw();
