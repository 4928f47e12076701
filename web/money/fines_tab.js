// The fines that await approval, and the tariff.
import {
  action,
  buttonRow,
  checkField,
  confirmation,
  numberField,
  pair,
  problem,
  row,
  rowList,
  selectField
} from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, el, h2, p, section } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { instead } from '../components/pieces.js';
import { competitionEntries } from '../shared/league_data.js';
import { exactMoney } from '../shared/money_words.js';
import { leaguePath } from '../shared/route.js';
import { amountField, fromMinorUnits } from '../signed_in/amounts.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { bound, currencyField, currencyOf, moneyPath, typedAmount } from './money_data.js';
import { texts as all } from './texts/treasury.js';

/** @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances}} Properties */

const texts = all.fines;
const fineFields = ['yellow_card_fine', 'red_card_fine', 'walkover_fine', 'late_result_fine'];

/** @extends {Component<Properties>} */
class Proposals extends Component {
  /**
   * @param {'issue' | 'dismiss'} verdict
   * @param {Api.ClubBalances_Proposal[]} fines
   */
  async decide(verdict, fines) {
    const { ok, body } = await send({
      method: 'POST',
      path: `${moneyPath(this.props.where)}/fine-decisions`,
      body: { [verdict]: fines.map(x => x.fine) },
      label: texts.proposed
    });
    this.setState({ saved: ok && texts.decided[verdict](fines.length), failed: !ok && body.detail });
  }

  /** @param {this['props']} properties */
  render({ balances: { proposed } }, { saved, failed }) {
    /** @param {Api.ClubBalances_Proposal} x */
    const proposal = x =>
      row(
        { title: `${x.name}: ${exactMoney(x.amount)}`, detail: phraseText(x.phrase, x.text) },
        buttonRow(
          action(all.issueFine, () => this.decide('issue', [x]), 'small'),
          action(texts.dismiss, () => this.decide('dismiss', [x]), 'small')
        )
      );
    return [
      confirmation(saved),
      problem(failed),
      proposed.length > 0 &&
        section(
          { class: 'card stack' },
          h2({}, texts.proposed),
          rowList(proposed, proposal, x => x.fine),
          proposed.length > 1 && action(texts.issueAll(proposed.length), () => this.decide('issue', proposed))
        )
    ];
  }
}

/** @typedef {Properties & {rules: Api.DeskRules, competitions: Api.LeagueEntry[]}} TariffFormProperties */

/** @extends {Component<TariffFormProperties>} */
class TariffForm extends Component {
  constructor(properties) {
    super(properties);
    const { rules, balances } = this.props;
    const currency = fineFields.map(x => rules[x]).find(x => Number(x?.minor_units))?.currency ?? currencyOf(balances);
    /** @type {Record<string, any>} */
    this.state = {
      ...Object.fromEntries(fineFields.map(x => [x, fromMinorUnits(rules[x]?.minor_units, currency)])),
      currency,
      days: String(rules.late_result_days ?? 2),
      propose: Boolean(rules.propose_fines)
    };
  }

  async save() {
    const { where, competitions } = this.props;
    const { currency, days, propose } = this.state;
    const rules = {
      ...Object.fromEntries(fineFields.map(x => [x, typedAmount(this.state[x], currency)])),
      late_result_days: Number(days),
      propose_fines: propose
    };
    this.setState({ saved: '' });
    const outcomes = await Promise.all(
      competitions.map(({ league, name }) =>
        send({
          method: 'PATCH',
          path: `${leaguePath({ league, season: where.season })}desk`,
          body: { rules },
          label: `${texts.tariff}: ${name}`
        })
      )
    );
    return outcomes.find(x => !x.ok) ?? outcomes[0];
  }

  /** @param {this['props']} properties */
  render({ rules, balances }, { saved, currency }) {
    return el(
      Form,
      { submit: texts.save, save: () => this.save(), done: () => this.setState({ saved: texts.saved }) },
      pair(...fineFields.map(x => amountField({ ...bound(this, x, texts.fields[x]), currency }))),
      !rules.cards && p({ class: 'quiet' }, texts.cardsOff),
      currency !== balances.currency && currencyField(this),
      numberField({ ...bound(this, 'days', texts.days), required: true, note: texts.daysHelp }),
      checkField(bound(this, 'propose', texts.propose)),
      confirmation(saved)
    );
  }
}

/** @extends {Component<Properties>} */
export class FinesTab extends Component {
  /** @param {this['props']} properties */
  render({ where, balances }, { competition = '' }) {
    const entries = competitionEntries(where).filter(x => x.seasons.includes(where.season));
    // Cups follow their teams' divisions.
    const leading = entries.every(x => x.cup) ? entries : entries.filter(x => !x.cup);
    const competitions = competition ? entries.filter(x => x.league === competition) : leading;
    const source = read(
      `${leaguePath({ league: competitions[0]?.league ?? where.league, season: where.season })}tariff`
    );
    return [
      el(Proposals, { where, balances }),
      section(
        { class: 'card stack' },
        h2({}, texts.tariff),
        p({ class: 'quiet' }, texts.help),
        entries.length > 1 &&
          selectField({
            ...bound(this, 'competition', texts.competition),
            options: [['', texts.wholeLeague], ...entries.map(x => [x.league, x.name])]
          }),
        instead(source, texts.theTariff, 4) ??
          el(TariffForm, { where, balances, competitions, rules: source.data, key: competition })
      )
    ];
  }
}
