// Faults that are not fixed yet. Most arise because an undo is taken for a new change, and is judged without what the
// undone change discarded. Each entry allows only the differences that its own cause explains.
import { followsOldCards } from './actions/discipline.mjs';
import { chargesThisSeason, nextSeasonsTeams } from './actions/entries.mjs';
import { undoRestores } from './actions/history.mjs';
import { largeAmount, reversesWriteOff, smallAmount, staysPaid, undoesOwnFine } from './actions/linked_entries.mjs';
import { fineBookOf } from './actions/money.mjs';
import { isRepeatable, undoRestores as rolloverIsRestored } from './actions/rollover.mjs';
import { knownFailure } from './findings.mjs';
import { cup } from './league.mjs';
import { activeTeams, isLeagueMatch, pairKey, teamsOf, usualMeetings } from './model/matches.mjs';
import { describeProposal } from './model/money.mjs';
import { suspensionKey } from './model/undo.mjs';
import { without } from './model/values.mjs';

/**
 * @param {RegExp} pattern The differences that it may explain.
 * @param {(league: import('./league.mjs').League, ...groups: string[]) => boolean} explains
 */
function undoFailure(name, pattern, explains, invariant = undoRestores) {
  const matches = (problem, league) => {
    const found = pattern.exec(problem);
    return Boolean(found) && explains(league, ...found.slice(1));
  };
  knownFailure(name, { invariant, matches });
}

/** The matches that the undone action changed in one of `fields`, each as it was before and after that action. */
function changedMatches({ records: { undo }, competitions }, fields) {
  const valueOf = match => JSON.stringify(fields.map(x => match?.[x]));
  const isStruck = (now, key, match) =>
    now[key].table.rows && teamsOf(match).some(team => !now[key].table.rows.some(x => x.team === team));
  return competitions.flatMap(key =>
    undo.before[key].fixtures.fixtures
      .map(was => ({ key, was, became: undo.between[key].fixtures.fixtures.find(x => x.number === was.number) }))
      .filter(
        ({ was, became }) =>
          valueOf(was) !== valueOf(became) ||
          (fields.includes('state') && isStruck(undo.before, key, was) !== isStruck(undo.between, key, became))
      )
  );
}

const hasChanged = (league, key, number, fields) =>
  changedMatches(league, fields).some(x => x.key === key && x.was.number === Number(number));

/**
 * Whether the action and its undo have cancelled or issued one of the club's fines for these offences. The invariants
 * about fines and balances still check the exact amounts.
 */
const isFineOf =
  (...offences) =>
  (league, club, proposal) => {
    const [before, now] = [league.records.undo.fines, fineBookOf(league).fines];
    const fines = [...without(before, now), ...without(now, before)].filter(x => offences.includes(x.offence));
    const books = Object.values(league.now.money);
    if (proposal) return fines.some(x => describeProposal(books, x) === proposal);
    const teams = books.flatMap(x => x.clubs).flatMap(x => (x.team === club ? x.teams.map(y => y.team) : []));
    return fines.some(x => teams.includes(x.team));
  };

const debt = /^\/money\/(?:clubs\/\S+ ([^/:]+)|proposed\/([^:]+))/;

undoFailure("an undo issues a new fine at today's tariff", debt, isFineOf('WALKOVER', 'CARDS'));

undoFailure('an undo loses a late-result fine', debt, isFineOf('LATE_RESULT'));

undoFailure(
  "an undo does not bring back a club's report",
  /^\/([^/]+)\/desk\/reports\/(\d+): .*, found undefined$/,
  (league, key, number) => hasChanged(league, key, number, ['state', 'date', 'home', 'score'])
);

undoFailure(
  "an undo loses a referee's answer",
  /^\/([^/]+)\/desk\/(?:appointments\/(\d+)\/state: expected "ACCEPTED", found "APPOINTED"|declined\/(\d+): .*, found undefined)$/,
  (league, key, accepted, declined) => hasChanged(league, key, accepted ?? declined, ['date', 'time', 'home'])
);

/** The team's walkovers, and its other results that `fit`, which the undo has restored. */
const rejudged = (league, team, fits = () => false) =>
  changedMatches(league, ['state', 'cause']).filter(
    x => teamsOf(x.was).includes(team) && x.was.score && (x.was.state === 'AWARDED' || fits(x))
  );

/** A result is exempt from a suspension if it was entered before that began. */
function isSuspensionRejudged(league, key, id) {
  const [old, restored] = [league.records.undo.before, league.now].map(now =>
    now[key].desk.suspensions.find(x => suspensionKey(x) === id)
  );
  const { team, already_played, played_elsewhere, league: origin } = old ?? restored;
  const wasExempt = x =>
    (x.key === (origin || key) && already_played.includes(x.was.number)) ||
    played_elsewhere.some(y => y.league === x.key && y.number === x.was.number);
  const most = rejudged(league, team, wasExempt).length;
  return most > 0 && Math.abs((old?.left ?? 0) - (restored?.left ?? 0)) <= most;
}

