// The frame of the page: where one is, what is around every page, and what is said aloud.
import {
  a,
  button,
  classes,
  div,
  el,
  footer,
  header,
  main,
  nav,
  p,
  render,
  span,
  strong,
  svg,
  path,
  circle,
  unseen
} from './components/elements.js';
import { holder } from './components/account.js';
import {
  afterEarlyReplies,
  begin,
  connection,
  isStreaming,
  read,
  setStreaming,
  startReading
} from './components/data.js';
import { isCup, leagueChanged, leagueEntry, readCup } from './league_data.js';
import { Picker } from './league_picker.js';
import { EventStream } from './components/events.js';
import { accountIcon, Banner, Guard, oncePerFrame } from './components/frame.js';
import { FixturesPage } from './fixtures_page.js';
import { language, languages, offerLanguages, speak, texts } from './components/language.js';
import { adminPart, later, loadOffice } from './lazy.js';
import { loadStyle } from './components/load_style.js';
import { wear, writtenSite } from './look.js';
import { empty, heading, icon, instead } from './components/pieces.js';
import {
  current,
  followLinks,
  go,
  leaguePath,
  mayLeave,
  replace,
  settle,
  to,
  toLeague
} from './route.js';
import { navLink } from './components/address.js';
import { TablePage } from './table_page.js';
import { tiedWith } from './table_positions.js';
import './phrase_rules.js';
import { translations } from './texts/translations.js';
import { leagueName } from './division_heading.js';
import { todayInWords, withoutSeason } from './words.js';

offerLanguages(translations);

const leaguePages = {
  table: TablePage,
  fixtures: FixturesPage,
  match: later(() => import('./match_page.js').then(x => x.MatchPage)),
  positions: later(() => import('./positions_page.js').then(x => x.PositionsPage)),
  forecast: later(() => import('./forecast_page.js').then(x => x.ForecastPage)),
  scorers: later(() => import('./scorers_page.js').then(x => x.ScorersPage)),
  team: later(() => import('./team_page.js').then(x => x.TeamPage)),
  player: later(() => import('./player_page.js').then(x => x.PlayerPage)),
  seasons: later(() => import('./seasons_page.js').then(x => x.SeasonsPage))
};
const CupPage = later(async () => {
  const pages = await import('./cup/pages.js');
  await pages.cupStyle;
  return pages.CupPage;
});
/** The pages that are the same for a cup as for a division. */
const sharedPages = ['match', 'scorers', 'team', 'player', 'seasons'];
const AccountPage = later(() => import('./account_page.js').then(x => x.AccountPage));
const AdminPage = adminPart('AdminPage');
const ClusterPage = later(() =>
  Promise.all([
    import('./operator/cluster_pages.js'),
    loadStyle('/page/operator/cluster.css')
  ]).then(([x]) => x.ClusterPage)
);

/** Where a page is entered in the navigation that has no entry of its own. */
const entryOf = { team: 'table', seasons: 'table', match: 'fixtures', player: 'scorers' };

const drawings = {
  table: ['M4 6h16', 'M4 12h16', 'M4 18h10'],
  bracket: ['M3 5h5v6H3', 'M8 8h5v8H8', 'M3 13h5v6H3', 'M13 12h8'],
  fixtures: ['M5 5h14v15H5z', 'M5 10h14', 'M9 3v4', 'M15 3v4'],
  forecast: ['M4 19h16', 'M6 16c3 0 3-9 6-9s3 9 6 9'],
  positions: ['M4 19V5', 'M4 19h16', 'M7 15l4-5 4 3 5-7'],
  scorers: [
    'M8 4h8v6a4 4 0 0 1-8 0z',
    'M12 14v4',
    'M8 20h8',
    'M8 6H4c0 3 1.5 5 4 5',
    'M16 6h4c0 3-1.5 5-4 5'
  ],
  light: [
    'M12 8a4 4 0 1 0 .01 0',
    'M12 2v2',
    'M12 20v2',
    'M2 12h2',
    'M20 12h2',
    'M5 5l1.5 1.5',
    'M17.5 17.5L19 19',
    'M19 5l-1.5 1.5',
    'M6.5 17.5L5 19'
  ],
  dark: ['M20 14.5A8.5 8.5 0 1 1 9.5 4a7 7 0 0 0 10.5 10.5z'],
  account: accountIcon,
  club: ['M5 4h14v9c0 4-3 6-7 8-4-2-7-4-7-8z', 'M9 12l2 2 4-4'],
  referee: ['M5 5h14v15H5z', 'M9 3v4', 'M15 3v4', 'M8.5 13l2.5 2.5 4.5-5']
};

