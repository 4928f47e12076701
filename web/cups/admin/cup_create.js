// Create cup: a name, the teams and who plays are enough. Everything else has a default.
import { pair, problem, textField } from '../../components/controls.js';
import { Component, details, div, el, p, summary } from '../../components/elements.js';
import { stageName } from '../../shared/cup_words.js';
import { send } from '../../signed_in/outbox.js';
import { today } from '../../signed_in/weeks.js';
import { go } from '../../shared/route.js';
import { dayOfSeason } from '../../shared/words.js';
import { cupPath, freePlaces, sizeOf } from './cup_data.js';
import { kickOffOn, proposeDates } from './cup_dates.js';
import { furtherOptions } from './cup_options.js';
import { placesField, toNewCup } from './cup_places.js';
import {
  askedAboutCup,
  cupKey,
  datesOfCup,
  formatOf,
  saveWhoPlays,
  timeZoneOf,
  usualAnswers,
  withDates
} from './cup_plan.js';
import { chosenEntrants, cupTeamsField, inSeedingOrder, leagueEntrants, teamRefs } from './cup_teams_field.js';
import { Form } from '../../signed_in/forms.js';
import { competitionsOf, cupsOf } from '../../signed_in/league_season.js';
import { answersOf, whoPlaysFields } from '../../publishing/who_plays.js';
import { Preview } from '../../fixtures/preview.js';
import { publishedName } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';

/** @import { LeagueTeam } from '../../signed_in/league_teams.js' */
/** @import { Answers } from './cup_plan.js' */

const words = texts.creation;

/** @typedef {{teams: LeagueTeam[], season: Api.LeagueSeason, calendar: Api.Calendar}} CreateCupFormProperties */

/**
 * Properties: `season`, the LeagueSeason; its `teams`, a list of LeagueTeam; its `calendar`.
 * @extends {Component<CreateCupFormProperties>}
 */
export class CreateCupForm extends Component {
  constructor(properties) {
    super(properties);
    /** Only what was changed, so that teams that are still loading are ticked too. */
    this.state = { edits: /** @type {Record<string, any>} */ ({}) };
    /** @type {Preview<Api.Cup>} */
    this.preview = new Preview(() => this.setState({}));
    /** @type {Api.Cup | null} The latest preview that succeeded. It stays in view while the next one loads. */
    this.cup = null;
  }

  get listed() {
    return leagueEntrants(this.props.teams);
  }

  /** @returns {import('./cup_plan.js').Answers} */
  get answers() {
    const ticked = this.listed.filter(x => !x.member?.isWithdrawn).map(x => x.id);
    return { ...usualAnswers, ticked, ...this.state.edits };
  }

  entrants(answers) {
    return inSeedingOrder(chosenEntrants(this.listed, answers, this.props.season), answers);
  }

  /**
   * @param {string[]} ticked
   * @param {number} count
   */
  proposal(ticked, count) {
    const { season, calendar } = this.props;
    const matches = competitionsOf(season)
      .flatMap(x => x.fixtures)
      .filter(x => ticked.includes(x.home) || ticked.includes(x.away));
    const taken = cupsOf(season)
      .filter(x => x.teams.some(y => ticked.includes(y.team)))
      .flatMap(x => x.entry.list.cup.format.rounds.flatMap(y => y.dates));
    return proposeDates({ calendar, taken, matches, after: today() }, count);
  }

  /**
   * A date for each of `datesOfCup`.
   * @param {Answers} answers
   * @param {Api.Cup} cup
   */
  dates(answers, cup) {
    return this.proposal(answers.ticked, datesOfCup(cup).length).map((x, i) => answers.dates[i] ?? x);
  }

  /**
   * @param {Answers} answers
   * @param {string} date
   */
  timeOn(answers, date) {
    const { season, calendar } = this.props;
    const matches = competitionsOf(season).flatMap(x => x.fixtures);
    return answers.time ?? kickOffOn(calendar, matches, date);
  }

