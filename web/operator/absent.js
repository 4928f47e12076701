// Warnings about the nodes and partitions that an answer lacks.
import { notice } from '../components/pieces.js';

/** What is missing in an answer of the cluster. */
export const absent = (unreached, partitions = []) => [
  unreached?.length > 0 &&
    notice('warn', 'Some nodes are unreachable', `This list has no data from these nodes: ${unreached.join(', ')}.`),
  partitions.length > 0 &&
    notice(
      'warn',
      'Partitions without a leader',
      `This list has no data from these partitions: ${partitions.join(', ')}.`
    )
];
