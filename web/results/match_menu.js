// Everything that an administrator does to one match, on This week and on the match's page.
import { action, problem } from '../components/controls.js';
import {
  a,
  button,
  Component,
  details,
  div,
  el,
  fieldset,
  h2,
  legend,
  p,
  section,
  summary
} from '../components/elements.js';
import { isByGoals, isOpen, isUnarranged, takesResult } from '../shared/match_rules.js';
import { note } from '../signed_in/audience.js';
import { allowsVoid, isCupTie } from '../signed_in/cup_ties.js';
import { deskOf } from '../signed_in/desk.js';
import { announce, LastChange } from '../signed_in/last_change.js';
import { setAsideCards, setAsideNote } from '../officials/cards.js';
import { differenceNotes } from '../officials/differences.js';
import { ReportForm } from '../officials/match_report.js';
import { aboutOf, postpone, removeMatch } from '../signed_in/matches.js';
import { drop, refusal, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { entryConsequences } from '../signed_in/waiting.js';
import { go, toLeague } from '../shared/route.js';
import { ChangeForm } from '../fixtures/change_form.js';
import { matchesOf, matchKey, titleOf } from '../fixtures/league_matches.js';
import { competitionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { RefereeChoice } from '../referees/referee_choice.js';
import { closedNotice } from '../rollover/undo_offer.js';
import { AbandonForm, ResultForm, ScorersForm, WalkoverForm } from './result_forms.js';
import { needsRemovalForm, RemovalForm, removeResult } from './result_removal.js';
import { texts } from '../fixtures/texts/matches.js';
import { Warnings } from '../signed_in/warnings.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

const words = texts.menu;

/** @param {Element | null} form On a phone it may have opened below the screen. */
function reveal(form) {
  form?.scrollIntoView({ block: 'nearest' });
}

/** @typedef {{close?: any, item: LeagueMatch, season: Api.LeagueSeason, typed?: any}} MatchMenuProperties */

/**
 * Properties: `season`, the LeagueSeason; `item`, a LeagueMatch. In a list also `close()`;
 * `part`, the form that is open at first; and `typed`, a score that is not saved yet.
 * @extends {Component<MatchMenuProperties>}
 */
export class MatchMenu extends Component {
  constructor(properties) {
    super(properties);
    this.state = { part: properties.part ?? '' };
    /** @type {Element | null} */
    this.element = null;
  }

  get sheet() {
    const { division, match } = this.props.item;
    return deskOf(division.where)?.sheets.find(x => x.number === match.number);
  }

  /** A button that opens one of the forms below its group. */
  opener(part, label, kind = '') {
    const isShown = this.state.part === part;
    return button(
      {
        type: 'button',
        class: 'choice ' + kind,
        key: part,
        'aria-expanded': String(isShown),
        onClick: () => mayDiscard(this.element) && this.setState({ part: isShown ? '' : part })
      },
      label
    );
  }

  /** A button that acts at once. */
  choice(label, act, kind = '') {
    const onClick = () => {
      if (!mayDiscard(this.element)) return;
      act();
      this.finish();
    };
    return button({ type: 'button', class: 'choice ' + kind, key: label, onClick }, label);
  }

  finish() {
    this.setState({ part: '' });
    this.props.close?.();
  }

  async remove() {
    const { item, close } = this.props;
    const { where, names } = item.division;
    if (!confirm(words.removeIt(titleOf(item)))) return;
    const { ok, body } = await send(removeMatch(where, item.match, names));
    if (ok && !close) go(toLeague(where, 'schedule'));
    announce(ok ? { text: words.removed(titleOf(item)) } : { text: body.detail, isRefusal: true });
  }

  form(part) {
    const { season, item } = this.props;
    const { where, names } = item.division;
    const { match } = item;
    const common = { key: part, item, close: () => this.finish() };
    const rearrange = () => this.setState({ part: 'move' });
    switch (part) {
      case 'result':
        return el(ResultForm, { ...common, typed: this.props.typed });
      case 'scorers':
        return el(ScorersForm, common);
      case 'walkover':
        return el(WalkoverForm, common);
      case 'abandon':
        return el(AbandonForm, { ...common, rearrange });
      case 'annul':
        return el(AbandonForm, { ...common, rearrange, outcome: 'ANNULLED' });
      case 'removal':
        return el(RemovalForm, common);
      case 'report':
        return el(ReportForm, { ...common, where, match, names, sheet: this.sheet, hasCards: true });
      default:
        return el(ChangeForm, { ...common, where, season, kind: part, chosen: [item] });
    }
  }

  /** The form that one of these buttons has opened, if any. */
  formBelow(buttons) {
    const { part } = this.state;
    return buttons.some(x => x?.key === part) && div({ class: 'match-form', key: part, ref: reveal }, this.form(part));
  }

  group(title, ...buttons) {
    return div(
      { class: 'stack', key: title },
      fieldset({ class: 'choices' }, legend({}, title), div({}, ...buttons)),
      this.formBelow(buttons)
    );
  }

  /** The routine actions while the season can be changed. `report` opens the match report. */
  changes(report) {
    const { item } = this.props;
    const { match } = item;
    const { where, names } = item.division;
    const { score } = match;
    const mayPostpone = takesResult(match) && !isUnarranged(match);
    const removal = (label, kind = '') =>
      needsRemovalForm(item) ? this.opener('removal', label, kind) : this.choice(label, () => removeResult(item), kind);
    return [
      this.group(
        words.result,
        this.opener('result', score ? words.correctResult : words.enterResult),
        score && isByGoals(score) && score.home + score.away > 0 && this.opener('scorers', words.scorers),
        this.opener('walkover', score && isCupTie(match) ? words.overturn : words.walkover),
        report,
        score && removal(words.removeResult, 'main'),
        !score && ['ABANDONED', 'VOID'].includes(match.state) && removal(words.reinstate)
      ),
      mayPostpone &&
        this.group(
          words.postponeFor,
          ...words.reasons.map(x => this.choice(x, () => send(postpone(where, match, names, x)))),
          this.opener('postpone', words.otherReason)
        ),
      mayPostpone && p({}, note(office.audience.chosenReason)),
      this.group(words.fixture, this.opener('move', texts.change.verbs.move))
    ];
  }

  /** The rare actions, folded away. Each has a line that explains it. */
  rareChanges() {
    const { match, division } = this.props.item;
    const { verbs } = texts.change;
    const mayVoid = allowsVoid(division.entry.list, match);
    const all = {
      abandon: this.opener('abandon', words.abandon),
      reverse: isOpen(match) && this.opener('reverse', verbs.reverse),
      void:
        mayVoid && (isOpen(match) || match.score) && this.opener(match.score ? 'annul' : 'void', verbs.void, 'main'),
      remove: !match.score && !division.isCup && this.choice(words.remove, () => this.remove(), 'main')
    };
    const explained = ([name, control]) =>
      div(
        { class: 'stack', key: name },
        div({ class: 'rare-change' }, control, p({ class: 'quiet' }, words.help[name])),
        this.formBelow([control])
      );
    return details(
      {},
      summary({}, words.more),
      div(
        { class: 'stack' },
        Object.entries(all)
          .filter(([, control]) => control)
          .map(explained)
      )
    );
  }

  /** @param {this['props']} properties */
  render({ item, close }) {
    const { match } = item;
    const { where, names } = item.division;
    const closed = closedNotice(item.division, match.number);
    const report = deskOf(where)?.rules?.cards && this.opener('report', words.report);
    return div(
      {
        class: 'match-menu',
        role: 'group',
        'aria-label': texts.row.more(titleOf(item)),
        ref: x => {
          this.element = x ?? this.element;
        }
      },
      differenceNotes({ match, names }, deskOf(where)),
      setAsideNote(setAsideCards(this.sheet)),
      closed ? [closed, report && this.group(words.result, report)] : this.changes(report),
      el(RefereeChoice, { season: this.props.season, item }),
      !closed && this.rareChanges(),
      close &&
        p(
          { class: 'more-actions' },
          a({ href: toLeague(where, 'match', String(match.number)) }, words.matchPage),
          button({ type: 'button', class: 'link', onClick: () => mayDiscard(this.element) && close() }, words.close)
        )
    );
  }
}

/** The administrator's part of a match's page. */
export function MatchAdmin({ where, number }) {
  const season = readLeagueSeason(where).data;
  const key = matchKey(where.league, number);
  const item = season && matchesOf(competitionsOf(season)).find(x => x.key === key);
  if (!item) return null;
  const refused = refusal(aboutOf(where, item.match));
  const clashes = season.clashes.filter(x => x.matches.some(y => matchKey(y.league, y.number) === key));
  return [
    section(
      { class: 'card match-admin', key },
      h2({}, words.title),
      el(Warnings, { clashes }),
      refused &&
        (refused.needsConfirmation
          ? entryConsequences(refused)
          : div(
              {},
              problem(refused.sentence),
              action(office.dismiss, () => drop(refused), 'small')
            )),
      el(MatchMenu, { season, item })
    ),
    el(LastChange, { key: 'last' })
  ];
}
