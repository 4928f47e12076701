// A writer and a subscriber that carry on at whichever node of a cluster responds, and remember what they were told.
import assert from 'node:assert/strict';
import { eventually, pause } from '../../support/cluster/real_cluster.mjs';

export class Ledger {
  /**
   * The reasons of each league's acknowledged fines, in order. Each fine has its own reason.
   * @type {Record<string, string[]>}
   */
  fines = {};
  /** The subscriber's events, including repeats. */
  pulled = [];
  isFining = true;
  isPulling = true;
  turn = 0;
  sent = 0;

  /** @param {import('../../support/cluster/real_cluster.mjs').RealCluster} cluster Its `token` is an operator's. */
  constructor(cluster) {
    this.cluster = cluster;
  }

  /** Repeats a request under one key, at one node after the other, until its outcome is certain. */
  async request(method, target, body) {
    const headers = {
      authorization: `Bearer ${this.cluster.token}`,
      ...(body && { 'content-type': 'application/json', 'idempotency-key': `ledger-${++this.sent}` })
    };
    const attempt = async () => {
      const base = this.cluster.base(1 + (++this.turn % this.cluster.nodes.size));
      const reply = await fetch(base + target, { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(20000) });
      return ![429, 503, 504].includes(reply.status) && { status: reply.status, text: await reply.text() };
    };
    const { status, text } = await eventually(() => attempt().catch(() => false), `${method} ${target}`, 120000);
    assert.ok(status < 300, `${method} ${target}: ${status} ${text}`);
    return text ? JSON.parse(text) : {};
  }

  /** Fines the team `ash` of a league one penny, `count` times. */
  async fine(league, count = 1) {
    for (let i = 0; i < count; ++i) {
      const reason = `${league}-${this.sent}`;
      await this.request('POST', `/v1/leagues/${league}.1/teams/ash/fines`, { amount: { minor_units: 1, currency: 'GBP' }, reason });
      (this.fines[league] ??= []).push(reason);
    }
  }

  async keepFining(league) {
    while (this.isFining) {
      await this.fine(league);
      await pause(50);
    }
  }

  async keepPulling(subscription) {
    const target = `/v1/subscriptions/${subscription}`;
    while (this.isPulling) {
      const { events, position } = await this.request('GET', `${target}/events?wait_ms=500`);
      this.pulled.push(...events);
      await this.request('POST', `${target}/acknowledgements`, { position });
    }
  }
}

/** The reasons of a league's fines among events in the format of `export` and of a CloudEvent's `data`. */
export const finesIn = (events, league) =>
  events.filter(x => x.message === 'team.fine' && x.address === `team/${league}/ash`).map(x => x.facts[0].fined.reason);

/** The data of CloudEvents, without the repeats that delivery at least once allows. */
export const withoutRepeats = events => [...new Map(events.map(x => [x.id, x.data])).values()];

/** The events in the output of `export`. */
export const eventsIn = text => text.trim().split('\n').map(x => JSON.parse(x));
