// The forms of the Discipline page. Each takes `teams`, `done(sentence)` and `cancel()`.
import { read } from '../components/data.js';
import {
  Component,
  div,
  el,
  label,
  li,
  option,
  p,
  select,
  span,
  strong,
  ul
} from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { isOpen, isStruck, isVoid } from '../match_rules.js';
import { audienceNote } from '../office/audience.js';
import { squadOf, teamPath } from '../office/catalogue.js';
import { awardMatch, expected, pairOf } from '../office/matches.js';
import { send } from '../office/outbox.js';
import { today } from '../office/weeks.js';
import { leaguePath } from '../route.js';
import { money } from '../words.js';
import { amountField, toMinorUnits } from './amounts.js';
import { Form, numberField, pair, selectField, textField } from './forms.js';
import { grouped, line, outcomeOf, whenOf } from './league_matches.js';
import { refused } from './setup_pieces.js';
import { texts } from './texts/discipline.js';

/**
 * A team that plays in one of the league's divisions.
 * @typedef {object} PlayingTeam
 * @property {string} id Unique in the league.
 * @property {string} team Its key.
 * @property {string} name
 * @property {import('./league_season.js').DivisionView} division
 */

/** Sends a command about a team's season. */
const decide = (about, path, body, title) =>
  send({
    method: 'POST',
    path: leaguePath(about.division.where) + path,
    body: { team: about.team, ...body },
    label: title
  });

/** @param {PlayingTeam} team */
const matchesOfTeam = ({ team, division }) =>
  division.fixtures.filter(x => [x.home, x.away].includes(team) && !isVoid(x));

class DisciplineForm extends Component {
  /** @type {Record<string, any>} The fields' values by their names. */
  state = {};

  /** The properties of a field whose value is in the state under its name. */
  bound(name, words, more = {}) {
    const change = value => this.setState({ [name]: value });
    return { name, label: words, value: this.state[name] ?? '', change, required: true, ...more };
  }

  /** @returns {PlayingTeam | undefined} */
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
    return el(Form, { submit, save, cancel, done: answer => done(sentence(answer)) }, ...fields);
  }
}

/** Also takes `preset`: the `team`, `direction` and `count` to begin with. */
export class PointsForm extends DisciplineForm {
  constructor(properties) {
    super(properties);
    this.state = { direction: 'deduct', count: '3', ...properties.preset };
  }

  render(_, { direction, count }) {
    const words = texts.points;
    const team = this.chosen();
    const points = Number(count) * (direction === 'deduct' ? -1 : 1);
    return this.form(
      words[direction],
      () => decide(team, 'adjustments', { points, date: today(), reason: this.reason }, words.title),
      () => words.done(team?.name, points),
      this.teamField(),
      pair(
        selectField(
          this.bound('direction', words.direction, {
            options: ['deduct', 'give'].map(x => [x, words[x]])
          })
        ),
        numberField(this.bound('count', words.count, { pattern: '0*[1-9][0-9]*', maxlength: 3 }))
      ),
      this.reasonField('table.adjust')
    );
  }
}

export class AwardForm extends DisciplineForm {
  constructor(properties) {
    super(properties);
    this.state = { goals: '3' };
  }

  save(division, match) {
    const { award, goals } = this.state;
    const goalsOf = side => (award === side ? Number(goals) : 0);
    const score = { home: goalsOf('TO_HOME'), away: goalsOf('TO_AWAY'), award };
    const { where, names } = division;
    const { method, path, body, label: title } = awardMatch(where, match, names, score, this.reason);
    return send({ method, path, body, label: title });
  }

  render(_, { number, award }) {
    const words = texts.award;
    const team = this.chosen();
    const division = team?.division;
    const names = division?.names ?? new Map();
    const matches = (team ? matchesOfTeam(team) : [])
      .filter(x => !x.play_off && !isStruck(x, division?.entry.list.rules))
      .map(x => expected(division?.where, x));
    const match = matches.find(x => String(x.number) === number);
    const winners = match && {
      TO_HOME: names.get(match.home),
      TO_AWAY: names.get(match.away)
    };
    const describe = x => line(pairOf(names, x), whenOf(x), outcomeOf({ division, match: x }));
    return this.form(
      words.submit,
      () => this.save(division, match),
      () => words.done(pairOf(names, match), winners[award]),
      this.teamField('team', texts.team, { number: '', award: '' }),
      selectField(
        this.bound('number', words.match, {
          options: [['', texts.choose], ...matches.map(x => [String(x.number), describe(x)])]
        })
      ),
      match &&
        selectField(
          this.bound('award', words.winner, {
            options: [['', texts.choose], ...Object.entries(winners), ['TO_NOBODY', words.nobody]]
          })
        ),
      award !== 'TO_NOBODY' &&
        numberField(this.bound('goals', words.goals, { maxlength: 2, note: words.goalsNote })),
      this.reasonField('result.create')
    );
  }
}

