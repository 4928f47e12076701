// A treasurer's year on a phone, in a league of 22 clubs and 30 teams.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, leavePicture, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';
import { password } from '../../support/league/privacy_league.mjs';

const site = new HostingSite();
const browser = new RealBrowser();
let league;
let page;

const sees = (text, on = page) => on.locator('main').getByText(text).first().waitFor();

async function signedIn(name, { key } = league) {
  const phone = await browser.open({ viewport: sizes.phone });
  phone.expectsRefusals = true;
  await phone.goto(`${site.base}/#/account`);
  await phone.fill('input[name=account]', `${key}/${name}`);
  await phone.fill('input[name=password]', password);
  await phone.keyboard.press('Enter');
  await phone.waitForSelector(`a[data-account="${key}/${name}"]`);
  return phone;
}

async function checkBothSizes(name, on = page) {
  for (const size of ['desktop', 'phone']) {
    await on.setViewportSize(sizes[size]);
    await checkPage(on, `treasurer-${name}-${size}`);
  }
}

before(async () => {
  await Promise.all([site.start(), browser.start()]);
  await site.addOperator();
  league = await MoneyLeague.open(site);
  const { key } = league;
  const places =
    'Ivybridge Kelham Linton Marden Norwood Oakley Parkside Quarry Redhill Stanway Thorpe Upton Valley Weston Yarm';
  for (const [i, place] of places.split(' ').entries()) {
    const teams = [];
    for (const name of [`${place} Rovers`, ...(i < 7 ? [`${place} Reserves`] : [])])
      teams.push((await league.send('POST', `/v1/leagues/${key}.2/teams`, { name })).team);
    await league.send('POST', `/v1/pyramids/${key}/clubs`, { name: `${place} Rovers`, teams });
    await league.send('POST', '/v1/accounts', {
      account: `${key}/o${i}`,
      name: place,
      role: 'TEAM_OWNER',
      teams,
      mail: `o${i}@club.test`
    });
  }
  await addAccount(site, 'op', `${key}/tess`, 'VIEWER', { duties: ['treasurer'] });
  await addAccount(site, 'op', `${key}/jo`, 'TEAM_OWNER', { teams: ['elm'], mail: 'jo@club.test' });
  page = await signedIn('tess');
});

after(() => Promise.all([browser.stop(), site.stop()]));

test('charging every team, recording three payments and reminding the rest takes at most 20 taps', async t => {
  const taps = new Taps(page);
  await taps.tap('Charge teams');
  await taps.fill('Amount per team', 120);
  await checkBothSizes('charge');
  await taps.tap('Charge 30 teams');
  for (const [club, part] of [['Kelham Rovers'], ['Bay'], ['Ashford', 100]]) {
    await taps.tap(`Record payment from ${club}`);
    if (part) await taps.fill('Amount', part);
    if (part) await checkPage(page, 'treasurer-payment-phone');
    await taps.tap('Record payment');
    await sees(`from ${club}.`);
  }
  await taps.tap('Remind clubs');
  await taps.tap('Email 20 clubs');
  await sees(/Reminded 15 clubs\. There is no email address for/u);
  taps.assertAtMost(20);
  t.diagnostic(`${taps.count} taps`);
  await sees('£3,140.00');
  await checkBothSizes('list');
  await becomes(() => site.mail.emails().filter(x => /INV-/u.test(x.text)).length, 15);
});

test('only the ticked lines of a bank statement are recorded', async () => {
  const taps = new Taps(page);
  const rows = ['LINTON ROVERS FC,240.00', 'BAY FC,120.00', '<b>MRS K PATEL</b>,55.00'].map(x => `${inDays(-1)},${x}`);
  const file = {
    name: 'bank.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(['Date,Description,Amount', ...rows].join('\n'))
  };
  await taps.tap('Bank');
  await page.setInputFiles('input[type=file]', file);
  await sees('This may be REC-0002');
  await sees('<b>MRS K PATEL</b>');
  await taps.choose('club-4', 'Cove');
  await checkBothSizes('bank');
  await taps.tap('Record 2 payments');
  await sees('Recorded 2 payments.');
  await page.setInputFiles('input[type=file]', file);
  await sees('Already recorded: 2 payments.');
  assert.equal((await league.owed()).Cove, 65);
});

