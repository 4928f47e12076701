// The form that merges two clubs or two teams.
import { problem, selectField, textField } from '../components/controls.js';
import { Component, el, p } from '../components/elements.js';
import { publishedName } from '../signed_in/setup_pieces.js';
import { PreviewedForm } from './previewed_form.js';
import { partiesOf, partyField } from './team_choices.js';
import { texts } from './texts/decisions.js';

/** @import { Party } from './team_choices.js' */

const words = texts.merger;

/** What is chosen after the two parties. Names and partners are by the ID of the team that is absorbed. */
const undecided = { name: /** @type {string | null} */ (null), teamNames: {}, partners: {} };

/**
 * @typedef {object} MergerFormProperties
 * @property {Api.LeagueSeason} season
 * @property {(sentence: string) => void} done
 * @property {() => void} cancel
 */

/** @extends {Component<MergerFormProperties>} */
export class MergerForm extends Component {
  state = { leaving: '', staying: '', ...undecided };

  /**
   * What becomes of each team of an absorbed club. If both clubs have only one team, those merge too.
   * @param {Party} leaving
   * @param {Party} staying
   */
  pairsOf(leaving, staying) {
    const { partners, teamNames, name } = this.state;
    const isSimple = leaving.teams.length === 1 && staying.teams.length === 1;
    return leaving.teams.map(team => {
      const partner = staying.teams.find(x => x.id === (partners[team.id] ?? (isSimple && staying.teams[0].id)));
      const followsClub = partner && (isSimple || partner.name === staying.name);
      return { team, partner, name: teamNames[team.id] ?? (followsClub ? name : null) ?? partner?.name };
    });
  }

  /**
   * @param {Party} leaving
   * @param {Party} staying
   */
  request(leaving, staying) {
    const name = (this.state.name ?? staying.name).trim();
    if (leaving.team) return { kind: 'MERGES', merged_teams: [{ team: leaving.team, to_team: staying.team, name }] };
    const merged_teams = this.pairsOf(leaving, staying).flatMap(x =>
      x.partner ? [{ team: x.team.team, to_team: x.partner.team, name: x.name.trim() }] : []
    );
    return { kind: 'MERGES', club: leaving.club, to_club: staying.club, club_name: name, merged_teams };
  }

  /**
   * @param {Party} leaving
   * @param {Party} staying
   */
  teamFields(leaving, staying) {
    const { partners, teamNames } = this.state;
    return this.pairsOf(leaving, staying).flatMap(({ team, partner, name }) => [
      staying.teams.length > 0 &&
        selectField({
          label: team.name,
          name: `partner-${team.id}`,
          value: partner?.id ?? '',
          options: [['', words.separate], ...staying.teams.map(x => [x.id, words.mergesWith(x.name)])],
          change: x => this.setState({ partners: { ...partners, [team.id]: x } })
        }),
      partner &&
        textField({
          label: words.teamName,
          name: `name-${team.id}`,
          required: true,
          maxlength: 100,
          value: name,
          change: x => this.setState({ teamNames: { ...teamNames, [team.id]: x } })
        })
    ]);
  }

  render({ season, done, cancel }, state) {
    const parties = partiesOf(season).sort((x, y) => Number(!x.club) - Number(!y.club));
    const leaving = parties.find(x => x.id === state.leaving);
    const others = parties.filter(x => x !== leaving && (!leaving || !x.club === !leaving.club));
    const staying = others.find(x => x.id === state.staying);
    const isChosen = leaving && staying;
    const pairs = isChosen && leaving.club ? this.pairsOf(leaving, staying).filter(x => x.partner) : [];
    const concerned = [staying, ...pairs.flatMap(x => [x.team, x.partner])];
    const isApart = isChosen && concerned.some(x => x?.pyramid !== leaving.pyramid);
    const request = isChosen && !isApart ? this.request(leaving, staying) : null;
    const choose = name => id => this.setState({ [name]: id, ...undecided });
    return el(
      PreviewedForm,
      {
        pyramid: leaving?.pyramid ?? '',
        request,
        subject: `${state.leaving} ${state.staying} ${request?.merged_teams.map(x => x.team)}`,
        submit: leaving?.club ? words.submitClubs : words.submitTeams,
        done: sentence => done(sentence),
        cancel
      },
      p({ class: 'quiet' }, words.help),
      partyField({ label: words.leaves, name: 'leaving', value: state.leaving, parties, change: choose('leaving') }),
      partyField({
        label: words.stays,
        name: 'staying',
        value: staying?.id ?? '',
        parties: others,
        change: choose('staying')
      }),
      problem(isApart && words.apart),
      isChosen &&
        textField({
          label: leaving.club ? words.clubName : words.teamName,
          name: 'name',
          required: true,
          maxlength: 100,
          value: state.name ?? staying.name,
          note: publishedName(),
          change: name => this.setState({ name })
        }),
      isChosen && leaving.club && this.teamFields(leaving, staying)
    );
  }
}
