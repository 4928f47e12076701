// Waivers, write-offs and undos belong to one charge, whatever else a club owes.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day } from '../../support/cluster/shifted_clock.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';

async function openLeague(t) {
  const site = await HostingSite.open(t);
  const x = await MoneyLeague.open(site);
  x.step = async (method, path, body) => {
    await x.send(method, path, body);
    await x.settle();
  };
  x.concede = number => x.step('POST', `${x.at(1)}/results`, { number, score: { award: 'TO_HOME' } });
  x.fine = amount => x.step('POST', x.teamPath('bay', '/fines'), { amount: pounds(amount), reason: 'No team sheet' });
  x.states = async () => (await x.history('FINE')).map(y => y.state);
  x.undo = async (kind, index = 0) => x.undoEntry((await x.history(kind))[index]);
  x.invoices = async () => {
    const { club, lines } = await x.statement('bay');
    return [club, ...lines.filter(y => y.entry.document.startsWith('INV')).map(y => [y.entry, y.unpaid])];
  };
  x.check = () => x.audit({ mustRun: site.command.bind(site) });
  await x.step('PATCH', `${x.at(1)}/desk`, { rules: { walkover_fine: pounds(25) } });
  return { site, x };
}

for (const [name, treat] of Object.entries({
  unpaid: () => {},
  waived: x => x.reverse(1),
  'written off': x => x.pay('bay', 25, { kind: 'WRITE_OFF' }),
  'partly paid': x => x.pay('bay', 10),
  'written off and then reduced': async x => [
    await x.pay('bay', 20, { kind: 'WRITE_OFF' }),
    await x.reduce(1, 'bay', 10)
  ]
}))
  test(`a fine that was ${name} comes back as it was when the removal of its result is undone`, async t => {
    const { site, x } = await openLeague(t);
    await x.concede(1);
    await x.charge(50, { teams: ['bay'] });
    await treat(x);
    await x.step('PATCH', `${x.at(1)}/desk`, { rules: { walkover_fine: pounds(40) } });
    await site.travel(20 * day);
    const before = await x.invoices();
    await x.step('DELETE', `${x.at(1)}/results/1`);
    await x.undo('RESULT_REMOVED');
    assert.deepEqual(await x.invoices(), before);
    await x.check();
  });

for (const [name, reverse] of Object.entries({
  waived: x => x.reverse(1),
  corrected: x => x.step('PUT', `${x.at(1)}/results`, { number: 1, score: { home: 1, away: 0 } })
}))
  test(`a write-off goes with its fine when that is ${name}, although a fee is owed`, async t => {
    const { x } = await openLeague(t);
    await x.concede(1);
    const { parts } = await x.pay('bay', 25, { kind: 'WRITE_OFF' });
    assert.deepEqual(parts[0].charges, [{ entry: 1, amount: '-2500' }]);
    await x.charge(50, { teams: ['bay'] });
    await reverse(x);
    assert.deepEqual(await x.owed(), { Bay: 50 });
    await x.check();
  });

test("a club's write-off can apply to its earliest charges, and each takes its own part along", async t => {
  const { x } = await openLeague(t);
  await x.charge(25, { teams: ['elm'], due: inDays(-5) });
  await x.charge(50, { teams: ['ash'] });
  await x.pay('ash', 30, { kind: 'WRITE_OFF', by_due_date: true });
  assert.equal((await x.statement('ash')).club.overdue, '0');
  await x.reverse(1);
  assert.equal((await x.lines('ash')).at(-1), 'ADJ-0003 Partial reversal of ADJ-0001: 25');
  assert.deepEqual(await x.owed(), { Ashford: 45 });
  await x.check();
});

test('History shows a fine that the treasurer has reversed, and undoes only the other', async t => {
  const { x } = await openLeague(t);
  await x.fine(10);
  await x.fine(10);
  await x.reverse(2);
  assert.deepEqual(await x.states(), ['UNDONE', 'UNDOABLE']);
  assert.equal((await x.history('FINE'))[0].obstacle, 'This fine has already been reversed.');
  assert.deepEqual(await x.owed(), { Bay: 10 });
  await x.undo('FINE', 1);
  assert.deepEqual(await x.owed(), {});
  await x.check();
});

test('the earlier of two equal fines can be undone, and undoing that reinstates its invoice', async t => {
  const { site, x } = await openLeague(t);
  await x.fine(10);
  await x.fine(10);
  await site.travel(20 * day);
  const before = await x.invoices();
  await x.undo('FINE', 1);
  assert.deepEqual(await x.states(), ['UNDOABLE', 'UNDOABLE', 'UNDONE']);
  await x.undo('FINE');
  assert.deepEqual(await x.invoices(), before);
  assert.deepEqual((await x.lines('bay')).slice(2), [
    'ADJ-0001 Reversal of INV-0001: -10',
    'ADJ-0002 Reinstatement of INV-0001: 10'
  ]);
  await x.check();
});

test('a refund that names no fine cancels one with its amount and reason, or is a credit', async t => {
  const { x } = await openLeague(t);
  await x.fine(10);
  const before = await x.invoices();
  await x.fine(-10);
  assert.deepEqual(await x.owed(), {});
  assert.deepEqual(await x.states(), ['UNDOABLE', 'UNDONE']);
  await x.undo('FINE');
  assert.deepEqual(await x.invoices(), before);
  assert.equal((await x.states()).at(-1), 'UNDOABLE');
  await x.fine(-4);
  assert.deepEqual(await x.owed(), { Bay: 6 });
  await x.undo('FINE');
  assert.deepEqual(await x.invoices(), before);
  await x.check();
});

test('correcting cards charges only what goes beyond a waived fine', async t => {
  const { x } = await openLeague(t);
  await x.step('PATCH', `${x.at(1)}/desk`, { rules: { cards: true, yellow_card_fine: pounds(12) } });
  await x.step('PATCH', `${x.at(1)}/fixtures/1`, { date: inDays(-1) });
  const book = (...names) =>
    x.step('POST', `${x.at(1)}/reports`, {
      team: 'bay',
      number: 1,
      score: { home: 1, away: 0 },
      cards: names.map(name => ({ team: 'bay', name, kind: 'YELLOW' }))
    });
  await book('Kim', 'Lee');
  await x.reverse(1);
  await book('Kim');
  assert.deepEqual(await x.owed(), {});
  await book('Kim', 'Lee', 'Max');
  assert.deepEqual(await x.owed(), { Bay: 12 });
  await x.check();
});

test('withdrawn fines are reinstated after their league has been downloaded and loaded', async t => {
  const { site, x } = await openLeague(t);
  await x.concede(1);
  await x.fine(10);
  await x.pay('bay', 30, { kind: 'WRITE_OFF' });
  const before = await x.invoices();
  await x.step('DELETE', `${x.at(1)}/results/1`);
  await x.undo('FINE');
  const file = `${site.node.folder}/saved.touchline`;
  await site.command('download', x.key, file);
  await site.command('load', file, '--replace', '--yes');
  assert.deepEqual(await x.owed(), {});
  await x.undo('FINE');
  await x.undo('RESULT_REMOVED');
  assert.deepEqual(await x.invoices(), before);
  await x.check();
});
