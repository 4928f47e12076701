// Webhooks of a single server, with real receivers and a real mail server on loopback.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fetched, folder as packages } from '../../support/packages.mjs';
import { accountPath } from '../../support/league/privacy_league.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { filter, Receiver, renameStadium, stadiumOf, startLeague } from '../../support/front/webhook_receiver.mjs';

const { Webhook } = await fetched('standardwebhooks').then(x => (x.Webhook ? x : x.default));
const source = process.env.TOUCHLINE_SOURCE_DIR;
const front = new RealNode('webhooks');
const file = name => path.join(front.folder, name);
const admin = 'en/admin';
const [listed, unlisted, trusted, untrusted] = Array.from({ length: 4 }, () => new Receiver());
const children = [];
const [examplePort] = await freePorts(1, 0);
let server;

function certificate(name) {
  const words = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...words.split(' '), '-keyout', file(`${name}.key`), '-out', file(`${name}.pem`)], { stdio: 'ignore' });
  return { cert: readFileSync(file(`${name}.pem`)), key: readFileSync(file(`${name}.key`)) };
}

/** Starts the server, or starts it again. */
async function start(hosts, settings = 'first-retry = 50ms') {
  if (front.child) await front.kill();
  const mail = `server = "127.0.0.1"\nport = ${readFileSync(file('mail.port'), 'utf8')}\ntls = "none"`;
  writeFileSync(
    file('server.conf'),
    `front {\nwebhooks {\nhosts = ${JSON.stringify(hosts)}\nattempts = 4\nca = "trusted.pem"\n${settings}\n}\n}
mail {\n${mail}\nfrom = "office@league.test"\naddress = "https://league.test"\n}\n`
  );
  await front.start('--config', file('server.conf'));
}

const ask = (method, target, body) => server.must(admin, method, `/v1/webhooks${target}`, body);
const create = (name, more) => ask('POST', '', { name, url: `${listed.base}/${name}`, filter, ...more });
const waitUntil = (name, isTrue) =>
  eventually(async () => [await ask('GET', `/${name}`)].find(isTrue), `${name}: ${isTrue}`);
const respondWith = status => response => response.writeHead(status).end('RESPONSE-BODY');
const emailsAbout = name =>
  (existsSync(file('mail')) ? readFileSync(file('mail'), 'utf8') : '')
    .split('\n')
    .filter(x => x.includes(`Webhook paused: ${name}`))
    .map(x => JSON.parse(x));

async function addAccount(account, role) {
  const mail = `${account.split('/')[1]}@league.test`;
  await server.activate(account, await server.must('op', 'POST', '/v1/accounts', { account, name: 'Somebody', role, mail }));
}

/** A test whose webhooks are deleted afterwards. */
const webhookTest = (title, run) =>
  test(title, { timeout: 120000 }, async () => {
    try {
      await run();
    } finally {
      for (const { name } of (await ask('GET', '')).webhooks) await ask('DELETE', `/${name}`);
    }
  });

before(async () => {
  children.push(spawn('/usr/bin/python3', [path.join(source, 'tests/support/mail/mail_server.py'), file('mail')], { stdio: 'inherit' }));
  await listed.start();
  await unlisted.start();
  await trusted.start(certificate('trusted'));
  await untrusted.start(certificate('untrusted'));
  await eventually(() => existsSync(file('mail.port')), 'the mail server');
  // A server that used this proxy would reach the receiver that must get nothing.
  process.env.http_proxy = process.env.https_proxy = unlisted.base;
  process.env.no_proxy = process.env.NO_PROXY = '';
  await start([listed.host, trusted.host, untrusted.host, `127.0.0.1:${examplePort}`]);
  server = await startLeague(front.base, (await front.firstLink()).split('/').at(-1));
  await addAccount(admin, 'LEAGUE_ADMINISTRATOR');
});

after(async () => {
  for (const child of children) child.kill();
  for (const receiver of [listed, unlisted, trusted, untrusted]) receiver.stop();
  await front.stop();
});

