// The directory of people, duplicates, export and erasure on a running server.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { tracesIn } from '../../support/storage/file_traces.mjs';
import { accountPath, addAccount, claimAccount, serveOldLeagues } from '../../support/league/old_leagues.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('people');
const admin = 'u14/admin';
const people = '/v1/pyramids/u14/people';
const season = '/v1/leagues/u14/seasons/2026-27';
/** @type {import('../../support/league/privacy_league.mjs').Server} */
let server;

const must = (method, target, body) => server.must(admin, method, target, body);
const statusOf = async (who, method, target, body) => (await server.ask(who, method, target, body)).status;
const search = async name => (await must('POST', `${people}/search`, { name })).people;
const command = (...words) => front.run('', 'person', ...words, '--league', 'u14');
const pairsOf = async name =>
  (await must('GET', '/v1/pyramids/u14/duplicates')).pairs.filter(x => x.first.name === name);

/** Resolves to the player's key and the answer's warning. */
async function add(team, name, born, who = admin, league = 'u14') {
  const reply = await fetch(`${front.base}/v1/leagues/${league}/teams/${team}/players`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens[who]}`, 'content-type': 'application/json' },
    body: JSON.stringify({ player: { name, date_of_birth: born } })
  });
  const { player, shirt_number: shirt } = await reply.json();
  assert.ok(player);
  return { key: player, shirt, warning: reply.headers.get('touchline-warning') };
}

async function erase(id, also = []) {
  const path = `${people}/${id}/erasure`;
  const started = await must('POST', path, { confirm: id, also });
  await eventually(async () => (await must('GET', path)).stage === 'ERASURE_COMPLETE', 'the erasure');
  return started;
}

before(async () => {
  server = await serveOldLeagues(front);
  await addAccount(server, 'op', admin, 'LEAGUE_ADMINISTRATOR', { name: 'Ada Lockwood' });
  await claimAccount(server, 'u14/elm');
});

after(() => front.stop());

test('the page cannot erase anyone, or release them, until the upgrade is finished', async () => {
  const { key } = await add('ash', 'Early Bird', '2012-02-02');
  const refused = await server.ask(admin, 'POST', `${people}/${key}/erasure`, { confirm: key });
  assert.match(refused.text, /upgrade finish/u);
  assert.equal((await search('early'))[0].left, '');
  const { status, errors } = await command('erase', '--id', key, '--yes');
  assert.equal(status, 0, errors);
  assert.deepEqual(await search('early'), []);
  assert.match((await command('erase', '--id', key, '--yes')).output, /already been erased/u);
});

test('a likely duplicate is flagged, without telling a club whose player it is', async () => {
  const first = await add('ash', 'Renée Tallis', '2012-03-04');
  await must('DELETE', `/v1/leagues/u14/teams/ash/players/${first.shirt}`);
  assert.equal((await add('oak', 'Renée Tallis', '2012-03-05')).warning, null);
  const second = await add('elm', 'tallis, renee', '2012-03-04', 'u14/elm');
  assert.match(second.warning, /already be on record/u);
  assert.doesNotMatch(second.warning, /ash|2012|tallis/iu);
  assert.deepEqual(await server.must('u14/elm', 'GET', '/v1/leagues/u14/teams/elm/duplicates'), { players: [second.key] });
  for (const target of ['/v1/leagues/u14/teams/ash/duplicates', '/v1/pyramids/u14/duplicates', people])
    assert.equal(await statusOf('u14/elm', 'GET', target), 403);
  const [pair] = await pairsOf('Renée Tallis');
  assert.deepEqual([pair.first.player, pair.first.has_left, pair.second.player], [first.key, true, second.key]);
  assert.notEqual((await must('GET', `${people}/${first.key}`)).person.left, '');

  await must('POST', '/v1/pyramids/u14/identities/merges', { person: second.key, other: first.key });
  assert.deepEqual(await pairsOf('Renée Tallis'), []);
  const { person } = await must('GET', `${people}/${first.key}`);
  assert.deepEqual([person.id, person.left, person.teams.length], [second.key, '', 2]);
});

test('namesakes are listed, and only the chosen one is erased', async () => {
  const found = await search('ren tal');
  const { status, errors } = await command('erase', '--name', 'Renee Tallis', '--yes');
  assert.equal(status, 1);
  for (const { id } of found) assert.ok(errors.includes(id), errors);
  await erase(found.find(x => x.date_of_birth === '2012-03-04').id);
  assert.deepEqual((await search('tallis')).map(x => x.date_of_birth), ['2012-03-05']);
  assert.deepEqual(tracesIn(front.data, ['2012-03-04', 'tallis, renee']), []);
});

test('one name and date of birth are one person, unless they are marked as different', async () => {
  const twins = [await add('ash', 'Kit Marlow', '2012-06-07'), await add('oak', 'Kit Marlow', '2012-06-07')];
  const decision = { person: twins[0].key, other: twins[1].key };
  await must('POST', '/v1/pyramids/u14/identities/distinctions', decision);
  assert.deepEqual(await pairsOf('Kit Marlow'), []);
  assert.equal((await search('marlow')).length, 2);
  assert.match((await command('erase', '--name', 'Kit Marlow', '--yes')).errors, /2 people have this name/u);

  await must('POST', '/v1/pyramids/u14/identities/distinctions', { ...decision, forget: true });
  await must('PATCH', `/v1/leagues/u14/teams/ash/players/${twins[0].shirt}`, { player: { name: 'Kit Marlowe' } });
  await must('PATCH', `/v1/leagues/u14/teams/ash/players/${twins[0].shirt}`, { player: { name: 'Kit Marlow' } });
  assert.equal((await pairsOf('Kit Marlow')).length, 1);
  assert.equal((await command('erase', '--name', 'kit marlow', '--yes')).status, 0);
  assert.deepEqual(tracesIn(front.data, ['Marlow', '2012-06-07']), []);
  assert.deepEqual(await pairsOf('Kit Marlow'), []);
});

test('a scorer without a key is found, and other people are left out of the export', async () => {
  const [match] = (await must('GET', `${season}/fixtures`)).fixtures;
  const { number, home, away } = match;
  const goals = [{ team: home, player: 'Otto <b>Vance', minute: 3 }];
  await must('POST', `${season}/results`, { number, home, away, score: { home: 1, away: 0 }, goals });
  await add('ash', 'Mina Holt', '2012-08-09');
  for (const reason of ['Otto <b>Vance pushed Mina Holt', 'Otto was rude'])
    await must('POST', '/v1/leagues/u14/teams/ash/fines', { amount: { minor_units: 1, currency: 'GBP' }, reason });
  const [{ id }] = await eventually(() => search('vance').then(x => x.length > 0 && x), 'the scorer');
  assert.doesNotMatch(id, /otto|vance/iu);
  const [mention] = (await must('GET', `${people}/${id}`)).mentions;
  const { summary } = await must('GET', `${people}/${id}/export.json?include=${mention.id}`);
  assert.deepEqual([summary.goals.length, summary.texts[0].text], [1, 'Otto <b>Vance pushed [another person]']);
  const { text } = await server.ask(admin, 'GET', `${people}/${id}/export.html?language=de&include=${mention.id}`);
  assert.match(text, /Otto &lt;b&gt;Vance.*<h2>Tore<\/h2>/su);
  assert.doesNotMatch(text, /Mina|<b>Vance/u);

  const preview = also => must('POST', `${people}/${id}/erasure-preview`, { also });
  assert.ok((await preview([])).possible_texts.includes('Otto was rude'));
  assert.ok((await preview(['Otto'])).texts.includes('Otto was rude'));
  const table = await must('GET', `${season}/table`);
  await erase(id, ['Otto']);
  assert.deepEqual(await must('GET', `${season}/table`), table);
  assert.match((await server.ask(admin, 'GET', `${season}/goals`)).text, /Removed player/u);
  assert.deepEqual(tracesIn(front.data, ['Otto', 'Vance']), []);
  assert.equal((await must('POST', `${people}/${id}/erasure`, { confirm: id })).stage, 'ERASURE_COMPLETE');
});

test('a referee loses their account and their coming appointments', async () => {
  const details = { name: 'Ruth Okafor', contact: '0170 123 456', mail: 'okafor@example.org' };
  await addAccount(server, admin, 'u14/ref', 'VIEWER', details);
  await must('PATCH', `${season}/desk`, { rules: { referees: true } });
  await must('PUT', `${season}/fixtures/2/referee`, { account: 'u14/ref', name: 'R. Okafor' });
  const [{ id, roles }] = await search('okafor');
  assert.deepEqual(roles, ['referee']);
  assert.equal((await must('GET', `${people}/${id}`)).summary.appointments.length, 1);
  const preview = await must('POST', `${people}/${id}/erasure-preview`, {});
  assert.deepEqual([preview.replacement, preview.deleted_accounts], ['Removed person', ['u14/ref']]);
  await erase(id);
  assert.deepEqual(tracesIn(front.data, ['Okafor', 'okafor', '0170 123 456']), []);
  assert.equal(await statusOf('u14/ref', 'GET', `${season}/table`), 401);
  assert.deepEqual((await must('GET', `${season}/referees/u14%2Fref`)).appointments ?? [], []);
});

test('a club keeps an account that was handed on', async () => {
  await must('PATCH', accountPath('u14/elm'), { name: 'Gwen Pryce', contact: '0171 000 111' });
  await must('PATCH', accountPath('u14/elm'), { name: 'Ian Doyle', contact: '0171 000 222' });
  const [former] = await search('pryce');
  assert.notEqual(former.left, '');
  assert.doesNotMatch((await server.ask(admin, 'GET', `${people}/${former.id}/export.json`)).text, /Doyle|000 222/u);
  await erase(former.id);
  assert.deepEqual(tracesIn(front.data, ['Pryce', '0171 000 111']), []);
  const { name, contact } = await server.must('u14/elm', 'GET', accountPath('u14/elm'));
  assert.deepEqual([name, contact], ['Ian Doyle', '0171 000 222']);
});

test('a relative who takes an account over is not erased with its former holder', async () => {
  await must('PATCH', accountPath('u14/elm'), { name: 'Nora Doyle', contact: '0171 000 333' });
  await must('POST', `${accountPath('u14/elm')}/invitations`, {});
  const [former] = await search('ian doyle');
  await erase(former.id);
  assert.deepEqual(tracesIn(front.data, ['Ian Doyle', '0171 000 222']), []);
  const { name, contact } = await must('GET', accountPath('u14/elm'));
  assert.deepEqual([name, contact], ['Nora Doyle', '0171 000 333']);
});

test('bad requests change nothing', async () => {
  const [{ id: own }] = await search('lockwood');
  const [{ id }] = await search('holt');
  for (const [status, target, body] of [
    [409, `${own}/erasure`, { confirm: own }],
    [422, `${id}/erasure`, {}],
    [422, `${id}/erasure`, { confirm: id, also: ['a'] }],
    [422, `${id}/erasure`, { confirm: id, also: 'Mina' }],
    [422, `${id}/erasure`, { confirm: id, other: '' }],
    [422, 'search', { after: 'x' }],
    [404, 'nobody/erasure', { confirm: 'nobody' }]
  ])
    assert.equal(await statusOf(admin, 'POST', `${people}/${target}`, body), status, JSON.stringify(body));
  assert.equal(await statusOf(admin, 'GET', `${people}/${id}/erasure`), 404);
});

test('the list has every person once, across its pages', async () => {
  const ids = [];
  let page = { next: '' };
  do {
    page = await server.must('op', 'GET', `/v1/pyramids/u12/people?after=${page.next}`);
    ids.push(...page.people.map(x => x.id));
  } while (page.next);
  assert.ok(ids.length > 50);
  assert.deepEqual([ids.length, new Set(ids).size], [page.total, page.total]);
});

test('after these changes, the view has the same people as the records', async () => {
  const { key, shirt } = await add('ash', 'Tam Quill', '2012-09-09');
  assert.equal((await search('quill')).length, 1);
  await must('PATCH', `/v1/leagues/u14/teams/ash/players/${shirt}`, { player: { name: 'Tam Rowan' } });
  await must('DELETE', `/v1/leagues/u14/teams/ash/players/${shirt}`);
  const [former] = await search('quill');
  assert.deepEqual([former.id, former.name, former.left !== ''], [key, 'Tam Rowan', true]);

  const stored = JSON.parse((await command('list', '--format', 'json')).output).people;
  for (const person of stored) delete person.duplicates;
  const page = await must('GET', people);
  assert.deepEqual([page.total, page.people], [stored.length, stored.slice(0, 50)]);
});

test('a player who came with a joined league is erased in both', async () => {
  const { key } = await add('ash', 'Nils Overby', '2010-10-11', 'op', 'u16');
  const divisions = [{ league: 'u16', name: 'Under 16', tier: 1, age_group: 'U16' }];
  await server.must('op', 'POST', '/v1/pyramids/u14/joined-leagues', { joining: 'u16', divisions });
  assert.deepEqual((await search('overby')).map(x => x.id), [`u16~${key}`]);
  for (const league of ['u14', 'u16'])
    await server.must('op', 'POST', `/v1/leagues/${league}/seasons/2026-27/end`, { how: 'WITHOUT_RESULT' });
  const rollover = '/v1/pyramids/u14/seasons/2026-27/rollover';
  const plan = await eventually(async () => {
    const made = await must('POST', `${rollover}/preview`, {});
    return !made.issues.some(x => x.blocks) && made;
  }, 'the end of the season');
  await must('POST', rollover, { fingerprint: plan.fingerprint });
  const found = await eventually(() => search('overby').then(x => x[0].teams.length === 2 && x), 'the new team');
  assert.equal(found.length, 1);
  await erase(`u16~${key}`);
  assert.deepEqual(tracesIn(front.data, ['Overby', '2010-10-11']), []);
  assert.equal((await front.run('', 'audit')).status, 0);
  assert.doesNotMatch(front.said, /Overby|Okafor|Tallis|Vance|Pryce/u);
});
