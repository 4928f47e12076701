// Texts of the pages on which anyone can create a league.
import { section } from '../../texts/section.js';

export const texts = section('sign_up', {
  title: 'Create your league',
  thePage: 'this page',
  intro: 'Enter your email address, and we will send you a link to set up your league.',
  mail: 'Email address',
  mailHelp: 'You will sign in with it. Visitors never see it.',
  send: 'Send link',
  sending: 'Sending…',
  sent: 'Check your email',
  sentHelp: mail => `We are sending a link to ${mail}. If it has not arrived in a few minutes, check your spam folder.`,
  again: 'Request new link',
  closed: 'Sign-up is not available',
  closedHelp: 'Ask the people who run this site to create a league for you.',
  signIn: 'Sign in',
  checking: 'Checking your link…',
  unusable: 'This link cannot be used',
  leagueName: 'League name',
  leagueHelp: 'The web address of your league is made from this name.',
  name: 'Your name',
  password: 'Choose a password',
  passwordHelp: count => `At least ${count} characters.`,
  confirm: 'Continue to set-up',
  confirming: 'Creating your account…',
  offer: 'Do you run a league?',
  offerHelp: 'Set up its fixtures, results and tables here in a few minutes.'
});
