// What subscribers, webhooks, exports, emails and deletions make of a restored or moved league.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RestoredNode } from './restored_node.mjs';

const node = new RestoredNode();
const isReplaced = x => x.type === 'tenant.replaced';
const isAbout = team => x => x.subject.endsWith(`/${team}`);
const addTeam = (league, team) => node.must('POST', `/leagues/${league}.1/teams`, { team, name: team });
const subscribe = (tenant, body) => node.must('POST', `/subscriptions?tenant=${tenant}`, body);
const addWebhook = (tenant, name, more) =>
  node.must('POST', `/webhooks?tenant=${tenant}`, { name, url: `${node.receiver.base}/${tenant}/${name}`, ...more });
const sentTo = target => node.receiver.callsTo(target).map(x => x.event);
const linesOf = text => text.trim().split('\n').map(x => JSON.parse(x));
const contentOf = events => events.map(x => JSON.stringify([x.address, x.message, x.handled_ms, x.facts])).sort();
const exported = async league => contentOf(linesOf(await node.run('export', '-', '--league', league)));

/** The events of a subscription that has its whole history before it. */
async function historyOf(name, tenant) {
  const page = await node.must('GET', `/subscriptions/${name}/events?tenant=${tenant}`);
  return contentOf(page.events.map(x => x.data));
}

before(() => node.start(), { timeout: 120000 });
after(() => node.stop());

for (const how of ['running', 'beside']) {
  test(`after restore --${how}, subscribers are told once and new ones get the history`, async () => {
    const league = how;
    await addTeam(league, 'ash');
    await subscribe(league, { name: 'mirror' });
    await subscribe('', { name: `all-${how}` });
    const hooks = ['a', 'b', 'c', 'd'];
    for (const name of hooks) await addWebhook(league, name, { filter: { message: 'team.create' } });
    const history = await exported(league);
    const backup = await node.backUp();
    await addTeam(league, 'lost');
    await node.readUntil('mirror', league, isAbout('lost'));
    await node.readUntil(`all-${how}`, '', isAbout('lost'));
    const list = () => node.must('GET', `/webhooks?tenant=${league}`);
    await eventually(async () => (await list()).webhooks.every(x => x.lag === 0), 'the webhooks have caught up');

    await node.restore(how, backup, league);
    assert.deepEqual(await exported(league), history);
    await subscribe(league, { name: 'new', start: 'beginning', filter: { message: 'team.create' } });
    const created = history.filter(x => x.includes('"team.create"'));
    assert.ok(created.length > 0);
    assert.deepEqual(await historyOf('new', league), created);

    for (const [name, tenant] of [['mirror', league], [`all-${how}`, '']]) {
      const events = await node.readUntil(name, tenant, isReplaced);
      assert.deepEqual(events.filter(isReplaced).map(x => x.data.tenant), [league]);
      const changes = events.filter(x => !isReplaced(x) && !x.subject.startsWith('team-manager/'));
      assert.deepEqual(changes.map(x => [x.type, x.subject]), [['entity.delete', `team/${league}/lost`]]);
    }
    for (const name of hooks) {
      const target = `/${league}/${name}`;
      await eventually(() => sentTo(target).some(isReplaced), `${target} is told`);
      assert.doesNotMatch(JSON.stringify(sentTo(target)), /"ash"/);
    }
    assert.deepEqual((await list()).webhooks.map(x => x.name), hooks);

    await node.must('POST', `/subscriptions/mirror/replay?tenant=${league}`, { position: 0 });
    const replayed = await historyOf('mirror', league);
    assert.deepEqual(replayed.filter(x => !x.includes('"entity.delete"')), history);
  });
}

test('a loaded league is exported with its history, and live events have a gap', async () => {
  await addTeam('moved', 'ash');
  const [file, elsewhere] = [node.newPath(), node.newPath()];
  await node.run('download', 'moved', file);
  const offline = (...words) => execFileSync(node.cluster.program, [...words, '--data-dir', elsewhere], { encoding: 'utf8' });
  offline('load', file);
  assert.deepEqual(contentOf(linesOf(offline('export', '-'))), await exported('moved'));

  const stream = await node.listen('?team=ash');
  const [, id] = /^id: (.*)$/m.exec(await stream.until(/^id: .*\n/m));
  await node.run('load', file, '--replace', '--yes');
  const resumed = await node.listen('?team=ash', id);
  for (const x of [stream, resumed]) {
    assert.doesNotMatch(await x.until(/event: gap/), /team\.create/);
    await x.close();
  }
});

test('a deleted league gets its webhooks back', async () => {
  await addTeam('gone', 'ash');
  await addWebhook('gone', 'site');
  const backup = await node.backUp();
  await node.must('POST', '/pyramids/gone/deletion', { confirm: 'gone', grace_days: 0 });
  await eventually(async () => (await node.ask('GET', '/webhooks/site?tenant=gone')).status === 404, 'it is deleted');
  await eventually(async () => (await node.must('GET', '/pyramids/gone/deletion')).stage === 'NO_DELETION', 'the end');
  await node.restore('running', backup, 'gone');
  await eventually(() => sentTo('/gone/site').some(isReplaced), 'the webhook is told');
});

