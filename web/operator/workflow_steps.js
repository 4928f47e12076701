// The steps of a workflow as a numbered list.
import { li, ol, span, strong } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { dayAndTime, duration } from './units.js';

/** @typedef {Api.ClusterWorkflows['workflows'][number]['waits_for'][number]} Step */

const verbs = { call: 'Call', send: 'Send', sleep: 'Sleep', signal: 'Wait for' };
const colours = { waiting: 'under-way', done: 'good', refused: 'bad', 'timed-out': 'bad' };

/** @param {number} ms */
const elapsed = ms => (ms < 1000 ? `${Math.max(ms, 0)} ms` : duration(ms));

/** @param {Step} step */
const stepItem = step =>
  li(
    { key: step.number },
    `${step.number}. ${verbs[step.kind]} `,
    strong({}, step.message),
    step.to && [' → ', entityLink(step.to)],
    ' ',
    badge(step.state.replace('-', ' '), colours[step.state]),
    span(
      { class: 'quiet' },
      dayAndTime(step.began_ms),
      step.ended_ms > 0 && ` · took ${elapsed(step.ended_ms - step.began_ms)}`
    ),
    step.error && span({ class: 'bad-words' }, step.error)
  );

/** @param {Step[]} steps */
export const stepList = steps => ol({ class: 'tree records' }, ...steps.map(stepItem));
