// Small pieces that the set-up, teams, calendar, settings and rollover pages share.
import { button, Component, details, div, el, li, p, summary, ul, unseen } from '../components/elements.js';
import { buttonRow, selectField } from '../components/controls.js';
import { loadStyle } from '../components/load_style.js';
import { heading, icon, linkButton } from '../components/pieces.js';
import { note } from './audience.js';
import { texts as officeTexts } from './texts/office.js';
import { toLeague } from '../shared/route.js';
import { texts } from './texts/shared.js';
import { Warnings } from './warnings.js';

loadStyle('/page/signed_in/setup.css');

const mostClashesShown = 2;

/** @typedef {{id: string, name: string}} TeamChoice */

export const page = (title, ...children) => div({ class: 'setup middle' }, heading(title), ...children);

/** The notes that say who sees a name, and who sees free text. */
export const publishedName = () => note(officeTexts.audience.PUBLIC_VALUE);
export const publishedText = () => note(officeTexts.audience.PUBLIC_TEXT);

/** A new step of a page starts at the top, as a new page does. */
export function showFromTop() {
  scrollTo(0, 0);
  document.getElementById('heading')?.focus({ preventScroll: true });
}

const cross = () => icon('M6 6l12 12', 'M18 6L6 18');

/** Fields with a button beside them that removes them; without `remove` there is no button. */
export const removable = (name, remove, ...fields) =>
  div(
    { class: 'setup-row' },
    div({ class: 'grow stack' }, ...fields),
    remove &&
      button({ type: 'button', class: 'icon-button', 'aria-label': texts.remove(name), onClick: remove }, cross())
  );

export const replaced = (list, at, item) => list.map((x, i) => (i === at ? item : x));

export const without = (list, at) => list.filter((_, i) => i !== at);

/** Options for `selectField`: the numbers from `first` to `last`. */
export const numberOptions = (first, last) =>
  Array.from({ length: last - first + 1 }, (_, i) => [String(first + i), String(first + i)]);

/** Calls `change` from within a form, which then counts as edited. */
function changeByButton(event, change) {
  event.currentTarget.dispatchEvent(new Event('input', { bubbles: true }));
  change();
}

/**
 * Chosen teams, each removed by a tap, and a list to add another.
 * @param {object} properties
 * @param {string} properties.name Of the list.
 * @param {string} properties.of What the teams belong to, for screen readers.
 * @param {TeamChoice[]} properties.teams
 * @param {string[]} properties.chosen
 * @param {(chosen: string[]) => void} properties.change
 * @param {number} [properties.fewest]
 */
export function teamChooser({ name, of, teams, chosen, change, fewest = 0 }) {
  const chip = ({ id, name: words }) =>
    button(
      {
        type: 'button',
        class: 'setup-chip',
        'aria-label': texts.remove(words),
        onClick: event => changeByButton(event, () => change(chosen.filter(x => x !== id)))
      },
      words,
      cross()
    );
  const shown = chosen.flatMap(id => teams.filter(x => x.id === id));
  const others = teams.filter(x => !chosen.includes(x.id));
  others.sort((x, y) => x.name.localeCompare(y.name));
  return div(
    { class: 'stack' },
    shown.length > 0 && ul({ class: 'setup-chips' }, ...shown.map(x => li({ key: x.id }, chip(x)))),
    selectField({
      label: unseen(texts.addTeamTo(of)),
      name,
      value: '',
      required: shown.length < fewest,
      options: [['', texts.addTeam], ...others.map(x => [x.id, x.name])],
      change: id => id && change([...chosen, id])
    })
  );
}

export const findDatesLink = where => linkButton(texts.findDates, toLeague(where, 'schedule', 'rearrange'), 'main');

/**
 * The season's clashes, and the way to resolve them. Many are folded, to keep the page in sight.
 * @param {Api.Clash[]} clashes
 */
export function clashesWithRemedy(where, clashes) {
  if (!clashes?.length) return null;
  const list = el(Warnings, { clashes });
  return div(
    { class: 'card stack season-clashes' },
    p({ class: 'summary-line', role: 'status' }, texts.fixturesClash(clashes.length)),
    buttonRow(findDatesLink(where)),
    clashes.length > mostClashesShown ? details({}, summary({}, texts.showClashes), list) : list
  );
}

/** A form that opens within a list. It takes the focus from the button that it replaces. */
export class InlineEditor extends Component {
  constructor(properties) {
    super(properties);
    this.focus = element => element?.focus();
  }

  render({ children }) {
    return div({ class: 'panel', tabindex: '-1', ref: this.focus }, children);
  }
}

/**
 * Holds the values of a form while it is edited. They start as `initial` and ignore later changes
 * of it, so a revision among them is the one that the user saw. `draw(values, change)` gives the form.
 */
export class Editing extends Component {
  constructor(properties) {
    super(properties);
    this.state = { values: properties.initial };
  }

  render({ draw }, { values }) {
    return draw(values, change => this.setState(x => ({ values: { ...x.values, ...change } })));
  }
}

/**
 * Sends commands one after the other, and stops at the first that fails.
 * @param {(() => Promise<any>)[]} steps Each gives an outcome of `send`, or nothing.
 */
export async function inTurn(steps) {
  let last = { ok: true, status: 200, body: {} };
  for (const step of steps) {
    last = (await step()) ?? last;
    if (!last.ok) break;
  }
  return last;
}

/** An outcome for something that the page itself refuses. */
export const refused = detail => ({ ok: false, status: 0, body: { detail } });
