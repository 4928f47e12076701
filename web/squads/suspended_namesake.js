// Warns an administrator that a player has the name of a suspended player whose team has left the league.
import { action, buttonRow, problem } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div, p } from '../components/elements.js';
import { teamNameIn } from '../discipline/former_teams.js';
import { texts } from '../discipline/texts/discipline.js';
import { pyramidOf } from '../shared/route.js';
import { administers } from '../signed_in/committee.js';
import { deskOf } from '../signed_in/desk.js';
import { divisionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { decide } from '../signed_in/person_decisions.js';
import { comparableName } from './pasted_squad.js';

function areMarkedDifferent(where, keys) {
  const known = read(`/v1/pyramids/${encodeURIComponent(pyramidOf(where.league))}/identities`).data;
  return !known || known.different.some(x => keys.includes(x.person) && keys.includes(x.other));
}

/** @param {{team: string, player: string, name: string}} player */
function findNamesake(where, player) {
  const season = administers(where) && readLeagueSeason(where).data;
  return (season ? divisionsOf(season) : [])
    .filter(x => pyramidOf(x.where.league) === pyramidOf(where.league))
    .flatMap(division => (deskOf(division.where)?.suspensions ?? []).map(suspension => ({ division, suspension })))
    .find(
      ({ suspension: x }) =>
        x.team_left &&
        x.team !== player.team &&
        x.player !== player.player &&
        comparableName(x.name) === comparableName(player.name) &&
        !(x.player && areMarkedDifferent(where, [x.player, player.player]))
    );
}

/** @typedef {{where: any, player: {team: string, player: string, name: string}}} NamesakeProperties */

/**
 * Properties: `where`, and the `player` with their team.
 * @extends {Component<NamesakeProperties>}
 */
export class SuspendedNamesake extends Component {
  state = { refused: '' };

  /**
   * @param {'merges' | 'distinctions'} decision
   * @param {string} other The suspended player's key.
   */
  async decide(decision, other) {
    const { where, player } = this.props;
    const outcome = await decide(decision, pyramidOf(where.league), player.player, other);
    this.setState({ refused: outcome.ok ? '' : outcome.body.detail });
  }

  /** @param {this['props']} properties */
  render({ where, player }, { refused }) {
    const found = findNamesake(where, player);
    if (!found) return null;
    const { name, team, left, player: key } = found.suspension;
    const words = texts.namesake;
    const canMerge = Boolean(key && player.player);
    return div(
      { class: 'stack' },
      p(
        { class: 'bad-words' },
        words.warning(name, teamNameIn(found.division, team), left),
        ' ',
        canMerge ? words.mergeHelp : words.suspendHelp
      ),
      canMerge &&
        buttonRow(
          action(words.merge, () => this.decide('merges', key), 'small'),
          action(words.different, () => this.decide('distinctions', key), 'small')
        ),
      problem(refused)
    );
  }
}
