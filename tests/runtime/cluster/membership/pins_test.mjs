// An operator's choice of a leader lasts, yields to faults, and returns.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { isSanitized } from '../../../support/build_settings.mjs';
import { operatorHost, seed, SimulatedCluster, steadyMs } from '../../../support/simulator/simulated_cluster.mjs';

const ash = 'team/town/ash';

class PinnedCluster extends SimulatedCluster {
  static async start(t, nodes, settings) {
    const cluster = await super.start(t, nodes, settings);
    await cluster.addTeam('ash');
    cluster.partition = (await cluster.json(`actors ${ash}`)).actors[0].partition;
    return cluster;
  }

  state = async () => (await this.json('partitions')).find(x => x.partition === this.partition);

  async voters() {
    const { leader, replicas } = await this.state();
    return replicas[leader]?.voters ?? [];
  }

  /** Waits until the pin has this state, and checks that no election follows. Returns the leader. */
  async settles(pinState) {
    const isSo = x => x?.leader && x.pin?.state === pinState;
    await this.sim.eventually(async () => isSo(await this.state()), `the pin is ${pinState}`, 120000);
    await this.sim.pause(steadyMs);
    const terms = async () => (await this.json('partitions')).map(x => [x.leader, x.replicas[x.leader].term]);
    const before = await terms();
    await this.sim.pause(steadyMs);
    assert.deepEqual(await terms(), before);
    const state = await this.state();
    assert.ok(isSo(state), JSON.stringify(state));
    return state.leader;
  }

  async refuses(line, reason) {
    const { status, errors } = await this.attempt('shell', '--yes', '-c', line);
    assert.equal(status, 1, line);
    assert.match(errors, reason);
  }
}

