// Programs as people write them, with what comes with their language, before a real front.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const run = promisify(execFile);
const here = path.dirname(fileURLToPath(import.meta.url));
const account = 'secretary';
const password = 'correct horse';
const cluster = new RealCluster({ name: 'clients', front: '' });

before(
  async () => {
    await cluster.start(1);
    await cluster.account(account, 'operator', password);
  },
  { timeout: 120000 }
);

// Its compiler writes beside the program.
const csharp = mkdtempSync(path.join(os.tmpdir(), 'touchline-csharp-'));
cpSync(path.join(here, 'clients/csharp'), csharp, { recursive: true });

after(async () => {
  await cluster.stop();
  rmSync(csharp, { recursive: true, force: true });
});

/** Whether a command is there. */
async function has(command, ...words) {
  try {
    await run(command, words);
    return true;
  } catch {
    return false;
  }
}

const languages = {
  'C#': ['dotnet', ['--version'], ['run', '--project', csharp]],
  Python: ['python3', ['--version'], [path.join(here, 'clients/client.py')]],
  Java: ['java', ['--version'], [path.join(here, 'clients/Client.java')]]
};

// ./test does not install .NET or Java. CTest runs each of them as a test of its own, so that
// skipping one hides no other result.
const only = process.env.TOUCHLINE_CLIENT;

for (const [language, [command, version, program]] of Object.entries(languages).filter(
  ([name]) => name === (only ?? 'Python')
))
  test(`a program in ${language} logs in, makes a team and imports a season`, async t => {
    if (!(await has(command, ...version))) return t.skip(`there is no ${command}`);
    const env = { ...process.env, DOTNET_CLI_TELEMETRY_OPTOUT: '1', DOTNET_NOLOGO: '1' };
    const words = [...program, cluster.base(1), account, password];
    const { stdout } = await run(command, words, { env });
    assert.deepEqual(JSON.parse(stdout), { league: `${language} League A+B`, fixtures: 1 });
  });

test('a program in JavaScript sends what it does not know the length of', async () => {
  const post = async (target, text, headers = {}) => {
    const body = new Blob([text]).stream();
    const response = await fetch(cluster.base(1) + target, {
      method: 'POST',
      headers,
      body,
      duplex: 'half'
    });
    assert.ok(response.ok, await response.clone().text());
    return response.json();
  };
  const { token } = await post(`/v1/accounts/${account}/tokens`, JSON.stringify({ password }));
  const headers = { authorization: `Bearer ${token}` };
  await post('/v1/leagues/js.1/teams', '{"name": "Ash"}', headers);
  const query = new URLSearchParams({ name: 'JavaScript League A+B 2026/27', into: 'js.1' });
  const csv = 'date,home,away\n2026-09-05,Ash,Bay\n';
  const done = await post(`/v1/imports?${query}`, csv, headers);
  assert.equal(done.league_name, 'JavaScript League A+B');
});

test('curl sends what another program writes', async t => {
  if (!(await has('curl', '--version'))) return t.skip('there is no curl');
  const body = JSON.stringify({ password });
  const logIn = await fetch(`${cluster.base(1)}/v1/accounts/${account}/tokens`, {
    method: 'POST',
    body
  });
  const { token } = await logIn.json();
  const curl = `printf '{"name": "Ash"}' | curl -sS --fail-with-body --compressed -T - -X POST \\
    -H 'Authorization: Bearer ${token}' '${cluster.base(1)}/v1/leagues/curl.1/teams'`;
  const { stdout } = await run('bash', ['-c', curl]);
  assert.equal(JSON.parse(stdout).team, 'ash');
});

test('points that a league took come back with its matches', async () => {
  const logIn = { method: 'POST', body: JSON.stringify({ password }) };
  const { token } = await (
    await fetch(`${cluster.base(1)}/v1/accounts/${account}/tokens`, logIn)
  ).json();
  const ask = async (method, target, body) => {
    const headers = { authorization: `Bearer ${token}` };
    const response = await fetch(cluster.base(1) + target, { method, headers, body });
    assert.ok(response.ok, await response.clone().text());
    return response;
  };
  const bring = (into, file) =>
    ask('POST', `/v1/imports?season=2022-23&name=A+League+2022/23&into=${into}`, file);
  const seasonOf = league => `/v1/leagues/${league}/seasons/2022-23`;
  const pointsOf = async league => {
    const { rows } = await (await ask('GET', `${seasonOf(league)}/table`)).json();
    return Object.fromEntries(rows.map(x => [x.name, x.points]));
  };
  const file = 'date,home,away,home_goals,away_goals\n2022-08-05,Ash,Bay,2,1\n2022-08-12,Bay,Ash,0,0\n';
  await bring('taken.1', file);
  for (const decision of [
    { team: 'ash', points: -3, date: '2022-09-01', reason: 'late accounts: twice, and again' },
    { team: 'ash', points: 1 },
    { team: 'bay', points: 2 }
  ])
    await ask('POST', `${seasonOf('taken.1')}/adjustments`, JSON.stringify(decision));
  const expected = { Ash: 2, Bay: 3 };
  await eventually(async () => (await pointsOf('taken.1')).Ash === 2, 'the table');
  const forms = ['fixtures.csv', 'results.csv', 'fixtures.csv?locale=de-DE', 'fixtures.xlsx'];
  for (const [i, form] of forms.entries()) {
    const copy = `copy-${i}`;
    const saved = await (await ask('GET', `${seasonOf('taken.1')}/${form}`)).arrayBuffer();
    // Once is enough.
    for (let n = 0; n < 2; ++n) {
      await bring(copy, saved);
      assert.deepEqual(await pointsOf(copy), expected, form);
    }
  }
});
