// What a league shows after an erasure or a change of its privacy rules, and the edition that tells
// devices about it. Also how a person's copy reads.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes } from '../../support/league/club_league.mjs';
import { password, Server } from '../../support/league/privacy_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

const cluster = new RealCluster({ name: 'withdrawals' });
const single = new RealFront('withdrawals');
/** The gateways of the cluster's nodes. */
let gateways;
let server;

before(async () => {
  await cluster.start(3);
  await cluster.account('op', 'operator', password);
  gateways = [1, 2, 3].map(id => new Server(cluster.base(id)));
  [server] = gateways;
  await server.signIn('op');
  for (const other of gateways) other.tokens = server.tokens;
});
after(() => Promise.all([cluster.stop(), single.child && single.stop()]));

const editionAt = async (gateway, x, who) => (await gateway.must(who, 'GET', `/v1/pyramids/${x.key}/edition`)).edition;

/** The edition that every gateway gives, to visitors and to the operator. */
async function editionOf(x) {
  const all = await Promise.all(gateways.flatMap(y => [editionAt(y, x), editionAt(y, x, 'op')]));
  assert.equal(new Set(all).size, 1, String(all));
  return all[0];
}

const hide = (x, name) => x.op('POST', `/v1/leagues/${x.first}/hidden-people`, { name });

const post = (x, title, text) => x.op('POST', `/v1/pyramids/${x.key}/notices`, { title, text, on_home_page: true });

async function erase(x, id) {
  const target = `/v1/pyramids/${x.key}/people/${id}/erasure`;
  await x.op('POST', target, { confirm: id });
  await eventually(async () => (await x.op('GET', target)).stage === 'ERASURE_COMPLETE', 'the erasure');
}

/** Zofia is sent off after scoring in Ash's first match, and is in the line-up for the third. */
async function addZofia(x) {
  const player = { name: 'Zofia Quill', shirt_number: 9, position: 'FW', date_of_birth: '2013-09-09' };
  const { player: key } = await x.op('POST', `/v1/leagues/${x.first}/teams/ash/players`, { player });
  const zofia = { player: key, name: player.name };
  const send = (rest, body) => x.op('POST', x.path(x.first, rest), body);
  await x.setRules(x.first, { line_ups: true, cards: true, registration: true, referees: true, red_card_matches: 3 });
  for (const number of [1, 5]) await send('/line-ups', { number, team: 'ash', players: [zofia] });
  await send('/results', {
    number: 1,
    score: { home: 1, away: 0 },
    goals: [{ team: 'ash', player: player.name, minute: 12 }]
  });
  const cards = [{ ...zofia, team: 'ash', kind: 'RED', minute: 80 }];
  const account = `${x.key}/referee`;
  await x.server.activate(account, await x.op('POST', '/v1/accounts', { account, name: 'Rex Hale', role: 'VIEWER' }));
  await x.op('PUT', x.path(x.first, '/fixtures/1/referee'), { account, name: 'Rex Hale' });
  await x.server.must(account, 'POST', x.path(x.first, '/match-reports'), {
    number: 1,
    account,
    cards,
    text: 'Zofia Quill argued.'
  });
  const registration = { team: 'ash', players: [zofia] };
  await x.server.must(await x.official('ash'), 'POST', x.path(x.first, '/registrations'), registration);
  await becomes(async () => (await x.op('GET', x.path(x.first, '/goals'))).matches.length, 1);
  return key;
}

