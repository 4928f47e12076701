// Which match a card is about, and when and where it is played.
import { h2, p } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { isOpen } from '../shared/match_rules.js';
import { cupRoundOf, pairOf, stateText } from '../signed_in/matches.js';
import { readVenue, venueLines } from '../team_page/venue.js';
import { dayOfSeason } from '../shared/words.js';
import { texts } from './texts/club.js';

/**
 * "Division 1", or "League Cup, Semi-finals".
 * @param {{list: Api.FixtureList, match: Api.Fixture}} item
 */
export const competitionText = ({ list, match }) => (match.stage > 0 ? cupRoundOf(list, match) : list.league_name);

/**
 * "Sun 3 Jan, 10:30".
 * @param {Api.Fixture} match
 */
export const kickOffText = match =>
  [match.date ? dayOfSeason(match.date) : stateText(match), match.time].filter(Boolean).join(', ');

/**
 * The ground with a link to a map; nothing if it is not known, or if the match has been played.
 * @param {{where: any, match: Api.Fixture, list: Api.FixtureList}} given
 */
export function groundLine({ where, match, list }) {
  const venue = isOpen(match) && readVenue(where, match, list);
  return venue && venue.name && venueLines(venue);
}

/**
 * The competition and the kick-off, on one line.
 * @param {{list: Api.FixtureList, match: Api.Fixture}} item
 */
export const matchLine = item => p({ class: 'quiet' }, `${competitionText(item)} · ${kickOffText(item.match)}`);

/**
 * @param {{names: Map<string, string>, list: Api.FixtureList, match: Api.Fixture}} item
 * @param {string} [task] The kind of task that the card is, in a list of tasks.
 */
export const matchHeading = (item, task) => [
  task &&
    p(
      { class: 'task-kind' },
      badge(texts.due.kinds[task], ['dispute', 'refereeDispute'].includes(task) ? 'bad' : 'under-way')
    ),
  h2({}, pairOf(item.names, item.match)),
  matchLine(item)
];
