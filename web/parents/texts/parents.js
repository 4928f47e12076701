// The texts of the page that a link for parents opens, and of the card that shares it.
import { section } from '../../texts/section.js';

export const texts = section('parents', {
  title: 'Team fixtures',
  theFixtures: 'the fixtures',
  later: 'Other matches to come',
  past: count => `Earlier matches (${count})`,
  noDate: 'Date to be confirmed',
  notPlayed: 'Not played',
  off: (pair, date) => `${pair} on ${date} will not be played.`,
  privacy: 'This page is for the team’s families. Please do not post its address in public.',
  ended: 'This link does not work',
  failed: 'The fixtures could not be loaded',
  outdated: 'These fixtures may be out of date',
  retry: 'Try again',
  share: {
    title: 'Share fixtures with parents',
    help: 'Anyone who has the link can see this team’s matches and grounds without signing in. It shows no people, scores or tables.',
    theLinks: 'the links',
    create: 'Create link',
    linkName: team => `Parents of ${team}`,
    madeBy: name => `Created by ${name}`,
    send: 'Share link',
    message: team => `Fixtures and grounds for ${team}:`,
    copy: 'Copy link',
    copied: 'Copied',
    revoke: 'Revoke link',
    confirmRevoke: 'Revoke this link? Its page and its calendar will stop working for everyone who has it.',
    revoked: 'The link has been revoked.'
  }
});
