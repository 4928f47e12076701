// Three encrypted nodes under a steady mix of work, and a comparison of their data with what they acknowledged.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { eventually, longTokenMs, pause } from '../../support/cluster/real_cluster.mjs';
import { Receiver, startLeague } from '../../support/front/webhook_receiver.mjs';
import { password } from '../../support/league/privacy_league.mjs';
import { BackedUpCluster } from '../cluster/backed_up_cluster.mjs';
import { eventsIn, finesIn, Ledger, withoutRepeats } from '../cluster/ledger.mjs';
import { resourcesOf } from './resources.mjs';

const season = JSON.parse(readFileSync(new URL('../../../data/2022-23/en.1.json', import.meta.url), 'utf8'));
const finedLeagues = ['north', 'east', 'south', 'west'];
const traders = ['ash', 'birch'];
const publicSeason = '/v1/leagues/shown.1/seasons/2022-23';

export class MixedLoad {
  counts = { fines: 0, transfers: 0, corrections: 0, reads: 0, streams: 0, rounds: 0 };
  isRunning = true;
  clients = [];

  /** @param {number} backupSeconds The time between scheduled backups. */
  async start(backupSeconds) {
    this.receiver = await new Receiver().start();
    const cluster = new BackedUpCluster({
      name: 'soak',
      front: `public-reads = true\nwebhooks { hosts = ["${this.receiver.host}"] }\nlimits { requests-per-second = 100000 }`,
      backup: `every = ${backupSeconds}s\nkeep = 5`
    });
    this.cluster = cluster;
    this.ledger = new Ledger(cluster);
    await cluster.start();
    await cluster.untilFormed();
    cluster.token = (await startLeague(cluster.base(1), await cluster.firstCode())).tokens.op;
    await this.createLeagues();

    this.subscriber = this.ledger.keepPulling('mirror');
    this.repeat('fines', 500, count => this.ledger.fine(finedLeagues[count % finedLeagues.length]));
    this.repeat('transfers', 500, count => this.transfer(count));
    this.repeat('corrections', 500, count => this.correctResult(count));
    this.repeat('reads', 50, count =>
      this.ledger.request('GET', `${publicSeason}/${count % 8 ? 'table' : 'fixtures'}`)
    );
    this.repeat('streams', 0, () => this.abandonStream());
    /** Rejects as soon as a client fails. */
    this.failure = Promise.all([this.subscriber, ...this.clients]);
  }

  post = (target, body) => this.ledger.request('POST', target, body);

  importSeason = league => this.post(`/v1/imports?file=2022-23/en.1.json&into=${league}.1`, season);

  async createLeagues() {
    for (const league of finedLeagues) await this.post(`/v1/leagues/${league}.1/teams`, { team: 'ash', name: 'Ash' });
    for (const [index, team] of traders.entries()) {
      const squad = Array.from({ length: 16 - index }, (_, i) => ({
        name: `${team} player ${i}`,
        shirt_number: i + 1
      }));
      await this.post('/v1/leagues/market.1/teams', { team, name: team, squad });
    }
    await this.ledger.request('PUT', '/v1/leagues/market.1/rules', {
      rules: { windows: [{ name: 'Always', from: '01-01', to: '12-31' }] }
    });
    await this.importSeason('shown');
    const filter = { message: 'team.fine' };
    await this.post('/v1/subscriptions', { name: 'mirror', filter });
    await this.post('/v1/webhooks', { name: 'site', url: `${this.receiver.base}/site`, filter, private_data: true });
  }

  repeat(counter, pauseMs, step) {
    const client = async () => {
      while (this.isRunning) {
        await step(this.counts[counter]);
        ++this.counts[counter];
        await pause(pauseMs);
      }
    };
    this.clients.push(client());
  }

  /** One player goes back and forth, so a lost or repeated transfer makes the next one fail. Each is a workflow. */
  async transfer(count) {
    const body = { shirt_number: 16, new_shirt_number: 16, to_team: traders[(count + 1) % 2] };
    const { state } = await this.post(`/v1/leagues/market.1/teams/${traders[count % 2]}/transfers/out`, body);
    assert.equal(state, 'COMPLETED');
  }

