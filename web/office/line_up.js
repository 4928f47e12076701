// Who plays, chosen from the squad, with what is against it; and who is registered.
import {
  button,
  Component,
  div,
  h2,
  input,
  label,
  li,
  p,
  section,
  span,
  ul
} from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { leaguePath } from '../route.js';
import { dayOfSeason } from '../words.js';
import { squadOf } from './catalogue.js';
import { send } from './outbox.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';
import { pairOf } from './matches.js';

const isSame = (x, y) => (x.player ? x.player === y.player : x.name === y.name);

/** Why a player may not play in the next match of the club; empty when nothing is against it. */
function against({ desk, team, names }, x) {
  const ban = desk.suspensions.find(y => y.team === team && y.left > 0 && isSame(x, y));
  if (ban) return texts.lineUp.suspended(ban.left, phraseText(ban.phrase, ban.reason));
  const tied = desk.cup_tied?.find(y => y.player === x.player);
  if (tied) return texts.lineUp.cupTied(names.get(tied.team) ?? tied.team);
  const isRegistered = desk.registrations.some(
    y => y.player === x.player && y.state === 'REGISTERED'
  );
  return desk.rules.registration && !isRegistered ? texts.lineUp.notRegistered : '';
}

export class LineUpCard extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{chosen: Set<string> | null, wrong: string, done: boolean, isSending: boolean}} */
    this.state = { chosen: null, wrong: '', done: false, isSending: false };
  }

  async save(players) {
    const { where, team, match, names } = this.props;
    const { chosen } = this.state;
    this.setState({ isSending: true });
    const outcome = await send({
      method: 'POST',
      path: leaguePath(where) + 'line-ups',
      body: {
        team,
        number: match.number,
        players: players.map(({ player, name, shirt_number }) => ({ player, name, shirt_number }))
      },
      label: `${texts.lineUp.title}: ${pairOf(names, match)}`
    });
    this.setState({
      wrong: outcome.ok ? '' : outcome.body.detail,
      isSending: false,
      // What was ticked while this was on its way is not saved yet.
      ...(outcome.ok && this.state.chosen === chosen && { done: true, chosen: null })
    });
  }

  render({ where, names, team, match, desk }, { chosen, wrong, done, isSending }) {
    const squad = squadOf(where, team);
    const lined = desk.line_ups.find(x => x.number === match.number)?.players ?? [];
    const now = chosen ?? new Set(lined.map(x => x.player));
    const toggle = key => event => {
      const next = new Set(now);
      if (event.currentTarget.checked) next.add(key);
      else next.delete(key);
      this.setState({ chosen: next, done: false });
    };
    return section(
      { class: 'card', ...unsaved(chosen && !isSending) },
      h2(
        {},
        `${texts.lineUp.title}: ${pairOf(names, match)}`,
        match.date && `, ${dayOfSeason(match.date)}`
      ),
      squad.length === 0 && p({ class: 'quiet' }, texts.lineUp.noSquad),
      div(
        { class: 'line-up' },
        ...squad.map(x => {
          // Of a match that was played, what was against it then.
          const then = lined.find(y => y.player === x.player);
          const why = match.score
            ? phraseText(then?.phrase, then?.barred)
            : against(this.props, x);
          return label(
            { class: 'check', key: x.player },
            input({
              type: 'checkbox',
              name: 'player-' + x.player,
              checked: now.has(x.player),
              onChange: toggle(x.player)
            }),
            span({}, `${x.shirt_number || '–'} ${x.name}`, why && span({ class: 'tag bad' }, why))
          );
        })
      ),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      done && p({ role: 'status' }, texts.lineUp.saved),
      squad.length > 0 &&
        button(
          {
            type: 'button',
            class: 'button main',
            onClick: () => this.save(squad.filter(x => now.has(x.player)))
          },
          texts.lineUp.save(now.size)
        )
    );
  }
}

export function RegisterCard({ where, team, desk }) {
  const squad = squadOf(where, team);
  const known = new Map(desk.registrations.map(x => [x.player, x]));
  const missing = squad.filter(x => !known.has(x.player) || known.get(x.player).state === 'REJECTED');
  return section(
    { class: 'card' },
    h2({}, texts.lineUp.register),
    ul(
      { class: 'plain' },
      ...desk.registrations.map(x =>
        li(
          { key: x.player },
          x.name,
          ' ',
          span(
            { class: `tag ${{ REGISTERED: 'good', REJECTED: 'bad' }[x.state] ?? 'under-way'}` },
            texts.lineUp.states[x.state]
          ),
          x.reason && ` ${x.reason}`
        )
      )
    ),
    missing.length > 0 &&
      button(
        {
          type: 'button',
          class: 'button',
          onClick: () =>
            send({
              method: 'POST',
              path: leaguePath(where) + 'registrations',
              body: { team, players: missing.map(({ player, name }) => ({ player, name })) },
              about: `${where.league}/${where.season}/register/${team}`,
              label: texts.lineUp.register
            })
        },
        texts.lineUp.ask(missing.length)
      )
  );
}
