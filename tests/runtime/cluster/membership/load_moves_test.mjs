// Whole nodes move leaders and replicas by load. The thresholds are low, so that few requests are needed.
// TOUCHLINE_EVEN_LOAD_MINUTES=60 runs the even load for an hour; load_balance_test does that without nodes.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { isSanitized } from '../../../support/build_settings.mjs';
import { seed, SimulatedCluster, steadyMs } from '../../../support/simulator/simulated_cluster.mjs';
import { dayMs, hostAddress, minuteMs } from '../../../support/simulator/simulation.mjs';

const evenLoadMinutes = Number(process.env.TOUCHLINE_EVEN_LOAD_MINUTES ?? 1);
const password = 'three words for a test';

class LoadedCluster extends SimulatedCluster {
  /** The key of one team in each partition. */
  teams = [];
  gateway = 1;
  #random = seed;

  static async start(t, nodes, settings = '', threshold = 4) {
    const cluster = await super.start(t, nodes, `balance-threshold = ${threshold}\n${settings}`);
    for (let i = 0; Object.keys(cluster.teams).length < 6; ++i) {
      await cluster.addTeam(`t${i}`);
      cluster.teams[(await cluster.json(`actors team/town/t${i}`)).actors[0].partition] ??= `t${i}`;
    }
    const invitation = await cluster.run(...'account create town/ann --role league-administrator'.split(' '));
    const words = ['account', 'activate', /[^\s"]+:\d+:[^\s"]+/u.exec(invitation)[0], '--config', 'cluster.conf'];
    assert.equal((await cluster.sim.run(words, { input: `${password}\n${password}\n` })).status, 0);
    await cluster.signIn();
    return cluster;
  }

  async signIn() {
    this.token = undefined;
    this.token = JSON.parse(
      await this.http('POST', '/v1/tokens', { user: 'town/ann', password, lifetime_ms: dayMs })
    ).token;
  }

  async http(method, path, body) {
    const { status, bytes } = await this.sim.request(`http://${hostAddress(this.gateway)}:8080`, {
      method,
      path,
      headers: { 'content-type': 'application/json', ...(this.token && { authorization: `Bearer ${this.token}` }) },
      body: body && JSON.stringify(body)
    });
    assert.ok(status < 300, `${status}: ${bytes}`);
    return bytes.toString();
  }

  read = partition => this.http('GET', `/v1/leagues/town.1/teams/${this.teams[partition]}`);

  fine = partition =>
    this.http('POST', `/v1/leagues/town.1/teams/${this.teams[partition]}/fines`, {
      amount: { minor_units: 1, currency: 'GBP' },
      reason: 'Late'
    });

