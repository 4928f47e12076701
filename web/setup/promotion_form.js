// Fields for a division's age group, tier and promotion path.
import { pair, selectField, textField } from '../components/controls.js';
import { li, p, ul } from '../components/elements.js';
import { divisionsBelow, movesOf, placesUp, possibleUppers } from './promotion.js';
import { numberOptions, publishedName } from '../signed_in/setup_pieces.js';
import { texts as setupTexts } from './texts/setup.js';

const texts = setupTexts.promotion;
const mostMoving = 8;
const lowestTier = 16;
const playOffSizes = [0, 2, 4, 8];
const sharedSizes = [0, 1, 2, 3, 4];
/** As many as the server lets share a play-off. */
const mostParallel = 16;

/** The paths as sentences. */
export function pathSummary(divisions) {
  const paths = divisions.flatMap(x => {
    const upper = divisions.find(y => y.league === x.promotion?.league);
    const sharing = divisionsBelow(x.league, divisions).filter(y => y.promotion.shared_play_off);
    return [
      ...(upper
        ? [
            li(
              { key: x.league },
              texts.path(x.name, upper.name, x.promotion.up, x.promotion.down, x.promotion.play_offs)
            )
          ]
        : []),
      ...(sharing.length
        ? [
            li(
              { key: `/${x.league}` },
              texts.sharedPath(
                sharing.map(y => y.name),
                x.name
              )
            )
          ]
        : [])
    ];
  });
  return paths.length ? ul({}, ...paths) : p({}, texts.none);
}

/**
 * What the parallel divisions below one have in common.
 * @type {typeof promotionFields}
 */
function parallelFields(upper, divisions, changeAll) {
  const below = divisionsBelow(upper.league, divisions);
  if (below.length < 2) return [];
  const { relegated } = movesOf(upper, divisions);
  // The number of relegated teams follows, if it matched the number of promoted ones.
  const share = shared_play_off => {
    const next = below.map(x => ({
      league: x.league,
      promotion: { ...x.promotion, shared_play_off, ...(shared_play_off > 0 && { play_offs: 0 }) }
    }));
    const follows = placesUp(below) === relegated && placesUp(next) !== relegated;
    changeAll({
      ...Object.fromEntries(next.map(({ league, promotion }) => [league, { promotion }])),
      ...(follows && { [upper.league]: { relegated_total: placesUp(next) } })
    });
  };
  return [
    below.length <= mostParallel &&
      selectField({
        label: texts.sharedPlayOff(below.map(x => x.name)),
        name: `shared-${upper.league}`,
        value: String(Math.max(...below.map(x => x.promotion.shared_play_off ?? 0))),
        options: sharedSizes.map(x => [String(x), texts.sharedSize(x)]),
        change: value => share(Number(value)),
        note: texts.sharedHelp(upper.name)
      }),
    selectField({
      label: texts.relegatedFrom(upper.name),
      name: `relegated-${upper.league}`,
      value: String(upper.relegated_total ?? 0),
      options: [['0', texts.perDivision], ...numberOptions(1, Math.max(mostMoving, relegated))],
      change: value => changeAll({ [upper.league]: { relegated_total: Number(value) } }),
      note: texts.balance(placesUp(below), relegated)
    })
  ];
}

/**
 * @param {import('./promotion.js').Division} division
 * @param {import('./promotion.js').Division[]} divisions All of the league.
 * @param {(changes: Record<string, object>) => void} changeAll Gets the fields that change, by division.
 * @returns {any[]}
 */
export function promotionFields(division, divisions, changeAll) {
  const { league, promotion } = division;
  const change = fields => changeAll({ [league]: fields });
  const hasTotal = divisions.some(x => x.league === promotion?.league && x.relegated_total);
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
            promotion: upper ? { up: 2, down: 2, play_offs: 0, ...promotion, shared_play_off: 0, league: upper } : null
          })
      }),
    promotion && [
      pair(
        count('up', texts.up, numberOptions(0, Math.max(mostMoving, promotion.up))),
        !hasTotal && count('down', texts.down, numberOptions(0, Math.max(mostMoving, promotion.down)))
      ),
      !promotion.shared_play_off &&
        count(
          'play_offs',
          texts.playOffs,
          playOffSizes.map(x => [String(x), texts.playOffSize(x)])
        )
    ],
    parallelFields(division, divisions, changeAll),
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
