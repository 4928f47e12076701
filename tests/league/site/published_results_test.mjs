// What visitors get of a competition that publishes fixtures only, or nothing. Two leagues differ
// only in their results, so anything that tells them apart is a leak.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { Receiver } from '../../support/front/webhook_receiver.mjs';
import { fill } from '../../support/league/privacy_league.mjs';
import { startServer, sunday, teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';

const visitor = undefined;
const twins = ['north', 'south'];
const [division, adults, cup, groups] = [1, 2, 101, 102];
const nextYear = '2100-01';

const choose = (town, published, ...numbers) =>
  town.send('PATCH', `/v1/leagues/${town.key}.1/rules`, {
    disclosure: { competitions: numbers.map(x => ({ league: `${town.key}.${x}`, published })) }
  });

/** The team that is first in the alphabet wins in the north, and loses in the south. */
async function play(town, number, isMirrored) {
  for (const { number: match, home, away, score } of await town.matches(number)) {
    if (score) continue;
    const winner = home < away !== isMirrored ? home : away;
    const goals = isMirrored ? 2 : 1;
    await town.send('POST', `${town.at(number)}/results`, {
      number: match,
      score: winner === home ? { home: goals, away: 0 } : { home: 0, away: goals },
      goals: Array(goals).fill({ team: winner, player: 'Anna Berg' })
    });
  }
}

/** Plays a whole season, with a walkover, a correction, a deduction and sponsors' bonuses. */
async function playSeason(town, isMirrored) {
  const [winner, loser] = isMirrored ? ['bay', 'ash'] : ['ash', 'bay'];
  const pounds = amount => ({ currency: 'GBP', minor_units: amount * 100 });
  await town.send('POST', `/v1/leagues/${town.key}.1/sponsors`, {
    sponsor: 'bakery',
    name: 'Bakery',
    amount_per_season: pounds(100)
  });
  await town.createCup('ash bay', [8]);
  await town.draw('ash:bay');
  await town.send('POST', `${town.at(groups)}/cup`, {
    league_name: 'Festival',
    teams: teamsOf('ash bay cove dale'),
    format: {
      draw: 'SEEDED_BRACKET',
      rounds: [{ groups: { count: 1, advance: 2 }, dates: [9, 10, 11].map(sunday) }, {}]
    }
  });
  await choose(town, 'FIXTURES_ONLY', division, cup, groups);
  const results = `${town.at(division)}/results`;
  await town.send('POST', results, {
    number: 1,
    score: { award: isMirrored ? 'TO_AWAY' : 'TO_HOME' },
    reason: `${loser} did not come`
  });
  await town.send('POST', results, { number: 2, score: { home: isMirrored ? 0 : 5, away: 3 } });
  await town.send('PUT', results, {
    number: 2,
    score: { home: isMirrored ? 1 : 4, away: 3 },
    reason: `${winner} told us`
  });
  await town.send('POST', `${town.at(division)}/adjustments`, {
    team: 'dale',
    points: isMirrored ? -1 : -2,
    reason: 'Late'
  });
  const [first] = await town.matches(groups);
  await town.send('POST', `${town.at(groups)}/results`, {
    number: first.number,
    score: { home: isMirrored ? 0 : 2, away: 1 }
  });
  await play(town, cup, isMirrored);
  await play(town, division, isMirrored);
  await play(town, adults, false);
  for (const number of [division, adults])
    await eventually(async () => (await town.get(`${town.at(number)}/table`)).complete, 'the table');
}

async function rollOver(town) {
  const plan = await town.send('POST', `${town.season}/rollover/preview`, {});
  await town.send('POST', `${town.season}/rollover`, { fingerprint: plan.fingerprint, seed: 1 });
}

/** Without the league's key, and without times and identifiers. */
const comparable = (text, key) =>
  text
    .replaceAll(key, 'KEY')
    .replace(
      /"(?:\w+_ms|position|id|sequence|time|edition|fingerprint|flow|command)":(?=\S*\d{5}|"[^"]{12})("[^"]*"|\d+)/gu,
      ''
    )
    .replace(/^(?:DTSTAMP|LAST-MODIFIED|id):.*$/gmu, '');

