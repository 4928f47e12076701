// Where a match is played, with its address and a link to a map.
import { a, div } from '../components/elements.js';
import { row } from '../components/controls.js';
import { read } from '../components/data.js';
import { icon } from '../components/pieces.js';
import { readGrounds, venueText } from '../shared/grounds.js';
import { leagueEntry, pyramidPath } from '../shared/league_data.js';
import { readTeam } from '../shared/competitions.js';
import { texts } from './texts/team.js';

/**
 * @typedef {object} Venue
 * @property {string} name The ground and pitch; empty if neither is known.
 * @property {string} address
 * @property {string} place What to look for on a map; empty if the ground is not known.
 */

const pin = ['M12 21s-7-6.2-7-11a7 7 0 0 1 14 0c0 4.8-7 11-7 11z', 'M12 7.5a2.5 2.5 0 1 0 .01 0'];

/** @param {{data: Api.Grounds | Api.TeamDetails, problem: any}} source */
const isLoading = source => !source.data && !source.problem;

/**
 * As in the calendar: the match's own ground, or the home team's, or else the stadium in its details.
 * @param {import('../shared/route.js').Competition} where
 * @param {Api.Fixture} match
 * @param {Api.FixtureList} list The match's fixture list.
 * @returns {Venue | undefined} Undefined while loading.
 */
export function readVenue(where, match, list) {
  if (leagueEntry(where.league) && isLoading(read(`${pyramidPath(where)}grounds`))) return undefined;
  const hasOwn = Boolean(match.ground || match.ground_id);
  // A tournament is not played at its teams' grounds.
  const isNeutral = !hasOwn && list.cup?.format?.tournament;
  /** @type {Partial<Api.Ground> | undefined} */
  let ground = isNeutral ? undefined : readGrounds(where)(match);
  if (!ground && !hasOwn && !isNeutral) {
    const home = readTeam(where.league, match.home);
    if (isLoading(home)) return undefined;
    ground = { name: home.data?.stadium };
  }
  const address = ground?.address ?? '';
  const place = [ground?.name ?? match.ground, address].filter(Boolean).join(', ');
  return { name: venueText(match, ground), address, place };
}

/**
 * The properties of an ordinary link, which phones open in their map app.
 * @param {string} place
 */
export const mapLink = place => ({
  href: `https://www.google.com/maps/search/?api=1&query=${encodeURIComponent(place)}`,
  target: '_blank',
  rel: 'noopener noreferrer',
  'aria-label': texts.mapOf(place)
});

/** @param {Venue} venue */
export const venueLines = ({ name, address, place }) =>
  div(
    { class: 'match-venue' },
    row(
      { before: icon(...pin), title: name, detail: address },
      place && a({ class: 'button small', ...mapLink(place) }, texts.map)
    )
  );
