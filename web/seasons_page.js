// The seasons of a league, the newest first, with who won them.
import { a, button, Component, div, li, p, span, strong, ul } from './components/elements.js';
import { read, readOnce } from './components/data.js';
import { divisionHeading } from './division_heading.js';
import { texts } from './components/language.js';
import { crest } from './league_pieces.js';
import { instead } from './components/pieces.js';
import { leaguePath, to } from './route.js';
import { tiedWith } from './table_positions.js';

/** Seasons that are read at a time: each is a table of its own. */
const atATime = 12;

const row = (league, season, isNewest) => {
  const where = { league, season };
  const path = leaguePath(where) + 'table';
  const table = (isNewest ? read : readOnce)(path).data;
  const first = table?.results > 0 && table.rows[0];
  const leaders = first ? tiedWith(table, first) : [];
  const words = texts.seasons;
  return li(
    { key: season },
    a(
      { class: 'season-line', href: to('league', league, season, 'table') },
      strong({ class: 'season-name' }, season),
      leaders.length === 1 && crest(first.team, first.name, 30),
      first &&
        span(
          { class: 'grow' },
          strong({}, leaders.map(x => x.name).join(', ')),
          span(
            { class: 'quiet reference' },
            `${leaders.length > 1 ? words.tied : table.complete ? words.champion : words.leads} · ${words.points(first.points)}`
          )
        )
    )
  );
};

export class SeasonsPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { shown: atATime };
  }

  render({ where }, { shown }) {
    const leagues = read('/v1/leagues');
    const missing = instead(leagues, texts.frame.theLeagues, 6);
    if (missing) return div({}, divisionHeading(where, texts.seasons.title), missing);
    const own = leagues.data.leagues.find(x => x.league === where.league);
    const seasons = [...(own?.seasons ?? [where.season])].reverse();
    return div(
      { class: 'narrow' },
      divisionHeading(where, texts.seasons.title),
      div(
        { class: 'card' },
        ul(
          { class: 'plain' },
          ...seasons.slice(0, shown).map((x, i) => row(where.league, x, i === 0))
        )
      ),
      seasons.length > shown &&
        p(
          {},
          button(
            {
              type: 'button',
              class: 'button',
              onClick: () => this.setState({ shown: shown + atATime })
            },
            texts.seasons.older
          )
        )
    );
  }
}
