// The search over many leagues gives what a comparison with every league and team would give.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { ReplicaCluster } from '../../support/cluster/replica_cluster.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';

// With five gateways, each has to read some leagues from the others.
const cluster = new ReplicaCluster('search');
const vocabulary = ['ash', 'ashton', 'bay', 'bayern', 'elm', 'united', 'town', 'u12', 'rovers'];
const leagues = [];
let server;

let seed = 7;
const draw = count => (seed = (seed * 48271) % 2147483647) % count;
const drawName = () => Array.from({ length: 1 + draw(2) }, () => vocabulary[draw(vocabulary.length)]).join(' ');
const send = (...request) => server.must('op', ...request);

async function addLeague() {
  const key = `l${draw(1000)}-${leagues.length}`;
  const names = new Set();
  while (names.size < 3) names.add(drawName());
  const teams = [...names].map((name, i) => ({ team: `t${i}`, name }));
  const league = { key, name: drawName(), teams, isPrivate: false };
  for (const team of teams) await send('POST', `/v1/leagues/${key}/teams`, team);
  const fixtures = [{ number: 1, date: '2026-09-06', home: 't0', away: 't1' }];
  await send('POST', `/v1/leagues/${key}/seasons/2026-27/fixtures`, { league_name: league.name, teams, fixtures });
  leagues.push(league);
  if (draw(3) === 0) await togglePrivacy(league);
}

function togglePrivacy(league) {
  league.isPrivate = !league.isPrivate;
  const audience = league.isPrivate ? 'OWN_ACCOUNTS' : 'BY_FRONT';
  return send('PATCH', `/v1/leagues/${league.key}/rules`, { disclosure: { audience } });
}

function expected(query, own) {
  const words = query.split(' ').filter(Boolean);
  const has = (name, word) => name.split(' ').some(x => x.startsWith(word));
  const sortable = name => name.replaceAll(' ', '-');
  const found = [];
  for (const { key, name, teams } of leagues.filter(x => !x.isPrivate || x.key === own)) {
    if (words.every(x => has(name, x))) found.push([`league-${sortable(name)},${key}`, key]);
    for (const team of teams)
      if (words.some(x => has(team.name, x)) && words.every(x => has(team.name, x) || has(name, x)))
        found.push([`team-${sortable(team.name)},-${sortable(name)},${key},${team.team}`, `${key}/${team.team}`]);
  }
  return found.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, id]) => id);
}

async function searched(node, query, who) {
  const headers = who ? { authorization: `Bearer ${server.tokens[who]}` } : {};
  const found = [];
  let next = '';
  do {
    const reply = await cluster.get(node, `/v1/search?${new URLSearchParams({ q: query, after: next })}`, headers);
    assert.equal(reply.status, 200, reply.text);
    const page = JSON.parse(reply.text);
    found.push(...page.results.map(x => (x.team ? `${x.pyramid}/${x.team}` : x.pyramid)));
    next = page.next;
  } while (next);
  return found;
}

async function compareAll(node, own) {
  for (const query of ['', 'a', 'ash', 'ashton', 'u', 'bay united', 'town r', 'elm ash u12', 'oak'])
    assert.deepEqual(await searched(node, query, own && `${own}/admin`), expected(query, own), `"${query}"`);
}

before(async () => {
  await cluster.start(5);
  server = await cluster.signIn();
  for (let i = 0; i < 48; ++i) await addLeague();
});

after(() => cluster.stop());

test('all pages of a search have the readable matches in order', async () => {
  assert.ok(expected('a').length > 25 && expected('').length > 25, 'there are several pages');
  await compareAll(2);
  const { key } = leagues.find(x => x.isPrivate);
  await addAccount(server, 'op', `${key}/admin`, 'LEAGUE_ADMINISTRATOR');
  await compareAll(3, key);
});

test('the next search at any gateway has each change', async () => {
  for (let i = 0; i < 6; ++i) {
    await togglePrivacy(leagues[draw(leagues.length)]);
    await addLeague();
    await compareAll(2 + (i % 2));
  }
});
