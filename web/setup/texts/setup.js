// Texts of the pages that set a league up: New league, and the forms that it shares with others.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

export const texts = translated('setup', {
  title: 'New league',
  signIn: 'Sign in first',
  forAdministrators: 'Only an administrator can create a league.',
  yourAccount: 'your account',
  name: 'League name',
  nameExample: 'Millbrook Sunday League',
  meetings: 'Teams play each other',
  howOften: ['Once', 'Twice, home and away', 'Three times', 'Four times'],
  isPublic: 'Anyone can see tables and fixtures',
  publicHelp: isPublic =>
    isPublic
      ? 'No sign-in is needed. You can change this in Settings.'
      : 'Only people you invite can see the league. You can change this in Settings.',
  childrenHelp:
    'This league has youth teams, so visitors will not see those players’ names. You can change this in Settings, under Public pages.',
  timeZone: zone => `Kick-off times use the time zone ${zone.replaceAll('_', ' ')}.`,
  dates: 'Dates',
  create: 'Create league',
  creating: 'Creating…',
  resume: 'Finish creating league',
  interrupted: 'Set-up was interrupted, and part of this league is already saved.',
  startAgain: 'Start another league',
  abandon: 'The divisions that were already created will stay. Start another league?',
  nameTaken: 'Too many leagues have this name. Choose another one.',
  upgrading: 'The server is being upgraded. Until that is finished, a new league can have only one division.',
  created: 'League created',
  partlySaved:
    'The server is being upgraded, so only the teams and fixtures were saved. When the upgrade is finished, add clubs, grounds and the calendar, and make the league public in Settings.',
  openFixtures: 'Open fixtures',
  ownLeague: name => `Your account belongs to ${name}`,
  ownLeagueHelp: 'You can add divisions to it. To create a separate league, ask the person who runs this server.',
  addDivision: 'Add a division',

  paste: {
    label: 'Divisions and teams',
    example: 'Division One\nAsh Rovers\nRed Lion - The Rec\n\nDivision Two\nElm Town\nRed Lion Reserves',
    help: 'Type or paste one team on each line, under a heading for each division. You can put a ground after a team.',
    readAs: 'How your list was read',
    division: (name, count) => (name ? `${name}: ` : '') + many(count, 'team'),
    at: ground => `ground: ${ground}`,
    correct: 'Correct how a line was read',
    lineIs: text => `Read “${text}” as`,
    kinds: {
      team: 'Team',
      whole: 'Team, without a ground',
      list: 'Several teams',
      starts: 'First team of a new division',
      heading: 'Division heading',
      skip: 'Leave out'
    },
    doubts: {
      heading: (text, kind) => `“${text}” was read as a ${kind === 'heading' ? 'heading' : 'team'}.`,
      gap: text => `“${text}” follows a blank line. It was read as a team in the same division.`,
      list: text => `“${text}” was read as several teams.`,
      columns: text => `Only the team name and ground were read from the row for “${text}”.`
    },
    isRight: 'That’s correct',
    unnamed: number => `Division ${number}`,
    emptyHeading: name => `“${name}” has no teams under it, so it is left out.`,
    renamed: names => `Team names must differ, so the age group was added: ${listed(names)}.`,
    twice: name => `${name} is listed twice. Remove one, or add “Reserves” or “B” to its name.`,
    tooLong: (name, most) => `“${name.slice(0, 30)}…” is too long. Use at most ${most} characters.`,
    wrongSize: (name, count, fewest, most) =>
      `${name || 'The list'} has ${many(count, 'team')}. A division needs ${fewest} to ${most}.`,
    oneDivision: 'This list has several divisions. Add the teams of one division at a time.',
    noTeams: 'No teams were found. Put one team on each line.',
    tooManyLines: most => `This text has more than ${most} lines. Paste only the teams.`
  },

  promotion: {
    title: 'Promotion and relegation',
    change: 'Change promotion and relegation',
    none: 'No teams go up or down.',
    path: (lower, upper, { up, down, play_offs }) =>
      `${lower} and ${upper}: ${up} up${play_offs ? ', 1 more through play-offs' : ''}, ${down} down.`,
    promotesTo: 'Teams are promoted to',
    nowhere: 'No promotion',
    up: 'Teams up',
    down: 'Teams down',
    playOffs: 'Play-offs for one more place',
    playOffSize: count => (count ? `${count} teams` : 'No play-offs'),
    sharedPlayOff: names => `Play-off between ${listed(names)}`,
    sharedSize: count => (count ? `${many(count, 'team')} from each` : 'No play-off'),
    sharedHelp: upper => `The best teams that miss promotion play for one more place in ${upper}.`,
    sharedPath: (names, upper) => `${listed(names)} play off for one more place in ${upper}.`,
    relegatedFrom: upper => `Teams relegated from ${upper}`,
    perDivision: 'A number for each division below',
    balance: (up, down) => `In total, ${up} up and ${down} down.`,
    tier: 'Tier',
    tierHelp: '1 is the highest.',
    ageGroup: 'Age group (optional)',
    tooSmall: (name, size, needed) =>
      `${name} has ${many(size, 'team')}, but promotion and relegation involve ${needed}. Reduce the number going up or down.`
  },

  groups: {
    clubs: 'Clubs with several teams',
    noClubs: 'Each team is its own club.',
    separate: 'Keep a club’s teams in different divisions',
    together: (teams, division) =>
      `${listed(teams)} are in ${division} together. Move one, or allow a club’s teams in one division.`,
    changeClubs: 'Change clubs',
    addClub: 'Add a club',
    clubName: 'Club name',
    newClub: 'New club',
    grounds: 'Shared grounds',
    noGrounds: 'No teams share a ground.',
    groundsHelp: 'Teams that share a ground are never at home together unless it has enough pitches.',
    changeGrounds: 'Change grounds and pitches',
    addGround: 'Add a shared ground',
    groundName: 'Ground name',
    newGround: 'New ground',
    pitches: 'Pitches',
    groundOf: club => `${club} ground`,
    pitch: number => `Pitch ${number}`,
    withPitches: (name, count) => `${name} (${many(count, 'pitch', 'pitches')})`,
    repeated: name => `“${name}” is used twice. Change one of the names, or put the teams together.`
  },

  draft: {
    make: 'Draft fixtures',
    making: 'Drafting…',
    title: 'Check the fixtures',
    notSaved: 'Nothing is saved until you confirm.',
    again: 'Draft again',
    back: 'Go back',
    total: (matches, first, last) => `${many(matches, 'match', 'matches')} from ${first} to ${last}.`,
    noProblems: 'No ground or team is double-booked.',
    problems: count => many(count, 'problem'),
    problemsHelp:
      'Go back to add dates, pitches or kick-off times, or accept this draft and rearrange these matches later.',
    allProblems: 'Show more problems',
    spare: count => many(count, 'spare date'),
    division: (teams, rounds, matches) =>
      `${many(teams, 'team')}, ${many(rounds, 'round')}, ${many(matches, 'match', 'matches')}`,
    showRounds: 'Show matches',
    noDate: 'No date'
  }
});
