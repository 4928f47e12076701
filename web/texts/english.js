// The texts of the public pages, in English. Another language is another file with the same names,
// including those of `common`.
import { common } from '../components/texts.js';

const many = (count, one, several = one + 's') => `${count} ${count === 1 ? one : several}`;

const listed = all =>
  all.length > 1 ? `${all.slice(0, -1).join(', ')} and ${all.at(-1)}` : all.join('');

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
    toTheStart: 'Touchline, to the table',
    skip: 'Skip to the content',
    pages: 'Pages',
    pagesBelow: 'Pages, below',
    club: 'My club',
    referee: 'My matches',
    table: 'Table',
    fixtures: 'Fixtures',
    positions: 'Positions',
    forecast: 'Forecast',
    scorers: 'Scorers',
    league: 'League',
    moreLeagues: 'Not all leagues are listed',
    moreLeaguesHelp: path => `Add the season to the address, as in ${path}/2026-27.`,
    season: 'Season',
    offline: 'Offline',
    lost: 'The connection is lost',
    live: 'Live',
    streaming: 'Live: every change is shown at once',
    polling: 'Live: asked for every two seconds',
    light: 'Light colours',
    dark: 'Dark colours',
    language: 'Language',
    news: (results, name, points) =>
      `${many(results, 'new result')}. ${name} lead with ${many(points, 'point')}.`,
    nobodyYet: 'Nobody runs this league yet.',
    hasCode: ' The start of the program printed a code: with it you become its administrator.',
    iHaveIt: 'I have the code',
    nothing: 'Nothing here',
    nowhere: 'There is no such page',
    nowhereHelp: 'The address in the bar leads nowhere.',
    toTable: 'To the table',
    theLeagues: 'the leagues',
    noSeason: 'No season yet',
    noSeasonHelp: league =>
      `The league ${league} has no season. It begins when its fixture list is generated.`,
    noLeagues: 'No leagues yet',
    noLeaguesHelp: 'As soon as a season has begun, its table is here.',
    makeFirst: 'Make the first one',
    print: 'Print',
    share: 'Share',
    copied: 'The address is copied.',
    asOf: date => `As of ${date}`,
    thePage: 'the page'
  },

  missing: {
    ...common.missing,
    whoAreYou: what => `This league is private. Sign in to see ${what}.`
  },

  form: {
    letters: { W: 'W', D: 'D', L: 'L' },
    said: { W: 'won', D: 'drawn', L: 'lost' },
    words: list => `Last results, the newest last: ${list.join(', ')}`,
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
      champion: 'Champion',
      leader: 'Leader'
    },
    /** Of a group, or a section that a split has named. */
    section: name => name,
    notes: {
      see: ', see note ',
      adjusted: (points, date) =>
        `${many(Math.abs(points), 'point')} ${points < 0 ? 'deducted' : 'awarded'}` +
        (date ? ` on ${date}` : ''),
      halved: isUp => `Points were halved at the split, rounded ${isUp ? 'up' : 'down'}.`,
      willSplit: sizes =>
        `After the regular matches, the division splits into sections of ${listed(sizes)} teams.`,
      shootOuts: (won, lost) =>
        `A draw goes to penalties: ${many(won, 'point')} for winning them (PW), ${lost} for losing (PL).`,
      bonus: (points, what) => `${many(points, 'bonus point')} (BP) for ${what}.`,
      bonuses: {
        GOALS_SCORED: goals => `scoring at least ${many(goals, 'goal')}`,
        WINNING_MARGIN: goals => `winning by at least ${many(goals, 'goal')}`,
        NARROW_DEFEAT: goals => `losing by no more than ${many(goals, 'goal')}`,
        CLEAN_SHEET: () => 'a clean sheet'
      },
      tied: names => `${listed(names)} are level on points and on every tie-break.`,
      stayed: names => `${listed(names)} stayed in this division.`,
      decider: 'Decider, not counted in the table: '
    },
    complete: 'Season complete',
    progress: (done, all, count) => `${done} of ${all} ${count === 1 ? 'match' : 'matches'}`,
    caption: (league, season, done, all) => `${league}, ${season}: ${done} of ${all} results`,
    noTeams: 'No teams',
    noTeamsHelp: 'This season has no teams yet.',
    since: round => `Movement since before ${round}.`,
    latest: 'Latest results',
    noneYet: 'No match has been played yet.',
    next: 'Next matches',
    all: 'All fixtures and results',
    positions: 'Positions, round by round',
    forecast: 'How will it end?',
    seasons: 'Earlier seasons'
  },

  embed: {
    table: 'Show this table on your own site',
    matches: 'Show these matches on your own site',
    help: 'Put this line into the HTML of your page. What it shows is always up to date.'
  },

  match: {
    title: 'Match',
    theMatch: 'the match',
    none: 'No such match',
    noneHelp: 'The fixture list of this season has no match with this number.',
    lineUps: 'Line-ups',
    versus: 'v',
    decider: 'Decider',
    struck: 'Does not count',
    awarded: 'awarded',
    penalties: (home, away) => `${home}–${away} pens`,
    states: {
      POSTPONED: 'Postponed',
      AWARDED: 'Awarded',
      ABANDONED: 'Abandoned',
      VOID: 'Not played'
    },
    toBePlayed: 'To be played',
    goals: 'Goals',
    penalty: 'penalty',
    ownGoal: 'own goal',
    unnamed: 'Goal',
    place: (place, points, isTied) =>
      `${isTied ? 'Joint ' : ''}${ordinal(place)}, ${many(points, 'point')}`,
    others: 'Their other matches this season',
    ground: 'Ground',
    reason: 'Why'
  },

  fixtures: {
    title: 'Fixtures and results',
    theFixtures: 'the fixtures',
    none: 'No fixtures',
    noneHelp: 'The fixture list of this season has not been generated yet.',
    noneHere: 'No match here',
    noneHereHelp: 'Nothing is played then.',
    withoutRound: 'Without a round',
    noDay: 'Day not known',
    played: (done, all) => `${done} of ${all} played`,
    views: { round: 'Round', month: 'Month', team: 'Team', all: 'All' },
    kinds: 'Which matches',
    previous: { round: 'Previous round', month: 'Previous month' },
    following: { round: 'Next round', month: 'Next month' },
    current: 'Current round',
    underWay: ' (being played)',
    toCome: ' (to come)'
  },

  scorers: {
    title: 'Top scorers',
    theScorers: 'the scorers',
    none: 'No scorers are known',
    noneHelp:
      'The results of this season came without the names of scorers, or nobody has scored yet.',
    caption: 'Players by goals',
    place: 'Place',
    player: 'Player',
    share: 'Share',
    penalties: ['Pens', 'Of them penalties'],
    goals: 'Goals'
  },

  player: {
    theGoals: 'the goals',
    goals: 'Goals',
    appearances: 'Appearances',
    ofPenalties: count => (count ? `${count} by penalty` : ' '),
    number: 'Shirt number',
    born: 'Born',
    none: 'Nobody of this name is shown',
    noneHelp: 'There is no such player in this season, or he wants to be on no page.',
    noGoals: 'No goal in this season so far.',
    positions: { GK: 'Goalkeeper', DF: 'Defender', MF: 'Midfielder', FW: 'Forward' }
  },

  seasons: {
    title: 'Seasons',
    champion: 'Champion',
    leads: 'In the lead',
    tied: 'Tied for first',
    points: points => many(points, 'point'),
    older: 'Older seasons'
  },

  team: {
    title: 'Team',
    theTeam: 'the team',
    about: 'About the team',
    parts: { results: 'Results', squad: 'Squad', transfers: 'Transfers', ledger: 'Ledger' },
    left: 'left the league',
    place: (place, all, isTied) => `${isTied ? 'Joint ' : ''}${ordinal(place)} of ${all}`,
    points: 'Points',
    from: count => `from ${many(count, 'match', 'matches')}`,
    goals: 'Goals',
    atHome: 'At home',
    away: 'Away',
    countOfGoals: (scored, conceded) => `${scored}:${conceded} goals`,
    extremes: (best, lowest) => `Best ${ordinal(best)}, lowest ${ordinal(lowest)}.`,
    chart: (name, now) => `${name} by round: ${ordinal(now)} now.`,
    byRound: 'Place by round',
    coming: 'To come',
    over: 'The season is over for this team.',
    more: count => `and ${count} more`,
    results: 'Results',
    noneYet: 'No match has been played yet.',
    noFixtures: 'No fixtures',
    noFixturesHelp: 'The team does not play in this season.',
    home: ['H', 'At home', 'at home against'],
    guest: ['A', 'Away', 'away at'],
    toCome: 'to come',
    lines: { GK: 'Goalkeepers', DF: 'Defenders', MF: 'Midfielders', FW: 'Forwards', '': 'Others' },
    noPlayers: 'No players',
    noPlayersHelp: 'Nobody is registered for this team, or the league shows no names.',
    squadOf: (name, season) => `The squad of ${name}, season ${season}`,
    number: 'No.',
    player: 'Player',
    born: 'Born',
    wage: 'Wage a week',
    toBePaid: 'transfer to be paid',
    whoLeft: 'Who left',
    how: { transfer: 'transfer', deleted: 'deleted' },
    theTransfers: 'the transfers',
    noTransfers: 'No transfers',
    noTransfersHelp: 'Nobody came to this team and nobody left it lately.',
    outside: 'outside the league',
    in: 'In',
    out: 'Out',
    somebody: 'A player',
    fromTeam: 'from ',
    toTeam: 'to ',
    on: date => ` on ${date}`,
    free: 'free',
    states: {
      RESERVING: 'fee being reserved',
      RELEASING: 'being released',
      SIGNING: 'being signed',
      PAYING: 'being paid',
      CANCELLING: 'being undone',
      COMPLETED: 'completed',
      CANCELLED: 'cancelled'
    },
    kinds: { capital: 'Capital', sponsor: 'Sponsors', transfer: 'Transfers', fine: 'Fines', carried: 'Carried over' },
    emptyLedger: 'An empty ledger',
    emptyLedgerHelp: 'Nothing was paid to this team or by it.',
    balance: 'Balance',
    now: 'now',
    ever: 'since ever',
    entries: 'The newest entries, the newest first',
    entry: 'Entry',
    amount: 'Amount',
    newest: 'The newest 64 entries. The sums are of all of them.'
  },

  positions: {
    title: 'Positions by round',
    thePlaces: 'the places by round',
    none: 'No round has been played',
    noneHelp: 'The chart begins with the first result.',
    after: round => `after ${round}`,
    chart: (first, rounds) =>
      `Places by round: ${first.map((x, i) => `${ordinal(i + 1)} ${x}`).join(', ')} after ` +
      `${many(rounds, 'round')}. All numbers are in the table below.`,
    at: (name, place, round, points) =>
      `${name}: ${ordinal(place)} after ${round}, ${many(points, 'point')}`,
    point: 'Point at a line, or choose teams below.',
    inColour: 'Teams in colour',
    asTable: 'The same as a table',
    places: 'Places by round',
    caption: 'Place of each team after each round',
    team: 'Team'
  },

  forecast: {
    title: 'How will it end?',
    theForecast: 'the forecast',
    after: (played, all) => `after ${played} of ${many(all, 'match', 'matches')}`,
    beforeSplit:
      'This forecast ends at the split. It does not include the matches after it, so the chances are for the table at that point.',
    tooFew: 'Too few results yet',
    tooFewHelp:
      'A forecast begins when the clubs have played about four matches each. Earlier seasons count.',
    how: runs =>
      `The rest of the season was played ${runs} times, with clubs as strong as their results say.`,
    table: 'Chances',
    club: 'Club',
    now: 'Points',
    end: 'At the end',
    range: (low, high) => `${low} to ${high}`,
    rangeHelp: 'Points at the end: 8 of 10 times they are in this range.',
    proved: { certain: 'certain', impossible: '–' },
    prizes: {
      champion: 'Champion',
      promoted: 'Promoted',
      promotion_play_off: 'Promotion play-off',
      relegation_play_off: 'Relegation play-off',
      relegated: 'Relegated'
    },
    inWords: {
      champion: 'champion',
      promoted: 'promoted',
      promotion_play_off: 'in the promotion play-offs',
      relegation_play_off: 'in the relegation play-off',
      relegated: 'relegated'
    },
    places: 'Where will they finish?',
    placesHelp: 'The darker, the likelier. In per cent.',
    place: number => `Place ${number}`,
    next: 'What hangs on the next matches?',
    whatIf: 'Tap how a match ends, and the chances change.',
    wins: team => `${team} win`,
    draw: 'Draw',
    stake: (team, what, win, defeat) =>
      `${team}: ${what} ${win} after a win, ${defeat} after a defeat`,
    assumed: count => `With ${many(count, 'result')} that you chose.`,
    forget: 'Back to what is known',
    moved: 'How the chances moved',
    movedHelp: 'After each round, from what was known then.',
    movedName: (what, round) => `Chance to be ${what} by round, up to round ${round}`,
    of: 'Chance to be',
    quality: 'How good are these forecasts?',
    qualityHelp: matches =>
      `Of ${many(matches, 'match', 'matches')} of this league, each forecast from the days before it:`,
    said: (said, happened, cases) =>
      `What was called a chance of ${said} happened in ${happened} of ${many(cases, 'case')}.`,
    noQuality: 'No match has been forecast yet.'
  },

  account: {
    ...common.account,
    machines: 'The machines that keep the leagues',
    another: 'Another password',
    tokenHelp: 'As touchline account login prints it.'
  }
};
