// A season file, dropped or chosen: first what it would change, then the change.
import {
  a,
  button,
  Component,
  details,
  div,
  form,
  h2,
  h3,
  input,
  label,
  li,
  option,
  p,
  select,
  span,
  strong,
  summary,
  textarea,
  ul
} from '../components/elements.js';
import { headers } from '../components/account.js';
import { loadPhrases, phraseText, problemText } from '../components/phrases.js';
import { pyramidOf, refreshLeague } from '../league_data.js';
import { to } from '../route.js';
import { withoutSeason } from '../words.js';
import { note } from './audience.js';
import { listedKeys, reserveKey, suggestKey } from './league_key.js';
import { drawKey } from './outbox.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';

/** What the front takes in one piece. */
const mostBytes = 2 << 20;

/** The kinds of changes in the order in which people want to know them. */
const kinds = [
  'new_teams',
  'other_names',
  'new_matches',
  'moved',
  'called_off',
  'results',
  'corrected',
  'kept',
  'left_out',
  'notes'
];

/**
 * A text of an entry in the import's report, in the page's language.
 * @param {Record<string, string>} entry
 * @param {string} name
 */
const field = (entry, name) => phraseText(entry[`${name}_phrase`], entry[name]);

/**
 * The entry at `index` of one of the report's lists, as a line of text.
 * @param {any} plan
 * @param {string} kind
 * @param {number} index
 * @returns {string}
 */
function words(plan, kind, index) {
  const entry = plan[kind][index];
  if (typeof entry === 'string') return phraseText(plan[`${kind}_phrases`]?.[index], entry);
  const [before, after] = [field(entry, 'before'), field(entry, 'after')];
  const change = before && after ? `${before} → ${after}` : after || field(entry, 'reason');
  const place = field(entry, 'place').replace(/^./u, x => x.toUpperCase());
  return [entry.match ?? place, change].filter(Boolean).join(': ');
}

