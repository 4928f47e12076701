// A club or a referee can name a team's own players only, over HTTP and from a connected program.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { becomes, season } from '../../support/league/club_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

const ann = key => ({ player: key, name: 'Ann' });
const red = (team, player, name = 'Ann') => ({ team, player, name, kind: 'RED' });
const score = { home: 1, away: 0 };

/** Ash play matches 1 (Birch, 1 September), 3 (Cedar, 15 September) and 5 (Elm, 29 September). */
class RivalLeague extends IdentityLeague {
  async open(rules = {}) {
    await this.create();
    await this.setRules(this.first, { line_ups: true, cards: true, referees: true, ...rules });
    this.ash = await this.official('ash');
    return this;
  }

  post = (who, rest, body, competition = this.first) =>
    this.server.ask(who, 'POST', this.path(competition, rest), body);

  lineUp = (number, players, competition) =>
    this.post(this.ash, '/line-ups', { team: 'ash', number, players }, competition);

  report = (number, cards) => this.post(this.ash, '/reports', { team: 'ash', number, score, cards });

  hide = body => this.server.ask(this.ash, 'POST', `/v1/leagues/${this.first}/hidden-people`, { team: 'ash', ...body });

  hidden = async () =>
    (await this.op('GET', `/v1/leagues/${this.first}/hidden-people`)).hidden.map(x => x.player || x.name);

  /** A suspension is listed for the new club once the desk has heard of the transfer. */
  async transferred(player, from, to, date) {
    const ban = matches =>
      this.op('POST', this.path(this.first, '/suspensions'), { team: from, ...ann(player), matches });
    await ban(1);
    await this.transfer(player, from, to, date);
    await this.lists(this.first, `?team=${to}`, [`${to} ${player} 1`]);
    await ban(0);
  }
}

function assertAccepted({ status, text }) {
  assert.ok(status < 300, text);
}

/** Returns the sentence of the refusal. */
function assertRefused({ status, text }) {
  assert.equal(status, 403, text);
  return JSON.parse(text).detail;
}

