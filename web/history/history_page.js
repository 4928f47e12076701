// Who did what in a league, when and why, with Undo.
import { action, selectField } from '../components/controls.js';
import { Component, div, el, h2, section, ul } from '../components/elements.js';
import { timeOfMinute } from '../components/formats.js';
import { empty, heading, instead } from '../components/pieces.js';
import { nextStep } from '../shared/next_step.js';
import { localDate, localMinute } from '../shared/league_time.js';
import { day } from '../shared/words.js';
import { HistoryEntry, readHistory } from './history_entry.js';
import { grouped } from '../fixtures/league_matches.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import { texts } from './texts/history.js';
import { texts as shared } from '../signed_in/texts/shared.js';
import { managesMatches } from '../signed_in/committee.js';

/**
 * @param {Api.HistoryEntry[]} entries
 * @param {Map<string, string>} names Of the competitions, by key.
 */
function days(entries, names) {
  /** @param {Api.HistoryEntry} entry */
  const row = entry =>
    el(HistoryEntry, {
      key: entry.id,
      entry,
      context: [
        timeOfMinute(localMinute(Number(entry.time_ms))),
        names.size > 1 && entry.leagues.map(x => names.get(x) ?? x).join(', '),
        entry.account_name || entry.account || texts.unknownAccount
      ]
    });
  return grouped(entries, x => localDate(Number(x.time_ms))).map(([date, ofDate]) =>
    section({ class: 'card', key: date }, h2({}, day(date)), ul({ class: 'rows history' }, ...ofDate.map(row)))
  );
}

export class HistoryPage extends Component {
  state = { league: '', count: 1 };

  list(names) {
    const { league, count } = this.state;
    const pages = readHistory(this.props.where, { league, with_money: 'true' }, count);
    const entries = pages.flatMap(x => x.data?.entries ?? []);
    const last = pages.at(-1);
    return div(
      {},
      last?.data && !entries.length && empty(texts.none, texts.noneYet, nextStep(this.props.where, 'results')),
      days(entries, names),
      instead(last, texts.theHistory),
      last?.data?.next && action(texts.older, () => this.setState({ count: count + 1 }))
    );
  }

  render({ where }, { league = '' }) {
    const season = readLeagueSeason(where);
    const { divisions = [], cups = [] } = season.data?.league ?? {};
    const names = new Map([...divisions, ...cups].filter(managesMatches).map(x => [x.league, x.name]));
    return div(
      { class: 'middle' },
      heading(texts.title),
      names.size > 1 &&
        div(
          { class: 'history-filter' },
          selectField({
            label: cups.length ? shared.competition : texts.division,
            name: 'division',
            value: league,
            options: [['', texts.allDivisions], ...names],
            change: x => this.setState({ league: x, count: 1 })
          })
        ),
      instead(season, texts.theHistory) ?? this.list(names)
    );
  }
}
