// `season simulate` with a cup beside the pyramid.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const root = mkdtempSync(path.join(tmpdir(), 'touchline-simulated-cup-'));
after(() => rmSync(root, { recursive: true }));

const teams = (letter, count) =>
  JSON.stringify(Array.from({ length: count }, (_, i) => `${letter}${i + 1} Town`));

const isles = cup => `pyramid {
  key = "isles"
  name = "Football of the Isles"
  rule-set = "england"
  first-year = 2030
  start = "08-10"
  end = "05-20"
  capital { amount = 5000000000, currency = "GBP" }
  squad { min = 11, max = 40 }
  windows = [{ name = "winter", from = "01-01", to = "02-01" }]
  ${cup === undefined ? '' : `cup { ${cup} }`}
  tiers = [
    { name = "First", teams = ${teams('A', 4)} },
    { name = "Second", promoted = 1, play-offs = 2, teams = ${teams('B', 6)} },
    { name = "Third", promoted = 1, teams = ${teams('C', 9)} }
  ]
}`;

const replays = 'name = "Isles Cup", ties = "replay"';

/** A configuration file and its data directory. */
class Simulation {
  constructor(configuration) {
    const folder = mkdtempSync(path.join(root, 'run-'));
    this.file = path.join(folder, 'pyramid.conf');
    this.data = path.join(folder, 'data');
    writeFileSync(this.file, configuration);
  }

  attempt(...words) {
    return spawnSync(program, [...words, '--data-dir', this.data], { encoding: 'utf8' });
  }

  run(...words) {
    const done = this.attempt(...words);
    assert.equal(done.status, 0, done.stderr + done.stdout);
    return done.stdout;
  }

  words(seasons) {
    return ['season', 'simulate', '--pyramid', this.file, '--seasons', String(seasons)];
  }

  play(seasons, ...more) {
    return this.run(...this.words(seasons), '--format', 'json', ...more);
  }

  read(name, league, season) {
    return JSON.parse(this.run('send', name, `league=${league}`, `season=${season}`));
  }

  checkAudit() {
    const audit = JSON.parse(this.run('audit', '--format', 'json'));
    assert.equal(audit.adds_up, true);
    assert.equal(audit.dead_letters, 0);
  }
}

test('a cup is played every season between the league dates, and changes no division', () => {
  const plain = JSON.parse(new Simulation(isles()).play(3));
  const simulation = new Simulation(isles());
  const seasons = JSON.parse(simulation.play(3, '--cup'));
  assert.deepEqual(
    seasons.map(({ season, leagues }) => ({ season, leagues })),
    plain
  );
  for (const { season, cup } of seasons) {
    const stored = simulation.read('cup.get', cup.key, season);
    assert.equal(stored.complete, true);
    assert.equal(stored.teams.length, 19);
    assert.equal(stored.teams.find(x => x.team === stored.winner).name, cup.winner);
    const datesOf = league =>
      simulation.read('fixturelist.get', league, season).fixtures.map(x => x.date);
    const taken = ['isles.1', 'isles.2', 'isles.3'].flatMap(datesOf).sort();
    for (const date of datesOf(cup.key))
      assert.ok(!taken.includes(date) && taken[0] < date && date < taken.at(-1), date);
  }
  const { winner, runner_up: runnerUp } = seasons[0].cup;
  const text = simulation.run(...simulation.words(1), '--cup');
  assert.ok(text.endsWith(`League Cup 2030-31\nWinners: ${winner}\nRunners-up: ${runnerUp}\n`));
  simulation.checkAudit();
});

test('the seed decides the draws and the results', () => {
  const cupOf = seed => {
    const simulation = new Simulation(isles(replays));
    simulation.play(1, '--seed', seed);
    return simulation.read('cup.get', 'isles.101', '2030-31').stages;
  };
  const stages = cupOf('7');
  assert.deepEqual(cupOf('7'), stages);
  assert.notEqual(cupOf('8')[0].seed, stages[0].seed);
});

