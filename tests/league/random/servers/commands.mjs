// Runs the program's commands, and ends its processes.
import { execFile } from 'node:child_process';
import { once } from 'node:events';

export const unlimitedRequests = 'limits { requests-per-second = 100000, burst = 100000 }';

/** @returns {Promise<{output: string, problems: string[]}>} `problems` is empty if the command succeeded. */
export function runCommand(program, words, env) {
  return new Promise(resolve =>
    execFile(program, words, { env }, (error, output, errors) =>
      resolve({ output, problems: error ? [`${words.join(' ')}: ${output}${errors}`] : [] })
    )
  );
}

export async function endProcess(child, signal) {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill(signal);
  await once(child, 'exit');
}
