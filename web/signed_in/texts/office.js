// Texts of the generated forms, and of what the pages of administrators, clubs and referees share.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';
import { scoreText } from '../../shared/words.js';

const administrators = 'Not published. Only administrators see this.';
const account = 'Not published. Only the account’s holder, their club and administrators see this.';

export const texts = translated('office', {
  signIn: 'Sign in',
  dismiss: 'Dismiss',

  nextStep: {
    teams: 'Add teams',
    fixtures: 'Create fixtures',
    results: 'Enter results',
    draw: 'Make the draw'
  },
  navigation: {
    weekend: 'This week',
    schedule: 'Fixtures',
    teams: 'Teams and clubs',
    cups: 'Cups',
    entries: 'Entries',
    people: 'People',
    notices: 'Notices',
    discipline: 'Discipline',
    money: 'Money',
    settings: 'Settings',
    history: 'History',
    table: 'Table',
    scorers: 'Scorers',
    office: 'More',
    short: { weekend: 'This week', teams: 'Teams' },
    help: {
      cups: 'Create a cup or a tournament, and make the draws',
      entries: 'Take applications, and ask clubs about next season',
      people: 'Club officials, referees and invitations',
      notices: 'News for the home page, and emails to all clubs',
      discipline: 'Deductions, suspensions and fines',
      money: 'Fees, fines and payments',
      settings: 'Divisions, rules, the public site and next season',
      history: 'See who changed what, and undo mistakes',
      table: 'The league tables',
      scorers: 'The season’s top scorers'
    }
  },

  lastChange: { undo: 'Undo', undoing: 'Undoing…', undone: 'The change was undone.' },

  consequences: { title: 'Not saved yet', confirm: 'Confirm change', cancel: 'Cancel' },

  outbox: {
    full: most => `${most} changes are already waiting to be sent from this device. Reconnect before you enter more.`,
    notReached: 'The server cannot be reached. Check your connection and try again.',
    waits: count => `${many(count, 'change is', 'changes are')} waiting to be sent.`,
    goes: 'Nothing is lost. Sending resumes when this page is open and online.',
    keepOpen: 'This browser cannot store changes. Keep this page open until you are back online.',
    signIn: 'Sign in again to finish sending.',
    otherAccount: 'To finish sending, sign in with the account that was used before.',
    discard: count => (count === 1 ? 'Discard change' : 'Discard changes'),
    askDiscard: count => `Discard ${many(count, 'unsent change', 'unsent changes')}? You cannot undo this.`,
    discarded: 'The change was discarded.',
    now: 'Try now',
    unconfirmed: count => `${many(count, 'change needs', 'changes need')} your confirmation`,
    refused: count => `${many(count, 'change was', 'changes were')} not saved`
  },

  form: {
    theForm: 'the form',
    unknown: 'Form not found',
    noSuch: 'There is no form at this address. Use the menu to find the page you need.',
    notAllowed: 'You do not have access',
    askOfficial: 'Ask a league administrator for help.',
    choose: 'Choose…',
    none: '–',
    currency: 'Currency',
    amount: 'Enter an amount such as 1500 or 12.50',
    oneALine: 'Enter one per line.',
    what: 'Decision',
    take: 'Deduct points',
    give: 'Give points',
    remove: 'Remove',
    add: 'Add another',
    failed: 'This was not saved. Try again.',
    busy: 'Please wait…',
    submit: 'Save',
    done: 'Saved.'
  },

  unsaved: {
    discard: 'You have unsaved changes. Discard them?',
    tooLong: most => `This text is too long. Shorten it to ${most} characters.`
  },

  /** Who sees a text: by the catalogue's visibility, and for text that is not in the catalogue. */
  audience: {
    PUBLIC_VALUE: 'Published on the league’s pages.',
    PUBLIC_TEXT: 'Published on the league’s pages. Leave out personal details.',
    CLUBS_OF_MATCH: 'Not published. Only the two clubs and the league’s administrators see this.',
    PRIVATE_TEXT: 'Not published. Only the club concerned and the league’s administrators see this.',
    administrators,
    people: 'Names and contact details are not published. The club and the league’s administrators see them.',
    chosenReason: 'The reason that you choose is published on the league’s pages.',
    pasted: 'The matches and results found here are published. The text itself is not stored.',
    /** More exact words, by visibility and then by "message.field" or "field". */
    fields: {
      PUBLIC_VALUE: {
        'player.name': 'Published on the league’s pages, unless the league hides players’ names.'
      },
      PRIVATE_TEXT: {
        'match.report.text': 'Not published. Only the referee and the league’s administrators see this.',
        'team.fine.reason': 'Only the club and the league’s administrators see this, unless the league shows finances.',
        'person.hide.name': administrators,
        'text.strike.text': administrators,
        'account.create.account': account,
        'account.create.name': account,
        'account.update.name': account,
        contact: account,
        language: account,
        mail: account
      }
    }
  },

  back: {
    settings: 'Back to Settings',
    table: 'Back to the table',
    club: 'Back to my club',
    squad: 'Back to the squad',
    offers: 'Go to transfers',
    people: 'Back to People',
    weekend: 'Back to This week'
  },

  transfers: {
    noWindow: 'The league has no transfer window yet',
    when: 'Choose when players can move between teams.',
    allYear: 'All year',
    allow: 'Allow transfers all year',
    setWindows: 'Set transfer windows',
    offers: 'Transfer offers',
    offer: (from, to, fee, asked) =>
      `Transfer from ${from} to ${to || 'a team outside the league'}, ${fee ? 'for ' + fee : 'with no fee'}. ` +
      `Waiting for ${asked || 'the league'} to accept.`,
    suspended: left =>
      `The player is suspended for ${many(left, 'more match', 'more matches')}. A transfer does not end a suspension.`,
    accept: 'Accept',
    decline: 'Decline',
    takeBack: 'Withdraw offer'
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
    undated: 'Date to be arranged',
    extraTime: 'After extra time',
    levelTie: 'The tie is level. Enter the result of the penalty shoot-out.',
    takenBack: 'Result removed',
    scorers: 'Scorers',
    moved: (date, time) => `Move to ${date}${time ? ' at ' + time : ''}`,
    awarded: (award, home, away) =>
      award === 'TO_NOBODY' ? 'Both teams lose' : `Awarded to ${award === 'TO_HOME' ? home : away}`,
    inFuture: date => `This match is in the future, on ${date}. Save a result anyway?`,
    penalties: team => `Penalties: ${team}`
  },

  tasks: {
    says: (club, score) => `${club} reported ${scoreText(score)}.`,
    recorded: score => `The saved result is ${scoreText(score)}.`,
    left: 'Result kept',
    asks: (club, date, time, ground) =>
      [`${club} asked to play`, date && `on ${date}`, time && `at ${time}`, ground && `at ${ground}`]
        .filter(Boolean)
        .join(' ') + '.',
    asksToPostpone: club => `${club} asked to postpone the match.`,
    word: (club, word) =>
      word
        ? `${club} ${word.agrees ? 'agreed' : 'objected'}${word.reason ? ': ' + word.reason : ''}.`
        : `${club} has not replied yet.`
  },

  referee: {
    of: 'The referee',
    states: { APPOINTED: 'Not yet accepted', ACCEPTED: 'Accepted', REFUSED: 'Declined' }
  },

  invitation: {
    linkFor: name => `Link for ${name}`,
    copy: 'Copy link',
    copyFor: name => `Copy the link for ${name}`,
    shareFor: name => `Send the link for ${name}`,
    copied: 'Copied',
    share: 'Send…',
    once: 'This link works once. The first person to use it sets the password.',
    letter: (name, link) => `Hello ${name}, use this link to set up your account for our league: ${link}`,
    line: (club, link) => `${club}: ${link}`
  },

  accounts: { invited: 'invited' },

  roles: {
    OPERATOR: 'Server administrator',
    LEAGUE_ADMINISTRATOR: 'League administrator',
    TEAM_OWNER: 'Club official',
    SPONSOR: 'Sponsor',
    VIEWER: 'Referee or viewer'
  },
  roleHelp: {
    OPERATOR: 'manages all leagues, all accounts and the server.',
    LEAGUE_ADMINISTRATOR: 'manages the league’s results, fixtures, discipline, clubs and accounts.',
    TEAM_OWNER: 'reports results, and manages their own club’s squads, details and transfers.',
    SPONSOR: 'sees their own sponsorship deals and proposes new terms.',
    VIEWER: 'sees the league’s pages, and reports on the matches that they referee.'
  },

  office: {
    title: 'Admin',
    theOffice: 'the admin pages',
    signIn: 'Sign in first',
    forOfficials: 'This page is for the league’s administrators, clubs and referees.'
  },

  site: {
    title: 'Public pages',
    theSite: 'the settings',
    look: 'Appearance',
    colour: 'Main colour',
    second: 'Stripe colour',
    usual: 'Reset colour',
    crest: 'Crest (any image)',
    noCrest: 'Remove crest',
    noPicture: 'This file could not be opened as an image. Choose a PNG or JPEG file.',
    elsewhere: 'Let clubs show the table and their matches on their own websites',
    withoutForecast: 'Hide the season forecast',
    people: 'Players’ names',
    everybodySees: 'Visitors see',
    shown: {
      FULL_NAMES: 'Full names',
      SHORT_NAMES: 'First name and initial (Anna B.)',
      NO_NAMES: 'No names'
    },
    struck: {
      title: 'Published text',
      help: 'Remove a reason or a ground from all public pages, files and calendars, past ones included. Administrators still see it.',
      text: 'Text to remove, exactly as it is published',
      remove: 'Remove text',
      restore: 'Publish again'
    },
    youthNames: 'Also show names in youth competitions',
    youthHelp: 'Otherwise visitors see no players’ names in competitions for under-18s or younger.',
    peopleHelp:
      'Dates of birth and wages are normally shown only to the player’s club and the league. You can also hide one person’s name from squads, scorers and match pages. Results do not change.',
    hide: 'Name to hide, as it appears in squads and results',
    ofClub: 'Team',
    anyClub: 'All teams',
    take: 'Hide name',
    showAgain: 'Show again'
  },

  calendarLink: {
    make: 'Get calendar link',
    failed: 'The link could not be created'
  },

  deleteAccount: {
    open: 'Delete account',
    ownTitle: 'Delete your account',
    effect: account =>
      `${account} and its calendar links will stop working. This cannot be undone, and the user name cannot be used again.`,
    namesRemain: 'Deleting an account does not remove its holder’s name from match records.',
    askToErase: 'To have that erased too, ask a league administrator.',
    erase: 'Erase the person instead',
    confirm: 'Delete permanently',
    cancel: 'Cancel'
  },
  mail: {
    title: 'Email',
    address: 'Email address',
    help: 'The league sends its emails to this address. Leave it empty to get no emails.',
    kinds: {
      INVITATIONS: 'Invitations',
      LOST_PASSWORDS: 'Password resets',
      MOVED_MATCHES: 'Fixture changes',
      MISSING_RESULTS: 'Reminders about missing results',
      WEEKLY_SHEET: 'Weekly summary, every Monday',
      APPOINTMENTS: 'My appointments as a referee',
      CHANGE_REQUESTS: 'Requests to rearrange',
      UNCONFIRMED_REPORTS: 'Scores to confirm',
      DISPUTED_REPORTS: 'Disputed scores',
      OFFERS: 'Transfer offers',
      SUSPENSIONS: 'Suspensions',
      ADMIN_TASKS: 'Declined appointments, referees’ notes and registrations',
      PAYMENT_REMINDERS: 'Payment reminders',
      NOTICES: 'Notices from the league'
    },
    choose: 'Email me about',
    remind: 'Remind clubs',
    remindAbout: match => `Remind clubs: ${match}`,
    reminded: {
      QUEUED: teams => `A reminder is on its way to ${teams}.`,
      FORWARDED: teams => `A reminder is on its way to any officials of ${teams} who receive emails.`,
      ALREADY_REMINDED: teams => `${teams} were already reminded in the last hour.`,
      NO_ADDRESS: teams => `There is no email address for ${teams}.`,
      TURNED_OFF: teams => `${teams} have turned off these reminders.`
    },
    addAddress: 'Add an address',
    language: 'Language of emails',
    alwaysSent: 'Invitations and password resets are always sent.',
    paused: 'Email is paused',
    pausedHelp: count =>
      `${many(count, 'email')} will be sent automatically when the mail server accepts email again. If this lasts more than a day, ask the person who runs your server to check the mail settings.`,
    delayed: count => `${many(count, 'email')} will be tried again`,
    failed: count => `${many(count, 'email')} could not be sent`,
    again: 'Send again'
  },

  first: {
    title: 'Create the first account',
    help: 'This account will manage the site. Enter the set-up code that the server printed when it started. The code works once.',
    code: 'Set-up code',
    name: 'Your name',
    account: 'User name',
    accountHelp: 'You will sign in with this. Use lower-case letters, digits, hyphens and full stops.',
    password: 'New password',
    passwordHelp: least => `Use at least ${least} characters. A short sentence is easy to remember.`,
    begin: 'Create account',
    choose: 'Choose a new password',
    invited: account => `Your user name is ${account}. Choose a password to sign in.`,
    oldPassword: 'Current password',
    change: 'Change password',
    accept: 'Set password',
    changed: 'Password changed.'
  },

  /** By message. Only the messages listed here have a generated form. */
  actions: {
    'table.adjust': {
      title: 'Deduct or give points',
      help: 'The reason is shown under the table.',
      submit: 'Adjust points'
    },
    'team.withdraw': {
      title: 'Withdraw a team',
      help: 'Its results stop counting and its remaining matches become void, unless you let its results stand.',
      submit: 'Withdraw team'
    },
    'season.close': {
      title: 'End the season early',
      help: 'The division’s remaining matches become void.',
      submit: 'End season'
    },
    'fixture.add': {
      title: 'Add a match',
      help: 'Add a replay, a decider or a match that is missing from the fixture list.'
    },
    'fixture.update': { title: 'Edit a match' },
    'desk.update': {
      title: 'Match reports, cards and referees',
      help: 'Choose whether this division uses line-ups, cards, player registration and referee appointments. A cup follows its teams’ division unless you change these for the cup.'
    },
    'result.create': { title: 'Enter a result' },
    'result.correct': { title: 'Correct a result' },
    'season.update': {
      title: 'Division name, time zone and rules',
      help: 'Changes apply from this season onwards.'
    },
    'season.reopen': {
      title: 'Reopen the season',
      help: 'You will be able to add matches and change results again.',
      submit: 'Reopen season'
    },
    'season.remove': {
      title: 'Remove a season',
      help: 'Use this for a season that was created by mistake. It affects one division, and cannot be undone.',
      destroy: (division, season) => `Remove ${season} from ${division}`
    },
    'team.merge': {
      title: 'Merge a duplicate team',
      help: 'Use this for a team that was entered twice. To merge two real teams, go to Discipline.',
      submit: 'Merge teams'
    },
    'team.create': {
      title: 'Add a team',
      help: 'The team will appear in the table once it has fixtures.'
    },
    'team.update': { title: 'Edit a team', short: 'Edit team' },
    'player.add': {
      title: 'Register a player',
      short: 'Register player',
      again: 'Register another player'
    },
    'player.update': { title: 'Edit a player', short: 'Edit' },
    'player.delete': { title: 'Release a player', short: 'Release', submit: 'Release player' },
    'person.hide': {
      title: 'Hide a person’s name',
      help: 'Visitors will no longer see this name anywhere. Results do not change.',
      short: 'Hide',
      submit: 'Hide name'
    },
    'text.strike': {
      title: 'Remove published text',
      help: 'Hide a reason or note, or part of one, wherever it is published.'
    },
    'transfer.in': {
      title: 'Transfer a player in',
      help: 'Use this for a player who joins from outside the league.'
    },
    'transfer.out': {
      title: 'Transfer a player out',
      help: 'Use this for a player who leaves the league. Only an administrator can move a player straight to another team; clubs use “Offer a transfer”.'
    },
    'transfer.propose': {
      title: 'Offer a transfer',
      help: 'The transfer goes ahead when the other club accepts.',
      submit: 'Send offer'
    },
    'player.suspend': {
      title: 'Suspend a player',
      help: 'The suspension starts with the team’s next unplayed match. To replace an automatic suspension for cards, choose the match in which the card was shown.',
      submit: 'Suspend player'
    },
    'team.fine': {
      title: 'Issue a fine',
      help: 'The fine is added to the club’s account.',
      submit: 'Issue fine'
    },
    'sponsor.create': { title: 'Add a sponsor' },
    'sponsor.update': { title: 'Edit a sponsor' },
    'sponsor.accept': {
      title: 'Accept a sponsor’s proposal',
      help: 'Enter the terms that the sponsor proposed to confirm that you accept them.',
      submit: 'Accept terms'
    },
    'league.update': { title: 'Squad sizes, transfer windows and privacy' },
    'account.create': { title: 'Create an account', submit: 'Create invitation link' },
    'account.update': { title: 'Edit an account' }
  },

  /** "message.field" or "group.field" where a field means something of its own there. */
  fields: {
    'account.create.account': 'User name, as league/name (optional)',
    'bonuses.from': 'From position',
    'bonuses.minor_units': 'Amount',
    'bonuses.to': 'To position',
    'desk.update.rules': 'Options',
    'rules.points': 'Points per match',
    'score.away': 'Away goals',
    'score.home': 'Home goals',
    'sponsor.accept.team': 'Sponsored team (leave empty for the whole division)',
    'sponsor.create.team': 'Team (leave empty for the whole division)',
    'team.merge.team': 'Team to keep',
    'terms.from': 'From position',
    'terms.minor_units': 'Amount',
    'terms.to': 'To position',
    'text.strike.restore': 'Publish this text again',
    'text.strike.text': 'Text, exactly as it is published',
    'transfer.out.shirt_number': 'Player',
    'windows.from': 'Opens each year on (month-day, such as 06-15)',
    'windows.to': 'Last day each year (month-day, such as 08-31)',
    abandoned: 'If the match was abandoned',
    account: 'User name',
    amount: 'Amount',
    amount_per_season: 'Amount per season',
    audience: 'Who can see the league',
    award: 'Awarded',
    away: 'Away team',
    balance: 'Opening balance',
    bonuses: 'Bonuses for final positions',
    buys: 'We want to sign a player from the other team',
    cards: 'Record cards and suspensions',
    contact: 'Phone or email',
    date: 'Date',
    date_of_birth: 'Date of birth',
    decider: 'This is a decider, which does not count in the table',
    disclosure: 'Privacy',
    draw: 'Draw',
    duplicate: 'Duplicate to remove',
    end: 'End date',
    extra_time: 'After extra time',
    fee: 'Fee',
    ground: 'Ground (if not the home team’s)',
    home: 'Home team',
    how: 'Decide the final table',
    language: 'Language of emails',
    league_name: 'Division name',
    line_ups: 'Clubs submit line-ups',
    loss: 'Defeat',
    mail: 'Address for the league’s emails',
    matches: 'Number of matches',
    name: 'Name',
    new_shirt_number: 'Shirt number at the new team',
    number: 'Match',
    one_report_hours: 'Hours until one club’s report stands on its own (0 for never)',
    opened: 'They can also see',
    pitch: 'Pitch',
    play_offs: 'Teams in the play-offs (2, 4 or 8)',
    player: 'Player',
    points: 'Points',
    points_per_game: 'Rank teams by points per game',
    position: 'Position',
    postponed: 'Postponed, with no new date yet',
    promoted: 'Teams promoted',
    reason: 'Reason',
    red_card_fine: 'Fine for a red card',
    red_card_matches: 'Suspension for a red card, in matches',
    referees: 'The league appoints referees',
    conceded_walkovers_serve: 'A conceded walkover counts towards the team’s suspensions',
    suspension_scope: 'Suspensions apply',
    refuse_barred: 'Reject line-ups that include an ineligible player',
    registration: 'The league must approve players before they play',
    relegated: 'Teams relegated',
    results_stand: 'Its results stand, and opponents are awarded its remaining matches',
    results_stand_from: 'Percentage of matches a withdrawn team must have played for its results to stand',
    role: 'Role',
    round: 'Round',
    rules: 'Rules',
    score: 'Score',
    shirt_number: 'Shirt number',
    shootout_away: 'Penalties: away team',
    shootout_home: 'Penalties: home team',
    shootout_loss: 'Defeat on penalties',
    shootout_win: 'Win on penalties',
    short_name: 'Short name',
    sponsor: 'Sponsor',
    sponsors: 'Sponsors',
    squad_max: 'Maximum squad size',
    squad_min: 'Minimum squad size',
    stadium: 'Ground',
    start: 'Start date',
    suspended: 'Suspended',
    team: 'Team',
    teams: 'Teams',
    terms: 'Terms',
    tie_breaks: 'Tie-breaks (leave empty for the default)',
    this_competition_only: 'Only in this competition',
    time: 'Kick-off',
    time_zone: 'Time zone, such as Europe/London',
    to_team: 'New team (leave empty if outside the league)',
    wage_minor_units: 'Weekly wage',
    win: 'Win',
    windows: 'Transfer windows',
    with: 'Other team (leave empty if outside the league)',
    with_results: 'Remove its results too',
    yellow_card_fine: 'Fine for a yellow card',
    yellow_cards: 'Yellow cards that lead to a one-match suspension (0 for never)'
  },

  choices: {
    ALL_COMPETITIONS: 'In all competitions',
    RED_CARDS_IN_ALL: 'Red cards in all competitions, yellow cards in each separately',
    EACH_COMPETITION: 'In each competition separately',
    AS_IT_STANDS: 'As it stands',
    ON_POINTS_PER_GAME: 'On points per game',
    WITHOUT_RESULT: 'No final table: nobody goes up or down',
    BY_FRONT: 'Its own accounts, and visitors if this server is public',
    OWN_ACCOUNTS: 'Only its own accounts',
    ALL_ACCOUNTS: 'All accounts on this server, and visitors if it is public',
    EVERYBODY: 'Anyone',
    WAGES: 'Wages',
    DATES_OF_BIRTH: 'Dates of birth',
    FINANCES: 'Finances',
    TO_HOME: 'To the home team',
    TO_AWAY: 'To the away team',
    TO_NOBODY: 'To neither team: both lose',
    STANDS: 'The score stands',
    TO_BE_REPLAYED: 'The match is replayed',
    ANNULLED: 'The match is void'
  }
});
