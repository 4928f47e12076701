// Starts what makes the page an app: working offline, updating itself and its manifest. lazy.js loads
// this once the first view is on screen.
import { forget, holder, isInstalled } from '../components/account.js';
import { clear } from '../components/data.js';
import { pyramidFor } from '../shared/league_data.js';
import { loadComingMatches } from '../shared/lazy.js';
import { lastLeague } from '../shared/remembered.js';
import { current } from '../shared/route.js';
import { endAccountAlerts, updateAlerts } from './alerts/subscriptions.js';
import { editionOf, watchEditions } from './editions.js';
import './installation.js';
import { deleteSavedReads, savedReadsWith } from './saved_reads.js';
import { watchForUpdates } from './updates.js';
import { hasWorkers } from './worker.js';

export { recoverFromFailedImport } from './updates.js';

/** Without a service worker the page cannot open offline, so saving would only leave data behind. */
export const savedReads = hasWorkers ? savedReadsWith(editionOf) : undefined;

/** The app gets the name and colour of the league that is open when it is installed. */
function linkManifest() {
  const where = current();
  const league = where.pyramid || (where.league ? pyramidFor(where) : lastLeague());
  const link = document.querySelector('link[rel=manifest]');
  const address = '/manifest/' + encodeURIComponent(league);
  if (league && link?.getAttribute('href') !== address) link?.setAttribute('href', address);
}

/** Some browsers ask the user, so this is only for those who have chosen to keep something here. */
function keepStorage() {
  if (isInstalled() || holder()?.stays) navigator.storage?.persist?.().catch(() => {});
}

function prepareForAccount() {
  keepStorage();
  if (holder()) loadComingMatches();
}

/**
 * Without a connection, this tab would not learn that its token has been revoked.
 * @param {StorageEvent} event
 */
function followSignOut({ oldValue }) {
  if (!holder()?.stays || oldValue !== JSON.stringify(holder())) return;
  forget();
  clear();
}

addEventListener('touchline-signed-out', event => {
  if (hasWorkers) deleteSavedReads(/** @type {CustomEvent} */ (event).detail);
});
addEventListener('touchline-signed-in', prepareForAccount);
addEventListener('touchline-sign-out-chosen', endAccountAlerts);
for (const type of ['touchline-signed-in', 'touchline-language', 'online'])
  addEventListener(type, () => updateAlerts());
addEventListener('storage', followSignOut);
for (const type of ['touchline-moved', 'popstate']) addEventListener(type, linkManifest);
linkManifest();
prepareForAccount();
updateAlerts();
watchForUpdates();
if (hasWorkers) watchEditions();
