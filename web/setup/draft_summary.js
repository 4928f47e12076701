// A draft of several divisions' fixtures: asking for one, and showing it before it is accepted.
import { Component, details, div, el, h2, h3, li, p, section, span, summary, ul } from '../components/elements.js';
import { notice } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { ask, drawKey, longPatienceMs } from '../signed_in/outbox.js';
import { day, dayOfSeason, roundName, versus } from '../shared/words.js';
import { texts as setupTexts } from './texts/setup.js';
import { Warnings } from '../signed_in/warnings.js';

const texts = setupTexts.draft;
const mostProblemsShown = 10;

/**
 * Each call gives another draft.
 * @param {string} pyramid
 * @param {string} season
 * @param {object} body Fields of a DraftRequest.
 */
export const requestDraft = (pyramid, season, body) =>
  ask({
    method: 'POST',
    path: `/v1/pyramids/${encodeURIComponent(pyramid)}/seasons/${encodeURIComponent(season)}/draft`,
    timeout: longPatienceMs,
    body: { ...body, seed: parseInt(drawKey().slice(0, 8), 16) }
  });

/** @typedef {{list: Api.FixtureListGenerate, name: string}} DivisionDraftProperties */

/**
 * One division's draft. Its matches are drawn only when asked for, as there may be thousands.
 * @extends {Component<DivisionDraftProperties>}
 */
class DivisionDraft extends Component {
  round(name, names) {
    const matches = this.props.list.fixtures.filter(x => x.round === name);
    /** @param {Api.Fixture} x */
    const when = x => (x.date ? `${dayOfSeason(x.date)} ${x.time}` : texts.noDate);
    const usual = when(matches[0]);
    /** @param {Api.Fixture} x */
    const match = x =>
      li(
        { key: x.number },
        versus(names.get(x.home), names.get(x.away)),
        when(x) !== usual && span({ class: 'quiet' }, ' ', when(x))
      );
    return div(
      { class: 'setup-round', key: name },
      h3({}, roundName(name), span({ class: 'quiet' }, ' · ', usual)),
      ul({ class: 'plain' }, ...matches.map(match))
    );
  }

  /** @param {this['props']} properties */
  render({ name, list }, { isOpen }) {
    const names = new Map(list.teams.map(x => [x.team, x.name]));
    const rounds = [...new Set(list.fixtures.map(x => x.round))];
    return section(
      { class: 'card division-draft', 'aria-label': name },
      h2({}, name),
      p({}, texts.division(names.size, rounds.length, list.fixtures.length)),
      details(
        { onToggle: event => this.setState({ isOpen: event.currentTarget.open }) },
        summary({}, texts.showRounds),
        isOpen && rounds.map(x => this.round(x, names))
      )
    );
  }
}

/** @param {Api.ScheduleProblem[]} problems */
function problemList(problems) {
  /** @param {Api.ScheduleProblem[]} some */
  const items = some => ul({ class: 'plain' }, ...some.map(x => li({}, phraseText(x.phrase, x.text))));
  return notice(
    'warn',
    texts.problems(problems.length),
    texts.problemsHelp,
    items(problems.slice(0, mostProblemsShown)),
    problems.length > mostProblemsShown &&
      details({}, summary({}, texts.allProblems), items(problems.slice(mostProblemsShown)))
  );
}

/**
 * @param {object} properties
 * @param {Api.ScheduleDraft} properties.draft
 * @param {{league: string, name: string}[]} properties.divisions
 * @param {any} [properties.children] The buttons, shown below the problems.
 */
export function DraftSummary({ draft, divisions, children }) {
  const { lists, problems, warnings, spare_dates: spare } = draft;
  const matches = lists.flatMap(x => x.fixtures);
  const dates = matches.flatMap(x => x.date || []).sort();
  return div(
    { class: 'stack' },
    div(
      { class: 'card stack draft-top' },
      dates.length > 0 && p({ class: 'summary-line' }, texts.total(matches.length, day(dates[0]), day(dates.at(-1)))),
      !problems.length && !warnings.length && p({}, texts.noProblems),
      problems.length > 0 && problemList(problems),
      el(Warnings, { clashes: warnings }),
      spare.length > 0 && details({}, summary({}, texts.spare(spare.length)), spare.map(dayOfSeason).join(' · ')),
      children
    ),
    ...lists.map(list =>
      el(DivisionDraft, {
        key: list.league,
        name: divisions.find(x => x.league === list.league)?.name ?? list.league_name,
        list
      })
    )
  );
}