// -- light and dark -------------------------------------------------------------------------------

const systemDark = matchMedia('(prefers-color-scheme: dark)');
const isDark = () =>
  (document.documentElement.dataset.theme ?? (systemDark.matches ? 'dark' : 'light')) === 'dark';

function toggleTheme() {
  const chosen = isDark() ? 'light' : 'dark';
  document.documentElement.dataset.theme = chosen;
  try {
    localStorage.setItem('touchline.theme', chosen);
  } catch {
    // Then it lasts until the page is loaded again.
  }
  dispatchEvent(new Event('touchline-theme'));
  draw();
}

// -- what is around every page --------------------------------------------------------------------

const leagueOf = where => `/v1/leagues/${encodeURIComponent(where.league)}/`;

/** A crest is there for everybody, or for nobody: pictures show no token. */
const crestOf = (where, site) =>
  site?.crest > 0 && !site.hasNoPicture ? `${leagueOf(where)}crest/image?v=${site.crest}` : '';

const logo = (where, site) => {
  const crest = crestOf(where, site);
  return a(
    { class: 'logo', href: where.league ? toLeague(where, 'table') : '/', 'aria-label': texts.frame.toTheStart },
    crest
      ? el('img', {
          src: crest,
          alt: '',
          onError: () => {
            site.hasNoPicture = true;
            draw();
          }
        })
      : svg(
          { viewBox: '0 0 32 32', width: 28, height: 28, 'aria-hidden': 'true' },
          path({ d: 'M6 4v24M6 16h22', class: 'logo-line' }),
          path({ d: 'M6 7a9 9 0 0 1 0 18', class: 'logo-ring' }),
          circle({ cx: 23, cy: 9.5, r: 3.5, class: 'logo-ball' })
        ),
    !crest && span({ 'aria-hidden': 'true' }, 'Touchline')
  );
};

/** The navigation of visitors; `own` is the page of a club or a referee, who begin with it. */
const publicEntries = (own, site) =>
  [
    ...(own ? [[own]] : []),
    ['table'],
    ['fixtures'],
    // Where there is room for five, the table leads there.
    ['positions', own ? 'wide-only' : ''],
    ...(site?.without_forecast ? [] : [['forecast', 'wide-only']]),
    ['scorers']
  ].map(([page, room]) => ({
    page,
    room,
    drawing: drawings[page],
    words: texts.frame[page],
    short: ''
  }));

/** A cup's navigation, from a division's. The bracket is at the table's address. */
function cupEntries(entries, cup) {
  const { frame } = texts;
  const hasGroups = cup?.format.rounds.some(x => x.groups?.count > 0);
  const hasRoom = entries.length < 6 || !hasGroups;
  const changes = {
    table: { drawing: drawings.bracket, words: frame.bracket, short: '' },
    fixtures: cup?.format.tournament && { words: frame.schedule },
    forecast: hasRoom && { room: '' }
  };
  const groups = { page: 'groups', room: '', drawing: drawings.table, words: frame.groups, short: '' };
  const isPublic = entries.some(x => x.page === 'positions');
  return entries
    .filter(x => x.page !== 'positions')
    .map(x => ({ ...x, ...changes[x.page] }))
    .flatMap(x => (x.page === 'table' && hasGroups && isPublic ? [x, groups] : [x]));
}

function Live() {
  const { frame } = texts;
  const [kind, words, whole] =
    connection.state === 'lost'
      ? ['lost', frame.offline, frame.lost]
      : isStreaming()
        ? ['live', frame.live, frame.streaming]
        : ['polling', frame.live, frame.polling];
  return span(
    { class: 'live ' + kind, title: whole },
    span({ class: 'dot', 'aria-hidden': 'true' }),
    span({ 'aria-hidden': 'true' }, words),
    unseen(whole)
  );
}

/** What a programme begins with, and where on the web it is from. */
function PaperHead({ where, site, name }) {
  const crest = crestOf(where, site);
  return div(
    { class: 'on-paper', 'aria-hidden': 'true' },
    crest && el('img', { src: crest, alt: '' }),
    div({}, strong({}, name), where.season),
    div(
      { class: 'when-printed' },
      texts.frame.asOf(todayInWords()),
      el('br'),
      location.host + to('league', where.league)
    )
  );
}