for (const Kind of [RealFront, RealNode])
  describe(Kind.name, () => {
    let front;
    let server;
    let leagues = 0;
    const open = rules => new RivalLeague(server, `league${++leagues}`).open(rules);

    before(async () => ({ front, server } = await startServer('own-players', Kind)));
    after(() => front.stop());

    test("a club cannot suspend a rival's player", async () => {
      const league = await open();
      const untouched = await league.desk(league.first);
      assert.match(assertRefused(await league.report(1, [red('ash', 'birch.1')])), /^Ann is not in .* squad/);
      assert.deepEqual(await league.desk(league.first), untouched);

      // A typed name is the club's own player, even if a rival has one of that name.
      assertAccepted(await league.report(1, [red('ash', '', 'Bea'), red('ash', 'ash.1')]));
      await league.lists(league.first, '?team=ash', ['ash  1', 'ash ash.1 1']);
      const players = [ann('birch.1'), { player: 'birch.2', name: 'Bea' }, { name: 'Ann' }];
      const checked = await league.op('POST', league.path(league.first, '/line-ups'), {
        team: 'birch',
        number: 4,
        players
      });
      assert.deepEqual(
        checked.players.map(x => x.barred),
        ['', '', '']
      );
    });

    test("a club cannot cup-tie a rival's player", async () => {
      const league = await open();
      await league.addCup(['ash', 'birch', 'fir', 'yew']);
      await league.draw(['ash fir', 'birch yew']);
      await becomes(async () => (await league.desk(league.cup)).rules.line_ups, true);
      await league.result(league.cup, 1, 1, 0);
      assertRefused(await league.lineUp(1, [ann('ash.1'), ann('birch.1')], league.cup));
      assertAccepted(await league.lineUp(1, [ann('ash.2')], league.cup));
      await becomes(async () => (await league.desk(league.cup)).cup_tied.map(x => x.player), ['ash.2']);
    });

    test("a club cannot learn why a rival's player is suspended, or that they exist", async () => {
      const league = await open({ refuse_barred: true });
      const suspend = team =>
        league.op('POST', league.path(league.first, '/suspensions'), {
          ...{ team, ...ann(`${team}.1`) },
          ...{ number: 1, matches: 2, reason: `PRIVATE to ${team}` }
        });
      await suspend('birch');
      await suspend('ash');
      const sentence = assertRefused(await league.lineUp(3, [ann('birch.1')]));
      assert.doesNotMatch(sentence, /PRIVATE|suspended|irch/);
      for (const key of ['birch.2', 'birch.99', 'ash.99', 'nobody'])
        assert.equal(assertRefused(await league.lineUp(3, [ann(key)])), sentence, key);
      assert.match((await league.lineUp(3, [ann('ash.1')])).text, /PRIVATE to ash/);
    });

    test("a stored line-up with a rival's player does not show the reason", async () => {
      const league = await open();
      const at = rest => league.path(league.first, rest);
      await league.op('POST', at('/suspensions'), {
        team: 'birch',
        ...ann('birch.1'),
        number: 1,
        matches: 3,
        reason: 'PRIVATE'
      });
      // The league may name anyone. Earlier releases stored the same for a club.
      await league.op('POST', at('/line-ups'), { team: 'ash', number: 3, players: [ann('birch.1')] });
      const desk = await server.must(league.ash, 'GET', at('/desk?team=ash'));
      assert.equal(desk.line_ups[0].players[0].barred, 'suspended');
      assertRefused(await league.lineUp(3, [ann('birch.1')]));
      assertAccepted(await league.lineUp(3, [ann('ash.1')]));
    });

    test("a club cannot hide or register a rival's player", async () => {
      const league = await open({ registration: true });
      await league.op('POST', `/v1/leagues/${league.first}/hidden-people`, { team: 'birch', ...ann('birch.2') });
      const sentence = assertRefused(await league.hide(ann('birch.1')));
      for (const key of ['birch.2', 'birch.99'])
        assert.equal(assertRefused(await league.hide(ann(key))), sentence, key);
      assertAccepted(await league.hide(ann('ash.1')));
      assertAccepted(await league.hide({ name: 'Bea' }));
      assert.deepEqual(await league.hidden(), ['birch.2', 'ash.1', 'Bea']);
      const cedar = await server.must(league.ash, 'GET', `/v1/leagues/${league.first}/teams/cedar`);
      assert.deepEqual(
        cedar.squad.map(x => x.name),
        ['Ann', 'Bea']
      );

      const register = players => league.post(league.ash, '/registrations', { team: 'ash', players });
      assertRefused(await register([ann('ash.1'), ann('birch.1')]));
      assertAccepted(await register([ann('ash.2')]));
      assert.deepEqual(
        (await league.desk(league.first)).registrations.map(x => x.player),
        ['ash.2']
      );
    });

    test('a transferred player belongs to each club for its own matches', async () => {
      const league = await open();
      await league.transferred('ash.1', 'ash', 'elm', '2024-09-10');
      await league.transferred('cedar.2', 'cedar', 'ash', '2024-09-10');
      assertAccepted(await league.lineUp(1, [ann('ash.2')]));
      await league.result(league.first, 1, 1, 0);
      // The line-up is published when the desk has heard of the result.
      await becomes(async () => (await league.op('GET', league.path(league.first, '/line-ups'))).line_ups.length, 1);
      assertRefused(await league.lineUp(1, [ann('cedar.2')]));
      assertAccepted(await league.lineUp(1, [ann('ash.1')]));
      assertAccepted(await league.report(1, [{ ...red('ash', 'ash.1'), kind: 'YELLOW' }]));
      assertAccepted(await league.report(1, [{ ...red('ash', ''), kind: 'YELLOW' }]));

      assertAccepted(await league.lineUp(3, [ann('cedar.2')]));
      assertRefused(await league.lineUp(3, [ann('ash.1')]));
      assertRefused(await league.report(3, [red('ash', 'ash.1')]));
      // Both a suspension and a hidden name would follow the name to the new club.
      assertRefused(await league.report(3, [red('ash', '', 'ANN')]));
      assertRefused(await league.hide({ name: 'Ann' }));
      assertRefused(await league.hide({ player: 'ash.1', name: 'Annie' }));
      assertAccepted(await league.hide({ player: 'cedar.2', name: 'Bea' }));
    });

    test("a signed player's key does not hide somebody else at their old club", async () => {
      const league = await open();
      await league.transferred('cedar.2', 'cedar', 'ash', '2024-09-10');
      assertAccepted(await league.hide(ann('cedar.2')));
      const cedar = await server.must(league.ash, 'GET', `/v1/leagues/${league.first}/teams/cedar`);
      assert.deepEqual(
        cedar.squad.map(x => x.name),
        ['Ann']
      );
    });

    test("a refused sale does not let a club hide a rival's player by name", async () => {
      const league = await open();
      const teams = `/v1/leagues/${league.first}/teams`;
      await league.transfer('cedar.2', 'cedar', 'elm');
      const sale = await server.ask(league.ash, 'POST', `${teams}/ash/transfers/out`, { player: 'cedar.2' });
      assert.equal(sale.status, 404, sale.text);
      assertAccepted(await league.hide({ name: 'Bea' }));
      const birch = await league.official('birch');
      const squadOf = async team => (await server.must(birch, 'GET', `${teams}/${team}`)).squad.map(x => x.player);
      await becomes(() => squadOf('ash'), ['ash.1']);
      assert.deepEqual(await squadOf('elm'), ['elm.1', 'elm.2', 'cedar.2']);
    });

    test('a released player can be named in earlier matches only', async () => {
      const league = await open();
      const nextMonth = new Date(Date.now() + 30 * 86400000).toISOString().slice(0, 10);
      await league.op('PATCH', league.path(league.first, '/fixtures/5'), { date: nextMonth });
      await league.op('DELETE', `/v1/leagues/${league.first}/teams/ash/players/1`);
      assertAccepted(await league.lineUp(3, [ann('ash.1')]));
      await becomes(async () => (await league.lineUp(5, [ann('ash.1')])).status, 403);
      assertAccepted(await league.hide(ann('ash.1')));
    });

    test('a merged player is recognised by either key, and a renamed team keeps its players', async () => {
      const league = await open();
      assertRefused(await league.lineUp(3, [ann('fir.1')]));
      await league.merge('ash.1', 'fir.1');
      await league.op('PATCH', `/v1/leagues/${league.first}/teams/ash`, { name: 'Ash Athletic' });
      await becomes(async () => (await league.lineUp(3, [ann('fir.1'), ann('ash.2')])).status, 200);
    });

    test('a referee names the players of both teams, and of no other', async () => {
      const league = await open();
      const account = `${league.key}/rita`;
      await server.activate(
        account,
        await league.op('POST', '/v1/accounts', { account, name: 'Rita', role: 'VIEWER' })
      );
      await league.op('PUT', league.path(league.first, '/fixtures/1/referee'), { account, name: 'Rita' });
      const report = (cards, more) => league.post(account, '/match-reports', { number: 1, account, cards, ...more });
      const both = [red('ash', 'ash.1'), red('birch', 'birch.1'), red('birch', '', 'Cleo')];
      for (const wrong of [red('ash', 'cedar.1'), red('birch', 'cedar.1'), red('birch', 'ash.2')])
        assertRefused(await report([...both, wrong], { score }));
      assert.deepEqual((await league.desk(league.first)).sheets, []);

      const goals = [{ team: 'ash', player: 'Bea', own_goal: true }];
      const accepted = await report(both, { score, goals });
      assertAccepted(accepted);
      assert.equal(JSON.parse(accepted.text).cards.length, 3);
      await becomes(async () => (await league.fixtures(league.first))[0].score?.home, 1);

      // The league has booked a player who should not have been there.
      const ringer = red('ash', 'cedar.1');
      await league.op('POST', league.path(league.first, '/match-reports'), { number: 1, cards: [ringer] });
      assertAccepted(await report([ringer, both[0]]));
      assertRefused(await report([ringer, ringer]));
    });

    test('a connected program is held to the same, and a repeated command gets its first answer', async () => {
      const league = await open({ registration: true });
      const tokenFile = path.join(front.folder, 'token');
      writeFileSync(tokenFile, server.tokens[league.ash], { mode: 0o600 });
      const match = { season, number: 1 };
      const commands = key => ({
        'lineup.report': { ...match, players: [ann(key)] },
        'result.report': { ...match, score, cards: [red('ash', key)] },
        'player.register': { season, players: [ann(key)] },
        'person.hide': ann(key)
      });
      const send = (name, id, fields) => {
        const words = Object.entries({ league: league.first, team: 'ash', ...fields }).map(
          ([field, value]) => `${field}=${typeof value === 'string' ? value : JSON.stringify(value)}`
        );
        return front.run('', 'send', name, ...words, '--id', id, '--token-file', tokenFile);
      };
      for (const [name, fields] of Object.entries(commands('birch.1'))) {
        const { status, errors } = await send(name, `rival-${name}`, fields);
        assert.equal(status, 1, name);
        assert.match(errors, /Ann is not in .* squad/, name);
      }
      assert.deepEqual(await league.hidden(), []);
      for (const [name, fields] of Object.entries(commands('ash.1'))) {
        const { status, errors } = await send(name, `own-${name}`, fields);
        assert.equal(status, 0, errors);
      }
      assertAccepted(await league.lineUp(1, [ann('ash.2')]));
      const again = await send('lineup.report', 'own-lineup.report', commands('ash.1')['lineup.report']);
      assert.match(again.output, /ash\.1/);
      assert.equal((await league.desk(league.first, '?team=ash')).line_ups[0].players[0].player, 'ash.2');
    });
  });
