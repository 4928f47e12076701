// The Discipline and History pages on a phone: an ineligible player and an appeal, a result in the
// wrong division, the merger of two teams that play each other, and what removing or undoing a
// result does to cards and fines.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { addAccount, password } from '../../support/league/old_leagues.mjs';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { enter, Secretary } from '../../support/browser/secretary.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { season, seasonOf, teamOf, TwoDivisions } from '../../support/league/two_divisions.mjs';

const front = new RealFront('discipline');
const browser = new RealBrowser();
const league = new TwoDivisions();
let page;
const questions = [];

const open = (name, key = 'mill.1', on = page) => on.goto(`${front.base}/league/${key}/${season}/${name}`);
const tap = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
const sees = text => page.locator('main').getByText(text).first().waitFor();
const entry = words => page.locator('.history-entry', { hasText: words }).first();
const undo = words => entry(words).getByRole('button').click();

async function submit(values) {
  for (const [name, value] of Object.entries(values)) {
    const field = page.locator(`main [name=${name}]`);
    if (await field.evaluate(x => x.tagName === 'SELECT')) await field.selectOption(value);
    else await field.fill(value);
  }
  await page.click('main button[type=submit]');
}

const list = (key = 'mill.1') => league.get(seasonOf(key) + '/fixtures');
const matchOf = async (key, home, away) =>
  (await league.fixtures(key)).find(x => x.home === home && x.away === away);
const record = (key, home, away, score) =>
  league.send('POST', seasonOf(key) + '/results', { home, away, score });

const hasPoints = (team, points) =>
  eventually(
    async () =>
      (await league.get(seasonOf('mill.1') + '/table')).rows.find(x => x.team === team).points === points,
    `${points} points for ${team}`
  );

async function signIn(account) {
  const phone = await browser.open({ viewport: sizes.phone });
  phone.setDefaultTimeout(30000);
  phone.expectsRefusals = true;
  phone.on('dialog', x => {
    questions.push(x.message());
    return x.accept();
  });
  await phone.goto(front.base + '/#/account');
  await phone.fill('input[name=account]', account);
  await phone.fill('input[name=password]', password);
  await phone.keyboard.press('Enter');
  await phone.waitForSelector(`a[data-account="${account}"]`);
  return phone;
}

before(async () => {
  await league.start(front);
  await addAccount(league.server, 'op', 'mill/ann', 'LEAGUE_ADMINISTRATOR');
  await browser.start();
  page = await signIn('mill/ann');
});

after(async () => {
  await browser.stop();
  await front.stop();
  assert.deepEqual(browser.watched.complaints, []);
});

test('an ineligible player costs the match and three points, which an appeal restores', async () => {
  await record('mill.1', 'ash', 'bay', { home: 2, away: 1 });
  const { number } = await matchOf('mill.1', 'ash', 'bay');
  await open('discipline');
  await tap('Award a match');
  await submit({ team: 'mill.1/ash', number: String(number), award: 'TO_AWAY', played: 'true', reason: 'Ineligible player' });
  await sees('Ash v Bay was awarded to Bay.');
  const { score } = await matchOf('mill.1', 'ash', 'bay');
  assert.deepEqual([score.home, score.away, score.award], [0, 3, 'TO_AWAY']);
  await tap('Deduct points');
  await submit({ team: 'mill.1/ash', reason: 'Ineligible player' });
  await sees('Ash: 3 points deducted');
  await hasPoints('ash', -3);
  await tap('Restore points to Ash');
  await submit({ reason: 'Appeal upheld' });
  await sees('Ash: 3 points given');
  await hasPoints('ash', 0);
  assert.equal(await page.getByText('Restore points').count(), 0);
});

test('a player of another division is suspended and a team is fined', async () => {
  await tap('Suspend a player');
  await page.selectOption('main [name=team]', 'mill.2/glen');
  await submit({ player: { label: 'Glen Player 2' }, count: '2', reason: 'Dissent' });
  await sees('2 of 2 matches left');
  await tap('Issue a fine');
  await submit({ team: 'mill.2/glen', amount: '12.50', reason: 'Late team sheet' });
  await entry('Glen were fined £12.50').waitFor();
  await checkPage(page, 'discipline-phone', { whole: true });
  await tap('Lift the suspension of Glen Player 2');
  await sees('Glen Player 2 can play again.');
  assert.deepEqual((await league.get(seasonOf('mill.2') + '/desk')).suspensions, []);
  await undo('Glen were fined');
  await entry('Glen were fined').waitFor({ state: 'detached' });
  assert.equal((await league.get(teamOf('mill.2', 'glen'))).balances[0].minor_units, '10000000');
});

const second = seasonOf('mill.2');
const sheetOf = async ({ number }) => (await league.get(second + '/desk')).sheets.find(x => x.number === number);
const hasCards = (match, count) =>
  eventually(async () => ((await sheetOf(match))?.cards.length ?? 0) === count, `${count} cards`);

