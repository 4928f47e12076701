// A division's sponsors, and the form for a deal.
import { action, confirmation, hint, pair, panel, problem, selectField, textField } from '../components/controls.js';
import { a, Component, div, el, h2, li, p, section, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead } from '../components/pieces.js';
import { audienceNote } from '../signed_in/audience.js';
import { leagueOf } from '../signed_in/catalogue.js';
import { drawKey, send } from '../signed_in/outbox.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { toLeague } from '../shared/route.js';
import { birthday } from '../shared/words.js';
import { money } from '../shared/money_words.js';
import { amountField, fromMinorUnits, toMinorUnits } from '../signed_in/amounts.js';
import { Form, openAfterSave } from '../signed_in/forms.js';
import { commonCurrencies } from './money_data.js';
import { texts } from './texts/money.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/** @param {Api.SponsorDetails} deal */
const sponsorPath = (where, deal) =>
  /** @type {const} */ (`${leagueOf(where)}sponsors/${encodeURIComponent(deal.sponsor)}`);

/** A sponsor may have deals with several divisions, so its name alone is not unique. */
const newSponsorKey = name =>
  [
    ...(name
      .toLowerCase()
      .slice(0, 40)
      .match(/[a-z0-9]+/gu) ?? []),
    drawKey().slice(0, 4)
  ].join('-');

/**
 * @typedef {{division: DivisionView, deal?: Api.SponsorDetails, done: Function, cancel: Function,
 *   currency: string}} SponsorFormProperties
 */

/**
 * Properties: `division`, `deal` (none for a new one), `currency`, `done(text)`, `cancel()`.
 * @extends {Component<SponsorFormProperties>}
 */
class SponsorForm extends Component {
  constructor(properties) {
    super(properties);
    const { name = '', team = '', start = '', end = '', amount_per_season: amount } = properties.deal ?? {};
    const currency = amount?.currency ?? properties.currency;
    this.state = {
      name,
      team,
      start,
      end,
      currency,
      amount: fromMinorUnits(amount?.minor_units, currency)
    };
  }

  save() {
    const { division, deal } = this.props;
    const { team, start, end, currency, amount } = this.state;
    const name = this.state.name.trim();
    const terms = {
      name,
      start,
      end,
      amount_per_season: { minor_units: toMinorUnits(amount, currency), currency }
    };
    if (deal)
      return send({
        method: 'PATCH',
        path: sponsorPath(division.where, deal),
        body: terms,
        label: name
      });
    return send({
      method: 'POST',
      path: `${leagueOf(division.where)}sponsors`,
      body: { ...terms, sponsor: newSponsorKey(name), team },
      label: name
    });
  }

  /** @param {this['props']} properties */
  render({ division, deal, done, cancel }, state) {
    const field = name => ({
      label: texts[name],
      name,
      value: state[name],
      change: value => this.setState({ [name]: value })
    });
    return el(
      Form,
      {
        save: () => this.save(),
        done: () => done(texts.saved(state.name.trim())),
        submit: deal ? undefined : texts.addSponsor,
        cancel
      },
      textField({
        ...field('name'),
        required: true,
        maxlength: 100,
        note: audienceNote('sponsor.create', 'name')
      }),
      !deal &&
        selectField({
          ...field('team'),
          options: [['', texts.wholeDivision(division.name)], ...division.names]
        }),
      pair(
        amountField({ ...field('amount'), currency: state.currency, required: true }),
        selectField({
          ...field('currency'),
          options: [...new Set([...commonCurrencies, state.currency])].map(x => [x, x])
        })
      ),
      pair(textField({ ...field('start'), type: 'date' }), textField({ ...field('end'), type: 'date' })),
      p({ class: 'quiet' }, texts.whenPaid)
    );
  }
}

/**
 * @param {Api.SponsorDetails} deal
 * @param {Map<string, string>} names
 */
const termsOf = (deal, names) =>
  [
    texts.deal(money(deal.amount_per_season), names.get(deal.team)),
    deal.end && texts.until(birthday(deal.end)),
    deal.paid_seasons > 0 &&
      texts.paid(money({ ...deal.amount_per_season, minor_units: deal.paid_minor_units }), deal.paid_seasons)
  ]
    .filter(Boolean)
    .join(' · ');

/** @typedef {{division: DivisionView}} SponsorsProperties */

/**
 * Properties: `division`, a DivisionView.
 * @extends {Component<SponsorsProperties>}
 */
export class Sponsors extends Component {
  constructor(properties) {
    super(properties);
    // `open` is a sponsor's key, empty for a new one, or null.
    this.state = { open: null, saved: '', refused: '' };
  }

  /** @param {Api.SponsorDetails} deal */
  async remove(deal) {
    if (!confirm(texts.confirmRemove(deal.name))) return;
    const path = sponsorPath(this.props.division.where, deal);
    const { ok, body } = await send({ method: 'DELETE', path, label: deal.name });
    const open = openAfterSave(this.state.open, deal.sponsor, null);
    this.setState(ok ? { open, saved: texts.removed(deal.name) } : { refused: body.detail });
  }

  /** @param {this['props']} properties */
  render({ division }, { open, saved, refused }) {
    const { where, names } = division;
    const source = read(`${leagueOf(where)}sponsors`);
    if (!source.data) return instead(source, texts.theSponsors, 3);
    const deals = source.data.sponsors.filter(x => !x.team || names.has(x.team));
    const show = key => event =>
      mayDiscard(event.currentTarget.closest('section')) && this.setState({ open: key, saved: '', refused: '' });
    const form = {
      division,
      currency: source.data.sponsors[0]?.amount_per_season.currency ?? commonCurrencies[0],
      done: text => this.setState({ open: openAfterSave(this.state.open, open, null), saved: text }),
      cancel: () => this.setState({ open: null })
    };
    /**
     * @param {string} message
     * @param {Api.SponsorDetails} deal
     * @param {string} words
     */
    const generatedForm = (message, deal, words) =>
      a({ href: toLeague(where, 'do', message, `sponsor=${deal.sponsor}`) }, words);
    /** @param {Api.SponsorDetails} deal */
    const row = deal =>
      li(
        { key: deal.sponsor },
        div(
          { class: 'row' },
          div({ class: 'grow' }, strong({}, deal.name), p({ class: 'quiet' }, termsOf(deal, names))),
          open !== deal.sponsor &&
            action(texts.edit, show(deal.sponsor), 'small', {
              'aria-label': texts.editSponsor(deal.name)
            })
        ),
        deal.proposed?.amount_per_season &&
          hint(
            texts.proposed(money(deal.proposed.amount_per_season)),
            ' ',
            generatedForm('sponsor.accept', deal, texts.reviewProposal)
          ),
        open === deal.sponsor &&
          panel(
            el(SponsorForm, { ...form, deal }),
            generatedForm('sponsor.update', deal, texts.bonuses),
            !deal.paid_seasons && action(texts.removeSponsor, () => this.remove(deal), 'danger'),
            problem(refused)
          )
      );
    return section(
      { class: 'card stack', 'aria-label': texts.sponsors },
      h2({}, texts.sponsors),
      confirmation(saved),
      deals.length > 0 ? ul({ class: 'rows' }, ...deals.map(row)) : p({ class: 'quiet' }, texts.noSponsors),
      open === '' ? panel(el(SponsorForm, form)) : action(texts.addSponsor, show(''))
    );
  }
}
