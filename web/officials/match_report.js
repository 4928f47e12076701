// A match report from the referee or the league: scorers, cards and a note.
import { action, areaField } from '../components/controls.js';
import { button, fieldset, form, legend } from '../components/elements.js';
import { audienceNote } from '../signed_in/audience.js';
import { pairOf } from '../signed_in/matches.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { mayDiscard, unsaved } from '../signed_in/unsaved.js';
import { leaguePath } from '../shared/route.js';
import { cardFields, cardsDraft, draftedCards } from './cards.js';
import { awaitsLeague } from './due.js';
import { liveReport, missingScorers } from './live_log.js';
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
 * A referee's first report starts from their live entries. If a result came first, its scorers
 * stay, and the live ones are added for a team that has none.
 * @param {RefereedMatch} item
 */
function firstDraft(item) {
  const report = reportSoFar(item);
  const live = !item.sent && (!item.sheet || item.sheet.from_clubs) && liveReport(item);
  if (!live) return report;
  const added = [item.match.home, item.match.away].flatMap(team => missingScorers(item, team));
  return {
    ...report,
    goals: item.match.score ? [...report.goals, ...added] : live.goals,
    cards: live.cards.length > 0 ? live.cards : report.cards,
    changedTeams: [...new Set(added.map(x => x.team))]
  };
}

/**
 * @param {{where: any, match: Api.Fixture, names: Map<string, string>}} item
 * @param {object} body
 * @param {{score?: Score, goals: Partial<Api.Goal>[], cards: any[], text: string}} shown
 */
const sendMatchReport = (item, body, shown) =>
  send({
    method: 'POST',
    path: `${leaguePath(item.where)}match-reports`,
    body: { number: item.match.number, ...body, cards: shown.cards, text: shown.text },
    about: aboutMatchReport(item),
    label: `${pairOf(item.names, item.match)}: ${texts.referee.report}`,
    shown
  });

/**
 * Ends a dispute by reporting the saved result. The cards and the note stay.
 * @param {RefereedMatch} item
 * @param {string} account
 */
export function acceptSavedResult(item, account) {
  const { score } = item.match;
  const { cards, text } = reportSoFar(item);
  sendMatchReport(item, { account, score }, { score, goals: item.goals, cards, text });
}

/**
 * Properties: `where`, `match`, `names`, `sheet`, `hasCards` and `close()`. A referee's form also has
 * their `account`, the `lineUps`, the `squads`, the recorded `goals`, and the `score` that they are reporting.
 * That score `isOvertaken` if it is unsent and a different result has arrived. `onSent()` is optional.
 * @extends {Movable<{where: any, match: Api.Fixture, names: Map<string, string>, account?: any, score?: Score,
 *   lineUps?: Api.LineUp[], squads?: Api.AccountMatches_Squad[], close: Function, hasCards: boolean,
 *   sheet?: Api.MatchSheet, item?: LeagueMatch, isOvertaken?: boolean, onSent?: Function}>}
 */
export class ReportForm extends Movable {
  constructor(properties) {
    const { match, score } = properties;
    // What the server refused can be corrected and sent again.
    const draft = refusal(aboutMatchReport(properties))?.shown ?? firstDraft(properties);
    const { goals, cards, text, changedTeams = [] } = draft;
    super(properties, `report-form ${aboutMatchReport(properties)}`, {
      teamsWithScorers: goals.map(x => x.team),
      scorers: [match.home, match.away].map(team => scorersDraft(goals, team)),
      changedTeams,
      cards: cardsDraft(cards),
      text,
      isChanged: Boolean(score && !match.score && !latest(aboutMatchReport(properties)))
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
    if (!score || (!isNew && changedTeams.length === 0)) return {};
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
    sendMatchReport(this.props, account ? { account, ...this.scoreAndScorers(goals) } : {}, {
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
  render({ hasCards, account, close }, { scorers, changedTeams, cards, text, isChanged }) {
    const teams = this.teams();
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
          cardFields(teams, cards, draft => change({ cards: draft }))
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
