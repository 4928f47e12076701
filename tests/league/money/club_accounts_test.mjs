// Fees, payments, statements, bank statements and the summary, on a node.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { Server } from '../../support/league/privacy_league.mjs';
import { zipOf } from '../../support/league/small_workbook.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { startServer } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('accounts', RealNode)));
after(() => front.stop());

const shares = entry => entry.parts.map(x => `${x.team} ${x.amount / 100}`);

test('a club has one invoice for its teams, and pays in parts', async () => {
  const x = await MoneyLeague.open(server);
  const invoices = await x.charge(120);
  assert.deepEqual(
    invoices.map(y => y.document),
    [1, 2, 3, 4, 5, 6, 7].map(n => `INV-000${n}`)
  );
  assert.deepEqual(shares(invoices.find(y => y.parts.length > 1)).sort(), ['ash 120', 'elm 120']);
  assert.deepEqual(shares(await x.pay('elm', 150)), ['elm -120', 'ash -30']);
  assert.equal((await x.statement('ash')).lines[0].unpaid, '9000');
  await x.pay('ash', 100);
  assert.equal((await x.owed()).Ashford, -10);
  await x.pay('elm', 10, { kind: 'REFUND' });
  await x.pay('bay', 20.5, { kind: 'WRITE_OFF' });
  await x.reverse((await x.pay('cove', 120, { title: 'Cheque' })).entry);
  assert.deepEqual((await x.lines('cove')).slice(1), [
    'REC-0003 Payment: Cheque: -120',
    'ADJ-0003 Reversal of REC-0003: 120'
  ]);
  assert.deepEqual(await x.owed(), { Bay: 99.5, Cove: 120, Dale: 120, Fir: 120, Glen: 120, Holt: 120 });
  await x.audit(front);
});

test('overdue clubs come first, and a payment settles what is due first', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(500, { teams: ['bay', 'cove'], due: inDays(30) });
  await x.charge(40, { teams: ['cove', 'dale'], due: inDays(-3) });
  await x.charge(5, { teams: ['fir'], due: inDays(-9) });
  await x.pay('cove', 30);
  const { clubs } = await x.get(x.money);
  assert.deepEqual(
    clubs.slice(0, 4).map(y => `${y.name} ${y.overdue / 100}`),
    ['Fir 5', 'Cove 10', 'Dale 40', 'Bay 0']
  );
});

test('a refusal records nothing, and uses no number', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(10, { teams: ['bay', 'cove'] });
  await x.reverse(2);
  const owed = await x.owed();
  const good = { team: 'dale', amount: pounds(1) };
  const payment = more => ['payments', { payments: [good, { ...good, ...more }] }];
  const charge = more => ['charges', { amount: pounds(1), title: 'Fee', ...more }];
  for (const [code, path, body] of [
    ['unknown-team', ...charge({ teams: ['bay', 'yew'] })],
    ['teams-missing', ...charge({})],
    ['amount-missing', ...charge({ all_teams: true, amount: pounds(-1) })],
    ['future-date', ...charge({ all_teams: true, date: inDays(3) })],
    ['unknown-team', ...payment({ team: 'yew' })],
    ['in-payment', ...payment({ date: '2026-02-30' })],
    ['write-off-too-large', ...payment({ kind: 'WRITE_OFF' })],
    ['refund-too-large', ...payment({ kind: 'REFUND', amount: pounds(1.01) })],
    ['already-reversed', 'entries/2/reversal', {}],
    ['not-reversible', 'entries/3/reversal', {}],
    ['unknown-entry', 'entries/4/reversal', {}]
  ])
    assert.equal((await x.refusal('POST', `${x.money}/${path}`, body)).phrase.code, `money.${code}`);
  const settings = { payment_link: 'javascript:alert(1)' };
  assert.equal((await x.refusal('PATCH', `${x.money}/settings`, { settings })).phrase.code, 'money.invalid-link');
  assert.deepEqual(await x.owed(), owed);
  assert.equal((await x.pay('bay', 1)).document, 'REC-0001');
});

