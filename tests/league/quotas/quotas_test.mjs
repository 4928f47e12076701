// Quotas hold on every path that adds something to a league.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { accountPath, addAccount } from '../../support/league/old_leagues.mjs';

const site = new HostingSite();
const daySeconds = 86400;
const secondsToNoon = 1.5 * daySeconds - (Math.floor(Date.now() / 1000) % daySeconds);

before(async () => {
  site.node.settings = 'clock-trust-delay = 0s';
  // Emails are counted from midnight, which must not fall within the test.
  site.clock.shift(secondsToNoon);
  await site.start('quotas {\nplayers = 500\n}');
  await site.addOperator();
});

after(() => site.stop());

const named = (...keys) => keys.map(team => ({ team, name: team }));
const listOf = (...keys) => ({ league_name: 'One', teams: named(...keys), start: '2026-09-06', end: '2027-04-25' });

/** A league with one division of four teams, and its administrator's requests. */
async function leagueWith(key, quotas) {
  const admin = `${key}/admin`;
  const league = {
    admin,
    path: `/v1/pyramids/${key}`,
    teams: `/v1/leagues/${key}.1/teams`,
    season: `/v1/leagues/${key}.1/seasons/2026-27`,
    must: (...request) => site.must(admin, ...request),
    used: async () => (await league.must('GET', `${league.path}/usage`)).used,
    limit: to => site.must('op', 'PUT', `${league.path}/quotas`, { quotas: to }),
    async refused(quota, ...request) {
      const { status, text } = await site.ask(admin, ...request);
      assert.deepEqual([status, JSON.parse(text).phrase?.code], [403, `quota.${quota}`], `${request[1]}: ${text}`);
      return JSON.parse(text).detail;
    }
  };
  await addAccount(site, 'op', admin, 'LEAGUE_ADMINISTRATOR');
  await league.must('PATCH', league.path, {
    settings: { name: `Sunday ${key}` },
    divisions: [{ name: 'One', tier: 1 }]
  });
  const list = listOf('ash', 'elm', 'fir', 'oak');
  for (const team of list.teams) await league.must('POST', league.teams, team);
  await league.must('POST', `${league.season}/fixtures`, list);
  await league.limit(quotas);
  return league;
}

test('no command or import adds teams beyond the quota', async () => {
  const { must, refused, used, teams, season, path } = await leagueWith('teams', { teams: 4 });
  assert.match(
    await refused('teams', 'POST', teams, { name: 'Yew' }),
    /5 teams.*quota is 4.*ask the server administrator/u
  );
  await refused('teams', 'POST', '/v1/leagues/teams.2/seasons/2026-27/fixtures', listOf('bay', 'yew'));
  const cup = '/v1/leagues/teams.101/seasons/2026-27/cup';
  await refused('teams', 'POST', cup, listOf('ash', 'guest'));
  await must('POST', cup, listOf('ash', 'elm'));
  await refused('teams', 'PATCH', cup, { teams: named('ash', 'elm', 'guest') });
  await refused('teams', 'POST', `${season}/next`, { join: named('yew') });
  await refused('teams', 'POST', '/v1/pyramids', {
    pyramid: 'teams',
    tiers: [{ league: 'teams.3', teams: named('yew') }]
  });
  const file = { name: 'Two 2026/27', matches: [{ date: '2026-09-06', team1: 'Bay', team2: 'Yew' }] };
  for (const preview of [true, false])
    await refused('teams', 'POST', `/v1/imports?into=teams.2&preview=${preview}`, file);
  const { teams: count, competitions } = await used();
  assert.deepEqual([count, competitions], [4, 2]);
  await site.must('op', 'PUT', `${path}/quotas`, { quotas: { teams: 6 } });
  await must('POST', '/v1/imports?into=teams.2', file);
  assert.equal((await used()).teams, 6);
});

