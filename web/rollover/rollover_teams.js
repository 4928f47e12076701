// The first step of a rollover: next season's divisions, and the secretary's changes to them.
import { action, buttonRow, hint, problem, row, selectField, textField } from '../components/controls.js';
import { a, classes, Component, div, el, h2, li, section, span, ul } from '../components/elements.js';
import { notice } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { leagueEntry } from '../shared/league_data.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { toLeague } from '../shared/route.js';
import { ordinal } from '../shared/words.js';
import { Form, openAfterSave } from '../signed_in/forms.js';
import { DivisionFinder } from '../signed_in/large_league.js';
import { longestName } from '../setup/pasted_teams.js';
import { Editing, InlineEditor, publishedName } from '../signed_in/setup_pieces.js';
import { clubMateNotices } from './club_mates.js';
import { relegatedTeams } from './relegated_teams.js';
import { texts } from './texts/rollover.js';

const tagColours = { PROMOTED: 'good', JOINS: 'good', RELEGATED: 'bad', LEAVES: 'bad' };

/** A large league's blocking issues come first, and the rest are only counted. */
export const mostIssues = 20;

const moveOrder = ['RELEGATED', 'PROMOTED', 'MOVED', 'JOINS', 'STAYS'];

const newcomersFirst = (x, y) => moveOrder.indexOf(x.move) - moveOrder.indexOf(y.move) || x.position - y.position;

/**
 * Whether a Placement is about a PlannedTeam. A new team has only its name.
 * @param {Api.PlannedTeam} team
 */
const isAbout = (placement, team) =>
  placement.team
    ? placement.team === team.from_team && placement.from_league === team.from_league
    : team.move === 'JOINS' && placement.name === team.name;

/**
 * @param {Api.RolloverIssue} issue
 * @param {string} season
 */
const issueNotice = (issue, season) =>
  notice(
    issue.blocks ? 'bad' : 'warn',
    issue.blocks ? texts.blocked : texts.check,
    phraseText(issue.phrase, issue.text),
    issue.kind === 'UNDECIDED_TIE' &&
      a({ class: 'button', href: toLeague({ league: issue.league, season }, 'table') }, texts.openTable),
    issue.kind.startsWith('PLAY_OFF_') &&
      leagueEntry(issue.league) &&
      a({ class: 'button', href: toLeague({ league: issue.league, season }, 'fixtures') }, texts.openPlayOff)
  );

/**
 * @typedef {{place: Function, plan: Api.RolloverPlan, placements: any[],
 *   season: Api.LeagueSeason & {focus?: string}}} RolloverTeamsProperties
 */

/**
 * Properties: `season`, the LeagueSeason; `plan`, the RolloverPlan; `placements`; and
 * `place(placements)`, which previews them and gives the outcome.
 * @extends {Component<RolloverTeamsProperties>}
 */
export class RolloverTeams extends Component {
  constructor(properties) {
    super(properties);
    this.state = { form: '', wrong: '' };
  }

  open(form) {
    if (mayDiscard(document.querySelector('.rollover-teams'))) this.setState({ form });
  }

  /** The open form. `placementsOf(values)` gives all placements after it. */
  form(initial, submit, placementsOf, fields) {
    const { form: own } = this.state;
    const close = () => this.setState({ form: openAfterSave(this.state.form, own) });
    const draw = (values, change) =>
      el(
        Form,
        { save: () => this.props.place(placementsOf(values)), done: close, cancel: close, submit },
        ...fields(values, change)
      );
    return el(InlineEditor, {}, el(Editing, { initial, draw }));
  }

  nameField(label, values, change) {
    return textField({
      label,
      name: 'team-name',
      required: true,
      maxlength: Math.max(longestName, values.name.length),
      value: values.name,
      change: name => change({ name }),
      note: publishedName()
    });
  }

