// "Today" is the date at the league's grounds. At 10:05 UTC it is still yesterday in Pago Pago, and
// already tomorrow on Kiritimati.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { day, hour, minute, ShiftedClock } from '../../support/cluster/shifted_clock.mjs';
import { becomes } from '../../support/league/club_league.mjs';
import { nameOf, SmallLeague } from '../../support/league/small_leagues.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { IdentityLeague } from '../people/identity_league.mjs';

const nowSeconds = Math.floor(Date.now() / 1000);
const morning = (Math.floor(nowSeconds / day) + 1) * day + 10 * hour + 5 * minute;
const dateAfter = days => new Date((morning + days * day) * 1000).toISOString().slice(0, 10);

let front, server;
before(async () => {
  ({ front, server } = await startServer('today'));
  const clock = new ShiftedClock(front.folder);
  await front.kill();
  front.environment = clock.env;
  clock.shift(morning - nowSeconds);
  await front.start('--config', path.join(front.folder, 'front.conf'));
  await server.signIn('op');
});
after(() => front.stop());

test("a league without a time zone takes that of its rule set's country", async () => {
  const league = await SmallLeague.create(server, 'madrid', ['ash birch'], {
    time_zone: '',
    rules: { rule_set: 'spain' }
  });
  const teams = ['ash', 'birch'].map(team => ({ team, name: nameOf(team) }));
  await league.send('POST', league.path(101, '/cup'), { league_name: 'Cup', teams });
  await becomes(async () => (await league.send('GET', league.path(101, '/fixtures'))).rules.time_zone, 'Europe/Madrid');
});

for (const [key, time_zone, offset] of [
  ['samoa', 'Pacific/Pago_Pago', -1],
  ['line', 'Pacific/Kiritimati', 1]
])
  test(time_zone, async () => {
    const [today, tomorrow] = [offset, offset + 1].map(dateAfter);
    const x = await new IdentityLeague(server, key).create();
    await x.op('PATCH', `/v1/pyramids/${key}`, { settings: { name: 'Island League', time_zone } });
    await x.setRules(x.first, { line_ups: true });
    const status = async (who, rest, body) => (await server.ask(who, 'POST', x.path(x.first, rest), body)).status;

    const suspension = { team: 'cedar', name: 'Cy', matches: 1 };
    assert.equal((await x.op('POST', x.path(x.first, '/suspensions'), suspension)).date, today);
    assert.equal((await x.transfer('elm.1', 'elm', 'fir', '')).date, today);

    await x.op('PATCH', x.path(x.first, '/fixtures/5'), { date: tomorrow });
    await x.op('PATCH', x.path(x.first, '/fixtures/3'), { date: today });
    const report = number => status('op', '/reports', { team: 'ash', number, score: { home: 1, away: 0 } });
    await becomes(() => report(5), 409);
    await becomes(() => report(3), 200);

    // A released player belongs to the team until the end of the day.
    await x.op('DELETE', `/v1/leagues/${x.first}/teams/ash/players/2`);
    const ash = await x.official('ash');
    const lineUp = number =>
      status(ash, '/line-ups', { team: 'ash', number, players: [{ player: 'ash.2', name: 'Bea' }] });
    assert.deepEqual([await lineUp(3), await lineUp(5)], [200, 403]);
    const { people } = await x.op('GET', `/v1/pyramids/${key}/people`);
    assert.equal(people.find(y => y.id === 'ash.2').left, today);

    await x.op('POST', x.path(x.cup, '/cup'), {
      league_name: 'Island Cup',
      teams: ['ash', 'fir'].map(team => ({ team, name: team[0].toUpperCase() + team.slice(1) }))
    });
    await becomes(async () => (await x.op('GET', x.path(x.cup, '/fixtures'))).rules.time_zone, time_zone);
    if ((await x.fixtures(x.cup)).length === 0) await x.draw(['ash fir']);
    assert.equal((await x.op('POST', x.path(x.cup, '/suspensions'), { ...suspension, team: 'ash' })).date, today);
    await x.result(x.cup, 1, 1, 0);
    assert.equal((await x.fixtures(x.cup))[0].date, today);
  });
