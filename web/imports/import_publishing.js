// What visitors will see of the young children's competitions in a file.
import { choiceField, isForYoungChildren, youngDefault } from '../publishing/choice.js';
import { texts } from '../publishing/texts/publishing.js';
import { leagueEntry } from '../shared/league_data.js';
import { withoutSeason } from '../shared/words.js';
import { seasonsIn } from './import_report.js';

/**
 * A choice for each such competition that has none yet.
 * @param {Api.Import | null} plan
 * @param {Record<string, string>} edits What the user has chosen, by the competition's key.
 */
export function publishingChoices(plan, edits) {
  const names = new Map(
    (plan?.preview ? seasonsIn(plan) : []).map(x => [x.league, withoutSeason(x.league_name || x.league)])
  );
  return [...names]
    .filter(([league, name]) => isForYoungChildren({ name }) && !leagueEntry(league)?.published)
    .map(([league, name]) => ({ league, name, published: edits[league] ?? youngDefault }));
}

/**
 * @param {Api.Import | null} plan
 * @param {Record<string, string>} edits
 * @param {(edits: Record<string, string>) => void} change
 */
export const publishingFields = (plan, edits, change) =>
  publishingChoices(plan, edits).map(({ league, name, published }) =>
    choiceField({
      name: `published-${league}`,
      label: texts.fieldOf(name),
      value: published,
      change: x => change({ ...edits, [league]: x })
    })
  );
