// A job that keeps failing shows in `nodes` and the metrics until it succeeds, on a single server and on a node.
import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { startLeague } from '../../support/front/webhook_receiver.mjs';

async function failingJobs(front) {
  const metrics = await (await fetch(`${front.base}/metrics`)).text();
  return [...metrics.matchAll(/^touchline_job_failing\{name="(\w+)"\} 1/gm)].map(x => x[1]).sort().join();
}

async function nodesOf(front) {
  const { status, output, errors } = await front.run('', 'nodes');
  assert.equal(status, 0, errors);
  return output;
}

async function failAndRecover(front) {
  // The test holds this port and does not listen on it.
  const [mailPort] = await freePorts(1, 0);
  const [config, backups] = ['server.conf', 'backups'].map(x => path.join(front.folder, x));
  writeFileSync(backups, 'A file is in the way.');
  writeFileSync(
    config,
    `backup {\nfolder = "backups"\nevery = 1s\n}
mail {\nserver = "127.0.0.1"\nport = ${mailPort}\ntls = "none"\nfrom = "office@league.test"\naddress = "https://league.test"\n}\n`
  );
  await front.start('--config', config);
  const server = await startLeague(front.base, /first\/(\S+)/.exec(await front.firstLink())[1]);
  await server.must('op', 'POST', '/v1/accounts', { account: 'en/sam', name: 'Sam', role: 'VIEWER', mail: 'sam@league.test' });

  await eventually(async () => (await failingJobs(front)) === 'backup,email', 'both jobs fail', 60000);
  const both = /job-failing: the job backup .*backups.*job-failing: the job email /;
  await eventually(async () => both.test(await nodesOf(front)), 'nodes lists both jobs');
  assert.equal(front.said.match(/sending email failed/g).length, 2, 'the first failure and the trouble are logged');

  rmSync(backups);
  mkdirSync(backups);
  await eventually(async () => !/job backup/.test(await nodesOf(front)), 'the backup job recovers');
  assert.equal(await failingJobs(front), 'email');
  const restore = new RealFront('restored-jobs');
  try {
    assert.equal((await restore.run('', 'restore', backups)).status, 0);
    assert.match((await restore.run('', 'history', 'team/en/ash')).output, /"name":"Ash"/);
  } finally {
    await restore.stop();
  }
}

describe('failing jobs', { concurrency: true }, () => {
  for (const Kind of [RealFront, RealNode])
    test(Kind.name, async context => {
      const front = new Kind('failing-jobs');
      context.after(() => front.stop());
      await failAndRecover(front);
    });
});
