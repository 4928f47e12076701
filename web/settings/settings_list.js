// The front page of Settings: its groups, and a search that narrows them.
import { linkRow, rowList } from '../components/controls.js';
import { Component, details, div, input, p, summary } from '../components/elements.js';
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

/** Advanced stays open for a user who comes back from one of its pages. */
let isAdvancedOpen = false;

/**
 * @typedef {{where: import('../signed_in/league_season.js').Where, season: Api.LeagueSeason | null,
 *   advanced: string[]}} SettingsListProperties `advanced` names the settings that are folded away.
 */

/** @extends {Component<SettingsListProperties>} */
export class SettingsList extends Component {
  state = { query: '', league: '' };

  /** @param {this['props']} properties */
  render({ where, season, advanced }, { query, league }) {
    const choice = () => competitionChoice(season, league || where.league, x => this.setState({ league: x }));
    const all = settingGroups(where, season?.league.settings, choice().chosen);
    /** @param {(setting: import('./setting_groups.js').Setting) => boolean} isWanted */
    const groupsOf = isWanted =>
      all
        .map(({ name, settings }) => ({ name, settings: settings.filter(isWanted) }))
        .filter(x => x.settings.length > 0);
    const groups = groupsOf(x => (query ? isFound(x, query) : !advanced.includes(x.name)));
    const folded = groupsOf(x => !query && advanced.includes(x.name));
    /** @param {typeof all} shown */
    const cards = shown =>
      div(
        { class: 'card-columns' },
        shown.map(({ name, settings }) =>
          card(
            texts.groups[name],
            name === 'competition' && choice().field,
            rowList(
              settings,
              x => linkRow(x),
              x => x.href
            )
          )
        )
      );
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
      cards(groups),
      folded.length > 0 &&
        details(
          {
            class: 'advanced-settings',
            open: isAdvancedOpen,
            onToggle: event => (isAdvancedOpen = event.currentTarget.open)
          },
          summary({}, texts.advanced),
          cards(folded)
        )
    );
  }
}
