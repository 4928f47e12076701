// The forms that change a whole cup. Each takes a CupFormContext.
import { checkField, hint, problem, selectField, textField } from '../../components/controls.js';
import { Component, div, el, p } from '../../components/elements.js';
import { phraseText } from '../../components/phrases.js';
import { CancelEntryForm } from '../../decisions/decision_forms.js';
import { entriesOfCup, refreshed } from '../../signed_in/entry_data.js';
import { audienceNote } from '../../signed_in/audience.js';
import { send } from '../../signed_in/outbox.js';
import { teamName } from '../../shared/cup_words.js';
import { competitionEntries, pyramidFor } from '../../shared/league_data.js';
import { go, leaguePath, toLeague } from '../../shared/route.js';
import { cupPath } from './cup_data.js';
import { tournamentFields, tournamentOf, tournamentValues } from './cup_fields.js';
import { chosenEntrants, cupTeamsField, leagueEntrants, teamRefs } from './cup_teams_field.js';
import { Form } from '../../signed_in/forms.js';
import { cupsOf, divisionsOf } from '../../signed_in/league_season.js';
import { teamsOf } from '../../signed_in/league_teams.js';
import { Preview } from '../../fixtures/preview.js';
import { Editing, publishedName } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';
import { texts as matchTexts } from '../../fixtures/texts/matches.js';

/** @import { Entrant } from './cup_teams_field.js' */

/**
 * @typedef {object} CupFormContext
 * @property {import('../../signed_in/league_season.js').Where} where
 * @property {Api.LeagueSeason} season
 * @property {Api.Cup} cup
 * @property {(text: string, answer: any) => void} done Closes the form, and confirms.
 * @property {() => void} close
 */

const seasonOfCup = where => leaguePath(where).slice(0, -1);

/** @param {Api.LeagueSeason} season */
const competitionAt = (season, where) => cupsOf(season).find(x => x.where.league === where.league);

/**
 * @param {Api.Cup} cup
 * @param {Api.Request<'PATCH', '/v1/leagues/{}/seasons/{}/cup'>} body
 */
const cupUpdate = (where, cup, body) => ({
  method: 'PATCH',
  path: cupPath(where),
  body,
  label: cup.league_name
});

/** @param {CupFormContext} context */
export function TeamsForm({ where, season, cup, done, close }) {
  const own = leagueEntrants(teamsOf(season));
  const guests = cup.teams
    .filter(x => own.every(y => y.id !== x.team))
    .map(x => ({ id: x.team, name: x.name, group: texts.teams.guests }));
  const listed = [...own, ...guests];
  const entered = cup.teams.map(x => x.team);
  // The order is the seeding, so new teams come last.
  /** @param {Entrant} entrant */
  const seedOf = ({ id }) => (entered.includes(id) ? entered.indexOf(id) : entered.length);
  const draw = (choice, change) => {
    const teams = teamRefs(chosenEntrants(listed, choice, season).sort((x, y) => seedOf(x) - seedOf(y)));
    const dropped = entriesOfCup(where).filter(x => entered.includes(x.team) && teams.every(y => y.team !== x.team));
    // An empty list would mean the present teams.
    const body = teams.length > 0 ? { teams } : { remove_teams: entered };
    const save = () =>
      teams.length < 2 && !cup.format.places
        ? { ok: false, body: { detail: texts.teams.tooFew } }
        : send(cupUpdate(where, cup, { ...body, revision: choice.revision }));
    return el(
      Form,
      {
        save,
        done: answer => done(texts.teams.saved(teams.length), answer),
        cancel: close,
        submit: texts.teams.save(teams.length)
      },
      cupTeamsField(listed, choice, change),
      dropped.length > 0 && hint(texts.teams.haveEntries(dropped.map(x => x.name)))
    );
  };
  return el(Editing, { initial: { ticked: entered, guests: '', revision: cup.revision }, draw });
}

/** @param {CupFormContext} context */
export function TimetableForm({ where, season, cup, done, close }) {
  const draw = ({ values, revision }, change) => {
    const format = { ...cup.format, tournament: tournamentOf(season, values) };
    return el(
      Form,
      {
        save: () => send(cupUpdate(where, cup, { format, revision })),
        done: answer => done(texts.tournament.saved, answer),
        cancel: close
      },
      tournamentFields(season, values, x => change({ values: x }))
    );
  };
  const values = tournamentValues(season, cup.format.tournament);
  return el(Editing, { initial: { values, revision: cup.revision }, draw });
}

/**
 * Shows what a withdrawal does before it is saved. A team that applied has its entry cancelled.
 * @extends {Component<CupFormContext>}
 */
