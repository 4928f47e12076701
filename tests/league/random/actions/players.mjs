// Transfers and erasures.
import { anyTeam, namedPlayers } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { differences, without } from '../model/values.mjs';
import { doesWhatItSays } from './matches.mjs';

const erasureRemovesName = invariant('an erasure removes the name');
const erasureKeepsTables = invariant('an erasure keeps the tables');

const shirtNumbers = Array.from({ length: 99 }, (_, i) => i + 1);

async function transfer(league) {
  const { team, player, shirt_number } = league.random.pick(league.players());
  const buyer = anyTeam(league).team;
  const taken = league.players(buyer).map(x => x.shirt_number);
  const body = { shirt_number, to_team: buyer, new_shirt_number: league.random.pick(without(shirtNumbers, taken)) };
  const { ok } = await league.send('POST', league.teamPath(team, '/transfers/out'), body);
  const teams = () => league.players().flatMap(x => (x.player === player ? [x.team] : []));
  if (ok) await league.check(doesWhatItSays, () => differences([buyer], teams()));
  return ok;
}

async function erase(league) {
  const { player, name } = league.random.pick(namedPlayers(league));
  const tables = () => league.divisions.map(key => league.now[key].table);
  const [before, path] = [tables(), `${leaguePath}/people/${player}/erasure`];
  if (!(await league.send('POST', path, { confirm: player })).ok) return false;
  await league.eventually(async () => (await league.client.get(path)).stage !== 'ERASURE_ORDERED', 'the erasure');
  await league.read();
  const mentions = new RegExp(`${name}\\b.{0,160}`, 'g');
  await league.check(
    erasureRemovesName,
    async () => JSON.stringify([league.now, await league.history(200)]).match(mentions) ?? []
  );
  await league.check(erasureKeepsTables, () => differences(before, tables()));
  return true;
}

export const actions = {
  'transfer a player': { weight: 3, afterSeason: true, run: transfer },
  'erase a player': { weight: 1, isCompound: true, run: erase }
};
