// The public form: confirmation, places, floods, expiry and erasure.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { day, hour } from '../../support/cluster/shifted_clock.mjs';
import { becomes } from '../../support/league/club_league.mjs';
import { codeOf, EntryLeague } from '../../support/league/entry_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

const people = async (league, name) => (await league.must('POST', '/people/search', { name }, 'op')).people;
const openForms = async x => (await x.site.must(undefined, 'GET', `${x.path}/open-entry-forms`)).forms;

async function placesAndWaitingList(x) {
  await x.saveForm({ capacity: 1, waiting_list: 3 });
  const typed = { name: 'SPAM', club_name: 'SPAM', text: 'SPAM', stadium: 'SPAM', contact: 'SPAM' };
  const late = await x.apply('SPAM', { ...typed, mail: 'other@club.test' });
  assert.doesNotMatch(JSON.stringify(x.site.emailsTo('other@club.test')), /SPAM/u);
  assert.equal((await x.follow('check', late)).body.stage, 'UNCONFIRMED');
  assert.equal(codeOf(await x.follow('confirmation', late.slice(4))), 'entries.invalid-link');
  assert.equal(await x.stages(), '');

  const [elm, fir] = [await x.enter('Elm'), await x.enter('Fir')];
  await x.enter('Oak', { language: 'de' });
  await x.enter('Yew');
  await x.follow('confirmation', elm.code);
  assert.equal(await x.stages(), 'Elm PENDING, Fir WAITING, Oak WAITING, Yew WAITING');
  await x.emailTo(x.mailOf('Oak'), /Warteliste/u);
  assert.equal(codeOf(await x.send('Box')), 'entries.full');
  assert.equal(codeOf(await x.follow('confirmation', late)), 'entries.full');
  assert.equal(codeOf(await x.approve(fir)), 'entries.still-waiting');
  assert.equal(codeOf(await x.ask('DELETE', '/entry-forms/1')), 'entries.form-in-use');

  assert.equal(codeOf(await x.reject(elm, 'x'.repeat(1001))), 'entries.invalid-text');
  await x.reject(elm, 'Too far away.');
  await x.emailTo(x.mailOf('Elm'), /not accepted.*Too far away/u);
  assert.equal(codeOf(await x.approve(elm)), 'entries.already-decided');
  await x.emailTo(x.mailOf('Fir'), /now reserved/u);
  await x.follow('withdrawal', fir.code);
  await becomes(() => x.stages(), 'Elm REJECTED, Fir WITHDRAWN, Oak PENDING, Yew WAITING');
  await x.saveForm({ capacity: 2 }, 1);
  await x.emailTo(x.mailOf('Yew'), /now reserved/u);
}

async function closingDate(x) {
  // The date in Kiritimati is always later than in Pago Pago.
  const last_day = new Date(Date.now() + 600_000).toLocaleDateString('sv', { timeZone: 'Pacific/Pago_Pago' });
  await x.must('PATCH', '', { settings: { time_zone: 'Pacific/Pago_Pago' } });
  await x.saveForm({ last_day });
  assert.equal((await openForms(x)).length, 1);
  assert.deepEqual((await x.must('GET', '/home')).entry_forms, ['League entry']);
  const code = await x.apply('Elm');
  await x.must('PATCH', '', { settings: { time_zone: 'Pacific/Kiritimati' } });
  await x.saveForm({ last_day }, 1);
  assert.equal(codeOf(await x.send('Fir')), 'entries.closed');
  assert.deepEqual([await openForms(x), (await x.must('GET', '/home')).entry_forms], [[], []]);
  assert.equal((await x.follow('confirmation', code)).body.stage, 'PENDING');
}

async function floods(x) {
  await x.saveForm();
  for (const [field, value] of Object.entries({ mail: 'nobody', name: '', team_name: 'a\nb', text: 'x'.repeat(1001) }))
    assert.equal((await x.send('Elm', { [field]: value })).body.field, field);
  const mail = n => `jo+${n}@club.test`;
  for (let n = 0; n < 5; ++n) await x.enter(`Team ${n}`, { mail: mail(n) });
  const confirmed = async (team, n) => codeOf(await x.follow('confirmation', await x.apply(team, { mail: mail(n) })));
  assert.equal(await confirmed('team 0', 5), 'entries.duplicate');
  assert.equal(await confirmed('Team 6', 6), 'entries.too-many-teams');
  for (let n = 7; n <= 10; ++n) assert.equal((await x.send('Elm', { mail: mail(n) })).status, n < 10 ? 200 : 429);
  for (let n = 0; n <= 20; ++n) assert.equal((await x.send(`T${n}`, { from: '10.9.9.9' })).status, n < 20 ? 200 : 429);
  await x.must('PUT', '/quotas', { quotas: { emails_per_day: 26 } }, 'op');
  assert.deepEqual([codeOf(await x.send('Fir')), codeOf(await x.send('Oak'))], [200, 'entries.not-accepting']);
  await x.must('PUT', '/suspension', { reason: 'Under review' }, 'op');
  assert.equal(codeOf(await x.send('Yew')), 'entries.no-form');
}

