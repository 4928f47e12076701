// docs/reference/commands.md has every command that the program has, with all of its options. That it has no others is seen by
// names_test.mjs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { helpOf, optionsOf, subcommandsOf } from './program.mjs';
import { read } from './pages.mjs';

const sections = read('docs/reference/commands.md').split(/^## /m);
const common = sections.find(x => x.startsWith('Options of most commands'));

/** Commands that do something themselves, as lists of words. */
function commandsBelow(words) {
  const help = helpOf(words);
  const below = subcommandsOf(help).flatMap(x => commandsBelow([...words, x]));
  return words.length && !/SUBCOMMAND$/m.test(help) ? [words, ...below] : below;
}

test('every command is there, and its options beside it or among those of most commands', () => {
  const all = commandsBelow([]);
  assert.ok(all.length >= 35);
  const missing = all.flatMap(words => {
    const command = `touchline ${words.join(' ')}`;
    const section = sections.find(x => new RegExp(`\`${command}[ \`]`).test(x));
    if (!section) return [command];
    return optionsOf(helpOf(words))
      .filter(x => ![section, common].some(text => new RegExp(`${x}\\b(?!-)`).test(text)))
      .map(x => `${command} ${x}`);
  });
  assert.deepEqual(missing, []);
});
