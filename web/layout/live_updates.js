// The event stream of the competition that is shown. It is closed while the tab is hidden, because
// all tabs share the browser's six connections to the server.
import { holder } from '../components/account.js';
import { setStreaming } from '../components/data.js';
import { EventStream } from '../components/events.js';
import { leagueChanged } from '../shared/league_data.js';

/** @type {EventStream | null} */
let stream = null;
let opened = '';
let wanted = '';

/** @param {string} league A competition's key, or '' for no stream. */
export function listenTo(league = wanted) {
  wanted = league;
  const visible = document.hidden ? '' : league;
  // A stream carries what its account may see.
  const key = visible && `${visible} ${holder()?.token}`;
  if (key === opened) return;
  opened = key;
  stream?.close();
  const url = /** @type {const} */ (`/v1/events?league=${encodeURIComponent(visible)}`);
  stream = visible ? new EventStream(url, leagueChanged, setStreaming) : null;
}

document.addEventListener('visibilitychange', () => listenTo());
