// This week: the matches of all competitions by date, and what needs the secretary's attention.
import { action, buttonRow } from '../components/controls.js';
import { a, button, Component, div, el, h2, h3, p, section, strong, ul } from '../components/elements.js';
import { empty, heading, icon, instead } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { hasLaterSeason } from '../shared/later_season.js';
import { progress } from '../shared/league_pieces.js';
import { isScheduled, needsDate, takesResult } from '../shared/match_rules.js';
import { deskOf } from '../signed_in/desk.js';
import { LastChange } from '../signed_in/last_change.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { currentWeek, dayOf, isDue, later, today, weeksOf } from '../signed_in/weeks.js';
import { replace, toLeague } from '../shared/route.js';
import { day } from '../shared/words.js';
import { ChangeForm } from '../fixtures/change_form.js';
import { drawTask, tournamentTask } from './cup_tasks.js';
import { readDuplicates } from '../people/duplicates.js';
import { WeekImport } from '../imports/week_import.js';
import { clashingKeys, grouped, matchesOf } from '../fixtures/league_matches.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { linkedKey, RevealLinked } from './linked_match.js';
import { MatchRow, typedLeague } from './match_row.js';
import { appointedTo, usesReferees } from '../referees/matchday.js';
import { publishingTask } from './publishing_task.js';
import { SmallTable } from './small_table.js';
import { task, tasksOf } from './tasks.js';
import { texts } from '../fixtures/texts/matches.js';
import { texts as personTexts } from '../people/texts/persons.js';
import { texts as refereeTexts } from '../referees/texts/referees.js';
import { closedNotice } from '../rollover/undo_offer.js';
import { Ties } from '../rules/ties.js';
import { administers, managedCompetitions, managesMatches } from '../signed_in/committee.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */
/** @import { DivisionView } from '../signed_in/league_season.js' */
/** @import { Week } from '../signed_in/weeks.js' */

const words = texts.week;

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
 * `otherWeeks` are the weeks that are not shown.
 * @param {{where: any, season: Api.LeagueSeason, divisions: DivisionView[], all: LeagueMatch[],
 *   otherWeeks: Week<LeagueMatch>[]}} properties
 */
function Attention({ where, season, divisions, all, otherWeeks }) {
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
  const closed = playing.find(x => x.entry.list.next_season);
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
    { class: 'week-attention' },
    isAdmin && closed && closedNotice(closed),
    ...playing.filter(x => isAdmin && !x.isCup).map(x => el(Ties, { where: x.where, key: x.where.league })),
    tasks.length > 0 &&
      section({ class: 'card tasks', 'aria-label': attention.title }, h2({}, attention.title), ul({}, ...tasks))
  );
}

/**
 * @typedef {{where: any, season: Api.LeagueSeason, divisions: DivisionView[], date: any,
 *   items: LeagueMatch[]}} MatchdayProperties
 */

/**
 * One date's matches, by division.
 * @extends {Component<MatchdayProperties>}
 */
class Matchday extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isPostponing: false };
  }

  /** @param {this['props']} properties */
  render({ where, season, divisions, date, items }, { isPostponing }) {
    const open = items.filter(x => takesResult(x.match));
    const clashing = clashingKeys(season);
    const toggle = event =>
      mayDiscard(event.currentTarget.closest('.entries').querySelector('.postpone-all')) &&
      this.setState({ isPostponing: !isPostponing });
    /** @param {LeagueMatch} item */
    const row = item =>
      el(MatchRow, {
        key: item.key,
        season,
        item,
        position: divisions.indexOf(item.division),
        hasClash: clashing.has(item.key),
        isLinked: item.key === linkedKey(where)
      });
    return section(
      { class: 'card entries', 'aria-label': day(date) },
      div(
        { class: 'date-bar' },
        h2({}, day(date)),
        open.length > 0 &&
          buttonRow(
            open.some(x => isScheduled(x.match) && usesReferees(season, x.division.where)) &&
              a(
                {
                  class: 'button small',
                  href: toLeague(where, 'appointments', date),
                  'aria-label': refereeTexts.refereesOn(day(date))
                },
                refereeTexts.referees
              ),
            action(words.postponeAll, toggle, 'small', {
              'aria-expanded': String(isPostponing),
              'aria-label': words.postponeAllOn(day(date))
            })
          )
      ),
      isPostponing &&
        open.length > 0 &&
        div(
          { class: 'postpone-all' },
          el(ChangeForm, {
            where,
            season,
            kind: 'postpone',
            chosen: open,
            closedDate: administers(where) ? date : undefined,
            close: () => this.setState({ isPostponing: false })
          })
        ),
      ...divisions
        .filter(division => items.some(x => x.division === division))
        .map(division =>
          div(
            { key: division.where.league },
            divisions.length > 1 && h3({ class: 'division-bar' }, division.name),
            ul({}, ...items.filter(x => x.division === division).map(row))
          )
        )
    );
  }
}

