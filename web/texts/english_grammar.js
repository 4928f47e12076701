// Plurals and lists for the English texts. Pages do not import this: they use the texts.

/**
 * "1 match", "2 matches".
 * @param {number} count
 * @param {string} one
 */
export const many = (count, one, several = one + 's') => `${count} ${count === 1 ? one : several}`;

/**
 * "Ash, Bay and Elm".
 * @param {(string | number)[]} names
 */
export const listed = names =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join('');
