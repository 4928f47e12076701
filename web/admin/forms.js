// The pieces that the admin pages' forms are made of.
import {
  button,
  classes,
  Component,
  div,
  el,
  form,
  input,
  label,
  option,
  p,
  select,
  span,
  textarea
} from '../components/elements.js';
import { Consequences } from '../office/consequences.js';
import { mayDiscard, unsaved } from '../office/unsaved.js';
import { texts } from './texts/shared.js';

/**
 * @typedef {object} FieldProperties Any other property goes to the control, such as `required`.
 * @property {any} label
 * @property {string} name
 * @property {any} value
 * @property {(value: any) => void} change Gets the new value.
 * @property {any} [note] Shown below: a text, or an element such as `audienceNote` gives.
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
  labelled(
    rest.name,
    words,
    textarea({ rows: 4, ...rest, onInput: event => change(event.currentTarget.value) }),
    note
  );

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
 * @param {string} [kind] "main", "small", or both.
 * @param {object} [more] Other properties, such as `disabled`.
 */
export const action = (words, onClick, kind = '', more = {}) =>
  button({ type: 'button', class: classes('button', kind), onClick, ...more }, words);

/** Why something was refused; nothing for an empty text. */
export const problem = text => (text ? p({ class: 'bad-words', role: 'alert' }, text) : null);

/** What has just been saved, with buttons such as Undo; nothing for an empty text. */
export const confirmation = (text, ...more) =>
  text ? div({ class: 'confirmation', role: 'status' }, p({}, text), ...more) : null;

/**
 * Which form of a page is open once one has been saved. Another form may have been opened before
 * the reply arrived, and that one stays open.
 * @param {string | null} open The form that is open now.
 * @param {string | null} saved The form that was saved.
 * @param {string | null} [none] The page's value for no form.
 */
export const openAfterSave = (open, saved, none = '') => (open === saved ? none : open);

const isChoice = event => event.target.matches('select, [type=checkbox], [type=radio]');

/**
 * A form with its buttons. It is disabled while it saves, shows a refusal, and asks before edits
 * are lost or later cup matches are cancelled. Its children are the fields. Properties:
 * - `save()` gives the outcome of `send` or `ask` (office/outbox.js), or nothing to do nothing.
 * - `done(body)`, optional, gets the answer after a success.
 * - `submit`, optional, is the text of the main button.
 * - `isUnsaved`, optional, says that the form starts with input that must not be lost.
 * - `cancel()`, optional, adds a Cancel button.
 */
export class Form extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isBusy: false, isEdited: Boolean(properties.isUnsaved), refused: '', confirm: null };
  }

  /**
   * @param {HTMLFormElement} whole
   * @param {() => any} save
   */
  async submit(whole, save) {
    if (this.state.isBusy) return;
    this.setState({ isBusy: true, refused: '', confirm: null });
    const outcome = await save();
    const confirm = outcome?.confirm && (() => this.submit(whole, outcome.confirm));
    const refused = outcome && !outcome.ok ? (outcome.body?.detail ?? texts.failed) : '';
    this.setState({ isBusy: false, refused, confirm, ...(outcome?.ok ? { isEdited: false } : {}) });
    if (!outcome?.ok) return;
    // `done` may leave the page before the form is drawn again.
    whole.dataset.unsaved = 'no';
    this.props.done?.(outcome.body);
  }

  render({ children, submit = texts.save, cancel }, { isBusy, isEdited, refused, confirm }) {
    // A confirmation would send what the form held before this edit.
    const unconfirmed = confirm ? { refused: '', confirm: null } : {};
    const edit = () => this.setState({ isEdited: true, ...unconfirmed });
    const leave = event => {
      const isKept = isEdited && !mayDiscard(event.currentTarget.form.parentNode);
      if (!isKept) cancel();
    };
    return form(
      {
        class: 'stack',
        ...unsaved(isEdited && !isBusy),
        // Drawing between a box's or a list's `input` and `change` events would reset it.
        onInput: event => isChoice(event) || edit(),
        onChange: event => isChoice(event) && edit(),
        onSubmit: event => {
          event.preventDefault();
          this.submit(event.currentTarget, this.props.save);
        }
      },
      children,
      !confirm && problem(refused),
      confirm
        ? el(Consequences, { sentence: refused, confirm, cancel: () => this.setState(unconfirmed) })
        : div(
            { class: 'form-buttons' },
            button(
              { type: 'submit', class: 'button main', disabled: isBusy },
              isBusy ? texts.saving : submit
            ),
            cancel && action(texts.cancel, leave)
          )
    );
  }
}
