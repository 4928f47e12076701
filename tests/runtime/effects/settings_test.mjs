// How settings and credentials reach effects, and what happens when they are wrong.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { apiKey, ShopCluster } from '../../support/cluster/shop_cluster.mjs';

const shop = new ShopCluster();
before(() => shop.launch(1));
after(() => shop.stop());

/** Writes the node's configuration with another section `effects`, and returns its path. */
function configurationWith(settings) {
  const text = readFileSync(shop.configuration, 'utf8').replace('api-key-file = "api.key"', settings);
  writeFileSync(shop.path('other.conf'), text);
  return shop.path('other.conf');
}

test('config check says where each value comes from, and prints none', async () => {
  const file = configurationWith(`api-key = "${apiKey}"\nservice = "overridden"`);
  const check = (...more) => shop.offline(['config', 'check', file, ...more], { SHOP_SERVICE: 'service' });
  const { status, text } = await check();
  assert.equal(status, 0, text);
  assert.match(text, /api-key \(effects.api-key\), currency \(default\), service \(SHOP_SERVICE\)/);
  assert.ok(!(text + (await check('--format', 'json')).text).includes(apiKey));
});

test('a wrong setting fails config check and stops a server from starting', async () => {
  writeFileSync(shop.path('empty'), '\ufeff\r\n');
  writeFileSync(shop.path('latin1'), Buffer.from('geheimer Schlüssel', 'latin1'));
  writeFileSync(shop.path('large'), 'x'.repeat(2 ** 20 + 1));
  for (const [settings, expected] of [
    ['', /api-key is missing.*api-key-file.*SHOP_API_KEY/],
    [`api-kye = "${apiKey}"`, /api-kye is not a known setting; the closest match is api-key/],
    [`api-key = "${apiKey}"\napi-key-file = "api.key"`, /cannot be used together/],
    ['api-key = 7', /must be a quoted string/],
    [`api-key-file = "${apiKey}"`, /effects.api-key-file cannot be read/],
    ['api-key-file = "."', /cannot be read/],
    ['api-key-file = "empty"', /is empty/],
    ['api-key-file = "latin1"', /Save it as UTF-8/],
    ['api-key-file = "large"', /more than 1048576 bytes/]
  ])
    for (const command of [
      ['config', 'check'],
      ['node', '--config'],
      ['front', '--config']
    ]) {
      const words = [...command, configurationWith(settings)];
      const { status, text } = await shop.offline(words, { SHOP_SERVICE: 'service' });
      assert.match(text, expected);
      assert.equal(status, command[0] === 'node' ? 2 : 1, text);
      assert.ok(!text.includes(apiKey), text);
    }
});

test('a client needs no credentials', async () => {
  const words = ['nodes', '--config', configurationWith('api-key-file = "absent"')];
  const { status, text } = await shop.offline(words, { TOUCHLINE_TOKEN: shop.token });
  assert.equal(status, 0, text);
});

test('a wrong declaration stops the program', async () => {
  for (const [name, expected] of [
    ['Api Key', /not a valid name/],
    ['ca-file', /ends in -file/],
    ['currency', /declared twice/]
  ]) {
    const { status, text } = await shop.offline(['--version'], { EXTRA_SETTING: name });
    assert.match(text, expected);
    assert.equal(status, 2);
  }
});

test('files are read as editors save them', async () => {
  shop.answerTo = () => 'ok';
  await shop.place('plain');
  const plain = await shop.attempt('plain');
  assert.deepEqual([plain.credential, plain.currency], [apiKey, 'GBP']);

  await shop.stopNode(1);
  shop.saveKey('\ufeffcle\u0301\r\nsecond line\r\n\r\n');
  writeFileSync(shop.path('currency'), Buffer.from('\ufeffEUR\r\n', 'utf16le'));
  shop.environmentOf = () => ({ SHOP_SERVICE: shop.path('service'), SHOP_CURRENCY_FILE: shop.path('currency') });
  await shop.resumeNode(1);
  await shop.place('windows');
  const saved = await shop.attempt('windows');
  assert.deepEqual([saved.credential, saved.currency], ['cle\u0301\nsecond line', 'EUR']);
});
