#!/usr/bin/env node
// Draws the README's picture of `top` from a run of `touchline demo --cluster`.
//
//   tools/top-picture.mjs [PROGRAM]
//
// The shell runs in a terminal that `script` provides, and one of its frames is written as SVG.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const columns = 100;
const rows = 17;
/** By then, the season has begun. */
const shownFrame = 8;
const timeoutMs = 120_000;
const frameStart = '\x1b[H';

/**
 * @param {import('node:stream').Readable} stream
 * @param {(text: string) => boolean} isComplete
 * @returns {Promise<string>} What the stream has written when `isComplete` accepts it.
 */
function readUntil(stream, isComplete) {
  return new Promise((resolve, reject) => {
    let text = '';
    stream.setEncoding('utf8').on('data', part => {
      text += part;
      if (isComplete(text)) resolve(text);
    });
    stream.on('end', () => reject(new Error(`The program ended early. It printed:\n${text}`)));
  });
}

/**
 * @param {string} program
 * @returns {Promise<string>} One frame, with its escape sequences.
 */
async function recordFrame(program) {
  const options = { cwd: mkdtempSync(path.join(tmpdir(), 'top-picture-')), timeout: timeoutMs };
  const demo = spawn(program, ['demo', '--cluster', '--pace', '100'], options);
  const ended = once(demo, 'exit');
  try {
    await readUntil(demo.stdout, text => text.includes('http://'));
    const command = `stty cols ${columns} rows ${rows}; exec "$PROGRAM" shell -c top`;
    const env = { ...process.env, PROGRAM: program, SHELL: '/bin/sh', TERM: 'xterm', NO_COLOR: '' };
    const shell = spawn('script', ['-qec', command, '/dev/null'], { ...options, env });
    const written = await readUntil(shell.stdout, text => text.split(frameStart).length > shownFrame + 1);
    shell.stdin.write('q');
    await once(shell, 'exit');
    return written.split(frameStart)[shownFrame];
  } finally {
    demo.kill('SIGINT');
    await ended;
    rmSync(options.cwd, { recursive: true });
  }
}

/**
 * @param {string} frame Each of its lines is plain, bold or inverted as a whole.
 * @returns {string}
 */
function svgOf(frame) {
  const [cell, lineHeight, margin] = [8.4, 19, 14];
  const width = columns * cell + 2 * margin;
  const height = rows * lineHeight + 2 * margin;
  const lines = frame.split('\r\n').map((line, row) => {
    const top = margin + row * lineHeight;
    // eslint-disable-next-line no-control-regex -- These are the terminal's escape sequences.
    const text = line.replace(/\x1b\[\d*[Km]/gu, '');
    if (!text) return '';
    const isSelected = line.includes('\x1b[7m');
    const bar = `<rect x="${margin}" y="${top}" width="${columns * cell}" height="${lineHeight}" fill="#2f6f4f"/>`;
    const style = line.includes('\x1b[1m') ? ' font-weight="bold" fill="#fff"' : '';
    const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll(' ', '\u00a0');
    const length = ([...text].length * cell).toFixed(1);
    return `${isSelected ? bar : ''}<text x="${margin}" y="${top + 14}" textLength="${length}"${style}>${escaped}</text>\n`;
  });
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" ` +
    'font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14" fill="#d8dee4">\n' +
    `<rect width="${width}" height="${height}" rx="8" fill="#161b22"/>\n${lines.join('')}</svg>\n`
  );
}

const picture = path.join(root, 'docs/operator/images/top.svg');
const frame = await recordFrame(path.resolve(process.argv[2] ?? path.join(root, 'build/touchline')));
mkdirSync(path.dirname(picture), { recursive: true });
writeFileSync(picture, svgOf(frame));
console.log(`Wrote ${path.relative(root, picture)}.`);