/** Does something on the page, and gives the body of the request that it sends. */
async function bodyOf(method, act) {
  const [reply] = await Promise.all([page.waitForResponse(x => x.request().method() === method), act()]);
  assert.ok(reply.ok(), await reply.text());
  return reply.request().postDataJSON();
}

/** A match of Division One with a result, and then a red and a yellow card. */
async function playedWithCards(home, away) {
  await record('mill.2', home, away, { home: 2, away: 1 });
  const match = await matchOf('mill.2', home, away);
  const cards = ['RED', 'YELLOW'].map((kind, i) => ({ team: home, name: `Trialist ${i + 1}`, kind }));
  await league.send('POST', second + '/match-reports', { number: match.number, cards });
  return match;
}

describe('once the upgrade of the stored league is finished', () => {
  before(async () => {
    await front.mustRun('upgrade', 'finish');
    const walkover_fine = { currency: 'GBP', minor_units: 2500 };
    await league.send('PATCH', second + '/desk', { rules: { cards: true, walkover_fine } });
  });

  test('two teams that play each other are merged, as the preview says', async () => {
    await record('mill.1', 'bay', 'cove', { home: 1, away: 1 });
    await open('discipline');
    await tap('Merge clubs or teams');
    await submit({ leaving: 'mill.1/cove', staying: 'mill.1/bay', name: 'Dale' });
    await sees('There is already a team called "Dale"');
    assert.deepEqual((await list()).rules.withdrawn, []);
    await page.fill('main [name=name]', 'Bay Cove');
    await sees('Their result will no longer count');
    await sees('9 remaining matches will be void');
    await sees('Bay play as Bay Cove from now on');
    await checkPage(page, 'discipline-merger-phone', { whole: true });
    await submit({});
    await sees('Cove merged with Bay.');
    const { fixtures, rules } = await list();
    assert.deepEqual([rules.withdrawn[0].team, fixtures.filter(x => x.state === 'VOID').length], ['cove', 9]);
    await eventually(async () => (await list()).teams.some(x => x.name === 'Bay Cove'), 'the new name');
    for (const address of ['table', 'team/bay']) {
      await open(address);
      const match = page.locator('main li', { hasText: 'Does not count' });
      assert.match(await match.innerText(), /(?<!Bay )Cove/u, address);
    }
  });

  test('History undoes a result in another division, and refuses an undo that is out of date', async () => {
    await record('mill.2', 'glen', 'holt', { home: 4, away: 0 });
    const { number, date } = await matchOf('mill.2', 'isle', 'kirk');
    const path = `${seasonOf('mill.2')}/fixtures/${number}`;
    await league.send('PATCH', path, { postponed: true, reason: 'Waterlogged' });
    await open('history');
    const spoken = new Date(date).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
    await sees(`Isle v Kirk was postponed from ${spoken}`);
    await sees('Cove merged with Bay');
    await checkPage(page, 'history-phone');
    await page.selectOption('main [name=division]', { label: 'Division One' });
    await entry('Cove merged with Bay').waitFor({ state: 'detached' });
    await undo('Glen v Holt finished 4–0');
    await entry('Glen v Holt finished 4–0').getByText('Undone').waitFor();
    assert.equal((await matchOf('mill.2', 'glen', 'holt')).score, undefined);

    // Somebody else rearranges the match just before the undo arrives.
    await page.route('**/restorations', async route => {
      await league.send('PATCH', path, { date: '2025-05-04' });
      await route.continue();
    });
    await undo('Isle v Kirk was postponed');
    await sees('Isle v Kirk has changed since you saw it.');
    assert.equal((await matchOf('mill.2', 'isle', 'kirk')).date, '2025-05-04');
  });

  test('correcting a score to a walkover asks whether it was played, and removing it names the fine', async () => {
    const { number } = await matchOf('mill.2', 'kirk', 'glen');
    await open(`match/${number}`, 'mill.2');
    await tap('Walkover');
    await page.waitForSelector('[name=award]');
    assert.equal(await page.locator('[name=played]').count(), 0, 'a match without a score');
    await record('mill.2', 'kirk', 'glen', { home: 1, away: 0 });
    await page.reload();
    await tap('Walkover');
    await sees('counts towards both teams’ suspensions.');
    await checkPage(page, 'walkover-played');
    await submit({ award: 'TO_HOME' });
    await page.waitForSelector('[name=played]:invalid');
    assert.equal((await bodyOf('PUT', () => submit({ played: 'false' }))).played, false);

    await page.locator('[aria-expanded]', { hasText: 'Remove result' }).click();
    await sees('Removing this walkover cancels any fine for it.');
    assert.equal((await bodyOf('DELETE', () => tap('Confirm removal'))).keep_cards, undefined);
    await sees('The result of Kirk v Glen was removed. Any fine for the walkover was cancelled.');
  });

  test('the generated form asks whether the match was played only for a walkover', async () => {
    await record('mill.2', 'kirk', 'glen', { home: 1, away: 0 });
    await open(`do/result.correct/number=${(await matchOf('mill.2', 'kirk', 'glen')).number}`, 'mill.2');
    await page.waitForSelector('[name="score.award"]');
    assert.equal(await page.locator('[name=played]').count(), 0);
    await page.selectOption('[name="score.award"]', 'TO_AWAY');
    assert.equal((await bodyOf('PUT', () => submit({ played: 'false' }))).played, false);
  });

  test('removing a result asks what happens to its cards, in the menu and when the score is emptied', async () => {
    const match = await playedWithCards('holt', 'isle');
    await open(`weekend?match=${match.number}`, 'mill.2');
    const row = page.locator('.entry.linked');
    await row.locator('.more-button').click();
    await row.locator('[aria-expanded]', { hasText: 'Remove result' }).click();
    await sees('This match has 2 cards.');
    await checkPage(page, 'removal-cards');
    await tap('Confirm removal');
    await page.waitForSelector('[name=cards]:invalid');
    const remove = async cards => {
      await row.locator('[name=cards]').selectOption(cards);
      return bodyOf('DELETE', () => tap('Confirm removal'));
    };
    assert.equal((await remove('keep')).keep_cards, true);
    await sees('The result of Holt v Isle was removed. 2 cards were kept');
    await hasCards(match, 2);

    await record('mill.2', 'holt', 'isle', { home: 2, away: 1 });
    await row.locator('.entry-done').waitFor({ state: 'attached' });
    for (const box of await row.locator('input.goals').all()) await box.fill('');
    await page.keyboard.press('Enter');
    assert.equal((await remove('remove')).keep_cards, false);
    await sees('2 cards were removed, with any suspensions and fines.');
    await checkPage(page, 'removal-done');
    await hasCards(match, 0);
  });

  test('undoing a result warns about its cards, and a report keeps those that are set aside', async () => {
    const match = await playedWithCards('isle', 'glen');
    const ids = (await sheetOf(match)).cards.map(x => x.id);
    await open('history');
    await undo('Isle v Glen finished 2–1');
    await hasCards(match, 0);
    assert.match(questions.at(-1), /^This match has 2 cards\./u);
    await open(`match/${match.number}`, 'mill.2');
    await sees('Cards that do not count until the match has a result: Trialist 1 (Red), Trialist 2 (Yellow)');
    await tap('Cards and report');
    assert.equal(await page.locator('.match-report').getByText('· Set aside').count(), 2);
    await checkPage(page, 'cards-set-aside');
    await submit({ text: 'To be replayed.' });
    await hasCards(match, 2);
    assert.deepEqual((await sheetOf(match)).cards.map(x => x.id), ids);
  });

  test('a competition secretary’s Undo beside a postponed match undoes its History entry', async () => {
    const before = await matchOf('mill.2', 'holt', 'kirk');
    await league.send('PATCH', `${second}/fixtures/${before.number}`, { postponed: true, reason: 'Snow' });
    await addAccount(league.server, 'op', 'mill/cy', 'VIEWER', { duties: ['secretary:mill.2'] });
    const phone = await signIn('mill/cy');
    await open(`weekend?match=${before.number}`, 'mill.2', phone);
    await tap('Undo', phone.locator('.entry.linked'));
    await phone.getByText('The change was undone.').waitFor();
    assert.equal((await league.entry('Holt v Kirk was postponed')).state, 'UNDONE');
    assert.deepEqual({ ...(await matchOf('mill.2', 'holt', 'kirk')), revision: 0 }, { ...before, revision: 0 });
  });
});

