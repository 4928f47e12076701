// The script of axe, the accessibility checker, made faster without changing its findings.
//
// Its contrast rule takes most of its time, and most of that goes to making objects for the same few
// colours. tests/browser/site/axe_test.mjs compares the results with those of the published script.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

const fetched = createRequire(path.join(process.env.TOUCHLINE_BINARY_DIR, 'page-test', 'package.json'));

export const publishedAxe = readFileSync(fetched.resolve('axe-core/axe.min.js'), 'utf8');

/** The private fields of axe's class Color, which its build has turned into slow weak collections. */
const colourFields = /(?:\w+=new WeakMap,){6}\w+=new WeakSet/u;

/** Replaces a WeakMap or a WeakSet, and stores the value in a property of the key. */
const fieldAsProperty = name =>
  `{has: x => '${name}' in x, add(x) { x.${name} = true }, get: x => x.${name}, set(x, value) { x.${name} = value }}`;

/** Runs in the browser. Each colour is parsed only once. */
function cacheColours() {
  const { prototype } = window.axe.commons.color.Color;
  const { parseString } = prototype;
  const parsed = new Map();
  prototype.parseString = function (text) {
    if (!parsed.has(text)) {
      const { r, g, b, alpha } = parseString.call(this, text);
      parsed.set(text, { r, g, b, alpha });
    }
    return Object.assign(this, parsed.get(text));
  };
}

assert.match(publishedAxe, colourFields, 'The class Color has changed in this version of axe. Update axe_source.mjs.');

export const fasterAxe = `${publishedAxe.replace(colourFields, fields =>
  fields.replace(/(\w+)=new Weak(?:Map|Set)/gu, (_, name) => `${name}=${fieldAsProperty(`private_${name}`)}`)
)};\n(${cacheColours})();`;
