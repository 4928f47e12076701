// The invariants that must hold after every action. Those about one action are in that action's file.
import { checkEntries } from './actions/entries.mjs';
import { checkLiveScores } from './actions/live_scores.mjs';
import { checkMoney } from './actions/money.mjs';
import { visitor } from './client.mjs';
import { invariant } from './findings.mjs';
import './known_failures.mjs';
import { cup } from './league.mjs';
import { earlyMeetings, mainStages, tieFaults } from './model/cups.mjs';
import {
  activeTeams,
  departureFaults,
  describe,
  involves,
  isLeagueMatch,
  isOpen,
  pairKey,
  usualMeetings,
  wrongMeetings
} from './model/matches.mjs';
import { tableFaults } from './model/tables.mjs';
import { cached, differences, indexed, listDifferences, without } from './model/values.mjs';
import { viewFaults } from './model/views.mjs';

const inEachDivision = findProblems => league =>
  league.divisions.flatMap(key => findProblems(league.list(key), league, key).map(x => `${key}: ${x}`));

function meetingFaults(list, { irregular, fewestMeetings, path }, key) {
  const fewest = Math.min(fewestMeetings.get(path(key)) ?? Infinity, usualMeetings(list));
  fewestMeetings.set(path(key), fewest);
  const isIrregular = ({ pair }) => [...pair, pairKey(pair)].some(x => irregular.has(`${key} ${x}`));
  return wrongMeetings(list, fewest).flatMap(x => (isIrregular(x) ? [] : [x.text]));
}

function membershipFaults(list, { homes, now }, key) {
  const duplicates = list.rules.mergers.map(x => x.duplicate);
  const members = Object.keys(homes).filter(x => homes[x] === key && !duplicates.includes(x));
  return listDifferences(members, now.lists[key]);
}

function nameFaults({ competitions, now, list }) {
  return competitions.flatMap(key =>
    [...(list(key).teams ?? []), ...(now[key].table.rows ?? [])]
      .filter(x => key === cup || activeTeams(list(key)).includes(x.team))
      .filter(x => x.name !== (now.teams[x.team] ?? x).name)
      .map(x => `${key}: ${x.team} are called ${x.name}`)
  );
}

function repeatedPlayers(league) {
  const keys = league.players().map(x => x.player);
  return without(keys, new Set(keys));
}

const faultsOfPage = cached((list, { team, fixtures }) => {
  const counts = x => !['VOID', 'REMOVED'].includes(x.state);
  const summary = matches => indexed(matches.filter(counts), 'number', x => [x.home, x.away, x.date]);
  return differences(summary(list.fixtures.filter(x => involves(x, team))), summary(fixtures), [], team);
});

const teamPageFaults = (list, { now }) =>
  activeTeams(list).flatMap(team => (team in now.teams ? faultsOfPage(list, now.teams[team]) : []));

const faultsOfViews = cached((list, ...views) => viewFaults(list.json, ...views.map(x => x.text)));
const faultsOfDepartures = cached(departureFaults);
const faultsOfTable = cached(tableFaults);

/** Looks at one competition in each step, in turn. */
async function publicViewFaults({ client, competitions, matches, path, season, step }) {
  const keys = competitions.filter(x => matches(x).length > 0);
  const key = keys[step % keys.length];
  const addresses = ['', '.csv', '.ics'].map(x => path(key, `/fixtures${x}`));
  addresses.push(`/league/${key}/${season}/fixtures?all=1`);
  const replies = await Promise.all(addresses.map(x => client.call('GET', x, undefined, visitor)));
  const refused = replies.filter(x => !x.ok).map(x => x.line);
  return refused.length > 0 ? refused : faultsOfViews(...replies).map(x => `${key}: ${x}`);
}

const standing = {
  [invariant('tables follow from results')]: inEachDivision((list, { now }, key) =>
    faultsOfTable(list, now[key].table)
  ),
  [invariant('matches follow departures')]: inEachDivision(list => faultsOfDepartures(list)),
  [invariant('a complete season has nothing to play')]: inEachDivision(({ complete, fixtures }) =>
    fixtures.filter(x => complete && isLeagueMatch(x) && isOpen(x)).map(describe)
  ),
  [invariant('every pair of active teams has its meetings')]: inEachDivision(meetingFaults),
  [invariant('each team is in one division')]: inEachDivision(membershipFaults),
  [invariant('teams play in their own division')]: inEachDivision((list, { now }, key) =>
    without(activeTeams(list), now.lists[key])
  ),
  [invariant('names agree')]: nameFaults,
  [invariant('each player is in one squad')]: repeatedPlayers,
  [invariant("a team's page has its matches")]: inEachDivision(teamPageFaults),
  [invariant('cup ties have the right winner')]: league => tieFaults(league.now.cup),
  [invariant('a drawn bracket keeps clubs apart')]: ({ now }) =>
    now.cup.format?.draw === 'DRAWN_BRACKET' ? earlyMeetings(now.cup, mainStages(now.cup)) : [],
  [invariant('public views agree')]: publicViewFaults,
  [invariant('there are no dead letters')]: async ({ client }) =>
    (await client.inspect('dead-letters')).dead_letters.map(x => JSON.stringify(x))
};

const noServerErrors = invariant('no response is a server error');

export function checkForErrors(league) {
  league.expect(noServerErrors, league.client.serverErrors.splice(0));
}

export async function checkInvariants(league) {
  for (const [name, findProblems] of Object.entries(standing)) await league.check(name, () => findProblems(league));
  await checkMoney(league);
  await checkEntries(league);
  await checkLiveScores(league);
  checkForErrors(league);
}
