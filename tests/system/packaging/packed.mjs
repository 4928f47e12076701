// Packs the built program as tools/release does, but with quick compression.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

export const source = process.env.TOUCHLINE_SOURCE_DIR;
export const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
export const version = `${execFileSync(program, ['--version'])}`.trim();

/** The archive is for x86-64, and cannot load a sanitizer. */
export const canPack = process.arch === 'x64' && !/lib[at]san/.test(`${execFileSync('ldd', [program])}`);

function pack(kind, from, file) {
  const env = { ...process.env, TOUCHLINE_GZIP_LEVEL: '1' };
  execFileSync(path.join(source, 'packaging', kind, 'pack'), [from, file], { env });
  return file;
}

export const packArchive = folder =>
  pack('archive', path.dirname(program), path.join(folder, `touchline-${version}-linux-x86_64.tar.gz`));

export const packImage = folder => pack('image', program, path.join(folder, `touchline-${version}-image.tar`));

export function untar(file, folder) {
  fs.mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-xf', file, '-C', folder]);
  return folder;
}