test('person erase asks to wait while the league is loaded', async () => {
  const lock = stage => node.run('shell', '-c', `send tenant.lock loader=0 tenants=en job=test stage=${stage}`);
  await lock('LOAD_CLEARING');
  await assert.rejects(node.run('person', 'erase', '--league', 'en', '--name', 'Ann Lee', '--yes'), /is being loaded/);
  await lock('LOAD_UNLOCKED');
});

test('positions that a restore has undone are refused, and the others stay valid', async () => {
  const events = query => node.ask('GET', `/subscriptions/ahead/events?tenant=en${query}`);
  const positionAfter = team =>
    eventually(async () => {
      const page = JSON.parse((await events('')).text);
      return page.events.some(isAbout(team)) && page.position;
    }, `${team} is in the feed`);
  await subscribe('en', { name: 'ahead' });
  await addTeam('en', 'kept');
  const kept = await positionAfter('kept');
  const backup = await node.backUp();
  const undone = [];
  // The second restore does not know of the first.
  for (const round of [1, 2]) {
    const stream = await node.listen();
    await stream.until(/^id: /m);
    await addTeam('en', `lost-${round}`);
    undone.push(await positionAfter(`lost-${round}`));
    const lastId = [...(await stream.until(/lost-\d.*\n\n/)).matchAll(/^id: (.*)$/gm)].at(-1)[1];
    await stream.close();

    await node.restore('whole', backup);
    for (let i = 0; i < 4; ++i) await addTeam('en', `new-${i}`);
    assert.ok((await positionAfter('new-3')) > undone.at(-1));
    for (const position of undone) {
      assert.match((await events(`&after=${position}`)).text, /before a restore/);
      for (const how of ['acknowledgements', 'replay'])
        assert.equal((await node.ask('POST', `/subscriptions/ahead/${how}?tenant=en`, { position })).status, 409);
    }
    const page = JSON.parse((await events(`&after=${kept}`)).text);
    assert.deepEqual(page.events.filter(isReplaced).map(x => x.data.tenant), ['']);
    assert.ok(page.events.some(isAbout('new-0')));
    const resumed = await node.listen('', lastId);
    await resumed.until(/event: gap/);
    await resumed.close();
  }
});

test('no order of restores sends an email again', async () => {
  const invite = name =>
    node.must('POST', '/accounts', { account: `en/${name}`, name, role: 'VIEWER', mail: `${name}@example.org` });
  const arrived = name => eventually(() => node.emails.includes(`${name}@example.org`), `the email to ${name}`, 90000);
  await invite('first');
  await arrived('first');
  const backup = await node.backUp();
  const later = [];
  for (const how of ['running', 'beside', 'whole']) {
    await node.restore(how, backup, 'en');
    // Emails leave in order, so a repeated one would come before this.
    later.push(`${how}@example.org`);
    await invite(how);
    await arrived(how);
  }
  assert.deepEqual(node.emails, ['first@example.org', ...later]);
});

test('a restore holds an email that was queued in the backup', async () => {
  node.acceptsEmail = false;
  await node.must('POST', '/accounts', { account: 'en/queued', name: 'Q', role: 'VIEWER', mail: 'queued@example.org' });
  const queue = async () => JSON.parse(await node.run('shell', '-c', 'inspect mail-manager/en', '--format', 'json')).state;
  await eventually(async () => JSON.stringify((await queue()).waiting ?? []).includes('queued'), 'it is queued');
  assert.match(await node.restore('whole', await node.backUp()), /queued emails? in mail-manager\/en as failed/);
  assert.deepEqual((await queue()).waiting ?? [], []);
});

test('a restore names pending deletions, and restarts or cancels them', async () => {
  const deletion = league => node.must('GET', `/pyramids/${league}/deletion`);
  for (const league of ['one', 'two']) {
    await addTeam(league, 'ash');
    await node.must('POST', `/pyramids/${league}/deletion`, { confirm: league, grace_days: 1 });
    await eventually(async () => (await deletion(league)).stage === 'GRACE_PERIOD', 'it is scheduled');
  }
  const backup = await node.backUp();
  const due = Number((await deletion('two')).due_ms);
  assert.match(await node.restore('whole', backup), /league one has a pending deletion[^]*league two has/);
  assert.ok(Number((await deletion('two')).due_ms) > due + 28 * 86400000);

  const output = await node.restore('beside', backup, 'one');
  assert.match(output, /delete the league one has been cancelled/);
  await node.run('shell', '-c', /`(send deletion.cancel pyramid=two)`/.exec(output)[1]);
  for (const league of ['one', 'two']) assert.equal((await deletion(league)).stage, 'NO_DELETION');

  await node.must('POST', '/pyramids/one/deletion', { confirm: 'one' });
  await eventually(async () => (await deletion('one')).stage === 'GRACE_PERIOD', 'it is scheduled');
  assert.match(await node.restore('running', backup, 'one'), /delete the league one has been cancelled/);
});
