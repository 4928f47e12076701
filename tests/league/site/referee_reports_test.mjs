// What a referee sees of their matches, and how their report ranks against the clubs', over HTTP.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, startServer } from '../../support/league/club_league.mjs';
import { inDays, YouthLeague } from '../../support/league/club_fixture.mjs';

let cluster, server;
let leagues = 0;

before(async () => ({ cluster, server } = await startServer('referee-reports')));
after(() => cluster.stop());

const goal = (team, player, more) => ({ team: `${team}-u12`, player, ...more });
const ash = (...names) => names.map(name => goal('ash', `${name} Ash`));
const ashScorers = (...names) => names.map(name => `ash-u12: ${name} Ash`);
const card = (name, kind, player = '') => ({ team: 'ash-u12', name, kind, player });

/** Ash played Elm yesterday, in match 1. Rita is its referee, and Jo is Ash's official. */
class RefereedLeague extends YouthLeague {
  static async open({ divisions = 1, isAppointed = true } = {}) {
    const x = await new RefereedLeague(server, `valley${++leagues}`).create(divisions);
    x.u12 = x.division(1);
    await x.setRules(x.u12, { referees: true, line_ups: true, cards: true });
    x.rita = await x.account('rita', 'VIEWER');
    x.jo = await x.account('jo', 'TEAM_OWNER', ['ash-u12']);
    if (isAppointed) await x.appoint(x.u12, 1, x.rita);
    return x;
  }

  byReferee = ([home, away], more = {}) =>
    server.must(this.rita, 'POST', this.path(this.u12, 'match-reports'), {
      account: this.rita,
      number: 1,
      score: { home, away },
      ...more
    });

  async byAsh(score, more) {
    const reply = await this.report(this.jo, this.u12, 'ash-u12', 1, score, more);
    assert.equal(reply.status, 200, reply.text);
    return JSON.parse(reply.text);
  }

  async byBothClubs(score, more) {
    await this.byAsh(score, more);
    await this.report('op', this.u12, 'elm-u12', 1, score);
    await becomes(this.result, score);
  }

  result = async () => {
    const { score } = (await this.op('GET', this.path(this.u12, 'fixtures'))).fixtures[0];
    return score && [score.home, score.away];
  };

  byLeague = (method, [home, away]) =>
    this.op(method, this.path(this.u12, 'results'), { number: 1, score: { home, away } });

  refereePath = (who = this.rita) => this.path(this.u12, `referees/${encodeURIComponent(who)}`);

  refereed = () => server.must(this.rita, 'GET', this.refereePath());

  outcome = async () => (await this.refereed()).scores.map(y => `${y.score.home}-${y.score.away} ${y.outcome}`);

  goals = () => this.scorers(this.u12, 1);

  /** The differences as the referee, the club and the league read them, which must be the same. */
  async differences() {
    const sources = [
      await this.refereed(),
      await server.must(this.jo, 'GET', this.path(this.u12, 'desk?team=ash-u12')),
      await this.desk(this.u12)
    ];
    const names = goals => goals.map(y => y.player.split(' ')[0]).join('+');
    const [first, ...others] = sources.map(y =>
      y.scorer_differences.map(z => `${names(z.club)} > ${names(z.referee)}`)
    );
    assert.deepEqual(others, [first, first]);
    return first;
  }

  hide = (team, name, place) =>
    this.op('POST', `/v1/leagues/${this.u12}/hidden-people`, { team, name, player: `${team}.${place}` });

  /** Which of the names an answer contains. */
  async names(who, path, names) {
    const { text } = await server.ask(who, 'GET', path);
    return names.filter(y => text.includes(y));
  }
}

