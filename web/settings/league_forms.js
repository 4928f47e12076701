// The forms of Settings that change the league itself: its details and its divisions.
import { action, buttonRow, checkField, confirmation, selectField, textField } from '../components/controls.js';
import { linkButton } from '../components/pieces.js';
import { Component, details, div, el, fieldset, h2, legend, summary } from '../components/elements.js';
import { refreshLeagueList } from '../shared/league_data.js';
import { note } from '../signed_in/audience.js';
import { send } from '../signed_in/outbox.js';
import { toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { DivisionFinder } from '../signed_in/large_league.js';
import { divisionsOf } from '../signed_in/league_season.js';
import { teamsOf } from '../signed_in/league_teams.js';
import { longestName } from '../setup/pasted_teams.js';
import { consistent, pathProblems } from '../setup/promotion.js';
import { promotionFields } from '../setup/promotion_form.js';
import { publishedName, refused, replaced, showFromTop, without } from '../signed_in/setup_pieces.js';
import { timeZone } from '../setup/setup_store.js';
import { saveFirstChoices } from '../publishing/choice.js';
import { answersOf, whoPlaysFields, withPlayers } from '../publishing/who_plays.js';
import { ageGroupOf } from '../signed_in/team_names.js';
import { texts } from './texts/settings.js';
import { texts as setupTexts } from '../setup/texts/setup.js';

/** Properties: `where` and `season`, the LeagueSeason. The state has the League as it is edited. */
class LeagueForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { league: properties.season.league, saved: '', next: null };
  }

  edit(change) {
    this.setState(x => ({ league: { ...x.league, ...change }, saved: '' }));
  }

  /** @param {object} change Fields of a pyramid.update. */
  update(change) {
    const { pyramid, revision, settings, divisions } = this.state.league;
    // The first change describes a league that was made before leagues had divisions.
    const described = revision ? {} : { settings, divisions };
    return send({
      method: 'PATCH',
      path: `/v1/pyramids/${encodeURIComponent(pyramid)}`,
      body: { ...described, ...change, revision },
      label: texts.title
    });
  }

  finish(league, saved, next = null) {
    refreshLeagueList();
    this.setState({ league, saved, next }, showFromTop);
  }
}

function timeZones(present) {
  const zones = new Set([present, timeZone(), 'UTC', ...Intl.supportedValuesOf('timeZone')]);
  return [...zones].sort().map(x => [x, x.replaceAll('_', ' ') || texts.noTimeZone]);
}

export class DetailsForm extends LeagueForm {
  render({ season }, { league, saved }) {
    const settings = league.settings ?? {};
    const field = (name, label) => ({
      label,
      name,
      value: settings[name] ?? '',
      change: value => this.edit({ settings: { ...settings, [name]: value } })
    });
    const money = [
      checkField(field('uses_wages', texts.usesWages)),
      checkField(field('uses_transfers', texts.usesTransfers))
    ];
    const stored = season.league.settings;
    const fields = [
      textField({
        ...field('name', texts.name),
        required: true,
        maxlength: 100,
        note: publishedName()
      }),
      selectField({
        ...field('time_zone', texts.timeZone),
        options: timeZones(settings.time_zone ?? ''),
        note: texts.timeZoneHelp
      }),
      textField({
        ...field('sender_name', texts.senderName),
        maxlength: longestName,
        note: note(texts.senderNameHelp)
      }),
      textField({
        ...field('sender_address', texts.senderAddress),
        type: 'email',
        note: note(texts.senderAddressHelp)
      }),
      ...(stored?.uses_wages || stored?.uses_transfers
        ? money
        : [details({}, summary({}, texts.advanced), div({ class: 'stack' }, ...money))])
    ];
    const form = { save: () => this.update({ settings }), done: x => this.finish(x, texts.saved) };
    return [confirmation(saved), div({ class: 'card' }, el(Form, form, ...fields))];
  }
}

