// The command lines that documents print, and a record of which of them a test has run.
import assert from 'node:assert/strict';
import { blocksOf, lineAt, proseOf, read } from '../documents/pages.mjs';

/** Lines of a fenced block: none of a configuration, of JSON or of a message, and of a transcript those behind "$ ". */
function linesOfBlock({ line, content }) {
  if (/^\w+ \{\n|^[A-Z{]/.test(content)) return [];
  const isTranscript = content.startsWith('$ ');
  return [...content.matchAll(/^(?:.*\\\n)*.+$/gm)]
    .filter(x => !isTranscript || x[0].startsWith('$ '))
    .map(x => ({
      block: line,
      line: line + lineAt(content, x.index) - 1,
      text: x[0].replace(/^\$ /, '')
    }));
}

/** In prose, `touchline nodes` only names a command. With sudo or an option's value it is one to type. */
const linesOfProse = text =>
  [...proseOf(text).matchAll(/`((?:sudo|systemctl) [^`]+|touchline [^`]* --[\w-]+ [^`]+)`/g)].map(x => ({
    line: lineAt(proseOf(text), x.index),
    text: x[1]
  }));

function linesOf(page) {
  const text = read(`docs/operator/${page}`);
  const headings = [...proseOf(text).matchAll(/^#+ (.*)$/gm)].map(x => ({
    line: lineAt(proseOf(text), x.index),
    title: x[1]
  }));
  return [...blocksOf(text).flatMap(linesOfBlock), ...linesOfProse(text)]
    .sort((a, b) => a.line - b.line)
    .map(x => ({ ...x, page, section: headings.findLast(y => y.line < x.line).title }));
}

export class PrintedLines {
  constructor(pages) {
    this.all = pages.flatMap(linesOf);
    this.taken = new Set();
  }

  /**
   * The lines of a section that match and were not taken before, in their order; at least one. With `block`, only those
   * of the section's first, second, ... fenced block.
   */
  take(page, section, pattern = /./, block = undefined) {
    const all = this.all.filter(x => x.page === page && x.section === section);
    const blocks = [...new Set(all.map(x => x.block).filter(x => x))];
    const found = all.filter(
      x => !this.taken.has(x) && pattern.test(x.text) && (!block || x.block === blocks[block - 1])
    );
    assert.ok(found.length, `docs/operator/${page} has no line like ${pattern} under "${section}"`);
    for (const x of found) this.taken.add(x);
    return found;
  }

  get left() {
    return this.all.filter(x => !this.taken.has(x));
  }
}
