// The packages and processes of a system that Touchline is compared with.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';

/** Where bench/workflows/run installs package.json. */
export const packages = path.join(process.env.TOUCHLINE_BINARY_DIR, 'workflow-peers');
export const installed = createRequire(path.join(packages, 'package.json'));

export class Peer {
  folder = mkdtempSync(path.join(os.tmpdir(), 'workflow-peer-'));
  children = [];

  /** The process inherits no settings, proxies or credentials. */
  launch(program, words, variables = {}) {
    assert.deepEqual(
      Object.keys(os.networkInterfaces()),
      ['lo'],
      'Use bench/workflows/run, which isolates the network.'
    );
    const { PATH, TOUCHLINE_BINARY_DIR } = process.env;
    const env = {
      PATH,
      TOUCHLINE_BINARY_DIR,
      HOME: this.folder,
      NODE_ENV: 'production',
      DO_NOT_TRACK: 'true',
      AWS_EC2_METADATA_DISABLED: 'true',
      ...variables
    };
    const child = spawn(program, words, { cwd: this.folder, env, stdio: ['ignore', 'ignore', 'inherit'] });
    this.children.push({ child, ended: new Promise(done => child.once('close', done)) });
  }

  async stop() {
    for (const { child, ended } of this.children.reverse()) {
      child.kill('SIGKILL');
      await ended;
    }
    rmSync(this.folder, { recursive: true, force: true });
  }
}
