// How the build under test was configured.
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The value of a variable in the build's CMake cache. */
export const cached = name =>
  readFileSync(path.join(process.env.TOUCHLINE_BINARY_DIR, 'CMakeCache.txt'), 'utf8').match(
    new RegExp(`^${name}:\\w+=(.*)$`, 'm')
  )[1];

export const isSanitized = cached('TOUCHLINE_SANITIZE') !== '';
