// docs/guide/people.md.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { api, secretary, squadOf } from '../../support/demo/league.mjs';
import { beside, fill, open, press, read } from '../../support/demo/reader.mjs';

const register = (team, name) =>
  api('POST', `/v1/leagues/millbrook.1/teams/${team}/players`, { player: { name, date_of_birth: '2001-02-03' } });

test('duplicates are merged, or marked as different', async () => {
  for (const name of ['Wyn Corrigan', 'Lee Abara']) for (const team of ['ashby-town', 'northgate-rovers']) await register(team, name);
  const page = await secretary();
  await open(page, 'This week', 'Review duplicates');
  await read(page, 'Possible duplicates');
  const pair = name => page.locator('section li', { hasText: name });
  await press(pair('Lee Abara'), 'Mark as different');
  await pair('Lee Abara').waitFor({ state: 'detached' });
  await press(pair('Wyn Corrigan'), 'Merge records');
  await sees(page, 'The records of Wyn Corrigan have been merged.');
});

test('a person is found, downloaded and erased', async () => {
  const fine = { amount: { minor_units: 100, currency: 'GBP' }, reason: 'Wyn argued' };
  await api('POST', '/v1/leagues/millbrook.1/teams/northgate-rovers/fines', fine);
  const page = await secretary();
  await open(page, 'People', 'Everyone');
  await fill(page, { Name: 'corri' });
  await press(page, 'Find person');
  await read(page, '1 person');
  await press(page, 'Wyn Corrigan', 'Find another record');
  await read(beside(page, 'Other records'), 'Find person');
  await read(page, 'Texts that may be about this person');
  await fill(page, { 'Include in the copy': true });
  for (const label of ['Download page', 'Download JSON']) {
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, label)]);
    assert.match(readFileSync(await file.path(), 'utf8'), /Wyn argued/u);
  }
  await press(page, 'Erase person');
  await sees(page, 'It has only part of the name.');
  await fill(page, { 'Also remove texts with these words': 'Wyn' });
  await press(page, 'Update preview');
  await sees(page, 'It has words that you entered.');
  for (const action of ['Keep text', 'Remove only the name', 'Remove text']) await fill(page, { 'What to do': action });
  await fill(page, { 'I understand that this cannot be undone': true });
  await press(page, 'Erase permanently');
  await sees(page, 'The person has been erased.');
  for (const team of ['ashby-town', 'northgate-rovers']) assert.ok(!(await squadOf(team)).includes('Wyn Corrigan'));
});
