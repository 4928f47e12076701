// Sheets with titles, remarks and further tables between their matches, and the remedies that refusals offer.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { answersOf, Importer, input, lines, matchesOf, noticeOf, resultsOf, summaryOf } from './import_commands.mjs';

const pairs = ['Ash;Bay', 'Cob;Dun', 'Ash;Cob', 'Dun;Bay', 'Dun;Ash', 'Bay;Cob'];
const returns = pairs.map(x => x.split(';').reverse().join(';'));
const headings = 'Date;Home;Away;Score';
const dated = (list, week = 0) =>
  list.map((x, i) => `${new Date(Date.UTC(2026, 8, 5 + 7 * (week + (i >> 1)))).toISOString().slice(0, 10)};${x};2-1`);
const [autumn, spring] = [dated(pairs), dated(returns, 3)];
const standings = ['Pos;Team;P;W;Pts', '1;Ash;3;2;6', '2;Dun;3;2;6', '3;Cob;3;1;3', '4;Bay;3;1;3'];

const check = (name, body) =>
  test(name, context => {
    const importer = new Importer(context);
    const preview = (file, ...options) =>
      importer.reports(Array.isArray(file) ? importer.file('list.csv', lines(...file)) : file, '--preview', ...options);
    body(preview, importer);
  });
const valuesOf = (report, field) => [...new Set(report.outcome.matches.map(x => x[field]))];
const pointsOf = report => report.outcome.tables[0].rows.map(x => `${x.team} ${x.points}`).join(', ');

check('a title between two round robins is a question, whose answer divides them', (preview, importer) => {
  const file = input('30-two-championships.csv');
  assert.match(importer.refusal('import', file), /Make a competition of each title: --row 1=competition --row 10=/);
  assert.deepEqual(preview(file, ...answersOf(preview(file)[0].open_questions[0])).map(pointsOf), [
    'Les Hiboux 12, Les Castors 4, Les Renards 1',
    'Les Renards 12, Les Castors 4, Les Hiboux 1'
  ]);
  assert.equal(importer.reports(file, '--accept', 'dividing-titles').length, 1);
});

check('titles divide a sheet wherever they stand', (preview, importer) => {
  const cells = (row, start, between, end) => start + row.replaceAll(';', between) + end;
  const table = rows => `<table>${rows.map(x => cells(x, '<tr><td>', '</td><td>', '</td></tr>')).join('')}</table>`;
  const page = (title, rows) => `<h2>${title}</h2><h3>Table</h3>${table(standings)}<h3>Results</h3>${table(rows)}`;
  const markdown = (title, rows) => lines(`# ${title}`, ...[headings, ...rows].map(x => cells(x, '|', '|', '|')));
  for (const file of [
    ['Winter League', headings, ...autumn, ';;Spring League;', ...spring.slice(0, 3)],
    [headings, 'Winter League;'.repeat(4), ...autumn, 'Spring League;'.repeat(4), ...spring],
    importer.file('list.md', markdown('Winter League', autumn) + markdown('Spring League', spring)),
    importer.file(
      'list.html',
      page('Winter League', [headings, ...autumn]) + page('Spring League', [headings, ...spring])
    )
  ]) {
    const divided = preview(file, ...answersOf(preview(file)[0].open_questions[0]));
    assert.deepEqual(
      divided.map(x => x.league_name),
      ['Winter League', 'Spring League']
    );
  }
});

check('the halves of one season are not asked about', preview => {
  for (const [first, second] of [
    ['Hinrunde', 'Rückrunde'],
    ['League matches', 'League fixtures'],
    ['Vale League', 'Christmas break']
  ]) {
    const [report] = preview([headings, first, ...autumn, second, ...spring]);
    assert.deepEqual([report.questions, report.findings], [[], []]);
  }
});

