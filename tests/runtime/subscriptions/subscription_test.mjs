// Subscriptions on a single server: what they show to whom, and what they survive.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { accountPath, fillLeague, league, password, Server } from '../../support/league/privacy_league.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('subscriptions');
const root = '/v1/subscriptions';
const admin = 'u12/admin';
let server;

const subscribe = (who, body, query = '') => server.must(who, 'POST', root + query, body);
const pull = (who, name, query = '') => server.must(who, 'GET', `${root}/${name}/events${query}`);
const move = (who, name, how, position) => server.must(who, 'POST', `${root}/${name}/${how}`, { position });
const status = async (...request) => (await server.ask(...request)).status;
const reasonsIn = events => events.map(x => x.data.facts[0].fined.reason);

const fine = (team, reason) =>
  server.must('op', 'POST', `${league}/teams/${team}/fines`, { amount: { minor_units: 1, currency: 'GBP' }, reason });

/** All events after the acknowledged position, without acknowledging them. */
async function everything(who, name, query = '') {
  const events = [];
  for (let page = { lag: 1 }; page.lag > 0; events.push(...page.events))
    page = await pull(who, name, `?limit=7${query}${page.position ? `&after=${page.position}` : ''}`);
  return events;
}

const arrived = (name, count) =>
  eventually(async () => {
    const events = await everything(admin, name);
    return events.length >= count && events;
  }, `${count} events in ${name}`);

async function run(input, ...words) {
  const { status: exit, output, errors } = await front.run(input, ...words);
  assert.equal(exit, 0, errors);
  return output;
}

const shell = (line, ...options) => run('', 'shell', ...options, '-c', line);

before(async () => {
  const invitation = (await run('', 'account', 'create', 'op', '--role', 'operator')).trim();
  await run(`${password}\n${password}\n`, 'account', 'activate', /[^\s"]+:\d+:[^\s"]+/.exec(invitation)[0]);
  await front.start();
  server = new Server(front.base);
  await server.signIn('op');
  await fillLeague(server);
});

after(() => front.stop());

test('events are repeated, with the same ids, until they are acknowledged', async () => {
  await fine('ash', 'before');
  const created = await subscribe(admin, { name: 'fines', filter: { message: 'team.fine', team: 'ash' } });
  assert.deepEqual([created.tenant, created.owner, created.acknowledged_ms], ['u12', admin, 0]);
  for (const [team, reason] of [['ash', 'one'], ['elm', 'filtered'], ['ash', 'two']]) await fine(team, reason);
  const events = await arrived('fines', 2);
  assert.deepEqual(reasonsIn(events), ['one', 'two']);
  const { id, time, data, sequence, ...rest } = events[0];
  assert.deepEqual(rest, {
    specversion: '1.0',
    source: '/touchline',
    type: 'team.fine',
    subject: 'team/u12/ash',
    datacontenttype: 'application/json'
  });
  assert.equal(time, new Date(data.handled_ms).toISOString());
  assert.notEqual(id, events[1].id);

  await move(admin, 'fines', 'acknowledgements', Number(sequence));
  await move(admin, 'fines', 'acknowledgements', 0);
  await front.kill();
  await front.start();
  assert.deepEqual(await everything(admin, 'fines'), [events[1]]);
  await move(admin, 'fines', 'replay', created.position);
  assert.deepEqual(await everything(admin, 'fines'), events);
});

test('a request waits for the next event', async () => {
  await subscribe(admin, { name: 'waits' });
  const waiting = pull(admin, 'waits', '?wait_ms=10000');
  const metrics = async () => (await server.ask('op', 'GET', '/metrics')).text;
  await eventually(async () => /^touchline_front_pulls_waiting 1/m.test(await metrics()), 'it waits');
  await fine('oak', 'awaited');
  assert.deepEqual(reasonsIn((await waiting).events.slice(0, 1)), ['awaited']);
});