/** What a file changes, or has changed. */
const changes = plan =>
  kinds
    .filter(x => plan[x]?.length)
    .map(x =>
      details(
        { key: x, class: x },
        summary({}, texts.importing.kinds[x](plan[x].length)),
        ul({ class: 'plain' }, ...plan[x].map((_, i) => li({ key: i }, words(plan, x, i))))
      )
    );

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
    const choice = (text, onClick) =>
      button({ type: 'button', class: 'choice', disabled: busy, onClick }, text);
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
      p({ class: 'bad-words', role: 'alert' }, texts.importing.leagueExists(key)),
      div(
        { class: 'button-row' },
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

  /** @param {number} index In the plan's questions. */
  question(index) {
    const { plan } = this.state;
    const sentence = words(plan, 'questions', index);
    const { name, similar } =
      plan.team_questions?.find(x => x.question === plan.questions[index]) ?? {};
    if (!name) return p({ class: 'bad-words', key: sentence }, sentence);
    const clubs = [...similar, ''];
    return label(
      { class: 'field', key: sentence },
      span({}, sentence),
      select(
        {
          disabled: this.state.busy,
          onChange: event => this.answer('team', `${name}=${clubs[event.currentTarget.value]}`)
        },
        option({ value: '', hidden: true }, texts.form.choose),
        ...clubs.map((x, i) => option({ value: i, key: x }, x || texts.importing.newClub))
      )
    );
  }

  columns(headings) {
    const onSubmit = event => {
      event.preventDefault();
      this.answers = this.answers.filter(([name]) => name !== 'column');
      for (const [name, heading] of new FormData(event.currentTarget))
        if (heading) this.answers.push(['column', `${name}=${heading}`]);
      this.take(this.state.file, true);
    };
    return form(
      { class: 'stack', onSubmit },
      h3({ role: 'alert' }, texts.importing.whichColumn),
      ...Object.entries(texts.importing.columns).map(([name, title]) =>
        label(
          { class: 'field', key: name },
          span({}, title),
          select(
            { name, required: name === 'home' || name === 'away' },
            option({ value: '' }, '–'),
            ...headings.map((x, key) => option({ value: x, key }, x))
          )
        )
      ),
      button({ type: 'submit', class: 'button main' }, texts.importing.readAgain)
    );
  }

  /** Only into a season that there is: such lines name no league. */
  pasteForm() {
    const onSubmit = event => {
      event.preventDefault();
      const text = new FormData(event.currentTarget).get('pasted') ?? '';
      this.choose(new File([text], texts.importing.pastedName));
    };
    return details(
      { class: 'paste' },
      summary({}, texts.importing.paste),
      form(
        { class: 'stack', onSubmit },
        label(
          { class: 'field' },
          span({}, texts.importing.pasted),
          textarea({
            name: 'pasted',
            rows: 6,
            required: true,
            placeholder: texts.importing.pasteExample,
            // The preview was of the text as it was before.
            onInput: () => this.setState({ plan: null })
          }),
          note(texts.audience.pasted)
        ),
        button({ type: 'submit', class: 'button' }, texts.importing.readPasted)
      )
    );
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

  plan() {
    const { plan, file, busy, corrections } = this.state;
    const name = withoutSeason(plan.league_name ?? plan.league);
    const { questions = [] } = plan;
    const where = to('league', plan.league, plan.season, 'table');
    const [taken] = this.takenKeys();
    const hasChanges = questions.length > 0 || kinds.some(x => plan[x]?.length);
    return div(
      { class: 'import-plan', role: 'status', ...unsaved(plan.preview && hasChanges) },
      h3({}, name, ' ', span({ class: 'quiet' }, plan.season)),
      taken && this.existingLeague(taken),
      ...questions.map((_, i) => this.question(i)),
      ...changes(plan),
      !hasChanges && p({}, texts.importing.nothing),
      plan.preview
        ? [
            (corrections || plan.kept?.length > 0) &&
              label(
                { class: 'check', key: 'c' },
                input({
                  type: 'checkbox',
                  checked: corrections,
                  disabled: busy,
                  onChange: event => this.correct(event.currentTarget.checked)
                }),
                texts.importing.takeCorrections
              ),
            div(
              { class: 'toolbar', key: 't' },
              button(
                {
                  type: 'button',
                  class: taken ? 'button' : 'button main',
                  disabled: busy || questions.length > 0 || Boolean(taken),
                  onClick: () => this.take(file, false)
                },
                busy ? texts.form.busy : texts.importing.takeIt
              ),
              button(
                {
                  type: 'button',
                  class: 'button',
                  onClick: () => this.setState({ plan: null, file: null })
                },
                texts.importing.leaveIt
              )
            )
          ]
        : p({}, strong({}, texts.form.done), ' ', a({ href: where }, texts.importing.look))
    );
  }

  render({ where }, { over, busy, wrong, asked, plan }) {
    return div(
      { class: 'card drop' + (over ? ' over' : '') },
      h2({}, texts.importing.title),
      p({ class: 'quiet' }, texts.importing.help),
      label(
        { class: 'button file-button' },
        busy && !plan ? texts.form.busy : texts.importing.choose,
        input({
          type: 'file',
          class: 'unseen',
          accept: '.json,.csv,.tsv,.xlsx,.xls,.ods,.txt,.html,.htm,.ics',
          onChange: event => {
            this.choose(event.currentTarget.files[0]);
            event.currentTarget.value = '';
          }
        })
      ),
      where && this.pasteForm(),
      asked?.parameter === 'column' && asked.headings.length
        ? this.columns(asked.headings)
        : wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      asked?.parameter === 'dates' &&
        div(
          { class: 'button-row' },
          ...Object.entries(texts.importing.dates).map(([key, text]) =>
            button(
              { type: 'button', class: 'choice', key, onClick: () => this.answer('dates', key) },
              text
            )
          )
        ),
      plan && this.plan()
    );
  }
}
