// The further options of a new cup. Each part takes the answers and a function that changes some.
import { action, buttonRow, checkField, pair, selectField } from '../../components/controls.js';
import { details, div, p, summary } from '../../components/elements.js';
import { bound, countField, fieldGroup, orderField, tieRuleFields } from './cup_fields.js';
import { clubsWithSeveral, isSeeded } from './cup_plan.js';
import { grouped } from '../../fixtures/league_matches.js';
import { numberOptions, removable, replaced, teamChooser, without } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';

/** @typedef {import('./cup_plan.js').Answers} Answers */
/** @typedef {import('./cup_teams_field.js').Entrant} Entrant */

const words = texts.options;

/** The latest round that the form offers for late entrants. */
const lastEntryRound = 8;

const tick = (answers, change, name) => checkField(bound(answers, change, name, words[name]));

const choice = (answers, change, name, options) =>
  selectField({ ...bound(answers, change, name, words[name]), options: Object.entries(options) });

/**
 * @param {Answers} answers
 * @param {(...values: any[]) => any} change
 * @param {Entrant[]} entrants
 */
function drawFields(answers, change, entrants) {
  const hasSeeding = isSeeded(answers.draw);
  return fieldGroup(
    words.drawTitle,
    choice(answers, change, 'draw', words.draws),
    hasSeeding && p({ class: 'quiet' }, words.seedingHelp),
    hasSeeding && orderField(entrants, seeding => change({ seeding })),
    !answers.hasGroups && choice(answers, change, 'firstRound', words.firstRounds),
    !hasSeeding &&
      clubsWithSeveral(entrants).length > 0 && [
        tick(answers, change, 'keepsClubsApart'),
        answers.keepsClubsApart && choice(answers, change, 'apartUntil', words.apartRounds),
        answers.keepsClubsApart &&
          answers.hasGroups &&
          answers.draw === 'DRAWN_BRACKET' &&
          p({ class: 'quiet' }, words.apartAfterGroups)
      ]
  );
}

/**
 * @param {Answers} answers
 * @param {(...values: any[]) => any} change
 * @param {Entrant[]} entrants
 */
function lateEntryFields({ late }, change, entrants) {
  const row = (entry, i) => {
    const set = fields => change({ late: replaced(late, i, { ...entry, ...fields }) });
    const free = entrants.filter(x => late.every(y => y === entry || !y.teams.includes(x.id)));
    const others = free.filter(x => !entry.teams.includes(x.id));
    const addDivision = ([name, all]) =>
      action(words.addAll(name), () => set({ teams: [...entry.teams, ...all.map(x => x.id)] }), 'small');
    return removable(
      words.lateTitle,
      () => change({ late: without(late, i) }),
      selectField({
        label: words.lateRound,
        name: `late-${i}-round`,
        value: entry.stage,
        options: numberOptions(2, lastEntryRound).map(([x]) => [x, words.afterRounds(Number(x) - 1)]),
        change: stage => set({ stage })
      }),
      teamChooser({
        name: `late-${i}-teams`,
        of: words.lateTitle,
        teams: free,
        chosen: entry.teams,
        change: teams => set({ teams })
      }),
      buttonRow(...grouped(others, x => x.group).map(addDivision))
    );
  };
  const add = () =>
    change({
      late: [...late, { stage: String(Math.min(late.length + 2, lastEntryRound)), teams: [] }]
    });
  return fieldGroup(words.lateTitle, late.map(row), action(words.addLate, add, 'small'));
}

function groupFields(answers, change) {
  const { groups } = answers;
  const set = x => change({ groups: { ...groups, ...x } });
  const count = name => countField(groups, set, name, words.groups[name]);
  return [
    tick(answers, change, 'hasGroups'),
    answers.hasGroups && [
      pair(count('count'), count('advance')),
      pair(
        count('best_placed'),
        selectField({
          ...bound(groups, set, 'meetings', words.groups.meetings),
          options: numberOptions(1, 4)
        })
      ),
      p({ class: 'quiet' }, words.groupsHelp)
    ]
  ];
}

/**
 * @param {Answers} answers
 * @param {(fields: object) => void} change
 * @param {Entrant[]} entrants In the order of their seeding.
 * @param {boolean} [hasTieRules] False for a tournament, whose ties are single matches.
 */
export const furtherOptions = (answers, change, entrants, hasTieRules = true) =>
  details(
    { class: 'cup-options' },
    summary({}, words.title),
    div(
      { class: 'stack' },
      fieldGroup(
        words.formatTitle,
        groupFields(answers, change),
        tick(answers, change, 'third_place'),
        !answers.every_place && tick(answers, change, 'plate'),
        tick(answers, change, 'every_place')
      ),
      drawFields(answers, change, entrants),
      hasTieRules &&
        fieldGroup(
          texts.rules.title,
          tieRuleFields(/** @type {Api.TieRules} */ (answers.rules), rules => change({ rules })),
          p({ class: 'quiet' }, words.finalHelp)
        ),
      lateEntryFields(answers, change, entrants)
    )
  );
