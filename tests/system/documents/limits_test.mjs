// The values in the tables of limits are those of the constants that stand beside them.
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { codeOf, filesBelow, pages, read, rowsOf } from './pages.mjs';

/** Constants of the code and members with a default, each with the scopes that it is in: folders, file, types, functions. */
function constantsOf(file) {
  const around = [...file.split('/').slice(0, -1), path.basename(file).replace(/\.\w+$/, '')];
  const found = [];
  const open = [];
  const type = /\b(namespace|struct|class)\s+([\w:]+)[^;{}()]*\{/;
  const callable = /([\w:]+)\([^;{}]*\)\s*(?:const\s*)?\{/;
  const declared = /(\bconstexpr\b[^;={}()]*?)?\b(\w+)\s*(?:=\s*([^;]*)|(\{[^;{}]*\}));/;
  const pattern = new RegExp([type, callable, declared, /\{|\}/].map(x => x.source).join('|'), 'g');
  for (const [text, kind, scope, called, fixed, name, value, braces] of codeOf(read(file)).matchAll(
    pattern
  )) {
    if (name) {
      if (fixed || /struct|class/.test(open.at(-1)?.kind))
        found.push({
          name,
          value: value ?? braces,
          scopes: [...around, ...open.flatMap(x => x.names)]
        });
    } else if (text === '}') open.pop();
    else open.push({ kind, names: (scope ?? called ?? '').split('::') });
  }
  return found;
}
const constants = ['text', 'include', 'league', 'messages', 'storage', 'actors', 'nodes', 'server']
  .flatMap(filesBelow)
  .filter(x => /\.[ch]pp$/.test(x))
  .flatMap(constantsOf);

// The page's limits are constants whose names start with "max".
for (const file of filesBelow('web').filter(x => x.endsWith('.js')))
  for (const [, name, value] of read(file).matchAll(/^(?:export )?const (max[A-Z]\w*) = (.*);$/gmu))
    constants.push({ name, value, scopes: [] });

/** The constant that a document names: `name`, or `scope::name` where several are called so. */
function find(name, scopes = []) {
  const [last, ...outer] = name.split('::').reverse();
  const all = constants.filter(x => x.name === last);
  const named = all.filter(x => outer.every(scope => x.scopes.includes(scope)));
  // Names within a value mean those that are nearest.
  const nearness = x => x.scopes.filter(scope => scopes.includes(scope)).length;
  const nearest = Math.max(...named.map(nearness));
  return named.filter(x => nearness(x) === nearest);
}

/** Numbers of a value as C++ writes it: an expression, or several in braces. */
function numbersOf({ value, scopes }) {
  const list = value.match(/^(?:[\w:]*\s*)?\{(.*)\}$/s);
  if (list && list[1].includes(','))
    return list[1].split(',').flatMap(x => numbersOf({ value: x.trim(), scopes }));
  const plain = value
    .replace(/(?:std::)?(?:u?int\w*|size_t|chrono::\w+)\s*\{([^{}]*)\}/g, '($1)')
    .replace(/^\{(.*)\}$/, '$1')
    .replaceAll("'", '')
    .replace(/\b(\d+)[uUlL]+\b/g, '$1')
    .replace(/[A-Za-z_][\w:]*/g, name => `(${find(name, scopes).map(numbersOf)[0]?.[0]})`);
  assert.match(plain, /^[\d\s()<*/+-]+$/, `${value} is no number`);
  return [Function(`return ${plain.replace(/\d+/g, '$&n')}`)()];
}

const units = {
  KiB: 1n << 10n,
  MiB: 1n << 20n,
  GiB: 1n << 30n,
  TiB: 1n << 40n,
  ms: 1n,
  s: 1000n,
  min: 60_000n,
  hours: 3_600_000n,
  days: 86_400_000n
};

/** Numbers of a text as people write them: 4 * 10^18, 64 MiB, 30 s. */
const writtenIn = text =>
  [
    ...text.matchAll(/(?:(\d+) \* )?(\d[\d,]*)(?:\^(\d+))?(?: (KiB|MiB|GiB|TiB|ms|s|min|hours|days)\b)?/g)
  ].map(
    ([, factor = '1', number, power = '1', unit]) =>
      BigInt(factor) * BigInt(number.replaceAll(',', '')) ** BigInt(power) * (units[unit] ?? 1n)
  );

/** Rows of tables with a column "Constant", which stands after that of the value. */
const limits = pages
  .flatMap(rowsOf)
  .filter(x => x.titles.includes('Constant'))
  .map(({ where, titles, cells }) => {
    const at = titles.indexOf('Constant');
    return { where, text: cells[0], value: cells[at - 1], constants: cells[at] };
  });

test('each limit is that of its constant', () => {
  assert.ok(limits.length > 80);
  const wrong = [];
  for (const { where, value, constants: names } of limits) {
    const written = writtenIn(value);
    const real = [...names.matchAll(/`([^`]+)`/g)].flatMap(([, name]) => {
      const found = find(name).map(numbersOf);
      const different = new Set(found.map(String));
      if (different.size !== 1)
        wrong.push(`${where}: ${name} is ${[...different].join(' and ') || 'nowhere'}`);
      return found[0] ?? [];
    });
    if (String(written) !== String(real))
      wrong.push(`${where}: ${value} is written, ${real.join(', ')} is in the code`);
  }
  assert.deepEqual(wrong, []);
});

/** Rows of a table of README.md. */
const shownIn = title =>
  rowsOf('README.md')
    .filter(x => x.titles[0].startsWith(title))
    .map(x => x.cells);

test('limits in README.md are those of docs/reference/limits.md', () => {
  const shown = shownIn('Limit');
  assert.ok(shown.length >= 3);
  for (const [limit, value] of shown)
    assert.ok(
      limits.some(x => x.text.split('; ')[0] === limit && x.value.split('; ')[0] === value),
      `${limit}: ${value}`
    );
});

test('figures in README.md are those of bench/README.md', () => {
  const measured = rowsOf('bench/README.md').map(x => x.cells);
  const shown = shownIn('Measured');
  assert.ok(shown.length >= 3);
  for (const [what, value] of shown)
    assert.ok(
      measured.some(x => x[0] === what && x[1] === value),
      `${what}: ${value}`
    );
});