webhookTest('events arrive in order as CloudEvents, and standardwebhooks verifies them', async () => {
  const { secret } = await create('signed');
  await renameStadium(server, 'a', 'b', 'c');
  await server.must('op', 'POST', '/v1/leagues/en.1/teams', { team: 'elm', name: 'Elm' });
  const calls = await listed.waitFor('/signed', 3);
  for (const { body, headers } of calls) {
    const { id, specversion, type } = new Webhook(secret).verify(body, headers);
    assert.deepEqual([id, specversion, type], [headers['webhook-id'], '1.0', 'team.update']);
    assert.equal(headers['content-type'], 'application/cloudevents+json');
    assert.throws(() => new Webhook(secret).verify(body.replace('Park', 'Dark'), headers));
  }
  const { deliveries, ...shown } = await waitUntil('signed', x => x.lag === 0 && x.deliveries.length === 3);
  assert.deepEqual(listed.callsTo('/signed').map(stadiumOf), ['a', 'b', 'c']);
  assert.deepEqual(deliveries.map(x => [x.event_id, x.status, x.error]).reverse(), calls.map(x => [x.event.id, 204, '']));
  assert.deepEqual([shown.state, shown.owner], ['active', admin]);

  const { secret: next } = await ask('POST', '/signed/secret');
  assert.notEqual(next, secret);
  assert.equal((await ask('POST', '/signed/test')).status, 204);
  const { body, headers } = listed.calls.at(-1);
  for (const x of [secret, next]) assert.equal(new Webhook(x).verify(body, headers).type, 'webhook.test');
  const others = JSON.stringify([shown, await ask('GET', ''), await ask('PATCH', '/signed', { paused: true })]);
  assert.doesNotMatch(others + front.said, /whsec_/);
});

webhookTest('the receiver in the manual accepts signed events, and no others', async () => {
  const url = `http://127.0.0.1:${examplePort}/`;
  const { secret } = await create('manual', { url });
  const [, code] = /```js\n(.*?)```/s.exec(readFileSync(path.join(source, 'docs/developer/webhooks.md'), 'utf8'));
  const env = { ...process.env, PORT: examplePort, WEBHOOK_SECRET: secret };
  const child = spawn(process.execPath, ['--input-type=module', '-e', code], { cwd: packages, env });
  children.push(child);
  let printed = '';
  child.stdout.on('data', x => (printed += x));
  assert.equal((await eventually(() => fetch(url, { method: 'POST', body: '{}' }).catch(() => null), 'the receiver')).status, 401);
  await renameStadium(server, 'manual');
  await eventually(() => /^evt_\w+ team\.update team-manager\/en$/m.test(printed), 'the event');
});

webhookTest('a hidden name is sent only to a webhook that asks for private data', async () => {
  for (const name of ['Zofia Quillfeather', 'Ada Seen'])
    await server.must('op', 'POST', '/v1/leagues/en.1/teams/ash/players', { player: { name, position: 'FW', shirt_number: name.length } });
  await server.must('op', 'POST', '/v1/leagues/en.1/hidden-people', { team: 'ash', name: 'Zofia Quillfeather' });
  const sentTo = async (name, more) => {
    await create(name, { filter: {}, start: 'beginning', ...more });
    await waitUntil(name, x => x.lag === 0);
    return listed.callsTo(`/${name}`).map(x => x.body).join();
  };
  const published = await sentTo('public');
  assert.match(published, /Ada Seen/);
  assert.doesNotMatch(published, /quillfeather/i);
  assert.match(await sentTo('private', { private_data: true }), /Zofia Quillfeather/);
});

webhookTest('failures are retried with growing delays, then pause the webhook and tell its owner', async () => {
  listed.handlers['/failing'] = respondWith(500);
  await create('failing');
  await renameStadium(server, 'd', 'e');
  const paused = await waitUntil('failing', x => x.state === 'paused');
  assert.deepEqual([paused.pause_reason, paused.failures, paused.retry_ms], ['failures', 4, 0]);
  assert.deepEqual(paused.deliveries.map(x => [x.status, x.error]), Array(4).fill([500, 'status']));
  assert.doesNotMatch(JSON.stringify(paused), /RESPONSE-BODY/);
  const times = paused.deliveries.map(x => x.time_ms).reverse();
  for (const [i, delay] of [50, 100, 200].entries()) assert.ok(times[i + 1] - times[i] >= delay);
  const { notices } = await eventually(async () => [await server.must(admin, 'GET', accountPath(admin))].find(x => x.notices?.length), 'the notice');
  assert.match(notices.join(), /"failing" was paused/);
  assert.equal((await eventually(() => emailsAbout('failing')[0], 'the email')).to, 'admin@league.test');
  assert.match((await server.ask(undefined, 'GET', '/metrics')).text, /^touchline_front_webhook_failures_total [1-9]/m);

  delete listed.handlers['/failing'];
  assert.equal((await ask('PATCH', '/failing', { paused: false })).state, 'active');
  assert.deepEqual((await listed.waitFor('/failing', 6)).map(stadiumOf), ['d', 'd', 'd', 'd', 'd', 'e']);
  assert.equal(emailsAbout('failing').length, 1);
});

