#!/usr/bin/env node
// Draws the sequence diagrams in docs/design.md from docs/reference/catalogue.md.
//
//   tools/flow-diagrams.mjs
//
// A diagram's comment "%% catalogue: NAME, NAME" lists the flows or single messages that it shows.
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * @param {string} text Markdown.
 * @returns {string[]} The texts in backticks.
 */
const namesIn = text => [...text.matchAll(/`([^`]+)`/gu)].map(x => x[1]);

/**
 * @param {string} catalogue
 * @param {string} heading
 * @returns {Map<string, string[]>} The rows of the table below the heading, by the name in their first cell.
 */
function tableOf(catalogue, heading) {
  const section = catalogue.split(`\n## ${heading}\n`)[1].split('\n## ')[0];
  const rows = [...section.matchAll(/^\| (.*) \|$/gmu)].map(x => x[1].split(' | '));
  return new Map(rows.map(([name, ...cells]) => [namesIn(name)[0] ?? name, cells]));
}

/**
 * @param {string} catalogue
 * @param {string[]} names Flows or messages.
 * @returns {string[]} The lines of a Mermaid sequence diagram.
 */
function diagramOf(catalogue, names) {
  const [messages, flows] = ['Messages', 'Flows'].map(heading => tableOf(catalogue, heading));
  const participants = new Map();
  /** @type {(name: string) => string} Mermaid can take a hyphen for the start of an arrow. */
  const idOf = name => participants.set(name, name.replaceAll('-', '_')).get(name);
  const arrows = names
    .flatMap(name => (flows.has(name) ? namesIn(flows.get(name)[0]) : [name]))
    .flatMap(name => {
      if (!messages.has(name)) throw new Error(`The catalogue has no flow or message "${name}".`);
      const [, , senders, receivers] = messages.get(name);
      const contexts = senders.split(', ');
      const sender = idOf(contexts.includes('front') ? 'front' : contexts[0]);
      const kinds = new Set(namesIn(receivers).map(address => address.split('/')[0]));
      return [...kinds].map(kind => `${sender}->>${idOf(kind)}: ${name}`);
    });
  return [...[...participants].map(([name, id]) => `participant ${id} as ${name}`), ...arrows];
}

/**
 * @param {string} page
 * @param {string} catalogue
 * @returns {string} The page with its diagrams drawn again.
 */
export const withFlowDiagrams = (page, catalogue) =>
  page.replace(
    /(%% catalogue: (.*))[^`]*/gu,
    (_, comment, names) => `${[comment, ...diagramOf(catalogue, names.split(', '))].join('\n  ')}\n`
  );

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [page, catalogue] = ['design.md', 'reference/catalogue.md'].map(x => new URL(`../docs/${x}`, import.meta.url));
  if (process.argv.length > 2) console.log('Draws the flows in docs/design.md again. It takes no arguments.');
  else writeFileSync(page, withFlowDiagrams(readFileSync(page, 'utf8'), readFileSync(catalogue, 'utf8')));
}
