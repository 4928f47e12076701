// A child is looked up, exported and erased in data that release 0.2.0 wrote.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { Server } from '../../support/league/privacy_league.mjs';
import { tracesIn, tracesInBytes } from '../../support/storage/file_traces.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const archive = fileURLToPath(new URL('../../data/stored/2c41290-office.tar.xz', import.meta.url));
const name = 'Zofia Quillfeather';
const names = ['Zofia', 'Quillfeather'];
const born = '2015-11-29';
const personal = [...names, born];
const front = new RealFront('erasure');
const inFolder = file => path.join(front.folder, file);

const person = (command, ...words) => front.run('', 'person', command, '--league', 'u12', ...words);

/** Runs `read` against a server on the data directory. */
async function served(read) {
  await front.start('--config', inFolder('front.conf'));
  const server = new Server(front.base);
  await server.signIn('op');
  const found = await read(server);
  await front.kill();
  return found;
}

/** Her league’s seasons have been removed, so their results are compared as events. */
async function standings(server) {
  const get = target => server.must('op', 'GET', target);
  const teams = await Promise.all(['ash', 'elm'].map(x => get(`/v1/leagues/u12/teams/${x}`)));
  return { table: await get('/v1/leagues/u14/seasons/2026-27/table'), money: teams.map(x => [x.balances, x.totals]) };
}

const events = async () => (await front.mustRun('export', '-', '--league', 'u12')).trim().split('\n');

/** An event without the fields that can be about a person. */
const impersonal = line =>
  JSON.parse(line, (key, value) => (['name', 'date_of_birth', 'reason'].includes(key) ? undefined : value));

/** Every GET route of the API, with the values that the league has. */
async function everyReply(server) {
  const { paths } = await server.must(undefined, 'GET', '/openapi.json');
  const { closed } = await server.must('op', 'GET', '/v1/leagues/u12/transfers');
  const transfers = closed.map(x => x.transfer);
  const values = {
    ...{ league: ['u12'], pyramid: ['u12'], season: ['2026-27'], team: ['ash', 'elm'] },
    ...{ transfer: transfers, id: transfers, account: ['u12%2Fash', 'u12%2Felm', 'u12%2Fref1'], person: ['ash.9'] }
  };
  const fill = template => {
    const part = /\{(\w+)\}/u.exec(template);
    return part ? (values[part[1]] ?? ['1']).flatMap(x => fill(template.replace(part[0], x))) : [template];
  };
  const targets = Object.keys(paths).filter(x => paths[x].get && x.startsWith('/v1/') && !/events$|forecast|\/data$/u.test(x));
  const replies = [];
  for (const target of targets.flatMap(fill)) replies.push([target, (await server.ask('op', 'GET', target)).text]);
  return replies.flatMap(([target, text]) => tracesInBytes(Buffer.from(text), personal, target));
}

let earlier;

before(async () => {
  execFileSync('tar', ['-xJf', archive, '-C', front.folder, '--strip-components=1']);
  writeFileSync(inFolder('front.conf'), 'front {\nevents { heartbeat = 200ms }\n}\n');
  earlier = await served(async server => ({ ...(await standings(server)), traces: await everyReply(server) }));
});

after(() => front.stop());