function Footer() {
  return footer(
    {},
    texts.notRead && p({ class: 'not-read' }, texts.notRead),
    p(
      {},
      'Touchline. ',
      span(
        { class: 'languages', role: 'group', 'aria-label': texts.frame.language },
        ...languages().map(([tag, name]) =>
          button(
            {
              key: tag,
              type: 'button',
              class: 'link',
              lang: tag,
              'aria-pressed': String(tag === language),
              onClick: () => speak(tag)
            },
            name
          )
        )
      )
    )
  );
}

// -- what is said aloud ---------------------------------------------------------------------------

const quietMs = 8000;
const aloud = { words: '', at: 0, results: 0, key: '' };

/** New results, at most every few seconds. */
function listen(where) {
  const known = read(leaguePath(where) + 'table');
  const now = known.data;
  if (!now?.rows.length || isCup(where)) return;
  const key = where.league + '/' + where.season;
  if (aloud.key !== key) {
    Object.assign(aloud, { key, results: now.results, at: Date.now(), words: '' });
  } else if (now.results !== aloud.results && Date.now() - aloud.at > quietMs) {
    const first = now.rows[0];
    const leaders = tiedWith(now, first).map(x => x.name);
    const count = Math.max(1, now.results - aloud.results);
    aloud.words = texts.frame.news(count, leaders.join(', '), first.points);
    Object.assign(aloud, { results: now.results, at: Date.now() });
  }
}

// -- the whole ------------------------------------------------------------------------------------

/** As the tables have them, for a division that /v1/leagues leaves out. */
const leagueNames = new Map();
const nameOf = league => leagueEntry(league)?.name || leagueNames.get(league) || '';
let lastLeague = null;
let stream = null;
let streamed = '';
let followed = '';

/**
 * One stream, of the league that is shown, as long as it is in sight: a browser has six connections
 * to a front, which the tabs share.
 */
function follow(league) {
  followed = league;
  const wanted = document.hidden ? '' : league;
  if (wanted === streamed) return;
  streamed = wanted;
  stream?.close();
  const url = '/v1/events?league=' + encodeURIComponent(wanted);
  stream = wanted ? new EventStream(url, leagueChanged, setStreaming) : null;
}

/** What waited when the page was closed goes as soon as it is open again. */
const hadWaiting = (() => {
  try {
    return (localStorage.getItem('touchline.outbox') ?? '[]') !== '[]';
  } catch {
    return false;
  }
})();

/** The pages of administrators, by the name in the address; admin/pages.js has them. */
const adminPages = [
  ...['weekend', 'schedule', 'teams', 'people', 'discipline', 'money', 'settings', 'history'],
  ...['office', 'calendar', 'rollover', 'rules', 'join', 'site', 'accounts', 'mend', 'cups']
];
const roomNames = [...adminPages, 'club', 'referee', 'do'];
const isOfOffice = where =>
  ['office', 'first', 'invitation'].includes(where.area) ||
  (where.area === 'league' && roomNames.includes(where.page));

const loading = () =>
  div(
    {},
    heading('\u00a0'),
    div({ class: 'loading', role: 'status' }, texts.missing.loading(texts.frame.thePage))
  );

/** Whoever opens a league that nobody runs may be the one who started it. */
function FirstSteps() {
  if (holder() || !read('/v1/first-account').data?.open) return null;
  return div(
    { class: 'banner first-steps' },
    span({}, strong({}, texts.frame.nobodyYet), texts.frame.hasCode),
    a({ class: 'button', href: '#/first' }, texts.frame.iHaveIt)
  );
}

/** The page at a competition's address; undefined until it is known whether that is a cup. */
function competitionPage(where) {
  const own = leaguePages[where.page] ?? TablePage;
  if (sharedPages.includes(where.page)) return own;
  const cup = isCup(where);
  if (cup !== undefined) return cup ? CupPage : own;
  // A division's table does not wait for the list of leagues. All of a cup's rows have a group.
  const rows = read(leaguePath(where) + 'table').data?.rows;
  return rows?.some(x => !x.group) ? own : undefined;
}

