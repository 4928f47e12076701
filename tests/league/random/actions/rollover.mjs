// Starting the next season, and undoing that.
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { playingTeams } from '../model/matches.mjs';
import { clubMates, finalists, ranking } from '../model/promotion.mjs';
import { tariffOf } from '../model/tariffs.mjs';
import { counters, restorable } from '../model/undo.mjs';
import { differences, indexed, only, unless, without } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { saveCalendar } from '../set_up.mjs';
import { suspendedPlayers, suspensions } from './discipline.mjs';
import { enteredPlacements, isEntered } from './entries.mjs';
import { joinedDivision } from './joining.mjs';
import { matchesOf, sharedPlayOff } from './play_offs.mjs';

const canBeUnblocked = invariant('placing teams by hand unblocks the rollover');
const losesNoTeam = invariant('the rollover loses no team');
const championGoesUp = invariant('the best team that can go up does');
const playOffWinnerGoesUp = invariant('the best finalist of a play-off that can go up does');
const keepsClubsApart = invariant("the rollover keeps a club's teams apart");
const isAccepted = invariant('the rollover is accepted');
const keepsOldTables = invariant('the rollover keeps old tables');
const previewWasTrue = invariant("the rollover's preview was true");
const keepsSquads = invariant('the rollover keeps squads');
const keepsSuspensions = invariant('the rollover keeps suspensions');
const keepsTariffs = invariant('the rollover keeps tariffs');
const isRepeatable = invariant('a rollover that is undone at once restores every read, and can be repeated');
const undoNeedsReason = invariant('undoing a rollover is refused only after a result or a join');
const undoRestores = invariant('undoing a rollover restores the old season and removes the new one');
const placingsAreRemembered = invariant('manual placings are remembered');

const maxPreviews = 8;

const isLeaving = placement => !placement.to_league;
const blocksOf = plan => plan.issues.filter(x => x.blocks);

/** Each team of a plan, with its next division as `to_league`. */
const plannedTeams = plan => plan.divisions.flatMap(x => x.teams.map(team => ({ ...team, to_league: x.league })));

function placementOf({ from_league, from_team, name, to_league }) {
  return from_team ? { from_league, team: from_team, to_league } : { name, to_league };
}

const sharesDivision = (now, teams, { from_team, to_league }) =>
  teams.some(x => x.to_league === to_league && clubMates(now, from_team).includes(x.from_team));

/** Confirming every team's place settles any ties. A club's second team moves, and a small division gets a new team. */
function placementsFor(league, plan, earlier) {
  const teams = plannedTeams(plan);
  for (const { kind, league: key } of blocksOf(plan)) {
    const to_league = plan.divisions.find(x => [x.league, x.from_league].includes(key))?.league;
    if (kind === 'TOO_FEW_TEAMS') teams.push({ name: league.newName('Fresh'), to_league });
    const second = teams.findLast(x => x.to_league === to_league && sharesDivision(league.now, teams, x));
    if (kind === 'CLUB_TWICE_IN_DIVISION' && second)
      second.to_league = plan.divisions.findLast(x => x.league !== to_league).league;
  }
  const renamed = x => earlier.find(y => y.team && y.team === x.team && y.name)?.name;
  const kept = teams.map(placementOf).map(x => (renamed(x) ? { ...x, name: renamed(x) } : x));
  return [...kept, ...earlier.filter(isLeaving)];
}

/** The plan, and the manual placings that it needed. */
async function planRollover(league) {
  const preview = placements => league.client.must('POST', league.seasonPath('/rollover/preview'), { placements });
  const newTeams = () => (league.random.chance(0.5) ? [{ name: league.newName('Fresh'), to_league: 'vale.2' }] : []);
  const isRepeated = league.rollover?.season === league.season;
  let placements = isRepeated ? league.rollover.placements : [...(await enteredPlacements(league)), ...newTeams()];
  let plan = await preview(placements);
  for (let i = 1; i < maxPreviews && blocksOf(plan).length > 0; ++i)
    plan = await preview((placements = placementsFor(league, plan, placements)));
  return { plan, placements };
}

