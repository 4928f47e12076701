// Start a tournament: one form creates it, draws it and plans its day.
import { areaField, checkField, problem, textField } from '../../components/controls.js';
import { Component, details, div, el, p, summary } from '../../components/elements.js';
import { instead } from '../../components/pieces.js';
import { line } from '../../fixtures/league_matches.js';
import { Preview } from '../../fixtures/preview.js';
import { homeVenue } from '../../fixtures/venue_fields.js';
import { answersOf, whoPlaysFields } from '../../publishing/who_plays.js';
import { longestName } from '../../setup/pasted_teams.js';
import { forAdministrators, setupTabs } from '../../setup/setup_frame.js';
import { ownPyramid } from '../../setup/setup_store.js';
import { stageName } from '../../shared/cup_words.js';
import { readLeague } from '../../shared/league_data.js';
import { current, go, replace, toLeague } from '../../shared/route.js';
import { readRights } from '../../signed_in/catalogue.js';
import { Form } from '../../signed_in/forms.js';
import { drawKey } from '../../signed_in/outbox.js';
import { page, publishedName, refused } from '../../signed_in/setup_pieces.js';
import { today } from '../../signed_in/weeks.js';
import { endOf, timetableOf } from '../timetable.js';
import { hasGroups } from '../tree.js';
import { freePlaces, sizeOf } from './cup_data.js';
import { bound, tournamentFields } from './cup_fields.js';
import { furtherOptions } from './cup_options.js';
import { placesField, toNewCup } from './cup_places.js';
import { askedAboutCup, isSeeded, leavesPlacesFree, plannedTeams, usualAnswers } from './cup_plan.js';
import { chosenEntrants, inSeedingOrder, leagueEntrants, leagueTeamBoxes } from './cup_teams_field.js';
import { texts } from './texts/cups.js';
import { pastedNames, placeOf, previewOf, storeTournament, usualGroups, withoutGrounds } from './tournament_plan.js';

const words = texts.start;

const signUpName = () => readRights().data?.sign_up_name ?? '';

const usualDay = {
  time: '10:00',
  match_minutes: '15',
  changeover_minutes: '5',
  rest_minutes: '15',
  pitches: '2',
  venue: homeVenue
};

/** @param {Api.Cup} cup */
function summaryOf(cup) {
  const all = timetableOf(cup);
  const end = endOf(cup, all[all.length - 1]).slice(11);
  const rounds = cup.stages.filter(x => x.section === 'MAIN_DRAW');
  return [
    p(
      { class: 'summary-line' },
      words.summary(cup.teams.length + freePlaces(cup), all.length, cup.format.tournament.time, end)
    ),
    p({ class: 'quiet' }, line(...rounds.map(x => (hasGroups(cup, x) ? sizeOf(cup, x) : stageName(x)))))
  ];
}

/**
 * @typedef {{season?: Api.LeagueSeason, teams?: import('../../signed_in/league_teams.js').LeagueTeam[],
 *   onSave?: () => void}} TournamentFormProperties
 */

/**
 * Without `season` and `teams`, it also creates a league for the tournament. `onSave` is called before
 * anything is stored.
 * @extends {Component<TournamentFormProperties>}
 */
export class TournamentForm extends Component {
  /** @type {{edits: Record<string, any>}} Only what was changed, so that the defaults follow the teams. */
  state = { edits: { name: current().query.get('name') ?? (this.props.season ? '' : signUpName()) } };

  /** @type {Preview<Api.Cup>} */
  preview = new Preview(() => this.setState({}));

  progress = { attempt: drawKey() };

  isSaving = false;

