// The reads and commands of entry forms, for people who are signed in.
import { expire, read, refresh } from '../components/data.js';
import { toLeague } from '../shared/route.js';
import { pyramidPath } from './league_season.js';

/** @param {import('./league_season.js').Where} where */
export const readEntries = where => read(`${pyramidPath(where)}entries`);

/**
 * The address of the editor for a cup's new form.
 * @param {import('./league_season.js').Where} cup
 */
export const toNewEntryForm = cup => toLeague(cup, 'entries', 'new');

/**
 * The approved entries of a cup. None while they are loading.
 * @param {import('./league_season.js').Where} cup
 */
export function entriesOfCup(cup) {
  const { forms = [], teams = [] } = readEntries(cup).data ?? {};
  const own = forms.filter(x => x.terms.league === cup.league && x.terms.season === cup.season).map(x => x.form);
  return teams.filter(x => !x.cancelled && own.includes(x.form));
}

/** @param {string} pyramid */
export const readRenewals = pyramid => read(`/v1/pyramids/${encodeURIComponent(pyramid)}/renewals`);

/** @param {{stage: string}} entry */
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