test('the referee sees hidden children in their own match, and nobody else does', async () => {
  const x = await RefereedLeague.open();
  const sam = await x.account('sam', 'VIEWER');
  const eli = await x.account('eli', 'TEAM_OWNER', ['elm-u12']);
  await x.appoint(x.u12, 2, sam);
  const hidden = ['Bea Ash', 'Cleo Ash', 'Bea Fir'];
  await x.hide('ash-u12', 'Bea Ash', 2);
  await x.hide('ash-u12', 'Cleo Ash', 3);
  await x.hide('fir-u12', 'Bea Fir', 2);
  for (const team of ['ash-u12', 'elm-u12']) await x.lineUp(x.u12, 1, team, [1, 2, 4]);
  await x.op('POST', x.path(x.u12, 'line-ups'), {
    team: 'fir-u12',
    number: 3,
    players: [{ player: 'fir-u12.2', name: 'Bea Fir' }]
  });
  const teamPath = `/v1/leagues/${x.u12}/teams/ash-u12`;
  await becomes(() => x.names(x.rita, teamPath, [...hidden, 'Ada Ash']), ['Ada Ash']);

  assert.deepEqual(
    (await x.refereed()).line_ups.map(y => y.players.map(z => z.name)),
    ['Ash', 'Elm'].map(team => ['Ada', 'Bea', 'Dara'].map(name => `${name} ${team}`))
  );
  const [{ squads }] = (await server.must(x.rita, 'GET', x.matchesPath(x.rita))).competitions;
  assert.deepEqual(
    squads.map(y => [y.team, y.players.length]),
    [
      ['ash-u12', 6],
      ['elm-u12', 6]
    ]
  );
  const cards = [card('Cleo Ash', 'RED', 'ash-u12.3')];
  assert.deepEqual(
    (await x.byReferee([1, 0], { goals: ash('Bea'), cards })).cards.map(y => y.name),
    ['Cleo Ash']
  );
  const ownGoals = async () =>
    (await server.must(x.rita, 'GET', x.matchesPath(x.rita))).competitions[0].goals.matches[0]?.goals.map(
      y => y.player
    );
  await becomes(ownGoals, ['Bea Ash']);

  assert.deepEqual(await x.names(x.rita, x.matchesPath(x.rita), hidden), ['Bea Ash', 'Cleo Ash']);
  assert.deepEqual(await x.names(sam, x.matchesPath(sam), hidden), ['Bea Fir']);
  assert.equal((await server.ask(sam, 'GET', x.refereePath())).status, 403);
  for (const path of [x.matchesPath(eli), x.path(x.u12, 'desk?team=elm-u12')])
    assert.deepEqual(await x.names(eli, path, hidden), [], path);
  for (const path of [teamPath, ...['goals', 'stats', 'line-ups'].map(y => x.path(x.u12, y))])
    assert.deepEqual(await x.names(x.rita, path, hidden), [], path);
});

test('hidden children go when the appointment is declined or withdrawn, and squads after four weeks', async () => {
  const x = await RefereedLeague.open();
  await x.hide('ash-u12', 'Bea Ash', 2);
  await x.hide('ash-u12', 'Cleo Ash', 3);
  for (const team of ['ash-u12', 'elm-u12']) await x.lineUp(x.u12, 1, team, [1, 2, 4]);
  const hidden = ['Bea Ash', 'Cleo Ash'];
  await becomes(() => x.names(x.rita, `/v1/leagues/${x.u12}/teams/ash-u12`, hidden), []);
  const seen = async () => [
    await x.names(x.rita, x.matchesPath(x.rita), hidden),
    await x.names(x.rita, x.refereePath(), hidden)
  ];
  const answer = accepts =>
    server.must(x.rita, 'POST', x.path(x.u12, 'fixtures/1/referee/answer'), { account: x.rita, accepts });
  assert.deepEqual(await seen(), [hidden, ['Bea Ash']]);
  await answer(false);
  assert.deepEqual(await seen(), [[], []]);
  await answer(true);
  await x.appoint(x.u12, 1, '');
  assert.deepEqual(await seen(), [[], []]);
  await x.appoint(x.u12, 1, x.rita);
  await x.op('PATCH', x.path(x.u12, 'fixtures/1'), { date: inDays(-30) });
  assert.deepEqual(await seen(), [hidden, ['Bea Ash']], 'the report is still due');
  await x.byLeague('POST', [0, 0]);
  await becomes(seen, [['Bea Ash'], ['Bea Ash']]);
});

const clubReport = x => x.byAsh([2, 1], { goals: ash('Cleo', 'Dara') });
const refereeReport = x => x.byReferee([2, 1], { goals: ash('Cleo', 'Eve') });
const savedResult = async x => {
  await x.report('op', x.u12, 'elm-u12', 1, [2, 1]);
  await becomes(x.result, [2, 1]);
};

