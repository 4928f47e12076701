// Entries in the accounts that belong together. Each action first settles its accounts, so that there is no doubt about
// which charge a payment or a write-off is for.
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { fineEntries, pounds } from '../model/money.mjs';
import { differences } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { undoOf } from './history.mjs';
import { chargeTeams, fineBookOf, followManualFine, moneyPath, readStatements, record } from './money.mjs';

const reversesWriteOff = invariant('reversing a charge reverses its write-off');
const undoesOwnFine = invariant('undoing a fine leaves an equal fine');
const staysPaid = invariant('a fee that was paid in advance stays paid when its team leaves the club');

const smallAmount = 2500;
const largeAmount = 6000;

const pyramid = 'vale';

async function statementOf(league, team) {
  return (await readStatements(league)).find(x => x.pyramid === pyramid && x.club.teams.some(y => y.team === team));
}

const balanceOf = async (league, team) => Number((await statementOf(league, team)).club.balance);

async function enter(league, team, kind, amount) {
  if (!(await record(league, await statementOf(league, team), { team, kind, amount: pounds(amount) })))
    throw new Error(league.client.log.at(-1));
}

/** Picks a team that has an account of its own and no club, and pays its debt. */
async function settledTeam(league, fits = () => true) {
  const { homes, now } = league;
  const isAlone = team => homes[team]?.startsWith(pyramid) && !now.clubs.some(x => x.teams.includes(team));
  const teams = (await readStatements(league))
    .filter(x => x.pyramid === pyramid && x.club.teams.length === 1 && x.club.balance >= 0)
    .map(x => x.club.teams[0].team);
  const team = league.random.pick(teams.filter(x => x in now.teams && isAlone(x) && fits(x)));
  const debt = await balanceOf(league, team);
  if (debt > 0) await enter(league, team, 'PAYMENT', debt);
  return team;
}

const reverse = (league, { entry }) => league.sendValid('POST', moneyPath(pyramid, `/entries/${entry}/reversal`), {});

function checkBalances(league, name, teams, wanted) {
  return league.check(name, async () => {
    const found = await Promise.all(teams.map(x => balanceOf(league, x)));
    return differences(String(wanted), String(found), [], teams.join(' and '));
  });
}

async function reverseWrittenOffFee(league) {
  const team = await settledTeam(league);
  const { json } = await chargeTeams(league, pyramid, [team], smallAmount);
  await enter(league, team, 'WRITE_OFF', smallAmount);
  await chargeTeams(league, pyramid, [team], largeAmount);
  await reverse(league, json.entries[0]);
  league.booked.push({ team, amount: -smallAmount });
  await checkBalances(league, reversesWriteOff, [team], [largeAmount]);
  return true;
}

async function undoWaivedFine(league) {
  const team = await settledTeam(league);
  const body = { amount: pounds(smallAmount), reason: league.newName('Conduct') };
  const entries = async () => fineEntries([await statementOf(league, team)]).filter(x => x.title === body.reason);
  for (let i = 0; i < 2; ++i) {
    await league.sendValid('POST', league.teamPath(team, '/fines'), body);
    followManualFine(league, team, body);
  }
  const [second] = await league.history(1, 'FINE');
  await reverse(league, (await entries()).sort((a, b) => a.entry - b.entry)[1]);
  fineBookOf(league).manual.at(-1).state = 'WAIVED';
  const stateOf = async () => (await league.history(10, 'FINE')).find(x => x.id === second.id).state;
  await league.check(undoesOwnFine, async () => differences('UNDONE', await stateOf()));
  await league.sendInvalid(...undoOf(league, second));
  await checkBalances(league, undoesOwnFine, [team], [smallAmount]);
  return true;
}

async function leaveClubAfterPaying(league) {
  const first = await settledTeam(league);
  const teams = [first, await settledTeam(league, x => league.homes[x] !== league.homes[first])];
  const { ok, json } = await league.send('POST', `${leaguePath}/clubs`, { name: league.newName('United'), teams });
  if (!ok) throw new NothingToChoose();
  await enter(league, first, 'PAYMENT', 2 * smallAmount);
  await chargeTeams(league, pyramid, teams, smallAmount);
  await league.sendValid('PATCH', `${leaguePath}/clubs/${json.club}`, { remove_teams: [teams[1]] });
  await checkBalances(league, staysPaid, teams, [0, 0]);
  return true;
}

export const actions = {
  'reverse a fee that was written off': { weight: 0, isCompound: true, run: reverseWrittenOffFee },
  'undo a waived fine that has an equal': { weight: 0, isCompound: true, run: undoWaivedFine },
  'leave a club that has paid in advance': { weight: 0, isCompound: true, run: leaveClubAfterPaying }
};