test('a team takes its entries to another club, and currencies are kept apart', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(100, { teams: ['ash', 'elm', 'bay'] });
  await x.pay('ash', 130);
  await x.send('PATCH', `/v1/pyramids/${x.key}/clubs/ashford`, { add_teams: ['bay'], remove_teams: ['elm'] });
  await x.charge(0, { teams: ['elm'], amount: { currency: 'JPY', minor_units: 900 } });
  assert.deepEqual(await x.owed(), { Ashford: 100, Elm: 70 });
  const { currencies, clubs } = await x.get(`${x.money}?currency=JPY`);
  assert.deepEqual([currencies, clubs[0].balance], [['GBP', 'JPY'], '900']);
  assert.match((await server.ask('op', 'GET', `${x.money}/accounts.xlsx?currency=JPY`)).text, /<v>900<\/v>/u);
});

test("an official sees their club's statement and how to pay, and nobody else's money", async () => {
  const x = await MoneyLeague.open(server);
  const official = `${x.key}/jo`;
  await addAccount(server, 'op', official, 'TEAM_OWNER', { teams: ['elm'] });
  await x.configure({ bank_details: '12-34-56 12345678', payment_link: 'https://pay.test/?r={reference}' });
  await x.charge(120);
  const { club, bank_details, payment_link } = await server.must(official, 'GET', x.teamPath('elm', '/statement'));
  assert.match(club.reference, /^ASHF10\d$/u);
  assert.deepEqual(
    [club.balance, bank_details, payment_link],
    ['24000', '12-34-56 12345678', `https://pay.test/?r=${club.reference}`]
  );
  await x.settle();
  for (const [who, status] of [
    [official, 403],
    [undefined, 401]
  ]) {
    for (const path of [x.teamPath('bay', '/statement'), x.money, `${x.money}/summary`, `${x.money}/accounts.xlsx`])
      assert.equal((await server.ask(who, 'GET', path)).status, status, path);
    assert.deepEqual((await server.must(who, 'GET', x.teamPath('bay'))).ledger, []);
  }
});

test("a treasurer sees a fine's reason only for their own club", async () => {
  const x = await MoneyLeague.open(server);
  const treasurer = `${x.key}/tess`;
  await addAccount(server, 'op', treasurer, 'TEAM_OWNER', { teams: ['cove'], duties: ['treasurer'] });
  for (const team of ['bay', 'cove'])
    await x.send('POST', x.teamPath(team, '/fines'), { amount: pounds(5), reason: 'Kim swore' });
  await becomes(x.owed, { Bay: 5, Cove: 5 });
  const paths = [x.teamPath('bay', '/statement'), `${x.money}/accounts.xlsx`, x.teamPath('cove', '/statement')];
  const replies = await Promise.all(paths.map(path => server.ask(treasurer, 'GET', path)));
  assert.equal(replies.map(y => `${y.status} ${y.text.includes('Kim')}`).join(), '200 false,200 false,200 true');
});

