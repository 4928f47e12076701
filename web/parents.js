// /parents#KEY: one team's fixtures for whoever has its link. It is apart from the league's page, so
// it never sends a token, saves no fixtures on the device and links to no page that needs an account.
import { div, el, main, render } from './components/elements.js';
import { offerLanguages, texts } from './components/language.js';
import { bodyOf } from './components/phrases.js';
import { abortAfter } from './components/timeout.js';
import { Footer } from './layout/footer.js';
import { FixturesPage, pageTitle } from './parents/fixtures_page.js';
import './shared/phrase_rules.js';
import './texts/pages.js';
import { translations } from './texts/translations.js';

const refreshMs = 60000;
const timeoutMs = 15000;

const root = document.getElementById('app');
const link = location.hash.slice(1);
const query = `?key=${encodeURIComponent(link)}`;

/** @type {import('./parents/fixtures_page.js').Shown} */
let shown = { data: null, problem: '', hasEnded: false };

function draw() {
  document.title = pageTitle(shown.data);
  const calendar = `${location.origin}/v1/team-link/fixtures.ics${query}`;
  const page = el(FixturesPage, { ...shown, calendar, link, retry: refresh });
  render(div({ class: 'frame shared-fixtures' }, main({}, page), el(Footer, { scope: { pyramid: '' } })), root);
}

/** The last fixtures stay if the server cannot be reached, but not if the link has ended. */
async function refresh() {
  try {
    const reply = await fetch(`/v1/team-link${query}`, { cache: 'no-store', signal: abortAfter(timeoutMs) });
    const body = await bodyOf(reply);
    const hasEnded = [401, 404].includes(reply.status);
    if (reply.ok && !body.matches) throw new TypeError('The response was cut off.');
    shown = reply.ok
      ? { data: body, problem: '', hasEnded }
      : { data: hasEnded ? null : shown.data, problem: body.detail, hasEnded };
  } catch {
    shown = { ...shown, problem: shown.hasEnded ? shown.problem : texts.notReached };
  }
  draw();
}

const refreshIfSeen = () => document.hidden || shown.hasEnded || refresh();

offerLanguages(translations).then(() => {
  // A parent with two children opens the second link in the same tab.
  addEventListener('hashchange', () => location.reload());
  for (const event of ['touchline-language', 'touchline-theme']) addEventListener(event, draw);
  addEventListener('online', refreshIfSeen);
  document.addEventListener('visibilitychange', refreshIfSeen);
  setInterval(refreshIfSeen, refreshMs);
  draw();
  refresh();
});
