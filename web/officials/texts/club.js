// Texts of the pages for club officials and referees.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';
import { scoreText } from '../../shared/words.js';

export const texts = translated('club', {
  theMatches: 'your matches',
  toFixtures: 'See the fixtures',
  cancel: 'Cancel',
  someoneElse: 'Someone else',
  due: {
    title: 'To do',
    open: 'open',
    kinds: {
      dispute: 'Disputed score',
      refereeDispute: 'Waiting for the league',
      confirmation: 'Score to confirm',
      result: 'Result to report',
      matchReport: 'Referee’s report to send',
      appointment: 'Appointment as referee'
    },
    nothing: 'Nothing to do',
    allDone: 'You are up to date. Results, requests and appointments will appear here when they need you.',
    noRoles: 'You have no team or appointment this season. If you expected one, ask the league.',
    toLeague: 'Go to the league',
    more: count => `Show more (${count} left)`,
    admin: 'League admin tasks',
    adminHelp: 'Results, requests and registrations that need the league’s decision',
    recent: 'Recent results and requests',
    pages: 'Your pages',
    clubHelp: 'Squad, line-ups, earlier results and ground closures',
    refereeHelp: 'All your appointments as a referee'
  },
  club: {
    title: 'My club',
    teams: 'Your teams',
    due: 'Results to report',
    last: 'Latest result',
    earlier: 'Earlier results',
    squad: 'Squad',
    fees: 'Fees and fines',
    transfers: 'Transfers',
    results: 'All matches',
    people: 'Club officials',
    notHere: 'No team this season',
    notHereHelp: 'Choose another season at the top of the page, or ask the league.',
    notYours: 'This is not one of your teams',
    notYoursHelp: 'Sign in with the team’s account, or ask the league to add the team to yours.',
    toDue: 'See what you have to do'
  },
  linked: {
    title: 'From your link',
    done: 'You have nothing more to do for this match.',
    noMatch: 'This match is not in your fixtures',
    noMatchHelp: 'It may have been removed or made void. Your other matches are below.',
    noOffers: 'No transfer offer is waiting. It has been accepted, declined or withdrawn.'
  },
  result: {
    goalMore: team => `Add a goal for ${team}`,
    goalLess: team => `Remove a goal from ${team}`,
    report: score => `Report ${scoreText(score)}`,
    confirm: score => `Confirm ${scoreText(score)}`,
    accept: score => `Accept ${scoreText(score)}`,
    save: 'Save changes',
    entered: (match, score) => `${match}: you entered ${scoreText(score)}.`,
    youSaid: score => `You reported ${scoreText(score)}.`,
    differs: 'The two reports differ. The league will decide, unless one club changes its report.',
    disputed: 'The result is disputed. The league will decide.',
    leagueDecides: 'The league will decide.',
    standsAt: deadline => `Their score will stand if you have not replied by ${deadline}.`,
    /** `deadline` is a weekday and a time, or empty. */
    waits: deadline =>
      deadline
        ? `The other club has not reported yet. If they have not done so by ${deadline}, your result will stand.`
        : 'The other club has not reported yet.',
    wasDifferent: 'Report a different score',
    change: 'Change score',
    dispute: 'Dispute result',
    addScorers: 'Add scorers',
    editScorers: 'Edit scorers',
    editCards: 'Edit cards'
  },
  scorers: {
    of: team => `Scorers: ${team}`,
    named: (named, goals) =>
      named > 0 ? `${named} of ${many(goals, 'goal')} named.` : 'Optional. Tap a player for each goal.',
    ownGoal: 'Own goal',
    hidden: 'Name withheld',
    penalty: 'Penalty',
    penaltyBy: name => `Penalty by ${name}`,
    remove: name => `Remove goal: ${name}`,
    name: 'Scorer’s name',
    add: 'Add scorer',
    goal: (name, goal) => name + (goal.own_goal ? ' (o.g.)' : goal.penalty ? ' (pen.)' : ''),
    list: names => `Scorers: ${names}`
  },
  cards: {
    title: 'Cards',
    own: count => (count > 0 ? `Your players’ cards (${count})` : 'Your players’ cards'),
    choose: 'Choose…',
    notInLineUp: name => `${name} (not in the line-up)`,
    add: 'Add card',
    remove: name => `Remove the card for ${name}`,
    list: names => `Cards: ${names}`,
    kinds: { YELLOW: 'Yellow', SECOND_YELLOW: 'Second yellow', RED: 'Red' },
    fields: { side: 'Team', player: 'Player', kind: 'Card', name: 'Player’s name' }
  },
  differences: {
    /** `club` and `referee` are lists of names, and may be empty. */
    scorers: (team, club, referee) =>
      `Scorers for ${team}: the referee named ${referee || 'nobody'}, and the club named ${club || 'nobody'}. ` +
      'The referee’s list takes priority.',
    cards: (team, cards) => `${team} reported cards that are not in the match report, so they do not count: ${cards}.`
  },
  referee: {
    title: 'My matches',
    of: match => `Refereeing ${match}`,
    none: 'No matches',
    noneYet: 'You have no appointments this season. They will appear here when the league appoints you.',
    notAppointed: 'You are not the referee of this match',
    notAppointedHelp:
      'You have declined it, or the league has changed the appointment. You do not need to do anything.',
    accept: 'Accept appointment',
    decline: 'Decline',
    goOn: score => `Continue with ${scoreText(score)}`,
    report: 'Match report',
    reported: 'This match has been reported.',
    disputed: (own, saved) =>
      `You reported ${scoreText(own)}. The saved result is ${scoreText(saved)}. The league will decide.`,
    overtaken: (own, saved) =>
      `A result of ${scoreText(saved)} has just been saved. If you send your score of ${scoreText(own)}, the league will decide.`,
    upheld: own => `The league has accepted your score. The result is ${scoreText(own)}.`,
    overruled: (own, saved) =>
      `You reported ${scoreText(own)}. The league has decided that the result is ${scoreText(saved)}.`,
    notSaved: own => `You reported ${scoreText(own)}, but it could not be saved. The league will enter the result.`,
    text: 'Notes for the league (optional)',
    send: 'Send report'
  },
  lineUp: {
    of: match => `Line-up: ${match}`,
    choose: team => `Choose players for ${team}`,
    noSquad: 'Your squad has no players yet.',
    toSquad: 'Edit squad',
    cupTied: team => `cup-tied: has played for ${team}`,
    notRegistered: 'not registered',
    save: count => `Save line-up (${count})`,
    saved: 'Line-up saved.'
  },
  registrations: {
    title: 'Player registrations',
    ask: count => `Ask to register ${many(count, 'player')}`,
    states: { WANTED: 'awaiting approval', REGISTERED: 'registered', REJECTED: 'rejected' },
    rejected: team => `Rejected registrations: ${team}`,
    rejectedHelp: 'These players are not eligible. Correct their details and ask again, or release them.',
    askAgain: 'Ask again'
  },
  suspensions: {
    title: 'Suspensions',
    of: team => `Suspended players: ${team}`,
    miss: (match, kickOff) => `They cannot play in ${match} (${kickOff}).`,
    left: (left, reason) => `suspended for ${many(left, 'match', 'matches')}${reason ? ': ' + reason : ''}`,
    none: 'None of your players is suspended. Any earlier suspension has been served or lifted.'
  },
  requests: {
    title: 'Requests to rearrange',
    send: 'Send request',
    sent: 'Your request was sent. The league will see these clashes too.',
    agree: 'Agree',
    object: 'Object',
    decided: {
      GRANTED: 'The league approved the request to rearrange this match.',
      DECLINED: 'The league declined the request to rearrange this match.'
    }
  },
  coming: {
    title: 'Next matches',
    none: 'You have no more matches this season.',
    refereeing: 'You referee',
    requested: 'Change requested',
    proposeDate: 'Propose date',
    proposeDateAgainst: team => `Propose date for the match against ${team}`,
    rearrange: 'Rearrange',
    rearrangeAgainst: team => `Rearrange the match against ${team}`
  },
  closures: {
    title: 'Ground closures',
    help: 'Add the dates when your ground is unavailable. The league will see them when it schedules or rearranges matches.',
    from: 'From',
    to: 'Until (optional)',
    part: 'What is closed',
    wholeGround: 'Whole ground',
    add: 'Add closure',
    remove: date => `Remove the closure on ${date}`
  }
});
