// Appoints the referees of one matchday, across all of a league's competitions.
import { action, buttonRow, confirmation, problem, rowList, selectField } from '../components/controls.js';
import { button, Component, div, el, p, section, strong } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { badge, empty, heading, icon, instead, linkButton } from '../components/pieces.js';
import { progress } from '../shared/league_pieces.js';
import { isScheduled } from '../shared/match_rules.js';
import { announce, LastChange } from '../signed_in/last_change.js';
import { drop, latest, lost, refusal, send } from '../signed_in/outbox.js';
import { unsaved } from '../signed_in/unsaved.js';
import { today } from '../signed_in/weeks.js';
import { replace, toLeague } from '../shared/route.js';
import { day } from '../shared/words.js';
import { line, matchesOf, titleOf } from '../fixtures/league_matches.js';
import { competitionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { aboutReferee, appointment, readMatchday, switchOnReferees } from './matchday.js';
import { RefereeField } from './referee_choice.js';
import { RefereeList } from './referee_list.js';
import { suggestReferees } from './referee_plan.js';
import { texts } from './texts/referees.js';
import { administers, managesMatches } from '../signed_in/committee.js';

/** @import { Matchday } from './matchday.js' */

loadStyle('/page/referees/appointments.css');

/** @typedef {import('./matchday.js').MatchdayMatch} MatchdayMatch */

/** @typedef {{matchday: Matchday, where: any, season: Api.LeagueSeason, date: string}} MatchdayFormProperties */

/**
 * Properties: `where`, `season`, `matchday` and `date`. `draft` has the unsaved choices.
 * @extends {Component<MatchdayFormProperties>}
 */
class MatchdayForm extends Component {
  state = { draft: new Map(), told: '', failed: '' };

  get choices() {
    return new Map([...this.props.matchday.saved, ...this.state.draft]);
  }

  /** @returns {MatchdayMatch[]} */
  get changed() {
    const { matches, saved } = this.props.matchday;
    const { choices } = this;
    return matches.filter(x => x.isOpen && choices.get(x.key) !== saved.get(x.key));
  }

  /** @param {Iterable<[string, string]>} more */
  choose(more, told = '') {
    announce(null);
    this.setState(({ draft }) => ({ draft: new Map([...draft, ...more]), told, failed: '' }));
  }

  suggest(unfilled) {
    const found = suggestReferees(this.props.matchday, this.choices);
    const left = unfilled - found.size;
    this.choose(found, left > 0 ? texts.unfilled(left) : texts.suggested);
  }

  discard() {
    for (const { item } of this.props.matchday.matches) drop({ about: aboutReferee(item) });
    this.setState({ draft: new Map(), told: '', failed: '' });
  }

  async save() {
    const { changed, choices } = this;
    const refereeAt = key => this.props.matchday.referees.find(x => x.account === choices.get(key));
    for (const division of new Set(changed.map(x => x.item.division))) switchOnReferees(division.where);
    const sent = changed.map(x => send(appointment(x.item, refereeAt(x.key))));
    this.setState({ draft: new Map(), told: '', failed: '' });
    const outcomes = await Promise.all(sent);
    const refused = changed.filter((_, i) => !outcomes[i].ok);
    const saved = changed.length - refused.length;
    const told = saved > 0 ? texts.saved(saved) : '';
    if (refused.length === 0) return announce({ text: told });
    // A refused choice stays in its list, so that it can be changed or saved again.
    const kept = refused.map(x => [x.key, choices.get(x.key)]);
    return this.setState(
      ({ draft }) => ({ draft: new Map([...kept, ...draft]), told, failed: texts.failed(refused.length) }),
      () => document.querySelector('.appointment .bad-words')?.parentElement?.scrollIntoView({ block: 'start' })
    );
  }

  /** @param {MatchdayMatch} match */
  matchRow(match, choices, isChanged) {
    const { item, key, ground } = match;
    const isWaiting = latest(aboutReferee(item))?.state === 'waiting';
    const refused = refusal(aboutReferee(item));
    const status = isChanged ? texts.unsaved : isWaiting && (lost() ? texts.waiting : texts.saving);
    return div(
      { class: 'appointment' },
      div(
        {},
        strong({}, titleOf(item)),
        p({ class: 'quiet' }, line(item.match.time, ground, item.match.pitch, item.division.name))
      ),
      el(RefereeField, {
        matchday: this.props.matchday,
        match,
        choices,
        status: status && badge(status, 'under-way'),
        change: account => this.choose([[key, account]])
      }),
      problem(refused && texts.notSaved(refused.sentence))
    );
  }

  /** @param {this['props']} properties */
  render({ where, season, matchday, date }, { told, failed }) {
    const { changed, choices } = this;
    const open = matchday.matches.filter(x => x.isOpen);
    const unfilled = open.filter(x => !choices.get(x.key)).length;
    const covered = open.length - unfilled;
    const hasReferees = matchday.referees.some(x => x.isRegular);
    const invite = administers(where) && linkButton(texts.invite, toLeague(where, 'people', 'referees'), 'main');
    return div(
      unsaved(changed.length > 0),
      !hasReferees && empty(texts.noReferees, texts.noRefereesHelp, invite),
      section(
        { class: 'card stack', 'aria-label': day(date) },
        buttonRow(
          div({ class: 'grow' }, progress(covered, open.length, texts.progress(covered, open.length))),
          hasReferees && unfilled > 0 && action(texts.suggest, () => this.suggest(unfilled))
        ),
        rowList(
          open,
          x => this.matchRow(x, choices, changed.includes(x)),
          x => x.key
        )
      ),
      hasReferees && el(RefereeList, { where, season, matchday, choices }),
      (changed.length > 0 || told || failed) &&
        div(
          { class: 'last-change save-bar' },
          confirmation(told),
          problem(failed),
          changed.length > 0 &&
            buttonRow(
              action(texts.save(changed.length), () => this.save(), 'main'),
              action(texts.discard, () => this.discard())
            )
        )
    );
  }
}

/** @param {string[]} dates */
function dateBar(where, dates, date) {
  const open = other => replace(toLeague(where, 'appointments', other));
  const step = (by, name, drawing) => {
    const other = dates[dates.indexOf(date) + by];
    return button(
      { type: 'button', class: 'icon-button', disabled: !other, onClick: () => open(other), 'aria-label': name },
      icon(drawing)
    );
  };
  return div(
    { class: 'matchday-bar' },
    step(-1, texts.before, 'M15 5l-7 7 7 7'),
    selectField({
      label: texts.matchday,
      name: 'matchday',
      value: date,
      options: dates.map(x => [x, day(x)]),
      change: open
    }),
    step(1, texts.after, 'M9 5l7 7-7 7')
  );
}

function content(where) {
  const source = readLeagueSeason(where);
  const season = source.data;
  if (!season) return instead(source, texts.theMatchday);
  const all = matchesOf(competitionsOf(season));
  const dates = [
    ...new Set(all.filter(x => isScheduled(x.match) && managesMatches(x.division.where)).map(x => x.match.date))
  ].sort();
  const date = dates.find(x => x >= (where.rest[0] ?? today())) ?? dates.at(-1);
  if (!date)
    return empty(texts.noMatches, texts.noMatchesHelp, linkButton(texts.toFixtures, toLeague(where, 'schedule')));
  const matchday = readMatchday(season, all, date);
  return div(
    {},
    dateBar(where, dates, date),
    instead(matchday, texts.theMatchday) ??
      el(MatchdayForm, { key: date, where, season, matchday: matchday.data, date })
  );
}

/** The address may end with a date. The page shows the first matchday from that date, or from today. */
export const AppointmentsPage = ({ where }) =>
  div({ class: 'middle' }, heading(texts.title), content(where), el(LastChange, {}));
