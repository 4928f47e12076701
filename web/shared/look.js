// The colours of a league, on top of those of the style sheet. Whatever they are, what stands on
// them can be read: the contrast is that of WCAG 2.1.
const least = 4.6;
/** Large areas in a colour that is stronger than that would hide what stands on them. */
const most = 9;

/** @typedef {[number, number, number]} Colour Red, green and blue, up to 255. */

/** @returns {Colour | null} */
const colourOf = text => {
  const digits = /^#([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})$/u.exec(text ?? '');
  return digits && [parseInt(digits[1], 16), parseInt(digits[2], 16), parseInt(digits[3], 16)];
};

const textOf = colour => '#' + colour.map(x => Math.round(x).toString(16).padStart(2, '0')).join('');

const luminance = colour => {
  const [red, green, blue] = colour.map(x => {
    const part = x / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
};

/** @param {Colour} x @param {Colour} y */
export const contrast = (x, y) => {
  const [dark, light] = [luminance(x), luminance(y)].sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
};

const white = /** @type {Colour} */ ([255, 255, 255]);
const ink = /** @type {Colour} */ ([16, 22, 18]);

/** @param {Colour} x @param {Colour} y @returns {Colour} */
const mixed = ([a, b, c], y, part) => [a + (y[0] - a) * part, b + (y[1] - b) * part, c + (y[2] - c) * part];

/** The colour, as much darker or lighter as it takes to be read on the ground. */
export function readable(colour, ground) {
  const isLight = luminance(ground) > 0.5;
  const away = isLight ? ink : white;
  const steps = 40;
  for (let i = 0; i <= steps; ++i) {
    const now = mixed(colour, away, i / steps);
    if (contrast(now, ground) < least) continue;
    for (let j = 0; j <= steps; ++j) {
      const softer = mixed(now, ground, j / steps);
      if (contrast(softer, ground) <= most) return softer;
    }
  }
  return away;
}

const grounds = { light: /** @type {Colour} */ ([243, 245, 242]), dark: [25, 35, 30] };

const names = ['--brand', '--brand-2', '--on-brand', '--lift', '--stripe', '--accent'];

/** White or black: one of them can be read on any colour. */
const onColour = colour => (contrast(colour, white) >= 4.5 ? '#ffffff' : '#000000');
const other = text => (text === '#ffffff' ? '0 0 0' : '255 255 255');

/**
 * Shows a league in its colours; without any it has those of the style sheet.
 * @param {Api.Site | undefined} site
 * @param {boolean} isDark
 */
export function wear(site, isDark) {
  const { style } = document.documentElement;
  const colour = colourOf(site?.colour);
  const second = colourOf(site?.second_colour);
  const wanted = colour
    ? {
        '--brand': textOf(colour),
        '--brand-2': textOf(colour),
        '--on-brand': onColour(colour),
        // What is raised above the colour keeps more distance from what stands on it.
        '--lift': other(onColour(colour)),
        '--stripe': second ? textOf(second) : 'transparent',
        '--accent': textOf(readable(colour, isDark ? grounds.dark : grounds.light))
      }
    : {};
  for (const name of names) {
    if (wanted[name] === undefined) style.removeProperty(name);
    else if (style.getPropertyValue(name) !== wanted[name]) style.setProperty(name, wanted[name]);
  }
}

/** What the front wrote into the page about its league, before anything was asked for. */
export const writtenSite = league => {
  const content = name => document.querySelector(`meta[name="${name}"]`)?.getAttribute('content');
  try {
    return content('league') === league ? JSON.parse(content('site') ?? 'null') : null;
  } catch {
    return null;
  }
};
