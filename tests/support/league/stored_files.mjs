// The files that released versions wrote; see tests/data/stored/README.md.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @param {string} name An archive's name, without its ending.
 * @param {string} folder
 */
export function unpack(name, folder) {
  const archive = fileURLToPath(new URL(`../../data/stored/${name}.tar.xz`, import.meta.url));
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-xf', archive, '--strip-components=1', '-C', folder]);
}

/**
 * The store format in the newest seal of a directory that no process has open. An older release
 * refuses a directory by this number, without reading the journal.
 * @param {string} directory
 */
export function formatOf(directory) {
  const bytes = readFileSync(path.join(directory, 'data.mdb'), 'latin1');
  // The seal's key, the value's version and checksum, the format, and the transaction.
  const seals = [...bytes.matchAll(/touchline.{9}\0{7}(.)(\0{4}.{4})/gsu)];
  const newest = seals.reduce((a, b) => (b[2] > a[2] ? b : a));
  return newest[1].charCodeAt(0);
}