  correctResult(count) {
    const score = { home: 5 + (count % 4), away: 0 };
    return this.ledger.request('PUT', `${publicSeason}/results`, {
      home: 'fulham-fc',
      away: 'chelsea-fc',
      score,
      confirm: true
    });
  }

  /** A visitor who follows live events and then goes away. */
  async abandonStream() {
    const headers = { authorization: `Bearer ${this.cluster.token}` };
    const follow = async () => {
      const reply = await fetch(`${this.cluster.base(1)}/v1/events`, { headers });
      await pause(2000);
      await reply.body.cancel();
      return reply.ok;
    };
    await eventually(follow, 'live events', 120000);
  }

  /** Imports a league, kills and restarts a node, deletes the league and compacts. Node 1 keeps running, so that a leak shows. */
  async round(downMs) {
    const { cluster } = this;
    const [league, victim] = [`guest-${this.counts.rounds}`, 2 + (this.counts.rounds % 2)];
    cluster.token = (await this.post('/v1/accounts/op/tokens', { password, lifetime_ms: longTokenMs })).token;
    await this.importSeason(league);
    this.victim = victim;
    await this.kill(victim);
    await pause(downMs);
    await this.post(`/v1/pyramids/${league}/deletion`, { confirm: league, grace_days: 0 });
    cluster.startNode(victim);
    this.victim = undefined;
    await eventually(() => cluster.isReady(victim), `node ${victim} is ready again`, 120000);
    await cluster.untilFormed();
    const isDeleted = async () =>
      (await this.ledger.request('GET', `/v1/pyramids/${league}/deletion`)).stage === 'NO_DELETION';
    await eventually(isDeleted, `${league} is deleted`, 120000);
    await cluster.run('', 'compact');
    ++this.counts.rounds;
  }

  runningNode(id) {
    const node = this.cluster.nodes.get(id);
    assert.equal(node.exitCode ?? node.signalCode, null, `node ${id} has ended unexpectedly`);
    return node;
  }

  async kill(id) {
    const ended = once(this.runningNode(id), 'exit');
    this.cluster.kill(id);
    await ended;
  }

  /** A sample for `growthIn`, or nothing while the node is down. */
  sample(id) {
    if (id === this.victim) return undefined;
    const { fines, transfers, corrections } = this.counts;
    const resources = resourcesOf(this.runningNode(id).pid, path.join(this.cluster.folder, `node-${id}`));
    return { ...resources, commands: fines + transfers + corrections };
  }

  hasEveryFine(events, where) {
    for (const league of finedLeagues) assert.deepEqual(finesIn(events, league), this.ledger.fines[league], where);
  }

  hasEveryCommand(exported, where) {
    const events = eventsIn(exported);
    const count = message => events.filter(x => x.message === message).length;
    this.hasEveryFine(events, where);
    assert.equal(count('transfer.sign'), this.counts.transfers, `transfers in ${where}`);
    assert.equal(count('result.correct'), this.counts.corrections, `corrections in ${where}`);
  }

  /** Ends the load. The cluster, both consumers and the scheduled backups must have every acknowledged command once. */
  async verify() {
    const { cluster, ledger } = this;
    this.isRunning = false;
    await Promise.all(this.clients);
    // The second of two further backups has begun after the last command.
    const lastBackup = cluster.backupCount() + 2;
    const consumers = {
      'the subscriber': () => ledger.pulled,
      'the webhook': () => this.receiver.calls.map(x => x.event)
    };
    for (const [name, received] of Object.entries(consumers)) {
      await eventually(() => withoutRepeats(received()).length >= this.counts.fines, `${name} has every fine`, 120000);
      this.hasEveryFine(withoutRepeats(received()), name);
    }
    ledger.isPulling = false;
    await this.subscriber;
    this.hasEveryCommand(await cluster.run('', 'export', '-'), 'the cluster');
    await cluster.run('', 'audit');
    await eventually(() => cluster.backupCount() >= lastBackup, 'scheduled backups', 240000);
    await Promise.all([1, 2, 3].map(id => this.kill(id)));
    this.hasEveryCommand(cluster.restoreAndExport(), 'the backups');
  }

  async stop() {
    this.isRunning = this.ledger.isPulling = false;
    this.receiver.stop();
    await this.cluster.stop();
  }
}
