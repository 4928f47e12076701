// Payment reminders, on a node with a mail server.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day } from '../../support/cluster/shifted_clock.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { becomes, inDays, MoneyLeague } from '../../support/league/money_league.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';

const officials = { jo: ['ash', 'elm'], eva: ['elm'], bo: ['bay'] };

async function leagueWithOfficials(t) {
  const site = await HostingSite.open(t);
  const x = await MoneyLeague.open(site);
  for (const [name, teams] of Object.entries(officials))
    await addAccount(site, 'op', `${x.key}/${name}`, 'TEAM_OWNER', {
      teams,
      mail: `${name}@club.test`,
      language: name === 'eva' ? 'de' : ''
    });
  await x.settle();
  const emails = name => site.emailsTo(`${name}@club.test`, /INV-/u);
  return { site, x, emails, counts: () => Object.keys(officials).map(name => emails(name).length) };
}

test('each official of a club that owes gets one email, with how to pay', async t => {
  const { x, emails, counts } = await leagueWithOfficials(t);
  await x.configure({ bank_details: 'Town League\n12-34-56 12345678' });
  await x.charge(120, { teams: ['ash', 'elm', 'bay', 'cove'] });
  await x.pay('ash', 40);
  await x.pay('bay', 120);
  const remind = async () => (await x.send('POST', `${x.money}/reminders`, {})).reminders.map(y => y.outcome).sort();
  assert.deepEqual(await remind(), ['NO_ADDRESS', 'QUEUED']);
  assert.deepEqual(await remind(), ['ALREADY_REMINDED', 'NO_ADDRESS']);
  await becomes(counts, [1, 1, 0]);
  assert.match(emails('jo')[0].headers.subject, /Ashford owe £200\.00/u);
  assert.match(emails('jo')[0].text, /Town League, 12-34-56 12345678.*ASHF10\d.*Entry fee: £200\.00.*\/statement/su);
  assert.match(emails('jo')[0].text, /the address of your account\. /u);
  assert.match(emails('eva')[0].text, /Verwendungszweck.*200,00\s£/su);
});

test('overdue clubs are reminded at the chosen interval, also after a restart', async t => {
  const { site, x, counts } = await leagueWithOfficials(t);
  await x.configure({ reminder_days: 7 });
  await x.charge(120, { teams: ['elm'], due: inDays(0) });
  await x.charge(120, { teams: ['bay'], due: inDays(4) });
  await site.travel(2 * day);
  await becomes(counts, [1, 1, 0]);
  await becomes(
    async () => (await x.get(`/v1/pyramids/${x.key}/mail`)).letters.some(y => y.kind === 'PAYMENT_REMINDERS'),
    false
  );
  await site.node.kill();
  await site.start();
  await site.travel(6 * day);
  await becomes(counts, [1, 1, 1]);
  await site.travel(10 * day);
  await becomes(counts, [2, 2, 1]);
});
