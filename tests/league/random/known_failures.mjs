// Faults that are not fixed yet. Each entry allows only the differences that its own cause explains.
import { chargesThisSeason, nextSeasonsTeams } from './actions/entries.mjs';
import { smallAmount, staysPaid } from './actions/linked_entries.mjs';
import { knownFailure } from './findings.mjs';

knownFailure("a club keeps the advance payment of a leaving team's fee", {
  invariant: staysPaid,
  matches: problem => problem.endsWith(`, found "${[-smallAmount, smallAmount]}"`)
});

knownFailure("all teams include next season's", {
  invariant: chargesThisSeason,
  matches: (problem, league) => nextSeasonsTeams(league).some(x => problem === `${x} are charged`)
});
