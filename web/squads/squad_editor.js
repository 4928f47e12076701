// A team's squad, for its officials and the league: register, paste, edit and release players.
import {
  action,
  areaField,
  buttonRow,
  confirmation,
  hint,
  numberField,
  pair,
  panel,
  problem,
  selectField,
  textField
} from '../components/controls.js';
import { a, Component, div, el, h2, h3, li, p, section, span, strong, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead } from '../components/pieces.js';
import { audienceNote, note } from '../signed_in/audience.js';
import { squadOf, teamPath, usesWages } from '../signed_in/catalogue.js';
import { deskOf } from '../signed_in/desk.js';
import { send } from '../signed_in/outbox.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { today } from '../signed_in/weeks.js';
import { birthday } from '../shared/words.js';
import { amountField, fromMinorUnits, toMinorUnits } from '../signed_in/amounts.js';
import { Form, openAfterSave } from '../signed_in/forms.js';
import { SuspendedNamesake } from './suspended_namesake.js';
import { checkRoom } from '../quotas/room.js';
import { pyramidOf } from '../shared/route.js';
import { comparableName, readSquad } from './pasted_squad.js';
import '../signed_in/people_style.js';
import { texts } from './texts/squads.js';

const detailsOf = (position, born) =>
  [position && texts.positions[position], born && texts.bornOn(birthday(born))].filter(Boolean).join(', ');

const playerLine = (number, name, details, ...more) =>
  div(
    { class: 'row' },
    span({ class: 'shirt' }, number || ''),
    div({ class: 'grow' }, strong({}, name), details),
    ...more
  );

/**
 * @typedef {{path: string, player: Api.Player, hasWages: boolean, done: Function, cancel: Function,
 *   squad: Api.Player[]}} PlayerFormProperties
 */

/**
 * Properties: `path` of the team's players, `player` (none for a new one), `hasWages`, `done(text)`, `cancel()`.
 * @extends {Component<PlayerFormProperties>}
 */
class PlayerForm extends Component {
  constructor(properties) {
    super(properties);
    const player = properties.player ?? {};
    this.state = {
      name: player.name ?? '',
      number: String(player.shirt_number ?? ''),
      position: player.position ?? '',
      born: player.date_of_birth ?? '',
      wage: fromMinorUnits(player.wage_minor_units)
    };
  }

  save() {
    const { path, player: before, hasWages } = this.props;
    const { name, number, position, born, wage } = this.state;
    const player = {
      name: name.trim(),
      shirt_number: Number(number),
      position,
      date_of_birth: born,
      ...(hasWages ? { wage_minor_units: toMinorUnits(wage) } : {})
    };
    if (!before) return send({ method: 'POST', path, body: { player }, label: player.name });
    return send({
      method: 'PATCH',
      path: `${path}/${before.shirt_number}`,
      body: { player, ...(before.position && !position ? { without_position: true } : {}) },
      label: player.name
    });
  }

  /** @param {this['props']} properties */
  render({ player, hasWages, done, cancel }, state) {
    const field = name => ({
      label: texts[name],
      name,
      value: state[name],
      change: value => this.setState({ [name]: value })
    });
    return el(
      Form,
      {
        save: () => this.save(),
        done: saved => done((player ? texts.saved : texts.registered)(saved.name)),
        submit: player ? undefined : texts.register,
        cancel
      },
      textField({
        ...field('name'),
        required: true,
        maxlength: 100,
        autocomplete: 'off',
        note: audienceNote('player.add', 'player', 'name')
      }),
      pair(
        numberField({ ...field('number'), maxlength: 2, placeholder: texts.optional }),
        selectField({ ...field('position'), options: Object.entries(texts.positions) })
      ),
      pair(
        textField({ ...field('born'), type: 'date', max: today() }),
        hasWages && amountField({ ...field('wage'), currency: '', placeholder: texts.optional })
      )
    );
  }
}

/** Properties: `path`, `pyramid`, `squad`, `done(text, isFinished)`, `cancel()`. */
class PasteForm extends Component {
  constructor(properties) {
    super(properties);
    // The squad is held still while its players are sent, so that they do not turn into duplicates.
    this.state = { text: '', order: 'day', heldSquad: null };
  }

  parse() {
    const { text, order, heldSquad } = this.state;
    const squad = heldSquad ?? this.props.squad;
    return readSquad(text, { squad, today: today(), isMonthFirst: order === 'month' });
  }

  /** One at a time, so that a refusal stops the rest. */
  async register(players) {
    const full = await checkRoom(this.props.pyramid, { players: players.length });
    if (full) return full;
    for (const { name, number, position, born } of players) {
      const player = { name, shirt_number: number, position, date_of_birth: born };
      const command = { method: 'POST', path: this.props.path, body: { player }, label: name };
      const outcome = await send(command);
      if (!outcome.ok) return { ok: false, body: { detail: texts.stoppedAt(name, outcome.body.detail) } };
    }
    return { ok: true };
  }

  async save() {
    const { players } = this.parse();
    const added = players.filter(x => !x.problem);
    if (!added.length) return { ok: false, body: { detail: texts.nothingToRegister } };
    this.setState({ heldSquad: this.props.squad });
    const outcome = await this.register(added);
    this.setState({ heldSquad: null });
    // Lines that need correcting stay on the screen.
    const isFinished = players.every(x => !x.problem || x.isDuplicate);
    return outcome.ok ? { ok: true, body: { count: added.length, isFinished } } : outcome;
  }

