// Unpublished results, links for parents and squad checks hold through a team's move, a rollover, a
// restore and a wrong clock.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { day, ShiftedClock } from '../../support/cluster/shifted_clock.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes, season } from '../../support/league/club_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

const visitor = undefined;
const nextSeason = '2025-26';
const score = /"home":17\b|\b17 ?[-–] ?13\b/u;

/** The first division publishes fixtures only, and Ash have won its first match 17-13. */
class YouthLeague extends IdentityLeague {
  async open() {
    await this.create();
    for (const division of [this.first, this.second]) await this.setRules(division, { line_ups: true });
    await this.publish('FIXTURES_ONLY');
    await this.result(this.first, 1, 17, 13);
    this.ash = await this.official('ash');
    const link = { name: 'Parents', league: this.key, team: 'ash' };
    this.linkKey = (await this.server.must(this.ash, 'POST', '/v1/links', link)).key;
    return this;
  }

  publish = published =>
    this.op('PATCH', `/v1/leagues/${this.first}/rules`, {
      disclosure: { competitions: [{ league: this.first, published }] }
    });

  tableStatus = async (division, of) =>
    (await this.server.ask(visitor, 'GET', this.path(division, '/table', of))).status;

  parentsView = () => this.server.ask(visitor, 'GET', `/v1/team-link?key=${this.linkKey}`);

  /** The statuses of line-ups that name each of these players for Ash's last open match. */
  async lineUpStatuses(players, division = this.first, of = season) {
    const { fixtures } = await this.op('GET', this.path(division, '/fixtures', of));
    const { number } = fixtures.findLast(x => !x.score && [x.home, x.away].includes('ash'));
    const statuses = [];
    for (const player of players) {
      const body = { team: 'ash', number, players: [{ player, name: 'Ann' }] };
      statuses.push((await this.server.ask(this.ash, 'POST', this.path(division, '/line-ups', of), body)).status);
    }
    return statuses;
  }

  async assertScoreIsPrivate() {
    assert.match((await this.server.ask(this.ash, 'GET', this.path(this.first, '/fixtures'))).text, score);
    const targets = [
      ...[this.first, this.second].flatMap(x => [
        ...['/fixtures', '/teams/ash/fixtures.ics', '/history'].map(rest => this.path(x, rest)),
        `/v1/leagues/${x}/teams/ash`,
        `/league/${x}/${season}/team/ash`
      ]),
      `/v1/pyramids/${this.key}/home`,
      `/team/${this.key}/ash`,
      `/v1/team-link?key=${this.linkKey}`
    ];
    for (const target of targets)
      assert.doesNotMatch((await this.server.ask(visitor, 'GET', target)).text, score, target);
    assert.deepEqual([await this.tableStatus(this.first), await this.tableStatus(this.second)], [401, 200]);
  }
}

