// Start next season: its steps, or why it cannot be started. The page of its undo is below it.
import { buttonRow, hint } from '../components/controls.js';
import { a, Component, el } from '../components/elements.js';
import { instead, notice } from '../components/pieces.js';
import { toLeague } from '../shared/route.js';
import { PartNotice } from '../signed_in/large_league.js';
import { LastChange } from '../signed_in/last_change.js';
import { cupsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { laterSeason } from '../signed_in/league_teams.js';
import { SeasonEnding, unfinishedDivisions } from './season_ending.js';
import { undoButton } from './undo_offer.js';
import { isRemoved, UndoPage } from './undo_page.js';
import { page } from '../signed_in/setup_pieces.js';
import { texts } from './texts/rollover.js';
import { Rollover } from './rollover_steps.js';

export class RolloverPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isConfirming: false };
  }

  content() {
    const { where } = this.props;
    const source = readLeagueSeason(where);
    const season = source.data;
    if (!season) return instead(source, texts.theSeason);
    // The banner above the page leads to the current season.
    if (isRemoved(where)) return null;
    const later = !this.state.isConfirming && laterSeason(season);
    if (later)
      return notice(
        'sign',
        texts.started(later.season),
        texts.startedHelp,
        buttonRow(
          a({ class: 'button main', href: toLeague(later, 'schedule') }, texts.open(later.season)),
          undoButton(where, later.season)
        )
      );
    if (unfinishedDivisions(season).length > 0) return [el(PartNotice, { where }), el(SeasonEnding, { where, season })];
    const cups = cupsOf(season).filter(x => !x.entry.list.complete);
    return [
      cups.length > 0 && hint(texts.unfinishedCups(cups.map(x => x.name))),
      el(Rollover, { where, season, confirming: x => this.setState({ isConfirming: x }) })
    ];
  }

  render({ where }) {
    if (where.rest[0] === 'undo') return el(UndoPage, { where });
    return page(texts.title, this.content(), el(LastChange, {}));
  }
}
