// Runs a test that is driven with Node.js, or says what is missing: 77 is how CTest knows that it
// was skipped.
//
//   node run_node_test.mjs FILE [NEEDED]...   FILE is below tests; each NEEDED is absolute, or below
//                                             the build folder
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const skipped = 77;
const here = path.dirname(fileURLToPath(import.meta.url));
const source = path.join(here, '..');
const binary = process.env.TOUCHLINE_BINARY_DIR ?? path.join(source, 'build');
const [test, ...needed] = process.argv.slice(2);

const missing = ['touchline', ...needed]
  .map(x => path.resolve(binary, x))
  .find(x => !existsSync(x));
if (missing) {
  const isRequired = Boolean(process.env.TOUCHLINE_REQUIRE_NEEDS);
  console.log(`${test} ${isRequired ? 'cannot run' : 'is skipped'}: ${missing} is missing. ./test builds or installs it.`);
  process.exit(isRequired ? 1 : skipped);
}
// A test is too short to repay the optimisation of fetch's WebAssembly parser, and most of its
// objects are short-lived.
const options = ['--liftoff-only', '--min-semi-space-size=16'];
// The file runs its own tests. `node --test` would only add a process that relays their results.
const child = spawn(process.execPath, [...options, path.join(here, test)], {
  stdio: ['ignore', 'pipe', 'inherit'],
  env: { ...process.env, TOUCHLINE_SOURCE_DIR: source, TOUCHLINE_BINARY_DIR: binary }
});
let report = '';
child.stdout.on('data', bytes => {
  report += bytes;
  process.stdout.write(bytes);
});
child.on('close', status => {
  // Node.js counts a skipped case as a success. Its report marks the case, and sums them up.
  const hasSkipped = /^\s*ok .* # SKIP|^\S+ skipped [1-9]/mu.test(report);
  process.exitCode = status === 0 && hasSkipped ? skipped : (status ?? 1);
});
