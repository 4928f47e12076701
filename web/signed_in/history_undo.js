// Sends the undo requests of a league's history. Unlike an opposite command, they also bring back
// reports, referees' answers, cards and fines.
import { phraseText } from '../components/phrases.js';
import { seasonPath } from './league_season.js';
import { ask, send } from './outbox.js';
import { texts } from './texts/office.js';

/** The latest entries of a kind that are searched. The server gives no more at once. */
const searchedEntries = 200;

/**
 * Asks first if the server or `warning` has something to say.
 * @param {Api.HistoryEntry} entry
 * @param {string} [warning]
 * @returns {Promise<import('./outbox.js').Outcome> | null} Null if the user declines.
 */
export function sendUndo({ undo, text, text_phrase }, warning = '') {
  const question = [warning, phraseText(undo.confirmation_phrase, undo.confirmation)].filter(Boolean).join('\n\n');
  if (question && !confirm(question)) return null;
  return send({
    method: undo.method,
    path: undo.path,
    body: undo.body ? JSON.parse(undo.body) : undefined,
    label: `${texts.lastChange.undo}: ${phraseText(text_phrase, text)}`
  });
}

/**
 * The newest entry that made a change to a match, if it can still be undone.
 * @param {import('./league_season.js').Where} where
 * @param {number} number
 * @param {string} kinds
 * @param {(change: Api.ChangedMatch) => boolean} isMeant
 */
async function findEntry(where, number, kinds, isMeant) {
  const query = new URLSearchParams({ league: where.league, kinds, limit: String(searchedEntries) });
  const outcome = await ask({ method: 'GET', path: `${seasonPath(where)}/history?${query}` });
  /** @param {Api.ChangedMatch} x */
  const isAboutMatch = x => x.league === where.league && x.after.number === number && isMeant(x);
  /** @type {Api.HistoryEntry[]} */
  const entries = outcome.body.entries ?? [];
  return { entry: entries.find(x => x.undo && x.matches.some(isAboutMatch)), failure: outcome.ok ? null : outcome };
}

const refused = detail => /** @type {import('./outbox.js').Outcome} */ ({ ok: false, status: 0, body: { detail } });

/**
 * Matches that were postponed together can only be restored together.
 * @param {import('./league_season.js').Where} where
 * @param {Api.Fixture} match
 */
export async function undoPostponement(where, match) {
  const { entry, failure } = await findEntry(
    where,
    match.number,
    'MATCH_POSTPONED,MATCHES_CHANGED,REQUEST_ANSWERED',
    x => x.after.state === 'POSTPONED' && x.before?.state !== 'POSTPONED'
  );
  if (!entry) return failure ?? refused(texts.lastChange.postponementNotFound);
  return sendUndo(entry, entry.changed > 1 ? texts.lastChange.postponedTogether(entry.changed) : '');
}

/**
 * @param {import('./league_season.js').Where} where
 * @param {Api.Fixture} match
 */
export async function undoAddition(where, match) {
  const { entry, failure } = await findEntry(where, match.number, 'MATCH_ADDED', () => true);
  return entry ? sendUndo(entry) : (failure ?? refused(texts.lastChange.changedSince));
}