/** The teams that were barred when the play-offs were drawn, and stay passed over although they no longer are. */
function barredAtDraw(plan) {
  const phrases = plan.issues.map(x => JSON.parse(x.phrase)).filter(x => x.code === 'rollover.bar-lifted');
  return plannedTeams(plan)
    .filter(x => phrases.some(y => y.parameters.team === x.name))
    .map(x => x.from_team);
}

async function checkPromotions(league, plan) {
  const [{ now }, teams, passedOver] = [league, plannedTeams(plan), barredAtDraw(plan)];
  const planned = indexed(teams, 'from_team', x => x.to_league);
  const check = (name, candidates, to_league) => {
    const isBarred = x => now.settings.separate_club_teams && sharesDivision(now, teams, { from_team: x, to_league });
    const best = candidates.find(x => x in planned && !isBarred(x) && !passedOver.includes(x));
    if (best) league.expect(name, unless(planned[best] === to_league, `${best} go to ${planned[best]}`));
  };
  for (const path of now.paths) {
    if (path.up > 0) check(championGoesUp, ranking(now, path.from), path.league);
    check(playOffWinnerGoesUp, finalists(league.matches(path.from).filter(x => x.play_off)), path.league);
  }
  const shared = await sharedPlayOff(league);
  if (shared) check(playOffWinnerGoesUp, finalists(matchesOf(shared)), now.paths[0].league);
}

async function checkPlan(league, plan, placements) {
  const [{ now }, teams] = [league, plannedTeams(plan)];
  const playing = league.divisions.flatMap(key => playingTeams(league.list(key)));
  const staying = without(
    playing,
    placements.filter(isLeaving).map(x => x.team)
  );
  league.expect(
    losesNoTeam,
    staying.filter(x => !teams.some(y => y.from_team === x))
  );
  if (now.settings.separate_club_teams)
    league.expect(
      keepsClubsApart,
      teams.filter(x => sharesDivision(now, teams, x)).map(x => `${x.team} in ${x.to_league}`)
    );
  const isByTable = placements.every(x => !x.team) && plan.issues.every(x => x.kind === 'PROMOTION_PASSED_ON');
  if (isByTable) await checkPromotions(league, plan);
}

async function checkNewSeason(league, teams, old, suspended) {
  const rowsOf = key => league.now[key].table.rows.map(x => [x.team, key]);
  const wanted = indexed(teams, 'team', x => x.to_league);
  await league.check(previewWasTrue, () => differences(wanted, Object.fromEntries(league.divisions.flatMap(rowsOf))));
  const oldSquad = x => old.teams[x.from_team]?.squad ?? [];
  // The players of a joined league get new keys.
  const ignored = x => (x.from_league === joinedDivision ? ['player'] : []);
  await league.check(keepsSquads, () =>
    teams.flatMap(x => differences(oldSquad(x), league.now.teams[x.team]?.squad, ignored(x), x.team))
  );
  await league.check(keepsSuspensions, () => {
    const players = teams.flatMap(x =>
      league.players(x.team).filter((_, i) => suspended.includes(oldSquad(x)[i]?.player))
    );
    return players.map(x => x.player).filter(x => !suspendedPlayers(league).includes(x));
  });
}

const canRollOver = league =>
  league.divisions.every(key => league.list(key).complete) && league.now.paths.length === league.divisions.length - 1;

