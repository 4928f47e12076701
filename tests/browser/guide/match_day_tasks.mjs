// docs/guide/match-day.md. The tasks leave the league as they found it.
import { test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { accounts } from '../../support/demo/demo.mjs';
import { demo, isDue, matches, playedBy } from '../../support/demo/league.mjs';
import { fill, open, press, read } from '../../support/demo/reader.mjs';

test('an official shares a telephone number, and stops again', async () => {
  const page = await demo.phone(accounts.club, demo.address);
  await open(page, 'My club', 'Telephone numbers', 'Share or change your number');
  await fill(page, { 'Telephone number': '07700 900123' });
  await press(page, 'Share my number', 'Stop sharing');
  await page.getByText('You are not sharing').waitFor();
});

test('a club records a live score, and removes its entries', async () => {
  const match = (await matches()).filter(playedBy('red-lion')).find(isDue);
  const page = await demo.phone(accounts.club, demo.address);
  await page.evaluate(
    ms => {
      Date.now = () => ms;
    },
    Date.parse(`${match.date}T12:00Z`)
  );
  await open(page, 'My club', 'Record live score', 'Kick-off');
  await read(page, 'Card');
  await press(page, 'Goal');
  await fill(page, { Minute: '12' });
  await page.click('.live-recorder [type=submit]');
  await press(page, 'Half-time', 'Second half', 'Full time', 'Edit live score');
  for (const name of ['Full time', 'Second half', 'Half-time', '12′ Goal', 'Kick-off'])
    await page.getByLabel(`Remove ${name}`).click();
  await eventually(() => page.evaluate(() => localStorage.getItem('touchline.outbox') === '[]'), 'an empty outbox');
});
