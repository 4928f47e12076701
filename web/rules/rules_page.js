// The rules of a division or of a cup's groups: points, tie-breaks, format and withdrawals.
import { checkField, confirmation, selectField } from '../components/controls.js';
import { read } from '../components/data.js';
import { button, Component, details, div, el, h2, li, p, summary, ul } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { instead, linkButton } from '../components/pieces.js';
import { divisionHeading } from '../shared/division_heading.js';
import { ask, send } from '../signed_in/outbox.js';
import { unsaved } from '../signed_in/unsaved.js';
import { go, leaguePath, toLeague } from '../shared/route.js';
import { dayOfSeason, shortScoreText, versus } from '../shared/words.js';
import { isolated } from '../shared/text_direction.js';
import { Form } from '../signed_in/forms.js';
import { competitionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { addMatches, missingMatches } from './missing_matches.js';
import { bonusFields, formatFields, pointsFields, tieBreakFields, withdrawalFields } from './rule_fields.js';
import { differences, rulesOf, updateOf, valuesOf } from './rule_values.js';
import { refused } from '../signed_in/setup_pieces.js';
import { texts } from './texts/rules.js';
import { texts as sharedTexts } from '../signed_in/texts/shared.js';
import { Warnings } from '../signed_in/warnings.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

loadStyle('/page/rules/rules.css');

/**
 * What saving does to one division.
 * @typedef {object} RuleChange
 * @property {import('../signed_in/league_season.js').DivisionView} division
 * @property {Record<string, any>} changes Fields of SeasonRules.
 * @property {Api.Fixture[]} matches Those that it voids or restores, as they are afterwards.
 * @property {import('./missing_matches.js').Pairing[]} missing Those to add without dates.
 * @property {boolean} [splits] The division splits at once.
 * @property {Api.Clash[]} [warnings]
 */

/** @param {DivisionView} division */
const pathOf = division => leaguePath(division.where).slice(0, -1);
/** @param {Api.Fixture[]} matches */
const voided = matches => matches.filter(x => x.state === 'VOID');
/** @param {Api.Fixture[]} matches */
const restored = matches => matches.filter(x => x.state !== 'VOID');

const fitsTeams = ({ sizes }, teams) =>
  sizes.length > 1 && sizes.every(x => x > 1) && sizes.reduce((x, y) => x + y) === teams;

/**
 * The change with what the server's answer says about it. Only a split brings new matches.
 * @param {RuleChange} change
 * @returns {RuleChange}
 */
function answered(change, { matches = [], warnings = [] }) {
  const known = matches.filter(x => change.division.fixtures.some(y => y.number === x.number));
  return { ...change, matches: known, splits: known.length < matches.length, warnings };
}

/** @param {RuleChange} change */
function reviewOf(change) {
  const { name, names, where } = change.division;
  const words = texts.review;
  const line = (x, i) =>
    li(
      { key: i },
      x.date && `${dayOfSeason(x.date)}: `,
      x.score
        ? `${isolated(names.get(x.home) ?? x.home)} ${shortScoreText(x.score)} ${isolated(names.get(x.away) ?? x.away)}`
        : versus(names.get(x.home), names.get(x.away))
    );
  const part = (matches, sentence) =>
    matches.length > 0 &&
    div(
      {},
      p({}, sentence(name, matches.length)),
      details({}, summary({}, words.show), ul({ class: 'plain' }, ...matches.map(line)))
    );
  return div(
    { key: where.league, class: 'stack' },
    part(voided(change.matches), words.voided),
    part(restored(change.matches), words.restored),
    part(change.missing, words.added),
    change.splits && p({}, words.splitsNow(name)),
    el(Warnings, { clashes: change.warnings })
  );
}

/** What the rule `name` now says. */
function savedRule(name, value) {
  const { saved, tieBreaks } = texts;
  if (name === 'tie_breaks') return saved.tie_breaks(value.map(x => tieBreaks[x]).join(saved.tieBreakSeparator));
  if (name === 'split' && value?.section_results_only)
    return `${saved.split(value.sizes, false, false)} ${saved.sectionResults}`;
  if (name === 'split') return saved.split(value?.sizes, value?.points_halved, value?.rounded_up);
  if (name !== 'points') return saved[name](value);
  return saved.points(value.win, value.draw, value.loss, value.shootout_win, value.shootout_loss, value.bonuses);
}

/** @param {RuleChange[]} plan */
function savedText(plan) {
  const { saved } = texts;
  if (!plan.length) return saved.nothing;
  const matches = plan.flatMap(x => x.matches);
  const added = plan.flatMap(x => x.missing).length;
  const changes = Object.assign({}, ...plan.map(x => x.changes));
  return [
    saved.for(plan.map(x => x.division.name)),
    ...Object.entries(changes).map(([name, value]) => savedRule(name, value)),
    voided(matches).length > 0 && saved.voided(voided(matches).length),
    restored(matches).length > 0 && saved.restored(restored(matches).length),
    added > 0 && saved.added(added)
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * @param {RuleChange[]} done
 * @param {import('../signed_in/league_season.js').Where} where
 */
function savedNotice(done, where) {
  const clashes = done.flatMap(x => x.warnings ?? []);
  const link = (text, ...page) => linkButton(text, toLeague(where, ...page), 'small');
  return confirmation(
    savedText(done),
    clashes.length > 0 || done.some(x => x.missing.length > 0)
      ? link(texts.saved.findDates, 'schedule', 'rearrange')
      : link(texts.saved.toTable, 'table'),
    el(Warnings, { clashes })
  );
}

/**
 * @typedef {{own: DivisionView, table: Api.LeagueTable, all: DivisionView[],
 *   calendar: Api.Calendar}} RulesFormProperties
 */

/**
 * Properties: `own` and `all` divisions, the `table` of its own, and the `calendar`.
 * @extends {Component<RulesFormProperties>}
 */
class RulesForm extends Component {
  constructor(properties) {
    super(properties);
    /** `edits` holds only what was changed, so the other fields follow the server. */
    this.state = { edits: {}, toAll: false, review: null, done: null, saves: 0, isEdited: false };
  }

  stored() {
    const { own, table } = this.props;
    return valuesOf(own.entry.list.rules, table, own.teams.length);
  }

  /** @returns {RuleChange[]} */
  plan() {
    const { own, all, calendar } = this.props;
    const wanted = rulesOf({ ...this.stored(), ...this.state.edits });
    const changes = differences(rulesOf(this.stored()), wanted);
    if (changes.split) changes.split.closed = calendar?.closed ?? [];
    const { points, tie_breaks, results_stand_from } = wanted;
    const shared = { points, tie_breaks, results_stand_from };
    if ('meetings' in changes) Object.assign(shared, { meetings: changes.meetings });
    return (this.state.toAll ? all : [own])
      .map(division => ({
        division,
        changes: division === own ? changes : shared,
        matches: [],
        missing: missingMatches(division, changes.meetings ?? 0)
      }))
      .filter(x => Object.keys(x.changes).length > 0);
  }

  /** Every division is asked first, so that a refusal comes before anything is saved. */
  async check() {
    const plan = [];
    for (const x of this.plan()) {
      const { division, changes } = x;
      if (changes.split && !fitsTeams(changes.split, division.teams.length))
        return refused(texts.wrongSizes(division.teams.length));
      const body = { ...updateOf(changes), preview: true };
      const preview = await ask({ method: 'PATCH', path: pathOf(division), body });
      if (!preview.ok) return refused(texts.refusedIn(division.name, preview.body.detail));
      plan.push(answered(x, preview.body));
    }
    if (!plan.some(x => x.matches.length + x.missing.length > 0 || x.splits)) return this.save(plan);
    this.setState({ review: plan, done: null }, () => scrollTo(0, 0));
    return undefined;
  }

  /** @param {RuleChange[]} plan */
  async save(plan) {
    const done = [];
    for (const x of plan) {
      const { division, changes } = x;
      const outcome = await send({
        method: 'PATCH',
        path: pathOf(division),
        body: updateOf(changes),
        label: texts.label(division.name)
      });
      if (!outcome.ok) {
        const before = done.length > 0 ? texts.partly(done.map(y => y.division.name)) : '';
        return refused(texts.refusedIn(division.name, outcome.body.detail) + before);
      }
      done.push(answered(x, outcome.body));
      // Taken out of the plan, so that saving again after a refusal does not add them twice.
      const { missing } = x;
      x.missing = [];
      const failure = await addMatches(division, missing);
      if (failure) return refused(texts.notAdded(division.name, failure));
    }
    const saves = this.state.saves + 1;
    this.setState({ review: null, done, saves, isEdited: false }, () => scrollTo(0, 0));
    return { ok: true, status: 200, body: {} };
  }

  /** @param {this['props']} properties */
  render({ own, all }, { edits, toAll, review, done, saves, isEdited }) {
    if (review)
      return div(
        { class: 'card', ...unsaved(true) },
        h2({}, texts.review.title),
        el(
          Form,
          {
            key: 'review',
            save: () => this.save(review),
            submit: texts.review.confirm
          },
          ...review.map(reviewOf),
          button({ type: 'button', class: 'link', onClick: () => this.setState({ review: null }) }, texts.review.back)
        )
      );
    const values = { ...this.stored(), ...edits };
    const set = part => this.setState({ edits: { ...edits, ...part }, isEdited: true, done: null });
    return div(
      unsaved(isEdited),
      done && savedNotice(done, own.where),
      div(
        { class: 'card' },
        el(
          Form,
          { key: saves, save: () => this.check(), submit: texts.save },
          pointsFields(values, set),
          bonusFields(values, set),
          tieBreakFields(values, set),
          !own.isCup && [formatFields(values, set, own.entry.list), withdrawalFields(values, set)],
          !own.isCup &&
            all.length > 1 &&
            checkField({
              name: 'toAll',
              label: texts.toAll,
              value: toAll,
              change: x => this.setState({ toAll: x })
            })
        )
      )
    );
  }
}

/** @param {{where: import('../signed_in/league_season.js').Where}} properties */
export function RulesPage({ where }) {
  const season = readLeagueSeason(where);
  const table = read(`${leaguePath(where)}table`);
  const head = divisionHeading(where, texts.title);
  const missing = instead(table, texts.theRules) ?? instead(season, texts.theRules);
  if (missing) return div({}, head, missing);
  /** @param {DivisionView} cup */
  const hasGroups = cup => cup.entry.list.cup.format.rounds.some(x => x.groups);
  const all = competitionsOf(season.data).filter(x =>
    x.isCup ? hasGroups(x) || x.where.league === where.league : x.fixtures.length > 0
  );
  const own = all.find(x => x.where.league === where.league);
  return div(
    { class: 'narrow rules-page' },
    head,
    all.length > 1 &&
      selectField({
        name: 'division',
        label: all.some(x => x.isCup) ? sharedTexts.competition : texts.division,
        value: where.league,
        options: all.map(x => [x.where.league, x.name]),
        change: league => go(toLeague({ ...where, league }, 'rules'))
      }),
    own &&
      el(RulesForm, {
        key: where.league,
        own,
        all: all.filter(x => !x.isCup),
        table: table.data,
        calendar: season.data.calendar
      })
  );
}
