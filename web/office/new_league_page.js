// A league from a few answers: who plays, from when; a draft of its fixture list to look at and
// change; and the season begins.
import {
  a,
  button,
  Component,
  details,
  div,
  el,
  fieldset,
  form,
  input,
  label,
  legend,
  option,
  p,
  select,
  span,
  strong,
  summary,
  textarea
} from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { heading, instead, notice } from '../components/pieces.js';
import { leaguePath, to } from '../route.js';
import { day } from '../words.js';
import { plural } from '../components/formats.js';
import { note } from './audience.js';
import { isOfficial, leagueOf, me } from './catalogue.js';
import { closedWishes } from './desk.js';
import { DraftList, draftOf, draftReport } from './draft_list.js';
import { ImportBox } from './import_box.js';
import { keyOf } from './keys.js';
import { reserveFreeKey, suggestKey } from './league_key.js';
import { ask, drawKey, longPatienceMs, send } from './outbox.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';
import { later, today, usualTime } from './weeks.js';
import { WishBox } from './wish_box.js';
import { weekdayOf, wishText } from './wishes.js';

const place = 'touchline.new-league';
const fewest = 2;
const mostTeams = 64;

/** A season that begins in the second half of a year ends in the next one. */
export function seasonOf(start) {
  const [year, month] = start.split('-').map(Number);
  return month >= 6 ? `${year}-${String((year + 1) % 100).padStart(2, '0')}` : String(year);
}

/** The clubs of a text, one a line, and what is wrong with them. */
export function clubsOf(text) {
  const names = text
    .split(/\r?\n/u)
    .map(x => x.replace(/^\s*(?:\d+[.)]|[-*•])\s+/u, '').trim())
    .filter(Boolean);
  const seen = new Map();
  const twice = new Set();
  for (const x of names) {
    const key = keyOf(x) || x.toLowerCase();
    if (seen.has(key)) twice.add(x);
    seen.set(key, x);
  }
  return { names, twice: [...twice] };
}

/** The next Saturday, or the first one of September while that is to come. */
function usualStart() {
  const now = today();
  const year = Number(now.slice(0, 4));
  const from = now < `${year}-09-01` && now >= `${year}-03-01` ? `${year}-09-01` : later(now, 1);
  const weekday = new Date(from + 'T00:00:00Z').getUTCDay();
  return later(from, (6 - weekday + 7) % 7);
}

const matchDaysOf = (count, meetings) => (count % 2 ? count : count - 1) * meetings;

/** So many weeks from the first day on, without those that are free. */
export function matchDays(first, count, pause) {
  const out = [];
  for (let at = first; out.length < count && out.length < 400; at = later(at, 7))
    if (!pause || at < pause.from || at > pause.to) out.push(at);
  return out;
}

const usualPause = start => {
  const year = Number(start.slice(0, 4)) + (start.slice(5) > '12-20' ? 1 : 0);
  return { from: `${year}-12-20`, to: `${year + 1}-01-10` };
};

function kept() {
  try {
    return JSON.parse(sessionStorage.getItem(place) ?? 'null');
  } catch {
    return null;
  }
}

/** What a season hands on to the next; the rest is about its clubs, or was decided in it. */
const lastingRules = [
  'rule_set',
  'tier',
  'points',
  'tie_breaks',
  'time_zone',
  'promoted',
  'relegated',
  'play_offs',
  'split',
  'results_stand_from'
];

/** #/office/next/LEAGUE/SEASON: the same clubs a year later, to be changed like a new league. */
export function NextSeasonPage({ league, season }) {
  const source = read(leaguePath({ league, season }) + 'fixtures');
  const members = read(leagueOf({ league }) + 'teams');
  // Clubs have said when their grounds are closed then.
  const desk = read(leaguePath({ league, season }) + 'desk');
  const coming = [members, desk].find(x => !x.data && !x.problem);
  const missing = instead(coming ?? source, texts.newLeague.lastSeason, 6);
  if (missing) return div({}, heading(texts.newLeague.next), missing);
  const { league_name, fixtures, rules, complete } = source.data;
  const gone = [...rules.withdrawn.map(x => x.team), ...rules.mergers.map(x => x.duplicate)];
  const teams = (members.data?.teams.length ? members : source).data.teams.filter(
    x => !gone.includes(x.team)
  );
  const dates = fixtures
    .map(x => x.date)
    .filter(Boolean)
    .sort();
  const first = dates[0] ?? today();
  // A year later, on the same day of the week.
  const start = later(first, 364);
  const names = new Map(teams.map(x => [x.team, x.name]));
  const meetings = rules.meetings || 2;
  // As long as the last one, if its match days have room in that.
  const until = later(dates.at(-1) ?? first, 364);
  const weekly = matchDays(start, matchDaysOf(teams.length, meetings), usualPause(start));
  return el(NewLeaguePage, {
    key: [league, season, complete, ...gone].join('/'),
    lasting: Object.fromEntries(lastingRules.map(x => [x, rules[x]])),
    hint: !complete && texts.newLeague.notOver(season),
    initial: {
      league,
      name: league_name.replace(/\s+\d{4}(?:[/-]\d{2,4})?$/u, ''),
      clubs: teams.map(x => x.name).join('\n'),
      start,
      time: usualTime(fixtures, first) || '15:00',
      until: until > (weekly.at(-1) ?? until) ? until : '',
      meetings,
      pause: usualPause(start),
      wishes: closedWishes(desk.data?.closed ?? [], names, start)
    }
  });
}

