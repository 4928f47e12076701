// Forms for how a match ended. Each takes `item`, a LeagueMatch, and `close()`.
import { checkField, numberField, pair, selectField, textField } from '../components/controls.js';
import { Component, el, fieldset, legend, p } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead } from '../components/pieces.js';
import { hasShootout, isByGoals } from '../shared/match_rules.js';
import { audienceNote } from '../signed_in/audience.js';
import { activeSquadOf, teamPath } from '../signed_in/catalogue.js';
import { allowsExtraTime, allowsVoid, isCupTie, needsShootout, offersShootout } from '../signed_in/cup_ties.js';
import { playedField } from '../signed_in/match_played.js';
import { abandon, aboutOf, awardMatch, awardOf, recordScore, setScorers } from '../signed_in/matches.js';
import { latest, send } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';
import { today } from '../signed_in/weeks.js';
import { leaguePath } from '../shared/route.js';
import { day } from '../shared/words.js';
import { reasonField } from '../fixtures/change_form.js';
import { Form } from '../signed_in/forms.js';
import { tieRuling } from './tie_ruling.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

const sides = ['home', 'away'];

/** A pair of boxes, as they were typed. */
const typedOf = (home, away) => ({ home: String(home ?? ''), away: String(away ?? '') });

const numbersOf = ({ home, away }) => ({ home: Number(home), away: Number(away) });

/**
 * Home, then away, labelled with the teams' names. One filled box makes the other required.
 * @param {LeagueMatch} match
 * @param {string} name
 * @param {string} title
 * @param {(...values: any[]) => any} change
 * @param {boolean} [isRequired]
 */
const scoreBoxes = ({ division, match }, name, title, typed, change, isRequired = false) =>
  fieldset(
    { class: 'score-boxes', key: name },
    legend({}, title),
    pair(
      ...sides.map(side =>
        numberField({
          label: division.names.get(match[side]),
          name: `${name}-${side}`,
          maxlength: 2,
          required: isRequired || typed.home !== '' || typed.away !== '',
          value: typed[side],
          change: x => change({ ...typed, [side]: x })
        })
      )
    )
  );

/** The command waits on this device if it has to; a refusal is shown at the match. */
function queue(command) {
  send(command);
  return { ok: true };
}

/** @typedef {{item: LeagueMatch, close: Function, typed: any}} ResultFormProperties */

/**
 * Also takes `typed`, a score that is not saved yet.
 * @extends {Component<ResultFormProperties>}
 */
export class ResultForm extends Component {
  constructor(properties) {
    super(properties);
    const score = properties.typed ?? properties.item.match.score;
    const played = score && isByGoals(score) ? score : null;
    const penalties = played && hasShootout(played) ? played : null;
    this.state = {
      goals: typedOf(played?.home, played?.away),
      shootout: typedOf(penalties?.shootout_home, penalties?.shootout_away),
      /** @type {boolean | undefined} Undefined until it is chosen. */
      extraTime: played?.extra_time,
      reason: ''
    };
  }

  get asksShootout() {
    const { division, match } = this.props.item;
    const { home, away } = this.state.goals;
    const isTyped = home !== '' && away !== '';
    return isTyped && offersShootout(division.entry.list, match, numbersOf(this.state.goals));
  }

  /** Where a round has extra time, it comes before penalties. */
  get hadExtraTime() {
    const { division, match } = this.props.item;
    return allowsExtraTime(division.entry.list, match) && (this.state.extraTime ?? this.asksShootout);
  }

  save() {
    const { division, match } = this.props.item;
    const { goals, shootout, reason } = this.state;
    const isEarly = !match.score && match.date > today();
    if (isEarly && !confirm(office.match.inFuture(day(match.date)))) return null;
    const { home, away } = numbersOf(shootout);
    const score = {
      ...numbersOf(goals),
      ...(this.hadExtraTime ? { extra_time: true } : {}),
      ...(this.asksShootout && shootout.home ? { shootout_home: home, shootout_away: away } : {})
    };
    return queue(recordScore(division.where, match, division.names, score, reason.trim()));
  }

