// The examples of docs/reference/forecast.md: each command prints what the block after it says.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { read, source } from './pages.mjs';

const examples = [
  ...read('docs/reference/forecast.md').matchAll(/^```\ntouchline (.*?)\n```$\n+^```text\n(.*?)^```$/gms)
];

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const run = line =>
  spawnSync('bash', ['-c', `"$0" ${line}`, program], { cwd: source, encoding: 'utf8' });

test('there are examples', () => assert.equal(examples.length, 3));

for (const [, line, expected] of examples)
  test(`touchline ${line} prints what the page says`, () => {
    const done = run(line);
    assert.equal(done.stderr, '');
    assert.equal(done.status, 0);
    assert.ok(done.stdout.includes(expected), done.stdout);
  });

test('JSON has the scores at the top', () => {
  const found = JSON.parse(
    run('forecast evaluate tests/data/seasons/20*/de.1.json --format json').stdout
  );
  assert.equal(found.matches, 1836);
  assert.ok(found.rps > 0.2 && found.rps < found.baselines.plain_fit.rps);
  assert.ok(found.log_loss > 1 && found.log_loss < found.baselines.plain_fit.log_loss);
  assert.equal(found.seasons.length, 6);
});

test('a season that was imported has the forecast of its file', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'forecast-'));
  try {
    const file = 'data/2022-23/en.1.json';
    assert.equal(run(`season import ${file} --data-dir ${folder}`).status, 0);
    const kept = run(`forecast english-premier-league 2022-23 --after 28 --data-dir ${folder}`);
    assert.equal(kept.stderr, '');
    assert.equal(kept.stdout, run(`forecast ${file} --after 28`).stdout);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('who won the play-offs is certain, whoever is named first in the final', () => {
  const { teams } = JSON.parse(
    run('forecast tests/data/seasons/2022-23/en.2.json --runs 100 --format json').stdout
  );
  const certain = teams.filter(x => x.chances.promoted.proved === 'certain').map(x => x.team);
  assert.deepEqual(certain, ['Burnley FC', 'Sheffield United FC', 'Luton Town FC']);
});

test('what if: a win changes the chances, in every format', () => {
  const chance = more =>
    JSON.parse(
      run(`forecast data/2022-23/en.1.json --after 28 --runs 1000 --format json ${more}`).stdout
    ).teams.find(x => x.team.startsWith('Arsenal')).chances.champion.probability;
  assert.ok(chance('--if "Liverpool-Arsenal=0-1" --if "Man City-Arsenal=0:3"') > chance('') + 0.1);
  const csv = run('forecast data/2022-23/en.1.json --after 28 --runs 1000 --format csv').stdout;
  const { upcoming, until } = JSON.parse(
    run('forecast matches data/2022-23/en.1.json --after 28 --runs 1000 --format json').stdout
  );
  assert.equal(until, '2023-03-19');
  assert.equal(upcoming[0].date, '2023-04-01');
  assert.equal(upcoming[0].likeliest.length, 3);
  assert.match(csv, /^position,team,played,points,expected_points,.*,champion,relegated,place_1,/);
  assert.equal(csv.trim().split('\n').length, 21);
});

for (const [line, why] of [
  ['forecast data/2022-23/en.1.json --after 28 --if "Arsenal=1-0"', 'for --if. It does not name two teams'],
  ['forecast data/2022-23/en.1.json --if "Arsenal-Chelsea=1-0"', 'is not one of the remaining fixtures.'],
  ['forecast data/2022-23/en.1.json --after 99', 'Choose a round from 1 to 38.'],
  ['forecast data/2022-23/en.1.json --after soon', 'for --after. Give a round'],
  ['forecast evaluate nowhere.json', 'The file nowhere.json does not exist.'],
  ['forecast evaluate README.md', 'README.md']
])
  test(`touchline ${line} says what is wrong`, () => {
    const done = run(line);
    assert.equal(done.status, 1);
    assert.equal(done.stdout, '');
    assert.equal(done.stderr.trimEnd().split('\n').length, 1);
    assert.ok(done.stderr.includes(why), done.stderr);
  });

test("a file is forecast in a folder with a cluster's data too", t => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'touchline-forecast-'));
  t.after(() => rmSync(cwd, { recursive: true }));
  mkdirSync(path.join(cwd, 'touchline-data/node-1'), { recursive: true });
  writeFileSync(path.join(cwd, 'touchline-data/node-1/data.mdb'), '');
  const words = ['forecast', path.join(source, 'data/2022-23/en.1.json'), '--after', '36', '--runs', '100'];
  const done = spawnSync(program, words, { cwd, encoding: 'utf8' });
  assert.equal(done.status, 0, done.stderr);
  assert.match(done.stdout, /Arsenal/);
});
