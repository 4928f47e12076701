// Texts about appointing referees, and about the dates on which they are unavailable.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

const matches = count => many(count, 'match', 'matches');

export const texts = translated('referees', {
  title: 'Appoint referees',
  refereesOn: date => `Referees on ${date}`,
  theMatchday: 'the matchday',
  matchday: 'Matchday',
  before: 'Previous matchday',
  after: 'Next matchday',
  progress: (done, all) => `${done} of ${all} covered`,
  noMatches: 'No matches need a referee',
  noMatchesHelp: 'Matches appear here once they have a date, until they have a result.',
  toFixtures: 'Go to Fixtures',
  noReferees: 'No referees yet',
  noRefereesHelp: 'Invite your referees first. They can then enter the dates on which they are unavailable.',
  invite: 'Invite a referee',
  linkHelp: 'Fill a whole matchday, and see who is unavailable',
  unappointed: count => `${matches(count)} in the next 7 days without a referee`,

  label: 'Referee',
  labelOf: match => `Referee for ${match}`,
  nobody: 'No referee',
  groups: { free: 'Available', doubtful: 'Check before appointing', others: 'Other accounts' },
  option: (name, count, findings) => `${name} (${[matches(count), ...findings].join(', ')})`,
  findings: {
    unavailable: 'unavailable',
    declined: 'declined this match',
    busy: match => `also at ${match}`,
    connected: club => `official of ${club}`
  },
  unsaved: 'Not saved yet',
  saving: 'Saving…',
  waiting: 'Waiting for a connection',
  notSaved: reason => `Not saved. ${reason}`,

  suggest: 'Suggest referees',
  suggested: 'Check the suggestions, then save.',
  unfilled: count => `No referee is free for ${matches(count)}.`,
  save: count => `Save ${many(count, 'change')}`,
  discard: 'Discard',
  saved: count => `${many(count, 'change')} saved.`,
  failed: count => `${many(count, 'change')} could not be saved. The reason is shown at the match.`,
  switchOn: 'Use referee appointments',
  appointed: name => `${name} was appointed.`,

  referees: 'Referees',
  load: (today, season) => `${matches(today)} on this date, ${season} this season`,
  unavailable: 'Unavailable',
  editDates: 'Edit dates',
  editDatesOf: name => `Edit dates of ${name}`,

  availability: {
    title: 'Unavailable dates',
    theDates: 'the unavailable dates',
    help: 'Tell the league when you cannot referee. Only you and the league can see these dates.',
    none: 'No unavailable dates.',
    period: (first, last) => `${first} to ${last}`,
    add: 'Add unavailable dates',
    start: 'First date',
    end: 'Last date (optional)',
    save: 'Save dates',
    cancel: 'Cancel',
    remove: 'Remove',
    removeOf: dates => `Remove ${dates}`,
    appointed: 'If you already have a match on one of these dates, decline it too.'
  }
});