webhookTest('410 pauses at once, and a new URL gets the waiting events', async () => {
  listed.handlers['/gone'] = respondWith(410);
  await create('gone');
  await renameStadium(server, 'f');
  assert.equal((await waitUntil('gone', x => x.state === 'paused')).pause_reason, 'gone');
  await ask('PATCH', '/gone', { url: `${listed.base}/moved?key=1`, paused: false });
  assert.deepEqual((await listed.waitFor('/moved?key=1', 1)).map(stadiumOf), ['f']);
  assert.equal(listed.callsTo('/gone').length, 1);
});

webhookTest('a receiver that hangs delays no other, and its late answer does not undo a replay', async () => {
  const { position } = await create('slow');
  await create('quick');
  await renameStadium(server, 'g');
  await waitUntil('slow', x => x.deliveries.length === 1);
  let held;
  listed.handlers['/slow'] = response => (held = response);
  await renameStadium(server, 'h');
  await listed.waitFor('/slow', 2);
  await renameStadium(server, 'i');
  await listed.waitFor('/quick', 3);
  assert.equal((await ask('POST', '/slow/replay', { position })).deliveries, undefined);
  delete listed.handlers['/slow'];
  held.writeHead(200).end();
  const calls = await listed.waitFor('/slow', 5);
  assert.deepEqual(calls.map(stadiumOf), ['g', 'h', 'g', 'h', 'i']);
  assert.equal(calls[0].event.id, calls[2].event.id);
});

webhookTest('a webhook pauses when its owner loses their rights, and whoever resumes it owns it', async () => {
  for (const [name, change] of [['demoted', { role: 'VIEWER' }], ['suspended', { suspended: true }]]) {
    await addAccount(`en/${name}`, 'LEAGUE_ADMINISTRATOR');
    await server.must(`en/${name}`, 'POST', '/v1/webhooks', { name, url: `${listed.base}/${name}`, filter });
    await server.must('op', 'PATCH', accountPath(`en/${name}`), change);
    await renameStadium(server, name);
    assert.equal((await waitUntil(name, x => x.state === 'paused')).pause_reason, 'rights');
    assert.deepEqual(listed.callsTo(`/${name}`), []);
  }
  assert.equal((await eventually(() => emailsAbout('suspended')[0], 'the email')).to, 'admin@league.test');
  assert.equal((await ask('PATCH', '/suspended', { paused: false })).owner, admin);
  assert.deepEqual((await listed.waitFor('/suspended', 1)).map(stadiumOf), ['suspended']);
  assert.equal((await server.ask('en/demoted', 'GET', '/v1/webhooks/demoted')).status, 403);
});

webhookTest("a webhook outlasts its owner's account, but not its league", async () => {
  await addAccount('en/leaver', 'LEAGUE_ADMINISTRATOR');
  await server.must('en/leaver', 'POST', '/v1/webhooks', { name: 'left', url: `${listed.base}/left`, filter });
  await server.must('en/leaver', 'POST', '/v1/subscriptions', { name: 'own' });
  await server.must('op', 'DELETE', accountPath('en/leaver'));
  const isGone = async target => (await server.ask('op', 'GET', target)).status === 404;
  await eventually(() => isGone('/v1/subscriptions/own?tenant=en'), 'the subscription is deleted');
  await renameStadium(server, 'left');
  assert.equal((await waitUntil('left', x => x.state === 'paused')).pause_reason, 'rights');

  await server.must('op', 'POST', '/v1/leagues/gone/teams', { team: 'yew', name: 'Yew' });
  await server.must('op', 'POST', '/v1/webhooks?tenant=gone', { name: 'gone', url: `${listed.base}/gone`, filter });
  await front.run('', 'shell', '-c', 'send pyramid.delete pyramid=gone confirm=gone grace_days=0');
  await eventually(() => isGone('/v1/webhooks/gone?tenant=gone'), 'the webhook is deleted');
});

