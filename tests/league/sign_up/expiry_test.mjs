// Leagues that signed up and were never used are deleted after a warning, and no others.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { day, hour, year } from '../../support/cluster/shifted_clock.mjs';
import { adminOf, HostingSite, noRateLimits } from '../../support/league/hosting_site.mjs';
import { accountPath, addAccount } from '../../support/league/old_leagues.mjs';

const hosting = `${noRateLimits}\nunused-leagues {\ndelete-after = 48h\n}`;
const warningTime = 30 * day + hour;
const deletionTime = 32 * day + 2 * hour;

const exists = async (site, key) => (await site.ask('op', 'GET', accountPath(adminOf(key)))).status === 200;
const warningsOf = (site, key) => site.emailsTo(`${key}@club.test`, /still empty/u).length;
const untilDeleted = (site, key) => site.untilLogged(`the deletion of the league ${key} is complete`);
const addTeam = (site, key) => site.must('op', 'POST', `/v1/leagues/${key}.1/teams`, { name: 'Ash' });
const deletions = (site, action) =>
  site.command('send', `cluster.effects.${action}`, 'effect=deletion.run', '--id', action);

const untilWarned = (site, key, count = 1) =>
  eventually(
    async () => warningsOf(site, key) >= count && Number((await site.signedUp())[key].expires_ms) > 0,
    `${key} is warned`
  );

const untilScheduled = (site, key) =>
  eventually(
    async () => (await site.must('op', 'GET', `/v1/pyramids/${key}/deletion`)).stage === 'GRACE_PERIOD',
    `the deletion of ${key} is due`
  );

async function restartBlocking(site, address) {
  await site.node.kill();
  site.node.settings += `\nsupervision {\nblocked-entities = ["${address}"]\n}`;
  await site.start();
}

describe('expiry', { concurrency: 2 }, () => {
  test('only a league that was warned and stayed empty is deleted', async t => {
    const site = await HostingSite.open(t, hosting);
    const kept = ['used', 'invited', 'reminded', 'bounced', 'suspended', 'last', 'held'];
    for (const key of [...kept, 'empty']) await site.signUp(key);
    await addAccount(site, 'op', adminOf('operators'), 'LEAGUE_ADMINISTRATOR', { mail: 'operators@club.test' });
    await addTeam(site, 'used');
    await addAccount(site, adminOf('invited'), 'invited/pat', 'VIEWER');
    await site.must('op', 'PATCH', accountPath(adminOf('bounced')), { mail: 'refused@club.test' });
    await site.must('op', 'PUT', '/v1/pyramids/suspended/suspension', { reason: 'Under review' });
    await site.ask(undefined, 'POST', '/v1/tokens', { user: 'empty/mistyped', password: 'not the password' });
    await deletions(site, 'pause');

    await site.travel(warningTime);
    for (const key of ['reminded', 'last', 'held', 'empty']) await untilWarned(site, key);
    await site.untilLogged('keeping the unused league bounced, because it could not be warned');
    await addTeam(site, 'reminded');

    await site.travel(deletionTime);
    for (const key of ['last', 'held', 'empty']) await untilScheduled(site, key);
    await addTeam(site, 'last');
    await site.must('op', 'PUT', '/v1/pyramids/held/suspension', { reason: 'Under review' });
    // An open sign-up must not hold up a deletion.
    await site.requestCode('open@club.test');
    await deletions(site, 'resume');
    await untilDeleted(site, 'empty');
    for (const key of ['last', 'held']) await site.untilLogged(`keeping the expired league ${key}`);

    assert.ok(!(await exists(site, 'empty')));
    for (const key of [...kept, 'operators']) assert.ok(await exists(site, key), key);
    for (const key of ['used', 'invited', 'suspended', 'operators']) assert.equal(warningsOf(site, key), 0, key);
    assert.deepEqual(Object.keys(await site.signedUp()).sort(), kept.sort());
    await site.command('audit');
  });

  test('a league that cannot be read stays, and does not hold up the others', async t => {
    const site = await HostingSite.open(t, hosting);
    for (const key of ['broken', 'vale']) await site.signUp(key);
    await restartBlocking(site, 'league-hosting/broken');
    await site.travel(warningTime);
    await untilWarned(site, 'vale');
    await site.untilLogged('keeping the league broken, because it cannot be read');
    assert.equal(warningsOf(site, 'broken'), 0);
  });

  test("another league's stuck message does not leave an expired league closed", async t => {
    const site = await HostingSite.open(t, hosting);
    await site.signUp('vale');
    await restartBlocking(site, 'team/stuck/ash');
    await site.travel(warningTime);
    await untilWarned(site, 'vale');
    await addTeam(site, 'stuck');
    await site.travel(deletionTime);
    await site.untilLogged('keeping the expired league vale');
    await addAccount(site, 'op', 'vale/pat', 'VIEWER');
  });

  test('a clock that jumps far leads to a new warning, and only once it is trusted', async t => {
    const site = await HostingSite.open(t, hosting);
    await site.signUp('vale');
    await site.travel(warningTime);
    await untilWarned(site, 'vale');
    await site.node.kill();
    site.node.settings = '';
    site.clock.shift(year);
    await site.start();
    await site.untilLogged('is in doubt');
    await site.signUp('dale');
    assert.equal(warningsOf(site, 'vale'), 1);
    await site.node.kill();
    site.node.settings = 'clock-trust-delay = 0s';
    await site.start();
    await site.signIn('op');
    await untilWarned(site, 'vale', 2);
    assert.ok(await exists(site, 'vale'));
  });

  test('a warning in a restored backup does not count', async t => {
    const site = await HostingSite.open(t, hosting);
    await site.signUp('vale');
    await site.travel(warningTime);
    await untilWarned(site, 'vale');
    const backup = path.join(site.node.folder, 'backup');
    await site.command('backup', backup);
    await addTeam(site, 'vale');
    await site.node.kill();
    rmSync(site.node.data, { recursive: true });
    await site.command('restore', backup);
    await site.start();
    await site.travel(deletionTime);
    await untilWarned(site, 'vale', 2);
    assert.ok(await exists(site, 'vale'));
  });
});
