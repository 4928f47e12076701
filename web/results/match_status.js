// What a match's row on This week says below its score. `row` is a MatchRow.
import { a, button, classes, div, p, span, strong, unseen } from '../components/elements.js';
import { reasonOf } from '../shared/match_reason.js';
import { isByGoals } from '../shared/match_rules.js';
import { accountsOf, pyramidOf } from '../signed_in/catalogue.js';
import { allowsExtraTime, offersShootout } from '../signed_in/cup_ties.js';
import { deskOf, saidOf } from '../signed_in/desk.js';
import { undoPostponement } from '../signed_in/history_undo.js';
import { runUndo } from '../signed_in/last_change.js';
import { aboutOf, recordScore } from '../signed_in/matches.js';
import { drop, latest, lost, refusal, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { entryConsequences } from '../signed_in/waiting.js';
import { day, scoreNote } from '../shared/words.js';
import { undoButton } from '../rollover/undo_offer.js';
import { outcomeOf } from '../fixtures/league_matches.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

const words = texts.row;

/** A button that leaves the focus, and a phone's keyboard, in the goal box. */
export const rowButton = (text, onClick, kind = '') =>
  button(
    {
      type: 'button',
      class: classes('button small', kind),
      key: text,
      onMouseDown: event => event.preventDefault(),
      onClick
    },
    text
  );

const linkButton = (text, onClick) => button({ type: 'button', class: 'link', onClick }, text);

/**
 * A score that the boxes can show.
 * @param {Api.Score} score
 */
export const goalsOf = score => (score && isByGoals(score) ? score : null);

/** A telephone number or an address as a link. */
function reach(contact) {
  if (/^[^@\s]+@[^@\s]+$/u.test(contact)) return a({ href: 'mailto:' + contact }, contact);
  if (/^[+\d][\d\s/()-]{4,}$/u.test(contact)) return a({ href: 'tel:' + contact.replace(/[^\d+]/gu, '') }, contact);
  return contact;
}

/**
 * For a result that is due: what one club has reported, or whom to ask at the home team.
 * @param {LeagueMatch} match
 */
export function reminder({ division: { where, names }, match }) {
  const report = deskOf(where)?.reports.find(x => x.number === match.number);
  if (report?.state === 'ONE_REPORT') {
    const [{ name, score }] = saidOf(names, match, report);
    return span(
      { class: 'entry-ask' },
      office.tasks.says(name, score),
      ' ',
      linkButton(words.accept(score), () => send(recordScore(where, match, names, score)))
    );
  }
  const official = accountsOf(pyramidOf(where.league)).data?.accounts.find(
    x => x.role === 'TEAM_OWNER' && x.teams.includes(match.home) && (x.contact || x.active)
  );
  return (
    official &&
    span({ class: 'entry-ask' }, words.ask(official.name), official.contact && [' ', reach(official.contact)])
  );
}

/** @param {Element | null} element */
function reveal(element) {
  element?.scrollIntoView({ block: 'nearest' });
}

/** What has to be settled before the typed result is saved. */
export function question({ typing, match }) {
  const { score } = typing;
  if (!typing.question || !score) return null;
  const save = words.save;
  return div(
    { class: 'entry-question', role: 'alert', key: typing.question, ref: reveal },
    strong({}, words.notSavedYet),
    typing.question === 'future'
      ? [
          p({ key: 'p' }, office.match.inFuture(day(match.date))),
          rowButton(save(score), () => typing.save(true), 'main'),
          rowButton(words.cancel, () => typing.cancel())
        ]
      : [
          p({ key: 'p' }, words.whichScore),
          ...typing.longScores().map(x => rowButton(save(x), () => typing.keepLong(x))),
          rowButton(save(score), () => typing.keepShort())
        ]
  );
}

function refused(row, entry) {
  if (entry.needsConfirmation) return entryConsequences(entry);
  const typed = goalsOf(entry.shown?.score);
  const recorded = goalsOf(row.props.item.stored.score);
  const next = row.division.entry.list?.next_season;
  const isRace = !next && typed && recorded && entry.code !== 'invalid-argument';
  const saveTyped = () => {
    drop(entry);
    row.record(typed);
  };
  return div(
    { class: 'entry-refused', role: 'alert' },
    strong({}, isRace ? words.twoResults : words.notSaved),
    p({}, isRace ? words.recordedMeanwhile(recorded, typed) : entry.sentence),
    next
      ? undoButton(row.division.where, next, row.match.number)
      : typed && rowButton(words.save(typed), saveTyped, 'main'),
    rowButton(isRace ? words.keep(recorded) : office.dismiss, () => drop(entry))
  );
}

/** How far the entry is, or why the match has no score. */
export function status(row) {
  const { match, division } = row;
  const { where, entry } = division;
  const about = aboutOf(where, match);
  if (refusal(about)) return refused(row, refusal(about));
  if (latest(about)?.state === 'waiting')
    return span({ class: 'entry-waits' }, lost() ? words.waitsHere : words.saving);
  if (row.typing.isHalf && !row.typing.isLong) return span({ class: 'entry-half' }, words.oneSide);
  const goals = goalsOf(match.score);
  if (goals && !scoreNote(goals)) {
    const openResult = () => row.setState({ menu: { part: 'result' } });
    if (offersShootout(entry.list, match, goals)) return linkButton(words.addShootout, openResult);
    if (allowsExtraTime(entry.list, match)) return linkButton(words.addExtraTime, openResult);
    return span({ class: 'entry-done' }, unseen(words.saved));
  }
  const outcome = outcomeOf({ division, match });
  const isPostponed = match.state === 'POSTPONED' && match.postponed_from;
  return (
    outcome &&
    span(
      { class: 'entry-state' },
      outcome,
      match.reason && `: ${reasonOf(match, entry.list)}`,
      isPostponed && [' ', linkButton(words.undo, () => runUndo(() => undoPostponement(where, match)))]
    )
  );
}
