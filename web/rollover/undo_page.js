// Undo the start of a season: what is discarded and kept, and one confirmation for the whole league.
import { action, buttonRow, problem } from '../components/controls.js';
import { Component, div, h2, li, p, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { instead, linkButton, notice } from '../components/pieces.js';
import { read } from '../components/data.js';
import { divisionEntries } from '../shared/league_data.js';
import { leaguePath, replace, toLeague } from '../shared/route.js';
import { announce } from '../signed_in/last_change.js';
import { seasonPath } from '../signed_in/league_season.js';
import { ask, send } from '../signed_in/outbox.js';
import { page } from '../signed_in/setup_pieces.js';
import { texts } from './texts/rollover.js';

const words = texts.undo;

/** @param {Api.RolloverUndone_Note[]} notes */
const noteList = (title, notes) =>
  notes.length > 0 && [
    h2({}, title),
    ul({ class: 'undo-notes' }, ...notes.map(x => li({}, phraseText(x.phrase, x.text))))
  ];

/** A division that the undone season had added has no page in the restored one. */
function restored(where) {
  const having = divisionEntries(where).filter(x => x.seasons.includes(where.season));
  const isKnown = where.query.has('match') || having.some(x => x.league === where.league);
  return isKnown ? where : { ...where, league: having[0]?.league ?? where.league };
}

/** `where` is the season that becomes current again. With "?match=N" that match opens afterwards. */
export class UndoPage extends Component {
  state = { preview: /** @type {Api.RolloverUndone | null} */ (null), wrong: '', isBusy: false };

  componentDidMount() {
    this.load('');
  }

  componentWillUnmount() {
    this.isGone = true;
  }

  request(body) {
    const path = /** @type {const} */ (`${seasonPath(this.props.where)}/rollover/undo`);
    return { method: /** @type {const} */ ('POST'), path, body };
  }

  /** @param {string} wrong Why the preview is shown again, if it is. */
  async load(wrong) {
    const outcome = await ask(this.request({ preview: true }));
    this.setState({
      isBusy: false,
      ...(outcome.ok ? { preview: outcome.body, wrong } : { preview: null, wrong: outcome.body.detail })
    });
  }

  wayBack() {
    const where = restored(this.props.where);
    const match = where.query.get('match');
    return match ? toLeague(where, 'match', match) : toLeague(where, 'weekend');
  }

  /** @param {Api.RolloverUndone} preview */
  async undo({ fingerprint }) {
    this.setState({ isBusy: true, wrong: '' });
    const outcome = await send({ ...this.request({ fingerprint }), label: words.title });
    if (!outcome.ok) return this.load(outcome.body.detail);
    if (!this.isGone) replace(this.wayBack());
    return announce({ text: phraseText(outcome.body.phrase, outcome.body.text) });
  }

  content() {
    const { preview, wrong, isBusy } = this.state;
    const back = linkButton(words.back, this.wayBack());
    if (!preview)
      return wrong
        ? notice(
            'bad',
            words.impossible,
            wrong,
            buttonRow(
              action(texts.retry, () => this.load('')),
              back
            )
          )
        : instead({}, texts.theSeason);
    const submit = preview.next_season ? words.submit(preview.next_season) : words.title;
    return div(
      { class: 'card stack' },
      p({}, phraseText(preview.phrase, preview.text)),
      noteList(words.discarded, preview.discarded),
      noteList(words.kept, preview.kept),
      problem(wrong),
      buttonRow(
        action(isBusy ? words.busy : submit, () => this.undo(preview), 'main danger', { disabled: isBusy }),
        back
      )
    );
  }

  render() {
    return page(words.title, this.content());
  }
}

const newestSeason = where =>
  divisionEntries(where)
    .flatMap(x => x.seasons)
    .sort()
    .at(-1) ?? where.season;

/** Whether a season has been undone or removed. The list alone may be older than a new season. */
export const isRemoved = where =>
  newestSeason(where) < where.season && read(`${leaguePath(where)}fixtures`).problem?.status === 404;

/** On a page of such a season: the way to the current one. */
export function RemovedSeason({ where }) {
  if (!isRemoved(where)) return null;
  const current = restored({ ...where, season: newestSeason(where), query: new URLSearchParams() });
  const open = linkButton(texts.open(current.season), toLeague(current, 'weekend'), 'main');
  return notice('sign', words.notStarted(where.season), words.currentIs(current.season), open);
}