  /**
   * The cup.create. Without `cup`, its preview, which tells how many dates the rounds need.
   * @param {Answers} answers
   * @param {Api.Cup & {code: string, detail: string, field: string, status: number, title: string, type: string}} [cup]
   */
  creation(answers, cup) {
    const { season } = this.props;
    const name = cup ? answers.name.trim() : words.example;
    const where = { league: cup ? this.keyOf(answers) : cupKey(season, ''), season: season.season };
    const entrants = this.entrants(answers);
    const format = formatOf(answers, entrants);
    const timeOn = date => this.timeOn(answers, date);
    const schedule = cup
      ? { format: withDates(/** @type {Api.CupFormat} */ (format), cup, this.dates(answers, cup), timeOn) }
      : { format, start: today() };
    const rules = { time_zone: timeZoneOf(season) };
    return {
      path: cupPath(where),
      body: /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/cup'>} */ ({
        league_name: name,
        teams: teamRefs(entrants),
        rules,
        ...schedule,
        preview: !cup
      })
    };
  }

  /** @param {Answers} answers */
  whoPlays(answers) {
    const { season } = this.props;
    const cup = askedAboutCup({ answers, entrants: this.entrants(answers) }, cupKey(season, answers.name.trim()));
    return answersOf([cup], this.state.edits.whoPlays, season.league.pyramid);
  }

  /** @param {Answers} answers */
  keyOf(answers) {
    return cupKey(this.props.season, answers.name.trim(), this.whoPlays(answers)[0].players);
  }

  async save() {
    const { answers, preview } = this;
    if (preview.outcome?.ok === false) preview.forget();
    preview.follow(this.creation(answers));
    const planned = await preview.answer;
    // A refused preview is already shown above the button.
    if (!planned?.ok) return null;
    const chosen = await saveWhoPlays(this.keyOf(answers), this.whoPlays(answers)[0], this.entrants(answers));
    if (!chosen.ok) return chosen;
    return send({ method: 'POST', ...this.creation(answers, planned.body), label: answers.name });
  }

  /**
   * @param {Answers} answers
   * @param {(...values: any[]) => any} change
   * @param {Api.Cup} cup
   */
  dateFields(answers, change, cup) {
    const dates = this.dates(answers, cup);
    const planned = datesOfCup(cup);
    const roundsOn = date =>
      cup.stages.flatMap((stage, i) => {
        const own = cup.format.rounds[i].dates;
        if (!own.includes(date)) return [];
        return own.length > 1 ? words.dateOfRound(stageName(stage), own.indexOf(date) + 1) : stageName(stage);
      });
    const times = dates.map(x => this.timeOn(answers, x));
    const hasOneTime = new Set(times).size === 1;
    const field = (date, i) =>
      textField({
        label: roundsOn(planned[i]).join(', '),
        name: `date-${i}`,
        type: 'date',
        min: dates[i - 1],
        value: date,
        note: !hasOneTime && date && times[i] && words.kickOff(times[i]),
        change: x => change({ dates: { ...answers.dates, [i]: x } })
      });
    return details(
      { class: 'cup-dates' },
      summary({}, words.dates),
      div(
        { class: 'stack' },
        p({ class: 'quiet' }, words.datesHelp),
        pair(
          ...dates.map(field),
          textField({
            label: texts.round.time,
            name: 'kick-off',
            type: 'time',
            value: hasOneTime ? times[0] : '',
            change: time => change({ time })
          })
        )
      )
    );
  }

  /**
   * @param {Answers} answers
   * @param {Api.Cup} cup
   */
  summary(answers, cup) {
    const [first] = cup.stages;
    const rounds = cup.stages.filter(x => x.section === 'MAIN_DRAW').length;
    const dates = this.dates(answers, cup).filter(Boolean);
    const [from, to] = [...new Set([dates[0], dates.at(-1)])].filter(Boolean).map(dayOfSeason);
    return words.summary(cup.teams.length + freePlaces(cup), rounds, from, to, stageName(first), sizeOf(cup, first));
  }

  render() {
    const { answers, preview } = this;
    const change = fields => this.setState(x => ({ edits: { ...x.edits, ...fields } }));
    preview.follow(this.creation(answers));
    const { outcome } = preview;
    if (outcome?.ok) this.cup = outcome.body;
    const { cup } = this;
    return el(
      Form,
      { save: () => this.save(), done: created => go(toNewCup(created)), submit: texts.create },
      textField({
        label: texts.name,
        name: 'name',
        required: true,
        pattern: '.*\\S.*',
        maxlength: 100,
        placeholder: words.example,
        value: answers.name,
        change: name => change({ name }),
        note: publishedName()
      }),
      cupTeamsField(this.listed, answers, change),
      placesField(answers, change),
      ...whoPlaysFields(this.whoPlays(answers), this.state.edits.whoPlays, whoPlays => change({ whoPlays })),
      furtherOptions(answers, change, this.entrants(answers)),
      cup && datesOfCup(cup).length > 0 && this.dateFields(answers, change, cup),
      outcome?.ok === false
        ? problem(outcome.body.detail)
        : p({ class: 'summary-line', role: 'status' }, cup ? this.summary(answers, cup) : words.planning)
    );
  }
}
