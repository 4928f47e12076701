// The Discipline page's forms for points, awarded matches, suspensions and fines.
import { numberField, pair, selectField, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { isStruck } from '../shared/match_rules.js';
import { activeSquadOf, teamPath } from '../signed_in/catalogue.js';
import { playedField } from '../signed_in/match_played.js';
import { awardMatch, expected, pairOf } from '../signed_in/matches.js';
import { send } from '../signed_in/outbox.js';
import { today } from '../signed_in/weeks.js';
import { money } from '../shared/money_words.js';
import { amountField, toMinorUnits } from '../signed_in/amounts.js';
import { decide, DisciplineForm, matchesOfTeam } from './discipline_form.js';
import { line, outcomeOf, whenOf } from '../fixtures/league_matches.js';
import { texts } from './texts/discipline.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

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
      () => words.done(team?.name, Math.abs(points), points < 0),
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

  /**
   * @param {DivisionView} division
   * @param {Api.Fixture} match
   */
  save(division, match) {
    const { award, goals, played } = this.state;
    const goalsOf = side => (award === side ? Number(goals) : 0);
    const score = { home: goalsOf('TO_HOME'), away: goalsOf('TO_AWAY'), award };
    const { where, names } = division;
    const { method, path, body, label: title } = awardMatch(where, match, names, score, this.reason, played);
    return send({ method, path, body, label: title });
  }

  render(_, { number, award, played }) {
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
    /** @param {Api.Fixture} x */
    const describe = x => line(pairOf(names, x), whenOf(x), outcomeOf({ division, match: x }));
    return this.form(
      words.submit,
      () => this.save(division, /** @type {Api.Fixture} */ (match)),
      () => words.done(pairOf(names, match), winners?.[award]),
      this.teamField('team', texts.team, { number: '', award: '', played: undefined }),
      selectField(
        this.bound('number', words.match, {
          options: [['', texts.choose], ...matches.map(x => [String(x.number), describe(x)])],
          change: x => this.setState({ number: x, played: undefined })
        })
      ),
      match &&
        selectField(
          this.bound('award', words.winner, {
            options: [['', texts.choose], ...Object.entries(winners ?? {}), ['TO_NOBODY', words.nobody]]
          })
        ),
      playedField(match, played, x => this.setState({ played: x })),
      award !== 'TO_NOBODY' && numberField(this.bound('goals', words.goals, { maxlength: 2, note: words.goalsNote })),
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
    const squad = team ? activeSquadOf(team.division.where, team.team) : [];
    const member = squad.find(x => x.player === player);
    const name = member?.name ?? typedName.trim();
    const body = {
      player: member?.player ?? '',
      name,
      matches: Number(count),
      reason: this.reason,
      keep_carried: true
    };
    return this.form(
      words.submit,
      () => decide(team, 'suspensions', body, words.title),
      () => words.done(name, Number(count)),
      this.teamField('team', texts.team, { player: '' }),
      squad.length > 0 &&
        selectField(
          this.bound('player', words.player, {
            options: [['', texts.choose], ...squad.map(x => [x.player, x.name]), [otherPlayer, words.other]]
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
        amountField({ ...this.bound('amount', words.amount), currency }),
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