for (const rules of [
  'ties = "replay", draw = "bracket"',
  'ties = "two-legs", away-goals = true, draw = "seeded"',
  'extra-time = false'
])
  test(`a cup with ${rules} is played by those rules`, () => {
    const simulation = new Simulation(isles(rules));
    const matches = JSON.parse(simulation.play(4)).flatMap(({ season, cup }) => {
      assert.ok(cup.winner);
      return simulation.read('fixturelist.get', cup.key, season).fixtures;
    });
    const hasSecondMatches = rules.includes('ties');
    assert.equal(
      matches.some(x => x.leg === 2),
      hasSecondMatches
    );
    assert.equal(
      matches.some(x => x.score.extra_time),
      hasSecondMatches
    );
  });

test('tiers enter in their rounds, and a tier that is not listed stays out', () => {
  const simulation = new Simulation(isles('entries = [{ tier = 2 }, { tier = 1, round = 3 }]'));
  simulation.play(1);
  const cup = simulation.read('cup.get', 'isles.101', '2030-31');
  const entrants = cup.format.rounds.map(x => (x.entrants ?? []).map(team => team[0]).join(''));
  assert.deepEqual(entrants.slice(0, 3), ['bbbbbb', '', 'aaaa']);
  assert.equal(cup.teams.length, 10);
});

test('a simulation that is killed again and again ends with the same cups', async () => {
  const alone = new Simulation(isles(replays));
  const expected = alone.play(2);
  const killed = new Simulation(isles(replays));
  let kills = 0;
  for (; ; ++kills) {
    const words = [...killed.words(2), '--data-dir', killed.data, '--pace', '300'];
    const child = spawn(program, words, { stdio: 'ignore' });
    // Longer each time, so that it ends on any machine.
    const timer = setTimeout(() => child.kill('SIGKILL'), 40 + 15 * kills);
    const [status, signal] = await once(child, 'exit');
    clearTimeout(timer);
    if (signal === 'SIGKILL') continue;
    assert.equal(status, 0);
    break;
  }
  assert.ok(kills > 0);
  assert.equal(killed.play(2), expected);
  for (const season of ['2030-31', '2031-32'])
    assert.deepEqual(
      killed.read('cup.get', 'isles.101', season).stages,
      alone.read('cup.get', 'isles.101', season).stages
    );
  killed.checkAudit();
});

test('a cup can be added to a simulation that has started', () => {
  const simulation = new Simulation(isles());
  simulation.play(1);
  const seasons = JSON.parse(simulation.play(2, '--cup'));
  assert.deepEqual(
    seasons.map(x => Boolean(x.cup?.winner)),
    [false, true]
  );
});

test('the example in config/england.conf works once it is uncommented', () => {
  const file = readFileSync(new URL('../../../config/england.conf', import.meta.url), 'utf8');
  const example = /^ {2}# cup \{$[^]*?^ {2}# \}$/mu;
  const simulation = new Simulation(file.replace(example, x => x.replaceAll(/^ {2}# ?/gmu, '')));
  const [{ cup }] = JSON.parse(simulation.play(1));
  assert.equal(cup.name, 'English Cup');
  const stored = simulation.read('cup.get', cup.key, '2018-19');
  assert.equal(stored.teams.length, 92);
  assert.equal(stored.stages[2].teams.filter(x => !x.from_stage).length, 44);
  assert.equal(stored.complete, true);
});

for (const [section, why] of [
  ['ties = "three-legs"', /pyramid\.cup\.ties must be one of "one-match", "replay", "two-legs"/u],
  ['away-goals = true', /needs ties = "two-legs"/u],
  ['entries = [{ tier = 4 }]', /tier must be a whole number from 1 to 3/u],
  ['entries = [{ tier = 1 }, { tier = 1, round = 2 }]', /must not be listed twice/u],
  ['entries = [{ tier = 1, round = 2 }]', /at least one tier that enters in round 1/u],
  ['entries = [{ tier = 1 }, { tier = 2, round = 9 }]', /pyramid\.cup cannot be played/u],
  ['legs = 2', /pyramid\.cup\.legs/u]
])
  test(`a cup with ${section} is refused before anything is stored`, () => {
    const simulation = new Simulation(isles(section));
    const done = simulation.attempt(...simulation.words(1));
    assert.equal(done.status, 1);
    assert.match(done.stderr, why);
    assert.equal(existsSync(simulation.data), false);
  });

test('--cup needs a pyramid', () => {
  const done = new Simulation('').attempt('season', 'simulate', '--teams', '4', '--cup');
  assert.equal(done.status, 2);
  assert.match(done.stderr, /--pyramid/u);
});
