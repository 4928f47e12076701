// The program as "cmake --install" leaves it below a prefix, for tests that stand elsewhere.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const build = process.env.TOUCHLINE_BINARY_DIR;

export class Installed {
  constructor() {
    this.folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-install-'));
    this.prefix = path.join(this.folder, 'prefix');
    this.elsewhere = path.join(this.folder, 'elsewhere');
    this.program = path.join(this.prefix, 'bin/touchline');
    mkdirSync(this.elsewhere);
    execFileSync('cmake', ['--install', build, '--prefix', this.prefix], { encoding: 'utf8' });
  }

  /** Runs the program in a folder that has nothing to do with it. */
  run(...words) {
    return spawnSync(this.program, words, { cwd: this.elsewhere, encoding: 'utf8', input: '' });
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
