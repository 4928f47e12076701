// The page's match rules agree with the cases that the server's are tested against.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { load } from './prepared_page.mjs';

const textOf = path => readFileSync(new URL(path, import.meta.url), 'utf8');

const page = { ...(await load('shared/match_rules.js')), ...(await load('shared/result_rules.js')) };
const { rules, matches, scores } = JSON.parse(textOf('../../data/match_rules.json'));

test('a match is open, void, struck and counted as on the server', () => {
  assert.ok(matches.length > 0);
  for (const { name, match, open, void: isVoid, struck, counts } of matches)
    assert.deepEqual(
      [
        page.isOpen(match),
        page.isVoid(match),
        page.isStruck(match, rules),
        page.countsInTable(match, rules)
      ],
      [open, isVoid, struck, counts],
      name
    );
});

test('an abandoned match needs a date for its replay', () => {
  const needs = (state, date) => page.needsDate({ state, date });
  assert.deepEqual(
    [needs('ABANDONED', '2026-10-04'), needs('POSTPONED', ''), needs('SCHEDULED', '2026-10-04'), needs('VOID', '')],
    [true, true, false, false]
  );
});

test('a knock-out match can have a shoot-out, but a group match cannot', () => {
  const allows = match => page.allowsShootout(match, {});
  assert.deepEqual([allows({ stage: 1, tie: 1 }), allows({ stage: 1, group: 1 })], [true, false]);
});

test('a cup match that never had a date takes a result, unlike a postponed one', () => {
  const takes = match => page.takesResult({ state: 'POSTPONED', ...match });
  assert.deepEqual(
    [takes({ stage: 1 }), takes({ stage: 1, postponed_from: '2026-10-04' }), takes({})],
    [true, false, false]
  );
});

test('scores are the same as on the server', () => {
  assert.ok(scores.length > 0);
  for (const { a, b, same } of scores)
    assert.equal(page.isSameScore(a, b), same, JSON.stringify([a, b]));
});