for (const Kind of [RealFront, RealNode])
  describe(Kind.name, () => {
    const receiver = new Receiver();
    let front;
    let server;
    let towns;

    /** Every read of the API and every page, by address without the league's key. */
    async function readAll(who, { key }, numbers, query = '') {
      const { paths } = await server.must(visitor, 'GET', '/openapi.json');
      const leagues = numbers.map(x => `${key}.${x}`);
      const values = { league: leagues, pyramid: [key], season: [year], team: ['ash', 'bay'], date: [sunday(0)] };
      const pages = [
        '',
        '/table',
        '/fixtures',
        '/fixtures?all=1',
        '/groups',
        '/match/1',
        '/match/2',
        '/team/ash',
        '/scorers',
        '/forecast'
      ];
      const targets = [
        ...Object.keys(paths)
          .filter(x => paths[x].get && /\{(?:league|pyramid)\}/u.test(x))
          // The forecasts' accuracy is one average over the whole league, and names no team.
          .filter(x => !x.endsWith('/forecast/quality'))
          .flatMap(x => fill(x, values)),
        ...leagues.flatMap(x => pages.map(page => `/league/${x}/${year}${page}`)),
        ...[`/league/${key}`, `/team/${key}/ash`, `/sitemap.xml?league=${key}`, `/v1/leagues?pyramid=${key}`]
      ];
      const replies = new Map();
      for (const target of targets) {
        const { status, text } = await server.ask(who, 'GET', target + (target.includes('?') ? '' : query));
        replies.set(target.replace(key, 'KEY'), { status, text: comparable(text, key) });
      }
      return replies;
    }

    /** The facts of a league's events, by entity. */
    function factsOf(events, key) {
      const out = {};
      for (const { address, facts } of events.filter(x => x.address?.includes(`/${key}`)))
        (out[address.replace(key, 'KEY')] ??= []).push(...facts.map(x => comparable(JSON.stringify(x), key)));
      // Messages from different entities arrive in any order.
      for (const all of Object.values(out)) all.sort();
      return out;
    }

    const eventsIn = text => [...text.matchAll(/^(?:data: )?(\{.*)$/gmu)].map(x => JSON.parse(x[1]));

    async function webhookEvents(key, name, more) {
      const path = `/${key}-${name}`;
      const webhook = { name, url: receiver.base + path, start: 'beginning', ...more };
      await server.must(`${key}/admin`, 'POST', '/v1/webhooks', webhook);
      await eventually(
        async () =>
          receiver.callsTo(path).length > 0 &&
          (await server.must(`${key}/admin`, 'GET', `/v1/webhooks/${name}`)).lag === 0,
        'the webhook'
      );
      await server.must(`${key}/admin`, 'DELETE', `/v1/webhooks/${name}`);
      return receiver.callsTo(path).map(x => x.event.data);
    }

    async function publicEvents() {
      const { status, output, errors } = await front.run('', 'export', '--public', '-');
      assert.equal(status, 0, errors);
      return { live: eventsIn(await server.readEvents(visitor)), exported: eventsIn(output) };
    }

    before(async () => {
      await receiver.start();
      ({ front, server } = await startServer('published', Kind, `webhooks { hosts = ["${receiver.host}"] }`));
      towns = [];
      for (const key of twins) {
        const town = await new TownLeague(server, key).create();
        await playSeason(town, key === 'south');
        const account = `${key}/admin`;
        await server.activate(
          account,
          await town.send('POST', '/v1/accounts', { account, name: 'Sam', role: 'LEAGUE_ADMINISTRATOR' })
        );
        towns.push(town);
      }
    });

    after(async () => {
      receiver.stop();
      await front.stop();
    });

    test('no answer to a visitor, another league or a link depends on the results', async () => {
      const all = [division, adults, cup, groups];
      const linkOf = async ({ key }) =>
        (await server.must(`${key}/admin`, 'POST', '/v1/links', { name: 'Sheet', league: `${key}.1`, reads: 'league' }))
          .key;
      const readers = {
        visitor: town => readAll(visitor, town, all),
        outsider: town => readAll(`${twins.find(x => x !== town.key)}/admin`, town, [division, cup]),
        link: async town => readAll(visitor, town, [division, cup], `?key=${await linkOf(town)}`)
      };
      for (const [name, read] of Object.entries(readers)) {
        const [north, south] = [await read(towns[0]), await read(towns[1])];
        for (const [target, reply] of north)
          if (reply.status === 200) assert.deepEqual(south.get(target), reply, `${name}: ${target}`);
          else assert.equal(south.get(target).status, reply.status, `${name}: ${target}`);
        assert.equal(north.get(`/v1/leagues/KEY.1/seasons/${year}/fixtures`).status, 200);
      }
    });

    test('visitors keep the fixtures and the other divisions; the league keeps everything', async () => {
      const [town] = towns;
      const get = target => server.ask(visitor, 'GET', target);
      const { fixtures } = await server.must(visitor, 'GET', `${town.at(division)}/fixtures`);
      assert.deepEqual(
        fixtures.slice(0, 3).map(x => [x.state, x.date, x.score]),
        [
          ['VOID', sunday(0), undefined],
          ['PLAYED', sunday(0), undefined],
          ['PLAYED', sunday(1), undefined]
        ]
      );
      assert.match((await get(`${town.at(division)}/teams/ash/fixtures.ics`)).text, /SUMMARY:.*Ash.*Cove/u);
      assert.match((await get(`/league/north.1/${year}/table`)).text, /<h1.*Fixtures.*Dale/su);
      for (const name of [
        'table',
        'table.csv',
        'table.xlsx',
        'results.csv',
        'positions',
        'stats',
        'goals',
        'forecast',
        'minutes'
      ]) {
        const { status, text } = await get(`${town.at(division)}/${name}`);
        assert.equal(status, 401, name);
        assert.match(text, /publishes fixtures only/u, name);
        assert.equal((await server.ask('south/admin', 'GET', `${town.at(division)}/${name}`)).status, 403, name);
        assert.equal((await server.ask('north/admin', 'GET', `${town.at(division)}/${name}`)).status, 200, name);
        assert.equal((await get(`${town.at(adults)}/${name}`)).status, 200, name);
      }
      const home = await server.must(visitor, 'GET', '/v1/pyramids/north/home');
      assert.deepEqual([...new Set(home.results.map(x => x.league))], ['north.2']);
      assert.deepEqual(
        home.competitions.filter(x => x.table).map(x => x.league),
        ['north.2']
      );
      assert.equal((await server.must('north/admin', 'GET', `${town.cup}/cup`)).winner, 'ash');
    });

    test('no live event, public export or public webhook depends on the results, even at a rollover', async () => {
      for (const town of towns) {
        await rollOver(town);
        await eventually(
          async () => (await town.get(`/v1/leagues/${town.key}.1/teams/ash`)).season === nextYear,
          'the next season'
        );
      }
      // The last messages of a rollover may still be on their way.
      let failure;
      await eventually(
        async () => {
          try {
            for (const [name, events] of Object.entries(await publicEvents())) {
              assert.ok(`fixture-manager/KEY.1/${year}` in factsOf(events, 'north'), name);
              assert.deepEqual(factsOf(events, 'south'), factsOf(events, 'north'), name);
            }
            return true;
          } catch (wrong) {
            failure = wrong;
            return false;
          }
        },
        'the same events',
        15000
      ).catch(() => Promise.reject(failure));
      const [north, south] = [await webhookEvents('north', 'public'), await webhookEvents('south', 'public')];
      assert.deepEqual(factsOf(south, 'south'), factsOf(north, 'north'));
      const hasScore = events => /"score":\{"home"/u.test(factsOf(events, 'north')[`fixture-manager/KEY.1/${year}`]);
      assert.equal(hasScore(north), false);
      assert.equal(hasScore(await webhookEvents('north', 'private', { private_data: true })), true);
    });

    test('a competition that is not published is absent for visitors, but not for its own calendars', async () => {
      const [town] = towns;
      const found = async who => (await server.must(who, 'GET', '/v1/search?q=cove')).results.map(x => x.pyramid);
      const listed = async who => (await server.must(who, 'GET', '/v1/leagues')).leagues.map(x => x.league);
      assert.deepEqual(await found(visitor), twins);
      assert.ok((await listed(visitor)).includes('north.1'));
      await choose(town, 'NOT_PUBLISHED', division, cup, groups);
      for (const [target, { status, text }] of await readAll(visitor, town, [division, cup, groups])) {
        assert.doesNotMatch(text, /Premier|Town Cup|Festival|Cove/u, target);
        if (/^\/v1\/leagues\/.*\/(?:seasons|teams)\b/u.test(target)) assert.notEqual(status, 200, target);
      }
      for (const who of [visitor, 'south/admin', 'north/admin', 'op']) {
        const belongs = ['north/admin', 'op'].includes(who);
        assert.deepEqual(await found(who), belongs ? twins : ['south'], who);
        assert.equal((await listed(who)).includes('north.1'), belongs, who);
      }
      const events = { ...(await publicEvents()), webhook: await webhookEvents('north', 'again') };
      for (const [name, all] of Object.entries(events)) {
        const addresses = Object.keys(factsOf(all, 'north'));
        assert.deepEqual(
          addresses.filter(x => /KEY\.1\d*\/|KEY\/cove/u.test(x)),
          [],
          name
        );
        assert.ok(addresses.includes(`fixture-manager/KEY.2/${year}`), name);
      }
      const { key } = await server.must('north/admin', 'POST', '/v1/links', { name: 'Phone', league: 'north.1' });
      const { text } = await server.ask(visitor, 'GET', `${town.at(division)}/teams/ash/fixtures.ics?key=${key}`);
      assert.match(text, /SUMMARY:.*Ash.*Cove/u);
      assert.doesNotMatch(text, /SUMMARY:.*\d-\d/u);
    });

    test('other requests leave the choices alone, and a choice can be undone', async () => {
      const town = await new TownLeague(server, 'east').create();
      const rules = '/v1/leagues/east.1/rules';
      const status = async () => (await server.ask(visitor, 'GET', `${town.at(division)}/table`)).status;
      assert.equal(await status(), 200);
      await choose(town, 'FIXTURES_ONLY', division);
      const [entry] = (await town.get(`${town.season}/history`)).entries;
      assert.equal(entry.text, 'Visitors now see only the fixtures of Premier');
      await town.send(entry.undo.method, entry.undo.path, JSON.parse(entry.undo.body));
      assert.equal(await status(), 200);

      await choose(town, 'FIXTURES_ONLY', division);
      await choose(town, 'FIXTURES_AND_RESULTS', adults);
      await town.send('PATCH', rules, { disclosure: { audience: 'EVERYBODY' } });
      await town.send('PUT', rules, { rules: { squad_max: 20, disclosure: { audience: 'EVERYBODY' } } });
      assert.equal(await status(), 401);
      const { leagues } = await server.must(visitor, 'GET', '/v1/leagues?pyramid=east');
      assert.deepEqual(
        leagues.map(x => x.published),
        ['FIXTURES_ONLY', 'FIXTURES_AND_RESULTS']
      );
      const foreign = { disclosure: { competitions: [{ league: 'north.1', published: 'FIXTURES_AND_RESULTS' }] } };
      assert.match(
        (await town.refusal('PATCH', rules, foreign)).detail,
        /north\.1 does not belong to the league east/u
      );
      await choose(town, 'NOT_CHOSEN', division);
      assert.equal(await status(), 200);
    });
  });
