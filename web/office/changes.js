// What was changed beside the matches, for the history: each kind in a sentence, and its way back.
import { leaguePath } from '../route.js';
import { money } from '../words.js';
import { leagueOf, squadOf, teamPath } from './catalogue.js';
import { texts } from './texts.js';

/**
 * @typedef {object} Change
 * @property {string} id
 * @property {string} kind
 * @property {string} team
 * @property {string} key
 * @property {any} before Null before it was made.
 * @property {any} after Null when it was removed.
 * @property {any} replaced The crest before, or the player before his transfer.
 * @property {boolean} latest
 */

/** @typedef {[method: string, path: string, body?: object] | null} Request */

const isSame = (x, y) => JSON.stringify(x) === JSON.stringify(y);

/** @param {Change} x */
const changedFields = x =>
  x.before && x.after
    ? Object.keys({ ...x.before, ...x.after }).filter(
        name => !['revision', 'league'].includes(name) && !isSame(x.before[name], x.after[name])
      )
    : [];

/** The fields that changed as they were; money that was not there, as none. @param {Change} x */
const formerFields = x =>
  Object.fromEntries(
    changedFields(x).map(name => [name, x.before[name] ?? { ...x.after[name], minor_units: 0 }])
  );

/** The same transfer the other way, on its day and for its fee. @returns {Request} */
function transferBack(where, { league, from_team: from, to_team: to, player, fee, date }, former) {
  const terms = { date, ...(Number(fee?.minor_units) ? { fee } : {}) };
  if (!to) {
    const body = { ...terms, player: { ...player, player: '', transfer: '' } };
    return ['POST', teamPath({ league }, from) + '/transfers/in', body];
  }
  const now = squadOf(where, to).find(x => x.player === player.player);
  if (!now) return null;
  if (from) {
    const who = { player: now.player, shirt_number: former?.shirt_number };
    const body = { ...terms, from_team: to, player: who };
    return ['POST', teamPath({ league }, from) + '/transfers/in', body];
  }
  const body = { ...terms, shirt_number: now.shirt_number };
  return ['POST', teamPath({ league }, to) + '/transfers/out', body];
}

/** @type {Record<string, (where: any, x: Change) => Request>} */
const waysBack = {
  club: (_, x) => x.before && ['PATCH', teamPath(x.after, x.team), formerFields(x)],
  rules: (where, x) => [
    'PUT',
    leagueOf(where) + 'rules',
    { rules: { disclosure: x.after.disclosure && {}, ...x.before, revision: 0 } }
  ],
  player(where, x) {
    const players = teamPath(where, x.team) + '/players';
    if (!x.after) return ['POST', players, { player: x.before }];
    const path = `${players}/${x.after.shirt_number}`;
    return x.before ? ['PATCH', path, { player: formerFields(x) }] : ['DELETE', path];
  },
  fine: (where, { team, after: { amount, reason } }) => [
    'POST',
    teamPath(where, team) + '/fines',
    { reason, amount: { ...amount, minor_units: -amount.minor_units } }
  ],
  transfer: (where, x) => transferBack(where, x.after, x.replaced),
  sponsor(_, x) {
    if (!x.after) return ['POST', leagueOf(x.before) + 'sponsors', x.before];
    const path = `${leagueOf(x.after)}sponsors/${encodeURIComponent(x.key)}`;
    if (!x.before) return ['DELETE', path];
    return ['PATCH', path, { ...formerFields(x), without_bonuses: !x.before.bonuses.length }];
  },
  // Records name an account for good: one that should not be is suspended.
  account: (_, x) => [
    'PATCH',
    '/v1/accounts/' + encodeURIComponent(x.key),
    x.before ? formerFields(x) : { suspended: true }
  ],
  site(where, x) {
    const body = formerFields(x);
    if ('crest' in body) body.crest = x.replaced.image;
    return ['PATCH', leagueOf(where) + 'site', body];
  },
  hidden(where, x) {
    const people = leagueOf(where) + 'hidden-people';
    if (x.after) return ['DELETE', `${people}/${x.key}`];
    const { name, team, player } = x.before;
    return ['POST', people, { name, team, player }];
  },
  desk: (where, x) => ['PATCH', leaguePath(where) + 'desk', { rules: formerFields(x) }],
  suspension(where, x) {
    // What the cards of that match would have said is not known here.
    if (!x.before && x.after.number) return null;
    const { team, player, name, number, matches, reason } = x.before ?? { ...x.after, matches: 0 };
    const body = { team, player, name, number, matches, reason };
    return ['POST', leaguePath(where) + 'suspensions', body];
  }
};

/**
 * What makes a change undone, while it is the last one of its thing.
 * @param {Change} x
 * @returns {Request}
 */
export const wayBack = (where, x) => (x.latest && waysBack[x.kind]?.(where, x)) || null;

/**
 * @param {Change} x
 * @param {(team: string) => string} nameOf
 */
export function sentenceOfChange(x, nameOf) {
  const words = texts.changes;
  const thing = x.after ?? x.before;
  const club = nameOf(x.team);
  if (x.kind === 'transfer')
    return words.transfer(thing.player.name, nameOf(thing.from_team), nameOf(thing.to_team));
  if (x.kind === 'suspension') return words.suspension(thing.name, club, thing.matches);
  if (x.kind === 'fine') {
    const sum = money({ ...thing.amount, minor_units: Math.abs(thing.amount.minor_units) });
    return thing.amount.minor_units < 0 ? words.refunded(club, sum) : words.fined(club, sum);
  }
  const how = !x.before ? 'made' : x.after ? 'changed' : 'removed';
  return words[x.kind]?.[how]?.(thing.name, club) ?? texts.history.other;
}

function shown(value) {
  if (value?.currency) return money(value);
  if (typeof value === 'boolean') return value ? texts.changes.yes : texts.changes.no;
  if (Array.isArray(value) && value.every(x => typeof x === 'string')) return value.join(', ') || '–';
  if (typeof value === 'object') return null;
  return texts.roles[value] ?? texts.choices[value] ?? String(value || '–');
}

/** Why, or what is different now. @param {Change} x */
export function detailsOfChange(x) {
  if (['fine', 'suspension'].includes(x.kind)) return x.after.reason;
  if (x.kind === 'transfer') return Number(x.after.fee?.minor_units) ? money(x.after.fee) : '';
  return changedFields(x)
    .map(name => {
      const label = texts.fields[name] ?? name.replaceAll('_', ' ');
      const [was, is] = [shown(x.before[name]), shown(x.after[name])];
      const isCount = name === 'crest' || name.endsWith('minor_units');
      return was && is && !isCount ? `${label}: ${was} → ${is}` : label;
    })
    .join(' · ');
}
