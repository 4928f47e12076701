// The tasks in docs/guide/entries.md. They need email, so they have their own server.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, it } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { sees } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { beside, fill, open, press, read } from '../../support/demo/reader.mjs';
import { becomes, refOf } from '../../support/league/club_league.mjs';
import { EntryLeague } from '../../support/league/entry_league.mjs';
import { last } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { addAccount } from '../../support/league/old_leagues.mjs';

const site = new HostingSite();
const browser = new RealBrowser();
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

  await press(admin, 'Go to the draw', 'Change teams');
  await fill(admin, { 'Yew Athletic': false });
  await sees(admin, 'The entry of Yew Athletic stays approved');
  admin.once('dialog', x => x.accept());
  await press(admin, 'Cancel', 'Withdraw a team');
  await fill(admin, { Team: 'Yew Athletic' });
  await admin.locator('.decision-preview').waitFor();
  await admin.locator('main [type=submit]').click();
  await sees(admin, 'Places taken: 2 of 3');
  await becomes(async () => (await league.stages()).split(', ').at(-1), 'Yew Athletic CANCELLED');
}

async function visit(address, account, options = { viewport: sizes.phone }) {
  const page = await browser.open(options);
  page.expectsRefusals = true;
  const holder = JSON.stringify({ account, token: site.tokens[account] });
  if (account) await page.addInitScript(x => sessionStorage.setItem('touchline.token', x), holder);
  await page.goto(site.base + address);
  return page;
}

async function applyAndRenew() {
  const league = await EntryLeague.create(site, 'vale');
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
}

/** Taps a button that the guide names. */
async function tapLabel(taps, label, within = taps.page) {
  await read(within, label);
  await taps.tap(new RegExp(`^${label}`, 'u'), within);
}

async function startWithPlaces(taps) {
  await taps.tap('More');
  await taps.tap(/^Cups/u);
  await taps.tap('Start a tournament');
  await taps.fill('Tournament name', 'Summer Sixes');
  await read(taps.page, 'Places (optional)');
  await taps.fill('places', 16);
  await taps.fill('Date', '2099-06-06');
  await taps.choose('players', 'Adults');
  await sees(taps.page, '16 teams and 31 matches');
  await check(taps.page, 'places');
  await taps.tap('Create tournament');
  await taps.fill('amount', 40);
  await check(taps.page, 'tournament-form');
  await taps.tap('Open form');
  await sees(taps.page, 'Places taken: 0 of 16');
  await taps.tap('Copy link');
}

async function approveAll(taps, count) {
  await tapLabel(taps, `Approve all ${count}`);
  await taps.tap(`Approve ${count} applications`);
  await taps.page.getByText(`${count} applications were approved.`).waitFor({ timeout: 60000 });
}

async function fillTournament() {
  const league = await EntryLeague.create(site, 'park');
  await league.must('PATCH', '/v1/leagues/park.1/rules', { disclosure: { audience: 'EVERYBODY' } });
  const page = await visit(`/league/park.1/${last}/weekend`, league.admin, { viewport: { width: 390, height: 844 } });
  const taps = new Taps(page);
  await startWithPlaces(taps);

  const names = [...'ABCDEFGHIJKLMNOPQRST'].map(x => `Sixes ${x}`);
  const keyOf = name => name.toLowerCase().replace(' ', '-');
  const entries = [];
  // One club enters two teams.
  const details = i => (i < 2 ? { club_name: 'Twin FC', mail: 'twin@park.test' } : {});
  for (const [i, name] of names.entries()) entries.push(await league.enter(name, details(i)));
  await page.reload();
  await approveAll(taps, 16);

  const [partPayer, ...dropped] = names.slice(4, 7);
  const payment = x => ({ team: keyOf(x), amount: { minor_units: x === partPayer ? 1500 : 4000, currency: 'GBP' } });
  const payers = names.slice(0, 16).filter(x => !dropped.includes(x));
  await league.must('POST', '/money/payments', { payments: payers.map(payment) });
  await page.reload();
  await sees(page, 'Paid: 13 of 16.');
  await read(beside(page, names[0]), 'Paid');
  await read(beside(page, partPayer), 'Part paid');
  await read(beside(page, dropped[0]), 'Unpaid');
  await check(page, 'payments');
  for (const name of dropped) {
    await read(beside(page, name), 'Cancel entry');
    await taps.tap(`Cancel entry: ${name}`);
    await page.locator('.decision-preview').waitFor();
    await taps.tap(page.locator('.panel [type=submit]'));
    await read(beside(page, name), 'Cancelled');
    await league.emailTo(league.mailOf(name), /has cancelled the entry/u);
  }
  await approveAll(taps, 2);
  for (const label of ['Go to the draw', 'Draw at random', 'Confirm draw']) await tapLabel(taps, label);
  await sees(page, 'Draw saved');
  taps.assertAtMost(40);

  const playing = names.slice(0, 18).filter(x => !dropped.includes(x));
  const { stages } = await league.must('GET', league.season.path(101, last, '/cup'));
  assert.deepEqual(stages[0].groups.flatMap(x => x.teams.map(y => y.name)).sort(), playing);
  assert.equal(stages.flatMap(x => [...x.groups, ...x.ties]).flatMap(x => x.matches).length, 31);
  const debts = async () =>
    (await league.must('GET', '/money')).clubs
      .filter(x => Number(x.balance))
      .map(x => `${x.name} ${x.balance}`)
      .sort();
  await becomes(debts, [`${partPayer} 2500`, `${names[16]} 4000`, `${names[17]} 4000`]);

  const visitor = await visit('/league/park');
  const listed = visitor.getByLabel('Find your team').locator('optgroup[label="Summer Sixes"] option');
  await becomes(() => listed.allTextContents(), playing);
  await visitor.goto(`${site.base}/#/entry/${entries[names.indexOf(dropped[0])].code}`);
  await sees(visitor, 'The league has cancelled your entry.');
  await check(await visit(`/league/park.1/${last}/entries`, league.admin, {}), 'tournament-desktop');
}

describe('entry forms', () => {
  before(async () => {
    site.node.settings = 'clock-trust-delay = 0s';
    await Promise.all([site.start(), browser.start()]);
    await site.addOperator();
  });
  afterEach(() => assert.deepEqual(browser.watched.complaints, []));
  after(() => Promise.all([browser.stop(), site.stop()]));

  it('teams apply, clubs answer, and the rollover starts from both', applyAndRenew);
  it('a tournament is filled, two teams that have not paid are replaced, and it is drawn in 40 taps', fillTournament);
});
