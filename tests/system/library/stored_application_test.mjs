// An application's data from Touchline 0.4.0, with open workflows, under a build with this release.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { after, before, describe, test } from 'node:test';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { Installed } from '../packaging/installed.mjs';
import { attempt, Project, skip, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

/** What the application's next version declares, by the value of the variable RELEASE. */
const releases = {
  rebuilt: '',
  revised: '.version("1.1.0").revision(2, "1.1.0")',
  naming_0_3: '.version("1.1.0").revision(2, "1.1.0", touchline::touchline_0_3)',
  naming_0_4: '.version("1.1.0").revision(2, "1.1.0", touchline::touchline_0_4)'
};

const main = `#include "application.hpp"
#include <cstdlib>
int main(int argc, char** argv) {
  auto app = parcels::parcels_application();
  const std::string release = std::getenv("RELEASE");
  ${Object.entries(releases)
    .map(([name, calls]) => `if (release == "${name}") (void)app${calls};`)
    .join('\n')}
  return touchline::run(app, argc, argv);
}`;

describe('the parcel service of Touchline 0.4.0', { skip }, () => {
  let installed;
  let program;
  const courier = createServer(async (request, response) => {
    const { parcel } = await json(request);
    response.end(JSON.stringify(request.url === '/courier' ? { booking: `for-${parcel}` } : {}));
  });

  before(async () => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    useFastLinker();
    const project = new Project(path.join(source, 'tests/data/parcels'), path.join(installed.folder, 'parcels'));
    project.write('main.cpp', main);
    project.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`);
    project.compile();
    program = path.join(project.build, 'parcels');
    await once(courier.listen(0, '127.0.0.1'), 'listening');
  });

  after(() => {
    courier.close();
    installed?.remove();
  });

  for (const release of Object.keys(releases))
    test(`keeps its workflows, effects and service tokens during an upgrade: ${release}`, async t => {
      process.env.RELEASE = release;
      const edit = text =>
        text.replace('partitions = 6', '').replace(/node-(\d)/gu, 'parcels-data/node-$1') +
        `effects {\nservices-url = "http://127.0.0.1:${courier.address().port}"\n}\n`;
      const cluster = new RealCluster({ name: 'parcels', front: '', edit });
      cluster.program = program;
      t.after(() => cluster.stop());
      unpack('89018977-parcels', cluster.folder);
      const run = line => cluster.run('', ...line.split(' '));
      const stageOf = async parcel => JSON.parse(await run(`send parcel.get parcel=${parcel}`)).stage;

      const check = attempt(program, ['upgrade', 'check', '--data-dir', `${cluster.folder}/parcels-data/node-1`]);
      assert.equal(check.status, 0, check.text);
      assert.match(check.text, /Open workflows: 12 replayed.*keeps working/su);

      async function useEverything(waiting, added) {
        await run(`send parcel.scan parcel=${waiting} --id scan-${waiting}`);
        const token = (await run(`token create for-${added} --allow parcel.ship`)).trim();
        const response = await fetch(`${cluster.base(2)}/v1/parcels/${added}`, {
          method: 'PUT',
          headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
          body: JSON.stringify({ depot: 'north', cents: 500 })
        });
        assert.ok(response.ok, await response.text());
        await eventually(async () => (await stageOf(added)) === 'BOOKED', `${added} is booked`);
        assert.equal(await stageOf(waiting), 'SCANNED');
        await run('shell -c effects');
      }

      await cluster.start(3);
      assert.match(await run('nodes'), /are not enabled yet/u);
      await useEverything('p1', 'during');
      for (const parcel of ['p11', 'p12'])
        await eventually(async () => (await stageOf(parcel)) === 'BOOKED', `the effect of ${parcel} has run`);

      await run('upgrade finish');
      assert.doesNotMatch(await run('nodes'), /not enabled yet/u);
      await useEverything('p2', 'after');

      const stored = Array.from({ length: 12 }, (_, i) => `p${i + 1}`);
      for (const parcel of stored.slice(2)) await run(`send parcel.scan parcel=${parcel} --id scan-${parcel}`);
      for (const parcel of stored) assert.equal(await stageOf(parcel), 'SCANNED');
      const open = async () =>
        (await run('shell -c workflows'))
          .match(/parcel\/\w+/gu)
          .sort()
          .join(' ');
      await eventually(async () => (await open()) === 'parcel/after parcel/during', 'the twelve workflows finish');
    });

  test('has the same messages and routes as examples/parcels, apart from its gate', () => {
    const example = new Project('parcels', path.join(installed.folder, 'example'));
    example.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`);
    example.compile('parcels');
    const describeApi = ({ build }) => {
      const header = readFileSync(path.join(build, 'parcels_messages.generated/parcels.hpp'), 'utf8');
      const numbers = [...header.matchAll(/parcels::(\w+)> \{[^}]*?number = (\d+)/gu)].map(x => `${x[1]} ${x[2]}`);
      const rows = succeed(path.join(build, 'parcels'), ['catalogue'], { env: { ...process.env, RELEASE: 'rebuilt' } })
        .replace(', reply_at_end (bool)', '')
        .match(/^\| `(parcel|order|depot|billing|courier|payment)\..*/gmu);
      return [...numbers.filter(x => !x.startsWith('AskCourier')), ...rows].sort();
    };
    const released = describeApi({ build: path.dirname(program) });
    assert.ok(released.includes('Ship 1000') && released.some(x => x.includes('PUT /v1/parcels/{parcel}')));
    assert.deepEqual(describeApi(example), released);
  });
});
