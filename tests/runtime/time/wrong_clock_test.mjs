// Real nodes whose clocks are wrong for a while, as docs/operator/clock.md describes.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, test } from 'node:test';
import { eventually, pause } from '../../support/cluster/real_cluster.mjs';
import { ClockCluster } from '../../support/cluster/clock_cluster.mjs';
import { day, hour, year } from '../../support/cluster/shifted_clock.mjs';
import { MailServer } from '../../support/mail/mail_server.mjs';

const season = '/leagues/town.1/seasons/2020-21';
/** Several rounds of the timers and background jobs, in which nothing must happen. */
const roundsMs = 2000;

async function open(t, count, options) {
  const cluster = new ClockCluster(options);
  t.after(() => cluster.stop());
  await cluster.open(count);
  return cluster;
}

async function requestDeletion(cluster, league) {
  await cluster.must('POST', `/leagues/${league}.1/teams`, { team: 'ash', name: 'Ash' });
  await cluster.must('POST', `/pyramids/${league}/deletion`, { confirm: league });
}

const exists = async (cluster, league) => (await cluster.ask('GET', `/leagues/${league}.1/teams/ash`)).status === 200;

async function createSeason(cluster) {
  const teams = ['ash', 'elm'].map(team => ({ team, name: team }));
  for (const team of teams) await cluster.must('POST', '/leagues/town.1/teams', team);
  await cluster.must('POST', `${season}/fixtures`, { league_name: 'Town', teams, start: '2020-09-01', end: '2021-04-27' });
  await cluster.must('PATCH', `${season}/desk`, { rules: { one_report_hours: 1 } });
}

const report = (cluster, number) =>
  cluster.must('POST', `${season}/reports`, { team: 'ash', number, score: { home: 1, away: 0 } });
const results = async cluster => (await cluster.must('GET', `${season}/fixtures`)).fixtures.filter(x => x.score).length;

