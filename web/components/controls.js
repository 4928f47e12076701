// Fields, buttons, lists and messages for pages that load after the first view.
import {
  a,
  button,
  classes,
  div,
  input,
  label,
  li,
  option,
  p,
  select,
  span,
  strong,
  textarea,
  ul
} from './elements.js';
import { icon } from './pieces.js';

/**
 * @typedef {object} FieldProperties Any other property goes to the control, such as `required`.
 * @property {any} label
 * @property {string} name
 * @property {any} [value] Without it, the control keeps what the user enters.
 * @property {(value: any) => void} change Gets the new value.
 * @property {any} [note] Shown below: a text or an element.
 */

/** @typedef {FieldProperties & Record<string, any>} Field */

const labelled = (name, words, control, note) =>
  label(
    { class: 'field', key: name },
    span({}, words),
    control,
    typeof note === 'string' ? span({ class: 'quiet' }, note) : note
  );

/** @param {Field} field An input; `type` is "text" unless given. */
export const textField = ({ label: words, change, note, ...rest }) =>
  labelled(
    rest.name,
    words,
    input({ type: 'text', ...rest, onInput: event => change(event.currentTarget.value) }),
    note
  );

/** @param {Field} field A whole number that is not negative; `change` gets its digits as text. */
export const numberField = field =>
  textField({ inputmode: 'numeric', pattern: '[0-9]*', autocomplete: 'off', ...field });

/** @param {Field} field Several lines of text. */
export const areaField = ({ label: words, change, note, ...rest }) =>
  labelled(rest.name, words, textarea({ rows: 4, ...rest, onInput: event => change(event.currentTarget.value) }), note);

/** @param {Field} field `options` is a list of [value, text]. */
export const selectField = ({ label: words, change, note, options, ...rest }) =>
  labelled(
    rest.name,
    words,
    select(
      { ...rest, onChange: event => change(event.currentTarget.value) },
      ...options.map(([value, text]) => option({ key: value, value }, text))
    ),
    note
  );

/** @param {Field} field `value` is true or false. */
export const checkField = ({ label: words, change, value, ...rest }) =>
  label(
    { class: 'check', key: rest.name },
    input({
      type: 'checkbox',
      ...rest,
      checked: Boolean(value),
      onChange: event => change(event.currentTarget.checked)
    }),
    words
  );

/** Fields side by side, where there is room. */
export const pair = (...fields) => div({ class: 'pair' }, ...fields);

/**
 * A button that does not submit a form.
 * @param {any} words
 * @param {(event: any) => any} onClick
 * @param {string} [kind] Any of "main", "small" and "danger".
 * @param {object} [more] Other properties, such as `disabled`.
 */
export const action = (words, onClick, kind = '', more = {}) =>
  button({ type: 'button', class: classes('button', kind), onClick, ...more }, words);

/** Why something was refused; nothing for an empty text. */
export const problem = text => (text ? p({ class: 'bad-words', role: 'alert' }, text) : null);

/** What has just been saved, with buttons such as Undo; nothing for an empty text. */
export const confirmation = (text, ...more) =>
  text ? div({ class: 'confirmation', role: 'status' }, p({}, text), ...more) : null;

/** Buttons side by side, wrapping where there is no room. */
export const buttonRow = (...buttons) => div({ class: 'button-row' }, ...buttons);

/** Advice or a warning that does not stop the user. */
export const hint = (...children) => p({ class: 'hint' }, ...children);

/** A shaded area within a card, such as a form that opens in a list. */
export const panel = (...children) => div({ class: 'panel' }, ...children);

/**
 * A list with a line between its items.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => any} draw Usually returns a `row` or a `linkRow`.
 * @param {(item: T) => string | number} [keyOf] Needed if items hold state and can move.
 */
export const rowList = (items, draw, keyOf) =>
  ul({ class: 'rows' }, ...items.map(x => li({ key: keyOf?.(x) }, draw(x))));

/**
 * @typedef {object} Row
 * @property {any} title
 * @property {any} [detail] A quieter second line.
 * @property {any} [before] An icon or picture.
 */

/** @param {Row} row */
const rowContent = ({ before, title, detail }) => [
  before,
  span({ class: 'grow' }, strong({}, title), detail && span({ class: 'quiet' }, detail))
];

/**
 * @param {Row} content
 * @param {any[]} beside Badges and buttons.
 */
export const row = (content, ...beside) => div({ class: 'row' }, ...rowContent(content), ...beside);

/**
 * A row that is one link.
 * @param {Row & {href: string, kind?: string, onClick?: (event: any) => void}} content
 * @param {any[]} beside Badges.
 */
export const linkRow = (content, ...beside) =>
  a(
    { class: classes('row', content.kind), href: content.href, onClick: content.onClick },
    ...rowContent(content),
    ...beside,
    icon('M9 6l6 6-6 6')
  );