undoFailure(
  'an undo lengthens or shortens a suspension',
  /^\/([^/]+)\/desk\/suspensions\/([^/:]+)(?::|\/left|\/already_played|\/played_elsewhere)/,
  isSuspensionRejudged
);

undoFailure(
  'an undo changes who is suspended in a line-up',
  /^\/([^/]+)\/desk\/line_ups\/(\S+) /,
  (league, key, team) =>
    [league.records.undo.before, league.now]
      .flatMap(now => now[key].desk.suspensions)
      .some(x => x.team === team && isSuspensionRejudged(league, key, suspensionKey(x)))
);

undoFailure('an undo changes who is cup-tied', /^\/([^/]+)\/desk\/cup_tied\/([^/:]+)/, (league, key, player) =>
  [league.records.undo.before, league.now]
    .flatMap(now => now[key].desk.cup_tied)
    .some(x => x.player === player && rejudged(league, x.team).some(y => y.key === key))
);

/** The matches that the undo has made void as surplus, although their teams had an extra match on purpose. */
function lostMeetings({ divisions, records: { undo }, match }) {
  return divisions.flatMap(key => {
    const list = undo.before[key].fixtures;
    const counts = x => x.state !== 'VOID' && isLeagueMatch(x);
    const meetings = x => list.fixtures.filter(y => counts(y) && pairKey(teamsOf(y)) === pairKey(teamsOf(x))).length;
    const isLost = x => counts(x) && match(key, x.number)?.cause === 'FEWER_MEETINGS';
    return list.fixtures.flatMap((x, place) =>
      isLost(x) && meetings(x) > usualMeetings(list) ? [{ ...x, key, place }] : []
    );
  });
}

undoFailure('undoing more meetings voids an extra match', /^(\/[^:]+)/, (league, path) =>
  lostMeetings(league).some(({ key, place, home, away, score }) =>
    [
      `/${key}/fixtures/fixtures/${place}/`,
      `/teams/${home}/fixtures`,
      `/teams/${away}/fixtures`,
      '/clashes',
      ...(score ? [`/${key}/table`, `/${key}/stats`] : [`/${key}/table/fixtures`])
    ].some(x => path.startsWith(x))
  )
);

/** The first legs that the league had awarded, and after which the undo has left a withdrawn team's second leg. */
function awardsWithSecondLeg({ records: { undo }, matches }) {
  const before = undo.before[cup].fixtures.fixtures;
  const added = matches(cup).filter(x => x.leg === 2 && !before.some(y => y.number === x.number));
  const walkovers = added.filter(x => x.cause === 'TEAM_WITHDREW');
  return before
    .filter(x => x.leg === 1 && x.state === 'AWARDED' && x.cause !== 'TEAM_WITHDREW')
    .filter(x => walkovers.some(y => y.stage === x.stage && y.tie === x.tie));
}

undoFailure(
  "an undo that restores an awarded first leg leaves the second leg's walkover",
  /^(\/[^:]+)/,
  (league, path) =>
    awardsWithSecondLeg(league).some(({ home, away }) =>
      [`/${cup}/fixtures/`, `/${cup}/stats/`, '/cup/', `/teams/${home}/fixtures`, `/teams/${away}/fixtures`].some(x =>
        path.startsWith(x)
      )
    )
);

/** Whether so many teams had left a division that it could not fill its promotion and relegation places. */
function wasTooSmall({ rollover }, key) {
  const list = rollover.ended.now[key].fixtures;
  return activeTeams(list).length < list.rules.promoted + list.rules.play_offs + list.rules.relegated;
}

const places = /^\/([^/]+)\/fixtures\/rules\/(?:promoted|play_offs|relegated):/;

undoFailure("undoing a rollover reduces a small division's places", places, wasTooSmall, rolloverIsRestored);
undoFailure("undoing a rollover at once reduces a small division's places", places, wasTooSmall, isRepeatable);

undoFailure(
  'undoing a rollover leaves a newly registered team in the removed season',
  /^\/teams\/[^/]+\/season: expected "", found "(.+)"$/,
  (league, season) => season > league.season,
  isRepeatable
);

knownFailure("the new season ignores a change to last season's cards", {
  invariant: followsOldCards,
  matches: (problem, { records }) => problem.endsWith(`, found ${records.carriedBefore}`)
});

const leavesBalances = (name, invariant, balances) =>
  knownFailure(name, { invariant, matches: problem => problem.endsWith(`, found "${balances}"`) });

leavesBalances('a write-off outlives its charge if the team owes more', reversesWriteOff, [largeAmount - smallAmount]);
leavesBalances('undoing a waived fine cancels an equal one', undoesOwnFine, [0]);
leavesBalances("a club keeps the advance payment of a leaving team's fee", staysPaid, [-smallAmount, smallAmount]);

knownFailure("all teams include next season's", {
  invariant: chargesThisSeason,
  matches: (problem, league) => nextSeasonsTeams(league).some(x => problem === `${x} are charged`)
});
