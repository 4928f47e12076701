// The main menu's entries for the signed-in club official or referee.
import { texts } from '../components/language.js';
import { me } from '../signed_in/catalogue.js';
import { dueEntry, rolesIn } from './roles.js';

const drawings = {
  club: ['M5 4h14v9c0 4-3 6-7 8-4-2-7-4-7-8z', 'M9 12l2 2 4-4'],
  referee: ['M5 5h14v15H5z', 'M9 3v4', 'M15 3v4', 'M8.5 13l2.5 2.5 4.5-5']
};

/** @param {'club' | 'referee'} page */
const entry = page => ({ page, drawing: drawings[page], words: texts.frame[page] });

/** @param {string} pyramid */
export function ownEntries(pyramid) {
  const roles = me() && rolesIn(pyramid);
  if (!roles) return [];
  if (roles.awaitsAppointment) return [entry('referee')];
  const pages = [roles.hasClub && entry('club'), roles.referees && entry('referee')].filter(Boolean);
  return pages.length > 0 ? [dueEntry(roles.due), ...pages] : [];
}
