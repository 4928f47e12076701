// The history of a league that release 0.2.0 stored. released_views.json has what that release
// answered on the same data.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { RealFront } from '../../support/front/real_front.mjs';
import { serveArchive } from '../../support/league/two_divisions.mjs';

// Node would read a .js file as CommonJS.
const formatter = readFileSync(new URL('../../../web/components/phrase_format.js', import.meta.url), 'utf8');
const { formatPhrase } = await import('data:text/javascript,' + encodeURIComponent(formatter));

const released = JSON.parse(readFileSync(new URL('released_views.json', import.meta.url), 'utf8'));
const front = new RealFront('stored-history');
let server;

before(async () => (server = await serveArchive(front, '2c41290-privacy.tar.xz')));
after(() => front.stop());

/** `value` without the fields that `model` does not have: later releases add some. */
function reduced(value, model) {
  if (Array.isArray(value)) return value.map((x, i) => reduced(x, model?.[i]));
  if (!value || !model || typeof value !== 'object') return value;
  return Object.fromEntries(Object.keys(model).map(x => [x, reduced(value[x], model[x])]));
}

/** The sentences of the minutes are for people, and have been reworded since. */
const rewordings = [
  [/ against /gu, ' v '],
  [/ ended /gu, ' finished '],
  [/ asks to /gu, ' asked to '],
  [/^The request of /gu, 'The request from '],
  [/^The fixture list has (\d+) matches of /gu, 'The fixtures were created: $1 matches for ']
];

for (const minute of Object.values(released).flatMap(x => x.minutes ?? []))
  for (const [pattern, words] of rewordings) minute.text = minute.text.replace(pattern, words);

test('minutes, history and changes answer as that release did', async () => {
  for (const [path, answer] of Object.entries(released))
    assert.deepEqual(reduced(await server.must('op', 'GET', path), answer), answer, path);
});

test('each list is paged with `next` and `after`, and compressed', async () => {
  const division = '/v1/leagues/u12/seasons/2024-25';
  for (const [path, field] of [
    [division + '/minutes', 'minutes'],
    [division + '/history', 'entries'],
    ['/v1/pyramids/u12/seasons/2024-25/history', 'entries']
  ]) {
    const whole = await server.must('op', 'GET', path + '?limit=200');
    const pages = [await server.must('op', 'GET', path + '?limit=2')];
    while (pages.at(-1).next)
      pages.push(await server.must('op', 'GET', `${path}?limit=2&after=${encodeURIComponent(pages.at(-1).next)}`));
    assert.ok(pages.length > 2, path);
    // Minutes are listed oldest first.
    if (field === 'minutes') pages.reverse();
    assert.deepEqual(pages.flatMap(x => x[field]), whole[field], path);
  }
  const { changes } = await server.must('op', 'GET', division + '/changes');
  const rest = await server.must('op', 'GET', `${division}/changes?after=${encodeURIComponent(changes[1].id)}`);
  assert.deepEqual(rest.changes, changes.slice(2));
  assert.equal((await server.ask('op', 'GET', division + '/minutes?after=7')).status, 422);
  for (const view of ['minutes', 'history', 'changes']) {
    const headers = { authorization: `Bearer ${server.tokens.op}`, 'accept-encoding': 'gzip' };
    const reply = await fetch(`${front.base}${division}/${view}`, { headers });
    assert.deepEqual([reply.headers.get('content-encoding'), reply.headers.get('cache-control')], ['gzip', 'no-store']);
    await reply.json();
  }
});

test('every sentence of the history has a phrase that gives the same English', async () => {
  const path = '/v1/pyramids/u12/seasons/2024-25/history?limit=200';
  const { entries } = await server.must('op', 'GET', path);
  const sentences = entries.flatMap(x => [
    [x.text, x.text_phrase],
    [x.undo?.confirmation, x.undo?.confirmation_phrase],
    ...x.details.map((line, i) => [line, x.detail_phrases[i]])
  ]);
  assert.ok(entries.some(x => x.details.length > 0));
  for (const [text, phrase] of sentences.filter(([x]) => x))
    assert.equal(formatPhrase(JSON.parse(phrase)), text);
});

test('each change of that league that the history offers to undo can be undone', async () => {
  const path = '/v1/pyramids/u12/seasons/2024-25/history?limit=200';
  const read = async () => (await server.must('op', 'GET', path)).entries;
  const stored = await read();
  assert.ok(stored.every(x => x.text && !/(?<!Team )\b(oak|ash|elm|fir)\b/u.test(x.text)));
  const undone = new Set();
  for (const { id } of stored) {
    const entry = (await read()).find(x => x.id === id);
    if (!entry.undo) continue;
    const { method, path: target, body } = entry.undo;
    const { status, text } = await server.ask('op', method, target, body ? JSON.parse(body) : undefined);
    assert.ok(status < 300, `${entry.text}: ${text}`);
    assert.equal((await read()).find(x => x.id === id).state, 'UNDONE', entry.text);
    undone.add(entry.kind);
  }
  for (const kind of ['RESULT_ENTERED', 'TRANSFER', 'POINTS_ADJUSTED', 'FINE', 'HIDDEN_PERSON', 'DESK_RULES'])
    assert.ok(undone.has(kind), `${kind} in ${[...undone]}`);
});
