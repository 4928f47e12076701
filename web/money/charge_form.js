// Charges all teams, a competition's teams or chosen teams a fee.
import { action, buttonRow, checkField, pair, selectField, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div, el, fieldset, legend, p, strong } from '../components/elements.js';
import { competitionEntries } from '../shared/league_data.js';
import { exactMoney } from '../shared/money_words.js';
import { leaguePath, pyramidOf } from '../shared/route.js';
import { amountField } from '../signed_in/amounts.js';
import { reveal } from '../signed_in/consequences.js';
import { Form } from '../signed_in/forms.js';
import { later } from '../signed_in/weeks.js';
import { bound, currencyField, currencyOf, moneyPath, sendOrFallBack, typedAmount } from './money_data.js';
import { texts } from './texts/treasury.js';

/** Not a competition's key. */
const someTeams = '*';

/**
 * @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances,
 *   done: (text: string, batch?: number) => void, cancel: () => void}} ChargeFormProperties
 */

/** @extends {Component<ChargeFormProperties>} */
export class ChargeForm extends Component {
  /** @type {string | undefined} The treasurer's answer about the teams that already have the charge. */
  answer;

  constructor(properties) {
    super(properties);
    const { where, balances } = this.props;
    /** @type {Record<string, any>} */
    this.state = {
      title: texts.entryFee(where.season),
      due: later(balances.date, balances.settings.payment_days),
      currency: currencyOf(balances),
      scope: '',
      ticked: {}
    };
  }

  get teams() {
    return this.props.balances.clubs
      .flatMap(x => x.teams.filter(team => !team.left))
      .sort((x, y) => x.name.localeCompare(y.name));
  }

  /** @returns {Api.DirectoryTeam[]} */
  chosen() {
    const { where } = this.props;
    const { scope, ticked } = this.state;
    if (scope === someTeams) return this.teams.filter(x => ticked[x.team] === true);
    const teams = this.teams.filter(x => !x.awaits_season);
    if (!scope) return teams.every(x => x.guest) ? teams : teams.filter(x => !x.guest);
    if (!competitionEntries(where).find(x => x.league === scope)?.cup) return teams.filter(x => x.league === scope);
    const entered = read(`${leaguePath({ league: scope, season: where.season })}fixtures`).data?.teams ?? [];
    return teams.filter(x => entered.some(y => y.team === x.team));
  }

  teamBoxes() {
    const { ticked } = this.state;
    /** @param {Api.DirectoryTeam} x */
    const box = x =>
      checkField({
        label: x.awaits_season ? texts.nextSeasonsTeam(x.name) : x.name,
        name: `team-${x.team}`,
        value: ticked[x.team] === true,
        change: is => this.setState({ ticked: { ...ticked, [x.team]: is } })
      });
    return fieldset({ class: 'pair' }, legend({ class: 'unseen' }, texts.teams), this.teams.map(box));
  }

  /** @param {object} body */
  async save(body) {
    const { answer = 'ASK' } = this;
    this.answer = undefined;
    const command = { method: 'POST', path: `${moneyPath(this.props.where)}/charges`, label: texts.charge };
    const outcome = await sendOrFallBack({ ...command, body: { ...body, on_repeat: answer } }, body);
    if (outcome.body.phrase?.code !== 'money.already-charged') return outcome;
    this.setState({ repeated: { count: Number(outcome.body.phrase.parameters.count), about: JSON.stringify(body) } });
    return undefined;
  }

  /**
   * @param {number} count The teams that already have the charge.
   * @param {number} others
   */
  question(count, others) {
    const choose = answer => event => {
      this.answer = answer;
      event.currentTarget.form.querySelector('[type=submit]').click();
    };
    return div(
      { class: 'consequences money-question', role: 'alert', ref: reveal },
      strong({}, texts.repeated.title(count)),
      p({}, texts.repeated.help),
      buttonRow(
        others > 0 && action(texts.repeated.skip(others), choose('SKIP'), 'main'),
        action(texts.repeated.again(count + others), choose('CHARGE_AGAIN'))
      )
    );
  }

  /**
   * @param {Api.MoneyEntries} reply
   * @param {Api.Money} amount
   */
  finish({ entries }, amount) {
    const invoices = entries.filter(x => x.kind === 'FEE');
    this.props.done(texts.charged(invoices.flatMap(x => x.parts).length, exactMoney(amount)), invoices[0]?.batch);
  }

  /** @param {this['props']} properties */
  render({ where, balances, cancel }, { title, due, currency, scope, amount = '', repeated }) {
    const teams = this.chosen().map(x => x.team);
    const body = { teams, title: title.trim(), due, amount: typedAmount(amount, currency) };
    const competitions = competitionEntries(where).filter(
      x => pyramidOf(x.league) === pyramidOf(where.league) && x.seasons.includes(where.season)
    );
    return el(
      Form,
      {
        submit: texts.chargeCount(teams.length),
        save: () => this.save(body),
        done: reply => this.finish(reply, body.amount),
        cancel
      },
      pair(
        amountField({ ...bound(this, 'amount', texts.amountPerTeam), currency, required: true }),
        !balances.currency && currencyField(this),
        textField({ ...bound(this, 'due', texts.dueDate), type: 'date', required: true })
      ),
      textField({ ...bound(this, 'title', texts.description), required: true, maxlength: 100 }),
      selectField({
        ...bound(this, 'scope', texts.teams),
        options: [['', texts.allTeams], ...competitions.map(x => [x.league, x.name]), [someTeams, texts.chooseTeams]]
      }),
      scope === someTeams && this.teamBoxes(),
      repeated?.about === JSON.stringify(body) && this.question(repeated.count, teams.length - repeated.count)
    );
  }
}
