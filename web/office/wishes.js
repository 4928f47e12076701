// What a league wants of its fixture list, in the words that the league understands: a wish a line
// (docs/fixtures.md). They are recorded nowhere, and read by people too.
const weekdays = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

export const weekdayOf = date => new Date(date + 'T00:00:00Z').getUTCDay();

/** "5 September 2026": the same to every reader, and to the league. */
export const spoken = date =>
  new Date(date + 'T00:00:00Z').toLocaleDateString('en-GB', {
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC'
  });

/** One day, or the first and the last. */
const daysOf = ({ date, last }) =>
  last && last > date ? `${spoken(date)} to ${spoken(last)}` : spoken(date);

/**
 * The kinds of wishes that are put together from fields; the texts have a title for each. A field
 * is a club, unless its name says something else.
 * @type {Record<string, {fields: string[], write: (x: any) => string}>}
 */
export const wishKinds = {
  closed: {
    fields: ['clubOrAll', 'date', 'last'],
    write: x => `closed: ${x.clubOrAll ? x.clubOrAll + ' on ' : ''}${daysOf(x)}`
  },
  notAtHome: {
    fields: ['club', 'date', 'last'],
    write: x => `not at home: ${x.club} on ${daysOf(x)}`
  },
  ground: {
    fields: ['ground', 'club', 'other'],
    write: x => `ground: ${x.ground} = ${x.club}, ${x.other} (1 a day)`
  },
  inTurn: { fields: ['club', 'other'], write: x => `in turn: ${x.club}, ${x.other}` },
  match: {
    fields: ['home', 'away', 'date'],
    write: x => `match: ${x.home} - ${x.away} on ${spoken(x.date)}`
  },
  homeDay: {
    fields: ['club', 'weekday', 'time'],
    write: x => `home day: ${x.club} on ${weekdays[x.weekday]} ${x.time}`
  },
  kickOff: {
    fields: ['clubOrAll', 'time', 'date', 'last'],
    write: x => `kick-off: ${x.clubOrAll ? x.clubOrAll + ' ' : ''}${x.time} on ${daysOf(x)}`
  },
  own: { fields: ['text'], write: x => x.text.trim() }
};

/** Fields that may stay empty. */
export const optional = new Set(['clubOrAll', 'last']);

/**
 * All wishes as the league reads them.
 * @param {{start: string, until?: string, time: string, days: number[], meetings: number,
 *   pause?: {from: string, to: string} | null, wishes: string[]}} season
 */
export const wishText = ({ start, until, time, days, meetings, pause, wishes }) =>
  [
    `from: ${start}`,
    until && `until: ${until}`,
    `days: ${days.map(x => `${weekdays[x]} ${time}`).join(', ')}`,
    `meetings: ${meetings}`,
    pause && `winter break: ${pause.from} to ${pause.to}`,
    ...wishes
  ]
    .filter(Boolean)
    .join('\n');
