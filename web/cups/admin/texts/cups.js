// Texts of Create cup and of a cup's admin page.
import { translated } from '../../../components/language.js';
import { listed, many } from '../../../texts/english_grammar.js';

const leagueMatches = count => many(count, 'league match', 'league matches');

export const texts = translated('cups', {
  title: 'Cups',
  theCups: 'the cups',
  none: 'This season has no cups yet.',
  create: 'Create cup',
  name: 'Cup name',
  teamCount: count => many(count, 'team'),
  wonBy: team => `Won by ${team}`,
  readyToDraw: round => `Ready to be drawn: ${round}`,
  makeDraw: 'Make the draw',
  toBracket: 'Show bracket',
  toMatches: 'Show matches',
  toCups: 'All cups',
  wholeCup: 'Teams and settings',
  groupRules: 'Change points and tie-breaks',
  group: letter => `Group ${letter}`,
  moveUp: team => `Move ${team} up`,

  creation: {
    example: 'League Cup',
    planning: 'Planning the rounds…',
    summary: (teams, rounds, dates, first, size) =>
      `${[many(teams, 'team'), many(rounds, 'round'), dates.join(' to ')].filter(Boolean).join(', ')}. ${first}: ${size}.`,
    dates: 'Dates',
    datesHelp:
      'The calendar’s cup dates are proposed first, then free days, then the weeks after the season. Clear a date to arrange it later.',
    dateOfRound: (round, number) => `${round}, date ${number}`
  },

  teams: {
    open: 'Change teams',
    guests: 'Guests',
    addGuests: 'Guest teams, one on each line (optional)',
    tooFew: 'A cup needs at least two teams. Tick more teams or add guests.',
    save: count => `Save ${many(count, 'team')}`,
    saved: count => `Saved. The cup has ${many(count, 'team')}.`
  },

  options: {
    title: 'Further options',
    formatTitle: 'Format',
    hasGroups: 'Start with groups',
    groups: {
      count: 'Number of groups',
      advance: 'Qualifiers from each group',
      best_placed: 'Best-placed qualifiers',
      meetings: 'Times teams meet'
    },
    groupsHelp: 'Best-placed qualifiers come from the next position, such as the two best third-placed teams.',
    third_place: 'Third-place match',
    plate: 'Plate for teams that go out first',
    every_place: 'Play for every place',
    isTournament: 'One-day tournament',
    drawTitle: 'Draw',
    draw: 'Pairings',
    draws: {
      DRAW_EACH_ROUND: 'Draw each round',
      DRAWN_BRACKET: 'Draw the whole bracket once',
      SEEDED_BRACKET: 'Seeded bracket',
      RESEEDED: 'Best seed plays worst seed'
    },
    seedingHelp: 'Seeds, best first. They follow the divisions and their tables until you move a team.',
    firstRound: 'If not all teams can play in the first round',
    firstRounds: { preliminary: 'Play a preliminary round', byes: 'Give byes in round 1' },
    keepsClubsApart: 'Keep a club’s teams apart',
    apartUntil: 'Keep them apart',
    apartAfterGroups:
      'They are drawn into different groups, but their positions there decide when they can meet. To keep them apart after the groups, draw each round separately.',
    apartRounds: {
      2: 'As long as possible',
      4: 'Until the semi-finals',
      8: 'Until the quarter-finals',
      16: 'Until the last 16'
    },
    finalHelp: 'The final is one match at a neutral ground. You can change each round later.',
    lateTitle: 'Late entry',
    addLate: 'Add teams that enter later',
    lateRound: 'These teams enter',
    afterRounds: count => `After ${many(count, 'round')}`,
    addAll: division => `Add ${division}`
  },

  rules: {
    title: 'Ties',
    format: 'Each tie has',
    formats: { ONE_MATCH: 'One match', REPLAY: 'A replay after a draw', TWO_LEGS: 'Two legs' },
    penalties: 'A tie that is still level goes to penalties.',
    extra_time: 'Extra time before penalties',
    away_goals: 'Away goals decide a level tie',
    neutral: 'Neutral grounds'
  },

  tournament: {
    open: 'Change timetable',
    date: 'Date',
    time: 'First kick-off',
    noGround: 'Not decided yet',
    pitches: 'Pitches',
    pitch: number => `Pitch ${number}`,
    match_minutes: 'Minutes per match',
    changeover_minutes: 'Minutes between matches',
    rest_minutes: 'Minutes of rest for a team',
    saved: 'Timetable saved.'
  },

  round: {
    open: 'Change round',
    ties: (ties, byes) => (byes > 0 ? `${many(ties, 'tie')}, ${many(byes, 'bye')}` : many(ties, 'tie')),
    groups: count => many(count, 'group'),
    undated: 'Date to be arranged',
    complete: 'Complete',
    enterResults: 'Enter results',
    name: 'Name of the round (optional)',
    date: 'Date',
    legs: ['First leg', 'Second leg'],
    replay: number => (number === 1 ? 'Replay' : `Replay ${number}`),
    matchday: number => `Matchday ${number}`,
    time: 'Kick-off',
    matchesFollow: 'Unplayed matches follow these changes, unless you have moved them one by one.',
    save: 'Save round',
    saveAndMove: count => `Save round and move ${leagueMatches(count)}`,
    saved: 'Round saved.'
  },

  draw: {
    title: round => `Draw: ${round}`,
    atRandom: 'Draw at random',
    byHand: 'Enter draw from a hat',
    drawing: 'Making the draw…',
    byes: teams => `${teams.length === 1 ? 'Bye' : 'Byes'}: ${listed(teams)}`,
    cannotKeepApart: 'Not all teams could be kept apart',
    notApart: 'This draw does not keep all teams apart',
    confirm: 'Confirm draw',
    confirmAnyway: 'Confirm draw anyway',
    confirmAndMove: count => `Confirm draw and move ${leagueMatches(count)}`,
    saved: round => `Draw saved: ${round}.`
  },

  hat: {
    intoTie: (number, isHome) => `Tie ${number}: tap the ${isHome ? 'home' : 'away'} team`,
    intoGroup: group => `${group}: tap the next team`,
    complete: 'The draw is complete. Check it, then confirm.',
    undo: 'Undo last team',
    filling: 'Fill the groups',
    fillings: { turns: 'One team for each group in turn', groups: 'One group at a time' }
  },

  cancelDraw: {
    open: 'Cancel the draw',
    help: 'The round’s matches are removed, and you can draw it again. League matches that moved for it keep their new dates.',
    saved: 'The draw was cancelled.'
  },

  order: {
    open: 'Set order',
    bestPlaced: 'Best-placed teams',
    level: (place, teams, points) => `${place}: ${listed(teams)} are level on ${many(points, 'point')}`,
    help: 'Put the teams in order, highest first. Your order replaces the tie-breaks.',
    save: 'Save order',
    saved: 'Order saved.'
  },

  clearOrder: {
    open: 'Use tie-breaks',
    help: 'The order that you set is removed, and the tie-breaks decide between level teams again.',
    saved: 'The tie-breaks apply again.'
  },

  withdrawal: {
    open: 'Withdraw a team',
    team: 'Team',
    save: 'Withdraw team',
    saved: team => `${team} has withdrawn from the cup.`
  },

  renaming: { open: 'Rename cup', saved: 'The cup was renamed.' },

  removal: {
    open: 'Remove cup',
    help: name => `This removes ${name} and its matches from this season. It cannot be undone.`,
    withResults: count => `Also remove its ${many(count, 'result')}`
  }
});
