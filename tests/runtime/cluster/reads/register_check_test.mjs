// The linearizability checker, against known histories and against a search of all orders.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findViolation } from './register_check.mjs';
import { seededRandom } from './seeded_random.mjs';

const write = (value, start, end = Infinity) => ({ kind: 'write', value, start, end });
const read = (value, start, end) => ({ kind: 'read', value, start, end });
const first = write('a', 1, 2);

const good = {
  'an empty history': [],
  'sequential operations': [first, read('a', 3, 4), write('b', 5, 6), read('b', 7, 8)],
  'the old, then the new value during a write': [first, write('b', 3, 8), read('a', 4, 5), read('b', 6, 7)],
  'concurrent writes in either order': [write('a', 1, 4), write('b', 2, 3), read('a', 5, 6)],
  'an unknown write that never takes effect': [first, write('b', 3), read('a', 4, 5)],
  'an unknown write that takes effect late': [first, write('b', 3), write('c', 4, 5), read('b', 6, 7)]
};
const bad = {
  'a stale read': [first, write('b', 3, 4), read('a', 5, 6)],
  'the new, then the old value during a write': [first, write('b', 3, 8), read('b', 4, 5), read('a', 6, 7)],
  'a value that nobody wrote': [first, read('z', 3, 4)],
  'a value from the future': [first, read('b', 3, 4), write('b', 5, 6)],
  'readers that disagree about the order': [write('a', 1, 4), write('b', 2, 3), read('a', 5, 6), read('b', 7, 8)],
  'an unknown write that is undone': [first, write('b', 3), read('b', 4, 5), read('a', 6, 7)],
  'an unknown write that takes effect twice': [write('b', 1), read('b', 2, 3), write('c', 4, 5), read('b', 6, 7)]
};

for (const [name, history] of Object.entries(good))
  test(`accepts ${name}`, () => assert.equal(findViolation(history), undefined));
for (const [name, history] of Object.entries(bad)) test(`rejects ${name}`, () => assert.ok(findViolation(history)));

test('names the operations that conflict', () => {
  const stale = bad['a stale read'];
  assert.deepEqual(findViolation([...stale, write('c', 7, 8), read('c', 9, 10)]).operations, stale);
});

test('refuses a history that it cannot check exactly', () => {
  assert.throws(() => findViolation([first, write('a', 3, 4)]), /written twice/);
});

/** The definition: some order respects real time, and every read returns the last write. */
function hasLinearization(remaining, value) {
  if (remaining.every(x => x.end === Infinity)) return true;
  return remaining.some(next => {
    if (remaining.some(x => x.end < next.start) || (next.kind === 'read' && next.value !== value)) return false;
    return hasLinearization(
      remaining.filter(x => x !== next),
      next.value
    );
  });
}

/** Up to nine operations of up to four clients. Reads return one of the last three values. */
function randomHistory(draw) {
  const history = [];
  const open = Array(1 + draw(4));
  let writes = 0;
  let time = 0;
  for (const size = 2 + draw(8); history.length < size || open.some(Boolean); ) {
    const client = draw(open.length);
    const x = open[client];
    if (x) {
      x.end = x.kind === 'write' && draw(5) === 0 ? Infinity : ++time;
      x.value ??= `v${draw(30) === 0 ? writes + 1 : Math.max(1, writes - draw(3))}`;
      open[client] = undefined;
    } else if (history.length < size) {
      open[client] = writes === 0 || draw(2) ? write(`v${++writes}`, ++time) : read(undefined, ++time);
      history.push(open[client]);
    }
  }
  return history;
}

test('agrees with a search of all orders on random histories', () => {
  const draw = seededRandom(1);
  const count = 10000;
  let accepted = 0;
  for (let i = 0; i < count; ++i) {
    const history = randomHistory(draw);
    const expected = hasLinearization(history);
    if (!findViolation(history) !== expected) assert.fail(`expected ${expected}: ${JSON.stringify(history)}`);
    accepted += Number(expected);
  }
  assert.ok(accepted > count / 5 && accepted < count - count / 5, `${accepted} were linearizable`);
});