check('remarks are listed as ignored, and name neither rounds nor competitions', (preview, importer) => {
  const remarks = [
    'Ash could not raise a side - fine £20',
    'Pitch waterlogged',
    'Final reminder',
    'Bay withdrew from the cup',
    'Dave 07700 900123'
  ];
  const rows = [headings, 'Week 1', ...autumn.flatMap((x, i) => [x, remarks[i] ?? 'Week 4 - Smith banned']), ...spring];
  const [report, ...others] = preview(rows);
  assert.deepEqual([summaryOf(report), others], ['list 2026: 4 teams, 12 matches, 12 results', []]);
  assert.deepEqual(valuesOf(report, 'round'), ['Week 1', '', 'Week 4']);
  const { text, remedies } = noticeOf(report, 'text-ignored');
  assert.deepEqual([remarks.filter(x => !text.includes(x)), remedies], [[], []]);
  assert.match(importer.run('import', 'list.csv', '--preview').stdout, /^Round names: 'Week 1', 'Week 4'$/m);
});

check('a weekend without games starts no cup', preview => {
  const [report, ...others] = preview([headings, ...autumn, 'Cup weekend - no games', ...spring]);
  assert.deepEqual([summaryOf(report), others], ['list 2026: 4 teams, 12 matches, 12 results', []]);
  assert.deepEqual(valuesOf(report, 'round'), ['']);
  assert.match(noticeOf(report, 'text-ignored').text, /Cup weekend/);
});

check('a postponed match that was played later is not a third meeting', preview => {
  const findingsWith = date => preview([headings, `${date};Ash;Bay;P-P`, ...autumn, ...spring.slice(0, 3)])[0].findings;
  assert.deepEqual(findingsWith('2026-08-29'), []);
  assert.match(JSON.stringify(findingsWith('2026-11-28')), /Teams meet 3 times/);
});

check('an unknown title names a round on request', preview => {
  const rows = [headings, 'Day 1', ...autumn.slice(0, 2), 'Day 2', ...autumn.slice(2, 4), 'Derby', ...autumn.slice(4)];
  const [report] = preview(rows);
  assert.deepEqual(valuesOf(report, 'round'), ['Day 1', 'Day 2', '']);
  const [named] = preview(rows, ...answersOf(noticeOf(report, 'text-ignored')));
  assert.deepEqual(valuesOf(named, 'round'), ['Day 1', 'Day 2', 'Derby']);
});

check('holidays, months and rounds with Roman numerals are round names', preview => {
  const roundsOf = titles =>
    valuesOf(preview([headings, ...titles.flatMap((x, i) => [x, ...autumn.slice(2 * i, 2 * i + 2)])])[0], 'round');
  for (const titles of [
    ['Week eleven', 'Boxing Day', 'Week thirteen'],
    ['September', 'October 2026', 'Dezember'],
    ['Giornata II', 'Giornata III', 'Giornata IV']
  ])
    assert.deepEqual(roundsOf(titles), titles);
  assert.deepEqual(roundsOf(['Week 1\nSeptember', 'Week 2', 'Week 3']), ['Week 1', 'Week 2', 'Week 3']);
});

check("a competition's last round does not continue in the next competition", preview => {
  for (const last of [
    [...autumn, 'Final', '2026-09-20;Ash;Dun;1-0'],
    [...autumn.slice(0, 4), 'Week 3', ...autumn.slice(4)]
  ]) {
    const rows = [headings, 'Winter League', ...last, 'Spring League', ...spring];
    const [, second] = preview(rows, ...answersOf(preview(rows)[0].open_questions[0]));
    assert.deepEqual([second?.new_matches.length, valuesOf(second, 'round')], [6, ['']]);
  }
});

check('teams that are named like rounds, dates or headings keep their fixtures', preview => {
  const named = (rows, names) => rows.map(x => x.replace(/Ash|Bay|Cob|Dun/g, team => names['ABCD'.indexOf(team[0])]));
  const fixtures = [headings, ...[...autumn, ...spring].map(x => x.replace(/2-1$/, ''))];
  const undated = ['Home;Away;Venue', ...[...pairs, ...returns].map(x => `${x};Stadium`)];
  for (const rows of [
    named(fixtures, ['Final Third', 'The Final Four', 'Tour 66', 'Dun']),
    named(fixtures, ['Marlow 2014 1', 'Marlow 2014 2', 'Junior 2012/1', 'Dun']),
    named(undated, ['Team A', 'Team B', 'Team C', 'Team D'])
  ])
    assert.match(summaryOf(preview(rows, '--start', '2026-09-05')[0]), /4 teams, 12 matches/);
});