for (const [order, steps] of Object.entries({
  'the club reports first': [clubReport, refereeReport],
  'both clubs report first': [clubReport, savedResult, refereeReport],
  'the referee reports first': [refereeReport, savedResult, clubReport],
  'they report at once': [x => Promise.all([refereeReport(x), clubReport(x)])]
}))
  test(`the referee's scorers count, and the difference is shown, if ${order}`, async () => {
    const x = await RefereedLeague.open();
    for (const step of steps) await step(x);
    // These follow the reports through the same entities, so the others have been dealt with.
    await x.report('op', x.u12, 'elm-u12', 1, [2, 1], { goals: [goal('elm', 'Bea Elm')] });
    await becomes(x.goals, [...ashScorers('Cleo', 'Eve'), 'elm-u12: Bea Elm']);
    assert.deepEqual(await x.differences(), ['Cleo+Dara > Cleo+Eve']);
    assert.deepEqual((await x.desk(x.u12, 'elm-u12')).scorer_differences, []);
    const { top_scorers } = await x.op('GET', x.path(x.u12, 'stats'));
    assert.deepEqual(top_scorers.map(y => `${y.player} ${y.goals}`).sort(), ['Bea Elm 1', 'Cleo Ash 1', 'Eve Ash 1']);
  });

test("a club can add to the referee's scorers, but not remove one", async () => {
  const x = await RefereedLeague.open();
  await x.byAsh([3, 0], { goals: ash('Cleo', 'Dara') });
  await x.byReferee([3, 0], { goals: [goal('ash', 'Cleo Ash', { penalty: true })] });
  const penalty = 'ash-u12: Cleo Ash (pen)';
  await becomes(x.goals, [penalty, ...ashScorers('Dara')]);
  await x.byAsh([3, 0], { goals: [...ash('Dara', 'Fay'), goal('ash', 'cleo ASH')] });
  await becomes(x.goals, [penalty, ...ashScorers('Dara', 'Fay')]);
  assert.deepEqual(await x.differences(), []);
  const { scorer_difference } = await x.byAsh([3, 0], { without_goals: true });
  assert.deepEqual(
    scorer_difference.referee.map(y => y.player),
    ['Cleo Ash']
  );
  await x.byAsh([3, 0], { goals: ash('Ada', 'Dara') });
  assert.deepEqual(await x.differences(), ['Ada+Dara > Cleo']);
  await x.byReferee([3, 0], { goals: ash('Ada', 'Dara') });
  await becomes(x.goals, ashScorers('Ada', 'Dara'));
  assert.deepEqual(await x.differences(), []);
});

test("the referee's cards replace a club's, with their suspensions and fines, and the club is shown which", async () => {
  const x = await RefereedLeague.open({ isAppointed: false });
  const fine = minor_units => ({ currency: 'GBP', minor_units });
  await x.setRules(x.u12, { yellow_card_fine: fine(500), red_card_fine: fine(2000) });
  await x.byBothClubs([2, 1], { cards: [card('ada ash', 'YELLOW'), card('Bea Ash', 'RED', 'ash-u12.2')] });
  await x.appoint(x.u12, 1, x.rita);
  const cards = [card('Ada Ash', 'YELLOW', 'ash-u12.1'), card('Cleo Ash', 'RED', 'ash-u12.3')];
  for (const text of ['', 'Sent again with a note']) {
    await x.byReferee([2, 1], { cards, text });
    const desk = await server.must(x.jo, 'GET', x.path(x.u12, 'desk?team=ash-u12'));
    const names = list => list.map(y => y.name);
    assert.deepEqual([desk.sheets[0].cards, desk.suspensions].map(names), [['Ada Ash', 'Cleo Ash'], ['Cleo Ash']]);
    for (const { sheets } of [desk, await x.desk(x.u12), await x.refereed()])
      assert.deepEqual(names(sheets[0].overruled_cards), ['Bea Ash']);
  }
  const balance = async () =>
    Number((await x.op('GET', `/v1/leagues/${x.u12}/teams/ash-u12`)).balances[0]?.minor_units);
  await becomes(balance, -2500);
});

