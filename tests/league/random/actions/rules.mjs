// A division's rules, and the league's decisions about points.
import { anyTeam } from '../choices.mjs';
import { activeTeams } from '../model/matches.mjs';
import { differences, indexed } from '../model/values.mjs';
import { doesWhatItSays } from './matches.mjs';

async function adjustPoints(league) {
  const { team, key } = anyTeam(league);
  const points = league.random.pick([-3, -1, 2]);
  const totals = () => indexed(league.now[key].table.rows, 'team', x => x.points);
  const before = totals();
  const { ok } = await league.send('POST', league.path(key, '/adjustments'), { team, points, reason: 'Discipline' });
  if (ok && team in before)
    await league.check(doesWhatItSays, () => differences({ ...before, [team]: before[team] + points }, totals()));
  return ok;
}

async function changeRules(league) {
  const { random } = league;
  const rules = random.pick([{ meetings: 1 + random.below(3) }, { points: { win: 2 + random.below(2), draw: 1 } }]);
  return (await league.send('PATCH', league.path(random.pick(league.divisions)), { rules })).ok;
}

async function planSplit(league) {
  const { random } = league;
  const isLargeEnough = key => activeTeams(league.list(key)).length >= 4;
  const key = random.pick(league.divisions.filter(x => isLargeEnough(x) && !league.list(x).rules.split));
  const sizes = [2, league.list(key).teams.length - league.list(key).rules.moved.length - 2];
  const split = { sizes, meetings: 1 + random.below(2), points_halved: random.chance(0.5) };
  if (!split.points_halved && random.chance(0.6)) split.section_results_only = true;
  return (await league.send('PATCH', league.path(key), { rules: { split } })).ok;
}

export const actions = {
  'adjust points': { weight: 3, afterSeason: true, run: adjustPoints },
  'change the rules': { weight: 2, run: changeRules },
  'plan a split': { weight: 2, run: planSplit }
};
