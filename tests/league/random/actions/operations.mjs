// What an operator does to the server. None of it may change what the league shows.
import { secretary } from '../client.mjs';
import { invariant } from '../findings.mjs';
import { differences, unless } from '../model/values.mjs';
import { nodeIds } from '../servers/three_nodes.mjs';
import { createSecretary } from '../set_up.mjs';

const succeeds = invariant("an operator's task succeeds");
const keepsReads = invariant("an operator's task changes no read");
const keepsHistory = invariant("an operator's task keeps the history");

/** `task` returns its problems. */
const harmless = task => async league => {
  const [before, history] = [league.now, await league.history(200)];
  league.expect(succeeds, await task(league));
  await league.read();
  await league.checkUnchanged(keepsReads, before);
  await league.check(keepsHistory, async () => differences(history, await league.history(200)));
  return true;
};

async function startAgain({ server, client }) {
  await server.start();
  client.connect(server.base);
}

async function restart(league) {
  await league.server.shutDown();
  await startAgain(league);
  return [];
}

async function compact(league) {
  const { problems } = await league.server.run('compact');
  return league.server.isCluster ? problems : [...problems, ...(await restart(league))];
}

async function backUpAndRestore(league) {
  const { server, client } = league;
  const folder = server.newFolder();
  const backup = await server.run('backup', folder);
  await server.shutDown();
  server.replaceData();
  const restore = await server.run('restore', folder);
  await startAgain(league);
  client.tokens.clear();
  await client.signIn(secretary);
  return [...backup.problems, ...restore.problems];
}

async function downloadAndUpload(league) {
  const { server, client } = league;
  const { bytes } = await client.call('GET', `/v1/leagues/${league.divisions[0]}/data`);
  await server.shutDown();
  server.replaceData();
  await startAgain(league);
  await createSecretary(league);
  const reply = await client.call('POST', '/v1/league-data', bytes);
  return unless(reply.ok, reply.text);
}

async function killNode({ server, client, random }) {
  await server.kill(random.pick(nodeIds));
  client.connect(server.base);
  return [];
}

async function reviveNode({ server, client }) {
  await server.revive();
  client.connect(server.base);
  return [];
}

const operation = task => ({ weight: 0, isCompound: true, run: harmless(task) });

export const actions = {
  restart: operation(restart),
  compact: operation(compact),
  'back up and restore': operation(backUpAndRestore),
  'download and upload': operation(downloadAndUpload),
  'kill a node': operation(killNode),
  'restart the killed node': operation(reviveNode)
};
