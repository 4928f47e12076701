// Cards and suspensions.
import { anyMatch, playedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { isLeagueMatch, teamsOf } from '../model/matches.mjs';
import { differences, only } from '../model/values.mjs';
import { today } from '../servers/clock.mjs';
import { award } from './matches.mjs';

const walkoversServe = invariant('a conceded walkover serves a suspension only if the rules say so');

const identityOf = player => only(player, ['team', 'player', 'name']);

/** The suspensions that a player's own division knows of. */
function suspensionsOf({ divisions, now }, { player, team }) {
  const key = divisions.find(x => now.lists[x].includes(team));
  return now[key].desk.suspensions.filter(x => x.player === player);
}

export const suspendedPlayers = league =>
  league.players().flatMap(x => (suspensionsOf(league, x).length > 0 ? [x.player] : []));

/** Every suspension in the league, with the number of matches that it has left. */
export const suspensions = league =>
  league.players().flatMap(x => suspensionsOf(league, x).map(y => `${x.player}: ${y.left} of ${y.matches} left`));

async function showCard(league) {
  const { key, match } = playedMatch(league);
  const player = league.random.pick(teamsOf(match).flatMap(x => league.players(x)));
  const cards = [{ ...identityOf(player), kind: league.random.pick(['YELLOW', 'RED']) }];
  const { ok } = await league.send('POST', league.path(key, '/match-reports'), { number: match.number, cards });
  if (ok) league.withCards.add(league.path(key, `/${match.number}`));
  return ok;
}

async function suspend(league, player, matches) {
  const body = { ...identityOf(player), matches, reason: 'Dissent' };
  return (await league.send('POST', league.path(league.homes[player.team], '/suspensions'), body)).ok;
}

/** Suspends a player of the home team, and awards one of their next matches to either team. */
async function awardDuringSuspension(league) {
  const { random } = league;
  const chosen = anyMatch(league, x => x.state === 'SCHEDULED' && x.date > today && isLeagueMatch(x), league.divisions);
  const isFree = x => x.name.startsWith('Pat') && suspensionsOf(league, x).length === 0;
  const player = random.pick(league.players(chosen.match.home).filter(isFree));
  const [serves, isConceded] = [random.chance(0.3), random.chance(0.7)];
  await league.sendValid('PATCH', league.path(chosen.key, '/desk'), { rules: { conceded_walkovers_serve: serves } });
  if (!(await suspend(league, player, 30))) return false;
  if (!(await award(league, chosen, 'POST', { award: isConceded ? 'TO_AWAY' : 'TO_HOME' }))) return false;
  const left = () => suspensionsOf(league, player).map(x => x.left);
  // A match that has cards counts as played, even if its result was removed.
  const wasPlayed = league.withCards.has(league.path(chosen.key, `/${chosen.match.number}`));
  await league.check(walkoversServe, () => differences([isConceded && !serves && !wasPlayed ? 30 : 29], left()));
  return true;
}

export const actions = {
  'show a card': { weight: 4, run: showCard },
  'suspend a player': {
    weight: 4,
    beforeSeason: true,
    run: league => suspend(league, league.random.pick(league.players()), league.random.pick([2, 30]))
  },
  "award a suspended player's match": { weight: 2, isCompound: true, run: awardDuringSuspension }
};
