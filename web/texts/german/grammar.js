// Plurals and lists for the German texts.

/**
 * "1 Spiel", "2 Spiele".
 * @param {number} count
 * @param {string} one
 * @param {string} several
 */
export const many = (count, one, several) => `${count} ${count === 1 ? one : several}`;

/**
 * "Au, Berg und Tal".
 * @param {(string | number)[]} names
 */
export const listed = names =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} und ${names.at(-1)}` : names.join('');

/** @param {number} count */
export const matches = count => many(count, 'Spiel', 'Spiele');

/**
 * The dative, as after "von" and "aus".
 * @param {number} count
 */
export const ofMatches = count => many(count, 'Spiel', 'Spielen');

/**
 * "1 Spiel wird", "2 Spiele werden".
 * @param {number} count
 */
export const matchesWill = count => many(count, 'Spiel wird', 'Spiele werden');

/** @param {number} count */
export const points = count => many(count, 'Punkt', 'Punkte');

/** @param {number} count */
export const teams = count => many(count, 'Mannschaft', 'Mannschaften');

/** @param {number} count */
export const clashes = count => many(count, 'Terminkonflikt', 'Terminkonflikte');
