// People appear by name, amounts look the same everywhere, and teams that have gone are not referees.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { enter, Secretary, sees, tap } from '../../support/browser/secretary.mjs';

const site = new Secretary();
const season = '/v1/leagues/en.1/seasons/2026-27';
let holder;

const open = page => site.phone(`/league/en.1/2026-27/${page}`, { holder });
const hasNoUserName = async page => assert.doesNotMatch(await page.innerText('body'), /\ben\/\w|erika/u);

before(async () => {
  await site.start();
  const divisions = [1, 2].map(tier => ({ name: `Division ${tier}`, tier }));
  await site.api('PATCH', '/v1/pyramids/en', { settings: { name: 'Vale' }, divisions });
  const teams = ['Ash', 'Bay', 'Elm', 'Fir', 'Oak', 'Yew'].map(name => ({ team: name.toLowerCase(), name }));
  for (const team of teams) await site.api('POST', '/v1/leagues/en.1/teams', team);
  await site.api('POST', `${season}/fixtures`, {
    league_name: 'Division 1',
    teams,
    start: '2026-09-05',
    end: '2027-04-24'
  });
  await site.api('POST', '/v1/accounts', { account: 'en/jo', name: 'Jo Hart', role: 'TEAM_OWNER', teams: ['ash'] });
  await site.api('POST', '/v1/accounts', { account: 'en/ray', name: 'Ray Lee', role: 'VIEWER' });
  holder = await site.leagueAdministrator('en/sam');
  site.token = holder.token;
});
afterEach(() => site.browser.releaseAll());
after(() => site.stop());

test('History names the authors of the time and officials, and writes amounts as the Money page does', async () => {
  const { club } = await site.api('POST', '/v1/pyramids/en/clubs', { name: 'Ashford', teams: ['ash'] });
  await site.api('PATCH', `/v1/pyramids/en/clubs/${club}`, { add_officials: ['en/jo'] });
  for (const currency of ['GBP', 'JPY'])
    await site.api('POST', '/v1/leagues/en.1/teams/ash/fines', {
      amount: { currency, minor_units: 102500 },
      reason: 'Late'
    });
  site.token = await site.tokenOf('erika');
  await site.api('PATCH', '/v1/accounts/en%2Fsam', { name: 'Kim' });
  const page = await open('history');
  for (const text of ['none → Jo Hart', '· Sam', '· Erika', 'fined £1,025.00', '¥102,500']) await sees(page, text);
  await hasNoUserName(page);
  await checkPage(page, 'history-names');
  await sees(await open('history?language=de'), '1.025,00 £');
  await site.api('PATCH', '/v1/accounts/en%2Fsam', { name: 'Sam' });
});

test('People and the header have names; a user name is shown only for signing in', async () => {
  const page = await open('accounts');
  await sees(page, 'Jo Hart');
  await hasNoUserName(page);
  await tap(page, 'Manage Jo Hart');
  await sees(page, 'User name for signing in: en/jo');
  await page.getByRole('link', { name: 'Account Sam' }).click();
  await sees(page, 'You are signed in as Sam.');
  await sees(page, 'User name for signing in: en/sam');
});

test('a withdrawn team and a merged duplicate are not offered as referees', async () => {
  await site.api('POST', '/v1/accounts/en%2Foak/invitations', {});
  for (const x of (await site.api('GET', `${season}/fixtures`)).fixtures)
    if ([x.home, x.away].includes('yew')) await site.api('DELETE', `${season}/fixtures/${x.number}`);
  await site.api('POST', `${season}/merges`, { team: 'fir', duplicate: 'yew' });
  await site.api('POST', `${season}/withdrawals`, { team: 'oak' });
  const page = await open('appointments');
  const choice = page.locator('.referee-field select').first();
  assert.doesNotMatch(await choice.textContent(), /Oak|Yew/u);
  assert.match(await choice.textContent(), /Ray Lee/u);
});

test('keeping a club’s teams apart is proposed for reserves, and is changed under Divisions', async () => {
  const setup = await site.phone('/#/office/new', { holder: { account: 'erika', token: await site.tokenOf('erika') } });
  await enter(setup, { name: 'Downs', clubs: 'Division 1\nAsh\nElm\nDivision 2\nAsh Reserves\nYew' });
  await setup.locator('[name=separate_club_teams]:checked').waitFor({ state: 'attached' });
  const page = await open('settings/divisions');
  await enter(page, { separate_club_teams: true });
  await tap(page, 'Save');
  await sees(page, 'Saved');
  const { settings } = (await site.season('en', '2026-27')).league;
  assert.deepEqual([settings.name, settings.separate_club_teams], ['Vale', true]);
});
