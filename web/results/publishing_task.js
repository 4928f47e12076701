// The task of choosing what visitors see of young children's competitions.
import { action } from '../components/controls.js';
import { linkButton } from '../components/pieces.js';
import { saveChoices, youngDefault } from '../publishing/choice.js';
import { texts } from '../publishing/texts/publishing.js';
import { presentCompetitions, youngCompetitions } from '../publishing/young_competitions.js';
import { toLeague } from '../shared/route.js';
import { task } from './tasks.js';

/** Competitions that the task names. */
const mostNamed = 6;

/**
 * @param {import('../shared/route.js').Competition} where
 * @param {Api.LeagueSeason} season
 */
export function publishingTask(where, season) {
  const young = youngCompetitions(where, season);
  const open = presentCompetitions(where).filter(x => young.has(x.league) && !x.published);
  if (open.length === 0) return null;
  const names = open.slice(0, mostNamed).map(x => x.name);
  if (open.length > mostNamed) names.push(texts.andMore(open.length - mostNamed));
  const hide = () => saveChoices(open.map(({ league }) => ({ league, published: youngDefault })));
  return task(
    'publishing',
    texts.prompt,
    `${texts.rule} ${texts.stillPublished(names)}`,
    action(texts.hideResults, hide, 'main'),
    linkButton(texts.review, toLeague(where, 'site'))
  );
}