test('an erased player is gone from the scorers and cards that were overruled', async () => {
  const x = await RefereedLeague.open({ isAppointed: false });
  await x.byBothClubs([2, 1], { goals: ash('Cleo', 'Dara'), cards: [card('Dara Ash', 'YELLOW', 'ash-u12.4')] });
  await x.appoint(x.u12, 1, x.rita);
  await refereeReport(x);
  const seen = () => x.names(x.rita, x.refereePath(), ['Dara', 'Eve Ash']);
  assert.deepEqual(await seen(), ['Dara', 'Eve Ash']);
  const erasure = `/v1/pyramids/${x.key}/people/ash-u12.4/erasure`;
  await x.op('POST', erasure, { confirm: 'ash-u12.4' });
  await becomes(async () => (await x.op('GET', erasure)).stage, 'ERASURE_COMPLETE');
  assert.deepEqual(await seen(), ['Eve Ash']);
});

test('a referee learns that their score is disputed, and what the league decides', async () => {
  const x = await RefereedLeague.open();
  await x.byBothClubs([2, 0], { goals: ash('Ada', 'Bea') });
  await x.byReferee([1, 0], { goals: ash('Cleo') });
  await becomes(x.outcome, ['1-0 DISPUTED']);
  assert.deepEqual(await x.goals(), ashScorers('Ada', 'Bea'));
  await x.byLeague('PUT', [1, 0]);
  await becomes(x.outcome, ['1-0 UPHELD']);
  await becomes(x.goals, ashScorers('Cleo'));

  const { entries } = await x.op('GET', `/v1/pyramids/${x.key}/seasons/now/history`);
  const { undo } = entries.find(y => y.undo);
  await x.op(undo.method, undo.path, JSON.parse(undo.body));
  await becomes(x.outcome, ['1-0 DISPUTED']);
  await becomes(x.goals, ashScorers('Ada', 'Bea'));
});

test('a dispute ends when the league keeps the result, or the referee accepts it', async () => {
  const x = await RefereedLeague.open();
  await x.byBothClubs([2, 0]);
  await x.byReferee([1, 0]);
  await becomes(x.outcome, ['1-0 DISPUTED']);
  await x.op('DELETE', x.path(x.u12, 'reports/1'));
  assert.deepEqual(await x.outcome(), ['1-0 OVERRULED']);
  await x.byReferee([3, 0]);
  assert.deepEqual(await x.outcome(), ['3-0 DISPUTED']);
  await x.byReferee([2, 0]);
  assert.deepEqual([await x.outcome(), (await x.desk(x.u12)).reports], [['2-0 SAVED'], []]);
  const sam = await x.account('sam', 'VIEWER');
  await x.appoint(x.u12, 1, sam);
  assert.deepEqual(
    (await server.must(sam, 'GET', x.refereePath(sam))).scores,
    [],
    "another referee's score is not theirs"
  );
});

test("a referee's report lapses with the result", async () => {
  const x = await RefereedLeague.open();
  await x.byReferee([1, 0], { goals: ash('Cleo') });
  await becomes(x.outcome, ['1-0 SAVED']);
  await x.op('DELETE', x.path(x.u12, 'results/1'));
  await becomes(x.outcome, []);
  await x.byBothClubs([1, 0], { goals: ash('Ada') });
  await becomes(x.goals, ashScorers('Ada'));
});

test('an offer tells both clubs and the league of a suspension, without its reason', async () => {
  const x = await RefereedLeague.open({ divisions: 2 });
  const buyer = await x.account('bo', 'TEAM_OWNER', ['elm-u13']);
  const other = await x.account('fay', 'TEAM_OWNER', ['fir-u12']);
  await x.op('PUT', `/v1/leagues/${x.u12}/rules`, {
    rules: { windows: [{ name: 'Always', from: '01-01', to: '12-31' }] }
  });
  await x.op('POST', x.path(x.u12, 'suspensions'), {
    team: 'ash-u12',
    player: 'ash-u12.1',
    name: 'Ada Ash',
    matches: 2,
    reason: 'Unpaid fine'
  });
  const offer = player =>
    server.must(x.jo, 'POST', `/v1/leagues/${x.u12}/teams/ash-u12/transfers/proposals`, { with: 'elm-u13', player });
  const { proposal } = await offer('ash-u12.1');
  await offer('ash-u12.2');
  const suspended = async who => (await server.must(who, 'GET', x.matchesPath(who))).suspended_offers;
  for (const who of [buyer, x.jo, 'op']) assert.deepEqual(await suspended(who), [{ proposal, left: 2 }], who);
  for (const who of [other, x.rita]) assert.deepEqual(await suspended(who), [], who);
  assert.deepEqual(await x.names(buyer, x.matchesPath(buyer), ['Unpaid fine']), []);
});
