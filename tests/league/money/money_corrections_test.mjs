// Credit notes, payments for one invoice, repeated charges, and documents that never change.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { startServer } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('corrections', RealNode)));
after(() => front.stop());

const ashford = { teams: ['ash', 'elm'] };
const unpaid = async (x, team) => (await x.statement(team)).lines.filter(y => y.entry.due).map(y => y.unpaid / 100);
const changeClub = (x, body) => x.send('PATCH', `/v1/pyramids/${x.key}/clubs/ashford`, body);

async function fine(x, team, amount) {
  await x.send('POST', x.teamPath(team, '/fines'), { amount: pounds(amount), reason: 'No nets' });
  await x.settle();
}

test("a credit note reduces one team's share, even of a paid invoice, and is undone", async () => {
  const x = await MoneyLeague.open(server);
  const [{ entry }] = await x.charge(120, ashford);
  const receipt = await x.pay('ash', 200);
  const half = await x.reduce(entry, 'elm', 60);
  assert.deepEqual([await x.owed(), await unpaid(x, 'ash')], [{ Ashford: -20 }, [0]]);
  assert.equal((await x.lines('ash')).at(-1), 'ADJ-0001 Credit note for INV-0001: -60');
  for (const [code, number, body] of [
    ['reduction-too-large', entry, { team: 'elm', amount: pounds(60.01) }],
    ['reduction-too-large', entry, { team: 'elm', amount: { currency: 'EUR', minor_units: 1 } }],
    ['amount-missing', entry, { team: 'elm', amount: pounds(-1) }],
    ['not-on-invoice', entry, { team: 'bay' }],
    ['not-an-invoice', receipt.entry, { team: 'ash' }],
    ['not-an-invoice', half.entry, { team: 'elm' }],
    ['unknown-entry', 99, { team: 'elm' }]
  ])
    assert.equal(await x.refusalCode(`entries/${number}/credit-notes`, body), `money.${code}`);
  await x.reduce(entry, 'elm');
  assert.equal(await x.refusalCode(`entries/${entry}/credit-notes`, { team: 'elm' }), 'money.fully-credited');
  await x.reverse(half.entry);
  assert.deepEqual(await x.owed(), { Ashford: -20 });
  const { total, fees } = await x.get(`${x.money}/summary`);
  assert.deepEqual([total.write_offs, ...fees.map(y => `${y.name} ${y.fees}`)], ['0', 'Entry fee 18000']);
  await x.reverse(entry);
  assert.deepEqual(await x.owed(), { Ashford: -200 });
  await x.audit(front);
});

test('a credit note takes the place of a write-off, and a corrected fine keeps its reduction', async () => {
  const x = await MoneyLeague.open(server);
  const [{ entry }] = await x.charge(100, { teams: ['bay'] });
  await x.pay('bay', 40);
  await x.pay('bay', 60, { kind: 'WRITE_OFF' });
  const note = await x.reduce(entry, 'bay', 70);
  assert.deepEqual(await x.owed(), { Bay: -10 });
  await x.reverse(note.entry);
  assert.deepEqual(await x.owed(), {});
  await x.send('PATCH', `${x.at(1)}/desk`, { rules: { cards: true, yellow_card_fine: pounds(10) } });
  const show = async (...names) => {
    const cards = names.map(name => ({ team: 'cove', name, kind: 'YELLOW' }));
    await x.send('POST', `${x.at(1)}/match-reports`, { number: 2, cards });
    await x.settle();
  };
  await show('Kim');
  await x.reduce((await x.statement('cove')).lines[0].entry.entry, 'cove', 4);
  await show('Kim', 'Lee');
  assert.deepEqual(await x.owed(), { Cove: 16 });
  await x.audit(front);
});

test('a payment settles the invoice that it names, until it is reversed', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(100, { ...ashford, due: inDays(-5) });
  const [levy] = await x.charge(30, { teams: ['elm'], title: 'Levy' });
  const [other] = await x.charge(30, { teams: ['bay'] });
  const receipt = await x.pay('ash', 40, { entry: levy.entry });
  assert.deepEqual(await unpaid(x, 'ash'), [190, 0]);
  assert.equal((await x.statement('ash')).club.overdue, '19000');
  const item = { team: 'ash', amount: pounds(1), entry: levy.entry };
  for (const [code, more] of [
    ['other-invoice', { entry: other.entry }],
    ['other-invoice', { amount: { currency: 'EUR', minor_units: 1 } }],
    ['not-an-invoice', { entry: receipt.entry }],
    ['invoice-without-payment', { kind: 'REFUND' }]
  ])
    assert.equal(await x.refusalCode('payments', { payments: [{ ...item, ...more }] }), `money.${code}`);
  await x.reverse(receipt.entry);
  assert.deepEqual(await unpaid(x, 'ash'), [200, 30]);
  await x.audit(front);
});

