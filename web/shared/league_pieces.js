// Pieces that several of the league's pages share.
import { classes, div, path, rect, span, svg, text, unseen } from '../components/elements.js';
import { texts } from '../components/language.js';
import { goalsText, initials, scoreText } from './words.js';

const hue = key => {
  let hash = 2166136261;
  for (let i = 0; i < key.length; ++i) hash = Math.imul(hash ^ key.charCodeAt(i), 16777619);
  return (hash >>> 0) % 360;
};

/** A team's two colours, which follow from its key. White can be read on the first. */
const colours = key => {
  const first = hue(key);
  const light = hue(key + '/second') % 3 === 0;
  return [
    `hsl(${first} 64% 28%)`,
    light ? `hsl(${first} 30% 78%)` : `hsl(${(first + 40 + (hue(key + '/') % 60)) % 360} 70% 52%)`
  ];
};

/** A smaller crest has room for only one letter. */
const largeCrest = 40;

/** The patterns leave the middle free, so that the letters stand on the dark colour. */
const patterns = [
  'M3 3h18v4.5H3z',
  'M4.8 17.8h14.4c-1.7 2-4.2 3.3-7.2 4.2-3-.9-5.5-2.2-7.2-4.2z',
  'M3 3h6L3 8zM21 3h-6l6 5z'
];

/** A crest is decoration: the team's name stands beside it. */
export const crest = (key, name, size = 26) => {
  const [ground, stripe] = colours(key);
  const letters = [...initials(name)];
  const isLarge = size >= largeCrest;
  const fit = isLarge && letters.length > 2 && { textLength: 14, lengthAdjust: 'spacingAndGlyphs' };
  return svg(
    { class: 'crest', viewBox: '0 0 24 24', width: size, height: size, 'aria-hidden': 'true' },
    path({ d: 'M3 3h18v10c0 5-4 7.5-9 9-5-1.5-9-4-9-9z', fill: ground }),
    path({ d: patterns[hue(key + '/') % 3], fill: stripe }),
    text(
      {
        x: 12,
        y: isLarge ? 15 : 16.4,
        'text-anchor': 'middle',
        'font-size': isLarge ? 6.5 : 10.5,
        class: 'crest-letters',
        ...fit
      },
      isLarge ? letters.join('') : letters[0]
    )
  );
};

/**
 * "H/W" in place of a walkover's goals, which a screen reader says in full.
 * @param {import('./match_rules.js').Score} score
 * @param {string} [kind] Its class.
 */
export const walkoverMark = (score, kind) =>
  span({ class: kind, role: 'img', 'aria-label': scoreText(score), title: scoreText(score) }, goalsText(score));

/** "WDLWW", the newest last, as marks. */
export const formMarks = letters => {
  const all = [...letters];
  const { form } = texts;
  const words = all.length ? form.words(all.map(x => form.said[x])) : form.none;
  const fill = Array.from({ length: Math.max(0, 5 - all.length) });
  return span(
    { class: 'form' },
    unseen(words),
    ...fill.map((_, i) => span({ class: 'mark none', 'aria-hidden': 'true', key: 'n' + i }, '·')),
    ...all.map((x, i) => span({ class: 'mark ' + x, 'aria-hidden': 'true', key: i }, form.letters[x]))
  );
};

/** How many places a team went up (above 0) or down. */
export const movement = places =>
  span(
    { class: classes('movement', places > 0 ? 'up' : places < 0 ? 'down' : 'same') },
    svg(
      { viewBox: '0 0 10 10', width: 9, height: 9, 'aria-hidden': 'true' },
      places > 0
        ? path({ d: 'M5 1l4 7H1z' })
        : places < 0
          ? path({ d: 'M5 9L1 2h8z' })
          : rect({ x: 1, y: 4, width: 8, height: 2 })
    ),
    places !== 0 && span({ 'aria-hidden': 'true' }, Math.abs(places)),
    unseen(places > 0 ? texts.form.up(places) : places < 0 ? texts.form.down(-places) : texts.form.same)
  );

export const progress = (value, most, words) =>
  div(
    { class: 'progress' },
    svg(
      { viewBox: '0 0 100 4', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      rect({ class: 'progress-ground', width: 100, height: 4, rx: 2 }),
      rect({ class: 'progress-done', width: most ? (100 * value) / most : 0, height: 4, rx: 2 })
    ),
    span({}, words)
  );
