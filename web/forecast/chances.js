// How a forecast's chances are written and coloured.
import { number } from '../components/formats.js';
import { loadStyle } from '../components/load_style.js';
import { texts } from './texts/forecast.js';

loadStyle('/page/forecast/forecast.css');

/**
 * "34%". Never 0% or 100%, which a simulation cannot prove.
 * @param {number} x
 */
export const percent = x =>
  x < 0.001
    ? texts.percent('<' + number(0.1))
    : x > 0.999
      ? texts.percent('>' + number(99.9))
      : texts.percent(x < 0.01 || x > 0.99 ? number(Math.round(1000 * x) / 10) : Math.round(100 * x));

/**
 * The class by which the style sheet colours a chance: "heat-0" to "heat-10".
 * @param {number} x
 */
export const heat = x => 'heat-' + Math.round(10 * Math.sqrt(x));
