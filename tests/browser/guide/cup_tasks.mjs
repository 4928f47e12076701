// docs/guide/cups.md, and what clubs and referees do in a cup. Cups move league matches, so these
// tasks have a demo league of their own.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, it } from 'node:test';
import { checkPage } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { accounts, Demo } from '../../support/demo/demo.mjs';
import { beside, fill, open, press, read, valueOf } from '../../support/demo/reader.mjs';

const demo = new Demo();
const guests = 'Guest teams, one on each line (optional)';

const api = (method, target, body) => demo.api(accounts.secretary, method, target, body);
const secretary = address => demo.phone(accounts.secretary, address ?? demo.address);
const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);
const sees = (page, text) =>
  page.locator('main').getByText(text).locator('visible=true').first().waitFor();
const round = (page, name) => page.locator(`.cup-round[aria-label="${name}"]`);
const check = (page, name) => checkPage(page, `cups-${name}`, { whole: true });

async function season() {
  const { leagues } = await api('GET', '/v1/leagues');
  return api('GET', `/v1/pyramids/millbrook/seasons/${leagues[0].seasons.at(-1)}`);
}

/** A cup by its name, once it fits. */
const cupNamed = (name, fits = () => true) =>
  eventually(async () => {
    const list = (await season()).divisions.find(x => x.division.name === name)?.list;
    if (!list) return null;
    const page = `/league/${list.league}/${list.season}`;
    const path = `/v1/leagues/${list.league}/seasons/${list.season}`;
    const cup = { ...(await api('GET', path + '/cup')), list, page, path };
    return fits(cup) && cup;
  }, `${name}: ${fits}`);

const nameIn = (cup, team) => cup.teams.find(x => x.team === team).name;
const titleIn = (cup, match) => `${nameIn(cup, match.home)} v ${nameIn(cup, match.away)}`;
const manage = async name => secretary((await cupNamed(name)).page + '/cups/manage');
const matchPage = (cup, match) => secretary(`${cup.page}/match/${match.number}`);
const record = (cup, { number }, home, away) =>
  api('POST', cup.path + '/results', { number, score: { home, away } });

/** Opens Create cup, and leaves only these teams ticked. */
async function newCup(name, teams) {
  const page = await secretary();
  await open(page, 'Cups', 'Create cup');
  await fill(page, { 'Cup name': name });
  if (teams)
    for (const box of await page.locator('.cup-division legend input').all()) await box.uncheck();
  for (const team of teams ?? []) await page.getByLabel(team, { exact: true }).check();
  return page;
}

async function create(page) {
  await page.locator('form').getByRole('button', { name: 'Create cup' }).click();
  await page.waitForURL('**/cups/manage');
}

async function drawFromHat(page, teams) {
  await press(page, 'Enter draw from a hat');
  for (const team of teams)
    await page.locator('.cup-hat').getByRole('button', { name: team, exact: true }).click();
}

async function confirmDraw(page) {
  await page.locator('.cup-draw').waitFor();
  await page.getByText('Checking the league’s fixtures…').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: /^Confirm draw/u }).click();
  await sees(page, 'Draw saved');
}

async function typeScore(page, name, home, away) {
  await page.fill(`[name=${name}-home]`, String(home));
  await page.fill(`[name=${name}-away]`, String(away));
}

async function startWithoutCup() {
  await demo.start();
  const key = (await season()).season;
  await api('DELETE', `/v1/leagues/millbrook.101/seasons/${key}`, { with_results: true });
  await eventually(
    async () => (await season()).divisions.every(x => !x.division.cup),
    'the demo has no cup'
  );
}

