// How the season will end: the chance of every place, what hangs on the next matches, and what if.
import {
  a,
  button,
  caption,
  classes,
  Component,
  details,
  div,
  el,
  h2,
  label,
  li,
  option,
  p,
  section,
  select,
  span,
  strong,
  summary,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
  ul
} from './components/elements.js';
import { heat, percent } from './chances.js';
import { Chart, colourOf } from './components/chart.js';
import { read, refresh } from './components/data.js';
import { divisionHeading } from './division_heading.js';
import { texts } from './components/language.js';
import { crest } from './league_pieces.js';
import { empty, instead, scroller } from './components/pieces.js';
import { leaguePath, toLeague } from './route.js';
import { day, versus } from './words.js';
import { number } from './components/formats.js';

const scores = { home: '1-0', draw: '1-1', away: '0-1' };
const tones = [1, 2, 3, 4, 5, 6, 7, 8];
/** Points of the chart at most: each of them is a forecast of its own. */
const mostSteps = 12;

/** Proved is what needs no chance. */
const chanceText = ({ probability, proved }) =>
  proved ? texts.forecast.proved[proved] : percent(probability);

/** The forecast knows only the matches that are on the list, and a split adds more. */
function awaitsSplit(where) {
  const season = read(leaguePath(where) + 'fixtures').data;
  return Boolean(season?.rules?.split && !season.rules.groups.length && !season.complete);
}

const prizesOf = teams => Object.keys(teams[0]?.chances ?? {});

const chances = (where, teams, keys) => {
  const prizes = prizesOf(teams);
  return section(
    { class: 'card flush', 'aria-label': texts.forecast.table },
    scroller(
      texts.forecast.table,
      table(
        { class: 'grid-table chances' },
        caption({ class: 'unseen' }, texts.forecast.table),
        thead(
          {},
          tr(
            {},
            th({ scope: 'col', class: 'team sticky' }, texts.forecast.club),
            // A phone shows the first two or three.
            ...prizes.map(x => th({ key: x, scope: 'col', class: 'n' }, texts.forecast.prizes[x])),
            th({ scope: 'col', class: 'n' }, texts.forecast.now),
            th({ scope: 'col', class: 'n', title: texts.forecast.rangeHelp }, texts.forecast.end)
          )
        ),
        tbody(
          {},
          ...teams.map(x =>
            tr(
              { key: x.team },
              th(
                { scope: 'row', class: 'team sticky' },
                a(
                  { href: toLeague(where, 'team', keys.get(x.team) ?? '') },
                  crest(keys.get(x.team) ?? x.team, x.team, 18),
                  ' ',
                  x.team
                )
              ),
              ...prizes.map(y =>
                td(
                  { key: y, class: classes('n', heat(x.chances[y].probability)) },
                  chanceText(x.chances[y])
                )
              ),
              td({ class: 'n' }, x.points),
              td({ class: 'n' }, texts.forecast.range(x.low_points, x.high_points))
            )
          )
        )
      )
    )
  );
};

const placesMap = teams =>
  section(
    { class: 'card', 'aria-label': texts.forecast.places },
    h2({}, texts.forecast.places),
    p({ class: 'quiet' }, texts.forecast.placesHelp),
    scroller(
      texts.forecast.places,
      table(
        { class: 'grid-table heat-map' },
        caption({ class: 'unseen' }, texts.forecast.places),
        thead(
          {},
          tr(
            {},
            th({ scope: 'col', class: 'team sticky' }, texts.forecast.club),
            ...teams.map((_, i) => th({ key: i, scope: 'col', class: 'n' }, i + 1))
          )
        ),
        tbody(
          {},
          ...teams.map(x =>
            tr(
              { key: x.team },
              th({ scope: 'row', class: 'team sticky' }, x.team),
              ...x.places.map((y, i) =>
                td(
                  { key: i, class: classes('n', heat(y)), title: `${texts.forecast.place(i + 1)}: ${percent(y)}` },
                  y >= 0.005 ? Math.round(100 * y) : ''
                )
              )
            )
          )
        )
      )
    )
  );

/** What a match means to one of its clubs; nothing when it hardly does. */
const stakeLine = (team, { what, after_win, after_defeat }) =>
  Math.abs(after_win - after_defeat) >= 0.02 &&
  p(
    { class: 'quiet' },
    texts.forecast.stake(team, texts.forecast.inWords[what], percent(after_win), percent(after_defeat))
  );

