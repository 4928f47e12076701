// A rate on real nodes, as the service sees it.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';

/** Nodes that notify at most five customers a second. `times` has the arrivals. */
async function ratedShop(context, nodes) {
  const shop = new ShopCluster();
  context.after(() => shop.stop());
  const { environmentOf } = shop;
  shop.environmentOf = id => ({ ...environmentOf(id), NOTIFY_RATE: '1' });
  const times = [];
  shop.answerTo = () => times.push(performance.now()) && 'ok';
  await shop.launch(nodes);
  return { shop, times };
}

const placeOrders = (shop, count) =>
  Promise.all(Array.from({ length: count }, (_, i) => shop.place(`o${i}`, { is_free: true })));

const untilNotified = (shop, count) =>
  eventually(() => new Set(shop.attempts.map(x => x.order)).size >= count, `${count} notifications`);

function checkRate(times) {
  for (let i = 5; i < times.length; ++i)
    assert.ok(times[i] - times[i - 5] >= 1000, `six arrivals within ${times[i] - times[i - 5]} ms`);
}

async function waitingForRate(shop) {
  let sum = 0;
  for (const id of shop.nodes.keys()) {
    const metrics = await (await fetch(`${shop.base(id)}/metrics`)).text();
    sum += Number(/^touchline_effects_waiting_for_rate\{effect="shop.notify"\} (\d+)/m.exec(metrics)?.[1] ?? 0);
  }
  return sum;
}

describe('rates of effects', { concurrency: 2 }, () => {
  test('a rate holds when its leader is killed, and operators see the waiting calls', async context => {
    const { shop, times } = await ratedShop(context, 3);
    await placeOrders(shop, 60);
    await eventually(async () => (await waitingForRate(shop)) > 0, 'the metric counts waiting calls');
    const list = await shop.shell('effects');
    assert.match(list, /order\/o\d+#1 +shop.notify +waiting for rate/);
    assert.match(list, /Waiting for the rate of shop.notify: \d+ calls\./);

    await untilNotified(shop, 12);
    const { node } = JSON.parse(await shop.shell('history effect-rate/1004', 'json')).at(-1);
    shop.kill(Number(/\d+$/.exec(node)[0]));
    await untilNotified(shop, 60);
    checkRate(times);
  });

  test('a restore waits for the rate that the old cluster may have used', async context => {
    const { shop, times } = await ratedShop(context, 1);
    await shop.shell('effects pause shop.notify');
    await placeOrders(shop, 10);
    await shop.run('', 'backup', shop.path('backups'));
    await shop.stopNode(1);
    renameSync(shop.path('node-1'), shop.path('old'));
    const { status, text } = await shop.offline(['restore', 'backups', '--config', 'cluster.conf'], {
      NOTIFY_RATE: '1'
    });
    assert.equal(status, 0, text);
    const pauseMs = 1000 * Number(/Calls of shop.notify wait for (\d+) s/.exec(text)[1]);
    const startedMs = performance.now();
    await shop.resumeNode(1);
    await shop.signIn();
    await shop.shell('effects resume');
    await untilNotified(shop, 10);
    assert.ok(times[0] - startedMs >= pauseMs);
    checkRate(times);
  });
});
