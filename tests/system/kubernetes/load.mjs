// A client that keeps creating teams through the Service, and remembers which of them were acknowledged.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

const teamsPerLeague = 20;
const maxCommands = 20_000;

export class Load {
  address = '';
  token = '';
  /** The acknowledged teams of each league. */
  #teams = new Map();
  #sent = 0;

  async request(path, body, address = this.address) {
    const response = await fetch(`http://${address}/v1${path}`, {
      method: body ? 'POST' : 'GET',
      body: JSON.stringify(body),
      // The Service chooses a pod for each connection.
      headers: {
        connection: 'close',
        'content-type': 'application/json',
        ...(this.token && { authorization: `Bearer ${this.token}` })
      },
      signal: AbortSignal.timeout(15_000)
    });
    const text = await response.text();
    assert.ok(response.ok, `${path}: ${response.status} ${text}`);
    return JSON.parse(text);
  }

  /** Sends commands while `action` runs. None is retried, so every failure that a user would see is counted. */
  async during(action) {
    const result = { acknowledged: 0, slowestMs: 0, failures: [] };
    const end = new AbortController();
    const send = async () => {
      while (!end.signal.aborted && this.#sent < maxCommands) {
        const league = `town${Math.floor(this.#sent / teamsPerLeague)}.1`;
        const began = Date.now();
        try {
          const { team } = await this.request(`/leagues/${league}/teams`, { name: `Team ${this.#sent++}` });
          this.#teams.set(league, [...(this.#teams.get(league) ?? []), team]);
          result.acknowledged++;
          result.slowestMs = Math.max(result.slowestMs, Date.now() - began);
        } catch (error) {
          result.failures.push(`${new Date(began).toISOString()} ${(error.cause ?? error).message}`);
        }
        await sleep(200);
      }
    };
    const senders = [send(), send()];
    try {
      await action();
    } finally {
      end.abort();
      await Promise.all(senders);
    }
    return result;
  }

  /** Fails unless this gateway has every acknowledged team. Returns their number. */
  async check(address) {
    for (const [league, teams] of this.#teams) {
      const stored = (await this.request(`/leagues/${league}/teams`, undefined, address)).teams.map(x => x.team);
      assert.deepEqual(
        teams.filter(x => !stored.includes(x)),
        [],
        `${address} has lost teams of ${league}`
      );
      // Stays below the rate limit.
      await sleep(5);
    }
    return [...this.#teams.values()].flat().length;
  }
}
