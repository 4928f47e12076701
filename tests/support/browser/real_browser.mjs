// Chromium as a person's browser, and what a test watches in it: which hosts are asked, what the
// browser complains about, how accessible a page is.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { ReusableTab } from './reusable_tab.mjs';
import { textFaults } from './text_faults.mjs';

const binary = process.env.TOUCHLINE_BINARY_DIR;
const fetched = createRequire(path.join(binary, 'page-test', 'package.json'));
const { chromium } = fetched('playwright-core');
const axeScript = readFileSync(fetched.resolve('axe-core/axe.min.js'), 'utf8');

/** Screenshots are left there for people to look at. */
export const pictures = path.join(binary, 'page-screenshots');

/** They take as long as the checks, so that only a page that fails has one unless all are wanted. */
const wantsPictures = Boolean(process.env.TOUCHLINE_SCREENSHOTS);

export const sizes = { phone: { width: 360, height: 740 }, desktop: { width: 1280, height: 800 } };

/** A shorter timeout makes a failing test end sooner while a page is being changed. */
const patienceMs = Number(process.env.TOUCHLINE_PAGE_TIMEOUT_MS ?? 90000);

export class RealBrowser {
  /** Everything that pages asked for, and what the browser complained about. */
  watched = { hosts: new Set(), complaints: [] };
  #inUse = new Map();
  /** Lists of tabs, by the options that cannot be changed. */
  #released = new Map();

  /** Only the full browser has notifications. It resolves no names, so that it cannot call its maker. */
  async start({ hasNotifications = false } = {}) {
    mkdirSync(pictures, { recursive: true });
    this.profile = mkdtempSync(path.join(os.tmpdir(), 'touchline-chromium-'));
    const home = this.profile;
    this.chromium = await chromium.launch({
      executablePath: process.env.TOUCHLINE_CHROMIUM ?? `/usr/bin/chromium${hasNotifications ? '' : '-headless-shell'}`,
      args: [
        ...(hasNotifications ? ['--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'] : []),
        '--headless',
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync'
      ],
      env: { ...process.env, HOME: home, XDG_CONFIG_HOME: home, XDG_CACHE_HOME: home }
    });
  }

  async stop() {
    await this.chromium?.close();
    if (this.profile) rmSync(this.profile, { recursive: true, force: true });
  }

  /**
   * Opens a page with empty storage, in a released tab or else a new one. With `expectsRefusals`, its failed requests are not
   * complaints. Service workers would get past a test's `route`, so without `hasWorkers` the browser has none, as over plain HTTP.
   * With `fixedTime`, the page's time of day stands still. The other options are those of a browser context.
   */
  async open({ viewport = sizes.desktop, colorScheme = 'light', reducedMotion = 'reduce', forcedColors = 'none', ...options } = {}) {
    // Without a graphics card every frame of an animation is drawn by a processor, so motion is reduced.
    const media = { colorScheme, reducedMotion, forcedColors };
    const kind = JSON.stringify(options);
    let tab = this.#released.get(kind)?.shift();
    if (tab) await Promise.all([tab.page.setViewportSize(viewport), tab.page.emulateMedia({ media: null, ...media })]);
    else tab = await this.#newTab({ viewport, ...media, ...options });
    this.#inUse.set(tab.page, { kind, tab });
    // On a busy machine everything takes its time.
    tab.page.setDefaultTimeout(patienceMs);
    this.#watch(tab.page);
    return tab.page;
  }

