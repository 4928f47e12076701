// Playing a season to its end.
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { positionFaults } from '../model/cups.mjs';
import { involves, isOpen, wrongMeetings } from '../model/matches.mjs';
import { splitFaults } from '../model/tables.mjs';
import { unless } from '../model/values.mjs';
import { draw, stagesToDraw } from './cups.mjs';
import { playOpenMatches } from './matches.mjs';
import { checkQualifiers, playSharedPlayOff } from './play_offs.mjs';

const canBeFinished = invariant('a competition can be finished');
const splitFollowsTable = invariant('a split follows the table');
const cupHasWinner = invariant('a cup has one winner');
const everyTeamIsPlaced = invariant('a cup for every place gives each team one');
const auditPasses = invariant('the audit passes');

/** More than any competition needs for its rounds, replays and play-offs. */
const maxBatches = 30;

async function playBatch(league, key, matches) {
  const hasSplit = () => league.list(key).rules.groups.length > 0;
  const hadSplit = hasSplit();
  await playOpenMatches(league, key, matches);
  if (!hadSplit && hasSplit()) await league.check(splitFollowsTable, () => splitFaults(league.list(key)));
}

/** A division from which the secretary has removed meetings can only end early, and only once every team has played. */
function endShortSeason(league, key) {
  const idle = league.now[key].table.rows.find(x => x.played === 0);
  if (!idle) return league.send('POST', league.path(key, '/end'), { how: 'AS_IT_STANDS' });
  return league.send('POST', league.path(key, '/withdrawals'), { team: idle.team, results_stand: false });
}

/** Returns false if there was nothing to do. */
async function advance(league, key) {
  await checkQualifiers(league, key);
  const list = league.list(key);
  if (list.fixtures.some(isOpen)) await playBatch(league, key);
  else if (key === cup && stagesToDraw(league).length > 0) await draw(league);
  else if (key !== cup && !list.complete && wrongMeetings(list).some(x => x.tooFew)) await endShortSeason(league, key);
  else return false;
  return true;
}

function checkFinishedCup(league) {
  const { winner, withdrawn, format } = league.now.cup;
  const isForfeited = withdrawn.length > 0 || league.matches(cup).some(x => x.score?.award === 'TO_NOBODY');
  league.expect(cupHasWinner, unless(winner || isForfeited, 'no winner'));
  if (format.every_place) league.expect(everyTeamIsPlaced, positionFaults(league.now.cup));
}

async function finish(league) {
  for (const key of [cup, ...league.divisions]) {
    for (let batch = 0; batch < maxBatches; ++batch) if (!(await advance(league, key))) break;
  }
  await playSharedPlayOff(league);
  const hasCup = Boolean(league.now.cup.stages);
  const keys = hasCup ? league.competitions : league.divisions;
  await league.check(canBeFinished, () => keys.filter(key => !league.list(key).complete));
  if (hasCup) checkFinishedCup(league);
  league.expect(auditPasses, (await league.server.run('audit')).problems);
  return true;
}

const hasEveryTeamPlayed = (league, key) => league.now[key].table.rows.every(x => x.played > 0);

/** Enters a result for each team of a division that has none, so that it can end early. */
async function playFirstMatches(league) {
  const key = league.random.pick(league.divisions.filter(x => !hasEveryTeamPlayed(league, x)));
  const firstOf = ({ team }) => league.matches(key).find(x => isOpen(x) && involves(x, team)) ?? [];
  const idle = league.now[key].table.rows.filter(x => x.played === 0);
  await playBatch(league, key, [...new Set(idle.flatMap(firstOf))]);
  return true;
}

async function endEarly(league) {
  const { random } = league;
  // Few seasons have a split, and ending one early would leave it untested.
  const fits = key => (hasEveryTeamPlayed(league, key) && !league.list(key).rules.split) || random.chance(0.2);
  const key = random.pick(league.divisions.filter(x => !league.list(x).complete && fits(x)));
  const how = random.pick(['AS_IT_STANDS', 'ON_POINTS_PER_GAME']);
  return (await league.send('POST', league.path(key, '/end'), { how })).ok;
}

export const actions = {
  "play each team's first match": { weight: 1, isCompound: true, run: playFirstMatches },
  'end a division early': { weight: 0, run: endEarly },
  'play all remaining matches': { weight: 0, isCompound: true, run: finish }
};
