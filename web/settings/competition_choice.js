// The field that chooses the division or cup to which a part of Settings applies.
import { selectField } from '../components/controls.js';
import { texts } from '../fixtures/texts/matches.js';
import { competitionsOf } from '../signed_in/league_season.js';
import { texts as shared } from '../signed_in/texts/shared.js';

/**
 * @param {Api.LeagueSeason | null} season
 * @param {string} league The key of the competition that is wanted.
 * @param {(league: string) => void} change
 */
export function competitionChoice(season, league, change) {
  const all = season ? competitionsOf(season) : [];
  const chosen = all.find(x => x.where.league === league) ?? all.at(0);
  const field =
    all.length > 1 &&
    selectField({
      label: all.some(x => x.isCup) ? shared.competition : texts.division,
      name: 'actions-division',
      value: chosen?.where.league,
      options: all.map(x => [x.where.league, x.name]),
      change
    });
  return { chosen, field };
}
