// The tasks in docs/guide/retention.md.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { api, secretary } from '../../support/demo/league.mjs';
import { fill, open, press, read } from '../../support/demo/reader.mjs';

test('an account is deleted', async () => {
  await api('POST', '/v1/accounts', { account: 'millbrook/lee', name: 'Lee Tarn', role: 'LEAGUE_ADMINISTRATOR' });
  const page = await secretary();
  await open(page, 'People');
  const row = page.locator('.person', { hasText: 'Lee Tarn' });
  await press(row, 'Manage', 'Delete account', 'Delete permanently');
  await row.waitFor({ state: 'detached' });
});

test('a retention period is set', async () => {
  const page = await secretary();
  await open(page, 'Settings', 'Data retention');
  await fill(page, { 'Keep personal data after someone leaves': '3 years' });
  await press(page, 'Save');
  await read(page, 'Due to be erased');
  await sees(page, 'People will be erased 3 years after they leave.');
  assert.equal((await api('GET', '/v1/pyramids/millbrook/retention')).months, 36);
});
