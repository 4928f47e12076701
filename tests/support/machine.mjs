// Where the servers of a test run. This is the real machine, unless the test imports simulator/on_simulator.mjs.
import { spawn } from 'node:child_process';
import { freePorts } from './free_ports.mjs';

export const machine = {
  /** @type {import('./simulator/simulation.mjs').Simulation | undefined} */
  simulation: undefined,
  spawn,
  freePorts,
  pause: ms => new Promise(done => setTimeout(done, ms))
};

/** Runs a program to its end. `options` are those of `spawn`. */
export function runProgram(program, words, { input = '', ...options } = {}) {
  const child = machine.spawn(program, words, { ...options, stdio: ['pipe', 'pipe', 'pipe'] });
  const result = { output: '', errors: '' };
  child.stdout.on('data', x => (result.output += x));
  child.stderr.on('data', x => (result.errors += x));
  child.stdin.end(input);
  return new Promise(done => child.once('close', status => done({ status, ...result })));
}

/** The same for a program that must succeed. Returns its output, or fails like execFile. */
export async function outputOf(program, words, options) {
  const { status, output, errors } = await runProgram(program, words, options);
  if (status === 0) return output;
  throw Object.assign(new Error(`${words.join(' ')}: ${output}${errors}`), {
    code: status,
    stdout: output,
    stderr: errors
  });
}
