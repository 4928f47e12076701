// Fixtures and results: those of a round, a month or a team, or all of a season. Each view has an
// address of its own.
import {
  a,
  button,
  div,
  el,
  h2,
  label,
  nav,
  option,
  section,
  select,
  ul,
  unseen
} from './components/elements.js';
import { read } from './components/data.js';
import { texts } from './components/language.js';
import { divisionHeading } from './division_heading.js';
import { readGrounds, venueText } from './grounds.js';
import { byDay, matchLine } from './match_list.js';
import { isSuperseded } from './match_rules.js';
import { empty, icon, instead } from './components/pieces.js';
import { progress } from './league_pieces.js';
import { nextStep } from './next_step.js';
import { PageTools } from './page_tools.js';
import { go, leaguePath, toLeague } from './route.js';
import { navLink } from './components/address.js';
import { day, month } from './words.js';

/**
 * @typedef {object} Rounds
 * @property {{name: string, words: string, fixtures: any[]}[]} all `name` is for the address.
 * @property {number} current The round that is being played.
 */

/** The rounds in the order of the list, with their fixtures. */
function roundsOf(fixtures) {
  const out = new Map();
  for (const x of fixtures) {
    const name = x.round || texts.fixtures.withoutRound;
    if (!out.has(name)) out.set(name, { name, fixtures: [], playOff: x.play_off });
    out.get(name).fixtures.push(x);
  }
  return [...out.values()];
}

/**
 * A division's current round is the last one that has begun.
 * @returns {Rounds}
 */
function roundsOfDivision(fixtures) {
  const all = roundsOf(fixtures).map(x => ({ ...x, words: texts.round(x.name) }));
  const begun = all.map(x => x.fixtures.some(y => y.score)).lastIndexOf(true);
  return { all, current: Math.max(0, begun) };
}

/**
 * @typedef {object} View One choice of matches.
 * @property {string} kind
 * @property {any[]} fixtures
 * @property {{key: string, words: string}[]} choices What there is to choose from.
 * @property {number} at The choice.
 * @property {(key: string) => string} address
 * @property {boolean} [isUsual] The view that one sees without choosing.
 */

const monthsOf = fixtures =>
  [...new Set(fixtures.map(x => x.date.slice(0, 7)).filter(Boolean))].sort();

/** @returns {View} */
function viewOf(where, { fixtures, teams }, roundsIn) {
  const all = toLeague(where, 'fixtures');
  const query = name => key => `${all}?${name}=${encodeURIComponent(key)}`;
  if (where.query.has('all'))
    return { kind: 'all', fixtures, choices: [], at: 0, address: () => `${all}?all=1` };
  if (where.query.has('team')) {
    const choices = [...teams]
      .sort((x, y) => x.name.localeCompare(y.name))
      .map(x => ({ key: x.team, words: x.name }));
    const at = Math.max(
      0,
      choices.findIndex(x => x.key === where.query.get('team'))
    );
    const team = choices[at]?.key;
    return {
      kind: 'team',
      fixtures: fixtures.filter(x => x.home === team || x.away === team),
      choices,
      at,
      address: query('team')
    };
  }
  if (where.query.has('month')) {
    const months = monthsOf(fixtures);
    const wanted = where.query.get('month') ?? '';
    // Without a month it is that of the last result.
    const last = fixtures.filter(x => x.score && x.date).sort(byDay).at(-1)?.date.slice(0, 7);
    const at = Math.max(0, months.indexOf(months.includes(wanted) ? wanted : (last ?? '')));
    return {
      kind: 'month',
      fixtures: fixtures.filter(x => x.date.startsWith(months[at] ?? '-')),
      choices: months.map(x => ({ key: x, words: month(x) })),
      at,
      address: query('month')
    };
  }
  const { all: rounds, current: present } = roundsIn(fixtures);
  const chosen = rounds.findIndex(x => x.name === where.rest[0]);
  const at = chosen < 0 ? present : chosen;
  const words = texts.fixtures;
  return {
    kind: 'round',
    fixtures: rounds[at].fixtures,
    choices: rounds.map(x => ({
      key: x.name,
      words:
        x.words +
        (x.fixtures.every(y => y.score)
          ? ''
          : x.fixtures.some(y => y.score)
            ? words.underWay
            : words.toCome)
    })),
    at,
    address: x => toLeague(where, 'fixtures', x),
    isUsual: chosen < 0 || chosen === present
  };
}

