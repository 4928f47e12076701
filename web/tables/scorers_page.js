// Who scores most.
import { a, caption, div, el, span, table, tbody, td, th, thead, tr, unseen } from '../components/elements.js';
import { read } from '../components/data.js';
import { divisionHeading } from '../shared/division_heading.js';
import { column } from './league_table.js';
import { crest } from '../shared/league_pieces.js';
import { empty, instead } from '../components/pieces.js';
import { PageTools } from '../shared/page_tools.js';
import { nextStep } from '../shared/next_step.js';
import { isRemovedName } from '../shared/removed_player.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { texts } from './texts/scorers.js';

export function ScorersPage({ where }) {
  const stats = read(`${leaguePath(where)}stats`);
  const missing = instead(stats, texts.theScorers, 12);
  if (missing) return div({}, divisionHeading(where, texts.title), missing);
  const names = new Map(stats.data.teams.map(x => [x.team, x.name]));
  const scorers = stats.data.top_scorers;
  if (!scorers.length)
    return div({}, divisionHeading(where, texts.title), empty(texts.none, texts.noneHelp, nextStep(where, 'results')));
  const most = Math.max(...scorers.map(x => x.goals));
  // Who has as many goals has the same place.
  /** @param {Api.TopScorer} x */
  const placeOf = x => (isRemovedName(x.player) ? '–' : 1 + scorers.findIndex(y => y.goals === x.goals));
  return div(
    {},
    divisionHeading(where, texts.title, el(PageTools, {})),
    div(
      { class: 'card flush' },
      table(
        { class: 'scorers' },
        caption({ class: 'unseen' }, texts.caption),
        thead(
          {},
          tr(
            {},
            column(['#', texts.place], 'place'),
            th({ scope: 'col' }, texts.player),
            th({ scope: 'col', class: 'bar-cell wide' }, unseen(texts.share)),
            column(texts.penalties, 'n'),
            th({ scope: 'col', class: 'n points' }, texts.goals)
          )
        ),
        tbody(
          {},
          ...scorers.map(x =>
            tr(
              { key: x.player + '/' + x.team },
              td({ class: 'place' }, placeOf(x)),
              th(
                { scope: 'row', class: 'team' },
                div(
                  { class: 'who' },
                  crest(x.team, names.get(x.team) ?? ''),
                  span(
                    {},
                    isRemovedName(x.player)
                      ? span({ class: 'player' }, x.player)
                      : a({ class: 'player', href: toLeague(where, 'player', x.team, x.player) }, x.player),
                    a({ class: 'quiet-link', href: toLeague(where, 'team', x.team) }, names.get(x.team) ?? '')
                  )
                )
              ),
              td(
                { class: 'bar-cell wide' },
                el(
                  'svg',
                  {
                    class: 'goal-bar',
                    viewBox: '0 0 100 6',
                    preserveAspectRatio: 'none',
                    'aria-hidden': 'true'
                  },
                  el('rect', { width: (100 * x.goals) / most, height: 6, rx: 1 })
                )
              ),
              td({ class: 'n' }, x.penalties || '–'),
              td({ class: 'n points' }, x.goals)
            )
          )
        )
      )
    )
  );
}
