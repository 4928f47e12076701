// The page for webhooks on a server of release 0.3.0 that runs this version.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { enter, Secretary, sees, tap } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { Receiver } from '../../support/front/webhook_receiver.mjs';
import { unpack } from '../../support/league/stored_files.mjs';

test('a webhook can be added before the upgrade is finished, and gets a choice of format after it', async t => {
  const site = new Secretary();
  const receiver = await new Receiver().start();
  t.after(() => Promise.all([receiver.stop(), site.stop()]));
  unpack('6b91ff90-demo', site.front.folder);
  const settings = path.join(site.front.folder, 'server.conf');
  writeFileSync(settings, `front {\nwebhooks {\nhosts = ["${receiver.host}"]\n}\n}\n`);
  await Promise.all([site.front.start('--config', settings), site.browser.start()]);
  // The server can be ready before it logs this.
  await eventually(() => site.front.said.includes('features of version 0.4.0 are not enabled yet'), 'the warning');
  const account = 'millbrook/secretary';
  const { token } = await site.api('POST', '/v1/tokens', { user: account, password: 'millbrook demo' });
  const page = await site.phone('/league/millbrook.1/2026-27/settings/webhooks', { holder: { account, token } });

  await tap(page, 'Add webhook');
  await enter(page, { url: `${receiver.base}/hook` });
  assert.equal(await page.locator('[name=content_type]').count(), 0);
  await tap(page, 'Add webhook');
  await tap(page, 'Done');
  await tap(page, 'Send test');
  await sees(page, 'The website received the test.');
  assert.equal(receiver.calls[0].headers['content-type'], 'application/cloudevents+json');

  assert.equal((await site.front.run('', 'upgrade', 'finish')).status, 0);
  await page.reload();
  await sees(page, 'Format: CloudEvents');
});
