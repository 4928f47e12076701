// The statements in tests/data/statements, and the lines that are already recorded.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('bank', RealNode)));
after(() => front.stop());

const csv = (...rows) => ['Date,Description,Amount', ...rows].join('\n');
const sample = name => readFileSync(new URL(`../../data/statements/${name}`, import.meta.url), 'utf8');
const names = { bay: 'Ash Rovers', cove: 'Cole Town', dale: 'Red Lion' };

/** A league in which each team of `names` owes 120.00. */
async function openLeague() {
  const x = await MoneyLeague.open(server);
  for (const [team, name] of Object.entries(names)) await x.send('PATCH', x.teamPath(team), { name });
  await x.settle();
  await x.charge(120, { teams: Object.keys(names) });
  const path = `${x.money}/bank-statement`;
  const body = text => ({ file: Buffer.from(text).toString('base64') });
  const preview = text => x.send('POST', path, body(text));
  return Object.assign(x, {
    preview,
    linesOf: async text => (await preview(text)).lines,
    outcomes: async text => (await preview(text)).lines.map(y => `${y.outcome} ${y.team}`.trim()),
    refusalOf: async text => (await x.refusal('POST', path, body(text))).detail,
    record: (line, shares = { [line.team]: line.amount.minor_units / 100 }) =>
      x.send('POST', `${x.money}/payments`, {
        payments: Object.entries(shares).map(([team, amount]) => ({
          team,
          amount: pounds(amount),
          date: line.date,
          bank_line: line.bank_line
        }))
      })
  });
}

test('a bounced cheque is not ticked again, but can be recorded by choice', async () => {
  const x = await openLeague();
  const [cheque] = await x.linesOf(sample('01-bounced-first.csv'));
  await x.reverse((await x.record(cheque)).entries[0].entry);
  const [again] = await x.linesOf(sample('01-bounced-second.csv'));
  assert.deepEqual([again.outcome, again.document, again.reversal], ['REVERSED', 'REC-0001', 'ADJ-0001']);
  assert.deepEqual(await x.outcomes(csv('2026-11-20,CHEQUE COLE TOWN,120', '2026-11-23,CHEQUE COLE TOWN,120')), [
    'REVERSED cove',
    'BY_NAME cove'
  ]);
  assert.equal((await x.record(again, { bay: 120 })).skipped, 0);
  assert.deepEqual(await x.outcomes(sample('01-bounced-second.csv')), ['RECORDED bay']);

  await x.reverse((await x.pay('dale', 120, { date: '2026-11-18' })).entry);
  assert.deepEqual(await x.outcomes(csv('2026-11-19,CHEQUE RED LION,120')), ['REVERSED dale']);
});

test('a balance is never a date', async () => {
  const x = await openLeague();
  const file = sample('02-balance-as-date.csv');
  const [, ...rows] = file.replaceAll('.00', '').split('\n');
  for (const text of [file, file.replaceAll('45', '35'), file.replace('Date,', 'Dag,'), `\n${rows.join('\n')}`])
    assert.match(await x.refusalOf(text), /^The date '13 Oct' on line 2 has no year/u, text);
  assert.match(await x.refusalOf(file.replaceAll('Oct', 'Xyz')), /^'13 Xyz' on line 2 is not a valid date/u);
  assert.equal((await x.preview(file.replaceAll(/^[^,]+,/gmu, ''))).question, 'COLUMNS');
});

test('one line pays for several clubs, and a part that is missing or reversed is offered again', async () => {
  const x = await openLeague();
  const file = sample('05-one-line-two-clubs.csv');
  const [line] = await x.linesOf(file);
  assert.deepEqual([line.outcome, line.teams.sort()], ['UNMATCHED', ['bay', 'cove']]);
  const { entries } = await x.record(line, { bay: 120, cove: 120 });
  assert.deepEqual(await x.owed(), { 'Red Lion': 120 });
  assert.equal((await x.linesOf(file))[0].outcome, 'RECORDED');

  await x.reverse(entries[1].entry);
  for (const [rest, share] of [
    ['12000', 100],
    ['2000', 20]
  ]) {
    const [part] = await x.linesOf(file);
    assert.deepEqual([part.outcome, part.unrecorded.minor_units, part.team], ['PARTLY_RECORDED', rest, 'cove']);
    assert.equal((await x.record(part, { dale: share })).skipped, 0);
    assert.equal((await x.record(part, { dale: share })).skipped, 1);
  }
  assert.equal((await x.linesOf(file))[0].outcome, 'RECORDED');
  assert.deepEqual(await x.owed(), { 'Cole Town': 120 });
  await x.audit(front);
});

