// Erasing a person: the preview, the confirmation and the progress.
import { action, buttonRow, checkField, confirmation, hint, problem, textField } from '../components/controls.js';
import { a, Component, div, el, h2, li, p, section, ul } from '../components/elements.js';
import { heading, instead, linkButton } from '../components/pieces.js';
import { refreshLeague } from '../shared/league_data.js';
import { refreshAccounts } from '../signed_in/catalogue.js';
import { go, toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { choiceFields, erasureChoices, nameAndDetail, namesakeWarning, placeOf } from './mentions.js';
import { askAboutPeople } from '../signed_in/person_decisions.js';
import { personAddress, personPath } from './person_requests.js';
import { refused } from '../signed_in/setup_pieces.js';
import { holderName } from '../signed_in/account_names.js';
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
export class ErasurePage extends Component {
  constructor(properties) {
    super(properties);
    // `asked` has the further words and duplicates of the preview, and `typed` the words in the field.
    this.state = {
      source: {},
      typed: '',
      asked: /** @type {{also: string[], with: string[]}} */ ({ also: [], with: [] }),
      chosen: {},
      isUpdating: false,
      isSure: false,
      failure: '',
      stage: '',
      unreleased: []
    };
    this.path = personPath(properties.where, properties.id);
    this.timer = 0;
    this.isGone = false;
  }

  /** An erasure may be under way, or complete, when the page is opened again. */
  async componentDidMount() {
    const { ok, status, body } = await askAboutPeople(this.path + '/erasure-preview', {});
    if (ok && body.listed_as_one.length > 0) await this.updatePreview({ with: body.listed_as_one });
    const source = ok ? { data: body } : { problem: { status, sentence: body.detail } };
    this.setState(x => (x.source.data ? {} : { source }));
    if (!ok) this.poll();
  }

  componentWillUnmount() {
    this.isGone = true;
    clearTimeout(this.timer);
  }

  /** @param {{also?: string[], with?: string[]}} change */
  async updatePreview(change) {
    const asked = { ...this.state.asked, ...change };
    this.setState({ isUpdating: true });
    const { ok, body } = await askAboutPeople(this.path + '/erasure-preview', asked);
    this.setState({
      isUpdating: false,
      ...(ok ? { source: { data: body }, asked } : {}),
      failure: ok ? '' : body.detail
    });
  }

  erase() {
    const { typed, asked, chosen, source, isUpdating } = this.state;
    if (isUpdating || wordsIn(typed).join() !== asked.also.join()) return refused(texts.previewFirst);
    const choices = choiceFields(source.data.mentions, chosen);
    return askAboutPeople(this.path + '/erasure', { ...asked, ...choices, confirm: this.props.id });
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
  namesakes(x) {
    const { asked, isUpdating } = this.state;
    const isDuplicate = other => x.duplicates.includes(other.id) || asked.with.includes(other.id);
    const duplicates = x.namesakes.filter(isDuplicate);
    const choose = (id, isErased) =>
      this.updatePreview({ with: isErased ? [...asked.with, id] : asked.with.filter(other => other !== id) });
    return [
      duplicates.length > 0 && hint(texts.duplicates),
      duplicates.map(other =>
        checkField({
          label: texts.eraseToo(nameAndDetail(other)),
          name: `with-${other.id}`,
          value: asked.with.includes(other.id),
          disabled: isUpdating,
          change: value => choose(other.id, value)
        })
      ),
      namesakeWarning(
        this.props.where,
        x.namesakes.filter(other => !isDuplicate(other))
      )
    ];
  }

  /** @param {Api.PersonErasurePreview} x */
  mentions(x) {
    const { typed, chosen, isUpdating, failure } = this.state;
    const choose = (id, value) => this.setState(state => ({ chosen: { ...state.chosen, [id]: value } }));
    return section(
      { class: 'card stack', 'aria-label': personTexts.mentions.title },
      h2({}, personTexts.mentions.title),
      p({ class: 'quiet' }, x.mentions.length > 0 ? texts.mentionsHelp : texts.noMentions),
      !x.takes_choices && x.mentions.length > 0 && hint(texts.upgradeFirst),
      x.mentions.length > 0 && erasureChoices(x, chosen, choose),
      x.omitted > 0 && hint(texts.omitted(x.omitted)),
      textField({
        label: texts.also,
        name: 'also',
        value: typed,
        autocomplete: 'off',
        note: texts.alsoHelp,
        change: value => this.setState({ typed: value })
      }),
      buttonRow(
        action(texts.updatePreview, () => this.updatePreview({ also: wordsIn(typed) }), '', { disabled: isUpdating })
      ),
      problem(failure)
    );
  }

  /** @param {Api.PersonErasurePreview} x */
  preview(x) {
    const { where, id } = this.props;
    const { isSure } = this.state;
    return [
      section(
        { class: 'card stack' },
        this.namesakes(x),
        listOf(texts.names(x.replacement), x.names),
        ...['details', 'squads', 'applications'].map(name => listOf(texts.lists[name], x[name])),
        ...['deleted_accounts', 'shared_accounts'].map(name => listOf(texts.lists[name], x[name].map(holderName))),
        listOf(
          texts.lists.kept,
          x.kept_names.map(kept => `${placeOf(kept)}: ${kept.text}`)
        ),
        p({}, texts.resultsKept)
      ),
      this.mentions(x),
      section(
        { class: 'card stack' },
        listOf(texts.outOfReach, texts.copies),
        el(
          Form,
          {
            save: () => this.erase(),
            done: body => this.follow(body),
            submit: texts.submit,
            isDestructive: true,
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
