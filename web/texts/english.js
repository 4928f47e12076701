// The English texts of the first view. Another language is one file with the same names, including
// those of `common` and of english_pages.js.
import { common } from '../components/texts.js';
import { listed, many } from './english_grammar.js';

const ordinal = n => {
  const tens = n % 100;
  return n + (tens > 10 && tens < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th'));
};

export const english = {
  ...common,
  /** Said on every page while nobody who speaks the language has read these texts. */
  notRead: '',

  ordinal,
  /** Of a round that the program has named itself. */
  round: name => name,
  /** Between the goals of both sides. */
  dash: '–',

  frame: {
    ...common.frame,
    toTheStart: 'Home page',
    skip: 'Skip to main content',
    pages: 'Main menu',
    pagesBelow: 'Bottom menu',
    home: 'Home',
    myTeam: 'My team',
    search: 'Find a league, club or team',
    privacy: 'Privacy notice',
    legal: 'Legal notice',
    club: 'My club',
    referee: 'My matches',
    table: 'Table',
    bracket: 'Bracket',
    groups: 'Groups',
    schedule: 'Schedule',
    fixtures: 'Fixtures',
    positions: 'Positions',
    forecast: 'Forecast',
    scorers: 'Scorers',
    league: 'League',
    season: 'Season',
    offline: 'Offline',
    lost: 'Connection lost',
    live: 'Live',
    streaming: 'Live: changes appear instantly',
    polling: 'Live: updated every two seconds',
    light: 'Switch to light mode',
    dark: 'Switch to dark mode',
    language: 'Language',
    news: (results, name, points) => `${many(results, 'new result')}. ${name} lead with ${many(points, 'point')}.`,
    nobodyYet: 'This site has no administrator yet.',
    hasCode: ' To become one, enter the set-up code that the server printed when it started.',
    iHaveIt: 'Enter set-up code',
    nothing: 'Page not found',
    nowhere: 'This page does not exist',
    nowhereHelp: 'Check the address, or go to the home page.',
    toStart: 'Go to the home page',
    theLeagues: 'the leagues',
    noSeason: 'No season yet',
    noSeasonHelp: league => `${league} has no season yet. Its table will appear once it has fixtures.`,
    noLeagues: 'No leagues yet',
    noLeaguesHelp: 'Tables and fixtures will appear here once a league has been created.',
    makeFirst: 'Create a league',
    signUp: 'Create your league',
    print: 'Print',
    share: 'Share',
    copied: 'Link copied.',
    asOf: date => `As of ${date}`,
    thePage: 'the page'
  },

  missing: {
    ...common.missing,
    whoAreYou: (what, why) =>
      why?.body.phrase?.code?.endsWith('-not-published')
        ? why.sentence
        : `This league is private. Sign in to see ${what}.`
  },

  form: {
    letters: { W: 'W', D: 'D', L: 'L' },
    said: { W: 'won', D: 'drawn', L: 'lost' },
    words: list => `Recent results, oldest first: ${list.join(', ')}`,
    none: 'No results yet',
    up: places => `up ${places}`,
    down: places => `down ${places}`,
    same: 'no change'
  },

  table: {
    title: 'Table',
    theTable: 'the table',
    position: 'Position',
    movement: 'Movement',
    team: 'Team',
    /** Short, and what a pointer is told. */
    columns: {
      played: ['P', 'Played'],
      won: ['W', 'Won'],
      drawn: ['D', 'Drawn'],
      lost: ['L', 'Lost'],
      goalsFor: ['GF', 'Goals for'],
      goalsAgainst: ['GA', 'Goals against'],
      shootOutsWon: ['PW', 'Won on penalties'],
      shootOutsLost: ['PL', 'Lost on penalties'],
      bonus: ['BP', 'Bonus points'],
      difference: ['GD', 'Goal difference'],
      points: ['Pts', 'Points']
    },
    form: 'Form',
    zones: {
      promoted: 'Promotion',
      'play-offs': 'Play-offs',
      relegated: 'Relegation',
      champion: 'Champions',
      leader: 'Leaders',
      qualified: 'Qualified',
      qualifying: 'Qualifying position'
    },
    /** Of a group, or a section that a split has named. */
    section: name => name,
    notes: {
      see: ', see note ',
      adjusted: (points, date) =>
        `${many(Math.abs(points), 'point')} ${points < 0 ? 'deducted' : 'awarded'}` + (date ? ` on ${date}` : ''),
      halved: isUp => `Points were halved at the split, rounded ${isUp ? 'up' : 'down'}.`,
      willSplit: sizes => `After the regular matches, the division splits into sections of ${listed(sizes)} teams.`,
      shootOuts: (won, lost) =>
        `Draws go to penalties. The winners get ${many(won, 'point')} (PW) and the losers ${lost} (PL).`,
      bonus: (points, what) => `${many(points, 'bonus point')} (BP) for ${what}.`,
      bonuses: {
        GOALS_SCORED: goals => `scoring at least ${many(goals, 'goal')}`,
        WINNING_MARGIN: goals => `winning by at least ${many(goals, 'goal')}`,
        NARROW_DEFEAT: goals => `losing by no more than ${many(goals, 'goal')}`,
        CLEAN_SHEET: () => 'a clean sheet'
      },
      tied: names => `${listed(names)} are level on points and on every tie-break.`,
      barred: names => `${listed(names)} cannot be promoted, because their club has a team in the division above.`,
      throughPlayOffs: names => `${listed(names)} are promoted through the play-offs.`,
      sharedPlayOff: 'See the promotion play-off',
      stayed: names => `${listed(names)} stayed in this division.`,
      decider: 'Decider, not counted in the table: '
    },
    complete: 'Season complete',
    progress: (done, all, count) => `${done} of ${all} ${count === 1 ? 'match' : 'matches'}`,
    caption: (league, season, done, all) => `${league}, ${season}: ${done} of ${all} results`,
    noTeams: 'No teams',
    noTeamsHelp: 'This season has no teams yet.',
    since: round => `Arrows show movement in ${round}.`,
    latest: 'Latest results',
    noneYet: 'No matches have been played yet.',
    next: 'Next matches',
    all: 'All fixtures and results',
    positions: 'Positions by round',
    forecast: 'Season forecast',
    seasons: 'Earlier seasons'
  },

  match: {
    title: 'Match',
    versus: 'v',
    decider: 'Decider',
    struck: 'Does not count',
    awarded: 'awarded',
    extraTime: 'a.e.t.',
    unarranged: 'Date to be arranged',
    superseded: 'Cancelled',
    penalties: (home, away) => `${home}–${away} pens`,
    states: {
      POSTPONED: 'Postponed',
      AWARDED: 'Awarded',
      ABANDONED: 'Abandoned',
      VOID: 'Void'
    },
    pair: (home, away) => `${home} v ${away}`
  }
};
