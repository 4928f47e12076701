// Dates as YYYY-MM-DD, in the league's time zone.

export const timeZone = 'Europe/London';
export const minuteMs = 60000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

const localHour = new Intl.DateTimeFormat('en-GB', { timeZone, hour: 'numeric', hourCycle: 'h23' });

export const addDays = (date, days) => new Date(Date.parse(date) + days * dayMs).toISOString().slice(0, 10);

/** How far local time is ahead of UTC at noon. */
export const offsetMsOn = date => (Number(localHour.format(new Date(`${date}T12:00Z`))) - 12) * hourMs;
