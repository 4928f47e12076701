// The form that corrects a cell of the grid, the cells below it, or a name or status wherever it occurs.
import { action, buttonRow, selectField, textField } from '../components/controls.js';
import { button, Component, el, form, h3, option, p } from '../components/elements.js';
import { texts } from './texts/imports.js';

/** @typedef {Api.Import['grid']} Grid */

const words = texts.grid;

/** @param {string} id Of a row, such as "Results!12". */
const sheetOf = id => id.slice(0, id.lastIndexOf('!') + 1);

/**
 * The rows that a value is filled into: those below, until their value changes.
 * @param {Grid['rows']} rows
 * @param {number} at
 * @param {number} column
 */
function rowsBelow(rows, at, column) {
  const rest = rows.slice(at + 1).filter(x => !x.text && sheetOf(x.id) === sheetOf(rows[at].id));
  const end = rest.findIndex(x => x.cells[column] !== rest[0].cells[column]);
  return end < 0 ? rest : rest.slice(0, end);
}

/**
 * Where a value can be put, each with its text and what the answer is about.
 * @param {Grid} grid
 * @param {number} at
 * @param {number} column
 * @param {string} value As typed so far.
 */
function scopesOf({ rows, fields }, at, column, value) {
  const [row, field] = [rows[at], fields[column]];
  /** @type {{text: string, parameter: string, subject: string, answer?: string}[]} */
  const scopes = [{ text: words.thisRow, parameter: 'cell', subject: `${row.id}:${field}` }];
  const below = rowsBelow(rows, at, column);
  const last = below.at(-1)?.id.slice(sheetOf(row.id).length);
  if (last)
    scopes.push({ text: words.fillDown(below.length), parameter: 'cell', subject: `${row.id}-${last}:${field}` });
  const isTeam = ['home', 'away'].includes(field);
  const word = isTeam ? row.cells[column] : field === 'state' && row.status;
  if (word) scopes.push({ text: words.everywhere(word), parameter: isTeam ? 'rename' : 'status', subject: word });
  // Words were removed from the beginning or the end of a name.
  const pattern = isTeam && value ? row.cells[column].replace(value, '*') : '';
  if (/^\* | \*$/u.test(pattern)) {
    const text = words.removeWords(pattern.replace('*', '').trim());
    scopes.push({ text, parameter: 'rename', subject: pattern, answer: '*' });
  }
  return scopes;
}

/**
 * @typedef {object} EditorProperties
 * @property {Grid} grid
 * @property {number} at The row's position.
 * @property {number} column
 * @property {import('./import_fields.js').Dialog} dialog
 * @property {() => void} close
 */

/** @typedef {{value: string, scope: string}} CellEditorState */

/** @extends {Component<EditorProperties, CellEditorState>} */
export class CellEditor extends Component {
  /** @param {EditorProperties} properties */
  constructor(properties) {
    super(properties);
    this.state = { value: properties.grid.rows[properties.at].cells[properties.column], scope: '0' };
  }

  componentDidMount() {
    this.box().showModal();
  }

  box() {
    return /** @type {HTMLDialogElement} */ (document.querySelector('.cell-editor'));
  }

  /** @param {string} name */
  valueField(name) {
    const { grid, column } = this.props;
    const { value } = this.state;
    const field = { label: texts.values.column[name], name: 'cell-value', value, autofocus: true };
    const change = text => this.setState({ value: text });
    if (name === 'state') {
      const meanings = { '': words.noStatus, ...texts.values.status };
      const known = Object.entries(meanings).filter(([key]) => key !== 'ignore');
      return selectField({
        ...field,
        change,
        options: Object.hasOwn(meanings, value) ? known : [[value, value], ...known]
      });
    }
    const columns = ['home', 'away'].includes(name) ? ['home', 'away'].map(x => grid.fields.indexOf(x)) : [column];
    const isListed = !['date', 'time', 'score'].includes(name);
    const others = new Set(isListed ? grid.rows.flatMap(x => columns.map(i => x.cells[i])).filter(Boolean) : []);
    return [
      textField({
        ...field,
        change,
        note: words.examples[name],
        list: 'cell-values',
        autocomplete: 'off',
        maxlength: 100
      }),
      el('datalist', { id: 'cell-values' }, ...[...others].sort().map(x => option({ value: x })))
    ];
  }

  /** @param {EditorProperties} properties */
  render({ grid, at, column, dialog, close }, { value, scope }) {
    const row = grid.rows[at];
    const scopes = scopesOf(grid, at, column, value.trim());
    const current = Number(scope) < scopes.length ? Number(scope) : 0;
    const save = event => {
      event.preventDefault();
      const { parameter, subject, answer } = scopes[current];
      const fallback = { status: 'ignore', rename: subject }[parameter] ?? '';
      this.box().close();
      dialog.answer({ parameter, subject }, answer ?? (value.trim() || fallback));
    };
    return el(
      'dialog',
      { class: 'cell-editor small-dialog', 'aria-label': words.row(row.id), onClose: close },
      form(
        { class: 'stack', onSubmit: save },
        h3({}, words.row(row.id)),
        row.text && p({ class: 'quiet' }, row.text),
        this.valueField(grid.fields[column]),
        scopes.length > 1 &&
          selectField({
            label: words.scope,
            name: 'cell-scope',
            value: String(current),
            options: scopes.map((x, i) => [String(i), x.text]),
            change: chosen => this.setState({ scope: chosen })
          }),
        buttonRow(
          button({ type: 'submit', class: 'button main' }, words.save),
          action(texts.leaveIt, () => this.box().close())
        )
      )
    );
  }
}
