// The seasons of a league, the newest first, with who won them.
import { a, button, Component, div, li, p, span, strong, ul } from '../components/elements.js';
import { read, readOnce } from '../components/data.js';
import { divisionHeading } from '../shared/division_heading.js';
import { texts } from '../components/language.js';
import { crest } from '../shared/league_pieces.js';
import { instead } from '../components/pieces.js';
import { readLeague } from '../shared/league_data.js';
import { leaguePath, to } from '../shared/route.js';
import { tiedWith } from '../shared/table_positions.js';
import { texts as seasonTexts } from './texts/seasons.js';
import '../texts/cup.js';

/** Seasons that are read at a time: each is a table of its own. */
const atATime = 12;

/** The teams at the top of a division's table, and what that makes them. */
function leadersOf(table) {
  const words = seasonTexts;
  const first = table?.results > 0 && table.rows[0];
  if (!first) return { teams: [], title: '' };
  const teams = tiedWith(table, first);
  const title = teams.length > 1 ? words.tied : table.complete ? words.champion : words.leads;
  return { teams, title: `${title} · ${words.points(first.points)}` };
}

const winnersOf = cup => ({
  teams: cup?.teams.filter(x => x.team === cup.winner) ?? [],
  title: texts.cup.honours.winner
});

const row = (league, season, isNewest, isCup) => {
  const path = /** @type {const} */ (`${leaguePath({ league, season })}${isCup ? 'cup' : 'table'}`);
  const { teams, title } = (isCup ? winnersOf : leadersOf)((isNewest ? read : readOnce)(path).data);
  return li(
    { key: season },
    a(
      { class: 'season-line', href: to('league', league, season, 'table') },
      strong({ class: 'season-name' }, season),
      teams.length === 1 && crest(teams[0].team, teams[0].name, 30),
      teams.length > 0 &&
        span(
          { class: 'grow' },
          strong({}, teams.map(x => x.name).join(', ')),
          span({ class: 'quiet reference' }, title)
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
    const leagues = readLeague(where.league);
    const missing = instead(leagues, texts.frame.theLeagues, 6);
    if (missing) return div({}, divisionHeading(where, seasonTexts.title), missing);
    const own = leagues.data?.leagues.find(x => x.league === where.league);
    const seasons = [...(own?.seasons ?? [where.season])].reverse();
    return div(
      { class: 'narrow' },
      divisionHeading(where, seasonTexts.title),
      div(
        { class: 'card' },
        ul({ class: 'plain' }, ...seasons.slice(0, shown).map((x, i) => row(where.league, x, i === 0, own?.cup)))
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
            seasonTexts.older
          )
        )
    );
  }
}
