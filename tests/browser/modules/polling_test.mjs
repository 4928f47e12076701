// The page's polling, with stubbed requests and timers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { load } from './prepared_page.mjs';

test('live events do not stop the polling of other paths', async t => {
  Object.assign(globalThis, { document: new EventTarget(), addEventListener() {}, dispatchEvent() {} });
  const data = await load('components/data.js');
  const requests = [];
  const timers = new Set();
  let now = 1;
  const reply = { ok: true, status: 200, headers: new Map(), json: () => ({}) };
  t.mock.method(globalThis, 'fetch', url => requests.push(url) && reply);
  t.mock.method(performance, 'now', () => now);
  t.mock.method(globalThis, 'setTimeout', (run, ms) => [...timers.add({ run, due: now + ms })].at(-1));
  t.mock.method(globalThis, 'clearTimeout', timer => timers.delete(timer));
  data.setPathRules({ isStreamed: url => url !== '/polled', isSlow: () => false });
  data.begin(() => {});
  data.setStreaming(true);
  ['/live', '/quiet', '/polled'].forEach(data.read);

  for (let second = 0; second < 25; ++second) {
    await setImmediate();
    now += 1000;
    for (const x of timers) if (x.due <= now && timers.delete(x)) x.run();
    data.refresh(url => url === '/live');
  }
  const count = url => requests.filter(x => x === url).length;
  assert.deepEqual([count('/polled'), count('/quiet')], [13, 2]);
});