test('a repeated fee is questioned or skipped, and History undoes a whole charge', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(10, { teams: ['ash', 'bay', 'cove'] });
  const again = { all_teams: true, amount: pounds(10), title: 'entry  FEE' };
  const { detail } = await x.refusal('POST', `${x.money}/charges`, { ...again, on_repeat: 'ASK' });
  assert.equal(detail, '3 teams already have this charge.');
  const { skipped, entries } = await x.send('POST', `${x.money}/charges`, {
    ...again,
    title: 'Entry fee',
    on_repeat: 'SKIP'
  });
  assert.deepEqual([skipped, (await x.owed()).Ashford], [3, 20]);
  await x.pay('dale', 10);
  await x.reduce(entries[0].entry, entries[0].parts[0].team, 1);
  await x.reverse(entries[1].entry);
  const history = await x.history('FEE,PAYMENT,CREDIT_NOTE');
  assert.deepEqual(
    history.map(y => `${y.account} ${y.message} ${y.kind} ${y.state}`),
    [
      'op money.reverse FEE IRREVERSIBLE',
      'op charge.reduce CREDIT_NOTE UNDOABLE',
      'op payment.record PAYMENT UNDOABLE',
      'op charge.create FEE UNDOABLE',
      'op charge.create FEE UNDOABLE'
    ]
  );
  assert.deepEqual(
    [history[2].text, history[3].text],
    ['Dale paid £10.00', '5 teams were charged £10.00 each for "Entry fee"']
  );
  await x.undoEntry(history[3]);
  assert.deepEqual(await x.owed(), { Ashford: 10, Bay: 10, Cove: 10, Dale: -10 });
  assert.equal((await x.history('FEE'))[2].state, 'UNDONE');
  assert.equal(await x.refusalCode('reversals', { batch: entries[0].batch }), 'money.already-reversed');
  assert.equal(await x.refusalCode('reversals', {}), 'money.undo-count');
  await x.send('POST', `${x.money}/reversals`, { batch: 1 });
  assert.equal((await x.charge(10, { all_teams: true, on_repeat: 'ASK' })).length, 7);
  await x.audit(front);
});

test("a club's advance payment pays a team's fee and fine, which stay paid when the team leaves", async () => {
  const x = await MoneyLeague.open(server);
  await x.pay('ash', 130);
  await x.charge(50, ashford);
  await fine(x, 'elm', 20);
  const [mistake] = await x.charge(7, { teams: ['elm'] });
  await x.reverse(mistake.entry);
  await changeClub(x, { remove_teams: ['elm'] });
  assert.deepEqual(await x.owed(), { Ashford: -10 });
  await x.audit(front);
});

test('a bank line pays for two clubs once, and a reversed share can be recorded again', async () => {
  const x = await MoneyLeague.open(server);
  const record = (...teams) =>
    x.send('POST', `${x.money}/payments`, {
      payments: teams.map(team => ({ team, amount: pounds(5), bank_line: 'a1' }))
    });
  const { entries } = await record('bay', 'cove');
  assert.equal((await record('bay', 'cove', 'dale')).skipped, 3);
  await x.reverse(entries[1].entry);
  assert.equal((await record('bay', 'dale', 'fir')).skipped, 2);
  assert.deepEqual(await x.owed(), { Bay: -5, Dale: -5 });
});

test('an invoice and a receipt keep their names, shares, address and tax note', async () => {
  const x = await MoneyLeague.open(server);
  await x.configure({ address: '1 High Street\nTown', tax_note: 'No VAT' });
  await x.charge(150, ashford);
  await x.pay('ash', 300);
  await x.send('PATCH', `${x.at(1)}/desk`, { rules: { walkover_fine: pounds(25) } });
  await x.send('POST', `${x.at(1)}/results`, { number: 1, score: { award: 'TO_AWAY' } });
  await x.settle();
  const documents = async (team, who = 'op') => {
    const { lines, letterheads } = await server.must(who, 'GET', x.teamPath(team, '/statement'));
    return lines.map(({ entry, other_parts: others, text }) => {
      const issuer = letterheads.find(y => y.letterhead === entry.heading.letterhead);
      const shares = [...entry.parts, ...others].map(y => `${y.name} ${y.amount}`).sort();
      return [
        entry.document,
        issuer.league_name,
        issuer.address,
        issuer.tax_note,
        entry.heading.club_name,
        text,
        ...shares
      ].join('|');
    });
  };
  const issued = await documents('ash');
  assert.equal(issued[1], 'REC-0001|Town League|1 High Street\nTown|No VAT|Ashford|Payment|Ash -15000|Elm -15000');
  assert.match(issued[2], /^INV-0002\|Town League\|1 High.*\|Ashford\|Fine: Walkover conceded to Bay,/su);

  await x.configure({ address: '2 Low Street', tax_note: '' });
  await x.send('PATCH', `/v1/pyramids/${x.key}`, { settings: { name: 'City League', time_zone: 'Europe/London' } });
  await changeClub(x, { name: 'Ashton', remove_teams: ['elm'] });
  for (const team of ['ash', 'bay']) await x.send('PATCH', x.teamPath(team), { name: `New ${team}` });
  await fine(x, 'ash', 1);
  for (const team of ['ash', 'elm'])
    await addAccount(server, 'op', `${x.key}/${team}-1`, 'TEAM_OWNER', { teams: [team] });
  const later = 'INV-0003|City League|2 Low Street||Ashton|Fine: No nets|New ash 100';
  await becomes(() => documents('ash', `${x.key}/ash-1`), [...issued, later]);
  assert.deepEqual(await documents('elm'), issued.slice(0, 2));
  assert.doesNotMatch((await documents('elm', `${x.key}/elm-1`)).join(), /Ash -?1/u);
});
