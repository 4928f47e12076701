// Deductions, awarded matches, suspensions, fines, withdrawals and mergers, across all competitions.
import { action, confirmation, problem } from '../components/controls.js';
import { a, Component, div, el, li, p, strong, ul } from '../components/elements.js';
import { card, empty, heading, instead } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { reasonOf } from '../shared/match_reason.js';
import { isByGoals, isStruck } from '../shared/match_rules.js';
import { deskOf } from '../signed_in/desk.js';
import { send } from '../signed_in/outbox.js';
import { localDate } from '../shared/league_time.js';
import { leaguePath, mayLeave, toLeague } from '../shared/route.js';
import { dayOfSeason } from '../shared/words.js';
import { AwardForm, FineForm, PointsForm, SuspensionForm } from './discipline_forms.js';
import { openAfterSave } from '../signed_in/forms.js';
import { HistoryEntry, readHistory } from '../history/history_entry.js';
import { line, matchesOf, outcomeOf, titleOf } from '../fixtures/league_matches.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { WithdrawalForm } from '../decisions/decision_forms.js';
import { MergerForm } from '../decisions/merger_form.js';
import { teamNameIn } from './former_teams.js';
import { texts } from './texts/discipline.js';
import { administers, managedCompetitions } from '../signed_in/committee.js';
import { countsInTable } from '../shared/result_rules.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/** By the name of their texts. */
const forms = {
  points: PointsForm,
  award: AwardForm,
  suspension: SuspensionForm,
  fine: FineForm,
  withdrawal: WithdrawalForm,
  merger: MergerForm
};

const secretaryForms = ['points', 'award', 'suspension'];

/**
 * @param {DivisionView} division
 * @param {string} team
 */
const idOf = (division, team) => `${division.where.league}/${team}`;
/** @param {DivisionView} division */
const rulesOf = division => division.entry.list.rules;
const dateOf = x => x.date && dayOfSeason(x.date);

/**
 * @param {DivisionView[]} divisions
 * @returns {import('./discipline_form.js').PlayingTeam[]}
 */
const playingTeams = divisions =>
  divisions.flatMap(division =>
    division.teams
      .filter(({ team }) => !isStruck({ home: team, away: team }, rulesOf(division)))
      .filter(({ team }) => !rulesOf(division).withdrawn.some(x => x.team === team))
      .map(({ team, name }) => ({ id: idOf(division, team), team, name, division }))
      .sort((x, y) => x.name.localeCompare(y.name))
  );

const hasGroups = division => division.entry.list.cup?.format.rounds.some(x => x.groups);

/**
 * The teams that a form offers. A cup's walkovers and withdrawals are entered on the cup's page,
 * which shows their consequences.
 * @param {DivisionView[]} competitions
 */
function teamsFor(form, competitions) {
  const all = playingTeams(competitions);
  const isFirst = x => all.find(y => y.team === x.team) === x;
  const inCups = { suspension: () => true, points: x => hasGroups(x.division), fine: isFirst };
  return all.filter(x => !x.division.isCup || inCups[form]?.(x));
}

const row = (title, detail, button) =>
  li({ class: 'row' }, div({ class: 'grow' }, strong({}, title), p({ class: 'quiet' }, detail)), button);

const listed = (title, rows, ...more) =>
  rows.length > 0 && card(title, ul({ class: 'rows in-force' }, ...rows), ...more);

export class DisciplinePage extends Component {
  /** "?withdraw=DIVISION/TEAM" opens that form for a team. */
  state = {
    key: 0,
    ...(this.props.where.query.has('withdraw') && {
      form: 'withdrawal',
      preset: { team: this.props.where.query.get('withdraw') }
    })
  };

  open(form, preset) {
    if (!mayLeave()) return;
    // A new key gives a form that is already open its new preset.
    this.setState({ form, preset, key: this.state.key + 1, saved: '', refused: '' });
    scrollTo(0, 0);
  }

  pointRows(division, place) {
    const words = texts.points;
    const decided = rulesOf(division).adjustments.filter(x => x.cause !== 'SPLIT_HALVING');
    return decided.map(x => {
      const name = division.names.get(x.team);
      const net = decided.reduce((sum, y) => sum + (y.team === x.team ? y.points : 0), 0);
      const preset = {
        team: idOf(division, x.team),
        direction: 'give',
        count: String(Math.min(-x.points, -net))
      };
      return row(
        words.line(name, Math.abs(x.points), x.points < 0),
        line(x.reason, dateOf(x), place),
        x.points < 0 &&
          net < 0 &&
          action(words.restore, () => this.open('points', preset), 'small', {
            'aria-label': words.restoreOf(name)
          })
      );
    });
  }

