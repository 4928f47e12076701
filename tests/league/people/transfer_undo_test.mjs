// Undoing a transfer restores the squads, the former players, the statistics and the player's eligibility.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, season, startServer } from '../../support/league/club_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('transfer-undo')));
after(() => cluster.stop());

const date = '2024-09-15';
const red = 'red card on 2024-09-01';
const newcomer = { name: 'Nell Quillfeather', date_of_birth: '2000-02-29', position: 'GK' };
const teams = ['ash', 'birch', 'fir'];

let polls = 0;
/** Waits for all that follows from a command. The changing limit avoids a cached answer. */
const settle = () =>
  becomes(async () => (await server.must('op', 'GET', `/v1/cluster/flows?limit=${1 + (++polls % 999)}`)).flows, []);

class UndoLeague extends IdentityLeague {
  teamPath = team => `/v1/leagues/${this.divisionOf(team)}/teams/${team}`;

  sign = (team, player) => this.op('POST', `${this.teamPath(team)}/transfers/in`, { player, date });

  /** Sends the undo that History offers for a transfer. */
  async undo({ transfer }) {
    const { closed } = await this.op('GET', `/v1/leagues/${this.first}/transfers`);
    const age = closed.reverse().findIndex(x => x.transfer === transfer);
    const { entries } = await this.op('GET', `/v1/pyramids/${this.key}/seasons/${season}/history?kinds=TRANSFER`);
    assert.ok(entries[age]?.undo, entries.map(x => `${x.text}: ${x.state} ${x.obstacle}`).join('\n'));
    const { method, path, body } = entries[age].undo;
    return this.op(method, path, JSON.parse(body));
  }

  /** The answer when Birch's official names one of Ash's players for the match on `date`. */
  async birchNames(player) {
    this.birch ??= await this.official('birch');
    await settle();
    const lineUp = { number: 4, team: 'birch', players: [{ player, name: 'Ann' }] };
    return server.ask(this.birch, 'POST', this.path(this.first, '/line-ups'), lineUp);
  }

  async counts(division, of = season) {
    const stats = await this.op('GET', this.path(division, '/stats', of));
    return stats.teams
      .filter(x => x.transfers_in || x.transfers_out)
      .map(x => `${x.team} +${x.transfers_in} -${x.transfers_out}`);
  }

  async reads() {
    await settle();
    return Promise.all(
      [
        ...[this.first, this.second].flatMap(x => [
          this.path(x, '/stats'),
          this.path(x, '/desk'),
          `/v1/leagues/${x}/teams`
        ]),
        ...teams.flatMap(x => [this.teamPath(x), this.path(this.divisionOf(x), `/desk?team=${x}`)]),
        `/v1/pyramids/${this.key}/duplicates`
      ].map(x => this.op('GET', x))
    );
  }
}

/** Ann of Ash is registered, and is suspended for two matches. */
async function newLeague(key) {
  const x = await new UndoLeague(server, key).create();
  for (const division of [x.first, x.second])
    await x.setRules(division, { cards: true, line_ups: true, registration: true, red_card_matches: 2 });
  await x.op('POST', x.path(x.first, '/registrations'), { team: 'ash', players: [{ player: 'ash.1', name: 'Ann' }] });
  await x.op('PUT', x.path(x.first, '/registrations'), { team: 'ash', approved: true });
  await x.book('ash', 'ash.1', 1, 'RED');
  await x.lists(x.first, '', ['ash ash.1 2']);
  return x;
}

const changes = {
  'a transfer within a division': x => x.transfer('ash.1', 'ash', 'birch', date),
  'a transfer to another division': x => x.transfer('ash.1', 'ash', 'fir', date),
  'a transfer out of the league': x => x.transfer('ash.1', 'ash', '', date),
  'a signing from outside the league': x => x.sign('ash', newcomer)
};

for (const [i, [name, change]] of Object.entries(changes).entries())
  test(`${name} can be undone, reinstated and undone again`, async () => {
    const x = await newLeague(`kind${i}`);
    const earlier = await x.reads();
    const done = await change(x);
    const later = await x.reads();
    assert.notDeepEqual(later, earlier);
    const undone = await x.undo(done);
    assert.deepEqual(await x.reads(), earlier);
    const reinstated = await x.undo(undone);
    assert.deepEqual(await x.reads(), later);
    await x.undo(reinstated);
    assert.deepEqual(await x.reads(), earlier);
    await x.judges('ash', 'ash.1', 3, red);
  });

