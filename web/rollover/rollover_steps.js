// The steps of a rollover: the teams of every division, the dates, a draft of the fixtures, and one
// confirmation for the whole league.
import { action, buttonRow, hint, problem, selectField, textField } from '../components/controls.js';
import { Component, details, div, el, p, summary } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead, notice } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { OpenEntries } from '../entries/admin/rollover_note.js';
import { refreshLeagueList } from '../shared/league_data.js';
import { note } from '../signed_in/audience.js';
import { ask, send } from '../signed_in/outbox.js';
import { mayDiscard, unsaved } from '../signed_in/unsaved.js';
import { go, toLeague } from '../shared/route.js';
import { calendarFields } from '../calendar/calendar_form.js';
import { DraftSummary } from '../setup/draft_summary.js';
import { Form } from '../signed_in/forms.js';
import { seasonPath } from '../signed_in/league_season.js';
import { today } from '../signed_in/weeks.js';
import { saveGround } from '../teams/team_commands.js';
import {
  draftNextSeason,
  fitted,
  groundsWithClubClosures,
  plannedTeams,
  playing,
  proposedCalendar
} from './rollover_calendar.js';
import { mostIssues, RolloverTeams } from './rollover_teams.js';
import { Editing, inTurn, refused, showFromTop } from '../signed_in/setup_pieces.js';
import { texts as calendarTexts } from '../calendar/texts/calendar.js';
import { texts } from './texts/rollover.js';
import { texts as setupTexts } from '../setup/texts/setup.js';
import { usualMeetings } from '../shared/result_rules.js';

/** The most divisions that the server drafts together. */
const mostDrafted = 64;

/** @typedef {{where: any, season: Api.LeagueSeason, confirming: Function}} RolloverProperties */

/**
 * Properties: `where`; `season`, a LeagueSeason that is over; `confirming(isConfirming)`.
 * @extends {Component<RolloverProperties>}
 */
export class Rollover extends Component {
  constructor(properties) {
    super(properties);
    /** @type {Api.Placement[]} Those of the entry forms, which are not the secretary's own changes. */
    this.entered = [];
    this.state = {
      step: 0,
      request: { next_season: '', placements: [] },
      plan: /** @type {Api.RolloverPlan} */ (/** @type {unknown} */ (null)),
      /** The fields of the calendar that the secretary has changed. */
      dates: {},
      /** How often teams will meet, by division, where the secretary has chosen it. */
      meetings: {},
      draft: /** @type {Api.ScheduleDraft} */ (/** @type {unknown} */ (null)),
      /** Says what became of the choices of an earlier attempt. */
      earlier: '',
      busy: '',
      wrong: '',
      isDone: false
    };
  }

  componentDidMount() {
    this.begin();
  }

  /** Starts from the entry forms, and from the choices of an attempt that was undone. */
  async begin() {
    const path = /** @type {const} */ (`${seasonPath(this.props.where)}/rollover/choices`);
    const choices = await ask({ method: 'GET', path });
    if (!choices.ok) return this.setState({ wrong: choices.body.detail });
    const { next_season, placements, fixtures, start, end } = choices.body;
    const meetings = Object.fromEntries(fixtures.filter(x => x.meetings > 0).map(x => [x.league, x.meetings]));
    // The page itself saves dates in the calendar, which the undo keeps.
    this.setState({ meetings, dates: { ...(start && { start }), ...(end && { end }) } });
    const outcome = await this.preview({ next_season, placements });
    if (outcome.ok && !next_season) this.entered = placements;
    const origin = next_season ? texts.remembered : texts.fromEntries;
    if (outcome.ok) return this.setState({ earlier: placements.length > 0 ? origin : '' });
    if (placements.length === 0) return this.setState({ wrong: outcome.body.detail });
    this.setState({ earlier: texts.notRemembered(outcome.body.detail) });
    return this.show({ next_season });
  }

  hasOwnPlacements() {
    return JSON.stringify(this.state.request.placements) !== JSON.stringify(this.entered);
  }

  reset() {
    this.setState({ earlier: this.entered.length > 0 ? texts.fromEntries : '' });
    this.show({ placements: this.entered });
  }

