// The tasks in docs/guide/entries.md. They need email, so they have their own server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { sees } from '../../support/browser/secretary.mjs';
import { beside, fill, open, press, read } from '../../support/demo/reader.mjs';
import { refOf } from '../../support/league/club_league.mjs';
import { EntryLeague } from '../../support/league/entry_league.mjs';
import { last } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';

const division = `/league/vale.1/${last}`;
const check = (page, name) => checkPage(page, `entries-${name}`, { whole: true });

async function openForms(admin) {
  await open(admin, 'Entries', 'Create entry form');
  await fill(admin, {
    'Entries for': 'Next season',
    'Closing date': '2099-06-30',
    Places: '2',
    'Waiting list places': '3',
    'Entry fee (optional)': '120'
  });
  await check(admin, 'editor');
  await press(admin, 'Open form');
  await read(admin, 'Copy link', 'Edit form', 'Remove form');
  await press(admin, 'Ask clubs to confirm teams', 'Open form');
  await sees(admin, 'Teams that have answered: 0 of 8');
}

async function apply(league, visitor) {
  await press(visitor, 'Enter a team');
  await fill(visitor, { 'Team name': 'Elm Town', 'Your name': 'Pat <b>Lee</b>', 'Email address': 'pat@club.test' });
  await sees(visitor, '£120.00');
  await check(visitor, 'form');
  await press(visitor, 'Send application');
  await sees(visitor, 'Check your email');
  await visitor.goto(/\S+#\/entry\/\S+/u.exec((await league.emailTo('pat@club.test', /24 hours/u)).text)[0]);
  await press(visitor, 'Confirm application');
  await read(visitor, 'Withdraw application');
  await check(visitor, 'confirmed');
}

async function decide(admin) {
  await press(admin, 'Review applications');
  await sees(admin, 'Pat <b>Lee</b>');
  await press(beside(admin, 'Elm Town'), 'Approve');
  await read(admin, 'Club', 'Division');
  await check(admin, 'approval');
  await press(admin, 'Approve application');
  await read(admin, 'Approved');
  await press(beside(admin, 'Fir Rovers'), 'Reject', 'Reject application');
  await read(admin, 'Rejected');
  await read(beside(admin, 'Oak United'), 'To decide');
}

async function enterCup(league, admin) {
  const cup = league.season.path(101, last, '/cup');
  await league.must('POST', cup, { league_name: 'Sixes', teams: ['one', 'two', 'three'].map(refOf) });
  await admin.goto(`${league.site.base}${division}/entries`);
  await press(admin, 'Create entry form');
  await fill(admin, { 'Entries for': 'Sixes', Places: '8' });
  await press(admin, 'Open form');
  await sees(admin, 'Places taken: 0 of 8');
  await league.enter('Yew Athletic', { form: 3 });
  await admin.reload();
  await press(beside(admin, 'Yew Athletic'), 'Approve');
  await fill(admin, { 'Takes the place of': 'One' });
  await press(admin, 'Approve application');
  await read(beside(admin, 'Yew Athletic'), 'Approved');
  assert.ok((await league.must('GET', cup)).teams.some(x => x.team === 'yew-athletic'));
}

test('teams apply, clubs answer, and the rollover starts from both', async t => {
  const browser = new RealBrowser();
  t.after(() => browser.stop());
  const [site] = await Promise.all([HostingSite.open(t), browser.start()]);
  const league = await EntryLeague.create(site, 'vale');
  const visit = async (address, account, options = { viewport: sizes.phone }) => {
    const page = await browser.open(options);
    page.expectsRefusals = true;
    const holder = JSON.stringify({ account, token: site.tokens[account] });
    if (account) await page.addInitScript(x => sessionStorage.setItem('touchline.token', x), holder);
    await page.goto(site.base + address);
    return page;
  };

  const admin = await visit(`${division}/weekend`, league.admin);
  await openForms(admin);
  // The league is still private.
  const german = await visit('/#/enter/vale/1', '', { locale: 'de-DE' });
  await sees(german, 'Freie Plätze: 2');
  await check(german, 'german');
  await league.must('PATCH', '/v1/leagues/vale.1/rules', { disclosure: { audience: 'EVERYBODY' } });
  await apply(league, await visit('/league/vale'));
  for (const team of ['Fir Rovers', 'Oak United']) await league.enter(team, { text: 'We play on Sundays.' });
  await admin.goto(`${site.base}${division}/weekend`);
  await decide(admin);

  await addAccount(site, 'op', 'vale/kim', 'TEAM_OWNER', { teams: ['kingsley', 'lyme'] });
  const club = await visit('/#/due', 'vale/kim');
  await fill(club, { 'Lyme will play next season': false, 'Name next season': 'Kingsley Town' });
  await check(club, 'renewal');
  await press(club, 'Confirm teams');
  await read(club, 'Change answers');

  await admin.goto(`${site.base}${division}/rollover`);
  await read(admin.getByRole('region', { name: 'Premier' }), 'Kingsley Town');
  await read(admin.getByRole('region', { name: 'Division One' }), 'Elm Town');
  await read(admin.getByRole('region', { name: /Leaving/u }), 'Lyme');
  await sees(admin, 'Teams that have not answered: 6');
  await enterCup(league, admin);
  const desktop = await visit(`${division}/entries`, league.admin, { locale: 'de-DE' });
  await sees(desktop, 'Neuer Name: Kingsley Town');
  await check(desktop, 'desktop');
  assert.deepEqual(browser.watched.complaints, []);
});
