// A workflow's stage and parent, and its steps as a numbered list.
import { li, ol, p, span, strong } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { dayAndTime, duration, plural } from './units.js';

/** @typedef {Api.ClusterWorkflows['workflows'][number]['waits_for'][number]} Step */

const verbs = { call: 'Call', send: 'Send', sleep: 'Sleep', signal: 'Wait for', child: 'Wait for child' };
const colours = { waiting: 'under-way', done: 'good', refused: 'bad', failed: 'bad', 'timed-out': 'bad' };

/** @param {number} ms */
const elapsed = ms => (ms < 1000 ? `${Math.max(ms, 0)} ms` : duration(ms));

/** @param {Step} step */
const stepItem = step =>
  li(
    { key: step.number },
    `${step.number}. ${step.compensation ? 'Compensate with' : verbs[step.kind]} `,
    step.kind === 'child' ? entityLink(step.to) : [strong({}, step.message), step.to && [' → ', entityLink(step.to)]],
    ' ',
    badge(step.state.replace('-', ' '), colours[step.state]),
    span(
      { class: 'quiet' },
      dayAndTime(step.began_ms),
      step.ended_ms > 0 && ` · took ${elapsed(step.ended_ms - step.began_ms)}`
    ),
    step.error && span({ class: 'bad-words' }, step.error)
  );

const stageColours = { paused: 'bad', failed: 'bad', cancelled: 'bad', completed: 'good' };

/** @param {string} stage */
export const stageBadge = stage => badge(stage, stageColours[stage] ?? 'under-way');

/** @param {{parent: string, reruns: number, problem: string}} workflow */
export const workflowNotes = ({ parent, reruns, problem }) => [
  parent && p({ class: 'quiet' }, 'Child of ', entityLink(parent)),
  reruns > 0 && p({ class: 'quiet' }, `Rerun ${plural(reruns, 'time')}`),
  problem && p({ class: 'bad-words' }, problem)
];

/** @param {Step[]} steps */
export const stepList = steps => ol({ class: 'tree records' }, ...steps.map(stepItem));
