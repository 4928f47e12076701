// Some admin pages have nothing to work on in a league that has only cups or tournaments.
import { el } from '../../components/elements.js';
import { empty, linkButton } from '../../components/pieces.js';
import { texts } from '../../cups/admin/texts/cups.js';
import { divisionEntries, isCup } from '../../shared/league_data.js';
import { toLeague } from '../../shared/route.js';
import { administers } from '../../signed_in/committee.js';
import { readLeagueSeason } from '../../signed_in/league_season.js';
import { page } from '../../signed_in/setup_pieces.js';

const words = texts.noDivisions;

/** A division that has no season yet may be missing from the list of leagues. */
const hasNoDivision = where =>
  isCup(where) && divisionEntries(where).length === 0 && readLeagueSeason(where).data?.league.divisions.length === 0;

/**
 * A page that such a league sees an explanation for instead.
 * @param {any} component
 * @param {string} [part] Only this part of the page needs a division.
 */
export const needsDivision = (component, part) => properties => {
  const { where } = properties;
  if ((part && where.rest[0] !== part) || !hasNoDivision(where)) return el(component, properties);
  const links = administers(where) && [
    linkButton(texts.start.title, toLeague(where, 'cups', 'tournament'), 'main'),
    linkButton(words.add, toLeague(where, 'settings', 'divisions'))
  ];
  return page(words.title, empty(words.reason, words.help, links));
};
