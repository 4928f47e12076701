// The front page of Settings: its groups, and a search that narrows them.
import { linkRow, rowList } from '../components/controls.js';
import { Component, div, input, p } from '../components/elements.js';
import { card, empty, heading } from '../components/pieces.js';
import { comparable } from '../signed_in/team_names.js';
import { competitionChoice } from './competition_choice.js';
import { settingGroups } from './setting_groups.js';
import { texts } from './texts/settings.js';

/**
 * @param {import('./setting_groups.js').Setting} setting
 * @param {string} query
 */
function isFound({ title, detail, keywords }, query) {
  const text = comparable(`${title} ${detail} ${keywords}`);
  return comparable(query)
    .split(' ')
    .every(word => text.includes(word));
}

/**
 * @typedef {{where: import('../signed_in/league_season.js').Where,
 *   season: Api.LeagueSeason | null}} SettingsListProperties
 */

/** @extends {Component<SettingsListProperties>} */
export class SettingsList extends Component {
  state = { query: '', league: '' };

  /** @param {this['props']} properties */
  render({ where, season }, { query, league }) {
    const { chosen, field } = competitionChoice(season, league || where.league, x => this.setState({ league: x }));
    const groups = settingGroups(where, chosen)
      .map(({ name, settings }) => ({ name, settings: settings.filter(x => isFound(x, query)) }))
      .filter(x => x.settings.length > 0);
    const search = input({
      type: 'search',
      class: 'settings-search',
      placeholder: texts.search,
      'aria-label': texts.search,
      value: query,
      onInput: event => this.setState({ query: event.currentTarget.value })
    });
    return div(
      {},
      heading(texts.title, search),
      p({ class: 'unseen', role: 'status' }, query && texts.found(groups.flatMap(x => x.settings).length)),
      groups.length === 0 && empty(texts.notFound, texts.notFoundHelp),
      div(
        { class: 'card-columns' },
        groups.map(({ name, settings }) =>
          card(
            texts.groups[name],
            name === 'competition' && field,
            rowList(
              settings,
              x => linkRow(x),
              x => x.href
            )
          )
        )
      )
    );
  }
}