async function erasure(x) {
  const { site } = x;
  await x.saveForm();
  const elm = await x.enter('Elm', { name: 'Quentin Zabriskie', mail: 'qzab@club.test', contact: '07700900123' });
  const fir = await x.enter('Fir', { name: 'Xenia Wolstenholme' });
  const [{ id, roles }] = await people(x, 'Zabriskie');
  assert.deepEqual(roles, ['official']);
  assert.match(JSON.stringify(await x.must('GET', `/people/${id}/export.json`)), /07700900123/u);
  await x.must('POST', `/people/${id}/erasure`, { confirm: id });
  await eventually(async () => (await x.must('GET', `/people/${id}/erasure`)).stage === 'ERASURE_COMPLETE', 'erasure');
  assert.deepEqual(tracesIn(site.node.data, ['Zabriskie', 'qzab@', '07700900123']), []);
  assert.equal((await x.follow('check', elm.code)).status, 404);
  await site.node.kill();
  await site.start();
  assert.equal((await x.reject(elm)).body.stage, 'REJECTED');

  await site.deleteLeague(x.key);
  assert.equal((await x.follow('check', fir.code)).status, 404);
  await becomes(() => openForms(x), []);
  await eventually(() => tracesIn(site.node.data, ['Wolstenholme']).length === 0, 'the purge');
}

test('applications', async t => {
  const site = await HostingSite.open(t);
  const run = (name, key, steps) => t.test(name, async () => steps(await EntryLeague.create(site, key)));
  await run('places go to confirmed applications, in order', 'vale', placesAndWaitingList);
  await run("the form closes in the league's time zone", 'isle', closingDate);
  await run('erasing a person or deleting the league reaches applications', 'glen', erasure);
  await run('one visitor cannot flood the form or a mailbox', 'moor', floods);
});

test('applications expire, also after a restore', async t => {
  const site = await HostingSite.open(t);
  const x = await EntryLeague.create(site, 'vale');
  x.admin = 'op';
  await x.saveForm();
  const code = await x.apply('Elm', { name: 'Una Unsworth' });
  await x.reject(await x.enter('Fir', { name: 'Reg Rejewski' }));
  await x.enter('Oak', { name: 'Penny Pendlebury' });
  const backup = path.join(site.node.folder, 'backup');
  await site.command('backup', backup);
  await site.node.kill();
  rmSync(site.node.data, { recursive: true });
  await site.command('restore', backup);
  await site.start();

  await site.travel(day + hour);
  assert.equal(codeOf(await x.follow('confirmation', code)), 'entries.invalid-link');
  await becomes(() => people(x, 'Unsworth'), []);
  assert.equal((await people(x, 'Rejewski')).length, 1);
  await site.travel(30 * day + hour);
  await becomes(() => people(x, 'Rejewski'), []);
  assert.equal(await x.stages(), 'Oak PENDING');
  await site.travel(366 * day);
  await becomes(async () => [await x.stages(), (await openForms(x))[0].taken], ['', 0]);
  await x.must('DELETE', '/entry-forms/1');
  // Deleting another league purges the logs and free pages, so any trace would be in a live record.
  await EntryLeague.create(site, 'other');
  await site.deleteLeague('other');
  await becomes(() => tracesIn(site.node.data, ['Unsworth', 'Rejewski', 'Pendlebury', '@vale.test']), []);
});

test('a restore holds the pending emails of sign-ups and applications, and no others', async t => {
  const site = await HostingSite.open(t);
  const x = await EntryLeague.create(site, 'vale');
  x.admin = 'op';
  await x.saveForm();
  site.mail.refuse('451 Try again later');
  await x.send('Elm');
  await site.post('', { mail: 'sam@club.test' });
  const backup = path.join(site.node.folder, 'backup');
  await site.command('backup', backup);
  await site.node.kill();
  site.mail.accept();
  rmSync(site.node.data, { recursive: true });
  assert.match(await site.command('restore', backup), /Held 1 pending call of entry\.mail and 1 .* signup\.mail/u);
  await site.start();
  await site.signIn('op');

  const calls = async () => (await x.must('GET', '/v1/cluster/effects')).calls;
  const held = async () => (await calls()).filter(call => call.state === 'held').length;
  await x.apply('Fir');
  await site.requestCode('kim@club.test');
  await becomes(held, 2);
  assert.deepEqual([...site.emailsTo(x.mailOf('Elm')), ...site.emailsTo('sam@club.test')], []);

  await site.command('restore', backup, '--league', 'vale', '--running', '--yes');
  await becomes(held, 2);
  await x.must('POST', '/v1/cluster/effects/retry', {});
  await x.emailTo(x.mailOf('Elm'), /./u);
  await site.linkOf('sam@club.test');
});

test('a server without email says so, and still takes answers from clubs', async t => {
  const site = await HostingSite.open(t);
  const x = await EntryLeague.create(site, 'vale');
  await x.saveForm();
  await site.node.kill();
  site.sections = () => '';
  await site.start();
  assert.equal((await x.must('GET', '/entries')).sends_email, false);
  assert.equal(codeOf(await x.send('Elm')), 'entries.no-email');
  assert.equal(codeOf(await x.ask('POST', '/entry-forms', { terms: x.terms() })), 'entries.no-email');
  const { form } = await x.saveForm({ kind: 'RENEWAL', league: '' });
  await x.must('PUT', '/v1/leagues/vale.1/teams/ash/renewal', { form });
});
