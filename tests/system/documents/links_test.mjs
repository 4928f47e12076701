// Links between documents lead somewhere, and every page can be found from README.md.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import {
  decisionIndex,
  decisionRecords,
  decisions,
  pages,
  proseOf,
  read,
  rowsOf,
  source,
  statusOf
} from './pages.mjs';

/** The name by which a heading is linked, as GitHub makes it. */
const anchorOf = heading =>
  heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

const anchorsOf = text => [...proseOf(text).matchAll(/^#+ (.*)$/gm)].map(x => anchorOf(x[1]));

/** Links of a page to files of the project: from its root, and the heading if one is named. */
const linksOf = page =>
  [...proseOf(read(page)).matchAll(/\]\((?!\w+:)([^)#]*)(?:#([^)]*))?\)/g)].map(
    ([, target, anchor]) => ({
      file: target ? path.join(path.dirname(page), target) : page,
      anchor
    })
  );

test('every link leads to a file, and to a heading of it', () => {
  const broken = [...pages, ...decisions, 'CHANGELOG.md'].flatMap(page =>
    linksOf(page)
      .filter(
        ({ file, anchor }) =>
          !existsSync(path.join(source, file)) ||
          (anchor && !anchorsOf(read(file)).includes(anchor))
      )
      .map(({ file, anchor }) => `${page} -> ${file}${anchor ? `#${anchor}` : ''}`)
  );
  assert.deepEqual(broken, []);
});

test('README.md and the contents page lead to every page', () => {
  const linked = ['README.md', 'docs/README.md'].flatMap(linksOf).map(x => path.normalize(x.file));
  assert.deepEqual(
    [...pages, 'docs/reference/catalogue.md'].filter(x => x !== 'README.md' && !linked.includes(x)),
    []
  );
});

/** The rows of the index of decisions that link to a record under its number. */
function indexRowsOf(record) {
  const name = path.basename(record);
  return rowsOf(decisionIndex).filter(x => x.cells[0] === `[${parseInt(name, 10)}](${name})`);
}

test('the index of decisions lists every record once', () => {
  const wrong = decisionRecords
    .map(record => ({ record, rows: indexRowsOf(record).length }))
    .filter(x => x.rows !== 1);
  assert.deepEqual(wrong, []);
  assert.equal(rowsOf(decisionIndex).length, decisionRecords.length, 'a row has no record');
});

test('the index of decisions marks the superseded records, as their status lines do', () => {
  const plain = text => text?.replaceAll('**', '').replaceAll('[ADR ', '[').toLowerCase();
  const wrong = decisionRecords.flatMap(record =>
    indexRowsOf(record)
      .map(x => ({ record, status: plain(statusOf(record)), index: plain(x.cells[2] || 'accepted') }))
      .filter(x => x.status !== x.index)
  );
  assert.deepEqual(wrong, []);
});
