// Names that documents have in backticks are names of the code: files, folders, identifiers, messages, settings, metrics,
// and the program's commands with their options.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import {
  blocksOf,
  codeOf,
  decisionRecords,
  filesBelow,
  lineAt,
  pages,
  proseOf,
  read,
  source,
  statusOf
} from './pages.mjs';
import { helpOf, subcommandsOf } from './program.mjs';

const folders = [
  'league',
  'messages',
  'storage',
  'actors',
  'nodes',
  'text',
  'include',
  'server',
  'web',
  'examples',
  'tests',
  'bench',
  'config',
  'setup',
  'cmake',
  'packaging',
  'tools'
];
const single = [
  'Containerfile',
  'run',
  'test',
  'CMakeLists.txt',
  'CMakePresets.json',
  '.clang-format',
  '.ci/run',
  'data/2022-23/en.1.json'
];

/** Data of tests, and what documents are held against with. */
const isCode = file =>
  !file.startsWith('tests/data/') &&
  !/^tests\/system\/documents\/.*\.mjs$/.test(file) &&
  !file.includes('/vendor/') &&
  !file.endsWith('.md');

const files = [...folders.flatMap(filesBelow), ...single];
const names = new Set();
for (const file of files.filter(isCode)) {
  const text = read(file);
  for (const [name] of (/\.([chm]pp|m?js|ts|proto)$/.test(file) ? codeOf(text) : text).matchAll(
    /[A-Za-z_][\w-]*/g
  )) {
    names.add(name);
    for (const part of name.split('-')) names.add(part);
  }
  for (const part of file.split('/')) names.add(part).add(part.replace(/\.\w+$/, ''));
}

/** What a page may name besides: tools, and words of formats. */
const others = new Set(['lower_case', 'pack', 'perf', 'tracestate']);

const isPlaceholder = word => /^[A-Z][A-Z0-9_-]*$/.test(word);

/** A metric as Prometheus has it: the prefix of the registry, the name with hyphens, the unit. */
const metricOf = word =>
  word
    .replace(/^touchline_/, '')
    .replace(/_total$|_seconds$/, '')
    .replaceAll('_', '-');

/** ctest knows a test of tests/system/api/client_test.mjs as api_client_test. */
const isTest = word => files.includes(`tests/system/${word.replace('_', '/')}.mjs`);

const isKnown = word =>
  names.has(word) ||
  isTest(word) ||
  others.has(word) ||
  isPlaceholder(word) ||
  names.has(metricOf(word)) ||
  // Some gauges have the unit in their own name.
  names.has(metricOf(`${word}_total`)) ||
  names.has(metricOf(`${word}_`));

const isPath = word => [...folders, 'docs'].some(x => word.startsWith(`${x}/`));

/** Whether a path is there. CAPITALS stand for any name, {a,b} for several, and the ending may be left out. */
function isThere(name) {
  const [, before, some, after] = name.match(/^(.*)\{(.*)\}(.*)$/) ?? [];
  if (some) return some.split(',').every(x => isThere(before + x + after));
  const plain = name.replace(/\/$/, '');
  // Headers of the catalogue's messages are made from its files.
  if ([plain, plain.replace(/\.hpp$/, '.proto')].some(x => existsSync(path.join(source, x))))
    return true;
  const pattern = plain
    .replace(/[.+()]/g, '\\$&')
    .replace(/(?<![A-Za-z])[A-Z]{2,}(?![A-Za-z])/g, '[^/]+')
    .replaceAll('*', '[^/]*');
  return files.some(x => new RegExp(`^${pattern}(\\.\\w+)?$`).test(x));
}

/** What is wrong with a name in backticks; nothing for one that is right. */
function wrongIn(text) {
  if (/^(\.\/run|touchline|build\/touchline) /.test(text)) return wrongCommand(text);
  const [first] = text.split(/\s/);
  if (isPath(first)) return isThere(first) ? undefined : `there is no file ${first}`;
  const unknown = [...text.matchAll(/[A-Za-z_][\w-]*/g)].map(x => x[0]).filter(x => !isKnown(x));
  return unknown.length ? `nothing is called ${unknown.join(', ')}` : undefined;
}

/** What is wrong with a command line of the program: a command or an option that it does not know. */
function wrongCommand(line) {
  const words = line
    .replace(/'[^']*'|"[^"]*"/g, 'TEXT')
    .split(/[|;&<>)]|\s#\s/)[0]
    .trim()
    .split(/\s+/)
    .slice(1);
  if (words[0] === '--fresh') return undefined;
  const commands = [];
  for (const word of words) {
    const known = subcommandsOf(helpOf(commands));
    if (!known.includes(word)) {
      const needsOne = /SUBCOMMAND$/m.test(helpOf(commands));
      if (needsOne && !word.startsWith('-') && !/^[[A-Z…]/.test(word))
        return `touchline ${commands.join(' ')} has no command ${word}`;
      break;
    }
    commands.push(word);
  }
  const unknown = words
    .map(x => x.match(/^\[?(--?[a-z][\w-]*)/)?.[1])
    .filter(x => x && !new RegExp(`(^|[ ,])${x}\\b`, 'm').test(helpOf(commands)));
  return unknown.length
    ? `touchline ${commands.join(' ')} has no option ${unknown.join(', ')}`
    : undefined;
}

test('names in backticks exist', () => {
  const wrong = pages.flatMap(page => {
    const text = proseOf(read(page));
    return [...text.matchAll(/`([^`\n]+)`/g)]
      .map(x => ({ where: `${page}:${lineAt(text, x.index)}: \`${x[1]}\``, why: wrongIn(x[1]) }))
      .filter(x => x.why)
      .map(x => `${x.where}: ${x.why}`);
  });
  assert.deepEqual(wrong, []);
});

test('paths exist in the decision records that still hold, wholly or in part', () => {
  const missing = decisionRecords
    .filter(record => !statusOf(record)?.startsWith('superseded'))
    .flatMap(record =>
      [...proseOf(read(record)).matchAll(/`([^`\n]+)`/g)]
        .map(x => x[1].split(/\s/)[0])
        .filter(x => isPath(x) && !isThere(x))
        .map(x => `${record}: there is no file ${x}`)
    );
  assert.deepEqual(missing, []);
});

test('commands of examples exist, with their options', () => {
  const wrong = pages.flatMap(page =>
    blocksOf(read(page)).flatMap(({ line, content }) =>
      content.split('\n').flatMap((text, i) =>
        [...text.matchAll(/(?:^|(?<!-u)[ (])((?:\.\/run|build\/touchline|touchline) [a-z].*)/g)]
          .map(x => wrongCommand(x[1]))
          .filter(x => x)
          .map(x => `${page}:${line + i}: ${x}`)
      )
    )
  );
  assert.deepEqual(wrong, []);
});