export class NewLeaguePage extends Component {
  constructor(properties) {
    super(properties);
    const start = usualStart();
    this.state = {
      name: '',
      clubs: '',
      start,
      time: '15:00',
      meetings: 2,
      pause: usualPause(start),
      until: '',
      /** @type {number[] | null} Days of the week; that of the first match day when nobody chose. */
      days: null,
      /** @type {string[]} */
      wishes: [],
      report: null,
      rounds: null,
      busy: '',
      wrong: '',
      ...(properties.initial ?? kept())
    };
  }

  /** What was answered survives a closed page. */
  set(change) {
    this.setState(change, () => {
      // A new league must not begin with the answers, and the key, of another one.
      if (this.props.initial) return;
      try {
        sessionStorage.setItem(place, JSON.stringify({ ...this.state, busy: '', wrong: '' }));
      } catch {
        // Then it lasts as long as the page.
      }
    });
  }

  wantedKey() {
    return keyOf(this.state.name) || 'league';
  }

  /** Of the next season: says so, and is true, when the league has that season already. */
  async refuseExistingSeason() {
    const { league, start } = this.state;
    if (!this.props.initial) return false;
    const season = seasonOf(start);
    const found = await ask({ method: 'GET', path: leaguePath({ league, season }) + 'fixtures' });
    if (found.ok) this.set({ busy: '', wrong: texts.newLeague.seasonExists(season) });
    return found.ok;
  }

  /** @returns {Promise<string | undefined>} The key of the league; nothing after an error. */
  async reserve() {
    const { league, teams } = this.state;
    if (this.props.initial) return (await this.refuseExistingSeason()) ? undefined : league;
    const attempt = this.state.attempt || drawKey();
    this.set({ attempt });
    const names = teams.map(x => x.name);
    const { key, wrong } = await reserveFreeKey(this.wantedKey(), { attempt, names }, league);
    this.set(key ? { league: key } : { busy: '', wrong });
    return key;
  }

  message(teams) {
    const { name, start, meetings } = this.state;
    return {
      league_name: `${name.trim()} ${seasonOf(start).replace('-', '/')}`,
      teams,
      rules: {
        rule_set: 'standard',
        ...this.props.lasting,
        meetings,
        start_year: Number(start.slice(0, 4))
      }
    };
  }

  async draft(event) {
    event.preventDefault();
    const { clubs, start, days } = this.state;
    const { names, twice } = clubsOf(clubs);
    if (twice.length) return this.set({ wrong: texts.newLeague.twice(twice) });
    if (names.length < fewest || names.length > mostTeams)
      return this.set({ wrong: texts.newLeague.howMany(names.length) });
    const wishes = this.wishBox?.add() ?? this.state.wishes;
    this.set({ busy: 'draft', wrong: '' });
    if (await this.refuseExistingSeason()) return undefined;
    const league = this.state.league || suggestKey(this.wantedKey());
    const outcome = await ask({
      method: 'POST',
      path: `/v1/leagues/${league}/seasons/${seasonOf(start)}/fixtures/draft`,
      patience: longPatienceMs,
      body: {
        wishes: wishText({ ...this.state, wishes, days: days ?? [weekdayOf(start)] }),
        teams: names,
        seed: parseInt(drawKey().slice(0, 8), 16)
      }
    });
    if (!outcome.ok) return this.set({ busy: '', wrong: outcome.body.detail });
    const { list } = outcome.body;
    this.set({
      busy: '',
      report: outcome.body,
      rounds: draftOf(list),
      teams: list.teams,
      // Of clubs that share one.
      grounds: Object.fromEntries(list.fixtures.map(x => [x.home, x.ground]))
    });
    scrollTo(0, 0);
    return undefined;
  }

