// Credit notes, payments for one invoice, repeated and undone charges, document numbers and closed years.
import { invariant } from '../findings.mjs';
import { addDays } from '../model/dates.mjs';
import { entriesOf, isStanding, pounds, sumOf } from '../model/money.mjs';
import { differences, only, unless } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { anyStatement, moneyPath, readStatements, record, sendAsTreasurer } from './money.mjs';

const reducesShare = invariant("a credit note reduces one team's share, and never below 0");
const settlesInvoice = invariant('a payment for an invoice settles it');
const chargesOnce = invariant('a repeated charge is questioned, skips the teams that have it, and is undone whole');
const keepsAccounts = invariant('closing a year changes no balance and no entry');
const numbersRise = invariant('no document number is used twice');
const documentsStay = invariant('an issued document never changes');

const isOpenInvoice = ({ entry, amount }) =>
  Boolean(entry.due) && entry.kind !== 'CARRIED' && amount > 0 && isStanding(entry);
const isOpenFee = line => line.entry.kind === 'FEE' && isOpenInvoice(line);

const freshStatements = async (league, pyramid) =>
  (await readStatements(league, { isFresh: () => true })).filter(x => x.pyramid === pyramid);

async function reduceCharge(league) {
  const { random } = league;
  const statement = await anyStatement(league, x => x.openLines.some(isOpenFee));
  const { entry, parts } = random.pick(statement.openLines.filter(isOpenFee)).entry;
  const { team, amount: share } = random.pick(parts);
  const notes = entriesOf([statement]).filter(x => x.applies_to === entry && x.kind === 'FEE' && isStanding(x));
  const left = Number(share) + sumOf(notes.flatMap(x => x.parts).filter(x => x.team === team));
  const rest = `/entries/${entry}/credit-notes`;
  await league.sendInvalid('POST', moneyPath(statement.pyramid, rest), { team, amount: pounds(left + 1) });
  if (left === 0) return true;
  const amount = random.chance(0.3) ? left : 1 + random.below(left);
  const body = { team, ...(amount < left && { amount: pounds(amount) }) };
  const { ok, json } = await sendAsTreasurer(league, statement.pyramid, rest, body);
  if (!ok) return false;
  league.booked.push({ team, amount: -amount });
  league.expect(
    reducesShare,
    differences([entry, -amount], [json.entries[0].applies_to, sumOf(json.entries[0].parts)])
  );
  return true;
}

async function payInvoice(league) {
  const isUnpaid = x => isOpenInvoice(x) && x.unpaid > 0;
  const statement = await anyStatement(league, x => x.openLines.some(isUnpaid));
  const { entry, amount } = league.random.pick(statement.openLines.filter(isUnpaid));
  const item = { team: statement.club.team, entry: entry.entry, amount: pounds(Number(amount)) };
  if (!(await record(league, statement, item))) return false;
  await league.check(settlesInvoice, async () => {
    const own = (await freshStatements(league, statement.pyramid)).find(x => x.club.team === statement.club.team);
    return differences('0', own.openLines.find(x => x.entry.entry === entry.entry).unpaid, [], entry.document);
  });
  return true;
}

async function chargeTwiceAndUndo(league) {
  const { random } = league;
  const teams = random.sample(
    Object.keys(league.now.teams).filter(x => league.now.teams[x].league.startsWith('vale')),
    4
  );
  if (teams.length < 2) throw new NothingToChoose();
  const terms = { amount: pounds(1 + random.below(9000)), title: league.newName('Levy') };
  const book = (keys, sign) =>
    league.booked.push(...keys.map(team => ({ team, amount: sign * terms.amount.minor_units })));
  const [first, ...others] = teams;
  if (!(await sendAsTreasurer(league, 'vale', '/charges', { ...terms, teams: [first], on_repeat: 'ASK' })).ok)
    return false;
  book([first], 1);
  await league.sendInvalid('POST', moneyPath('vale', '/charges'), { ...terms, teams, on_repeat: 'ASK' });
  const { ok, json } = await sendAsTreasurer(league, 'vale', '/charges', { ...terms, teams, on_repeat: 'SKIP' });
  if (!ok) return false;
  book(others, 1);
  league.expect(chargesOnce, differences(1, json.skipped));
  if (random.chance(0.6) && (await sendAsTreasurer(league, 'vale', '/reversals', { batch: json.entries[0].batch })).ok)
    book(others, -1);
  return true;
}

/** Every document's number, heading and shares, which are checked against those that were seen before. */
function documentFaults(league, statements) {
  const seen = (league.records.documents ??= new Map());
  const numbers = new Map();
  const repeated = [];
  const changed = statements.flatMap(({ pyramid, lines, letterheads }) =>
    lines.flatMap(({ entry, other_parts: others }) => {
      if (!entry.heading) return [];
      const key = `${pyramid} ${entry.document}`;
      repeated.push(...unless((numbers.get(key) ?? entry.entry) === entry.entry, key));
      numbers.set(key, entry.entry);
      const document = {
        ...only(entry, ['date', 'due', 'heading']),
        parts: [...entry.parts, ...others].map(x => `${x.name} ${x.amount}`).sort(),
        letterhead: letterheads.find(x => x.letterhead === entry.heading.letterhead)
      };
      if (!seen.has(key)) seen.set(key, document);
      return differences(seen.get(key), document, [], key);
    })
  );
  league.expect(numbersRise, repeated);
  league.expect(documentsStay, changed);
}

async function changeDocumentSettings(league) {
  const { random } = league;
  documentFaults(league, await freshStatements(league, 'vale'));
  const settings = { address: league.newName('Road'), tax_note: random.pick(['', 'No VAT']) };
  await league.sendValid('PATCH', moneyPath('vale', '/settings'), { settings });
  const { next_numbers: next } = await league.client.must('GET', moneyPath('vale', '/status'));
  const numbers = { invoice: next.invoice + random.below(50), receipt: next.receipt + random.below(50) };
  await league.sendValid('PUT', moneyPath('vale', '/numbers'), { next_numbers: numbers });
  documentFaults(league, await freshStatements(league, 'vale'));
  return true;
}

async function closeYear(league) {
  const { date: today, closed_years: closed, clubs } = league.now.money.vale;
  const date = addDays(today, -league.random.below(3));
  if (clubs.length === 0 || date <= (closed.at(-1) ?? '')) throw new NothingToChoose();
  const read = async () => {
    const statements = await freshStatements(league, 'vale');
    documentFaults(league, statements);
    const lines = x => x.lines.map(y => `${y.entry.entry} ${y.text} ${y.amount} ${y.balance}`);
    return Object.fromEntries(statements.map(x => [x.club.team, [x.club.balance, ...lines(x)]]));
  };
  const before = await read();
  if (!(await sendAsTreasurer(league, 'vale', '/closed-years', { date })).ok) return false;
  await league.check(keepsAccounts, async () => differences(before, await read()));
  return true;
}

const task = (weight, run) => ({ weight, afterSeason: true, isCompound: true, run });

export const actions = {
  'reduce a charge': task(2, reduceCharge),
  'pay one invoice': task(1, payInvoice),
  'charge a fee twice, and undo it': task(1, chargeTwiceAndUndo),
  'change the address and the next numbers': task(1, changeDocumentSettings),
  'close a financial year': task(1, closeYear)
};
