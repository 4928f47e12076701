// The shipped files carry a real node's faults through Prometheus and Alertmanager to a mail server.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { FaultyServer, run } from './faulty_server.mjs';

const shipped = name => `${process.env.TOUCHLINE_SOURCE_DIR}/config/${name}`;

/** Starts both programs. Only the addresses, the password file and the waits differ from the shipped files. */
async function monitor(server) {
  const copy = (name, ...changes) => {
    let text = fs.readFileSync(shipped(name), 'utf8');
    for (const [from, to] of changes) {
      assert.notEqual(text.replaceAll(from, to), text, `${name} lacks ${from}`);
      text = text.replaceAll(from, to);
    }
    fs.writeFileSync(server.file(name), text);
  };
  const [prometheus, alertmanager] = (await freePorts(2, 0)).map(x => `127.0.0.1:${x}`);
  // Two of the three nodes never start.
  const targets = [server.port, ...(await freePorts(2, 0))].map(x => `127.0.0.1:${x}`);
  copy(
    'prometheus.yml',
    ['_interval: 5s', '_interval: 1s'],
    [/127\.0\.0\.1:808([1-3])/g, (_, id) => targets[id - 1]],
    ['127.0.0.1:9093', alertmanager]
  );
  copy('prometheus-alerts.yml', [/for: \d+[sm]/g, 'for: 1s']);
  copy(
    'alertmanager.yml',
    ['smtp.example.org:587', `127.0.0.1:${server.mail.port}`],
    ['/etc/prometheus/mail-password', server.file('mail-password')],
    [/(group_wait|group_interval): \w+/g, '$1: 1s']
  );
  // Alertmanager 0.25 would take a final newline as part of the password.
  fs.writeFileSync(server.file('mail-password'), 'secret');
  server.spawn(
    'prometheus-alertmanager',
    [
      '--config.file=alertmanager.yml',
      '--storage.path=silences',
      `--web.listen-address=${alertmanager}`,
      '--cluster.listen-address='
    ],
    { ...process.env, SSL_CERT_FILE: server.file('mail.pem') }
  );
  const alerts = async () => (await fetch(`http://${alertmanager}/api/v2/alerts`)).json();
  await server.until(() => alerts().catch(() => false), 'Alertmanager starts');
  server.spawn('prometheus', [
    '--config.file=prometheus.yml',
    '--storage.tsdb.path=series',
    `--web.listen-address=${prometheus}`,
    '--rules.alert.resend-delay=5s'
  ]);
  return { targets, alerts, alertmanager };
}

test('amtool accepts the file, and its inhibitions name alerts that exist', async () => {
  await run('amtool', ['check-config', shipped('alertmanager.yml')]);
  const rules = fs.readFileSync(shipped('prometheus-alerts.yml'), 'utf8');
  const names = [...fs.readFileSync(shipped('alertmanager.yml'), 'utf8').matchAll(/alertname=~?"(.+?)"/g)].flatMap(x =>
    x[1].split('|')
  );
  assert.ok(names.length > 0);
  for (const name of names) assert.ok(rules.includes(`- alert: ${name}\n`), name);
});

test('faults reach the operator', async t => {
  const server = await FaultyServer.create(t, 'node');
  server.configure('');
  const hasDisk = server.mountDisk();
  await server.start();
  const { targets, alerts, alertmanager } = await monitor(server);
  const untilSubject = text =>
    server.until(() => server.mail.emails().find(x => x.headers.subject === `[Touchline] ${text}`), text);

  await t.test('one email lists all nodes that are down', async () => {
    const namesBoth = x => targets.slice(1).every(target => x.text.includes(`${target} is not responding.`));
    const email = await server.until(() => server.mail.emails().find(namesBoth), 'NodeDown');
    assert.match(email.headers.subject, /^\[Touchline\] Urgent: NodeDown \(\d alerts\)$/);
    assert.equal(email.text.match(/monitoring\.md#nodedown/g).length, 1);
    assert.deepEqual([email.to, email.user, email.encrypted], ['operator@example.org', 'league@example.org', true]);
  });

  await t.test(
    'a full disk hides its symptom, and is resolved',
    { skip: !hasDisk && 'needs the right to mount a tmpfs' },
    async () => {
      server.fillDisk();
      const summary = `The disk of ${targets[0]} is full.`;
      assert.match((await untilSubject(`Urgent: ${summary}`)).text, /Free some space.*monitoring\.md#diskfull/);
      const isInhibited = x => x.labels.alertname === 'DiskSpaceLow' && x.status.inhibitedBy.length > 0;
      await server.until(async () => (await alerts()).some(isInhibited), 'the inhibition');
      server.freeDisk();
      assert.doesNotMatch((await untilSubject(`Resolved: ${summary}`)).text, /Free some space/);
    }
  );

  await t.test("the manual's test alert arrives", async () => {
    const line = fs
      .readFileSync(shipped('../docs/operator/alerts.md'), 'utf8')
      .match(/^amtool alert add .*127\.0\.0\.1:9093.*$/m)[0];
    await run('sh', ['-c', line.replace('127.0.0.1:9093', alertmanager)]);
    await untilSubject('Urgent: Test');
  });
});
