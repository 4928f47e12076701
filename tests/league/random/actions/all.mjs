// Every action of the random tester. docs/reference/testing.md says how to add one.
import { actions as bankLines } from './bank_lines.mjs';
import { actions as closures } from './closures.mjs';
import { actions as clubs } from './clubs.mjs';
import { actions as cups } from './cups.mjs';
import { actions as decisions } from './decisions.mjs';
import { actions as detours } from './detours.mjs';
import { actions as discipline } from './discipline.mjs';
import { actions as entries } from './entries.mjs';
import { actions as files } from './files.mjs';
import { actions as fines } from './fines.mjs';
import { actions as history } from './history.mjs';
import { actions as joining } from './joining.mjs';
import { actions as linkedEntries } from './linked_entries.mjs';
import { actions as liveScores } from './live_scores.mjs';
import { actions as matches } from './matches.mjs';
import { actions as money } from './money.mjs';
import { actions as moneyCorrections } from './money_corrections.mjs';
import { actions as operations } from './operations.mjs';
import { actions as players } from './players.mjs';
import { actions as referees } from './referees.mjs';
import { actions as roles } from './roles.mjs';
import { actions as rollover } from './rollover.mjs';
import { actions as rules } from './rules.mjs';
import { actions as schedule } from './schedule.mjs';
import { actions as seasonEnd } from './season_end.mjs';
import { actions as teams } from './teams.mjs';
import { actions as time } from './time.mjs';

/**
 * @typedef {object} Action
 * @property {(league: import('../league.mjs').League) => Promise<boolean>} run Returns whether it was accepted.
 * @property {number} weight How often it is chosen during a season. With 0, only the runner's plan names it.
 * @property {boolean} [beforeSeason] It is also chosen before the first result.
 * @property {boolean} [afterSeason] It is also chosen after the last result.
 * @property {boolean} [isCompound] Undoing its last entry in the history would not restore the league.
 * @property {boolean} [isOperation] It is a fault or an operator's task, and does not count as a step of the league.
 */

/** @type {Record<string, Action>} */
export const actions = {
  ...bankLines,
  ...closures,
  ...clubs,
  ...cups,
  ...decisions,
  ...detours,
  ...discipline,
  ...entries,
  ...files,
  ...fines,
  ...history,
  ...joining,
  ...linkedEntries,
  ...liveScores,
  ...matches,
  ...money,
  ...moneyCorrections,
  ...operations,
  ...players,
  ...referees,
  ...roles,
  ...rollover,
  ...rules,
  ...schedule,
  ...seasonEnd,
  ...teams,
  ...time
};
