// The reads and commands of entry forms, for people who are signed in.
import { expire, read, refresh } from '../components/data.js';
import { pyramidPath } from '../signed_in/league_season.js';

/** @param {import('../signed_in/league_season.js').Where} where */
export const readEntries = where => read(`${pyramidPath(where)}entries`);

/** @param {string} pyramid */
export const readRenewals = pyramid => read(`/v1/pyramids/${encodeURIComponent(pyramid)}/renewals`);

/** @param {Api.EntryApplication} entry */
export const awaitsDecision = ({ stage }) => stage === 'PENDING' || stage === 'UNFINISHED';

/**
 * Entries have no live events, so they are read again after a command.
 * @template T
 * @param {T} outcome
 */
export function refreshed(outcome) {
  expire('/v1/pyramids/');
  refresh(url => /\/(entries|renewals)$/u.test(url));
  return outcome;
}
