// Leagues move between real servers, and carry on there.
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { accountPath, fillLeague, league, password, season } from '../../support/league/privacy_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { addAccount, serveOldLeagues } from '../../support/league/old_leagues.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { addBusiness, createKeyedLeague, premier, seasonPath } from '../../support/league/keyed_league.mjs';
import { download, load, requestFile } from './league_files.mjs';

const released = new RealFront('move-released');
let source, target, file;

/** Routes about the server, and those that a move changes on purpose. */
const isOfServer = address => /^\/v1\/(alerts|cluster|flows|accounts$|first-account)|\/(data|usage)$/.test(address);

async function views({ server }, who) {
  const replies = [...(await server.readEverything(who))].filter(([address]) => !isOfServer(address));
  const plain = text => text.replaceAll(server.base, '').replace(/DTSTAMP:\w+/g, '');
  // The keys of a map come in any order. A move puts the invoice numbers in doubt.
  const content = text => (text.startsWith('{') ? { ...JSON.parse(text), numbers_in_doubt: undefined } : text);
  return Object.fromEntries(replies.map(([address, x]) => [address, [x.status, content(plain(x.text))]]));
}

const repeatable = ({ server }) =>
  fetch(`${server.base}${league}/teams/ash/fines`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${server.tokens['u12/admin']}`,
      'content-type': 'application/json',
      'idempotency-key': 'one-fine'
    },
    body: JSON.stringify({ amount: { minor_units: 100, currency: 'GBP' }, reason: 'Late' })
  });

before(async () => {
  [source, target] = await Promise.all([startServer('move-source'), startServer('move-target')]);
  await fillLeague(source.server);
  await source.server.must('op', 'PATCH', accountPath('u12/admin'), { mail: 'ann@example.org' });
  const invited = { account: 'u12/new', name: 'New', role: 'VIEWER', mail: 'new@example.org' };
  await source.server.must('op', 'POST', '/v1/accounts', invited);
  assert.ok((await repeatable(source)).ok);
  await addAccount(target.server, 'op', 'chief', 'LEAGUE_ADMINISTRATOR');
  await addAccount(target.server, 'op', 'guest', 'VIEWER');
  await addAccount(target.server, 'op', 'pub/admin', 'LEAGUE_ADMINISTRATOR');
  // Completes the email index before the league arrives.
  await target.server.ask(undefined, 'POST', '/v1/tokens', { user: 'nobody@example.org', password });
});

after(() => Promise.all([source.front.stop(), target.front.stop(), released.stop()]));

test('only a league’s administrators download it', async () => {
  const statusOf = async (who, key) => (await requestFile(source.server, who, key)).status;
  assert.equal(await statusOf(undefined, 'u12'), 401);
  for (const who of ['u12/ash', 'u12/referee', 'pub/admin']) assert.equal(await statusOf(who, 'u12'), 403);
  assert.equal(await statusOf('op', 'nowhere'), 404);
  file = await download(source.server, 'u12/admin', 'u12');
});

test('a load needs the right to create leagues, and a whole file', async () => {
  const statusOf = async (...request) => (await load(target.server, ...request)).status;
  assert.equal(await statusOf(undefined, file), 401);
  for (const who of ['guest', 'pub/admin']) assert.equal(await statusOf(who, file), 403);
  assert.equal(await statusOf('chief', file, '?replace=true'), 403);
  assert.equal(await statusOf('op', file, '?replace=yes'), 422);
  assert.match((await load(target.server, 'chief', file.subarray(0, -1))).detail, /incomplete or damaged/);
  const large = Buffer.concat([file, Buffer.alloc(3 << 20)]);
  assert.match((await load(target.server, 'chief', large)).detail, /incomplete or damaged/);
  for (const who of [undefined, 'pub/admin']) assert.equal(await statusOf(who, large), 413);
});

test('the new server shows what the old one showed', async () => {
  const loaded = await load(target.server, 'chief', file);
  assert.deepEqual([loaded.status, loaded.keys], [200, ['u12']], loaded.detail);
  await target.server.must('op', 'POST', '/v1/leagues/pub/teams', { name: 'Crown' });
  const events = await target.server.readEvents('op');
  assert.match(events, /Crown/);
  assert.doesNotMatch(events, /u12/);
  for (const who of [undefined, 'u12/admin', 'u12/ash', 'u12/referee']) {
    if (who) await target.server.signIn(who);
    assert.deepEqual(await views(target, who), await views(source, who), who);
  }
  const isInDoubt = async x => (await x.server.must('op', 'GET', '/v1/pyramids/u12/money/status')).numbers_in_doubt;
  assert.deepEqual([await isInDoubt(source), await isInDoubt(target)], [false, true]);
  assert.equal((await load(target.server, 'op', file)).status, 409);
});

test('a queued email is not sent again', async () => {
  const mail = async x => JSON.parse(await x.front.mustRun('send', 'mail.get', 'pyramid=u12'));
  const [old, moved] = [await mail(source), await mail(target)];
  assert.ok(old.waiting > 0);
  assert.ok(!moved.waiting);
  assert.deepEqual(moved.failed.map(x => x.letter), old.letters.map(x => x.letter));
});

test('sign-in by email, command ids, undo and results carry on', async () => {
  const { server } = target;
  const signedIn = await server.must(undefined, 'POST', '/v1/tokens', { user: 'ann@example.org', password });
  assert.equal(signedIn.account, 'u12/admin');
  const ash = () => server.must('op', 'GET', `${league}/teams/ash`);
  const before = await ash();
  assert.ok((await repeatable(target)).ok);
  assert.deepEqual(await ash(), before);
  for (const x of [source.server, server]) {
    const { entries } = await x.must('u12/admin', 'GET', '/v1/pyramids/u12/seasons/2024-25/history');
    const { undo } = entries.find(y => y.kind === 'RESULT_ENTERED' && y.undo);
    await x.must('u12/admin', undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
    await x.must('u12/admin', 'POST', `${season}/results`, { number: 6, score: { home: 3, away: 0 } });
  }
  const table = x => x.must(undefined, 'GET', `${season}/table`);
  assert.deepEqual(await table(server), await table(source.server));
  await target.front.mustRun('audit');
});

test('an operator replaces a league, which ends its sessions and its deletion', async () => {
  const { server } = source;
  await server.must('u12/admin', 'POST', '/v1/pyramids/u12/deletion', { confirm: 'u12' });
  await server.must('op', 'POST', `${league}/teams`, { team: 'yew', name: 'Yew' });
  assert.equal((await load(server, 'op', file, '?replace=true')).status, 200);
  assert.equal((await server.must('op', 'GET', '/v1/pyramids/u12/deletion')).stage, 'NO_DELETION');
  const { fixtures } = await server.must(undefined, 'GET', `${season}/fixtures`);
  assert.deepEqual(fixtures.filter(x => x.score).map(x => x.number).sort(), [4, 5]);
  await eventually(async () => (await server.ask('u12/admin', 'GET', accountPath('u12/admin'))).status === 401, 'the sign-out');
  // The team's address has a tombstone, and the file does not have it.
  assert.equal((await server.ask('op', 'GET', `${league}/teams/yew`)).status, 404);
  await server.must('op', 'POST', `${league}/teams`, { team: 'yew', name: 'Yew' });
  assert.equal((await server.must('op', 'GET', `${league}/teams/yew`)).name, 'Yew');
  await source.front.mustRun('audit');
});

test('the commands move a league with cups, and later backups keep it', async () => {
  await createKeyedLeague(source.server);
  await addBusiness(source.server);
  const [saved, backups, copy] = ['zq.touchline', 'backups', 'copy'].map(x => path.join(target.front.folder, x));
  await target.front.mustRun('backup', backups);
  await source.front.mustRun('download', premier, saved);
  assert.equal(statSync(saved).mode & 0o777, 0o600);
  assert.match(await target.front.mustRun('load', saved), /Loaded \d+ records of the league zqleague/);
  assert.match((await target.front.run('', 'load', saved)).errors, /already in use.*--replace/);
  assert.match((await target.front.run('', 'load', saved, '--replace')).errors, /touchline download zqleague FILE[^]*--yes/);
  await target.front.mustRun('load', saved, '--replace', '--yes');
  const table = x => x.server.must('op', 'GET', `${seasonPath(premier)}/table`);
  assert.deepEqual(await table(target), await table(source));
  await target.front.mustRun('backup', backups);
  const restored = Object.assign(Object.create(target.front), { data: copy });
  assert.match(await restored.mustRun('restore', backups), /consistency check passed/);
  const history = front => front.mustRun('history', `stats-manager/${premier}/2099-00`);
  assert.equal(await history(restored), await history(target.front));
  assert.ok(readFileSync(saved).length < 100000);
});

test('joined leagues of release 0.2.0 move together, and start their next season', async () => {
  const old = await serveOldLeagues(released);
  const host = '/v1/pyramids/u14';
  const join = () =>
    old.must('op', 'POST', `${host}/joined-leagues`, {
      joining: 'u16',
      divisions: [{ league: 'u16', name: 'Under 16', tier: 1, age_group: 'U16' }]
    });
  await addAccount(old, 'op', 'u16/admin', 'LEAGUE_ADMINISTRATOR');
  await join();
  await old.must('op', 'DELETE', `${host}/joined-leagues/u16`);
  const { server } = target;
  for (const key of ['u14', 'u16'])
    assert.deepEqual((await load(server, 'op', await download(old, 'op', key))).keys, [key]);
  await join();
  const joined = await download(old, 'u16/admin', 'u16');
  assert.deepEqual((await load(server, 'op', joined, '?replace=true')).keys, ['u14', 'u16']);
  for (const key of ['u14', 'u16']) {
    const at = `/v1/leagues/${key}/seasons/2026-27`;
    for (const { number, home, away } of (await server.must('op', 'GET', `${at}/fixtures`)).fixtures.filter(x => !x.score))
      await server.must('op', 'POST', `${at}/results`, { number, score: { home: home < away ? 1 : 0, away: 0 } });
  }
  const rollover = `${host}/seasons/2026-27/rollover`;
  const plan = await server.must('op', 'POST', `${rollover}/preview`, {});
  await server.must('op', 'POST', rollover, { fingerprint: plan.fingerprint });
  const next = `${host}/seasons/${plan.next_season}`;
  const back = await load(source.server, 'op', await download(server, 'op', 'u14'));
  assert.equal(back.status, 200, back.detail);
  assert.deepEqual(await source.server.must('op', 'GET', next), await server.must('op', 'GET', next));
});