async function rollOver(league) {
  const shared = await sharedPlayOff(league);
  if (!canRollOver(league) || (shared?.stages && !shared.complete)) throw new NothingToChoose();
  const { client, year } = league;
  const { plan, placements } = await planRollover(league);
  league.expect(
    canBeUnblocked,
    blocksOf(plan).map(x => x.text)
  );
  if (blocksOf(plan).length > 0) return false;
  await checkPlan(league, plan, placements);
  const [old, suspended, teams] = [league.now, suspendedPlayers(league), plannedTeams(plan)];
  const body = { fingerprint: plan.fingerprint, placements, start: `${year + 1}-09-04`, end: `${year + 2}-05-06` };
  const reply = await client.call('POST', league.seasonPath('/rollover'), body);
  league.expect(isAccepted, unless(reply.ok, reply.text));
  if (!reply.ok) return false;
  await league.settle();
  for (const key of league.divisions)
    league.expect(keepsOldTables, differences(old[key].table, await client.get(league.path(key, '/table')), [], key));

  const ended = only(league, ['year', 'divisions', 'homes', 'irregular', 'now']);
  league.rollover = { ended, season: league.season, suspensions: suspensions(league), placements };
  Object.assign(league, { year: year + 1, divisions: plan.divisions.map(x => x.league), irregular: new Set() });
  await saveCalendar(league);
  await league.read();
  await checkNewSeason(league, teams, old, suspended);
  const tariffIn = (now, key) => tariffOf(now[key].desk.rules);
  await league.check(keepsTariffs, () =>
    plan.divisions.flatMap(x => differences(tariffIn(old, x.from_league), tariffIn(league.now, x.league), [], x.league))
  );
  const listed = league.divisions.flatMap(key => league.now.lists[key].map(team => [team, key]));
  league.homes = { ...Object.fromEntries(listed), ...indexed(teams, 'team', x => x.to_league) };
  return true;
}

async function checkUndone(league, removedPaths) {
  const { ended, placements } = league.rollover;
  const seasonOf = now =>
    Object.fromEntries(league.competitions.map(key => [key, only(now[key], ['fixtures', 'table'])]));
  const statuses = () => Promise.all(removedPaths.map(async x => (await league.client.call('GET', x)).status));
  await league.check(undoRestores, async () => [
    ...differences(seasonOf(ended.now), seasonOf(league.now), ['revision']),
    ...without(league.rollover.suspensions, suspensions(league)).map(x => `lost the suspension of ${x}`),
    ...differences(Array(removedPaths.length).fill(404), await statuses(), [], 'new season')
  ]);
  const choices = await league.client.must('GET', league.seasonPath('/rollover/choices'));
  const [wanted, remembered] = [placements, choices.placements].map(all => all.filter(x => !isEntered(league, x)));
  const given = remembered.map((x, i) => only(x, Object.keys(wanted[i] ?? x)));
  league.expect(placingsAreRemembered, differences(wanted, given));
}

async function undoRollover(league) {
  if (!league.rollover || league.rollover.season === league.season) throw new NothingToChoose();
  const { ended, season } = league.rollover;
  const path = `${leaguePath}/seasons/${season}/rollover/undo`;
  const preview = await league.send('POST', path, { preview: true });
  const hasResult = league.competitions.some(key => league.matches(key).some(x => x.score));
  league.expect(
    undoNeedsReason,
    unless(preview.ok || hasResult || ended.divisions.includes(joinedDivision), preview.line)
  );
  if (!preview.ok) return false;
  await league.client.must('POST', path, { fingerprint: preview.json.fingerprint });
  const removedPaths = league.competitions.map(key => league.path(key, '/fixtures'));
  // Teams that have been created since the rollover stay where they are.
  const added = Object.entries(league.homes).filter(([team]) => team.startsWith('late-'));
  Object.assign(league, ended, { homes: { ...Object.fromEntries(added), ...ended.homes } });
  await league.read();
  await checkUndone(league, removedPaths);
  return true;
}

/** The undo leaves the new season's calendar, and the rollover's new teams as former ones without accounts. */
async function rollOverTwice(league) {
  const reads = () => restorable(league.now, league.competitions);
  const isRestored = wanted =>
    league.check(isRepeatable, () => differences(wanted, reads(), [...counters, 'needs_opening']));
  const before = reads();
  if (!(await rollOver(league))) return false;
  const first = reads();
  if (!(await undoRollover(league))) return true;
  await isRestored(before);
  if (!(await rollOver(league))) return false;
  await isRestored(first);
  return true;
}

export const actions = {
  'start the next season': {
    weight: 0,
    isCompound: true,
    run: league => (league.random.chance(0.25) ? rollOverTwice : rollOver)(league)
  },
  'undo the start of the season': { weight: 0, isCompound: true, run: undoRollover }
};