  /** Previews a changed request, and keeps it if the server accepts it. */
  async preview(change) {
    const request = { ...this.state.request, ...change };
    const path = /** @type {const} */ (`${seasonPath(this.props.where)}/rollover/preview`);
    const outcome = await ask({ method: 'POST', path, body: request });
    if (outcome.ok) this.setState({ request, plan: outcome.body, draft: null, wrong: '' });
    return outcome;
  }

  async show(change) {
    const outcome = await this.preview(change);
    if (!outcome.ok) this.setState({ wrong: outcome.body.detail });
  }

  goTo(step, more = {}) {
    this.setState({ step, wrong: '', ...more }, showFromTop);
  }

  proposal() {
    const next = { ...this.props.where, season: this.state.plan.next_season };
    return read(`${seasonPath(next)}/calendar/proposal`);
  }

  /** The plan, with the chosen numbers of meetings. */
  planned() {
    const { plan, meetings } = this.state;
    /** @param {Api.RolloverPlan_Entry} x */
    const rulesOf = x => ({ ...x.rules, meetings: meetings[x.league] ?? usualMeetings(x.rules) });
    return { ...plan, divisions: plan.divisions.map(x => ({ ...x, rules: rulesOf(x) })) };
  }

  /** @param {Api.RolloverPlan_Entry} entry */
  meetingsField({ league, name, rules }) {
    return selectField({
      label: texts.meetingsIn(name),
      name: `meetings-${league}`,
      value: String(rules.meetings),
      options: setupTexts.howOften.map((x, i) => [String(i + 1), x]),
      change: x => this.setState({ meetings: { ...this.state.meetings, [league]: Number(x) } })
    });
  }

  /** @returns {Api.Calendar} */
  calendar() {
    const { data } = this.proposal();
    const { season } = this.props;
    return (
      data && { .../** @type {Api.Calendar} */ (proposedCalendar(season, data, this.planned())), ...this.state.dates }
    );
  }

  draft() {
    return draftNextSeason(this.props.season, this.planned(), this.calendar());
  }

  async draftAgain() {
    this.setState({ busy: 'draft', wrong: '' });
    const outcome = await this.draft();
    this.setState({
      busy: '',
      ...(outcome.ok ? { draft: outcome.body } : { wrong: outcome.body.detail })
    });
  }

  async confirm() {
    const { where, confirming } = this.props;
    const { request, plan, draft } = this.state;
    const { next_season, fingerprint } = plan;
    const label = texts.title;
    const calendar = draft && fitted(this.calendar(), plan);
    const fixtures = (draft?.lists ?? []).map(x => ({
      league: x.league,
      fixtures: x.fixtures,
      meetings: this.state.meetings[x.league]
    }));
    this.setState({ busy: 'confirm', wrong: '' });
    confirming(true);
    const outcome = await inTurn([
      // Somebody else may have started the season meanwhile, and its calendar must then stay.
      async () => {
        const path = /** @type {const} */ (`${seasonPath(where)}/rollover/preview`);
        const now = await ask({ method: 'POST', path, body: request });
        const isSame = now.body.fingerprint === fingerprint && !now.body.issues.some(x => x.blocks);
        if (now.ok && !isSame) this.goTo(0, { plan: now.body, draft: null });
        return !now.ok || isSame ? now : refused(texts.planChanged);
      },
      async () => {
        const path = /** @type {const} */ (`${seasonPath({ ...where, season: next_season })}/calendar`);
        return !calendar ? undefined : send({ method: 'PUT', path, body: { calendar }, label });
      },
      ...groundsWithClubClosures(this.props.season, calendar?.start ?? today()).map(
        x => () => saveGround(where, x, { closed: x.closed, closed_pitches: x.closed_pitches })
      ),
      () => {
        const body = { ...request, next_season, fingerprint, fixtures };
        const path = /** @type {const} */ (`${seasonPath(where)}/rollover`);
        return send({ method: 'POST', path, body, label });
      }
    ]);
    refreshLeagueList();
    if (!outcome.ok) {
      confirming(false);
      return this.setState({ busy: '', wrong: outcome.body.detail });
    }
    const next = { league: playing(plan)[0].league, season: next_season };
    return this.setState({ isDone: true }, () => this.isGone || go(toLeague(next, 'schedule')));
  }

  componentWillUnmount() {
    this.isGone = true;
  }

