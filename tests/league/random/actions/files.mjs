// Imports and exports.
import { anyDate, keyOf, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { byNames, involves, namesIn, slotFields } from '../model/matches.mjs';
import { columns } from '../model/tables.mjs';
import { differences, indexed, listDifferences, only, unless } from '../model/values.mjs';
import { moveMatch } from './matches.mjs';
import { fineBookOf } from './money.mjs';

const resultsArrive = invariant('imported results arrive');
const previewChangesNothing = invariant("an import's preview changes nothing");
const undoKeepsLaterChanges = invariant('undoing an import reverts it and keeps later changes');
const ownExportChangesNothing = invariant('importing an export changes nothing');
const exportCanBeCopied = invariant('an export can be copied');
const copyHasSameTable = invariant('a copy has the same table');
const copiedFields = {
  [invariant('a copy has the same results')]: ['score'],
  [invariant('a copy has the same dates')]: ['date', 'time'],
  [invariant('a copy has the same grounds')]: ['ground'],
  [invariant('a copy has the same pitches')]: ['pitch']
};

const importPath = (league, key, file) => `/v1/imports?file=${file}&into=${key}&season=${league.season}`;

/** Up to `count` scheduled matches of one division. */
function dueMatches(league, count) {
  const { key } = unplayedMatch(league, league.divisions);
  const due = league.matches(key).filter(x => x.state === 'SCHEDULED' && x.date && !x.play_off);
  return { key, due: league.random.sample(due, count) };
}

/** A typed sheet. Each row is a match with a `result`, which may be empty. */
function sheetOf(league, key, rows) {
  const names = namesIn(league.list(key));
  const lines = rows.map(x => `${x.date},${names[x.home]},${names[x.away]},${x.result}\n`);
  return Buffer.from(`Date,Home,Away,Score\n${lines.join('')}`);
}

async function importResults(league) {
  const { key, due } = dueMatches(league, 4);
  const rows = due.map(x => ({ ...x, result: `${league.random.below(4)}-1` }));
  const reply = await league.send('POST', importPath(league, key, 'week.csv'), sheetOf(league, key, rows));
  const resultOf = ({ score } = {}) => score && `${score.home}-${score.away}`;
  if (reply.ok && !(reply.json.kept?.length ?? reply.json.kept))
    await league.check(resultsArrive, () =>
      rows.flatMap(x => differences(x.result, resultOf(league.match(key, x.number)), [], `${key} match ${x.number}`))
    );
  return reply.ok;
}

/** Imports a file exactly as its preview showed it. */
async function previewAndImport(league, path, file) {
  const before = league.now;
  const preview = await league.send('POST', `${path}&preview=true`, file);
  await league.checkUnchanged(previewChangesNothing, before);
  return preview.ok && (await league.sendValid('POST', `${path}&plan=${preview.json.plan}`, file)).ok;
}

/** A file moves three matches and gives one a result. The secretary moves another of them again, and undoes the import. */
async function undoImport(league) {
  const { key, due } = dueMatches(league, Infinity);
  const isOnlyOne = x => league.matches(key).filter(y => y.home === x.home && y.away === x.away).length === 1;
  const chosen = due.filter(isOnlyOne).slice(0, 3);
  if (chosen.length < 3) return false;
  const rows = chosen.map((x, i) => ({ ...x, date: anyDate(league), result: i === 2 ? '2-0' : '' }));
  const summary = () => indexed(league.matches(key), 'number', x => only(x, [...slotFields, 'state', 'score']));
  const before = summary();
  if (!(await previewAndImport(league, importPath(league, key, 'dates.csv'), sheetOf(league, key, rows)))) return false;
  const [{ number, date }] = rows;
  const slot = { date: anyDate(league), ground: 'Far Field' };
  if (slot.date === date || !(await moveMatch(league, { key, match: league.match(key, number) }, slot))) return false;
  const wanted = { ...before, [number]: summary()[number] };
  const undo = () => league.sendValid('POST', `/v1/imports?undo=newest&into=${key}&season=${league.season}`);
  if (!(await fineBookOf(league).duringUndo(undo)).ok) return false;
  await league.check(undoKeepsLaterChanges, () => differences(wanted, summary(), [], key));
  return true;
}

/** A file that has the same match twice on one day, without two kick-off times, is taken to repeat a row. */
function hasRepeatedRow(matches) {
  const isSame = (a, b) =>
    a.date && ['date', 'home', 'away'].every(x => a[x] === b[x]) && (!a.time || !b.time || a.time === b.time);
  return matches.some((a, i) => matches.slice(0, i).some(b => isSame(a, b)));
}

async function anyExport(league) {
  const fits = matches => matches.length > 0 && !hasRepeatedRow(matches);
  const key = league.random.pick(league.competitions.filter(x => fits(league.matches(x))));
  const ending = league.random.pick(['.csv', '.xlsx', '']);
  const { bytes } = await league.client.call('GET', league.path(key, `/fixtures${ending}`));
  return { key, file: `export${ending || '.json'}`, bytes };
}

async function importOwnExport(league) {
  const [{ key, file, bytes }, before] = [await anyExport(league), league.now];
  const { ok } = await league.sendValid('POST', importPath(league, key, file), bytes);
  await league.checkUnchanged(ownExportChangesNothing, before, ['revision']);
  return ok;
}

async function copyToNewLeague(league) {
  const { key, file, bytes } = await anyExport(league);
  // A new season needs a date, for which the import would ask.
  if (!league.matches(key).some(x => x.date)) return false;
  const copyKey = keyOf(league.newName('copy')) + key.slice(key.indexOf('.'));
  const reply = await league.client.call('POST', importPath(league, copyKey, file), bytes);
  league.expect(exportCanBeCopied, unless(reply.ok, `${key} ${file}: ${reply.text}`));
  if (!reply.ok) return false;
  await league.settle();
  const [original, copy] = [league.now[key], await league.readCompetition(copyKey)];
  const about = problems => problems.map(x => `${key} ${file} ${x}`);
  // A copy has only the teams that have a match.
  const idle = original.fixtures.teams.filter(x => !league.matches(key).some(y => involves(y, x.team)));
  const isCopied = row => !idle.some(x => x.name === row.name);
  const tableOf = ({ table }) => indexed(table.rows.filter(isCopied), 'name', x => only(x, columns));
  await league.check(copyHasSameTable, async () =>
    about(differences(tableOf(original), tableOf(await league.readCompetition(copyKey))))
  );
  for (const [name, fields] of Object.entries(copiedFields))
    league.expect(name, about(listDifferences(byNames(original.fixtures, fields), byNames(copy.fixtures, fields))));
  return true;
}

export const actions = {
  'import results': { weight: 5, run: importResults },
  'undo an import after a later change': { weight: 2, isCompound: true, run: undoImport },
  'import an export': { weight: 4, afterSeason: true, run: importOwnExport },
  'copy an export to a new league': { weight: 3, afterSeason: true, run: copyToNewLeague }
};