test('a part that was recorded again is skipped when the whole line is sent again', async () => {
  const x = await openLeague();
  const file = sample('05-one-line-two-clubs.csv');
  const [line] = await x.linesOf(file);
  const shares = { bay: 120, cove: 120 };
  await x.reverse((await x.record(line, shares)).entries[1].entry);
  const [rest] = await x.linesOf(file);
  assert.equal((await x.record(rest, { cove: 120 })).skipped, 0);
  assert.equal((await x.record(line, shares)).skipped, 2);
  assert.deepEqual(await x.owed(), { 'Red Lion': 120 });
});

test('payments of a closed year are recognised, even if partial or entered by hand', async () => {
  const x = await openLeague();
  const part = csv('2025-06-10,ASH ROVERS,120');
  await x.record((await x.linesOf(part))[0], { bay: 50 });
  await x.pay('cove', 120, { date: '2025-06-28' });
  assert.equal((await x.close('2025-06-30')).archived, 2);
  const [rest] = await x.linesOf(part);
  assert.deepEqual([rest.outcome, rest.unrecorded.minor_units], ['PARTLY_RECORDED', '7000']);
  assert.equal((await x.record(rest, { bay: 70 })).skipped, 0);
  assert.deepEqual(await x.outcomes(csv('2025-07-02,COLE TOWN,120')), ['POSSIBLY_RECORDED cove']);
});

test('totals are not payments, in any language', async () => {
  const x = await openLeague();
  const file = sample('06-turnover-rows.csv');
  const foreign = file.replaceAll('Turnover', 'Promet');
  for (const text of [file, foreign, foreign.replaceAll(/\w+ balance/gu, 'Stanje')]) {
    const { lines, notes } = await x.preview(text);
    assert.deepEqual([lines.length, lines[0].team], [1, 'bay']);
    assert.equal(notes[0].text, 'Balances and totals were left out: lines 2, 5, 6, 7.');
  }
  const repeated = ['13,ASH ROVERS,60', '13,HALL,-5', '20,COLE TOWN,60', '20,HALL,-5'].map(y => `2026-10-${y}`);
  assert.deepEqual(await x.outcomes(csv(...repeated)), ['BY_NAME bay', 'BY_NAME cove']);
  const notesAfter = async text => (await x.preview(csv(...repeated, `2026-10-31,${text},120`))).notes.at(-1).text;
  assert.match(await notesAfter('PROMET'), /^Line 6 equals the sum of the other payments/u);
  assert.doesNotMatch(await notesAfter('RED LION'), /sum/u);
});

test('quotation marks within a name, and a column of payers, are read', async () => {
  const x = await openLeague();
  const { lines, notes } = await x.preview(sample('11-inner-quotes.csv'));
  assert.deepEqual(
    lines.map(y => `${y.amount.minor_units} ${y.team} ${y.text}`),
    ['12000 bay Ash Rovers "B" Entry for "B" team', '12000 cove Cole Town Entry']
  );
  assert.equal(notes[0].text, '1 outgoing payment is not listed.');
  for (const name of ['"Cole Town", Vilnius', 'Cole Town 12"', 'UAB "Cole Town"', 'Cole Town ""B""']) {
    const [line] = await x.linesOf(csv(`"2026-10-13","${name}","120.00"`));
    assert.deepEqual([line.text, line.amount.minor_units], [name.replaceAll('""', '"'), '12000']);
  }
  const [line] = await x.linesOf(sample('14-payer-column.csv'));
  assert.deepEqual([line.outcome, line.team, line.text], ['BY_NAME', 'bay', 'Ash Rovers Entry fee']);
});

