// How "Suggest referees" fills a matchday.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

// Node would read a .js file as CommonJS.
const source = readFileSync(new URL('../../../web/referees/referee_plan.js', import.meta.url), 'utf8');
const { findingsOf, suggestReferees } = await import('data:text/javascript,' + encodeURIComponent(source));

/** Matches whose keys begin with the same letter overlap. */
const matchesOf = (keys, more = {}) =>
  keys.map(key => ({
    key,
    isOpen: true,
    overlaps: keys.filter(x => x !== key && x[0] === key[0]),
    declined: [],
    connected: new Map(),
    ...more[key]
  }));

const referee = (account, more) => ({ account, isRegular: true, isUnavailable: false, elsewhere: 0, ...more });

const suggest = (matches, referees, existing = {}) =>
  Object.fromEntries(suggestReferees({ matches, referees }, new Map(Object.entries(existing))));

test('those with the fewest matches come first, and nobody gets a second before all have one', () => {
  const referees = [referee('ann', { elsewhere: 9 }), referee('bob', { elsewhere: 4 }), referee('cat')];
  assert.deepEqual(suggest(matchesOf(['a', 'b']), referees), { a: 'cat', b: 'bob' });
  assert.deepEqual(suggest(matchesOf(['a', 'b', 'c', 'd']), referees), { a: 'cat', b: 'bob', c: 'ann', d: 'cat' });
});

test('a match stays open if everybody is unavailable, busy, connected, declined or no referee', () => {
  const matches = matchesOf(['a1', 'a2'], { a1: { declined: ['cat'], connected: new Map([['dan', 'Ash']]) } });
  const referees = [
    referee('ann', { isUnavailable: true }),
    ...['bob', 'cat', 'dan'].map(x => referee(x)),
    referee('eve', { isRegular: false })
  ];
  assert.deepEqual(suggest(matches, referees, { a2: 'bob' }), {});
});

test('a match that has been played needs nobody, but keeps its referee busy', () => {
  const matches = matchesOf(['a1', 'a2', 'b'], { a1: { isOpen: false }, b: { isOpen: false } });
  assert.deepEqual(suggest(matches, [referee('ann'), referee('bob', { elsewhere: 5 })], { a1: 'ann' }), { a2: 'bob' });
});

/** The most matches of one kick-off time that can be filled, by trying everything. */
function mostFillable([match, ...rest], referees) {
  if (!match) return 0;
  const withEach = referees
    .filter(x => !match.declined.includes(x.account))
    .map(x => 1 + mostFillable(rest, referees.filter(y => y !== x)));
  return Math.max(mostFillable(rest, referees), ...withEach);
}

test('at one kick-off time it fills as many matches as possible, in any order of referees', () => {
  const accounts = ['ann', 'bob', 'cat', 'dan'];
  const keys = ['a1', 'a2', 'a3', 'a4'];
  const referees = accounts.map(x => referee(x));
  // Each bit says that one referee has declined one match.
  for (let bits = 0; bits < 2 ** 16; bits += 7) {
    const declined = i => accounts.filter((_, j) => bits & (1 << (4 * i + j)));
    const matches = matchesOf(keys, Object.fromEntries(keys.map((x, i) => [x, { declined: declined(i) }])));
    const found = suggest(matches, referees);
    const choices = new Map(Object.entries(found));
    assert.equal(choices.size, mostFillable(matches, referees), `case ${bits}`);
    for (const match of matches.filter(x => choices.has(x.key)))
      assert.deepEqual(findingsOf(match, referee(found[match.key]), choices), []);
    assert.deepEqual(suggest(matches, [...referees].reverse()), found);
  }
});
