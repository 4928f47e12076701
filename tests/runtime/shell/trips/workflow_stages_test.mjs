// What an operator sees of children, of a cancellation that waits, and of the flows of open workflows.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../../support/cluster/real_node.mjs';
import { RealFront } from '../../../support/front/real_front.mjs';
import { TripsServer } from '../../../support/front/trips_server.mjs';

const stateOf = async (trips, id) => (await trips.json(`flow ${id}`)).state;
const idsOf = page => page.flows.map(x => x.id);

async function sleepingFlow(trips) {
  await trips.book(['short'], 1);
  await trips.untilTotal('stay/short --waiting-for signal', 1);
  assert.match(await trips.shell('flow book-short'), /: running;[^]*Waiting for the workflow stay\/short to end/);
  const offline = JSON.parse(await trips.server.mustRun('flows', '--format', 'json'));
  for (const page of [await trips.json('flows'), offline]) {
    assert.deepEqual(idsOf(page), ['book-short']);
    assert.deepEqual(page.counts['stay.book'], { completed: 0, running: 1, overdue: 0, lost_a_step: 0 });
    assert.equal(page.warning, undefined);
  }
  assert.ok(!idsOf(await trips.json('flows --state completed')).includes('book-short'));

  await trips.shell('cancel stay/short');
  await trips.untilTotal('stay/short --stage cancelled', 1);
  assert.equal(await stateOf(trips, 'book-short'), 'completed');
  await trips.shell('rerun stay/short');
  await trips.untilTotal('stay/short --waiting-for signal', 1);
  assert.deepEqual(
    (await trips.json('flows')).flows.map(x => x.message),
    ['entity.rerun']
  );
  assert.equal(await stateOf(trips, 'book-short'), 'completed');

  await trips.shell('delete stay/short');
  assert.deepEqual(idsOf(await trips.json('flows')), []);
}

async function children(trips) {
  await trips.shell('send trip.plan trip=coast --id plan');
  await trips.untilTotal('stay/coast-out --waiting-for signal', 1);
  const text = await trips.shell('workflows');
  assert.match(text, /\nstay\/coast-out +running .* signal stay\.leave +trip\/coast\n/);
  assert.match(text, /\ntrip\/coast +running .* 2 +child stay\/coast-out *\n/);
  for (const awaited of ['child', 'stay.book', 'stay/coast-*'])
    assert.equal((await trips.json(`workflows --waiting-for ${awaited}`)).workflows[0].address, 'trip/coast');
  assert.match(await trips.shell('inspect stay/coast-out'), /Stage: running\nParent: trip\/coast\n/);
  const { state, waits_for: open } = await trips.json('flow plan');
  assert.equal(state, 'running');
  assert.ok(
    open.every(x => x.deadline_ms === 0),
    'waiting for a child never makes a flow overdue'
  );
}

async function cancelling(trips) {
  await trips.shell('send trip.plan trip=offline');
  await trips.untilTotal('--problem "card reader"', 1);
  await trips.shell('cancel stay/offline-out');
  await trips.untilTotal('--stage cancelling', 1);
  assert.match(await trips.shell('workflows stay/off'), /offline-out +cancelling .*hotel\.pay is failing/);
  assert.equal((await trips.json('workflows stay/off --stage running')).total, 0);
  assert.match(await trips.shell('inspect stay/offline-out'), /Stage: cancelling\n/);
  const [{ id }] = (await trips.json('effects')).calls;
  await trips.shell(`effects fail ${id}`);
  await trips.untilTotal('stay/off', 0);
  await trips.untilTotal('trip/off --stage failed', 1);
}

async function manyFlows(trips) {
  const earlier = (await trips.json('flows')).counts['stay.book']?.completed ?? 0;
  await trips.book(
    Array.from({ length: 230 }, (_, i) => `many${i}`),
    1
  );
  await trips.untilTotal('stay/many --waiting-for signal', 230);
  const { counts, warning } = await trips.json('flows');
  assert.match(warning, /first 200 of 232 open workflows/);
  assert.ok(counts['stay.book'].running >= 230 && counts['stay.book'].completed <= earlier);
  assert.ok(!idsOf(await trips.json('flows --state completed')).some(x => x.startsWith('book-many')));
}

async function overHttp(trips) {
  await trips.signIn();
  const get = async target => (await trips.request('GET', target)).json();
  const flow = await get('/v1/flows/book-many1');
  assert.deepEqual([flow.state, flow.waits_for[0].workflow], ['running', true]);
  const failed = await eventually(
    async () => (await get('/v1/cluster/workflows?stage=failed&prefix=trip/')).workflows,
    'the view'
  );
  assert.deepEqual(
    failed.map(x => x.address),
    ['trip/offline']
  );
  assert.equal((await trips.request('GET', '/v1/cluster/workflows?stage=stuck')).status, 422);
}

async function audited(trips) {
  const browser = { origin: trips.server.base };
  await trips.request('POST', '/v1/cluster/effects/pause', { effect: 'hotel.pay' });
  await trips.request('POST', '/v1/cluster/effects/fail', { kind: 'stay', key: 'x', call: 9, reason: 'Ann paid' });
  await trips.request('POST', '/v1/stay/by-program/book', { nights: 1 });
  await trips.request('POST', '/v1/stay/by-browser/book', { nights: 1 }, browser);
  await trips.request('GET', '/v1/cluster/views', undefined, browser);
  const entries = (await trips.json('history audit/cluster')).map(x => x.facts?.[0].acted);
  assert.deepEqual(
    entries.filter(x => x?.who === 'olga').map(x => `${x.what}: ${x.result}`),
    [
      'POST /v1/cluster/effects/pause effect=hotel.pay: ok',
      'POST /v1/cluster/effects/fail kind=stay key=x call=9: HTTP 404',
      'POST /v1/stay/by-browser/book: ok'
    ]
  );
  // Signing out revokes the token with which the entry would be written.
  assert.ok((await trips.request('DELETE', `/v1/accounts/olga/tokens/${trips.tokenId}`, undefined, browser)).ok);
  assert.match(
    await trips.shell('history audit/cluster --limit 1'),
    /olga +operator +http .*DELETE \S+\/tokens\/\S+ +ok/
  );
}

for (const Server of [RealFront, RealNode])
  describe(Server.name, () => {
    const trips = new TripsServer(Server);
    before(() => trips.start());
    after(() => trips.stop());

    test('a flow is running for as long as the run that it began', () => sleepingFlow(trips));
    test('a parent names its child, and a child its parent', () => children(trips));
    test('a cancellation shows while it waits for a failing effect', () => cancelling(trips));
    test('flows are estimated beyond the limit, and none is listed as completed', () => manyFlows(trips));
    test('the routes show the same', () => overHttp(trips));
    test("an operator's actions over HTTP are in the audit log", () => audited(trips));
  });
