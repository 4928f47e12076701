// The examples of docs/reference/scheduling.md: each block of wishes gives what the block after it says.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { test } from 'node:test';
import { read } from './pages.mjs';

const examples = [
  ...read('docs/reference/scheduling.md').matchAll(/^```wishes\n(.*?)^```$.*?^```text\n(.*?)^```$/gms)
];

test('there are four examples', () => assert.equal(examples.length, 4));

for (const [, wishes, expected] of examples)
  test(`"${wishes.split('\n')[0]}" gives what the page says`, () => {
    const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
    const done = spawnSync(program, ['fixtures', 'generate', '-'], {
      input: wishes,
      encoding: 'utf8'
    });
    assert.equal(done.stderr, '');
    for (const line of expected.trimEnd().split('\n'))
      assert.ok(done.stdout.split('\n').includes(line), `${line}\n\n${done.stdout}`);
    assert.equal(done.status, expected.startsWith('All scheduling rules') ? 0 : 1);
  });
