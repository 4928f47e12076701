// A match's goals and cards by minute, with each team on its own side.
import { a, classes, el, li, span, strong } from '../components/elements.js';
import { texts } from '../components/language.js';
import { inMatchOrder, isGoal } from '../shared/live_entries.js';
import { toLeague } from '../shared/route.js';
import { texts as liveTexts } from '../shared/texts/live.js';

/** @import { Entry } from '../shared/live_entries.js' */

/**
 * A result's goals as entries.
 * @param {Api.Goal[]} goals
 * @returns {Entry[]}
 */
export const goalEntries = goals =>
  goals.map(({ team, minute, player, penalty, own_goal: isOwnGoal }, id) => ({
    id,
    team,
    minute,
    kind: isOwnGoal ? 'OWN_GOAL' : penalty ? 'PENALTY_GOAL' : 'GOAL',
    player: { player: '', name: player }
  }));

/**
 * @param {any} where
 * @param {Entry} entry
 */
function playerOf(where, { team, kind, player }) {
  if (!player?.name) return null;
  // Whoever scored an own goal plays for the other side.
  return kind === 'OWN_GOAL'
    ? span({}, player.name)
    : a({ href: toLeague(where, 'player', team, player.name) }, player.name);
}

/** @param {{where: any, match: Api.Fixture, names: Map<string, string>, entries: Entry[]}} properties */
export function Timeline({ where, match, names, entries }) {
  // A result may lack some of its goals or their minutes, and a running score would then be wrong.
  const isComplete = !match.score || entries.filter(x => x.minute > 0).length === match.score.home + match.score.away;
  const score = { home: 0, away: 0 };
  /** @param {Entry} entry */
  const line = entry => {
    const words = liveTexts.kinds[entry.kind];
    if (!entry.team) return li({ class: 'whistle' }, words);
    const side = entry.team === match.home ? 'home' : 'away';
    if (isGoal(entry)) ++score[side];
    return li(
      { class: `for-${side}` },
      span({ class: 'minute' }, entry.minute > 0 && `${entry.minute}′`),
      span(
        { class: 'incident' },
        isGoal(entry)
          ? isComplete && strong({ class: 'tag good' }, `${score.home}${texts.dash}${score.away}`)
          : span({ class: classes('booking', entry.kind !== 'YELLOW' && 'red') }),
        span(
          { class: 'incident-words' },
          playerOf(where, entry),
          span({ class: 'quiet' }, words, span({ class: 'unseen' }, `, ${names.get(entry.team)}`))
        )
      )
    );
  };
  const shown = inMatchOrder(entries).filter(x => x.kind !== 'SECOND_HALF');
  return el('ol', { class: 'goals' }, ...shown.map(line));
}