const otherPlayer = '+';

export class SuspensionForm extends DisciplineForm {
  constructor(properties) {
    super(properties);
    this.state = { count: '1' };
  }

  render(_, { player, typedName = '', count }) {
    const words = texts.suspension;
    const team = this.chosen();
    const squad = team ? squadOf(team.division.where, team.team) : [];
    const member = squad.find(x => x.player === player);
    const name = member?.name ?? typedName.trim();
    const body = { player: member?.player ?? '', name, matches: Number(count), reason: this.reason };
    return this.form(
      words.submit,
      () => decide(team, 'suspensions', body, words.title),
      () => words.done(name, Number(count)),
      this.teamField('team', texts.team, { player: '' }),
      squad.length > 0 &&
        selectField(
          this.bound('player', words.player, {
            options: [
              ['', texts.choose],
              ...squad.map(x => [x.player, x.name]),
              [otherPlayer, words.other]
            ]
          })
        ),
      (!squad.length || player === otherPlayer) && textField(this.bound('typedName', words.name)),
      numberField(
        this.bound('count', words.count, {
          pattern: '0*[1-9][0-9]*',
          maxlength: 2,
          note: words.countNote
        })
      ),
      this.reasonField('player.suspend')
    );
  }
}

export class FineForm extends DisciplineForm {
  render(_, { amount = '' }) {
    const words = texts.fine;
    const team = this.chosen();
    const path = team && teamPath(team.division.where, team.team);
    const usual = (team && read(path).data?.balances[0]?.currency) || 'GBP';
    const currency = (this.state.currency ?? usual).toUpperCase();
    const fine = () => ({ currency, minor_units: toMinorUnits(amount, currency) });
    const body = () => ({ amount: fine(), reason: this.reason });
    return this.form(
      words.submit,
      () => send({ method: 'POST', path: path + '/fines', body: body(), label: words.title }),
      () => words.done(team?.name, money(fine())),
      this.teamField(),
      pair(
        amountField(this.bound('amount', words.amount)),
        textField(
          this.bound('currency', words.currency, {
            value: currency,
            pattern: '[A-Za-z]{3}',
            maxlength: 3
          })
        )
      ),
      this.reasonField('team.fine')
    );
  }
}

const preview = lines =>
  div(
    { class: 'discipline-preview', key: 'preview' },
    strong({}, texts.preview.title),
    ul({}, ...lines.map(x => li({ key: x }, x)))
  );

/** What withdrawing a team and merging two have in common. */
class LeavingForm extends DisciplineForm {
  /** "rules", "struck" or "stand". */
  results(team) {
    const hasRule = team?.division.entry.list.rules.results_stand_from > 0;
    return this.state.results || (hasRule ? 'rules' : 'struck');
  }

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

  /** @param {PlayingTeam} team */
  consequences(team) {
    const words = texts.preview;
    const matches = matchesOfTeam(team).filter(x => !x.play_off && !x.decider);
    const played = matches.filter(x => x.score).length;
    const open = matches.filter(isOpen).length;
    const lines = {
      rules: [words.byRules(played, open)],
      struck: [words.struck(played), words.voided(open)],
      stand: [words.stand(played), words.awarded(open)]
    };
    return [words.withdraws(team.name, team.division.name), ...lines[this.results(team)]];
  }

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
  async save(staying, leaving, name) {
    const words = texts.merger;
    // After a refused name only the renaming is tried again.
    if (!this.withdrawn) {
      if (staying === leaving) return refused(words.same);
      if (this.props.names.some(x => x === name && x !== staying.name))
        return refused(words.nameTaken(name));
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
      textField(
        this.bound('name', words.name, { value: typed, note: audienceNote('team.update', 'name') })
      ),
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
