// Runs the three-step workflow on each system in turn. See bench/workflows/run for the options.
import assert from 'node:assert/strict';
import { parseArgs } from 'node:util';
import { Restate } from './restate.mjs';
import { Temporal } from './temporal.mjs';
import { Touchline } from './touchline.mjs';

const systems = { touchline: Touchline, restate: Restate, temporal: Temporal };
const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '6' },
    clients: { type: 'string', default: '1,64,256' },
    systems: { type: 'string', default: 'touchline,restate,temporal' }
  }
});
const seconds = Number(values.seconds);
const clientCounts = values.clients.split(',').map(Number);
const chosen = values.systems.split(',').map(name => systems[name]);
assert.ok(
  [seconds, ...clientCounts].every(x => x > 0),
  'Give numbers above zero.'
);
assert.ok(chosen.every(Boolean), 'Choose from touchline, restate and temporal.');

console.log(`Node.js ${process.version}; ${seconds} s for each row, after a warm-up.`);
const rows = [];
for (const System of chosen) {
  const system = new System();
  try {
    await system.open();
    console.log(system.description);
    for (const [name, load] of Object.entries(system.loads)) {
      await load(`warm${rows.length}-`, Math.min(64, Math.max(...clientCounts)), seconds);
      for (const clients of clientCounts) {
        const figures = await load(`run${rows.length}-`, clients, seconds);
        rows.push({ name, clients, rate: figures.count / figures.seconds, ...figures });
      }
    }
  } finally {
    await system.stop();
  }
}

console.log(`
| System | Clients | Verified | Workflows a second | Median, ms | 99th percentile, ms | Ratio to Restate | Ratio to Temporal |
| --- |${' ---: |'.repeat(7)}`);
for (const x of rows.sort((a, b) => a.clients - b.clients)) {
  const ratios = ['Restate', 'Temporal'].map(name => {
    const other = rows.find(y => y.name === name && y.clients === x.clients);
    return other ? (x.rate / other.rate).toFixed(2) : '';
  });
  const figures = [x.rate, x.median, x.p99].map(y => y.toFixed(1));
  console.log(`| ${[x.name, x.clients, x.count, ...figures, ...ratios].join(' | ')} |`);
}
