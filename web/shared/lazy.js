// What few need is loaded when one of them is there: the office, and the pages that a visitor does
// not begin with.
import { Component, div, el } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read, redraw, setSavedReads } from '../components/data.js';
import { loadParts, loadPublicParts, texts } from '../components/language.js';
import { loadStyle, withStyles } from '../components/load_style.js';
import { loadPhrases } from '../components/phrases.js';
import { heading } from '../components/pieces.js';

/**
 * @typedef {object} Loaders The code that is built on this module and is also loaded by it.
 * @property {() => Promise<typeof import('../offline/start.js')>} offline
 * @property {() => Promise<unknown>} comingMatches
 * @property {() => Promise<typeof import('../app/admin/pages.js')>} admin
 * @property {() => Promise<typeof import('../app/office.js')>} office
 * @property {() => Promise<unknown>} pageTexts
 */

/** @type {Loaders} */
let loaders;

/** @param {Loaders} all app.js provides them, so that imports never form a circle. */
export function setLoaders(all) {
  loaders = all;
}

/** The texts of signed-in pages. They must be there before the pages' modules are imported. */
export const loadSignedInTexts = () => Promise.all([loadPublicParts(), loadParts(), loadPhrases()]);

/** A visitor's first view has the connection to itself for this long. */
const firstViewMs = 3000;
const retryMs = 2000;

/** @type {Promise<typeof import('../offline/start.js') | void> | undefined} */
let offline;

function loadOffline() {
  if (offline) return offline;
  offline = loaders.offline().catch(() => (offline = undefined));
  setSavedReads(offline.then(x => x?.savedReads));
  return offline;
}

/** Loads the code for working offline: at once if it is cached or there is work to protect. */
export function prepareForOffline() {
  addEventListener('touchline-signed-in', loadOffline);
  setTimeout(loadOffline, firstViewMs);
  if (holder() || navigator.serviceWorker?.controller) loadOffline();
}

/** Whether answers are being saved, so that the page can be used without a connection. */
export const savesReads = () => Boolean(offline && navigator.serviceWorker);

export const loadComingMatches = () =>
  loadSignedInTexts()
    .then(loaders.comingMatches)
    .catch(() => {});

/** An import fails without a connection, or after an upgrade has replaced the server's files. */
const retryLater = asked =>
  setTimeout(async () => {
    const updates = await loadOffline();
    // The code that would handle an upgrade may be among the files that have gone.
    const own = updates ? null : await fetch(import.meta.url, { cache: 'no-store', method: 'HEAD' }).catch(() => null);
    if (own?.status === 404) location.reload();
    await updates?.recoverFromFailedImport();
    asked.yet = false;
    redraw();
  }, retryMs);

export const loadingPage = () =>
  div({}, heading('\u00a0'), div({ class: 'loading', role: 'status' }, texts.missing.loading(texts.frame.thePage)));

/** @param {() => Promise<any>} load */
const loadPage = load =>
  withStyles(() => {
    loadStyle('/page/pages.css');
    return Promise.all([load(), loaders.pageTexts(), loadPublicParts()]).then(([x]) => x);
  });

/**
 * A page in a file of its own. Until it is there, it says that it comes.
 * @param {() => Promise<any>} load Gives the component.
 * @param {boolean} [isPart] It is only a part of a page, and shows nothing until then.
 * @param {(load: () => Promise<any>) => Promise<any>} [prepare] Loads it with its styles and texts.
 */
export function later(load, isPart = false, prepare = loadPage) {
  const asked = { yet: false };
  /** @type {any} */
  let page = null;
  return class extends Component {
    render(properties) {
      if (page) return el(page, properties);
      if (!asked.yet) {
        asked.yet = true;
        prepare(load).then(
          found => {
            page = found;
            redraw();
          },
          () => retryLater(asked)
        );
      }
      return isPart ? null : loadingPage();
    }
  };
}

/** @type {Promise<unknown> | undefined} */
let adminStyle;

/**
 * A component that only administrators need.
 * @param {string} name An export of app/admin/pages.js.
 * @param {boolean} [isPart] As in `later`.
 */
export const adminPart = (name, isPart) =>
  later(() => {
    adminStyle ??= loadStyle('/page/signed_in/matches.css');
    const pages = loadSignedInTexts().then(loaders.admin);
    return Promise.all([pages, adminStyle]).then(([x]) => x[name]);
  }, isPart);

/** @type {typeof import('../app/office.js') | null} */
let office = null;
const asked = { yet: false };

/** The office, when it is there. */
export const loadedOffice = () => office;

/** The office; null until it is there, then the page is drawn again. */
export function loadOffice() {
  if (!asked.yet) {
    asked.yet = true;
    // What it asks for first comes meanwhile.
    const signedIn = holder();
    if (signedIn) {
      read('/openapi.json');
      read(`/v1/accounts/${encodeURIComponent(signedIn.account)}`);
    }
    const code = loadSignedInTexts().then(loaders.office);
    loadPage(() => Promise.all([code, loadStyle('/page/signed_in/office.css')])).then(
      ([found]) => {
        office = found;
        redraw();
      },
      () => retryLater(asked)
    );
  }
  return office;
}