test('a payment is new if statements of one layout do not overlap', async () => {
  const x = await openLeague();
  await x.record((await x.linesOf(sample('15-october.csv')))[0]);
  const november = sample('15-november.csv');
  assert.deepEqual(await x.outcomes(november), ['BY_NAME bay']);
  for (const text of [november.replace('Date', 'Value date'), `${november}2026-10-29,HALL HIRE,-5.00\n`])
    assert.deepEqual(await x.outcomes(text), ['POSSIBLY_RECORDED bay']);
});

test('a refusal names the format', async () => {
  const x = await openLeague();
  for (const [name, format] of [
    ['16-camt.xml', 'CAMT'],
    ['16-mt940.sta', 'MT940'],
    ['16-statement.ofx', 'OFX']
  ])
    assert.match(await x.refusalOf(sample(name)), new RegExp(`in the ${format} format.*as CSV`, 'u'));
  assert.deepEqual(await x.outcomes(csv('2026-10-13,COLE TOWN <OFX> BkToCstmr :61:,5')), ['BY_NAME cove']);
});

test('a reference or name with two characters swapped is suggested', async () => {
  const x = await openLeague();
  const { reference } = (await x.statement('dale')).club;
  assert.match(reference, /^REDL10[1-9]$/u);
  const typed = [`REDL1${reference.at(-1)}0`, reference.replace('DL', 'LD'), 'RED LOIN FC', 'REDL999', 'RED LINE FC'];
  assert.deepEqual(await x.outcomes(csv(...typed.map(y => `2026-10-13,${y},120`))), [
    ...Array(3).fill('BY_SPELLING dale'),
    ...Array(2).fill('UNMATCHED')
  ]);
});

// Each `bank_line` is what the reader of release 0.4.0 gave for that file.
test('lines that release 0.4.0 recorded are recognised', async () => {
  const reversedRows = text => [text.split('\n')[0], ...text.trim().split('\n').slice(1).reverse()].join('\n');
  const payers = sample('14-two-payers.csv');
  const ashOfTwo = ['bay', 15, '2026-10-20', 'd67c95ced016e64d'];
  for (const [file, recorded, outcomes] of [
    [sample('01-bounced-second.csv'), [['cove', 120, '2026-11-20', '866356c8971991b1']], ['RECORDED cove']],
    [
      sample('02-balance-as-date.csv').replaceAll('Oct', 'Oct 2026'),
      [['bay', 120, '2024-01-29', 'e3902d6cc5f6ed5e']],
      ['POSSIBLY_RECORDED bay']
    ],
    [sample('05-one-line-two-clubs.csv'), [['bay', 120, '2026-12-22', 'aa299449ad7f9921']], ['PARTLY_RECORDED cove']],
    [sample('06-turnover-rows.csv'), [['bay', 120, '2026-10-13', 'b54bd952d504c132']], ['RECORDED bay']],
    [
      sample('11-joined-cells.csv'),
      [
        ['cove', 120, '2026-10-13', 'eea0e24aef99daf5'],
        ['bay', 120, '2026-10-15', '63daf9094c8cd5f1']
      ],
      ['RECORDED cove', 'RECORDED bay']
    ],
    [sample('14-payer-column.csv'), [['bay', 120, '2026-10-13', 'da3b50fd6a415828']], ['RECORDED bay']],
    [payers, [ashOfTwo, ['cove', 15, '2026-10-20', 'be05fabd60c6bec2']], ['RECORDED bay', 'RECORDED cove']],
    [reversedRows(payers), [ashOfTwo], ['BY_NAME cove', 'RECORDED bay']],
    [payers.replace(/.*Ash.*\n/u, ''), [ashOfTwo], ['POSSIBLY_RECORDED cove']]
  ]) {
    const x = await openLeague();
    for (const [team, amount, date, bank_line] of recorded) await x.pay(team, amount, { date, bank_line });
    assert.deepEqual(await x.outcomes(file), outcomes, file);
    for (const line of await x.linesOf(file))
      if (line.outcome === 'RECORDED') assert.equal((await x.record(line)).skipped, 1);
  }
});
