// Effects on real threads, and what operators can do about them.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { apiKey, ShopCluster } from '../../support/cluster/shop_cluster.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

async function limitsConcurrency(shop) {
  const orders = ['a', 'b', 'c', 'd', 'e'];
  shop.answerTo = x => x.effect === 'Notify' && 'ok';
  for (const order of orders) await shop.place(order);
  await shop.place('quick', { is_free: true });
  await shop.untilStage('quick', 'accepted');
  await Promise.all([shop.attempt('a'), shop.attempt('b')]);

  const first = await shop.shell('effects shop.pay --limit 3');
  assert.match(first, /shop.pay +active +5 +2 +0 +0\n/);
  const rest = JSON.parse(await shop.shell(`effects ${/--after '.*'/.exec(first)[0]}`, 'json'));
  assert.deepEqual(
    rest.calls.map(x => x.id),
    ['order/d#1', 'order/e#1']
  );
  assert.equal(shop.attempts.filter(x => x.effect === 'Pay').length, 2);

  for (const order of orders) (await shop.attempt(order)).answer('ok');
  for (const order of orders) await shop.untilStage(order, 'accepted');
  assert.match(await shop.shell('effects'), /no pending calls/);
}

async function timesOut(shop) {
  await shop.place('slow', { is_free: true });
  const [first, second] = [await shop.attempt('slow'), await shop.attempt('slow', 2)];
  assert.equal(second.key, first.key);
  await eventually(() => first.socket.destroyed, 'the first attempt stops');
  await shop.untilCall('slow', x => /timed out after 1000 ms/.test(x.error));
  shop.answerTo = () => 'ok';
  await shop.untilStage('slow', 'accepted');
}