const outcomes = [
  { key: 'home', chance: x => x.home_win, words: x => texts.forecast.wins(x.home) },
  { key: 'draw', chance: x => x.draw, words: () => texts.forecast.draw },
  { key: 'away', chance: x => x.away_win, words: x => texts.forecast.wins(x.away) }
];

/** Of what has happened: 0 and 100 % are facts there. */
const share = x => texts.forecast.percent(Math.round(100 * x));

const matchOf = x => `${x.home}-${x.away}`;

const nextMatch = (x, chosen, choose) =>
  li(
    { key: matchOf(x), class: 'what-if' },
    div({ class: 'what-if-name' }, strong({}, versus(x.home, x.away)), ' ', span({ class: 'quiet' }, x.date ? day(x.date) : '')),
    div(
      { class: 'what-if-choice', role: 'group', 'aria-label': versus(x.home, x.away) },
      ...outcomes.map(({ key, chance, words }) =>
        button(
          {
            key,
            type: 'button',
            class: classes('button small', chosen === key && 'main'),
            'aria-pressed': String(chosen === key),
            onClick: () => choose(chosen === key ? null : key)
          },
          span({ class: 'what-if-who' }, words(x)),
          span({}, percent(chance(x)))
        )
      )
    ),
    stakeLine(x.home, x.home_stake),
    stakeLine(x.away, x.away_stake)
  );

// -- how the chances moved ------------------------------------------------------------------------

class Moved extends Component {
  constructor(properties) {
    super(properties);
    this.state = { open: false, what: '' };
  }

  chart() {
    const { where, rounds, teams } = this.props;
    const what = this.state.what || prizesOf(teams)[0];
    const step = Math.max(1, Math.ceil(rounds / mostSteps));
    const steps = Array.from({ length: rounds }, (_, i) => i + 1).filter(
      x => (rounds - x) % step === 0
    );
    const sources = steps.map(x =>
      read(`${leaguePath(where)}forecast?after=${x}&runs=1000&days=1`)
    );
    const missing = sources.map(x => instead(x, texts.forecast.theForecast, 3)).find(Boolean);
    if (missing) return missing;
    const known = sources.map(x => new Map(x.data.teams.map(y => [y.team, y.chances?.[what]])));
    const valueOf = (team, i) => known[i].get(team)?.probability ?? null;
    // Those who ever had a good chance, the best first.
    const best = team => Math.max(...steps.map((_, i) => valueOf(team, i) ?? 0));
    const shown = teams
      .map(x => x.team)
      .sort((x, y) => best(y) - best(x))
      .slice(0, tones.length)
      .filter(x => best(x) >= 0.02);
    return [
      label(
        { class: 'field', key: 'what' },
        span({}, texts.forecast.of),
        select(
          { value: what, onChange: event => this.setState({ what: event.currentTarget.value }) },
          ...prizesOf(teams).map(x => option({ key: x, value: x }, texts.forecast.prizes[x]))
        )
      ),
      el(Chart, {
        key: 'chart',
        name: texts.forecast.movedName(texts.forecast.inWords[what], rounds),
        height: 320,
        shape: [what, rounds, ...shown].join('|'),
        data: [steps, ...shown.map(x => steps.map((_, i) => valueOf(x, i)))],
        options: () => this.options(shown)
      }),
      ul(
        { class: 'legend', key: 'legend' },
        ...shown.map((x, i) =>
          li({ key: x }, span({ class: 'swatch tone-' + tones[i] }), ' ', x)
        )
      )
    ];
  }

  options(shown) {
    const font = '12px ' + (colourOf('--font') || 'sans-serif');
    const ink = colourOf('--muted');
    const grid = colourOf('--line');
    return {
      legend: { show: false },
      cursor: { show: false },
      scales: { x: { time: false }, y: { range: () => [0, 1] } },
      axes: [
        { font, stroke: ink, grid: { show: false }, size: 34 },
        {
          font,
          stroke: ink,
          grid: { stroke: grid, width: 1 },
          size: 48,
          values: (_, at) => at.map(share)
        }
      ],
      series: [
        {},
        ...shown.map((x, i) => ({ label: x, stroke: colourOf('--line-' + tones[i]), width: 2.5 }))
      ]
    };
  }

