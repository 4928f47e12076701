// A team's squad by position, and the players who have left.
import { a, caption, div, el, li, span, strong, table, tbody, td, th, thead, tr, ul } from '../components/elements.js';
import { texts as common } from '../components/language.js';
import { badge, card, empty } from '../components/pieces.js';
import { loadedOffice } from '../shared/lazy.js';
import { isRemovedName } from '../shared/removed_player.js';
import { toLeague } from '../shared/route.js';
import { birthday } from '../shared/words.js';
import { decimalsOf } from '../shared/currency_decimals.js';
import { money } from '../shared/money_words.js';
import { texts } from './texts/team.js';

const lines = ['GK', 'DF', 'MF', 'FW'];

/** Links to what the signed-in person may do with a squad. */
function squadActions(where, team) {
  const office = loadedOffice();
  const about = { league: where.league, team };
  const transfers = ['transfer.in', 'transfer.out', 'transfer.propose'];
  const link = (name, ...more) =>
    office?.may(name, about) &&
    a(
      {
        class: 'button small',
        key: name,
        href: toLeague(where, 'do', name, `team=${team}`, ...more)
      },
      office.texts.actions[name].short ?? office.texts.actions[name].title
    );
  return {
    ofTeam: ['player.add', ...(office?.usesTransfers(where) ? transfers : []), 'team.update']
      .map(x => link(x))
      .filter(Boolean),
    ofPlayer: x => {
      const links = [
        link('player.update', `shirt_number=${x.shirt_number}`),
        link('player.delete', `shirt_number=${x.shirt_number}`),
        link('person.hide', `name=${x.name}`, `player=${x.player}`)
      ].filter(Boolean);
      return links.length > 0 && span({ class: 'button-row player-actions' }, ...links);
    }
  };
}

/**
 * The columns that the reader may see, and that have anything in them.
 * @param {Api.TeamDetails} team
 */
function optionalColumns(team) {
  const currency = team.balances?.[0]?.currency ?? 'EUR';
  // A wage has no currency of its own, and is entered with two decimals.
  const scale = 10 ** (decimalsOf(currency) - 2);
  const wage = x => Number(x.wage_minor_units) && money({ minor_units: x.wage_minor_units * scale, currency });
  return [
    {
      title: texts.born,
      kind: 'wide',
      valueOf: (/** @type {Api.Player} */ x) => x.date_of_birth && birthday(x.date_of_birth)
    },
    { title: texts.wage, kind: 'n wide', valueOf: wage }
  ].filter(column => team.squad.some(column.valueOf));
}

/** @param {{where: any, team: Api.TeamDetails, stats: Api.LeagueStats, actionsOf: Function}} properties */
function SquadTable({ where, team, stats, actionsOf }) {
  const scorers = (stats?.top_scorers ?? []).filter(x => x.team === team.team && !isRemovedName(x.player));
  const goals = { title: texts.goals, kind: 'n', valueOf: x => scorers.find(y => y.player === x.name)?.goals };
  const columns = [...optionalColumns(team), goals];
  /** @param {Api.Player} x */
  const playerRow = x =>
    tr(
      { key: x.player || x.shirt_number },
      td({ class: 'n shirt' }, x.shirt_number || '–'),
      th(
        { scope: 'row' },
        isRemovedName(x.name)
          ? span({ class: 'player' }, x.name)
          : a({ class: 'player', href: toLeague(where, 'player', team.team, x.name) }, x.name),
        x.transfer && badge(texts.toBePaid),
        ' ',
        actionsOf(x)
      ),
      ...columns.map(column => td({ class: column.kind }, column.valueOf(x) || '–'))
    );
  const group = line => {
    const players = team.squad
      .filter(x => (line ? x.position === line : !lines.includes(x.position)))
      .sort((x, y) => x.shirt_number - y.shirt_number);
    const title = `${texts.lines[line]} (${players.length})`;
    return (
      players.length > 0 &&
      tbody(
        { key: line },
        tr({ class: 'group' }, th({ colspan: 2 + columns.length, scope: 'rowgroup' }, title)),
        ...players.map(playerRow)
      )
    );
  };
  return table(
    { class: 'squad' },
    caption({ class: 'unseen' }, texts.squadOf(team.name, where.season)),
    thead(
      {},
      tr(
        {},
        th({ scope: 'col', class: 'n' }, texts.number),
        th({ scope: 'col' }, texts.player),
        ...columns.map(x => th({ scope: 'col', class: x.kind }, x.title))
      )
    ),
    ...[...lines, ''].map(group)
  );
}

/** @param {{team: Api.TeamDetails}} properties */
function FormerPlayers({ team }) {
  // Players whom the league hides have no name.
  const former = team.former_players
    .filter(x => x.player?.name && !team.squad.some(y => y.player === x.player.player))
    .reverse();
  /** @param {Api.FormerPlayer} x */
  const details = x =>
    [common.player.positions[x.player.position], x.season, texts.how[x.transfer ? 'transfer' : 'deleted']]
      .filter(Boolean)
      .join(' · ');
  /** @param {Api.FormerPlayer} x */
  const line = (x, i) => li({ key: i }, strong({}, x.player.name), ' ', span({ class: 'quiet' }, details(x)));
  return former.length > 0 && card(texts.whoLeft, ul({ class: 'plain' }, ...former.map(line)));
}

/** @param {{where: any, team: Api.TeamDetails, stats: Api.LeagueStats}} properties */
export function Squad({ where, team, stats }) {
  const { ofTeam, ofPlayer } = squadActions(where, team.team);
  const mayRegister = loadedOffice()?.may('player.add', { league: where.league, team: team.team });
  return div(
    {},
    ofTeam.length > 0 && div({ class: 'toolbar' }, ...ofTeam),
    team.squad.length
      ? div({ class: 'card flush' }, el(SquadTable, { where, team, stats, actionsOf: ofPlayer }))
      : empty(texts.noPlayers, mayRegister ? texts.addPlayers : texts.noPlayersHelp),
    el(FormerPlayers, { team })
  );
}