webhookTest('only listed hosts are called: no other URL, redirect or proxy reaches the rest', async () => {
  const urls = [
    unlisted.base,
    `http://${listed.host}@${unlisted.host}/`,
    `http://${unlisted.host}#@${listed.host}/`,
    `http://${unlisted.host}\\@${listed.host}/`,
    `http://user:password@${listed.host}/`,
    `ftp://${listed.host}/`,
    `${listed.base}/a b`,
    `${listed.base}/\r\nHost: x`,
    `${listed.base}/${'a'.repeat(2048)}`,
    7
  ];
  await create('guarded');
  for (const url of urls)
    for (const [method, target, name] of [['POST', '', 'other'], ['PATCH', '/guarded']]) {
      const { status, text } = await server.ask(admin, method, `/v1/webhooks${target}`, { name, url });
      assert.deepEqual([status, JSON.parse(text).field], [422, 'url'], `${url}`);
    }
  listed.handlers['/guarded'] = response => response.writeHead(307, { location: unlisted.base }).end();
  const { status, error } = await ask('POST', '/guarded/test');
  assert.deepEqual([status, error], [307, 'redirect']);
  assert.equal((await ask('GET', '/guarded')).failures, 0);
  assert.equal(unlisted.connections, 0);
});

webhookTest('certificates are verified, and a response is not read to its end', async () => {
  const outcomeAt = async url => {
    await ask('PATCH', '/probe', { url });
    return (await ask('POST', '/probe/test')).error;
  };
  await create('probe');
  assert.equal(await outcomeAt(trusted.base), '');
  assert.equal(await outcomeAt(untrusted.base), 'tls');
  assert.deepEqual(untrusted.calls, []);
  listed.handlers['/broken'] = response => response.destroy();
  assert.equal(await outcomeAt(`${listed.base}/broken`), 'connection');
  listed.handlers['/endless'] = response => response.writeHead(200).write(Buffer.alloc(1 << 20));
  assert.equal(await outcomeAt(`${listed.base}/endless`), '');
});

webhookTest('a server that shuts down abandons its call, which does not count as a failure', async () => {
  listed.handlers['/interrupted'] = () => {};
  await create('interrupted');
  await renameStadium(server, 'interrupted');
  await listed.waitFor('/interrupted', 1);
  delete listed.handlers['/interrupted'];
  front.child.kill('SIGTERM');
  assert.deepEqual(await once(front.child, 'close'), [0, null]);
  await front.start('--config', file('server.conf'));
  const { deliveries } = await waitUntil('interrupted', x => x.lag === 0);
  assert.deepEqual(deliveries.map(x => x.error), ['']);
});

webhookTest('the back-off survives a restart, and a host that is no longer listed is not called', async () => {
  const settings = 'first-retry = 3600s\ntimeout = 200ms';
  await start([listed.host], settings);
  listed.handlers['/waiting'] = () => {};
  await create('waiting');
  await renameStadium(server, 'j');
  const { retry_ms, deliveries } = await waitUntil('waiting', x => x.state === 'retrying');
  assert.equal(deliveries[0].error, 'timeout');
  assert.ok(retry_ms >= deliveries[0].time_ms + 3600000);

  await start([trusted.host], settings);
  const { connections } = listed;
  await create('witness', { url: `${trusted.base}/witness` });
  await renameStadium(server, 'k');
  await waitUntil('witness', x => x.deliveries.length === 1);
  const restarted = await ask('GET', '/waiting');
  assert.deepEqual([restarted.retry_ms, restarted.deliveries], [retry_ms, deliveries]);
  await ask('PATCH', '/waiting', { paused: false });
  await waitUntil('waiting', x => x.deliveries[0].error === 'host-not-allowed');

  await start([]);
  assert.deepEqual((await ask('GET', '')).allowed_hosts, []);
  assert.equal((await server.ask(admin, 'POST', '/v1/webhooks', { name: 'none', url: listed.base })).status, 422);
  assert.equal((await ask('POST', '/waiting/test')).error, 'host-not-allowed');
  assert.equal(listed.connections, connections);
});
