// Visitors of a real node share responses, and still get what they would get alone.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { SharedServer, seasonOf } from '../../support/front/shared_server.mjs';
import { metricOf } from '../../support/league/import_requests.mjs';

const server = new SharedServer('shared-reads');
const table = `${seasonOf('busy')}/table`;
const shared = () => metricOf(server, /^touchline_front_shared_responses_total/u);
const times = (count, make) => Array.from({ length: count }, make);

before(() => server.startWith('threads = 4\nrequests-per-second = 1000000\nburst = 1000000'));
after(() => {
  server.closeClients();
  return server.stop();
});

/** The node is stopped while the requests are sent, so that it finds them all at once. */
async function together(send) {
  server.child.kill('SIGSTOP');
  const replies = Promise.all(send());
  setTimeout(() => server.child.kill('SIGCONT'), 20);
  return await replies;
}

/** Repeats a round of requests until some of them have shared a response. */
async function untilShared(round) {
  const earlier = await shared();
  await eventually(async () => {
    await round();
    return (await shared()) > earlier;
  }, 'a response is shared');
}

async function get([target, headers]) {
  const reply = await fetch(server.base + target, { headers });
  return [reply.status, [...reply.headers].filter(([name]) => name !== 'date'), await reply.text()];
}

async function checkVariants(variants) {
  const alone = [];
  for (const x of variants) alone.push(await get(x));
  assert.equal(new Set(alone.map(String)).size, variants.length);
  await untilShared(async () => {
    const replies = await together(() => times(8, () => variants.map(get)).flat());
    assert.deepEqual(replies, times(8, () => alone).flat());
  });
}

test('tables are shared only between equal requests', async () => {
  await checkVariants([
    [table],
    [table, { accept: 'text/csv' }],
    [table, { 'accept-encoding': 'identity' }],
    [table, { 'if-none-match': '*' }],
    [table, { authorization: `Bearer ${server.tokens.busy}` }],
    [table, { authorization: 'Bearer wrong' }],
    [`${seasonOf('quiet')}/table`],
    [`${seasonOf('unknown')}/table`]
  ]);
});

test('pages are shared only within a language', async () => {
  const read = async language => (await get(['/league/busy.1', { 'accept-language': language }]))[2];
  await untilShared(async () => {
    const pages = await together(() => times(16, (_, i) => read(i % 2 ? 'de' : 'en')));
    // A page that is not ready in time has no content.
    for (const [i, page] of pages.entries())
      if (page.includes('Club 1')) assert.equal(page.includes('lang="de"'), i % 2 === 1);
  });
});

test('a read after a result has that result, however many others read', async () => {
  const fixtures = `${seasonOf('busy')}/fixtures`;
  const [secretary, visitor] = [server.client('busy'), server.client()];
  const open = JSON.parse((await visitor(fixtures)).text).fixtures.filter(x => !x.score);
  const running = new AbortController();
  const others = times(12, async () => {
    for (const ask = server.client(); !running.signal.aborted;) await ask(fixtures);
  });
  await untilShared(async () => {
    for (const { number } of open.splice(0, 20)) {
      const entered = await secretary(`${seasonOf('busy')}/results`, { number, score: { home: 7, away: 0 } });
      const read = JSON.parse((await visitor(fixtures)).text).fixtures.find(x => x.number === number);
      assert.equal(read.score?.home, 7, entered.text);
    }
  }).finally(() => running.abort());
  await Promise.all(others);
});

test("each request counts once against its own visitor's rate limit", async () => {
  server.closeClients();
  await server.kill();
  await server.startWith('threads = 4\nrequests-per-second = 1\nburst = 10');
  let address = 1000;
  await untilShared(async () => {
    const [modest, greedy] = [address++, address++];
    const began = Date.now();
    const replies = await together(() => times(60, (_, i) => server.client(null, i % 6 ? greedy : modest)(table)));
    const refilled = (Date.now() - began) / 1000;
    assert.ok(replies.every((x, i) => x.status === 200 || (i % 6 && x.status === 429)));
    const admitted = replies.filter(x => x.status === 200).length;
    assert.ok(admitted >= 20 && admitted <= 21 + refilled, `${admitted} were admitted`);
    server.closeClients();
  });
});
