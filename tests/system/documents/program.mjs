// What the program says of its commands.
import { execFileSync } from 'node:child_process';
import path from 'node:path';

export const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');

const helps = new Map();

/** The help of a command, given as a list of words. */
export function helpOf(words) {
  const key = words.join(' ');
  if (!helps.has(key))
    helps.set(key, execFileSync(program, [...words, '--help'], { encoding: 'utf8' }));
  return helps.get(key);
}

export const subcommandsOf = help =>
  [...(help.split(/^Subcommands:$/m)[1] ?? '').matchAll(/^ {2}([\w-]+)/gm)].map(x => x[1]);

/** Long names of the options. */
export const optionsOf = help => [...help.matchAll(/^ {2,4}(?:-\w,)?(--[\w-]+)/gm)].map(x => x[1]);
