// What Settings lists, grouped by task.
import { mayUndoStart, seasonBefore, undoAddress } from '../rollover/undo_offer.js';
import { isRemoved } from '../rollover/undo_page.js';
import { hasLaterSeason } from '../shared/later_season.js';
import { to, toLeague } from '../shared/route.js';
import { may, readRights } from '../signed_in/catalogue.js';
import { ownPyramid } from '../setup/setup_store.js';
import { texts } from './texts/settings.js';

/** @import { DivisionView, Where } from '../signed_in/league_season.js' */

/**
 * @typedef {object} Setting
 * @property {string} name Its key in the texts.
 * @property {string} title
 * @property {string} detail
 * @property {string} keywords Other words by which the search finds it.
 * @property {string} href
 * @property {string} [kind] "danger" if it removes or ends something.
 */

/**
 * @param {string} name
 * @param {string} href
 * @param {string} [kind]
 * @returns {Setting}
 */
const setting = (name, href, kind) => ({ ...texts.links[name], name, href, kind });

/** @param {DivisionView} competition */
function competitionSettings({ where, name, entry, isCup }) {
  /** @type {(key: string, message: string, kind?: string) => Setting | false} */
  const form = (key, message, kind) => {
    const { title, detail, keywords } = texts.forms[key];
    const href = toLeague(where, 'do', message);
    return may(message, where) && { name: key, title, detail: detail(name, where.season), keywords, href, kind };
  };
  // A cup refuses these, or its own page has them.
  const ofDivision = [
    form('merge', 'team.merge'),
    entry.list?.complete ? form('reopen', 'season.reopen') : form('close', 'season.close', 'danger'),
    form('remove', 'season.remove', 'danger')
  ];
  return [form('reports', 'desk.update'), form('squads', 'league.update'), ...(isCup ? [] : ofDivision)];
}

/**
 * @param {Where} where
 * @param {Api.LeagueSettings | undefined} settings
 * @param {DivisionView} [competition] The one that is chosen in the group `competition`.
 * @returns {{name: string, settings: Setting[]}[]}
 */
export function settingGroups(where, settings, competition) {
  /** @type {(name: string, kind?: string) => Setting} */
  const part = (name, kind) => setting(name, toLeague(where, 'settings', name), kind);
  /** @param {string} name */
  const page = name => setting(name, toLeague(where, name));
  const before = seasonBefore(where);
  const undo =
    before &&
    !hasLaterSeason(where) &&
    !isRemoved(where) &&
    mayUndoStart(where) &&
    setting('undo', undoAddress({ league: where.league, season: before }), 'danger');
  const details = { ...part('details'), detail: texts.detailsInclude(settings?.uses_wages, settings?.uses_transfers) };
  // An account that belongs to a league cannot create a second one.
  const newLeague = !ownPyramid() && setting('new', to('office', 'new'));
  const groups = {
    league: [details, part('divisions'), page('join'), newLeague],
    rules: [page('calendar'), page('rules'), part('ages'), part('suspensions')],
    sharing: [page('site'), part('files'), part('webhooks')],
    competition: competition ? competitionSettings(competition) : [],
    season: [page('rollover'), part('end', 'danger'), undo],
    data: [part('data'), part('retention'), readRights().data?.has_quotas && part('usage'), part('delete', 'danger')]
  };
  return Object.entries(groups).map(([name, all]) => ({ name, settings: all.flatMap(x => x || []) }));
}
