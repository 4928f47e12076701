// Import this first, and the test's servers and commands run in the simulator: RealFront, RealNode, RealCluster, ShiftedClock and
// MailServer, with `fetch`, `pause`, `eventually` and `Date`. They stay real under a sanitizer, or with TOUCHLINE_REAL_SERVERS=1.
import { EventEmitter } from 'node:events';
import { writeSync } from 'node:fs';
import os from 'node:os';
import { isSanitized } from '../build_settings.mjs';
import { machine } from '../machine.mjs';
import { Simulation } from './simulation.mjs';

/** As child_process.spawn does it. With a pipe for its input, the process starts when that ends. */
function spawnIn(simulation, program, words, { stdio, cwd = process.cwd(), env = process.env }) {
  const child = Object.assign(new EventEmitter(), { exitCode: null, signalCode: null });
  [child.stdout, child.stderr] = stdio.slice(1).map(target => {
    const stream = new EventEmitter();
    if (typeof target === 'number') stream.on('data', text => writeSync(target, text));
    return stream;
  });
  let started;
  // Time passes only while the test waits for something.
  const awaitEnd = () => started?.ended().catch(error => child.emit('error', error));
  const start = input => {
    const clock = env.SIMULATED_CLOCK && Number(env.SIMULATED_CLOCK);
    started = simulation.spawn(program, words, { cwd, env, input, clock });
    for (const name of ['stdout', 'stderr']) started[name].on('data', text => child[name].emit('data', text));
    started.once('close', status => {
      if (status > 128)
        child.signalCode = Object.keys(os.constants.signals).find(x => os.constants.signals[x] === status - 128);
      else child.exitCode = status;
      for (const name of ['exit', 'close']) child.emit(name, child.exitCode, child.signalCode);
    });
  };
  child.kill = signal => started?.kill(signal);
  child.on('newListener', name => ['exit', 'close'].includes(name) && queueMicrotask(awaitEnd));
  if (stdio[0] === 'pipe') child.stdin = { end: start };
  else start();
  return child;
}

function useSimulation(simulation) {
  // No real server of a test has such a port, so a real command that is run by mistake reaches none.
  let lastPorts = 61000;
  Object.assign(machine, {
    simulation,
    spawn: (...command) => spawnIn(simulation, ...command),
    freePorts: async (count, last) => (
      (lastPorts += 10),
      Array.from({ length: count }, (_, i) => lastPorts + last + i)
    ),
    pause: ms => simulation.pause(ms)
  });
  globalThis.fetch = simulation.fetch;
  globalThis.Date = new Proxy(Date, {
    construct: (target, given) => (given.length > 0 ? new target(...given) : new target(simulation.now())),
    get: (target, name) => (name === 'now' ? () => simulation.now() : target[name])
  });
}

if (!isSanitized && !process.env.TOUCHLINE_REAL_SERVERS)
  useSimulation(new Simulation({ seed: Number(process.env.TOUCHLINE_SIMULATOR_SEED ?? 1), folder: os.tmpdir() }));
// A server would take it for a misspelt setting.
delete process.env.TOUCHLINE_REAL_SERVERS;
