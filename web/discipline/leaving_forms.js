// The Discipline page's forms for withdrawing a team and for merging two.
import { selectField, textField } from '../components/controls.js';
import { div, li, p, strong, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { isOpen } from '../shared/match_rules.js';
import { audienceNote } from '../signed_in/audience.js';
import { teamPath } from '../signed_in/catalogue.js';
import { send } from '../signed_in/outbox.js';
import { today } from '../signed_in/weeks.js';
import { decide, DisciplineForm, matchesOfTeam } from './discipline_form.js';
import { refused } from '../signed_in/setup_pieces.js';
import { texts } from './texts/discipline.js';

/** @import { PlayingTeam } from './discipline_form.js' */

const preview = lines =>
  div(
    { class: 'panel discipline-preview', key: 'preview' },
    strong({}, texts.preview.title),
    ul({}, ...lines.map(x => li({ key: x }, x)))
  );

/** What withdrawing a team and merging two have in common. */
class LeavingForm extends DisciplineForm {
  isDestructive = true;

  /**
   * "rules", "struck" or "stand".
   * @param {PlayingTeam} team
   */
  results(team) {
    const hasRule = team?.division.entry.list.rules.results_stand_from > 0;
    return this.state.results || (hasRule ? 'rules' : 'struck');
  }

  /**
   * @param {PlayingTeam} team
   * @param {string} title
   */
  resultsField(team, title) {
    const words = texts.withdrawal;
    const share = team?.division.entry.list.rules.results_stand_from;
    const options = ['struck', 'stand'].map(x => [x, words[x]]);
    return selectField(
      this.bound('results', title, {
        value: this.results(team),
        options: share ? [['rules', words.byRules(share)], ...options] : options
      })
    );
  }

  /** @param {import('./discipline_form.js').PlayingTeam} team */
  consequences(team) {
    const words = texts.preview;
    const matches = matchesOfTeam(team).filter(x => !x.play_off && !x.decider);
    const played = matches.filter(x => x.score).length;
    const open = matches.filter(isOpen).length;
    const hasStarted = team.division.fixtures.some(x => x.score && x.cause !== 'TEAM_WITHDREW');
    const lines = {
      rules: [words.byRules(played, played + open)],
      struck: hasStarted ? [words.struck(played), words.voided(open)] : [words.unlisted(open)],
      stand: [words.stand(played), words.awarded(open)]
    };
    return [words.withdraws(team.name, team.division.name), ...lines[this.results(team)]];
  }

  /**
   * @param {PlayingTeam} team
   * @param {string} reason
   */
  withdraw(team, reason) {
    const results = this.results(team);
    const stand = results === 'rules' ? {} : { results_stand: results === 'stand' };
    return decide(team, 'withdrawals', { date: today(), reason, ...stand }, texts.withdrawal.title);
  }
}

export class WithdrawalForm extends LeavingForm {
  render() {
    const words = texts.withdrawal;
    const team = this.chosen();
    return this.form(
      words.submit,
      () => this.withdraw(team, this.reason),
      answer => phraseText(answer.phrase, answer.text),
      this.teamField('team', texts.team, { results: '' }),
      this.resultsField(team, words.results),
      this.reasonField('team.withdraw', { required: false }),
      team && preview(this.consequences(team))
    );
  }
}

export class MergerForm extends LeavingForm {
  /** @param {PlayingTeam} staying */
  async save(staying, leaving, name) {
    const words = texts.merger;
    // After a refused name only the renaming is tried again.
    if (!this.withdrawn) {
      if (staying === leaving) return refused(words.same);
      if (this.props.names.some(x => x === name && x !== staying.name)) return refused(words.nameTaken(name));
      const outcome = await this.withdraw(leaving, words.reason(name));
      if (!outcome.ok) return outcome;
      this.withdrawn = leaving;
    }
    if (name === staying.name) return { ok: true };
    const path = teamPath(staying.division.where, staying.team);
    const renamed = await send({ method: 'PATCH', path, body: { name }, label: words.title });
    return renamed.ok ? renamed : refused(words.notRenamed(leaving.name, renamed.body.detail));
  }

  render() {
    const words = texts.merger;
    const staying = this.chosen('staying');
    const leaving = this.withdrawn ?? this.chosen('leaving');
    const typed = this.state.name ?? staying?.name ?? '';
    const name = typed.trim();
    return this.form(
      words.submit,
      () => this.save(staying, leaving, name),
      () => words.done(leaving.name, name),
      p({ class: 'quiet' }, words.help),
      this.teamField('staying', words.stays),
      !this.withdrawn && this.teamField('leaving', words.leaves, { results: '' }),
      textField(this.bound('name', words.name, { value: typed, note: audienceNote('team.update', 'name') })),
      !this.withdrawn && this.resultsField(leaving, words.results),
      staying &&
        leaving &&
        staying !== leaving &&
        !this.withdrawn &&
        preview([
          ...this.consequences(leaving),
          name && name !== staying.name
            ? texts.preview.renamed(staying.name, name)
            : texts.preview.continues(staying.name),
          texts.preview.squads
        ])
    );
  }
}
