// The date on which every run takes place.
import { ShiftedClock } from '../../../support/cluster/shifted_clock.mjs';

/** The middle of the first season, so that some matches are in the past and others are not. */
export const today = '2027-01-06';

/** The environment of a process whose clock shows the morning of `today`. */
export function environmentForToday(folder) {
  const clock = new ShiftedClock(folder);
  clock.shift(Math.round((Date.parse(`${today}T09:00Z`) - Date.now()) / 1000));
  return clock.env;
}