test('a line is split between clubs, and a reversed or misspelt one is not ticked', async () => {
  const taps = new Taps(page);
  const other = await MoneyLeague.open(site);
  await other.charge(120);
  const rows = ['PARISH COUNCIL DALE AND GLEN,240.00', 'ASHFROD FC,50.00', 'CHEQUE HOLT,120.00', 'BAY FC,120.00'];
  const buffer = Buffer.from(['Date,Description,Amount', ...rows.map(x => `${inDays(-1)},${x}`)].join('\n'));
  const { lines } = await other.send('POST', `${other.money}/bank-statement`, { file: buffer.toString('base64') });
  await other.reverse((await other.pay('holt', 120, { bank_line: lines[2].bank_line })).entry);
  await addAccount(site, 'op', `${other.key}/tess`, 'VIEWER', { duties: ['treasurer'] });
  taps.page = await signedIn('tess', other);
  await taps.tap('Bank');
  await taps.page.setInputFiles('input[type=file]', { name: 'bank.csv', mimeType: 'text/csv', buffer });
  await sees('REC-0001 was reversed by ADJ-0001', taps.page);
  await sees('The reference or name is similar', taps.page);
  await sees('Record 1 payment', taps.page);
  await taps.tick('line-2');
  await sees('Split between clubs', taps.page);
  await taps.tap('Split line 5 between clubs');
  await taps.choose('club-5-2', 'Cove');
  await taps.fill('share-5-2', 20);
  await taps.tap('Record 4 payments');
  await sees('The shares are £20.00 more than the payment.', taps.page);
  assert.equal(await taps.page.locator('[name=share-5-1]:invalid').count(), 1);
  await taps.fill('share-5-1', 90);
  await sees('£10.00 has no club', taps.page);
  await checkBothSizes('bank-split', taps.page);
  await taps.tap('Record 4 payments');
  await sees('Recorded 4 payments.', taps.page);
  assert.deepEqual(await other.owed(), { Ashford: 240, Bay: 30, Cove: 100, Fir: 120, Holt: 120 });
  await taps.page.setInputFiles('input[type=file]', { name: 'bank.csv', mimeType: 'text/csv', buffer });
  await sees('Tick it to record the remaining £10.00', taps.page);
});

test('the treasurer sets the tariff and the bank details, approves a fine and downloads the year', async () => {
  const taps = new Taps(page);
  await taps.tap('Fines');
  await taps.fill('Walkover', 25);
  await taps.tick('propose');
  await taps.tap('Save tariff');
  await sees('The tariff applies from now on.');
  await league.send('POST', `${league.at(2)}/results`, { number: 1, score: { award: 'TO_AWAY' } });
  await league.settle();
  await page.reload();
  await sees('Walkover conceded to Fir');
  await checkBothSizes('fines');
  await taps.tap('Issue fine');
  await taps.tap('Set-up');
  await taps.fill('bank_details', 'Town League\nSort code 12-34-56\nAccount 12345678');
  await taps.fill('payment_link', 'https://pay.test/{reference}');
  await taps.tap('Save');
  await sees('Clubs see these details');
  await checkBothSizes('details');
  await taps.tap('Summary');
  await sees('£2,870.00');
  await checkBothSizes('summary');
  const [download] = await Promise.all([page.waitForEvent('download'), taps.tap('Download spreadsheet')]);
  assert.equal(download.suggestedFilename(), `${league.key}-accounts.xlsx`);
});

test("a reminder's link opens the club's statement, and an invoice prints without buttons", async () => {
  const phone = await signedIn('jo');
  await phone.goto(/\S+\/statement/u.exec(site.emailsTo('jo@club.test', /INV-/u)[0].text)[0]);
  await sees('£165.00', phone);
  assert.deepEqual(await phone.locator('main button').allInnerTexts(), ['Print']);
  await checkBothSizes('statement', phone);
  await phone.getByRole('link', { name: /^Entry fee/u }).click();
  await sees('Still to pay', phone);
  await checkBothSizes('invoice', phone);
  await phone.setViewportSize({ width: 690, height: 900 });
  await phone.emulateMedia({ media: 'print' });
  await leavePicture(phone, 'treasurer-invoice-paper');
  assert.match(await phone.innerText('body'), /Town League\s+Invoice INV-00\d\d.*£240\.00.*12-34-56.*ASHF1\d\d/su);
  assert.equal(await phone.locator('.button:visible').count(), 0);
  assert.deepEqual(browser.watched.complaints, []);
});

/** A league with a treasurer, who is signed in on a phone. */
async function newTreasurer(prepare) {
  const x = await MoneyLeague.open(site);
  await prepare(x);
  await addAccount(site, 'op', `${x.key}/tess`, 'VIEWER', { duties: ['treasurer'] });
  return { x, taps: new Taps(await signedIn('tess', x)) };
}

