// The tasks in docs/guide/webhooks.md. The demo allows no webhooks, so they have their own server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sees } from '../../support/browser/secretary.mjs';
import { WebhookSite } from '../../support/front/webhook_site.mjs';
import { beside, copied, fill, open, press, read } from '../../support/demo/reader.mjs';

async function addAndRepair(site, page) {
  const { receiver } = site;
  await open(page, 'Settings', 'Webhooks', 'Add webhook');
  await fill(page, {
    'Webhook address': `${receiver.base}/old`,
    'What to send': 'Results',
    Competition: 'Division One',
    Format: 'JSON'
  });
  await press(page, 'Add webhook');
  assert.match(await copied(page, 'Copy secret'), /^whsec_/u);
  await press(page, 'Done', 'Send test');
  await sees(page, 'The website received the test.');
  await read(page, 'Active', 'Recent deliveries');

  site.answer('/old', 503);
  await site.enterResult('en.1', 1);
  await read(page, 'Retrying');
  await press(page, 'Pause');
  await read(page, 'Paused');
  site.answer('/old', 410);
  await press(page, 'Resume');
  await read(page, 'Stopped');
  await press(page, 'Change address');
  await fill(page, { 'Webhook address': `${receiver.base}/new` });
  await press(page, 'Save', 'Resume');
  await receiver.waitFor('/new', 1);
}

test('a webhook is added, repaired and deleted', async t => {
  const site = new WebhookSite();
  t.after(() => site.stop());
  await site.start();
  const page = await site.adminPhone('/weekend');
  await addAndRepair(site, page);

  await press(beside(page, 'Send again'), 'Send again');
  await press(page, 'Send again from here');
  const [first, again] = await site.receiver.waitFor('/new', 2);
  assert.equal(again.event.id, first.event.id);

  await press(page, 'Change format');
  await fill(page, { Format: 'CloudEvents' });
  await press(page, 'Save');
  await sees(page, 'Format: CloudEvents');

  await press(page, 'New secret', 'Replace secret', 'Done', 'Delete webhook', 'Delete permanently');
  await read(page, 'Add webhook');
  assert.deepEqual(await site.webhooks(), []);
});
