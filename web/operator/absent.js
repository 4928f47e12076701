// Warnings about the nodes and partitions that an answer lacks.
import { notice } from '../components/pieces.js';

/** What is missing in an answer of the cluster. */
export const absent = (unreached, partitions = []) => [
  unreached?.length > 0 &&
    notice(
      'warn',
      'Not everybody answers',
      `Missing is what these nodes know: ${unreached.join(', ')}.`
    ),
  partitions.length > 0 &&
    notice(
      'warn',
      'Partitions without a leader',
      `Missing is what these partitions have: ${partitions.join(', ')}.`
    )
];
