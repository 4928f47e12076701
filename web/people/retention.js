// How long the league keeps the data of people who have left: the page in Settings, and the banner
// that tells administrators about coming erasures.
import { action, confirmation, hint, problem, row, rowList, selectField } from '../components/controls.js';
import { load, read } from '../components/data.js';
import { a, Component, div, el, p } from '../components/elements.js';
import { dates } from '../components/formats.js';
import { card, instead, linkButton, notice } from '../components/pieces.js';
import { ask } from '../signed_in/outbox.js';
import { toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { pyramidPath } from '../signed_in/league_season.js';
import { askAboutPeople } from '../signed_in/person_decisions.js';
import { personAddress } from './person_requests.js';
import { texts } from './texts/retention.js';

const monthsInYear = 12;
/** One page of a search for people. */
const peoplePerRequest = 50;
const offeredMonths = [0, 6, 12, 24, 36, 60, 72, 120];

export const readRetention = where => read(`${pyramidPath(where)}retention`);

const dateText = ms => dates('retention', { dateStyle: 'long' }).format(Number(ms));

function periodText(months) {
  if (months === 0) return texts.forEver;
  return months % monthsInYear === 0 ? texts.years(months / monthsInYear) : texts.months(months);
}

/**
 * The people with a notice, the earliest first.
 * @param {Api.Retention} retention
 */
const dueOf = retention =>
  retention.people.filter(x => Number(x.erase_ms) > 0).sort((x, y) => Number(x.erase_ms) - Number(y.erase_ms));

/** Not sent through the queue of unsent entries, which could deliver it days later. */
async function change(where, method, suffix, body) {
  const source = readRetention(where);
  const outcome = await ask({ method, path: source.url + suffix, body });
  source.isOutrun = source.loading;
  await load(source);
  return outcome;
}

/** Properties: `where`. It shows on This week, also while the league has no matches. */
export function RetentionBanner({ where }) {
  const retention = readRetention(where).data;
  const due = retention ? dueOf(retention) : [];
  if (due.length === 0) return null;
  return notice(
    'sign',
    texts.task(due.length),
    texts.taskHelp(dateText(due[0].erase_ms)),
    linkButton(texts.viewList, toLeague(where, 'settings', 'retention'))
  );
}

/** @typedef {{people: Api.RetainedPerson[], where: any, extend: Function}} RetainedPeopleProperties */

/**
 * The notices hold only IDs, so it asks for the names. Properties: `where`, `people`, `extend(id, months)`.
 * @extends {Component<RetainedPeopleProperties>}
 */
class RetainedPeople extends Component {
  constructor(properties) {
    super(properties);
    this.state = { count: peoplePerRequest, failure: '' };
    /** @type {Map<string, string>} By ID. Empty while it is being read. */
    this.names = new Map();
  }

  componentDidMount() {
    this.loadNames();
  }

  componentDidUpdate() {
    this.loadNames();
  }

  async loadNames() {
    const shown = this.props.people.slice(0, this.state.count).map(x => x.person);
    const ids = shown.filter(x => !this.names.has(x)).slice(0, peoplePerRequest);
    if (ids.length === 0) return;
    for (const id of ids) this.names.set(id, '');
    const { ok, body } = await askAboutPeople(`${pyramidPath(this.props.where)}people/search`, { ids });
    for (const id of ids)
      this.names.set(id, ok ? (body.people.find(x => x.ids.includes(id))?.name ?? texts.alreadyErased) : id);
    this.setState({ failure: ok ? '' : body.detail });
  }

  /** @param {Api.RetainedPerson} x */
  personRow(x) {
    const { where, extend } = this.props;
    const name = this.names.get(x.person) || '…';
    const title = a({ href: personAddress(where, x.person) }, name);
    const button = (words, months) =>
      action(words, () => extend(x.person, months), 'small', { 'aria-label': `${words}: ${name}` });
    if (x.erasing) return row({ title, detail: texts.erasing });
    return Number(x.erase_ms) > 0
      ? row({ title, detail: texts.dates(dateText(x.left_ms), dateText(x.erase_ms)) }, button(texts.keep, monthsInYear))
      : row({ title, detail: texts.keptUntil(dateText(x.kept_until_ms)) }, button(texts.stopKeeping, 0));
  }

  /** @param {this['props']} properties */
  render({ people }, { count, failure }) {
    return [
      problem(failure),
      rowList(
        people.slice(0, count),
        x => this.personRow(x),
        x => x.person
      ),
      people.length > count &&
        action(texts.showMore(people.length - count), () => this.setState({ count: count + peoplePerRequest }))
    ];
  }
}

/** Properties: `where`. */
export class RetentionPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { chosen: null, saved: '', refused: '' };
  }

  async extend(person, months) {
    const { ok, body } = await change(this.props.where, 'POST', '/extensions', { person, months });
    this.setState({ saved: '', refused: ok ? '' : body.detail });
  }

  /** @param {Api.Retention} retention */
  periodForm({ months }) {
    const chosen = this.state.chosen ?? months;
    const choices = [...new Set([...offeredMonths, months])].sort((x, y) => x - y);
    const save = () => change(this.props.where, 'PUT', '', { months: chosen });
    const done = () =>
      this.setState({ chosen: null, saved: chosen ? texts.savedOn(periodText(chosen)) : texts.savedOff });
    const field = selectField({
      label: texts.period,
      name: 'months',
      value: String(chosen),
      options: choices.map(x => [String(x), periodText(x)]),
      change: value => this.setState({ chosen: Number(value), saved: '' })
    });
    return div(
      { class: 'card stack' },
      p({}, texts.help),
      el(Form, { save, done }, field, hint(texts.periodHelp)),
      confirmation(this.state.saved)
    );
  }

  render({ where }, { refused }) {
    const source = readRetention(where);
    const retention = source.data;
    if (!retention) return instead(source, texts.theSetting);
    const due = dueOf(retention);
    const kept = retention.people.filter(x => Number(x.erase_ms) === 0);
    /** @param {Api.RetainedPerson[]} people */
    const list = people => el(RetainedPeople, { where, people, extend: (...x) => this.extend(...x) });
    const isChecking = Number(retention.next_check_ms) <= Date.now();
    return [
      this.periodForm(retention),
      problem(refused),
      retention.months > 0 &&
        card(
          texts.due,
          p({}, due.length > 0 ? texts.dueHelp : isChecking ? texts.checking : texts.nobodyDue),
          due.length > 0 && list(due),
          retention.waiting > 0 && p({}, texts.waiting(retention.waiting))
        ),
      kept.length > 0 && card(texts.kept, list(kept))
    ];
  }
}
