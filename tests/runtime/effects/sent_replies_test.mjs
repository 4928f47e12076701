// What `send` prints for a workflow's reply that is empty, or that has not come yet.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';

const shop = new ShopCluster();
before(() => shop.start(1));
after(() => shop.stop());

test('a reply whose fields are all empty is printed as that reply', async () => {
  const blank = { stage: '', failure: '' };
  const sent = await shop.offline(['send', 'order.place', 'order=blank', '--id', 'a', '--config', shop.configuration]);
  assert.deepEqual(JSON.parse(sent.text), blank);
  const entered = JSON.parse(await shop.shell('send order.place order=blank --id a', 'json'));
  assert.deepEqual([entered.answer, entered.id, entered.position, entered.repeated], [blank, 'a', 1, true]);
});

test('a deferred reply is not blamed on the connection or the cluster', async () => {
  const hasty = shop.path('hasty.conf');
  const text = readFileSync(shop.configuration, 'utf8');
  writeFileSync(hasty, text.replace('cluster {', 'cluster {\n  request-deadline = 3s'));
  const words = ['send', 'order.place', 'order=silent', '--id', 'b'];
  const commands = [words, ['shell', '-c', words.join(' ')]].map(x => shop.offline([...x, '--config', hasty]));
  for (const { status, text } of await Promise.all(commands)) {
    assert.equal(status, 1, text);
    assert.match(text, /order.place to order\/silent is still waiting for a reply after 3000 ms.*same id/);
    assert.doesNotMatch(text, /connection|majority/);
  }
});