function Page({ where, leagues, office, site }) {
  const words = texts.frame;
  if (isOfOffice(where)) {
    if (!office) return loading();
    const begin = () => {
      location.hash = '#/office/new';
    };
    if (where.area === 'first')
      return el(office.FirstAccountPage, { code: where.rest[0] ?? '', entered: begin });
    if (where.area === 'invitation')
      return el(office.InvitationPage, {
        code: where.rest[0] ?? '',
        entered: () => go('/')
      });
    if (where.area === 'office' && where.page === 'next') {
      queueMicrotask(() => replace(to('league', where.rest[0], where.rest[1], 'rollover')));
      return loading();
    }
    const isAdmin = where.area === 'office' || adminPages.includes(where.page);
    return el(isAdmin ? AdminPage : office.OfficeRoom, {
      where,
      key: [where.league, where.season, where.page].join('/')
    });
  }
  if (where.area === 'account')
    return el(AccountPage, {
      entered: () => {
        follow('');
        go(lastLeague ? toLeague(lastLeague, 'table') : '/');
      }
    });
  if (where.area === 'cluster') return el(ClusterPage, { where });
  if (where.area === 'nowhere')
    return div(
      {},
      heading(words.nothing),
      empty(words.nowhere, words.nowhereHelp, a({ class: 'button', href: '/' }, words.toTable))
    );
  if (where.area === 'league' && where.season)
    return el(competitionPage(where) ?? loading, {
      where,
      site,
      key: [where.league, where.season, where.page, where.page === 'team' && where.rest[0]].join(
        '/'
      )
    });
  const missing = instead(leagues, words.theLeagues, 12);
  if (missing) return div({}, heading('Touchline'), missing);
  return div(
    {},
    heading(nameOf(where.league) || where.league || 'Touchline'),
    where.league
      ? leagues.data.truncated
        ? empty(words.moreLeagues, words.moreLeaguesHelp(to('league', where.league)))
        : empty(words.noSeason, words.noSeasonHelp(nameOf(where.league) || where.league))
      : empty(
          words.noLeagues,
          words.noLeaguesHelp,
          office?.isOfficial(office.me()) &&
            a({ class: 'button main', href: '#/office/new' }, words.makeFirst)
        )
  );
}

/** Where to begin: at one's own club, or with the newest season of the league, or of the first one. */
function start(leagues, league, home) {
  if (home && !league) return replace(toLeague(home, home.page));
  const played = leagues.filter(x => x.seasons.length);
  const isWanted = x => !league || x.pyramid === league;
  // An address may name a whole league, or the key that a division had before it joined one.
  const first =
    played.find(x => x.former_keys?.includes(league)) ??
    played.find(x => x.league === league) ??
    played.find(x => !x.cup && isWanted(x)) ??
    played.find(isWanted);
  return first && replace(to('league', first.league, first.seasons.at(-1), 'table'));
}

/** What the league looks like; while nobody has answered, what the front wrote into the page. */
const siteOf = where => read(leagueOf(where) + 'site').data ?? writtenSite(where.league);

