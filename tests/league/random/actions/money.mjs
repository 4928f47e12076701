// The treasurer's work. It has its own random choices, and is done between the secretary's steps.
import { invariant } from '../findings.mjs';
import { balanceFaults, byTeam, entriesOf, fineFaults, sumOf } from '../model/money.mjs';
import { differences, unless } from '../model/values.mjs';

const addsUp = invariant('balances equal charges minus payments');
const ledgersAgree = invariant("a team's ledger has its debt");
const finesFollow = invariant('fines follow walkovers');
const oneAccount = invariant("a club's teams and their duplicates share one account");
const isDivided = invariant("a payment is divided between its club's teams");
const importsOnce = invariant('a bank statement is recorded once');

const pounds = units => ({ currency: 'GBP', minor_units: units });
const moneyPath = (pyramid, rest = '') => `/v1/pyramids/${pyramid}/money${rest}`;

/** All clubs' statements, including those of a league that has joined. */
async function readStatements({ client }) {
  const statements = [];
  for (const pyramid of ['vale', 'dale'])
    for (const listed of (await client.get(moneyPath(pyramid))).clubs ?? [])
      statements.push(
        client
          .must('GET', `/v1/leagues/${pyramid}/teams/${listed.team}/statement`)
          .then(x => ({ ...x, listed, pyramid }))
      );
  return Promise.all(statements);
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
  let [readAt, statements] = [];
  const check = (name, findProblems) =>
    league.check(name, async () => {
      if (readAt !== league.now) [readAt, statements] = [league.now, await readStatements(league)];
      return findProblems();
    });
  await check(addsUp, () => balanceFaults(statements, league.booked));
  await check(finesFollow, () => league.divisions.flatMap(key => fineFaults(statements, league.list(key))));
  await check(oneAccount, () => groupingFaults(statements, league));
  await check(ledgersAgree, () => {
    const parts = entriesOf(statements).flatMap(x => x.parts.filter(part => part.team in league.now.teams));
    return differences({}, byTeam([...parts, ...league.ledgers]));
  });
}

async function anyStatement(league, fits = () => true) {
  return league.treasurer.pick((await readStatements(league)).filter(fits));
}

/** Charges some teams of one league. */
async function charge(league) {
  const { treasurer } = league;
  const pyramidOf = team => league.now.teams[team].league.split('.')[0];
  const sample = treasurer.sample(Object.keys(league.now.teams), 1 + treasurer.below(12));
  const teams = sample.filter(x => pyramidOf(x) === pyramidOf(sample[0]));
  const amount = 1 + treasurer.below(20000);
  const body = { teams, amount: pounds(amount), title: 'Entry fee' };
  league.booked.push(...teams.map(team => ({ team, amount })));
  return (await league.sendValid('POST', moneyPath(pyramidOf(teams[0]), '/charges'), body)).ok;
}

async function record(league, { pyramid, club }, item) {
  const { ok, json } = await league.send('POST', moneyPath(pyramid, '/payments'), { payments: [item] });
  if (!ok) return false;
  const parts = json.entries.flatMap(x => x.parts).filter(x => club.teams.some(y => y.team === x.team));
  league.expect(isDivided, differences(item.amount.minor_units * (item.kind === 'REFUND' ? 1 : -1), sumOf(parts)));
  if (item.kind !== 'WRITE_OFF') league.booked.push(...parts);
  return true;
}

const recordAny = (kind, most, fits) => async league => {
  const { treasurer } = league;
  const statement = await anyStatement(league, fits);
  const { team } = treasurer.pick(statement.club.teams);
  return record(league, statement, { team, kind, amount: pounds(1 + treasurer.below(most)) });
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

async function reverse(league) {
  const statements = await readStatements(league);
  const { pyramid } = league.treasurer.pick(statements);
  const entries = entriesOf(statements.filter(x => x.pyramid === pyramid));
  const { entry, kind } = league.treasurer.pick(entries);
  const { ok } = await league.send('POST', moneyPath(pyramid, `/entries/${entry}/reversal`), {});
  const parts = entries.filter(x => x.entry === entry).flatMap(x => x.parts);
  if (ok && !['FINE', 'WRITE_OFF'].includes(kind))
    league.booked.push(...parts.map(x => ({ team: x.team, amount: -x.amount })));
  return ok;
}

const task = run => ({ weight: 0, isCompound: true, run });

export const actions = {
  'charge teams': task(charge),
  'record a payment': task(recordAny('PAYMENT', 25000)),
  'record a refund': task(recordAny('REFUND', 5000, x => x.lines.some(y => y.entry.kind === 'PAYMENT'))),
  'write off a debt': task(recordAny('WRITE_OFF', 5000, x => x.club.balance > 0)),
  'import a bank statement': task(importStatement),
  'reverse an entry': task(reverse)
};
