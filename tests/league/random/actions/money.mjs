// Fees, payments and the invariants about the clubs' accounts.
import { invariant } from '../findings.mjs';
import { FineBook } from '../model/fines.mjs';
import {
  balanceFaults,
  byTeam,
  entriesOf,
  fineFaults,
  isDerived,
  movedCreditFaults,
  overdueFaults,
  pounds,
  proposalFaults,
  sumOf,
  writeOffFaults
} from '../model/money.mjs';
import { differences, unless } from '../model/values.mjs';
import { addRead, afterRead } from '../reads.mjs';
import { forMoneyWork, pyramidOf, sendAs } from './roles.mjs';

const addsUp = invariant('balances equal charges minus payments');
const ledgersAgree = invariant("a team's ledger has its debt");
const finesFollow = invariant('fines follow the tariff');
const proposalsFollow = invariant('proposed fines follow the tariff');
const writeOffsFollow = invariant('a write-off lasts only while its charge does');
const creditMoves = invariant('credit moves between teams only for a charge in force');
const debtsFallDue = invariant('debts become overdue after 14 days');
const oneAccount = invariant("a club's teams and their duplicates share one account");
const isDivided = invariant("a payment is divided between its club's teams");
const importsOnce = invariant('a bank statement is recorded once');

export const moneyPath = (pyramid, rest = '') => `/v1/pyramids/${pyramid}/money${rest}`;

/** @returns {FineBook} */
export const fineBookOf = ({ records }) => (records.fines ??= new FineBook());

/** Records a fine that was sent by hand. With a negative amount, it refunds the one that has the same reason. */
export function followManualFine(league, team, { amount, reason }) {
  const [book, units] = [fineBookOf(league), Number(amount.minor_units)];
  if (units > 0) book.manual.push({ offence: 'MANUAL', state: 'ISSUED', team, amount: units, reason });
  else book.manual = book.manual.filter(x => x.reason !== reason);
}

/** Who owes what, by league. A league that has joined keeps its accounts, even after its teams have moved across. */
addRead('money', async ({ client, records, divisions }) => {
  records.pyramids ??= [...new Set(divisions.map(pyramidOf))];
  return Object.fromEntries(
    await Promise.all(records.pyramids.map(async x => [x, await client.must('GET', moneyPath(x))]))
  );
});

afterRead(league => {
  const [book, { season, now }, nowMs] = [fineBookOf(league), league, league.nowMs()];
  for (const x of Object.values(now.teams)) (league.records.teamKeys ??= {})[x.name] = x.team;
  book.followTime(season, nowMs);
  for (const key of league.competitions) book.followCompetition(key, season, nowMs, now[key]);
});

/** A statement with all years. `openLines` are those that the treasury has kept. */
async function readAllYears(client, path) {
  const open = await client.must('GET', path);
  const all = open.closed_until ? await client.must('GET', `${path}?all_years=true`) : open;
  return { ...all, openLines: [...open.earlier, ...open.lines] };
}

/** Books the reply to a reversal. */
export function followReversals(league, { entries }) {
  const isBooked = x => !isDerived(x) && x.kind !== 'CARRIED' && (x.kind !== 'FINE' || x.parts[0].charges.length > 0);
  league.booked.push(...entries.filter(isBooked).flatMap(x => x.parts));
}

/**
 * The clubs' statements. To save requests, one is read again only if its club's balance, its teams' ledgers or the
 * tester's records for it have changed, or once in the step in which it is that club's turn.
 * @param {{only?: (club: object) => boolean, isFresh?: (club: object) => boolean}} [options]
 */
export function readStatements(league, { only = () => true, isFresh = () => false } = {}) {
  const { client, records, booked, ledgerEntries, now, step } = league;
  const known = (records.statements ??= new Map());
  const read = async (pyramid, { date, clubs, closed_years: closed }, listed) => {
    const isOwn = x => listed.teams.some(y => y.team === x.team);
    const ledgers = listed.teams.map(x => ledgerEntries[x.team]);
    const own = [booked.filter(isOwn).length, fineBookOf(league).fines.filter(isOwn)];
    const basis = JSON.stringify([date, closed, listed, ledgers, own]);
    const path = `/v1/leagues/${pyramid}/teams/${listed.team}/statement`;
    const last = known.get(path);
    const hasTurn = clubs[step % clubs.length] === listed && last?.step !== step;
    if (isFresh(listed) || hasTurn || last?.basis !== basis)
      known.set(path, { ...(await readAllYears(client, path)), listed, pyramid, basis, step });
    return known.get(path);
  };
  return Promise.all(
    Object.entries(now.money).flatMap(([pyramid, book]) => book.clubs.filter(only).map(x => read(pyramid, book, x)))
  );
}

function groupingFaults(statements, { now, divisions, list }) {
  const accountOf = team => statements.findIndex(x => x.club.teams.some(y => y.team === team));
  const groups = [
    ...now.clubs.map(x => x.teams.filter(id => !id.includes('/'))),
    ...divisions.flatMap(key => list(key).rules.mergers.map(x => [x.team, x.duplicate]))
  ];
  return groups.flatMap(teams => unless(new Set(teams.map(accountOf)).size <= 1, teams.join(' and ')));
}

