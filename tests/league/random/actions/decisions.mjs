// Team decisions and their undos. The servers are often killed while one of them is being carried out.
import { anyTeam } from '../choices.mjs';
import { secretary } from '../client.mjs';
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { activeTeams, describe, involves, isOpen, playingTeams } from '../model/matches.mjs';
import { sumOf } from '../model/money.mjs';
import { counters, withoutNewIdentifiers } from '../model/undo.mjs';
import { differences, indexed, omitting, unless } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { readRestorable } from './history.mjs';
import { fineBookOf } from './money.mjs';

const isWhole = invariant('a team decision reaches every area, even if the servers are killed during it');
const undoRestores = invariant("a team decision's undo restores every read, even if the servers are killed during it");

const decisionsPath = `${leaguePath}/team-decisions`;

/** A decision takes about this long in the simulator, in which a sync takes up to a millisecond. */
const longestRunMs = 12;

/** Sends a command. If the servers are killed before it is answered, it is sent again under the same ID. */
async function sendWithKill(league, path, body) {
  const { client, random, server } = league;
  const id = `decision-${league.step}-${path.split('/').length}`;
  if (server.isHealthy && random.chance(0.5)) {
    const headers = { 'content-type': 'application/json', 'idempotency-key': id };
    headers.authorization = `Bearer ${client.tokens.get(secretary)}`;
    const first = server.request({ method: 'POST', path, headers, body: JSON.stringify(body) }).catch(() => undefined);
    const ms = (1 + random.below(10 * longestRunMs)) / 10;
    client.log.push(`# The servers are killed ${ms} ms after the next command`);
    await server.pause(ms);
    await server.shutDown('SIGKILL');
    await first;
    await server.start();
  }
  client.nextCommandId = id;
  return league.sendValid('POST', path, body);
}

const isPlaying = (league, team, key) => playingTeams(league.list(key)).includes(team);

/** Smaller divisions could not promote and relegate. A joined league has its own decisions. */
const teamThatCanLeave = league =>
  anyTeam(
    league,
    (team, key) => key.startsWith('vale.') && isPlaying(league, team, key) && activeTeams(league.list(key)).length > 3
  ).team;

/** The preview, or nothing if the decision is refused. */
async function preview(league, request) {
  const reply = await league.client.callInvalid('POST', `${decisionsPath}/preview`, request);
  return reply.ok ? reply.json : undefined;
}

const stepsOf = ({ steps }, kind) => steps.flatMap(x => x[kind] ?? []);

const ledgerSum = (league, team) => sumOf(league.ledgers.filter(x => x.team === team));

/** What is missing after a decision, by the reads and not by the plan's steps. */
function unreachedAreas(league, { plan, fees }, { team, to_team, club, competitions = league.competitions }) {
  const { now } = league;
  const stillPlays = competitions.flatMap(key =>
    league.matches(key).filter(x => team && !plan.from_next_season && involves(x, team) && isOpen(x))
  );
  const accountOf = key => now.money.vale.clubs.find(x => x.teams.some(y => y.team === key));
  return [
    ...stillPlays.map(describe),
    ...unless(!to_team || accountOf(team) === accountOf(to_team), `${team} still have their own account`),
    ...unless(!now.clubs.some(x => x.club === club), `the club ${club} still exists`),
    ...unless(
      plan.kind !== 'ENTRY_CANCELLED' || now.entries.teams.some(x => x.team === team && x.cancelled),
      'the entry is not cancelled'
    ),
    ...fees.flatMap(x => unless(!Number(x.reduction) || ledgerSum(league, x.team) !== x.before, `${x.title} is kept`))
  ];
}

/** A club that comes back is the newest, and the applicants' pages say what happened. */
const comparable = reads => ({
  ...omitting(reads, ['entries']),
  clubs: indexed(reads.clubs, 'club', x => ({ ...x, teams: x.teams.toSorted(), officials: x.officials.toSorted() })),
  entries: reads.entries && [reads.entries.forms, reads.entries.teams, reads.entries.applications.map(x => x.stage)]
});

