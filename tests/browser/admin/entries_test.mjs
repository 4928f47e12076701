// What people enter on the page is recorded as they meant it: in the right league, whole, and with
// a word on who will read it.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes, stopClock } from '../../support/browser/real_browser.mjs';
import { eventually, longTokenMs } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('entries');
const browser = new RealBrowser();
const password = 'a whole sentence';
const clubs = ['Ash', 'Bay', 'Elm', 'Fir', 'Oak', 'Yew'];
let boss;
let leagues = 0;

const dayFromNow = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);
const pathOf = (league, season = 'now') => `/v1/leagues/${league}/seasons/${season}/`;

const request = (method, target, body) =>
  fetch(front.base + target, {
    method,
    headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${boss}` },
    body: body && JSON.stringify(body)
  });

async function ask(method, target, body) {
  const reply = await eventually(async () => {
    const attempt = await request(method, target, body);
    return attempt.status !== 429 && attempt;
  }, 'the rate limit');
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

/** A league with one round of matches. Returns its key. */
async function makeLeague({ key = `league-${++leagues}`, days = 0, names = clubs, season } = {}) {
  const teams = names.map(name => ({ team: name.toLowerCase(), name }));
  await ask('POST', pathOf(key, season) + 'fixtures', {
    league_name: key,
    teams,
    fixtures: Array.from({ length: teams.length / 2 }, (_, i) => ({
      number: i + 1,
      home: teams[2 * i].team,
      away: teams[2 * i + 1].team,
      date: dayFromNow(days),
      time: '15:00'
    }))
  });
  await eventually(async () => (await request('GET', `/v1/leagues/${key}/teams`)).ok, 'its teams');
  return key;
}

const teamsOf = async league =>
  (await ask('GET', `/v1/leagues/${league}/teams`)).teams.map(x => x.name).sort();

const scoresOf = async league =>
  (await ask('GET', pathOf(league) + 'fixtures')).fixtures
    .map(x => (x.score ? `${x.score.home}-${x.score.away}` : '_'))
    .join(' ');

const waitForScores = (league, wanted) =>
  eventually(async () => (await scoresOf(league)) === wanted, wanted);

/** Questions of the browser are collected, and answered with `page.agrees`. */
async function phone() {
  const page = await browser.open({ viewport: sizes.phone, timezoneId: 'UTC' });
  Object.assign(page, { expectsRefusals: true, questions: [], agrees: false });
  page.on('dialog', dialog => {
    page.questions.push(dialog.message());
    return page.agrees ? dialog.accept() : dialog.dismiss();
  });
  return page;
}

async function asBoss(address, prepare = async () => {}) {
  const page = await phone();
  await prepare(page);
  await page.addInitScript(
    token => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'erika', token })),
    boss
  );
  await page.goto(front.base + address);
  return page;
}

async function asInvited(account) {
  const invitations = `/v1/accounts/${encodeURIComponent(account)}/invitations`;
  const { invitation_code: code } = await ask('POST', invitations, {});
  const page = await phone();
  await page.goto(`${front.base}/#/invitation/${code}`);
  await page.fill('input[name=password]', password);
  await page.keyboard.press('Enter');
  return page;
}

/** Types into the first match of a new league. No time passes between the keys. */
async function typeOnWeekend(keys, { days = 0, match = 1 } = {}) {
  const league = await makeLeague({ days });
  const page = await asBoss(`/league/${league}/now/weekend`, x => x.clock.install());
  await page.focus(`#goals-${match}-home`);
  await stopClock(page);
  await page.keyboard.type(keys);
  await page.clock.resume();
  return { league, page };
}

const toTable = page => page.click('nav.bottom >> text=Table');

before(
  async () => {
    await front.start('--public-reads');
    await browser.start();
    const code = /first\/(\S+)/.exec(await front.firstLink())[1];
    const post = async (target, body) =>
      (
        await fetch(front.base + target, {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: JSON.stringify(body)
        })
      ).json();
    await post('/v1/first-account', { code, account: 'erika', name: 'Erika', password });
    boss = (await post('/v1/accounts/erika/tokens', { password, lifetime_ms: longTokenMs })).token;
  },
  { timeout: 180000 }
);

afterEach(() => browser.releaseAll());

after(async () => {
  await browser.stop();
  await front.stop();
});

// -- scores ---------------------------------------------------------------------------------------

test('typing 1, 2, 0 saves nothing until the user says whether it is 12-0', async () => {
  const { league, page } = await typeOnWeekend('120');
  await page.waitForSelector('.entry-question');
  assert.equal(await scoresOf(league), '_ _ _');
  await checkPage(page, 'entries-three-digits-phone');
  await page.click('text=Save 12–0');
  await waitForScores(league, '12-0 _ _');
  assert.equal(await page.inputValue('#goals-2-home'), '');
  await page.keyboard.type('011');
  await page.click('text=Save 0–11');
  await waitForScores(league, '12-0 0-11 _');
  const { entries } = await ask('GET', pathOf(league) + 'history');
  assert.ok(entries.every(x => x.message !== 'result.correct'));
});

test('the last match takes a third digit too', async () => {
  const { league, page } = await typeOnWeekend('103', { match: 3 });
  await page.click('text=Save 10–3');
  await waitForScores(league, '_ _ 10-3');
});

test('single digits still run from match to match', async () => {
  const { league } = await typeOnWeekend('120111');
  await waitForScores(league, '1-2 0-1 1-1');
});

test('a dash, a pasted score and "10 or more goals" give long scores', async () => {
  const { league, page } = await typeOnWeekend('12-0');
  await waitForScores(league, '12-0 _ _');
  await page.keyboard.insertText('3 - 14');
  await waitForScores(league, '12-0 3-14 _');
  await page.click('text=10 or more goals');
  await page.keyboard.type('21');
  await page.click('#goals-3-away');
  await page.keyboard.type('10');
  await checkPage(page, 'entries-long-score-phone');
  await page.click('text=Save 21–10');
  await waitForScores(league, '12-0 3-14 21-10');
});

test('a space settles nothing, and a dash joins any two digits', async () => {
  const spaced = await typeOnWeekend('12 0');
  await spaced.page.click('text=Save 12–0');
  await waitForScores(spaced.league, '12-0 _ _');
  const twenty = await typeOnWeekend('20-0 2-3-4-0');
  await waitForScores(twenty.league, '20-0 2-3 4-0');
  const both = await typeOnWeekend('12-10');
  await both.page.click('text=Save 12–10');
  await waitForScores(both.league, '12-10 _ _');
});

test('a result in the future is saved only after a question', async () => {
  const { league, page } = await typeOnWeekend('3040', { days: 120 });
  const [first, second] = [0, 1].map(x => page.locator('.entry').nth(x));
  await second.locator('text=This match is in the future').waitFor();
  assert.equal(await scoresOf(league), '_ _ _');
  await checkPage(page, 'entries-future-phone');
  await first.locator('text=Cancel').click();
  await second.locator('text=Save 4–0').click();
  await waitForScores(league, '_ 4-0 _');
  await page.goto(`${front.base}/league/${league}/now/do/result.create/number=3`);
  await page.fill('[name="score.home"]', '2');
  assert.ok(await page.isVisible('[name="score.away"]:invalid'), 'half a score is refused');
  await page.fill('[name="score.away"]', '2');
  await page.click('main button[type=submit]');
  assert.match(page.questions.join(), /in the future/);
  assert.equal(await scoresOf(league), '_ 4-0 _');
});

test('a result that waits for another digit is saved when the page is reloaded', async () => {
  const league = await makeLeague();
  const page = await asBoss(`/league/${league}/now/weekend`);
  await page.focus('#goals-1-home');
  await page.keyboard.type('10');
  await page.reload();
  await waitForScores(league, '1-0 _ _');
});

test('the table loads and a result is saved without AbortSignal.timeout', async () => {
  const league = await makeLeague();
  const page = await asBoss(`/league/${league}/now/table`, x =>
    x.addInitScript(() => delete AbortSignal.timeout)
  );
  await page.waitForSelector('.league-table');
  await page.click('nav.bottom >> text=This week');
  await page.focus('#goals-1-home');
  await page.keyboard.type('20');
  await waitForScores(league, '2-0 _ _');
});

// -- input that is not sent -----------------------------------------------------------------------

test('a chosen card is sent with the report, and the note becomes a task', async () => {
  const league = await makeLeague();
  await ask('POST', `/v1/leagues/${league}/teams/bay/players`, {
    player: { name: 'Ada', position: 'MF', shirt_number: 4 }
  });
  const desk = pathOf(league) + 'desk';
  await ask('PATCH', desk, { rules: { cards: true, referees: true } });
  const referee = { account: `${league}/rita`, name: 'Rita' };
  await ask('POST', '/v1/accounts', { ...referee, role: 'VIEWER' });
  await ask('PUT', pathOf(league) + 'fixtures/1/referee', referee);
  const rita = await asInvited(referee.account);
  await rita.click('text=Continue with 0–0');
  await rita.selectOption('select[name=side]', { index: 1 });
  await rita.selectOption('select[name=kind]', 'RED');
  await rita.fill('textarea[name=text]', 'A parent ran onto the pitch.');
  await rita.click('text=Send report');
  assert.ok(await rita.isVisible('select[name=player]:invalid'), 'a card needs its player');
  await rita.selectOption('select[name=player]', { label: 'Ada' });
  assert.match(await rita.innerText('.audience'), /Only the referee and the league/);
  await checkPage(rita, 'entries-report-phone', { whole: true });
  await rita.click('text=Send report');
  await rita.waitForSelector('.match-report', { state: 'detached' });
  const sheet = await eventually(async () => (await ask('GET', desk)).sheets[0], 'the report');
  assert.deepEqual(
    sheet.cards.map(x => [x.name, x.kind]),
    [['Ada', 'RED']]
  );
  const official = await asBoss(`/league/${league}/now/weekend`);
  await official.waitForSelector('.task >> text=A parent ran onto the pitch.');
  await checkPage(official, 'entries-note-phone');
  await official.click('text=Mark as read');
  await eventually(async () => !(await ask('GET', desk)).sheets[0].unread, 'the note is read');
  await official.waitForSelector('.referee-note', { state: 'detached' });
});

test('leaving asks before it discards input', async () => {
  const league = await makeLeague();
  const page = await asBoss(`/league/${league}/now/do/table.adjust`);
  const asks = async (what, leave = toTable) => {
    const address = page.url();
    await leave(page);
    await eventually(() => page.questions.length > 0 && page.url() === address, what);
    assert.match(page.questions.splice(0).join(), /unsaved changes/);
  };
  const discardAndOpen = async name => {
    page.agrees = true;
    await page.click(`nav.bottom >> text=${name}`);
    Object.assign(page, { agrees: false, questions: [] });
  };
  await page.click('nav.bottom >> text=This week');
  await page.goBack();
  await page.fill('input[name=reason]', 'Late accounts');
  await asks('a form');
  await asks('the browser’s own buttons', x => x.evaluate(() => history.forward()));
  assert.equal(await page.inputValue('input[name=reason]'), 'Late accounts');
  await discardAndOpen('More');
  await page.click('a.row >> text=Settings');
  await page.click('a.row >> text=Import and export');
  await page.click('text=Paste results');
  await page.fill('textarea[name=pasted]', 'Ash 4-2 Bay');
  await page.click('text=Preview import');
  await page.waitForSelector('text=1 new result');
  await asks('a preview');
  await page.fill('textarea[name=pasted]', 'Ash 4-3 Bay');
  await page.waitForSelector('.import-plan', { state: 'detached' });
  await discardAndOpen('This week');
  await page.fill('#goals-1-home', '3');
  await page.waitForSelector('.entry-half');
  await asks('half a score');
  await page.focus('#goals-1-away');
  await page.keyboard.press('Escape');
  await page.locator('.more-button').first().click();
  await page.click('.match-menu >> text="Move"');
  await page.fill('.change-form [name=date]', dayFromNow(9));
  await asks('a menu', x => x.click('.match-menu >> text=Close'));
  await page.click('.change-form button[type=submit]');
  await page.waitForSelector('text=1 match moved.');
  await toTable(page);
  await page.waitForSelector('.league-table');
  assert.deepEqual(page.questions, []);
});

test('pasted text that is too long is not cut off', async () => {
  const page = await asBoss(`/league/${await makeLeague()}/now/do/table.adjust`);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.focus('input[name=reason]');
  await page.evaluate(() => navigator.clipboard.writeText('x'.repeat(301)));
  await page.keyboard.press('Control+V');
  await page.waitForSelector('input[name=reason]:invalid');
  assert.equal((await page.inputValue('input[name=reason]')).length, 301);
  await page.keyboard.press('Backspace');
  await page.waitForSelector('input[name=reason]:valid');
});

test('a command that is refused after a reload is still reported', async () => {
  const page = await asBoss(`/league/${await makeLeague()}/now/do/team.create`);
  await page.route('**/teams', x => x.abort());
  await page.fill('input[name=name]', 'Twice');
  await page.click('main button[type=submit]');
  await page.waitForSelector('text=1 change is waiting to be sent');
  await ask('POST', `/v1/leagues/league-${leagues}/teams`, { name: 'Twice' });
  await page.reload();
  await page.unroute('**/teams');
  await page.waitForSelector('text=1 change was not saved');
});

// -- who reads it ---------------------------------------------------------------------------------

/** The note of each free-text field on the page, by the field's name. */
const notesOn = async page => {
  await page.waitForSelector('main form', { state: 'attached' });
  return page.$$eval('main :is(input, textarea)', all =>
    all
      .filter(x => ['text', 'textarea'].includes(x.type) && !x.inputMode && !x.readOnly)
      .map(x => [
        x.name,
        (x.closest('label')?.querySelector('.audience') ?? x.form.querySelector('p .audience'))
          ?.textContent ?? ''
      ])
  );
};

test('every free-text field says who will see it', async () => {
  const league = await makeLeague({ days: 7 });
  const windows = [{ name: 'always', from: '01-01', to: '12-31' }];
  await ask('PATCH', `/v1/leagues/${league}/rules`, { windows });
  const page = await asBoss(`/league/${league}/now/settings`);
  await page.waitForSelector('a.row[href*="/do/"]', { state: 'attached' });
  const forms = await page.$$eval('a.row[href*="/do/"]', all => all.map(x => x.pathname.split('/now/')[1]));
  assert.ok(!forms.includes('do/league.reserve'), 'reservations are not for people');
  const more = [
    ...['account.create', 'result.create/number=1', 'fixture.update/number=1', 'fixture.add'],
    ...['table.adjust', 'team.create', 'team.update/team=ash', 'player.add', 'player.suspend'],
    ...['season.update', 'sponsor.create']
  ].map(x => 'do/' + x);
  const notes = new Map();
  for (const name of [...forms, ...more, 'settings/files', 'site']) {
    await page.goto(`${front.base}/league/${league}/now/${name}`);
    for (const [field, note] of await notesOn(page)) notes.set(`${name} ${field}`, note);
  }
  await page.goto(front.base + '/#/office/new');
  await page.waitForSelector('[name=clubs]');
  for (const [field, note] of await notesOn(page)) notes.set(`new ${field}`, note);
  assert.deepEqual([...notes].filter(([, note]) => !note), []);
  const published = [...notes].filter(([, note]) => /^Published/u.test(note)).map(([x]) => x);
  for (const field of [
    'do/table.adjust reason',
    'do/team.create name',
    'do/team.update/team=ash short_name',
    'do/player.add player.name',
    'do/season.update league_name',
    'do/sponsor.create name',
    'do/fixture.add round',
    'new clubs'
  ])
    assert.ok(published.includes(field), `${field}: ${notes.get(field)}`);
  for (const field of ['do/account.create name', 'do/player.suspend reason', 'site person'])
    assert.match(notes.get(field), /^Not published/u, field);
  const club = await asInvited(`${league}/ash`);
  await club.click('nav.bottom >> text=My club');
  await club.waitForSelector('text=Ground closures');
  await club.click('button:text("Rearrange")');
  const [ofRequest, ofClosedDays] = (await notesOn(club)).map(([, note]) => note);
  assert.match(ofRequest, /Only the two clubs and the league/u);
  assert.match(ofClosedDays, /^Not published/u);
  await checkPage(club, 'entries-request-phone', { whole: true });
});

test('every field and choice of the generated forms has a text', async () => {
  const page = await asBoss(`/league/${await makeLeague()}/now/settings`);
  await page.waitForSelector('a.row[href*="/do/"]', { state: 'attached' });
  const listed = await page.$$eval('a.row[href*="/do/"]', all => all.map(x => x.href.split('/do/')[1]));
  const missing = await page.evaluate(async offered => {
    const { catalogue, me } = await import('/page/signed_in/catalogue.js');
    const { isGiven, nameOfChoice, nameOfField } = await import('/page/forms/names.js');
    const { isAsked } = await import('/page/forms/form_hints.js');
    const { texts } = await import('/page/signed_in/texts/office.js');
    while (!catalogue().size || !me()) await new Promise(done => setTimeout(done, 50));
    const lacks = (operation, field, path) => {
      if (!isAsked(operation, path)) return [];
      const { fields = [], choices = [] } = field.item ?? field;
      const isNamed = nameOfField(field.name, operation.name, path[0]) !== field.name;
      // The first choice is the default, which may be shown as a dash.
      const unnamed = choices.slice(1).filter(x => isGiven(x) && nameOfChoice(x) === x);
      return [
        ...(isNamed ? [] : [`${operation.name}: ${path.join('.')}`]),
        ...unnamed.map(x => `${operation.name}: ${x}`),
        ...fields.flatMap(x => lacks(operation, x, [...path, x.name]))
      ];
    };
    return [
      ...offered.filter(name => !texts.actions[name]),
      ...Object.keys(texts.actions)
        .map(name => catalogue().get(name))
        .flatMap(operation => operation.fields.flatMap(x => lacks(operation, x, [x.name])))
    ];
  }, listed);
  assert.deepEqual(missing, []);
});

test('signed-in pages offer the languages, and say when a translation is not reviewed', async () => {
  const page = await asBoss(`/league/${await makeLeague()}/now/weekend`);
  await page.waitForSelector('.entry');
  await Promise.all([page.waitForEvent('load'), page.click('footer button[lang=de]')]);
  await page.waitForSelector('.entry');
  assert.ok(await page.isVisible('footer .not-read'));
  assert.equal(await page.getAttribute('html', 'lang'), 'de');
  assert.equal(await page.locator('main[lang], main [lang=en], nav [lang=en]').count(), 0);
});

// -- creating -------------------------------------------------------------------------------------

/** The page's list of leagues is out of date, as when another league was created a moment ago. */
const withEmptyList = page => page.route(/\/v1\/leagues\?/u, x => x.fulfill({ json: { leagues: [] } }));

test('a file for a new league asks before it writes into an existing one', async () => {
  const bring = async (home, away, prepare) => {
    const page = await asBoss('/#/office/new', prepare);
    await page.setInputFiles('.drop input[type=file]', {
      name: 'Hill League.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(
        `Date,Home,Away\n2024-09-14,${home},${away}\n2025-03-14,${away},${home}\n`
      )
    });
    return page;
  };
  const takeOver = async page => {
    await page.click('.import-plan button:text-is("Import")');
    const address = await page.getAttribute('.import-plan a', 'href');
    return address.split('/')[2];
  };
  const forAdults = async page => {
    await page.selectOption('[name=players]', 'ADULTS');
    return page;
  };
  const first = await takeOver(await forAdults(await bring('Ash', 'Bay')));
  const second = await forAdults(await bring('Elm', 'Fir', withEmptyList));
  await second.click('.import-plan button:text-is("Import")');
  await second.waitForSelector('.league-exists');
  await checkPage(second, 'entries-file-phone');
  await second.click('text=Create a separate league');
  await second.waitForSelector('.league-exists', { state: 'detached' });
  assert.equal(await takeOver(second), first + '-2');
  assert.deepEqual(await teamsOf(first), ['Ash', 'Bay']);
  const third = await bring('Ash', 'Bay');
  await third.click('text=Update the existing league');
  assert.equal(await takeOver(third), first);
});

test('clubs are invited although the league has more accounts than one page holds', async () => {
  const league = await makeLeague({ names: ['Yew', 'Zed'] });
  for (let i = 0; i < 100; ++i)
    await ask('POST', '/v1/accounts', { account: `${league}/a${i}`, name: 'A', role: 'VIEWER' });
  const page = await asBoss(`/league/${league}/now/accounts`);
  await page.click('text=Create links for 2 clubs');
  await page.waitForSelector('text=2 links to send');
});

test('the list of leagues goes on after 512', async () => {
  for (let i = 0; i < 520; i += 8)
    await Promise.all(
      Array.from({ length: 8 }, (_, j) => makeLeague({ key: `a${i + j}`, names: ['Ash', 'Bay'] }))
    );
  await makeLeague({ key: 'last' });
  const page = await phone();
  await page.goto(front.base + '/league/last');
  await page.click('nav.bottom a:has-text("Table")');
  await page.waitForURL('**/league/last/now/table');
});

test('no other host was asked, and no script failed', () => {
  assert.deepEqual([...browser.watched.hosts], [new URL(front.base).host]);
  assert.deepEqual(browser.watched.complaints, []);
});
