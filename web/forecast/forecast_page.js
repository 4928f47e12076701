// How the season may end: each team's chances, and how they change with the next results.
import { hint } from '../components/controls.js';
import { read, refresh } from '../components/data.js';
import { button, Component, div, el, p, span } from '../components/elements.js';
import { number } from '../components/formats.js';
import { empty, instead } from '../components/pieces.js';
import { divisionHeading } from '../shared/division_heading.js';
import { Accuracy, Trend } from './past.js';
import { chancesCard, positionsCard } from './tables.js';
import { nextMatchesCard } from './what_if.js';
import { nextStep } from '../shared/next_step.js';
import { leaguePath } from '../shared/route.js';
import { texts } from './texts/forecast.js';

/** The score that stands for each outcome that the user can assume. */
const scores = { home: '1-0', draw: '1-1', away: '0-1' };

/** The forecast knows only the matches that are on the list, and a split adds more. */
function awaitsSplit(where) {
  const season = read(`${leaguePath(where)}fixtures`).data;
  return Boolean(season?.rules?.split && !season.rules.groups.length && !season.complete);
}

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
    /** @type {Api.Query} */
    const search = query ? `?${query}` : '';
    const found = read(`${leaguePath(where)}forecast${search}`);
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
    const known = read(`${leaguePath(where)}forecast`);
    const positions = read(`${leaguePath(where)}positions`).data;
    const missing = instead(source, texts.theForecast, 12);
    if (missing) return div({}, divisionHeading(where, texts.title), missing);
    const { played, matches, teams, runs, too_few_results } = source.data;
    const keys = new Map((positions?.teams ?? []).map(x => [x.name, x.team]));
    const head = divisionHeading(where, texts.title, span({ class: 'quiet' }, texts.after(played, matches)));
    if (too_few_results) return div({}, head, empty(texts.tooFew, texts.tooFewHelp, nextStep(where, 'results')));
    // What is chosen stays in the list, though it is assumed to be played.
    const next = known.data?.upcoming ?? source.data.upcoming;
    const count = Object.keys(chosen).length;
    return div(
      { class: 'forecast' },
      head,
      count > 0 &&
        div(
          { class: 'hint', role: 'status' },
          texts.assumed(count),
          ' ',
          button({ type: 'button', class: 'link', onClick: () => this.setState({ chosen: {} }) }, texts.forget)
        ),
      awaitsSplit(where) && hint(texts.beforeSplit),
      chancesCard(where, teams, keys),
      next.length > 0 && nextMatchesCard(next, chosen, (x, outcome) => this.choose(x, outcome)),
      positionsCard(teams),
      el(Trend, { where, teams, rounds: positions?.rounds?.length ?? 0 }),
      el(Accuracy, { where }),
      p({ class: 'quiet' }, texts.how(number(runs)))
    );
  }
}
