// Links for parents in a private league: what they show, who can make them, and when they end.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes } from '../../support/league/club_league.mjs';
import * as keyed from '../../support/league/keyed_league.mjs';
import { accountPath, addAccount, claimAccount } from '../../support/league/old_leagues.mjs';
import { startServer, sunday } from '../../support/league/town_league.mjs';

const { ash, bay, cove, cup, dale, fir, guest, league, premier, second, seasonPath, year } = keyed;
const [admin, official, referee] = ['admin', 'pat', 'rex'].map(x => `${league}/${x}`);
const pyramid = `/v1/pyramids/${league}`;
const address = '12 Mill Road & Canal Side, Millbrook MB1 2AB';
const secrets = /Ada|Ben|Pat|Morgan|Rex|Whistle|SECRET|zqleague\/|score|1-0|walkover/u;

for (const Kind of [RealFront, RealNode])
  describe(Kind.name, () => {
    let front;
    let server;
    let key;

    const send = (...request) => server.must('op', ...request);
    const create = (who, team, more) =>
      server.ask(who, 'POST', '/v1/links', { name: 'Parents', league, team, ...more });
    const linkOf = (who, team) => server.must(who, 'POST', '/v1/links', { name: 'Parents', league, team });
    const open = (own, rest = '') => server.ask(undefined, 'GET', `/v1/team-link${rest}?key=${own}`);
    const fixturesOf = own => server.must(undefined, 'GET', `/v1/team-link?key=${own}`);
    const linkPath = link => `/v1/links/${encodeURIComponent(link)}`;

    async function assertEnded(own, status = 401) {
      for (const rest of ['', '/fixtures.ics']) {
        const reply = await open(own, rest);
        assert.equal(reply.status, status, reply.text);
        assert.doesNotMatch(reply.text, /zqleague|Rovers/u);
      }
    }

    before(async () => {
      ({ front, server } = await startServer('team-link', Kind));
      await keyed.createKeyedLeague(server);
      await keyed.addBusiness(server);
      await addAccount(server, 'op', admin, 'LEAGUE_ADMINISTRATOR');
      await send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
      await send('POST', `${pyramid}/notices`, { title: 'SECRET notice', text: 'Ada Ash is ill.', on_home_page: true });
      await send('PATCH', `${seasonPath(premier)}/fixtures/5`, { postponed: true, reason: 'SECRET: Ada Ash is ill' });
      await send('POST', `${seasonPath(premier)}/results`, {
        number: 7,
        score: { home: 3, away: 0, award: 'TO_HOME' },
        reason: 'SECRET walkover'
      });
      ({ key } = await linkOf(official, ash));
    });

    after(() => front.stop());

    test('a link lists its team’s league and cup matches with their grounds', async () => {
      const { matches, ...team } = await fixturesOf(key);
      assert.deepEqual(team, {
        name: 'Ash Rovers',
        league_name: 'Millbrook Sunday League',
        season: year,
        time_zone: 'Africa/Johannesburg'
      });
      assert.deepEqual(matches[1], {
        ...{ competition: 'Premier Division', cup: false, round: 'Round 2', date: sunday(1), time: '10:30' },
        ...{ home_name: 'Ash Rovers', away_name: 'Cove United', at_home: true, state: 'SCHEDULED' },
        ...{ postponed_from: '', ground: 'Northgate Park', pitch: '', address }
      });
      assert.deepEqual(
        matches.map(x => [x.date || x.postponed_from, x.competition, x.state, x.ground]),
        [
          [sunday(0), 'Premier Division', 'PLAYED', 'Northgate Park'],
          [sunday(1), 'Premier Division', 'SCHEDULED', 'Northgate Park'],
          ['2099-09-16', 'Millbrook Cup', 'SCHEDULED', 'Elm Lane'],
          [sunday(2), 'Premier Division', 'POSTPONED', 'Dale Lane'],
          [sunday(3), 'Premier Division', 'VOID', 'Bay Lane'],
          [sunday(4), 'Premier Division', 'SCHEDULED', 'Cove Lane'],
          [sunday(5), 'Premier Division', 'SCHEDULED', 'Northgate Park']
        ]
      );
    });

    test('its calendar has the same matches, and neither has a person, a note or a result', async () => {
      const { text } = await open(key, '/fixtures.ics');
      assert.deepEqual(text.match(/(?<=SUMMARY:).*/gu), [
        'Ash Rovers – Bay Town',
        'Ash Rovers – Cove United',
        'Dale Athletic – Ash Rovers (postponed)',
        'Bay Town – Ash Rovers (not played)',
        'Cove United – Ash Rovers',
        'Ash Rovers – Dale Athletic',
        'Elm Wanderers – Ash Rovers (Millbrook Cup\\, Semi-finals)'
      ]);
      assert.match(text, /DTSTART:20990913T083000Z[^]*?LOCATION:Northgate Park\\, 12 Mill Road/u);
      assert.doesNotMatch(text + (await open(key)).text, secrets);
      assert.doesNotMatch(Buffer.from(key.split('.')[0], 'base64url').toString('latin1'), /zqleague/u);
    });

    test('it shows competitions that visitors do not get', async () => {
      const bodies = () => Promise.all(['', '/fixtures.ics'].map(async x => (await open(key, x)).text));
      const before = await bodies();
      const competitions = [premier, cup].map(x => ({ league: x, published: 'NOT_PUBLISHED' }));
      const { disclosure } = await send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { competitions } });
      assert.deepEqual([disclosure.audience, disclosure.competitions.length], ['OWN_ACCOUNTS', 2]);
      assert.deepEqual(await bodies(), before);
    });

    test('the key opens no other route', async () => {
      const { paths } = await send('GET', '/openapi.json');
      const values = {
        league: [premier, cup],
        pyramid: [league],
        season: [year],
        team: [ash, bay],
        account: [official, `${official}-link-1`].map(encodeURIComponent)
      };
      const fill = path => {
        const name = /\{(\w+)\}/u.exec(path)?.[1];
        return name ? (values[name] ?? ['1']).flatMap(x => fill(path.replace(`{${name}}`, x))) : [path];
      };
      const pages = ['table', 'fixtures', 'match/1', `team/${ash}`].map(x => keyed.pagePath(premier, x));
      const targets = [
        ...Object.keys(paths).flatMap(x => (paths[x].get && !/^\/v1\/(team-link|events)/u.test(x) ? fill(x) : [])),
        ...[...pages, '/', '/parents', '/sitemap.xml', '/metrics', `/league/${league}`, `/team/${league}/${ash}`],
        ...[`/manifest/${league}`, `/embed/${premier}/table`, `/v1/leagues/${league}/crest/image`]
      ];
      assert.ok(targets.length > 100);
      const ofLeague = /Rovers|Town|Millbrook|Northgate|Ada |Morgan|Whistle|SECRET/u;
      for (const target of targets) {
        const { status, text } = await server.ask(undefined, 'GET', `${target}?key=${key}`);
        assert.doesNotMatch(text, ofLeague, target);
        assert.equal(status, (await server.ask(undefined, 'GET', target)).status, `${target} as for a visitor`);
      }
      assert.match(await server.readEvents(official), ofLeague);
      assert.doesNotMatch(await server.readEvents(undefined, `?key=${key}`), ofLeague);
      const asToken = await fetch(`${front.base}${seasonPath(premier)}/table`, {
        headers: { authorization: `Bearer ${key}` }
      });
      assert.equal(asToken.status, 401);
      const other = await server.must(undefined, 'GET', `/v1/team-link?key=${key}&team=${bay}&league=${second}`);
      assert.equal(other.name, 'Ash Rovers');
    });

    test('no other key opens a team’s link', async () => {
      const wider = await server.must(admin, 'POST', '/v1/links', { name: 'Sheet', reads: 'league' });
      const changed = key.slice(0, 40) + (key[40] === 'A' ? 'B' : 'A') + key.slice(41);
      for (const wrong of ['', 'x', key.slice(0, -4), changed, wider.key]) await assertEnded(wrong);
    });

    test('the key reaches no log, Referer header, shared cache or search engine', async () => {
      for (const target of ['/parents', `/v1/team-link?key=${key}`, `/v1/team-link/fixtures.ics?key=${key}`]) {
        const { status, headers } = await fetch(front.base + target);
        assert.equal(status, 200);
        assert.equal(headers.get('referrer-policy'), 'no-referrer');
        assert.match(headers.get('x-robots-tag'), /noindex/u);
        if (target !== '/parents') assert.match(headers.get('cache-control'), /private/u);
      }
      assert.ok(!front.said.includes(key));
    });

    test('only a team’s officials and the administrators make its links', async () => {
      await addAccount(server, 'op', 'other/admin', 'LEAGUE_ADMINISTRATOR');
      const statuses = [
        [official, bay, 403],
        [referee, ash, 403],
        ['other/admin', ash, 403],
        [undefined, ash, 401],
        [admin, 'nobody', 404],
        [admin, 'No Key', 422],
        [official, fir, 201],
        [admin, bay, 201],
        ['op', bay, 201]
      ];
      for (const [who, team, status] of statuses) assert.equal((await create(who, team)).status, status, who);
      assert.equal((await create(official, ash, { reads: 'league' })).status, 422);
      assert.equal((await create(official, undefined, { reads: 'team' })).status, 422);
    });

    test('the maker sees the link again, and it is not listed as a colleague', async () => {
      const { links } = await server.must(official, 'GET', '/v1/links');
      assert.deepEqual(links[0], { link: `${official}-link-1`, name: 'Parents', league, team: ash, key });
      assert.doesNotMatch((await server.ask(official, 'GET', '/v1/accounts')).text, /-link-/u);
    });

    test('its maker or an administrator revokes it for good', async () => {
      await addAccount(server, 'op', 'other/pat', 'VIEWER');
      for (const who of [official, admin]) {
        const made = await linkOf(official, ash);
        for (const stranger of [referee, 'other/pat', 'other/admin'])
          assert.equal((await server.ask(stranger, 'DELETE', linkPath(made.link))).status, 404, stranger);
        assert.equal((await open(made.key)).status, 200);
        await server.must(who, 'DELETE', linkPath(made.link));
        await assertEnded(made.key);
        const next = await server.must(official, 'POST', '/v1/links', { name: 'Phone' });
        assert.deepEqual([next.link, next.team], [made.link, undefined]);
        await assertEnded(made.key);
      }
    });

    test('links for teams do not use up the links for calendars', async () => {
      await addAccount(server, 'op', `${league}/many`, 'LEAGUE_ADMINISTRATOR');
      const add = team => create(`${league}/many`, team);
      for (let i = 0; i < 17; ++i) assert.equal((await add(ash)).status, 201);
      for (let i = 0; i < 16; ++i) assert.equal((await add()).status, 201);
      assert.equal((await add()).status, 409);
      const { links } = await server.must(`${league}/many`, 'GET', '/v1/links');
      assert.equal(links.length, 33);
      await server.must(`${league}/many`, 'DELETE', linkPath(links.at(-1).link));
    });

    test('it ends when its maker loses the team, the role or the account', async () => {
      const [coach, deputy] = ['coach', 'deputy'].map(x => `${league}/${x}`);
      await addAccount(server, 'op', coach, 'TEAM_OWNER', { teams: [bay, cove] });
      await addAccount(server, 'op', deputy, 'LEAGUE_ADMINISTRATOR');
      const [lost, kept, demoted] = [await linkOf(coach, bay), await linkOf(coach, cove), await linkOf(deputy, bay)];
      await send('PATCH', accountPath(coach), { teams: [cove] });
      await send('PATCH', accountPath(deputy), { role: 'VIEWER' });
      await assertEnded(lost.key);
      await assertEnded(demoted.key);
      assert.equal((await open(kept.key)).status, 200);
      await claimAccount(server, coach);
      await assertEnded(kept.key);
    });

    test('a removed text is gone from it, and a renamed ground keeps its address', async () => {
      await send('POST', `/v1/leagues/${league}/struck-texts`, { text: 'Mrs Lowe' });
      await send('PATCH', `${seasonPath(premier)}/fixtures/3`, { ground: 'Field of Mrs Lowe' });
      await send('PATCH', `${seasonPath(premier)}/fixtures/9`, { ground_id: 'zqground', ground: 'Northgate Park' });
      await send('PATCH', `${pyramid}/grounds/zqground`, { ground: { name: 'Northgate Arena' } });
      const { matches } = await fixturesOf(key);
      assert.equal(matches[1].ground, 'Field of […]');
      assert.equal(matches[5].address, address);
      assert.doesNotMatch((await open(key, '/fixtures.ics')).text, /Lowe/u);
    });

    test('a cup’s guest and a team without a season have links too', async () => {
      const { matches } = await fixturesOf((await linkOf(admin, guest.team)).key);
      assert.deepEqual(
        matches.map(x => x.away_name),
        ['Bay Town']
      );
      await send('POST', '/v1/leagues/fresh/teams', { team: 'new', name: 'New Town' });
      const made = await send('POST', '/v1/links', { name: 'Parents', league: 'fresh', team: 'new' });
      assert.deepEqual((await fixturesOf(made.key)).matches, []);
      assert.match((await open(made.key, '/fixtures.ics')).text, /CALNAME:New Town\r\nEND:VCALENDAR/u);
    });

    test('it follows its team into another division and the next season, until the team leaves', async () => {
      const shown = async () => {
        const { season, matches } = await fixturesOf(key);
        return [season, [...new Set(matches.map(x => x.competition))].sort()];
      };
      const leaving = await linkOf(admin, dale);
      await send('POST', `${pyramid}/seasons/${year}/team-moves`, {
        team: ash,
        from_league: premier,
        to_league: second
      });
      await becomes(shown, [year, ['Division One', 'Millbrook Cup']]);
      for (const division of [premier, second])
        await send('POST', `${seasonPath(division)}/end`, { how: 'WITHOUT_RESULT' });
      const rollover = { next_season: '2100-01', start: '2100-09-05', end: '2101-05-01' };
      const placements = [
        { from_league: second, team: ash, to_league: premier },
        { from_league: premier, team: dale }
      ];
      await send('POST', `${pyramid}/seasons/${year}/rollover`, { ...rollover, placements });
      await becomes(shown, ['2100-01', ['Premier Division']]);
      assert.match((await open(key, '/fixtures.ics')).text, /DTSTART[^:]*:2100/u);
      await eventually(async () => (await open(leaving.key)).status === 404, 'the team has left');
      await assertEnded(leaving.key, 404);
    });

    test('it follows its team when its league joins another', async () => {
      for (const own of ['host', 'inn']) {
        const teams = ['ash', 'oak'].map(team => ({ team, name: `${own} ${team}` }));
        for (const team of teams) await send('POST', `/v1/leagues/${own}/teams`, team);
        const fixtures = [{ number: 1, date: sunday(0), home: 'ash', away: 'oak' }];
        await send('POST', `${seasonPath(own)}/fixtures`, {
          league_name: own,
          teams,
          fixtures,
          rules: { meetings: 1 }
        });
      }
      const divisions = [{ league: 'inn', name: 'Inn Division', tier: 2 }];
      await send('POST', '/v1/pyramids/host/joined-leagues', { joining: 'inn', divisions });
      await addAccount(server, 'op', 'inn/coach', 'TEAM_OWNER', { teams: ['ash'] });
      await addAccount(server, 'op', 'host/coach', 'TEAM_OWNER', { teams: ['inn/ash'] });
      const makers = ['inn/coach', 'host/coach'];
      const keys = [];
      for (const who of makers) {
        assert.equal((await create(who, 'ash', { league: 'host' })).status, 403, 'another team with the same key');
        keys.push(JSON.parse((await create(who, 'ash', { league: 'inn' })).text).key);
      }
      for (const own of ['host', 'inn'])
        await send('POST', `${seasonPath(own)}/results`, { number: 1, score: { home: 1, away: 0 } });
      const rollover = `/v1/pyramids/host/seasons/${year}/rollover`;
      const { fingerprint, next_season } = await send('POST', `${rollover}/preview`, {});
      await send('POST', rollover, { fingerprint });
      for (const own of keys)
        await becomes(async () => {
          const { name, season } = JSON.parse((await open(own)).text);
          return [name, season];
        }, ['inn ash', next_season]);
    });
  });
