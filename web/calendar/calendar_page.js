// Calendar: a season's dates and scheduling rules.
import { confirmation } from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { instead } from '../components/pieces.js';
import { send } from '../signed_in/outbox.js';
import { calendarFields, withKnownTeams } from './calendar_form.js';
import { Form } from '../signed_in/forms.js';
import { readLeagueSeason, seasonPath } from '../signed_in/league_season.js';
import { readCalendar, teamsOf } from '../signed_in/league_teams.js';
import { clashesWithRemedy, Editing, page, showFromTop } from '../signed_in/setup_pieces.js';
import { texts } from './texts/calendar.js';

/** Stores a calendar, unless somebody else has changed it since its revision. */
export const saveCalendar = (where, calendar) =>
  send({
    method: 'PUT',
    path: `${seasonPath(where)}/calendar`,
    body: { calendar, revision: calendar.revision },
    label: texts.title
  });

export class CalendarPage extends Component {
  render({ where }, { isSaved }) {
    const source = readLeagueSeason(where);
    const stored = source.data ? readCalendar(where, source.data) : source;
    const missing = instead(stored, texts.theCalendar);
    if (missing) return page(texts.title, missing);
    const season = source.data;
    const teams = teamsOf(season);
    const { divisions } = season.league;
    const draw = (calendar, change) =>
      el(
        Form,
        {
          save: () => {
            this.setState({ isSaved: false });
            // A large league's other teams and divisions are not known here, and keep their rules.
            return saveCalendar(
              where,
              season.omitted_competitions ? calendar : withKnownTeams(calendar, teams, divisions)
            );
          },
          done: saved => {
            change(saved);
            this.setState({ isSaved: true }, showFromTop);
          }
        },
        calendarFields({ calendar, change, teams, divisions })
      );
    return page(
      texts.title,
      confirmation(isSaved && texts.saved),
      clashesWithRemedy(where, season.clashes),
      p({ class: 'quiet setup-lead' }, !season.calendar?.revision && texts.proposed + ' ', texts.help),
      div({ class: 'card' }, el(Editing, { initial: stored.data, draw }))
    );
  }
}