describe(`with TOUCHLINE_SIMULATOR_SEED=${seed}`, { skip: isSanitized && 'the simulator needs a plain build' }, () => {
  test('a pin moves one partition, survives restarts and new controllers, and can be cancelled', async t => {
    const cluster = await PinnedCluster.start(t, ['', '', '']);
    const { partition } = cluster;
    const automatic = await cluster.leaders();
    const node = (automatic[partition] % 3) + 1;
    assert.equal((await cluster.state()).pin, null);
    assert.match(
      await cluster.shell(`pin ${ash} ${node}`),
      new RegExp(`Node ${node} leads partition ${partition}`, 'u')
    );
    assert.equal(await cluster.settles('held'), node);
    assert.deepEqual(
      await cluster.leaders(),
      automatic.map((leader, i) => (i === partition ? node : leader))
    );

    for (const id of cluster.ids) {
      await cluster.stopNode(id, id % 2 === 0 ? 'SIGTERM' : 'SIGKILL');
      assert.equal((await cluster.settles(id === node ? 'unreachable' : 'held')) === node, id !== node);
      await cluster.addTeam(`without-${id}`);
      cluster.startNode(id);
      assert.equal(await cluster.settles('held'), node);
    }
    for (const id of cluster.ids) await cluster.stopNode(id);
    for (const id of cluster.ids) cluster.startNode(id);
    await cluster.untilFormed();
    assert.equal(await cluster.settles('held'), node);

    assert.match(await cluster.shell(`unpin ${ash}`), /no longer pinned/u);
    assert.equal(await cluster.settles(undefined), automatic[partition]);
    assert.deepEqual(await cluster.leaders(), automatic);
    assert.match(await cluster.shell(`unpin ${partition}`), /is not pinned/u);
    const audit = await cluster.run('shell', '--format', 'json', '-c', 'history audit/cluster');
    assert.match(audit, new RegExp(`"pin partition ${partition} to node ${node}"`, 'u'));
    assert.match(audit, new RegExp(`"unpin partition ${partition}"`, 'u'));
    assert.ok(!audit.includes(ash), 'an address can be personal data');
  });

  test('a transfer yields to a broken link, to an isolated node and to a drain', async t => {
    const cluster = await PinnedCluster.start(t, ['', '', '']);
    await cluster.run('partitions', 'transfer', cluster.partition, 2);
    assert.equal(await cluster.settles('held'), 2);

    cluster.setBroken(2, 3, true);
    assert.equal(await cluster.settles('broken-link'), 1);
    for (const text of [await cluster.run('partitions'), await cluster.shell('partitions')])
      assert.match(text, /pinned to node 2\. The pin is yielding, because node 2 has a broken link\./u);
    cluster.setBroken(2, 1, true);
    assert.notEqual(await cluster.settles('unreachable'), 2);
    for (const other of [1, 3]) cluster.setBroken(2, other, false);
    assert.equal(await cluster.settles('held'), 2);

    cluster.setBroken(1, 3, true);
    assert.equal(await cluster.settles('held'), 2);
    cluster.setBroken(1, 3, false);

    await cluster.shell('drain 2');
    assert.notEqual(await cluster.settles('draining'), 2);
    await cluster.shell('undrain 2');
    assert.equal(await cluster.settles('held'), 2);
    await cluster.run('partitions', 'unpin', cluster.partition);
    await cluster.settles(undefined);
  });

  test('an operator who reaches an isolated node first still sees the cluster, and can pin', async t => {
    const cluster = await PinnedCluster.start(t, ['', '', '']);
    const isolated = (seed % 3) + 1;
    const others = cluster.ids.filter(id => id !== isolated);
    for (const id of others) {
      cluster.setBroken(isolated, id, true);
      cluster.sim.setLink(operatorHost, id, { delayMs: 20 });
    }
    await cluster.sim.pause(2 * steadyMs);

    for (const list of [
      await cluster.json('partitions'),
      JSON.parse(await cluster.run('partitions', '--format', 'json'))
    ])
      assert.deepEqual(
        list.filter(x => !others.includes(x.leader)),
        []
      );
    for (const line of [`actors ${ash}`, 'top'])
      assert.deepEqual((await cluster.json(line)).unreached, [isolated], line);
    assert.match(await cluster.shell('supervisors'), new RegExp(`not responding: ${isolated}\\.`, 'u'));
    assert.match(await cluster.shell(`inspect ${ash}`), /ash/u);
    for (const id of others) {
      await cluster.shell(`pin ${ash} ${id}`);
      assert.equal((await cluster.state()).leader, id);
    }
    await cluster.refuses(`pin ${ash} ${isolated}`, /is unreachable/u);
  });

  test('a node without a replica gets one from its own zone, and its removal cancels the pin', async t => {
    const zones = [...'aabbc'];
    const cluster = await PinnedCluster.start(
      t,
      zones.map(x => `zone = "${x}"`),
      'leader-zone = "a"'
    );
    const [node, replaced] = (await cluster.voters()).includes(3) ? [4, 3] : [3, 4];
    const pinned = await cluster.json(`pin ${ash} ${node}`);
    assert.deepEqual([pinned.replicas_added, pinned.replicas_removed], [[node], [replaced]]);
    assert.match(pinned.message, /overrides the leader zone/u);
    assert.equal(await cluster.settles('held'), node);
    assert.deepEqual((await cluster.voters()).map(id => zones[id - 1]).sort(), [...'abc']);
    assert.match(await cluster.run('send', 'team.get', 'league=town.1', 'team=ash'), /ash/u);

    await cluster.stopNode(node);
    assert.equal(zones[(await cluster.settles('unreachable')) - 1], 'a');
    await cluster.shell(`remove ${node}`);
    assert.equal(zones[(await cluster.settles(undefined)) - 1], 'a');
  });

  test('a change that is slow to commit does not take the place of a later one', async t => {
    const cluster = await PinnedCluster.start(t, ['', '', ''], 'election-timeout = 20s\nconnection-timeout = 60s');
    const [controller] = await cluster.leaders();
    const others = cluster.ids.filter(id => id !== controller);
    const delay = delayMs => others.forEach(id => cluster.sim.setLink(controller, id, { delayMs }));
    // The operator's rights are read from this entity, which must answer in time.
    await cluster.shell(`pin audit/cluster ${others[0]}`);
    const free = (await cluster.json('partitions')).filter(x => x.partition > 0 && !x.pin).map(x => x.partition);
    cluster.setBroken(operatorHost, controller, true);
    const transfer = i => cluster.attempt('partitions', 'transfer', free[i], others[0]);
    delay(4500);
    const first = transfer(0);
    await cluster.sim.pause(3500);
    const answers = await Promise.all([first, transfer(1)]);
    delay(0);
    cluster.setBroken(operatorHost, controller, false);
    await cluster.sim.pause(4 * steadyMs);
    const partitions = await cluster.json('partitions');
    assert.equal(answers[0].status, 0, answers[0].errors);
    for (const [i, { status, errors }] of answers.entries())
      if (status === 0) assert.equal(partitions[free[i]].pin?.node, others[0]);
      else assert.match(errors, /Another cluster change is in progress/u);
  });

  test('a pin that cannot work is refused and changes nothing', async t => {
    const cluster = await PinnedCluster.start(t, ['', '', '', '', 'roles = ["front"]']);
    await cluster.shell('drain 4');
    await cluster.sim.pause(steadyMs);
    await cluster.stopNode(3);
    await cluster.sim.pause(steadyMs);
    await cluster.refuses('pin team/town/oak 1', /no entity at "team\/town\/oak"/u);
    await cluster.refuses('pin team/town/* 1', /no entity/u);
    await cluster.refuses('unpin team/town/oak', /no entity/u);
    await cluster.refuses('pin front/1 2', /address of a gateway/u);
    await cluster.refuses(`pin ${ash} 3`, /Node 3 is unreachable/u);
    await cluster.refuses(`pin ${ash} 4`, /Node 4 is draining/u);
    await cluster.refuses(`pin ${ash} 5`, /only the front role/u);
    await cluster.refuses(`pin ${ash} 6`, /Node 6 is not in the cluster/u);
    await cluster.refuses('transfer 6 1', /6 partitions/u);
    await cluster.refuses('unpin 4294967296', /6 partitions/u);
    assert.equal((await cluster.attempt('partitions', 'transfer', 1, 0)).status, 1);
    assert.ok((await cluster.json('partitions')).every(x => x.pin === null));

    const single = await PinnedCluster.start(t, ['']);
    await single.refuses(`pin ${ash} 1`, /A single server leads every partition/u);
    await single.refuses('transfer 1 2', /Node 2 is not in the cluster/u);
  });
});
