// Fields that creating a cup and changing one have in common.
import { action, checkField, numberField, pair, selectField, textField } from '../../components/controls.js';
import { div, fieldset, legend, li, ol, span } from '../../components/elements.js';
import { publishedText } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';
import { venueFields, venueNow, venueValues } from '../../fixtures/venue_fields.js';

/** @import { Venue } from '../../fixtures/venue_fields.js' */

/** As on the server. */
const mostPitches = 64;

/**
 * The properties that tie a field to one of the values.
 * @param {Record<string, any>} values
 * @param {(...values: any[]) => any} change
 * @param {string} name
 * @param {string} label
 */
export const bound = (values, change, name, label) => ({
  name,
  label,
  value: values[name],
  change: x => change({ [name]: x })
});

export const countField = (values, change, name, label) =>
  numberField({ ...bound(values, change, name, label), required: true, maxlength: 3 });

export const fieldGroup = (name, ...fields) => fieldset({ class: 'group' }, legend({}, name), ...fields);

/**
 * @param {Api.TieRules} rules
 * @param {(rules: Api.TieRules) => void} changed
 */
export function tieRuleFields(rules, changed) {
  const words = texts.rules;
  const field = name => bound(rules, x => changed({ ...rules, ...x }), name, words[name]);
  return [
    selectField({
      ...field('format'),
      options: Object.entries(words.formats),
      note: words.penalties
    }),
    checkField(field('extra_time')),
    rules.format === 'TWO_LEGS' && checkField(field('away_goals')),
    checkField(field('neutral'))
  ];
}

/**
 * Chooses a ground for a round or a tournament, neither of which has one pitch.
 * @param {Api.LeagueSeason} season
 * @param {Venue} venue
 * @param {(...values: any[]) => any} change
 * @param {string} [homeLabel]
 */
export const groundFields = (season, venue, change, homeLabel) =>
  venueFields({
    season: { ...season, grounds: season.grounds.map(x => ({ ...x, pitches: [] })) },
    venue,
    change,
    homeLabel
  });

/**
 * A venue as the `ground` and `ground_id` of a round or a tournament.
 * @param {Api.LeagueSeason} season
 */
export function groundValues(season, venue) {
  const { ground, ground_id } = venueValues(season, venue);
  return { ground, ground_id };
}

/**
 * A Tournament as the values of `tournamentFields`.
 * @param {Api.LeagueSeason} season
 * @param {Api.Tournament} x
 */
export const tournamentValues = (season, x) => ({
  date: x.date,
  time: x.time,
  match_minutes: String(x.match_minutes),
  changeover_minutes: String(x.changeover_minutes),
  rest_minutes: String(x.rest_minutes),
  pitches: String(x.pitches.length),
  venue: venueNow(season, x)
});

/**
 * The Tournament that `tournamentFields` describe. Pitches have the ground's names if it has enough.
 * @param {Api.LeagueSeason} season
 */
export function tournamentOf(season, values) {
  const count = Math.min(Number(values.pitches) || 0, mostPitches);
  const named = season.grounds.find(x => x.ground_id === values.venue.choice)?.pitches ?? [];
  return {
    date: values.date,
    time: values.time,
    match_minutes: Number(values.match_minutes),
    changeover_minutes: Number(values.changeover_minutes),
    rest_minutes: Number(values.rest_minutes),
    pitches:
      named.length >= count
        ? named.slice(0, count)
        : Array.from({ length: count }, (_, i) => texts.tournament.pitch(i + 1)),
    ...groundValues(season, values.venue)
  };
}

/**
 * @param {Api.LeagueSeason} season
 * @param {(...values: any[]) => any} changed
 */
export function tournamentFields(season, values, changed) {
  const words = texts.tournament;
  const change = x => changed({ ...values, ...x });
  const count = name => countField(values, change, name, words[name]);
  /** @param {Venue} venue */
  const chooseGround = venue => {
    const pitches = season.grounds.find(x => x.ground_id === venue.choice)?.pitches.length;
    change({ venue, pitches: String(pitches || values.pitches) });
  };
  return [
    pair(
      textField({ ...bound(values, change, 'date', words.date), type: 'date', required: true }),
      textField({ ...bound(values, change, 'time', words.time), type: 'time', required: true })
    ),
    season.grounds.length > 0
      ? groundFields(season, values.venue, chooseGround, words.noGround)
      : textField({
          label: words.ground,
          name: 'ground-name',
          maxlength: 100,
          value: values.venue.name,
          change: ground => change({ venue: venueNow(season, { ground, ground_id: '' }) }),
          note: publishedText()
        }),
    pair(
      textField({
        ...bound(values, change, 'pitches', words.pitches),
        type: 'number',
        required: true,
        min: 1,
        max: mostPitches
      }),
      count('match_minutes')
    ),
    pair(count('changeover_minutes'), count('rest_minutes'))
  ];
}

/**
 * A numbered list of teams, each of which can be moved up.
 * @param {{id: string, name: string}[]} teams
 * @param {(ids: string[]) => void} change
 */
export function orderField(teams, change) {
  const moveUp = at => {
    const order = teams.map(x => x.id);
    order.splice(at - 1, 0, ...order.splice(at, 1));
    change(order);
  };
  const row = ({ id, name }, at) =>
    li(
      { key: id },
      div({}, span({}, name), at > 0 && action('↑', () => moveUp(at), 'small', { 'aria-label': texts.moveUp(name) }))
    );
  return ol({ class: 'cup-order' }, ...teams.map(row));
}
