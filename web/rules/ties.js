// Tells the administrator about a tie that decides a season, and arranges its decider.
import { action, buttonRow, confirmation, numberField, pair, selectField, textField } from '../components/controls.js';
import { linkButton } from '../components/pieces.js';
import { read } from '../components/data.js';
import { Component, div, el, h2, p, section } from '../components/elements.js';
import { divisionName } from '../shared/division_heading.js';
import { leagueEntry } from '../shared/league_data.js';
import { isOpen } from '../shared/match_rules.js';
import { send } from '../signed_in/outbox.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { decisiveTies } from '../shared/table_positions.js';
import { day, versus } from '../shared/words.js';
import { Form, openAfterSave } from '../signed_in/forms.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { texts } from './texts/rules.js';
import { Warnings } from '../signed_in/warnings.js';

const words = texts.ties;

/** A form whose state holds the values of its fields. */
class FieldsInState extends Component {
  constructor(properties) {
    super(properties);
    /** @type {Record<string, string>} */
    this.state = {};
  }

  field(name, label) {
    return { name, label, value: this.state[name] ?? '', change: x => this.setState({ [name]: x }) };
  }
}

/** Properties: `where`, the tied `rows`, `done(text, warnings)` and `cancel()`. */
class DeciderForm extends FieldsInState {
  constructor(properties) {
    super(properties);
    this.state = { home: properties.rows[0].team, away: properties.rows[1].team };
  }

  /** @param {Api.Ground[]} grounds */
  async save(grounds) {
    const { where, rows, done } = this.props;
    const { home, away, date = '', time = '', ground: chosen } = this.state;
    if (home === away) return { ok: false, body: { detail: words.sameTeam } };
    const ground = grounds.find(x => x.ground_id === chosen);
    const title = versus(...[home, away].map(key => rows.find(x => x.team === key).name));
    const outcome = await send({
      method: 'POST',
      path: `${leaguePath(where)}fixtures/extra`,
      body: {
        home,
        away,
        date,
        time,
        decider: true,
        ...(ground ? { ground: ground.name, ground_id: ground.ground_id } : {})
      },
      label: title
    });
    if (outcome.ok) done(words.added(title), outcome.body.warnings);
    return outcome;
  }

  render({ where, rows, cancel }) {
    const teams = rows.map(x => [x.team, x.name]);
    const grounds = readLeagueSeason(where).data?.grounds ?? [];
    return el(
      Form,
      { save: () => this.save(grounds), submit: words.add, cancel },
      p({ class: 'quiet' }, words.notCounted),
      pair(
        selectField({ ...this.field('home', words.home), options: teams }),
        selectField({ ...this.field('away', words.away), options: teams })
      ),
      pair(
        textField({ ...this.field('date', words.date), type: 'date', required: true }),
        textField({ ...this.field('time', words.time), type: 'time' })
      ),
      grounds.length > 0 &&
        selectField({
          ...this.field('ground', words.ground),
          options: [['', words.homeGround], ...grounds.map(x => [x.ground_id, x.name])]
        })
    );
  }
}

/** Properties: `where`, the `match`, the `home` and `away` teams' names, `done(text)`, `cancel()`. */
class DeciderResult extends FieldsInState {
  isDrawn() {
    const { home, away } = this.state;
    return Boolean(home && away) && Number(home) === Number(away);
  }

  async save() {
    const { where, match, home, away, done } = this.props;
    const fields = ['home', 'away', ...(this.isDrawn() ? ['shootout_home', 'shootout_away'] : [])];
    const numbers = fields.map(x => Number(this.state[x]));
    const score = Object.fromEntries(fields.map((x, i) => [x, numbers[i]]));
    const outcome = await send({
      method: 'POST',
      path: `${leaguePath(where)}results`,
      body: { number: match.number, score },
      label: versus(home, away)
    });
    const [byHome, byAway] = numbers.slice(-2);
    if (outcome.ok) done(words.won(byHome > byAway ? home : away));
    return outcome;
  }