test('each withdrawal gives a new edition at every gateway, and nothing else does', async () => {
  const x = await new IdentityLeague(server, 'editions').create();
  const other = await new IdentityLeague(server, 'other').create();
  const [first, othersEdition] = [await editionOf(x), await editionOf(other)];
  assert.match(first, /^[0-9a-f]{32}$/u);
  assert.notEqual(first, othersEdition, 'equal rules must not give equal editions');
  const key = await addZofia(x);
  const { notice } = await post(x, 'Pitches', 'All are open.');
  assert.equal(await editionOf(x), first);

  const league = `/v1/leagues/${x.first}`;
  const publish = published => () =>
    x.op('PATCH', `${league}/rules`, { disclosure: { competitions: [{ league: x.second, published }] } });
  const changes = {
    'a hidden name': () => hide(x, 'Bea'),
    'no names': () => x.op('PATCH', `${league}/site`, { people: 'NO_NAMES' }),
    'names again': () => x.op('PATCH', `${league}/site`, { people: 'FULL_NAMES' }),
    'no names again': () => x.op('PATCH', `${league}/site`, { people: 'NO_NAMES' }),
    'a struck text': () => x.op('POST', `${league}/struck-texts`, { text: 'are open' }),
    'a removed notice': () => x.op('DELETE', `/v1/pyramids/${x.key}/notices/${notice}`),
    'fixtures only': publish('FIXTURES_ONLY'),
    'results again': publish('FIXTURES_AND_RESULTS'),
    'fixtures only again': publish('FIXTURES_ONLY'),
    'a merge': () => x.merge('birch.1', 'cedar.1'),
    'an erasure': () => erase(x, key)
  };
  const seen = [first];
  for (const [what, change] of Object.entries(changes)) {
    await change();
    const edition = await editionOf(x);
    assert.ok(!seen.includes(edition), what);
    seen.push(edition);
  }
  assert.equal(await editionOf(other), othersEdition);

  await x.op('PATCH', `${league}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
  const target = `/v1/pyramids/${x.key}/edition`;
  const stranger = await other.official('ash');
  for (const gateway of gateways) {
    await becomes(async () => (await gateway.ask(undefined, 'GET', target)).status, 401);
    assert.equal((await gateway.ask(stranger, 'GET', target)).status, 403);
    assert.ok(!seen.includes(await editionAt(gateway, x, `${x.key}/ash`)));
  }
  assert.equal((await server.ask(undefined, 'GET', '/v1/pyramids/Not%20a%20key/edition')).status, 422);
});

test('a restore brings no edition back from before an erasure, and repeats none', async () => {
  await single.start('--public-reads');
  const own = new Server(single.base);
  const [, code] = /first\/(\S+)/u.exec(await single.firstLink());
  await own.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
  await own.signIn('op');
  const x = await new IdentityLeague(own, 'restored').create();
  const key = await addZofia(x);
  const withZofia = await editionAt(own, x);
  await single.mustRun('backup', 'backups');
  const moment = new Date().toISOString();
  await erase(x, key);
  const erased = await editionAt(own, x);
  await hide(x, 'Ann');
  const withoutAnn = await editionAt(own, x);
  await single.mustRun('backup', 'backups');

  await single.kill();
  single.data = path.join(single.folder, 'restored');
  await single.mustRun('restore', 'backups', '--at', moment);
  await single.start('--public-reads');
  await own.signIn('op');
  assert.equal(await editionAt(own, x), erased);
  await hide(x, 'Bea');
  assert.equal(new Set([withZofia, erased, withoutAnn, await editionAt(own, x)]).size, 4);
});

test('an erased player is not suspended, registered or picked, and emptied texts are not shown', async () => {
  const x = await new IdentityLeague(server, 'erased').create();
  const key = await addZofia(x);
  await x.op('POST', x.path(x.first, '/suspensions'), { team: 'ash', player: 'ash.2', name: 'Bea', matches: 1 });
  await post(x, 'Well done Zofia Quill', 'Zofia Quill scored.\n\nThank you, Zofia Quill!');
  await post(x, 'Awards', 'Zofia Quill won.\nThe dinner is on Friday.');
  await post(x, 'Struck', '');
  await x.op('POST', `/v1/leagues/${x.first}/struck-texts`, { text: 'Struck' });
  const shown = async () => {
    const [league, club] = [await x.desk(x.first), await x.desk(x.first, '?team=ash')];
    const titles = async (who, rest) =>
      (await server.must(who, 'GET', `/v1/pyramids/${x.key}/${rest}`)).notices.map(y => y.title);
    return {
      suspended: [league, club].map(desk => desk.suspensions.map(y => y.name).sort()),
      registrations: [league, club].map(desk => desk.registrations.length),
      lineUps: club.line_ups.map(y => y.number),
      unread: league.sheets.filter(y => y.unread).length,
      home: await titles(undefined, 'home'),
      board: await titles('op', 'club-notices')
    };
  };
  await becomes(shown, {
    suspended: Array(2).fill(['Bea', 'Zofia Quill']),
    registrations: [1, 1],
    lineUps: [1, 5],
    unread: 1,
    home: ['Awards', 'Well done Zofia Quill'],
    board: ['Struck', 'Awards', 'Well done Zofia Quill']
  });
  await erase(x, key);
  await becomes(shown, {
    suspended: [['Bea'], ['Bea']],
    registrations: [0, 0],
    lineUps: [1],
    unread: 0,
    home: ['Awards'],
    board: ['Struck', 'Awards']
  });
});

test("a child's HTML copy has names and words, where the JSON has keys", async () => {
  const x = await new IdentityLeague(server, 'vy').create();
  const key = await addZofia(x);
  await x.op('PATCH', `/v1/leagues/${x.first}/teams/ash/players/9`, { player: { shirt_number: 14 } });
  await x.op('POST', `/v1/leagues/${x.first}/hidden-people`, { name: 'Zofia Quill', team: 'ash', player: key });
  const { transfer } = await x.transfer(key, 'ash', 'birch');
  const target = `/v1/pyramids/vy/people/${key}/export`;
  await becomes(async () => (await x.op('GET', `/v1/leagues/${x.first}/transfers/${transfer}`)).state, 'COMPLETED');
  const copy = await x.op('GET', target + '.json');
  assert.deepEqual([copy.league, copy.summary.line_ups[1].status], ['vy', 'STARTED']);
  assert.ok(copy.records.some(y => y.type === 'Card' && y.fields.player === key));

  const include = (await x.op('GET', `/v1/pyramids/vy/people/${key}`)).mentions.map(y => y.id).join();
  const textIn = async language => {
    const { text } = await server.ask('op', 'GET', `${target}.html?language=${language}&include=${include}`);
    return text
      .slice(text.indexOf('<body>'))
      .replace(/<\/(b|li|p|h\d)>/gu, '\n')
      .replace(/<[^>]*>/gu, '');
  };
  const english = await textIn('en');
  for (const expected of [
    /what Valley League had stored about Zofia Quill on \d+ \w+ \d{4}/u,
    /Date of birth: 9 September 2013/u,
    /29 September 2024: Ash v Elm\n.*Status: Starting line-up/u,
    /Position: Forward · Shirt number: 9\n/u,
    /Shirt number: 14/u,
    /Type: Red card · Minute: 80/u,
    /From: Ash · To: Birch/u,
    /Name hidden from the public/u,
    /Reason: red card on 1 September 2024/u,
    /Division 1 2024-25: Zofia Quill was transferred out to Birch\./u,
    /Zofia Quill argued\./u
  ])
    assert.match(english, expected);
  assert.doesNotMatch(english, /Started|Other (entries|detail)/u);
  for (const text of [english, await textIn('de')]) {
    assert.doesNotMatch(
      text,
      /\b(vy|ash|birch|true|false)\b|[a-z][A-Z]|[a-z]\.[a-z0-9]|[_{}]|[A-Z]{4}|\d{4}-\d\d-\d\d/u
    );
    assert.ok(!text.includes(transfer));
  }
});
