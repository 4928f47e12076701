// Texts of This week, Fixtures and a match's actions.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';
import { scoreText } from '../../words.js';

const matches = count => many(count, 'match', 'matches');
const counted = count => (count === 1 ? 'match' : matches(count));

export const texts = translated('matches', {
  division: 'Division',
  theMatches: 'the matches',
  noFixtures: 'No fixtures yet',
  noFixturesHelp: 'Add each division’s teams, then draft its fixtures on the same page.',
  toTeams: 'Go to Teams and clubs',
  noDate: 'No date',
  decider: 'Decider',
  playOff: 'Play-off',
  notCounted: 'Does not count',
  clash: 'Clash',
  reason: 'Reason (optional)',
  date: 'Date',
  time: 'Kick-off',

  week: {
    title: 'This week',
    before: 'Previous week',
    after: 'Next week',
    current: 'Current week',
    progress: (done, all) => (done === all ? 'No results missing' : `${done} of ${all} entered`),
    keys: 'Type one digit for each team. Scores save as you type.',
    postponeAll: 'Postpone all',
    postponeAllOn: date => `Postpone all matches on ${date}`,
    table: 'Table',
    played: 'P',
    points: 'Pts',
    toTable: 'Full table'
  },

  row: {
    goalsOf: (team, other) => `Goals for ${team} against ${other}`,
    more: match => `Actions for ${match}`,
    twoResults: 'Someone else has entered a result.',
    notSaved: 'Not saved.',
    recordedMeanwhile: (theirs, yours) =>
      `The saved result is ${scoreText(theirs)}. You typed ${scoreText(yours)}.`,
    save: score => `Save ${scoreText(score)}`,
    keep: score => `Keep ${scoreText(score)}`,
    waitsHere: 'Waiting for a connection',
    saving: 'Saving…',
    saved: 'Saved',
    oneSide: 'Enter the other team’s goals.',
    undo: 'Undo',
    ask: name => `No result yet. Contact ${name}`,
    accept: score => `Accept ${scoreText(score)}`,
    tenOrMore: '10 or more goals',
    typeBoth: 'Type both teams’ goals, then save.',
    notSavedYet: 'Not saved yet.',
    whichScore: 'You typed three digits. Which score did you mean?',
    addExtraTime: 'Add extra time',
    addShootout: 'Add shoot-out',
    cancel: 'Cancel'
  },

  attention: {
    title: 'Needs attention',
    seasonOver: 'The season is over',
    seasonOverHelp: 'Check who goes up and down, then create next season’s fixtures.',
    nextSeason: 'Start next season',
    missing: count => `${matches(count)} from other weeks without a result`,
    enterResults: 'Enter results',
    undated: count => `${matches(count)} without a date`,
    clashes: count => many(count, 'clash', 'clashes'),
    showMatches: 'Show matches',
    correct: score => `Correct to ${scoreText(score)}`,
    grant: 'Approve',
    refuse: 'Decline',
    granted: match => `Request approved for ${match}.`,
    ineligible: (team, player, why) => `${team} named an ineligible player, ${player} (${why}).`,
    ineligibleReason: 'Ineligible player',
    refereeNote: 'Referee’s note',
    markRead: 'Mark as read',
    declined: (name, reason) => `${name} cannot referee${reason ? ': ' + reason : ''}.`
  },

  referee: {
    appoint: 'Appoint referee',
    appointed: (name, state) => `Referee: ${name}${state === 'REFUSED' ? ' (declined)' : ''}`
  },

  menu: {
    title: 'Manage this match',
    result: 'Result',
    enterResult: 'Enter result',
    correctResult: 'Correct result',
    scorers: 'Scorers',
    walkover: 'Walkover',
    overturn: 'Overturn result',
    abandon: 'Abandon',
    report: 'Cards and report',
    removeResult: 'Remove result',
    reinstate: 'Reinstate match',
    postponeFor: 'Postpone because of',
    reasons: ['Waterlogged pitch', 'Frozen pitch', 'Snow', 'Too few players', 'No referee'],
    otherReason: 'Other reason',
    fixture: 'Fixture',
    remove: 'Delete',
    removeIt: match => `Delete ${match} from the fixtures?`,
    removed: match => `${match} was deleted.`,
    matchPage: 'Open match page',
    close: 'Close'
  },

  result: {
    goals: 'Goals',
    shootout: 'Penalty shoot-out',
    save: 'Save result',
    winner: 'Awarded to',
    choose: 'Choose…',
    homeWalkover: team => `${team} (home walkover)`,
    awayWalkover: team => `${team} (away walkover)`,
    bothLose: 'Neither team: both lose',
    awardedScore: 'Score in the table (optional)',
    decidesTie: 'This decides the whole tie. Any goals that were scored stay on record.',
    award: 'Award match',
    outcome: 'What happens now?',
    outcomes: {
      TO_BE_REPLAYED: 'The match is replayed',
      STANDS: 'The score stands',
      ANNULLED: 'The match is void'
    },
    scoreThen: 'Score when it was abandoned',
    abandon: 'Abandon match',
    theScorers: 'the scorers',
    goalOf: (number, team) => `${team}, goal ${number}`,
    unknown: 'Not known',
    ownGoal: 'Own goal',
    otherPlayer: 'Another player…',
    playerName: 'Player’s name',
    saveScorers: 'Save scorers'
  },

  venue: {
    ground: 'Ground',
    keep: 'Keep each match’s ground',
    home: name => (name ? `Home ground (${name})` : 'Home team’s ground'),
    other: 'Another ground…',
    otherName: 'Name of the ground',
    pitch: 'Pitch',
    anyPitch: 'Any pitch'
  },

  change: {
    verbs: { move: 'Move', postpone: 'Postpone', reverse: 'Reverse', void: 'Void' },
    submit: {
      move: count => `Move ${counted(count)}`,
      postpone: count => `Postpone ${counted(count)}`,
      reverse: count => `Reverse ${counted(count)}`,
      void: count => `Void ${counted(count)}`
    },
    anyway: {
      move: 'Move anyway',
      postpone: 'Postpone anyway',
      reverse: 'Reverse anyway',
      void: 'Void anyway'
    },
    keepTimes: 'Leave empty to keep the current kick-off times.',
    withReturn: 'Reverse the return match too',
    voidHelp: 'A void match stays in the list, but is not played and does not count.',
    closes: 'No other match will be scheduled on this date.',
    checking: 'Checking for clashes…',
    noClashes: 'No clashes.',
    willChange: count => (count ? `${matches(count)} will change` : 'Nothing will change'),
    was: words => `Was: ${words}`,
    done: {
      move: count => `${matches(count)} moved.`,
      postpone: count => `${matches(count)} postponed.`,
      reverse: count => `${matches(count)} reversed.`,
      void: count => `${matches(count)} voided.`
    },
    titles: {
      move: match => `Move ${match}`,
      postpone: match => `Postpone ${match}`,
      reverse: match => `Reverse ${match}`,
      void: match => `Void ${match}`
    }
  },

  fixtures: {
    title: 'Fixtures',
    calendar: 'Calendar',
    publicList: 'Public list',
    noneShown: 'No matches',
    noneShownHelp: 'Change the filters to see more matches.',
    allDivisions: 'All divisions',
    allCompetitions: 'All competitions',
    team: 'Team',
    allTeams: 'All teams',
    ground: 'Ground',
    allGrounds: 'All grounds',
    show: 'Show',
    shows: {
      open: 'To be played',
      undated: 'Without a date',
      clashes: 'With a clash',
      played: 'Results',
      all: 'All matches'
    },
    select: match => `Select ${match}`,
    selectDate: date => `Select all matches: ${date}`,
    selectAll: count => `Select all (${count})`,
    selected: count => `${count} selected`,
    clear: 'Clear',
    more: 'Show more'
  },

  rearrange: {
    title: 'Find new dates',
    help: 'Finds dates for matches that have no date, are double-booked, fall on a closed date or break a scheduling rule. Other matches are not moved, even if you put them outside the season or on an unusual day.',
    helpSelected: count =>
      `Finds dates for the ${counted(count)} that you selected, using the calendar and its scheduling rules.`,
    start: 'Earliest date',
    searching: 'Looking for dates…',
    problems: 'Not everything could be arranged',
    toCalendar: 'Change the calendar',
    save: 'Save new dates'
  },

  add: {
    title: 'Add match',
    home: 'Home team',
    away: 'Away team',
    date: 'Date (optional)',
    round: 'Round (optional)',
    decider: 'This is a decider between level teams. Its score does not count in the table.',
    added: match => `${match} was added.`
  },

  other: {
    title: 'Other actions',
    download: 'Download for a spreadsheet: ',
    files: { 'table.csv': 'Table', 'fixtures.csv': 'Fixtures', 'results.csv': 'Results' },
    notDownloaded: 'The file could not be downloaded. Check your connection and try again.'
  }
});