  /** @param {this['props']} properties */
  render({ item, close, typed }, { goals, shootout, reason }) {
    const words = texts.result;
    const { list } = item.division.entry;
    return el(
      Form,
      { save: () => this.save(), done: close, cancel: close, submit: words.save, isUnsaved: typed },
      scoreBoxes(item, 'goals', words.goals, goals, x => this.setState({ goals: x }), true),
      allowsExtraTime(list, item.match) &&
        checkField({
          label: office.match.extraTime,
          name: 'extra-time',
          value: this.hadExtraTime,
          change: x => this.setState({ extraTime: x })
        }),
      this.asksShootout && isCupTie(item.match) && p({ role: 'status' }, office.match.levelTie),
      this.asksShootout &&
        scoreBoxes(
          item,
          'shootout',
          words.shootout,
          shootout,
          x => this.setState({ shootout: x }),
          needsShootout(list, item.match, numbersOf(goals))
        ),
      item.match.score && reasonField(reason, x => this.setState({ reason: x }))
    );
  }
}

/** @typedef {{item: LeagueMatch, close: Function}} WalkoverFormProperties */

/** @extends {Component<WalkoverFormProperties>} */
export class WalkoverForm extends Component {
  constructor(properties) {
    super(properties);
    const { score, reason } = properties.item.match;
    const awarded = score && !isByGoals(score) ? score : null;
    const withGoals = awarded?.home || awarded?.away ? awarded : null;
    this.state = {
      award: awarded?.award ?? '',
      chosenRuling: '',
      played: /** @type {boolean | undefined} */ (undefined),
      goals: typedOf(withGoals?.home, withGoals?.away),
      reason: awarded ? reason : ''
    };
  }

  /** @param {this['props']} properties */
  render({ item, close }, { award, chosenRuling, played, goals, reason }) {
    const words = texts.result;
    const { match, division } = item;
    const asksGoals = award !== 'TO_NOBODY' && !isCupTie(match);
    const { ruling, fields } = tieRuling(item, award, chosenRuling, x => this.setState({ chosenRuling: x }));
    const score = asksGoals ? { ...numbersOf(goals), award } : { ...awardOf(match, award), ...(ruling && { ruling }) };
    const winner = (team, walkover) => (isCupTie(match) ? team : walkover(team));
    const save = () => queue(awardMatch(division.where, match, division.names, score, reason.trim(), played));
    return el(
      Form,
      { save, done: close, cancel: close, submit: words.award },
      selectField({
        label: words.winner,
        name: 'award',
        required: true,
        value: award,
        change: x => this.setState({ award: x, chosenRuling: '' }),
        options: [
          ['', words.choose],
          ['TO_HOME', winner(division.names.get(match.home), words.homeWalkover)],
          ['TO_AWAY', winner(division.names.get(match.away), words.awayWalkover)],
          ['TO_NOBODY', words.bothLose]
        ]
      }),
      isCupTie(match) && p({ class: 'quiet' }, words.decidesTie),
      fields,
      playedField(match, played, x => this.setState({ played: x })),
      asksGoals && scoreBoxes(item, 'goals', words.awardedScore, goals, x => this.setState({ goals: x })),
      reasonField(reason, x => this.setState({ reason: x }))
    );
  }
}

/** @typedef {{item: LeagueMatch, close: Function, rearrange: Function, outcome?: string}} AbandonFormProperties */

/**
 * Also takes `outcome`, the one chosen at first, and `rearrange()`, called for a replay.
 * @extends {Component<AbandonFormProperties>}
 */
export class AbandonForm extends Component {
  constructor(properties) {
    super(properties);
    const { score } = properties.item.match;
    this.state = {
      outcome: properties.outcome ?? 'TO_BE_REPLAYED',
      goals: typedOf(score?.home, score?.away),
      reason: ''
    };
  }

