// Teams and clubs: a league's teams by division, its clubs and its grounds. One form is open at a time.
import { action, buttonRow, confirmation, hint, problem, row } from '../components/controls.js';
import { a, Component, div, el, h2, li, p, section, ul } from '../components/elements.js';
import { badge, instead, linkButton, tabs } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { send } from '../signed_in/outbox.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { needsDate } from '../shared/match_rules.js';
import { toLeague } from '../shared/route.js';
import { ClubForm, GroundForm } from './club_ground_forms.js';
import { MergerForm } from '../decisions/merger_form.js';
import { DivisionDraftForm } from './division_draft.js';
import { openAfterSave } from '../signed_in/forms.js';
import { cupsOf, divisionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { cupTeamsOf, laterSeason, teamsOf } from '../signed_in/league_teams.js';
import { clashesWithRemedy, findDatesLink, InlineEditor, page, showFromTop } from '../signed_in/setup_pieces.js';
import { MoveForm, moveOf, NewTeamsForm, TeamForm, vacanciesOf } from './team_forms.js';
import { texts as cupTexts } from '../cups/admin/texts/cups.js';
import { texts as shared } from '../signed_in/texts/shared.js';
import { texts } from './texts/teams.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */
/** @import { LeagueTeam } from '../signed_in/league_teams.js' */

const noClub = { name: '', teams: [], revision: 0 };
const noGround = { ...noClub, ground_id: '', address: '', pitches: [], closed: [], closed_pitches: [] };
/**
 * @param {Api.Club | Api.Ground} x
 * @param {Api.Club | Api.Ground} y
 */
const byName = (x, y) => x.name.localeCompare(y.name);

/**
 * @param {string[]} ids
 * @param {LeagueTeam[]} teams
 */
const namesOf = (ids, teams) =>
  shared.listed(teams.filter(x => ids.includes(x.id)).map(x => x.name)) || texts.noTeamsInGroup;

/**
 * Whether a team joined after its division's fixtures were made.
 * @param {LeagueTeam} team
 */
const lacksMatches = team => team.division.fixtures.length > 0 && !team.isListed;

/**
 * Offers to find dates after a move, unless the team has taken over a date for each of its matches.
 * @param {Api.LeagueSeason} season
 */
const datesLink = (where, season) => divisionsOf(season).some(x => x.fixtures.some(needsDate)) && findDatesLink(where);

/** @param {Api.LeagueSeason} season */
const hasOnlyCups = season => divisionsOf(season).length === 0;

/** @typedef {{where: any, season: Api.LeagueSeason, teams: LeagueTeam[], tab: any}} TabProperties */

/** @extends {Component<TabProperties>} */
class Tab extends Component {
  constructor(properties) {
    super(properties);
    this.state = { form: '', saved: '', next: null, wrong: '' };
  }

  /** @returns {import('./team_forms.js').Context} */
  formContext() {
    const { form: own } = this.state;
    const closed = () => ({ form: openAfterSave(this.state.form, own) });
    return {
      where: this.props.where,
      season: this.props.season,
      teams: this.props.teams,
      open: form => mayDiscard(document) && this.setState({ form, saved: '', wrong: '' }),
      close: () => this.setState({ form: '' }),
      done: (saved, next) => this.setState({ ...closed(), saved, next, wrong: '' }, showFromTop)
    };
  }

  /**
   * The form of this name, while it is open.
   * @param {string} name
   * @param {{team?: LeagueTeam, moved?: Function, division?: DivisionView, cancel?: Function, club?: any, ground?: Partial<Api.Ground>}} properties
   */
  form(name, component, properties) {
    return this.state.form === name && el(InlineEditor, {}, el(component, { ...this.formContext(), ...properties }));
  }

  opener(name, words, label = words) {
    return (
      this.state.form !== name && action(words, () => this.formContext().open(name), 'small', { 'aria-label': label })
    );
  }

  editButton(name, of) {
    return this.opener(name, texts.edit, texts.editLabel(of));
  }

  moved(text) {
    this.formContext().done(text, datesLink);
  }

  /**
   * @param {LeagueTeam} team
   * @param {string} replaces The key of a team whose dates it takes.
   */
  async addMatches(team, replaces = '') {
    const outcome = await send(moveOf(this.props.where, team, team.division.where.league, { replaces }));
    if (outcome.ok) this.moved(phraseText(outcome.body.phrase, outcome.body.text));
    else this.setState({ saved: '', wrong: outcome.body.detail }, showFromTop);
  }

  /**
   * The buttons that give a team without matches the dates of a team that has left.
   * @param {LeagueTeam} team
   */
  placeButtons(team) {
    return vacanciesOf(this.props.where, this.props.season, team.division.where.league, team).map(x =>
      action(texts.takePlace(x.name), () => this.addMatches(team, x.team), 'small main')
    );
  }

  /** @param {LeagueTeam} team */
  team(team, isPast) {
    const places = lacksMatches(team) ? this.placeButtons(team) : [];
    const details = [team.ground?.name, lacksMatches(team) && texts.withoutMatches];
    return li(
      { key: team.id },
      row(
        { title: team.name, detail: details.filter(Boolean).join(' · ') },
        team.isWithdrawn && badge(texts.withdrawn),
        lacksMatches(team) && action(texts.addMatches, () => this.addMatches(team), 'small main'),
        !isPast && this.editButton(`team ${team.id}`, team.name)
      ),
      places.length > 0 && buttonRow(...places),
      this.form(`team ${team.id}`, TeamForm, { team }),
      this.form(`move ${team.id}`, MoveForm, { team, moved: text => this.moved(text) })
    );
  }

  teams() {
    const { season, teams } = this.props;
    const later = laterSeason(season);
    /** @param {DivisionView} division */
    const card = division => {
      const { league } = division.where;
      const own = teams.filter(x => x.division.where.league === league);
      const needsDraft = own.length > 1 && !division.fixtures.length;
      return section(
        { class: 'card', key: league, 'aria-label': division.name },
        h2({}, division.name),
        own.length
          ? ul({ class: 'rows' }, ...own.map(x => this.team(x, later)))
          : !division.isCup && p({ class: 'quiet setup-lead' }, texts.noTeams),
        division.isCup && buttonRow(linkButton(cupTexts.wholeCup, toLeague(division.where, 'cups', 'manage'), 'small')),
        !later &&
          !division.isCup &&
          buttonRow(
            this.opener(`add ${league}`, texts.addTeams, texts.addTeamsTo(division.name)),
            needsDraft && this.opener(`draft ${league}`, texts.draftFor(division.name))
          ),
        this.form(`add ${league}`, NewTeamsForm, { division }),
        this.form(`draft ${league}`, DivisionDraftForm, { division })
      );
    };
    return [
      later && hint(texts.pastSeason, a({ href: toLeague(later, 'teams') }, texts.openNewest(later.season))),
      div({ class: 'card-grid' }, (hasOnlyCups(season) ? cupsOf : divisionsOf)(season).map(card))
    ];
  }

  clubs() {
    const { season, teams } = this.props;
    const alone = teams.filter(x => !x.club).map(x => x.name);
    /** @param {Api.Club} club */
    const listItem = club =>
      li(
        { key: club.club },
        row({ title: club.name, detail: namesOf(club.teams, teams) }, this.editButton(`club ${club.club}`, club.name)),
        this.form(`club ${club.club}`, ClubForm, { club })
      );
    return div(
      { class: 'card stack directory' },
      p({ class: 'quiet' }, texts.clubsHelp),
      buttonRow(this.opener('new', texts.addClub), season.clubs.length > 1 && this.opener('merge', texts.mergeClubs)),
      this.form('merge', MergerForm, { cancel: this.formContext().close }),
      this.form('new', ClubForm, { club: noClub }),
      ul({ class: 'rows' }, ...[...season.clubs].sort(byName).map(listItem)),
      alone.length > 0 && p({ class: 'quiet' }, texts.withoutClub(alone))
    );
  }

  grounds() {
    const { season, teams } = this.props;
    /** @param {Api.Ground} ground */
    const listItem = ground => {
      const closures = ground.closed.length + ground.closed_pitches.length;
      const details = [
        namesOf(ground.teams, teams),
        texts.pitches(ground.pitches.length || 1),
        ground.address,
        closures > 0 && texts.closures(closures)
      ];
      const name = `ground ${ground.ground_id}`;
      return li(
        { key: name },
        row({ title: ground.name, detail: details.filter(Boolean).join(' · ') }, this.editButton(name, ground.name)),
        this.form(name, GroundForm, { ground })
      );
    };
    return div(
      { class: 'card stack directory' },
      p({ class: 'quiet' }, texts.groundsHelp),
      buttonRow(this.opener('new', texts.addGround)),
      this.form('new', GroundForm, { ground: noGround }),
      ul({ class: 'rows' }, ...[...season.grounds].sort(byName).map(listItem))
    );
  }

  /** @param {this['props']} properties */
  render({ where, season, teams, tab }, { saved, next, wrong }) {
    const late = tab === 'teams' ? teams.filter(lacksMatches) : [];
    /** @param {LeagueTeam} x */
    const offer = x => action(texts.addMatchesFor(x.name), () => this.addMatches(x), 'small main');
    return [
      confirmation(
        saved,
        next === datesLink ? datesLink(where, season) : next,
        ...(late.length === 1 ? this.placeButtons(late[0]) : []),
        ...late.map(offer)
      ),
      problem(wrong),
      clashesWithRemedy(where, season.clashes),
      this[tab]()
    ];
  }
}

export function TeamsPage({ where }) {
  const source = readLeagueSeason(where, true);
  const tab = Object.hasOwn(texts.tabs, where.rest[0] ?? '') ? where.rest[0] : 'teams';
  const link = ([name, words]) => ({
    words,
    href: toLeague(where, 'teams', ...(name === 'teams' ? [] : [name])),
    isCurrent: name === tab
  });
  return page(
    texts.title,
    tabs(texts.title, Object.entries(texts.tabs).map(link)),
    instead(source, texts.theTeams) ??
      el(Tab, {
        where,
        season: source.data,
        teams: (hasOnlyCups(source.data) ? cupTeamsOf : teamsOf)(source.data),
        tab,
        key: tab
      })
  );
}
