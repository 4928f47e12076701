// Deleting a league: the form in Settings, and the banner that its administrators see until then.
import { action, problem, textField } from '../components/controls.js';
import { load, read } from '../components/data.js';
import { a, Component, div, el, p } from '../components/elements.js';
import { dates } from '../components/formats.js';
import { instead, notice } from '../components/pieces.js';
import { ask } from '../signed_in/outbox.js';
import { toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { pyramidPath } from '../signed_in/league_season.js';
import { refused } from '../signed_in/setup_pieces.js';
import { holderName } from '../signed_in/account_names.js';
import { texts as settingsTexts } from './texts/settings.js';

const texts = settingsTexts.deletion;

const readDeletion = where => read(`${pyramidPath(where)}deletion`);

/** @param {Api.LeagueDeletion} deletion */
const isRequested = deletion => deletion.stage !== 'NO_DELETION';

/** Not sent through the queue of unsent entries, which could deliver it days later. */
async function change(where, method, body) {
  const source = readDeletion(where);
  const outcome = await ask({ method, path: source.url, body });
  source.isOutrun = source.loading;
  await load(source);
  return outcome;
}

/** Properties: `where`. */
export class DeletionBanner extends Component {
  constructor(properties) {
    super(properties);
    this.state = { failure: '' };
  }

  async cancel() {
    const outcome = await change(this.props.where, 'DELETE');
    this.setState({ failure: outcome.ok ? '' : outcome.body.detail });
  }

  render({ where }, { failure }) {
    const deletion = readDeletion(where).data;
    if (!deletion || !isRequested(deletion)) return null;
    const format = dates('deletion', { dateStyle: 'long', timeStyle: 'short' });
    return notice(
      'bad',
      texts.due(format.format(Number(deletion.due_ms))),
      texts.untilThen(holderName(deletion.requested_by)),
      action(texts.cancel, () => this.cancel()),
      problem(failure)
    );
  }
}

const tidy = name => name.trim().replace(/\s+/gu, ' ').replaceAll('’', "'").toLowerCase();

/** Properties: `where` and `season`, the LeagueSeason. */
export class DeletionForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { typed: '' };
  }

  render({ where, season }, { typed }) {
    const deletion = readDeletion(where);
    if (!deletion.data) return instead(deletion, settingsTexts.theSettings);
    const { pyramid, settings } = season.league;
    const name = settings?.name || pyramid;
    const save = () =>
      tidy(typed) === tidy(name) ? change(where, 'POST', { confirm: pyramid }) : refused(texts.wrongName(name));
    const field = textField({
      label: texts.typeName(name),
      name: 'confirm',
      value: typed,
      required: true,
      autocomplete: 'off',
      change: value => this.setState({ typed: value })
    });
    const done = () => this.setState({ typed: '' });
    return div(
      { class: 'card stack' },
      p({}, texts.whatGoes(name)),
      p({}, a({ href: toLeague(where, 'settings', 'data') }, texts.keepCopy)),
      !isRequested(deletion.data) && [
        p({}, texts.gracePeriod),
        el(Form, { save, done, submit: texts.submit, isDestructive: true }, field)
      ]
    );
  }
}