test('a full league can replace a team at its rollover, and undo that', async () => {
  const { must, refused, used, season, path } = await leagueWith('roll', { teams: 4 });
  await must('POST', `${season}/end`, { how: 'WITHOUT_RESULT' });
  const rollover = `${path}/seasons/2026-27/rollover`;
  const joins = { name: 'Yew', to_league: 'roll.1' };
  await refused('teams', 'POST', rollover, { placements: [joins] });
  const placements = [joins, { from_league: 'roll.1', team: 'oak' }];
  const plan = () => must('POST', `${rollover}/preview`, { placements });
  await eventually(async () => !(await plan()).issues.some(x => x.blocks), 'the season is over');
  await must('POST', rollover, { placements, fingerprint: (await plan()).fingerprint });
  await eventually(async () => (await used()).teams === 4, 'the new team is registered');
  await must('POST', `${rollover}/undo`, {});
});

test('an undo cannot bring back a team whose place has been taken', async () => {
  const { must, refused, used, teams, season } = await leagueWith('undo', { teams: 4 });
  for (const { number, home, away } of (await must('GET', `${season}/fixtures`)).fixtures)
    if ([home, away].sort().join() === 'ash,elm') await must('DELETE', `${season}/fixtures/${number}`);
  await must('POST', `${season}/merges`, { team: 'ash', duplicate: 'elm' });
  await eventually(async () => (await used()).teams === 3, 'the duplicate has left');
  await must('POST', teams, { name: 'Yew' });
  await refused('teams', 'POST', `${season}/restorations`, { merged_team: 'elm' });
});

