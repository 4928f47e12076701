// A team's transfers.
import { a, classes, div, li, p, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts as common } from '../components/language.js';
import { empty, instead, linkButton } from '../components/pieces.js';
import { loadedOffice } from '../shared/lazy.js';
import { toLeague } from '../shared/route.js';
import { day } from '../shared/words.js';
import { money } from '../shared/money_words.js';
import { texts } from './texts/team.js';
import { stableAddress } from './address.js';
import { readTeam } from '../shared/competitions.js';

/** @typedef {import('../shared/route.js').Competition} Competition */

/** @param {Competition} where */
const readTransfers = where => read(`/v1/leagues/${encodeURIComponent(where.league)}/transfers`);

/**
 * A team's transfers: the open ones, then the newest first.
 * @param {Competition} where
 * @param {string} team
 */
export function transfersOf(where, team) {
  const { open = [], closed = [] } = readTransfers(where).data ?? {};
  return [...open, ...[...closed].reverse()].filter(x => x.from_team === team || x.to_team === team);
}

/**
 * Most amateur leagues have no transfers, and their teams have no tab for them.
 * @param {Competition} where
 * @param {string} team
 */
export const showsTransfers = (where, team) =>
  transfersOf(where, team).length > 0 || loadedOffice()?.usesTransfers(where);

/** The other team, which may play in another division. */
function counterpart(where, names, team) {
  if (!team) return texts.outside;
  if (names.has(team)) return a({ href: toLeague(where, 'team', team) }, names.get(team));
  const name = readTeam(where.league, team).data?.name;
  return name ? a({ href: stableAddress(where, team) }, name) : texts.otherTeam;
}

const stateKinds = { COMPLETED: 'good', CANCELLED: 'bad' };

/**
 * @param {Map<string, string>} names
 * @param {string} team
 * @param {Api.TransferDetails} x
 */
function transferCard(where, names, team, x) {
  const isSigning = x.to_team === team;
  return li(
    { key: x.transfer, class: 'card transfer' },
    span({ class: classes('way', isSigning ? 'in' : 'out') }, isSigning ? texts.in : texts.out),
    div(
      { class: 'grow' },
      strong({}, x.player?.name || texts.somebody),
      ' ',
      span({ class: 'quiet' }, common.player.positions[x.player?.position]),
      p(
        {},
        isSigning ? texts.fromTeam : texts.toTeam,
        counterpart(where, names, isSigning ? x.from_team : x.to_team),
        x.date && texts.on(day(x.date))
      ),
      x.reason && p({ class: 'bad-words' }, x.reason)
    ),
    div(
      { class: 'fee' },
      strong({}, x.fee?.currency ? money(x.fee) : texts.free),
      span({ class: classes('tag', stateKinds[x.state] ?? 'under-way') }, texts.states[x.state])
    )
  );
}

/** @param {{where: Competition, team: Api.TeamDetails, names: Map<string, string>}} properties */
export function Transfers({ where, team, names }) {
  const missing = instead(readTransfers(where), texts.theTransfers, 5);
  if (missing) return missing;
  const all = transfersOf(where, team.team);
  const toSquad = linkButton(texts.toSquad, toLeague(where, 'team', team.team, 'squad'));
  if (!all.length) return empty(texts.noTransfers, texts.noTransfersHelp, toSquad);
  return ul({ class: 'transfers' }, ...all.map(x => transferCard(where, names, team.team, x)));
}
