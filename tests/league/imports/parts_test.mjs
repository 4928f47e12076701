// Rows that belong to another group, age group, stage or date than it first seems.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { Importer, summer, vale } from './import_commands.mjs';
import { workbookOf } from '../../support/league/small_workbook.mjs';

const headings = 'Date,Home,Away,Score';
const first = '2026-09-05,Ash,Bay,1-0';
const second = '2026-09-12,Bay,Ash,0-3';
const namesOf = reports => reports.map(x => `${x.league_name}: ${x.results.length}`);

function check(title, run) {
  test(title, context => {
    const importer = new Importer(context);
    run(importer, (...lines) => importer.file('week.csv', lines.join('\n')));
  });
}

check('a file with one of two age groups asks where it belongs', (importer, file) => {
  importer.reports(file(`Age group,${headings}`, `U10,${first}`, `U12,${first}`), ...vale);
  const week = file(`Age group,${headings}`, `U12,${second}`);
  assert.match(importer.refusal('import', week, ...vale), /--into vale-league-u10.*--into vale-league-u12/);
  assert.equal(importer.reports(week, ...vale, '--into', 'vale-league', '--preview')[0].open_questions.length, 0);
  const [report] = importer.reports(week, ...vale, '--into', 'vale-league-u12');
  assert.deepEqual([report.league, report.new_teams, report.results.length], ['vale-league-u12', [], 1]);
  assert.equal(importer.reports(file(headings, '2026-09-05,Elm,Fir,1-0'), ...vale)[0].league, 'vale-league');
});

check('a copy of a division gets one warning', (importer, file) => {
  importer.reports(file(`Division,${headings}`, `Premier,${first}`, 'Reserve,2026-09-05,Elm,Fir,1-0'));
  const [report] = importer.reports(file(`Division,${headings}`, `Premier,${second}`), ...vale);
  assert.equal(report.notes.filter(x => x.includes('--into premier')).length, 1);
});

check('age groups are told apart by section headings and by values', (importer, file) => {
  const preview = (...lines) => namesOf(importer.reports(file(...lines), ...vale, '--preview'));
  const both = ['Vale League Under 10: 1', 'Vale League Under 12: 1'];
  assert.deepEqual(preview('Under 10', headings, first, 'Under 12 results', second), both);
  assert.deepEqual(preview('Under 10', '5 Sep 2026 Ash 1-0 Bay', 'Under 12', '12 Sep 2026 Bay 0-3 Ash'), both);
  assert.deepEqual(preview(`Bracket,${headings}`, `Under 10,${first}`, `Under 12,${second}`), both);
  assert.deepEqual(preview(`On duty,${headings}`, `Elm U10,${first}`, `Fir U10,${second}`), ['Vale League: 2']);
  assert.deepEqual(preview(headings, first, 'Ladies night', second), ['Vale League: 2']);
});

check('a friendly does not count, whatever its column is called', (importer, file) => {
  const mixed = file(`Type,${headings}`, `League,${first}`, `Friendly,${second}`);
  assert.deepEqual(importer.replay(mixed, ...vale).tables, ['Ash 3/1, Bay 0/1']);
  const { notes } = importer.replay(file(`Stage,${headings}`, `Friendly,${second}`), ...summer);
  assert.match(notes, /'Friendly' counts towards the table/);
});

check("a date before a match is not part of the home team's name", (importer, file) => {
  const lines = ['2026-09-05 Ash 1-0 Bay', 'Sat 19/09/2026 Bay 1-0 Cove', '26 Sep 2026 Cove v Ash', 'Oct 3 Bay v Ash'];
  for (const title of ['= Vale League 2026/27', 'Results']) {
    const [report] = importer.reports(file(title, ...lines), ...vale, '--preview');
    assert.deepEqual(report.new_teams, ['Ash', 'Bay', 'Cove']);
    assert.deepEqual(report.new_matches.map(x => x.after), ['2026-09-05', '2026-09-19', '2026-09-26', '2026-10-03']);
  }
});

check('two results of a team at once get a warning', (importer, file) => {
  const rows = time => [`Time,${headings}`, `${time},${first}`, `${time},2026-09-05,Cove,Ash,2-2`];
  const notes = time => importer.reports(file(...rows(time)), ...vale, '--preview')[0].notes.join();
  assert.match(notes('15:00'), /two matches at once: Ash v Bay .* and Cove v Ash/);
  assert.equal(notes(''), '');
});

check('a sheet whose headings are stated is read', importer => {
  const file = importer.file('book.xlsx', '');
  writeFileSync(file, workbookOf({ Results: [headings, first], Fixtures: [second] }));
  assert.equal(importer.reports(file, ...vale, '--headings', 'Fixtures=none')[0].results.length, 2);
});

check('only the beginning of a very long cell is read', (importer, file) => {
  const [report] = importer.reports(file(headings, `${first}${' '.repeat(5000)}unread`), ...vale);
  assert.deepEqual(report.results.map(x => x.after), ['1-0']);
});
