// Notices, the privacy notice and the legal notice: who reads them, and their history.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, TownLeague, year } from '../../support/league/town_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';

const visitor = undefined;
let front;
let server;

const statusOf = async (...request) => (await server.ask(...request)).status;

/** Creates a league that only the calling case uses, and gives the requests about it. */
async function newLeague(key) {
  const town = await new TownLeague(server, key).create();
  await addAccount(server, 'op', `${key}/admin`, 'LEAGUE_ADMINISTRATOR');
  const at = `/v1/pyramids/${key}`;
  const send = (...request) => server.must(`${key}/admin`, ...request);
  return {
    town,
    at,
    send,
    post: body => send('POST', `${at}/notices`, { on_home_page: true, ...body }),
    titles: async (who, list) => (await server.must(who, 'GET', `${at}/${list}`)).notices.map(x => x.title),
    newestEntry: async () => (await send('GET', `${at}/seasons/${year}/history`)).entries[0],
    undo: ({ undo: { method, path, body } }) => send(method, path, body ? JSON.parse(body) : undefined)
  };
}

/** Posts notice 1 on the home page, and notice 2 only by email. */
async function postTwo(post) {
  await post({ title: 'Frost' });
  await post({ title: 'Gate code', on_home_page: false, email: true });
}

before(async () => ({ front, server } = await startServer('notices')));

after(() => front.stop());

test('a notice that is only emailed reaches the league’s clubs and nobody else', async () => {
  const { at, post, titles } = await newLeague('town');
  await new TownLeague(server, 'city').create();
  await addAccount(server, 'op', 'town/coach', 'TEAM_OWNER', { teams: ['ash'] });
  await addAccount(server, 'op', 'town/referee', 'VIEWER');
  await addAccount(server, 'op', 'city/coach', 'TEAM_OWNER', { teams: ['ash'] });
  await post({ title: ' Frost ', text: 'Pitches are closed.\r\n\r\nStay warm.\n' });
  await post({ title: 'Gate code', text: 'It is 4711.', on_home_page: false, email: true });
  const [frost] = (await server.must(visitor, 'GET', `${at}/notices`)).notices;
  assert.deepEqual([frost.title, frost.text], ['Frost', 'Pitches are closed.\n\nStay warm.']);
  assert.deepEqual(await titles('town/coach', 'club-notices'), ['Gate code', 'Frost']);
  for (const who of [visitor, 'town/referee', 'city/coach']) {
    assert.deepEqual([await titles(who, 'notices'), await titles(who, 'home')], [['Frost'], ['Frost']]);
    assert.equal(await statusOf(who, 'GET', `${at}/club-notices`), who ? 403 : 401);
    assert.doesNotMatch(await server.readEvents(who), /Gate code|4711/);
  }
  const exported = async (...options) => (await front.run('', 'export', '-', ...options)).output;
  assert.match(await exported(), /It is 4711/);
  assert.doesNotMatch(await exported('--public'), /Gate code|It is 4711/);
});

test('invalid notices are refused with the reason, and change nothing', async () => {
  const { town, at, post, titles } = await newLeague('invalid');
  await postTwo(post);
  const refused = async body => (await town.refusal('POST', `${at}/notices`, { on_home_page: true, ...body })).detail;
  assert.match(await refused({ title: ' ' }), /title must not be empty/);
  assert.match(await refused({ title: 'Long', text: 'é'.repeat(4001) }), /4,?001 characters, but the limit is 4,?000/);
  assert.match(await refused({ title: 'Bell', text: '\u0007' }), /cannot be shown/);
  assert.match(await refused({ title: 'Unread', on_home_page: false }), /Choose to show/);
  assert.equal(await statusOf('op', 'PATCH', `${at}/notices/99`, { title: 'New', restore: {} }), 404);
  assert.deepEqual(await titles('op', 'club-notices'), ['Gate code', 'Frost']);
});

