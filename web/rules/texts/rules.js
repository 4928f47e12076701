// The texts of the rules page and of the notice about ties.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

const matches = count => many(count, 'match', 'matches');
const times = count => ['once', 'twice', 'three times', 'four times'][count - 1];

const tieBreaks = {
  GOAL_DIFFERENCE: 'Goal difference',
  GOALS_FOR: 'Goals scored',
  FEWER_GOALS_CONCEDED: 'Fewer goals conceded',
  GOAL_AVERAGE: 'Goal average',
  WINS: 'Wins',
  AWAY_GOALS: 'Away goals',
  AWAY_WINS: 'Away wins',
  FEWER_MATCHES: 'Fewer matches played',
  HEAD_TO_HEAD_POINTS: 'Head-to-head points',
  HEAD_TO_HEAD_GOAL_DIFFERENCE: 'Head-to-head goal difference',
  HEAD_TO_HEAD_GOALS: 'Head-to-head goals',
  HEAD_TO_HEAD_AWAY_GOALS: 'Head-to-head away goals',
  FAIR_PLAY: 'Fair play',
  DRAWING_OF_LOTS: 'Drawing of lots'
};

export const texts = translated('rules', {
  title: 'Rules',
  theRules: 'the rules',
  division: 'Division',

  points: 'Points',
  win: 'Win',
  draw: 'Draw',
  loss: 'Defeat',
  shootOuts: 'Drawn matches go to penalties',
  shootOutWin: 'Win on penalties',
  shootOutLoss: 'Defeat on penalties',
  shootOutNote: 'A draw that is entered without penalties still gets the points for a draw.',

  bonuses: 'Bonus points',
  bonusFor: 'Bonus for',
  bonusKinds: {
    GOALS_SCORED: 'Scoring at least …',
    WINNING_MARGIN: 'Winning by at least …',
    NARROW_DEFEAT: 'Losing by no more than …',
    CLEAN_SHEET: 'A clean sheet'
  },
  goals: 'Goals',
  addBonus: 'Add bonus',
  removeBonus: 'Remove bonus',
  bonusNote: 'Walkovers and awarded matches earn no bonus.',

  tieBreaksTitle: 'Tie-breaks',
  tieBreaksNote: 'Applied in this order to teams that are level on points.',
  tieBreaks,
  addTieBreak: 'Add tie-break',
  choose: 'Choose…',
  moveUp: name => `Move ${name} up`,
  removeNamed: name => `Remove ${name}`,
  fairPlayNote:
    'Fair play counts the cards in match reports: 1 point for a yellow card, and 3 for a red card or two yellow cards. Fewer points rank higher. Switch cards on in Settings, under “Match reports, cards and referees”.',

  format: 'Format',
  meetings: 'Teams meet',
  times: count => times(count).replace(/^./u, x => x.toUpperCase()),
  splits: 'Split the division after the regular matches',
  sizes: 'Teams in each section, from the top',
  sizesNote: teams => `Separate the numbers with commas. They must add up to ${teams}.`,
  wrongSizes: teams => `Enter at least two sections of two or more teams. They must add up to ${teams} teams.`,
  splitMeetings: 'After the split, teams meet',
  carried: 'Points at the split',
  halving: { none: 'Keep all points', up: 'Halve and round up', down: 'Halve and round down' },
  start: 'Earliest date after the split',
  startNote:
    'Optional. Matches use the division’s usual day and kick-off time, and avoid the breaks that are in the calendar now. Later closures and double-booked grounds are shown as clashes.',
  hasSplit: sizes => `The division has split into sections of ${listed(sizes)} teams.`,

  withdrawals: 'When a team withdraws',
  itsResults: 'Its results',
  struck: 'Are removed from the table',
  stand: 'Stand if it has played enough matches',
  share: 'Percentage of matches played',
  shareNote: 'Its remaining matches become walkovers for its opponents.',

  toAll: 'Apply to all divisions (except the split)',
  save: 'Save rules',
  label: name => `Rules of ${name}`,
  refusedIn: (name, why) => `${name}: ${why}`,
  partly: names => ` The rules of ${listed(names)} were saved.`,
  newMatchIn: name => `New match in ${name}`,
  notAdded: (name, why) =>
    `The rules of ${name} were saved, but some matches could not be added. ${why} Add them under Fixtures.`,

  review: {
    title: 'Check before you save',
    voided: (name, count) => `${name}: ${matches(count)} will be void.`,
    restored: (name, count) => `${name}: ${matches(count)} will be restored.`,
    added: (name, count) => `${name}: ${matches(count)} will be added without dates.`,
    show: 'Show the matches',
    splitsNow: name =>
      `${name} has no regular matches left to play, so it will split as soon as you save. A split cannot be undone.`,
    confirm: 'Confirm and save',
    back: 'Back to the rules'
  },

  saved: {
    nothing: 'Nothing was changed.',
    for: names => `Saved for ${listed(names)}.`,
    points: x =>
      `A win is worth ${many(x.win, 'point')}, a draw ${x.draw} and a defeat ${x.loss}.` +
      (x.shootout_win
        ? ` A win on penalties is worth ${x.shootout_win}, and a defeat on penalties ${x.shootout_loss}.`
        : '') +
      (x.bonuses.length ? ` The table includes ${many(x.bonuses.length, 'bonus', 'bonuses')}.` : ''),
    tie_breaks: all => `Ties are broken by ${all.map(x => tieBreaks[x].toLowerCase()).join(', then ')}.`,
    meetings: count => `Teams meet ${times(count)}.`,
    results_stand_from: share =>
      share
        ? `A withdrawn team’s results stand once it has played ${share}% of its matches.`
        : 'A withdrawn team’s results are removed.',
    split: x =>
      x
        ? `The division splits into sections of ${listed(x.sizes)} teams` +
          (x.points_halved ? `, with points halved and rounded ${x.rounded_up ? 'up' : 'down'}.` : '.')
        : 'The division will not split.',
    voided: count => `${matches(count)} ${count === 1 ? 'is' : 'are'} now void.`,
    restored: count => `${matches(count)} ${count === 1 ? 'was' : 'were'} restored.`,
    added: count => `${matches(count)} ${count === 1 ? 'was' : 'were'} added without dates.`,
    findDates: 'Find new dates',
    toTable: 'Show table'
  },

  ties: {
    title: name => `Tie in ${name}`,
    deciderIn: name => `Decider in ${name}`,
    prizes: {
      champion: 'the title',
      promoted: 'promotion',
      'play-offs': 'a play-off place',
      relegated: 'relegation'
    },
    sentence: (names, prizes) =>
      `${listed(names)} are level on points and on every tie-break. This leaves ${listed(prizes)} undecided.`,
    several: 'They stay tied until each of them has played a decider.',
    add: 'Add decider',
    changeRules: 'Change tie-breaks',
    home: 'Home team',
    away: 'Away team',
    sameTeam: 'Choose two different teams.',
    date: 'Date',
    time: 'Kick-off',
    ground: 'Ground',
    homeGround: 'Home team’s ground',
    notCounted: 'A decider does not count in the table. It only decides the order of its two teams.',
    added: title => `The decider ${title} was added.`,
    noDate: 'No date yet',
    enter: 'Enter result',
    penalties: name => `Penalties: ${name}`,
    saveResult: 'Save result',
    won: name => `Saved. ${name} won the decider.`
  }
});