  /**
   * @param {Api.PlannedTeam} team
   * @param {string} league
   */
  changeForm(team, league) {
    const { plan, placements } = this.props;
    const placementsOf = ({ to_league, name }) => {
      const others = placements.filter(x => !isAbout(x, team));
      const isNew = team.move === 'JOINS' && placements.some(x => !x.team && isAbout(x, team));
      if (isNew) return to_league ? [...others, { name: name.trim(), to_league }] : others;
      const { from_league, from_team } = team;
      return [...others, { from_league, team: from_team, name: name.trim(), to_league }];
    };
    return this.form({ to_league: league, name: team.name }, texts.apply, placementsOf, (values, change) => [
      selectField({
        label: texts.playsIn(team.name),
        name: 'division',
        value: values.to_league,
        options: [...plan.divisions.map(x => [x.league, x.name]), ['', texts.leaves]],
        change: to_league => change({ to_league })
      }),
      values.to_league && this.nameField(texts.rename, values, change)
    ]);
  }

  /**
   * @param {Api.PlannedTeam} team
   * @param {string} league
   */
  team(team, league) {
    const id = `team ${team.from_league} ${team.from_team} ${team.name}`;
    const isOpen = this.state.form === id;
    const from = this.props.season.league.divisions.find(x => x.league === team.from_league);
    return li(
      { key: id },
      row(
        {
          title: team.name,
          detail: from && team.position > 0 && texts.finished(ordinal(team.position), from.name)
        },
        texts.moves[team.move] && span({ class: classes('tag', tagColours[team.move]) }, texts.moves[team.move]),
        !isOpen &&
          action(texts.change, () => this.open(id), 'small', {
            'aria-label': texts.changeLabel(team.name)
          })
      ),
      isOpen && this.changeForm(team, league)
    );
  }

  division({ league, name, teams }) {
    const id = `add ${league}`;
    const placementsOf = values => [...this.props.placements, { name: values.name.trim(), to_league: league }];
    return section(
      { class: 'card', key: league, 'aria-label': name },
      h2({}, texts.division(name, teams.length)),
      ul({ class: 'rows' }, ...[...teams].sort(newcomersFirst).map(x => this.team(x, league))),
      this.state.form === id
        ? this.form({ name: '' }, texts.add, placementsOf, (values, change) => [
            this.nameField(texts.newTeam, values, change)
          ])
        : buttonRow(
            action(texts.addTeam, () => this.open(id), 'small', {
              'aria-label': texts.addTeamTo(name)
            })
          )
    );
  }

  /**
   * @param {Api.PlannedTeam} team
   * @param {string} to_league
   */
  async sendDown(team, to_league) {
    const { placements, place } = this.props;
    const { from_league, from_team } = team;
    const placement = { ...placements.find(x => isAbout(x, team)), from_league, team: from_team, to_league };
    const outcome = await place([...placements.filter(x => !isAbout(x, team)), placement]);
    this.setState({ wrong: outcome.ok ? '' : outcome.body.detail });
  }

  /** @param {this['props']} properties */
  render({ plan, season }) {
    const hidden = plan.issues.length - mostIssues;
    const issues = hidden > 0 ? [...plan.issues].sort((x, y) => Number(y.blocks) - Number(x.blocks)) : plan.issues;
    const divisions = plan.divisions.map(x => ({ ...x, age_group: leagueEntry(x.from_league)?.age_group ?? '' }));
    const draw = shown => shown.map(x => this.division(x));
    return div(
      { class: 'rollover-teams' },
      issues.slice(0, mostIssues).map(x => issueNotice(x, season.season)),
      hidden > 0 && hint(texts.moreIssues(hidden)),
      clubMateNotices(plan, season).slice(0, mostIssues),
      relegatedTeams(plan, season.league.divisions, (team, league) => this.sendDown(team, league)),
      problem(this.state.wrong),
      el(DivisionFinder, { divisions, first: season.focus, draw }),
      plan.leaving.length > 0 &&
        section(
          { class: 'card', 'aria-label': texts.leaving },
          h2({}, texts.leaving),
          ul({ class: 'rows' }, ...plan.leaving.map(x => this.team(x, '')))
        )
    );
  }
}
