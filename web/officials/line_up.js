// A club's line-up, chosen from its squad, with the reasons why players are not eligible.
import { action, buttonRow, checkField, problem } from '../components/controls.js';
import { Component, div, h2, option, p, section, select, span } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { badge, linkButton } from '../components/pieces.js';
import { activeSquadOf, readTeam } from '../signed_in/catalogue.js';
import { announce } from '../signed_in/last_change.js';
import { pairOf } from '../signed_in/matches.js';
import { refusal, send } from '../signed_in/outbox.js';
import { unsaved } from '../signed_in/unsaved.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { ageLimitsNote, ageProblem } from '../squads/age_limits.js';
import { aboutLineUp, lineUpOf, suspensionsIn } from './due.js';
import { matchLine } from './match_heading.js';
import { isSamePlayer } from './players.js';
import { texts } from './texts/club.js';
import { texts as matchDay } from './texts/match_day.js';

/** @typedef {import('./own_matches.js').TeamMatch} TeamMatch */

/**
 * Why a player may not play; empty if they may. For a match with a result, why they were not
 * eligible then.
 * @param {TeamMatch} item
 * @param {Api.Player} player
 */
function objectionTo(item, player) {
  const { desk, match, names } = item;
  const lined = lineUpOf(item).find(x => x.player === player.player);
  const flagged = phraseText(lined?.phrase, lined?.barred);
  if (match.score) return flagged;
  const ban = suspensionsIn(item).find(x => isSamePlayer(x, player));
  if (ban) return texts.suspensions.left(ban.left, phraseText(ban.phrase, ban.reason));
  const tied = desk.cup_tied?.find(x => x.player === player.player);
  if (tied) return texts.lineUp.cupTied(names.get(tied.team));
  const isRegistered = desk.registrations.some(x => x.player === player.player && x.state === 'REGISTERED');
  return desk.rules.registration && !isRegistered
    ? texts.lineUp.notRegistered
    : ageProblem(desk, player.player) || flagged;
}

const roles = ['starter', 'captain', 'substitute'];

/** @param {Api.LinedPlayer} player */
const roleOf = player => roles.find(x => player[x]) ?? 'starter';

/**
 * The chosen players' roles after one has changed. A new captain replaces the old one.
 * @param {Map<string, string>} chosen
 * @param {string} player
 * @param {string} role Empty to leave the player out.
 */
function withRole(chosen, player, role) {
  const changed = new Map([...chosen].map(([key, x]) => [key, x === 'captain' && x === role ? 'starter' : x]));
  if (role) changed.set(player, role);
  else changed.delete(player);
  return changed;
}

/** @typedef {{item: TeamMatch, isFolded?: boolean}} LineUpCardProperties */

/**
 * Properties: `item`, a TeamMatch; and `isFolded`, to show the squad only after a tap.
 * @extends {Component<LineUpCardProperties>}
 */
export class LineUpCard extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{chosen: Map<string, string> | null, isOpen: boolean}} */
    this.state = { chosen: null, isOpen: !properties.isFolded };
  }

  /**
   * @param {Api.Player[]} squad
   * @param {Map<string, string>} chosen
   */
  save(squad, chosen) {
    const { item, isFolded } = this.props;
    const { where, team, match, names } = item;
    const players = squad.map(({ player, name, shirt_number }) => ({
      player,
      name,
      shirt_number,
      substitute: chosen.get(player) === 'substitute',
      ...(chosen.get(player) === 'captain' && { captain: true })
    }));
    const label = texts.lineUp.of(pairOf(names, match));
    const body = { team, number: match.number, players };
    send({
      method: 'POST',
      path: `${leaguePath(where)}line-ups`,
      body,
      about: aboutLineUp(item),
      label,
      shown: players
    });
    this.setState({ chosen: null });
    if (isFolded) announce({ text: texts.lineUp.saved });
  }

  squad() {
    const { item } = this.props;
    const { where, team } = item;
    const squad = activeSquadOf(where, team);
    if (squad.length === 0)
      return (
        readTeam(where, team).data && [
          p({ class: 'quiet' }, texts.lineUp.noSquad),
          buttonRow(linkButton(texts.lineUp.toSquad, toLeague(where, 'club', team, 'squad')))
        ]
      );
    const refused = refusal(aboutLineUp(item));
    const chosen = this.state.chosen ?? new Map((refused?.shown ?? lineUpOf(item)).map(x => [x.player, roleOf(x)]));
    /** @param {Api.Player} x */
    const box = x => {
      const objection = objectionTo(item, x);
      const choose = role => this.setState({ chosen: withRole(chosen, x.player, role) });
      const tick = checkField({
        label: span({}, `${x.shirt_number || '–'} ${x.name}`, objection && badge(objection, 'bad')),
        name: 'player-' + x.player,
        value: chosen.has(x.player),
        change: isOn => choose(isOn ? 'starter' : '')
      });
      const role = select(
        {
          'aria-label': matchDay.sheets.roleOf(x.name),
          value: chosen.get(x.player),
          onChange: event => choose(event.currentTarget.value)
        },
        ...roles.map(value => option({ value }, matchDay.sheets.roles[value]))
      );
      return div({ key: x.player }, tick, chosen.has(x.player) && role);
    };
    const players = squad.filter(x => chosen.has(x.player));
    return [
      div({ class: 'line-up' }, ...squad.map(box)),
      !item.match.score && p({ class: 'quiet' }, matchDay.sheets.help),
      p({ role: 'status' }, !this.state.chosen && !refused && lineUpOf(item).length > 0 && texts.lineUp.saved),
      buttonRow(action(texts.lineUp.save(players.length), () => this.save(players, chosen), 'main'))
    ];
  }

  /** @param {this['props']} properties */
  render({ item }, { chosen, isOpen }) {
    return section(
      { class: 'card', ...unsaved(chosen) },
      h2({}, texts.lineUp.of(pairOf(item.names, item.match))),
      matchLine(item),
      ageLimitsNote(item.desk),
      problem(refusal(aboutLineUp(item))?.sentence),
      isOpen
        ? this.squad()
        : buttonRow(
            action(texts.lineUp.choose(item.names.get(item.team)), () => this.setState({ isOpen: true }), 'main')
          )
    );
  }
}
