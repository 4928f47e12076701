// Pending effects and open workflows in restores, erasures and upgrade checks.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { describe, test } from 'node:test';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

const customer = { id: 'c7', name: 'Wilhelmina Quarrington' };

/** A node on which the order "paid" waits for its shipment, and "unpaid" for a retry of its payment. */
async function openShop(context) {
  const shop = new ShopCluster();
  context.after(() => shop.stop());
  await shop.launch(1);
  shop.answerTo = x => (x.order === 'paid' ? 'ok' : `No account for ${x.name}.`);
  for (const order of ['paid', 'unpaid']) await shop.place(order, { customer });
  await shop.untilStage('paid', 'accepted');
  await shop.untilCall('unpaid', x => x.error);
  return shop;
}

async function ship(shop, order) {
  await shop.succeed('POST', `/v1/orders/${order}/shipment`, {});
  await shop.untilStage(order, 'shipped');
}

async function pausesAfter(context, words) {
  const shop = await openShop(context);
  await shop.place('free', { is_free: true });
  await shop.run('', 'backup', shop.path('backups'));
  await shop.stopNode(1);
  renameSync(shop.path('node-1'), shop.path('old'));
  const { status, text } = await shop.offline(words);
  assert.equal(status, 0, text);
  assert.match(text, /effects are paused.*: shop.pay\. .*effects resume/);

  shop.answerTo = () => 'ok';
  await shop.resumeNode(1);
  await shop.signIn();
  await shop.untilStage('free', 'accepted');
  await ship(shop, 'paid');
  await shop.untilPaused(1);
  assert.match(await shop.shell('effects'), /shop.pay +paused by a restore +1 .*\nshop.notify +active/);
  assert.match(await shop.shell('effects retry'), /shop.pay is paused/);
  assert.equal(shop.attemptsOf('unpaid').length, 1);

  await shop.shell('effects resume shop.pay');
  await shop.untilStage('unpaid', 'accepted');
  const [first, second] = shop.attemptsOf('unpaid');
  assert.equal(second.key, first.key);
  assert.equal(shop.attemptsOf('paid').filter(x => x.effect === 'Pay').length, 1);
}

describe('stored effects and workflows', { concurrency: 2 }, () => {
  test('a restore pauses only the effects that are not safe to repeat', context =>
    pausesAfter(context, ['restore', 'backups', '--config', 'cluster.conf']));

  test('so does a recovery', context => pausesAfter(context, ['recover', 'old', '--into', 'node-1', '--yes']));

  test('an erasure reaches pending calls and journals, which then continue', async context => {
    const shop = await openShop(context);
    assert.notDeepEqual(tracesIn(shop.path('node-1'), ['Quarrington']), []);
    await shop.run('', 'erasure', 'start', '--id', customer.id, '--yes');
    assert.doesNotMatch((await shop.untilCall('unpaid')).error, /Quarrington/);
    shop.answerTo = () => 'ok';
    const [, before] = shop.attempts.splice(0).sort((x, y) => x.order.localeCompare(y.order));
    await shop.shell('effects retry');
    await shop.untilStage('unpaid', 'accepted');
    for (const order of ['paid', 'unpaid']) await ship(shop, order);
    assert.equal((await shop.attempt('unpaid')).key, before.key);
    assert.doesNotMatch(shop.attempts.map(x => x.name).join(), /Quarrington/);
    await shop.stopNode(1);
    assert.deepEqual(tracesIn(shop.path('node-1'), ['Quarrington']), []);
  });

  test('upgrade check replays the open workflows', async context => {
    const shop = await openShop(context);
    await shop.run('', 'backup', shop.path('backups'));
    await shop.stopNode(1);
    for (const source of ['--data-dir=node-1', '--backup=backups']) {
      const same = await shop.offline(['upgrade', 'check', source]);
      assert.equal(same.status, 0, same.text);
      assert.match(same.text, /Open workflows: 2 replayed/);
      const changed = await shop.offline(['upgrade', 'check', source], { CARELESS_RELEASE: '1' });
      assert.equal(changed.status, 1, changed.text);
      assert.match(changed.text, /the workflow order\/paid would be paused.*shop.pay/);
    }
  });
});
