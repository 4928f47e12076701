// How long the league keeps the data of people who have left: the page in Settings, and the banner
// that tells administrators about coming erasures.
import { action, confirmation, hint, problem, row, rowList, selectField } from '../components/controls.js';
import { load, read } from '../components/data.js';
import { Component, div, el, p } from '../components/elements.js';
import { dates } from '../components/formats.js';
import { card, instead, linkButton, notice } from '../components/pieces.js';
import { ask } from '../office/outbox.js';
import { toLeague } from '../route.js';
import { Form } from './forms.js';
import { pyramidPath } from './league_season.js';
import { texts } from './texts/retention.js';

const monthsInYear = 12;
const offeredMonths = [0, 6, 12, 24, 36, 60, 72, 120];

const readRetention = where => read(pyramidPath(where) + 'retention');

const dateText = ms => dates('retention', { dateStyle: 'long' }).format(Number(ms));

function periodText(months) {
  if (months === 0) return texts.forEver;
  return months % monthsInYear === 0 ? texts.years(months / monthsInYear) : texts.months(months);
}

/** The people with a notice, the earliest first. */
const dueOf = retention =>
  retention.people.filter(x => Number(x.erase_ms) > 0).sort((x, y) => x.erase_ms - y.erase_ms);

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
  const retention = where.page === 'weekend' && readRetention(where).data;
  const due = retention ? dueOf(retention) : [];
  if (due.length === 0) return null;
  return notice(
    'sign',
    texts.task(due.length),
    texts.taskHelp(dateText(due[0].erase_ms)),
    linkButton(texts.viewList, toLeague(where, 'settings', 'retention'))
  );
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

  lists(retention) {
    const nameOf = readNames(this.props.where, retention);
    const button = (x, words, label, months) =>
      action(words, () => this.extend(x.person, months), 'small', { 'aria-label': label(nameOf(x)) });
    const dueRow = x =>
      row(
        {
          title: nameOf(x),
          detail: x.erasing ? texts.erasing : texts.dates(dateText(x.left_ms), dateText(x.erase_ms))
        },
        !x.erasing && button(x, texts.keep, texts.keepPerson, monthsInYear)
      );
    const keptRow = x =>
      row(
        { title: nameOf(x), detail: texts.keptUntil(dateText(x.kept_until_ms)) },
        button(x, texts.stopKeeping, texts.stopKeepingPerson, 0)
      );
    const due = dueOf(retention);
    const kept = retention.people.filter(x => !due.includes(x));
    const isChecking = Number(retention.next_check_ms) <= Date.now();
    return [
      retention.months > 0 &&
        card(
          texts.due,
          due.length > 0
            ? [hint(texts.dueHelp), rowList(due, dueRow, x => x.person)]
            : p({}, isChecking ? texts.checking : texts.nobodyDue),
          retention.waiting > 0 && p({}, texts.waiting(retention.waiting))
        ),
      kept.length > 0 && card(texts.kept, rowList(kept, keptRow, x => x.person))
    ];
  }

  render({ where }, { refused }) {
    const source = readRetention(where);
    if (!source.data) return instead(source, texts.theSetting);
    return [this.periodForm(source.data), problem(refused), ...this.lists(source.data)];
  }
}

const readNames = () => x => x.person;
