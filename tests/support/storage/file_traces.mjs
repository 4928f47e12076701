// Finds words in the files of a folder, including inside Zstandard frames. Needs the `zstd` program.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';

const frameMagic = Buffer.from([0x28, 0xb5, 0x2f, 0xfd]);

/** A backup's frames contain archived blocks, which are frames themselves. */
const maxNesting = 3;

/**
 * Where the frame that begins at `start` ends, by its headers (RFC 8878); 0 if it is not a frame.
 * @param {Buffer} bytes
 * @param {number} start
 */
function frameEnd(bytes, start) {
  const descriptor = bytes[start + 4] ?? 0;
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >> 6] ?? 0;
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 3] ?? 0;
  let at = start + 5 + (isSingleSegment ? 0 : 1) + dictionaryBytes + sizeBytes;
  while (at + 3 <= bytes.length) {
    const header = bytes.readUIntLE(at, 3);
    const type = (header >> 1) & 3;
    if (type === 3 || header === 0 || header >> 3 > 128 * 1024) return 0;
    at += 3 + (type === 1 ? 1 : header >> 3);
    if (header & 1) return Math.min(at + (descriptor & 4), bytes.length);
  }
  return 0;
}

/**
 * The different frames in `bytes`, wherever they begin.
 * @param {Buffer} bytes
 */
function framesIn(bytes) {
  /** @type {Map<string, Buffer>} */
  const frames = new Map();
  for (let at = bytes.indexOf(frameMagic); at >= 0; at = bytes.indexOf(frameMagic, at + 1)) {
    const frame = bytes.subarray(at, Math.max(at, frameEnd(bytes, at)));
    if (frame.length > 0) frames.set(frame.toString('latin1'), frame);
  }
  return [...frames.values()];
}

/**
 * The contents of the frames. Of a frame that was partly overwritten, as much as can be read.
 * @param {Buffer[]} frames
 * @returns {Buffer}
 */
function decompress(frames) {
  if (frames.length === 0) return Buffer.alloc(0);
  // Each gets its own file, because zstd abandons a file at the first damaged frame.
  const folder = mkdtempSync(join(tmpdir(), 'touchline-frames-'));
  try {
    frames.forEach((frame, i) => writeFileSync(join(folder, `${i}.zst`), frame));
    const run = spawnSync('zstd', ['-dcqr', '--no-check', folder], { maxBuffer: 2 ** 31 });
    if (run.error) throw run.error;
    return run.stdout;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * @param {Buffer} bytes
 * @param {string} word
 */
function occurrences(bytes, word) {
  let count = 0;
  for (let at = bytes.indexOf(word); at >= 0; at = bytes.indexOf(word, at + 1)) count += 1;
  return count;
}

/**
 * One line for each word that occurs in `bytes`, plain or compressed.
 * @param {Buffer} bytes
 * @param {string[]} words
 * @param {string} name What to call the bytes in those lines.
 * @returns {string[]}
 */
export function tracesInBytes(bytes, words, name = 'bytes') {
  const traces = [];
  let layer = bytes;
  for (let depth = 0; depth <= maxNesting && layer.length > 0; depth += 1) {
    for (const word of words) {
      const count = occurrences(layer, word);
      if (count > 0) traces.push(`${name}: "${word}" ${count} times${depth > 0 ? ', compressed' : ''}`);
    }
    layer = decompress(framesIn(layer));
  }
  return traces;
}

/**
 * One line for each file below `folder` and each word in it, such as
 * `data/data.mdb: "Jo Smith" 3 times, compressed`. Empty if there is no trace. Case matters.
 * @param {string} folder A folder or one file.
 * @param {string[]} words
 * @returns {string[]}
 */
export function tracesIn(folder, words) {
  const paths = statSync(folder).isDirectory()
    ? readdirSync(folder, { recursive: true }).map((name) => join(folder, name))
    : [folder];
  return paths
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
    .sort()
    .flatMap((path) => tracesInBytes(bytesUnlessRemoved(path), words, relative(folder, path) || path));
}

/** A purge can remove a file after its folder was listed. */
function bytesUnlessRemoved(path) {
  try {
    return readFileSync(path);
  } catch (error) {
    if (error.code === 'ENOENT') return Buffer.alloc(0);
    throw error;
  }
}
