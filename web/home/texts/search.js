// Texts of the search page.
import { section } from '../../texts/section.js';

export const texts = section('search', {
  title: 'Find a league or team',
  label: 'League, club or team',
  submit: 'Search',
  theResults: 'the results',
  leagues: 'Leagues',
  teams: 'Teams',
  found: (count, hasMore) =>
    hasMore ? `Showing the first ${count} results.` : count === 1 ? '1 result.' : `${count} results.`,
  more: 'Show more',
  nothing: 'Nothing found',
  nothingHelp: 'Check the spelling or try fewer words. Private leagues appear only after you sign in.',
  showAll: 'List all leagues',
  noLeagues: 'No public leagues yet',
  noLeaguesHelp: 'If your league is private, sign in to see it.',
  signIn: 'Sign in'
});
