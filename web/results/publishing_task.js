// The task of saying who plays in the competitions that have no answer.
import { Component, details, div, el, p, summary } from '../components/elements.js';
import { saveChoices, saveWithoutPlayers } from '../publishing/choice.js';
import { presentCompetitions, withAgeHints } from '../publishing/competitions.js';
import { texts } from '../publishing/texts/publishing.js';
import { answersOf, whoPlaysFields } from '../publishing/who_plays.js';
import { Form } from '../signed_in/forms.js';
import { refused } from '../signed_in/setup_pieces.js';
import { task } from './tasks.js';

/** Competitions that the task names. */
const mostNamed = 6;

/** The form for more competitions is folded, so that it does not push the week's matches far down. */
const mostUnfolded = 4;

/** @param {import('../publishing/who_plays.js').Answer[]} answers */
async function saveAnswers(answers) {
  const outcome = await saveChoices(answers);
  if (outcome.body.code !== 'unsupported') return outcome;
  const partly = await saveWithoutPlayers(answers);
  return partly.ok ? refused(texts.upgrading(answers.some(x => x.published))) : partly;
}

/** @typedef {{open: Api.LeagueEntry[], season: Api.LeagueSeason}} WhoPlaysFormProperties */

/** @extends {Component<WhoPlaysFormProperties>} */
class WhoPlaysForm extends Component {
  state = { edits: /** @type {import('../publishing/who_plays.js').Edits} */ ({}) };

  /** @param {this['props']} properties */
  render({ open, season }) {
    const { edits } = this.state;
    const answers = answersOf(withAgeHints(open, season), edits);
    const fields = whoPlaysFields(answers, edits, x => this.setState({ edits: x }));
    return el(Form, { save: () => saveAnswers(answers), submit: texts.saveAnswer }, ...fields);
  }
}

/**
 * @param {import('../shared/route.js').Competition} where
 * @param {Api.LeagueSeason} season
 */
export function publishingTask(where, season) {
  // A shared play-off follows its divisions.
  const shared = new Set(season.league.divisions.map(x => x.promotion?.shared_cup));
  const open = presentCompetitions(where).filter(x => !x.players && !shared.has(x.league));
  if (open.length === 0) return null;
  const names = open.slice(0, mostNamed).map(x => x.name);
  if (open.length > mostNamed) names.push(texts.andMore(open.length - mostNamed));
  const form = el(WhoPlaysForm, { open, season });
  const folded = open.length > mostUnfolded && details({}, summary({}, texts.answerNow), form);
  const body = div({ class: 'stack' }, p({}, texts.unanswered(names)), folded || form);
  return task('publishing', texts.prompt, body);
}
