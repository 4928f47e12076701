// Tariffs, and the treasurer's decisions about fines.
import { anyCompetition, anyTeam } from '../choices.mjs';
import { describeFine, describeListed, describeProposal, fineEntries, fineOf, pounds } from '../model/money.mjs';
import { fineFields, tariffOf } from '../model/tariffs.mjs';
import { differences } from '../model/values.mjs';
import { doesWhatItSays } from './matches.mjs';
import { fineBookOf, followManualFine, moneyPath, readStatements } from './money.mjs';
import { forMoneyWork, sendAs } from './roles.mjs';

/** Multiples of these rarely coincide, so a wrong amount shows which fine it came from. */
const baseAmounts = { yellow_card_fine: 500, red_card_fine: 1700, walkover_fine: 4100, late_result_fine: 700 };

const withAmounts = amountOf => Object.fromEntries(fineFields.map(x => [x, pounds(amountOf(x))]));

export const firstTariff = withAmounts(x => baseAmounts[x]);

async function saveTariff(league, rules) {
  const key = anyCompetition(league);
  const wanted = tariffOf({ ...league.now[key].desk.rules, ...rules });
  const { ok } = await sendAs(league, forMoneyWork(league, key), 'PATCH', league.path(key, '/desk'), { rules });
  if (ok) await league.check(doesWhatItSays, () => differences(wanted, tariffOf(league.now[key].desk.rules)));
  return ok;
}

function changeAmounts(league) {
  const { random } = league;
  return saveTariff(
    league,
    withAmounts(x => (random.chance(0.12) ? 0 : baseAmounts[x] * (1 + random.below(3))))
  );
}

function changeTerms(league) {
  const { random } = league;
  return saveTariff(league, { propose_fines: random.chance(0.6), late_result_days: random.pick([0, 2, 7]) });
}

async function fineTeam(league) {
  const { team, key } = anyTeam(league);
  // The model tells manual fines apart only by their reasons.
  const body = { amount: pounds(1300), reason: league.newName('Conduct') };
  const { ok } = await sendAs(league, forMoneyWork(league, key), 'POST', league.teamPath(team, '/fines'), body);
  if (ok) followManualFine(league, team, body);
  return ok;
}

const recordOf = (league, fine) => fineBookOf(league).fines.find(x => describeFine(x) === describeFine(fine));

async function waive(league) {
  const fines = (await readStatements(league)).flatMap(statement =>
    fineEntries([statement]).map(x => ({ ...fineOf(x), entry: x.entry, pyramid: statement.pyramid }))
  );
  const { entry, pyramid, ...fine } = league.random.pick(fines.filter(x => x.state === 'ISSUED'));
  const path = moneyPath(pyramid, `/entries/${entry}/reversal`);
  const { ok } = await sendAs(league, forMoneyWork(league, pyramid), 'POST', path, { reason: 'Waived' });
  if (ok) Object.assign(recordOf(league, fine) ?? {}, { state: 'WAIVED' });
  return ok;
}

/** Decides all of a team's proposals with one amount, because the list does not say which match each is for. */
async function decideProposals(league) {
  const books = Object.values(league.now.money);
  const proposed = fineBookOf(league).fines.filter(x => x.state === 'PROPOSED');
  const label = describeProposal(books, league.random.pick(proposed));
  const isIssued = league.random.chance(0.6);
  for (const [pyramid, book] of Object.entries(league.now.money)) {
    const numbers = book.proposed
      .filter(x => describeListed(books, x, league.records.teamKeys) === label)
      .map(x => x.fine);
    if (numbers.length === 0) continue;
    const [path, body] = [moneyPath(pyramid, '/fine-decisions'), { [isIssued ? 'issue' : 'dismiss']: numbers }];
    if (!(await sendAs(league, forMoneyWork(league, pyramid), 'POST', path, body)).ok) return false;
  }
  for (const fine of proposed.filter(x => describeProposal(books, x) === label))
    fine.state = isIssued ? 'ISSUED' : 'DISMISSED';
  return true;
}

export const actions = {
  'change the amounts of fines': { weight: 3, beforeSeason: true, afterSeason: true, run: changeAmounts },
  'change the terms of fines': { weight: 2, beforeSeason: true, run: changeTerms },
  'fine a team': { weight: 1, afterSeason: true, run: fineTeam },
  'waive a fine': { weight: 3, afterSeason: true, isCompound: true, run: waive },
  'decide on proposed fines': { weight: 3, afterSeason: true, isCompound: true, run: decideProposals }
};
