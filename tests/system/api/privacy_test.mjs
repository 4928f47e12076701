// Private text, hidden players, calendar keys and removed leagues, on every way out: once with new
// data in a cluster, and once with the same league as release 0.2.0 stored it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { accounts, fillLeague, league, password, season, Server } from '../../support/league/privacy_league.mjs';

const stored = fileURLToPath(new URL('../../data/stored/', import.meta.url));
// A heartbeat tells a reader that the stream has caught up.
const frontSettings = 'public-reads = true\nevents { heartbeat = 200ms }';
const outsiders = [undefined, 'pub/admin'];

/** The addresses whose reply matches a pattern, each with the text that matched. */
const matching = (replies, pattern) =>
  [...replies].flatMap(([target, { text }]) =>
    pattern.test(text) ? [`${target} ${pattern.exec(text)[0]}`] : []
  );

async function serveArchive(front, archive) {
  execFileSync('tar', ['-xJf', stored + archive, '-C', front.folder, '--strip-components=1']);
  const config = path.join(front.folder, 'front.conf');
  writeFileSync(config, `front {\n${frontSettings}\n}\n`);
  await front.start('--config', config);
  return new Server(front.base);
}

async function exportPublic(front) {
  const { status, output, errors } = await front.run('', 'export', '--public', '-');
  assert.equal(status, 0, errors);
  return output;
}

