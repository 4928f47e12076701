// Names in right-to-left scripts within other text, as in text/text_direction.cpp.

/**
 * Puts a text that has right-to-left letters between isolates, so that it does not reorder its
 * neighbours, such as a score. Any other text is returned unchanged.
 * @param {string} text
 */
export const isolated = text =>
  /[\u05d0-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u.test(text) ? `\u2068${text}\u2069` : text;
