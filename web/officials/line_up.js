// A club's line-up, chosen from its squad, with the reasons why players are not eligible.
import { action, buttonRow, checkField, problem } from '../components/controls.js';
import { Component, div, h2, p, section, span } from '../components/elements.js';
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

/**
 * Properties: `item`, a TeamMatch; and `isFolded`, to show the squad only after a tap.
 * @extends {Component<{item: TeamMatch, isFolded?: boolean}>}
 */
export class LineUpCard extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{chosen: Set<string> | null, isOpen: boolean}} */
    this.state = { chosen: null, isOpen: !properties.isFolded };
  }

  /** @param {Api.Player[]} chosen */
  save(chosen) {
    const { item, isFolded } = this.props;
    const { where, team, match, names } = item;
    const players = chosen.map(({ player, name, shirt_number }) => ({ player, name, shirt_number }));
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
    const chosen = this.state.chosen ?? new Set((refused?.shown ?? lineUpOf(item)).map(x => x.player));
    /** @param {Api.Player} x */
    const box = x => {
      const objection = objectionTo(item, x);
      const others = [...chosen].filter(key => key !== x.player);
      return checkField({
        label: span({}, `${x.shirt_number || '–'} ${x.name}`, objection && badge(objection, 'bad')),
        name: 'player-' + x.player,
        value: chosen.has(x.player),
        change: isOn => this.setState({ chosen: new Set(isOn ? [...others, x.player] : others) })
      });
    };
    const players = squad.filter(x => chosen.has(x.player));
    return [
      div({ class: 'line-up' }, ...squad.map(box)),
      p({ role: 'status' }, !this.state.chosen && !refused && lineUpOf(item).length > 0 && texts.lineUp.saved),
      buttonRow(action(texts.lineUp.save(players.length), () => this.save(players), 'main'))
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
