// Timestamps, sizes and durations, as operators read them.
import { dates, number } from '../components/formats.js';

export const dayAndTime = ms => new Date(ms).toISOString().slice(0, 19).replace('T', ' ') + ' UTC';

export const bytes = n => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let at = 0;
  for (; n >= 1024 && at < units.length - 1; ++at) n /= 1024;
  return `${n < 10 && at > 0 ? n.toFixed(1) : Math.round(n)} ${units[at]}`;
};

export const duration = ms => {
  const s = Math.floor(ms / 1000);
  if (s < 120) return `${s} s`;
  if (s < 7200) return `${Math.floor(s / 60)} min`;
  return s < 172800 ? `${Math.floor(s / 3600)} h` : `${Math.floor(s / 86400)} days`;
};

export const plural = (count, one, many = one + 's') => `${number(count)} ${count === 1 ? one : many}`;

export const timeOfDay = ms =>
  dates('clock', { hour: '2-digit', minute: '2-digit', second: '2-digit' }).format(new Date(ms));
