// Texts of a match's page.
import { english } from '../../texts/english.js';
import { many } from '../../texts/english_grammar.js';
import { section } from '../../texts/section.js';

const { ordinal } = english;

export const texts = section('match', {
  awardedTo: team => `Awarded to ${team}`,
  lostByBoth: 'Both teams lose',
  playedWithoutResult: 'This match has been played. Its result is not published.',
  theMatch: 'the match',
  none: 'Match not found',
  noneHelp: 'This match is not in this season’s fixture list. It may have been deleted.',
  lineUps: 'Line-ups',
  goals: 'Goals',
  penalty: 'penalty',
  ownGoal: 'own goal',
  unnamed: 'Goal',
  place: (place, points, isTied) => `${isTied ? 'Joint ' : ''}${ordinal(place)}, ${many(points, 'point')}`,
  others: 'Other meetings this season'
});
