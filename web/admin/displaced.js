// The league matches that give way to cup matches, and the new dates that the server proposes.
import { div, li, strong, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { leagueEntry } from '../league_data.js';
import { longPatienceMs, send } from '../office/outbox.js';
import { seasonPath } from './league_season.js';
import { changedMatches, Preview } from './preview.js';
import { texts as cupTexts } from './texts/cups.js';

const words = cupTexts.displaced;

const isOfCup = ({ league }) => Boolean(leagueEntry(league)?.cup);

export class Displaced {
  /** @param {() => void} redraw */
  constructor(redraw) {
    this.search = new Preview(redraw);
    /** @type {{draw?: object, changes?: any[]} | null} */
    this.cause = null;
  }

  /**
   * @param {import('./league_season.js').Where} where
   * @param {{draw?: object, changes?: any[]} | null} cause A CupDraw or DivisionChanges; null for none.
   */
  follow(where, cause) {
    this.cause = cause;
    const path = `${seasonPath(where)}/rearrangement`;
    this.search.follow(cause && { path, body: cause, timeout: longPatienceMs });
  }

  /** The next `follow` asks again. */
  forget() {
    this.search.forget();
  }

  get isSearching() {
    return Boolean(this.cause) && !this.search.outcome;
  }

  /** The Rearrangement, once the server has found one. */
  get found() {
    return this.search.outcome?.ok ? this.search.outcome.body : null;
  }

  /** The ChangedMatch of each league match that gets a new date. */
  get matches() {
    return (this.found?.matches ?? []).filter(x => !this.isCause(x));
  }

  /** The schedule.change of the cause's own changes and the new dates; null if nothing gives way. */
  get change() {
    return this.matches.length > 0 ? this.found.change : null;
  }

  isCause({ league, before }) {
    const isNamed = x => x.league === league && x.matches.some(y => y.number === before.number);
    return Boolean(this.cause?.changes?.some(isNamed));
  }

  /** Waits for the answer, and says whether it has something that the user has not seen yet. */
  async isNews() {
    const wasShown = !this.isSearching;
    await this.search.answer;
    return !wasShown && (this.matches.length > 0 || this.found?.problems.length > 0);
  }

  /**
   * Sends a cup's command, and then moves the league matches that give way to it. The cup's command
   * is saved even if they cannot be moved. `body.displaced` is a sentence about them.
   * @param {import('./league_season.js').Where} where
   * @param {import('../office/outbox.js').Command} command
   */
  sendAfter(where, command) {
    const count = this.matches.length;
    const divisions = this.change?.divisions.filter(x => !isOfCup(x)) ?? [];
    const moveLeagueMatches = async outcome => {
      if (outcome.confirm)
        return { ...outcome, confirm: () => outcome.confirm().then(moveLeagueMatches) };
      if (!outcome.ok || !divisions.length) return outcome;
      const path = `${seasonPath(where)}/changes`;
      const moved = await send({ method: 'POST', path, body: { divisions }, label: words.label });
      const displaced = moved.ok ? words.moved(count) : words.notMoved(moved.body.detail);
      return { ...outcome, body: { ...outcome.body, displaced } };
    };
    return send(command).then(moveLeagueMatches);
  }

  /** @param {any} season The LeagueSeason. */
  view(season) {
    const { matches, found } = this;
    const problems = found?.problems.map(x => phraseText(x.phrase, x.text)) ?? [];
    return [
      matches.length > 0 && changedMatches(season, matches, words.title(matches.length)),
      problems.length > 0 &&
        div(
          { class: 'warnings', role: 'status' },
          strong({}, words.problems),
          ul({}, ...problems.map((x, i) => li({ key: i }, x)))
        )
    ];
  }
}
