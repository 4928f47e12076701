// Fills in the pattern of a phrase or of one of the page's texts, as text/phrase_format.cpp does.
// docs/developer/web.md describes the patterns.

/**
 * @typedef {object} Phrase
 * @property {string} code
 * @property {string} pattern In English.
 * @property {Record<string, Value>} [parameters]
 */

/** @typedef {string | number | Phrase | (string | Phrase)[]} Value */

/** @typedef {Record<string, (value: any) => string>} Kinds How to show `{x, KIND}`. */

/**
 * Where the brace at `open` is closed; the end of the text if nowhere.
 * @param {string} text
 * @param {number} open
 */
function closingBrace(text, open) {
  for (let at = open, depth = 0; at < text.length; ++at)
    if (text[at] === '{') ++depth;
    else if (text[at] === '}' && --depth === 0) return at;
  return text.length;
}

/**
 * The first of the branches "a {..} b {..}" that has one of the names, or else "other".
 * @param {string} branches
 * @param {string[]} names
 */
function chosenBranch(branches, names) {
  let other = '';
  for (let at = 0, open; (open = branches.indexOf('{', at)) >= 0;) {
    const name = branches.slice(at, open).trim();
    const close = closingBrace(branches, open);
    const branch = branches.slice(open + 1, close);
    if (names.includes(name)) return branch;
    if (name === 'other') other = branch;
    at = close + 1;
  }
  return other;
}

/** @type {Record<string, Intl.PluralRules>} Two for each language. They are slow to make. */
const pluralRules = {};

/**
 * "one", "few" and so on. Anything but a whole number in digits is "other".
 * @param {string} number
 * @param {string} tag Of the language.
 * @param {Intl.PluralRuleType} type
 */
const categoryOf = (number, tag, type) =>
  /^-?\d+$/u.test(number)
    ? (pluralRules[tag + type] ??= new Intl.PluralRules(tag, { type })).select(Number(number))
    : 'other';

/**
 * @param {Phrase} phrase
 * @param {Record<string, string>} [patterns] Replace the English ones, by code.
 * @param {Kinds} [kinds]
 * @returns {string}
 */
export function formatPhrase(phrase, patterns = {}, kinds = {}) {
  const parameters = phrase.parameters ?? {};
  const tag = (patterns[phrase.code] && patterns['@language']) || 'en';

  /** @type {(value: Value, kind: string) => string} */
  const textOf = (value, kind) => {
    if (Array.isArray(value)) {
      const items = value.map(x => textOf(x, kind));
      return kind === 'list' && items.length > 1
        ? `${items.slice(0, -1).join(', ')} ${patterns['@and'] ?? 'and'} ${items.at(-1)}`
        : items.join(', ');
    }
    const isObject = typeof value === 'object' && value !== null;
    if (isObject && 'pattern' in value) return formatPhrase(value, patterns, kinds);
    return Object.hasOwn(kinds, kind) ? kinds[kind](isObject ? value : String(value)) : String(value);
  };

  /** @type {(inner: string, count: string) => string} */
  const placeholder = (inner, count) => {
    const [first, second = '', ...rest] = inner.split(',');
    const [name, kind, branches] = [first.trim(), second.trim(), rest.join(',')];
    if (!Object.hasOwn(parameters, name)) return `{${name}}`;
    const value = parameters[name];
    const amount = Array.isArray(value) ? value.length : value;
    if (kind === 'if') return filled(chosenBranch(branches, [String(Boolean(amount))]), count);
    if (kind === 'select') return filled(chosenBranch(branches, [textOf(value, kind)]), count);
    if (kind !== 'plural' && kind !== 'selectordinal') return textOf(value, kind);
    const number = textOf(amount, kind);
    const category = categoryOf(number, tag, kind === 'plural' ? 'cardinal' : 'ordinal');
    return filled(chosenBranch(branches, ['=' + number, category]), number);
  };

  /** @type {(pattern: string, count: string) => string} `count` is what # stands for. */
  const filled = (pattern, count) => {
    let out = '';
    for (let at = 0; at < pattern.length; ++at)
      if (pattern[at] === '{') {
        const close = closingBrace(pattern, at);
        out += placeholder(pattern.slice(at + 1, close), count);
        at = close;
      } else out += pattern[at] === '#' ? count : pattern[at];
    return out;
  };

  return filled(patterns[phrase.code] ?? phrase.pattern, '#');
}
