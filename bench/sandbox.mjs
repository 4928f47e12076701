// How long a backup of many leagues takes to open in the sandbox. Needs Linux.
//
//   node bench/sandbox.mjs [--program FILE] [--keep FOLDER] [--rounds N] [LEAGUES]
//
// Each league (default: 100) has a played season of twelve clubs. --keep saves the backup for later runs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Server, districts, run } from './scale_stores.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    program: { type: 'string', default: fileURLToPath(new URL('../build/touchline', import.meta.url)) },
    keep: { type: 'string' },
    rounds: { type: 'string', default: '3' }
  }
});
const leagues = Number(positionals[0] ?? 100);

/** Of all child processes that have ended. */
function processorSeconds() {
  const fields = fs.readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

async function measure(backups) {
  const [before, start] = [processorSeconds(), performance.now()];
  const seconds = () => ((performance.now() - start) / 1000).toFixed(1);
  const child = spawn(options.program, ['sandbox', backups, '--format', 'json']);
  const ended = once(child, 'close');
  let errors = '';
  child.stderr.on('data', x => (errors += x));
  try {
    child.stdin.write('sandbox status\n');
    const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), ended]);
    assert.equal(child.exitCode, null, errors);
    const shell = seconds();
    const { page, account, password } = JSON.parse(line);
    const server = Object.assign(new Server(), { base: page });
    server.token = (await server.ask('POST', `/v1/accounts/${account}/tokens`, { password })).token;
    const listed = await server.ask('GET', '/v1/leagues');
    assert.ok(listed.leagues.length >= Math.min(leagues, 100));
    const { league, seasons } = listed.leagues.at(-1);
    assert.match(
      JSON.stringify(await server.ask('GET', `/v1/leagues/${league}/seasons/${seasons[0]}/table`)),
      /Ash \d+ FC/u
    );
    const served = seconds();
    child.stdin.end();
    await ended;
    console.log(`| ${leagues} | ${shell} s | ${served} s | ${(processorSeconds() - before).toFixed(1)} s |`);
  } finally {
    child.kill();
  }
}

const folder = options.keep ?? fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-bench-'));
try {
  const [data, backups] = ['data', 'backups'].map(x => path.join(folder, `${x}-${leagues}`));
  if (!fs.existsSync(backups)) {
    fs.mkdirSync(folder, { recursive: true });
    await districts(options.program, data, leagues);
    console.error(run(options.program, data, 'backup', backups).split('\n')[0]);
  }
  console.log('| Leagues | Shell answers | A table is served | Processor time |\n| ---: | ---: | ---: | ---: |');
  for (let round = 0; round < Number(options.rounds); ++round) await measure(backups);
} finally {
  if (!options.keep) fs.rmSync(folder, { recursive: true, force: true });
}
