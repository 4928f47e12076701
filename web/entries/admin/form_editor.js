// The settings of an entry form.
import { areaField, numberField, pair, selectField, textField } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { el } from '../../components/elements.js';
import { pyramidOf } from '../../shared/route.js';
import { amountField, fromMinorUnits, toMinorUnits } from '../../signed_in/amounts.js';
import { Form } from '../../signed_in/forms.js';
import { cupsOf, pyramidPath } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { Editing } from '../../signed_in/setup_pieces.js';
import { later, today } from '../../signed_in/weeks.js';
import { refreshed } from '../../signed_in/entry_data.js';
import { longestText } from '../entry_text.js';
import { texts } from '../texts/entries.js';

const usualOpenDays = 28;

/**
 * The options for a new team's division. A joined league's divisions take no entries.
 * @param {Api.LeagueSeason} season
 */
export const divisionOptions = ({ league }) =>
  league.divisions.filter(x => pyramidOf(x.league) === league.pyramid).map(x => [x.league, x.name]);

/**
 * A cup's form proposes its free places, and closes before its first match.
 * @param {Pick<Api.Cup, 'league' | 'league_name' | 'teams' | 'format'>} cup
 */
function cupPurpose({ league, league_name: name, teams, format }) {
  const { places, tournament, rounds } = format;
  const start = tournament?.date ?? rounds[0].dates[0];
  const usual = later(today(), usualOpenDays);
  return {
    ...{ words: name, kind: 'CUP', league, title: texts.usualTitle(name) },
    last_day: start > today() && start <= usual ? later(start, -1) : usual,
    ...(places > teams.length && { capacity: String(places - teams.length) })
  };
}

/**
 * What a public form can be for.
 * @param {Api.LeagueSeason} season
 * @param {Api.Cup} [newCup] The league may not list it yet.
 */
function purposesOf(season, newCup) {
  const cups = cupsOf(season).map(({ where, name, teams, entry }) => ({
    league: where.league,
    league_name: name,
    teams,
    format: entry.list.cup.format
  }));
  if (newCup && !cups.some(x => x.league === newCup.league)) cups.push(newCup);
  const league = divisionOptions(season).at(-1)?.[0];
  const title = texts.usualTitle(season.league.settings.name);
  return [
    ...(league ? ['NEXT_SEASON', 'THIS_SEASON'] : []).map(kind => ({ words: texts.kinds[kind], kind, league, title })),
    ...cups.map(cupPurpose)
  ];
}

/** The EntryTerms of the editor's values. */
function termsOf({ kind, season, league, title, text, last_day, capacity, waiting_list, amount }, currency) {
  const common = { kind, season, title: title.trim(), text: text.trim(), last_day };
  if (kind === 'RENEWAL') return common;
  const fee = amount ? { fee: { currency, minor_units: toMinorUnits(amount, currency) } } : {};
  return { ...common, league, capacity: Number(capacity), waiting_list: Number(waiting_list), ...fee };
}

/**
 * @param {object} properties
 * @param {import('../../signed_in/league_season.js').Where} properties.where
 * @param {Api.LeagueSeason} properties.season
 * @param {Api.EntryForm} [properties.form] The form to change.
 * @param {Api.Cup} [properties.newCup] The cup that a new form is proposed for.
 * @param {boolean} [properties.isRenewal] For a new form.
 * @param {() => void} properties.close
 */
export function FormEditor({ where, season, form, newCup, isRenewal, close }) {
  const purposes = purposesOf(season, newCup);
  const first = Math.max(
    0,
    purposes.findIndex(x => x.kind === 'CUP' && x.league === where.league)
  );
  const fee = form?.terms.fee;
  const usualCurrency = fee?.currency || read(`${pyramidPath(where)}money`).data?.currency || 'GBP';
  const initial = {
    ...{ season: where.season, title: '', text: '', capacity: '', waiting_list: '10', purpose: String(first) },
    last_day: later(today(), usualOpenDays),
    amount: fromMinorUnits(fee?.minor_units, fee?.currency),
    ...(form?.terms ?? (isRenewal ? { kind: 'RENEWAL', title: texts.renewal.title } : purposes[first]))
  };
  const draw = (values, change) => {
    const bound = name => ({
      label: texts.fields[name],
      name,
      value: values[name],
      change: x => change({ [name]: x })
    });
    const currency = (values.currency ?? usualCurrency).toUpperCase();
    const isPublic = values.kind !== 'RENEWAL';
    const save = () => {
      const body = { form: form?.form ?? 0, terms: termsOf(values, currency) };
      return send({ method: 'POST', path: `${pyramidPath(where)}entry-forms`, body, label: texts.title }).then(
        refreshed
      );
    };
    return el(
      Form,
      { save, done: close, cancel: close, submit: form ? undefined : texts.open },
      isPublic &&
        !form &&
        selectField({
          ...bound('purpose'),
          options: purposes.map((x, i) => [String(i), x.words]),
          change: purpose => change({ purpose, ...purposes[purpose] })
        }),
      textField({ ...bound('title'), required: true, maxlength: 100 }),
      areaField({ ...bound('text'), maxlength: longestText, note: isPublic ? texts.publicNote : texts.renewal.help }),
      textField({ ...bound('last_day'), type: 'date', required: true, note: texts.closingNote }),
      isPublic && [
        values.kind !== 'CUP' &&
          selectField({ ...bound('league'), options: divisionOptions(season), note: texts.divisionNote }),
        pair(
          numberField({ ...bound('capacity'), required: true, maxlength: 3 }),
          numberField({ ...bound('waiting_list'), maxlength: 3 })
        ),
        pair(
          amountField({ ...bound('amount'), currency }),
          textField({ ...bound('currency'), value: currency, required: true, pattern: '[A-Z]{3}', maxlength: 3 })
        )
      ]
    );
  };
  return el(Editing, { initial, draw });
}
