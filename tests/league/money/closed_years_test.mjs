// Closed financial years, the size limit of the accounts, and document numbers after a restore.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RestoredNode } from '../../runtime/tenants/restored_node.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';

const node = new RestoredNode();
const auditor = { mustRun: (...words) => node.run(...words) };

before(() => node.start());
after(() => node.stop());

const today = async x => (await x.get(x.money)).date;

test('a closed year stays readable, and its debts, bank lines and numbers go on', async () => {
  const x = await MoneyLeague.open(node.server);
  const [paid] = await x.charge(100, { teams: ['ash', 'elm'], date: '2023-08-01' });
  const [owing] = await x.charge(40, { teams: ['bay'], date: '2023-08-01' });
  const receipt = await x.pay('ash', 200, { date: '2023-09-01', bank_line: 'a1' });
  await x.pay('bay', 15, { date: '2024-09-01' });
  const [recent] = await x.charge(30, { teams: ['cove'], date: '2025-06-01' });
  await x.pay('cove', 30, { date: '2025-06-02' });
  await x.charge(5, { teams: ['ash'], date: '2025-07-01' });
  const reads = async () => ({
    clubs: (await x.get(x.money)).clubs,
    lines: (await x.get(x.teamPath('ash', '/statement?all_years=true'))).lines,
    summaries: await Promise.all(
      ['', '?from=2023-07-01&to=2024-06-30', '?from=2025-07-01'].map(y => x.get(`${x.money}/summary${y}`))
    ),
    sheet: (await node.server.ask('op', 'GET', `${x.money}/accounts.xlsx`)).text.match(
      /<sheetData>.*<\/sheetData>/su
    )[0]
  });
  const open = await reads();
  assert.equal((await x.close('2024-06-30')).archived, 1);
  assert.equal((await x.close('2025-06-30')).archived, 3);
  assert.deepEqual(await reads(), open);
  const { opening, earlier, lines } = await x.statement('bay');
  assert.deepEqual([opening, earlier.map(y => y.unpaid), lines], ['2500', ['2500'], []]);

  const payment = { team: 'ash', amount: pounds(200), date: '2023-09-01' };
  assert.equal(
    (await x.send('POST', `${x.money}/payments`, { payments: [{ ...payment, bank_line: 'a1' }] })).skipped,
    1
  );
  for (const [code, path, body] of [
    ['closed-date', 'payments', { payments: [payment] }],
    ['closed-date', 'payments', { payments: [{ ...payment, date: '2020-01-01', bank_line: 'a0' }] }],
    ['closed-date', 'charges', { teams: ['ash'], amount: pounds(1), title: 'Late', date: '2025-06-30' }],
    ['closed-date', 'closed-years', { date: '2025-06-30' }],
    ['future-date', 'closed-years', { date: inDays(3) }],
    ['closed-entry', `entries/${receipt.entry}/reversal`, {}],
    ['closed-entry', `entries/${paid.entry}/credit-notes`, { team: 'ash' }]
  ])
    assert.equal(await x.refusalCode(path, body), `money.${code}`);
  const late = await x.pay('bay', 25, { entry: owing.entry, date: '2025-06-29', bank_line: 'a2' });
  assert.deepEqual([late.date, late.document], ['2025-07-01', 'REC-0004']);
  await x.reduce(recent.entry, 'cove', 10);
  await x.pay('ash', 150, { kind: 'REFUND' });
  assert.deepEqual(await x.owed(), { Ashford: 155, Cove: -10 });
  assert.equal((await x.history('PAYMENT')).at(-1).state, 'CLOSED');
  await x.audit(auditor);
});

