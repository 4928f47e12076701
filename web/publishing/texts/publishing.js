// Texts of the choice of what visitors see of a competition.
import { translated } from '../../components/language.js';
import { listed } from '../../texts/english_grammar.js';

export const texts = translated('publishing', {
  title: 'What visitors see',
  help: 'The choice applies to pages, calendars, downloads and embedded tables, in every season. People who are signed in to the league see everything.',
  field: 'What visitors see',
  fieldOf: name => `What visitors see of ${name}`,
  choices: {
    FIXTURES_AND_RESULTS: 'Everything',
    FIXTURES_ONLY: 'Fixtures only',
    NOT_PUBLISHED: 'Nothing'
  },
  rule: 'The FA does not allow scores or tables to be published for under-7s to under-11s.',
  prompt: 'Choose what visitors see of young children’s matches',
  stillPublished: names => `Results are not yet hidden for ${listed(names)}.`,
  andMore: count => `${count} more`,
  hideResults: 'Publish fixtures only',
  review: 'Review each competition'
});
