// The examples of the pages, run by bash as they are written, from where a reader would stand.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import {
  cpSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { filesBelow } from '../documents/pages.mjs';
import { freePorts } from '../../support/free_ports.mjs';

const source = process.env.TOUCHLINE_SOURCE_DIR;
const mark = '=== example';
// What a command that fails begins its message with.
const failure = 'touchline: ';

/** Blocks of a document with their languages. */
function blocksOf(text) {
  return [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)].map(([, language, content]) => ({
    language,
    content
  }));
}

/** The commands of a console, each with what it is said to print. */
function commandsOf(content) {
  const [before, ...commands] = content.split(/^\$ /m);
  assert.equal(before, '');
  return commands.map(x => {
    const [command, ...output] = x.trimEnd().split('\n');
    return { command, output: output.join('\n') };
  });
}

/** Whether a command printed what is written: an ellipsis stands for anything. */
function isAsWritten(output, printed) {
  const escaped = output.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('…', '[^]*')}$`).test(printed);
}

/** The first digits of ten ports that it takes. They are as long as those that are written. */
async function freeDecade() {
  const [first] = await freePorts(10, 0, { from: 2000, to: 10000 });
  return String(first / 10);
}

// Ports that are written, by their first digits, and those that stand for them.
const ports = { 740: await freeDecade(), 808: await freeDecade() };
const withFreePorts = text =>
  text.replace(
    /(127\.0\.0\.1:|port = )(740|808)(?=\d|\[|\{id\})/g,
    (_, before, x) => before + ports[x]
  );

const folders = [];
const shells = [];

/** A folder with what a clone has once it is built. */
function clone() {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-examples-'));
  folders.push(folder);
  symlinkSync(process.env.TOUCHLINE_BINARY_DIR, path.join(folder, 'build'));
  symlinkSync(path.join(source, 'data'), path.join(folder, 'data'));
  const config = path.join(folder, 'config');
  cpSync(path.join(source, 'config'), config, { recursive: true });
  for (const name of readdirSync(config)) {
    const file = path.join(config, name);
    writeFileSync(file, withFreePorts(readFileSync(file, 'utf8')));
  }
  return folder;
}

after(() => {
  for (const bash of shells)
    try {
      process.kill(-bash.pid, 'SIGKILL');
    } catch {
      // It has ended, and what it began.
    }
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
});

/** Runs the commands one after another in one bash; what each printed, its complaints, and its status. */
async function run(commands) {
  const bash = spawn('bash', ['-s'], {
    cwd: clone(),
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe']
  });
  shells.push(bash);
  let printed = '';
  let complaints = '';
  bash.stdout.on('data', x => (printed += x));
  bash.stderr.on('data', x => (complaints += x));
  const ended = new Promise(done => bash.once('exit', done));
  bash.stdin.write(`ended() { echo "$1 $2"; echo "$1 $2" >&2; }\n`);
  for (const command of commands) bash.stdin.write(`${command}\nended '${mark}' $?\n`);
  bash.stdin.end();
  await ended;
  const partsOf = text => text.replaceAll('\r', '').split(new RegExp(`^${mark} (\\d+)\n`, 'm'));
  const [out, errors] = [partsOf(printed), partsOf(complaints)];
  return commands.map((command, i) => ({
    command,
    printed: (out[2 * i] ?? '').replace(/\n$/, ''),
    complaints: (errors[2 * i] ?? '').replace(/\n$/, ''),
    status: Number(out[2 * i + 1])
  }));
}

test('what is printed otherwise is noticed', () => {
  assert.ok(isAsWritten('{"a":…,"b":2}', '{"a":[1,\n2],"b":2}'));
  assert.ok(!isAsWritten('{"a":…,"b":2}', '{"a":1,"b":3}'));
  assert.ok(!isAsWritten('', 'something'));
});

test('every example with curl is one that is run', () => {
  const pages = ['README.md', ...filesBelow('docs')];
  assert.ok(pages.includes('docs/developer/tutorial.md'));
  // tests/system/library/guide_test.mjs and tests/system/packaging/manual_test.mjs run the examples of these pages.
  const runElsewhere = ['docs/developer/actors.md', 'docs/operator/monitoring.md'];
  for (const page of pages.filter(x => x.endsWith('.md') && !runElsewhere.includes(x)))
    for (const { language, content } of blocksOf(readFileSync(path.join(source, page), 'utf8')))
      assert.ok(
        !/\bcurl\b/.test(content) || (language === 'console' && page === 'docs/developer/tutorial.md'),
        `${page}\n${content}`
      );
});

test('the tutorial runs as it is written', { timeout: 300000 }, async () => {
  const text = readFileSync(path.join(source, 'docs/developer/tutorial.md'), 'utf8');
  const examples = blocksOf(text)
    .filter(x => x.language === 'console')
    .flatMap(x => commandsOf(withFreePorts(x.content)));
  assert.ok(examples.length >= 40);
  const done = await run(examples.map(x => x.command));
  done.forEach(({ command, printed, complaints, status }, i) => {
    const { output } = examples[i];
    const fails = output.startsWith(failure);
    const context = `${command}\nended with ${status}, printed\n${printed}\nand not\n${output}\n${complaints}`;
    assert.equal(status !== 0, fails, context);
    assert.ok(isAsWritten(output, fails ? complaints : printed), context);
  });
});
