// Touchline's part of bench/workflows/, which needs no downloads. The scripts verify their results.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import test from 'node:test';
import { fileURLToPath } from 'node:url';

function run(script, ...words) {
  const file = fileURLToPath(new URL(`../../../bench/workflows/${script}`, import.meta.url));
  return execFileSync(process.execPath, [file, ...words], { encoding: 'utf8' });
}

test('workflows complete through both clients', () => {
  const table = run('compare.mjs', '--systems=touchline', '--seconds=0.2', '--clients=4');
  assert.match(table, /HTTP \| 4 \| [1-9].*C\+\+ client \| 4 \| [1-9]/su);
});

test('sleeping workflows are measured after a restart', () => {
  assert.match(run('sleeping.mjs', '--count=20', '--idle=0'), /After a restart \| \d+, \d+, \d+ /u);
});
