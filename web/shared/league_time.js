// Dates and times at the league's grounds, wherever the reader is.

/** @type {Map<string, Intl.DateTimeFormat>} Formats are slow to create, so each zone has one. */
const formats = new Map();

let leagueZone = '';

/**
 * The reader's own zone is used if `timeZone` is empty or unknown to the browser.
 * @param {string} timeZone
 * @returns {Intl.DateTimeFormat}
 */
function formatIn(timeZone) {
  let format = formats.get(timeZone);
  if (format) return format;
  try {
    // Swedish writes "2026-09-05 15:00".
    format = new Intl.DateTimeFormat('sv', {
      year: 'numeric',
      month: '2-digit',
      day: '2-digit',
      hour: '2-digit',
      minute: '2-digit',
      timeZone: timeZone || undefined
    });
  } catch {
    format = formatIn('');
  }
  formats.set(timeZone, format);
  return format;
}

/** @param {string} [timeZone] That of the league that the page is about to show. */
export function setLeagueZone(timeZone = '') {
  leagueZone = timeZone;
}

/**
 * "2026-09-05 15:00" in a time zone, by default the league's.
 * @param {number} ms
 * @param {string} [timeZone]
 */
export const localMinute = (ms, timeZone) => formatIn(timeZone || leagueZone).format(ms);

/**
 * "2026-09-05" in a time zone, by default the league's.
 * @param {number} ms
 * @param {string} [timeZone]
 */
export const localDate = (ms, timeZone) => localMinute(ms, timeZone).slice(0, 10);