test('the export has everything about the child, and nothing about other children', async () => {
  const { mentions } = JSON.parse((await person('show', '--name', name, '--format', 'json')).output);
  const { id } = mentions.find(x => x.text === `${name} is in hospital that day`);
  const { output } = await person('export', '--name', 'QUILLFEATHER, zófia', '--include', id);
  const { person: child, details, summary, records } = JSON.parse(output);
  assert.deepEqual(
    [child.id, child.earlier_names, details, child.teams.map(x => x.team)],
    ['ash.9', [name], [born], ['Ash Rovers', 'Elm Town']]
  );
  assert.deepEqual(summary.transfers.map(x => [x.from_team, x.status]), [['Ash Rovers', 'COMPLETED']]);
  assert.deepEqual([summary.registrations.length, summary.privacy.length], [2, 2]);
  for (const type of ['Goal', 'Card', 'LinedPlayer']) assert.ok(records.some(x => x.type === type), type);
  assert.ok(summary.texts.some(x => x.text === `${name} is in hospital that day`));
  assert.ok(records.some(x => x.fields?.date_of_birth === '2015-11-29'));
  assert.doesNotMatch(output, /Ashson|New Kid|2015-01-1|0171 777/u);

  await front.mustRun('person', 'export', '--league', 'u12', '--id', 'ash.9', 'child.html');
  const page = readFileSync(inFolder('child.html'), 'utf8');
  assert.match(page, /Zofia Quillfeather.*<h2>Transfers<\/h2>/su);
  assert.doesNotMatch(page, /Ashson|<script|<link|src=/u);
  assert.equal(statSync(inFolder('child.html')).mode & 0o777, 0o600);
});

test('without --yes, and for an unknown name, nothing changes', async () => {
  const stored = readFileSync(path.join(front.data, 'data.mdb'));
  const preview = await person('erase', '--name', name);
  assert.equal(preview.status, 1);
  for (const text of ['2015-11-29', `${name} is in hospital that day`, 'finishes the upgrade'])
    assert.ok(preview.output.includes(text), text);
  assert.ok(stored.equals(readFileSync(path.join(front.data, 'data.mdb'))));

  const unknown = await person('erase', '--name', 'Zofia Quill', '--yes');
  assert.deepEqual([unknown.status, unknown.output], [1, '']);
  assert.match(unknown.errors, /Nobody in the league u12 has this name/u);
  assert.match((await person('erase', '--name', name)).output, /finishes the upgrade/u);
});

test('after her erasure she is in no file', async () => {
  assert.notDeepEqual(tracesIn(front.data, personal), []);
  const eventsBefore = await events();
  const { status, output, errors } = await person('erase', '--name', name, '--yes');
  assert.equal(status, 0, errors);
  assert.match(output, /upgrade.*\[…\] is in hospital that day.*is complete.*backup purge/su);
  assert.deepEqual(tracesInBytes(Buffer.from(output + errors), personal), []);
  assert.deepEqual(tracesIn(front.data, names), []);

  const eventsAfter = await events();
  assert.ok(eventsBefore.some(x => x.includes(`"player":"${name}"`)));
  assert.deepEqual(eventsAfter.map(impersonal), eventsBefore.map(x => impersonal(x.replaceAll(name, 'Removed player'))));

  // Another child was born on the same day, and keeps that date until they are erased too.
  assert.deepEqual(eventsAfter.filter(x => x.includes(born)).map(x => x.includes('New Kid')), [true]);
  await front.mustRun('person', 'erase', '--league', 'u12', '--id', 'ash.13', '--yes');
  assert.deepEqual(tracesIn(front.data, personal), []);

  await front.mustRun('export', 'events.jsonl');
  await front.mustRun('backup', 'new-backups');
  await front.mustRun('download', 'u12', 'u12.touchline');
  for (const file of ['events.jsonl', 'new-backups', 'u12.touchline']) assert.deepEqual(tracesIn(inFolder(file), personal), []);
  assert.match(await front.mustRun('audit'), /Everything adds up/u);
  assert.match((await person('erase', '--name', name, '--yes')).output, /already been erased/u);
});

test('she is in no reply or stream, and everything still adds up', async () => {
  assert.ok(earlier.traces.length > 0);
  await served(async server => {
    assert.deepEqual(await everyReply(server), []);
    await server.must('op', 'PATCH', '/v1/leagues/u12/teams/elm', { stadium: 'New Road' });
    assert.deepEqual(tracesInBytes(Buffer.from(await server.readEvents('op')), personal), []);
    assert.deepEqual(await standings(server), { table: earlier.table, money: earlier.money });
  });
  assert.deepEqual(tracesInBytes(Buffer.from(front.said), personal), []);
});
