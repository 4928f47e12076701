// Texts of a season's calendar and its scheduling rules.
import { translated } from '../../components/language.js';

export const texts = translated('calendar', {
  title: 'Calendar',
  theCalendar: 'the calendar',
  help: 'These dates and rules are used when you draft fixtures or rearrange matches. Saving them does not move any matches.',
  proposed: 'This season has no saved calendar yet. These dates are taken from its fixtures.',
  saved: 'Calendar saved.',
  start: 'First date',
  end: 'Last date',
  day: 'Match day',
  kickOff: 'Kick-off',
  otherKickOff: 'Other kick-off',
  addKickOff: 'Add a kick-off time',
  addDay: 'Add a match day',
  breaks: 'Breaks',
  addBreak: 'Add a break',
  winterBreak: 'Christmas break',
  from: 'From',
  to: 'To (optional)',
  reason: 'Reason (optional)',
  addDates: 'Add dates',
  /** The object of `remove` in setup.js. */
  theseDates: 'these dates',
  more: 'Midweek matches and other options',
  midweek: 'Midweek',
  midweekHelp: 'Used only when the usual match days are not enough.',
  addMidweek: 'Add a midweek day',
  ownDays: name => `${name} plays on other days`,
  minutes: 'Pitch time needed per match, in minutes',
  rules: count => (count ? `Scheduling rules (${count})` : 'Scheduling rules'),
  addRule: 'Add a rule',
  rule: number => `Rule ${number}`,
  ruleKind: 'Type of rule',
  kinds: {
    TEAM_UNAVAILABLE: 'Teams cannot play on some dates',
    NOT_AT_HOME: 'Teams cannot play at home on some dates',
    AT_HOME: 'Teams must be at home on some dates',
    ALTERNATE_AT_HOME: 'Teams are never at home together',
    MATCH_ON: 'A match is played on a set date',
    HOME_DAY: 'Teams have their own home day'
  },
  homeTeam: 'Home team',
  awayTeam: 'Away team',
  choose: 'Choose…',
  preference: 'Only if possible',
  removeRule: 'Remove this rule'
});
