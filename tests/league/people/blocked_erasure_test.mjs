// An erasure reaches the records of an entity that the operator has blocked.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { signInFirst } from '../../support/league/family_league.mjs';
import { fillLeague, password, Server } from '../../support/league/privacy_league.mjs';

const node = new RealNode('blocked-erasure');
after(() => node.stop());

async function restart(settings) {
  await node.kill();
  node.settings = settings;
  await node.start();
}

test('a player of a blocked team is erased', async () => {
  await node.start();
  const server = new Server(node.base);
  await signInFirst(node, server, password);
  await fillLeague(server);
  assert.match(await node.mustRun('history', 'team/u12/ash'), /Marlinspike/);

  await restart('supervision { blocked-entities = ["team/u12/ash"] }');
  assert.match((await server.ask('op', 'GET', '/v1/leagues/u12/teams/ash')).text, /blocked team\/u12\/ash/);
  const erased = await node.mustRun('person', 'erase', '--league', 'u12', '--name', 'Wren Marlinspike', '--yes');
  assert.match(erased, /The erasure is complete/);
  assert.doesNotMatch(await node.mustRun('export', '-'), /Marlinspike/);

  await restart('');
  const team = JSON.stringify(await server.must('op', 'GET', '/v1/leagues/u12/teams/ash'));
  assert.match(team, /Ada Seen/);
  assert.doesNotMatch(team, /Marlinspike/);
  await node.mustRun('audit');
});
