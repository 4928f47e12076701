// Asks the server what a change to the schedule would do, and shows the answer.
import { div, li, p, span, strong, ul } from '../components/elements.js';
import { isOpen } from '../match_rules.js';
import { announce } from '../office/last_change.js';
import { ask, send } from '../office/outbox.js';
import { texts as office } from '../office/texts.js';
import { line, outcomeOf, titleOf, venueOf, whenOf } from './league_matches.js';
import { competitionsOf, seasonPath } from './league_season.js';
import { texts } from './texts/matches.js';

/** The answer to a component's newest question that changes nothing on the server. */
export class Preview {
  /** @param {() => void} redraw */
  constructor(redraw) {
    this.redraw = redraw;
    this.key = '';
    /** @type {import('../office/outbox.js').Outcome | null} Null until it has arrived. */
    this.outcome = null;
    /** @type {Promise<import('../office/outbox.js').Outcome | null>} */
    this.answer = Promise.resolve(null);
  }

  /**
   * Asks, unless the question is the same as the last one.
   * @param {{method?: string, path: string, body: object, timeout?: number} | null} question Null for none.
   * @param {string} [stamp] Asks again when this changes.
   */
  follow(question, stamp = '') {
    const key = JSON.stringify([question, stamp]);
    if (key === this.key) return;
    this.key = key;
    this.outcome = null;
    const answer = question ? ask({ method: 'POST', ...question }) : Promise.resolve(null);
    this.answer = answer;
    answer.then(outcome => {
      if (this.answer !== answer) return;
      this.outcome = outcome;
      this.redraw();
    });
  }

  /** The next `follow` asks again. */
  forget() {
    this.key = '';
  }
}

/** The question that previews a schedule.change. */
export const previewOf = (where, change) => ({
  path: `${seasonPath(where)}/changes`,
  body: { ...change, preview: true }
});

/**
 * Sends a schedule.change, and announces it with its warnings and an Undo button.
 * @param {import('./league_season.js').Where} where
 * @param {object} change
 * @param {string} label Shown while it waits for a connection.
 * @param {(count: number) => string} done
 */
export async function sendChange(where, change, label, done) {
  const path = `${seasonPath(where)}/changes`;
  const outcome = await send({ method: 'POST', path, body: change, label });
  if (!outcome.ok) return outcome;
  const { matches, warnings, change: number } = outcome.body;
  const undo = {
    method: 'POST',
    path: `${path}/${number}/undo`,
    body: {},
    label: `${office.lastChange.undo}: ${label}`
  };
  announce({ text: done(matches.length), warnings, undo: number ? undo : null });
  return outcome;
}

/**
 * Each match after and before a change.
 * @param {any} season The LeagueSeason.
 * @param {{league: string, before: any, after: any}[]} matches
 * @param {string} [title]
 */
export function changedMatches(season, matches, title = texts.change.willChange(matches.length)) {
  const divisions = competitionsOf(season);
  const describe = x =>
    isOpen(x.match) && x.match.date
      ? line(whenOf(x.match), venueOf(season, x))
      : (x.match.cause === 'TEAM_MOVED' && isOpen(x.match) ? '' : outcomeOf(x)) || texts.noDate;
  const item = ({ league, before, after }) => {
    const division = divisions.find(x => x.where.league === league);
    const [was, is] = [before, after].map(match => ({ division, match }));
    return li(
      { key: `${league}/${after.number}` },
      strong({}, titleOf(is)),
      divisions.length > 1 && span({ class: 'quiet' }, ` ${division?.name}`),
      p({}, describe(is)),
      p(
        { class: 'quiet' },
        texts.change.was(line(before.home !== after.home && titleOf(was), describe(was)))
      )
    );
  };
  return div(
    { class: 'changed-matches' },
    p({ class: 'summary-line' }, title),
    ul({ class: 'plain' }, ...matches.map(item))
  );
}
