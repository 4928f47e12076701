// What visitors see of a competition: the field for the choice, its default, and saving it.
import { selectField } from '../components/controls.js';
import { leagueEntry, pyramidOf, refreshLeagueList } from '../shared/league_data.js';
import { leagueOf } from '../signed_in/catalogue.js';
import { send } from '../signed_in/outbox.js';
import { inTurn } from '../signed_in/setup_pieces.js';
import { underAgeOf } from '../signed_in/team_names.js';
import { texts } from './texts/publishing.js';

/** The FA forbids publishing results up to this age group. */
const oldestYoungAge = 11;

/** What is preselected for young children. */
export const youngDefault = 'FIXTURES_ONLY';

/** @param {number | string | undefined} under An upper age limit. */
export const isYoungAge = under => Number(under) > 0 && Number(under) <= oldestYoungAge;

/** @param {{name?: string, age_group?: string}} competition */
export const isForYoungChildren = ({ name = '', age_group = '' }) =>
  isYoungAge(underAgeOf(age_group) ?? underAgeOf(name));

/**
 * @param {{name: string, label?: string, value: string, isYoung?: boolean, change: (published: string) => void}} field
 */
export const choiceField = ({ name, label = texts.field, value, isYoung = true, change }) =>
  selectField({
    name,
    label,
    value,
    change,
    options: Object.entries(texts.choices),
    note: isYoung && texts.rule
  });

/**
 * Saves choices, also for the seasons that a division played before it joined the league.
 * @param {{league: string, published: string}[]} choices
 */
export async function saveChoices(choices) {
  const all = choices.flatMap(x =>
    [x.league, ...(leagueEntry(x.league)?.former_keys ?? [])].map(league => ({ league, published: x.published }))
  );
  const outcome = await inTurn(
    [...new Set(all.map(x => pyramidOf(x.league)))].map(
      tenant => () =>
        send({
          method: 'PATCH',
          path: `${leagueOf({ league: tenant })}rules`,
          body: {
            disclosure: { competitions: all.filter(x => pyramidOf(x.league) === tenant) },
            mask: ['competitions']
          },
          label: texts.title
        })
    )
  );
  if (all.length > 0) refreshLeagueList();
  return outcome;
}

/**
 * Saves the choices for competitions that are being created. Until an upgrade is finished they
 * cannot be saved, which must not stop the creation: the administrators are prompted afterwards.
 * @param {{league: string, published: string}[]} choices
 */
export async function saveFirstChoices(choices) {
  const outcome = await saveChoices(choices);
  return outcome.body.code === 'unsupported' ? { ...outcome, ok: true } : outcome;
}
