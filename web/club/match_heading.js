// Which match a card is about, and when and where it is played.
import { a, h2, p } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { readGrounds, venueText } from '../grounds.js';
import { mapLink } from '../site/venue.js';
import { cupRoundOf, pairOf, stateText } from '../office/matches.js';
import { dayOfSeason } from '../words.js';
import { texts } from './texts.js';

/** "Division 1", or "League Cup, Semi-finals". */
export const competitionText = ({ list, match }) => (match.stage > 0 ? cupRoundOf(list, match) : list.league_name);

/** "Sun 3 Jan, 10:30". */
export const kickOffText = match => [match.date ? dayOfSeason(match.date) : stateText(match), match.time].filter(Boolean).join(', ');

/** The ground, with a link to a map if its address is known. */
export function groundLine({ where, match }) {
  const ground = readGrounds(where)(match);
  const venue = venueText(match, ground);
  return (
    venue &&
    p(
      { class: 'quiet' },
      venue,
      ground?.address && [' · ', a({ ...mapLink(`${ground.name}, ${ground.address}`), 'aria-label': texts.mapOf(venue) }, texts.map)]
    )
  );
}

/** The competition and the kick-off, on one line. */
export const matchLine = item => p({ class: 'quiet' }, `${competitionText(item)} · ${kickOffText(item.match)}`);

/**
 * @param {{names: Map<string, string>, list: any, match: any}} item
 * @param {string} [task] The kind of task that the card is, in a list of tasks.
 */
export const matchHeading = (item, task) => [
  task && p({ class: 'task-kind' }, badge(texts.due.kinds[task], task === 'dispute' ? 'bad' : 'under-way')),
  h2({}, pairOf(item.names, item.match)),
  matchLine(item)
];
