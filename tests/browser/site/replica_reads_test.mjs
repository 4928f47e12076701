// Reads from replicas on three real nodes, with and without a majority.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { password } from '../../support/league/privacy_league.mjs';
import { TownLeague, year } from '../../support/league/town_league.mjs';
import { leavePicture, RealBrowser, sizes, violationsOf } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { replica, ReplicaCluster } from '../../support/cluster/replica_cluster.mjs';

const cluster = new ReplicaCluster('replicas', { 3: 'max-staleness = 0' });
const browser = new RealBrowser();
const nodes = [1, 2, 3];
const html = { Accept: 'text/html' };
const season = `/v1/leagues/town.1/seasons/${year}`;
const pages = `/league/town.1/${year}`;
const notice = 'This page may be out of date.';
let server;

const from = position => ({ ...replica, 'Touchline-Min-Position': String(position) });
const signal = (name, ...ids) => ids.forEach(id => cluster.nodes.get(id).kill(name));
const statusOf = async (...request) => (await cluster.get(...request)).status;

async function enterResult(node, number, goals = []) {
  const reply = await cluster.send(node, 'POST', `${season}/results`, { number, score: { home: 1, away: 0 }, goals });
  assert.ok(reply.ok, await reply.text());
  return Number(reply.headers.get('Touchline-Position'));
}

before(async () => {
  await Promise.all([cluster.start(3), browser.start()]);
  server = await cluster.signIn();
  for (const key of ['town', 'secret']) await new TownLeague(server, key).create();
  await server.must('op', 'PATCH', '/v1/leagues/town/site', { people: 'FULL_NAMES', shown_elsewhere: true });
  await enterResult(1, 1, [{ team: 'ash', player: 'Anna Berg' }]);
  await eventually(async () => (await cluster.get(1, `${season}/goals`, {})).text.includes('Anna Berg'), 'the goal');
});

after(async () => {
  await browser.stop();
  await cluster.stop();
});

describe('with a majority', () => {
  test('each node answers from its own replica, with the same answer as the leader', async () => {
    const leaders = await cluster.get(1, `${season}/goals`, {});
    let byFollowers = 0;
    for (const node of nodes) {
      const { text, headers } = await cluster.get(node, `${season}/goals`);
      assert.equal(text, leaders.text);
      for (const name of ['ETag', 'Touchline-Position', 'Touchline-Stale', 'Cache-Control'])
        assert.equal(headers.get(name), leaders.headers.get(name), name);
      assert.match(headers.get('Vary'), /Touchline-Consistency/u);
      assert.ok((await cluster.metric(node, 'touchline_front_reads_total', 'local-replica')) > 0);
      byFollowers += await cluster.metric(node, 'touchline_replica_reads_total', 'follower');
    }
    assert.ok(byFollowers >= 2);
  });

  test('a refusal is the same too', async () => {
    const path = '/v1/leagues/town.1/teams/nobody';
    const [leaders, replicas] = [await cluster.get(2, path, {}), await cluster.get(2, path)];
    assert.deepEqual([replicas.status, replicas.text], [404, leaders.text]);
  });

  test('public pages are read from replicas', async () => {
    const reads = source => cluster.metric(2, 'touchline_front_reads_total', source);
    const [before, byLeaders] = [await reads('local-replica'), await reads('level="leader"')];
    for (const path of [`${pages}/table`, `${pages}/fixtures`, '/league/town'])
      assert.match((await cluster.get(2, path, html)).text, /Cove/u, path);
    assert.ok((await reads('local-replica')) >= before + 3);
    assert.equal(await reads('level="leader"'), byLeaders);
  });

  test('every replica shows a new result at once', async () => {
    for (let number = 2; number <= 6; ++number) {
      const position = await enterResult((number % 3) + 1, number);
      const headers = number % 2 ? from(position) : replica;
      for (const reply of await Promise.all(nodes.map(node => cluster.get(node, `${season}/fixtures`, headers)))) {
        assert.ok(position > 0 && Number(reply.headers.get('Touchline-Position')) >= position);
        assert.equal(JSON.parse(reply.text).fixtures[number - 1].score.home, 1);
      }
    }
  });

  test('a replica that was paused never answers from before a position', async () => {
    signal('SIGSTOP', 3);
    await eventually(async () => (await statusOf(1, '/v1/leagues', {})) === 200, 'new leaders');
    const position = await enterResult(1, 7);
    const reply = cluster.get(3, `${season}/fixtures`, from(position));
    signal('SIGCONT', 3);
    const { status, headers } = await reply;
    assert.ok(status === 503 || Number(headers.get('Touchline-Position')) >= position);
    await eventually(async () => (await statusOf(3, `${season}/fixtures`, from(position))) === 200, 'node 3');
  });

  test('a position that nobody has reached gets 503', async () => {
    const { status, text } = await cluster.get(2, `${season}/fixtures`, from(1000000));
    assert.equal(status, 503);
    assert.match(text, /has not reached 1000000/u);
  });

  test('bad headers get 400', async () => {
    const linearizable = { 'Touchline-Consistency': 'linearizable' };
    for (const [path, headers, field] of [
      [`${season}/table`, { 'Touchline-Consistency': 'strong' }, 'Touchline-Consistency'],
      [`${season}/table`, from(-1), 'Touchline-Min-Position'],
      [`${season}/table`, from('1x'), 'Touchline-Min-Position'],
      [`${season}/table`, from('9'.repeat(20)), 'Touchline-Min-Position'],
      [`${season}/table`, { 'Touchline-Min-Position': '1' }, 'Touchline-Min-Position'],
      ['/v1/leagues', linearizable, 'Touchline-Consistency'],
      ['/v1/leagues', from(1), 'Touchline-Min-Position']
    ]) {
      const { status, text } = await cluster.get(1, path, headers);
      assert.deepEqual([status, JSON.parse(text).field], [400, field]);
    }
    assert.equal(await statusOf(1, `${season}/table`, linearizable), 200);
    assert.equal(await cluster.metric(1, 'touchline_front_reads_total', 'linearizable'), 1);
  });

  test('a league that is made private closes at once on its gateway, and soon on the others', async () => {
    const table = `/v1/leagues/secret.1/seasons/${year}/table`;
    for (const node of nodes) assert.equal(await statusOf(node, table), 200);
    await server.must('op', 'PATCH', '/v1/leagues/secret/rules', { disclosure: { audience: 'OWN_ACCOUNTS' } });
    assert.equal(await statusOf(1, table), 401);
    for (const node of nodes) await eventually(async () => (await statusOf(node, table)) === 401, 'it is closed');
  });

  test('a revoked token reads no replica', async () => {
    const table = `/v1/leagues/secret.1/seasons/${year}/table`;
    const { token, id } = await server.must(undefined, 'POST', '/v1/accounts/op/tokens', { password });
    const headers = { ...replica, Authorization: `Bearer ${token}` };
    assert.equal(await statusOf(1, table, headers), 200);
    await server.must('op', 'DELETE', `/v1/accounts/op/tokens/${id}`);
    assert.equal(await statusOf(1, table, headers), 401);
  });

  test('an erased name leaves the copies in memory', async () => {
    const { player } = await server.must('op', 'POST', '/v1/leagues/town.1/teams/dale/players', { player: { name: 'Zara Quill' } });
    await enterResult(1, 8, [{ team: 'dale', player: 'Zara Quill' }]);
    const shows = async node => (await cluster.get(node, `${season}/goals`)).text.includes('Zara Quill');
    for (const node of nodes) await eventually(() => shows(node), 'the goal');
    const erasure = `/v1/pyramids/town/people/${player}/erasure`;
    await server.must('op', 'POST', erasure, { confirm: player });
    await eventually(async () => (await server.must('op', 'GET', erasure)).stage === 'ERASURE_COMPLETE', 'the erasure');
    for (const node of nodes) assert.ok(!(await shows(node)));
  });
});

