// The views of the gateway that serves this page, and how far they have been built.
import { read } from '../components/data.js';
import { dd, div, dl, dt, h2, p, section } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, instead } from '../components/pieces.js';

const colours = { ready: 'good', building: 'under-way', checking: 'under-way' };

/** @type {(name: string, count: number) => any[]} */
const figure = (name, count) => [dt({}, name), dd({}, number(count))];

/** @type {Record<string, string>} */
const withoutFigures = {
  unused: 'This view is built when it is first read.',
  elsewhere: 'Other gateways build this view.'
};

/** @param {Api.ClusterViews['views'][number]} view */
const viewCard = ({ name, stage, rows, entities, pending, unreadable, problems, percent_held: share }) =>
  section(
    { key: name, class: unreadable ? 'card sick' : 'card' },
    div({ class: 'node-head' }, h2({ class: 'address' }, name), badge(stage, colours[stage])),
    stage in withoutFigures
      ? p({ class: 'quiet' }, withoutFigures[stage])
      : dl(
          { class: 'facts' },
          share < 100 && [dt({}, 'Built here'), dd({}, `${share}%`)],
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
    p(
      { class: 'quiet' },
      'These are the views of the gateway that served this page. More than three gateways divide the views among them.'
    ),
    instead(source, 'the views', 6) ?? div({ class: 'nodes' }, ...source.data.views.map(viewCard))
  );
}
