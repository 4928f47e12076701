// Texts of a league's home page.
import { section } from '../../texts/section.js';

export const texts = section('home', {
  theLeague: 'the league',
  notices: 'Notices',
  allNotices: 'All notices',
  writeNotice: 'Write a notice',
  entriesOpen: 'Entries are open',
  enter: 'Enter a team',
  findTeam: 'Find your team',
  next: 'Next matches',
  results: 'Latest results',
  allMatches: 'All matches',
  fullTable: teams => `Full table (${teams} teams)`,
  table: 'Table and form',
  fixturesOnly: 'Divisions that publish fixtures only',
  cups: 'Cups',
  wonBy: team => `Won by ${team}`,
  finished: 'Finished',
  more: count => `Divisions and cups not shown here: ${count}.`,
  search: 'Search for a team',
  noSeason: 'No fixtures yet',
  noSeasonHelp: 'Fixtures, results and tables will appear here once the season has been set up.',
  setUp: 'Set up the season'
});
