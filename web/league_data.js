// Keeps the league's data fresh: the event stream says when to request it again.
import { invalidate, refresh, setPathRules } from './components/data.js';

/** @param {string} url */
const isOfLeague = url => url.startsWith('/v1/leagues');

setPathRules({
  isStreamed: isOfLeague,
  isSlow: x => x.url === '/v1/leagues' && x.data?.leagues.length > 0
});

/** A league has changed: what is in sight of it is asked for at once, the rest when it is shown. */
export function refreshLeague() {
  invalidate('/v1/leagues/');
  refresh(isOfLeague);
}

let lastTold = 0;

/** Something changed in the league that is shown: at most twice a second it is asked what. */
export function leagueChanged() {
  const gapMs = 500;
  const now = performance.now();
  if (lastTold > now) return;
  const wait = Math.max(0, lastTold + gapMs - now);
  lastTold = now + wait;
  setTimeout(() => refresh(isOfLeague), wait);
}
