// A server emails its operator about real faults, without Prometheus.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import { describe, test } from 'node:test';
import { RealCluster } from '../../support/cluster/real_cluster.mjs';
import { year } from '../../support/cluster/shifted_clock.mjs';
import { FaultyServer, mebibyte, program, run } from './faulty_server.mjs';

const noMount = 'needs the right to mount a tmpfs';
const wrongClock = 'The clock may be wrong';
const fullDisk = 'The disk is full';
const damaged = "The server's data is damaged";
const crashed = 'The server restarted unexpectedly';

async function damagedServer(t, command) {
  const server = await FaultyServer.create(t, command);
  server.configure(server.mailSection('delay = 1h'));
  await server.start();
  await server.stop();
  fs.writeFileSync(server.file('disk/data/data.mdb'), Buffer.alloc(16_384, 'x'), { flag: 'r+' });
  return server;
}

async function failToStart(server, times) {
  for (let i = 0; i < times; ++i) assert.equal(await server.launch().ended, 1);
}

describe('alert emails', { concurrency: 4 }, () => {
  for (const command of ['front', 'node']) {
    test(`${command}: failing backups, and a clock so wrong that the mail server's certificate looks expired`, async t => {
      const server = await FaultyServer.create(t, command);
      fs.writeFileSync(server.file('backups'), 'not a folder');
      server.configure(`${server.mailSection()}backup {\nfolder = "backups"\nevery = 1s\n}\n`);
      server.useOwnClock();
      await server.start();
      const backups = await server.untilEmail('Backups are failing');
      assert.equal(backups.to, 'operator@example.org');
      assert.ok(backups.headers.subject.startsWith(`[${os.hostname()}${command === 'node' ? ' (node 1)' : ''}] `));
      assert.ok(backups.text.includes(server.file('backups')));
      assert.match(backups.text, /What to do: Check that the backup folder/);

      server.clock.shift(year);
      const clock = await server.untilEmail(wrongClock);
      assert.match(clock.text, /365 days ahead[^]*Not yet resolved[^]*- Backups are failing/);
      assert.ok(clock.encrypted);
      assert.ok(Math.abs(Date.parse(clock.headers.date) - Date.now()) < 3_600_000);

      server.clock.shift(0);
      fs.rmSync(server.file('backups'));
      for (const title of ['Backups are failing', wrongClock]) {
        await server.untilEmail(`Resolved: ${title}`);
        assert.equal(server.emailsWith(title).length, 1);
      }
    });

    test(`${command}: a disk fills up, and is freed`, async t => {
      const server = await FaultyServer.create(t, command);
      if (!server.mountDisk()) return t.skip(noMount);
      await server.start();
      server.fillDisk(6 * mebibyte);
      assert.match((await server.untilEmail('The disk is nearly full')).text, /\d MiB of 96 MiB free/);
      assert.deepEqual(server.emailsWith(fullDisk), []);
      server.fillDisk();
      await server.failToWrite();
      assert.match((await server.untilEmail(fullDisk)).text, /disk\/data[^]*What to do: Free some space/);
      server.freeDisk();
      await server.untilEmail(`Resolved: ${fullDisk}`);
      assert.equal(server.emailsWith(fullDisk).length, 1);
    });

    test(`${command}: starts on a full disk make one email`, async t => {
      const server = await FaultyServer.create(t, command);
      if (!server.mountDisk()) return t.skip(noMount);
      await server.start();
      await server.untilMetric('touchline_alerts_unsent', 0);
      await server.stop();
      // An existing data file may have enough free pages for a start.
      for (const name of fs.readdirSync(server.file('disk/data')))
        if (name !== 'alerts') fs.rmSync(server.file(`disk/data/${name}`), { recursive: true });
      server.fillDisk();
      const title = command === 'node' ? fullDisk : 'The server cannot run because its disk is full';
      if (command === 'node') server.launch();
      else await failToStart(server, 3);
      await server.untilEmail(title);
      server.freeDisk();
      if (command === 'front') await server.start();
      await server.untilEmail(`Resolved: ${title}`);
      assert.equal(server.emailsWith(title).length, 1);
    });

    test(`${command}: even the shortest first run reserves the file of sent alerts`, async t => {
      const server = await FaultyServer.create(t, command);
      const child = server.launch();
      child.stderr.on('data', () => !child.killed && server.log.includes(`:${server.port}`) && child.kill('SIGTERM'));
      assert.equal(await child.ended, 0, server.log);
      assert.ok(fs.statSync(server.file('disk/data/alerts')).size > 0);
    });

    test(`${command}: a restart loop on damaged data makes one email`, async t => {
      const server = await damagedServer(t, command);
      await failToStart(server, 3);
      assert.equal(server.mail.emails().length, 1);
      assert.match(server.emailsWith(damaged)[0].text, /data\.mdb[^]*restore the latest backup/);
    });
  }

  test('a service whose HTTP port is taken sends an email', async t => {
    const server = await FaultyServer.create(t, 'node');
    server.configure(server.mailSection('delay = 1h'));
    await server.start();
    await server.stop();
    server.port = server.mail.port;
    server.configure(server.mailSection('delay = 1h'));
    const service = { ...process.env, NOTIFY_SOCKET: server.file('notify') };
    assert.equal(await server.spawn(program, ['node', '--config', server.config], service).ended, 1);
    assert.equal(server.mail.emails().filter(x => x.text.includes(`:${server.port}`)).length, 1);
  });

  test('a restart loop does not keep calling a mail server that is down', async t => {
    const server = await damagedServer(t, 'front');
    server.mail.stop();
    await failToStart(server, 3);
    assert.equal(server.log.match(/the alert email failed/g).length, 1);
  });

  test('a restart loop that cannot remember its emails sends none, and says so', async t => {
    const server = await damagedServer(t, 'front');
    fs.rmSync(server.file('disk/data/alerts'));
    fs.mkdirSync(server.file('disk/data/alerts'));
    await failToStart(server, 1);
    assert.match(server.log, /no alert email was sent, and .*alerts cannot be written/);
    assert.deepEqual(server.mail.emails(), []);
  });

  test('repeated crashes make one email, and a second process or a normal restart none', async t => {
    const server = await FaultyServer.create(t, 'front');
    server.configure(server.mailSection('delay = 1h'));
    await server.start();
    await server.stop();
    await server.start();
    await failToStart(server, 1);
    for (let i = 0; i < 4; ++i) {
      await server.untilMetric('touchline_alerts_unsent', 0);
      assert.equal(server.mail.emails().length, Math.min(i, 1));
      await server.stop('SIGKILL');
      await server.start();
    }
    assert.equal(server.emailsWith(crashed).length, 1);
  });

  test('a refused email shows in the metrics, is retried after a restart, and is followed by reminders', async t => {
    const server = await FaultyServer.create(t, 'node');
    server.configure(server.mailSection('delay = 500ms\nremind-every = 1s'));
    server.useOwnClock();
    server.mail.refuse('451 4.3.0 Try again later');
    await server.start();
    server.clock.shift(-year);
    await server.untilMetric('touchline_job_failing{name="alerts"}', 1);
    assert.match(server.log, /the alert email failed and will be retried: .*Try again later/);
    await server.stop();
    server.mail.accept();
    await server.start();
    await server.untilEmail(`Reminder: ${wrongClock}`);
    assert.equal(server.emailsWith(wrongClock).length, 1);
    assert.match(await (await server.get('/metrics')).text(), /^touchline_alert_emails_sent_total [1-9]/m);
  });

  test('each remaining node of a cluster reports a dead one', async t => {
    const host = await FaultyServer.create(t, 'node');
    const cluster = new RealCluster({ name: 'alerts', edit: text => text + host.mailSection() });
    t.after(() => cluster.stop());
    await cluster.start(3);
    await cluster.untilFormed();
    cluster.kill(3);
    const isSentByBoth = line =>
      [1, 2].every(id => host.emailsWith(line).some(x => x.headers.subject.includes(`(node ${id})]`)));
    await host.until(() => isSentByBoth('Node 3 is not responding'), 'two reports');
    cluster.startNode(3);
    await host.until(() => isSentByBoth('Resolved: Node 3 is not responding'), 'two resolutions');
  });

  test('"alerts test" sends an email, or says what is wrong', async t => {
    const server = await FaultyServer.create(t, 'node');
    const send = () => run(program, ['alerts', 'test', '--config', server.config]);
    assert.match((await send()).stdout, /accepted a test email for operator@example.org/);
    assert.equal(server.mail.emails()[0].headers.subject, `[${os.hostname()}] Test alert`);
    fs.writeFileSync(server.file('mail-password'), 'wrong');
    await assert.rejects(send, /The mail server replied: 535/);
    server.configure(server.mailSection().replace('operator@example.org', 'operator'));
    await assert.rejects(send, /mail.alerts.to .*must be one email address/);
    server.configure('');
    await assert.rejects(send, /Set mail.alerts.to/);
  });

  test('a certificate from an unknown authority is rejected at the trusted time too', async t => {
    const server = await FaultyServer.create(t, 'front');
    server.configure(server.mailSection().replace(/ca = .*/, ''));
    server.useOwnClock();
    await server.start();
    server.clock.shift(year);
    await server.until(() => /the alert email failed.*certificate/.test(server.log), 'the rejection');
    assert.deepEqual(server.mail.emails(), []);
  });
});