function App() {
  startReading();
  const where = current();
  const leagues = read('/v1/leagues');
  const list = leagues.data?.leagues ?? [];
  const office = holder() || hadWaiting || isOfOffice(where) ? loadOffice() : null;
  if (where.area === 'league' && where.season) {
    lastLeague = { league: where.league, season: where.season };
    listen(where);
    const named = read(leaguePath(where) + 'table').data;
    if (named?.league_name) leagueNames.set(where.league, withoutSeason(named.league_name));
  } else if ((where.area === 'start' || where.area === 'league') && list.length) {
    const home = holder() ? office?.homeOf(list) : null;
    if (home !== undefined) queueMicrotask(() => start(list, where.league, home));
  }
  const site = lastLeague && siteOf(lastLeague);
  wear(site, isDark());
  const isOfficial = Boolean(office?.isOfficial(office.me(), lastLeague ? lastLeague.league : ''));
  const who = office?.me();
  const own =
    !lastLeague || !office || !who
      ? ''
      : office.ownTeam(who, lastLeague.league)
        ? 'club'
        : who.role === 'VIEWER' && office.isReferee(who, lastLeague)
          ? 'referee'
          : '';
  const shown = lastLeague ?? { league: '', season: '' };
  follow(
    where.area === 'league' && where.season
      ? where.league
      : where.area === 'cluster'
        ? ''
        : followed
  );
  const usual = office && isOfficial ? office.adminEntries : publicEntries(own, site);
  const entries = lastLeague && isCup(lastLeague) ? cupEntries(usual, readCup(lastLeague).data) : usual;
  const markedIn = kind => {
    if (where.area !== 'league') return '';
    if (office && isOfficial) return office.adminEntryOf(where.page, kind === 'bottom');
    return entries.some(x => x.page === where.page) ? where.page : entryOf[where.page];
  };
  // Before any league was shown, an administrator's links lead to the first one.
  const first = isOfficial && list.find(x => x.seasons.length);
  const linked = lastLeague ?? (first && { league: first.league, season: first.seasons.at(-1) });
  const hrefOf = page => (linked ? toLeague(linked, page) : isOfficial ? '#/office/new' : '/');
  const menu = kind =>
    nav(
      {
        class: classes(kind, isOfficial && 'of-admin'),
        'aria-label': kind === 'menu' ? texts.frame.pages : texts.frame.pagesBelow
      },
      ...entries.map(({ page, room, drawing, words, short }) =>
        navLink(
          { href: hrefOf(page), class: room },
          page === markedIn(kind),
          icon(...drawing),
          span({}, (kind === 'bottom' && short) || words)
        )
      )
    );
  const isInEnglish = where.area === 'cluster' && language !== 'en';
  return div(
    { class: 'frame' },
    a(
      {
        class: 'skip',
        href: '#content',
        onClick: event => {
          event.preventDefault();
          document.getElementById('content')?.focus();
        }
      },
      texts.frame.skip
    ),
    header(
      { class: 'top' },
      div(
        { class: 'top-row' },
        logo(shown, site),
        where.area === 'league' && lastLeague
          ? el(Picker, {
              where: lastLeague,
              page: adminPages.includes(where.page) ? where.page : 'table',
              leagues: list,
              isTruncated: leagues.data?.truncated,
              nameOf: x => nameOf(x) || x
            })
          : div({ class: 'picker' }),
        menu('menu'),
        div(
          { class: 'tools' },
          el(Live, {}),
          button(
            {
              type: 'button',
              class: 'icon-button',
              onClick: toggleTheme,
              'aria-label': isDark() ? texts.frame.light : texts.frame.dark
            },
            icon(...drawings[isDark() ? 'light' : 'dark'])
          ),
          a(
            {
              class: 'icon-button' + (holder() ? ' signed-in' : ''),
              href: '#/account',
              'aria-label': holder() ? texts.frame.account(holder().account) : texts.frame.signIn
            },
            icon(...drawings.account)
          )
        )
      )
    ),
    el(Banner, {}),
    office && el(office.Waiting, {}),
    where.area !== 'first' && el(FirstSteps, {}),
    main(
      { id: 'content', tabindex: '-1', lang: isInEnglish ? 'en' : undefined },
      // Not in the first drawing: its day would make a phone load its calendars before the table.
      lastPlace !== '' &&
        where.area === 'league' &&
        lastLeague &&
        el(PaperHead, {
          where: lastLeague,
          site,
          name: nameOf(lastLeague.league) || lastLeague.league
        }),
      el(Guard, {}, el(Page, { where, leagues, office, site }))
    ),
    el(Footer, {}),
    menu('bottom'),
    div({ class: 'unseen', 'aria-live': 'polite', role: 'status' }, aloud.words)
  );
}

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
const draw = oncePerFrame(show);

function show() {
  render(el(App, {}), root);
  const top = document.getElementById('heading');
  const name = (top?.querySelector('.page-name') ?? top)?.textContent?.trim() ?? '';
  const league = lastLeague && nameOf(lastLeague.league);
  const whole = [name, league || 'Touchline', lastLeague && leagueName(lastLeague)]
    .filter((x, i, all) => x && all.indexOf(x) === i)
    .join(' · ');
  if (document.title !== whole) document.title = whole;
}

let lastPlace = '';
const addressNow = () => location.pathname + location.search + location.hash;

function moved() {
  settle();
  show();
  document
    .querySelector('.tabs [aria-current]')
    ?.scrollIntoView({ block: 'nearest', inline: 'center' });
  const place = addressNow();
  if (place === lastPlace) return;
  // As after loading a page: at the top, and the screen reader says where one is. Who has chosen
  // from a list may go on choosing.
  if (lastPlace && document.activeElement?.tagName !== 'SELECT') {
    document.getElementById('heading')?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  lastPlace = place;
}

/** The address has changed already, so staying means putting the old one back. */
function movedByBrowser() {
  const isElsewhere = addressNow() !== lastPlace;
  if (isElsewhere && !mayLeave()) history.pushState(null, '', lastPlace);
  else moved();
}

afterEarlyReplies(() => {
  root.replaceChildren();
  for (const event of ['hashchange', 'popstate']) addEventListener(event, movedByBrowser);
  addEventListener('touchline-moved', moved);
  addEventListener('touchline-amended', () => (lastPlace = addressNow()));
  addEventListener('touchline-language', draw);
  addEventListener('resize', draw);
  document.addEventListener('visibilitychange', () => follow(followed));
  systemDark.addEventListener('change', draw);
  followLinks();
  begin(draw);
  moved();
});