/** The invariants about money that hold after every action. */
export async function checkMoney(league) {
  let [readAt, statements] = [league.now, await readStatements(league)];
  const check = (name, findProblems) =>
    league.check(name, async () => {
      if (readAt !== league.now)
        [readAt, statements] = [league.now, await readStatements(league, { isFresh: () => true })];
      return findProblems(fineBookOf(league).fines);
    });
  await check(finesFollow, fines => fineFaults(statements, fines));
  await check(proposalsFollow, fines =>
    proposalFaults(Object.values(league.now.money), fines, league.records.teamKeys)
  );
  await check(addsUp, fines => balanceFaults(statements, league.booked, fines));
  await check(writeOffsFollow, () => writeOffFaults(statements));
  await check(creditMoves, () => movedCreditFaults(statements));
  await check(debtsFallDue, () => overdueFaults(statements, league.today));
  await check(oneAccount, () => groupingFaults(statements, league));
  await check(ledgersAgree, () => {
    const parts = entriesOf(statements).flatMap(x => x.parts.filter(part => part.team in league.now.teams));
    return differences({}, byTeam([...parts, ...league.ledgers]));
  });
}

export async function anyStatement(league, fits = () => true) {
  return league.random.pick((await readStatements(league)).filter(fits).map(x => ({ ...x, team: x.club.team })));
}

export const sendAsTreasurer = (league, pyramid, rest, body) =>
  sendAs(league, forMoneyWork(league, pyramid), 'POST', moneyPath(pyramid, rest), body);

export function chargeTeams(league, pyramid, teams, amount) {
  league.booked.push(...teams.map(team => ({ team, amount })));
  return sendAsTreasurer(league, pyramid, '/charges', { teams, amount: pounds(amount), title: 'Entry fee' });
}

/** Charges some teams of one league. */
async function charge(league) {
  const { random } = league;
  const leagueOf = team => pyramidOf(league.now.teams[team].league);
  const sample = random.sample(Object.keys(league.now.teams), 1 + random.below(6));
  const teams = sample.filter(x => leagueOf(x) === leagueOf(sample[0]));
  return (await chargeTeams(league, leagueOf(teams[0]), teams, 1 + random.below(20000))).ok;
}

export async function record(league, { pyramid, club }, item) {
  const { ok, json } = await sendAsTreasurer(league, pyramid, '/payments', { payments: [item] });
  if (!ok) return false;
  const parts = json.entries.flatMap(x => x.parts).filter(x => club.teams.some(y => y.team === x.team));
  league.expect(isDivided, differences(item.amount.minor_units * (item.kind === 'REFUND' ? 1 : -1), sumOf(parts)));
  if (item.kind !== 'WRITE_OFF') league.booked.push(...parts);
  return true;
}

const recordAny = (kind, most, fits) => async league => {
  const { random } = league;
  const statement = await anyStatement(league, fits);
  const { team } = random.pick(statement.club.teams);
  return record(league, statement, { team, kind, amount: pounds(1 + random.below(most)) });
};

async function importStatement(league) {
  const statement = await anyStatement(league, x => x.club.reference && x.currency);
  const { pyramid, club, date } = statement;
  const file = btoa(`Date;Description;Amount\n${date};${club.reference};${league.step},50\n`);
  const preview = async () =>
    (await league.client.must('POST', moneyPath(pyramid, '/bank-statement'), { file })).lines[0];
  const { bank_line, amount } = await preview();
  const payment = { team: club.team, bank_line, amount };
  if (!(await record(league, statement, payment))) return false;
  const again = await league.sendValid('POST', moneyPath(pyramid, '/payments'), { payments: [payment] });
  const found = [Number(amount.minor_units), again.json.skipped, (await preview()).outcome];
  league.expect(importsOnce, differences([league.step * 100 + 50, 1, 'RECORDED'], found));
  return true;
}

/** Fines have their own action. */
const isReversible = entry => !['FINE', 'CREDIT_MOVED'].includes(entry.kind);

async function reverse(league) {
  const statement = await anyStatement(league, x => x.lines.some(y => isReversible(y.entry)));
  const { entry, kind } = league.random.pick(entriesOf([statement]).filter(isReversible));
  // A team that changed club has taken its part of the entry to another statement.
  const entries = entriesOf((await readStatements(league)).filter(x => x.pyramid === statement.pyramid));
  const { ok } = await sendAsTreasurer(league, statement.pyramid, `/entries/${entry}/reversal`, {});
  const parts = entries.filter(x => x.entry === entry).flatMap(x => x.parts);
  if (ok && kind !== 'WRITE_OFF') league.booked.push(...parts.map(x => ({ team: x.team, amount: -x.amount })));
  return ok;
}

const task = (weight, run) => ({ weight, afterSeason: true, isCompound: true, run });

export const actions = {
  'charge teams': task(2, charge),
  'record a payment': task(2, recordAny('PAYMENT', 25000)),
  'record a refund': task(
    1,
    recordAny('REFUND', 5000, x => x.lines.some(y => y.entry.kind === 'PAYMENT'))
  ),
  'write off a debt': task(
    2,
    recordAny('WRITE_OFF', 5000, x => x.club.balance > 0)
  ),
  'import a bank statement': task(1, importStatement),
  'reverse an entry': task(2, reverse)
};
