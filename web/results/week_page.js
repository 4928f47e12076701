// This week: the matches of all competitions by date, and what needs the secretary's attention.
import { action, buttonRow } from '../components/controls.js';
import { a, button, Component, div, el, h2, h3, p, section, strong, ul } from '../components/elements.js';
import { empty, heading, icon, instead, linkButton } from '../components/pieces.js';
import { progress } from '../shared/league_pieces.js';
import { isScheduled, takesResult } from '../shared/match_rules.js';
import { deskOf } from '../signed_in/desk.js';
import { LastChange } from '../signed_in/last_change.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { currentWeek, dayOf, weeksOf } from '../signed_in/weeks.js';
import { replace, toLeague } from '../shared/route.js';
import { day } from '../shared/words.js';
import { ChangeForm } from '../fixtures/change_form.js';
import { Attention, AttentionButton } from './attention.js';
import { WeekImport } from '../imports/week_import.js';
import { clashingKeys, grouped, matchesOf } from '../fixtures/league_matches.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { linkedKey, RevealLinked } from './linked_match.js';
import { MatchRow, typedLeague } from './match_row.js';
import { usesReferees } from '../referees/matchday.js';
import { SmallTable } from './small_table.js';
import { texts } from '../fixtures/texts/matches.js';
import { texts as refereeTexts } from '../referees/texts/referees.js';
import { closedNotice } from '../rollover/undo_offer.js';
import { administers, managedCompetitions } from '../signed_in/committee.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */
/** @import { DivisionView } from '../signed_in/league_season.js' */
/** @import { Week } from '../signed_in/weeks.js' */

const words = texts.week;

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

/**
 * The address may end with the Monday of a week, or name a match with "?match=N".
 * @param {{where: any, notices: any}} properties `notices` are shown with whatever else needs attention.
 */
export function WeekPage({ where, notices }) {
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
      notices,
      empty(
        texts.noFixtures,
        texts.noFixturesHelp,
        administers(where) && linkButton(texts.toTeams, toLeague(where, 'teams'), 'main')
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
  const closed = administers(where) && divisions.find(x => x.fixtures.length > 0 && x.entry.list.next_season);
  const tableOf = typedLeague() || where.league;
  return div(
    {},
    div(
      { class: 'columns weekend' },
      heading(
        words.title,
        el(AttentionButton, {}),
        progress(done, items.length, words.progress(done, items.length, done === items.length))
      ),
      div(
        { class: 'week-matches' },
        closed && closedNotice(closed),
        div({ class: 'week-tools' }, el(WeekImport, { where, key: 'import' }), weekBar(where, weeks, at, now)),
        p({ class: 'quiet keys' }, words.keys),
        ...grouped(items, x => dayOf(x.match)).map(([date, ofDate]) =>
          el(Matchday, { key: date, where, season, divisions, date, items: ofDate })
        )
      ),
      el(Attention, { where, season, divisions, all, otherWeeks, notices }),
      el(SmallTable, { division: divisions.find(x => x.where.league === tableOf) ?? items[0].division })
    ),
    linked && divisions.every(isLoaded) && el(RevealLinked, { key: linked.key }),
    el(LastChange, {})
  );
}
