// The style sheets take their values from the design tokens, and have no unused rules.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { test } from 'node:test';

const fetched = createRequire(path.join(process.env.TOUCHLINE_BINARY_DIR, 'page-test', 'package.json'));
const { generate, lexer, parse, walk } = fetched('css-tree');

const web = new URL('../../../web/', import.meta.url);
const filesIn = at =>
  readdirSync(new URL(at, web), { withFileTypes: true }).flatMap(x =>
    !x.isDirectory() ? [at + x.name] : x.name === 'vendor' ? [] : filesIn(`${at}${x.name}/`)
  );
const textOf = file => readFileSync(new URL(file, web), 'utf8');
const sheets = filesIn('').filter(x => x.endsWith('.css'));
const scripts = filesIn('').filter(x => /\.(js|html)$/u.test(x) && !x.includes('texts/'));

const sizedProperties = /^(margin|padding|(row-|column-)?gap$|font$|font-size$|border.*radius$)/u;
const colourFunctions = /^(rgb|hsl|hwb|lab|lch|oklab|oklch)a?$/u;

function isLiteralColour(node) {
  if (node.type === 'Hash') return true;
  if (node.type === 'Function') return colourFunctions.test(node.name) && !generate(node).includes('var(');
  return (
    node.type === 'Identifier' &&
    !['transparent', 'currentcolor'].includes(node.name.toLowerCase()) &&
    Boolean(lexer.matchType('color', node).matched)
  );
}

/** The declarations with a literal colour, or with a literal size outside print rules. */
function literalsIn(css) {
  const found = [];
  walk(parse(css, { parseCustomProperty: true }), {
    visit: 'Declaration',
    enter(declaration) {
      if (this.atrulePrelude) return;
      const rule = this.atrule ? `${this.atrule.name} ${this.atrule.prelude && generate(this.atrule.prelude)}` : '';
      const isSized = sizedProperties.test(declaration.property) && !/^(media print$|page|bottom-)/u.test(rule);
      const isLiteral = x => isLiteralColour(x) || (isSized && x.type === 'Dimension' && x.unit !== 'em');
      walk(declaration.value, x => void (isLiteral(x) && found.push(generate(declaration))));
    }
  });
  return found;
}

test('colours, spacing, type sizes and radii come from the tokens', () => {
  const others = sheets.filter(x => x !== 'components/tokens.css');
  assert.deepEqual(
    others.flatMap(file => literalsIn(textOf(file)).map(x => `${file}: ${x}`)),
    []
  );
});

test('literal values are recognised', () => {
  const literals = ['color: #fff', 'border: 1px solid red', '--x: rgb(1 2 3)', 'font-size: 13px'];
  for (const x of [...literals, 'gap: 0.3rem', 'margin-top: calc(3px * 2)', 'border-top-left-radius: 3px'])
    assert.equal(literalsIn(`@media (min-width: 1px) { a { ${x} } }`).length, 1, x);
  assert.deepEqual(literalsIn('a { margin: 0 auto var(--space-1); gap: 1em; width: 9px }'), []);
  assert.deepEqual(literalsIn('@media print { a { margin: 1mm } }'), []);
});

test('every custom property that is used is defined, and every token is used', () => {
  const all = [...sheets, ...scripts].map(textOf).join('\n');
  const namesIn = (text, pattern) => new Set([...text.matchAll(pattern)].map(x => x[1]));
  const definitions = /(--[\w-]+)'?:/gu;
  const defined = namesIn(all, definitions);
  const used = namesIn(all, /(?:var\(|colourOf\(')(--[\w-]+)/gu);
  assert.deepEqual([...used].filter(x => !defined.has(x)), []);
  const tokens = namesIn(textOf('components/tokens.css'), definitions);
  assert.deepEqual([...tokens].filter(x => !used.has(x)), []);
});

test('every class in a style sheet is used by a page', () => {
  const users = [...scripts, ...filesIn('../server/site/pages/')];
  const words = new Set(users.flatMap(x => textOf(x).match(/[\w-]+/gu) ?? []));
  // These are set by uPlot, or are values from the API.
  for (const x of ['uplot', 'D', 'failed']) words.add(x);
  const unused = sheets.flatMap(file => {
    const classes = new Set();
    walk(parse(textOf(file)), { visit: 'ClassSelector', enter: x => void classes.add(x.name) });
    // A class such as "tone-3" or "sheet-dense" is put together from its prefix.
    const isUsed = x => words.has(x) || words.has(x.replace(/[^-]+$/u, ''));
    return [...classes].filter(x => !isUsed(x)).map(x => `${file}: .${x}`);
  });
  assert.deepEqual(unused, []);
});