test('simultaneous requests fill a quota exactly, and a retry gets its first answer', async () => {
  const { admin, must, refused, used, teams } = await leagueWith('race', { players: 3 });
  const add = async i => {
    const reply = await fetch(`${site.base}${teams}/${i % 2 ? 'ash' : 'elm'}/players`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${site.tokens[admin]}`,
        'content-type': 'application/json',
        'idempotency-key': `player-${i}`
      },
      body: JSON.stringify({ player: { name: `Player ${i}`, shirt_number: i + 1 } })
    });
    await reply.text();
    return reply.status;
  };
  const addAll = () => Promise.all(Array.from({ length: 10 }, (_, i) => add(i)));
  const first = await addAll();
  assert.equal(first.filter(x => x === 403).length, 7, String(first));
  assert.deepEqual(
    (await addAll()).map(x => x === 403),
    first.map(x => x === 403)
  );
  assert.equal((await used()).players, 3);
  await refused('players', 'POST', teams, { name: 'Yew', squad: [{ name: 'Ann' }] });
  await refused('players', 'POST', `${teams}/oak/transfers/in`, { player: { name: 'Ann' } });
  const added = first.findIndex(x => x < 300);
  await must('DELETE', `${teams}/${added % 2 ? 'ash' : 'elm'}/players/${added + 1}`);
  assert.ok((await add(20)) < 300);
});

test('competitions and accounts are limited, and only the operator can raise a quota', async () => {
  const { admin, must, refused, used, path, limit } = await leagueWith('few', { competitions: 2, accounts: 2 });
  const divisions = [
    { league: 'few.1', name: 'One', tier: 1 },
    { name: 'Two', tier: 2 }
  ];
  await refused('competitions', 'PATCH', path, { divisions: [...divisions, { name: 'Three', tier: 3 }] });
  await must('PATCH', path, { divisions });
  await refused('competitions', 'POST', '/v1/leagues/few.101/seasons/2026-27/cup', listOf('ash', 'elm'));
  const invite = name => ['POST', '/v1/accounts', { account: `few/${name}`, name, role: 'VIEWER' }];
  await must('POST', '/v1/links', { name: 'Calendar' });
  assert.equal((await used()).accounts, 1);
  assert.match((await site.ask(admin, ...invite('ann-link-1'))).text, /reserved for read-only links/u);
  await must(...invite('ann'));
  await refused('accounts', ...invite('bob'));
  await must('DELETE', accountPath('few/ann'));
  await must(...invite('bob'));
  assert.equal((await site.ask(admin, 'PUT', `${path}/quotas`, {})).status, 403);
  await site.must('op', ...invite('cat'));
  await limit({ accounts: 0 });
  await must(...invite('dan'));
});

test('a league without storage can still remove, erase and export', async () => {
  const { admin, must, refused, used, teams, season, path, limit } = await leagueWith('big', { storage_mb: 1 });
  await site.must('op', 'POST', '/v1/accounts', { account: 'bare/ann', name: 'Ann', role: 'VIEWER' });
  assert.equal((await site.must('op', 'GET', '/v1/pyramids/bare/usage')).used.storage_bytes, '0');
  await must('POST', `${teams}/ash/players`, { player: { name: 'Ann Example' } });
  const write = i => site.ask(admin, 'PATCH', `${path}/legal`, { privacy_notice: `${i} ${'€'.repeat(19000)}` });
  for (let i = 0; i < 40; ++i) await write(i);
  const bytes = Number((await used()).storage_bytes);
  assert.ok(bytes >= 1e6 && bytes < 1.3e6, String(bytes));
  const result = ['POST', `${season}/results`, { number: 1, score: { home: 1, away: 0 } }];
  await refused('storage', ...result);
  await must('DELETE', `${teams}/ash/players/1`);
  assert.equal((await site.ask(admin, 'GET', '/v1/leagues/big/data')).status, 200);
  await must('POST', `${path}/people/ash.1/erasure`, { confirm: 'ash.1' });
  await limit({ storage_mb: 2 });
  await must(...result);
});

test("the operator's list has each league's defaults and contact, and can be searched and paged", async () => {
  const account = await site.signUp('Listed Millbrook', 'sam@club.test');
  await leagueWith('listed-too', { teams: 9 });
  const list = query => site.must('op', 'GET', `/v1/usage?${query}`);
  const first = await list('search=listed&limit=1');
  const second = await list(`search=listed&limit=1&after=${first.next}`);
  assert.deepEqual([first.leagues.length, second.leagues.length, second.next], [1, 1, '']);
  const [[signedUp], [created]] = [first.leagues, second.leagues];
  assert.deepEqual(signedUp.contact, { account, name: 'Sam Secretary', mail: 'sam@club.test' });
  assert.deepEqual(signedUp.quotas, {
    teams: 300,
    competitions: 60,
    players: 500,
    accounts: 800,
    emails_per_day: 1000,
    storage_mb: 250
  });
  assert.deepEqual([created.quotas, created.incomplete], [{ teams: 9, players: 500 }, false]);
  assert.ok(Number(created.last_activity_ms) >= Number(signedUp.hosting.signed_up_ms));
  assert.deepEqual(
    (await list('search=SUNDAY+List')).leagues.map(x => x.pyramid),
    ['listed-too']
  );
  for (const target of ['/v1/usage', '/v1/pyramids/listed-too/usage'])
    assert.equal((await site.ask(account, 'GET', target)).status, 403);
});

test('emails above the daily quota wait for a higher quota or the next day', async () => {
  const { must, used, path, limit } = await leagueWith('post', { emails_per_day: 1 });
  for (const name of ['ann', 'bob', 'cat'])
    await must('POST', '/v1/accounts', { account: `post/${name}`, name, role: 'VIEWER', mail: `${name}@post.test` });
  const sent = () => site.mail.emails().filter(x => x.to.endsWith('@post.test')).length;
  const heldAfter = async count => {
    const isHeld = async () => {
      const { delivered, next_ms } = await must('GET', `${path}/mail`);
      return delivered >= count && next_ms > Date.now() + (secondsToNoon + 300) * 1000;
    };
    await eventually(isHeld, 'the queue is held');
    assert.deepEqual([sent(), (await used()).emails_today], [count, count]);
  };
  await heldAfter(1);
  await limit({ emails_per_day: 2 });
  await heldAfter(2);
  await site.travel(secondsToNoon + daySeconds);
  await eventually(() => site.emailsTo('cat@post.test').length > 0, 'the last email');
});
