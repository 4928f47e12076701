// Splits a line that was pasted from a spreadsheet or a CSV file.

/**
 * A comma or semicolon between double quotes separates nothing. The quotes stay in the cells.
 * @param {string} line
 * @param {string} separators
 */
export function splitCells(line, separators) {
  const cells = [''];
  let isQuoted = false;
  for (const character of line) {
    if (character === '"' && separators !== '\t') isQuoted = !isQuoted;
    if (!isQuoted && separators.includes(character)) cells.push('');
    else cells[cells.length - 1] += character;
  }
  return cells;
}
