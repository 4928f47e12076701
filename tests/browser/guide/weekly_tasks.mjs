// "Every week" in docs/guide/secretary.md.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees, tap } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { isComing, isDue, matches, scoreOf, season, secretary, stored } from '../../support/demo/league.mjs';
import { fill, open, picture, press, read } from '../../support/demo/reader.mjs';

async function thisWeek() {
  const page = await secretary();
  await open(page, 'This week');
  return page;
}

const homeBox = (page, match) =>
  page.getByLabel(`Goals for ${match.homeName} against ${match.awayName}`, { exact: true });

/** Goes on to the next week, and returns its matches. */
async function nextWeek(page) {
  const coming = (await matches()).filter(isComing);
  await tap(page, 'Next week');
  return coming.filter(x => x.date === coming[0].date);
}

test('a disputed score is settled', async () => {
  const match = (await matches()).find(isDue);
  const page = await thisWeek();
  await page.locator('.task', { hasText: match.title }).getByRole('button', { name: '2–2' }).click();
  await stored(match, x => scoreOf(x) === '2–2');
});

test('a result is removed, entered and corrected, also without a signal', async () => {
  const match = (await matches()).findLast(x => x.score?.home > 0 && x.league === 'millbrook.1');
  const page = await thisWeek();
  await tap(page, `Actions for ${match.title}`);
  await read(page, 'Scorers', 'Walkover');
  await press(page, 'More actions');
  await read(page, 'Abandon', 'Void');
  await press(page, 'Remove result');
  await stored(match, x => !x.score);
  await homeBox(page, match).tap();
  await page.keyboard.type('30');
  await stored(match, x => scoreOf(x) === '3–0');

  await page.context().setOffline(true);
  await homeBox(page, match).tap();
  await page.keyboard.type('42');
  await sees(page, 'Waiting for a connection');
  await page.context().setOffline(false);
  await stored(match, x => scoreOf(x) === '4–2');

  await homeBox(page, match).tap();
  await press(page, '10 or more goals');
  await homeBox(page, match).fill('12');
  await page.getByLabel(`Goals for ${match.awayName} against ${match.homeName}`).fill('0');
  await press(page, 'Save 12–0');
  await stored(match, x => scoreOf(x) === '12–0');
});

test('a request to rearrange is declined', async () => {
  const before = (await matches()).map(x => [x.date, x.state]);
  const page = await thisWeek();
  await press(page.locator('.task', { hasText: 'asked to postpone' }), 'Decline');
  await eventually(
    async () => (await season()).divisions[0].list.requests.every(x => x.state !== 'OPEN'),
    'the answer'
  );
  assert.deepEqual(
    (await matches()).map(x => [x.date, x.state]),
    before
  );
});

test('one match is postponed, then its whole date, and all get new dates', async () => {
  const page = await thisWeek();
  const [first, ...others] = await nextWeek(page);
  await tap(page, `Actions for ${first.title}`);
  await read(page, 'Postpone because of');
  await press(page, 'Waterlogged pitch');
  await stored(first, x => x.state === 'POSTPONED' && x.reason === 'Waterlogged pitch');

  await press(page, 'Postpone all', 'Frozen pitch', 'Postpone 13 matches');
  await sees(page, `${others.length} matches postponed.`);
  assert.ok((await matches()).every(x => x.date !== first.date));

  await open(page, 'Fixtures');
  await page.locator('.schedule').waitFor();
  await press(page, 'Find new dates');
  await read(page, 'Save new dates');
  await picture(page, 'new-dates');
  await press(page, 'Save new dates');
  await sees(page, /matches moved/u);
  assert.ok((await matches()).every(x => x.state !== 'POSTPONED' && x.date !== first.date));
});

test('a match is moved into a clash, and then to a free date', async () => {
  const coming = (await matches()).filter(isComing);
  const match = coming.find(x => x.league === 'millbrook.1');
  const busy = coming.find(x => x.date !== match.date && x.away === match.home).date;
  const page = await secretary();
  await open(page, 'Fixtures');
  for (const [date, button] of [
    [busy, 'Move anyway'],
    [match.date, 'Move match']
  ]) {
    await page.getByLabel(`Select ${match.title}`, { exact: true }).check();
    await read(page, 'Postpone', 'Reverse', 'Void');
    await press(page, 'Move');
    await fill(page, { Date: date });
    await press(page, button);
    await stored(match, x => x.date === date);
    assert.equal((await season()).clashes.length > 0, date === busy);
  }
});