for (const Kind of [RealFront, RealNode])
  describe(Kind.name, () => {
    let front;
    let server;

    const start = () => front.start('--config', path.join(front.folder, 'front.conf'));

    before(async () => ({ front, server } = await startServer('safeguards', Kind)));
    after(() => front.stop());

    test('a team moves to a division that publishes its results', async () => {
      const league = await new YouthLeague(server, 'moving').open();
      await league.op('POST', `/v1/pyramids/moving/seasons/${season}/team-moves`, {
        team: 'ash',
        from_league: league.first,
        to_league: league.second
      });
      await becomes(async () => (await league.teams(league.second)).includes('ash'), true);
      await league.assertScoreIsPrivate();
      assert.equal((await league.parentsView()).status, 200);
      await becomes(() => league.lineUpStatuses(['ash.1', 'birch.1', 'fir.1'], league.second), [200, 403, 403]);
    });

    test('the next season starts', async () => {
      const league = await new YouthLeague(server, 'rolling').open();
      await league.transfer('ash.2', 'ash', 'birch');
      await league.transfer('elm.2', 'elm', 'ash');
      for (const division of [league.first, league.second])
        for (const { number, score } of await league.fixtures(division))
          if (!score) await league.result(division, number, 1, 0);
      await league.op('POST', `/v1/pyramids/rolling/seasons/${season}/rollover`, { next_season: nextSeason });
      await league.assertScoreIsPrivate();
      assert.equal((await league.parentsView()).status, 200);
      assert.equal(await league.tableStatus(league.first, nextSeason), 401);
      assert.equal(await league.tableStatus(league.second, nextSeason), 200);
      const players = ['ash.1', 'elm.2', 'ash.2', 'birch.1'];
      await becomes(() => league.lineUpStatuses(players, league.first, nextSeason), [200, 200, 403, 403]);
    });

    test('one league is put back from its file, without a restart', async () => {
      const league = await new YouthLeague(server, 'loading').open();
      await front.mustRun('download', 'loading', 'saved.touchline');
      await league.publish('FIXTURES_AND_RESULTS');
      await becomes(() => league.tableStatus(league.first), 200);
      await front.mustRun('load', 'saved.touchline', '--replace', '--yes');
      await server.signIn(league.ash);
      await league.assertScoreIsPrivate();
      assert.equal((await league.parentsView()).status, 200);
      assert.deepEqual(await league.lineUpStatuses(['ash.1', 'birch.1']), [200, 403]);
    });

    test('a visitor keeps reading while a file with private results replaces public ones', async () => {
      const league = await new YouthLeague(server, 'watched').open();
      await front.mustRun('download', 'watched', 'watched.touchline');
      for (let round = 0; round < 3; ++round) {
        await league.op('PUT', league.path(league.first, '/results'), { number: 1, score: { home: 1, away: 0 } });
        await league.publish('FIXTURES_AND_RESULTS');
        const load = { isDone: false };
        const ended = front
          .mustRun('load', 'watched.touchline', '--replace', '--yes')
          .finally(() => (load.isDone = true));
        const seen = [];
        while (!load.isDone) seen.push((await server.ask(visitor, 'GET', league.path(league.first, '/fixtures'))).text);
        await ended;
        assert.equal(
          seen.find(text => score.test(text)),
          undefined
        );
        assert.equal(await league.tableStatus(league.first), 401);
      }
    });

    test('the server is restored from a backup, which ends the links', async () => {
      const league = await new YouthLeague(server, 'restoring').open();
      await front.mustRun('backup', 'backups');
      await front.kill();
      renameSync(front.data, path.join(front.folder, 'lost'));
      await front.mustRun('restore', 'backups');
      await start();
      for (const account of ['op', league.ash]) await server.signIn(account);
      await league.assertScoreIsPrivate();
      assert.equal((await league.parentsView()).status, 401);
      assert.deepEqual(await league.lineUpStatuses(['ash.1', 'birch.1']), [200, 403]);
    });

    test('a player is transferred while the clock is far ahead', async () => {
      const league = await new YouthLeague(server, 'early').open();
      const nextWeek = new Date(Date.now() + 7 * day * 1000).toISOString().slice(0, 10);
      await league.op('PATCH', league.path(league.first, '/fixtures/5'), { date: nextWeek });
      const clock = new ShiftedClock(front.folder);
      await front.kill();
      front.environment = clock.env;
      await start();
      clock.shift(100 * day);
      await server.signIn('op');
      await league.transfer('ash.2', 'ash', 'birch');
      const served = Date.parse((await fetch(`${front.base}/readyz`)).headers.get('date'));
      assert.ok(served > Date.parse(nextWeek), 'the wrong time is served');
      clock.shift(0);
      for (const account of ['op', league.ash]) await server.signIn(account);
      await league.assertScoreIsPrivate();
      assert.equal((await league.parentsView()).status, 200);
      await becomes(() => league.lineUpStatuses(['ash.1', 'ash.2']), [200, 403]);
    });
  });
