// The operator sets a quota and suspends a league, and its secretary sees both.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { layoutFaults } from '../../support/browser/layout_faults.mjs';
import { enter, Secretary, sees, tap } from '../../support/browser/secretary.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';

const site = new Secretary(new RealNode('quotas'));

before(() => site.start());
after(() => site.stop());

test('an operator limits, suspends and resumes a league', async () => {
  await site.oldLeague('millbrook', ['Ash', 'Elm', 'Oak'], { season: '2026-27' });
  for (let i = 0; i < 20; ++i) await site.api('POST', `/v1/leagues/county-${i}/teams`, { name: 'Ash' });
  const holder = await site.leagueAdministrator('millbrook/sam');
  const operator = await site.phone('/#/account');
  await tap(operator, 'Leagues on this server');
  await tap(operator, 'Next page');
  await sees(operator, '3 (no limit)');
  await enter(operator, { search: 'mill' });
  await operator.getByText('Previous page').waitFor({ state: 'detached' });
  await tap(operator, 'Change quotas');
  await enter(operator, { teams: '4' });
  assert.deepEqual(await operator.evaluate(layoutFaults), []);
  await tap(operator, 'Save quotas');
  await sees(operator, '3 of 4');

  const pages = '/league/millbrook/2026-27';
  const secretary = await site.phone(`${pages}/settings`, { holder });
  await secretary.getByText('Usage and quotas').click();
  await sees(secretary, '3 of 4');
  await secretary.goto(`${site.front.base}${pages}/teams`);
  await secretary.getByRole('button', { name: 'Add teams to' }).click();
  await secretary.locator('main textarea').fill('Bay\nYew');
  await secretary.locator('main [type=submit]').click();
  await sees(secretary, 'the league would have 5, but its quota is 4');
  assert.equal((await site.api('GET', '/v1/pyramids/millbrook/usage')).used.teams, 3);

  await tap(operator, 'Suspend league');
  await enter(operator, { reason: 'Unpaid invoice' });
  await tap(operator, 'Suspend league');
  await sees(operator, 'The league is now suspended.');
  const german = await site.phone(`${pages}/settings/usage?language=de`, { holder });
  await sees(german, 'nennt diesen Grund: Unpaid invoice');
  await sees(german, '3 von 4');
  assert.deepEqual(await german.evaluate(layoutFaults), []);

  await tap(operator, 'Resume league');
  await enter(operator, { reason: 'Paid' });
  await tap(operator, 'Resume league');
  await sees(operator, 'The league has been resumed.');
  assert.deepEqual((await site.api('GET', '/v1/usage?suspended=true')).leagues, []);
  await site.browser.releaseAll();
});
