// The documents and the code that they speak of, as the tests of this folder read them.
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';

export const source = process.env.TOUCHLINE_SOURCE_DIR;

export const read = file => readFileSync(path.join(source, file), 'utf8');

/** Files below a folder of the project, by their paths from its root. */
export function filesBelow(folder) {
  return readdirSync(path.join(source, folder), { withFileTypes: true }).flatMap(x => {
    const file = `${folder}/${x.name}`;
    return x.isDirectory() ? filesBelow(file) : [file];
  });
}

/** A document without what its fenced blocks hold, line by line as it was. */
export const proseOf = text =>
  text.replace(/^```.*?^```$/gms, block => block.replace(/[^\n]+/g, ''));

/** The fenced blocks of a document, with the number of their first line. */
export const blocksOf = text =>
  [...text.matchAll(/^```\w*\n(.*?)^```$/gms)].map(x => ({
    line: lineAt(text, x.index) + 1,
    content: x[1]
  }));

/** Rows of the tables of a page, each with its columns' titles and where it stands. */
export const rowsOf = page => {
  let titles = [];
  return read(page)
    .split('\n')
    .flatMap((line, i) => {
      const cells = line.startsWith('|')
        ? line
            .split('|')
            .slice(1, -1)
            .map(x => x.trim())
        : [];
      if (!cells.length) titles = [];
      else if (!titles.length) titles = cells;
      else if (!/^:?-+:?$/.test(cells[0])) return [{ where: `${page}:${i + 1}`, titles, cells }];
      return [];
    });
};

export const lineAt = (text, index) => text.slice(0, index).split('\n').length;

/** The decision records and their index. Their links and paths are checked, but not other names. */
export const decisions = filesBelow('docs/adr');

export const decisionIndex = 'docs/adr/README.md';

export const decisionRecords = decisions.filter(x => x !== decisionIndex);

/** A record's status without its explanation: "accepted", or "[partly] superseded by LINKS". */
export const statusOf = record =>
  read(record).match(/^Status: (accepted|(?:partly )?superseded by \[ADR [^:\n]+)/m)?.[1];

/** Every page that says how things are now. docs/reference/catalogue.md is made by the program. */
export const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'bench/README.md',
  ...filesBelow('docs').filter(
    x => x.endsWith('.md') && !decisions.includes(x) && x !== 'docs/reference/catalogue.md'
  )
];

/** Code without its comments. Strings stay: "team/*" begins none. */
export const codeOf = text =>
  text.replace(/("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')|\/\*.*?\*\/|\/\/[^\n]*/gs, '$1');
