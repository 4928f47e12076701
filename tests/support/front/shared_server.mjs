// A node that hosts the leagues "busy" and "quiet", and clients that each have their own connection.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { longTokenMs } from '../cluster/real_cluster.mjs';
import { RealNode } from '../cluster/real_node.mjs';

const password = 'a long password';
const teams = Array.from({ length: 20 }, (_, i) => `Club ${i + 1}`);

export const seasonOf = league => `/v1/leagues/${league}.1/seasons/2024`;

/** A season in which half of the matches have been played. */
export const seasonFile = {
  matches: teams.flatMap((team1, i) =>
    teams
      .filter(x => x !== team1)
      .map((team2, k) => ({
        date: new Date(Date.UTC(2024, 0, 1 + i * 18 + k)).toISOString().slice(0, 10),
        team1,
        team2,
        ...(i < 10 && { score: { ft: [(i + k) % 4, k % 3] } })
      }))
  )
};

/** The target and body of a draft whose rules cannot all be met, so the solver uses all of its time. */
export const slowDraft = (league, seconds) => [
  `/v1/leagues/${league}.1/seasons/2060/fixtures/draft`,
  { teams, seconds, wishes: 'from: 4 September 2060\nin a row: 1 (if possible)' }
];

export class SharedServer extends RealNode {
  tokens = {};
  agents = [];

  /** `limits` are lines of the section `front.limits`. */
  async startWith(limits = '') {
    const file = path.join(this.folder, 'front.conf');
    writeFileSync(file, `front {\npublic-reads = true\ntrusted-proxies = ["127.0.0.1"]\nlimits {\n${limits}\n}\n}`);
    await this.start('--config', file);
    const ask = this.client();
    for (const league of ['busy', 'quiet']) {
      if (!this.tokens[league]) await this.addLeague(league, ask);
      assert.equal((await ask(`${seasonOf(league)}/table`)).status, 200);
    }
    this.closeClients();
  }

  async addLeague(league, ask) {
    const file = path.join(this.folder, 'season.json');
    writeFileSync(file, JSON.stringify(seasonFile));
    await this.mustRun('season', 'import', file, '--into', `${league}.1`, '--season', '2024');
    const user = `${league}/secretary`;
    const made = await this.mustRun('account', 'create', user, '--role', 'league-administrator');
    const [invitation] = /[^\s"]+:\d+:[^\s"]+/u.exec(made);
    await ask(`/v1/accounts/${encodeURIComponent(user)}/activation`, { invitation, password });
    const reply = await ask('/v1/tokens', { user, password, lifetime_ms: longTokenMs });
    assert.equal(reply.status, 200, reply.text);
    this.tokens[league] = JSON.parse(reply.text).token;
  }

  /**
   * A league's secretary, or else a visitor, with one connection and an IP address of their own.
   * Returns a function that sends a GET, or a POST if there is a body. A broken connection gives
   * the status 0. The reply to a stream comes at once, and its `text` grows.
   */
  client(league, number = this.agents.length) {
    const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
    this.agents.push(agent);
    const headers = {
      'content-type': 'application/json',
      'x-forwarded-for': `10.0.${Math.floor(number / 256)}.${number % 256}`,
      ...(league && { authorization: `Bearer ${this.tokens[league]}` })
    };
    return (target, body) =>
      new Promise(done => {
        const request = http.request(this.base + target, { agent, headers, method: body ? 'POST' : 'GET' });
        request.on('error', error => done({ status: 0, headers: {}, text: error.message }));
        request.on('response', response => {
          const reply = { status: response.statusCode, headers: response.headers, text: '' };
          response.on('data', x => (reply.text += x));
          response.on('close', () => done(reply));
          if (reply.headers['content-type'] === 'text/event-stream') done(reply);
        });
        request.end(JSON.stringify(body));
      });
  }

  closeClients() {
    for (const agent of this.agents.splice(0)) agent.destroy();
  }
}
