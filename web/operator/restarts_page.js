// Supervisors: what they restarted, and why.
import { classes, div, h2, li, p, section, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { absent } from './absent.js';
import { instead } from '../components/pieces.js';
import { failureList, failuresOf } from './failures.js';
import { duration, plural } from './units.js';
import { number } from '../components/formats.js';

export function RestartsPage() {
  const source = read('/v1/cluster/supervisors');
  const missing = instead(source, 'the supervisors', 8);
  if (missing) return missing;
  const { nodes, unreached } = source.data;
  const failures = failuresOf(source.data);
  return div(
    {},
    ...absent(unreached),
    section(
      { class: 'card' },
      h2({}, 'Recent failures'),
      failures.length ? failureList(failures) : p({ class: 'quiet' }, 'No failures since the nodes started.')
    ),
    div(
      { class: 'nodes' },
      ...nodes.map(x =>
        section(
          { key: x.node, class: 'card', 'aria-label': `Supervisor of node ${x.node}` },
          div(
            { class: 'node-head' },
            h2({}, `Node ${x.node}`),
            span(
              { class: classes('tag', x.failures ? 'bad' : 'good') },
              plural(x.failures, 'failure')
            )
          ),
          x.partitions.length
            ? ul(
                { class: 'tree' },
                ...x.partitions.map(y =>
                  li(
                    { key: y.partition },
                    span(
                      { class: 'branch' },
                      strong({}, `Partition ${y.partition}`),
                      !y.running && span({ class: 'tag bad' }, 'not running'),
                      span({ class: 'quiet' }, `up for ${duration(y.up_ms)}`),
                      y.restarts > 0 && span({ class: 'tag bad' }, plural(y.restarts, 'restart'))
                    ),
                    ul(
                      {},
                      ...y.kinds.map(z =>
                        li(
                          { key: z.kind },
                          `${number(z.active)} ${z.kind}`,
                          z.restarts > 0 && span({ class: 'tag bad' }, plural(z.restarts, 'restart'))
                        )
                      )
                    )
                  )
                )
              )
            : p({ class: 'quiet' }, 'This node does not lead any partitions.')
        )
      )
    )
  );
}