test('overlapping bank statements record nothing twice', async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(120);
  await x.charge(7.25, { teams: ['holt'] });
  await x.pay('dale', 120, { date: '2026-09-18' });
  const { reference } = (await x.statement('ash')).club;
  const rows = [
    `14.09.2026;J SMITH ${reference.toLowerCase()};;100,00`,
    '15.09.2026;COVE FC;;60,00',
    '15.09.2026;COVE FC;;60,00',
    '16.09.2026;PITCH HIRE;1.200,00;',
    '17.09.2026;DALE FC;;120,00',
    '18.09.2026;A JONES;;127,25',
    '19.09.2026;INTEREST;;0,12'
  ];
  const preview = async lines => {
    const file = btoa(['Date;Description;Debit;Credit', ...lines].join('\r\n'));
    return (await x.send('POST', `${x.money}/bank-statement`, { file })).lines;
  };
  const confirm = lines =>
    x.send('POST', `${x.money}/payments`, {
      payments: lines.map(({ team, amount, date, bank_line }) => ({ team, amount, date, bank_line }))
    });
  const outcomes = lines => lines.map(y => y.outcome).join(' ');
  const first = await preview(rows.slice(0, 2));
  assert.equal(outcomes(first), 'BY_REFERENCE BY_NAME');
  const { entries } = await confirm(first);
  const second = await preview(rows);
  assert.equal(outcomes(second), 'RECORDED RECORDED BY_NAME POSSIBLY_RECORDED BY_AMOUNT UNMATCHED');
  const replies = await Promise.all([1, 2].map(() => confirm([...second.slice(0, 3), second[4]])));
  assert.deepEqual(replies.map(y => y.skipped).sort(), [2, 4]);
  assert.deepEqual(await x.owed(), { Ashford: 140, Bay: 120, Fir: 120, Glen: 120 });
  assert.equal(outcomes(await preview([`14.09.2026;FASTER PAYMENT ${reference};;100,00`])), 'POSSIBLY_RECORDED');
  await x.reverse(entries[0].entry);
  assert.equal(outcomes(await preview(rows.slice(0, 1))), 'REVERSED');
});

const previewOf = (league, ...rows) =>
  league.send('POST', `${league.money}/bank-statement`, {
    file: btoa(['Date,Description,Amount', ...rows.map(x => `2026-09-14,${x}`)].join('\n'))
  });

test('a doubtful match is marked, and a bounced payment is pointed out', async () => {
  const x = await MoneyLeague.open(server);
  for (const team of ['dale', 'cove']) await x.charge(120, { teams: [team] });
  const { lines, notes } = await previewOf(
    x,
    'GLEN FC INV-0001,120',
    'COVE FC,70',
    'COVE FC,70',
    'UNPAID CHEQUE BAY FC,-5'
  );
  assert.deepEqual(
    lines.map(y => y.outcome),
    ['OTHER_NAME', 'BY_NAME', 'MORE_THAN_OWED']
  );
  assert.match(notes.at(-1).text, /went out to Bay/u);
});

test("a joined league's teams keep their due dates, references and bank lines", async () => {
  const [host, guest] = [await MoneyLeague.open(server), await MoneyLeague.open(server)];
  for (const team of 'ash bay cove dale elm fir glen holt'.split(' '))
    await guest.send('PATCH', `/v1/leagues/${guest.key}.${team < 'e' ? 1 : 2}/teams/${team}`, { name: `West ${team}` });
  await guest.charge(100, { teams: ['bay'], due: '2026-09-01' });
  await guest.charge(5, { teams: ['bay'], due: inDays(9) });
  const row = `${(await guest.statement('bay')).club.reference},30.00`;
  const [{ bank_line }] = (await previewOf(guest, row)).lines;
  await guest.pay('bay', 30, { bank_line });
  const divisions = [1, 2].map(n => ({ league: `${guest.key}.${n}`, name: `West ${n}`, tier: 2 + n }));
  await host.send('POST', `/v1/pyramids/${host.key}/joined-leagues`, { joining: guest.key, divisions });
  for (const league of [host, guest])
    for (const n of [1, 2]) await league.send('POST', `${league.at(n)}/end`, { how: 'WITHOUT_RESULT' });
  await host.settle();
  await host.send('POST', `${host.season}/rollover`, {});
  await becomes(host.owed, { 'West bay': 75 });
  assert.equal((await host.get(host.money)).clubs[0].overdue, '7000');
  assert.deepEqual(
    (await previewOf(host, row, row)).lines.map(y => y.outcome),
    ['RECORDED', 'BY_REFERENCE']
  );
  assert.deepEqual(await guest.owed(), {});
  await host.audit(front);
});

