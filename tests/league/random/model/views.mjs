// What a fixture list's CSV, iCalendar and HTML forms must say about each match.
import { offsetMsOn } from './dates.mjs';
import { activeTeams, namesIn, teamsOf } from './matches.mjs';
import { differences, indexed, only, unless } from './values.mjs';

function csvRows(text) {
  const rows = [[]];
  for (const [, quoted, plain, end] of text.trimEnd().matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n|$)/g)) {
    rows.at(-1).push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === '') break;
    if (end !== ',') rows.push([]);
  }
  const [headings, ...body] = rows;
  return body.map(row => Object.fromEntries(headings.map((x, i) => [x, row[i]])));
}

const byNumber = (text, pattern) => Object.fromEntries([...text.matchAll(pattern)].map(x => [x[1], x[2]]));

/** The start of a match as iCalendar writes it: in UTC, or as a date if it has no time. */
function stampOf({ date, time }) {
  if (!time) return date.replaceAll('-', '');
  const start = new Date(Date.parse(`${date}T${time}Z`) - offsetMsOn(date));
  return start.toISOString().slice(0, 16).replaceAll(/[-:]/g, '');
}

const goalsOf = match => (match.state === 'PLAYED' ? `${match.score.home}-${match.score.away}` : '');

function csvFaults(match, [home_name, away_name], counts, row) {
  const state = counts ? match.state.toLowerCase() : 'void';
  const wanted = { ...only(match, ['date', 'time', 'ground']), home_name, away_name, state };
  if (match.score) Object.assign(wanted, { home_goals: `${match.score.home}`, away_goals: `${match.score.away}` });
  return differences(wanted, only(row, Object.keys(wanted)), [], `CSV ${match.number}`);
}

function htmlFaults(match, [home, away], item = '') {
  const text = item.replaceAll(/<.*?>/g, '');
  const isRight = new RegExp(`^${home} ${goalsOf(match).replace('-', '–')}.* ${away}`).test(text);
  return unless(isRight, `HTML ${match.number}: "${text}" for ${home} ${goalsOf(match)} ${away}`);
}

function calendarFaults(match, [home, away], event = '') {
  if (!match.date) return [];
  const summary = `SUMMARY:${home} – ${away} ${goalsOf(match)}`.trim();
  const isRight = event.includes(summary) && new RegExp(`DTSTART[^:]*:${stampOf(match)}`).test(event);
  return unless(isRight, `iCalendar ${match.number}: ${JSON.stringify(event)} for ${summary} at ${stampOf(match)}`);
}

export function viewFaults(list, csv, calendar, page) {
  const [names, active] = [namesIn(list), activeTeams(list)];
  const rows = indexed(csvRows(csv), 'number');
  const events = byNumber(calendar.replaceAll('\r\n ', ''), /UID:\S+\/(\d+)@(.*?)END:VEVENT/gs);
  const items = byNumber(page, /\/match\/(\d+)">(.*?)<\/a><\/li>/g);
  // Views may omit the matches of a team that has left, or of a cancelled tie.
  const isShown = x => x.state !== 'REMOVED' && (x.state !== 'VOID' || x.cause === 'NO_CAUSE');
  return list.fixtures.filter(isShown).flatMap(match => {
    const sides = teamsOf(match).map(x => names[x]);
    const counts = teamsOf(match).every(x => active.includes(x));
    return [
      ...csvFaults(match, sides, counts, rows[match.number]),
      ...htmlFaults(match, sides, items[match.number]),
      ...calendarFaults(match, sides, events[match.number])
    ];
  });
}
