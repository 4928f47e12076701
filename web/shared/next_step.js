// The button of an empty public page, which suits whoever is looking.
import { texts } from '../components/language.js';
import { linkButton } from '../components/pieces.js';
import { loadedOffice } from './lazy.js';
import { pyramidFor } from './league_data.js';
import { to, toLeague } from './route.js';

/** The admin page on which each thing that may be missing is added. */
const adminPages = {
  teams: ['teams'],
  fixtures: ['teams'],
  results: ['weekend'],
  draw: ['cups', 'manage']
};

/** @param {{league: string}} where */
export function isAdministrator(where) {
  const office = loadedOffice();
  return Boolean(office?.isOfficial(office.me(), where.league));
}

/**
 * An administrator is led to add what is missing. Anyone else is led to the fixtures if only results
 * are missing, and otherwise to the league's home page.
 * @param {import('./route.js').Competition} where
 * @param {keyof typeof adminPages} missing
 */
export function nextStep(where, missing) {
  if (isAdministrator(where))
    return linkButton(loadedOffice()?.texts.nextStep[missing], toLeague(where, ...adminPages[missing]), 'main');
  return missing === 'results'
    ? linkButton(texts.table.all, toLeague(where, 'fixtures'))
    : linkButton(texts.frame.toStart, to('league', pyramidFor(where)));
}