export class DivisionsForm extends LeagueForm {
  fields(division, i, size) {
    const { divisions } = this.state.league;
    const set = all => this.edit({ divisions: consistent(all) });
    const change = fields => set(replaced(divisions, i, { ...division, ...fields }));
    const byButton = all => event => {
      event.currentTarget.dispatchEvent(new Event('input', { bubbles: true }));
      set(all);
    };
    const swapped = replaced(replaced(divisions, i - 1, division), i, divisions[i - 1]);
    return fieldset(
      { class: 'group', key: division.league },
      legend({}, division.name),
      textField({
        label: texts.divisionName,
        name: `name-${division.league}`,
        required: true,
        maxlength: 100,
        value: division.name,
        change: name => change({ name }),
        note: publishedName()
      }),
      promotionFields(division, divisions, changes => set(divisions.map(x => ({ ...x, ...changes[x.league] })))),
      buttonRow(
        i > 0 && action(texts.moveUp, byButton(swapped), 'small'),
        !size && divisions.length > 1 && action(texts.removeDivision, byButton(without(divisions, i)), 'small danger')
      )
    );
  }

  /** Who plays in the division that is being added. */
  get newAnswers() {
    const { league, newName = '', whoPlays } = this.state;
    return answersOf([{ league: '', name: newName }], whoPlays, league.pyramid);
  }

  /** A new division goes below the last one of its age group; an open-age one feeds it. */
  async add() {
    const { divisions } = this.state.league;
    const name = this.state.newName.trim();
    const [answer] = this.newAnswers;
    const age_group = withPlayers(ageGroupOf(name), answer.players);
    const upper = divisions.filter(x => x.age_group === age_group).at(-1);
    const promotion = upper && !age_group ? { league: upper.league, up: 2, down: 2 } : undefined;
    const added = { name, age_group, tier: (upper?.tier ?? 0) + 1, promotion };
    const outcome = await this.update({ divisions: [...divisions, added] });
    if (!outcome.ok) return outcome;
    // The division exists now. If its answer is not saved, the administrators are prompted for it.
    const choices = outcome.body.divisions.slice(-1).map(({ league }) => ({ ...answer, league }));
    await saveFirstChoices(choices, { haveAgeGroups: true });
    return outcome;
  }

  render({ where, season }, { league, saved, next, newName = '', whoPlays }) {
    const teams = teamsOf(season);
    const wasRead = new Set(divisionsOf(season).map(x => x.where.league));
    // Not a number for a division that a large league's season leaves out.
    const sizeOf = ({ league: key }) =>
      season.omitted_competitions && !wasRead.has(key)
        ? NaN
        : teams.filter(x => x.division.where.league === key).length;
    const { divisions, settings } = league;
    const save = async () => {
      const problems = pathProblems(divisions, sizeOf);
      return problems.length ? refused(problems.join(' ')) : this.update({ divisions, settings });
    };
    const added = answer => {
      const link = linkButton(
        texts.addTeams,
        toLeague(season.omitted_competitions ? { ...where, league: answer.divisions.at(-1).league } : where, 'teams'),
        'main'
      );
      this.setState({ newName: '', whoPlays: {} });
      this.finish(answer, texts.added(newName.trim()), link);
    };
    const draw = shown =>
      div(
        { class: 'card' },
        el(
          Form,
          { save, done: x => this.finish(x, texts.divisionsSaved) },
          ...shown.map(x => this.fields(x, divisions.indexOf(x), sizeOf(x))),
          divisions.length > 1 &&
            checkField({
              label: setupTexts.groups.separate,
              name: 'separate_club_teams',
              value: settings?.separate_club_teams,
              change: value => this.edit({ settings: { ...settings, separate_club_teams: value } })
            })
        )
      );
    return [
      confirmation(saved, next),
      divisions.length > 0 && el(DivisionFinder, { divisions, first: where.league, draw }),
      div(
        { class: 'card' },
        h2({}, texts.addDivision),
        el(
          Form,
          { save: () => this.add(), done: added, submit: texts.add },
          textField({
            label: texts.divisionName,
            name: 'new-division',
            required: true,
            maxlength: longestName,
            value: newName,
            change: x => this.setState({ newName: x }),
            note: publishedName()
          }),
          ...whoPlaysFields(this.newAnswers, whoPlays, x => this.setState({ whoPlays: x }))
        )
      )
    ];
  }
}
