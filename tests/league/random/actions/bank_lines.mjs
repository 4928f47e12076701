// One line of a bank statement that pays for two clubs, of which one share may then be reversed.
import { invariant } from '../findings.mjs';
import { pounds } from '../model/money.mjs';
import { differences } from '../model/values.mjs';
import { moneyPath } from './money.mjs';

const addsUp = invariant('a bank line is recorded as far as its shares are in force');

async function splitLine(league) {
  const { random, client } = league;
  const [pyramid, { clubs, currency, date }] = random.pick(Object.entries(league.now.money));
  if (!currency || clubs.length < 2) return false;
  const shares = random.sample(clubs, 2).map(x => ({ team: x.team, amount: pounds(100 * (1 + random.below(50))) }));
  const total = shares[0].amount.minor_units + shares[1].amount.minor_units;
  const file = btoa(`Date,Description,Amount\n${date},Council grant of step${league.step},${total / 100}\n`);
  const preview = async () => (await client.must('POST', moneyPath(pyramid, '/bank-statement'), { file })).lines[0];
  const book = async (path, body) => {
    const { ok, json } = await league.sendValid('POST', moneyPath(pyramid, path), body);
    const entries = ok ? json.entries : [];
    // In a joined league, the reply also has the entry that carries the amount across.
    league.booked.push(...entries.filter(x => x.kind === 'PAYMENT').flatMap(x => x.parts));
    return entries;
  };
  const { bank_line } = await preview();
  const entries = await book('/payments', { payments: shares.map(x => ({ ...x, bank_line })) });
  if (entries.length === 0) return false;
  league.expect(addsUp, differences([2, 'RECORDED'], [entries.length, (await preview()).outcome]));
  if (random.below(2) === 0 || (await book(`/entries/${entries.at(-1).entry}/reversal`, {})).length === 0) return true;
  const { outcome, unrecorded } = await preview();
  const expected = ['PARTLY_RECORDED', shares[1].amount.minor_units];
  league.expect(addsUp, differences(expected, [outcome, Number(unrecorded?.minor_units)]));
  return true;
}

export const actions = {
  'split a bank line': { weight: 1, afterSeason: true, isCompound: true, run: splitLine }
};