  seasonName() {
    const { plan, wrong } = this.state;
    const draw = (values, change) =>
      el(
        Form,
        { save: () => this.preview(values), submit: texts.useName },
        textField({
          label: texts.seasonName,
          name: 'next_season',
          required: true,
          autocapitalize: 'none',
          value: values.next_season,
          change: next_season => change({ next_season: next_season.replace('/', '-').trim() }),
          note: note(texts.seasonNameHelp)
        })
      );
    return details(
      { class: 'card', open: Boolean(wrong && !plan) || undefined },
      summary({}, plan ? texts.seasonIs(plan.next_season) : texts.seasonName),
      el(Editing, {
        initial: { next_season: plan?.next_season ?? '' },
        draw,
        key: plan?.next_season
      })
    );
  }

  teamsStep() {
    const { plan, request, wrong, busy, earlier } = this.state;
    if (!plan)
      return wrong
        ? [
            notice(
              'bad',
              texts.noPreview,
              wrong,
              action(texts.retry, () => this.begin())
            ),
            this.seasonName()
          ]
        : instead({}, texts.theSeason);
    const blocking = plan.issues.filter(x => x.blocks);
    const isDrafted = playing(plan).length <= mostDrafted;
    const proceed = () =>
      mayDiscard(document.querySelector('.rollover-teams')) && (isDrafted ? this.goTo(1) : this.confirm());
    const start = busy ? texts.confirming : texts.confirm(plan.next_season);
    return [
      problem(wrong),
      p({ class: 'quiet setup-lead' }, texts.teamsHelp),
      earlier && hint(earlier),
      el(OpenEntries, { where: this.props.where }),
      el(RolloverTeams, {
        season: this.props.season,
        plan,
        placements: request.placements,
        place: placements => this.preview({ placements })
      }),
      this.seasonName(),
      blocking.length > 0 &&
        p(
          { class: 'bad-words setup-lead' },
          blocking
            .slice(0, mostIssues)
            .map(x => phraseText(x.phrase, x.text))
            .join(' ')
        ),
      !isDrafted && hint(texts.basicFixtures, ' ', texts.cannotBeUndone),
      buttonRow(
        action(isDrafted ? texts.toDates : start, proceed, 'main', { disabled: blocking.length > 0 || Boolean(busy) }),
        this.hasOwnPlacements() && action(texts.reset, () => this.reset())
      )
    ];
  }

  datesStep() {
    const { plan, dates } = this.state;
    const calendar = this.calendar();
    if (!calendar) return instead(this.proposal(), calendarTexts.theCalendar);
    return div(
      { class: 'card stack' },
      p({ class: 'quiet' }, texts.datesHelp),
      el(
        Form,
        {
          save: () => this.draft(),
          done: draft => this.goTo(2, { draft }),
          submit: setupTexts.draft.make
        },
        ...playing(this.planned()).map(x => this.meetingsField(x)),
        calendarFields({
          calendar,
          teams: plannedTeams(plan),
          divisions: playing(plan),
          change: fields => this.setState({ dates: { ...dates, ...fields } })
        })
      ),
      buttonRow(action(setupTexts.draft.back, () => this.goTo(0)))
    );
  }

  fixturesStep() {
    const { plan, draft, busy, wrong } = this.state;
    const disabled = { disabled: Boolean(busy) };
    const words = setupTexts.draft;
    const start = busy === 'confirm' ? texts.confirming : texts.confirm(plan.next_season);
    return el(
      DraftSummary,
      { draft, divisions: plan.divisions },
      p({ class: 'quiet' }, texts.cannotBeUndone),
      problem(wrong),
      buttonRow(
        action(start, () => this.confirm(), 'main', disabled),
        action(busy === 'draft' ? words.making : words.again, () => this.draftAgain(), '', disabled),
        action(words.back, () => this.goTo(1), '', disabled)
      )
    );
  }

  /** @param {this['props']} _ */
  render(_, { step, dates, isDone, plan }) {
    const hasChanges = step > 1 || this.hasOwnPlacements() || Object.keys(dates).length > 0;
    return div(
      unsaved(hasChanges && !isDone),
      (!plan || playing(plan).length <= mostDrafted) &&
        p({ class: 'summary-line setup-lead' }, texts.step(step + 1, texts.steps[step])),
      div({ key: step }, [this.teamsStep, this.datesStep, this.fixturesStep][step].call(this))
    );
  }
}
