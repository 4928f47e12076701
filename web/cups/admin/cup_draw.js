// Draws a round, at random or from a hat. One confirmation saves the draw and moves the league
// matches that give way to it.
import { action, buttonRow, hint, problem } from '../../components/controls.js';
import { Component, div, el, h2, li, ol, p, section, strong, ul } from '../../components/elements.js';
import { phraseText } from '../../components/phrases.js';
import { sideName, stageName } from '../../shared/cup_words.js';
import { roundOf } from '../tree.js';
import { unsaved } from '../../signed_in/unsaved.js';
import { versus } from '../../shared/words.js';
import { cupPath, freePlaces, groupName, roundLine } from './cup_data.js';
import { drawnSides, fullHat, hatFields, typedDraw } from './cup_hat.js';
import { Displaced } from '../../fixtures/displaced.js';
import { Form } from '../../signed_in/forms.js';
import { Preview } from '../../fixtures/preview.js';
import { texts } from './texts/cups.js';
import { texts as matchTexts } from '../../fixtures/texts/matches.js';
import { texts as shared } from '../../signed_in/texts/shared.js';
import { Warnings } from '../../signed_in/warnings.js';

const words = texts.draw;

/**
 * @param {Api.CupSide[][]} entries The sides of each tie or group.
 * @param {boolean} hasGroups
 */
function drawList(entries, hasGroups) {
  /** @param {Api.CupSide[]} sides */
  const tie = sides => versus(sideName(sides[0]), sides[1] ? sideName(sides[1]) : '…');
  /**
   * @param {Api.CupSide[]} sides
   * @param {number} i
   */
  const group = (sides, i) => [strong({}, groupName(i)), ': ', shared.listed(sides.map(sideName))];
  return (hasGroups ? ul : ol)(
    { class: hasGroups ? 'cup-draw plain' : 'cup-draw' },
    ...entries.map((x, i) => li({ key: i }, hasGroups ? group(x, i) : tie(x)))
  );
}

/**
 * A round that follows from the draw. Later rounds refer to its ties by their numbers.
 * @param {Api.CupStage} stage
 */
const laterRound = stage =>
  section(
    { class: 'cup-later', key: stage.stage },
    h2({}, stageName(stage)),
    ol({}, ...stage.ties.map(x => li({ key: x.number }, sideName(x.home), div({}, versus('', sideName(x.away)))))),
    stage.byes.length > 0 && p({ class: 'quiet' }, words.byes(stage.byes.map(sideName)))
  );

/**
 * Names the teams that can meet earlier than they should. Nothing if there are none.
 * @param {string} title
 * @param {Api.CupMeeting[]} meetings
 */
export const earlyMeetings = (title, meetings) =>
  meetings.length > 0 &&
  div(
    { class: 'consequences cup-meetings', role: 'status' },
    strong({}, title),
    ul({}, ...meetings.map((x, i) => li({ key: i }, phraseText(x.phrase, x.text))))
  );

/** @typedef {import('./cup_forms.js').CupFormContext & {stage: Api.CupStage, isByHand?: boolean}} DrawFormProperties */

/**
 * Properties: those of a CupFormContext; the CupStage `stage`; `isByHand`.
 * @extends {Component<DrawFormProperties>}
 */
