// Texts of the public entry form, and of an applicant's own page.
import { section } from '../../texts/section.js';

export const texts = section('applying', {
  title: 'Enter a team',
  theForm: 'the entry form',
  closed: 'Entries are closed',
  closedHelp: 'Contact the league if you would still like to enter a team.',
  unavailable: 'The form is not available',
  noEmail: 'This site cannot send the confirmation email. Contact the league to enter a team.',
  closes: date => `The closing date is ${date}.`,
  fee: amount => `The entry fee is ${amount}, payable after approval.`,
  free: count => `Places left: ${count}`,
  full: 'All places have been taken. Try again later, or contact the league.',
  onlyWaiting: 'All places have been taken, but you can join the waiting list.',
  fields: {
    team_name: 'Team name',
    club_name: 'Club name (if different)',
    stadium: 'Home ground (optional)',
    name: 'Your name',
    mail: 'Email address',
    contact: 'Phone number (optional)',
    text: 'Message to the league (optional)'
  },
  privacy: 'Your contact details are not published. If your application is rejected, they are deleted after 30 days.',
  send: 'Send application',
  sending: 'Sending…',
  sent: 'Check your email',
  sentHelp: mail =>
    `We are sending a link to ${mail}. Use it within 24 hours to confirm your application. No place is reserved until you do.`,
  again: 'Enter another team',
  application: 'Your application',
  checking: 'Checking your link…',
  unusable: 'This link cannot be used',
  confirm: 'Confirm application',
  withdraw: 'Withdraw application',
  withdrawHelp: 'Your place will go to another team. This cannot be undone.',
  keep: 'Keep application',
  stages: {
    UNCONFIRMED: 'If you sent this application, confirm it to pass it to the league.',
    PENDING: 'A place is reserved for your team. The league will email you its decision.',
    WAITING: 'Your team is on the waiting list. We will email you if a place becomes free.',
    APPROVED: 'The league has approved your application.',
    REJECTED: 'The league has not accepted your application.',
    WITHDRAWN: 'You have withdrawn your application.'
  }
});
