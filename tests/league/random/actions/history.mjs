// Undoing entries of the league's history.
import { invariant } from '../findings.mjs';
import { restorable, withoutSplit } from '../model/undo.mjs';
import { differences } from '../model/values.mjs';
import { followManualFine } from './money.mjs';

export const undoRestores = invariant('an immediate undo restores every read');

/** An undo is a new change, so it may leave these fields changed. */
export const traces = [
  'revision',
  'reason',
  'transfers',
  'former_players',
  'transfers_in',
  'transfers_out',
  'deadline_ms'
];

/** The other actions rely on what these entries set up. */
const setUpKinds = ['SQUAD_RULES', 'DESK_RULES', 'CUP_CREATED', 'CALENDAR', 'CLUB', 'GROUND', 'LEAGUE', 'ROLLOVER'];

const isUndoable = x => x.state === 'UNDOABLE' && !['ACCOUNT', 'INVITATION'].includes(x.kind);

/** The arguments for `send` that undo an entry. */
export function undoOf(league, { text, undo }) {
  league.client.log.push(`# Undo: ${text}`);
  return [undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined];
}

/** The undoable entries since `earlier`, which is a read of the history. */
export async function entriesSince(league, earlier) {
  return (await league.history(10)).filter(x => isUndoable(x) && !earlier.some(y => y.id === x.id));
}

/** Sends an entry's undo. A manual fine is the only one that the model of fines cannot follow from the reads. */
async function sendUndo(league, entry, send) {
  const command = undoOf(league, entry);
  const { ok } = await send.call(league, ...command);
  if (ok && entry.kind === 'FINE') followManualFine(league, entry.team, command[2]);
  return ok;
}

/** Undoes the newest entry, after which all reads must be as they were `before`. */
export async function undoAtOnce(league, entry, before, ignored = []) {
  const { records, competitions } = league;
  const between = league.now;
  // known_failures.mjs needs to know what the action did.
  records.undo = { before, between, fines: records.finesByRead.get(before) };
  if (!(await sendUndo(league, entry, league.sendValid))) return;
  const hasSplit = key => between[key].fixtures.rules.groups.length > before[key].fixtures.rules.groups.length;
  const found = () =>
    league.divisions.filter(hasSplit).reduce((now, key) => withoutSplit(now, before, key), league.now);
  // A live score that has been withdrawn stays withdrawn.
  const wanted = { ...restorable(before, competitions), live: between.live };
  await league.check(undoRestores, () =>
    differences(wanted, restorable(found(), competitions), [...traces, ...ignored])
  );
}

async function undoAny(league) {
  const entries = (await league.history(60)).filter(x => isUndoable(x) && !setUpKinds.includes(x.kind));
  // Most entries are about single matches, so the others get more weight, and so do corrections.
  const weighted = entries.flatMap(x => Array(/^(RESULT_ENTERED|MATCH_)/.test(x.kind) ? 1 : 4).fill(x));
  return sendUndo(league, league.random.pick(weighted), league.send);
}

const undoKind = kinds => async league =>
  sendUndo(league, league.random.pick((await league.history(20, kinds)).filter(isUndoable)), league.send);

const task = (weight, run) => ({ weight, afterSeason: true, isCompound: true, run });

export const actions = {
  'undo any change': task(10, undoAny),
  'undo a correction': task(3, undoKind('RESULT_CORRECTED,RESULT_REMOVED')),
  'undo a withdrawal': { ...task(3, undoKind('TEAM_WITHDRAWN')), beforeSeason: true }
};