check('a round and its dates are no teams', preview => {
  const weekends = ['2026-10-10', '2026-10-17', '2026-10-24'];
  const [report] = preview(input('33-round-titles.csv'));
  assert.deepEqual([report.new_teams.length, report.new_matches.length, valuesOf(report, 'date')], [4, 6, weekends]);
  for (const title of [
    (n, a, b) => `Round ${n};Sat ${a} & Sun ${b} October 2026`,
    (n, a, b) => `${a}./${b}.10.2026;${n}. Spieltag`,
    (n, a, b) => `Week;${n};Oct ${a}-${b}, 2026`,
    (n, a, b) => `Matchday ${n} (${a}/10/2026 - ${b}/10/2026)`,
    (n, a) => `Giornata ${n};Riposa: Elm;${a} ottobre 2026`
  ]) {
    const rows = [0, 1, 2].flatMap(i => [title(i + 1, 10 + 7 * i, 11 + 7 * i), ...pairs.slice(2 * i, 2 * i + 2)]);
    const [read] = preview(['Home;Away;Score', ...rows]);
    assert.deepEqual([read.new_teams.length, valuesOf(read, 'round').length, valuesOf(read, 'date')], [4, 3, weekends]);
  }
});

check('teams are not taken for titles or standings', preview => {
  const names = ['1. FC Marl 2011', 'Half Moon', '1. FSV Mainz 05', 'Final Whistle'];
  const rows = pairs.map(x => x.replace(/\w+/g, team => names['ABCD'.indexOf(team[0])]));
  for (const file of [
    ['Home;Away', ...rows],
    ['Round;Match', ...rows.map((x, i) => `Round ${1 + (i >> 1)};${x.replace(';', ' - ')}`)],
    ['No;Home;Away;HG;AG;Att;Pitch', ...rows.map((x, i) => `${i + 1};${x};${i < 4 ? '2;1;40;3' : ''}`)]
  ])
    assert.match(summaryOf(preview(file, '--start', '2026-09-05')[0]), /4 teams, 6 matches/);
});

check('A and 1 are the home team', preview => {
  for (const columns of ['Equipo A;Equipo B;Goles A;Goles B', 'Equipa 1;Equipa 2;Golos 1;Golos 2', 'A Team;B Team;;']) {
    const rows = [`Fecha;${columns}`, ...autumn.map(x => x.replace('2-1', '2;0'))];
    assert.equal(resultsOf(preview(rows)[0])[0], 'Ash v Bay 2-0');
  }
});

check('the first group keeps its title, and all groups start together', (preview, importer) => {
  const starts = reports => reports.map(x => `${x.league_name} ${valuesOf(x, 'date')[0]}`);
  assert.deepEqual(
    starts(preview(input('31-first-group-title.html'), '--start', '2027-05-01', '--name', 'Hall')),
    ['A', 'B', 'C'].map(x => `Hall Groupe ${x} 2027-05-01`)
  );
  const rows = ['Gruppe 1', 'Home;Away', ...pairs, 'Gruppe 2', 'Elm;Fir', 'Fir;Gum', 'Gum;Elm', 'Final', 'Ash;Elm'];
  const file = importer.file('hall.csv', lines(...rows.slice(0, -2)));
  assert.deepEqual(starts(preview(file, '--start', '2027-05-01')), [
    'hall Gruppe 1 2027-05-01',
    'hall Gruppe 2 2027-05-01'
  ]);
  const played = rows.map((x, i) => (i === 1 ? `${x};Score` : x.includes(';') ? `${x};${i % 3}-0` : x));
  const [cup] = preview([...played.slice(0, -1), 'Ash;Fir;1-0'], '--start', '2027-05-01', '--name', 'Hall Cup');
  assert.equal(cup.outcome.matches.find(x => x.round === 'Final').date, '2027-05-22');
});

