// How `touchline demo` starts and stops.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { runDemo } from './demo.mjs';
import { demo } from './league.mjs';

/** Returns what the demo says when it refuses to listen at this address. */
async function refusal(t, listen) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-guide-'));
  const run = runDemo(folder, listen);
  t.after(() => {
    run.child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });
  // It prints its address only if it has started after all.
  run.child.stdout.once('data', () => run.child.kill('SIGKILL'));
  assert.equal(await run.ended, 1, run.output);
  assert.deepEqual(readdirSync(folder), []);
  return run.errors;
}

test('the demo refuses an address that other machines can reach', async t => {
  // The running demo has this port, so nothing would be exposed even if the check were missing.
  const { port } = new URL(demo.base);
  assert.match(await refusal(t, `0.0.0.0:${port}`), /listens only on this machine/u);
});

test('the demo refuses a port that is in use', async t => {
  const { host } = new URL(demo.base);
  assert.match(await refusal(t, host), /in use[^]*Choose another address with --listen/u);
});

test('the demo deletes its data when it is interrupted', async () => {
  assert.equal(readdirSync(demo.folder).length, 1);
  demo.run.child.kill('SIGINT');
  assert.equal(await demo.run.ended, 0);
  assert.deepEqual(readdirSync(demo.folder), []);
});