  /**
   * @param {any} division
   * @param {Api.Suspension} suspension
   */
  async lift(division, { team, player, name, number, carried_from }) {
    const words = texts.suspension;
    if (!confirm(words.confirmLift(name))) return;
    const outcome = await send({
      method: 'POST',
      path: `${leaguePath(division.where)}suspensions`,
      body: { team, player, name, number, carried_from, matches: 0 },
      label: words.liftOf(name)
    });
    this.setState({
      saved: outcome.ok ? words.lifted(name) : '',
      refused: outcome.ok ? '' : outcome.body.detail
    });
  }

  suspensionRows(division, place) {
    const words = texts.suspension;
    // One from another competition is listed there.
    const incurredHere = (deskOf(division.where)?.suspensions ?? []).filter(x => !x.league);
    return incurredHere.map(x =>
      row(
        words.line(x.name, teamNameIn(division, x.team)),
        line(
          words.left(x.left, x.matches),
          phraseText(x.phrase, x.reason),
          x.carried_from?.length > 0 && words.carried(x.carried_from[0].split('/')[0]),
          x.team_left ? words.teamLeft : place
        ),
        action(words.lift, () => this.lift(division, x), 'small', {
          'aria-label': words.liftOf(x.name)
        })
      )
    );
  }

  /** @param {DivisionView[]} divisions */
  inForce(divisions) {
    const { where } = this.props;
    /** @param {DivisionView} division */
    const placeOf = division => (divisions.length > 1 ? division.name : '');
    const ofAll = rowsOf => divisions.flatMap(x => rowsOf(x, placeOf(x)));
    const awarded = matchesOf(divisions).filter(
      ({ match, division }) =>
        match.score &&
        !isByGoals(match.score) &&
        match.cause !== 'TEAM_WITHDREW' &&
        (match.tie > 0 || countsInTable(match, rulesOf(division)))
    );
    const { finePages = 1 } = this.state;
    const pages = readHistory(where, { kinds: 'FINE' }, finePages);
    /** @param {ReturnType<typeof readHistory>} sources */
    const historyRows = sources =>
      sources
        .flatMap(x => x.data?.entries ?? [])
        .filter(x => x.state !== 'UNDONE' && !x.undoes)
        .map(entry =>
          el(HistoryEntry, { key: entry.id, entry, context: [dayOfSeason(localDate(Number(entry.time_ms)))] })
        );
    const lists = [
      listed(texts.decisions, historyRows(readHistory(where, { kinds: 'TEAM_DECISION' }, 1))),
      listed(
        texts.points.list,
        ofAll((x, place) => this.pointRows(x, place))
      ),
      listed(
        texts.suspension.list,
        ofAll((x, place) => this.suspensionRows(x, place))
      ),
      listed(
        texts.award.list,
        awarded.map(x =>
          row(
            titleOf(x),
            line(outcomeOf(x), reasonOf(x.match, x.division.entry.list), dateOf(x.match), placeOf(x.division))
          )
        )
      ),
      listed(
        texts.withdrawal.list,
        ofAll((division, place) =>
          rulesOf(division).withdrawn.map(x =>
            row(
              division.names.get(x.team),
              line(!division.isCup && texts.withdrawal.line(x.results_stand), x.reason, dateOf(x), place)
            )
          )
        )
      ),
      listed(texts.fine.list, historyRows(pages), a({ href: toLeague(where, 'money') }, texts.fine.totals)),
      pages.at(-1)?.data?.next && action(texts.fine.older, () => this.setState({ finePages: finePages + 1 }))
    ];
    if (!lists.some(Boolean)) return empty(texts.nothing, texts.nothingYet);
    return div({}, ...lists, a({ href: toLeague(where, 'history') }, texts.toHistory));
  }

  render({ where }, { form, preset, key, saved, refused }) {
    const season = readLeagueSeason(where);
    const missing = instead(season, texts.theLeague);
    if (missing) return div({ class: 'middle' }, heading(texts.title), missing);
    const divisions = managedCompetitions(season.data).filter(x => x.isCup || x.fixtures.length > 0);
    const offered = (administers(where) ? Object.keys(forms) : secretaryForms).filter(
      x => divisions.some(y => !y.isCup) || teamsFor(x, divisions).length > 0
    );
    return div(
      { class: 'middle' },
      heading(texts.title),
      confirmation(saved),
      problem(refused),
      form
        ? card(
            texts[form].title,
            el(forms[form], {
              key,
              preset,
              teams: teamsFor(form, divisions),
              season: season.data,
              done: sentence => this.setState({ form: openAfterSave(this.state.form, form), saved: sentence }),
              cancel: () => this.setState({ form: '' })
            })
          )
        : div(
            { class: 'discipline-actions' },
            ...offered.map(x =>
              action(texts[x].open, () => this.open(x), ['withdrawal', 'merger'].includes(x) ? 'danger' : '')
            )
          ),
      this.inForce(divisions)
    );
  }
}
