// Who decided what, when and why; and the way back.
import {
  button,
  Component,
  div,
  el,
  li,
  p,
  section,
  span,
  strong,
  time,
  ul,
  h2
} from '../components/elements.js';
import { read } from '../components/data.js';
import { refreshLeague } from '../league_data.js';
import { empty, heading, instead } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { day } from '../words.js';
import { timeOfMinute } from '../components/formats.js';
import { may } from './catalogue.js';
import { detailsOfChange, sentenceOfChange, wayBack } from './changes.js';
import { isUndone, reasonOf, restores, sentenceOf, undoing } from './decisions.js';
import { expected } from './matches.js';
import { ask, drop, latest, refusal, send } from './outbox.js';
import { texts } from './texts.js';
import { today } from './weeks.js';

/**
 * @typedef {object} Line One thing that somebody did.
 * @property {string | number} key
 * @property {{at_ms: number, account: string, from: string}} entry
 * @property {string} sentence
 * @property {string} [details]
 * @property {import('./outbox.js').Command | null} command What undoes it.
 * @property {string} [warning] On the button, where it takes a second tap.
 * @property {(command: any) => Promise<string | void>} undo Gives a sentence when nothing was sent.
 */

class Entry extends Component {
  render({ entry, sentence, details, command, warning, undo }, { busy, isWarned, wrong }) {
    const no = command && refusal(command.about);
    const onClick = async () => {
      this.setState({ isWarned: Boolean(warning) });
      if (warning && !isWarned) return;
      if (no) drop(no);
      this.setState({ busy: true });
      this.setState({ wrong: await undo(command), busy: false, isWarned: false });
      refreshLeague();
    };
    const who = entry.account || entry.from || texts.history.nobody;
    return li(
      { class: 'history-entry' },
      time(
        { class: 'quiet', datetime: new Date(entry.at_ms).toISOString() },
        timeOfMinute(entry.at_ms)
      ),
      div(
        { class: 'grow' },
        strong({}, sentence),
        p({ class: 'quiet' }, [who, details].filter(Boolean).join(' · ')),
        (no || wrong) && p({ class: 'bad-words', role: 'alert' }, no?.sentence ?? wrong)
      ),
      command &&
        button(
          {
            type: 'button',
            class: 'button small',
            // A second tap would give points back twice.
            disabled: busy || (!command.shown && Boolean(latest(command.about))),
            onClick
          },
          isWarned ? warning : texts.history.undo
        )
    );
  }
}

/** The first pages of a list, each entry with the address of its page. */
function readPages(path, field, pages) {
  const all = [];
  let next = null;
  for (let page = 0; page < pages && (next || !page); ++page) {
    const url = next ? `${path}?before=${encodeURIComponent(next)}` : path;
    const { data } = read(url);
    if (!data) break;
    all.push(...data[field].map(x => ({ ...x, url })));
    next = data.next;
  }
  return { all, knownFrom: next ? all[all.length - 1].at_ms : 0 };
}

/** @returns {Line[]} */
function linesOfDecisions(where, entries, list, names) {
  const matches = new Map((list?.fixtures ?? []).map(x => [x.number, expected(where, x)]));
  // An import is recorded when it begins and when it ends.
  const imports = entries.filter(x => x.import);
  const twice = imports.filter(
    (x, i) => JSON.stringify(x.import) === JSON.stringify(imports[i - 1]?.import)
  );
  return entries
    .filter(x => !twice.includes(x))
    .map(entry => ({
      key: entry.position,
      entry,
      sentence: sentenceOf(entry, names),
      details: reasonOf(entry),
      command:
        !isUndone(entry, entries, list?.rules) && may('result.correct', where)
          ? undoing(where, entry, matches.get(entry.fixtures[0]?.after.number), names)
          : null,
      warning: entry.import && texts.history.undoFile,
      async undo(command) {
        if (!(await restores(where, entry))) await send(command);
      }
    }));
}

/** @returns {Line} */
function lineOfChange(where, entry, names) {
  const sentence = sentenceOfChange(entry, team => names.get(team) ?? team);
  const back = wayBack(where, entry);
  const label = `${texts.history.undo}: ${sentence}`;
  return {
    key: entry.id,
    entry,
    sentence,
    details: detailsOfChange(entry),
    command: back && { method: back[0], path: back[1], body: back[2], about: entry.id, label },
    // These commands name no revision, so the league is asked first.
    async undo(command) {
      const now = await ask({ method: 'GET', path: entry.url });
      if (!now.ok) return now.body.detail;
      if (!now.body.changes.find(x => x.id === entry.id)?.latest) return texts.changes.meanwhile;
      await send(command);
      return '';
    }
  };
}

export class HistoryPage extends Component {
  render({ where }, { pages = 1 }) {
    return el(History, { where, pages, more: () => this.setState({ pages: pages + 1 }) });
  }
}

function History({ where, pages, more }) {
  const path = leaguePath(where);
  const list = read(path + 'fixtures').data;
  const [ofSeason, ofLeague] = [read(path + 'history'), read(path + 'changes')];
  const missing = instead(ofSeason.data ? ofLeague : ofSeason, texts.history.theHistory, 8);
  if (missing) return div({}, heading(texts.history.title), missing);
  const names = new Map((list?.teams ?? []).map(x => [x.team, x.name]));
  const decisions = readPages(path + 'history', 'entries', pages);
  const changes = readPages(path + 'changes', 'changes', pages);
  // Further back one of the two lists would have gaps.
  const knownFrom = Math.max(decisions.knownFrom, changes.knownFrom);
  const lines = [
    ...linesOfDecisions(where, decisions.all, list, names),
    ...changes.all.map(x => lineOfChange(where, x, names))
  ]
    .filter(x => x.entry.at_ms >= knownFrom)
    .sort((x, y) => y.entry.at_ms - x.entry.at_ms);
  if (!lines.length)
    return div({}, heading(texts.history.title), empty(texts.history.none, texts.history.noneYet));
  const days = new Map();
  for (const x of lines) {
    const on = today(new Date(x.entry.at_ms));
    days.set(on, [...(days.get(on) ?? []), x]);
  }
  return div(
    { class: 'middle' },
    heading(texts.history.title, span({ class: 'quiet' }, texts.history.about)),
    !ofLeague.data.complete && p({ class: 'quiet' }, texts.changes.incomplete),
    ...[...days].map(([on, ofDay]) =>
      section(
        { class: 'card', key: on },
        h2({ class: 'day' }, day(on)),
        ul({ class: 'history' }, ...ofDay.map(x => el(Entry, x)))
      )
    ),
    knownFrom > 0 && button({ type: 'button', class: 'button', onClick: more }, texts.history.older)
  );
}
