// The rows of a file as they were read. A tap on a cell corrects it.
import { action, buttonRow, checkField, hint } from '../components/controls.js';
import {
  button,
  classes,
  Component,
  details,
  el,
  input,
  label,
  p,
  span,
  summary,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
  unseen
} from '../components/elements.js';
import { CellEditor } from './cell_editor.js';
import { mostAnswers } from './import_answers.js';
import { textOf } from './import_report.js';
import { texts } from './texts/imports.js';
import { scroller } from '../components/figures.js';

/** @typedef {Api.Import['grid']} Grid */

const words = texts.grid;
const pageSize = 25;

/** These are shown even if they are empty. */
const mainFields = ['date', 'time', 'home', 'score', 'away', 'state'];

/**
 * The cells that have been corrected, each as "ROW:FIELD".
 * @param {Grid} grid
 * @param {import('./import_answers.js').Choice[]} choices
 */
function correctedCells({ rows }, choices) {
  const places = new Map(rows.map((x, i) => [x.id, i]));
  return new Set(
    choices
      .filter(x => x.parameter === 'cell')
      .flatMap(({ subject }) => {
        const [, sheet = '', first, last = first, field] = /^(.*!)?([\d.]+)(?:-([\d.]+))?:(\w+)$/u.exec(subject) ?? [];
        const [from, to] = [first, last].map(x => places.get(sheet + x) ?? -1);
        return rows.slice(from, to + 1).map(x => `${x.id}:${field}`);
      })
  );
}

/**
 * @typedef {object} GridProperties
 * @property {Grid} grid
 * @property {import('./import_fields.js').Dialog} dialog
 * @property {string[] | null} only The rows of one finding, if only those are shown.
 * @property {Set<string>} doubtful The rows of all findings.
 * @property {boolean} isOpen
 * @property {() => void} showAll
 * @property {() => void} download
 */

/** @extends {Component<GridProperties, any>} */
export class ImportGrid extends Component {
  /** @type {{page: number, editing: {at: number, column: number} | null, hasAllColumns: boolean, wasOpened: boolean}} */
  state = { page: 0, editing: null, hasAllColumns: false, wasOpened: false };

  /** @param {GridProperties} before */
  componentDidUpdate(before) {
    if (before.only === this.props.only) return;
    this.setState({ page: 0 });
    const box = /** @type {HTMLDetailsElement} */ (document.querySelector('.import-grid'));
    box.open = true;
    box.scrollIntoView();
    box.querySelector('summary')?.focus();
  }

  /**
   * @param {number} at
   * @param {number[]} columns
   * @param {Set<string>} corrected
   */
  row(at, columns, corrected) {
    const { grid, dialog, doubtful } = this.props;
    const row = grid.rows[at];
    const isFull = dialog.answers.size >= mostAnswers;
    const isSkipped = (dialog.answers.get(`row:${row.id}`)?.value ?? (row.skipped ? 'skip' : 'read')) === 'skip';
    const cell = column => {
      const field = grid.fields[column];
      const text = (field === 'state' && texts.values.status[row.cells[column]]) || row.cells[column];
      return td(
        { key: field, class: classes(corrected.has(`${row.id}:${field}`) && 'corrected') },
        button(
          {
            type: 'button',
            name: `${row.id}:${field}`,
            disabled: isFull || isSkipped,
            'aria-label': words.cell(row.id, texts.values.column[field], text),
            onClick: () => this.setState({ editing: { at, column } })
          },
          text
        )
      );
    };
    const keep = input({
      type: 'checkbox',
      name: `row:${row.id}`,
      checked: !isSkipped,
      disabled: isFull,
      onChange: () => dialog.answer({ parameter: 'row', subject: row.id }, isSkipped ? 'read' : 'skip')
    });
    const remark = [row.text, textOf(row, 'reason')].filter(Boolean);
    const unused = this.state.hasAllColumns ? grid.unused : [];
    return tbody(
      { key: row.id, class: classes(row.reason && 'left-out', doubtful.has(row.id) && 'doubtful') },
      tr(
        {},
        th({ scope: 'row' }, label({}, keep, unseen(words.keep), row.id)),
        ...columns.map(cell),
        ...unused.map((_, i) => td({ class: 'quiet' }, row.unused[i]))
      ),
      remark.length > 0 &&
        tr({}, td({ class: 'remark', colSpan: 1 + columns.length + unused.length }, span({}, remark.join(' – '))))
    );
  }

  /** @param {GridProperties} properties */
  content({ grid, dialog, only, showAll, download }) {
    const { editing, hasAllColumns } = this.state;
    const wanted = only && new Set(only);
    const shown = [...grid.rows.keys()].filter(i => !wanted || wanted.has(grid.rows[i].id));
    const page = Math.max(0, Math.min(this.state.page, Math.ceil(shown.length / pageSize) - 1));
    const [from, to] = [page * pageSize, Math.min((page + 1) * pageSize, shown.length)];
    const columns = [...grid.fields.keys()].filter(
      i => hasAllColumns || mainFields.includes(grid.fields[i]) || grid.rows.some(x => x.cells[i])
    );
    const titles = [
      words.rowTitle,
      ...columns.map(i => texts.values.column[grid.fields[i]]),
      ...(hasAllColumns ? grid.unused : [])
    ];
    const corrected = correctedCells(grid, dialog.choices);
    const turn = (text, step, disabled) =>
      action(text, () => this.setState({ page: page + step }), 'small', { disabled });
    return [
      dialog.answers.size >= mostAnswers ? hint(words.full) : p({ class: 'quiet' }, words.help),
      scroller(
        words.title,
        table(
          {},
          thead({}, tr({}, ...titles.map(x => th({ scope: 'col' }, x)))),
          ...shown.slice(from, to).map(i => this.row(i, columns, corrected))
        )
      ),
      buttonRow(
        shown.length > pageSize && [
          turn(words.previous, -1, from === 0),
          span({ role: 'status' }, words.range(from + 1, to, shown.length)),
          turn(words.next, 1, to === shown.length)
        ],
        only && action(words.allRows, showAll, 'small'),
        action(words.download, download, 'small')
      ),
      checkField({
        label: words.allColumns,
        name: 'all-columns',
        value: hasAllColumns,
        change: isOn => this.setState({ hasAllColumns: isOn })
      }),
      editing &&
        grid.rows[editing.at] &&
        el(CellEditor, { ...editing, key: 'editor', grid, dialog, close: () => this.setState({ editing: null }) })
    ];
  }

  /** @param {GridProperties} properties */
  render(properties, { wasOpened }) {
    return details(
      { class: 'import-grid', open: properties.isOpen, onToggle: () => this.setState({ wasOpened: true }) },
      summary({}, words.title),
      wasOpened && this.content(properties)
    );
  }
}
