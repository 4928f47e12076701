// The tasks in docs/guide/money.md. treasurer_page_test covers reminders, which need email.
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { secretary } from '../../support/demo/league.mjs';
import { beside, fill, open, press, read } from '../../support/demo/reader.mjs';

test('teams are charged, and a payment is recorded, imported and reversed', async () => {
  const page = await secretary();
  await open(page, 'Money', 'Set-up');
  await fill(page, { 'Bank details': '12-34-56 12345678' });
  await press(page, 'Save');
  await sees(page, 'Clubs see these details');
  await press(page, 'Clubs', 'Charge teams');
  await fill(page, { 'Amount per team': '120', 'Due date': '2099-01-31', Description: 'Pitch hire' });
  await press(page, 'Charge 30 teams');
  await read(page, 'Who owes what');
  await press(beside(page, 'Northgate Rovers'), 'Record payment');
  await fill(page, { Amount: '20' });
  await press(beside(page, 'Northgate Rovers'), 'Record payment');
  await sees(page, 'Recorded £20.00');

  await press(page, 'Bank');
  const buffer = Buffer.from(
    'Date,Description,Amount\n2025-09-14,NORTHGATE ROVERS,30.00\n2025-09-15,NORTHGATE ROVERS,5.00\n'
  );
  await fill(page, { 'Bank statement': { name: 'bank.csv', mimeType: 'text/csv', buffer } });
  await read(page, 'Split');
  await press(page, 'Record 2 payments');
  await sees(page, 'Recorded 2 payments.');

  await press(page, 'Clubs', 'Northgate Rovers');
  await read(page, 'Print', 'Record refund', 'Write off debt');
  await press(page, 'Reduce charge');
  await read(page, 'Team and charge', 'Issue credit note');
  await press(page, 'Cancel', 'Issue fine');
  await fill(page, { Amount: '7', Reason: 'No corner flags' });
  await press(page, 'Issue fine', 'Fine: No corner flags', 'Reverse entry', 'Reverse INV-1');
  await read(page, 'Reversed');
});

test('the tariff is set, and the summary and sponsors are found', async () => {
  const page = await secretary();
  await open(page, 'Money', 'Fines');
  await fill(page, {
    'Yellow card': '5',
    'Red card': '20',
    Walkover: '25',
    'Late result': '10',
    'Ask for approval before issuing a fine': true
  });
  await press(page, 'Save tariff');
  await sees(page, 'The tariff applies from now on.');
  await press(page, 'Summary');
  await read(page, 'Pitch hire', 'Download spreadsheet', 'Close financial year');
  await press(page, 'Set-up');
  await read(page, 'League’s address', 'Next numbers');
  await press(page, 'Set up sponsors');
  await read(page, 'Sponsors', 'Add sponsor');
  await open(page, 'Settings', 'League details', 'Advanced');
  await read(page, 'Players are paid wages');
  await fill(page, { 'Clubs transfer players': true });
  await Promise.all([page.waitForResponse(x => x.request().method() === 'PATCH'), press(page, 'Save')]);
  await page.goto(page.url().replace(/settings.*/u, 'club/northgate-rovers'));
  await read(page, 'Transfers');
  await press(page, 'Fees and fines');
  await sees(page, '12-34-56 12345678');
});
