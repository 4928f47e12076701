// The program's --help, and docs/reference/commands.md, which is generated from it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandReference } from '../../../tools/command-reference.mjs';
import { helpOf, optionsOf, program, subcommandsOf } from './program.mjs';
import { read } from './pages.mjs';

const reference = commandReference(program);

/**
 * All commands below one, as lists of words.
 * @param {string[]} words
 * @returns {string[][]}
 */
const commandsBelow = words =>
  subcommandsOf(helpOf(words)).flatMap(x => [[...words, x], ...commandsBelow([...words, x])]);

test('the command reference is up to date', () => {
  assert.ok(
    read('docs/reference/commands.md') === reference,
    'docs/reference/commands.md is out of date. Refresh it with tools/command-reference.mjs.'
  );
});

test('the command reference has every command with all of its options', () => {
  const sections = reference.split(/^#+ /m);
  const all = commandsBelow([]);
  assert.ok(all.length >= 35);
  const missing = all.flatMap(words => {
    const command = `touchline ${words.join(' ')}`;
    const section = sections.find(x => x.startsWith(`${command}\n`));
    if (!section) return [command];
    return optionsOf(helpOf(words))
      .filter(x => x !== '--help' && !new RegExp(`${x}[ \`]`).test(section))
      .map(x => `${command} ${x}`);
  });
  assert.deepEqual(missing, []);
});

test('--help groups every command by task', () => {
  const list = helpOf([]).split(/^(?:Subcommands|Notes):$/m)[1];
  const groups = new Map(
    list
      .trim()
      .split('\n\n')
      .map(x => [x.split('\n')[0], [...x.matchAll(/^ {2}(\S+)/gm)].map(name => name[1])])
  );
  const examples = {
    'Try it:': 'run',
    'Run a league:': 'season',
    'Run a server or cluster:': 'setup',
    'Inspect and troubleshoot:': 'audit',
    'Back up and upgrade:': 'restore'
  };
  assert.deepEqual([...groups.keys()], Object.keys(examples));
  for (const [heading, command] of Object.entries(examples))
    assert.ok(groups.get(heading).includes(command), `${command} is not under ${heading}`);
});

test('a nested command has no group, and does not repeat the notes of its parent', () => {
  assert.match(helpOf(['backup']), /^Subcommands:\n {2}list .*\n {2}verify .*\n {2}expire .*\n {2}purge .*\n\nNotes:\n/m);
  assert.doesNotMatch(helpOf(['backup', 'list']), /Notes:/);
});
