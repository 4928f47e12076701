// Texts of a league's notices, its privacy notice and its legal notice.
import { section } from '../../texts/section.js';

export const texts = section('notices', {
  title: 'Notices',
  theNotices: 'the notices',
  clubsOnly: 'Clubs only',
  older: 'Show older notices',
  none: 'No notices yet',
  noneHelp: 'News from the league’s secretary will appear here.',
  toLeague: 'Go to the league’s home page',
  privacy: 'Privacy notice',
  legal: 'Legal notice',
  theText: 'the text',
  unpublished: 'Not published',
  unpublishedHelp: 'The league has not published this text. Please contact its secretary.'
});