  /** The clubs first, then their list. What exists already, from an attempt that broke off, will do. */
  async begin() {
    const { rounds, teams, grounds, start } = this.state;
    this.set({ busy: 'begin', wrong: '' });
    const league = await this.reserve();
    if (!league) return undefined;
    const keys = new Map();
    const base = `/v1/leagues/${encodeURIComponent(league)}/`;
    // A club stays the same over the seasons, whatever it is called by now.
    const known = this.props.initial ? (await ask({ method: 'GET', path: base + 'teams' })).body : {};
    for (const x of teams) {
      const old = known.teams?.find(y => y.name === x.name);
      if (old) {
        keys.set(x.team, old.team);
        continue;
      }
      const made = await send({
        method: 'POST',
        path: base + 'teams',
        body: { name: x.name },
        label: x.name
      });
      if (made.ok) keys.set(x.team, made.body.team);
      else if (made.status !== 409) return this.set({ busy: '', wrong: made.body.detail });
    }
    if (keys.size < teams.length) {
      const there = await ask({ method: 'GET', path: base + 'teams' });
      for (const x of teams)
        keys.set(x.team, keys.get(x.team) ?? there.body.teams?.find(y => y.name === x.name)?.team);
    }
    const lost = teams.find(x => !keys.get(x.team));
    if (lost) return this.set({ busy: '', wrong: texts.newLeague.isElsewhere(lost.name) });
    const season = seasonOf(start);
    let number = 0;
    const list = {
      method: 'POST',
      path: `${base}seasons/${season}/fixtures`,
      body: {
        ...this.message(teams.map(x => ({ team: keys.get(x.team), name: x.name }))),
        fixtures: rounds.flatMap(round =>
          round.matches.map(x => ({
            number: ++number,
            round: round.name,
            date: x.date,
            time: x.time,
            ground: grounds[x.home],
            home: keys.get(x.home),
            away: keys.get(x.away)
          }))
        )
      },
      label: this.state.name
    };
    let outcome = await send({ ...list, body: { ...list.body, create_only: true } });
    // A cluster does not know this field until its upgrade is finished.
    if (outcome.body.code === 'unsupported') outcome = await send(list);
    if (!outcome.ok) return this.set({ busy: '', wrong: outcome.body.detail });
    try {
      sessionStorage.removeItem(place);
    } catch {
      // Nothing was kept.
    }
    location.hash = to('league', league, season, 'accounts');
    return undefined;
  }

  weekdays() {
    const { start } = this.state;
    const chosen = this.state.days ?? (start ? [weekdayOf(start)] : []);
    return fieldset(
      { class: 'weekdays' },
      legend({}, texts.wishes.days),
      // A week begins with Monday here.
      ...[1, 2, 3, 4, 5, 6, 0].map(x =>
        label(
          { class: 'check', key: x },
          input({
            type: 'checkbox',
            name: 'day-' + x,
            checked: chosen.includes(x),
            onChange: event => {
              const others = chosen.filter(y => y !== x);
              const days = event.currentTarget.checked ? [...others, x] : others;
              this.set({ days: days.length ? days : null });
            }
          }),
          texts.wishes.weekdays[x]
        )
      )
    );
  }

