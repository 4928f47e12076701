// Texts of the help for showing a table or matches on another website.
import { section } from '../../texts/section.js';

export const texts = section('embed', {
  table: 'Show this table on your own website',
  bracket: 'Show this bracket on your own website',
  groups: 'Show these groups on your own website',
  fixtures: 'Show these matches on your own website',
  help: 'Paste this code into the HTML of your page. It updates automatically.'
});
