// Fields for a division's age group, tier and promotion path.
import { pair, selectField, textField } from '../components/controls.js';
import { li, p, ul } from '../components/elements.js';
import { possibleUppers } from './promotion.js';
import { numberOptions, publishedName } from '../signed_in/setup_pieces.js';
import { texts as setupTexts } from './texts/setup.js';

const texts = setupTexts.promotion;
const mostMoving = 8;
const lowestTier = 16;
const playOffSizes = [0, 2, 4, 8];

/** The paths as sentences. */
export function pathSummary(divisions) {
  const paths = divisions.flatMap(x => {
    const upper = divisions.find(y => y.league === x.promotion?.league);
    return upper ? [li({ key: x.league }, texts.path(x.name, upper.name, x.promotion))] : [];
  });
  return paths.length ? ul({}, ...paths) : p({}, texts.none);
}

/**
 * @param {import('./promotion.js').Division} division
 * @param {import('./promotion.js').Division[]} divisions All of the league.
 * @param {(fields: object) => void} change Gets the division's fields that change.
 */
export function promotionFields(division, divisions, change) {
  const { league, promotion } = division;
  const uppers = possibleUppers(division, divisions);
  const count = (part, label, options) =>
    selectField({
      label,
      name: `${part}-${league}`,
      value: String(promotion?.[part]),
      options,
      change: value => change({ promotion: { ...promotion, [part]: Number(value) } })
    });
  return [
    uppers.length > 0 &&
      selectField({
        label: texts.promotesTo,
        name: `upper-${league}`,
        value: promotion?.league ?? '',
        options: [['', texts.nowhere], ...uppers.map(x => [x.league, x.name])],
        change: upper =>
          change({
            promotion: upper ? { up: 2, down: 2, play_offs: 0, ...promotion, league: upper } : null
          })
      }),
    promotion && [
      pair(
        count('up', texts.up, numberOptions(0, Math.max(mostMoving, promotion.up))),
        count('down', texts.down, numberOptions(0, Math.max(mostMoving, promotion.down)))
      ),
      count(
        'play_offs',
        texts.playOffs,
        playOffSizes.map(x => [String(x), texts.playOffSize(x)])
      )
    ],
    textField({
      label: texts.ageGroup,
      name: `age-${league}`,
      maxlength: 30,
      value: division.age_group,
      change: age_group => change({ age_group }),
      note: publishedName()
    }),
    !promotion &&
      selectField({
        label: texts.tier,
        name: `tier-${league}`,
        value: String(division.tier || 1),
        options: numberOptions(1, Math.max(lowestTier, division.tier)),
        change: value => change({ tier: Number(value) }),
        note: texts.tierHelp
      })
  ];
}
