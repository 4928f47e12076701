// One goal or card of a live score. A tap on the player saves it.
import { action, numberField, pair, selectField, textField } from '../components/controls.js';
import { button, classes, Component, div, form, h3, span } from '../components/elements.js';
import { goalKinds } from '../shared/live_entries.js';
import { texts as liveTexts } from '../shared/texts/live.js';
import { audienceNote } from '../signed_in/audience.js';
import { squadOf } from '../signed_in/catalogue.js';
import { unsaved } from '../signed_in/unsaved.js';
import { cardKinds } from './cards.js';
import { lineUpOf } from './due.js';
import { lastMinute, liveEntries, recordEntry, suggestedMinute } from './live_log.js';
import { longestName, playerNamed, playersFrom, refereedPlayers } from './players.js';
import { texts as club } from './texts/club.js';
import { texts } from './texts/match_day.js';

/** @import { OwnMatch } from './own_matches.js' */

/**
 * Null for a club's opponents, whom it cannot name.
 * @param {OwnMatch} item
 * @param {string} team
 */
function namedPlayers(item, team) {
  if (!('team' in item)) return refereedPlayers(item, team);
  return item.team === team ? playersFrom(lineUpOf(item), squadOf(item.where, team)) : null;
}

/** @typedef {{item: OwnMatch, team: string, isCard: boolean, close: () => void}} LiveEntryFormProperties */

/** @extends {Component<LiveEntryFormProperties>} */
export class LiveEntryForm extends Component {
  /** @type {HTMLElement | null} */
  title = null;

  constructor(properties) {
    super(properties);
    const { item, isCard } = properties;
    this.seen = liveEntries(item);
    /** @type {{kind: any, minute: string, typed: string | null}} */
    this.state = {
      kind: isCard ? 'YELLOW' : 'GOAL',
      minute: String(suggestedMinute(item.match, this.seen) || ''),
      typed: null
    };
  }

  componentDidMount() {
    this.title?.focus();
  }

  /** @param {Api.LivePlayer} [chosen] */
  save(chosen) {
    const { item, team, close } = this.props;
    const { kind, minute } = this.state;
    const player = chosen?.name ? { player: chosen.player, name: chosen.name } : undefined;
    recordEntry(item, { kind, team, minute: Number(minute), player }, this.seen);
    close();
  }

  /** @param {import('./players.js').Players} players */
  choices({ listed, others }) {
    const { typed } = this.state;
    /** @param {Api.LinedPlayer | Api.Player} x */
    const choice = x =>
      action(
        [x.shirt_number > 0 && span({ class: 'quiet' }, `${x.shirt_number} `), x.name],
        event => event.currentTarget.form.elements.minute.reportValidity() && this.save(x)
      );
    return [
      div(
        { class: 'live-players' },
        ...listed.map(choice),
        typed === null ? action(club.someoneElse, () => this.setState({ typed: '' })) : others.map(choice)
      ),
      typed !== null &&
        textField({
          label: club.cards.fields.name,
          name: 'name',
          value: typed,
          required: true,
          pattern: '.*\\S.*',
          maxlength: longestName,
          autocomplete: 'off',
          autocapitalize: 'words',
          note: this.props.isCard
            ? audienceNote('match.report', 'cards', 'name')
            : audienceNote('live.record', 'entry', 'player', 'name'),
          change: value => this.setState({ typed: value })
        })
    ];
  }

  /** @param {this['props']} properties */
  render({ item, team, isCard, close }, { kind, minute, typed }) {
    const words = texts.live;
    const players = kind === 'OWN_GOAL' ? null : namedPlayers(item, team);
    const onSubmit = event => {
      event.preventDefault();
      this.save(players && typed ? playerNamed(players, typed) : undefined);
    };
    const isChoosing = players && typed === null;
    return form(
      { class: 'stack', ...unsaved(true), onSubmit },
      h3(
        { tabindex: '-1', ref: element => void (this.title = element) },
        (isCard ? words.cardFor : words.goalFor)(item.names.get(team))
      ),
      pair(
        numberField({
          label: words.minute,
          name: 'minute',
          type: 'number',
          min: 1,
          max: lastMinute,
          value: minute,
          change: value => this.setState({ minute: value }),
          // Closing a phone's keyboard must not save the entry before its player is chosen.
          onKeyDown: event => event.key === 'Enter' && isChoosing && event.preventDefault()
        }),
        selectField({
          label: words.kind,
          name: 'kind',
          value: kind,
          options: (isCard ? cardKinds : goalKinds).map(x => [x, liveTexts.kinds[x]]),
          change: value => this.setState({ kind: value })
        })
      ),
      players && this.choices(players),
      !(isCard && isChoosing) &&
        button(
          { type: 'submit', class: classes('button whole-width', !isChoosing && 'main') },
          isChoosing ? words.saveUnnamed : isCard ? words.saveCard : words.saveGoal
        ),
      action(club.cancel, close)
    );
  }
}
