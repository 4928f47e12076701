// Erasing a person: the preview, the confirmation and the progress.
import { action, buttonRow, checkField, confirmation, hint, problem, textField } from '../components/controls.js';
import { a, div, el, h2, li, p, section, ul } from '../components/elements.js';
import { heading, instead, linkButton } from '../components/pieces.js';
import { refreshLeague } from '../shared/league_data.js';
import { refreshAccounts } from '../signed_in/catalogue.js';
import { go, toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { askAboutPeople, Loading, personAddress, personPath } from './person_requests.js';
import { refused } from '../signed_in/setup_pieces.js';
import { texts as personTexts } from './texts/persons.js';

const texts = personTexts.erasure;
const pollMs = 1000;

const listOf = (title, items = []) =>
  items.length > 0 && div({ key: title }, h2({}, title), ul({}, ...items.map(x => li({}, x))));

const wordsIn = text =>
  text
    .split(',')
    .map(x => x.trim())
    .filter(Boolean);

/** Properties: `where` and `id`. Give it a `key` that changes with the id. */
export class ErasurePage extends Loading {
  constructor(properties) {
    super(properties);
    // `also` has the further words that the preview was made with, and `typed` those in the field.
    this.state = { source: {}, typed: '', also: [], isSure: false, failure: '', stage: '', unreleased: [] };
    this.path = personPath(properties.where, properties.id);
    this.timer = 0;
    this.isGone = false;
  }

  /** An erasure may be under way, or complete, when the page is opened again. */
  async componentDidMount() {
    if (!(await this.load(this.path + '/erasure-preview', {}))) this.poll();
  }

  componentWillUnmount() {
    this.isGone = true;
    clearTimeout(this.timer);
  }

  async updatePreview() {
    const also = wordsIn(this.state.typed);
    const { ok, body } = await askAboutPeople(this.path + '/erasure-preview', { also });
    this.setState(ok ? { source: { data: body }, also, failure: '' } : { failure: body.detail });
  }

  erase() {
    const { typed, also } = this.state;
    if (wordsIn(typed).join() !== also.join()) return refused(texts.previewFirst);
    return askAboutPeople(this.path + '/erasure', { also, confirm: this.props.id });
  }

  follow({ stage, unreleased = this.state.unreleased }) {
    this.setState({ stage, unreleased });
    if (stage !== 'ERASURE_COMPLETE') {
      if (!this.isGone) this.timer = setTimeout(() => this.poll(), pollMs);
      return;
    }
    refreshLeague();
    refreshAccounts();
  }

  async poll() {
    const { ok, body } = await askAboutPeople(this.path + '/erasure');
    if (ok || this.state.stage) this.follow(ok ? body : this.state);
  }

  progress() {
    const { stage, unreleased } = this.state;
    const isComplete = stage === 'ERASURE_COMPLETE';
    return section(
      { class: 'card stack' },
      isComplete ? confirmation(texts.stages[stage]) : p({ role: 'status' }, texts.stages[stage]),
      !isComplete && p({ class: 'quiet' }, texts.continues),
      listOf(texts.unreleased, unreleased),
      listOf(texts.outOfReach, texts.copies),
      buttonRow(linkButton(personTexts.allPeople, toLeague(this.props.where, 'people', 'everyone')))
    );
  }

  /** @param {Api.PersonErasurePreview} x */
  preview(x) {
    const { where, id } = this.props;
    const { typed, isSure, failure } = this.state;
    return [
      section(
        { class: 'card stack' },
        x.duplicates.length > 0 && hint(texts.duplicates),
        listOf(texts.names(x.replacement), x.names),
        ...['details', 'squads', 'deleted_accounts', 'shared_accounts', 'texts', 'possible_texts', 'kept'].map(name =>
          listOf(texts.lists[name], x[name])
        ),
        x.omitted > 0 && hint(texts.omitted(x.omitted)),
        p({}, texts.resultsKept),
        textField({
          label: texts.also,
          name: 'also',
          value: typed,
          autocomplete: 'off',
          note: texts.alsoHelp,
          change: value => this.setState({ typed: value })
        }),
        buttonRow(action(texts.updatePreview, () => this.updatePreview())),
        problem(failure)
      ),
      section(
        { class: 'card stack' },
        listOf(texts.outOfReach, texts.copies),
        el(
          Form,
          {
            save: () => this.erase(),
            done: body => this.follow(body),
            submit: texts.submit,
            cancel: () => go(personAddress(where, id))
          },
          checkField({
            label: texts.sure,
            name: 'sure',
            value: isSure,
            required: true,
            change: value => this.setState({ isSure: value })
          })
        )
      )
    ];
  }

  render({ where, id }, { source, stage }) {
    return div(
      { class: 'middle person-page' },
      heading(personTexts.erase),
      !stage && p({}, a({ href: personAddress(where, id) }, texts.back)),
      stage ? this.progress() : (instead(source, texts.thePreview) ?? this.preview(source.data))
    );
  }
}
