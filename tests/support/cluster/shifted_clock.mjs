// A time of day that is wrong for some processes only. The machine's clock is not touched.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { machine } from '../machine.mjs';

/** In seconds. */
export const minute = 60;
export const hour = 60 * minute;
export const day = 24 * hour;
export const year = 365 * day;

/** Above those of the simulated hosts. */
let lastSimulatedClock = 1000;

export class ShiftedClock {
  /** @param {string} folder A temporary folder, which the test removes. */
  constructor(folder) {
    if (machine.simulation) {
      this.env = { ...process.env, SIMULATED_CLOCK: String(++lastSimulatedClock) };
      return;
    }
    const library = path.join(folder, 'shifted_clock.so');
    if (!existsSync(library)) {
      const source = fileURLToPath(new URL('shifted_clock.c', import.meta.url));
      execFileSync('cc', ['-shared', '-fPIC', '-O1', '-o', library, source]);
    }
    this.file = path.join(mkdtempSync(path.join(folder, 'clock-')), 'error');
    writeFileSync(this.file, new BigInt64Array(1));
    /** The environment of a process that uses this clock. */
    this.env = {
      ...process.env,
      LD_PRELOAD: library,
      SHIFTED_CLOCK_FILE: this.file,
      ASAN_OPTIONS: `${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0`
    };
  }

  /** @param {number} seconds How far the clock is ahead from now on. 0 corrects it. */
  shift(seconds) {
    if (machine.simulation) machine.simulation.shiftClock(Number(this.env.SIMULATED_CLOCK), seconds * 1000);
    else writeFileSync(this.file, BigInt64Array.of(BigInt(seconds)), { flag: 'r+' });
  }
}