/**
 * @param {Week<LeagueMatch>[]} weeks
 * @param {number} at
 * @param {number} now
 */
function weekBar(where, weeks, at, now) {
  const { first, last } = weeks[at];
  const open = index => replace(toLeague(where, 'weekend', weeks[index].monday));
  const step = (index, label, drawing) =>
    button(
      {
        type: 'button',
        class: 'icon-button',
        disabled: !weeks[index],
        onClick: () => open(index),
        'aria-label': label
      },
      icon(drawing)
    );
  return div(
    { class: 'toolbar week-bar' },
    step(at - 1, words.before, 'M15 5l-7 7 7 7'),
    strong({ class: 'grow week-name' }, first === last ? day(first) : `${day(first)} – ${day(last)}`),
    step(at + 1, words.after, 'M9 5l7 7-7 7'),
    at !== now && action(words.current, () => open(now))
  );
}

/** The address may end with the Monday of a week, or name a match with "?match=N". */
export function WeekPage({ where }) {
  const source = readLeagueSeason(where);
  const absent = instead(source, texts.theMatches, 8);
  if (absent) return div({}, heading(words.title), absent);
  const season = source.data;
  const divisions = managedCompetitions(season);
  const all = matchesOf(divisions);
  const weeks = weeksOf(all);
  if (!weeks.length)
    return div(
      {},
      heading(words.title),
      empty(
        texts.noFixtures,
        texts.noFixturesHelp,
        administers(where) && link(texts.toTeams, toLeague(where, 'teams'), 'main')
      ),
      el(WeekImport, { where })
    );
  const now = currentWeek(weeks);
  const linked = all.find(x => x.key === linkedKey(where));
  const chosen = weeks.findIndex(x => x.monday === where.rest[0] || x.items.some(y => y === linked));
  /** @param {DivisionView} x */
  const isLoaded = x => x.fixtures.length === 0 || deskOf(x.where);
  const at = chosen < 0 ? now : chosen;
  const { items } = weeks[at];
  const done = items.filter(x => !takesResult(x.match)).length;
  const otherWeeks = weeks.filter((_, i) => i !== at);
  const tableOf = typedLeague() || where.league;
  return div(
    {},
    div(
      { class: 'columns weekend' },
      heading(words.title, progress(done, items.length, words.progress(done, items.length, done === items.length))),
      el(Attention, { where, season, divisions, all, otherWeeks }),
      div(
        { class: 'week-matches' },
        div({ class: 'week-tools' }, el(WeekImport, { where, key: 'import' }), weekBar(where, weeks, at, now)),
        p({ class: 'quiet keys' }, words.keys),
        ...grouped(items, x => dayOf(x.match)).map(([date, ofDate]) =>
          el(Matchday, { key: date, where, season, divisions, date, items: ofDate })
        )
      ),
      el(SmallTable, { division: divisions.find(x => x.where.league === tableOf) ?? items[0].division })
    ),
    linked && divisions.every(isLoaded) && el(RevealLinked, { key: linked.key }),
    el(LastChange, {})
  );
}