check('a tournament without dates can be put on one date', (preview, importer) => {
  const file = input('32-one-day.csv');
  assert.match(importer.refusal('import', file), /--start all=YYYY-MM-DD/);
  assert.equal(preview(file)[0].season, '');
  assert.doesNotMatch(importer.run('import', file, '--preview').stdout, /one-day[ /]0|--season 0/);
  const [question] = preview(file, '--start', '2027-05-01')[0].open_questions;
  const [report] = preview(file, '--start', '2027-05-01', ...answersOf(question));
  assert.deepEqual([valuesOf(report, 'date'), report.questions], [['2027-05-01'], []]);
});

check('further tables are read by their own headings, and standings are left out', (preview, importer) => {
  const [cup] = importer.reports(input('34-second-table.md'), '--start', 'all=2027-05-01');
  assert.deepEqual([cup.winner, cup.rounds[0].groups.length], ['Elg', 2]);
  const page = readFileSync(input('34-second-table.md'), 'utf8')
    .replace(/(Runde|Finale) \|/g, '$& Hall |')
    .replace(/^\|-.*\n/gm, '')
    .replace(/^\|(.*)\|$/gm, (_, row) => `<tr><td>${row.replaceAll('|', '</td><td>')}</td></tr>`)
    .replace(/^#.*/gm, '</table><table>');
  assert.equal(preview(importer.file('cup.html', `<html><table>${page}</table>`), '--season', '2027')[0].winner, 'Elg');
  const others = ['Club;Points', 'Elm;4', 'Fir;1'];
  const turned = ['Away;Result;Home;Date', 'Ash;2-1;Bay;2026-10-03'];
  const [report] = preview([...standings, headings, ...autumn, 'League table', ...standings, ...turned, ...others]);
  assert.deepEqual([summaryOf(report), report.left_out], ['list 2026: 4 teams, 7 matches, 7 results', []]);
  assert.equal(matchesOf(report).at(-1), 'Bay v Ash 2026-10-03');
  assert.match(report.notes.join(), /Standings are left out/);
});

check("an opponent's name can have a comma", preview => {
  assert.deepEqual(preview(input('35-comma-in-opponent.ics'))[0].new_teams.sort(), [
    'Hillcrest School',
    'Lakeside',
    'Pine Valley High School, PA',
    'Riverton Prep',
    'Trinity H.S., VA'
  ]);
});

check('a refusal offers the option that settles it', (preview, importer) => {
  const refusal = (rows, ...options) =>
    importer.refusal('import', importer.file('list.csv', lines(...rows)), ...options);
  const club = Array.from(
    { length: 64 },
    (_, i) => `2026-09-${10 + (i % 8)};Vale U${8 + (i >> 3)};${'ABCDEFGH'[i % 8]}ton U${8 + (i >> 3)};`
  );
  assert.match(refusal([headings, ...club]), /72 teams.* Import as separate groups: --kind groups\./);
  assert.equal(preview([headings, ...club], '--kind', 'groups').length, 8);
  const ties = [headings, '2026-09-05;Ash;Bay;2-1', '2026-09-05;Cob;Dun;2-1', '2026-09-12;Ash;Cob;2-1'];
  assert.match(refusal([...ties, '2026-09-12;Elm;Fir;x1y'], '--name', 'Cup'), /Leave out this row: --row 5=skip\./);
  assert.match(
    refusal([...ties.slice(0, 3), '2026-09-12;Ash;Cob;1-1'], '--name', 'Cup'),
    /as a division: --kind division\./
  );
  const halves = [headings, 'Winter League', ...autumn, 'Spring League', ...spring];
  assert.match(
    refusal(halves, '--row', '2-9=competition', '--into', 'vale.1'),
    /Import only Winter League: --competition 'Spring League=skip'\./
  );
  assert.match(refusal(standings), /Row 1 contains 'Pos', 'Team'/);
  assert.match(refusal([headings, '08/07;Ash;Bay;1-0']), /'08\/07' in row 2 can be read in two ways/);
});
