// What an operator does to the servers, and what goes wrong with them. None of it may change what the league shows.
import { secretary } from '../client.mjs';
import { invariant } from '../findings.mjs';
import { differences, unless } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { createSecretary } from '../set_up.mjs';

const succeeds = invariant("an operator's task succeeds");
const keepsReads = invariant("an operator's task changes no read");
const keepsHistory = invariant("an operator's task keeps the history");

/** Longer outages would change the reads, because deadlines pass. */
const outagesMs = [2000, 70000, 360000];

const isHealthy = server => server.isHealthy;

/** A cluster survives one fault at a time. */
const canTakeFault = server => server.isCluster && server.isHealthy;

/** `task` returns its problems, if it can have any. */
function operation(isPossible, task) {
  async function run(league) {
    if (!isPossible(league.server)) throw new NothingToChoose();
    const [before, history] = [league.now, await league.history(200)];
    league.expect(succeeds, (await task(league)) ?? []);
    await league.read();
    await league.checkUnchanged(keepsReads, before);
    await league.check(keepsHistory, async () => differences(history, await league.history(200)));
    return true;
  }
  return { weight: 0, isCompound: true, isOperation: true, run };
}

async function restart({ server }, signal, downMs = 0) {
  await server.shutDown(signal);
  if (downMs > 0) await server.skip(downMs);
  await server.start();
}

async function compact(league) {
  const { problems } = await league.server.run('compact');
  await restart(league, 'SIGTERM');
  return problems;
}

async function backUpAndRestore({ server, client }) {
  const folder = server.newFolder();
  const backup = await server.run('backup', folder);
  await server.shutDown('SIGTERM');
  server.replaceData();
  const restore = await server.run('restore', folder);
  await server.start();
  client.tokens.clear();
  await client.signIn(secretary);
  return [...backup.problems, ...restore.problems];
}

async function downloadAndUpload(league) {
  const { server, client } = league;
  const { bytes } = await client.call('GET', `/v1/leagues/${league.divisions[0]}/data`);
  await server.shutDown('SIGTERM');
  server.replaceData();
  await server.start();
  await createSecretary(league);
  const reply = await client.call('POST', '/v1/league-data', bytes);
  return unless(reply.ok, reply.text);
}

const anyNode = ({ server, random }) => random.pick(server.nodeIds);
const anyLink = ({ server, random }) => random.sample(server.nodeIds, 2);

export const actions = {
  restart: operation(isHealthy, league => restart(league, 'SIGTERM')),
  crash: operation(isHealthy, league => restart(league, 'SIGKILL')),
  'have an outage': operation(isHealthy, league => restart(league, 'SIGKILL', league.random.pick(outagesMs))),
  compact: operation(isHealthy, compact),
  'back up and restore': operation(isHealthy, backUpAndRestore),
  'download and upload': operation(isHealthy, downloadAndUpload),
  'kill a node': operation(canTakeFault, league => league.server.kill(anyNode(league))),
  'cut off a node': operation(canTakeFault, league => league.server.cutOff(anyNode(league))),
  'break a link': operation(canTakeFault, league => league.server.breakLink(...anyLink(league))),
  'slow down a link': operation(canTakeFault, league => league.server.slowDownLink(...anyLink(league))),
  'repair the cluster': operation(
    server => server.isCluster && !server.isHealthy,
    league => league.server.repair()
  )
};
