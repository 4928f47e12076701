// A node misses its removal from a partition, and comes back when all other members have left too.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { eventually, pause } from '../../../support/cluster/real_cluster.mjs';
import { ZonedCluster } from '../../../support/cluster/zoned_cluster.mjs';

const cluster = new ZonedCluster({ name: 'former' });
const ids = [1, 2, 3, 4, 5, 6];
const run = (...words) => cluster.run('', ...words);
const logOf = id => readFileSync(path.join(cluster.folder, `node-${id}.log`), 'utf8');

/** Waits until each partition has a leader and exactly three replicas, all on `nodes`. */
const settledOn = nodes =>
  eventually(
    async () => {
      const all = JSON.parse(await run('partitions', '--format', 'json').catch(() => '[]'));
      const isSettled = ({ leader, replicas }) => {
        const { voters = [], standbys = [] } = replicas[leader] ?? {};
        const members = [...voters, ...standbys, ...Object.keys(replicas).map(Number)];
        return voters.length === 3 && new Set(members).size === 3 && members.every(x => nodes.includes(x));
      };
      return all.length > 0 && all.every(isSettled) && all;
    },
    `the partitions are on nodes ${nodes}`,
    90000
  );

after(() => cluster.stop());

test('the former members do not elect it', { timeout: 300000 }, async () => {
  await cluster.start(ids.length);
  const { leader, replicas } = (await settledOn(ids))[1];
  const former = replicas[leader].voters;
  const current = ids.filter(id => !former.includes(id));
  const [absent] = former;
  await cluster.end(absent, 'SIGKILL');
  for (const id of former) await run('nodes', 'drain', String(id));
  await settledOn(current);

  // Nobody can tell it about its removal during several election timeouts.
  for (const id of current) cluster.nodes.get(id).kill('SIGSTOP');
  cluster.startNode(absent);
  await eventually(() => logOf(absent).split('is listening')[2]?.includes('connected to node'), 'it is back');
  await pause(3000);
  for (const id of current) cluster.nodes.get(id).kill('SIGCONT');

  await eventually(() => logOf(absent).split('is listening')[2].match(/removing the replica|disagree/), 'it finds out');
  for (const id of ids) assert.doesNotMatch(logOf(id), /disagree|quarantined/);
  await settledOn(current);
});
