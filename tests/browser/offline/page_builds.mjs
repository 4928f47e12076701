// Other versions of the page, made from changed sources by the program's own build scripts.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const types = {
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.css': 'text/css',
  '.html': 'text/html',
  '.svg': 'image/svg+xml'
};

/**
 * @param {string} folder Must not exist yet.
 * @param {Record<string, (source: string) => string>} edits By file. A new file starts empty.
 * @returns {string} The folder with the page's files.
 */
export function buildPage(folder, edits, { isPacked = true, hasWorker = true } = {}) {
  const web = path.join(folder, 'web');
  cpSync(path.join(root, 'web'), web, { recursive: true, filter: x => hasWorker || !x.endsWith('service_worker.js') });
  for (const [file, edit] of Object.entries(edits)) {
    const target = path.join(web, file);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, edit(existsSync(target) ? readFileSync(target, 'utf8') : ''));
  }
  const texts = readdirSync(web, { recursive: true }).filter(x => /^texts\/.*\./u.test(x));
  const output = path.join(folder, 'page.cpp');
  const settings = {
    FOLDER: web,
    OUTPUT: output,
    FUNCTION: 'files',
    INDEX: 'index.html',
    FILES: ['index.html', ...texts, ...(hasWorker ? ['service_worker.js'] : [])].join(';'),
    ESBUILD: isPacked ? 'esbuild' : ''
  };
  const options = Object.entries(settings).flatMap(([name, x]) => ['-D', `${name}=${x}`]);
  execFileSync('cmake', [...options, '-P', path.join(root, 'cmake/embed_page.cmake')], { stdio: 'pipe' });
  return existsSync(output + '.page') ? output + '.page' : output + '.source';
}

/**
 * An `intercept` for WeakSignal that serves a build, with the real server's content policy and 404.
 * @param {string} build
 * @param {{base: string}} front
 */
export async function serveBuild(build, front) {
  const policy = (await fetch(front.base)).headers.get('Content-Security-Policy');
  const missing = await fetch(front.base + '/page/missing.js');
  const notFound = {
    status: missing.status,
    headers: { 'Content-Type': missing.headers.get('Content-Type') },
    body: await missing.text()
  };
  return async ({ url, headers }) => {
    const name = /^\/page\/(.+)|^\/(service_worker\.js)$/u.exec(url)?.slice(1).find(Boolean);
    if (!name && !headers.accept?.includes('text/html')) return undefined;
    const file = path.join(build, name ?? 'index.html');
    if (!existsSync(file)) return notFound;
    const type = types[path.extname(file)] ?? 'text/plain';
    return {
      status: 200,
      headers: { 'Content-Type': type, 'Content-Security-Policy': policy, 'Cache-Control': 'no-cache' },
      body: readFileSync(file)
    };
  };
}
