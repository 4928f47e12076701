// The forms for a team that leaves and for a cancelled entry.
import { selectField } from '../components/controls.js';
import { Component, el } from '../components/elements.js';
import { go, toLeague } from '../shared/route.js';
import { announce } from '../signed_in/last_change.js';
import { PreviewedForm } from './previewed_form.js';
import { partiesOf, partyField } from './team_choices.js';
import { texts } from './texts/decisions.js';

/**
 * @typedef {object} WithdrawalFormProperties
 * @property {Api.LeagueSeason} season
 * @property {{team?: string}} [preset] `team` is a division's key, a slash and a team's key.
 * @property {(sentence: string) => void} done
 * @property {() => void} cancel
 */

/** @extends {Component<WithdrawalFormProperties>} */
export class WithdrawalForm extends Component {
  state = { id: this.props.preset?.team ?? '', kind: 'WITHDRAWS' };

  /**
   * @param {string} sentence
   * @param {Api.DecisionPlan} plan
   */
  finish(sentence, { steps: [first, second] }) {
    if (!first.rollover) {
      this.props.done(sentence);
      return;
    }
    // This page's season no longer exists.
    go(toLeague(second.withdrawal, 'rollover'));
    announce({ text: texts.withdrawal.startAgain(sentence) });
  }

  render({ season, cancel }, { id, kind }) {
    const words = texts.withdrawal;
    const teams = partiesOf(season).filter(x => x.team);
    const chosen = teams.find(x => x.id === id);
    return el(
      PreviewedForm,
      {
        pyramid: chosen?.pyramid ?? '',
        request: chosen ? { kind, team: chosen.team } : null,
        subject: `${id} ${kind}`,
        submit: kind === 'EXPELLED' ? words.expel : words.submit,
        asksAboutFees: true,
        done: (sentence, plan) => this.finish(sentence, plan),
        cancel
      },
      partyField({ label: words.team, name: 'team', value: id, parties: teams, change: x => this.setState({ id: x }) }),
      selectField({
        label: words.why,
        name: 'kind',
        value: kind,
        options: Object.entries(words.kinds),
        change: x => this.setState({ kind: x })
      })
    );
  }
}

/**
 * @param {object} properties
 * @param {string} properties.pyramid
 * @param {number} properties.form The entry form's number.
 * @param {string} properties.team The team's key.
 * @param {string} properties.name The team's name.
 * @param {(sentence: string) => void} properties.onDone
 * @param {() => void} properties.onCancel
 */
export const CancelEntryForm = ({ pyramid, form, team, name, onDone, onCancel }) =>
  el(PreviewedForm, {
    pyramid,
    request: { kind: 'ENTRY_CANCELLED', form, team },
    subject: `${form} ${team}`,
    submit: texts.cancelEntry(name),
    done: sentence => onDone(sentence),
    cancel: onCancel
  });