/** Makes a decision with some of its fees given back, and undoes it. */
async function makeAndUndo(league, request, subject) {
  const { random } = league;
  const offered = await preview(league, request);
  if (!offered) return false;
  const reductions = offered.fees.map(({ entry, team, amount }) => ({
    entry,
    team,
    minor_units: random.pick([0, Math.ceil(amount.minor_units / 2), Number(amount.minor_units)])
  }));
  const planned = await preview(league, { ...request, reductions, end_access: random.chance(0.5) });
  const before = await readRestorable(league);
  for (const fee of planned.fees) fee.before = ledgerSum(league, fee.team);
  const made = await sendWithKill(league, decisionsPath, { plan: planned.plan });
  if (!made.ok) return false;
  await league.check(isWhole, () => unreachedAreas(league, planned, subject));
  const [entry] = await league.history(1, 'TEAM_DECISION');
  // The withdrawal of a division's last open matches can start its split or its play-offs.
  if (!entry.undo) return keepDecision(league, planned.plan, entry);
  await fineBookOf(league).duringUndo(() => sendWithKill(league, entry.undo.path, JSON.parse(entry.undo.body)));
  for (const { form, team } of stepsOf(planned.plan, 'entry'))
    league.records.forms.find(x => x.form === form).cancelAndReinstate(team, league.nowMs());
  await league.check(undoRestores, async () => {
    const after = withoutNewIdentifiers(await readRestorable(league), before, league.competitions);
    return differences(comparable(before), comparable(after), counters);
  });
  return true;
}

function keepDecision(league, plan, { obstacle, obstacle_phrase }) {
  league.expect(undoRestores, unless(/split|play-off/.test(JSON.parse(obstacle_phrase).code), obstacle));
  league.booked.push(...stepsOf(plan, 'credit').map(x => ({ team: x.team, amount: -x.amount.minor_units })));
  return true;
}

function leaveAndReturn(league) {
  const { random } = league;
  const team = teamThatCanLeave(league);
  const kind = random.pick(['WITHDRAWS', 'FOLDS', 'EXPELLED']);
  return makeAndUndo(
    league,
    { kind, team, results_stand: random.chance(0.5), from_next_season: random.chance(0.2) },
    { team }
  );
}

function mergeAndSeparate(league) {
  const { random, now } = league;
  const team = teamThatCanLeave(league);
  const to_team = anyTeam(league, (x, key) => x !== team && key.startsWith('vale.') && isPlaying(league, x, key)).team;
  const [club, to_club] = [team, to_team].map(x => now.clubs.find(y => y.teams.includes(x))?.club);
  const clubs = club && to_club && club !== to_club ? { club, to_club, club_name: league.newName('United') } : {};
  const merged_teams = [{ team, to_team, name: league.newName('New') }];
  const request = { kind: 'MERGES', ...clubs, merged_teams, from_next_season: random.chance(0.3) };
  return makeAndUndo(league, request, { team, to_team, club: clubs.club });
}

function cancelAndReinstate(league) {
  const { form, team } = league.random.pick((league.now.entries?.teams ?? []).filter(x => !x.cancelled));
  const { terms } = league.now.entries.forms.find(x => x.form === form);
  // A team whose entry for a cup is cancelled stays in its division.
  const cups = terms.season === league.season ? [terms.league] : [];
  const subject = terms.kind === 'CUP' ? { team, competitions: cups } : { team };
  return makeAndUndo(league, { kind: 'ENTRY_CANCELLED', form, team }, subject);
}

/** This one stays in force, so that later actions and undos meet it. */
async function leaveEverything(league) {
  const team = teamThatCanLeave(league);
  const request = { team, results_stand: league.random.chance(0.5), from_next_season: false, end_access: false };
  const planned = await preview(league, request);
  if (!planned) return false;
  // The model of entry forms does not know cancellations, and a cup that is not drawn keeps its teams.
  if (planned.plan.steps.some(x => !x.withdrawal)) throw new NothingToChoose();
  if (!(await sendWithKill(league, decisionsPath, { plan: planned.plan })).ok) return false;
  await league.check(isWhole, () => unreachedAreas(league, planned, { team }));
  return true;
}

const task = run => ({ weight: 1, beforeSeason: true, afterSeason: true, isCompound: true, run });

export const actions = {
  'let a team leave every competition': { weight: 1, beforeSeason: true, run: leaveEverything },
  'let a team leave, and undo that': task(leaveAndReturn),
  'merge clubs or teams, and undo that': task(mergeAndSeparate),
  'cancel an entry, and undo that': task(cancelAndReinstate)
};
