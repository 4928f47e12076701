// Sign-up, quotas and expiry on three nodes, of which one fails.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { day, hour } from '../../support/cluster/shifted_clock.mjs';
import { adminOf, HostingSite, noRateLimits } from '../../support/league/hosting_site.mjs';
import { accountPath } from '../../support/league/old_leagues.mjs';
import { MailServer } from '../../support/mail/mail_server.mjs';

test('a link works on any node, and quotas and expiry continue without the first', async t => {
  const cluster = new RealCluster({ name: 'sign-up' });
  const site = new HostingSite(cluster);
  t.after(() => site.stop());
  site.mail = await MailServer.start(cluster.folder);
  cluster.environmentOf = () => ({ ...site.clock.env, TOUCHLINE_CLOCK_TRUST_DELAY: '0s' });
  cluster.edit = text => {
    site.base = cluster.base(1);
    return text + site.sections(`${noRateLimits}\nquotas {\nteams = 1\n}\nunused-leagues {\ndelete-after = 48h\n}`);
  };
  await cluster.start(3);
  await cluster.untilFormed();
  await site.addOperator(await cluster.firstCode());
  await site.signUp('empty');
  const code = await site.requestCode('vale@club.test');

  cluster.kill(1);
  const gateways = [2, 3].map(id => Object.assign(Object.create(site), { base: cluster.base(id) }));
  const confirm = x => eventually(async () => (await x.confirm(code, 'Vale')).body.account, 'the confirmation');
  assert.deepEqual(await Promise.all(gateways.map(confirm)), [adminOf('vale'), adminOf('vale')]);
  const [second, third] = gateways;
  assert.deepEqual(Object.keys(await second.signedUp()).sort(), ['empty', 'vale']);

  const addTeam = name => [adminOf('vale'), 'POST', '/v1/leagues/vale.1/teams', { name }];
  await second.must(...addTeam('Ash'));
  await eventually(async () => (await third.must('op', 'GET', '/v1/pyramids/vale/usage')).used.teams === 1, 'a team');
  assert.match((await third.ask(...addTeam('Elm'))).text, /quota.teams/u);

  // A node keeps the majority's time until it hears of the jump, so a new token can expire at once.
  const untilRead = (target, isWanted) =>
    eventually(async () => {
      const reply = await third.ask('op', 'GET', target);
      if (reply.status === 401) await third.signIn('op');
      return isWanted(reply);
    }, target);
  site.clock.shift(30 * day + hour);
  await untilRead('/v1/sign-ups', x => JSON.parse(x.text).leagues?.some(league => league.expires_ms > 0));
  site.clock.shift(32 * day + 2 * hour);
  await untilRead(accountPath(adminOf('empty')), x => x.status === 404);
  await untilRead(accountPath(adminOf('vale')), x => x.status === 200);
  assert.deepEqual(site.emailsTo('vale@club.test', /still empty/u), []);
});
