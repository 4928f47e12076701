// The sections of the rules form. Each takes the form's values and a function that changes some.
import { action, checkField, numberField, pair, selectField, textField } from '../components/controls.js';
import { div, fieldset, legend, li, ol, p, span } from '../components/elements.js';
import { texts } from './texts/rules.js';

/** As on the server. */
const mostBonuses = 8;

const group = (name, ...fields) => fieldset({ class: 'group' }, legend({}, name), ...fields);
const note = words => p({ class: 'quiet' }, words);

/** The properties that tie a field to one of the values. */
const bound = (values, set, name, label) => ({
  name,
  label,
  value: values[name],
  change: x => set({ [name]: x })
});

const number = (values, set, name, label) =>
  numberField({ ...bound(values, set, name, label), required: true, maxlength: 3 });

export const pointsFields = (values, set) =>
  group(
    texts.points,
    pair(...['win', 'draw', 'loss'].map(x => number(values, set, x, texts[x]))),
    checkField(bound(values, set, 'hasShootOuts', texts.shootOuts)),
    values.hasShootOuts &&
      pair(
        number(values, set, 'shootout_win', texts.shootOutWin),
        number(values, set, 'shootout_loss', texts.shootOutLoss)
      ),
    values.hasShootOuts && note(texts.shootOutNote)
  );

export function bonusFields({ bonuses }, set) {
  const fieldsOf = (bonus, at) => {
    const change = part => set({ bonuses: bonuses.map(x => (x === bonus ? { ...x, ...part } : x)) });
    return div(
      { class: 'stack bonus-rule', key: at },
      selectField({
        ...bound(bonus, change, 'kind', texts.bonusFor),
        options: Object.entries(texts.bonusKinds)
      }),
      pair(
        bonus.kind !== 'CLEAN_SHEET' && number(bonus, change, 'goals', texts.goals),
        number(bonus, change, 'points', texts.points)
      ),
      action(texts.removeBonus, () => set({ bonuses: bonuses.filter(x => x !== bonus) }), 'small')
    );
  };
  const add = () => set({ bonuses: [...bonuses, { kind: 'GOALS_SCORED', goals: '3', points: '1' }] });
  return group(
    texts.bonuses,
    bonuses.map(fieldsOf),
    bonuses.length > 0 && note(texts.bonusNote),
    bonuses.length < mostBonuses && action(texts.addBonus, add, 'small')
  );
}

export function tieBreakFields({ tieBreaks }, set) {
  const moveUp = at => {
    const order = [...tieBreaks];
    order.splice(at - 1, 0, ...order.splice(at, 1));
    set({ tieBreaks: order });
  };
  const item = (kind, at) => {
    const name = texts.tieBreaks[kind];
    const remove = () => set({ tieBreaks: tieBreaks.filter(x => x !== kind) });
    return li(
      { key: kind },
      div(
        {},
        span({}, name),
        at > 0 && action('↑', () => moveUp(at), 'small', { 'aria-label': texts.moveUp(name) }),
        // An empty list would mean the rule set's own tie-breaks.
        tieBreaks.length > 1 && action('×', remove, 'small', { 'aria-label': texts.removeNamed(name) })
      )
    );
  };
  const unused = Object.entries(texts.tieBreaks).filter(([x]) => !tieBreaks.includes(x));
  return group(
    texts.tieBreaksTitle,
    note(texts.tieBreaksNote),
    ol({ class: 'tie-breaks' }, ...tieBreaks.map(item)),
    tieBreaks.includes('FAIR_PLAY') && note(texts.fairPlayNote),
    unused.length > 0 &&
      selectField({
        name: 'tie_break',
        label: texts.addTieBreak,
        value: '',
        options: [['', texts.choose], ...unused],
        change: x => x && set({ tieBreaks: [...tieBreaks, x] })
      })
  );
}

const timesOptions = (...counts) => counts.map(x => [String(x), texts.times(x)]);

/**
 * The third argument is the division's FixtureList.
 * @param {any} values
 * @param {(...values: any[]) => any} set
 * @param {Api.FixtureList} list
 */
export function formatFields(values, set, { rules, teams }) {
  if (rules.split && rules.groups.length > 0)
    return group(texts.format, p({}, texts.hasSplit(rules.groups.map(x => x.teams.length))));
  return group(
    texts.format,
    selectField({ ...bound(values, set, 'meetings', texts.meetings), options: timesOptions(1, 2, 3, 4) }),
    rules.groups.length === 0 && teams.length >= 4 && checkField(bound(values, set, 'hasSplit', texts.splits)),
    values.hasSplit && [
      textField({
        ...bound(values, set, 'sizes', texts.sizes),
        note: texts.sizesNote(teams.length),
        required: true
      }),
      selectField({
        ...bound(values, set, 'splitMeetings', texts.splitMeetings),
        options: timesOptions(1, 2)
      }),
      selectField({
        ...bound(values, set, 'halving', texts.carried),
        options: Object.entries(texts.halving),
        note: values.halving === 'sections' && texts.sectionsNote
      }),
      textField({ ...bound(values, set, 'start', texts.start), type: 'date', note: texts.startNote })
    ]
  );
}

export const withdrawalFields = (values, set) =>
  group(
    texts.withdrawals,
    selectField({
      name: 'resultsStand',
      label: texts.itsResults,
      value: values.resultsStand ? 'stand' : 'struck',
      options: ['struck', 'stand'].map(x => [x, texts[x]]),
      change: x => set({ resultsStand: x === 'stand' })
    }),
    values.resultsStand && number(values, set, 'share', texts.share),
    values.resultsStand && note(texts.shareNote)
  );
