// Fixtures, for administrators: the matches of all competitions, to filter, select and change.
import { action, buttonRow, selectField } from '../components/controls.js';
import {
  a,
  Component,
  div,
  el,
  h2,
  input,
  label,
  li,
  section,
  span,
  strong,
  ul
} from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { isOpen, needsDate } from '../match_rules.js';
import { allowsVoid } from '../office/cup_ties.js';
import { announce, LastChange } from '../office/last_change.js';
import { amend, toLeague } from '../route.js';
import { day } from '../words.js';
import { AddMatchForm } from './add_match_form.js';
import { ChangeForm } from './change_form.js';
import {
  clashingKeys,
  groundOfMatch,
  grouped,
  kindOf,
  line,
  matchesOf,
  outcomeOf,
  refereeOf,
  titleOf,
  venueOf
} from './league_matches.js';
import { competitionsOf, readLeagueSeason, teamId } from './league_season.js';
import { RearrangeForm } from './rearrange_form.js';
import { texts as cupTexts } from './texts/cups.js';
import { texts } from './texts/matches.js';
import { texts as shared } from './texts/shared.js';
import { Warnings } from './warnings.js';

/** @typedef {import('./league_matches.js').LeagueMatch} LeagueMatch */

const words = texts.fixtures;

/** How many matches are listed at first, and how many each "Show more" adds. */
const pageSize = 60;

/** @type {Record<string, (item: LeagueMatch, clashing: Set<string>) => boolean>} */
const shows = {
  open: x => isOpen(x.match),
  undated: x => needsDate(x.match),
  clashes: (x, clashing) => clashing.has(x.key),
  played: x => Boolean(x.match.score),
  all: () => true
};

const filterNames = ['division', 'team', 'ground', 'show'];

const teamKey = (division, team) => `${division.where.league}/${team}`;

/** The league's id for the team that a `teamKey` names. It is the same in all its competitions. */
function idOfKey(season, key) {
  const [league, team] = key.split('/');
  return teamId(season.league.pyramid, league, team);
}

/** The filters are in the address's query, so that they survive a visit to a match's page. */
export class SchedulePage extends Component {
  constructor(properties) {
    super(properties);
    const { page, rest } = properties.where;
    this.state = {
      /** @type {Set<string>} */
      selected: new Set(),
      form: page === 'mend' || rest[0] === 'rearrange' ? 'rearrange' : '',
      most: pageSize
    };
  }

  get filters() {
    const query = new URLSearchParams(location.search);
    const all = Object.fromEntries(filterNames.map(x => [x, query.get(x) ?? '']));
    if (!Object.hasOwn(shows, all.show)) all.show = 'open';
    return all;
  }

  filter(changed) {
    const query = new URLSearchParams(
      Object.entries({ ...this.filters, ...changed }).filter(([, value]) => value)
    );
    amend(`${toLeague(this.props.where, 'schedule')}?${query}`);
    this.setState({ most: pageSize });
  }

  /** @param {LeagueMatch[]} items */
  select(items, isSelected) {
    const selected = new Set(this.state.selected);
    for (const x of items) selected[isSelected ? 'add' : 'delete'](x.key);
    this.setState({ selected });
  }

  open(form) {
    if (form) announce(null);
    else this.filter({});
    this.setState({ form }, () => {
      scrollTo(0, 0);
      document.getElementById('heading')?.focus();
    });
  }

  /** A box that selects those of some matches that are open. */
  box(items, name) {
    const open = items.filter(x => isOpen(x.match));
    if (!open.length) return span({ class: 'select-box' });
    return label(
      { class: 'select-box' },
      input({
        type: 'checkbox',
        'aria-label': name,
        checked: open.every(x => this.state.selected.has(x.key)),
        onChange: event => this.select(open, event.currentTarget.checked)
      })
    );
  }

  /** @param {LeagueMatch} item */
  row(season, item, hasClash) {
    const { division, match } = item;
    const referee = refereeOf(item);
    const tag = (text, kind = '') => text && span({ class: 'tag ' + kind }, text);
    return li(
      { class: 'fixture', key: item.key },
      this.box([item], words.select(titleOf(item))),
      a(
        { href: toLeague(division.where, 'match', String(match.number)) },
        strong({}, titleOf(item)),
        tag(outcomeOf(item), match.score ? 'good' : 'under-way'),
        tag(kindOf(item)),
        tag(hasClash && texts.clash, 'bad'),
        span(
          { class: 'quiet' },
          line(
            match.time,
            venueOf(season, item),
            season.divisions.length > 1 && division.name,
            referee && texts.referee.appointed(referee.name, referee.state)
          )
        )
      )
    );
  }

  filterBar(season, divisions) {
    const { filters } = this;
    const choice = (name, title, options, others = {}) =>
      selectField({
        label: title,
        name,
        value: filters[name],
        options,
        change: x => this.filter({ [name]: x, ...others })
      });
    const teams = divisions
      .filter(x => ['', x.where.league].includes(filters.division))
      .flatMap(x => x.teams.map(y => [teamKey(x, y.team), y.name]))
      .filter(([key], i, all) => all.findIndex(([x]) => idOfKey(season, x) === idOfKey(season, key)) === i)
      .sort((x, y) => x[1].localeCompare(y[1]));
    const hasCups = divisions.some(x => x.isCup);
    return div(
      { class: 'fixture-filters' },
      divisions.length > 1 &&
        choice(
          'division',
          hasCups ? shared.competition : texts.division,
          [
            ['', hasCups ? words.allCompetitions : words.allDivisions],
            ...divisions.map(x => [x.where.league, x.name])
          ],
          { team: '' }
        ),
      choice('team', words.team, [['', words.allTeams], ...teams]),
      season.grounds.length > 0 &&
        choice('ground', words.ground, [
          ['', words.allGrounds],
          ...season.grounds.map(x => [x.ground_id, x.name])
        ]),
      choice('show', words.show, Object.entries(words.shows))
    );
  }

