// The form of the admin pages. Its fields come from components/controls.js.
import { action, buttonRow, problem } from '../components/controls.js';
import { button, classes, Component, el, form } from '../components/elements.js';
import { Consequences } from './consequences.js';
import { mayDiscard, unsaved } from './unsaved.js';
import { texts } from './texts/shared.js';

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
 * - `save()` gives the outcome of `send` or `ask` (outbox.js), or nothing to do nothing.
 * - `done(body)`, optional, gets the answer after a success.
 * - `submit`, optional, is the text of the main button.
 * - `isDestructive`, optional, makes that button red. The form must then name what it affects.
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

  render({ children, submit = texts.save, cancel, isDestructive }, { isBusy, isEdited, refused, confirm }) {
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
        : buttonRow(
            button(
              { type: 'submit', class: classes('button main', isDestructive && 'danger'), disabled: isBusy },
              isBusy ? texts.saving : submit
            ),
            cancel && action(texts.cancel, leave)
          )
    );
  }
}
