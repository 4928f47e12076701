// The English texts of the public pages that are loaded on demand. Importing it adds them to
// `english`.
import { common } from '../components/texts.js';
import { english } from './english.js';
import { listed, many } from './english_grammar.js';

const { ordinal } = english;

export const englishPages = {
  causes: {
    withdrew: team => `${team} withdrew`,
    seasonEnded: 'The season was ended early',
    fewerMeetings: 'The number of meetings was reduced',
    bracketChanged: 'This match is no longer part of the cup, because an earlier result or the draw changed.'
  },

  fixtures: {
    title: 'Fixtures and results',
    theFixtures: 'the fixtures',
    lastPlayed: 'Latest matches',
    withoutResults: 'This competition does not publish scores or tables.',
    none: 'No fixtures',
    noneHelp: 'This season’s fixtures have not been published yet.',
    noneHere: 'No matches',
    noneHereHelp: 'Choose another round, month or team.',
    withoutRound: 'Other matches',
    noDay: 'Date to be confirmed',
    played: (done, all) => `${done} of ${all} played`,
    views: { round: 'Round', month: 'Month', team: 'Team', all: 'All' },
    kinds: 'Show matches by',
    previous: { round: 'Previous round', month: 'Previous month' },
    following: { round: 'Next round', month: 'Next month' },
    current: 'Current round',
    underWay: ' (in progress)',
    toCome: ' (upcoming)'
  },

  cup: {
    theCup: 'the cup',
    rounds: 'Rounds',
    sections: { MAIN_DRAW: 'Main draw', THIRD_PLACE: 'Third place', PLATE: 'Plate', PLACES: 'Matches for places' },
    place: position => `${ordinal(position)} place`,
    places: (first, last) => (last > first + 1 ? `Places ${first} to ${last}` : `${ordinal(first)} place`),
    positions: 'Final positions',
    rulings: {
      DISQUALIFIED: team => `${team} were disqualified`,
      LATER_RESULT_STANDS: team => `${team} were disqualified, and the result of their next tie stands`
    },
    honours: {
      winner: 'Winners',
      runner_up: 'Runners-up',
      third: 'Third place',
      plate_winner: 'Plate winners'
    },
    /** The server names groups in English. */
    group: name => name,
    leg: leg => `${ordinal(leg)} leg`,
    replay: count => (count > 1 ? `${ordinal(count)} replay` : 'Replay'),
    vacant: 'No team',
    bye: 'Bye',
    byes: names => `${listed(names)} ${names.length > 1 ? 'have byes' : 'has a bye'}.`,
    laterByes: count =>
      count > 1 ? `${count} teams that are not yet known have byes.` : 'One team that is not yet known has a bye.',
    tie: number => `Tie ${number}`,
    toBeDrawn: 'To be drawn',
    notDrawn: 'The draw has not been made yet.',
    noMatchesHelp: 'Matches will appear here after the first draw.',
    inTheDraw: names => `In the draw: ${listed(names)}.`,
    drawnWith: seed => `Drawn at random with seed ${seed}.`,
    tieWinner: 'winners',
    aggregate: 'Aggregate',
    penalties: 'Penalties',
    onAggregate: score => `${score} on aggregate`,
    onAwayGoals: 'won on away goals',
    onPenalties: score => `${score} on penalties`,
    walkover: 'Walkover',
    unopposed: 'Through unopposed',
    bothOut: 'Both teams are out',
    marks: { ON_AWAY_GOALS: 'a.g.', BY_AWARD: 'w/o', UNOPPOSED: 'w/o' },
    wonBy: team => `${team} won the tie`,
    whoQualifies: (groups, advance, best) =>
      (advance > 1 ? `The top ${advance} teams` : 'The winners') +
      `${groups > 1 ? ' of each group' : ''} qualify` +
      (best > 1 ? `, with the ${best} best ${ordinal(advance + 1)}-placed teams.` : '') +
      (best === 1 ? `, with the best ${ordinal(advance + 1)}-placed team.` : best ? '' : '.'),
    bestPlaced: position => `Ranking of ${ordinal(position)}-placed teams`,
    noGroups: 'No groups',
    noGroupsHelp: 'This competition has no group stage.',
    seeGroups: 'See the groups',
    seeBracket: 'See the bracket',
    progress: {
      playing: 'Still in the cup',
      out: 'Knocked out',
      lostTo: team => `Lost to ${team}`,
      withdrew: 'Withdrew'
    },
    schedule: {
      caption: 'Matches by time and pitch',
      time: 'Time',
      unknownTeam: 'To be decided',
      noPitch: 'Pitch to be arranged',
      length: minutes => `${minutes}-minute matches`,
      team: 'Team',
      allTeams: 'All teams'
    },
    forecast: {
      title: 'Cup forecast',
      caption: 'Each team’s chance of reaching each round, and of winning the cup',
      wins: 'Win the cup',
      reached: 'Reached',
      over: team => `${team} won the cup`,
      overHelp: 'There is nothing left to forecast.',
      how: runs =>
        `Based on ${runs} simulations of the rest of the cup, including the draws still to be made. Teams that are out are not listed.`
    }
  },

  scorers: {
    title: 'Top scorers',
    theScorers: 'the scorers',
    none: 'No scorers yet',
    noneHelp: 'Players will appear here once their goals have been recorded.',
    caption: 'Players ranked by goals scored',
    place: 'Rank',
    player: 'Player',
    share: 'Goals compared with the top scorer',
    penalties: ['Pens', 'Penalties scored'],
    goals: 'Goals'
  },

  player: {
    theGoals: 'the goals',
    goals: 'Goals',
    appearances: 'Appearances',
    ofPenalties: count => (count ? `including ${many(count, 'penalty', 'penalties')}` : '\u00a0'),
    number: 'Shirt number',
    born: 'Born',
    none: 'Player not found',
    noneHelp: 'There is no player with this name in this season, or their details are not published.',
    noGoals: 'No goals yet this season.',
    positions: { GK: 'Goalkeeper', DF: 'Defender', MF: 'Midfielder', FW: 'Forward' }
  },

  seasons: {
    title: 'Seasons',
    champion: 'Champions',
    leads: 'Leaders',
    tied: 'Tied for first',
    points: points => many(points, 'point'),
    older: 'Show older seasons'
  },

  positions: {
    title: 'Positions by round',
    thePlaces: 'the positions',
    none: 'No results yet',
    noneHelp: 'The chart will appear after the first result.',
    after: round => `after ${round}`,
    chart: (first, rounds) =>
      `Positions by round: ${first.map((x, i) => `${ordinal(i + 1)} ${x}`).join(', ')} after ` +
      `${many(rounds, 'round')}. The table below has all the figures.`,
    at: (name, place, round, points) => `${name}: ${ordinal(place)} after ${round}, ${many(points, 'point')}`,
    point: 'Point at a line for details, or choose teams below.',
    inColour: 'Highlighted teams',
    asTable: 'Show as a table',
    places: 'Positions by round',
    caption: 'Each team’s position after each round',
    team: 'Team'
  },

  forecast: {
    title: 'Season forecast',
    theForecast: 'the forecast',
    after: (played, all) => `after ${played} of ${many(all, 'match', 'matches')}`,
    beforeSplit:
      'This forecast ends at the split. It does not include the matches after it, so the chances are for the table at that point.',
    tooFew: 'Not enough results yet',
    tooFewHelp: 'The forecast will appear once teams have played about four matches each, including earlier seasons.',
    how: runs =>
      `Based on ${runs} simulations of the rest of the season. Each team’s strength is estimated from its results.`,
    table: 'Chances',
    club: 'Team',
    now: 'Points',
    end: 'Final points',
    range: (low, high) => `${low} to ${high}`,
    rangeHelp: 'There is an 80% chance that the team’s final points will be in this range.',
    proved: { certain: 'certain', impossible: '–' },
    prizes: {
      champion: 'Title',
      promoted: 'Promotion',
      promotion_play_off: 'Promotion play-off',
      relegation_play_off: 'Relegation play-off',
      relegated: 'Relegation'
    },
    inWords: {
      champion: 'the title',
      promoted: 'promotion',
      promotion_play_off: 'the promotion play-offs',
      relegation_play_off: 'the relegation play-off',
      relegated: 'relegation'
    },
    places: 'Where will they finish?',
    placesHelp: 'Percentage chance of each final position. Darker cells are more likely.',
    place: ordinal,
    next: 'What is at stake in the next matches?',
    whatIf: 'Choose a result to see how it would change the chances.',
    wins: team => `${team} win`,
    draw: 'Draw',
    stake: (team, what, win, defeat) => `${team}’s chance of ${what}: ${win} if they win, ${defeat} if they lose`,
    assumed: count => `This forecast assumes ${many(count, 'result')} that you chose.`,
    forget: 'Clear my choices',
    moved: 'How the chances have changed',
    movedHelp: 'The forecast after each round, using only the results up to that round.',
    movedName: (what, round) => `Chance of ${what} after each round, up to round ${round}`,
    of: 'Show chance of',
    quality: 'How accurate are these forecasts?',
    qualityHelp: matches =>
      `Checked against ${many(matches, 'match', 'matches')} in this division, each forecast using only earlier results:`,
    said: (said, happened, cases) =>
      `Outcomes given a ${said} chance happened ${happened} of the time (${many(cases, 'case')}).`,
    noQuality: 'There are not enough results to check the forecasts yet.',
    percent: figure => `${figure}%`
  },

  account: {
    ...common.account,
    leagues: 'Leagues on this server',
    machines: 'Advanced: server status',
    another: 'Change password',
    tokenHelp: 'To get a token, run “touchline account login”.',
    lostPassword: 'Forgotten your password?',
    sendReset: 'Send reset link',
    sendingReset: 'Sending…',
    resetSent: 'If there is such an account with an email address, a reset link is on its way.'
  }
};

Object.assign(english, englishPages);
