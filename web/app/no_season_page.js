// What a division's pages show while it has no fixtures in the season.
import { read } from '../components/data.js';
import { div, el } from '../components/elements.js';
import { texts } from '../components/language.js';
import { empty, heading, linkButton } from '../components/pieces.js';
import { divisionName, lacksSeason } from '../shared/division_heading.js';
import { loadingPage } from '../shared/lazy.js';
import { pyramidPath } from '../shared/league_data.js';
import { nextStep } from '../shared/next_step.js';

/** @param {{where: import('../shared/route.js').Competition}} properties */
export function NoSeasonPage({ where }) {
  const name = divisionName(where);
  const words = texts.fixtures;
  if (name)
    return div({}, heading(name), empty(words.none, words.noneIn(name, where.season), nextStep(where, 'fixtures')));
  const { data, problem } = read(`${pyramidPath(where)}league`);
  if (!data && !problem) return loadingPage();
  const { frame } = texts;
  return div({}, heading(frame.nothing), empty(frame.nowhere, frame.nowhereHelp, linkButton(frame.toStart, '/')));
}

/** @param {any} page It has nothing to show for a division without fixtures. */
export const needsSeason = page => properties => el(lacksSeason(properties.where) ? NoSeasonPage : page, properties);
