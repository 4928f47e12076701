// A flow as a sequence diagram between the actors that took part in it.
import { circle, g, line, path, rect, svg, text, title } from '../components/elements.js';
import { number } from '../components/formats.js';

const outside = 'outside';

/**
 * What is drawn: the columns in the order in which they come up, and the arrows.
 * @param {Api.Flow} flow
 */
export function sequenceOf(flow) {
  /** @type {string[]} */
  const columns = [];
  const place = name => {
    const at = columns.indexOf(name || outside);
    return at >= 0 ? at : columns.push(name || outside) - 1;
  };
  /** @type {Record<string, any>[]} */
  const arrows = flow.steps.map(x => ({
    from: place(x.from),
    to: place(x.at),
    message: x.message,
    when: x.handled_ms - flow.began_ms,
    node: x.node,
    kind: x.dead_letter ? 'dead' : 'handled',
    words: x.dead_letter ? `became dead letter ${x.dead_letter}` : ''
  }));
  // A dead letter that a step stands for is not drawn again as one that waits, nor is a workflow's start.
  const drawn = new Set(flow.steps.map(x => x.dead_letter).filter(Boolean));
  for (const x of flow.waits_for)
    if (!drawn.has(x.dead_letter) && !x.workflow)
      arrows.push({
        from: null,
        to: place(x.to),
        message: x.message,
        when: null,
        node: '',
        kind: x.dead_letter ? 'dead' : 'waits',
        words: x.dead_letter ? `became dead letter ${x.dead_letter}` : 'pending'
      });
  for (const x of flow.lost)
    arrows.push({
      from: null,
      to: place(x.to),
      message: x.message,
      when: null,
      node: '',
      kind: 'lost',
      words: `lost when dead letter ${x.dead_letter} was dropped`
    });
  return { columns, arrows };
}

const rowHeight = 46;
const headHeight = 62;
/** Where there is room, and on a phone. */
const roomy = { column: 168, margin: 84, times: 84, letters: 24 };
const tight = { column: 136, margin: 68, times: 58, letters: 18 };

/** An address in two lines: what it is, and which one. */
const twoLines = (address, letters) => {
  const slash = address.indexOf('/');
  const cut = x => (x.length > letters ? x.slice(0, letters - 1) + '…' : x);
  return slash < 0 ? [cut(address), ''] : [cut(address.slice(0, slash)), cut(address.slice(slash + 1))];
};

/** `x` gives the position of a column. */
function arrow(one, row, { x, margin, times }) {
  const right = x(one.to);
  const left = one.from === null ? right - margin * 0.7 : x(one.from);
  const top = headHeight + (row + 0.85) * rowHeight;
  const back = right < left;
  const mark = { dead: '×', lost: '×', waits: '?' }[one.kind];
  const gap = mark ? 14 : 5;
  const tip = back ? right + gap : right - gap;
  const own = left === right;
  const shape = own ? `M${left} ${top - 8}h34v16h-29` : `M${left} ${top}H${tip}`;
  const middle = own ? left + 40 : (left + right) / 2;
  return g(
    { key: row, class: 'arrow ' + one.kind },
    title({}, `${one.message} ${one.words}`),
    text(
      { class: 'at', x: times - 10, y: top + 1, 'text-anchor': 'end' },
      one.when === null ? '' : `+${number(one.when)} ms`
    ),
    text({ class: 'at node', x: times - 10, y: top + 15, 'text-anchor': 'end' }, one.node),
    path({ d: shape, fill: 'none' }),
    mark
      ? text(
          {
            class: 'mark-text',
            x: back ? right + 8 : right - 8,
            y: top + 6,
            'text-anchor': 'middle'
          },
          mark
        )
      : path({
          class: 'head',
          d: own || back ? `M${right + 3} ${top + (own ? 8 : 0)}l9 -4.5v9z` : `M${right - 3} ${top}l-9 -4.5v9z`
        }),
    circle({ cx: left, cy: own ? top - 8 : top, r: 3 }),
    text(
      {
        class: 'message',
        x: middle,
        y: own ? top + 3 : top - 8,
        'text-anchor': own ? 'start' : 'middle'
      },
      one.message
    )
  );
}

export function Sequence({ flow }) {
  const { columns, arrows } = sequenceOf(flow);
  const { column: columnWidth, margin, times, letters } = innerWidth < 700 ? tight : roomy;
  const x = column => times + margin + column * columnWidth;
  const width = times + 2 * margin + Math.max(0, columns.length - 1) * columnWidth;
  const height = headHeight + (arrows.length + 0.6) * rowHeight;
  return svg(
    {
      class: 'sequence',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      'font-size': 12,
      'aria-hidden': 'true'
    },
    ...columns.map((name, i) => {
      const [kind, key] = twoLines(name, letters);
      return g(
        { key: name },
        line({ class: 'life', x1: x(i), x2: x(i), y1: headHeight - 8, y2: height - 6 }),
        title({}, name),
        rect({
          class: 'actor',
          x: x(i) - margin + 6,
          y: 6,
          width: 2 * margin - 12,
          height: 44,
          rx: 8
        }),
        text({ class: 'actor-kind', x: x(i), y: key ? 24 : 32, 'text-anchor': 'middle' }, kind),
        text({ class: 'actor-key', x: x(i), y: 40, 'text-anchor': 'middle' }, key)
      );
    }),
    ...arrows.map((one, row) => arrow(one, row, { x, margin, times }))
  );
}