  /** @param {this['props']} properties */
  render({ item, close, rearrange }, { outcome, goals, reason }) {
    const words = texts.result;
    const { match, division } = item;
    const score = goals.home === '' ? null : numbersOf(goals);
    const save = () => queue(abandon(division.where, match, division.names, outcome, score, reason.trim()));
    return el(
      Form,
      {
        save,
        done: outcome === 'TO_BE_REPLAYED' ? rearrange : close,
        cancel: close,
        isDestructive: outcome === 'ANNULLED',
        submit: outcome === 'ANNULLED' ? texts.change.submit.void(1) : words.abandon
      },
      selectField({
        label: words.outcome,
        name: 'outcome',
        value: outcome,
        change: x => this.setState({ outcome: x }),
        options: Object.entries(words.outcomes).filter(
          ([x]) => x !== 'ANNULLED' || allowsVoid(division.entry.list, match)
        )
      }),
      outcome === 'STANDS' && scoreBoxes(item, 'goals', words.scoreThen, goals, x => this.setState({ goals: x }), true),
      reasonField(reason, x => this.setState({ reason: x }))
    );
  }
}

const ownGoal = '*';
const otherPlayer = '+';

/** @typedef {{item: LeagueMatch, close: Function}} ScorersFormProperties */

/**
 * Scorers are chosen from the squads, so that a player has one spelling, or typed.
 * @extends {Component<ScorersFormProperties>}
 */
export class ScorersForm extends Component {
  constructor(properties) {
    super(properties);
    /** Both by a goal's side and number. */
    this.state = { chosen: {}, typed: {} };
  }

  save(goals) {
    const { division, match } = this.props.item;
    const scorerOf = ({ key, player }) =>
      ({ [ownGoal]: texts.result.ownGoal, [otherPlayer]: this.state.typed[key]?.trim() })[player] ?? player;
    const scored = goals
      .filter(x => x.player)
      .map(x =>
        x.player === x.before
          ? x.was
          : {
              minute: x.was?.minute,
              team: match[x.side],
              player: scorerOf(x),
              own_goal: x.player === ownGoal
            }
      );
    return queue(setScorers(division.where, match, division.names, scored));
  }

  goal({ side, number, key, before, player }) {
    const words = texts.result;
    const { division, match } = this.props.item;
    const { chosen, typed } = this.state;
    const squad = activeSquadOf(division.where, match[side]);
    // A scorer may have left the squad since.
    const isListed = ['', ownGoal, ...squad.map(x => x.name)].includes(before);
    return [
      selectField({
        label: words.goalOf(number, division.names.get(match[side])),
        name: key,
        value: player,
        change: x => this.setState({ chosen: { ...chosen, [key]: x } }),
        options: [
          ['', words.unknown],
          ...squad.map(x => [x.name, x.shirt_number ? `${x.shirt_number} ${x.name}` : x.name]),
          ...(isListed ? [] : [[before, before]]),
          [ownGoal, words.ownGoal],
          [otherPlayer, words.otherPlayer]
        ]
      }),
      player === otherPlayer &&
        textField({
          label: words.playerName,
          name: `${key}-name`,
          required: true,
          pattern: '.*\\S.*',
          value: typed[key] ?? '',
          change: x => this.setState({ typed: { ...typed, [key]: x } }),
          note: audienceNote('player.add', 'player', 'name')
        })
    ];
  }

  /** @param {this['props']} properties */
  render({ item: { division, match }, close }, { chosen }) {
    const { where } = division;
    const source = read(`${leaguePath(where)}goals?number=${match.number}`);
    const coming = sides.map(x => read(teamPath(where, match[x]))).find(x => !x.data && !x.problem);
    const absent = instead(coming ?? source, texts.result.theScorers, 2);
    if (absent) return absent;
    const recorded = latest(aboutOf(where, match))?.body?.goals ?? source.data.matches[0]?.goals;
    const goals = sides.flatMap(side =>
      Array.from({ length: match.score[side] }, (_, i) => {
        const was = recorded?.filter(x => x.team === match[side])[i];
        const before = was?.own_goal ? ownGoal : (was?.player ?? '');
        const key = `scorer-${side}-${i + 1}`;
        return { side, number: i + 1, key, was, before, player: chosen[key] ?? before };
      })
    );
    return el(
      Form,
      { save: () => this.save(goals), done: close, cancel: close, submit: texts.result.saveScorers },
      ...goals.map(x => this.goal(x))
    );
  }
}