  render({ done, cancel }, { text, order }) {
    const { players, isOrderUnclear, ignored } = this.parse();
    const leftOut = players.filter(x => x.problem).length;
    return el(
      Form,
      {
        save: () => this.save(),
        done: x => done(texts.registeredAll(x.count), x.isFinished),
        submit: texts.registerAll(players.length - leftOut),
        cancel
      },
      areaField({
        label: texts.pasteLabel,
        name: 'squad',
        value: text,
        rows: 7,
        required: true,
        placeholder: texts.pasteExample,
        change: value => this.setState({ text: value }),
        note: note(texts.pasteAudience)
      }),
      p({ class: 'quiet' }, texts.pasteHelp),
      isOrderUnclear &&
        selectField({
          label: texts.dateOrder,
          name: 'order',
          value: order,
          options: Object.entries(texts.dateOrders),
          change: value => this.setState({ order: value })
        }),
      ignored.length > 0 && hint(texts.ignored(ignored)),
      players.length > 0 &&
        div(
          { class: 'squad-preview' },
          h3({}, texts.preview),
          ul(
            { class: 'rows' },
            ...players.map(x =>
              li(
                {},
                x.problem
                  ? playerLine(0, x.line, p({ class: x.isDuplicate ? 'quiet' : 'bad-words' }, x.problem))
                  : playerLine(x.number, x.name, p({ class: 'quiet' }, detailsOf(x.position, x.born)))
              )
            )
          )
        ),
      leftOut > 0 && p({ class: 'hint', role: 'status' }, texts.leftOut(leftOut))
    );
  }
}

/**
 * The other record may be another club's, so only the league is told whose it is.
 * @param {Api.Player} player
 */
const duplicateNote = (where, team, player) =>
  read(`${teamPath(where, team)}/duplicates`).data?.players.includes(player.player) && hint(texts.duplicate);

/**
 * @param {Api.Suspension[]} suspensions The team's.
 * @param {Api.Player} player
 */
const suspensionNotes = (suspensions, player) =>
  suspensions
    .filter(x => (x.player ? x.player === player.player : comparableName(x.name) === comparableName(player.name)))
    .map(x => p({ class: 'bad-words' }, texts.suspended(x.left)));

/**
 * Properties: `where`, the key `team`, and for administrators `addressOf(key)` of a player's page.
 * Give it a `key` that changes with the team.
 */
export class SquadEditor extends Component {
  constructor(properties) {
    super(properties);
    // `open` is "register", "paste", a player's key, or empty.
    this.state = { open: '', saved: '', refused: '' };
  }

  /**
   * @param {string} path
   * @param {Api.Player} player
   * @param {string} team
   */
  async release(path, player, team) {
    if (!confirm(texts.confirmRelease(player.name, team))) return;
    const outcome = await send({
      method: 'DELETE',
      path: `${path}/${player.shirt_number}`,
      label: player.name
    });
    this.setState(
      outcome.ok
        ? { open: openAfterSave(this.state.open, player.player), saved: texts.released(player.name) }
        : { refused: outcome.body.detail }
    );
  }

  render({ where, team, addressOf }, { open, saved, refused }) {
    const source = read(teamPath(where, team));
    if (!source.data) return instead(source, texts.theSquad, 6);
    const squad = squadOf(where, team);
    const path = /** @type {const} */ (`${teamPath(where, team)}/players`);
    const show = part => event =>
      mayDiscard(event.currentTarget.closest('.squad-editor')) && this.setState({ open: part, saved: '', refused: '' });
    const shared = {
      path,
      pyramid: pyramidOf(where.league),
      squad,
      hasWages: usesWages(where, squad),
      done: (text, isFinished = true) =>
        this.setState({
          saved: text,
          open: isFinished ? openAfterSave(this.state.open, open) : this.state.open
        }),
      cancel: () => this.setState({ open: '' })
    };
    const isAdding = open === 'register' || open === 'paste';
    const suspensions = squad.length > 0 ? (deskOf(where, team)?.suspensions ?? []) : [];
    /** @param {Api.Player} x */
    const row = x =>
      li(
        { key: x.player },
        playerLine(
          x.shirt_number,
          addressOf ? a({ href: addressOf(x.player) }, x.name) : x.name,
          [p({ class: 'quiet' }, detailsOf(x.position, x.date_of_birth)), ...suspensionNotes(suspensions, x)],
          open !== x.player && action(texts.edit, show(x.player), 'small', { 'aria-label': texts.editPlayer(x.name) })
        ),
        x.date_of_birth && duplicateNote(where, team, x),
        open === x.player &&
          panel(
            el(PlayerForm, { ...shared, player: x }),
            action(texts.release, () => this.release(path, x, source.data.name), 'danger'),
            problem(refused)
          )
      );
    return section(
      { class: 'card stack squad-editor' },
      h2({}, source.data.name, ' ', span({ class: 'quiet' }, texts.players(squad.length))),
      confirmation(saved),
      addressOf &&
        squad.map(({ player, name }) => el(SuspendedNamesake, { key: player, where, player: { team, player, name } })),
      isAdding
        ? panel(el(open === 'paste' ? PasteForm : PlayerForm, shared))
        : buttonRow(
            action(texts.paste, show('paste'), squad.length ? '' : 'main'),
            action(texts.register, show('register'))
          ),
      squad.length > 0 ? ul({ class: 'rows' }, ...squad.map(row)) : !isAdding && p({ class: 'quiet' }, texts.noPlayers)
    );
  }
}
