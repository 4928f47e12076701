// The date on which every run takes place.
import { pause } from '../../../support/cluster/real_cluster.mjs';
import { ShiftedClock } from '../../../support/cluster/shifted_clock.mjs';

/** The middle of the first season, so that some matches are in the past and others are not. */
export const today = '2027-01-06';

let offsetMs = 0;
let current;

export const nowMs = () => Date.now() + offsetMs;

/** Moves the clock of the newest server forward. */
export async function skip(server, ms) {
  offsetMs += ms;
  current.shift(Math.round(offsetMs / 1000));
  await pause(1500);
  await server.run('confirm-time');
  await pause(1500);
}

/** The environment of a process whose clock shows the morning of `today`. */
export function environmentForToday(folder) {
  offsetMs = Date.parse(`${today}T09:00Z`) - Date.now();
  const clock = new ShiftedClock(folder);
  clock.shift(Math.round(offsetMs / 1000));
  current = clock;
  return clock.env;
}
