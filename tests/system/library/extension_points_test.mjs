// The ways to extend Touchline: the examples use every public one, and there are few private ones.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { source } from './project.mjs';

const maxPrivateTypes = 8;

const read = file => readFileSync(path.join(source, file), 'utf8');
const namesIn = (text, pattern) => [...new Set([...text.matchAll(pattern)].map(x => x[1]))].sort();

/** The C++ below a folder, without comments and tests. */
function codeIn(folder) {
  const parts = readdirSync(path.join(source, folder), { withFileTypes: true }).map(entry => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return codeIn(file);
    return /(?<!_test)\.[ch]pp$/.test(file) ? read(file).replace(/(^|\s)\/\/.*/g, '') : '';
  });
  return parts.join('\n');
}

test('the examples call every registration function of an application', () => {
  const offered = namesIn(read('include/touchline/application.hpp'), /^ {2}application& (\w+)\(/gm);
  assert.ok(offered.includes('entity') && offered.includes('route'));
  // Calls on `app` or in a chain, which excludes others such as attempt.setting(...).
  const called = namesIn(codeIn('examples'), /(?:\bapp|[)}])\s*\.(\w+)[<(]/g);
  assert.deepEqual(
    offered.filter(name => !called.includes(name)),
    ['extend']
  );
});

test('there are at most eight private extension types, and the architecture lists them', () => {
  const code = ['actors', 'messages', 'nodes', 'server'].map(codeIn).join('\n');
  const registered = namesIn(code, /\b(?:extension<|extend<|extensions\.find\(typeid\()(?:\w+::)*([a-z_]+)/g);
  // gateway_extension creates this one, so it is not registered.
  const types = [...registered, 'gateway_hooks'].sort();
  assert.ok(types.length <= maxPrivateTypes, types.join(', '));
  const section = read('docs/developer/architecture.md').split('### Extensions')[1].split('\n#')[0];
  assert.deepEqual(namesIn(section, /^\| `(\w+)` \|/gm), types);
});
