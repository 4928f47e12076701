// Lists a season's divisions and cups, each with a form for some of its match desk's settings.
import { action, confirmation, panel, row, rowList } from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { empty, linkButton } from '../components/pieces.js';
import { toLeague } from '../shared/route.js';
import { deskOf } from './desk.js';
import { openAfterSave } from './forms.js';
import { competitionsOf } from './league_season.js';
import { mayDiscard } from './unsaved.js';

/**
 * @typedef {object} RulesFormProperties
 * @property {import('./league_season.js').DivisionView} competition
 * @property {any} rules The settings of its desk.
 * @property {Function} done
 * @property {Function} cancel
 */

/**
 * Properties: `where`; `season`, a LeagueSeason; the `form`; `summary(rules)`, a line for the list;
 * and `texts`.
 */
export class CompetitionRules extends Component {
  state = { open: '', saved: '' };

  /** @param {import('./league_season.js').DivisionView} competition */
  competitionRow(competition) {
    const { texts, summary, form } = this.props;
    const { name, where } = competition;
    const rules = deskOf(where)?.rules;
    const isOpen = this.state.open === where.league;
    const toggle = event =>
      mayDiscard(event.currentTarget.closest('.card')) &&
      this.setState({ open: isOpen ? '' : where.league, saved: '' });
    const done = () => this.setState({ open: openAfterSave(this.state.open, where.league), saved: texts.saved(name) });
    return div(
      {},
      row(
        { title: name, detail: rules && summary(rules) },
        rules &&
          action(texts.edit, toggle, 'small', {
            'aria-label': texts.editOf(name),
            'aria-expanded': String(isOpen)
          })
      ),
      isOpen && rules && panel(el(form, { competition, rules, done, cancel: () => this.setState({ open: '' }) }))
    );
  }

  render({ where, season, texts }, { saved }) {
    const all = competitionsOf(season).filter(x => x.isCup || x.fixtures.length > 0);
    if (all.length === 0)
      return empty(texts.noCompetitions, texts.noCompetitionsHelp, linkButton(texts.toTeams, toLeague(where, 'teams')));
    return div(
      {},
      confirmation(saved),
      div(
        { class: 'card' },
        p({ class: 'quiet' }, texts.help),
        rowList(
          all,
          x => this.competitionRow(x),
          x => x.where.league
        )
      )
    );
  }
}
