// New versions that correct `apply` or break the stored data, on real nodes.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { attempt, skip, succeed } from './project.mjs';
import { Seats, SeatsCluster } from './seats_cluster.mjs';

const sale = { count: 3, cents: 100 };
const replica = { 'touchline-consistency': 'replica' };
const takingsOf = show => [Number(show.programme_takings), Number(show.programmes_sold ?? 0)];

describe('faulty releases', { skip }, () => {
  let seats;
  let cluster;
  const versions = {};
  const inFolder = name => path.join(cluster.folder, name);
  const check = (version, ...words) =>
    attempt(versions[version], ['upgrade', 'check', ...words], {
      env: { ...process.env, TOUCHLINE_TOKEN: cluster.token }
    });
  const checkRunning = version => check(version, '--connect', `127.0.0.1:${cluster.ports[0]}`);
  const upgradeAll = async version => {
    for (const id of [1, 2, 3]) await cluster.upgradeNode(id, versions[version]);
  };
  const finishUpgrade = () => cluster.run('', 'upgrade', 'finish');

  /** What the leader and each replica answer. */
  const answers = show =>
    Promise.all(
      [
        [1, {}],
        [1, replica],
        [2, replica],
        [3, replica]
      ].map(async ([id, headers]) =>
        takingsOf((await cluster.request(id, 'GET', `/v1/shows/${show}`, undefined, headers)).body)
      )
    );

  async function assertTakings(show, expected) {
    assert.deepEqual(await answers(show), Array(4).fill(expected));
  }

  before(async () => {
    seats = new Seats();
    versions.first = seats.release('seats-first');
    seats.patch('version2.patch');
    versions.corrected = seats.release('seats-corrected');
    const withRevision = seats.edit(
      'entities.hpp',
      'using state = Show;',
      'using state = Show;\n  static constexpr uint32_t state_revision = 1;'
    );
    versions.revised = seats.release('seats-revised');
    const doubled = seats.edit(
      'show.cpp',
      '+ happened.programmes_handed()',
      '+ old.count() + happened.programmes_handed()'
    );
    versions.sameRevision = seats.release('seats-same-revision');
    doubled();
    withRevision();
    const crashing = seats.edit(
      'show.cpp',
      'const auto& old =',
      'if (happened.programmes().count() == 7)\n    std::abort();\n  const auto& old ='
    );
    versions.crashing = seats.release('seats-crashing');
    crashing();
    seats.patch('version3-careless.patch');
    versions.careless = seats.release('seats-careless');

    cluster = await new SeatsCluster(versions.first).launch();
    for (const show of ['hamlet', 'cats', 'idle', 'odd'])
      await cluster.succeed('PUT', `/v1/shows/${show}`, { seats: 10, cents: 2000 });
    await Promise.all(
      Array.from({ length: 10 }, async () => {
        for (let i = 0; i < 120; ++i) await cluster.succeed('POST', '/v1/shows/hamlet/programmes', sale);
      })
    );
    for (const show of ['cats', 'idle']) await cluster.succeed('POST', `/v1/shows/${show}/programmes`, sale);
    await cluster.succeed('POST', '/v1/shows/odd/programmes', { count: 7, cents: 1 });
    await cluster.succeed('PUT', '/v1/customers/ann/bookings/a', {
      line: [{ show: 'cats', seat: [1] }],
      hold_seconds: 1
    });
    await eventually(
      async () => (await cluster.succeed('GET', '/v1/customers/ann/bookings')).bookings?.a === 'EXPIRED',
      'the hold expires'
    );
    await cluster.shell('snapshot');
    await cluster.run('', 'backup', inFolder('backups'));
  });

  after(async () => {
    await cluster?.stop();
    seats?.installed.remove();
  });

  test('the check lists the states that would change, and the renamed fields', async () => {
    await eventually(
      () => /show\/hamlet at record 1201/.test(checkRunning('corrected').text),
      'the snapshots are stored'
    );
    assert.match(checkRunning('first').text, /Fields: compatible.\nStates: \d+ compared, 0 would change/);
    for (const { status, text } of [
      checkRunning('corrected'),
      check('corrected', '--backup', inFolder('backups'), '--previous', versions.first)
    ]) {
      assert.equal(status, 0, text);
      assert.match(text, /4 would change/);
      assert.match(
        text,
        /show\/hamlet at record 1201: programme_takings \(120000 -> 360000\), programmes_sold \(0 -> 3600\)/
      );
      assert.match(text, /seats.CreateShow.cents has been renamed to price_cents/);
    }
  });

  test('the check names changed numbers, and the record on which `apply` throws or crashes', () => {
    for (const { status, text } of [checkRunning('careless'), check('careless', '--backup', inFolder('backups'))]) {
      assert.equal(status, 1, text);
      assert.match(text, /seats.Show.seats has changed its number from 1 to 2/);
      assert.match(text, /seats.SellProgrammes.count has changed its number from 2 to 3/);
      assert.match(text, /`apply` throws on record \d+ of customer\/ann: cannot apply an old event/);
    }
    const { status, text } = checkRunning('crashing');
    assert.equal(status, 1, text);
    assert.match(text, /`apply` on record 2 of show\/odd crashed with SIGABRT/);
    assert.match(text, /cannot use this configuration and data/);
  });

  test('a program with changed numbers can neither start, join nor restore', async () => {
    const start = () => attempt(versions.careless, ['node', '--config', cluster.configuration, '--id', '3']);
    await cluster.stopNode(3);
    assert.match(check('careless', '--data-dir', inFolder('node-3')).text, /seats.Show.seats has changed its number/);
    const withData = start();
    rmSync(inFolder('node-3'), { recursive: true });
    const restore = attempt(versions.careless, ['restore', inFolder('backups'), '--data-dir', inFolder('restored')]);
    for (const [{ status, text }, expected] of [
      [withData, 2],
      [start(), 2],
      [restore, 1]
    ]) {
      assert.equal(status, expected, text);
      assert.match(text, /would misread the data .*seats.Show.seats has changed its number from 1 to 2/);
    }
    cluster.startNode(3);
    await cluster.untilHealthy();
  });

  test('replicas agree with their leader during an upgrade, and with the events after it', async () => {
    await assertTakings('hamlet', [120000, 0]);
    await cluster.upgradeNode(3, versions.corrected);
    assert.match(readFileSync(inFolder('node-3.log'), 'utf8'), /seats.Show.cents has been renamed to price_cents/);
    await eventually(async () => new Set((await answers('hamlet')).map(x => x[0])).size === 1, 'one answer');
    await upgradeAll('corrected');
    await assertTakings('hamlet', [360000, 3600]);
    await finishUpgrade();
    await cluster.succeed('POST', '/v1/shows/hamlet/programmes', sale);
    await assertTakings('hamlet', [360300, 3603]);
    await assertTakings('cats', [300, 3]);
  });

  test('the snapshots of idle entities are rebuilt in the background', async () => {
    await eventually(() => / 0 would change/.test(checkRunning('corrected').text), 'every snapshot is current');
    assert.match(checkRunning('corrected').text, /Fields: compatible.\nStates/);
  });

  test('a rollback gets the states of its own code, and an `apply` that crashes stops one entity', async () => {
    await upgradeAll('crashing');
    const failed = await cluster.ask('GET', '/v1/shows/odd');
    assert.match(failed.body.detail, /`apply` on .*record .*of show\/odd .*crashed/);
    await cluster.untilHealthy();
    await assertTakings('hamlet', [360300, 3603]);
    assert.ok(cluster.crashes.length <= 3, `${cluster.crashes}`);
    await upgradeAll('revised');
    await assertTakings('odd', [7, 7]);
  });

  test('a state revision keeps snapshots until the shell rebuilds them', async () => {
    assert.match(await cluster.shell('rebuild show'), /Rebuilt the state of 4 entities/);
    const { status, text } = checkRunning('sameRevision');
    assert.equal(status, 1, text);
    assert.match(text, /show\/cats would keep a snapshot .* raise the state_revision/);
    await upgradeAll('sameRevision');
    await assertTakings('cats', [300, 3]);
    assert.match(await cluster.shell('rebuild show/cats'), /Rebuilt the state of 1 entity/);
    await assertTakings('cats', [300, 6]);
    await assertTakings('idle', [300, 3]);

    let sales = 0;
    const rebuild = { isDone: false };
    const selling = (async () => {
      for (; !rebuild.isDone; ++sales) await cluster.succeed('POST', '/v1/shows/hamlet/programmes', sale);
    })();
    await cluster.shell('rebuild show').finally(() => (rebuild.isDone = true));
    await selling;
    await assertTakings('hamlet', [360300 + 300 * sales, 7203 + 3 * sales]);
    await assertTakings('idle', [300, 6]);
    await assert.rejects(cluster.shell('rebuild show/none'), /There is no entity show\/none/);
    await assert.rejects(cluster.shell('rebuild shoe'), /no entity type called "shoe"/);
    succeed(versions.sameRevision, ['restore', inFolder('backups'), '--data-dir', inFolder('restored')]);
  });

  test('the background rebuild and the shell go on past one page of addresses', async () => {
    await cluster.stop();
    cluster = await new SeatsCluster(versions.first).launch();
    const shows = 4200;
    let next = 0;
    const createShows = async () => {
      while (next < shows) {
        const show = `/v1/shows/many-${next++}`;
        await cluster.succeed('PUT', show, { seats: 1, cents: 1 });
        await cluster.succeed('POST', `${show}/programmes`, sale);
      }
    };
    await Promise.all(Array.from({ length: 32 }, createShows));
    assert.match(await cluster.shell('rebuild show'), /Rebuilt the state of 4,?200 entities/);
    assert.match(checkRunning('corrected').text, / 4200 would change/);
    await upgradeAll('corrected');
    await finishUpgrade();
    await eventually(() => / 0 would change/.test(checkRunning('corrected').text), 'every snapshot is current');
  });
});
