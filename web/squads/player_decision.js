// The league's decision on one player: approve, reject, or grant a dispensation from the age limits.
import { action, buttonRow, panel, problem, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div, el, p, strong } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { teamPath } from '../signed_in/catalogue.js';
import { deskOf } from '../signed_in/desk.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { today } from '../signed_in/weeks.js';
import { leaguePath } from '../shared/route.js';
import { birthday } from '../shared/words.js';
import { Form } from '../signed_in/forms.js';
import { SuspendedNamesake } from './suspended_namesake.js';
import { line } from '../fixtures/league_matches.js';
import { texts } from './texts/registrations.js';

/**
 * A Registration, or a player of a line-up, who has no `state`.
 * @typedef {{team: string, player: string, name: string, age: string, state?: string, dispensation?: boolean,
 *   rejected_before?: {team: string, reason: string}}} Candidate
 */

/** @param {Candidate} x */
const aboutPlayer = (where, x) => `${where.league}/${where.season}/registration/${x.team}/${x.player}`;

/** @param {Candidate} x */
export const isFlagged = x => Object.hasOwn(texts.findings, x.age) && !x.dispensation;

/** Whether a player was decided on this device just now. */
export const isDecided = (where, x) => Boolean(latest(aboutPlayer(where, x)));

/**
 * @param {Candidate} x
 * @param {{approved: boolean, dispensation?: boolean, reason?: string}} decision
 */
export const decide = (where, x, decision) =>
  send({
    method: 'PUT',
    path: `${leaguePath(where)}registrations`,
    body: { team: x.team, players: [x.player], ...decision },
    about: aboutPlayer(where, x),
    label: texts.of(decision.approved ? texts.approve : texts.reject, x.name)
  });

/** Completed years between two dates. */
const yearsOn = (date, born) =>
  Number(date.slice(0, 4)) - Number(born.slice(0, 4)) - Number(date.slice(5) < born.slice(5));

/**
 * The date of birth is read from the squad, which is the only place that has it.
 * @param {Candidate} x
 */
function details(where, x) {
  const squad = read(teamPath(where, x.team)).data?.squad;
  const member = squad?.find(y => y.player === x.player);
  if (!member) return squad ? texts.notInSquad : '';
  const born = member.date_of_birth;
  const cutOff = deskOf(where)?.rules.age_limits?.cut_off;
  const age = () =>
    cutOff
      ? texts.ageOn(yearsOn(cutOff, born), birthday(cutOff), birthday(born))
      : texts.age(yearsOn(today(), born), birthday(born));
  return line(
    born ? age() : !isFlagged(x) && texts.findings.NO_DATE_OF_BIRTH,
    member.name !== x.name && texts.inSquadAs(member.name),
    x.state === 'REGISTERED' && texts.alreadyRegistered
  );
}

/**
 * @typedef {{where: any,
 *   candidate: {team: string} & (Api.Registration | (Api.LinedPlayer & Partial<Api.Registration>))
 * }} PlayerDecisionProperties
 */

/**
 * Properties: `where`, and `candidate`, a Candidate.
 * @extends {Component<PlayerDecisionProperties>}
 */
export class PlayerDecision extends Component {
  /** @type {{form: '' | 'reject' | 'dispense', reason: string}} */
  state = { form: '', reason: '' };

  reasonForm() {
    const { where, candidate } = this.props;
    const { form, reason } = this.state;
    const approved = form === 'dispense';
    return el(
      Form,
      {
        submit: approved ? texts.dispense : texts.rejectSubmit,
        save: () => decide(where, candidate, { approved, dispensation: approved, reason: reason.trim() }),
        cancel: () => this.setState({ form: '', reason: '' })
      },
      textField({
        name: 'reason',
        label: approved ? texts.dispenseReason : texts.rejectReason,
        note: texts.reasonNote,
        value: reason,
        required: !approved,
        maxlength: 300,
        change: value => this.setState({ reason: value })
      })
    );
  }

  /** @param {this['props']} properties */
  render({ where, candidate }, { form }) {
    const choice = (words, onClick) =>
      action(words, onClick, 'small', { 'aria-label': texts.of(words, candidate.name) });
    return div(
      { class: 'player-decision' },
      div(
        { class: 'row' },
        div(
          { class: 'grow' },
          strong({}, candidate.name),
          isFlagged(candidate) && [' ', badge(texts.findings[candidate.age], 'bad')],
          p({ class: 'quiet' }, details(where, candidate)),
          candidate.rejected_before &&
            p({ class: 'bad-words' }, texts.rejectedBefore(candidate.rejected_before.reason)),
          el(SuspendedNamesake, { where, player: candidate })
        ),
        !form &&
          buttonRow(
            isFlagged(candidate)
              ? choice(texts.dispense, () => this.setState({ form: 'dispense' }))
              : choice(texts.approve, () => decide(where, candidate, { approved: true })),
            candidate.state && choice(texts.reject, () => this.setState({ form: 'reject' }))
          )
      ),
      problem(refusal(aboutPlayer(where, candidate))?.sentence),
      form && panel(this.reasonForm())
    );
  }
}