  render({ rounds }, { open }) {
    return (
      rounds > 1 &&
      details(
        { class: 'card numbers', onToggle: event => this.setState({ open: event.currentTarget.open }) },
        summary({}, texts.forecast.moved),
        open && [p({ class: 'quiet', key: 'help' }, texts.forecast.movedHelp), this.chart()]
      )
    );
  }
}

// -- how good they were ---------------------------------------------------------------------------

class Quality extends Component {
  constructor(properties) {
    super(properties);
    this.state = { open: false };
  }

  rows() {
    const source = read(leaguePath(this.props.where) + 'forecast/quality');
    const missing = instead(source, texts.forecast.theForecast, 3);
    if (missing) return missing;
    const { matches, calibration } = source.data;
    if (!matches) return p({}, texts.forecast.noQuality);
    return [
      p({ key: 'help' }, texts.forecast.qualityHelp(matches)),
      ul(
        { key: 'rows', class: 'plain' },
        ...calibration
          .filter(x => x.cases)
          .map(x => li({ key: x.said }, texts.forecast.said(share(x.said), share(x.happened), x.cases)))
      )
    ];
  }

  render(_, { open }) {
    return details(
      { class: 'card numbers', onToggle: event => this.setState({ open: event.currentTarget.open }) },
      summary({}, texts.forecast.quality),
      open && this.rows()
    );
  }
}

// -- the page -------------------------------------------------------------------------------------

export class ForecastPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{chosen: Record<string, string>}} How matches to come are to end. */
    this.state = { chosen: {} };
    this.last = null;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
  }

  choose(match, outcome) {
    const chosen = { ...this.state.chosen, [match]: outcome };
    if (!outcome) delete chosen[match];
    this.setState({ chosen });
  }

  /** With the results that were chosen; while it is made, the last one stays in sight. */
  source(where) {
    const { chosen } = this.state;
    const query = new URLSearchParams(
      Object.entries(chosen).map(([match, outcome]) => ['if', `${match}=${scores[outcome]}`])
    ).toString();
    const found = read(leaguePath(where) + 'forecast' + (query && '?' + query));
    if (found.data) this.last = found;
    // A node that makes too many forecasts says when to come back.
    const isPutOff = Boolean(!found.data && found.problem?.retryMs);
    if (isPutOff)
      this.timer ??= setTimeout(() => {
        this.timer = undefined;
        refresh(url => url === found.url);
      }, found.problem.retryMs);
    return found.data || (found.problem && !isPutOff) || !this.last ? found : this.last;
  }

  render({ where }, { chosen }) {
    const source = this.source(where);
    const known = read(leaguePath(where) + 'forecast');
    const positions = read(leaguePath(where) + 'positions').data;
    const missing = instead(source, texts.forecast.theForecast, 12);
    if (missing) return div({}, divisionHeading(where, texts.forecast.title), missing);
    const { played, matches, teams, runs, too_few_results } = source.data;
    const keys = new Map((positions?.teams ?? []).map(x => [x.name, x.team]));
    const head = divisionHeading(where, texts.forecast.title, span({ class: 'quiet' }, texts.forecast.after(played, matches)));
    if (too_few_results) return div({}, head, empty(texts.forecast.tooFew, texts.forecast.tooFewHelp));
    // What is chosen stays in the list, though it is assumed to be played.
    const next = known.data?.upcoming ?? source.data.upcoming;
    const count = Object.keys(chosen).length;
    return div(
      { class: 'forecast' },
      head,
      count > 0 &&
        div(
          { class: 'hint', role: 'status' },
          texts.forecast.assumed(count),
          ' ',
          button(
            { type: 'button', class: 'link', onClick: () => this.setState({ chosen: {} }) },
            texts.forecast.forget
          )
        ),
      awaitsSplit(where) && p({ class: 'hint' }, texts.forecast.beforeSplit),
      chances(where, teams, keys),
      next.length > 0 &&
        section(
          { class: 'card', 'aria-label': texts.forecast.next },
          h2({}, texts.forecast.next),
          p({ class: 'quiet' }, texts.forecast.whatIf),
          ul(
            { class: 'plain' },
            ...next.map(x => nextMatch(x, chosen[matchOf(x)], y => this.choose(matchOf(x), y)))
          )
        ),
      placesMap(teams),
      el(Moved, { where, teams, rounds: positions?.rounds?.length ?? 0 }),
      el(Quality, { where }),
      p({ class: 'quiet' }, texts.forecast.how(number(runs)))
    );
  }
}
