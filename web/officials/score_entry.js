// A score that is set with plus and minus buttons, with extra time and penalties where they apply.
import { checkField, numberField, pair } from '../components/controls.js';
import { button, classes, div, p, span, strong } from '../components/elements.js';
import { icon } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { hasShootout } from '../shared/match_rules.js';
import { allowsExtraTime, isCupTie, offersShootout } from '../signed_in/cup_ties.js';
import { texts as office } from '../signed_in/texts/office.js';
import { texts } from './texts/club.js';

const mostGoals = 36;

/**
 * @typedef {object} ScoreDraft
 * @property {number} home
 * @property {number} away
 * @property {boolean} [extraTime] Undefined until it is chosen. A shoot-out then implies it.
 * @property {{home: string, away: string}} penalties
 */

/**
 * @param {import('../shared/match_rules.js').Score} [score]
 * @returns {ScoreDraft}
 */
export const scoreDraft = (score = { home: 0, away: 0 }) => ({
  home: score.home,
  away: score.away,
  extraTime: score.extra_time,
  penalties: hasShootout(score)
    ? { home: String(score.shootout_home), away: String(score.shootout_away) }
    : { home: '', away: '' }
});

/**
 * The score that a draft stands for, and whether it can be sent.
 * @param {{list: Api.FixtureList, match: Api.Fixture}} item
 * @param {ScoreDraft} draft
 */
export function draftedScore({ list, match }, draft) {
  const { home, away, penalties } = draft;
  const asksShootout = offersShootout(list, match, draft);
  const typed = asksShootout ? [penalties.home, penalties.away].filter(Boolean).length : 0;
  const hadExtraTime = allowsExtraTime(list, match) && (draft.extraTime ?? asksShootout);
  /** @type {import('../shared/match_rules.js').Score} */
  const score = {
    home,
    away,
    ...(hadExtraTime && { extra_time: true }),
    ...(typed === 2 && { shootout_home: Number(penalties.home), shootout_away: Number(penalties.away) })
  };
  return { score, isComplete: typed === 2 || (typed === 0 && !(asksShootout && isCupTie(match))) };
}

/**
 * @param {string | undefined} name
 * @param {Api.Goal[]} goals
 * @param {(...values: any[]) => any} change
 */
function goalCounter(team, name, goals, change) {
  const thumb = (by, words, drawing) =>
    button(
      {
        type: 'button',
        class: classes('thumb', by > 0 && 'more'),
        'aria-label': words,
        onClick: () => change(Math.min(mostGoals, Math.max(0, goals + by)))
      },
      icon(...drawing)
    );
  return div(
    { class: 'score-side', role: 'group', 'aria-label': name },
    crest(team, name, 30),
    span({ class: 'score-name' }, name),
    strong({ class: 'score-number', 'aria-live': 'polite' }, goals),
    thumb(1, texts.result.goalMore(name), ['M12 5v14', 'M5 12h14']),
    thumb(-1, texts.result.goalLess(name), ['M5 12h14'])
  );
}

/**
 * @param {{list: Api.FixtureList, match: Api.Fixture, names: Map<string, string>}} item
 * @param {ScoreDraft} draft
 * @param {(draft: ScoreDraft) => void} change
 */
export function scoreFields(item, draft, change) {
  const { list, match, names } = item;
  const asksShootout = offersShootout(list, match, draft);
  const counter = side =>
    goalCounter(match[side], names.get(match[side]), draft[side], goals => change({ ...draft, [side]: goals }));
  const penaltyBox = side =>
    numberField({
      label: office.match.penalties(names.get(match[side])),
      name: `shootout-${side}`,
      maxlength: 2,
      value: draft.penalties[side],
      change: text => change({ ...draft, penalties: { ...draft.penalties, [side]: text.replace(/\D/gu, '') } })
    });
  return div(
    { class: 'stack' },
    div({ class: 'score-sides' }, counter('home'), counter('away')),
    allowsExtraTime(list, match) &&
      checkField({
        label: office.match.extraTime,
        name: 'extra-time',
        value: draftedScore(item, draft).score.extra_time,
        change: extraTime => change({ ...draft, extraTime })
      }),
    asksShootout && isCupTie(match) && p({ class: 'quiet' }, office.match.levelTie),
    asksShootout && pair(penaltyBox('home'), penaltyBox('away'))
  );
}
