// An entity's state and history over HTTP: the shell's data, with the shell's rights and audit.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('inspection');
const password = 'correct horse battery staple\n';
const tokens = {};
const address = 'team-manager/en';

async function get(who, name, query) {
  const reply = await fetch(`${front.base}/v1/cluster/${name}?${new URLSearchParams(query)}`, {
    headers: { authorization: `Bearer ${tokens[who]}` }
  });
  return { status: reply.status, body: await reply.json() };
}

const shell = async line => JSON.parse(await front.mustRun('shell', '--format', 'json', '-c', line));

before(async () => {
  await front.start();
  for (const [name, role] of Object.entries({ olga: 'operator', ada: 'league-administrator' })) {
    const [code] = /\S+:\d+:\S+/u.exec(await front.mustRun('account', 'create', name, '--role', role));
    await front.run(password + password, 'account', 'activate', code);
    tokens[name] = (await front.run(password, 'account', 'login', name)).output.trim();
  }
  for (const team of ['ash', 'elm', 'fir', 'oak'])
    await shell(`send team.create league=en.1 team=${team} name=${team}`);
});

after(() => front.stop());

test('the gateway, the shell and the command line give the same data', async () => {
  assert.deepEqual((await get('ada', 'state', { address })).body, await shell(`inspect ${address}`));
  const earlier = (await get('ada', 'state', { address, position: 1 })).body;
  assert.deepEqual(earlier, await shell(`at ${address} 1`));
  assert.match(JSON.stringify(earlier.state), /ash/u);
  assert.doesNotMatch(JSON.stringify(earlier.state), /oak/u);
  const { records } = (await get('ada', 'history', { address })).body;
  assert.deepEqual(records, await shell(`history ${address}`));
  const lines = (await front.mustRun('history', address)).trim().split('\n');
  assert.deepEqual(
    records,
    lines.map(x => JSON.parse(x))
  );
});

test('a history is paged in both directions', async () => {
  const positions = async range =>
    (await get('ada', 'history', { address, limit: 2, ...range })).body.records.map(x => x.position);
  assert.deepEqual(await positions({}), [3, 4]);
  assert.deepEqual(await positions({ to: 1 }), [1]);
  assert.deepEqual(await positions({ from: 2 }), [2, 3]);
  assert.deepEqual(await positions({ from: 5 }), []);
});

test('only operators see accounts, without secrets, and each look at a state is audited', async () => {
  const account = { address: 'identity/olga' };
  for (const name of ['state', 'history']) {
    const { status, body } = await get('olga', name, account);
    assert.equal(status, 200);
    assert.doesNotMatch(JSON.stringify(body), /"hash"/u);
    assert.equal((await get('ada', name, account)).status, 403, "the operator's answer is not shared");
  }
  const actions = (await shell('history audit/cluster')).map(x => x.facts?.[0].acted);
  const looks = actions.filter(x => x?.what === 'inspect identity/olga');
  assert.deepEqual(
    looks.map(x => `${x.who} ${x.result.split(':')[0]}`),
    ['olga ok', 'ada FORBIDDEN']
  );
});

test('wrong addresses and positions are refused', async () => {
  const statuses = {
    '': 422,
    'team/a\0b': 422,
    ['a'.repeat(600)]: 422,
    'team/none': 404,
    none: 404,
    'cluster/map': 403
  };
  for (const name of ['state', 'history'])
    for (const [wrong, status] of Object.entries(statuses))
      assert.equal((await get('olga', name, { address: wrong })).status, status, `${name} ${wrong}`);
  for (const [position, status] of Object.entries({ 0: 422, '-1': 422, x: 422, 99: 404 }))
    assert.equal((await get('olga', 'state', { address, position })).status, status, position);
});
