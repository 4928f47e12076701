// The parts of tools/soak.mjs: one round of its load, and its judgement of growth.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { MixedLoad } from './mixed_load.mjs';
import { growthIn } from './resources.mjs';

const steady = { memory: 100, threads: 30, files: 60, disk: 50 };

/** The resources that grow in an hour in which `change` gives each minute's values. */
function growing(change) {
  const samples = Array.from({ length: 60 }, (_, minute) => ({ ...steady, commands: 300 * minute, ...change(minute) }));
  return growthIn(samples).map(x => x.resource);
}

test('a slow leak of any resource is reported', () => {
  for (const [resource, start] of Object.entries(steady))
    assert.deepEqual(
      growing(minute => ({ [resource]: start + minute })),
      [resource]
    );
});

test('warming up, peaks and stored history are not leaks', () => {
  const change = minute => ({
    memory: Math.min(100, 10 * minute),
    files: minute > 56 ? 500 : 60,
    disk: 50 + minute / 4
  });
  assert.deepEqual(growing(change), []);
});

test('a round of the mixed load loses nothing', async () => {
  const load = new MixedLoad();
  try {
    await load.start(3);
    await Promise.race([load.failure, load.round(1000)]);
    await eventually(() => load.counts.fines >= 4, 'a fine in every league');
    for (const [name, value] of Object.entries(load.sample(1))) assert.ok(value > 0, name);
    await load.verify();
  } finally {
    await load.stop();
  }
});
