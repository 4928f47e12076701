// Fits a bracket on one A4 sheet. The heights here are in ems, and follow cup.css's rules for print.

/** What the margins, the heading and the winner leave for the bracket. */
const sheet = { widthMm: 182, heightMm: 218 };
const mmPerPoint = 25.4 / 72;
const largestPoints = 10;

/** A column has room for a team's name and its goals. */
const columnEms = 13;
const treeHeadingEms = 5.5;
const noteLineEms = 1.4;
/** A wide font's average. */
const characterEms = 0.6;

/** The layouts of a tree, each with the height of a tie and the smallest type that it may use. */
const treeLayouts = [
  { layout: 'full', tieEms: 6.2, smallestPoints: 7 },
  { layout: 'dense', tieEms: 2.7, smallestPoints: 5.5 }
];

/**
 * A bracket that is too large for a tree lists its rounds in columns, with a line for each tie
 * that has a team.
 */
const list = { columns: 4, lineEms: 1.3, headingLines: 4, largestPoints: 6 };

const sum = values => values.reduce((x, y) => x + y, 0);

/** The largest type, in steps of a quarter point, at which `emsAt` fits the sheet's height. */
function largestFitting(points, emsAt) {
  while (points > 1 && emsAt(points) * points * mmPerPoint > sheet.heightMm) points -= 0.25;
  return points;
}

/**
 * @param {{rows: number, columns: number, ties: number}[]} trees `ties` counts those with a team.
 * @param {string[]} notes The sentences below the trees.
 * @returns {{layout: string, points: number}}
 */
export function fitToSheet(trees, notes) {
  const widthEms = points => sheet.widthMm / (points * mmPerPoint);
  const notesEms = points => sum(notes.map(x => Math.ceil((x.length * characterEms) / widthEms(points)) * noteLineEms));
  const widest = Math.max(...trees.map(x => x.columns), 1);
  const byWidth = sheet.widthMm / (widest * columnEms * mmPerPoint);
  for (const { layout, tieEms, smallestPoints } of treeLayouts) {
    const treesEms = sum(trees.map(x => treeHeadingEms + x.rows * tieEms));
    const points = largestFitting(Math.min(largestPoints, byWidth), x => treesEms + notesEms(x));
    if (points >= smallestPoints) return { layout, points };
  }
  const lines = sum(trees.map(x => x.ties + x.columns * list.headingLines));
  const listEms = Math.ceil(lines / list.columns) * list.lineEms;
  return { layout: 'list', points: largestFitting(list.largestPoints, x => listEms + notesEms(x)) };
}
