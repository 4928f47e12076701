// Drafts the fixtures of a division that was added to a season, around those of the others.
import { pair, selectField, textField } from '../components/controls.js';
import { Component, el } from '../components/elements.js';
import { instead } from '../components/pieces.js';
import { refreshLeagueList } from '../shared/league_data.js';
import { later, today } from '../signed_in/weeks.js';
import { DraftSummary, requestDraft } from '../setup/draft_summary.js';
import { Form } from '../signed_in/forms.js';
import { readCalendar } from '../signed_in/league_teams.js';
import { movesOf } from '../setup/promotion.js';
import { storeFixtures } from '../setup/setup_store.js';
import { texts as calendarTexts } from '../calendar/texts/calendar.js';
import { texts as setupTexts } from '../setup/texts/setup.js';
import { texts } from './texts/teams.js';

/** Properties: those of Context in team_forms.js, and `division`. */
export class DivisionDraftForm extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{start: string, end: string, meetings: number, draft: Api.ScheduleDraft | null}} */
    this.state = { start: '', end: '', meetings: 2, draft: null };
  }

  /** @param {Api.Calendar} calendar */
  draft(calendar) {
    const { season, division, teams } = this.props;
    const { league } = division.where;
    const members = teams.filter(x => x.division.where.league === league);
    return requestDraft(season.league.pyramid, season.season, {
      calendar,
      divisions: [
        {
          league,
          name: division.name,
          teams: members.map(({ team, name }) => ({ team, name })),
          meetings: this.state.meetings
        }
      ]
    });
  }

  /** @param {Api.ScheduleDraft} draft */
  accept(draft) {
    const { season, division } = this.props;
    const [list] = draft.lists;
    const moves = movesOf(division.entry.division, season.league.divisions);
    return storeFixtures(division.where, { ...list, rules: { ...list.rules, ...moves } });
  }

  render({ where, season, division, close, done }, { start, end, meetings, draft }) {
    const stored = readCalendar(where, season);
    if (!stored.data) return instead(stored, calendarTexts.theCalendar, 2);
    const earliest = [stored.data.start, later(today(), 1)].sort()[1];
    const calendar = {
      ...stored.data,
      start: start || (earliest < stored.data.end ? earliest : stored.data.start),
      end: end || stored.data.end
    };
    const date = name =>
      textField({
        label: calendarTexts[name],
        name,
        type: 'date',
        required: true,
        value: calendar[name],
        change: value => this.setState({ [name]: value, draft: null })
      });
    const finish = () => {
      refreshLeagueList();
      done(texts.fixturesSaved(division.name));
    };
    return el(
      Form,
      {
        save: () => (draft ? this.accept(draft) : this.draft(calendar)),
        done: answer => (draft ? finish() : this.setState({ draft: answer })),
        submit: draft ? texts.acceptFixtures : setupTexts.draft.make,
        cancel: close
      },
      pair(date('start'), date('end')),
      selectField({
        label: setupTexts.meetings,
        name: 'meetings',
        value: String(meetings),
        options: setupTexts.howOften.map((x, i) => [String(i + 1), x]),
        change: value => this.setState({ meetings: Number(value), draft: null })
      }),
      draft && el(DraftSummary, { draft, divisions: season.league.divisions })
    );
  }
}
