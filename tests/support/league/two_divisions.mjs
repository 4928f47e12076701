// A league with two divisions on a real server, and its history.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Server } from './privacy_league.mjs';
import { eventually } from '../cluster/real_cluster.mjs';

export const season = '2024-25';
export const pyramid = '/v1/pyramids/mill';
export const divisions = {
  'mill.1': { name: 'Premier', teams: ['Ash', 'Bay', 'Cove', 'Dale', 'Elm', 'Fir'] },
  'mill.2': { name: 'Division One', teams: ['Glen', 'Holt', 'Isle', 'Kirk'] }
};

export const keyOf = name => name.toLowerCase();
export const seasonOf = league => `/v1/leagues/${league}/seasons/${season}`;
export const teamOf = (league, team) => `/v1/leagues/${league}/teams/${team}`;

/**
 * Starts a server without a rate limit on data of release 0.2.0, and signs `op` in.
 * @param {import('../front/real_front.mjs').RealFront} front
 */
export async function serveArchive(front, name) {
  const archive = fileURLToPath(new URL('../../data/stored/' + name, import.meta.url));
  execFileSync('tar', ['-xJf', archive, '-C', front.folder, '--strip-components=1']);
  const config = front.folder + '/front.conf';
  writeFileSync(config, 'front {\nlimits { requests-per-second = 100000 }\n}\n');
  await front.start('--config', config);
  const server = new Server(front.base);
  await server.signIn('op');
  return server;
}

export class TwoDivisions {
  /** @param {import('../front/real_front.mjs').RealFront} front */
  async start(front) {
    this.server = await serveArchive(front, '2c41290-office.tar.xz');
    await this.send('PATCH', pyramid, {
      settings: { name: 'Millbrook League', time_zone: 'Europe/London' },
      divisions: Object.values(divisions).map(({ name }, i) => ({ name, tier: i + 1 }))
    });
    for (const [league, { name: league_name, teams }] of Object.entries(divisions)) {
      for (const name of teams)
        await this.send('POST', `/v1/leagues/${league}/teams`, {
          name,
          squad: [1, 2, 3].map(x => ({ name: `${name} Player ${x}`, position: 'MF', shirt_number: x })),
          balance: { currency: 'GBP', minor_units: 1e7 }
        });
      await this.send('POST', seasonOf(league) + '/fixtures', {
        league_name,
        teams: teams.map(name => ({ team: keyOf(name), name })),
        start: '2024-09-01',
        end: '2025-04-27'
      });
      await eventually(
        async () => (await this.server.ask('op', 'GET', seasonOf(league) + '/table')).status === 200,
        'the table'
      );
    }
  }

  send(method, path, body) {
    return this.server.must('op', method, path, body);
  }

  get(path) {
    return this.send('GET', path);
  }

  async fixtures(league) {
    return (await this.get(seasonOf(league) + '/fixtures')).fixtures;
  }

  history(query = {}) {
    return this.get(`${pyramid}/seasons/${season}/history?${new URLSearchParams(query)}`);
  }

  /** The newest entry whose sentence has these words. */
  async entry(words) {
    const { entries } = await this.history();
    const found = entries.find(x => x.text.includes(words));
    assert.ok(found, `"${words}" in: ${entries.map(x => x.text).join('\n')}`);
    return found;
  }

  /** Sends an UndoCommand as it is, and gives the status and text of the answer. */
  undo({ method, path, body }) {
    return this.server.ask('op', method, path, body ? JSON.parse(body) : undefined);
  }
}