export class DrawForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { hat: fullHat };
    /** @type {Preview<Api.Cup>} */
    this.preview = new Preview(() => this.setState({}));
    /** @type {Preview<Api.Cup>} A random draw, which shows the rounds without the free places. */
    this.sizing = new Preview(() => this.setState({}));
    this.displaced = new Displaced(() => this.setState({}));
  }

  /** The cup with the rounds that it will have after the draw; null while they are not known. */
  get sized() {
    const { cup, isByHand } = this.props;
    if (!freePlaces(cup)) return cup;
    const { outcome } = isByHand ? this.sizing : this.preview;
    return outcome?.ok ? { ...cup, format: outcome.body.format } : null;
  }

  /** The fields of the cup.draw that is previewed; null while teams are still in the hat. */
  get wanted() {
    const { stage, isByHand } = this.props;
    const typed = isByHand ? this.sized && typedDraw(this.sized, stage, this.state.hat) : {};
    return typed && { stage: stage.stage, ...typed };
  }

  /** The round as the preview has it. */
  get drawn() {
    const { outcome } = this.preview;
    return outcome?.ok ? outcome.body.stages[this.props.stage.stage - 1] : null;
  }

  /** The later rounds that the previewed draw fixes in a drawn bracket. */
  get laterRounds() {
    const { cup, stage } = this.props;
    if (!this.drawn || cup.format.draw !== 'DRAWN_BRACKET') return [];
    const stages = this.preview.outcome?.body.stages ?? [];
    return stages.filter((x, i) => x.stage !== stage.stage && x.ties.length > 0 && !cup.stages[i]?.drawn);
  }

  /** The seed repeats the random draw that was shown. */
  get draw() {
    const { drawn, wanted } = this;
    return drawn && (this.props.isByHand ? wanted : { ...wanted, seed: drawn.seed });
  }

  async save() {
    const { where, stage } = this.props;
    if (await this.displaced.isNews()) return null;
    return this.displaced.sendAfter(where, {
      method: 'POST',
      path: `${cupPath(where)}/draws`,
      body: this.draw,
      label: words.title(stageName(stage))
    });
  }

  confirmation() {
    const { season, cup, stage, isByHand, done, close } = this.props;
    const { drawn, displaced } = this;
    const moves = displaced.matches.length;
    const meetings = (this.preview.outcome?.body.not_kept_apart ?? []).filter(x => !cup.stages[x.stage - 1]?.drawn);
    const confirm = meetings.length > 0 ? words.confirmAnyway : words.confirm;
    return el(
      Form,
      {
        save: () => this.save(),
        done: answer => done(words.saved(stageName(stage)), answer),
        cancel: close,
        submit: moves ? words.confirmAndMove(moves) : confirm
      },
      drawn && drawn.byes.length > 0 && p({ class: 'quiet' }, words.byes(drawn.byes.map(sideName).sort())),
      this.laterRounds.map(laterRound),
      earlyMeetings(isByHand ? words.notApart : words.cannotKeepApart, meetings),
      displaced.isSearching && p({ class: 'quiet', role: 'status' }, matchTexts.displaced.searching),
      displaced.view(season),
      !displaced.isSearching && !moves && el(Warnings, { clashes: this.preview.outcome?.body.warnings })
    );
  }

  /** @param {this['props']} properties */
  render({ where, cup, stage, isByHand, close }, { hat }) {
    const { preview, sizing } = this;
    const free = freePlaces(cup);
    sizing.follow(isByHand && free > 0 ? { path: `${cupPath(where)}/draws`, body: { preview: true } } : null);
    const { wanted } = this;
    preview.follow(
      wanted && {
        path: `${cupPath(where)}/draws`,
        body: /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/cup/draws'>} */ ({
          ...wanted,
          preview: true
        })
      }
    );
    const { drawn, draw, sized } = this;
    const refusal = [sizing, preview].find(x => x.outcome?.ok === false)?.outcome;
    this.displaced.follow(where, draw && { draw: { league: where.league, season: where.season, ...draw } });
    const entries = drawn
      ? [...drawn.ties.map(x => [x.home, x.away]), ...drawn.groups.map(x => x.teams)]
      : drawnSides(sized ?? cup, stage, hat);
    return div(
      { class: 'stack', ...unsaved(hat.drawn.length > 0) },
      free > 0 && hint(texts.places.givenUp(free, cup.teams.length)),
      sized && p({ class: 'quiet' }, roundLine(sized, stage)),
      isByHand && sized && hatFields(sized, stage, hat, x => this.setState({ hat: x })),
      entries.length > 0 && drawList(entries, Boolean(roundOf(sized ?? cup, stage).groups)),
      wanted && !preview.outcome && p({ class: 'quiet', role: 'status' }, words.drawing),
      refusal && problem(refusal.body.detail),
      drawn ? this.confirmation() : buttonRow(action(shared.cancel, close))
    );
  }
}
