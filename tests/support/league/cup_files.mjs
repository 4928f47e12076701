// Runs the season commands on files, with a data directory of their own.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');

export const realCup = name => path.join(process.env.TOUCHLINE_SOURCE_DIR, 'tests/data/cups', `${name}.json`);
export const readRealCup = name => JSON.parse(readFileSync(realCup(name), 'utf8'));

export class Desk {
  /** @param {import('node:test').TestContext} context Removes the folder after its test. */
  constructor(context) {
    this.folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-cup-files-'));
    context.after(() => rmSync(this.folder, { recursive: true, force: true }));
  }

  /** Writes a text, or else JSON, and returns the file's path. */
  file(name, content) {
    const file = path.join(this.folder, name);
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
    return file;
  }

  run(...words) {
    const all = ['season', ...words, '--data-dir', path.join(this.folder, 'data')];
    return spawnSync(program, all, { encoding: 'utf8', cwd: this.folder });
  }

  json(...words) {
    const { status, stdout, stderr } = this.run(...words, '--format', 'json');
    assert.equal(status, 0, stderr + stdout);
    return JSON.parse(stdout);
  }

  /** The report of a file with one competition, of which nothing may be left out. */
  import(...words) {
    const [report, ...others] = this.json('import', ...words);
    assert.deepEqual([report.left_out, others], [[], []]);
    return report;
  }
}

/** Each group of a round as "Uruguay 9, Russia 6". */
export const tablesOf = round => round.groups.map(x => x.table.map(row => `${row.team} ${row.points}`).join(', '));

/** The winners of a round's ties, sorted. */
export const winnersOf = round => round.ties.map(x => x.winner).sort();