test('a spreadsheet that hides the pence is read exactly', async () => {
  const text = x => `<c t="inlineStr"><is><t>${x}</t></is></c>`;
  const cell = (x, more = '') => `<table:table-cell ${more}><text:p>${x}</text:p></table:table-cell>`;
  const xlsx = {
    'xl/workbook.xml': '<workbook><sheets><sheet name="Bank" r:id="a"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="a" Target="a.xml"/></Relationships>',
    'xl/styles.xml': '<styleSheet><cellXfs><xf numFmtId="1"/></cellXfs></styleSheet>',
    'xl/a.xml': `<worksheet><sheetData><row r="1">${text('Date') + text('Amount')}</row>
      <row r="2">${text('2026-09-14')}<c s="0"><v>12.4</v></c></row></sheetData></worksheet>`
  };
  const ods = {
    mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
    'content.xml': `<document><body><spreadsheet><table><table-row>${cell('Date') + cell('Amount')}</table-row>
      <table-row>${cell('2026-09-14') + cell('£12', 'office:value-type="currency" office:value="12.4"')}</table-row>
      </table></spreadsheet></body></document>`
  };
  const x = await MoneyLeague.open(server);
  for (const parts of [xlsx, ods]) {
    const body = { currency: 'GBP', file: zipOf(parts).toString('base64') };
    assert.equal((await x.send('POST', `${x.money}/bank-statement`, body)).lines[0].amount.minor_units, '1240');
  }
});

test("a later reversal leaves a year's summary and spreadsheet as they were", async () => {
  const x = await MoneyLeague.open(server);
  await x.charge(30, { teams: ['bay'], date: '2024-06-30' });
  const [invoice] = await x.charge(120.5, { teams: ['ash', 'elm'], date: '2024-07-01', title: '=1+1' });
  await x.pay('bay', 10, { date: '2025-06-30' });
  await x.reverse(invoice.entry);
  const period = '?from=2024-07-01&to=2025-06-30';
  const { total, fees, clubs } = await x.get(`${x.money}/summary${period}`);
  assert.deepEqual([total.opening, total.fees, total.payments, total.closing].map(Number), [3000, 24100, -1000, 26100]);
  assert.deepEqual(
    [...fees, ...clubs].map(y => `${y.name} ${y.fees}`),
    ['=1+1 24100', 'Ashford 24100', 'Bay 0']
  );
  const { text } = await server.ask('op', 'GET', `${x.money}/accounts.xlsx${period}&language=de`);
  assert.deepEqual(
    [...text.matchAll(/r="H\d+" s="\d"><v>(.*?)</gu)].map(y => y[1]),
    ['30.00', '120.50', '120.50', '-10.00']
  );
  assert.match(text, /Anfangssaldo.*<t [^>]*>=1\+1</su);
});

test('the fines of a released version are brought forward once, and its ledgers stay as they are', async t => {
  const old = new RealFront('old-accounts');
  t.after(() => old.stop());
  unpack('2c41290-privacy', old.folder);
  await old.start();
  const x = new MoneyLeague(new Server(old.base), 'u12');
  await x.server.signIn('op');
  const ledger = async () => (await x.get('/v1/leagues/u12/teams/ash')).totals;
  const totals = await ledger();
  assert.equal((await x.get(x.money)).needs_opening, true);
  assert.equal((await x.refusal('POST', `${x.money}/opening`, {})).phrase.code, 'revision.upgrade-unfinished');
  await old.mustRun('upgrade', 'finish');
  await Promise.all([1, 2].map(() => x.send('POST', `${x.money}/opening`, {})));
  await becomes(async () => (await x.get(x.money)).needs_opening, false);
  await x.settle();
  assert.deepEqual(await x.lines('ash'), ['ADJ-0001 Fines brought forward: 5']);
  assert.deepEqual(await ledger(), totals);
  await x.pay('ash', 5);
  assert.deepEqual(await x.owed(), {});
  await x.settle();
  await old.mustRun('audit');
});
