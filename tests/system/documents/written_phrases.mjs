// Every phrase that the source defines (include/touchline/phrase.hpp).
import { codeOf, filesBelow, lineAt, read } from '../documents/pages.mjs';

const folders = ['text', 'league', 'messages', 'actors', 'nodes', 'server'];
const literal = String.raw`"(?:\\.|[^"\\])*"`;
const definition = new RegExp(
  String.raw`\b(?:phrase|field_name)(?: \w+)?[({]\s*"([a-z-]+\.[a-z0-9-]+)",\s*((?:${literal}\s*)+)`,
  'g'
);

/** The rest of a call, from within its brackets. */
function restOfCall(text) {
  let depth = 1;
  for (const x of text.matchAll(new RegExp(`${literal}|'(?:\\\\.|[^'])'|[(){}]`, 'g'))) {
    if ('({'.includes(x[0])) ++depth;
    if (')}'.includes(x[0]) && --depth === 0) return text.slice(0, x.index);
  }
  return text;
}

/** A call that passes a parameter from a variable may mean any parameter of its file. */
function namesGiven(call, file) {
  const hasVariable = /^,\s*\{?\s*\w|\},\s*\w+\s*[,}]/.test(call);
  return [...(hasVariable ? file : call).matchAll(/\{\s*"(\w+)",/g)].map(x => x[1]);
}

function inSource(file) {
  const text = codeOf(read(file));
  return [...text.matchAll(definition)].map(x => ({
    where: `${file}:${lineAt(text, x.index)}`,
    code: x[1],
    pattern: x[2]
      .match(new RegExp(literal, 'g'))
      .map(part => JSON.parse(part.replaceAll("\\'", "'")))
      .join(''),
    given: namesGiven(restOfCall(text.slice(x.index + x[0].length)), text)
  }));
}

const inPage = file =>
  [...read(file).matchAll(/code: '([^']+)',\s*pattern: '([^']+)'/g)].map(([, code, pattern]) => ({
    where: file,
    code,
    pattern,
    given: []
  }));

export const phrases = [
  ...folders
    .flatMap(filesBelow)
    .filter(x => /\.[ch]pp$/.test(x))
    .flatMap(inSource),
  ...inPage('web/shared/phrase_rules.js')
];

/** The placeholders of a pattern as [name, kind], those within branches too. */
export function placeholdersOf(pattern) {
  const found = [];
  let depth = 0;
  // A brace at an even depth opens a placeholder, and one at an odd depth opens a branch.
  for (const x of pattern.matchAll(/\{\s*(\w*)\s*(?:,\s*(\w+))?|\}/g))
    if (x[0] === '}') --depth;
    else if (depth++ % 2 === 0) found.push([x[1], x[2] ?? '']);
  if (depth !== 0) throw new Error(`The braces do not match in: ${pattern}`);
  return found;
}
