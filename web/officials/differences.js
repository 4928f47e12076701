// Where a club's scorers or cards differ from the referee's, which are the ones that count.
import { hint } from '../components/controls.js';
import { cardsText } from './cards.js';
import { scorersText } from './scorers.js';
import { texts } from './texts/club.js';

/**
 * A note for each difference in a match.
 * @param {{match: Api.Fixture, names: Map<string, string>}} item
 * @param {{scorer_differences?: Api.ScorerDifference[], sheets?: Api.MatchSheet[]} | null} [source] A desk, or a
 *   referee's matches.
 * @param {string[]} [teams] The teams whose differences to show. By default, both.
 */
export function differenceNotes({ match, names }, source, teams = [match.home, match.away]) {
  const words = texts.differences;
  const overruled = source?.sheets?.find(x => x.number === match.number)?.overruled_cards ?? [];
  return teams.map(team => {
    const name = names.get(team) ?? team;
    const scorers = source?.scorer_differences?.find(x => x.number === match.number && x.team === team);
    const cards = overruled.filter(x => x.team === team);
    return [
      scorers && hint(words.scorers(name, scorersText(scorers.club), scorersText(scorers.referee))),
      cards.length > 0 && hint(words.cards(name, cardsText(cards)))
    ];
  });
}
