// Starts the league's page, and draws it again when its address or its data changes.
import { el, render } from './components/elements.js';
import { begin, startReading } from './components/data.js';
import { oncePerFrame } from './components/frame.js';
import { offerLanguages } from './components/language.js';
import { divisionName, leagueName } from './shared/division_heading.js';
import { Layout } from './layout/layout.js';
import { currentScope } from './layout/scope.js';
import { prepareForOffline, setLoaders } from './shared/lazy.js';
import { isSignedInPage } from './app/pages.js';
import './shared/phrase_rules.js';
import { followLinks, mayLeave, settle } from './shared/route.js';
import { notePage } from './shared/start.js';
import { isolated } from './shared/text_direction.js';
import { translations } from './texts/translations.js';

setLoaders({
  offline: () => import('./offline/start.js'),
  comingMatches: () => import('./officials/offline/coming_matches.js'),
  admin: () => import('./app/admin/pages.js'),
  office: () => import('./app/office.js'),
  pageTexts: () => import('./texts/pages.js')
});

const root = document.createElement('div');
root.id = 'app';
/** What the server sent. It stays until the page can show at least as much. */
let served = document.getElementById('app');
let lastPlace = '';

const addressNow = () => location.pathname + location.search + location.hash;
const draw = oncePerFrame(show);

/** Whether the server's HTML is about the page that the visitor wants. */
const isServedUseful = () =>
  served?.matches('.served') && !('personal' in document.documentElement.dataset);

function takeOver() {
  if (!served) return;
  served.replaceWith(root);
  served = null;
  // Charts and brackets measure themselves.
  draw();
}

/** @param {import('./shared/route.js').Where} where */
function titleOf(where) {
  const top = root.querySelector('#heading');
  const name = (top?.querySelector('.page-name') ?? top)?.textContent?.trim();
  const context = where.season ? [divisionName(where), leagueName(where)] : [];
  const parts = [name, context[0] || (where.area !== 'home' && 'Touchline'), context[1]];
  return [...new Set(parts.filter(Boolean))].map(isolated).join(' · ') || 'Touchline';
}

const focusHeading = () => document.getElementById('heading')?.focus({ preventScroll: true });

function show() {
  startReading();
  const scope = currentScope();
  const { where } = scope;
  const wasOnHeading = document.activeElement?.id === 'heading';
  render(el(Layout, { scope, isFirstDraw: lastPlace === '' }), root);
  // A page that has loaded replaces its placeholder's heading, which would drop the focus.
  if (wasOnHeading && document.activeElement === document.body) focusHeading();
  // A crawler that may not use the API keeps the server's HTML too.
  if (!isServedUseful() || !root.querySelector('.loading, .notice.bad')) takeOver();
  if (served) return;
  const title = titleOf(where);
  if (document.title !== title) document.title = title;
  if (!['account', 'start', 'first', 'invitation', 'sign-up', 'entry'].includes(where.area))
    notePage(addressNow(), isSignedInPage(where) || Boolean(root.querySelector('main a[href="#/account"]')));
}

function moved() {
  settle();
  show();
  root.querySelector('.tabs [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
  const place = addressNow();
  if (place === lastPlace) return;
  // As after loading a page, go to the top and let a screen reader say the heading. Someone who has
  // chosen from a list may want to go on choosing.
  if (lastPlace && document.activeElement?.tagName !== 'SELECT') {
    focusHeading();
    scrollTo(0, 0);
  }
  lastPlace = place;
}

/** The address has changed already, so staying means putting the old one back. */
function movedByBrowser() {
  takeOver();
  const isElsewhere = addressNow() !== lastPlace;
  if (isElsewhere && !mayLeave()) history.pushState(null, '', lastPlace);
  else moved();
}

offerLanguages(translations).then(() => {
  for (const event of ['hashchange', 'popstate']) addEventListener(event, movedByBrowser);
  addEventListener('touchline-moved', moved);
  addEventListener('touchline-amended', () => (lastPlace = addressNow()));
  addEventListener('touchline-language', draw);
  addEventListener('resize', draw);
  followLinks();
  begin(draw);
  prepareForOffline();
  moved();
});
