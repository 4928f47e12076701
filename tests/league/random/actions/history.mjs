// Undoing entries of the league's history.
import { invariant } from '../findings.mjs';
import { byTeam } from '../model/money.mjs';
import { counters, openInvoices, restorable, withoutNewIdentifiers } from '../model/undo.mjs';
import { differences } from '../model/values.mjs';
import { fineBookOf, followManualFine, followReversals, readStatements } from './money.mjs';

const undoRestores = invariant('an immediate undo restores every read');
const namesBarrier = invariant('a change that cannot be undone at once names the split or play-off that prevents it');

/** The codes of the refusals that name a barrier. */
const barriers = /split|play-off/;

/** The other actions rely on what these entries set up. */
const setUpKinds = ['SQUAD_RULES', 'DESK_RULES', 'CUP_CREATED', 'CALENDAR', 'CLUB', 'GROUND', 'LEAGUE', 'ROLLOVER'];

const isUndoable = x => x.state === 'UNDOABLE' && !['ACCOUNT', 'INVITATION'].includes(x.kind);

/** The arguments for `send` that undo an entry. */
export function undoOf(league, { text, undo }) {
  league.client.log.push(`# Undo: ${text}`);
  return [undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined];
}

/**
 * The undoable entries since `earlier`, which is a read of the history. Only a barrier can close an entry so soon.
 */
export async function entriesSince(league, earlier) {
  const entries = (await league.history(10)).filter(x => !earlier.some(y => y.id === x.id));
  const closed = entries.filter(
    x => x.state === 'CLOSED' && !barriers.test(x.obstacle_phrase && JSON.parse(x.obstacle_phrase).code)
  );
  league.expect(
    namesBarrier,
    closed.map(x => `${x.text}: ${x.obstacle} ${x.obstacle_phrase}`)
  );
  return entries.filter(isUndoable);
}

/** decision.undo must do the same as the undo of an entry about one match. */
function decisionUndoOf(league, entry) {
  const { message, path, body } = entry.undo;
  const { matches, revision } = message === 'season.restore' ? JSON.parse(body) : {};
  if (matches?.length !== 1 || revision !== undefined) return undefined;
  league.client.log.push(`# Undo: ${entry.text}`);
  return ['POST', path.replace(/restorations$/, 'undo'), { number: matches[0].fixture.number }];
}

/** Sends an entry's undo, and tells the model of fines, which cannot see from the reads that a change is an undo. */
async function sendUndo(league, entry, command = undoOf(league, entry)) {
  const reply = await fineBookOf(league).duringUndo(() => league.send(...command));
  if (reply.ok && entry.kind === 'FINE') followManualFine(league, entry.team, command[2]);
  if (reply.ok && entry.undo.message === 'money.undo') followReversals(league, reply.json);
  return reply;
}

/** The line-ups that each team sees of its opponents. They are exchanged only once both have submitted one. */
async function exchangedLineUps({ client, competitions, now, path }) {
  const paths = competitions.flatMap(key => {
    const all = now[key].desk.line_ups ?? [];
    const paired = all.filter(x => all.some(y => y !== x && y.number === x.number));
    return paired.map(x => path(key, `/desk?team=${x.team}`));
  });
  const read = async x => [x, (await client.get(x)).opponent_line_ups];
  return Object.fromEntries(await Promise.all([...new Set(paths)].map(read)));
}

/** Everything that an undo must restore. A club that owes nothing has no open invoice. */
export async function readRestorable(league) {
  // The ledger of a team that is in no division is not read, so it cannot show that a statement has changed.
  const isFresh = club => club.teams.some(x => !(x.team in league.ledgerEntries));
  const [statements, exchanged] = await Promise.all([
    readStatements(league, { only: club => Number(club.balance) > 0, isFresh }),
    exchangedLineUps(league)
  ]);
  const reads = restorable(league.now, league.competitions);
  return { ...reads, invoices: openInvoices(statements), ledgers: byTeam(league.ledgers), exchanged };
}

/**
 * Undoes the newest entry, after which all reads must be as they were.
 * @param {object} before From `readRestorable`.
 */
export async function undoAtOnce(league, entry, before) {
  const reply = await sendUndo(league, entry, league.random.chance(0.25) ? decisionUndoOf(league, entry) : undefined);
  league.expectAccepted(reply);
  if (!reply.ok) return;
  await league.check(undoRestores, async () =>
    differences(before, withoutNewIdentifiers(await readRestorable(league), before, league.competitions), counters)
  );
}

async function undoAny(league) {
  const entries = (await league.history(60)).filter(x => isUndoable(x) && !setUpKinds.includes(x.kind));
  // Most entries are about single matches, so the others get more weight, and so do corrections.
  const weighted = entries.flatMap(x => Array(/^(RESULT_ENTERED|MATCH_)/.test(x.kind) ? 1 : 4).fill(x));
  return (await sendUndo(league, league.random.pick(weighted))).ok;
}

const undoKind = kinds => async league =>
  (await sendUndo(league, league.random.pick((await league.history(20, kinds)).filter(isUndoable)))).ok;

const task = (weight, run) => ({ weight, afterSeason: true, isCompound: true, run });

export const actions = {
  'undo any change': task(10, undoAny),
  'undo a correction': task(3, undoKind('RESULT_CORRECTED,RESULT_REMOVED')),
  'undo a withdrawal': { ...task(3, undoKind('TEAM_WITHDRAWN')), beforeSeason: true }
};
