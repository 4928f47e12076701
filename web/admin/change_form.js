// Moves, postpones, reverses or voids one match or several, after the server's preview.
import { action, buttonRow, checkField, pair, problem, textField } from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { audienceNote } from '../office/audience.js';
import { sendAndWarn } from '../office/last_change.js';
import { aboutOf, move } from '../office/matches.js';
import { latest } from '../office/outbox.js';
import { usualTime } from '../office/weeks.js';
import { Displaced } from './displaced.js';
import { Form } from './forms.js';
import { grouped, homeGroundOf } from './league_matches.js';
import { changedMatches, Preview, previewOf, sendChange } from './preview.js';
import { texts } from './texts/matches.js';
import { unchangedVenue, venueFields, venueNow, venueValues } from './venue_fields.js';
import { Warnings } from './warnings.js';

/** The field for a reason that is published. */
export const reasonField = (value, change) =>
  textField({
    label: texts.reason,
    name: 'reason',
    maxlength: 300,
    value,
    change,
    note: audienceNote('fixture.update', 'reason')
  });

/**
 * Properties: `where`; `season`, the LeagueSeason; `kind`, one of "move", "postpone", "reverse" and
 * "void"; `chosen`, a list of LeagueMatch; `close(isSaved)`; and optionally `closedDate`, a date
 * that the calendar closes with the change.
 */
export class ChangeForm extends Component {
  constructor(properties) {
    super(properties);
    const { season, chosen, kind } = properties;
    const { match, division } = chosen[0];
    const isOne = chosen.length === 1;
    // A postponed match has lost its kick-off, and is moved for the same reason.
    const usual = chosen.every(x => !x.match.date)
      ? usualTime(division.fixtures, match.postponed_from)
      : '';
    this.firstVenue = isOne ? venueNow(season, match) : unchangedVenue;
    this.state = {
      date: isOne ? match.date : '',
      time: (isOne && match.time) || usual,
      venue: this.firstVenue,
      withReturn: chosen.some(x => !x.division.isCup),
      reason: kind === 'move' && isOne && match.state !== 'SCHEDULED' ? (match.reason ?? '') : ''
    };
    this.preview = new Preview(() => this.setState({}));
    this.displaced = new Displaced(() => this.setState({}));
  }

  /** @returns {any} What happens to each match, as fields of a MatchChange. */
  fields() {
    const { kind, season } = this.props;
    const { date, time, venue, withReturn } = this.state;
    if (kind === 'postpone') return { postpone: true };
    if (kind === 'void') return { make_void: true };
    if (kind === 'reverse') return { reverse: true, with_return_match: withReturn };
    return {
      date,
      ...(time ? { time } : {}),
      ...(venue === this.firstVenue ? {} : venueValues(season, venue))
    };
  }

  /** The DivisionChanges of the chosen matches. */
  ownChanges() {
    const fields = this.fields();
    return grouped(this.props.chosen, x => x.division.where.league).map(([league, all]) => ({
      league,
      matches: all.map(({ match }) => ({ number: match.number, revision: match.revision, ...fields }))
    }));
  }

  /** Asks which league matches give way, if a cup match gets a new date. */
  followDisplaced() {
    const { where, kind, chosen } = this.props;
    const movesCupMatch = kind === 'move' && chosen.some(x => x.division.isCup);
    this.displaced.follow(where, movesCupMatch && this.hasPreview ? { changes: this.ownChanges() } : null);
  }

  /** The schedule.change; previews leave out the reason, so that typing it asks nothing. */
  change(reason = '') {
    const { closedDate } = this.props;
    return {
      divisions: this.displaced.change?.divisions ?? this.ownChanges(),
      close: closedDate ? [{ start: closedDate, reason }] : [],
      reason
    };
  }

  /** A match with a result has no preview, and neither has a date that is still being typed. */
  get hasPreview() {
    const { kind, chosen } = this.props;
    return kind !== 'move' || (this.state.date >= '1000' && !chosen[0].match.score);
  }

  question() {
    const isReady = this.hasPreview && !this.displaced.isSearching;
    return isReady ? previewOf(this.props.where, this.change()) : null;
  }