describe('cups', () => {
  before(startWithoutCup, { timeout: 120000 });
  afterEach(() => demo.browser.releaseAll());
  after(() => demo.stop());

  it('without reserved dates, the proposed ones are match days on which no team is busy', async () => {
    const page = await newCup('Trial Cup');
    await press(page, 'Dates');
    const fields = await page.locator('.cup-dates [type=date]').all();
    const dates = await Promise.all(fields.map(x => x.inputValue()));
    const { divisions, calendar } = await season();
    const busy = divisions.flatMap(x => x.list.fixtures.filter(y => !y.score).map(y => y.date));
    const weekdays = [...calendar.days, ...calendar.midweek].map(x => x.weekday % 7);
    const isFree = x =>
      x > inDays(0) && !busy.includes(x) && weekdays.includes(new Date(x).getUTCDay());
    assert.equal(dates.length, 5);
    assert.deepEqual([...new Set(dates.filter(isFree))].sort(), dates);
  });

  it('without email, a tournament with free places says how to add its teams', async () => {
    const page = await secretary();
    await open(page, 'Cups', 'Start a tournament');
    await sees(page, 'Teams cannot apply themselves, because this server cannot send email.');
  });

  it('cup dates more than a year ahead are all used, and a midweek tie is in the evening', async () => {
    const page = await secretary();
    const proposed = await page.evaluate(async () => {
      const { kickOffOn, proposeDates } = await import('/page/cups/admin/cup_dates.js');
      const wednesdays = ['2027-11-10', '2028-01-26', '2028-02-23', '2028-03-29'];
      const calendar = {
        ...{ start: '2027-09-05', end: '2028-04-30', closed: [], midweek: [] },
        days: [{ weekday: 7, kick_offs: ['10:30'] }],
        cup_dates: wednesdays.map(start => ({ start }))
      };
      const played = [{ date: '2027-09-08', time: '18:45' }];
      return [
        proposeDates({ calendar, taken: [], matches: [], after: '2027-01-09' }, 4).join() === wednesdays.join(),
        ...['2027-11-10', '2027-11-13', '2027-11-14'].map(x => kickOffOn(calendar, [], x)),
        kickOffOn(calendar, played, '2027-11-10')
      ];
    });
    assert.deepEqual(proposed, [true, '19:00', '10:30', '10:30', '18:45']);
  });

  it('a new cup takes the reserved dates, with late entrants and a club’s teams kept apart', async () => {
    const reserved = [200, 207, 214, 221, 228, 235, 242].map(inDays);
    let page = await secretary();
    await open(page, 'Fixtures', 'Calendar', 'Cup dates');
    for (const [i, date] of reserved.entries()) {
      await press(page, 'Add a cup date');
      await page.fill(`[name=cup-date-${i}-start]`, date);
    }
    await read(page, 'From');
    await press(page, 'Save');
    await sees(page, 'Calendar saved.');
    page = await newCup('Challenge Cup');
    await fill(page, { [guests]: 'Harbour Lights\nred lion' });
    await press(page, 'Further options', 'Add teams that enter later', 'Dates');
    await page.locator('.setup-row .button-row button').first().click();
    await fill(page, { 'Keep a club’s teams apart': true, 'Third-place match': true });
    await read(page, 'Plate for teams that go out first', 'Neutral grounds', 'Pairings');
    await check(page, 'options');
    await create(page);
    const { divisions, league, clubs } = await season();
    const own = divisions.filter(x => !x.division.cup).map(x => x.list.teams.map(y => y.team));
    const cup = await cupNamed('Challenge Cup');
    assert.deepEqual(cup.teams.map(x => x.team).sort(), [...own.flat(), 'harbour-lights'].sort());
    assert.deepEqual([...cup.format.rounds[1].entrants].sort(), own[0].sort());
    const dates = cup.format.rounds.flatMap(x => x.dates);
    assert.deepEqual(
      dates.filter(x => !reserved.includes(x)),
      []
    );
    assert.equal(dates.length, cup.stages.length);
    assert.equal(cup.stages.at(-1).section, 'THIRD_PLACE');
    assert.equal(cup.format.keep_apart.length, clubs.filter(x => x.teams.length > 1).length);
    assert.equal(cup.list.rules.time_zone, league.settings.time_zone);
  });

  it('teams are changed, a draw is made and cancelled, and the cup is renamed and removed', async () => {
    const page = await secretary();
    await open(page, 'This week');
    await press(page.locator('.task', { hasText: 'Challenge Cup' }), 'Make the draw');
    await press(page, 'Change teams');
    await fill(page, { 'Harbour Lights': false, [guests]: 'Dockers\nMill Hands' });
    await press(page, 'Save 24 teams');
    const { teams } = await cupNamed('Challenge Cup', x =>
      x.teams.some(y => y.name === 'Mill Hands')
    );
    assert.ok(!teams.some(x => x.team === 'harbour-lights'));
    await press(page, 'Draw at random');
    await read(page, 'Confirm draw');
    const shown = await page.locator('.cup-draw li').allInnerTexts();
    await confirmDraw(page);
    const cup = await cupNamed('Challenge Cup');
    assert.deepEqual(
      cup.list.fixtures.map(x => titleIn(cup, x)),
      shown
    );
    await read(page, 'Show bracket');
    await press(page, 'Delete draw');
    await press(page.locator('form'), 'Delete draw');
    await cupNamed('Challenge Cup', x => !x.stages[0].drawn);
    await press(page, 'Rename cup');
    await fill(page, { 'Cup name': 'Shield' });
    await press(page.locator('form'), 'Rename cup');
    await cupNamed('Shield');
    await press(page, 'Remove Shield');
    await press(page.locator('form'), 'Remove Shield');
    await page.waitForURL('**/cups');
    await eventually(
      async () => (await season()).divisions.every(x => x.division.name !== 'Shield'),
      'removal'
    );
  });

  it('a draw from a hat is typed in, and a new date for its round moves league matches', async () => {
    const first = (await season()).divisions[0].list;
    const teams = first.teams
      .filter(x => x.team !== 'red-lion')
      .slice(0, 3)
      .map(x => x.name);
    const page = await newCup('Senior Cup', ['Red Lion', ...teams]);
    await press(page, 'Further options', 'Dates');
    await fill(page, { 'Extra time before penalties': true });
    await page.fill('[name=date-0]', '');
    await create(page);
    await drawFromHat(page, [teams[2]]);
    await press(page, 'Undo last team');
    for (const team of ['Red Lion', ...teams]) {
      if (team === teams[1]) await check(page, 'hat');
      await page.locator('.cup-hat').getByRole('button', { name: team, exact: true }).click();
    }
    await confirmDraw(page);
    const cup = await cupNamed('Senior Cup');
    assert.deepEqual(
      cup.list.fixtures.map(x => titleIn(cup, x)),
      [`Red Lion v ${teams[0]}`, `${teams[1]} v ${teams[2]}`]
    );
    await press(page, 'Show matches');
    await read(page, 'Date to be arranged');
    const club = await demo.phone(accounts.club, demo.address);
    await open(club, 'My club');
    const coming = club.locator('.coming li', { hasText: 'Senior Cup' });
    await press(coming, 'Propose date');
    assert.match(await coming.innerText(), /Date to be arranged/u);

    const displaced = first.fixtures.find(x => x.date > inDays(1) && x.home === 'red-lion');
    await page.goBack();
    await press(round(page, 'Semi-finals'), 'Change round');
    await fill(page, { Date: displaced.date });
    await sees(page, 'will move to make room');
    await check(page, 'round');
    await page.getByRole('button', { name: /^Save round and move/u }).click();
    await sees(page, /Round saved\. \d league match(es)? moved\./u);
    const now = await season();
    assert.notEqual(
      now.divisions[0].list.fixtures.find(x => x.number === displaced.number).date,
      displaced.date
    );
    await cupNamed('Senior Cup', x =>
      x.list.fixtures.every(y => y.date === displaced.date && y.time === '10:30')
    );
    assert.deepEqual(
      now.clashes.filter(x => x.date === displaced.date),
      []
    );
  });

  it('a tie is moved together with the league matches in its way, and one undo reverses both', async () => {
    const cup = await cupNamed('Senior Cup');
    const [tie] = cup.list.fixtures;
    const dates = async () =>
      (await season()).divisions.flatMap(x => x.list.fixtures.map(y => y.date));
    const before = await dates();
    const league = (await season()).divisions[0].list.fixtures;
    const { date, number } = league.find(x => x.date > tie.date && x.away === 'red-lion');
    const page = await matchPage(cup, tie);
    await press(page, 'Move');
    assert.equal(await page.getByRole('button', { name: /^(Delete|Void)$/u }).count(), 0);
    await fill(page, { Date: date });
    await sees(page, 'will move to make room');
    await press(page, 'Move 2 matches');
    await cupNamed('Senior Cup', x => x.list.fixtures[0].date === date);
    await sees(page, /\d matches moved/u);
    assert.notEqual(
      (await season()).divisions[0].list.fixtures.find(x => x.number === number).date,
      date
    );
    await press(page, 'Undo');
    await sees(page, 'The change was undone.');
    assert.deepEqual(await dates(), before);
  });

  it('a club and a referee report ties, with extra time and penalties', async () => {
    let cup = await cupNamed('Senior Cup');
    const [first, second] = cup.list.fixtures;
    for (const { number } of [first, second])
      await api('PATCH', `${cup.path}/fixtures/${number}`, { date: inDays(0) });
    await api('PATCH', cup.path + '/desk', { rules: { referees: true } });
    await api('PUT', `${cup.path}/fixtures/${second.number}/referee`, {
      account: accounts.referee,
      name: 'Chris Bell'
    });
    const club = await demo.phone(accounts.club, demo.address);
    await open(club, 'My club');
    const card = club.locator('.report', { hasText: 'Senior Cup, Semi-finals' });
    assert.ok(await card.getByRole('button', { name: /^Report/u }).isDisabled());
    await typeScore(club, 'shootout', 5, 4);
    await check(club, 'club');
    await card.getByRole('button', { name: 'Report 0–0 (a.e.t., 5–4 pens)' }).click();
    await sees(club, 'You reported 0–0 (a.e.t., 5–4 pens).');
    const referee = await demo.phone(accounts.referee, demo.address);
    await open(referee, 'My matches');
    const own = referee.locator('.report', { hasText: 'Senior Cup, Semi-finals' });
    await own.getByRole('button', { name: 'Add a goal for' }).first().click();
    await fill(own, { 'After extra time': true });
    await press(own, 'Continue with 1–0 (a.e.t.)', 'Send report');
    await cupNamed('Senior Cup', x => x.list.fixtures[1].score?.extra_time);
    const page = await secretary(`${cup.page}/weekend`);
    const row = page.locator('.entry', { hasText: 'Semi-finals' }).first();
    await press(row, 'Accept 0–0 (a.e.t., 5–4 pens)');
    cup = await cupNamed('Senior Cup', x => x.stages[0].complete);
    assert.deepEqual(
      cup.stages[0].ties.map(x => x.winner),
      [first.home, second.home]
    );
  });

  it('a result is overturned, and undoing that from History asks again', async () => {
    const cup = await cupNamed('Senior Cup');
    if (cup.stages[1].ready_to_draw) await api('POST', cup.path + '/cup/draws', {});
    const finalists = x => [x.stages[1].ties[0].home.team, x.stages[1].ties[0].away.team];
    const [semi] = cup.list.fixtures;
    const page = await matchPage(cup, semi);
    await press(page, 'Overturn result');
    await fill(page, { 'Awarded to': nameIn(cup, semi.away), 'Was the match played?': 'Yes, it was played' });
    await press(page, 'Award match', 'Confirm change');
    await cupNamed('Senior Cup', x => finalists(x).includes(semi.away));
    await open(page, 'History');
    await press(page.locator('.history-entry').first(), 'Undo');
    await cupNamed('Senior Cup', x => finalists(x).includes(semi.home));
    assert.match(page.questions.at(-1), /\(Final\) is cancelled/u);
  });

  it('an undo from an outdated History shows the consequences that have arisen since', async () => {
    const cup = await cupNamed('Senior Cup');
    const [first, second] = cup.list.fixtures;
    await api('DELETE', `${cup.path}/results/${first.number}`, { confirm: true });
    await api('DELETE', `${cup.path}/results/${second.number}`, {});
    await record(cup, second, 1, 0);
    const page = await secretary(cup.page + '/history');
    const entry = page.locator('.history-entry').first();
    await read(entry, 'Undo');
    await page.route('**/history?*', route => route.fulfill({ status: 304 }));
    await record(cup, first, 3, 0);
    await press(entry, 'Undo');
    assert.match(await entry.locator('.consequences').innerText(), /\(Final\) is cancelled/u);
    await checkPage(page, 'cups-history');
    assert.ok((await cupNamed('Senior Cup')).stages[0].complete);
    await press(entry, 'Confirm change');
    await cupNamed('Senior Cup', x => !x.stages[0].ties[1].winner);
    await record(cup, second, 1, 0);
  });

  it('a correction that was typed offline waits for its confirmation', async () => {
    const cup = await cupNamed('Senior Cup');
    const semi = cup.list.fixtures[1];
    const page = await matchPage(cup, semi);
    await press(page, 'Correct result');
    await page.context().setOffline(true);
    await typeScore(page, 'goals', 1, 2);
    await press(page, 'Save result');
    await open(page, 'Teams');
    await page.context().setOffline(false);
    const banner = page.locator('.banner.waiting');
    await press(banner, '1 change needs your confirmation');
    await checkPage(page, 'cups-queue');
    await press(banner, 'Confirm change');
    await cupNamed('Senior Cup', x => x.stages[0].ties[1].winner === semi.away);
  });

  it('a generated form asks for the confirmation too', async () => {
    const cup = await cupNamed('Senior Cup');
    const semi = cup.list.fixtures[1];
    const page = await secretary(`${cup.page}/do/result.correct/number=${semi.number}`);
    await page.fill('[name="score.home"]', '4');
    await page.fill('[name="score.away"]', '0');
    await page.locator('form button[type=submit]').click();
    await press(page.locator('form'), 'Confirm change');
    await cupNamed('Senior Cup', x => x.stages[0].ties[1].winner === semi.home);
  });

  it('a finalist withdraws after a preview, and the other team wins the cup', async () => {
    const { home, away } = (await cupNamed('Senior Cup')).stages[1].ties[0];
    const page = await manage('Senior Cup');
    await press(page, 'Withdraw a team');
    await fill(page, { Team: home.name });
    await sees(page, `${home.name} v ${away.name} (Final)`);
    await check(page, 'withdrawal');
    assert.deepEqual((await cupNamed('Senior Cup')).withdrawn, []);
    await page.locator('form .danger').click();
    await sees(page, `Won by ${away.name}`);
  });

  it('two legs go to penalties only when the aggregate is level, and a walkover decides a tie', async () => {
    const page = await newCup('Floodlit Cup', []);
    await fill(page, { [guests]: 'Ash\nBay\nElm\nFir' });
    await press(page, 'Further options');
    await fill(page, { 'Each tie has': 'Two legs', Pairings: 'Seeded bracket' });
    await page.getByLabel('Move Bay up').click();
    await create(page);
    const cup = await cupNamed('Floodlit Cup');
    const [first, second] = cup.stages[0].ties[0].matches;
    assert.deepEqual([first.home, first.away].sort(), ['bay', 'fir']);
    await record(cup, first, 2, 1);
    const match = await matchPage(cup, second);
    await press(match, 'Enter result');
    await typeScore(match, 'goals', 1, 1);
    assert.equal(await match.locator('[name=shootout-home]').count(), 0);
    await typeScore(match, 'goals', 1, 0);
    await read(match, 'Penalty shoot-out');
    await typeScore(match, 'shootout', 2, 4);
    await press(match, 'Save result');
    await cupNamed('Floodlit Cup', x => x.stages[0].ties[0].winner === second.away);
    const other = await matchPage(cup, cup.stages[0].ties[1].matches[0]);
    await press(other, 'Walkover');
    await fill(other, { 'Awarded to': 'Elm' });
    await press(other, 'Award match');
    await cupNamed('Floodlit Cup', x => x.stages[0].ties[1].winner === 'elm');
  });

  it('a one-day tournament has groups from a hat, and level teams are put in order', async () => {
    const teams = ['Ash', 'Bay', 'Elm', 'Fir', 'Oak', 'Yew'];
    const page = await secretary();
    await open(page, 'Cups', 'Start a tournament');
    await fill(page, { 'Tournament name': 'Summer Sixes', 'Teams, one on each line': teams.join('\n') });
    await read(page, 'Add teams from the league', 'What visitors see');
    await press(page, 'Further options');
    await fill(page, { 'Start with groups': true, 'Make a random draw now': false });
    assert.equal(await valueOf(page, 'Best-placed qualifiers'), '0');
    await fill(page, {
      Date: inDays(250),
      Pitches: '2',
      'Minutes per match': '12',
      'Minutes of rest for a team': '10'
    });
    await check(page, 'tournament');
    await press(page, 'Create tournament');
    await read(page, 'Enter scores', 'Schedule', 'QR code poster');
    await press(page, 'Clubhouse screen');
    await read(page, 'Full screen');
    await page.goBack();
    await drawFromHat(page, teams);
    await confirmDraw(page);
    await press(page, 'Change timetable');
    await fill(page, { 'First kick-off': '09:00' });
    await press(page, 'Save');
    const cup = await cupNamed('Summer Sixes', x => x.list.fixtures[0].time === '09:00');
    assert.deepEqual(
      cup.stages[0].groups[0].teams.map(x => x.name),
      ['Ash', 'Elm', 'Oak']
    );
    assert.deepEqual([...new Set(cup.list.fixtures.map(x => x.pitch))].sort(), [
      'Pitch 1',
      'Pitch 2'
    ]);
    for (const match of cup.stages[0].groups[0].matches) await record(cup, match, 1, 1);
    await press(beside(page, 'Group A'), 'Set order');
    for (let i = 0; i < 2; ++i) await page.getByLabel('Move Oak up').click();
    await press(page, 'Save order');
    await cupNamed('Summer Sixes', x => x.stages[0].groups[0].table[0].team === 'oak');
    await check(page, 'groups');
    await press(page, 'Change points and tie-breaks');
    await fill(page, { Win: '2' });
    await page.locator('form button[type=submit]').click();
    await cupNamed('Summer Sixes', x => x.list.rules.points?.win === 2);
  });

  it('the other admin pages do not take a cup for a division', async () => {
    const page = await manage('Senior Cup');
    await open(page, 'Teams');
    await read(page, 'Red Lion');
    assert.doesNotMatch(await page.innerText('main'), /Senior Cup|Yew/u);
    await open(page, 'People', 'Squads');
    const squads = await page.locator('[name=squad-team] option').allTextContents();
    assert.deepEqual(
      squads.filter(x => /^(Red Lion|Yew) \(/u.test(x)),
      ['Red Lion (Premier Division)', 'Yew (Summer Sixes)']
    );
    await open(page, 'Settings', 'Advanced');
    await page.getByLabel('Competition').first().selectOption({ label: 'Senior Cup' });
    assert.deepEqual(await page.locator('a.row[href*="/do/"] strong').allInnerTexts(), [
      'Match reports, cards and referees',
      'Squad sizes, transfer windows and privacy'
    ]);
    await press(page, 'End season');
    await sees(page, 'The season is not over');
    assert.doesNotMatch(await page.innerText('main'), /Cup|Sixes/u);
    await open(page, 'Fixtures', 'Add match');
    assert.doesNotMatch(await page.innerText('main'), /Cup|Sixes/u);
    await open(page, 'Cups');
    await sees(page, 'Won by');
    await check(page, 'list');
  });

  it('two teams of a club come out of the hat together, and every place is played for', async () => {
    const { clubs, divisions } = await season();
    const all = divisions.filter(x => !x.division.cup).flatMap(x => x.list.teams);
    const pair = clubs.find(x => x.teams.length > 1).teams.slice(0, 2);
    const isMate = x => pair.includes(x.team);
    const teams = [...all.filter(isMate), ...all.filter(x => !isMate(x)).slice(0, 2)].map(x => x.name);
    const page = await newCup('Places Cup', teams);
    await press(page, 'Further options');
    await fill(page, { 'Play for every place': true, 'Keep a club’s teams apart': true });
    await read(page, 'Keep them apart');
    await create(page);
    await drawFromHat(page, teams);
    await read(page, 'Confirm draw anyway');
    await confirmDraw(page);
    const cup = await cupNamed('Places Cup');
    for (const number of [1, 2]) await record(cup, { number }, 1, 0);
    if ((await cupNamed('Places Cup')).stages[1].ready_to_draw) await api('POST', cup.path + '/cup/draws', {});
    for (const number of [3, 4]) await record(cup, { number }, 1, 0);
    const bracket = await secretary(cup.page + '/table');
    await read(bracket, 'Final positions');
    assert.deepEqual((await bracket.locator('.cup-positions li').allTextContents()).sort(), [...teams].sort());
  });

  it('a cup can be finished after the next season has started, and keeps its key there', async () => {
    const [senior, floodlit] = [await cupNamed('Senior Cup'), await cupNamed('Floodlit Cup')];
    const page = await secretary();
    await open(page, 'Settings', 'End season', 'End 3 divisions');
    await sees(page, 'The season is over');
    await open(page, 'Settings', 'Start next season');
    await sees(page, 'Still to be finished: Floodlit Cup and Summer Sixes.');
    await press(page, 'Continue to dates', 'Draft fixtures', 'Start 2027-28');
    await page.waitForURL(x => !x.pathname.includes(senior.list.season));
    await record(floodlit, floodlit.stages[1].ties[0].matches[0], 1, 0);
    assert.ok((await api('GET', floodlit.path + '/cup')).winner);
    await open(page, 'Cups', 'Create cup');
    await fill(page, { 'Cup name': 'Senior Cup' });
    await create(page);
    const next = await cupNamed('Senior Cup');
    assert.equal(next.league, senior.league);
    assert.notEqual(next.season, senior.season);
    assert.deepEqual(demo.browser.watched.complaints, []);
  });
});
