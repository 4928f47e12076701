// A copy of web/ as browsers get it from a build without esbuild. Node can import its modules.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));

export const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-page-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
execFileSync('cmake', ['-DFOLDER=web', `-DOUTPUT=${folder}`, '-P', 'cmake/page_texts.cmake'], { cwd: root });
// Node reads .js files as modules only below a package.json that says so.
writeFileSync(path.join(folder, 'package.json'), '{"type": "module"}');

export const load = name => import(pathToFileURL(path.join(folder, name)));