test('posting, editing and removing are in the history, and each can be undone', async () => {
  const { town, at, send, post, titles, newestEntry, undo } = await newLeague('undone');
  await postTwo(post);
  const { notice, revision } = await post({ title: 'Meeting', text: 'On Monday.' });
  await send('PATCH', `${at}/notices/${notice}`, { text: 'On Tuesday.', revision });
  assert.equal(await statusOf('op', 'PATCH', `${at}/notices/${notice}`, { text: 'Late', revision }), 409);
  const edited = await newestEntry();
  assert.equal(edited.text, 'The notice "Meeting" was edited');
  await undo(edited);
  assert.equal((await send('GET', `${at}/notices`)).notices[0].text, 'On Monday.');

  const before = await send('GET', `${at}/club-notices`);
  await send('DELETE', `${at}/notices/2`);
  assert.deepEqual(await titles('op', 'club-notices'), ['Meeting', 'Frost']);
  await undo(await newestEntry());
  assert.deepEqual(await send('GET', `${at}/club-notices`), before);

  await post({ title: 'Mistake' });
  await undo(await newestEntry());
  assert.deepEqual(await send('GET', `${at}/club-notices`), before);
  await send('GET', `${town.at(1)}/changes`);
});

test('the home page has the newest notices, shortened; the list has them all in pages, up to the limit', async () => {
  const { town, at, post } = await newLeague('busy');
  await postTwo(post);
  for (let i = 3; i < 200; ++i) await post({ title: `Notice ${i}` });
  await post({ title: 'Long', text: `${'word '.repeat(54)}https://example.org/a/long/address` });
  const home = await server.must(visitor, 'GET', `${at}/home`);
  assert.deepEqual([home.notices.length, home.more_notices], [3, true]);
  assert.match(home.notices[0].text, /word …$/);
  assert.match((await town.refusal('POST', `${at}/notices`, { title: 'More', email: true })).detail, /at most 200/);
  const all = [];
  let next = 0;
  do {
    const page = await server.must(visitor, 'GET', `${at}/notices?before=${next}`);
    all.push(...page.notices.map(x => x.title));
    next = page.next;
  } while (next);
  assert.deepEqual([all.length, new Set(all).size, all.at(-1)], [199, 199, 'Frost']);
});

test('the legal texts can be read in a private league, but not in a removed one', async () => {
  const { town, at, send, newestEntry, undo } = await newLeague('private');
  await new TownLeague(server, 'removed').create();
  const flags = async () => {
    const site = await send('GET', '/v1/leagues/private.1/site');
    assert.doesNotMatch(JSON.stringify(site), /We store/);
    return [site.has_privacy_notice, site.has_legal_notice];
  };
  const legal = key => server.must(visitor, 'GET', `/v1/pyramids/${key}/legal`);
  const { revision } = await legal('private');
  await send('PATCH', `${at}/legal`, { privacy_notice: 'We store names.', revision });
  assert.equal(await statusOf('op', 'PATCH', `${at}/legal`, { legal_notice: 'Late', revision }), 409);
  await send('PATCH', `${at}/legal`, { legal_notice: 'Ann Archer' });
  assert.deepEqual(await flags(), [true, true]);
  const entry = await newestEntry();
  assert.equal(entry.text, 'The legal notice was changed');
  await undo(entry);
  assert.deepEqual(await flags(), [true, false]);

  await send('PATCH', '/v1/leagues/private/rules', { disclosure: { audience: 'OWN_ACCOUNTS' } });
  assert.equal(await statusOf(visitor, 'GET', `${at}/notices`), 401);
  assert.equal((await legal('private')).privacy_notice, 'We store names.');

  await town.send('PATCH', '/v1/pyramids/removed/legal', { legal_notice: 'Bea Brook' });
  for (const division of [1, 2]) await town.send('DELETE', `/v1/leagues/removed.${division}/seasons/${year}`);
  assert.deepEqual(await legal('removed'), await legal('nope'));
});
