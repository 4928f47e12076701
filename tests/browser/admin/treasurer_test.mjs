// A treasurer's year on a phone, in a league of 22 clubs and 30 teams.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, leavePicture, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { becomes, inDays, MoneyLeague } from '../../support/league/money_league.mjs';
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
  await taps.tap('Split line 5 between clubs');
  await taps.choose('club-5-2', 'Cove');
  await taps.fill('share-5-2', 20);
  await taps.tap('Record 4 payments');
  await sees('The shares of “BAY FC” are more than the payment.', taps.page);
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
