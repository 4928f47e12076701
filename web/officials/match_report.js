// A match report from the referee or the league: scorers, cards and a note.
import { action, areaField, hint } from '../components/controls.js';
import { button, fieldset, form, legend } from '../components/elements.js';
import { audienceNote } from '../signed_in/audience.js';
import { pairOf } from '../signed_in/matches.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { mayDiscard, unsaved } from '../signed_in/unsaved.js';
import { isByGoals } from '../shared/match_rules.js';
import { leaguePath } from '../shared/route.js';
import { cardFields, cardsDraft, draftedCards, isSetAside, setAsideCards, withLiveCards } from './cards.js';
import { awaitsLeague } from './due.js';
import { liveEntries, missingScorers, removeEntry, unreportedLive } from './live_log.js';
import { Movable } from './movable.js';
import { aboutMatchReport } from './own_matches.js';
import { refereedPlayers } from './players.js';
import { draftedGoals, goalsToName, scorerFields, scorersDraft } from './scorers.js';
import { texts } from './texts/club.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */
/** @import { Score } from '../shared/match_rules.js' */
/** @import { CardsDraft } from './cards.js' */
/** @import { RefereedMatch } from './own_matches.js' */

const longestNote = 4000;

/**
 * The report so far, including one that is still on its way from this device. Until the league has
 * decided on a referee's score, its scorers are not the recorded ones.
 * @param {RefereedMatch} item
 */
export const reportSoFar = item =>
  latest(aboutMatchReport(item))?.shown ?? {
    goals: (awaitsLeague(item) ? item.reported?.goals : item.goals) ?? [],
    cards: [],
    text: '',
    ...item.sheet
  };

/**
 * Live cards replace the clubs', and are added to those that the league has entered. A report
 * replaces the cards that are set aside, so it starts with them too.
 * @param {RefereedMatch} item
 */
function cardsToReport(item) {
  const report = reportSoFar(item);
  const cards = [...report.cards, ...setAsideCards(report)];
  const live = unreportedLive(item)?.cards ?? [];
  if (live.length === 0) return cards;
  return withLiveCards(item.sheet?.from_clubs ? [] : cards, live);
}

/**
 * A referee's first report starts from their live entries. If it confirms a result, a team's
 * recorded scorers stay as long as they include all of the referee's.
 * @param {RefereedMatch & {isOvertaken?: boolean}} item
 */
function firstDraft(item) {
  const report = reportSoFar(item);
  const live = unreportedLive(item);
  if (!live) return { ...report, cards: cardsToReport(item) };
  const recorded = item.match.score && !item.isOvertaken ? report.goals : [];
  const count = (goals, x) => goals.filter(y => y.team === x.team && y.player === x.player).length;
  const changedTeams = [...new Set(live.goals.filter(x => count(recorded, x) < count(live.goals, x)).map(x => x.team))];
  const isChanged = x => changedTeams.includes(x.team);
  return {
    ...report,
    goals: [...recorded.filter(x => !isChanged(x)), ...live.goals.filter(isChanged)],
    cards: cardsToReport(item),
    changedTeams
  };
}

/**
 * @param {RefereedMatch} item
 * @param {{score?: Score} & Record<string, unknown>} body
 * @param {{score?: Score, goals: Partial<Api.Goal>[], cards: any[], text: string}} shown
 */
function sendMatchReport(item, body, shown) {
  // Only a reported score ends the live entries on the server, and a walkover cannot be reported.
  const outdated = item.match.score && !body.score && unreportedLive(item) ? liveEntries(item) : [];
  send({
    method: 'POST',
    path: `${leaguePath(item.where)}match-reports`,
    body: { number: item.match.number, ...body, cards: shown.cards, text: shown.text },
    about: aboutMatchReport(item),
    label: `${pairOf(item.names, item.match)}: ${texts.referee.report}`,
    shown
  });
  for (const entry of outdated) removeEntry(item, entry);
}

/**
 * Reports the saved result instead of the referee's own score. Their cards and note stay.
 * @param {RefereedMatch} item
 * @param {string} account
 */
export function acceptSavedResult(item, account) {
  const { score, home, away } = item.match;
  const goals = unreportedLive(item) ? [home, away].flatMap(team => missingScorers(item, team)) : [];
  const body = awaitsLeague(item) || isByGoals(score) ? { account, score, goals } : { account };
  const { text } = reportSoFar(item);
  sendMatchReport(item, body, { score, goals: [...item.goals, ...goals], cards: cardsToReport(item), text });
}

