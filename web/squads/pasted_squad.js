// Reads a squad that was pasted from a spreadsheet or a message: one player a line, with an optional
// shirt number, position and date of birth. A line that is not fully understood gets a problem.
import { splitCells } from '../signed_in/separated_cells.js';
import { texts } from './texts/squads.js';

/**
 * @typedef {object} PastedPlayer
 * @property {string} line As it was pasted.
 * @property {string} name
 * @property {number} number As given, or else the lowest free one; 0 if the line is not added.
 * @property {string} position "GK", "DF", "MF", "FW" or empty.
 * @property {string} born "YYYY-MM-DD" or empty.
 * @property {string} problem Why the line cannot be added; empty if it can.
 * @property {boolean} isDuplicate The player is in the squad, or on an earlier line.
 */

export const highestShirtNumber = 99;
const longestName = 100;
const mostTitleLines = 4;

const positionWords = {
  GK: 'gk|goal ?keepers?|keepers?|goalies?|tw|torwart|torh[uü]ter(?:in)?',
  DF: 'df|def|cb|[lr]w?b|defenders?|defen[cs]e|(?:centre|center|left|right|full|wing)[ -]?back|abwehr|verteidiger(?:in)?',
  MF: 'mf|mid|c[ad]?m|[adlr]m|midfield(?:ers?)?|mittelfeld',
  FW: 'fw|fwd|att|st|cf|[lr]w|(?:centre[ -])?forwards?|strikers?|attack(?:ers?)?|wingers?|sturm|st[uü]rmer(?:in)?|angriff'
};

const positionOf = text =>
  Object.entries(positionWords).find(([, x]) => new RegExp(`^(?:${x})$`, 'iu').test(text))?.[0];

