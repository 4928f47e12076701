// One team's line-up: the starters, then the substitutes.
import { div, h3, li, p, span, ul } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { texts } from './texts/live.js';

/**
 * Put both teams' sheets in an element with the class "team-sheets".
 * @template {Partial<Api.LinedPlayer>} Player
 * @param {string | undefined} name The team's.
 * @param {Player[]} players
 * @param {(player: Player) => any} draw
 */
export function teamSheet(name, players, draw) {
  /** @param {Player} x */
  const line = x =>
    li(
      {},
      Boolean(x.shirt_number) && span({ class: 'quiet' }, `${x.shirt_number} `),
      draw(x),
      x.captain && [' ', badge(texts.captain)]
    );
  const substitutes = players.filter(x => x.substitute);
  return div(
    {},
    h3({}, name),
    ul({}, ...players.filter(x => !x.substitute).map(line)),
    substitutes.length > 0 && [p({ class: 'quiet' }, texts.substitutes), ul({}, ...substitutes.map(line))]
  );
}
