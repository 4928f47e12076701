// Teams that withdraw, enter late, change division, return, replace each other, or are renamed or merged.
import { anyDate, anyTeam, keyOf, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { activeTeams, describe, involves, isOpen, pairKey, playingTeams, teamsOf } from '../model/matches.mjs';
import { listDifferences, without } from '../model/values.mjs';
import { hasCards, suspensions } from './discipline.mjs';

const moveKeepsSquads = invariant('a move keeps squads');
const leavingKeepsSuspensions = invariant('a move or a withdrawal keeps suspensions as they are');
const noVoidMatches = invariant('a team that leaves before the first result leaves no void matches');
const replacementTakesDates = invariant("a replacement takes the folded team's dates");

/** Larger divisions only make a run slower. */
const maxTeams = 8;

export const hasRoom = (league, key) => activeTeams(league.list(key)).length < maxTeams;

/** Smaller divisions could not promote and relegate. */
const canLoseTeam = (league, key) => activeTeams(league.list(key)).length > 3;

/** Registers a team with three players, and returns its key. It has no matches yet. */
export async function addTeam(league, key, name) {
  const squad = [1, 2, 3].map(shirt_number => ({ name: league.newName('Pat'), shirt_number, position: 'MF' }));
  const team = keyOf(name);
  await league.client.must('POST', `/v1/leagues/${key}/teams`, { team, name, squad });
  league.homes[team] = key;
  return team;
}

const teamThatCanLeave = league => anyTeam(league, (_, key) => canLoseTeam(league, key));
const hasStarted = (league, key) => league.matches(key).some(x => x.score || x.former_score);

/** Sends a command with which a team leaves a competition. */
async function leave(league, { team, key }, path, body) {
  const [wasStarted, before] = [hasStarted(league, key), suspensions(league)];
  const open = league.matches(key).filter(x => isOpen(x) && involves(x, team));
  if (!(await league.send('POST', path, { team, ...body })).ok) return false;
  if (body.to_league) league.homes[team] = body.to_league;
  // A walkover gives a postponed match its former date, and so moves the suspensions for its cards.
  if (!open.some(x => !x.date && hasCards(league, key, x)))
    await league.check(leavingKeepsSuspensions, () => listDifferences(before, suspensions(league)));
  if (!wasStarted && key !== cup && !body.results_stand)
    await league.check(noVoidMatches, () => open.flatMap(x => league.match(key, x.number) ?? []).map(describe));
  return true;
}

function withdraw(league, { team, key }, results_stand = league.random.chance(0.5)) {
  return leave(league, { team, key }, league.path(key, '/withdrawals'), { results_stand });
}

function withdrawAnyTeam(league) {
  const { team, key } = teamThatCanLeave(league);
  return withdraw(league, { team, key: league.random.pick([key, key, cup]) });
}

async function enterLate(league, key, more = {}) {
  const team = await addTeam(league, key, league.newName('Late'));
  await league.read();
  return (await league.send('POST', league.seasonPath('/team-moves'), { team, to_league: key, ...more })).ok && team;
}

async function enterAnyDivision(league) {
  const fits = key => !league.list(key).complete && hasRoom(league, key);
  return Boolean(await enterLate(league, league.random.pick(league.divisions.filter(fits))));
}

async function move(league, team, target, more = {}) {
  const squads = () => league.players().map(x => JSON.stringify(x));
  const [before, path] = [squads(), league.seasonPath('/team-moves')];
  if (!(await leave(league, { team, key: league.homes[team] }, path, { to_league: target, ...more }))) return false;
  await league.check(moveKeepsSquads, () => without(before, squads()));
  return true;
}

function moveAnyTeam(league) {
  const { team, key } = teamThatCanLeave(league);
  return move(league, team, league.random.pick(without(league.divisions, [key])));
}

/** The teams that `keysOf` finds in each division's rules, as {team, key}. */
const departures = (league, keysOf) =>
  league.divisions.flatMap(key => keysOf(league.list(key).rules).map(team => ({ team, key })));

function returnTeam(league) {
  const { team, key } = league.random.pick(departures(league, x => x.moved));
  return move(league, team, key);
}

/** A team from another division takes the place of one that left at any time. */
function fillVacancy(league) {
  const vacancy = league.random.pick(departures(league, x => [...x.moved, ...x.withdrawn.map(y => y.team)]));
  const { team } = anyTeam(league, (_, key) => key !== vacancy.key && canLoseTeam(league, key));
  return move(league, team, vacancy.key, { replaces: vacancy.team });
}

/** A replacement does not copy an extra or a reversed meeting, or an opponent's double booking. */
function isPlain(league, key, match) {
  const pair = pairKey(teamsOf(match));
  const isInWay = x => x !== match && x.date === match.date && teamsOf(match).some(team => involves(x, team));
  return (
    teamsOf(match).every(x => playingTeams(league.list(key)).includes(x)) &&
    ![...teamsOf(match), pair].some(x => league.irregular.has(`${key} ${x}`)) &&
    !league.matches(key).some(x => x.state !== 'VOID' && (isInWay(x) || (x.reversed && pairKey(teamsOf(x)) === pair)))
  );
}

/** A team folds, and a new one takes its future dates. */
async function replace(league) {
  const folded = teamThatCanLeave(league);
  const { key } = folded;
  const datesOf = (team, fits) =>
    league
      .matches(key)
      .filter(x => x.state === 'SCHEDULED' && x.date > league.today && involves(x, team) && fits(x))
      .map(x => `${x.date} ${x.time} ${x.home === team ? `v ${x.away}` : `at ${x.home}`}`);
  const dates = datesOf(folded.team, x => isPlain(league, key, x));
  if (!(await withdraw(league, folded))) return false;
  const team = await enterLate(league, key, { replaces: folded.team });
  if (team) await league.check(replacementTakesDates, () => without(dates, datesOf(team, isOpen)));
  return Boolean(team);
}

async function rename(league) {
  return (await league.send('PATCH', league.teamPath(anyTeam(league).team), { name: league.newName('New') })).ok;
}

/** Imports a match under a second name for its home team, and merges the two teams. */
async function merge(league) {
  const { key, match } = unplayedMatch(league, league.divisions);
  const name = league.newName('Twin');
  const duplicate = keyOf(name);
  const file = `Date,Home,Away\n${anyDate(league)},${name},${league.now.teams[match.away]?.name ?? 'Ash'}\n`;
  const query = `file=late.csv&into=${key}&season=${league.season}&team=${encodeURIComponent(`${name}=`)}`;
  await league.send('POST', `/v1/imports?${query}`, Buffer.from(file));
  if (!(duplicate in league.now.teams)) return false;
  league.homes[duplicate] = key;
  league.irregular.add(`${key} ${duplicate}`).add(`${key} ${pairKey(teamsOf(match))}`);
  await league.send('DELETE', league.path(key, `/fixtures/${match.number}`));
  return (await league.send('POST', league.path(key, '/merges'), { team: match.home, duplicate })).ok;
}

export const actions = {
  'withdraw a team': { weight: 4, beforeSeason: true, run: withdrawAnyTeam },
  'enter a team late': { weight: 2, beforeSeason: true, isCompound: true, run: enterAnyDivision },
  'move a team': { weight: 4, beforeSeason: true, run: moveAnyTeam },
  'move a team back': { weight: 2, beforeSeason: true, run: returnTeam },
  'move a team into a vacancy': { weight: 2, beforeSeason: true, run: fillVacancy },
  'replace a team': { weight: 2, beforeSeason: true, isCompound: true, run: replace },
  'rename a team': { weight: 2, afterSeason: true, run: rename },
  'merge two teams': { weight: 2, isCompound: true, run: merge }
};
