// Messages that were set aside.
import { a, div, h2, li, p, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { hashLink } from '../components/address.js';
import { empty, instead } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { plural } from './units.js';

export function DeadLettersPage() {
  const source = read('/v1/cluster/dead-letters');
  const missing = instead(source, 'the dead letters', 6);
  if (missing) return missing;
  const letters = source.data.dead_letters;
  if (!letters.length)
    return empty('No dead letters', 'Messages whose handlers fail repeatedly will be listed here.');
  return div(
    {},
    p(
      { class: 'quiet' },
      'These messages were set aside after their handlers failed repeatedly. In the shell, use ' +
        '"dead-letters show", "dead-letters retry" or "dead-letters drop" with the ID.'
    ),
    ul(
      { class: 'letters' },
      ...letters.map(x =>
        li(
          { key: x.id, class: 'card letter' },
          div(
            { class: 'node-head' },
            h2({ class: 'address' }, x.id),
            span({ class: 'tag bad' }, plural(x.attempts, 'attempt'))
          ),
          p(
            {},
            strong({}, x.message),
            ' from ',
            span({ class: 'address' }, x.from || 'a client'),
            ' to ',
            entityLink(x.to)
          ),
          p({ class: 'bad-words' }, x.error),
          x.flow &&
            a({ class: 'more', href: hashLink('cluster', 'flows', x.flow) }, `View flow ${x.flow}`)
        )
      )
    ),
    source.data.next && p({ class: 'quiet' }, 'To see the rest, run "dead-letters" in the shell.')
  );
}
