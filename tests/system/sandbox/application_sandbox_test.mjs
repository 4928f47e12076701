// The sandbox of another application: the box office of examples/booking, and its next release.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { builtProgram } from '../../support/built_program.mjs';
import { Sandbox, skip } from './sandbox.mjs';

const [released, next] = ['booking', 'booking_next_release'].map(builtProgram);
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-sandbox-test-'));

before(() => {
  const run = (...words) => execFileSync(released, [...words, '--data-dir', 'data'], { cwd: folder });
  run('send', 'show.open', 'show=gala', 'seats=10', 'cents=500', '--id', 'open');
  run('backup', 'backups');
});

after(() => fs.rmSync(folder, { recursive: true, force: true }));

function open(t, program, ...words) {
  const sandbox = new Sandbox(program, folder, ['backups', ...words]);
  t.after(() => sandbox.stop());
  return sandbox.opened();
}

const versionsIn = async sandbox =>
  (await sandbox.must('nodes')).nodes.sort((x, y) => x.node - y.node).map(x => x.version);
const seatsIn = async sandbox => (await sandbox.must('send show.get show=gala')).answer.available;

test('the calls of a paused effect are listed, and timers fire when time is moved forward', { skip }, async t => {
  const sandbox = await open(t, released, '--nodes', '1');
  await sandbox.must('send booking.hold booking=kept show=gala seats=2 customer=ann');
  await sandbox.must('send booking.hold booking=left show=gala seats=3 customer=bob');
  const headers = { 'content-type': 'application/json' };
  const post = (target, body) => fetch(sandbox.page + target, { method: 'POST', headers, body: JSON.stringify(body) });
  const { token } = await (await post(`/v1/accounts/${sandbox.account}/tokens`, { password: sandbox.password })).json();
  headers.authorization = `Bearer ${token}`;
  // Its answer would wait for the payment.
  post('/v1/bookings/kept/payment', { card: 'visa', customer: 'ann' }).catch(() => {});
  const call = await sandbox.effect(x => x.kind === 'pending call');
  assert.match(`${call.to} ${call.subject} ${call.count}`, /^payment\.charge booking\/kept#\d+ 0$/u);
  assert.equal(await seatsIn(sandbox), 5);
  await assert.rejects(sandbox.must('sandbox skip 90000000us'), /not a valid time/u);
  await sandbox.must('sandbox skip 1h');
  assert.equal(await seatsIn(sandbox), 8);
});

test('a new release can be tried, rolled back and finished', { skip }, async t => {
  const sandbox = await open(t, released);
  const [old] = await versionsIn(sandbox);
  await sandbox.must(`sandbox restart 1 --program ${next}`);
  assert.deepEqual(await versionsIn(sandbox), ['1.1.0', old, old]);
  assert.match(await sandbox.print('upgrade finish'), /Node [23] runs version/u);
  await sandbox.must(`sandbox restart 1 --program ${released}`);
  assert.deepEqual(await versionsIn(sandbox), [old, old, old]);

  await sandbox.must(`sandbox restart --program ${next}`);
  assert.match((await sandbox.must('upgrade finish')).output, /The upgrade is finished/u);
  assert.match(await sandbox.print(`sandbox restart 2 --program ${released}`), /Node 2 has exited with status 2/u);
  await sandbox.must(`sandbox start 2 --program ${next}`);
  assert.deepEqual(await versionsIn(sandbox), ['1.1.0', '1.1.0', '1.1.0']);
  assert.equal(await seatsIn(sandbox), 10);
});

test('a new release can open a backup with the previous one', { skip }, async t => {
  const sandbox = await open(t, next, '--program', released, '--nodes', '1');
  assert.notDeepEqual(await versionsIn(sandbox), ['1.1.0']);
  // The banner does not depend on the nodes' release, or on what a browser has cached.
  const etag = (await fetch(sandbox.page)).headers.get('etag');
  assert.ok(etag);
  const page = await fetch(sandbox.page, { headers: { accept: 'text/html', 'if-none-match': etag } });
  assert.match(await page.text(), /<body>.*Nothing is saved or sent.*id="app"/su);
  assert.deepEqual([page.headers.get('etag'), page.headers.get('cache-control')], [null, 'no-store']);
  await sandbox.must(`sandbox restart --program ${next}`);
  await sandbox.must('upgrade finish');
  assert.deepEqual(await versionsIn(sandbox), ['1.1.0']);
});
