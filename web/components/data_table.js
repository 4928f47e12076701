// A table that is described by its columns.
import { caption, classes, table, tbody, td, th, thead, tr } from './elements.js';
import { scroller } from './figures.js';

/**
 * @template T
 * @typedef {object} Column
 * @property {any} title
 * @property {(row: T, index: number) => any} cell
 * @property {string} [class] Of the whole column, such as "n" for numbers.
 * @property {string} [help] Explains the title when the pointer rests on it.
 * @property {'ascending' | 'descending'} [order] If the rows are sorted by this column.
 * @property {(row: T) => string | false | undefined} [cellClass]
 * @property {(row: T) => string} [cellHelp]
 */

/**
 * The first column names each row. The table scrolls sideways if it does not fit.
 * @template T
 * @param {object} description
 * @param {string} description.name For screen readers.
 * @param {string} [description.caption] For screen readers, if it says more than the name.
 * @param {string} [description.class]
 * @param {Column<T>[]} description.columns
 * @param {T[]} description.rows
 * @param {(row: T) => string | number} description.keyOf
 * @param {(row: T) => string | false | undefined} [description.rowClass]
 */
export function dataTable({ name, columns, rows, keyOf, rowClass, ...more }) {
  const cells = (row, index) =>
    columns.map((column, at) =>
      (at === 0 ? th : td)(
        {
          scope: at === 0 ? 'row' : undefined,
          class: classes(column.class, column.cellClass?.(row)),
          title: column.cellHelp?.(row)
        },
        column.cell(row, index)
      )
    );
  return scroller(
    name,
    table(
      { class: more.class },
      caption({ class: 'unseen' }, more.caption ?? name),
      thead(
        {},
        tr({}, ...columns.map(x => th({ scope: 'col', class: x.class, title: x.help, 'aria-sort': x.order }, x.title)))
      ),
      tbody({}, ...rows.map((x, i) => tr({ key: keyOf(x), class: rowClass?.(x) }, ...cells(x, i))))
    )
  );
}
