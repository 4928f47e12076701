// Charges all teams, a competition's teams or chosen teams a fee.
import { checkField, pair, selectField, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, el, fieldset, legend } from '../components/elements.js';
import { competitionEntries } from '../shared/league_data.js';
import { exactMoney } from '../shared/money_words.js';
import { leaguePath, pyramidOf } from '../shared/route.js';
import { amountField } from '../signed_in/amounts.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { later } from '../signed_in/weeks.js';
import { bound, currencyField, currencyOf, moneyPath, typedAmount } from './money_data.js';
import { texts } from './texts/treasury.js';

/** Not a competition's key. */
const someTeams = '*';

/**
 * @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances, done: (text: string) => void,
 *   cancel: () => void}} ChargeFormProperties
 */

/** @extends {Component<ChargeFormProperties>} */
export class ChargeForm extends Component {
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
    const { teams } = this;
    if (scope === someTeams) return teams.filter(x => ticked[x.team] === true);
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
        label: x.name,
        name: `team-${x.team}`,
        value: ticked[x.team] === true,
        change: is => this.setState({ ticked: { ...ticked, [x.team]: is } })
      });
    return fieldset({ class: 'pair' }, legend({ class: 'unseen' }, texts.teams), this.teams.map(box));
  }

  /** @param {this['props']} properties */
  render({ where, balances, done, cancel }, { title, due, currency, scope, amount = '' }) {
    const teams = this.chosen().map(x => x.team);
    const body = { teams, title: title.trim(), due, amount: typedAmount(amount, currency) };
    const competitions = competitionEntries(where).filter(
      x => pyramidOf(x.league) === pyramidOf(where.league) && x.seasons.includes(where.season)
    );
    return el(
      Form,
      {
        submit: texts.chargeCount(teams.length),
        save: () => send({ method: 'POST', path: `${moneyPath(where)}/charges`, body, label: texts.charge }),
        done: () => done(texts.charged(teams.length, exactMoney(body.amount))),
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
      scope === someTeams && this.teamBoxes()
    );
  }
}