  questions() {
    const { name, clubs, start, until, time, meetings, pause, wishes, busy, wrong } = this.state;
    const { names } = clubsOf(clubs);
    const count = names.length >= fewest ? matchDaysOf(names.length, meetings) : 0;
    const days = count && start && !until ? matchDays(start, count, pause) : [];
    const field = (words, element, help) =>
      label({ class: 'field' }, span({}, words), element, help && span({ class: 'quiet' }, help));
    const typed = what => event => this.set({ [what]: event.currentTarget.value });
    return form(
      {
        class: 'stack card',
        // The answers about a new league survive in this tab.
        ...(!this.props.initial && unsaved(false)),
        onSubmit: event => this.draft(event)
      },
      field(
        texts.newLeague.name,
        input({
          name: 'name',
          required: true,
          maxlength: 80,
          value: name,
          placeholder: texts.newLeague.nameExample,
          // Under another name it is another league than an interrupted attempt has reserved.
          onInput: event =>
            this.set({
              name: event.currentTarget.value,
              ...(!this.props.initial && { league: '', attempt: '' })
            })
        }),
        note(texts.audience.PUBLIC_VALUE)
      ),
      field(
        texts.newLeague.clubs,
        textarea({
          name: 'clubs',
          required: true,
          rows: 8,
          value: clubs,
          placeholder: texts.newLeague.clubsExample,
          onInput: typed('clubs')
        }),
        [
          names.length ? plural(names.length, texts.newLeague.club) + '.' : texts.newLeague.oneALine,
          ' ',
          note(texts.audience.PUBLIC_VALUE)
        ]
      ),
      div(
        { class: 'pair' },
        field(
          texts.newLeague.first,
          input({
            type: 'date',
            name: 'start',
            required: true,
            value: start,
            onInput: event =>
              this.set({
                start: event.currentTarget.value,
                pause:
                  pause && event.currentTarget.value ? usualPause(event.currentTarget.value) : pause
              })
          })
        ),
        field(
          texts.newLeague.kickOff,
          input({ type: 'time', name: 'time', required: true, value: time, onInput: typed('time') })
        )
      ),
      field(
        texts.wishes.until,
        input({ type: 'date', name: 'until', min: start, value: until, onInput: typed('until') }),
        texts.wishes.untilHelp
      ),
      field(
        texts.newLeague.meetings,
        select(
          {
            name: 'meetings',
            value: String(meetings),
            onChange: event => this.set({ meetings: Number(event.currentTarget.value) })
          },
          ...texts.newLeague.howOften.map((x, i) => option({ value: String(i + 1), key: x }, x))
        )
      ),
      details(
        {},
        summary({}, texts.newLeague.pause),
        label(
          { class: 'check' },
          input({
            type: 'checkbox',
            checked: Boolean(pause),
            onChange: event =>
              this.set({ pause: event.currentTarget.checked ? usualPause(start) : null })
          }),
          texts.newLeague.hasPause
        ),
        pause &&
          div(
            { class: 'pair' },
            ...['from', 'to'].map(x =>
              field(
                texts.newLeague[x],
                input({
                  type: 'date',
                  value: pause[x],
                  onInput: event =>
                    this.set({ pause: { ...pause, [x]: event.currentTarget.value } })
                })
              )
            )
          )
      ),
      details(
        { open: wishes.length > 0 },
        summary({}, texts.wishes.title),
        div(
          { class: 'stack' },
          this.weekdays(),
          el(WishBox, {
            shown: x => (this.wishBox = x),
            clubs: names,
            wishes,
            change: x => this.set({ wishes: x })
          })
        )
      ),
      days.length > 0 &&
        p(
          { class: 'summary-line', role: 'status' },
          texts.newLeague.summary(days.length, day(days[0]), day(days.at(-1)))
        ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      button(
        { type: 'submit', class: 'button main', disabled: Boolean(busy) },
        busy ? texts.form.busy : texts.newLeague.makeDraft
      )
    );
  }

  list() {
    const { rounds, teams, report, busy, wrong, name } = this.state;
    return div(
      {},
      div(
        { class: 'card draft-top', ...unsaved(this.props.initial && !busy) },
        p({}, strong({}, name), ' · ', texts.newLeague.look),
        wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
        div(
          { class: 'toolbar' },
          button(
            {
              type: 'button',
              class: 'button main',
              disabled: Boolean(busy),
              onClick: () => this.begin()
            },
            busy ? texts.form.busy : texts.newLeague.accept
          ),
          button(
            { type: 'button', class: 'button', onClick: event => this.draft(event) },
            texts.newLeague.again
          ),
          button(
            {
              type: 'button',
              class: 'button',
              onClick: () => this.set({ rounds: null, wrong: '' })
            },
            texts.newLeague.change
          )
        )
      ),
      draftReport(report),
      el(DraftList, { rounds, teams, change: x => this.set({ rounds: x }) })
    );
  }

  render({ initial, hint }, { rounds }) {
    if (holder() && !me())
      return div(
        {},
        heading(texts.newLeague.title),
        instead(
          read('/v1/accounts/' + encodeURIComponent(holder().account)),
          texts.office.theOffice
        )
      );
    if (!isOfficial(me()))
      return div(
        { class: 'narrow' },
        heading(texts.newLeague.title),
        notice(
          'sign',
          texts.newLeague.signIn,
          texts.newLeague.forOfficials,
          a({ class: 'button', href: '#/account' }, texts.signIn)
        )
      );
    return div(
      { class: rounds ? '' : 'narrow' },
      heading(rounds ? texts.newLeague.draft : texts.newLeague[initial ? 'next' : 'title']),
      hint && p({ class: 'hint' }, hint),
      rounds ? this.list() : [this.questions(), !initial && el(ImportBox, { key: 'import' })]
    );
  }
}