  /** @param {LeagueMatch[]} all */
  list(season, all) {
    const { division, team, ground, show } = this.filters;
    const { most } = this.state;
    const clashing = clashingKeys(season);
    const isOfTeam = x =>
      [x.match.home, x.match.away].some(
        y => idOfKey(season, teamKey(x.division, y)) === idOfKey(season, team)
      );
    const shown = all
      .filter(x => shows[show](x, clashing) && ['', x.division.where.league].includes(division))
      .filter(x => !team || isOfTeam(x))
      .filter(x => !ground || groundOfMatch(season, x)?.ground_id === ground)
      .sort((x, y) => x.match.date.localeCompare(y.match.date));
    if (!shown.length) return empty(words.noneShown, words.noneShownHelp);
    const open = shown.filter(x => isOpen(x.match));
    // A date is listed whole, so that its box selects only what can be seen.
    const listed = shown.filter((x, i) => i < most || x.match.date === shown[most - 1].match.date);
    const dateOf = date => (date ? day(date) : texts.noDate);
    return [
      show === 'clashes' && el(Warnings, { clashes: season.clashes }),
      open.length > 1 &&
        div({ class: 'toolbar' }, action(words.selectAll(open.length), () => this.select(open, true), 'small')),
      grouped(listed, x => x.match.date).map(([date, items]) =>
        section(
          { class: 'card entries', key: date, 'aria-label': dateOf(date) },
          div(
            { class: 'date-bar with-box' },
            this.box(items, words.selectDate(dateOf(date))),
            h2({}, dateOf(date))
          ),
          ul({}, ...items.map(x => this.row(season, x, clashing.has(x.key))))
        )
      ),
      listed.length < shown.length &&
        div(
          { class: 'toolbar' },
          action(words.more, () => this.setState({ most: listed.length + pageSize }))
        )
    ];
  }

  selectionBar(chosen) {
    return div(
      { class: 'selection-bar', role: 'group', 'aria-label': words.selected(chosen.length) },
      strong({ role: 'status' }, words.selected(chosen.length)),
      action(words.clear, () => this.setState({ selected: new Set() }), 'small'),
      buttonRow(
        ...Object.entries(texts.change.verbs)
          .filter(([kind]) => kind !== 'void' || chosen.every(x => allowsVoid(x.division.entry.list, x.match)))
          .map(([kind, verb]) => action(verb, () => this.open(kind))),
        action(texts.rearrange.title, () => this.open('rearrange'))
      )
    );
  }

  /** A form takes the place of the list, because a phone has no room for both. */
  formPage(season, divisions, chosen) {
    const { where } = this.props;
    const { form } = this.state;
    const close = isSaved => {
      if (isSaved) this.setState({ selected: new Set() });
      this.open('');
    };
    const page = (title, component, properties) =>
      div(
        { class: 'narrow' },
        heading(title),
        div({ class: 'card' }, el(component, { where, season, close, ...properties }))
      );
    if (form === 'rearrange') return page(texts.rearrange.title, RearrangeForm, { chosen });
    if (form === 'add')
      return page(texts.add.title, AddMatchForm, {
        divisions: divisions.filter(x => !x.isCup && x.fixtures.length > 0),
        league: this.filters.division || where.league
      });
    // The selected matches are no longer open once they are void.
    if (!chosen.length) return null;
    const title =
      chosen.length === 1
        ? texts.change.titles[form](titleOf(chosen[0]))
        : texts.change.submit[form](chosen.length);
    return page(title, ChangeForm, { kind: form, chosen });
  }

  render({ where }, { selected, form }) {
    const source = readLeagueSeason(where);
    const absent = instead(source, texts.theMatches, 8);
    if (absent) return div({}, heading(words.title), absent);
    const season = source.data;
    const divisions = competitionsOf(season);
    const all = matchesOf(divisions);
    const calendar = linkButton(words.calendar, toLeague(where, 'calendar'));
    const teams = linkButton(texts.toTeams, toLeague(where, 'teams'), 'main');
    if (!all.length)
      return div({}, heading(words.title), empty(texts.noFixtures, texts.noFixturesHelp, teams));
    const chosen = all.filter(x => selected.has(x.key) && isOpen(x.match));
    return (
      (form && this.formPage(season, divisions, chosen)) ||
      div(
        { class: 'middle schedule' },
        heading(words.title, a({ href: toLeague(where, 'fixtures') }, words.publicList)),
        div(
          { class: 'toolbar' },
          action(texts.rearrange.title, () => this.open('rearrange')),
          action(texts.add.title, () => this.open('add')),
          linkButton(cupTexts.create, toLeague(where, 'cups', 'new')),
          calendar
        ),
        this.filterBar(season, divisions),
        this.list(season, all),
        chosen.length > 0 ? this.selectionBar(chosen) : el(LastChange, {})
      )
    );
  }
}