async function startMailServer(t) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-clock-mail-'));
  const server = await MailServer.start(folder);
  t.after(() => {
    server.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  return {
    sections: `mail {\nserver = "127.0.0.1"\nport = ${server.port}\ntls = "none"\nfrom = "office@league.test"\naddress = "https://league.test"\n}\n`,
    has: name => server.emails().some(x => x.to === `${name}@league.test`)
  };
}

const invite = (cluster, name) =>
  cluster.must('POST', '/accounts', { account: `town/${name}`, name, role: 'VIEWER', mail: `${name}@league.test` });

describe('a wrong clock', { concurrency: 3 }, () => {
  test('a jump or a wrong start does nothing irreversible, and a confirmed time does', async t => {
    const cluster = await open(t, 1);
    await cluster.restart(0, 'archive {\nafter = 100ms\nkeep-ids-days = 30\n}');
    const lasting = await cluster.signIn({ lifetime_ms: 30 * day * 1000 });
    await requestDeletion(cluster, 'village');
    await createSeason(cluster);
    await report(cluster, 1);
    const rename = (name, key) => cluster.must('PATCH', '/leagues/town.1/teams/ash', { name }, { key });
    await rename('First', 'first');
    await rename('Second', 'second');

    for (const setWrong of [() => cluster.shift(year), () => cluster.restart(40 * day)]) {
      await setWrong();
      const early = await cluster.signIn();
      await cluster.untilDoubt(true);
      assert.match(await cluster.operate(['nodes']), /the clock of node 1 is in doubt: it is (365|40) days ahead/u);
      assert.ok((await cluster.metric('touchline_clock_doubt_seconds')) > 39 * day);
      await pause(roundsMs);
      cluster.shift(0);
      assert.equal((await cluster.ask('GET', '/accounts/op', undefined, { token: early })).status, 401);
      cluster.bearer = lasting;
      await cluster.untilDoubt(false);
      assert.ok(await exists(cluster, 'village'));
      assert.equal(await results(cluster), 0);
      await rename('First', 'first');
      assert.equal((await cluster.must('GET', '/leagues/town.1/teams/ash')).name, 'Second');
    }
    assert.match(cluster.log(), /the clock of node 1 is in doubt[^]*resolved: the clock/u);

    // Months switched off look the same, until the node has run for long enough.
    await cluster.restart(90 * day, 'clock-trust-delay = 2s');
    await cluster.signIn();
    await eventually(async () => !(await exists(cluster, 'village')), 'the deletion');
    await eventually(async () => (await results(cluster)) === 1, 'the result');
  });

  test('after an outage a report counts at once, and a deletion waits for the operator', async t => {
    const cluster = await open(t, 1);
    await requestDeletion(cluster, 'village');
    await createSeason(cluster);
    await report(cluster, 1);
    for (const days of [20, 40]) await cluster.restart(days * day);
    await cluster.signIn();
    await eventually(async () => (await results(cluster)) === 1, 'the result');
    await cluster.untilDoubt(true);
    assert.match(await cluster.operate(['nodes']), /40 days ahead of the last trusted time after an outage.*confirm-time/u);
    assert.ok(await exists(cluster, 'village'));
    assert.match(await cluster.operate(['confirm-time']), /^Confirmed the time: /u);
    await cluster.untilDoubt(false);
    await eventually(async () => !(await exists(cluster, 'village')), 'the deletion');
    assert.match(await cluster.operate(['history', 'audit/cluster']), /confirm the time/u);
  });

  test("a command gets the cluster's time, not its sender's", async t => {
    const cluster = await open(t, 1);
    for (const error of [-day, day]) {
      const team = error < 0 ? 'behind' : 'ahead';
      cluster.shift(error, [2]);
      await cluster.operate(['send', 'team.create', 'league=town.1', `team=${team}`, `name=${team}`, '--id', team], 2);
      const [record] = (await cluster.operate(['history', `team/town/${team}`])).split('\n').filter(Boolean).map(x => JSON.parse(x));
      assert.ok(Math.abs(record.time_ms - Date.now()) < hour * 1000, JSON.stringify(record));
    }
  });

  test('periods that begin under a wrong clock keep their length after the correction', async t => {
    const cluster = await open(t, 1);
    await createSeason(cluster);
    for (const [league, error, match] of [['behind', -year, 1], ['ahead', year, 2]]) {
      cluster.shift(error);
      await cluster.signIn();
      await requestDeletion(cluster, league);
      await report(cluster, match);
    }
    cluster.shift(0);
    await cluster.signIn();
    await pause(roundsMs);
    assert.equal(await results(cluster), 0);
    for (const league of ['behind', 'ahead']) {
      const daysLeft = async () => ((await cluster.must('GET', `/pyramids/${league}/deletion`)).due_ms - Date.now()) / 1000 / day;
      await eventually(async () => Math.round(await daysLeft()) === 30, `the grace period of ${league}`);
    }
    await cluster.restart(2 * hour, 'clock-trust-delay = 0s');
    await cluster.signIn();
    await eventually(async () => (await results(cluster)) === 2, 'both results');
  });

  test('email goes on after a server was installed with a wrong clock', async t => {
    const mail = await startMailServer(t);
    const cluster = await open(t, 1, { sections: mail.sections, error: year });
    await cluster.must('POST', '/leagues/town.1/teams', { team: 'ash', name: 'Ash' });
    await invite(cluster, 'ann');
    await eventually(() => mail.has('ann'), 'an email before the correction');
    // The mail server defers this one, so its next attempt is dated by the wrong clock.
    await invite(cluster, 'later');
    await eventually(() => cluster.log().includes('will be retried'), 'the first attempt');
    cluster.shift(0);
    await cluster.signIn();
    await invite(cluster, 'bob');
    await eventually(() => mail.has('bob') && mail.has('later'), 'both emails');
  });

  test('a node whose clock differs from the majority uses their time', async t => {
    const cluster = await open(t, 3);
    const leagues = ['a', 'b', 'c', 'd', 'e', 'f'];
    for (const league of leagues) await requestDeletion(cluster, league);
    cluster.shift(year, [2]);
    await cluster.untilDoubt(true, 2);
    assert.match(await cluster.operate(['nodes']), /node 2 is in doubt: it is 365 days ahead of the cluster's time/u);
    assert.equal(await cluster.metric('touchline_troubles{trouble="clock-in-doubt"}', 1), 0);
    await cluster.signIn({}, 2);
    await pause(roundsMs);
    for (const league of leagues)
      for (const id of [1, 2, 3]) await cluster.must('GET', `/pyramids/${league}/deletion`, undefined, { id });

    // When all jump, nobody can confirm the time.
    cluster.shift(year);
    await eventually(() => cluster.log(3).includes('last trusted time'), 'the doubt of node 3');
    await pause(roundsMs);
    cluster.shift(0);
    await eventually(() => cluster.untilDoubt(false, 3), 'the correction');
    for (const league of leagues) await eventually(() => exists(cluster, league), league);

    // An operator can.
    cluster.shift(year);
    await cluster.signIn();
    // Until a node has heard that the others have jumped too, it still uses their old time.
    const doubts = async () => (await cluster.operate(['nodes'])).match(/365 days ahead of the last trusted time/gu);
    await eventually(async () => (await doubts())?.length === 3, 'all nodes use the new time, and doubt it');
    for (const id of [1, 2, 3]) await cluster.untilDoubt(true, id);
    const confirmed = JSON.parse(await cluster.operate(['shell', '--yes', '--format', 'json', '-c', 'confirm-time']));
    assert.deepEqual(confirmed.confirmed, [1, 2, 3]);
    for (const league of leagues) await eventually(async () => !(await exists(cluster, league)), league);
  });

  test("another application's timers neither fire early nor stay parked", async t => {
    const cluster = await open(t, 1, { program: 'bank' });
    for (const account of ['ann', 'bob']) await cluster.must('PUT', `/bank/${account}`, {});
    await cluster.must('POST', '/bank/ann/deposits', { cents: 100 });
    const start = (name, seconds) => cluster.must('PUT', `/bank/ann/transfers/${name}`, { to: 'bob', cents: 1, delay_seconds: seconds });
    const stage = async name => (await cluster.must('GET', `/bank/ann/transfers/${name}`)).stage;
    const untilCompleted = name => eventually(async () => (await stage(name)) === 'COMPLETED', name);
    const slow = ['before'];
    await start('before', hour);
    for (const error of [year, -year]) {
      cluster.shift(error);
      await cluster.signIn();
      slow.push(`slow${error}`);
      await start(slow.at(-1), hour);
      await start(`during${error}`, 1);
      await untilCompleted(`during${error}`);
      await start(`after${error}`, 2);
      cluster.shift(0);
      await cluster.signIn();
      await untilCompleted(`after${error}`);
    }
    for (const name of slow) assert.equal(await stage(name), 'WAITING');
    await cluster.restart(2 * hour, 'clock-trust-delay = 0s');
    await cluster.signIn();
    for (const name of slow) await untilCompleted(name);
  });
});
