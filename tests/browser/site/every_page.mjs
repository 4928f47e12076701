// Opens every page of a site, as the person whom it is for. The addresses come from the app's own
// lists of pages and from each page's tabs, so a new page is visited without a change here.

/** @typedef {import('./sample_sites.mjs').Site} Site */

/** Links to the parts of a page. */
const partLinks = 'main .tabs a, main a.row[href*="/settings/"]';

/** Reads the app's lists in the browser, because its modules need one. */
async function pageLists(browser, base) {
  const page = await browser.open();
  page.expectsRefusals = true;
  await page.goto(base + '/#/account');
  const lists = await page.evaluate(async () => {
    const app = await import('/page/app/pages.js');
    return {
      areas: Object.keys(app.areaPages),
      leagueAreas: (await import('/page/shared/route.js')).leagueAreas,
      competition: Object.keys(app.competitionPages),
      cup: [...app.sharedPages, ...Object.keys((await import('/page/cups/pages.js')).cupPages)],
      admin: app.adminPages,
      officials: app.officialsPages
    };
  });
  await page.context().close();
  return lists;
}

/**
 * The addresses to start from, by role.
 * @param {Site} site
 * @returns {Record<string, string[]>}
 */
function addressesOf({ league }, lists) {
  if (!league)
    return {
      visitor: ['/', '/search', '/#/first', '/#/invitation/code', '/#/nowhere'],
      operator: ['/', '/#/office/new', '/#/office/tournament', '/#/office/leagues', '/#/cluster/overview', '/#/account']
    };
  const { pyramid, division, cup, season, team, player } = league;
  const inCompetition = (key, match) => name => {
    const rest = { match: [match], team: [team], statement: [team], player: [team, player], do: ['season.update'] };
    return ['/league', ...[key, season, name, ...(rest[name] ?? [])].map(encodeURIComponent)].join('/');
  };
  const [inDivision, inCup] = [inCompetition(division, league.match), inCompetition(cup, league.cupMatch)];
  if (!division)
    return {
      visitor: ['/', ...['table', ...lists.cup].map(inCup)],
      admin: ['/', ...['pitches', 'schedule', 'teams', 'cups', 'rollover'].map(inCup), `${inCup('cups')}/manage`]
    };
  const special = {
    home: [`/league/${pyramid}`],
    team: [`/team/${pyramid}/${team}`],
    enter: [`/#/enter/${pyramid}`],
    search: ['/search?q=a'],
    // These are not for visitors, or lead to another page.
    start: [],
    cluster: [],
    due: []
  };
  const inArea = name =>
    special[name] ?? [lists.leagueAreas.includes(name) ? `/${name}/${pyramid}` : `/#/${name}`];
  const ownPages = ['club', 'referee'];
  return {
    visitor: [
      ...lists.areas.flatMap(inArea),
      ...lists.competition.map(inDivision),
      ...['table', ...lists.cup].map(inCup),
      '/#/account',
      inDivision('weekend'),
      ...['table', 'fixtures'].map(x => `/embed/${division}/${x}`),
      ...['bracket', 'groups', 'fixtures'].map(x => `/embed/${cup}/${x}`)
    ],
    club: ['/#/due', inDivision('club'), `${inDivision('club')}/${team}/squad`, '/#/account'],
    referee: ['/#/due', inDivision('referee')],
    admin: [
      ...[...lists.admin, ...lists.officials.filter(x => !ownPages.includes(x))].map(inDivision),
      ...['table', 'fixtures', 'match', 'team'].map(inDivision),
      `/league/${pyramid}`,
      ...['', '/erase'].map(x => `${inDivision('people')}/everyone/${team}.1${x}`),
      inDivision('cups') + '/new',
      inDivision('cups') + '/tournament',
      inCup('cups') + '/manage'
    ]
  };
}

/** Counts a page's unanswered requests, apart from its event stream. */
function watchRequests(page) {
  const open = new Set();
  page.on('request', x => x.url().includes('/v1/events') || open.add(x));
  for (const event of ['requestfinished', 'requestfailed']) page.on(event, x => open.delete(x));
  return open;
}

/** Waits until the page has been drawn again after a change. */
export const redrawn = page =>
  page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));

/** Goes to an address, and waits until the page has all its data. */
async function open(page, requests, url) {
  const isEmbedded = x => x.includes('/embed/');
  if (!page.url().startsWith('http') || isEmbedded(url) || isEmbedded(page.url())) {
    // Requests of the page that is left are never answered.
    await page.goto('about:blank');
    requests.clear();
    await page.goto(url);
  } else
    await page.evaluate(address => {
      history.pushState(null, '', address);
      dispatchEvent(new PopStateEvent('popstate'));
    }, url);
  do {
    await redrawn(page);
    await page.waitForFunction(() => document.querySelector('#app *') && !document.querySelector('.loading, .starting'));
    await redrawn(page);
  } while (requests.size > 0);
}

/** A file name for an address, without the keys that every address of the site has. */
function nameOf({ league }, address) {
  const parts = decodeURIComponent(address).split(/[^\w.-]+/u);
  const common = ['', 'league', league?.division, league?.season];
  const known = { [league?.cup]: 'cup', [league?.pyramid]: 'league' };
  return parts.flatMap(x => (common.includes(x) ? [] : (known[x] ?? x))).join('-') || 'start';
}

/**
 * Yields each page while it is shown, with a name such as "admin-settings-details".
 * @param {import('../../support/browser/real_browser.mjs').RealBrowser} browser
 * @param {Site} site
 * @param {object} options Those of a browser context.
 */
export async function* everyPage(browser, site, options) {
  const addresses = addressesOf(site, await pageLists(browser, site.base));
  for (const [role, first] of Object.entries(addresses)) {
    const page = await browser.open({ timezoneId: 'UTC', ...options });
    page.expectsRefusals = true;
    const requests = watchRequests(page);
    if (site.people[role])
      await page.addInitScript(
        x => location.host && sessionStorage.setItem('touchline.token', JSON.stringify(x)),
        site.people[role]
      );
    const waiting = new Set(first);
    const shown = new Set();
    for (const address of waiting) {
      await open(page, requests, site.base + address);
      if (shown.has(page.url())) continue;
      shown.add(page.url());
      yield { page, name: `${role}-${nameOf(site, address)}` };
      // The parts of a cup's shared pages, and of an admin's public pages, are those of a visitor's.
      const isRepeat = /\/team\/|\/fixtures/u.test(address) && (role !== 'visitor' || address.includes(site.league.cup));
      if (isRepeat) continue;
      const parts = await page
        .locator(partLinks)
        .evaluateAll(all => all.filter(x => !x.hasAttribute('aria-current')).map(x => x.pathname + x.search + x.hash));
      if (first.includes(address)) for (const x of parts) waiting.add(x);
    }
    await page.context().close();
  }
}
