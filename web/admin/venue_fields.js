// Chooses a ground and a pitch from the league's grounds.
import { selectField, textField } from '../components/controls.js';
import { audienceNote } from '../office/audience.js';
import { texts } from './texts/matches.js';

/**
 * @typedef {object} Venue
 * @property {string} choice A ground's id, or one of the three values below.
 * @property {string} name Of a ground that the league does not have.
 * @property {string} pitch
 */

const home = '';
const unchanged = '=';
const other = '*';

/** @type {Venue} */
export const homeVenue = { choice: home, name: '', pitch: '' };

/** @type {Venue} */
export const unchangedVenue = { ...homeVenue, choice: unchanged };

/** @returns {Venue} Where a match is played now. */
export function venueNow(season, { ground = '', ground_id: id, pitch = '' }) {
  if (!ground && !id) return { ...homeVenue, pitch };
  const known = season.grounds.find(x => (id ? x.ground_id === id : x.name === ground));
  return known ? { choice: known.ground_id, name: '', pitch } : { choice: other, name: ground, pitch };
}

/**
 * A venue as fields of a command.
 * @param {any} season
 * @param {Venue} venue
 */
export function venueValues(season, { choice, name, pitch }) {
  if (choice === unchanged) return {};
  const known = season.grounds.find(x => x.ground_id === choice);
  return {
    ground: choice === other ? name.trim() : (known?.name ?? ''),
    // A stadium that only a team names has no stored id.
    ground_id: known?.revision ? choice : '',
    pitch
  };
}

/**
 * @param {{season: any, venue: Venue, change: (venue: Venue) => void, homeGround?: any,
 *   mayKeep?: boolean, homeLabel?: string}} properties `mayKeep` offers to leave several matches
 *   where they are. `homeLabel` replaces the name of the choice of no particular ground.
 */
export function venueFields({ season, venue, change, homeGround, mayKeep, homeLabel }) {
  const words = texts.venue;
  const chosen =
    venue.choice === home ? homeGround : season.grounds.find(x => x.ground_id === venue.choice);
  return [
    selectField({
      label: words.ground,
      name: 'ground',
      value: venue.choice,
      change: choice => change({ ...venue, choice, pitch: '' }),
      options: [
        ...(mayKeep ? [[unchanged, words.keep]] : []),
        [home, homeLabel ?? words.home(homeGround?.name)],
        ...season.grounds.map(x => [x.ground_id, x.name]),
        [other, words.other]
      ]
    }),
    venue.choice === other &&
      textField({
        label: words.otherName,
        name: 'ground-name',
        value: venue.name,
        required: true,
        change: name => change({ ...venue, name }),
        note: audienceNote('fixture.update', 'ground')
      }),
    chosen?.pitches.length > 1 &&
      selectField({
        label: words.pitch,
        name: 'pitch',
        value: venue.pitch,
        change: pitch => change({ ...venue, pitch }),
        options: [['', words.anyPitch], ...chosen.pitches.map(x => [x, x])]
      })
  ];
}
