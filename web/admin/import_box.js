// A season file, dropped or chosen: first what it would change, then the change.
import { headers } from '../components/account.js';
import { action, buttonRow, checkField, problem } from '../components/controls.js';
import { a, classes, Component, div, h2, h3, p, span, strong } from '../components/elements.js';
import { loadPhrases, problemText } from '../components/phrases.js';
import { pyramidOf, refreshLeague } from '../league_data.js';
import { listedKeys, reserveKey, suggestKey } from '../office/league_key.js';
import { drawKey } from '../office/outbox.js';
import { texts } from '../office/texts.js';
import { unsaved } from '../office/unsaved.js';
import { to } from '../route.js';
import { withoutSeason } from '../words.js';
import { columnsForm, fileButton, pasteForm } from './import_forms.js';
import { changeLists, hasChanges, questionFields } from './import_report.js';

/** The largest file that the server accepts. */
const mostBytes = 2 << 20;

/** The seasons that a file has. */
const seasonsIn = plan => (plan.seasons.length ? plan.seasons : [plan]);

const dragEvents = ['dragover', 'dragleave', 'drop'];

export class ImportBox extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{over: boolean, busy: boolean, wrong: string, asked: any, file: File | null, plan: any, corrections: boolean}} */
    this.state = {
      over: false,
      busy: false,
      wrong: '',
      asked: null,
      file: null,
      plan: null,
      corrections: false
    };
    /** @type {[string, string][]} What was said about the file, as parameters. */
    this.answers = [];
    /** Identifies the reservations that are made for this file. */
    this.attempt = '';
    /** @type {string[]} Keys that the server has refused to reserve. */
    this.refused = [];
    /** The user has chosen to update a league that exists. */
    this.updates = false;
    /** The key that the file itself asks for. */
    this.wanted = '';
  }

  /** The whole page takes the file: beside the box, the browser would leave the page for it. */
  componentDidMount() {
    for (const x of dragEvents) addEventListener(x, this);
  }

  componentWillUnmount() {
    for (const x of dragEvents) removeEventListener(x, this);
  }

  handleEvent(event) {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    this.setState({ over: event.type === 'dragover' });
    if (event.type === 'drop') this.choose(event.dataTransfer.files[0]);
  }

  async choose(file) {
    this.answers = [];
    Object.assign(this, { attempt: drawKey(), refused: [], updates: false });
    this.setState({ plan: null, corrections: false });
    await this.take(file, true);
    requestAnimationFrame(() => document.querySelector('.drop')?.scrollIntoView());
  }

  answer(name, value) {
    this.answers.push([name, value]);
    this.take(this.state.file, true);
  }

  /** The keys that the file would write to although it is meant to create leagues. */
  takenKeys() {
    const { plan } = this.state;
    if (this.props.where || this.updates || !plan?.preview) return [];
    const taken = new Set([...listedKeys(), ...this.refused]);
    return seasonsIn(plan)
      .map(x => x.league)
      .filter(x => taken.has(x));
  }

  /** Reserves the keys of new leagues. False when one is taken; throws on other errors. */
  async reserve() {
    if (this.props.where || this.updates) return true;
    const seasons = seasonsIn(this.state.plan);
    for (const { league, cup, new_teams: names } of seasons) {
      // A cup among a division's matches belongs to that division's league.
      if (cup && seasons.some(x => !x.cup && pyramidOf(x.league) === pyramidOf(league))) continue;
      const outcome = await reserveKey(league, { attempt: this.attempt, names });
      if (outcome.ok) continue;
      if (outcome.body.code !== 'already-exists') throw new Error(outcome.body.detail);
      this.refused.push(league);
      return false;
    }
    return true;
  }

  /** @param {string} key Of the league that exists. */
  existingLeague(key) {
    const { plan, busy } = this.state;
    const choice = (text, onClick) => action(text, onClick, '', { disabled: busy });
    const separate = () => {
      this.wanted = this.answers.some(([name]) => name === 'into') ? this.wanted : key;
      this.answers = this.answers.filter(([name]) => name !== 'into' && name !== 'team');
      this.answer('into', suggestKey(this.wanted, this.refused));
    };
    const update = () => {
      this.updates = true;
      this.setState({});
    };
    return div(
      { class: 'league-exists' },
      problem(texts.importing.leagueExists(key)),
      buttonRow(
        seasonsIn(plan).every(x => x.league === key) && choice(texts.importing.separate, separate),
        choice(texts.importing.update, update)
      )
    );
  }

  /** Whether the file is right where the league has another result. */
  correct(corrections) {
    this.setState({ corrections });
    this.answers = this.answers.filter(([name]) => name !== 'corrections');
    this.answer('corrections', String(corrections));
  }

  /** @param {string[]} columns */
  nameColumns(columns) {
    this.answers = this.answers.filter(([name]) => name !== 'column');
    for (const x of columns) this.answers.push(['column', x]);
    this.take(this.state.file, true);
  }

  async post(file, isPreview) {
    const { where } = this.props;
    const isJson = /\.json$/iu.test(file.name);
    const query = new URLSearchParams({ file: file.name, rules: 'standard' });
    if (!isJson) query.set('name', file.name.replace(/\.[^.]*$/u, ''));
    if (where) {
      query.set('into', where.league);
      query.set('season', where.season);
    }
    for (const [name, value] of this.answers) query.append(name, value);
    if (isPreview) query.set('preview', 'true');
    const reply = await fetch('/v1/imports?' + query, {
      method: 'POST',
      headers: { ...headers(), 'Content-Type': isJson ? 'application/json' : 'text/csv' },
      body: file
    });
    const body = await reply.json();
    await loadPhrases();
    if (!reply.ok) throw Object.assign(new Error(problemText(body)), { asked: body.question });
    return body;
  }

  async take(file, isPreview) {
    if (!file) return;
    if (file.size > mostBytes) {
      this.setState({ wrong: texts.importing.tooLarge, asked: null });
      return;
    }
    this.setState({ busy: true, wrong: '', asked: null, file });
    try {
      if (!isPreview && !(await this.reserve())) {
        this.setState({ busy: false });
        return;
      }
      this.setState({ busy: false, plan: await this.post(file, isPreview) });
      if (!isPreview) refreshLeague();
    } catch (/** @type {any} */ why) {
      this.setState({
        busy: false,
        asked: why.asked,
        wrong: why instanceof TypeError ? texts.importing.notReached : why.message
      });
    }
  }

  /** @param {boolean} isTaken The file is for a league that exists, and the user has not decided. */
  previewButtons(isTaken) {
    const { plan, file, busy, corrections } = this.state;
    const words = texts.importing;
    return [
      (corrections || plan.kept?.length > 0) &&
        checkField({
          label: words.takeCorrections,
          name: 'corrections',
          value: corrections,
          disabled: busy,
          change: isOn => this.correct(isOn)
        }),
      buttonRow(
        action(busy ? texts.form.busy : words.takeIt, () => this.take(file, false), isTaken ? '' : 'main', {
          disabled: busy || plan.questions?.length > 0 || isTaken
        }),
        action(words.leaveIt, () => this.setState({ plan: null, file: null }))
      )
    ];
  }

  plan() {
    const { plan, busy } = this.state;
    const table = to('league', plan.league, plan.season, 'table');
    const [taken] = this.takenKeys();
    return div(
      { class: 'import-plan', role: 'status', ...unsaved(plan.preview && hasChanges(plan)) },
      h3({}, withoutSeason(plan.league_name ?? plan.league), ' ', span({ class: 'quiet' }, plan.season)),
      taken && this.existingLeague(taken),
      ...questionFields(plan, busy, team => this.answer('team', team)),
      ...changeLists(plan),
      !hasChanges(plan) && p({}, texts.importing.nothing),
      plan.preview
        ? this.previewButtons(Boolean(taken))
        : p({}, strong({}, texts.form.done), ' ', a({ href: table }, texts.importing.look))
    );
  }

  render({ where }, { over, busy, wrong, asked, plan }) {
    const choose = file => this.choose(file);
    const dateOrder = ([key, text]) => action(text, () => this.answer('dates', key));
    return div(
      { class: classes('card drop', over && 'over') },
      h2({}, texts.importing.title),
      p({ class: 'quiet' }, texts.importing.help),
      fileButton(busy && !plan ? texts.form.busy : texts.importing.choose, choose),
      // Pasted lines name no league, so they need a season that exists.
      where && pasteForm(choose, () => this.setState({ plan: null })),
      asked?.parameter === 'column' && asked.headings.length
        ? columnsForm(asked.headings, columns => this.nameColumns(columns))
        : problem(wrong),
      asked?.parameter === 'dates' && buttonRow(...Object.entries(texts.importing.dates).map(dateOrder)),
      plan && this.plan()
    );
  }
}
