// The calendar, clubs, grounds and the change of season in docs/guide/{secretary,teams,seasons}.md.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { inDays, isComing, matches, playedBy, season, secretary, squadOf } from '../../support/demo/league.mjs';
import { beside, choose, fill, open, picture, press, read } from '../../support/demo/reader.mjs';

test('the calendar is changed without moving a match, and the rules can be opened', async () => {
  const before = (await matches()).map(x => x.date);
  const page = await secretary();
  await open(page, 'Fixtures', 'Calendar', 'Scheduling rules');
  await fill(page, { 'Last date': inDays(210) });
  await press(page, 'Save');
  await sees(page, 'Calendar saved.');
  assert.equal((await season()).calendar.end, inDays(210));
  assert.deepEqual(
    (await matches()).map(x => x.date),
    before
  );
  await open(page, 'Settings', 'Rules');
  await read(page, 'Points', 'Tie-breaks');
});

test('a ground gets a second pitch and closed dates', async () => {
  const page = await secretary();
  await open(page, 'Teams', 'Grounds');
  await press(beside(page, 'Mill Lane'), 'Edit');
  await fill(page, { Pitches: '2' });
  await press(page, 'Add closed dates');
  await fill(page, { 'What is closed': 'Whole ground', From: inDays(205) });
  await read(page, 'Only on some weekdays or from a certain time');
  await press(page, 'Save');
  await sees(page, 'Mill Lane saved.');
  const ground = (await season()).grounds.find(x => x.name === 'Mill Lane');
  assert.deepEqual([ground.pitches.length, ground.closed[0].start], [2, inDays(205)]);
});

test('two teams are grouped into a club', async () => {
  const page = await secretary();
  await open(page, 'Teams', 'Clubs', 'Add a club');
  await fill(page, { 'Club name': 'Station Sports Club' });
  for (const team of ['Railway Athletic', 'Post Office']) await choose(page, 'Add a team…', team);
  await press(page, 'Save');
  await sees(page, 'Station Sports Club saved.');
  const club = (await season()).clubs.find(x => x.name === 'Station Sports Club');
  assert.deepEqual([...club.teams].sort(), ['post-office', 'railway-athletic']);
  await open(page, 'Discipline', 'Merge clubs or teams');
  await fill(page, { 'Club or team that is absorbed': 'Station Sports Club' });
  await read(page, 'Merge clubs');
});

test('a team moves to another division, and its new matches get dates', async () => {
  const page = await secretary();
  await open(page, 'Teams');
  await press(beside(page, 'Elm Town'), 'Edit');
  await read(page, 'Team name', 'Home ground');
  await press(page, 'Move to another division');
  await fill(page, { 'New division': 'Division Two' });
  await press(page, 'Preview move', 'Move team', 'Find new dates', 'Save new dates');
  await sees(page, /matches moved/u);
  const coming = (await matches()).filter(playedBy('elm-town')).filter(isComing);
  assert.deepEqual([...new Set(coming.map(x => x.league))], ['millbrook.3']);
});

test('a team is added during the season, and gets matches with dates', async () => {
  const page = await secretary();
  await open(page, 'Teams');
  const division = page.getByRole('region', { name: 'Division One' });
  await press(division, 'Add teams');
  await fill(division, { 'New teams': 'Canal Street' });
  await press(division, 'Add teams');
  await sees(page, 'Canal Street added.');
  await press(division, 'Add matches');
  await press(page, 'Find new dates', 'Save new dates');
  await sees(page, /matches moved/u);
  const own = (await matches()).filter(playedBy('canal-street'));
  assert.deepEqual([own.length, own.every(isComing)], [14, true]);
});

test('the season is ended early, and a division is reopened and ended again', async () => {
  const page = await secretary();
  // A team that has not played must be withdrawn first.
  for (const team of ['Canal Street', 'Elm Town']) {
    await open(page, 'Discipline', 'Withdraw or expel a team');
    await fill(page, { Team: team });
    await read(page, 'What will happen');
    for (const fee of await page.locator('select[name^=fee-]').all()) await fee.selectOption('0');
    await press(page, 'Withdraw team');
    await page.locator('.confirmation', { hasText: team }).waitFor();
  }
  await open(page, 'Settings', 'End season');
  await fill(page, { 'Decide the final tables': 'On points per game' });
  await press(page, 'End 3 divisions');
  await sees(page, 'The season is over');
  assert.ok(!(await matches()).some(isComing));
  await open(page, 'Settings', 'Reopen the season', 'Reopen season');
  await sees(page, /reopened|Saved/u);
  await open(page, 'Settings', 'End season', 'End 1 division');
  await sees(page, 'The season is over');
});

test('the next season starts with promoted teams, a team that leaves and a new one', async () => {
  const last = await season();
  const squad = await squadOf('red-lion');
  const page = await secretary();
  await open(page, 'Settings', 'Start next season');
  await read(page, 'Promoted', 'Relegated');
  await picture(page, 'next-season');
  await press(beside(page, 'Southfield'), 'Change');
  await fill(page, { 'Next season Southfield will play in': 'No division (leaves the league)' });
  await press(page, 'Apply');
  await sees(page, 'Leaving the league');
  await press(page.locator('.rollover-teams [aria-label="Division Two"]'), 'Add a new team');
  await fill(page, { 'Team name': 'New Inn' });
  await press(page, 'Add team');
  await read(page, 'New Inn');
  await press(page, 'Continue to dates', 'Draft fixtures', 'Start 2027-28');
  await page.waitForURL('**/schedule');
  const next = await season();
  assert.notEqual(next.season, last.season);
  const names = next.divisions.flatMap(x => x.list.teams.map(y => y.name));
  assert.deepEqual([names.includes('New Inn'), names.includes('Southfield')], [true, false]);
  assert.deepEqual(await squadOf('red-lion'), squad);
});

test('the start of the season is undone, and the next attempt has the same new team', async () => {
  const page = await secretary();
  await open(page, 'Settings', 'Undo the start of this season');
  await sees(page, 'This is discarded');
  await press(page, 'Undo the start of 2027-28');
  await page.waitForURL('**/weekend');
  await open(page, 'Settings', 'Start next season');
  await read(page, 'New Inn');
  await press(page, 'Continue to dates', 'Draft fixtures', 'Start 2027-28');
  await page.waitForURL('**/schedule');
});