  get plan() {
    const { season, teams = [] } = this.props;
    const { edits } = this.state;
    const { names, wrong } = pastedNames(edits.guests ?? '');
    const choice = { ticked: edits.ticked ?? [], guests: names.join('\n') };
    const chosen = chosenEntrants(leagueEntrants(teams), choice, season);
    const size = plannedTeams(edits, chosen);
    const answers = {
      ...usualAnswers,
      ticked: [],
      // There is no time for a draw between the rounds.
      draw: 'DRAWN_BRACKET',
      hasGroups: size !== 2,
      groups: usualGroups(size),
      tournament: { ...usualDay, date: today() },
      isPublic: true,
      drawsNow: true,
      ...edits
    };
    const plan = { season, answers, entrants: inSeedingOrder(chosen, answers) };
    const cup = { ...askedAboutCup(plan, season && placeOf(plan).league), asksPublished: true };
    const [whoPlays] = answersOf([cup], edits.whoPlays, season?.league.pyramid);
    return { ...plan, whoPlays, wrong };
  }

  async save() {
    const { plan, preview } = this;
    // The form already shows what is wrong with the list or the preview.
    if (plan.wrong) return null;
    if (plannedTeams(plan.answers, plan.entrants) < 2) return refused(words.tooFew);
    if (preview.outcome?.ok === false) preview.forget();
    preview.follow(previewOf(plan));
    if (!(await preview.answer)?.ok) return null;
    this.props.onSave?.();
    this.isSaving = true;
    const outcome = await storeTournament(plan, this.progress);
    this.isSaving = outcome.ok;
    return outcome;
  }

  /** @param {this['props']} properties */
  render({ season, teams = [] }) {
    const { plan, preview } = this;
    const { answers, entrants, whoPlays, wrong } = plan;
    const change = fields => this.setState(x => ({ edits: { ...x.edits, ...fields } }));
    const field = name => bound(answers, change, name, words[name]);
    const isComplete = !wrong && plannedTeams(answers, entrants) > 1 && answers.tournament.date >= '1000';
    if (!this.isSaving) preview.follow(isComplete ? previewOf(plan) : null);
    const { outcome } = preview;
    return el(
      Form,
      { save: () => this.save(), done: created => go(toNewCup(created)), submit: words.create },
      textField({
        ...field('name'),
        required: true,
        pattern: '.*\\S.*',
        maxlength: longestName,
        placeholder: words.example
      }),
      placesField(answers, change),
      areaField({ ...field('guests'), rows: 8, autocorrect: 'off', spellcheck: false, note: publishedName() }),
      teams.length > 0 &&
        details(
          {},
          summary({}, words.leagueTeams),
          div({ class: 'stack' }, leagueTeamBoxes(leagueEntrants(teams), answers.ticked, change))
        ),
      tournamentFields(season ?? withoutGrounds, answers.tournament, tournament => change({ tournament })),
      furtherOptions(answers, change, entrants, false),
      !isSeeded(answers.draw) && !leavesPlacesFree(answers, entrants) && checkField(field('drawsNow')),
      !season && checkField(field('isPublic')),
      ...whoPlaysFields([whoPlays], this.state.edits.whoPlays, x => change({ whoPlays: x })),
      div({ class: 'tournament-summary', role: 'status' }, outcome?.ok && summaryOf(outcome.body)),
      problem(wrong || (outcome?.ok === false && outcome.body.detail))
    );
  }
}

/** #/office/tournament. An account that already has a league starts the tournament in that league. */
export class NewTournamentPage extends Component {
  hasSaved = false;

  render() {
    return forAdministrators(words.title, existing => {
      if (existing && !this.hasSaved) {
        const where = { league: existing.league, season: existing.seasons.at(-1) };
        queueMicrotask(() => replace(toLeague(where, 'cups', 'tournament')));
        return page(words.title);
      }
      // Saving renames the account's league, so first make sure that it has no competitions.
      const unknown = ownPyramid() && instead(readLeague(ownPyramid()), texts.theCups);
      if (unknown) return page(words.title, unknown);
      const onSave = () => (this.hasSaved = true);
      return page(words.title, setupTabs(), div({ class: 'card' }, el(TournamentForm, { onSave })));
    });
  }
}
