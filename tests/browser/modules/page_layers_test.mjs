// The imports of web/ form no circle. The runtime's part is complete in itself, and says nothing about football.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const web = fileURLToPath(new URL('../../../web/', import.meta.url));

/** What a file in each of the runtime's folders may refer to. */
const allowed = {
  components: ['components', 'vendor'],
  operator: ['operator', 'components', 'vendor']
};

const filesIn = folder =>
  readdirSync(path.join(web, folder), { withFileTypes: true }).flatMap(x =>
    x.isDirectory() ? filesIn(path.join(folder, x.name)) : [path.join(folder, x.name)]
  );

const textOf = file => readFileSync(path.join(web, file), 'utf8');

/** The files that a text imports or links to, relative to web/. */
const referencesOf = (file, text = textOf(file)) => [
  ...[...text.matchAll(/(?:from|import)[ (]+['"](\.[^'"]+)['"]/gu)].map(x =>
    path.join(path.dirname(file), x[1])
  ),
  ...[...text.matchAll(/['"]\/page\/([^'"]+)['"]/gu)].map(x => x[1])
];

test('every kind of reference is recognised', () => {
  const text = `import { a } from './a.js'; import '../b.js'; import('../c/d.js');
    @import './e.css'; <link href="/page/f.css">`;
  assert.deepEqual(referencesOf('operator/x.js', text), [
    'operator/a.js',
    'b.js',
    'c/d.js',
    'operator/e.css',
    'f.css'
  ]);
});

test("the runtime's files refer only to the runtime's files", () => {
  for (const [folder, others] of Object.entries(allowed))
    for (const file of filesIn(folder))
      for (const target of referencesOf(file))
        assert.ok(others.includes(target.split('/')[0]), `${file} refers to ${target}`);
});

test('every file that the page refers to exists', () => {
  const generated = ['shell.html', 'version.txt', 'packed/'];
  for (const file of filesIn('.').filter(x => !x.startsWith('vendor/')))
    for (const target of referencesOf(file).filter(x => !generated.includes(x)))
      assert.ok(existsSync(path.join(web, target)), `${file} refers to the missing ${target}`);
});

test("the operator's page uses every file of the runtime", () => {
  const reached = new Set(['operator/index.html']);
  for (const file of reached)
    if (!file.startsWith('vendor/')) for (const target of referencesOf(file)) reached.add(target);
  const unused = Object.keys(allowed)
    .flatMap(filesIn)
    .filter(x => !reached.has(x));
  assert.deepEqual(unused, []);
});

test("the runtime's files have no football words", () => {
  const football = /football|league|pyramid|season|\bteams?\b|\bclubs?\b|fixture|referee|scorer/iu;
  for (const file of Object.keys(allowed).flatMap(filesIn))
    assert.equal(football.exec(textOf(file))?.[0], undefined, file);
});

/** A path from a node back to itself, if the edges `[from, to]` have one. */
function circleIn(edges) {
  const cleared = new Set();
  const follow = (node, trail) => {
    if (trail.includes(node)) return [...trail.slice(trail.indexOf(node)), node];
    if (cleared.has(node)) return undefined;
    for (const [from, to] of edges) {
      const circle = from === node && follow(to, [...trail, node]);
      if (circle) return circle;
    }
    cleared.add(node);
    return undefined;
  };
  return edges.map(([from]) => follow(from, [])).find(Boolean);
}

/** Every import, static or on demand. Type annotations load nothing, so they do not count. */
const imports = filesIn('.')
  .filter(x => x.endsWith('.js') && !x.startsWith('vendor/'))
  .flatMap(file =>
    referencesOf(file, textOf(file).replaceAll(/\/\*\*.*?\*\//gsu, ''))
      .filter(x => x.endsWith('.js'))
      .map(x => [file, x])
  );

test('a circle is recognised', () => {
  assert.deepEqual(circleIn(['ab', 'bc', 'cd', 'db']), [...'bcdb']);
  assert.equal(circleIn(['ab', 'ac', 'bd', 'cd']), undefined);
});

test('no file imports itself, directly or through others', () => {
  assert.equal(circleIn(imports)?.join(' > '), undefined);
});

test('no folder imports itself through others', () => {
  const folderOf = file => (file.includes('/') ? file.split('/')[0] : '.');
  const edges = imports.map(x => x.map(folderOf)).filter(([from, to]) => from !== to);
  assert.equal(circleIn(edges)?.join(' > '), undefined);
});
