// The design page agrees with the catalogue and the benchmarks, and the manual stays short.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withFlowDiagrams } from '../../../tools/flow-diagrams.mjs';
import { pages, read, rowsOf } from './pages.mjs';

const catalogue = read('docs/reference/catalogue.md');

test('the flow diagrams are up to date', () => {
  const page = read('docs/design.md');
  const withoutArrows = page.replace(/^.*->>.*\n/gmu, '');
  assert.notEqual(withoutArrows, page);
  assert.ok(withFlowDiagrams(withoutArrows, catalogue) === page, 'Run tools/flow-diagrams.mjs.');
});

test('a diagram cannot show an unknown message', () => {
  assert.throws(() => withFlowDiagrams('%% catalogue: result.guess\n', catalogue), /result\.guess/u);
});

test('the figures beside the targets are those of bench/README.md', () => {
  const measured = rowsOf('bench/README.md').map(x => x.cells);
  const shown = rowsOf('docs/design.md').filter(x => x.titles.includes('Benchmark') && x.cells.at(-1));
  assert.ok(shown.length > 0);
  for (const { where, cells } of shown)
    assert.equal(cells.at(-2), measured.find(x => x[0] === cells.at(-1))?.[1], where);
});

test("the README's actor is that of the counter example", () => {
  const [actor] = read('README.md').match(/^struct counter [^`]+/mu);
  assert.ok(read('examples/counter/main.cpp').includes(actor), actor);
});

test('the pages outside the reference have at most 32,000 words', () => {
  const manual = pages.filter(x => /^(README|docs\/(?!reference\/|glossary))/u.test(x));
  const words = manual.flatMap(page => read(page).match(/\S+/gu)).length;
  assert.ok(words <= 32000, `They have ${words}. Shorten them, or move details to docs/reference.`);
});