  /** Sends each partition about `rate` requests a second, in a random order. Every request must succeed. */
  async load(partitions, ms, { rate = 5, send = this.read } = {}) {
    const gapMs = 1000;
    for (let next = this.sim.now(), end = next + ms; next < end; next += gapMs) {
      for (let i = 0; i < rate * partitions.length; ++i) {
        this.#random = (this.#random * 48271) % (2 ** 31 - 1);
        await send(partitions[this.#random % partitions.length]);
      }
      await this.sim.pause(Math.max(0, next + gapMs - this.sim.now()));
    }
  }

  ledBy = async node => (await this.leaders()).flatMap((leader, partition) => (leader === node ? [partition] : []));
  moves = async () => (await this.json('partitions')).filter(x => x.load_move);
  terms = async () => (await this.json('partitions')).map(x => [x.leader, x.replicas[x.leader].term]);
  votersOf = async partition => {
    const { leader, replicas } = (await this.json('partitions'))[partition];
    return replicas[leader].voters.sort();
  };
}

describe(`with TOUCHLINE_SIMULATOR_SEED=${seed}`, { skip: isSanitized && 'the simulator needs a plain build' }, () => {
  test('two hot partitions are separated within a minute, with a reason, and stay so after restarts', async t => {
    const cluster = await LoadedCluster.start(t, ['', '', '']);
    const busy = (seed % 3) + 1;
    const hot = await cluster.ledBy(busy);
    await cluster.load(hot, minuteMs);
    const [{ partition, leader, load_move: move }, ...others] = await cluster.moves();
    assert.deepEqual(others, []);
    assert.deepEqual(await cluster.ledBy(busy), hot.toSpliced(hot.indexOf(partition), 1));
    assert.deepEqual([move.moved, move.from, move.to, move.replaced], ['leader', busy, leader, null]);
    assert.ok(Math.abs(move.from_load - 10) <= 2 && Math.abs(move.partition_load - 5) <= 2, move.reason);
    const why = `the leader of partition ${partition} moved from node ${busy} to node ${leader}, because node ${busy} had a load of ${move.from_load}, with ${move.partition_load} from this partition, and node ${leader} had ${move.to_load}`;
    const time = new Date(move.time_ms).toISOString().slice(0, 19).replace('T', ' ');
    for (const text of [await cluster.shell('partitions'), await cluster.run('partitions')])
      assert.ok(text.replaceAll(/\s+/gu, ' ').includes(`At ${time} UTC, ${why}.`), text);
    assert.equal([...cluster.nodes.values()].filter(x => x.errors.includes(why)).length, 1);
    const counted = (await cluster.json('metrics touchline_load_moves_total')).metrics.map(x => x.value);
    assert.deepEqual(counted.sort(), [0, 0, 1]);

    const leaders = await cluster.leaders();
    for (const id of cluster.ids) await cluster.stopNode(id);
    for (const id of cluster.ids) cluster.startNode(id);
    await cluster.untilFormed();
    const terms = await cluster.terms();
    await cluster.load(hot, minuteMs);
    assert.deepEqual(await cluster.terms(), terms);
    assert.deepEqual(await cluster.leaders(), leaders);
    assert.deepEqual((await cluster.moves())[0].load_move, move);
  });

  test('an even load causes no move', async t => {
    const cluster = await LoadedCluster.start(t, ['', '', '']);
    const terms = await cluster.terms();
    await cluster.load([0, 1, 2, 3, 4, 5], evenLoadMinutes * minuteMs);
    assert.deepEqual(await cluster.moves(), []);
    assert.deepEqual(await cluster.terms(), terms);
  });

  test('pins hold, and a node that is down gets nothing, even with a wrong clock', async t => {
    const cluster = await LoadedCluster.start(t, ['', '', '']);
    const [one, other] = await cluster.ledBy(1);
    for (const partition of [one, other]) await cluster.shell(`transfer ${partition} 1`);
    await cluster.load([one, other], minuteMs);
    assert.deepEqual(await cluster.ledBy(1), [one, other]);

    await cluster.shell(`unpin ${other}`);
    await cluster.stopNode(2);
    for (const host of [1, 3]) cluster.sim.shiftClock(host, -dayMs);
    await cluster.signIn();
    await cluster.load([one, other], minuteMs);
    const leaders = await cluster.leaders();
    assert.deepEqual([leaders[one], leaders[other]], [1, 3]);
  });

  test('a leader takes its replica along within the leader zone', async t => {
    const nodes = [...'aabc'].map(x => `zone = "${x}"`);
    const cluster = await LoadedCluster.start(t, nodes, 'leader-zone = "a"', 1);
    const terms = await cluster.terms();
    await cluster.load((await cluster.ledBy(1)).slice(0, 2), minuteMs);
    const [{ partition, leader, load_move: move }] = await cluster.moves();
    assert.deepEqual([leader, move.replaced, await cluster.votersOf(partition)], [2, 1, [2, 3, 4]]);
    assert.equal((await cluster.terms())[partition][1], terms[partition][1] + 1, 'no other zone has led in between');
    assert.match(await cluster.shell('partitions'), /to node 2, which took over node 1's replica/u);
    await cluster.shell('drain 2');
    await cluster.sim.eventually(async () => (await cluster.ledBy(1)).length === 6, 'node 1 leads everything');
    assert.deepEqual(await cluster.moves(), []);
  });

  test('a follower of partitions with many records gives one away, and none is lost', async t => {
    const nodes = [...'abcc'].map(x => `zone = "${x}"`);
    const cluster = await LoadedCluster.start(t, nodes, 'leader-zone = "a"', 1);
    const fines = cluster.teams.map(() => 0);
    const send = partition => {
      ++fines[partition];
      return cluster.fine(partition);
    };
    // Every fine also causes records in the treasury.
    await send(0);
    await cluster.sim.settle();
    const holders = await Promise.all(cluster.teams.map(async (_, x) => (await cluster.votersOf(x)).at(-1)));
    const from = holders[(await cluster.json('actors treasury/*')).actors[0].partition];
    const to = from === 3 ? 4 : 3;
    const busy = [...holders.keys()].filter(x => holders[x] === from);
    await cluster.load(busy, minuteMs, { send, rate: 2 });
    const [{ partition, leader, load_move: move }] = await cluster.moves();
    assert.deepEqual([move.moved, move.from, move.to, move.replaced], ['replica', from, to, from]);
    assert.deepEqual([leader, await cluster.votersOf(partition)], [1, [1, 2, to]]);
    assert.match(await cluster.shell('partitions'), /a replica of .* because node \d stored \d+ records a second/u);

    await cluster.stopNode(1);
    cluster.gateway = 2;
    await cluster.sim.pause(steadyMs);
    for (const x of busy) assert.equal(Number(JSON.parse(await cluster.read(x)).balances[0].minor_units), -fines[x]);
  });

  test('it can be switched off', async t => {
    const cluster = await LoadedCluster.start(t, ['', '', ''], 'balance-by-load = false');
    await cluster.load(await cluster.ledBy(1), minuteMs);
    assert.deepEqual(await cluster.moves(), []);
  });
});