const columnWords = {
  name: /^(?:(?:full |player'?s? )?name|players?|spieler(?:in)?)$/iu,
  first: /^(?:(?:first|given|fore) ?names?|vorname)$/iu,
  last: /^(?:last|family|sur|nach|familien) ?name$/iu,
  number: /^(?:#|(?:shirt |squad )?(?:number|no\.?|nr\.?)|shirt|(?:r[uü]cken|trikot)?nummer)$/iu,
  position: /^pos(?:\.|ition)?$/iu,
  born: /^(?:d\.?o\.?b\.?|date of birth|birth ?date|birthday|born|geburts(?:datum|tag)|geboren)$/iu
};

const months = 'january february march april may june july august september october november december'.split(' ');
const monthWord = months.map(x => `${x.slice(0, 3)}(?:${x.slice(3)})?`).join('|') + '|sept';
const ordinal = '(?:st|nd|rd|th)?';

/** In the last form, `a` and `b` are the day and the month in either order. */
const dateForms = [
  String.raw`(?<y>\d{4})[-/.](?<m>\d\d?)[-/.](?<d>\d\d?)`,
  String.raw`(?<d>\d\d?)${ordinal}[-/. ]*(?<m>${monthWord})[-/., ]+(?<y>\d{4})`,
  String.raw`(?<m>${monthWord})\.? (?<d>\d\d?)${ordinal},? (?<y>\d{4})`,
  String.raw`(?<d>\d\d?)-(?<m>${monthWord})-(?<y>\d\d)`,
  String.raw`(?<a>\d\d?)[-/.](?<b>\d\d?)[-/.](?<y>\d{4}|\d\d)`
].map(x => new RegExp(String.raw`(?:\b(?:born|dob|b\.):? *)?\b${x}\b`, 'iu'));

const findDate = text => dateForms.map(x => x.exec(text)).find(Boolean);

/**
 * Empty unless it is a real date that is not in the future.
 * @param {Record<string, string>} parts
 */
function birthDate({ a, b, d, m, y }, isMonthFirst, today) {
  const day = Number(d ?? (isMonthFirst ? b : a));
  const named = m ?? (isMonthFirst ? a : b);
  const month = Number(named) || months.findIndex(x => x.startsWith(named.toLowerCase())) + 1;
  const century = `20${y}` <= today ? 2000 : 1900;
  const year = Number(y) + (y.length === 2 ? century : 0);
  const date = new Date(Date.UTC(year, month - 1, day));
  const isReal = year >= 1900 && date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
  const text = date.toISOString().slice(0, 10);
  return isReal && text <= today ? text : '';
}

const tidy = text => text.replace(/\s+/gu, ' ').replace(/^[ "]+|[ "]+$/gu, '');

const cellsOf = (line, separators) => splitCells(line, separators).map(tidy);

/** The columns that a line names, if it is a row of headings. */
function headingsOf(line) {
  const separator = ['\t', ';', '|', ','].find(x => line.includes(x)) ?? '\t';
  const titles = cellsOf(line, separator);
  const kinds = titles.map(x => Object.keys(columnWords).find(y => columnWords[y].test(x)));
  const ignored = titles.filter((x, i) => x && !kinds[i]);
  return kinds.includes('name') || kinds.includes('last') ? { separator, kinds, ignored } : null;
}

/** Below a title, only a line that names several columns counts as the headings. -1 if there are none. */
const headingsIndex = lines =>
  lines
    .slice(0, mostTitleLines + 1)
    .findIndex((x, i) => (headingsOf(x)?.kinds.filter(Boolean).length ?? 0) > (i ? 1 : 0));

const total = /^(?:(?:grand )?totals?|summe|gesamt)$/iu;
const shirtNumber = /^(?:#|no\.? ?)?(\d+)[.):]?$/iu;
const captain = /^(?:v?c|capt\.?|(?:vice[ -])?captain)$/iu;

/**
 * What a line says, before it is checked.
 * @returns {{names: string[], numbers: (string | undefined)[], positions: (string | undefined)[],
 *   date: Record<string, string> | undefined, unknown: string[]}}
 */
const noParts = () => ({ names: [], numbers: [], positions: [], date: undefined, unknown: [] });

function partsByColumn(line, { separator, kinds }) {
  const parts = noParts();
  const cells = cellsOf(line, separator);
  const cell = kind => cells[kinds.indexOf(kind)] ?? '';
  parts.names = [tidy([cell('first') || cell('name'), cell('last')].join(' '))].filter(Boolean);
  parts.unknown = cells.slice(kinds.length).filter(Boolean);
  const number = cell('number')
    .normalize('NFKC')
    .replace(/[.,]00?$/u, '');
  if (shirtNumber.test(number)) parts.numbers.push(number);
  else if (cell('number')) parts.unknown.push(cell('number'));
  if (positionOf(cell('position'))) parts.positions.push(cell('position'));
  else if (cell('position')) parts.unknown.push(cell('position'));
  const date = findDate(cell('born'));
  if (date?.[0] === cell('born')) parts.date = date?.groups;
  else if (cell('born')) parts.unknown.push(cell('born'));
  return parts;
}

/** Takes numbers and positions off both ends of some words, and leaves a name. */
function addWords(cell, parts) {
  const words = cell
    .replace(/\bno\.? ?(?=\d)/iu, '#')
    .replace(/^(\d+[.):])/u, '$1 ')
    .split(/ +/u);
  for (let before = 0; words.length !== before;) {
    before = words.length;
    if (shirtNumber.test(words[0] ?? '')) parts.numbers.push(words.shift());
    if (shirtNumber.test(words.at(-1) ?? '')) parts.numbers.push(words.pop());
    // "Sam Forward" and "CM Jones" are names.
    if (words.length > 3 && positionOf(words.slice(-2).join(' '))) parts.positions.push(words.splice(-2).join(' '));
    const last = words.at(-1) ?? '';
    if (positionOf(last) && (words.length !== 2 || /^[A-Z]{2,3}$/u.test(last))) parts.positions.push(words.pop());
    if (words.length > 2 && positionOf(words[0])) parts.positions.push(words.shift());
  }
  if (words.length > 0) parts.names.push(words.join(' '));
}

function partsByContent(line) {
  const parts = noParts();
  const date = findDate(line);
  parts.date = date?.groups;
  const rest = (date ? line.replace(date[0], '\t') : line)
    .replace(/^[\s•*·–—-]+/u, '')
    .replace(/[([]([^)\]]*)[)\]]/gu, (_, inside) => {
      const text = tidy(inside);
      if (shirtNumber.test(text) || positionOf(text)) return `\t${text}\t`;
      if (text && !captain.test(text)) parts.unknown.push(text);
      return '\t';
    })
    .replace(/ [–—-](?=\s|$)|: /gu, '\t');
  for (const cell of cellsOf(rest, '\t;|,').filter(Boolean))
    if (positionOf(cell)) parts.positions.push(cell);
    else if (!captain.test(cell)) addWords(cell, parts);
  // A name in two cells stays in its order. "Smith, Jo" keeps its comma, which marks the surname.
  if (parts.names.length === 2 && parts.names.every(x => /^\p{Lu}\S*$/u.test(x)))
    parts.names = [parts.names.join(rest.includes(parts.names[0] + ',') ? ', ' : ' ')];
  return parts;
}

function problemOf(parts, born) {
  const { problems } = texts;
  const [name = ''] = parts.names;
  const extra = [parts.names, parts.numbers, parts.positions].flatMap(x => x.slice(1));
  const [unknown] = [...parts.unknown, ...extra];
  if (!name) return problems.noName;
  if (unknown) return problems.unknown(unknown);
  if (!/^\p{L}[\p{L}\p{M} .,'’"-]*$/u.test(name) || name.length > longestName || total.test(name))
    return problems.notAName(name);
  if (parts.date && !born) return problems.date;
  const number = Number(shirtNumber.exec(parts.numbers[0] ?? '1')?.[1]);
  return number >= 1 && number <= highestShirtNumber ? '' : problems.number(highestShirtNumber);
}

/**
 * A line above the headings is listed, so that the user sees that it is left out.
 * @returns {PastedPlayer}
 */
function titleLine(line) {
  const name = tidy(line);
  return { line, name, number: 0, position: '', born: '', problem: texts.problems.notAName(name), isDuplicate: false };
}

/** Ignores case, accents, punctuation and the order of words. */
export const comparableName = name =>
  name
    .normalize('NFD')
    .replace(/[\p{M}.,'’]/gu, '')
    .toLowerCase()
    .split(/[ -]+/u)
    .sort()
    .join(' ');

/** Two players of one name are different people only if their dates of birth differ. */
const isSamePlayer = (x, y) =>
  comparableName(x.name) === comparableName(y.name) && !(x.born && y.born && x.born !== y.born);

/**
 * Flags duplicates and numbers that are taken, and gives out the free numbers.
 * @param {any[]} players
 * @param {Api.Player[]} squad
 */
function fitIntoSquad(players, squad) {
  const known = squad.map(x => ({ name: x.name, number: x.shirt_number, born: x.date_of_birth }));
  for (const player of players.filter(x => !x.problem)) {
    const wearer = known.find(x => player.number && x.number === player.number);
    player.isDuplicate = known.some(x => isSamePlayer(x, player));
    if (player.isDuplicate) player.problem = texts.problems.duplicate;
    else if (wearer) player.problem = texts.problems.numberTaken(player.number, wearer.name);
    else known.push(player);
  }
  for (const player of players) {
    if (player.problem) player.number = 0;
    if (player.problem || player.number) continue;
    let free = 1;
    const worn = new Set(known.map(x => x.number));
    while (worn.has(free)) ++free;
    if (free > highestShirtNumber) player.problem = texts.problems.noFreeNumber;
    else player.number = free;
  }
}

/**
 * @param {string} text
 * @param {object} options
 * @param {Api.Player[]} options.squad The players that the team has.
 * @param {string} options.today "YYYY-MM-DD".
 * @param {boolean} options.isMonthFirst How to read 03/04/2011, unless another date settles it.
 * @returns {{players: PastedPlayer[], isOrderUnclear: boolean, ignored: string[]}} `ignored` has the
 *   headings of columns that are not read.
 */
export function readSquad(text, { squad, today, isMonthFirst }) {
  const lines = text.split(/\r\n?|\n/u).filter(x => /[^\s,;|]/u.test(x));
  const start = headingsIndex(lines);
  const headings = headingsOf(lines[start] ?? '');
  const entries = [];
  let section = '';
  for (const line of lines.slice(start + 1)) {
    const title = positionOf(tidy(line).replace(/:$/u, ''));
    if (title) section = title;
    else entries.push({ line, section });
  }
  // "1. 2. 3." counts the lines of a list.
  const isList =
    entries.length > 1 && entries.every((x, i) => new RegExp(`^\\s*${i + 1}[.)](?!\\d)`, 'u').test(x.line));
  const parsed = entries.map(({ line }) =>
    headings ? partsByColumn(line, headings) : partsByContent(isList ? line.replace(/^\s*\d+[.)]/u, '') : line)
  );
  const numeric = parsed.flatMap(x => (x.date?.a ? [x.date] : []));
  const [hasDayFirst, hasMonthFirst] = ['a', 'b'].map(x => numeric.some(y => Number(y[x]) > 12));
  const isSettled = hasDayFirst !== hasMonthFirst;
  const players = parsed.map((parts, i) => {
    const born = parts.date ? birthDate(parts.date, isSettled ? hasMonthFirst : isMonthFirst, today) : '';
    return {
      line: entries[i].line,
      name: parts.names[0] ?? '',
      number: Number(shirtNumber.exec(parts.numbers[0] ?? '0')?.[1]),
      position: positionOf(parts.positions[0] ?? '') ?? entries[i].section,
      born,
      problem: problemOf(parts, born),
      isDuplicate: false
    };
  });
  fitIntoSquad(players, squad);
  return {
    players: [...lines.slice(0, Math.max(start, 0)).map(titleLine), ...players],
    isOrderUnclear: !isSettled && numeric.some(x => Number(x.a) !== Number(x.b)),
    ignored: headings?.ignored ?? []
  };
}
