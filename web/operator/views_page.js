// The views of the gateway that serves this page, and how far they have been built.
import { read } from '../components/data.js';
import { dd, div, dl, dt, h2, p, section } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, instead } from '../components/pieces.js';

const colours = { ready: 'good', building: 'under-way', checking: 'under-way' };

/** @type {(name: string, count: number) => any[]} */
const figure = (name, count) => [dt({}, name), dd({}, number(count))];

/** @param {Api.ClusterViews['views'][number]} view */
const viewCard = ({ name, stage, rows, entities, pending, unreadable, problems }) =>
  section(
    { key: name, class: unreadable ? 'card sick' : 'card' },
    div({ class: 'node-head' }, h2({ class: 'address' }, name), badge(stage, colours[stage])),
    stage === 'unused'
      ? p({ class: 'quiet' }, 'This view is built when it is first read.')
      : dl(
          { class: 'facts' },
          figure('Rows', rows),
          figure('Entities read', entities),
          figure('Waiting to be read', pending),
          unreadable > 0 && figure('Unreadable', unreadable)
        ),
    ...problems.map(x => p({ class: 'bad-words' }, x))
  );

export function ViewsPage() {
  const source = read('/v1/cluster/views');
  return div(
    { class: 'views' },
    p({ class: 'quiet' }, 'Each gateway builds its own views. These belong to the one that served this page.'),
    instead(source, 'the views', 6) ?? div({ class: 'nodes' }, ...source.data.views.map(viewCard))
  );
}
