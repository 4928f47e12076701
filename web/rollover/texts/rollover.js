// Texts of Start next season, and of ending a season.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

export const texts = translated('rollover', {
  title: 'Start next season',
  theSeason: 'the season',
  started: season => `The ${season} season has already started`,
  startedHelp: 'Open it to see its fixtures, or to start the season after it.',
  open: season => `Open ${season}`,

  clubMates: (teams, division) =>
    `${listed(teams)} belong to the same club, and will play in ${division} together. To keep them apart, move one of them.`,
  unfinishedCups: names =>
    `Still to be finished: ${listed(names)}. You can enter cup results after the next season has started.`,
  unfinished: 'The season is not over',
  /** Continues the link `enterResults`. */
  orEndNow: ', or end these divisions now.',
  openMatches: (division, count) => `${division}: ${many(count, 'match', 'matches')} to play`,
  enterResults: 'Enter the missing results',
  how: 'Decide the final tables',
  endings: {
    AS_IT_STANDS: 'As they stand',
    ON_POINTS_PER_GAME: 'On points per game',
    WITHOUT_RESULT: 'No final tables: nobody goes up or down'
  },
  endingHelp: 'Unplayed matches become void. You can reopen a division until the next season starts.',
  reason: 'Reason (optional)',
  end: count => `End ${many(count, 'division')}`,
  over: 'The season is over',
  overHelp: 'All divisions have their final tables.',

  step: (number, name) => `Step ${number} of 3: ${name}`,
  steps: ['Teams', 'Dates', 'Fixtures'],
  teamsHelp: 'These are next season’s divisions. Squads, grounds and accounts follow each team.',
  seasonName: 'Name of the next season',
  seasonNameHelp: 'This appears in the league’s web addresses. For example, 2027-28.',
  useName: 'Use this name',
  seasonIs: season => `The next season is called ${season}`,
  noPreview: 'The next season cannot be previewed',
  planChanged: 'The league has changed since you saw the preview. Check the teams again.',
  cannotBeUndone: 'Nothing is saved until you confirm. You can undo the start until a match has been played.',
  division: (name, count) => `${name}: ${many(count, 'team')}`,
  moves: {
    PROMOTED: 'Promoted',
    RELEGATED: 'Relegated',
    MOVED: 'Moved',
    JOINS: 'New',
    LEAVES: 'Leaves'
  },
  finished: (position, division) => `${position} in ${division}`,
  change: 'Change',
  changeLabel: name => `Change ${name}`,
  playsIn: name => `Next season ${name} will play in`,
  leaves: 'No division (leaves the league)',
  rename: 'Team name next season',
  apply: 'Apply',
  leaving: 'Leaving the league',
  addTeam: 'Add a new team',
  addTeamTo: division => `Add a new team to ${division}`,
  newTeam: 'Team name',
  add: 'Add team',
  reset: 'Undo my changes',
  blocked: 'Resolve this first',
  check: 'Check before you continue',
  openTable: 'Open the table',
  openPlayOff: 'Open the play-off',
  whereRelegated: 'Where do the relegated teams go?',
  whereRelegatedHelp: 'A division is proposed for each team. Tap another to change it.',
  retry: 'Try again',
  moreIssues: count => `Further problems not shown: ${count}.`,
  basicFixtures:
    'This league is too large to schedule all at once. Each division gets a basic fixture list on the same weekdays a year later, which you can rearrange afterwards.',
  toDates: 'Continue to dates',
  datesHelp: 'These dates are based on last season’s. Check the breaks and the scheduling rules.',
  meetingsIn: division => `${division}: teams play each other`,
  confirm: season => `Start ${season}`,
  confirming: 'Starting…',
  fromEntries: 'The clubs’ answers and the approved new teams are included.',
  remembered: 'Your changes from the last time you started this season are included. Check them against the tables.',
  notRemembered: problem => `Your changes from last time no longer fit, so they are left out. ${problem}`,

  undo: {
    title: 'Undo the start of a season',
    submit: season => `Undo the start of ${season}`,
    busy: 'Undoing…',
    back: 'Go back',
    discarded: 'This is discarded',
    kept: 'This is kept',
    impossible: 'Nothing was undone',
    closed: season => `The ${season} results are final`,
    closedHelp: next => `To correct one, undo the start of ${next}. You can start it again afterwards.`,
    closedForGood: next => `They cannot be changed, because ${next} has started.`,
    notStarted: season => `The ${season} season has not started`,
    currentIs: season => `The current season is ${season}.`,
    insteadOfRemoving: 'To remove the season from every division, undo its start instead.'
  }
});
