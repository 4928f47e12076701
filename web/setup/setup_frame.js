// What New league and Start a tournament have in common.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { instead, linkButton, notice, tabs } from '../components/pieces.js';
import { entriesOf, pyramidOf } from '../shared/league_data.js';
import { current, to } from '../shared/route.js';
import { isOfficial, me } from '../signed_in/catalogue.js';
import { listedKeys } from '../signed_in/league_key.js';
import { page } from '../signed_in/setup_pieces.js';
import { texts as officeTexts } from '../signed_in/texts/office.js';
import { ownPyramid } from './setup_store.js';
import { texts } from './texts/setup.js';

/** The choice between a league and a tournament. Both get the name that was given at sign-up. */
export function setupTabs() {
  const { page: shown, query } = current();
  const link = (name, words) => ({
    words,
    href: to('office', name) + (query.has('name') ? `?${query}` : ''),
    isCurrent: name === shown
  });
  return tabs(texts.kinds.title, [link('new', texts.kinds.league), link('tournament', texts.kinds.tournament)]);
}

/**
 * A page for people who may create a league, or why it cannot be shown.
 * @param {string} title
 * @param {(existing: Api.LeagueEntry | undefined) => any} draw Gets a competition of the account's own league.
 */
export function forAdministrators(title, draw) {
  const account = holder()?.account;
  if (account && !me())
    return page(title, instead(read(`/v1/accounts/${encodeURIComponent(account)}`), texts.yourAccount));
  if (!isOfficial(me()))
    return page(
      title,
      notice('sign', texts.signIn, texts.forAdministrators, linkButton(officeTexts.signIn, '#/account'))
    );
  // Read ahead, so that the first key that is tried is likely to be free.
  listedKeys();
  return draw(entriesOf(ownPyramid()).find(x => x.seasons.length > 0 && pyramidOf(x.league) === ownPyramid()));
}