describe('without a majority', () => {
  before(async () => {
    // Paused nodes keep their connections, so this is slower to notice than a crash.
    signal('SIGSTOP', 2, 3);
    await eventually(async () => (await statusOf(1, '/readyz', {})) === 503, 'node 1 is isolated');
  });

  test('public reads are answered, marked as stale and not cached', async () => {
    const paths = [`${season}/table`, `${season}/fixtures`, '/v1/leagues?pyramid=town', '/v1/pyramids/town/home'];
    for (const path of [...paths, '/v1/search?q=cove']) {
      const { status, headers, text } = await cluster.get(1, path);
      assert.equal(status, 200, path + text);
      assert.match(text, /Cove|Premier/u);
      assert.ok(Number(headers.get('Touchline-Stale')) >= 2, path);
      assert.equal(headers.get('Cache-Control'), 'no-store');
    }
  });

  test('they name nobody, and private leagues stay private', async () => {
    for (const path of [`${season}/goals`, `${season}/stats`, `${pages}/match/1`]) {
      const { status, text } = await cluster.get(1, path);
      assert.equal(status, 200);
      assert.doesNotMatch(text, /Anna|Berg/u, path);
    }
    assert.equal(await statusOf(1, `/v1/leagues/secret.1/seasons/${year}/table`), 401);
    assert.equal(await statusOf(1, '/v1/pyramids/secret/home'), 401);
    assert.doesNotMatch((await cluster.get(1, '/v1/leagues')).text, /secret/u);
    assert.doesNotMatch((await cluster.get(1, `/league/secret.1/${year}/table`, html)).text, /Cove/u);
  });

  test('a position that the replica lacks gets 503', async () => {
    const position = Number((await cluster.get(1, `${season}/table`)).headers.get('Touchline-Position'));
    assert.equal(await statusOf(1, `${season}/table`, from(position)), 200);
    assert.equal(await statusOf(1, `${season}/table`, from(position + 1)), 503);
  });

  test('the HTML has the table and a notice in its language', async () => {
    const { text } = await cluster.get(1, `${pages}/table`, html);
    assert.ok(text.includes('Cove') && text.includes(notice));
    assert.match((await cluster.get(1, `${pages}/table?language=de`, html)).text, /möglicherweise nicht aktuell/u);
  });

  test('the page and an embedded table show the notice, until the majority is back', async () => {
    const page = await browser.open({ viewport: sizes.phone });
    for (const path of ['/embed/town.1/table', `${pages}/fixtures`, `${pages}/table`]) {
      await page.goto(cluster.base(1) + path);
      await page.getByRole('alert').getByText(notice).waitFor();
      await page.getByText('Cove').first().waitFor();
      await leavePicture(page, 'stale' + path.replaceAll(/\W/gu, '-'));
    }
    assert.deepEqual(await violationsOf(page), []);
    signal('SIGCONT', 2, 3);
    await page.getByText(notice).waitFor({ state: 'detached' });
  });

  test('max-staleness = 0 turns stale answers off', async () => {
    await eventually(async () => (await statusOf(3, `${season}/table`)) === 200, 'node 3 has leaders');
    signal('SIGKILL', 1, 2);
    await eventually(async () => (await statusOf(3, '/readyz', {})) === 503, 'node 3 is isolated');
    assert.equal(await statusOf(3, `${season}/table`), 503);
    assert.doesNotMatch((await cluster.get(3, `${pages}/table`, html)).text, /Cove/u);
  });
});