async function retries(shop) {
  await shop.place('a');
  (await shop.attempt('a')).answer('The bank\nis closed.');
  const { flow } = await shop.untilCall('a', x => x.error);
  assert.match(await shop.shell('effects'), /order\/a#1 +shop.pay +waiting .* 1 +\d+ s +The bank is closed/);
  assert.match(await shop.shell('flows'), /running .*shop.pay to effect/);
  assert.match(await shop.shell(`flow ${flow}`), /Waiting for the effect shop.pay, call order\/a#1/);

  assert.match(await shop.shell('effects retry order/a#1'), /Retrying 1 call\./);
  const second = await shop.attempt('a', 2);
  const etag = (await shop.request('GET', '/v1/cluster/effects')).headers.get('etag');
  second.answer('ok');
  await shop.untilStage('a', 'accepted');
  assert.deepEqual((await shop.succeed('GET', '/v1/cluster/effects', undefined, { 'if-none-match': etag })).calls, []);
  await shop.succeed('GET', '/v1/cluster/effects', undefined, { 'touchline-consistency': 'replica' });

  const { state, steps } = JSON.parse(await shop.shell(`flow ${flow}`, 'json'));
  // The order still waits for its shipment.
  assert.deepEqual([state, steps[1].from, steps[1].caused_by], ['running', 'effect', 1]);
  assert.match(await shop.shell('history order/a'), /#1 shop.pay\n.*entity.reply +runtime .*#1 ended: ok/);
}

async function failsAndCancels(shop) {
  for (const order of ['a', 'b']) await shop.place(order);
  const running = await shop.attempt('a');
  await shop.shell('effects fail order/a#1 --reason "Paid in cash"');
  assert.match((await shop.untilStage('a', 'failed')).failure, /ended by an operator: Paid in cash/);
  await eventually(() => running.socket.destroyed, 'the attempt stops');

  (await shop.attempt('b')).answer('ok');
  await shop.untilStage('b', 'accepted');
  shop.answerTo = () => 'ok';
  await shop.shell('cancel order/b');
  assert.equal((await shop.attempt('b', 2)).effect, 'Notify');
  await shop.untilStage('b', 'failed');

  for (const [line, expected] of [
    ['effects shop.pya', /Choose from: shop.pay, shop.notify/],
    ['effects pause shop.pya', /There is no effect/],
    ['effects retry order/a#1', /is not waiting/],
    ['effects fail order/a#1', /no pending call/],
    ['effects fail order/a#0', /cannot be failed/],
    ['effects fail order#1', /ADDRESS#NUMBER/],
    ['cancel identity/olga', /not the address of a workflow/],
    ['cancel order/nobody', /order\/nobody/]
  ])
    await assert.rejects(shop.shell(line), why => expected.test(why.message.replace(line, '')));
  const [audit] = /audit\/\S+/.exec(await shop.shell('actors audit/*'));
  assert.match(await shop.shell(`history ${audit}`), /olga .*effects fail order\/a#1 +ok[^]*cancel order\/b +ok/);
}

async function reportsFailures(shop) {
  const began = Date.now();
  shop.answerTo = x => `${x.effect === 'Pay' ? 'Declined' : `Error ${shop.attempts.length}`} for ${x.credential}`;
  await shop.place('declined');
  assert.equal((await shop.untilStage('declined', 'failed')).failure, 'Declined for [secret]');
  await shop.place('failing', { is_free: true });
  const failing = /job-failing: the job shop.notify .*Error \d+ for \[secret\]/;
  await eventually(async () => failing.test(await shop.run('', 'nodes')), 'nodes lists the effect');
  const lines = shop.log().match(/the effect shop.notify failed/g).length;
  assert.ok(lines <= 2 * Math.ceil((Date.now() - began) / 10000), shop.log());

  shop.answerTo = () => 'ok';
  await eventually(async () => !/job-failing/.test(await shop.run('', 'nodes')), 'the effect recovers');
  await shop.stopNode(1);
  assert.notDeepEqual(tracesIn(shop.path('node-1'), ['Declined for']), []);
  assert.deepEqual(tracesIn(shop.folder, [apiKey]), [`api.key: "${apiKey}" 1 times`]);
}

async function stopsGracefully(shop) {
  for (const order of ['stubborn', 'last-minute']) await shop.place(order);
  const [{ key }] = await Promise.all([shop.attempt('stubborn'), shop.attempt('last-minute')]);
  assert.equal(await shop.stopNode(1), 0);
  assert.match(shop.log(), /abandoning 1 attempt of the effect shop.pay/);
  await shop.resumeNode(1);
  assert.equal((await shop.attempt('stubborn', 2)).key, key);
  await shop.untilStage('last-minute', 'accepted');
  assert.equal(shop.attemptsOf('last-minute').length, 1);
}

async function staysPaused(shop) {
  const isComplete = x => Object.keys(x.replicas).length === 3 && x.lag === 0;
  await eventually(async () => JSON.parse(await shop.shell('partitions', 'json')).every(isComplete), 'all replicas');
  shop.answerTo = () => 'ok';
  await shop.shell('effects pause shop.pay');
  await shop.place('a');
  await shop.untilPaused(1);
  const { node, idempotency_key: key } = await shop.untilCall('a');
  shop.kill(Number(node.at(-1)));
  await shop.untilPaused(1);
  assert.deepEqual(shop.attempts, []);
  await shop.shell('effects resume');
  await shop.untilStage('a', 'accepted');
  assert.equal((await shop.attempt('a')).key, key);
}

describe('effects on nodes', { concurrency: 3 }, () => {
  for (const [name, run, nodes = 1] of [
    ['a failing effect is reported without flooding the log or revealing a credential', reportsFailures],
    ['a pause survives a failover', staysPaused, 3],
    ['a stopping node records results and abandons an attempt that does not stop', stopsGracefully],
    ['a slow effect keeps to its concurrency and delays no other', limitsConcurrency],
    ['an attempt that times out is stopped, and repeated with the same key', timesOut],
    ['an operator finds a failing call and retries it', retries],
    ['an operator fails a call and cancels a workflow', failsAndCancels]
  ])
    test(name, async context => {
      const shop = new ShopCluster();
      context.after(() => shop.stop());
      await shop.launch(nodes);
      await run(shop);
    });
});
