// What an import would change or has changed, and the questions that it raises.
import { problem, selectField } from '../components/controls.js';
import { details, li, summary, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { texts } from '../office/texts.js';

/** The kinds of changes in the order in which people want to know them. */
const kinds = [
  'new_teams',
  'other_names',
  'new_matches',
  'moved',
  'called_off',
  'results',
  'corrected',
  'kept',
  'left_out',
  'notes'
];

/**
 * A text of an entry in the import's report, in the page's language.
 * @param {Record<string, string>} entry
 * @param {string} name
 */
const field = (entry, name) => phraseText(entry[`${name}_phrase`], entry[name]);

/**
 * The entry at `index` of one of the report's lists, as a line of text.
 * @param {any} plan
 * @param {string} kind
 * @param {number} index
 * @returns {string}
 */
function entryText(plan, kind, index) {
  const entry = plan[kind][index];
  if (typeof entry === 'string') return phraseText(plan[`${kind}_phrases`]?.[index], entry);
  const [before, after] = [field(entry, 'before'), field(entry, 'after')];
  const change = before && after ? `${before} → ${after}` : after || field(entry, 'reason');
  const place = field(entry, 'place').replace(/^./u, x => x.toUpperCase());
  return [entry.match ?? place, change].filter(Boolean).join(': ');
}

/** What a file changes, or has changed. */
export const changeLists = plan =>
  kinds
    .filter(x => plan[x]?.length)
    .map(x =>
      details(
        { key: x, class: x },
        summary({}, texts.importing.kinds[x](plan[x].length)),
        ul({ class: 'plain' }, ...plan[x].map((_, i) => li({ key: i }, entryText(plan, x, i))))
      )
    );

export const hasChanges = plan => ['questions', ...kinds].some(x => plan[x]?.length);

/**
 * The plan's questions. One about a team's name is answered by choosing the team.
 * @param {any} plan
 * @param {boolean} isBusy
 * @param {(answer: string) => void} answer Gets "NAME=TEAM", without a team for a new one.
 */
export const questionFields = (plan, isBusy, answer) =>
  (plan.questions ?? []).map((question, index) => {
    const sentence = entryText(plan, 'questions', index);
    const { name, similar } = plan.team_questions?.find(x => x.question === question) ?? {};
    if (!name) return problem(sentence);
    const teams = [...similar, ''];
    return selectField({
      label: sentence,
      name: `team-${name}`,
      disabled: isBusy,
      options: [['', texts.form.choose], ...teams.map((x, i) => [String(i), x || texts.importing.newClub])],
      change: chosen => chosen && answer(`${name}=${teams[chosen]}`)
    });
  });
