// The same results and cards give the same league, in any order and after any corrected or undone mistake.
import { anyCards, anyScore, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { isBetweenPlayingTeams, isLeagueMatch, isOpen } from '../model/matches.mjs';
import { debtsOf } from '../model/undo.mjs';
import { differences, only } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { suspensions } from './discipline.mjs';
import { undoOf } from './history.mjs';
import { fineBookOf } from './money.mjs';

const givesSameLeague = invariant('the same facts give the same tables, suspensions and debts after any detour');

const isWalkover = score => Boolean(score.award);

/** Sends commands about one match. There are many, so only the model of fines gets its reads before the end. */
function clerkFor(league, key, { match, score, cards }) {
  const { number } = match;
  const send = async (...request) => {
    await league.client.must(...request);
    await league.settle();
    const reads = await league.readCompetition(key, ['fixtures', 'desk']);
    fineBookOf(league).followCompetition(key, league.season, league.nowMs(), reads);
  };
  const inSeason = (method, rest, body) => send(method, league.path(key, rest), body);
  return {
    match,
    score,
    cards,
    enter: (result = score, more = {}) => inSeason('POST', '/results', { number, score: result, ...more }),
    correct: () => inSeason('PUT', '/results', { number, score, ...(isWalkover(score) && { played: false }) }),
    remove: () => inSeason('DELETE', `/results/${number}`),
    show: shown => inSeason('POST', '/match-reports', { number, cards: shown }),
    change: body => inSeason('PATCH', `/fixtures/${number}`, body),
    withdraw: () => inSeason('POST', '/withdrawals', { team: match.home, results_stand: number % 2 === 0 }),
    undo: kind => fineBookOf(league).duringUndo(async () => send(...undoOf(league, (await league.history(1, kind))[0])))
  };
}

/** Runs the steps in turn, each a function of a clerk. */
const inTurn =
  (...steps) =>
  async clerk => {
    for (const step of steps) await step(clerk);
  };

const enter = x => x.enter();
const correct = x => x.correct();
const wrongScore = x => x.enter({ home: 0, away: 7 });
const wrongWalkover = x => x.enter({ award: x.score.award === 'TO_HOME' ? 'TO_AWAY' : 'TO_HOME' });
const undo = kind => x => x.undo(kind);

/** Each of them ends with the right result. */
const detours = {
  'a wrong score': inTurn(wrongScore, correct),
  'a removed score': inTurn(wrongScore, x => x.remove(), enter),
  'a wrong walkover': inTurn(wrongWalkover, correct),
  'an undone score': inTurn(wrongScore, undo('RESULT_ENTERED'), enter),
  'an undone walkover': inTurn(wrongWalkover, undo('RESULT_ENTERED'), enter),
  'an undone postponement': inTurn(x => x.change({ postponed: true }), undo('MATCH_POSTPONED'), enter),
  'a postponement and a new date': inTurn(
    x => x.change({ postponed: true }),
    x => x.change(only(x.match, ['date', 'time'])),
    enter
  ),
  'an undone abandonment': inTurn(
    x => x.enter({ home: 1, away: 0 }, { abandoned: 'TO_BE_REPLAYED' }),
    undo('MATCH_ABANDONED'),
    enter
  ),
  'cards before the result': inTurn(x => x.show(x.cards), enter)
};

/** Two matches that nothing depends on yet. Another stays open, so that the season neither splits nor ends. */
function untouchedMatches(league, key) {
  const [list, { desk }] = [league.list(key), league.now[key]];
  const fines = fineBookOf(league).fines.filter(x => x.key === key && x.season === league.season);
  const touched = [...desk.reports, ...desk.sheets, ...fines].map(x => x.number);
  const open = list.fixtures.filter(x => isOpen(x) && isLeagueMatch(x));
  const isPlain = x => x.state === 'SCHEDULED' && x.date && isBetweenPlayingTeams(list, x);
  const chosen = league.random.sample(
    open.filter(x => isPlain(x) && !touched.includes(x.number)),
    2
  );
  if (chosen.length === 0 || chosen.length === open.length) throw new NothingToChoose();
  return chosen;
}

function anyFacts(league, match) {
  if (league.random.chance(0.3))
    return { match, score: { award: league.random.pick(['TO_HOME', 'TO_AWAY']) }, cards: [] };
  return { match, score: anyScore(league), cards: anyCards(league, match) };
}

/** What must not depend on the way in which results and cards were entered. */
export const outcomeOf = (league, keys) => ({
  ...Object.fromEntries(keys.map(key => [key, only(league.now[key], ['table', 'stats'])])),
  suspensions: suspensions(league).sort(),
  debts: debtsOf(league.now.money)
});

const undoneWithdrawal = inTurn(x => x.withdraw(), undo('TEAM_WITHDRAWN'), enter);

/**
 * Enters most results of all competitions, with their cards.
 * @param {import('../random.mjs').Random} [mistakes] Chooses an order and detours. Without it, they go in by date.
 */
export async function enterSeason(league, mistakes) {
  const { random } = league;
  // A division's last match stays open, so that its play-offs do not begin.
  const matchesOf = key => league.matches(key).slice(0, key === cup ? undefined : -1);
  const isDecisive = ({ score }) => isWalkover(score) || score.home !== score.away;
  const clerks = league.competitions
    .flatMap(key =>
      matchesOf(key)
        .filter(x => x.date && x.leg < 2 && random.chance(0.7))
        .map(x => clerkFor(league, key, anyFacts(league, x)))
        .filter(x => key !== cup || isDecisive(x))
    )
    .sort((a, b) => a.match.date.localeCompare(b.match.date));
  for (const x of mistakes?.shuffled(clerks) ?? clerks) {
    await (mistakes?.chance(0.5) ? mistakes.pick([...Object.values(detours), undoneWithdrawal]) : enter)(x);
    const wrongCards = mistakes?.chance(0.3) ? anyCards(league, x.match, mistakes) : [];
    if (wrongCards.length > 0) await x.show(wrongCards);
    if (wrongCards.length + x.cards.length > 0) await x.show(x.cards);
  }
  await league.read();
}

/** Enters the facts directly, removes them, and enters them again in the opposite order and with mistakes. */
async function takeDetours(league) {
  const { random } = league;
  const { key } = unplayedMatch(league, league.divisions);
  const clerks = untouchedMatches(league, key).map(x => clerkFor(league, key, anyFacts(league, x)));
  const showRight = x => x.show(x.cards);
  const outcome = () => outcomeOf(league, [key]);
  for (const x of clerks) await inTurn(enter, showRight)(x);
  await league.read();
  const wanted = outcome();
  for (const x of clerks)
    await inTurn(
      y => y.show([]),
      y => y.remove()
    )(x);
  for (const x of [...clerks].reverse()) {
    const wrongCards = anyCards(league, x.match);
    await inTurn(detours[random.pick(Object.keys(detours))], y => y.show(wrongCards), showRight)(x);
  }
  await league.read();
  await league.check(givesSameLeague, () => differences(wanted, outcome(), ['revision']));
  return true;
}

export const actions = {
  'enter results directly and by a detour': { weight: 2, isCompound: true, run: takeDetours }
};
