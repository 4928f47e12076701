// Schedules on real nodes: upgrades, failover, a clock that is set back, and a restore.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RestartableCluster } from '../../support/cluster/restartable_cluster.mjs';
import { ShiftedClock } from '../../support/cluster/shifted_clock.mjs';

class Diary extends RestartableCluster {
  firstSetting = 'partitions = 1\nclock-trust-delay = 0s';
  clock = new ShiftedClock(this.folder);

  constructor(t, version, cron) {
    super({ name: 'diary', program: 'diary_program', front: '' });
    Object.assign(this, { version, cron });
    this.environmentOf = () => ({ ...this.clock.env, DIARY_VERSION: this.version, DIARY_CRON: this.cron });
    this.setTime('2030-01-01 00:00');
    t.after(() => this.stop());
  }

  setTime(text) {
    this.clock.shift(Math.ceil((Date.parse(`${text}Z`) - Date.now()) / 1000));
  }

  attempt(...words) {
    return spawnSync(this.program, [...words, '--config', this.configuration], {
      encoding: 'utf8',
      env: this.environmentOf()
    });
  }

  operate(...words) {
    const { status, stdout, stderr } = this.attempt(...words);
    assert.equal(status, 0, stderr);
    return stdout;
  }

  shell(line) {
    return JSON.parse(this.operate('shell', '--yes', '--format', 'json', '-c', line));
  }

  async resume(id) {
    this.startNode(id);
    await eventually(() => this.isReady(id), `node ${id} is ready`);
  }

  async install(id, version, cron) {
    await this.stopNode(id);
    Object.assign(this, { version, cron });
    await this.resume(id);
  }

  untilNextRun(text) {
    const planned = () => this.shell('schedules').schedules[0]?.next_run_ms;
    return eventually(() => planned() === (text && Date.parse(`${text}Z`)), `the next run is ${text}`);
  }

  async expectNotes(...expected) {
    const notes = () =>
      JSON.stringify(this.shell('send diary.read diary=main')).match(/\d{4}-\d\d-\d\d \d\d:\d\d/gu) ?? [];
    await eventually(() => notes().length >= expected.length, expected.join());
    assert.deepEqual(notes(), expected);
  }
}

test('a changed schedule applies once all nodes have it, and survives its leader', async t => {
  const diary = new Diary(t, '2.0.0', '0 6 * * *');
  await diary.start(3);
  await diary.untilNextRun('2030-01-01 06:00');
  for (const id of [1, 2]) await diary.install(id, '2.1.0', '0 7 * * *');
  await diary.completePartitions();
  await diary.stopNode(3);
  assert.ok(diary.shell('schedules').awaits_upgrade);
  diary.setTime('2030-01-01 08:00');
  await diary.expectNotes('2030-01-01 06:00');
  await diary.resume(3);
  await diary.untilNextRun('2030-01-02 07:00');
  await diary.completePartitions();
  diary.kill(diary.shell('partitions')[0].leader);
  diary.setTime('2030-01-02 07:00');
  await diary.expectNotes('2030-01-01 06:00', '2030-01-02 07:00');
  await eventually(() => diary.shell('schedules').schedules[1].pending === 0, 'the effect has run');
  assert.match(diary.operate('shell', '-c', 'schedules'), /note .*diary\.note .*2030-01-02 07:00.*2030-01-03 07:00/u);
});

test('a schedule is added, outlives a wrong clock and a restore, and is removed', async t => {
  const diary = new Diary(t, '1.0.0');
  await diary.start(1);
  await diary.install(1, '2.0.0', '0 6 * * *');
  await eventually(() => !JSON.stringify(diary.shell('nodes')).includes('1.0.0'), 'the new version is known');
  await diary.install(1, '2.0.0', '0 6 * * *');
  assert.match(diary.attempt('shell', '-c', 'inspect cron-schedule/cluster').stderr, /no (entity|records)/iu);
  diary.operate('upgrade', 'finish');
  await diary.untilNextRun('2030-01-01 06:00');

  diary.setTime('2035-01-01 12:00');
  await diary.untilNextRun('2035-01-02 06:00');
  diary.setTime('2030-01-01 01:00');
  await diary.untilNextRun('2030-01-01 06:00');
  diary.setTime('2030-01-01 06:00');
  await diary.expectNotes('2035-01-01 06:00', '2030-01-01 06:00');

  const backup = path.join(diary.folder, 'backup');
  diary.operate('backup', backup);
  await diary.stopNode(1);
  rmSync(diary.directory(1), { recursive: true });
  diary.setTime('2030-01-09 12:00');
  diary.operate('restore', backup);
  await diary.resume(1);
  await diary.expectNotes('2035-01-01 06:00', '2030-01-01 06:00', '2030-01-09 06:00');

  await diary.install(1, '2.1.0');
  await diary.untilNextRun(undefined);

  diary.cron = '0 6 * *';
  const refused = diary.attempt('node');
  assert.equal(refused.status, 2);
  assert.match(refused.stderr, /The schedule "note" is not valid/u);
});