  render({ home, away, cancel }) {
    const goals = (name, label) => numberField({ ...this.field(name, label), required: true, maxlength: 2 });
    return el(
      Form,
      { save: () => this.save(), submit: words.saveResult, cancel },
      pair(goals('home', home), goals('away', away)),
      this.isDrawn() &&
        pair(goals('shootout_home', words.penalties(home)), goals('shootout_away', words.penalties(away)))
    );
  }
}

/** The ties of one division that need a decider, and its open deciders. Properties: `where`. */
export class Ties extends Component {
  constructor(properties) {
    super(properties);
    this.state = { opened: '', saved: '', warnings: [] };
  }

  /**
   * A card with a button that opens a form.
   * @param {{key: string, title: string, sentences: any[], verb: string, other?: any, form: any,
   *   properties: {rows?: Api.Standing[], match?: Api.Fixture, home?: string, away?: string}}} given
   */
  task({ key, title, sentences, verb, other = null, form, properties }) {
    const cancel = () => this.setState({ opened: '' });
    const done = (saved, warnings = []) =>
      this.setState({ opened: openAfterSave(this.state.opened, key), saved, warnings });
    return section(
      { class: 'card stack tie', key, 'aria-label': title },
      h2({}, title),
      ...sentences.filter(Boolean).map(x => p({}, x)),
      this.state.opened === key
        ? el(form, { ...properties, where: this.props.where, done, cancel })
        : buttonRow(
            action(verb, () => this.setState({ opened: key, saved: '' }), 'main'),
            other
          )
    );
  }

  /** @param {{rows: Api.Standing[], undecided: string[]}} given */
  tie({ rows, undecided }) {
    const { where } = this.props;
    const prizes = Object.keys(words.prizes).filter(x => undecided.includes(x));
    return this.task({
      key: 'tie/' + rows[0].place + rows[0].group,
      title: words.title(divisionName(where)),
      sentences: [
        words.sentence(
          rows.map(x => x.name),
          prizes.map(x => words.prizes[x])
        ),
        rows.length > 2 && words.several
      ],
      verb: words.add,
      other: linkButton(words.changeRules, toLeague(where, 'rules')),
      form: DeciderForm,
      properties: { rows }
    });
  }

  /**
   * @param {Api.Fixture} match
   * @param {Map<string, string>} names
   */
  decider(match, names) {
    const [home, away] = [names.get(match.home), names.get(match.away)];
    const when = match.date ? [day(match.date), match.time, match.ground] : [words.noDate];
    return this.task({
      key: 'decider/' + match.number,
      title: words.deciderIn(divisionName(this.props.where)),
      sentences: [`${versus(home, away)}: ${when.filter(Boolean).join(', ')}`],
      verb: words.enter,
      form: DeciderResult,
      properties: { match, home, away }
    });
  }

  render({ where }, { saved, warnings }) {
    const table = read(`${leaguePath(where)}table`).data;
    const isLatest = (leagueEntry(where.league)?.seasons.at(-1) ?? where.season) === where.season;
    if (!table?.complete || !isLatest) return null;
    const list = read(`${leaguePath(where)}fixtures`).data;
    if (!list) return null;
    const names = new Map(list.teams.map(x => [x.team, x.name]));
    const open = list.fixtures.filter(x => x.decider && isOpen(x));
    /** @param {{rows: Api.Standing[]}} given */
    const isArranged = ({ rows }) => open.some(x => [x.home, x.away].every(key => rows.some(row => row.team === key)));
    const ties = decisiveTies(table, list).filter(x => !isArranged(x));
    if (!saved && !open.length && !ties.length) return null;
    return div(
      { class: 'ties' },
      confirmation(saved, el(Warnings, { clashes: warnings })),
      ...ties.map(x => this.tie(x)),
      ...open.map(x => this.decider(x, names))
    );
  }
}
