// What the forms of the Discipline page share. Each takes `teams`, `done(sentence)` and `cancel()`.
import { textField } from '../components/controls.js';
import { Component, el, label, option, select, span } from '../components/elements.js';
import { isVoid } from '../shared/match_rules.js';
import { audienceNote } from '../signed_in/audience.js';
import { send } from '../signed_in/outbox.js';
import { leaguePath } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { grouped } from '../fixtures/league_matches.js';
import { texts } from './texts/discipline.js';

/**
 * A team that plays in one of the league's divisions.
 * @typedef {object} PlayingTeam
 * @property {string} id Unique in the league.
 * @property {string} team Its key.
 * @property {string} name
 * @property {import('../signed_in/league_season.js').DivisionView} division
 */

/**
 * Sends a command about a team's season.
 * @param {PlayingTeam} about
 * @param {string} path
 * @param {string} title
 */
export const decide = (about, path, body, title) =>
  send({
    method: 'POST',
    path: `${leaguePath(about.division.where)}${path}`,
    body: { team: about.team, ...body },
    label: title
  });

/** @param {PlayingTeam} team */
export const matchesOfTeam = ({ team, division }) =>
  division.fixtures.filter(x => [x.home, x.away].includes(team) && !isVoid(x));

export class DisciplineForm extends Component {
  isDestructive = false;

  /** @type {Record<string, any>} The fields' values by their names. */
  state = {};

  /** The properties of a field whose value is in the state under its name. */
  bound(name, words, more = {}) {
    const change = value => this.setState({ [name]: value });
    return { name, label: words, value: this.state[name] ?? '', change, required: true, ...more };
  }

  /** @returns {PlayingTeam} Undefined until one is chosen, which saving requires. */
  chosen(name = 'team') {
    return this.props.teams.find(x => x.id === this.state[name]);
  }

  /** The teams, under their divisions. `reset` is what the choice makes out of date. */
  teamField(name = 'team', words = texts.team, reset = {}) {
    const onChange = event => this.setState({ [name]: event.currentTarget.value, ...reset });
    return label(
      { class: 'field', key: name },
      span({}, words),
      select(
        { name, required: true, value: this.state[name] ?? '', onChange },
        option({ value: '' }, texts.choose),
        ...grouped(this.props.teams, x => x.division.name).map(([division, teams]) =>
          el(
            'optgroup',
            { label: division, key: division },
            ...teams.map(x => option({ key: x.id, value: x.id }, x.name))
          )
        )
      )
    );
  }

  reasonField(message, more = {}) {
    const note = audienceNote(message, 'reason');
    return textField(this.bound('reason', texts.reason, { maxlength: 300, note, ...more }));
  }

  get reason() {
    return (this.state.reason ?? '').trim();
  }

  /** `save` gives the outcome of its command, and `sentence(answer)` the confirmation. */
  form(submit, save, sentence, ...fields) {
    const { done, cancel } = this.props;
    return el(
      Form,
      { submit, save, cancel, isDestructive: this.isDestructive, done: answer => done(sentence(answer)) },
      ...fields
    );
  }
}