test('an undo refunds the fee, and only the ledgers and their totals show it', async () => {
  const x = await newLeague('fee');
  const fee = { currency: 'GBP', minor_units: 700 };
  for (const team of ['ash', 'birch'])
    await x.op('POST', `${x.teamPath(team)}/fines`, { amount: { ...fee, minor_units: -1000 }, reason: 'Refund' });
  const withoutLedgers = async () => (await x.reads()).map(read => ({ ...read, ledger: [], totals: [] }));
  const earlier = await withoutLedgers();
  await x.undo(await x.op('POST', `${x.teamPath('ash')}/transfers/out`, { player: 'ash.1', to_team: 'birch', fee }));
  assert.deepEqual(await withoutLedgers(), earlier);
});

test('successive transfers are undone one by one, and earlier ones stay', async () => {
  const x = await newLeague('chain');
  await x.transfer('ash.1', 'ash', 'birch', date);
  await x.transfer('ash.1', 'birch', 'elm', date);
  await x.transfer('ash.1', 'elm', 'ash', date);
  await becomes(() => x.counts(x.first), ['ash +1 -1', 'birch +1 -1', 'elm +1 -1']);
  const earlier = await x.reads();
  const first = await x.transfer('ash.1', 'ash', 'birch', date);
  const second = await x.transfer('ash.1', 'birch', 'fir', date);
  await x.undo(second);
  await x.undo(first);
  assert.deepEqual(await x.reads(), earlier);
  assert.equal((await x.team('ash')).former_players.length, 1);
});

test('the buyer cannot field the player on the date of an undone transfer', async () => {
  const x = await newLeague('fielded');
  const done = await x.transfer('ash.1', 'ash', 'birch', date);
  assert.equal((await x.birchNames('ash.1')).status, 200);
  await x.undo(done);
  assert.match((await x.birchNames('ash.1')).text, /not-in-squad/u);
});

test('a desk that starts following players later does not hear of an undone transfer', async () => {
  const x = await new UndoLeague(server, 'late').create();
  await x.undo(await x.transfer('ash.1', 'ash', 'birch', date));
  await x.transfer('ash.2', 'ash', 'birch', date);
  await x.setRules(x.first, { line_ups: true });
  assert.match((await x.birchNames('ash.1')).text, /not-in-squad/u);
  assert.equal((await x.birchNames('ash.2')).status, 200);
});

test("an undo after the rollover corrects the statistics of the transfer's season", async () => {
  const x = await new UndoLeague(server, 'rolled').create();
  const done = await x.transfer('ash.1', 'ash', 'birch', date);
  for (const key of [x.first, x.second])
    for (const { number } of await x.fixtures(key)) await x.result(key, number, number, 0);
  await x.op('POST', `/v1/pyramids/rolled/seasons/${season}/rollover`, { next_season: '2025-26' });
  await becomes(async () => (await x.team('ash')).season, '2025-26');
  await x.undo(done);
  await becomes(() => x.counts(x.first), []);
  for (const key of [x.first, x.second]) assert.deepEqual(await x.counts(key, '2025-26'), []);
});

test('a player whose signing was undone has left the league, and can be erased', async () => {
  const x = await newLeague('erased');
  const done = await x.sign('ash', newcomer);
  await x.undo(done);
  assert.deepEqual((await x.team('ash')).former_players, []);
  const { player } = done.player;
  const people = `/v1/pyramids/${x.key}/people`;
  const [found] = (await x.op('POST', `${people}/search`, { name: 'Quillfeather' })).people;
  assert.deepEqual(found.keys, [player]);
  assert.notEqual(found.left, '', 'the retention period runs from this date');
  await x.op('POST', `${people}/${player}/erasure`, { confirm: player });
  const stored = async () => (await server.ask('op', 'GET', `/v1/leagues/${x.first}/transfers`)).text;
  await becomes(async () => /Quillfeather|2000-02-29/u.test(await stored()), false);
  assert.deepEqual((await x.op('POST', `${people}/search`, { name: 'Quillfeather' })).people, []);
});
