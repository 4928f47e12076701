// The dates on which a referee is unavailable, for the referee or the league to edit.
import { texts as refereeTexts } from './texts/referees.js';
import { action, buttonRow, pair, problem, row, rowList, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { button, Component, div, el, form, p } from '../components/elements.js';
import { card, instead } from '../components/pieces.js';
import { pyramidOfAccount } from '../signed_in/catalogue.js';
import { latest, lost, refusal, send } from '../signed_in/outbox.js';
import { today } from '../signed_in/weeks.js';
import { day } from '../shared/words.js';

const texts = refereeTexts.availability;

/** @typedef {{start: string, end: string}} Dates `end` is empty for a single day. */

/**
 * @typedef {object} Referee
 * @property {string} account
 * @property {string} [pyramid] The league, for an account that belongs to none.
 */

/** @param {Referee} referee */
function pathOf({ account, pyramid = '' }) {
  const league = encodeURIComponent(pyramidOfAccount(account) || pyramid);
  return `/v1/pyramids/${league}/referees/${encodeURIComponent(account)}/availability`;
}

/** @param {Dates} dates */
const datesText = ({ start, end }) => (end ? texts.period(day(start), day(end)) : day(start));

/** Properties: `add(dates)` and `cancel()`. */
class DatesForm extends Component {
  state = { start: '', end: '' };

  render({ add, cancel }, { start, end }) {
    const field = (name, more) =>
      textField({
        type: 'date',
        name: `unavailable-${name}`,
        label: texts[name],
        value: this.state[name],
        change: value => this.setState({ [name]: value }),
        ...more
      });
    const onSubmit = event => {
      event.preventDefault();
      add({ start, end: end === start ? '' : end });
    };
    return form(
      { class: 'stack', onSubmit },
      pair(field('start', { required: true, min: today() }), field('end', { min: start || today() })),
      buttonRow(button({ type: 'submit', class: 'button main' }, texts.save), action(texts.cancel, cancel))
    );
  }
}

/** The list and its form. Its properties are a Referee. Past dates are dropped at the next save. */
export class UnavailableDates extends Component {
  state = { isAdding: false };

  /** @param {Dates[]} unavailable */
  save(unavailable) {
    const path = pathOf(this.props);
    // An earlier entry from this device changes the revision before this one arrives.
    const seen = latest(path) ? {} : { revision: read(path).data.revision };
    send({ method: 'PUT', path, body: { unavailable, ...seen }, about: path, label: texts.title });
    this.setState({ isAdding: false });
  }

  render(referee, { isAdding }) {
    const path = pathOf(referee);
    const source = read(path);
    if (!source.data) return instead(source, texts.theDates, 2);
    const entered = latest(path);
    /** @type {Dates[]} */
    const all = (entered?.body ?? source.data).unavailable
      .filter(x => (x.end || x.start) >= today())
      .sort((x, y) => x.start.localeCompare(y.start));
    const remove = dates =>
      action(texts.remove, () => this.save(all.filter(x => x !== dates)), 'small', {
        'aria-label': texts.removeOf(datesText(dates))
      });
    return div(
      { class: 'stack' },
      all.length > 0 ? rowList(all, x => row({ title: datesText(x) }, remove(x))) : p({}, texts.none),
      entered?.state === 'waiting' &&
        p({ class: 'quiet', role: 'status' }, lost() ? refereeTexts.waiting : refereeTexts.saving),
      problem(refusal(path) && refereeTexts.notSaved(refusal(path)?.sentence)),
      isAdding
        ? el(DatesForm, {
            add: dates => this.save([...all, dates]),
            cancel: () => this.setState({ isAdding: false })
          })
        : buttonRow(action(texts.add, () => this.setState({ isAdding: true })))
    );
  }
}

/**
 * The card on a referee's own page.
 * @param {Referee} referee
 */
export const Availability = referee =>
  card(texts.title, p({ class: 'quiet' }, texts.help, ' ', texts.appointed), el(UnavailableDates, referee));
