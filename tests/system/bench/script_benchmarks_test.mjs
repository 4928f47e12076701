// Short runs of the benchmarks that are scripts. They verify their own results.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import test from 'node:test';
import { fileURLToPath } from 'node:url';

function run(script, ...words) {
  const file = fileURLToPath(new URL(`../../../bench/${script}`, import.meta.url));
  return execFileSync(process.execPath, [file, ...words], { encoding: 'utf8' });
}

test('workflows complete through both clients', () => {
  const table = run('workflows/compare.mjs', '--systems=touchline', '--seconds=0.2', '--clients=4');
  assert.match(table, /HTTP \| 4 \| [1-9].*C\+\+ client \| 4 \| [1-9]/su);
});

test('sleeping workflows start, fail over and wake', () => {
  const table = run('workflows/sleeping.mjs', '--count=20', '--down=1', '--wake-after=10');
  assert.match(table, /Read every workflow \| [\d.]+ \| 20 \| 0 \|/u);
});

test('a season is the same in one process and on three nodes', () => {
  assert.match(run('simulate.mjs', '--seasons=1', '--rounds=1'), /Three nodes, seconds \| \d/u);
});

test('every event stream gets every result', () => {
  assert.match(run('http/events.mjs', '--streams=300', '--results=2'), /^300 streams got 600 results/u);
});