/** @param {() => {server: Server, keys: any, exported: () => Promise<string>}} site */
function testLeague(site) {
  const get = (who, target) => site().server.ask(who, 'GET', target);
  const admin = (...request) => site().server.must('u12/admin', ...request);

  /** Everything that an account, or a visitor, can read. */
  async function seenBy(who) {
    const replies = await site().server.readEverything(who);
    replies.set('events', { text: await site().server.readEvents(who) });
    if (!who) replies.set('export', { text: await site().exported() });
    return replies;
  }

  test('private text reaches no visitor, other club or other league', async () => {
    for (const who of [...outsiders, 'u12/oak', 'u12/referee']) {
      const replies = await seenBy(who);
      assert.deepEqual(matching(replies, /PRIVATE-\w+/), [], who);
      // A transfer's events used to name the account and the IP address that began it.
      assert.doesNotMatch(replies.get('events').text, /u12\/admin|127\.0\.0\.1/);
      const files = ['fixtures', 'minutes', 'fixtures.csv', 'fixtures.xlsx'];
      for (const target of [...files.map(x => `${season}/${x}`), `${league}/teams/fir`, 'events'])
        assert.match(replies.get(target).text, /PUBLIC-moved/, target);
      assert.match(replies.get(`${season}/fixtures.ics`).text, /PUBLIC-ground/);
    }
  });

  test('both clubs and the league read the reasons of a request', async () => {
    for (const who of ['u12/ash', 'u12/elm', 'u12/admin'])
      for (const target of [`${season}/fixtures`, `${season}/minutes`]) {
        const { text } = await get(who, target);
        for (const marker of ['granted', 'yes', 'declined', 'no', 'open'])
          assert.ok(text.includes(`PRIVATE-${marker}"`), `${who} ${target} ${marker}`);
      }
  });

  test('a hidden player stays hidden at the old club and the new one', async () => {
    for (const who of [...outsiders, 'u12/oak']) {
      const replies = await seenBy(who);
      assert.deepEqual(matching(replies, /Marlinspike/), [], who);
      // fir's player of the same name is somebody else, and is shown.
      const namesakes = [`${season}/goals`, `${season}/stats`, `${league}/teams/fir`];
      const places = matching(replies, /Quillfeather/).map(x => x.split(' ')[0]);
      assert.deepEqual(places.filter(x => x.startsWith('/')).sort(), namesakes.sort());
      for (const target of places)
        for (const [object] of replies.get(target).text.matchAll(/{[^{}]*Quillfeather[^{}]*}/g))
          assert.match(object, /"fir/, target);
    }
    assert.match((await get('u12/elm', `${league}/teams/elm`)).text, /Marlinspike/);
  });

  test('the league strikes a published text everywhere, and can restore it', async () => {
    const texts = ['PUBLIC-moved', 'PUBLIC-ground', 'PUBLIC-deducted', 'PUBLIC-stadium-ash'];
    const pattern = new RegExp(texts.join('|'));
    assert.match((await get(undefined, '/league/u12/2024-25/match/3')).text, pattern);
    for (const text of texts) await admin('POST', `${league}/struck-texts`, { text });
    for (const who of [undefined, 'u12/oak'])
      assert.deepEqual(matching(await seenBy(who), pattern), []);
    assert.match((await get('u12/admin', `${season}/fixtures`)).text, pattern);
    for (const text of texts) await admin('POST', `${league}/struck-texts`, { text, restore: true });
    assert.match((await get(undefined, `${season}/table`)).text, /PUBLIC-deducted/);
  });

  test('a key reads calendars only, or on request what visitors would see', async () => {
    const { server, keys } = site();
    const setAudience = async (audience, status) => {
      await admin('PATCH', `${league}/rules`, { disclosure: { audience } });
      const isHeeded = async () => (await get(undefined, `${season}/table`)).status === status;
      await eventually(isHeeded, `the audience is ${audience}`);
    };
    await admin('PATCH', `${league}/site`, { people: 'NO_NAMES' });
    const names = /\w+ Seen|PRIVATE-\w+/;
    const calendarKey = `?key=${keys.calendar}`;
    assert.deepEqual(matching(await server.readEverything(undefined, calendarKey), names), []);
    await setAudience('OWN_ACCOUNTS', 401);
    for (const [target, { status }] of await server.readEverything(undefined, calendarKey))
      if (target.startsWith(league))
        assert.ok(target.endsWith('.ics') ? status === 200 : [401, 403].includes(status), target);
    const { key } = await admin('POST', '/v1/links', { name: 'Sheet', reads: 'league' });
    const replies = await server.readEverything(undefined, `?key=${key}`);
    replies.set('events', { text: await server.readEvents(undefined, `?key=${key}`) });
    assert.deepEqual(matching(replies, names), []);
    for (const target of [`${season}/fixtures.csv`, `${league}/teams/oak`, 'events'])
      assert.match(replies.get(target).text, /Team oak/, target);
    await setAudience('BY_FRONT', 200);
    await admin('PATCH', `${league}/site`, { people: 'FULL_NAMES' });
  });

  test('handing an account on ends its links, and the new holder makes new ones', async () => {
    const { server, keys } = site();
    const calendar = key => get(undefined, `${league}/teams/oak/fixtures.ics?key=${key}`);
    assert.equal((await calendar(keys.handedOn)).status, 401);
    assert.deepEqual((await server.must('u12/oak', 'GET', '/v1/links')).links, []);
    const { key } = await server.must('u12/oak', 'POST', '/v1/links', { name: 'Parents' });
    assert.equal((await calendar(key)).status, 200);
    assert.equal((await calendar(keys.handedOn)).status, 401);
  });

  test('a removed league serves nothing to outsiders until it has a season again', async () => {
    await admin('DELETE', season, { with_results: true });
    for (const who of outsiders) {
      const replies = await seenBy(who);
      assert.deepEqual(matching(replies, /\w+ Seen|Team \w{3}\b|Valley|PUBLIC-\w+/), [], who);
      for (const [target, { status }] of replies)
        if (target.startsWith(league)) assert.ok([401, 403, 404].includes(status), target);
    }
    assert.equal((await get(undefined, '/v1/leagues/u12.7/teams/oak')).status, 404);
    assert.match((await get('u12/admin', `${league}/teams/oak`)).text, /Otto Seen/);
    const teams = ['ash', 'oak'].map(team => ({ team, name: `Team ${team}` }));
    const list = { league_name: 'Valley', teams, start: '2025-09-01', end: '2026-05-01' };
    await admin('POST', `${league}/seasons/2025-26/fixtures`, list);
    const isBack = async () => (await get(undefined, `${league}/teams/oak`)).status === 200;
    await eventually(isBack, 'the league is public again');
    assert.equal((await get(undefined, `${season}/line-ups`)).status, 404);
  });
}

describe('new data', () => {
  const cluster = new RealCluster({ name: 'privacy', front: frontSettings });
  const site = { exported: () => cluster.run('', 'export', '--public', '-') };
  before(async () => {
    await cluster.start(1);
    await cluster.account('op', 'operator', password);
    await cluster.actAs('op', password);
    site.server = new Server(cluster.base(1));
    await site.server.signIn('op');
    site.keys = await fillLeague(site.server);
  });
  after(() => cluster.stop());

  test("a granted request's reason does not become the reason of the match", async () => {
    const { fixtures } = await site.server.must('op', 'GET', `${season}/fixtures`);
    assert.deepEqual([fixtures[0].date, fixtures[0].reason || ''], ['2024-10-01', '']);
  });

  test("a club's program reads the reasons of its own matches only", async t => {
    const operator = cluster.token;
    t.after(() => (cluster.token = operator));
    const read = who => {
      cluster.token = site.server.tokens[who];
      return cluster.run('', 'send', 'fixturelist.get', 'league=u12', 'season=2024-25');
    };
    assert.doesNotMatch(await read('u12/oak'), /PRIVATE/);
    assert.match(await read('u12/elm'), /PRIVATE-open/);
  });

  test("a program's queries are checked and filtered as they are over HTTP", async t => {
    const operator = cluster.token;
    t.after(() => (cluster.token = operator));
    const ask = (who, query) => {
      cluster.token = site.server.tokens[who];
      return cluster.run('', 'send', query, 'league=u12', 'season=2024-25');
    };
    const minutes = await ask('u12/oak', 'minutes.get');
    assert.match(minutes, /PUBLIC-moved/);
    assert.doesNotMatch(minutes, /PRIVATE|u12\/admin/);
    assert.match(await ask('u12/admin', 'minutes.get'), /PRIVATE/);
    await assert.rejects(ask('u12/oak', 'history.get'), /Only the league's administrators/);
  });

  testLeague(() => site);
});

describe('data stored by 0.2.0', () => {
  const front = new RealFront('privacy');
  const site = { exported: () => exportPublic(front) };
  before(async () => {
    site.server = await serveArchive(front, '2c41290-privacy.tar.xz');
    site.keys = JSON.parse(readFileSync(path.join(front.folder, 'keys.json'), 'utf8'));
    for (const account of ['op', ...Object.keys(accounts)]) await site.server.signIn(account);
  });
  after(() => front.stop());

  test('links for parents wait until the upgrade is finished', async () => {
    const { status, text } = await site.server.ask('u12/ash', 'POST', '/v1/links', { name: 'Parents', team: 'ash' });
    assert.equal(status, 501);
    assert.match(text, /upgrade finish/);
  });

  test("the club's reason was copied into the match", async () => {
    const { fixtures } = await site.server.must('op', 'GET', `${season}/fixtures`);
    assert.equal(fixtures[0].reason, 'PRIVATE-granted');
  });

  testLeague(() => site);
});

test('a league that was removed under 0.2.0 serves nothing', async t => {
  const front = new RealFront('removed');
  t.after(() => front.stop());
  const server = await serveArchive(front, '2c41290-office.tar.xz');
  for (const target of ['teams/oak', 'teams', 'site', 'transfers', 'seasons/2026-27/line-ups'])
    assert.equal((await server.ask(undefined, 'GET', `${league}/${target}`)).status, 404, target);
  assert.equal((await server.ask(undefined, 'GET', '/v1/leagues/pub/teams')).status, 200);
  const exported = await exportPublic(front);
  assert.doesNotMatch(exported, /Quillfeather|"address":"[\w-]+\/u12/);
  assert.match(exported, /"address":"team-manager\/pub"/);
});
