// Every text of the office. Another language is another file like this one.
import { scoreText } from '../match_rules.js';

const many = (count, one, several = one + 's') => `${count} ${count === 1 ? one : several}`;

const administrators = 'Not published. Only administrators see this.';
const account = 'Not published. Only the account’s holder, their club and administrators see this.';

export const texts = {
  signIn: 'Sign in',
  dismiss: 'Dismiss',

  navigation: {
    weekend: 'This week',
    schedule: 'Fixtures',
    teams: 'Teams and clubs',
    people: 'People',
    discipline: 'Discipline',
    money: 'Money',
    settings: 'Settings',
    history: 'History',
    table: 'Table',
    scorers: 'Scorers',
    office: 'More',
    short: { teams: 'Teams' },
    help: {
      people: 'Club officials, referees and invitations',
      discipline: 'Deductions, suspensions and fines',
      money: 'Balances and sponsors',
      settings: 'Divisions, rules, the public site and next season',
      history: 'Who changed what, with Undo',
      scorers: 'The season’s top scorers'
    }
  },

  lastChange: { undo: 'Undo', undoing: 'Undoing…', undone: 'The change was undone.' },

  outbox: {
    full: most => `${most} entries wait on this device already. Let them go first.`,
    status: status => `The league answered with status ${status}.`,
    notReached: 'The league cannot be reached. Look at your connection, and try again.',
    waits: count =>
      `${many(count, 'entry', 'entries')} ${count === 1 ? 'waits' : 'wait'} on this device.`,
    goes: 'Nothing is lost: they go as soon as there is a connection.',
    signIn: 'Sign in again, and they go.',
    now: 'Try now',
    refused: count => `${many(count, 'entry was', 'entries were')} not taken`
  },

  form: {
    theForm: 'the form',
    unknown: 'Nothing to do here',
    noSuch: 'This version of the league does not know that.',
    notAllowed: 'Not for this account',
    askOfficial: 'Ask an administrator of the league.',
    choose: 'Choose…',
    none: '–',
    currency: 'Currency',
    amount: 'An amount, as 1500 or 12.50',
    oneALine: 'One a line.',
    what: 'What',
    take: 'Take points',
    give: 'Give points',
    remove: 'Remove',
    add: 'Add one',
    failed: 'It was not taken.',
    busy: 'One moment…',
    submit: 'Save',
    done: 'Done.'
  },

  unsaved: {
    discard: 'You have entered something that is not saved yet. Discard it?',
    tooLong: most => `This text is too long. Shorten it to ${most} characters.`
  },

  /** Who sees a text: by the catalogue's visibility, and for text that is not in the catalogue. */
  audience: {
    PUBLIC_VALUE: 'Published on the league’s pages.',
    PUBLIC_TEXT: 'Published on the league’s pages. Leave out personal details.',
    CLUBS_OF_MATCH: 'Not published. Only the two clubs and the league’s administrators see this.',
    PRIVATE_TEXT: 'Not published. Only the club concerned and the league’s administrators see this.',
    administrators,
    people:
      'Names and contact details are not published. The club and the league’s administrators see them.',
    chosenReason: 'The reason that you choose is published on the league’s pages.',
    pasted: 'The matches and results found here are published. The text itself is not stored.',
    /** More exact words, by visibility and then by "message.field" or "field". */
    fields: {
      PUBLIC_VALUE: {
        'player.name': 'Published on the league’s pages, unless the league hides players’ names.'
      },
      PRIVATE_TEXT: {
        'match.report.text':
          'Not published. Only the referee and the league’s administrators see this.',
        'team.fine.reason':
          'Only the club and the league’s administrators see this, unless the league shows finances.',
        'person.hide.name': administrators,
        'text.strike.text': administrators,
        'account.create.account': account,
        'account.create.name': account,
        'account.update.name': account,
        contact: account,
        mail: account
      }
    }
  },

  back: {
    settings: 'Back to Settings',
    table: 'Back to the table',
    club: 'Back to my club',
    squad: 'Back to the squad',
    offers: 'To transfers and offers',
    people: 'Back to People',
    weekend: 'Back to This week'
  },

  transfers: {
    noWindow: 'The league has no transfer window yet',
    when: 'When may players change clubs?',
    allYear: 'All year',
    allow: 'Allow transfers all year',
    setWindows: 'Only at certain times',
    offers: 'Offers of transfers',
    offer: (from, to, fee, asked) =>
      `From ${from} ${to ? 'to ' + to : 'out of the league'}, ${fee ? 'for ' + fee : 'without a fee'}. ` +
      `${asked || 'The league'} has to agree.`,
    accept: 'Agree',
    decline: 'Decline',
    takeBack: 'Take the offer back'
  },

  match: {
    theMatches: 'the matches',
    states: {
      SCHEDULED: 'To be played',
      POSTPONED: 'Postponed',
      PLAYED: 'Played',
      AWARDED: 'Awarded',
      ABANDONED: 'Abandoned',
      VOID: 'Void',
      REMOVED: 'Deleted'
    },
    takenBack: 'result removed',
    scorers: 'Scorers',
    moved: (date, time) => `on ${date}${time ? ' at ' + time : ''}`,
    awarded: (award, home, away) =>
      award === 'TO_NOBODY' ? 'Lost by both' : `Awarded to ${award === 'TO_HOME' ? home : away}`,
    inFuture: date => `This match is in the future, on ${date}. Save a result anyway?`,
    penalties: team => `Penalties: ${team}`
  },

  tasks: {
    says: (club, score) => `${club}: ${scoreText(score)}.`,
    recorded: score => `The saved result is ${scoreText(score)}.`,
    left: 'result kept',
    asks: (club, date, time, ground) =>
      [`${club} asked to play`, date && `on ${date}`, time && `at ${time}`, ground && `at ${ground}`]
        .filter(Boolean)
        .join(' ') + '.',
    asksToPostpone: club => `${club} asked to postpone the match.`,
    word: (club, word) =>
      word
        ? `${club} ${word.agrees ? 'agrees' : 'is against it'}${word.reason ? ': ' + word.reason : ''}.`
        : `${club} has not answered.`
  },

  lineUp: {
    title: 'Line-up',
    noSquad: 'The squad has no players yet.',
    suspended: (left, reason) => `${many(left, 'match', 'matches')} suspended: ${reason}`,
    notRegistered: 'not registered',
    save: count => `Save the line-up (${count})`,
    register: 'Registered players',
    ask: count => `Ask to register ${many(count, 'player')}`,
    states: { WANTED: 'asked for', REGISTERED: 'registered', REJECTED: 'rejected' }
  },

  referee: {
    title: 'My matches',
    of: 'Referee',
    none: 'No matches',
    noneYet: 'The league has asked you for none in this season.',
    answers: { true: 'I will be there', false: 'I cannot' },
    states: {
      APPOINTED: 'asked, without an answer',
      ACCEPTED: 'will be there',
      REFUSED: 'cannot'
    },
    goOn: score => `${score}, and go on`,
    report: 'Report of the match',
    cards: 'Cards',
    add: 'Add the card',
    without: name => `Without the card for ${name}`,
    text: 'What else the league has to know',
    send: 'Send the report',
    kinds: { YELLOW: 'yellow', SECOND_YELLOW: 'second yellow', RED: 'red' },
    fields: { side: 'Club', player: 'Player', kind: 'Card' }
  },

  club: {
    title: 'My club',
    due: 'How did it end?',
    goalMore: club => `A goal more for ${club}`,
    goalLess: club => `A goal less for ${club}`,
    report: score => `Report ${scoreText(score)}`,
    youSaid: score => `You have reported ${scoreText(score)}.`,
    differs: 'You do not agree. The league decides, unless one of you changes the report.',
    waits: enough =>
      enough
        ? `The other club has not reported. Without a word from it, yours counts from ${new Date(
            enough
          ).toLocaleString('en-GB', { weekday: 'short', hour: '2-digit', minute: '2-digit' })} on.`
        : 'The other club has not reported yet.',
    isRight: score => `Yes, ${scoreText(score)}`,
    wasDifferent: 'It was different',
    change: 'Change it',
    isWrong: 'That is wrong',
    coming: 'To come',
    nothingComes: 'No match has to be played any more.',
    atHome: club => `${club} at home`,
    away: club => `at ${club}`,
    otherDay: 'Rearrange',
    otherDayFor: club => `Rearrange the match against ${club}`,
    ask: 'Send request',
    requested: 'Your request was sent. The league will see these clashes too.',
    requests: 'Requests to rearrange',
    teams: 'Your teams',
    leagueDecides: 'The league decides.',
    agree: 'We agree',
    cannot: 'We cannot',
    squad: 'Squad',
    transfers: 'Transfers',
    results: 'All matches',
    closedDays: 'Our ground is closed',
    closedHelp: 'The league sees it when it moves matches, and when it makes the next list.',
    closedFrom: 'From',
    closedTo: 'Until (optional)',
    close: 'Add it',
    openAgain: date => `Open again: ${date}`,
    people: 'People',
    notHere: 'Not in this season',
    notHereHelp: 'Your club does not play here. Choose another league or season above.'
  },

  importing: {
    title: 'Or bring a season file',
    help: 'Drop it here, as a spreadsheet or another program has it. You see what it would change before it does.',
    choose: 'Choose a file',
    paste: 'Paste results from a chat, a mail or a page',
    pasted: 'Matches, one a line',
    pasteExample: 'Ash Rovers 2-1 Elm Town',
    pastedName: 'Pasted text',
    readPasted: 'Read them',
    tooLarge: 'The file is larger than 2 MB.',
    notReached:
      'The league cannot be reached. Try again in a moment: what was taken is not taken twice.',
    kinds: {
      new_teams: count => many(count, 'new club'),
      other_names: count => many(count, 'club') + ' under another name',
      new_matches: count => many(count, 'new match', 'new matches'),
      moved: count => many(count, 'match', 'matches') + ' on another day',
      called_off: count => many(count, 'match', 'matches') + ' called off',
      results: count => many(count, 'new result'),
      corrected: count => many(count, 'result') + ' that the file has otherwise',
      kept: count => `${many(count, 'entry', 'entries')} that stay as people set them`,
      left_out: count => `${many(count, 'row')} left out`,
      notes: count => many(count, 'note')
    },
    dates: { day: 'The day is first', month: 'The month is first' },
    whichColumn: 'Which column has what?',
    columns: {
      home: 'Home team',
      away: 'Away team',
      date: 'Day',
      score: 'Result',
      home_goals: 'or: home goals',
      away_goals: 'and away goals'
    },
    readAgain: 'Read it so',
    newClub: 'A new club',
    nothing: 'The league has all of it already.',
    takeCorrections: 'Take the results of the file in their place',
    leagueExists: key => `The league "${key}" already exists. What should this file do?`,
    separate: 'Create a separate league',
    update: 'Update the existing league',
    takeIt: 'Take it over',
    leaveIt: 'Leave it',
    look: 'Look at the table'
  },

  invitation: {
    linkFor: name => `Link for ${name}`,
    copy: 'Copy the link',
    copyFor: name => `Copy the link for ${name}`,
    shareFor: name => `Send the link for ${name}`,
    copied: 'Copied',
    share: 'Send…',
    once: 'Whoever opens it first sets the password. Then it is used up.',
    letter: (name, link) => `Hello ${name}, with this link you get into our league: ${link}`,
    line: (club, link) => `${club}: ${link}`
  },

  accounts: { invited: 'invited' },

  roles: {
    OPERATOR: 'Administrator of everything',
    LEAGUE_ADMINISTRATOR: 'League administrator',
    TEAM_OWNER: 'Club secretary',
    SPONSOR: 'Sponsor',
    VIEWER: 'Reader, referee'
  },
  roleHelp: {
    OPERATOR: 'all leagues, all accounts, and the machines that keep them.',
    LEAGUE_ADMINISTRATOR: 'results, fixtures, decisions, clubs and accounts of the league.',
    TEAM_OWNER: 'the squad, the details and the transfers of the own club.',
    SPONSOR: 'the own deals.',
    VIEWER: 'reads what the league shows, and referees the matches that it is asked for.'
  },

  /** Beside the matches; by kind, and what happened to it. */
  office: {
    title: 'Admin',
    theOffice: 'the admin pages',
    signIn: 'Sign in first',
    forOfficials: 'This page is for the league’s administrators, clubs and referees.'
  },

  site: {
    title: 'Public pages',
    about: 'Colours, crest, and whom visitors see',
    theSite: 'the settings',
    look: 'How they look',
    colour: 'Colour of the league',
    second: 'Stripe beside it',
    usual: 'Without a colour of its own',
    crest: 'Crest (any picture)',
    noCrest: 'Without a crest',
    noPicture: 'That is no picture that this browser knows.',
    elsewhere: 'Clubs may show the table and their matches on their own sites',
    withoutForecast: 'Show no forecast of how the season will end',
    people: 'People',
    everybodySees: 'Of players, everybody sees',
    shown: {
      FULL_NAMES: 'their names',
      SHORT_NAMES: 'first names: Anna B.',
      NO_NAMES: 'nothing'
    },
    struck: {
      title: 'Published text',
      help: 'Remove a reason or a ground from all public pages, files and calendars, past ones included. Administrators still see it.',
      text: 'Text to remove, exactly as it is published',
      remove: 'Remove text',
      restore: 'Publish again'
    },
    peopleHelp:
      'Dates of birth and wages are for the club and the league. Whoever does not want to be seen is taken out of squads, scorers and results; the results stay.',
    hide: 'Take somebody out: the name, as squads and results have it',
    ofClub: 'Club',
    anyClub: 'All clubs',
    take: 'Take out of all that is shown',
    showAgain: 'Show again'
  },

  calendarLink: {
    name: 'Calendar',
    make: 'Calendar to subscribe to',
    failed: 'There is no new link',
    help: 'Add this address to a calendar as a subscription. Whoever has it reads this league; among the accounts it can be suspended.'
  },

  mail: {
    title: 'Mail',
    address: 'Address',
    help: 'The league writes to you there. Empty for no mail at all.',
    kinds: {
      INVITATIONS: 'Invitations',
      LOST_PASSWORDS: 'A lost password',
      MOVED_MATCHES: 'Matches that were moved',
      MISSING_RESULTS: 'Results that are missing',
      WEEKLY_SHEET: 'The week in the league, each Monday'
    },
    alwaysSent: 'Invitations and password resets are always sent.',
    paused: 'Email is paused',
    pausedHelp: count =>
      `${many(count, 'email')} will be sent automatically when the mail server accepts email again. If this lasts more than a day, ask the person who runs your server to check the mail settings.`,
    delayed: count => `${many(count, 'email')} will be tried again`,
    failed: count => `${many(count, 'letter')} could not be sent`,
    again: 'Send it again'
  },

  first: {
    title: 'Become the administrator',
    help: 'Nobody has an account here yet. The code stands where the program was started; it works once.',
    code: 'Code',
    name: 'Your name',
    account: 'Sign in as',
    accountHelp: 'Small letters, digits, hyphens and points.',
    password: 'New password',
    passwordHelp: least => `At least ${least} characters. A sentence is easy to remember.`,
    begin: 'Begin',
    welcome: 'Welcome',
    invited: account => `You were invited as ${account}. Choose a password, and you are in.`,
    oldPassword: 'Present password',
    change: 'Change the password',
    open: 'Nobody runs this league yet.',
    openHelp: 'The start of the program printed a code: with it you become its administrator.',
    enter: 'I have the code'
  },

  /** What a message is called where it is done, and what to know before. */
  actions: {
    'table.adjust': {
      title: 'Deduct or give points',
      help: 'The table shows it with the reason.',
      submit: 'Decide'
    },
    'team.withdraw': {
      title: 'Withdraw a team',
      help: 'Its results no longer count and its remaining matches are void, unless its results stand.',
      submit: 'Withdraw team'
    },
    'season.close': {
      title: 'End the season early',
      help: 'The division’s remaining matches become void.',
      submit: 'End season'
    },
    'fixture.add': { title: 'Add a match', help: 'A replay, a decider, one that the list lacks.' },
    'fixture.update': { title: 'Change a match' },
    'desk.update': {
      title: 'Match reports, cards and referees',
      help: 'Choose whether this division uses line-ups, cards, player registration and referee appointments.'
    },
    'result.create': { title: 'Enter a result' },
    'result.correct': { title: 'Correct a result' },
    'season.update': {
      title: 'Name, time zone and rules of the league',
      help: 'From this season on.'
    },
    'season.reopen': {
      title: 'Reopen the season',
      help: 'Matches can be added and results changed again.',
      submit: 'Reopen season'
    },
    'season.remove': {
      title: 'Remove a season',
      help: 'For a season that was created by mistake. This cannot be undone.',
      submit: 'Remove season'
    },
    'team.merge': {
      title: 'Merge a duplicate team',
      help: 'For a team that was entered twice. To merge two real teams, go to Discipline.',
      submit: 'Merge teams'
    },
    'team.create': { title: 'Add a club', help: 'It plays as soon as a fixture list has it.' },
    'team.update': { title: 'Change a club', short: 'Change the club' },
    'player.add': { title: 'Add a player', again: 'Add another player' },
    'player.update': { title: 'Change a player', short: 'Change' },
    'player.delete': { title: 'Release a player', short: 'Release', submit: 'Release player' },
    'person.hide': {
      title: 'Take somebody out of all that is shown',
      help: 'Visitors find the name nowhere any more; results stay as they are.',
      short: 'Hide',
      submit: 'Take out'
    },
    'text.strike': {
      title: 'Remove a published text',
      help: 'Hides a reason or note, or part of one, wherever it is published.'
    },
    'transfer.in': { title: 'Transfer a player in', help: 'From outside the league.' },
    'transfer.out': {
      title: 'Transfer a player out',
      help: 'Out of the league, or to another club if the league says so. Clubs offer each other transfers.'
    },
    'transfer.propose': {
      title: 'Offer a transfer',
      help: 'It takes place when the other club agrees.',
      submit: 'Offer it'
    },
    'player.suspend': {
      title: 'Suspend a player',
      help: 'Choose a match to replace the suspension from its cards. Without a match, the suspension starts with the club’s next match that has no result.',
      submit: 'Decide'
    },
    'team.fine': { title: 'Fine a club', help: 'The ledger of the club shows it.', submit: 'Decide' },
    'sponsor.create': { title: 'Add a sponsor' },
    'sponsor.update': { title: 'Change a sponsor' },
    'league.update': { title: 'Squad sizes, transfer windows and published details' },
    'account.create': { title: 'Another account', submit: 'Make the invitation' },
    'account.update': { title: 'Name, rights and contact' }
  },

  /** "message.field" or "group.field" where a field means something of its own there. */
  fields: {
    'account.create.account': 'Sign-in name, as LEAGUE/NAME (empty: made of the name)',
    'bonuses.from': 'From place',
    'bonuses.to': 'To place',
    'bonuses.minor_units': 'Amount',
    'rules.points': 'Points for a match',
    'score.home': 'Home goals',
    'score.away': 'Away goals',
    'sponsor.create.team': 'Club (empty for the whole league)',
    'team.merge.team': 'The club that stays',
    'text.strike.restore': 'Publish this text again',
    'text.strike.text': 'Text, exactly as it is published',
    'transfer.out.shirt_number': 'Player',
    'windows.from': 'Opens each year on (month-day, as 06-15)',
    'windows.to': 'Closes after (month-day, as 08-31)',
    audience: 'Who may read about the league',
    award: 'Awarded',
    bonuses: 'Bonuses for final places',
    buys: 'We want a player of the other club',
    disclosure: 'What is shown',
    duplicate: 'The same club under another name',
    league_name: 'Name of the league',
    opened: 'They also see',
    play_offs: 'Clubs in the play-offs (2, 4 or 8)',
    points_per_game: 'Order the table by points per game',
    promoted: 'Clubs that go up',
    relegated: 'Clubs that go down',
    results_stand_from: 'Results of a club that leaves stand from (% of its matches)',
    squad_max: 'Most players in a squad',
    squad_min: 'Fewest players in a squad',
    tie_breaks: 'Among clubs level on points (empty: as usual)',
    time_zone: 'Time zone, as Europe/London',
    windows: 'Transfer windows',
    account: 'Account',
    abandoned: 'Abandoned',
    amount_per_season: 'Amount a season',
    away: 'Away',
    balance: 'Money to begin with',
    contact: 'How to reach: telephone or mail',
    date: 'Date',
    date_of_birth: 'Born',
    end: 'Last day',
    fee: 'Fee',
    from_team: 'From (empty for outside the league)',
    goals: 'Scorers',
    ground: 'Ground, if not that of the hosts',
    home: 'Home',
    how: 'How it ends',
    matches: 'Matches that are missed',
    mail: 'Address for mail from the league',
    name: 'Name',
    new_shirt_number: 'Shirt number there',
    number: 'Match',
    one_report_hours: 'Hours after which the report of one club is enough (0: never)',
    line_ups: 'Clubs say who plays',
    cards: 'Cards and suspensions',
    yellow_cards: 'Yellow cards that are a match missed (0: none)',
    red_card_matches: 'Matches missed after a red card',
    yellow_card_fine: 'Fine for a yellow card',
    red_card_fine: 'Fine for a red card',
    refuse_barred: 'Refuse line-ups with somebody who may not play',
    registration: 'Only registered players may play',
    referees: 'The league asks referees',
    player: 'Player',
    points: 'Points',
    position: 'Position',
    postponed: 'Postponed, without a date for now',
    reason: 'Reason',
    results_stand: 'Its results stand, and the rest is awarded to the others',
    with_results: 'Its results are removed with it',
    role: 'May do',
    round: 'Round',
    score: 'Score',
    shirt_number: 'Shirt number',
    short_name: 'Short name',
    shootout_away: 'Shoot-out, away',
    shootout_home: 'Shoot-out, home',
    stadium: 'Ground',
    start: 'First day',
    suspended: 'Suspended',
    team: 'Club',
    teams: 'Clubs',
    time: 'Kick-off',
    to_team: 'To (empty for outside the league)',
    wage_minor_units: 'Wage a week',
    with: 'The other club (empty for outside the league)'
  },

  positions: { GK: 'Goalkeeper', DF: 'Defender', MF: 'Midfielder', FW: 'Forward' },

  choices: {
    AS_IT_STANDS: 'By the table as it stands',
    ON_POINTS_PER_GAME: 'On points per game',
    WITHOUT_RESULT: 'Without a champion',
    BY_FRONT: 'Its accounts, and visitors if the site is public',
    OWN_ACCOUNTS: 'Only its accounts',
    ALL_ACCOUNTS: 'Accounts of other leagues as well',
    TO_HOME: 'To the home team',
    TO_AWAY: 'To the away team',
    TO_NOBODY: 'Both lose',
    STANDS: 'The score stands',
    TO_BE_REPLAYED: 'To be replayed',
    ANNULLED: 'Void',
    LEAGUE_ADMINISTRATOR: 'League administrator',
    TEAM_OWNER: 'Club secretary',
    SPONSOR: 'Sponsor',
    VIEWER: 'Reader, referee',
    OPERATOR: 'Administrator of everything'
  }
};
