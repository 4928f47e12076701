// The alerts link to headings of docs/operator/monitoring.md, which say what to do about them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proseOf, read } from './pages.mjs';

const page = 'docs/operator/monitoring.md';

/** Each alert's name and the rest of its rule. */
const alerts = read('config/prometheus-alerts.yml')
  .split(/^ *- alert: /m)
  .slice(1)
  .map(rule => ({ name: rule.match(/^\S+/)[0], rule }));

test('every alert has a heading, and every third-level heading is an alert', () => {
  const headings = [...proseOf(read(page)).matchAll(/^### (.*)$/gm)].map(x => x[1]);
  assert.ok(alerts.length > 0);
  assert.deepEqual(headings.sort(), alerts.map(x => x.name).sort());
});

test("the server's own alert emails name pages and headings that exist", () => {
  const links = [...read('server/alerts/alert_email.cpp').matchAll(/"(\w+\.md)(?:#([\w-]+))?"/g)];
  assert.ok(links.length > 0);
  for (const [link, file, anchor] of links) {
    const headings = [...read(`docs/operator/${file}`).matchAll(/^#+ (.*)$/gm)];
    assert.ok(!anchor || headings.some(x => x[1].toLowerCase().replaceAll(' ', '-') === anchor), link);
  }
});

test('every alert links to its own heading', () => {
  const unlinked = alerts.filter(x => !x.rule.includes(`${page}#${x.name.toLowerCase()}"`));
  assert.deepEqual(
    unlinked.map(x => x.name),
    []
  );
});