  async save() {
    const { where, kind, chosen } = this.props;
    const { preview } = this;
    this.followDisplaced();
    if (await this.displaced.isNews()) return null;
    if (preview.outcome?.ok === false) preview.forget();
    preview.follow(this.question());
    const wasShown = preview.outcome !== null;
    const outcome = await preview.answer;
    const reason = this.state.reason.trim();
    if (outcome?.ok) {
      if (!wasShown && outcome.body.warnings.length > 0) return null;
      const label = texts.change.submit[kind](chosen.length);
      return sendChange(where, this.change(reason), label, texts.change.done[kind]);
    }
    // One match can be moved without a preview, as when offline. Its warnings come afterwards.
    const isRefused = outcome && outcome.status !== 0 && outcome.body.code !== 'unsupported';
    if (isRefused || kind !== 'move' || chosen.length > 1) return null;
    const [{ division, match }] = chosen;
    sendAndWarn(move(division.where, match, division.names, { ...this.fields(), reason }));
    return { ok: true };
  }

  moveFields() {
    const { season, chosen } = this.props;
    const { date, time, venue } = this.state;
    const isOne = chosen.length === 1;
    return [
      pair(
        textField({
          label: texts.date,
          name: 'date',
          type: 'date',
          required: true,
          value: date,
          change: x => this.setState({ date: x })
        }),
        textField({
          label: texts.time,
          name: 'time',
          type: 'time',
          value: time,
          change: x => this.setState({ time: x }),
          note: isOne ? null : texts.change.keepTimes
        })
      ),
      venueFields({
        season,
        venue,
        change: x => this.setState({ venue: x }),
        homeGround: isOne && homeGroundOf(season, chosen[0].division, chosen[0].match.home),
        mayKeep: !isOne
      })
    ];
  }

  previewed() {
    const { season, kind, chosen } = this.props;
    const { outcome } = this.preview;
    if (!outcome) return this.hasPreview && p({ class: 'quiet' }, texts.change.checking);
    if (!outcome.ok) return problem(outcome.body.detail);
    const { matches, warnings } = outcome.body;
    const takesSlot = kind === 'move' || kind === 'reverse';
    return div(
      { class: 'preview' },
      (chosen.length > 1 || kind === 'reverse') &&
        changedMatches(season, matches.filter(x => !this.displaced.change || this.displaced.isCause(x))),
      this.displaced.view(season),
      el(Warnings, { clashes: warnings }),
      takesSlot && !warnings.length && p({ class: 'quiet', role: 'status' }, texts.change.noClashes)
    );
  }

  render({ kind, chosen, closedDate, close }, { withReturn, reason }) {
    // The server does not know the revision of an entry that is still on its way.
    const isBehind = chosen.some(x => latest(aboutOf(x.division.where, x.match))?.state === 'waiting');
    if (!isBehind) {
      this.followDisplaced();
      this.preview.follow(this.question());
    }
    const { matches = chosen, warnings = [] } = this.preview.outcome?.body ?? {};
    return div(
      { class: 'change-form' },
      el(
        Form,
        {
          save: () => this.save(),
          done: () => close(true),
          cancel: () => close(false),
          submit: warnings.length
            ? texts.change.anyway[kind]
            : texts.change.submit[kind](matches.length || chosen.length)
        },
        kind === 'move' && this.moveFields(),
        kind === 'void' && p({}, texts.change.voidHelp),
        kind === 'reverse' &&
          chosen.some(x => !x.division.isCup) &&
          checkField({
            label: texts.change.withReturn,
            name: 'with-return',
            value: withReturn,
            change: x => this.setState({ withReturn: x })
          }),
        kind === 'postpone' &&
          buttonRow(
            ...texts.menu.reasons.map(x =>
              action(x, () => this.setState({ reason: x }), 'choice', {
                'aria-pressed': String(x === reason)
              })
            )
          ),
        reasonField(reason, x => this.setState({ reason: x })),
        closedDate && p({}, texts.change.closes),
        this.previewed()
      )
    );
  }
}
