// What clubs do with their own accounts: reports, confirmations, line-ups and requests to rearrange.
import { anyCards, anyDate, anyMatch, anyScore, namedPlayers, scheduledMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { teamsOf } from '../model/matches.mjs';
import { differences, only, unless } from '../model/values.mjs';
import { changeMatch, doesWhatItSays } from './matches.mjs';
import { fineBookOf } from './money.mjs';
import { officialOf, sendAs } from './roles.mjs';

const oneReportWaits = invariant("one club's report is not a result");
const disputesWait = invariant('reports that differ are left to the league');
const requestWaits = invariant('a request changes no match until it is granted');
const actsForOwnTeams = invariant('a club acts only for its own team');

const sendFor = (league, team, key, rest, body) =>
  sendAs(league, officialOf(league, team), 'POST', league.path(key, rest), { team, ...body });

const reportsOn = (league, { key, match }) => league.now[key].desk.reports.find(x => x.number === match.number);
const noteReport = (league, { key, match }, team) =>
  fineBookOf(league).noteReports(key, league.season, match.number, [team]);
const allMatches = league => league.competitions.map(league.matches);

const anyOwnCards = (league, match, team) =>
  league.random.chance(0.3) ? anyCards(league, match).filter(x => x.team === team) : [];

async function report(league) {
  const chosen = scheduledMatch(
    league,
    (match, key) => match.date <= league.today && !reportsOn(league, { key, match })
  );
  const [{ key, match }, before] = [chosen, allMatches(league)];
  const team = league.random.pick(teamsOf(match));
  const body = { number: match.number, score: anyScore(league), cards: anyOwnCards(league, match, team) };
  if (!(await sendFor(league, team, key, '/reports', body)).ok) return false;
  noteReport(league, chosen, team);
  await league.check(oneReportWaits, () => [
    ...differences(before, allMatches(league)),
    ...differences('ONE_REPORT', reportsOn(league, chosen)?.state)
  ]);
  return true;
}

/** A match that one club has reported, with that score and the other team. If there is none, a club reports first. */
async function awaitingReport(league) {
  if (!league.divisions.some(key => league.now[key].desk.reports.some(x => x.state === 'ONE_REPORT')))
    await report(league);
  await league.prepared();
  const chosen = scheduledMatch(league, (match, key) => reportsOn(league, { key, match })?.state === 'ONE_REPORT');
  const { home, away } = reportsOn(league, chosen);
  return { ...chosen, team: chosen.match[home ? 'away' : 'home'], score: only((home ?? away).score, ['home', 'away']) };
}

async function confirm(league) {
  const { key, match, team, score } = await awaitingReport(league);
  const body = { team, number: match.number, score, cards: anyOwnCards(league, match, team) };
  const command = ['POST', '/reports', body, await officialOf(league, team)];
  const ok = await changeMatch(league, { key, match }, command, { state: 'PLAYED', score });
  if (ok) noteReport(league, { key, match }, team);
  return ok;
}

async function dispute(league) {
  const [{ key, match, team, score }, before] = [await awaitingReport(league), allMatches(league)];
  const body = { number: match.number, score: { ...score, home: score.home + 1 } };
  if (!(await sendFor(league, team, key, '/reports', body)).ok) return false;
  noteReport(league, { key, match }, team);
  await league.check(disputesWait, () => [
    ...differences(before, allMatches(league)),
    ...differences('REPORTS_DIFFER', reportsOn(league, { key, match })?.state)
  ]);
  return true;
}

async function reportForOpponents(league) {
  const { key, match } = scheduledMatch(league);
  const body = { team: match.away, number: match.number, score: anyScore(league) };
  const reply = await league.sendInvalid(
    'POST',
    league.path(key, '/reports'),
    body,
    await officialOf(league, match.home)
  );
  league.expect(actsForOwnTeams, unless(reply.status === 403, reply.line));
  return true;
}

/** Most are for cup matches, where they make players cup-tied. If both teams submit one, the two are exchanged. */
async function submitLineUps(league) {
  const { random } = league;
  const keys = league.matches(cup).length > 0 && random.chance(0.7) ? [cup] : league.divisions;
  const { key, match } = anyMatch(league, x => x.state !== 'VOID', keys);
  const teams = teamsOf(match).filter(x => namedPlayers(league, x).length > 0);
  for (const team of random.chance(0.4) ? teams : [random.pick(teams)]) {
    const players = namedPlayers(league, team).map(x => only(x, ['player', 'name']));
    const { ok, json } = await sendFor(league, team, key, '/line-ups', { number: match.number, players });
    const keysOf = list => list.map(x => x.player);
    if (!ok) return false;
    league.expect(doesWhatItSays, differences(keysOf(players), keysOf(json.players)));
    (league.records.lineUps ??= []).push({ key, season: league.season, number: match.number });
  }
  return true;
}

async function requestNewDate(league) {
  const [{ key, match }, before] = [scheduledMatch(league), allMatches(league)];
  const [team, opponents] = league.random.shuffled(teamsOf(match));
  const wish = league.random.chance(0.7) ? { date: anyDate(league), time: '11:00' } : { postponed: true };
  const reply = await sendFor(league, team, key, '/requests', { number: match.number, ...wish, reason: 'Wedding' });
  if (!reply.ok) return false;
  const consent = { agrees: league.random.chance(0.5) };
  const { ok } = await sendFor(league, opponents, key, `/requests/${reply.json.request}/consent`, consent);
  await league.check(requestWaits, () => differences(before, allMatches(league)));
  return ok;
}

async function answerRequest(league) {
  const open = league.divisions.flatMap(key =>
    league.list(key).requests.flatMap(x => (x.state === 'OPEN' && league.match(key, x.number) ? [{ key, ...x }] : []))
  );
  const { key, request, number, date, time, postponed } = league.random.pick(open);
  const [match, granted] = [league.match(key, number), league.random.chance(0.7)];
  const asked = postponed ? { state: 'POSTPONED' } : { state: match.score ? match.state : 'SCHEDULED', date, time };
  const command = ['POST', `/requests/${request}/answer`, { granted }];
  if (!(await changeMatch(league, { key, match }, command, granted ? asked : match))) return false;
  const state = () => league.list(key).requests.find(x => x.request === request)?.state;
  await league.check(doesWhatItSays, () => differences(granted ? 'GRANTED' : 'DECLINED', state()));
  return true;
}

export const actions = {
  'report a score': { weight: 4, run: report },
  'confirm a report': { weight: 3, run: confirm },
  'dispute a report': { weight: 1, run: dispute },
  "try to send the opponents' report": { weight: 1, run: reportForOpponents },
  'submit a line-up': { weight: 2, isCompound: true, run: submitLineUps },
  'ask to rearrange': { weight: 2, run: requestNewDate },
  'answer a request': { weight: 2, run: answerRequest }
};