export class WithdrawForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { team: '', reason: '' };
    /** @type {Preview<Api.Changes>} */
    this.preview = new Preview(() => this.setState({}));
  }

  get path() {
    return `${leaguePath(this.props.where)}withdrawals`;
  }

  async save() {
    const { team, reason } = this.state;
    const wasShown = this.preview.outcome !== null;
    const shown = await this.preview.answer;
    if (!wasShown || !shown?.ok) return null;
    const body = { team, reason: reason.trim(), confirm: true };
    return send({ method: 'POST', path: this.path, body, label: texts.withdrawal.open });
  }

  previewed() {
    const { outcome } = this.preview;
    if (!outcome?.ok) return problem(outcome?.body.detail);
    return p({ class: 'hint', role: 'status' }, phraseText(outcome.body.phrase, outcome.body.text));
  }

  /** @param {this['props']} properties */
  render({ cup, season, where, done, close }, { team, reason }) {
    const words = texts.withdrawal;
    const teams = cup.teams
      .filter(x => x.team === team || cup.withdrawn.every(y => y.team !== x.team))
      .sort((x, y) => x.name.localeCompare(y.name));
    const teamField = selectField({
      label: words.team,
      name: 'team',
      required: true,
      value: team,
      options: [['', matchTexts.result.choose], ...teams.map(x => [x.team, x.name])],
      change: x => this.setState({ team: x })
    });
    const entry = entriesOfCup(where).find(x => x.team === team);
    if (entry) {
      const { form, name } = entry;
      /** @param {string} text */
      const onDone = text => refreshed(done(text, {}));
      const cancellation = { pyramid: pyramidFor(where), form, team, name, onDone, onCancel: close };
      return div({ class: 'stack' }, teamField, el(CancelEntryForm, cancellation));
    }
    // A result that arrives meanwhile changes the consequences.
    const stamp = competitionAt(season, where)
      ?.fixtures.map(x => x.revision)
      .join();
    this.preview.follow(team ? { path: this.path, body: { team, preview: true, confirm: true } } : null, stamp);
    return el(
      Form,
      {
        save: () => this.save(),
        done: answer => done(words.saved(teams.find(x => x.team === team)?.name), answer),
        cancel: close,
        submit: team ? words.save(teamName(cup, team)) : words.open,
        isDestructive: true
      },
      teamField,
      textField({
        label: matchTexts.reason,
        name: 'reason',
        maxlength: 200,
        value: reason,
        change: x => this.setState({ reason: x }),
        note: audienceNote('team.withdraw', 'reason')
      }),
      this.previewed()
    );
  }
}

/** @param {Api.Cup} cup */
export const renameLabel = cup => (cup.format.tournament ? texts.renaming.tournament : texts.renaming.open);

/** @param {CupFormContext} context */
export function RenameForm({ where, cup, done, close }) {
  const draw = ({ name }, change) =>
    el(
      Form,
      {
        save: () =>
          send({
            method: 'PATCH',
            path: seasonOfCup(where),
            body: { league_name: name.trim() },
            label: name
          }),
        done: answer => done(texts.renaming.saved, answer),
        cancel: close,
        submit: renameLabel(cup)
      },
      textField({
        label: cup.format.tournament ? texts.start.name : texts.name,
        name: 'name',
        required: true,
        pattern: '.*\\S.*',
        maxlength: 100,
        value: name,
        change: x => change({ name: x }),
        note: publishedName()
      })
    );
  return el(Editing, { initial: { name: cup.league_name }, draw });
}

/** @param {CupFormContext} context */
export function RemoveForm({ where, season, cup, close }) {
  const words = texts.removal;
  const results = competitionAt(season, where)?.fixtures.filter(x => x.score).length ?? 0;
  const other = [...divisionsOf(season), ...cupsOf(season)].find(x => x.where.league !== where.league);
  const next =
    other?.where ??
    competitionEntries(where)
      .flatMap(x => x.seasons.map(key => ({ league: x.league, season: key })))
      .findLast(x => x.league !== where.league || x.season !== where.season);
  const draw = ({ with_results }, change) =>
    el(
      Form,
      {
        save: () =>
          send({
            method: 'DELETE',
            path: seasonOfCup(where),
            body: { with_results },
            label: words.open(cup.league_name)
          }),
        done: () => go(next ? toLeague(next, 'cups') : '#/office/new'),
        cancel: close,
        submit: words.open(cup.league_name),
        isDestructive: true
      },
      p({}, words.help(cup.league_name)),
      results > 0 &&
        checkField({
          label: words.withResults(results),
          name: 'with-results',
          required: true,
          value: with_results,
          change: x => change({ with_results: x })
        })
    );
  return el(Editing, { initial: { with_results: false }, draw });
}