  /**
   * Ends the use of a page, and keeps its tab for `open`. The tab keeps only its HTTP cache, so a test that measures what a first
   * visit loads must close its pages instead.
   */
  async release(page) {
    if (!this.#inUse.has(page)) return;
    const { kind, tab } = this.#inUse.get(page);
    this.#inUse.delete(page);
    if (await tab.reset()) this.#released.set(kind, [...(this.#released.get(kind) ?? []), tab]);
    else await page.context().close();
  }

  releaseAll() {
    return Promise.all([...this.#inUse.keys()].map(x => this.release(x)));
  }

  async #newTab({ hasWorkers = false, fixedTime, ...options }) {
    const context = await this.chromium.newContext(options);
    if (!hasWorkers) await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
    if (fixedTime) await context.clock.setFixedTime(fixedTime);
    const page = await context.newPage();
    // The server's HTML stays until the page has its data. Tests are about the page that follows it.
    page.gotoServed = page.goto.bind(page);
    if (options.javaScriptEnabled !== false)
      for (const name of ['goto', 'reload']) {
        const navigate = page[name].bind(page);
        page[name] = async (...all) => {
          const response = await navigate(...all);
          await page.locator('#app.served').waitFor({ state: 'detached' });
          return response;
        };
      }
    return new ReusableTab(page);
  }

  #watch(page) {
    let documentUrl = '';
    page.on('request', x => {
      this.watched.hosts.add(new URL(x.url()).host);
      if (x.isNavigationRequest()) documentUrl = x.url();
    });
    page.on('pageerror', x => this.watched.complaints.push(`${x.message}\n${x.stack}`));
    page.on('console', x => {
      // The server cannot see a token in a navigation, so a private league's page comes as a 404.
      const isOwnStatus = x.location().url === documentUrl && x.text().includes('status of 404');
      if (['error', 'warning'].includes(x.type()) && !page.expectsRefusals && !isOwnStatus)
        this.watched.complaints.push(`${page.url()}: ${x.text()} (${x.location().url})`);
    });
  }
}

/**
 * A command to `url` reaches the server, but its reply is held, so the page learns of the
 * change from a live update first. Returns the function that releases the reply.
 */
export async function holdReply(page, url) {
  let release;
  const released = new Promise(done => (release = done));
  await page.route(url, async route => {
    if (route.request().method() === 'GET') return route.fallback();
    const response = await route.fetch();
    await released;
    return route.fulfill({ response });
  });
  return release;
}

/** Stops a page's installed clock, and with it the page's timers and drawing, until `clock.resume`. */
export async function stopClock(page) {
  // The clock can only be stopped at a time that it has not reached yet.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60000);
}

const shoot = (page, name, whole) =>
  page.screenshot({ path: path.join(pictures, `${name}.png`), fullPage: whole });

/** Leaves a screenshot, when they are wanted. */
export async function leavePicture(page, name, { whole = false } = {}) {
  if (wantsPictures) await shoot(page, name, whole);
}

const everyRule = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'];

/** The rules that other colours can break on a page that has passed. */
const colourRules = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };

/** What axe finds wrong with a page, a sentence each. */
export async function violationsOf(page, runOnly = everyRule) {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axeScript);
  return page.evaluate(async rules => {
    const found = await window.axe.run(document, { runOnly: rules, resultTypes: ['violations'] });
    return found.violations.map(x => `${x.id}: ${x.nodes[0].html}`);
  }, runOnly);
}

async function faultsOf(page, runOnly) {
  const excess = await page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    return scrollWidth - clientWidth;
  });
  return [...(excess > 0 ? [`${excess} pixels too wide`] : []), ...(await page.evaluate(textFaults)), ...(await violationsOf(page, runOnly))];
}

/**
 * Nothing is wider than the screen, and axe finds nothing. `recoloured`: the same page has passed
 * in other colours.
 */
export async function checkPage(page, name, { whole = false, recoloured = false } = {}) {
  const faults = await faultsOf(page, recoloured ? colourRules : everyRule);
  if (wantsPictures || faults.length > 0) await shoot(page, name, whole);
  assert.deepEqual(
    faults.map(x => `${name}: ${x}`),
    []
  );
}

/** The page hears of it with the next frame, and is drawn again in the one after. */
async function recolour(page, colorScheme) {
  await page.emulateMedia({ colorScheme });
  await page.evaluate(
    () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))
  );
}

/** A page in light colours passes, and passes in dark ones. */
export async function checkInBothColours(page, name, options = {}) {
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await checkPage(page, `${name}-light`, options);
  const light = await background();
  await recolour(page, 'dark');
  assert.notEqual(await background(), light, `${name} has dark colours`);
  await checkPage(page, `${name}-dark`, { ...options, recoloured: true });
  await recolour(page, 'light');
}