test('before an upgrade from 0.4.0 is finished, only the answers that it implies are accepted', async t => {
  const site = new Secretary();
  site.browser = browser;
  t.after(() => site.front.stop());
  unpack('89018977-demo', site.front.folder);
  await site.front.start();
  const account = 'millbrook/secretary';
  site.token = (await site.api('POST', '/v1/tokens', { user: account, password: 'millbrook demo' })).token;
  const { leagues } = await site.api('GET', '/v1/leagues');
  const latest = leagues.find(x => x.league === 'millbrook.1').seasons.at(-1);
  const path = `/v1/leagues/millbrook.1/seasons/${latest}`;
  const fixtures = async () => (await site.api('GET', path + '/fixtures')).fixtures;
  const { number, home } = (await fixtures()).findLast(x => x.state === 'PLAYED');
  const hasState = state => eventually(async () => (await fixtures())[number - 1].state === state, state);
  await site.api('POST', path + '/match-reports', { number, cards: [{ team: home, name: 'Trialist' }] });
  const holder = { account, token: site.token };
  const phone = await site.phone(`/league/millbrook.1/${latest}/match/${number}`, { holder });
  const award = async played => {
    await tap('Walkover', phone);
    await enter(phone, { award: 'Neither team: both lose', played });
    await tap('Award match', phone);
  };
  await award('No, the score was a mistake');
  await phone.locator('.match-admin').getByText(/upgrade/u).waitFor();
  await award('Yes, it was played');
  await hasState('AWARDED');
  await tap('Remove result', phone);
  await enter(phone, { cards: 'Keep the card' });
  await tap('Confirm removal', phone);
  await hasState('SCHEDULED');
});