test("a part payment, and then half of one team's fee back, take at most 20 taps", async t => {
  const { x, taps } = await newTreasurer(async y => {
    await y.send('PATCH', `/v1/pyramids/${y.key}/clubs/ashford`, { add_teams: ['fir'] });
    await y.configure({ address: '1 High Street\nTown TN1 2AB', tax_note: 'Not registered for VAT' });
    await y.charge(120);
    await y.send('POST', y.teamPath('elm', '/fines'), { amount: pounds(25), reason: 'No nets' });
    await y.settle();
  });
  await taps.tap('Record payment from Ashford');
  await taps.fill('Amount', 300);
  await taps.tap('Record payment');
  await sees('Recorded £300.00', taps.page);
  await taps.tap('Ashford');
  // The first guess of someone who wants to give money back.
  await taps.tap('Record refund');
  await taps.fill('Amount', 60);
  await sees('After this refund they would owe £145.00.', taps.page);
  await checkBothSizes('refund', taps.page);
  await taps.tap('Reduce a charge instead');
  await taps.choose('charge', 'Fir: Entry fee, £120.00 (INV-0001)');
  await taps.tap('Half (£60.00)');
  await sees('Ashford will owe £25.00.', taps.page);
  await checkBothSizes('reduce', taps.page);
  await taps.tap('Issue credit note');
  await sees('Credit note ADJ-0001 reduced the charge for Fir by £60.00.', taps.page);
  taps.assertAtMost(20);
  t.diagnostic(`${taps.count} taps`);
  assert.equal((await x.owed()).Ashford, 25);

  await x.send('PATCH', `/v1/pyramids/${x.key}/clubs/ashford`, { name: 'Ashton', remove_teams: ['fir'] });
  await x.configure({ address: '2 Low Street' });
  await taps.page.reload();
  await taps.tap('Payment');
  await sees('Receipt REC-0001', taps.page);
  assert.match(await taps.page.innerText('.money-document'), /1 High Street.*Ashford.*Total\s+£300\.00.*for VAT/su);
  await checkBothSizes('receipt', taps.page);
});

test('a repeated charge is questioned and undone, and an exact payment goes to its invoice', async () => {
  const { x, taps } = await newTreasurer(y => y.charge(120, { teams: ['ash', 'elm', 'bay'], due: inDays(-1) }));
  await taps.tap('Charge teams');
  await taps.fill('Amount per team', 120);
  await taps.fill('Description', 'Entry fee');
  await taps.tap('Charge 8 teams');
  await sees('3 teams already have this charge.', taps.page);
  await checkBothSizes('repeated', taps.page);
  await taps.tap('Charge only the 5 other teams');
  await sees('Charged 5 teams £120.00 each.', taps.page);
  await checkBothSizes('charged', taps.page);
  await taps.tap('Undo');
  await sees('The charge was reversed for every club.', taps.page);
  assert.deepEqual(await x.owed(), { Ashford: 240, Bay: 120 });

  await x.charge(30, { teams: ['bay'], title: 'Levy' });
  await taps.tap('Record payment from Bay');
  await taps.fill('Amount', 30);
  await sees('The amount matches this invoice.', taps.page);
  await checkBothSizes('invoice-choice', taps.page);
  await taps.tap('Record payment');
  await sees('Recorded £30.00', taps.page);
  assert.deepEqual(
    (await x.statement('bay')).lines.map(y => y.unpaid),
    ['12000', '0', '0']
  );
});

test('a year is closed and read again, and the next invoice number is set', async () => {
  const { x, taps } = await newTreasurer(async y => {
    await y.charge(120, { all_teams: true, date: '2023-09-01' });
    await y.pay('bay', 120, { date: '2023-09-02', title: 'Cheque' });
    await y.charge(15, { teams: ['bay'], date: '2024-09-01', title: 'Levy' });
  });
  await taps.tap('Summary');
  await taps.tap('Close financial year');
  await taps.fill('Last day of the year', '2025-06-30');
  await checkBothSizes('closing', taps.page);
  await taps.tap(/^Close the year to/u);
  await taps.tap(/^Show year to/u);
  await sees('Levy', taps.page);
  const owed = await taps.page.getByRole('columnheader', { name: 'Owed at end' }).boundingBox();
  assert.ok(owed.x + owed.width <= sizes.phone.width);
  await taps.tap('Set-up');
  await taps.fill('Invoice (INV)', 500);
  await taps.tap('Save numbers');
  await sees('The next documents get these numbers.', taps.page);
  assert.equal((await x.charge(1, { teams: ['bay'] }))[0].document, 'INV-0500');
  await taps.tap('Clubs');
  await taps.tap('Bay');
  await sees('Brought forward from', taps.page);
  await checkBothSizes('closed-statement', taps.page);
  await taps.tap('Show closed years');
  await taps.tap('Payment: Cheque');
  await sees('Receipt REC-0001', taps.page);
  assert.deepEqual(await taps.page.locator('main button').allInnerTexts(), ['Print']);
  assert.deepEqual(browser.watched.complaints, []);
});
