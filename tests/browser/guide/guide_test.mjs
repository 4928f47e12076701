// Does every task of docs/guide on a phone, by the labels that the guide gives. The tasks change one
// demo league, so they run in the order of these imports.
import '../../support/demo/first_look.mjs';
import './match_day_tasks.mjs';
import './club_tasks.mjs';
import './referee_tasks.mjs';
import './weekly_tasks.mjs';
import './people_tasks.mjs';
import './person_tasks.mjs';
import './committee_tasks.mjs';
import './settings_tasks.mjs';
import './retention_tasks.mjs';
import './money_tasks.mjs';
import './season_tasks.mjs';
import './cup_tasks.mjs';
import './new_site_tasks.mjs';
import './webhook_tasks.mjs';
import './entry_tasks.mjs';
import '../../support/demo/demo_command.mjs';
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { demo } from '../../support/demo/league.mjs';
import { found, withoutNumbers } from '../../support/demo/reader.mjs';

const folder = path.join(process.env.TOUCHLINE_SOURCE_DIR, 'docs', 'guide');
const guide = readdirSync(folder)
  .filter(x => x.endsWith('.md'))
  .concat('../reference/administration.md')
  .map(x => readFileSync(path.join(folder, x), 'utf8'))
  .join('\n');

test('every bold label in the guide was found on a page', () => {
  const labels = [...guide.matchAll(/\*\*([^*]+)\*\*/gu)].map(x => x[1].replace(/\s+/gu, ' '));
  assert.ok(labels.length > 100);
  assert.deepEqual([...new Set(labels.filter(x => !found.has(withoutNumbers(x))))], []);
});

test('the guide shows every picture, except the one for the README', () => {
  const shown = [...guide.matchAll(/<img src="images\/([^"]+)" width="\d+" alt="[^"]+">/gu)];
  assert.deepEqual(
    [...shown.map(x => x[1]), 'overview.png'].sort(),
    readdirSync(path.join(folder, 'images')).sort()
  );
});

test('no page had an error in its script', () => {
  assert.deepEqual(demo.browser.watched.complaints, []);
});
