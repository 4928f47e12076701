// Merging people, splitting them and marking them as different, with history entries and undo.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { season, startServer } from '../../support/league/club_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('identity')));
after(() => cluster.stop());

async function identities(x) {
  const { people, different } = await x.op('GET', `/v1/pyramids/${x.key}/identities`);
  return [...people.map(y => y.ids.join('=')), ...different.map(y => `${y.person}≠${y.other}`)];
}

async function history(x) {
  const path = `/v1/pyramids/${x.key}/seasons/${season}/history?kinds=PERSON_MERGED,PEOPLE_DISTINGUISHED`;
  return (await x.op('GET', path)).entries;
}

const undo = (x, { undo: { method, path, body } }) => x.op(method, path, JSON.parse(body));

test('a merge joins all ids of both people, and is undone from the history', async () => {
  const x = await new IdentityLeague(server, 'merge').create();
  await x.merge('fir.1', await x.official('oak'));
  await x.merge('ash.1', 'merge/oak');
  await x.merge('fir.1', 'ash.1');
  assert.deepEqual(await identities(x), ['ash.1=fir.1=merge/oak']);
  const [last, first] = await history(x);
  assert.equal(last.text, 'Ann (Fir) was merged with Ann (Ash)');
  assert.equal(first.state, 'CHANGED_SINCE');
  await undo(x, last);
  assert.deepEqual(await identities(x), ['fir.1=merge/oak']);
  await assert.rejects(undo(x, last), /409/);
  const entries = await history(x);
  assert.deepEqual(entries.map(y => y.state), ['UNDOABLE', 'UNDONE', 'UNDOABLE']);
  await undo(x, entries[2]);
  assert.deepEqual(await identities(x), []);
});

test("splitting off the person's own id is undone, and they get it back", async () => {
  const x = await new IdentityLeague(server, 'split').create();
  await x.merge('ash.1', 'elm.1');
  await x.merge('ash.1', 'fir.1');
  await x.identities('splits', { ids: ['ash.1'] });
  assert.deepEqual(await identities(x), ['elm.1=fir.1']);
  await undo(x, (await history(x))[0]);
  assert.deepEqual(await identities(x), ['ash.1=elm.1=fir.1']);
});

test('two people are marked as different, until that is undone or they are merged', async () => {
  const x = await new IdentityLeague(server, 'apart').create();
  const pair = { person: 'fir.1', other: 'ash.1' };
  await x.identities('distinctions', pair);
  await x.identities('distinctions', pair);
  assert.deepEqual(await identities(x), ['ash.1≠fir.1']);
  await x.merge('ash.1', 'fir.1');
  assert.deepEqual(await identities(x), ['ash.1=fir.1']);
  await assert.rejects(x.identities('distinctions', pair), /409 .*Undo the merge first/);
  await x.identities('splits', { ids: ['fir.1'] });
  await undo(x, (await history(x))[2]);
  assert.deepEqual(await identities(x), []);
});

test('wrong ids and too many of them are refused, and change nothing', async () => {
  const x = new IdentityLeague(server, 'wrong');
  for (const other of ['', 'Ann Archer', 'another/admin', 'ash.1']) await assert.rejects(x.merge('ash.1', other), /422/);
  for (let i = 2; i <= 32; ++i) await x.merge('ash.1', `ash.${i}`);
  const full = await identities(x);
  await assert.rejects(x.merge('ash.1', 'ash.33'), /409 .*at most 32/);
  for (const ids of [[], ['elm.1'], ['ash.1', 'elm.1'], ['ash.1', 'ash.1'], full[0].split('=')])
    await assert.rejects(x.identities('splits', { ids }), /409/);
  assert.deepEqual(await identities(x), full);
});
