// Leagues that release 0.2.0 stored separately are made public, joined, and taken into their second
// season.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { accountPath, addAccount, claimAccount, serveOldLeagues } from '../../support/league/old_leagues.mjs';
import { outputOf } from '../../support/machine.mjs';

const front = new RealFront('joining');
let server;

const visitor = undefined;
const host = '/v1/pyramids/u14';
const oldSeason = league => `/v1/leagues/${league}/seasons/2026-27`;
const pounds = x => ({ minor_units: String(x * 100), currency: 'GBP' });

const statusOf = async (...request) => (await server.ask(...request)).status;
const get = (who, target) => server.must(who, 'GET', target);
const asOperator = (...request) => server.must('op', ...request);

const setAudience = (league, audience) =>
  asOperator('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience } });

/** Whether an account may change a team, found out by a change that changes nothing. */
const mayChange = async (who, league, team) => {
  const { status, text } = await server.ask(
    who,
    'PATCH',
    `/v1/leagues/${league}/teams/${team}`,
    {}
  );
  assert.ok(status === 200 || status === 403, text);
  return status === 200;
};

const joinU16 = (who, token) =>
  server.ask(who, 'POST', `${host}/joined-leagues`, {
    joining: 'u16',
    token,
    divisions: [{ league: 'u16', name: 'Under 16', tier: 1, age_group: 'U16' }]
  });

before(async () => {
  server = await serveOldLeagues(front);
  await server.signIn('pub/admin');
  await addAccount(server, 'op', 'u14/admin', 'LEAGUE_ADMINISTRATOR');
  await addAccount(server, 'op', 'u16/admin', 'LEAGUE_ADMINISTRATOR');
  await addAccount(server, 'op', 'u16/coach', 'TEAM_OWNER', { teams: ['oak'] });
  await claimAccount(server, 'u16/ash');
});

after(() => front.stop());

test('the switch opens one league to visitors, and nothing of the others', async () => {
  const pages = ['table', 'fixtures', 'table.csv', 'fixtures.ics', 'minutes'];
  const statuses = league =>
    Promise.all(pages.map(x => statusOf(visitor, 'GET', `${oldSeason(league)}/${x}`)));
  const all = status => pages.map(() => status);
  const preview = async league => (await server.ask(visitor, 'GET', `/league/${league}`)).text;
  assert.equal(await statusOf(visitor, 'GET', '/v1/leagues'), 401);
  assert.deepEqual(await statuses('pub'), all(401));

  await setAudience('pub', 'EVERYBODY');
  assert.deepEqual(await statuses('pub'), all(200));
  assert.deepEqual(await statuses('u14'), all(401));
  assert.deepEqual(
    (await get(visitor, '/v1/leagues')).leagues.map(x => x.league),
    ['pub']
  );
  assert.match(await preview('pub'), /<title>[^<]*Harbour Pub League/);
  assert.doesNotMatch(await preview('u14'), /Valley Youth/);
  const events = await server.readEvents(visitor);
  assert.match(events, /Crown Inn/);
  assert.doesNotMatch(events, /Ash Rovers|date_of_birth":"\d/);
  for (const target of ['/v1/leagues/pub/hidden-people', '/v1/accounts', accountPath('pub/admin')])
    assert.equal(await statusOf(visitor, 'GET', target), 401, target);
  assert.equal(await statusOf(visitor, 'PATCH', '/v1/leagues/pub/teams/crown', {}), 401);

  await setAudience('pub', 'OWN_ACCOUNTS');
  assert.deepEqual(await statuses('pub'), all(401));
  assert.equal(await statusOf(visitor, 'GET', '/v1/leagues'), 401);
});

test('a player needs only a name, and gets the lowest free number', async () => {
  const add = player => asOperator('POST', '/v1/leagues/u14/teams/late/players', { player });
  await add({ name: 'Two', shirt_number: 2 });
  assert.equal((await add({ name: 'One' })).shirt_number, 1);
  const three = await add({ name: 'Three' });
  assert.deepEqual([three.shirt_number, three.position], [3, '']);
});

test('nobody joins or reaches a league that they do not administer', async () => {
  assert.equal((await joinU16('u14/admin')).status, 403);
  assert.equal((await joinU16('u14/admin', server.tokens['u16/coach'])).status, 403);
  assert.equal((await joinU16('u14/admin', server.tokens['pub/admin'])).status, 403);
  assert.equal((await joinU16('u16/admin', server.tokens['u16/admin'])).status, 403);
  const divisions = ['u14', 'u16'].map(league => ({ league, name: league, tier: 1 }));
  assert.equal(await statusOf('u14/admin', 'PATCH', host, { divisions }), 403);
  await addAccount(server, 'u14/admin', 'u14/guest', 'TEAM_OWNER', { teams: ['u16/elm'] });
  assert.equal(await mayChange('u14/guest', 'u16', 'elm'), false);
  const marked = { account: 'u14/marked', name: 'M', role: 'TEAM_OWNER', teams: ['@u16/elm'] };
  assert.equal(await statusOf('u14/admin', 'POST', '/v1/accounts', marked), 422);
});

test('joined leagues share their administrators until they are separated', async () => {
  const closed = [{ start: '2030-01-01', end: '', reason: '' }];
  const create = (league, kind, body) => asOperator('POST', `/v1/pyramids/${league}/${kind}`, body);
  await create('u14', 'grounds', { name: 'Mill Park', teams: ['elm'] });
  await create('u16', 'grounds', { name: 'Mill park', pitches: ['A'], closed, teams: ['elm'] });
  await create('u16', 'grounds', { name: 'The Rec', teams: ['oak'] });
  await create('u16', 'clubs', { name: 'Woods', teams: ['elm', 'oak'] });
  const reach = async () => [
    await mayChange('u14/admin', 'u16', 'ash'),
    await mayChange('u16/admin', 'u14', 'ash'),
    await mayChange('u14/guest', 'u16', 'elm')
  ];
  const joined = await joinU16('u14/admin', server.tokens['u16/admin']);
  assert.equal(joined.status, 200, joined.text);
  assert.deepEqual(await reach(), [true, true, true]);
  assert.equal(await mayChange('u16/ash', 'u14', 'ash'), false, 'another team with the same key');
  assert.equal(await mayChange('u16/admin', 'pub', 'crown'), false);
  assert.equal((await joinU16('op')).status, 409);
  const { divisions } = await get('u16/admin', `${host}/seasons/2026-27`);
  assert.deepEqual(
    divisions.map(x => [x.division.league, x.list.teams.length]),
    [
      ['u14', 4],
      ['u16', 4]
    ]
  );

  assert.equal(await statusOf('pub/admin', 'DELETE', `${host}/joined-leagues/u16`), 403);
  await server.must('u16/admin', 'DELETE', `${host}/joined-leagues/u16`);
  assert.deepEqual(await reach(), [false, false, false]);

  assert.equal((await joinU16('op')).status, 200);
  await addAccount(server, 'u14/admin', 'u14/later', 'LEAGUE_ADMINISTRATOR');
  assert.equal(await mayChange('u14/later', 'u16', 'ash'), true);
});

test('a league that joins twice brings its grounds and clubs once', async () => {
  const { grounds } = await get('op', `${host}/grounds`);
  assert.deepEqual(
    grounds.map(x => [x.name, x.pitches, x.closed.length, x.teams]),
    [
      ['Mill Park', ['A'], 1, ['elm', 'u16/elm']],
      ['The Rec', [], 0, ['u16/oak']]
    ]
  );
  const { clubs } = await get('op', `${host}/clubs`);
  assert.deepEqual(
    clubs.map(x => [x.name, x.teams]),
    [['Woods', ['u16/elm', 'u16/oak']]]
  );
});

test('an official acts for the teams that the club has at the time', async () => {
  const change = body => server.must('u14/admin', 'PATCH', `${host}/clubs/yew`, body);
  await server.must('u14/admin', 'POST', `${host}/clubs`, { name: 'Yew', teams: ['yew', 'late'] });
  await addAccount(server, 'u14/admin', 'u14/jo', 'TEAM_OWNER', { teams: ['yew'] });
  await change({ add_officials: ['u14/jo'] });
  await eventually(() => mayChange('u14/jo', 'u14', 'late'), 'the club’s second team');
  const { entries } = await get('op', `${host}/seasons/2026-27/history`);
  const added = entries.find(x => x.kind === 'CLUB');
  assert.ok(!added.undo, 'an undo could not take the official’s rights back');
  assert.match(JSON.stringify(added), /Change their teams under People/);
  await change({ add_teams: ['u16/yew', 'pub/crown'], remove_teams: ['late'] });
  await eventually(() => mayChange('u14/jo', 'u16', 'yew'), 'a team in the joined division');
  assert.equal(await mayChange('u14/jo', 'u14', 'late'), false);
  assert.equal(await mayChange('u14/jo', 'pub', 'crown'), false);
  await change({ remove_teams: ['pub/crown'] });
});

test('at the rollover a joined league’s teams move in with all that they have', async t => {
  const u16 = (method, rest, body) =>
    server.must('u16/admin', method, '/v1/leagues/u16/' + rest, body);
  const oldAsh = await u16('GET', 'teams/ash');
  const [renamed, shown] = oldAsh.squad;
  await u16('POST', 'hidden-people', { name: renamed.name, team: 'ash', player: renamed.player });
  await u16('PATCH', `teams/ash/players/${renamed.shirt_number}`, {
    player: { name: 'Quilla Hidden' }
  });
  await u16('PATCH', `teams/ash/players/${shown.shirt_number}`, {
    player: { name: 'Sam Visible' }
  });
  await u16('PATCH', 'site', { people: 'SHORT_NAMES', youth_names: true });
  await asOperator('PATCH', '/v1/leagues/u14/site', { youth_names: true });
  await u16('PATCH', 'teams/ash', { stadium: 'Behind 12 Mill Lane' });
  await u16('POST', 'struck-texts', { text: '12 Mill Lane' });
  await u16('POST', 'teams/ash/aliases', { add: ['Ash U16s'] });
  await u16('POST', 'sponsors', {
    sponsor: 'bakery',
    name: 'Bakery',
    team: 'ash',
    amount_per_season: pounds(100)
  });
  await u16('POST', 'sponsors', {
    sponsor: 'garage',
    name: 'Garage',
    amount_per_season: pounds(40)
  });
  await asOperator('PATCH', '/v1/leagues/u14/rules', {
    disclosure: { opened: ['DATES_OF_BIRTH'] }
  });
  for (const league of ['u14', 'u16']) {
    await setAudience(league, 'EVERYBODY');
    const { fixtures } = await get('op', `${oldSeason(league)}/fixtures`);
    for (const { number, home, away } of fixtures.filter(x => !x.score)) {
      const score = home < away ? { home: 1, away: 0 } : { home: 0, away: 1 };
      await asOperator('POST', `${oldSeason(league)}/results`, { number, home, away, score });
    }
  }
  const balanceOf = team => Number(team.balances[0]?.minor_units ?? 0);
  const balance = await eventually(async () => {
    const team = await u16('GET', 'teams/ash');
    return team.totals.some(x => x.kind === 'sponsor') && balanceOf(team);
  }, 'the sponsors have paid');
  const oldTable = await get(visitor, `${oldSeason('u16')}/table`);

  const publish = (league, published) =>
    asOperator('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { competitions: [{ league, published }] } });
  assert.equal((await front.run('', 'upgrade', 'finish')).status, 0);
  await publish('u16', 'FIXTURES_ONLY');
  const rollover = `${host}/seasons/2026-27/rollover`;
  const plan = await server.must('u14/admin', 'POST', rollover + '/preview', {});
  assert.deepEqual(
    plan.issues.filter(x => x.blocks),
    []
  );
  await server.must('u14/admin', 'POST', rollover, { fingerprint: plan.fingerprint });
  const { league, teams } = plan.divisions.find(x => x.from_league === 'u16');
  const keyOf = old => teams.find(x => x.from_team === old).team;
  const ash = `/v1/leagues/${league}/teams/${keyOf('ash')}`;
  const arrived = await eventually(async () => {
    const { status, text } = await server.ask('op', 'GET', ash);
    const team = status === 200 && JSON.parse(text);
    return team && team.squad.length > 0 && team.balances.length > 0 && team.season && team;
  }, 'the team has arrived');

  await t.test('the choice to publish fixtures only', async () => {
    assert.equal(await statusOf(visitor, 'GET', `/v1/leagues/${league}/seasons/${plan.next_season}/table`), 401);
    for (const key of ['u16', league]) await publish(key, 'NOT_CHOSEN');
  });

  await t.test('squad, stadium, aliases, money and sponsors', async () => {
    assert.notEqual(keyOf('ash'), 'ash');
    const details = team => team.squad.slice(2).map(x => [x.name, x.shirt_number, x.date_of_birth]);
    assert.deepEqual(details(arrived), details(oldAsh));
    assert.equal(arrived.stadium, 'Behind 12 Mill Lane');
    assert.equal(arrived.season, plan.next_season);
    assert.equal(balanceOf(arrived), balance);
    assert.equal(balanceOf(await u16('GET', 'teams/ash')), 0);
    const aliases = await get('op', `/v1/leagues/${league}/aliases`);
    assert.ok(aliases.teams.find(x => x.team === arrived.team).aliases.includes('Ash U16s'));
    const deals = await eventually(async () => {
      const { sponsors } = await get('op', `/v1/leagues/${league}/sponsors`);
      return sponsors.length === 2 && sponsors;
    }, 'the deals');
    assert.deepEqual(deals.map(x => [x.name, x.team]).sort(), [
      ['Bakery', arrived.team],
      ['Garage', '']
    ]);
  });

  await t.test('money that is booked at the old address follows the team', async () => {
    await u16('POST', 'teams/ash/fines', { amount: pounds(5), reason: 'Late' });
    await eventually(async () => balanceOf(await get('op', ash)) === balance - 500, 'the fine');
  });

  await t.test('visitors see no more than before', async () => {
    const { text } = await server.ask(visitor, 'GET', ash);
    assert.match(text, /Sam V\./);
    assert.doesNotMatch(
      text + (await server.readEvents(visitor)),
      /Quilla|Visible|12 Mill Lane|date_of_birth":"\d/
    );
  });

  await t.test('officials keep their passwords and act under the new keys', async () => {
    await server.signIn('u16/ash');
    await eventually(() => mayChange('u16/ash', league, keyOf('ash')), 'the team’s own account');
    assert.equal(await mayChange('u16/coach', league, keyOf('oak')), true);
    assert.equal(await mayChange('u16/coach', league, keyOf('ash')), false);
    assert.equal(await mayChange('u16/ash', league, 'ash'), false);
    await eventually(() => mayChange('u14/jo', league, keyOf('yew')), 'the club’s official');
    assert.equal(await mayChange('u14/guest', league, keyOf('elm')), true);
    assert.match((await server.ask('u16/ash', 'GET', ash)).text, /Quilla Hidden/);
  });

  await t.test('a player who is hidden now is hidden in the old league too', async () => {
    const isShown = async () =>
      /Sam V/.test((await server.ask(visitor, 'GET', '/v1/leagues/u16/teams/ash')).text);
    const hide = (who, name) =>
      server.must(who, 'POST', `/v1/leagues/${league}/hidden-people`, { name, team: keyOf('ash') });
    assert.equal(await isShown(), true);
    await hide('u16/ash', 'Sam Visible');
    await eventually(async () => !(await isShown()), 'the old squad');
    await hide('u14/admin', 'Kim Other');
    const { hidden } = await u16('GET', 'hidden-people');
    assert.deepEqual(
      hidden.slice(-2).map(x => [x.name, x.team]),
      [
        ['Sam Visible', 'ash'],
        ['Kim Other', '']
      ]
    );
  });

  await t.test('an official’s calendar link reads the new division', async () => {
    await setAudience('u14', 'OWN_ACCOUNTS');
    const { key } = await server.must('u16/ash', 'POST', '/v1/links', { name: 'Phone', league });
    assert.equal(await statusOf(visitor, 'GET', `${ash}/fixtures.ics`), 401);
    assert.equal(await statusOf(visitor, 'GET', `${ash}/fixtures.ics?key=${key}`), 200);
  });

  await t.test('the calendar at the old address is as private as the new league', async () => {
    const old = '/v1/leagues/u16/teams/ash/fixtures.ics';
    const { key } = await server.must('u16/ash', 'POST', '/v1/links', { name: 'Old', league: 'u16' });
    assert.equal(await statusOf(visitor, 'GET', old), 401);
    const { text } = await server.ask(visitor, 'GET', `${old}?key=${key}`);
    assert.match(text, new RegExp(`X-WR-CALNAME:.* ${plan.next_season}`));
  });

  await t.test('the old season stays, and the leagues stay joined', async () => {
    assert.deepEqual(await get(visitor, `${oldSeason('u16')}/table`), oldTable);
    assert.equal(await statusOf('op', 'DELETE', `${host}/joined-leagues/u16`), 409);
    assert.equal(await mayChange('u16/admin', league, keyOf('ash')), true);
  });

  await t.test('officials lose their rights when all their teams have left', async () => {
    const season = `${host}/seasons/${plan.next_season}`;
    for (const key of ['u14', league])
      await asOperator('POST', `/v1/leagues/${key}/seasons/${plan.next_season}/end`, {
        how: 'WITHOUT_RESULT'
      });
    const reads = who => statusOf(who, 'GET', `${host}/clubs`);
    await asOperator('POST', `${season}/rollover`, {
      placements: [
        { from_league: 'u14', team: 'yew' },
        ...['ash', 'yew'].map(x => ({ from_league: league, team: keyOf(x) }))
      ]
    });
    for (const who of ['u16/ash', 'u14/jo'])
      await eventually(async () => (await reads(who)) === 403, who);
    assert.equal(await reads('u16/coach'), 200);
  });

  await t.test('everything adds up', async () => {
    await front.kill();
    const { status, output, errors } = await front.run('', 'audit');
    assert.equal(status, 0, output + errors);
    assert.match(output, /carried between leagues/);
  });

  await t.test('one of the leagues can be restored alone', async () => {
    const backup = `${front.folder}/backup`;
    assert.equal((await front.run('', 'backup', backup)).status, 0);
    const target = `${front.folder}/restored`;
    await outputOf(front.program, ['restore', backup, '--data-dir', target, '--league', 'u14']);
  });
});
