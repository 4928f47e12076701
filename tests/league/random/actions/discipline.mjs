// Cards and suspensions.
import { anyCards, anyCompetition, anyMatch, identityOf, namedPlayers, playedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { involves, isLeagueMatch } from '../model/matches.mjs';
import { differences } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { award, doesWhatItSays } from './matches.mjs';
import { fineBookOf } from './money.mjs';
import { forMatchWork, sendAs } from './roles.mjs';

const walkoversServe = invariant('a conceded walkover serves a suspension only if the rules say so');
const followsOldCards = invariant("a carried suspension follows last season's cards");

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

export const hasCards = (league, key, { number }) =>
  league.now[key].desk.sheets.some(x => x.number === number && x.cards.length > 0);

/** They replace the match's earlier cards, so a report without any removes them. */
async function reportCards(league) {
  const { key, match } = playedMatch(league);
  const body = { number: match.number, cards: anyCards(league, match) };
  if (!(await sendAs(league, forMatchWork(league, key), 'POST', league.path(key, '/match-reports'), body)).ok)
    return false;
  const summary = (cards = []) => cards.map(x => `${x.player} ${x.kind}`);
  const sheet = () => league.now[key].desk.sheets.find(x => x.number === match.number);
  await league.check(doesWhatItSays, () => differences(summary(body.cards), summary(sheet()?.cards)));
  return true;
}

/** An appeal sets the length of a suspension for cards. */
async function changeSuspension(league) {
  const own = key => (league.now[key].desk.suspensions ?? []).filter(x => x.number > 0 && !x.league);
  const { key, ...suspension } = league.random.pick(
    league.competitions.flatMap(x => own(x).map(y => ({ ...y, key: x })))
  );
  const body = {
    ...identityOf(suspension),
    number: suspension.number,
    matches: league.random.pick([0, 6]),
    reason: 'Appeal'
  };
  return (await league.send('POST', league.path(key, '/suspensions'), body)).ok;
}

async function changeCardRules(league) {
  const { random } = league;
  const rules = random.pick([
    { yellow_cards: 2 + random.below(2) },
    { red_card_matches: 1 + random.below(4) },
    { conceded_walkovers_serve: random.chance(0.5) },
    { suspension_scope: ['ALL_COMPETITIONS', 'RED_CARDS_IN_ALL', 'EACH_COMPETITION'][random.below(3)] }
  ]);
  return (await league.sendValid('PATCH', league.path(anyCompetition(league), '/desk'), { rules })).ok;
}

async function suspend(league, player, matches) {
  const body = { ...identityOf(player), matches, reason: 'Dissent' };
  return (await league.send('POST', league.path(league.homes[player.team], '/suspensions'), body)).ok;
}

/** Suspends a player of the home team, and awards one of their next matches to either team. */
async function awardDuringSuspension(league) {
  const { random } = league;
  const chosen = anyMatch(
    league,
    x => x.state === 'SCHEDULED' && x.date > league.today && isLeagueMatch(x),
    league.divisions
  );
  const isFree = x => suspensionsOf(league, x).length === 0;
  const player = random.pick(namedPlayers(league, chosen.match.home).filter(isFree));
  const [serves, isConceded] = [random.chance(0.3), random.chance(0.7)];
  await league.sendValid('PATCH', league.path(chosen.key, '/desk'), { rules: { conceded_walkovers_serve: serves } });
  if (!(await suspend(league, player, 30))) return false;
  if (!(await award(league, chosen, 'POST', { award: isConceded ? 'TO_AWAY' : 'TO_HOME' }))) return false;
  const left = () => suspensionsOf(league, player).map(x => x.left);
  // A match that has cards counts as played, even if its result was removed.
  const wasPlayed = hasCards(league, chosen.key, chosen.match);
  await league.check(walkoversServe, () => differences([isConceded && !serves && !wasPlayed ? 30 : 29], left()));
  return true;
}

const matchesLeft = list => list.reduce((sum, x) => sum + x.left, 0);

/** Adds a red card to a team's last match of the previous season, or rescinds it. It may be refused, as a result is. */
async function changeOldCards(league) {
  const { client, random, rollover } = league;
  const hasResult = league.competitions.some(key => league.matches(key).some(x => x.score));
  if (!rollover || rollover.season === league.season || hasResult) throw new NothingToChoose();
  const { now: old, homes } = rollover.ended;
  const lastMatch = team =>
    old[homes[team]].fixtures.fixtures
      .filter(x => involves(x, team) && x.score)
      .sort((a, b) => `${a.date} ${a.time}`.localeCompare(`${b.date} ${b.time}`))
      .at(-1);
  const hasStayed = x => old.teams[x.team]?.squad.some(y => y.player === x.player);
  const candidates = namedPlayers(league).filter(x => hasStayed(x) && lastMatch(x.team)?.state === 'PLAYED');
  const cardsOf = ({ team }) =>
    old[homes[team]].desk.sheets.find(x => x.number === lastMatch(team).number)?.cards ?? [];
  const wasSentOff = x => cardsOf(x).some(y => y.player === x.player && y.kind === 'RED');
  const player = random.pick(candidates.some(wasSentOff) ? candidates.filter(wasSentOff) : candidates);
  const others = cardsOf(player).filter(x => x.player !== player.player);
  const cards = wasSentOff(player) ? others : [...others, { ...identityOf(player), kind: 'RED' }];

  const key = homes[player.team];
  const path = rest => `/v1/leagues/${key}/seasons/${rollover.season}${rest}`;
  const unserved = desk => matchesLeft(desk.suspensions.filter(x => x.player === player.player));
  const carried = () => matchesLeft(suspensionsOf(league, player));
  const [before, oldDesk] = [carried(), await client.get(path('/desk'))];
  await league.send('POST', path('/match-reports'), { number: lastMatch(player.team).number, cards });
  const desk = await client.get(path('/desk'));
  fineBookOf(league).followCompetition(key, rollover.season, league.nowMs(), { ...old[key], desk });
  await league.check(followsOldCards, () =>
    differences(before + unserved(desk) - unserved(oldDesk), carried(), [], player.player)
  );
  return true;
}

export const actions = {
  "report a match's cards": { weight: 7, afterSeason: true, run: reportCards },
  'change a suspension on appeal': { weight: 1, run: changeSuspension },
  'change the rules for cards': { weight: 2, beforeSeason: true, run: changeCardRules },
  'suspend a player': {
    weight: 4,
    beforeSeason: true,
    run: league => suspend(league, league.random.pick(namedPlayers(league)), league.random.pick([2, 30]))
  },
  "award a suspended player's match": { weight: 2, isCompound: true, run: awardDuringSuspension },
  "change last season's red cards": { weight: 0, isCompound: true, run: changeOldCards }
};
