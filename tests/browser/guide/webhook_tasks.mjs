// The tasks in docs/guide/webhooks.md. The demo allows no webhooks, so they have their own server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { sees } from '../../support/browser/secretary.mjs';
import { ChatGroup } from '../../support/front/chat_services.mjs';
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

async function addChat(site, page) {
  await site.api('POST', '/v1/pyramids/en/clubs', { name: 'Bayside', teams: ['bay'] });
  const group = new ChatGroup(site.receiver, 'discord');
  await press(page, 'Add webhook');
  // These addresses are only typed, and never saved.
  for (const [address, format] of [
    ['https://hooks.slack.com/services/T0/B0/x', 'Slack'],
    ['https://discord.com/api/webhooks/1/x', 'Discord'],
    [group.url, 'JSON']
  ]) {
    await fill(page, { 'Webhook address': address });
    await page.locator('[name=content_type] option:checked', { hasText: format }).waitFor({ state: 'attached' });
  }
  await fill(page, { Format: 'Slack' });
  await fill(page, { Format: 'Discord', Club: 'Bayside', Language: 'Deutsch' });
  for (const width of [320, 1366, 390]) {
    await page.setViewportSize({ width, height: 844 });
    await checkPage(page, `chat-form-${width}`, { whole: true });
  }
  await press(page, 'Add webhook', 'Send test');
  assert.match((await group.take(1))[0], /ein Test/u);
  await sees(page, 'The test was posted');
  await press(page, 'Change club or language');
  await fill(page, { Language: 'English' });
  await press(page, 'Save');
  await sees(page, 'Bayside · English');
  await site.enterResult('en.2', 1);
  assert.match((await group.take(1))[0], /^<b>Two<\/b>: .* finished 2–1$/u);
  await checkPage(page, 'chat-webhook', { whole: true });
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
  await addChat(site, page);
});
