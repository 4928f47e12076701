#!/usr/bin/env node
// Writes docs/reference/commands.md from the program's --help.
//
//   tools/command-reference.mjs [PROGRAM]   PROGRAM defaults to build/touchline
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {{name: string, text: string}} Entry An argument, an option or a subcommand.
 * @typedef {object} Help
 * @property {string[]} words The command, without the program's name.
 * @property {string} summary
 * @property {string} usage
 * @property {Entry[]} options Arguments and options, as Markdown.
 * @property {(Entry & {group: string})[]} commands
 * @property {string[]} notes Paragraphs.
 */

/** An option that is identical in this many commands is described only once. */
const commonFrom = 15;

/** How CLI11 prints an argument or an option, with its wrapped lines joined. */
const optionPattern = new RegExp(
  [
    /^(?<name>\S+)/,
    /(?: (?<type>TEXT|U?INT|FLOAT)(?::(?:\{(?<choices>.*?)\}|\w+ in \[(?<range>.*?)\]|\w*))?)?/,
    /(?: \.\.\.)?(?<required> REQUIRED)?/,
    /(?: Needs:(?<needs>(?: --\S+)*))?(?: Excludes:(?<excludes>(?: --\S+)*))?/,
    / (?<text>.*)$/
  ]
    .map(x => x.source)
    .join('')
);

/** @param {string} text */
const oneLine = text => text.trim().replace(/\s+/g, ' ');

/**
 * Help text as Markdown, with options in backticks.
 * @param {string} text
 */
const markdown = text =>
  text.replace(/`[^`]*`|--format json|--[a-z][a-z-]*|[|*<]/g, found => {
    if (found.startsWith('`')) return found;
    return found.startsWith('--') ? `\`${found}\`` : `\\${found}`;
  });

/**
 * CLI11 lists related options in no fixed order.
 * @param {string} names
 */
const sorted = names => names.trim().split(' ').sort().join(', ');

/**
 * @param {string} entry
 * @returns {Entry}
 */
function parseOption(entry) {
  const found = oneLine(entry).match(optionPattern)?.groups;
  if (!found) throw new Error(`This option has no description: ${entry}`);
  const value = found.type && found.name.startsWith('-') ? found.type : '';
  const sentences = [
    found.text,
    found.choices && `One of: ${found.choices.replaceAll(',', ', ')}`,
    found.range && `Range: ${found.range.replace(' - ', ' to ')}`,
    found.required && 'Required',
    found.needs && `Needs ${sorted(found.needs)}`,
    found.excludes && `Cannot be used with ${sorted(found.excludes)}`
  ];
  return {
    name: `\`${found.name.replace(',', ', ')}${value && (value === 'TEXT' ? ' TEXT' : ' N')}\``,
    text: markdown(`${sentences.filter(x => x).join('. ')}.`)
  };
}

/**
 * @param {string} program
 * @param {string[]} words
 * @returns {Help}
 */
function readHelp(program, words) {
  const help = execFileSync(program, [...words, '--help'], { encoding: 'utf8' });
  const [lists, notes = ''] = help.split(/^Notes:$/m);
  const [options, commands = ''] = lists.split(/^Subcommands:$/m);
  let group = '';
  return {
    words,
    summary: help.slice(0, help.indexOf('\n')).replace(/\.$/, ''),
    usage: help.match(/^Usage: (.*)/m)?.[1] ?? '',
    options: [...options.matchAll(/^ {2,4}(?:-\S+|[A-Z]+ [A-Z]{3}).*(?:\n {20}.*)*/gm)]
      .filter(([entry]) => !entry.includes('-h,--help'))
      .map(([entry]) => parseOption(entry)),
    commands: commands.split('\n').flatMap(line => {
      if (line.endsWith(':')) group = line.slice(0, -1);
      const found = line.match(/^ {2}(\S+) +(.*)/);
      return found ? [{ name: found[1], text: found[2], group }] : [];
    }),
    notes: notes
      .split('\n\n')
      .map(oneLine)
      .filter(x => x)
  };
}

/**
 * A command's help, followed by the help of all its subcommands.
 * @param {string} program
 * @param {string[]} words
 * @returns {Help[]}
 */
function readHelps(program, words) {
  const help = readHelp(program, words);
  return [help, ...help.commands.flatMap(x => readHelps(program, [...words, x.name]))];
}

/**
 * @param {string} heading
 * @param {Entry[]} entries
 * @returns {string[]} One block, or none if there are no entries.
 */
function table(heading, entries) {
  const rows = entries.map(x => `| ${x.name} | ${x.text} |`);
  return rows.length ? [[`| ${heading} | Description |`, '| --- | --- |', ...rows].join('\n')] : [];
}

/**
 * @param {string[]} parent
 * @param {Entry[]} commands
 */
const commandTable = (parent, commands) =>
  table(
    'Command',
    commands.map(({ name, text }) => ({
      name: `[${name}](#${['touchline', ...parent, name].join('-')})`,
      text: markdown(text)
    }))
  );

/**
 * @param {Help} help
 * @param {(option: Entry) => boolean} isCommon
 */
function section(help, isCommon) {
  const common = help.options.filter(isCommon).map(x => x.name.replace(/ \w+`$/, '`'));
  return [
    `${'#'.repeat(help.words.length + 2)} touchline ${help.words.join(' ')}`,
    `${markdown(help.summary)}.`,
    `\`\`\`\n${help.usage}\n\`\`\``,
    ...help.notes.map(markdown),
    ...table(
      'Option',
      help.options.filter(x => !isCommon(x))
    ),
    ...(common.length ? [`[Common options](#common-options): ${common.join(', ')}.`] : []),
    ...commandTable(help.words, help.commands)
  ];
}

/**
 * The text of docs/reference/commands.md.
 * @param {string} program
 */
export function commandReference(program) {
  const [top, ...helps] = readHelps(program, []);
  const options = helps.flatMap(x => x.options);
  /** @param {Entry} option */
  const copiesOf = option => options.filter(x => x.name === option.name && x.text === option.text);
  /** @param {Entry} option */
  const isCommon = option => copiesOf(option).length >= commonFrom;
  const groups = [...new Set(top.commands.map(x => x.group))];
  const blocks = [
    '# Commands',
    'This page is generated from `touchline --help` by `tools/command-reference.mjs`. Do not edit it.',
    ...top.notes.map(markdown),
    ...table('Option', top.options),
    ...groups.flatMap(group => {
      const commands = top.commands.filter(x => x.group === group);
      return [
        `## ${group || 'General'}`,
        ...commandTable([], commands),
        ...helps
          .filter(help => commands.some(x => x.name === help.words[0]))
          .flatMap(help => section(help, isCommon))
      ];
    }),
    '## Common options',
    ...table(
      'Option',
      options.filter(x => isCommon(x) && copiesOf(x)[0] === x)
    )
  ];
  return `${blocks.join('\n\n')}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const program = process.argv[2] ?? fileURLToPath(new URL('../build/touchline', import.meta.url));
  if (program.startsWith('-'))
    console.log(
      'Writes docs/reference/commands.md from the --help of PROGRAM (default: build/touchline).\n' +
        'Usage: tools/command-reference.mjs [PROGRAM]'
    );
  else
    writeFileSync(
      new URL('../docs/reference/commands.md', import.meta.url),
      commandReference(program)
    );
}
