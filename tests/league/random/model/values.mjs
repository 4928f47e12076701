// Comparisons of JSON values and lists.

const isObject = x => typeof x === 'object' && x !== null && !Array.isArray(x);
const shown = x => String(JSON.stringify(x)).slice(0, 250);

/** One line for each place where two values differ, apart from the fields named in `ignored`. */
export function differences(wanted, found, ignored = [], at = '') {
  if (wanted === found) return [];
  const below = key =>
    wanted[key] === found[key] ? [] : differences(wanted[key], found[key], ignored, `${at}/${key}`);
  if (isObject(wanted) && isObject(found))
    return Object.keys({ ...wanted, ...found })
      .filter(x => !ignored.includes(x))
      .flatMap(below);
  if (Array.isArray(wanted) && Array.isArray(found) && wanted.length === found.length)
    return wanted.flatMap((_, index) => below(index));
  // In lists of matches that differ in length, the numbers show which match is meant.
  if ([wanted, found].every(list => Array.isArray(list) && list.every(x => x?.number > 0)))
    return differences(indexed(wanted, 'number'), indexed(found, 'number'), ignored, `${at}/number`).concat(
      `${at}: expected ${wanted.length} items, found ${found.length}`
    );
  return [`${at}: expected ${shown(wanted)}, found ${shown(found)}`];
}

/** The items of `all` that remain when each of `removed` is taken out once. */
export function without(all, removed) {
  const rest = [...all];
  for (const item of removed) if (rest.includes(item)) rest.splice(rest.indexOf(item), 1);
  return rest;
}

/** Like `differences`, for lists of strings whose order does not matter. */
export const listDifferences = (wanted, found) => [
  ...without(wanted, found).map(x => `missing: ${x}`),
  ...without(found, wanted).map(x => `unexpected: ${x}`)
];

/**
 * Remembers a function's results by the identity of its arguments, which must be objects. An answer that has not
 * changed is the same object, so whatever is derived from it stays the same object too, and is computed only once.
 */
export function cached(derive) {
  const root = { below: new WeakMap() };
  return (...answers) => {
    let node = root;
    for (const x of answers) node = node.below.get(x) ?? node.below.set(x, { below: new WeakMap() }).get(x);
    return (node.result ??= derive(...answers));
  };
}

export const only = (object, fields) => Object.fromEntries(fields.map(x => [x, object?.[x]]));

export const omitting = (object, fields) => only(object, without(Object.keys(object), fields));

/** An object with one entry for each item. */
export const indexed = (items, field, valueOf = x => x) => Object.fromEntries(items.map(x => [x[field], valueOf(x)]));

export const pairsOf = items => items.flatMap((a, i) => items.slice(i + 1).map(b => [a, b]));

export const unless = (isRight, problem) => (isRight ? [] : [problem]);
