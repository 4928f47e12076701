// Cups that start from a number of places: filling them, freeing them, and the draw with fewer teams.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, refOf } from '../../support/league/club_league.mjs';
import { codeOf, EntryLeague } from '../../support/league/entry_league.mjs';
import { last } from '../../support/league/finished_league.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';

const site = new HostingSite();
const tournament = { date: '2026-06-06', time: '10:00', match_minutes: 10, pitches: ['1', '2'] };
const groups = count => [{ groups: { count, advance: 2 } }];
const guests = count => Array.from({ length: count }, (_, i) => refOf(`guest${i + 1}`));
const keysIn = ({ teams }) => teams.map(x => x.team);

before(async () => {
  await site.start();
  await site.addOperator();
});
after(() => site.stop());

async function createCup(x, number, format, teams = []) {
  const path = x.season.path(number, last, '/cup');
  await x.must('POST', path, { league_name: `Cup ${number}`, teams, format });
  return path;
}

test('approvals fill a tournament that starts empty, and the list shows who has paid', async () => {
  const x = await EntryLeague.create(site, 'vale');
  const cup = await createCup(x, 101, { places: 16, rounds: groups(4), tournament });
  const empty = await x.must('GET', cup);
  assert.deepEqual([empty.teams, empty.stages[0].teams, empty.stages[0].ready_to_draw], [[], [], false]);
  assert.equal(empty.stages.flatMap(y => y.planned).length, 31);
  assert.equal(codeOf(await x.ask('POST', `${cup}/draws`, {})), 'cup.too-few-entrants');
  assert.ok((await x.must('GET', `/seasons/${last}`)).divisions.some(y => y.division.league === 'vale.101'));

  const another = (places, number = 102) =>
    x.ask('POST', x.season.path(number, last, '/cup'), { league_name: 'Other', format: { places } }).then(codeOf);
  assert.deepEqual(
    [await another(0), await another(1), await another(257), await another(8, 101)],
    ['cup.team-count', 'cup.place-count', 'cup.place-count', 'season.exists']
  );
  await x.must('PUT', '/quotas', { quotas: { competitions: 3 } }, 'op');
  assert.equal(await another(8), 'quota.competitions');
  await x.must('PUT', '/quotas', { quotas: {} }, 'op');

  await x.saveForm({ kind: 'CUP', league: 'vale.101', fee: { minor_units: 4000, currency: 'GBP' } });
  for (const team of ['Elm', 'Fir', 'Oak']) assert.equal((await x.approve(await x.enter(team))).status, 200);
  await x.approve(await x.enter('Yew'), { without_fee: true });
  assert.deepEqual(keysIn((await x.must('GET', cup)).stages[0]), ['elm', 'fir', 'oak', 'yew']);
  assert.deepEqual((await x.must('GET', `${cup}/forecast`)).teams, []);
  const pay = (team, minor_units) => ({ team, amount: { minor_units, currency: 'GBP' } });
  await x.must('POST', '/money/payments', { payments: [pay('elm', 4000), pay('fir', 1500)] });
  // A later charge with the same title is not the entry's fee.
  await x.must('POST', '/money/charges', { teams: ['elm'], amount: pay('', 4000).amount, title: 'League entry' });
  const payments = async () =>
    (await x.must('GET', '/entries')).teams.map(y => `${y.name} ${y.payment} ${y.unpaid?.minor_units ?? 0}`);
  assert.deepEqual(await payments(), ['Elm PAID 0', 'Fir PART_PAID 2500', 'Oak UNPAID 4000', 'Yew NO_FEE 0']);
});

test('a team that is taken out leaves a free place, and is not listed in public', async () => {
  const x = await EntryLeague.create(site, 'park');
  const cup = await createCup(x, 101, { draw: 'SEEDED_BRACKET', tournament }, guests(4));
  const update = body => x.must('PATCH', cup, { ...body, confirm: true });
  const listed = async () => keysIn((await x.must('GET', '/home')).competitions.find(y => y.cup));
  const ties = ({ stages }) => stages[0].ties.map(y => `${y.home.team} v ${y.away.team}`);
  const whole = await x.must('GET', cup);

  const fewer = await update({ remove_teams: ['guest2', 'unknown'] });
  assert.deepEqual([fewer.format.places, keysIn(fewer), ties(fewer)], [4, ['guest1', 'guest3', 'guest4'], []]);
  await becomes(listed, ['guest1', 'guest3', 'guest4']);
  assert.deepEqual(ties(await update({ add_teams: [refOf('guest2')] })), ties(whole));
  assert.deepEqual(keysIn(await update({ remove_teams: keysIn(whole) })), []);
  assert.equal(ties(await update({ add_teams: [...guests(4), ...guests(1)] })).join(), ties(whole).join());

  await update({ remove_teams: ['guest4'] });
  assert.deepEqual(ties(await x.must('POST', `${cup}/draws`, {})), ['guest2 v guest3']);
  assert.equal((await x.ask('PATCH', cup, { teams: guests(3), remove_teams: ['guest1'] })).status, 422);

  const drawn = await createCup(x, 102, { places: 4 }, guests(4));
  await x.must('POST', `${drawn}/draws`, {});
  assert.equal(codeOf(await x.ask('PATCH', drawn, { remove_teams: ['guest1'], confirm: true })), 'cup.round-fixed');
});

test('a draw with fewer teams than places adapts the groups and rounds', async () => {
  const x = await EntryLeague.create(site, 'glen');
  const cup = await createCup(x, 101, { places: 16, rounds: groups(4), third_place: true, plate: true, tournament });
  const shapeWith = async count => {
    await x.must('PATCH', cup, { teams: guests(count) });
    const { stages } = await x.must('POST', `${cup}/draws`, { preview: true });
    const sizes = stages[0].groups.map(y => y.teams.length).sort();
    const finals = stages.filter(y => y.section !== 'PLATE').map(y => y.name);
    return [sizes.join('+'), ...finals.slice(sizes.length ? 1 : 0)].join(' ').trim();
  };
  assert.equal(await shapeWith(14), '3+3+4+4 Quarter-finals Semi-finals Final Third-place match');
  assert.equal(await shapeWith(9), '4+5 Semi-finals Final Third-place match');
  assert.equal(await shapeWith(3), '3 Final');
  assert.equal(await shapeWith(2), 'Final');
  for (let count = 4; count <= 16; ++count) await shapeWith(count);

  await x.must('PATCH', cup, { teams: guests(6) });
  const hat = [0, 3].map(i => ({ teams: keysIn({ teams: guests(6).slice(i, i + 3) }) }));
  const { format, matches } = await x.must('POST', `${cup}/draws`, { groups: hat });
  assert.deepEqual([format.places, matches.length], [0, 6]);
  await x.must('DELETE', x.season.path(101, last, ''));
  await createCup(x, 101, { places: 8 });
  await site.command('audit');
  await x.must('DELETE', x.season.path(101, last, ''));
  assert.equal((await x.ask('GET', cup)).status, 404);
});