test("undoing a closed year's fine refunds what the club had to pay for it", async () => {
  const x = await MoneyLeague.open(node.server);
  await x.send('PATCH', `${x.at(1)}/desk`, { rules: { walkover_fine: pounds(25) } });
  for (const number of [1, 2]) await x.send('POST', `${x.at(1)}/results`, { number, score: { award: 'TO_HOME' } });
  await x.send('POST', x.teamPath('cove', '/fines'), { amount: pounds(9), reason: 'No nets' });
  await becomes(x.owed, { Bay: 25, Cove: 9, Dale: 25 });
  await x.pay('bay', 25);
  await x.pay('cove', 9);
  await x.reverse((await x.statement('dale')).lines[0].entry.entry);
  assert.equal((await x.close(await today(x))).archived, 4);
  for (const number of [1, 2]) await x.send('DELETE', `${x.at(1)}/results/${number}`);
  await x.undoEntry((await x.history('FINE'))[0]);
  await becomes(x.owed, { Bay: -25, Cove: -9 });
  await x.audit(auditor);
  for (const entry of await x.history('RESULT_REMOVED'))
    await x.undoEntry((await x.history('RESULT_REMOVED')).find(y => y.id === entry.id));
  await x.undoEntry((await x.history('FINE'))[0]);
  await becomes(x.owed, {});
  await x.audit(auditor);
});

test('a running restore continues the numbers, and any other warns until they are set', async () => {
  const x = await MoneyLeague.open(node.server);
  const invoice = async () => (await x.charge(5, { teams: ['bay'] }))[0].document;
  const restore = async (how, backup) => {
    const output = await node.restore(how, backup, x.key);
    await node.server.signIn('op');
    return output;
  };
  const empty = await node.backUp();
  await x.charge(5, { teams: ['bay'], date: '2024-01-01' });
  await x.pay('bay', 5, { date: '2024-01-01' });
  await x.close('2025-06-30');
  const backup = await node.backUp();
  await invoice();
  assert.doesNotMatch(await restore('running', backup), /invoices/u);
  assert.deepEqual([await invoice(), (await x.status()).numbers_in_doubt], ['INV-0003', false]);
  assert.equal((await x.get(x.teamPath('bay', '/statement?all_years=true'))).lines.length, 3);
  await restore('running', empty);
  assert.equal(await invoice(), 'INV-0004');

  assert.match(await restore('whole', backup), /Warning: .*invoices and receipts/u);
  await becomes(x.status, {
    next_numbers: { invoice: 2, receipt: 2, adjustment: 1 },
    numbers_in_doubt: true,
    percent_full: 0
  });
  const renumber = number => ['PUT', `${x.money}/numbers`, { next_numbers: { invoice: number } }];
  assert.equal((await x.refusal(...renumber(1))).phrase.code, 'money.number-used');
  for (const number of [5000, 5]) await x.send(...renumber(number));
  assert.deepEqual([await invoice(), (await x.status()).numbers_in_doubt], ['INV-0005', false]);
  assert.equal((await x.refusal(...renumber(5))).phrase.code, 'money.number-used');
});

test('the audit reports a fine that full accounts refused, and closing the year makes room', async () => {
  const x = await MoneyLeague.open(node.server);
  // Long notes in four-byte characters fill the accounts with few entries.
  const title = '𝔸'.repeat(100);
  const record = async (kind, count) => {
    const payments = Array(count).fill({ team: 'bay', kind, amount: pounds(0.01), title });
    return (await node.server.ask('op', 'POST', `${x.money}/payments`, { payments })).status === 200;
  };
  while (await record('PAYMENT', 1500));
  assert.ok((await x.status()).percent_full > 85);
  // Refunds may use the reserve, and use it up without becoming unpaid charges.
  for (const count of [1500, 250, 30, 4, 1]) while (await record('REFUND', count));
  await x.send('POST', x.teamPath('cove', '/fines'), { amount: pounds(9), reason: title });
  const audit = () =>
    node.run('audit').then(
      () => '',
      why => why.stdout
    );
  await becomes(async () => /A fine of 900 minor units of GBP for cove was never booked/u.test(await audit()), true);
  const owed = await x.owed();
  await x.close(await today(x));
  assert.deepEqual([await x.owed(), (await x.status()).percent_full], [owed, 0]);
  await x.pay('bay', 1);
});
