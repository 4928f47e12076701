// Jobs and routes that send internal messages, on a cluster with TLS whose third node is only a gateway.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { becomes, ClubLeague } from '../../support/league/club_league.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { startLeague } from '../../support/front/webhook_receiver.mjs';

const tls = 'tls {\nca = "certs/ca.pem"\ncertificate = "certs/node-{id}.pem"\nkey = "certs/node-{id}.key"\n}';
const cluster = new RealCluster({
  name: 'jobs',
  front: 'limits { requests-per-second = 100000 }',
  edit: text => text.replace('replicas = 3', `replicas = 2\n${tls}`).replace('id = 3,', 'id = 3, roles = ["front"],')
});
let server;

const op = (...request) => server.must('op', ...request);
const run = (...words) => cluster.run('', ...words, '--config', cluster.configuration);

async function assertNoJobFailed() {
  for (const id of [1, 2, 3]) {
    const metrics = await (await fetch(`${cluster.base(id)}/metrics`)).text();
    assert.match(metrics, /^touchline_job_failures_total\{name="retention"\} 0/m);
    assert.doesNotMatch(metrics, /^touchline_job_failing\{.*\} 1/m);
  }
}

before(
  async () => {
    const certificates = ['--nodes', '1,2,3', '--client', 'operator', '--role', 'operator', '--cluster', 'jobs'];
    execFileSync(cluster.program, ['certs', '--out', 'certs', ...certificates], { cwd: cluster.folder });
    await cluster.start(3);
    server = await startLeague(cluster.base(1), await cluster.firstCode());
    server.base = cluster.base(3);
  },
  { timeout: 180000 }
);

after(() => cluster.stop());

test('the retention check runs', async () => {
  await op('PUT', '/v1/pyramids/en/retention', { months: 12 });
  await eventually(async () => Number((await op('GET', '/v1/pyramids/en/retention')).checked_ms) > 0, 'the check');
  await assertNoJobFailed();
});

test('an account that is deleted in the shell is released', async () => {
  await op('POST', '/v1/leagues/fr.1/teams', { team: 'orme', name: 'Orme' });
  await op('POST', '/v1/accounts', { account: 'fr/sam', name: 'Sam', role: 'VIEWER' });
  await run('shell', '--yes', '-c', 'delete identity/fr/sam');
  await eventually(async () => /retention\.release/.test(await run('history', 'retention/fr').catch(() => '')), 'the release');
  await assertNoJobFailed();
});

test("a guest team's calendar has its cup matches", async () => {
  const league = await new ClubLeague(server, 'valley').create();
  await league.addCup(['ash', 'yew'], { dates: ['09-08'] });
  await op('POST', league.path(league.cup, '/cup/draws'), { ties: [{ home: 'ash', away: 'yew' }] });
  const calendar = () => server.ask('op', 'GET', `/v1/leagues/${league.cup}/teams/yew/fixtures.ics`);
  await becomes(async () => /SUMMARY:Ash.*Yew/.test((await calendar()).text), true);
});

test('the gateway and the shell find a clash in a league that is too large to be read whole', async () => {
  const divisions = Array.from({ length: 66 }, (_, i) => ({ name: `Division ${i + 1}`, tier: i + 1 }));
  await op('PATCH', '/v1/pyramids/big', { settings: { name: 'Big League' }, divisions });
  const league = new ClubLeague(server, 'big');
  await league.addDivision('big.3', ['ash birch 09-01']);
  await league.addDivision('big.66', ['fir oak 09-08']);
  await op('POST', '/v1/pyramids/big/grounds', { name: 'The Rec', teams: ['ash', 'fir'] });
  await op('PATCH', league.path('big.3', '/fixtures/1'), { time: '15:00' });
  const { warnings } = await op('PATCH', league.path('big.66', '/fixtures/1'), { date: '2024-09-01', time: '15:00' });
  assert.match(warnings.map(x => x.text).join(), /The Rec is double-booked/);

  const update = 'send fixture.update league=big.66 season=2024-25 number=1 date=2024-09-01 time=15:15';
  const shell = cluster.begin('shell', '-c', update, '--config', cluster.configuration);
  await shell.ended;
  assert.match(shell.output + shell.errors, /The Rec is double-booked/);
});

test('compact succeeds while leaders change', async () => {
  const compaction = cluster.begin('compact', '--config', cluster.configuration);
  for (let round = 0; compaction.exitCode === null && round < 3; ++round)
    await Promise.allSettled([0, 1, 2, 3, 4, 5].map(x => run('partitions', 'transfer', `${x}`, `${1 + (round % 2)}`)));
  assert.equal(await compaction.ended, 0, compaction.errors);
});