test('it shows only what its owner may see now', async () => {
  const text = async (who, name) => JSON.stringify(await everything(who, name));
  await subscribe(admin, { name: 'all', start: 'beginning' });
  await subscribe('u12/oak', { name: 'oak', start: 'beginning' });
  assert.match(await text(admin, 'all'), /PRIVATE-fine/);
  assert.match(await text('u12/oak', 'oak'), /Ada Seen/);
  assert.doesNotMatch(await text('u12/oak', 'oak'), /PRIVATE-\w+|Marlinspike|u12\/admin/);
  await server.must(admin, 'POST', `${league}/hidden-people`, { team: 'ash', name: 'Ada Seen' });
  await eventually(async () => !(await text('u12/oak', 'oak')).includes('Ada Seen'), 'the name is hidden');

  await subscribe('u12/referee', { name: 'rex', start: 'beginning' });
  const setRole = role => server.must('op', 'PATCH', accountPath('u12/referee'), { role });
  await setRole('LEAGUE_ADMINISTRATOR');
  await server.signIn('u12/referee');
  assert.match(await text('u12/referee', 'rex'), /PRIVATE-fine/);
  await setRole('VIEWER');
  await server.signIn('u12/referee');
  assert.doesNotMatch(await text('u12/referee', 'rex'), /PRIVATE-fine/);
});

test('only its owner reads it, and administrators can delete it', async () => {
  const names = async who => (await server.must(who, 'GET', root)).subscriptions.map(x => x.name);
  assert.deepEqual(await names('u12/oak'), ['oak']);
  assert.deepEqual(await names(admin), ['all', 'fines', 'oak', 'rex', 'waits']);
  assert.equal(await status('u12/oak', 'GET', `${root}/all/events`), 404);
  assert.equal(await status('u12/oak', 'DELETE', `${root}/all`), 404);
  assert.equal(await status(admin, 'GET', `${root}/oak/events`), 403);
  assert.equal(await status(admin, 'POST', `${root}/oak/acknowledgements`, { position: 1 }), 403);
  assert.equal(await status('pub/admin', 'POST', `${root}?tenant=u12`, { name: 'spy' }), 403);
  assert.equal(await status('pub/admin', 'POST', `${root}?tenant=`, { name: 'spy' }), 403);
  await subscribe('pub/admin', { name: 'all', start: 'beginning' });
  assert.deepEqual(await everything('pub/admin', 'all'), []);
  await server.must(admin, 'DELETE', `${root}/oak`);
  assert.equal(await status('u12/oak', 'GET', `${root}/oak`), 404);
});

test('a wrong request names its mistake and creates nothing', async () => {
  const listed = await server.must(admin, 'GET', root);
  for (const [method, target, body, field] of [
    ['POST', '', { name: 'My Site' }, 'name'],
    ['POST', '', { name: '..' }, 'name'],
    ['POST', '', { name: 'x', filter: { message: 'result.created' } }, 'message'],
    ['POST', '', { name: 'x', filter: { club: 'ash' } }, 'club'],
    ['POST', '', { name: 'x', filter: ['team.fine'] }, 'filter'],
    ['POST', '', { name: 'x', start: 0 }, 'start'],
    ['POST', '', { name: 'x', from: 'beginning' }, 'from'],
    ['GET', '/all/events?limit=1001', undefined, 'limit'],
    ['GET', '/all/events?wait=1', undefined, 'wait'],
    ['GET', '/all/events?after=-1', undefined, 'after'],
    ['GET', '/all/events?after=999999', undefined, 'after'],
    ['POST', '/all/acknowledgements', { position: 999999 }, 'position'],
    ['POST', '/all/replay', { position: -1 }, 'position']
  ]) {
    const reply = await server.ask(admin, method, root + target, body);
    assert.deepEqual([reply.status, JSON.parse(reply.text).field], [422, field], reply.text);
  }
  assert.equal(await status(admin, 'POST', root, { name: 'all' }), 409);
  assert.equal(await status('op', 'POST', `${root}?tenant=nowhere`, { name: 'x' }), 404);
  const positions = x => x.subscriptions.map(y => [y.name, y.position]);
  assert.deepEqual(positions(await server.must(admin, 'GET', root)), positions(listed));

  for (let i = 0; i < 20; i += 1) await subscribe('u12/elm', { name: `elm-${i}` });
  assert.match((await server.ask('u12/elm', 'POST', root, { name: 'more' })).text, /20 subscriptions/);
});

