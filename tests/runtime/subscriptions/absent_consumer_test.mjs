// A consumer is stopped for 100,000 events while each of three nodes is killed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { after, before, test } from 'node:test';
import { isSanitized } from '../../support/build_settings.mjs';
import { eventually, pause, RealCluster } from '../../support/cluster/real_cluster.mjs';

const total = Number(process.env.TOUCHLINE_EVENTS ?? (isSanitized ? 10000 : 100000));
const teams = Array.from({ length: 50 }, (_, i) => `t${i}`);
const finesOfEach = total / teams.length;
const password = 'a whole sentence';
const subscription = '/v1/subscriptions/ledger';
const cluster = new RealCluster({
  name: 'absent',
  front: 'limits {\n    requests-per-second = 1000000\n    burst = 1000000\n  }'
});
const agent = new http.Agent({ keepAlive: true });
const tokens = {};
let sent = 0;

function request(node, { who, method, target, body, key }) {
  const headers = { authorization: `Bearer ${tokens[who]}`, 'content-type': 'application/json' };
  if (key) headers['idempotency-key'] = key;
  return new Promise(done => {
    const asked = http.request(cluster.base(node) + target, { method, headers, agent }, reply => {
      const chunks = [];
      reply.on('data', x => chunks.push(x));
      reply.on('error', () => done({ status: 0 }));
      reply.on('end', () => done({ status: reply.statusCode, text: Buffer.concat(chunks).toString() }));
    });
    asked.on('error', () => done({ status: 0 }));
    asked.end(body && JSON.stringify(body));
  });
}

/** Tries one node after another, as a client behind a load balancer would. */
async function ask(who, method, target, body, key) {
  for (let attempt = 0; attempt < 1000; attempt += 1) {
    const { status, text } = await request(1 + (sent++ % 3), { who, method, target, body, key });
    if (status >= 200 && status < 300) return JSON.parse(text);
    assert.ok([0, 429, 503, 504].includes(status), `${method} ${target}: ${status} ${text}`);
    await pause(attempt > 1 ? 50 : 0);
  }
  throw new Error(`${method} ${target} was never answered`);
}

async function restart(node) {
  const ended = once(cluster.nodes.get(node), 'exit');
  cluster.kill(node);
  await ended;
  await pause(1000);
  cluster.startNode(node);
  await eventually(() => cluster.isReady(node), `node ${node} is ready`, 60000);
}

/** Each team gets the fines 1, 2, 3 and so on. */
async function writeWhileKilling() {
  let written = 0;
  const writers = teams.map(async team => {
    for (let n = 1; n <= finesOfEach; n += 1, written += 1) {
      const fine = { amount: { minor_units: n, currency: 'GBP' } };
      await ask('boss', 'POST', `/v1/leagues/en/teams/${team}/fines`, fine, `${team}-${n}`);
    }
  });
  const killer = async () => {
    for (const node of [1, 2, 3]) {
      await eventually(() => written >= (total * node) / 5, 'the writers go on', 300000);
      await restart(node);
    }
  };
  await Promise.all([...writers, killer()]);
}

const shownLags = async () => {
  const texts = await Promise.all([1, 2, 3].map(x => request(x, { who: 'boss', target: '/metrics' })));
  const series = /^touchline_subscription_lag{subscription="ledger",tenant="en"} (\d+)/m;
  return texts.reduce((sum, x) => sum + Number(series.exec(x.text)?.[1] ?? 0), 0);
};

before(async () => {
  await cluster.start(3);
  await cluster.account('boss', 'operator', password);
  await cluster.actAs('boss', password);
  tokens.boss = cluster.token;
  for (const team of teams) await ask('boss', 'POST', '/v1/leagues/en/teams', { team, name: team });
  await cluster.account('en/books', 'league-administrator', password);
  tokens.books = (await cluster.run(`${password}\n`, 'account', 'login', 'en/books')).trim();
});

after(async () => {
  agent.destroy();
  await cluster.stop();
});

test('it then gets every event once and in order', async () => {
  await ask('books', 'POST', '/v1/subscriptions', { name: 'ledger', filter: { message: 'team.fine' } });
  await writeWhileKilling();

  await eventually(async () => (await shownLags()) >= total, 'the metric shows the lag');
  const [row] = JSON.parse(await cluster.run('', 'shell', '--format', 'json', '-c', 'subscriptions'));
  assert.deepEqual([row.tenant, row.name, row.owner, row.lag >= total], ['en', 'ledger', 'en/books', true]);

  const last = new Map();
  const ids = new Set();
  let restarting;
  for (let lag = 1; lag > 0; ) {
    const page = await ask('books', 'GET', `${subscription}/events?limit=1000`);
    for (const { id, subject, data } of page.events) {
      const amount = Number(data.facts[0].fined.amount.minor_units);
      assert.equal(amount, (last.get(subject) ?? 0) + 1, subject);
      last.set(subject, amount);
      ids.add(id);
    }
    ({ lag } = await ask('books', 'POST', `${subscription}/acknowledgements`, { position: page.position }));
    if (ids.size > total / 2) restarting ??= restart(1);
  }
  await restarting;
  assert.deepEqual([...last.values()], Array(teams.length).fill(finesOfEach));
  assert.equal(ids.size, total);
  await eventually(async () => (await shownLags()) === 0, 'the metric shows no lag');
});
