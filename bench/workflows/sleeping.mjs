// The memory of three nodes with many sleeping workflows. See bench/workflows/run for the options.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { eventually, pause } from '../../tests/support/cluster/real_cluster.mjs';
import { Touchline } from './touchline.mjs';

const { values } = parseArgs({
  options: { count: { type: 'string', default: '1000000' }, idle: { type: 'string', default: '45' } }
});
const count = Number(values.count);
assert.ok(count > 0 && values.idle >= 0, 'Give numbers for --count and --idle.');
const ids = [1, 2, 3];
const clients = 512;
const longestLoadSeconds = 1800;
const samples = 200;
const cluster = new Touchline();

function printMemory(moment) {
  const files = ids.map(id => readFileSync(`/proc/${cluster.nodes.get(id).pid}/status`, 'utf8'));
  const megabytes = (text, name) => Math.round((parseInt(text.split(`${name}:`)[1]) * 1024) / 1e6);
  const cells = ['RssAnon', 'VmRSS', 'VmHWM'].map(name => files.map(text => megabytes(text, name)).join(', '));
  console.log(`| ${moment} | ${cells.join(' | ')} |`);
}

/** A partition answers only once it has loaded its timers, so this also waits for that. */
async function verifySample() {
  for (let value = count; value > 0; value -= Math.ceil(count / samples)) {
    const read = async () => {
      const response = await fetch(`${cluster.base(1)}/v1/sleepers/s${value}`, { headers: cluster.headers });
      return response.status < 500 && response.json();
    };
    assert.deepEqual(await eventually(read, 'a sleeping workflow answers'), { value });
  }
}

try {
  await cluster.open();
  console.log(`${cluster.description}

| MB on nodes 1, 2, 3 | Anonymous | Resident, with mapped files | Peak resident |
| --- | ---: | ---: | ---: |`);
  printMemory('Empty');
  const started = await cluster.load('start-sleepers', 's', clients, longestLoadSeconds, count);
  assert.equal(started.count, count);
  printMemory(`After starting ${count} workflows in ${started.seconds.toFixed(1)} s`);
  await pause(values.idle * 1000);
  printMemory(`After ${values.idle} s without requests`);
  await Promise.all(ids.map(id => cluster.stopNode(id)));
  for (const id of ids) cluster.startNode(id);
  for (const id of ids) await eventually(() => cluster.isReady(id), `node ${id} restarts`, 300000);
  await verifySample();
  printMemory('After a restart');
} finally {
  await cluster.stop();
}