test("it ends with its owner's account", async () => {
  await server.must(admin, 'DELETE', accountPath('u12/referee'));
  await eventually(async () => (await status(admin, 'GET', `${root}/rex`)) === 404, 'it is gone');
});

test('an erased person is gone from events that were waiting', async () => {
  const ids = events => events.map(x => x.id);
  const earlier = await everything(admin, 'all');
  assert.match(JSON.stringify(earlier), /Fay Seen/);
  await run('', 'person', 'erase', '--league', 'u12', '--name', 'Fay Seen', '--yes');
  const later = await everything(admin, 'all');
  assert.doesNotMatch(JSON.stringify(later), /Fay Seen/);
  assert.deepEqual(ids(later).slice(0, earlier.length), ids(earlier));
});

test('it continues after a restore with another number of partitions', async () => {
  await subscribe(admin, { name: 'restored', filter: { message: 'team.fine' } });
  await fine('fir', 'acknowledged');
  await move(admin, 'restored', 'acknowledgements', Number((await arrived('restored', 1))[0].sequence));
  await fine('fir', 'waiting');
  const [waiting] = await arrived('restored', 1);
  front.child.kill('SIGTERM');
  await once(front.child, 'exit');
  const fineWords = ['team.fine', 'league=u12', 'team=fir', 'amount.minor_units=1', 'amount.currency=GBP'];
  await run('', 'send', ...fineWords, 'reason=offline', '--id', 'offline');

  const [backups, config] = ['backups', 'five.conf'].map(x => path.join(front.folder, x));
  mkdirSync(backups);
  writeFileSync(config, 'touchline {\n  partitions = 5\n}\n');
  await run('', 'backup', backups);
  renameSync(front.data, `${front.data}.old`);
  await run('', 'restore', backups, '--config', config);
  await front.start('--config', config);
  for (const who of ['op', admin]) await server.signIn(who);
  assert.equal(JSON.parse(await shell('partitions', '--format', 'json')).length, 5);
  await fine('fir', 'afterwards');
  const events = await arrived('restored', 4);
  const fines = events.filter(x => x.type !== 'tenant.replaced');
  assert.deepEqual(reasonsIn(fines), ['waiting', 'offline', 'afterwards']);
  assert.deepEqual(events[0], waiting);
});

test('a subscription to all leagues reports a deleted one, and goes on', async () => {
  const account = { account: 'press', name: 'Press', role: 'VIEWER' };
  await server.activate('press', await server.must('op', 'POST', '/v1/accounts', account));
  await subscribe('press', { name: 'all' });
  await server.must('op', 'POST', '/v1/leagues/gone/teams', { team: 'yew', name: 'Yew' });
  await shell('send pyramid.delete pyramid=gone confirm=gone grace_days=0');
  const sees = isIt => eventually(async () => (await everything('press', 'all')).some(isIt), `${isIt}`);
  await sees(x => x.subject === 'team/gone/yew' && x.data.deleted);
  await fine('fir', 'later');
  await sees(x => x.type === 'team.fine');
});

test('the shell lists and deletes subscriptions', async () => {
  assert.match(await shell('subscriptions'), /^pub +all +pull +pub\/admin[^]*^u12 +restored +pull +u12\/admin/m);
  await shell('subscriptions delete all --tenant pub --yes');
  assert.doesNotMatch(await shell('subscriptions'), /^pub/m);
});