/**
 * @typedef {{where: any, match: Api.Fixture, names: Map<string, string>, account?: any, score?: Score,
 *   lineUps?: Api.LineUp[], squads?: Api.AccountMatches_Squad[], close: Function, hasCards: boolean,
 *   sheet?: Api.MatchSheet, item?: LeagueMatch, isOvertaken?: boolean, onSent?: Function}} ReportFormProperties
 */

/**
 * Properties: `where`, `match`, `names`, `sheet`, `hasCards` and `close()`. A referee's form also has
 * their `account`, the `lineUps`, the `squads`, the recorded `goals`, and the `score` that they are reporting.
 * That score `isOvertaken` if it is unsent and a different result has arrived. `onSent()` is optional.
 * @extends {Movable<ReportFormProperties>}
 */
export class ReportForm extends Movable {
  constructor(properties) {
    const { match, score, isOvertaken } = properties;
    // What the server refused can be corrected and sent again.
    const draft = refusal(aboutMatchReport(properties))?.shown ?? firstDraft(properties);
    const { goals, cards, text, changedTeams = [] } = draft;
    super(properties, `report-form ${aboutMatchReport(properties)}`, {
      teamsWithScorers: goals.map(x => x.team),
      scorers: [match.home, match.away].map(team => scorersDraft(goals, team)),
      changedTeams,
      cards: cardsDraft(cards),
      text,
      isChanged: Boolean(score && (!match.score || isOvertaken) && !latest(aboutMatchReport(properties)))
    });
  }

  teams() {
    const { match, names, account, score = match.score } = this.props;
    return [match.home, match.away].map(team => ({
      team,
      name: names.get(team) ?? team,
      scored: account ? goalsToName(match, score, team) : 0,
      players: refereedPlayers(this.props, team)
    }));
  }

  /** The scorers of a recorded result are replaced only for a team whose list was changed. */
  scoreAndScorers(goals) {
    const { match, score = match.score, isOvertaken } = this.props;
    const { changedTeams, teamsWithScorers } = this.state;
    const isNew = !match.score || isOvertaken;
    const hasNews = isNew || changedTeams.length > 0 || unreportedLive(/** @type {any} */ (this.props));
    if (!score || !isByGoals(score) || !hasNews) return {};
    const sent = goals.filter(x => (isNew || changedTeams.includes(x.team)) && (x.player || x.own_goal));
    const emptied = changedTeams.filter(team => teamsWithScorers.includes(team) && sent.every(x => x.team !== team));
    return { score, goals: sent, ...(emptied.length > 0 && { teams_without_goals: emptied }) };
  }

  submit(event) {
    event.preventDefault();
    const { account, score, onSent, close } = this.props;
    const { text, scorers } = this.state;
    const teams = this.teams();
    const goals = teams.flatMap((side, i) => draftedGoals(side, scorers[i]));
    const cards = draftedCards(teams, this.state.cards);
    sendMatchReport(/** @type {any} */ (this.props), account ? { account, ...this.scoreAndScorers(goals) } : {}, {
      score,
      goals,
      cards,
      text
    });
    // `close` may leave the page before the form is drawn again.
    event.currentTarget.dataset.unsaved = 'no';
    onSent?.();
    close();
  }

  /** @param {this['props']} properties */
  render({ hasCards, sheet, account, close }, { scorers, changedTeams, cards, text, isChanged }) {
    const teams = this.teams();
    const setAside = setAsideCards(sheet);
    /** @param {{scorers?: any, changedTeams?: any[], cards?: CardsDraft, text?: any}} values */
    const change = values => this.setState({ ...values, isChanged: true });
    const changeScorers = i => draft =>
      change({
        scorers: scorers.map((x, at) => (at === i ? draft : x)),
        changedTeams: [...new Set([...changedTeams, teams[i].team])]
      });
    return form(
      { class: 'stack match-report', ...unsaved(isChanged), onSubmit: event => this.submit(event) },
      ...teams.map((side, i) => scorerFields(side, scorers[i], changeScorers(i))),
      hasCards &&
        fieldset(
          { class: 'group' },
          legend({}, texts.cards.title),
          cards.cards.some(x => isSetAside(x, setAside)) && hint(texts.cards.setAsideHelp),
          cardFields(teams, cards, draft => change({ cards: draft }), setAside)
        ),
      areaField({
        label: texts.referee.text,
        name: 'text',
        rows: 3,
        maxlength: longestNote,
        value: text,
        change: value => change({ text: value }),
        note: audienceNote('match.report', 'text')
      }),
      button({ type: 'submit', class: 'button main' }, texts.referee.send),
      account && action(texts.cancel, event => mayDiscard(event.currentTarget.form.parentNode) && close())
    );
  }
}
