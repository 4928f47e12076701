// Settings: the age limits of each division and cup.
import { ageLimitsText } from './age_limits.js';
import {
  action,
  checkField,
  confirmation,
  hint,
  numberField,
  pair,
  panel,
  row,
  rowList,
  textField
} from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { empty, linkButton } from '../components/pieces.js';
import { choiceField, isYoungAge, saveFirstChoices, youngDefault } from '../publishing/choice.js';
import { leagueEntry } from '../shared/league_data.js';
import { deskOf } from '../signed_in/desk.js';
import { send } from '../signed_in/outbox.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { Form, openAfterSave } from '../signed_in/forms.js';
import { competitionsOf } from '../signed_in/league_season.js';
import { texts as registrationTexts } from './texts/registrations.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

const texts = registrationTexts.limits;

/**
 * Properties: `competition`, its desk's `rules`, `done()` and `cancel()`.
 * @extends {Component<{competition: DivisionView, done: Function, cancel: Function, rules: any}>}
 */
class LimitsForm extends Component {
  constructor(properties) {
    super(properties);
    const { competition, rules } = properties;
    const ofAgeGroup = { under: /^U-?(\d+)$/iu.exec(competition.entry.division.age_group)?.[1] };
    const { under, over, cut_off = '' } = rules.age_limits ?? ofAgeGroup;
    const { registration, line_ups } = rules;
    this.state = {
      under: String(under || ''),
      over: String(over || ''),
      cut_off,
      registration,
      line_ups,
      published: youngDefault
    };
  }

  /** Whether the limits are those of young children, and the league has not chosen what visitors see. */
  get needsChoice() {
    return isYoungAge(this.state.under) && !leagueEntry(this.props.competition.where.league)?.published;
  }

  async save() {
    const { where, name } = this.props.competition;
    const { under, over, cut_off, registration, line_ups } = this.state;
    const age_limits = { under: Number(under), over: Number(over), cut_off };
    const chosen =
      this.needsChoice && (await saveFirstChoices([{ league: where.league, published: this.state.published }]));
    if (chosen && !chosen.ok) return chosen;
    return send({
      method: 'PATCH',
      path: `${leaguePath(where)}desk`,
      body: { rules: { age_limits, registration, line_ups } },
      label: texts.editOf(name)
    });
  }

  /** @param {this['props']} properties */
  render({ done, cancel }, values) {
    const field = (name, label, more = {}) => ({
      name,
      label,
      value: values[name],
      change: value => this.setState({ [name]: value }),
      ...more
    });
    const age = (name, label) => numberField(field(name, label, { maxlength: 3, note: texts.emptyNote }));
    return el(
      Form,
      { save: () => this.save(), submit: texts.save, done, cancel },
      pair(age('under', texts.underField), age('over', texts.overField)),
      textField(field('cut_off', texts.cutOff, { type: 'date', note: texts.cutOffNote })),
      this.needsChoice &&
        choiceField({ name: 'published', value: values.published, change: published => this.setState({ published }) }),
      checkField(field('registration', texts.registration)),
      checkField(field('line_ups', texts.lineUps)),
      !values.registration && !values.line_ups && hint(texts.unchecked)
    );
  }
}

/** Properties: `where` and `season`, a LeagueSeason. */
export class AgeLimitsForm extends Component {
  state = { open: '', saved: '' };

  /** @param {import('../signed_in/league_season.js').DivisionView} competition */
  competitionRow(competition) {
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
        { title: name, detail: rules && (ageLimitsText(rules.age_limits) || texts.none) },
        rules &&
          action(texts.edit, toggle, 'small', {
            'aria-label': texts.editOf(name),
            'aria-expanded': String(isOpen)
          })
      ),
      isOpen && rules && panel(el(LimitsForm, { competition, rules, done, cancel: () => this.setState({ open: '' }) }))
    );
  }

  render({ where, season }, { saved }) {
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
