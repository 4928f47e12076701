// What needs the secretary's attention on This week. It is beside the matches on a desktop, and
// below them on a smaller screen, so that the score boxes come first.
import { action } from '../components/controls.js';
import { a, Component, div, el, h2, p, section, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { hasLaterSeason } from '../shared/later_season.js';
import { isScheduled, needsDate } from '../shared/match_rules.js';
import { toLeague } from '../shared/route.js';
import { administers, managesMatches } from '../signed_in/committee.js';
import { deskOf } from '../signed_in/desk.js';
import { isDue, later, today } from '../signed_in/weeks.js';
import { texts } from '../fixtures/texts/matches.js';
import { readDuplicates } from '../people/duplicates.js';
import { texts as personTexts } from '../people/texts/persons.js';
import { appointedTo } from '../referees/matchday.js';
import { texts as refereeTexts } from '../referees/texts/referees.js';
import { Ties } from '../rules/ties.js';
import { drawTask, tournamentTask } from './cup_tasks.js';
import { publishingTask } from './publishing_task.js';
import { task, tasksOf } from './tasks.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */
/** @import { DivisionView } from '../signed_in/league_season.js' */
/** @import { Week } from '../signed_in/weeks.js' */

/** The clashes that This week spells out; Fixtures shows all of them. */
const mostClashes = 3;

const link = (label, href, kind = '') => a({ class: 'button ' + kind, href, key: label }, label);

const appointmentDays = 7;

/**
 * The coming matches without a referee, in the competitions that appoint them.
 * @param {LeagueMatch[]} all
 */
function appointmentTask(where, all) {
  const dates = all
    .filter(x => isScheduled(x.match) && x.match.date >= today() && x.match.date <= later(today(), appointmentDays))
    .filter(x => deskOf(x.division.where)?.rules.referees && !appointedTo(x))
    .map(x => x.match.date)
    .sort();
  const appoint = link(refereeTexts.title, toLeague(where, 'appointments', dates[0]));
  return dates.length > 0 && task('appointments', refereeTexts.unappointed(dates.length), '', appoint);
}

function duplicatesTask(where) {
  const count = readDuplicates(where).pairs.length;
  const review = link(personTexts.review, toLeague(where, 'people', 'everyone'));
  return count > 0 && task('duplicates', personTexts.duplicatesTask(count), '', review);
}

/**
 * `otherWeeks` are the weeks that are not shown. `notices` come from other parts of the app.
 * @param {{where: any, season: Api.LeagueSeason, divisions: DivisionView[], all: LeagueMatch[],
 *   otherWeeks: Week<LeagueMatch>[], notices: any}} properties
 */
export function Attention({ where, season, divisions, all, otherWeeks, notices }) {
  const { attention } = texts;
  const isAdmin = administers(where);
  const playing = divisions.filter(x => x.fixtures.length > 0);
  const cups = divisions.filter(x => x.isCup);
  const isOver =
    cups.length < divisions.length && [...playing, ...cups].every(x => x.entry.list.complete) && !hasLaterSeason(where);
  /** @param {LeagueMatch} x */
  const isLate = x => isDue(x.match);
  const late = otherWeeks.flatMap(x => x.items).filter(isLate);
  const undated = all.filter(x => needsDate(x.match));
  const clashes = season.clashes.filter(x => x.date >= today() && (isAdmin || x.matches.some(managesMatches)));
  const schedule = toLeague(where, 'schedule');
  const findDates = link(texts.rearrange.title, toLeague(where, 'schedule', 'rearrange'));
  const tasks = [
    isAdmin && publishingTask(where, season),
    isAdmin &&
      isOver &&
      task(
        'over',
        attention.seasonOver,
        attention.seasonOverHelp,
        link(attention.nextSeason, toLeague(where, 'rollover'), 'main')
      ),
    ...cups.map(drawTask),
    ...cups.map(tournamentTask),
    ...playing.flatMap(x => tasksOf(season, x, all)),
    appointmentTask(where, all),
    isAdmin && duplicatesTask(where),
    clashes.length > 0 &&
      task(
        'clashes',
        attention.clashes(clashes.length),
        clashes.slice(0, mostClashes).map((x, i) => p({ key: i }, phraseText(x.phrase, x.text))),
        link(attention.showMatches, `${schedule}?show=clashes`),
        findDates
      ),
    undated.length > 0 &&
      task(
        'undated',
        attention.undated(undated.length),
        '',
        link(attention.showMatches, `${schedule}?show=undated`),
        findDates
      ),
    late.length > 0 &&
      task(
        'late',
        attention.missing(late.length),
        '',
        link(attention.enterResults, toLeague(where, 'weekend', otherWeeks.find(x => x.items.some(isLate))?.monday))
      )
  ].filter(Boolean);
  return div(
    { class: 'week-attention', tabindex: '-1' },
    notices,
    ...playing.filter(x => isAdmin && !x.isCup).map(x => el(Ties, { where: x.where, key: x.where.league })),
    tasks.length > 0 &&
      section({ class: 'card tasks', 'aria-label': attention.title }, h2({}, attention.title), ul({}, ...tasks))
  );
}

/** Several components draw the items, each from its own data, so they are counted on the page. */
const itemCount = () =>
  document.querySelectorAll('.week-attention > :not(.tasks, .ties), .week-attention .task, .week-attention .tie')
    .length;

function showItems() {
  const items = /** @type {HTMLElement | null} */ (document.querySelector('.week-attention'));
  items?.focus({ preventScroll: true });
  items?.scrollIntoView();
}

/** Says how many items there are below the matches, and scrolls to them. */
export class AttentionButton extends Component {
  state = { count: 0 };

  componentDidMount() {
    this.componentDidUpdate();
  }

  componentDidUpdate() {
    const count = itemCount();
    if (count !== this.state.count) this.setState({ count });
  }

  render(_, { count }) {
    return count > 0 && action(texts.attention.count(count), showItems, 'small attention-button');
  }
}
