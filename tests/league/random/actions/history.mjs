// Undoing entries of the league's history.
import { invariant } from '../findings.mjs';

const undoRestores = invariant('an immediate undo restores every read');

/** An undo is a new change, so it may leave these fields changed. */
const traces = ['revision', 'reason', 'transfers', 'former_players', 'transfers_in', 'transfers_out', 'deadline_ms'];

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

/** A club's report can be discarded for good when the league changes its match's state, date or home team. */
function withoutDiscardedReports({ competitions, now }, before) {
  const reads = structuredClone(before);
  for (const key of competitions.filter(x => reads[x].desk.reports)) {
    const isDiscarded = ({ number }) => {
      const [was, is] = [before, now].map(x => x[key].fixtures.fixtures.find(y => y.number === number));
      const hasChanged = ['state', 'date', 'home'].some(field => was?.[field] !== is?.[field]);
      return hasChanged && !now[key].desk.reports.some(x => x.number === number);
    };
    reads[key].desk.reports = reads[key].desk.reports.filter(x => !isDiscarded(x));
  }
  return reads;
}

/** Undoes the newest entry, after which all reads must be as they were `before`. */
export async function undoAtOnce(league, entry, before, ignored = []) {
  const wanted = withoutDiscardedReports(league, before);
  // A split stays even if the change that completed the regular season is undone.
  const sections = now => league.divisions.map(key => now[key].fixtures.rules.groups.length).join();
  const hasSplit = sections(league.now) !== sections(before);
  if ((await league.sendValid(...undoOf(league, entry))).ok && !hasSplit)
    await league.checkUnchanged(undoRestores, wanted, [...traces, ...ignored]);
}

async function undoAny(league, fits) {
  const entries = (await league.history(60)).filter(x => isUndoable(x) && fits(x.kind));
  // Most entries are about single matches, so the others get more weight.
  const weighted = entries.flatMap(x => Array(/^(RESULT|MATCH_)/.test(x.kind) ? 1 : 4).fill(x));
  return (await league.send(...undoOf(league, league.random.pick(weighted)))).ok;
}

export const actions = {
  'undo any change': {
    weight: 9,
    afterSeason: true,
    isCompound: true,
    run: league => undoAny(league, kind => !setUpKinds.includes(kind))
  },
  'undo a withdrawal': {
    weight: 2,
    beforeSeason: true,
    isCompound: true,
    run: league => undoAny(league, kind => kind === 'TEAM_WITHDRAWN')
  }
};