/** @param {{view: View, where: any}} properties */
function Chooser({ view, where }) {
  const words = texts.fixtures;
  const { kind, choices, at, address, isUsual = true } = view;
  if (!choices.length) return null;
  const step = (index, name, drawing) =>
    name &&
    button(
      {
        type: 'button',
        class: 'icon-button',
        disabled: !choices[index],
        onClick: () => go(address(choices[index].key)),
        'aria-label': name
      },
      icon(drawing)
    );
  return div(
    { class: 'toolbar' },
    step(at - 1, words.previous[kind], 'M15 5l-7 7 7 7'),
    label(
      { class: 'field grow' },
      unseen(words.views[kind]),
      select(
        { value: String(at), onChange: x => go(address(choices[x.currentTarget.value].key)) },
        ...choices.map((x, i) => option({ key: i, value: String(i) }, x.words))
      )
    ),
    step(at + 1, words.following[kind], 'M9 5l7 7-7 7'),
    !isUsual && a({ class: 'button', href: toLeague(where, 'fixtures') }, words.current)
  );
}

/**
 * @param {{where: any, roundsIn?: (fixtures: any[]) => Rounds, roundNote?: Function}} properties
 *   A cup has its own rounds, and `roundNote` names a match's round in a kind of view.
 */
export function FixturesPage({ where, roundsIn = roundsOfDivision, roundNote }) {
  const words = texts.fixtures;
  const source = read(leaguePath(where) + 'fixtures');
  const missing = instead(source, words.theFixtures, 10);
  if (missing) return div({}, divisionHeading(where, words.title), missing);
  const fixtures = source.data.fixtures.filter(x => !isSuperseded(x));
  if (!fixtures.length)
    return div({}, divisionHeading(where, words.title), empty(words.none, words.noneHelp, nextStep(where, 'fixtures')));
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  const groundOf = readGrounds(where);
  const view = viewOf(where, { ...source.data, fixtures }, roundsIn);
  const noteOf = x =>
    [roundNote?.(x, view.kind), venueText(x, groundOf(x))].filter(Boolean).join(' · ');
  const played = view.fixtures.filter(x => x.score).length;
  const days = new Map();
  for (const x of [...view.fixtures].sort(byDay)) days.set(x.date, [...(days.get(x.date) ?? []), x]);
  const all = toLeague(where, 'fixtures');
  const kinds = { round: all, month: `${all}?month=`, team: `${all}?team=`, all: `${all}?all=1` };
  // On paper the choice is a title.
  const chosen = view.choices[view.at]?.words;
  return div(
    {},
    divisionHeading(
      where,
      words.title,
      progress(played, view.fixtures.length, words.played(played, view.fixtures.length)),
      el(PageTools, {})
    ),
    nav(
      { class: 'tabs', 'aria-label': words.kinds },
      ...Object.entries(kinds).map(([kind, href]) =>
        navLink({ href, key: kind }, kind === view.kind, words.views[kind])
      )
    ),
    el(Chooser, { view, where }),
    chosen && h2({ class: 'on-paper-only' }, chosen),
    view.fixtures.length === 0
      ? empty(words.noneHere, words.noneHereHelp)
      : div(
          { class: 'days' },
          ...[...days].map(([date, list]) =>
            section(
              { class: 'card', key: date, 'aria-label': date ? day(date) : words.noDay },
              h2({ class: 'day' }, date ? day(date) : words.noDay),
              ul({ class: 'matches' }, ...list.map(x => matchLine(where, names, x, noteOf(x))))
            )
          )
        )
  );
}
