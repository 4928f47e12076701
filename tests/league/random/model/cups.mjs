// Who wins a cup's ties. `cup` is the answer of cup.get.
import { differences, without } from './values.mjs';

export const sidesOf = tie => [tie.home.team, tie.away.team].filter(Boolean);
export const mainStages = cup => (cup.stages ?? []).filter(x => x.section === 'MAIN_DRAW');

function winnerByScores(tie) {
  const totals = Object.fromEntries(sidesOf(tie).map(team => [team, { team, goals: 0, penalties: 0 }]));
  for (const match of tie.matches.filter(x => x.score))
    for (const side of ['home', 'away']) {
      totals[match[side]].goals += match.score[side];
      totals[match[side]].penalties = match.score[`shootout_${side}`];
    }
  const [a, b] = Object.values(totals);
  const lead = a.goals - b.goals || a.penalties - b.penalties;
  return lead === 0 ? 'nobody' : (lead > 0 ? a : b).team;
}

const rulingOf = tie => tie.matches.map(x => x.score?.ruling).find(x => x && x !== 'NO_RULING');

/**
 * Ties that were played out have the right winner, and a beaten team does not play on. If a tie is overturned and the
 * later result stands, its loser keeps their place in that one later tie.
 */
export function tieFaults(cup) {
  const [beaten, faults] = [new Set(), []];
  for (const { stage, ties } of mainStages(cup))
    for (const tie of ties) {
      for (const team of sidesOf(tie)) {
        if (beaten.has(team)) faults.push(`${team} lost, but play in round ${stage}`);
        const isOut = tie.decided !== 'UNDECIDED' && team !== tie.winner;
        if (isOut && rulingOf(tie) !== 'LATER_RESULT_STANDS') beaten.add(team);
      }
      if (['ON_GOALS', 'ON_PENALTIES'].includes(tie.decided) && tie.winner !== winnerByScores(tie))
        faults.push(`${tie.winner} won round ${stage}, tie ${tie.number}, instead of ${winnerByScores(tie)}`);
    }
  return faults;
}

/** The ties of these rounds in which two teams that are to be kept apart meet too early. */
export function earlyMeetings({ format }, stages) {
  const isOneClub = tie => format.keep_apart.some(x => sidesOf(tie).filter(y => x.teams.includes(y)).length === 2);
  return stages
    .filter(x => x.teams.length > (format.keep_apart_until || 2))
    .flatMap(x => x.ties.filter(isOneClub).map(tie => `${sidesOf(tie).join(' v ')} in round ${x.stage}`));
}

/** Whether every team played all of its ties, so that each can have a position of its own. */
function isPlayedOut({ complete, withdrawn, stages }) {
  const isIrregular = tie => rulingOf(tie) || tie.matches.some(x => x.score?.award === 'TO_NOBODY');
  return complete && withdrawn.length === 0 && !stages.flatMap(x => x.ties).some(isIrregular);
}

/** For a cup with matches for every place. A team that withdrew or was ruled out may have none. */
export function positionFaults(cup) {
  const [placed, positions] = ['team', 'position'].map(field => cup.positions.map(x => x[field]));
  const repeated = [placed, positions].flatMap(x => without(x, new Set(x))).map(x => `${x} is listed twice`);
  if (!isPlayedOut(cup)) return repeated;
  const wanted = {
    teams: cup.teams.map(x => x.team).sort(),
    positions: cup.teams.map((_, i) => i + 1),
    finalists: [cup.winner, cup.runner_up]
  };
  return differences(wanted, { teams: [...placed].sort(), positions, finalists: placed.slice(0, 2) });
}
