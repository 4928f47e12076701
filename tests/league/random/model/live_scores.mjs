// The live scores that visitors should see, from the goals that the tester has recorded.
import { hourMs } from './dates.mjs';
import { activeTeams, teamsOf } from './matches.mjs';

const lifetimeMs = 3 * hourMs;

/** The goals that each recorder has entered for one match. The recorder is a team, or '' for the referee. */
export class LiveMatch {
  /** @type {Map<string, {id: number, team: string}[]>} */
  logs = new Map();
  #untilMs = 0;

  constructor(key, match) {
    Object.assign(this, { key, match });
  }

  record(recorder, goal, nowMs) {
    this.logs.set(recorder, [...(this.logs.get(recorder) ?? []), goal]);
    this.#untilMs = nowMs + lifetimeMs;
  }

  remove(recorder, goal) {
    const rest = this.logs.get(recorder).filter(x => x !== goal);
    if (rest.length > 0) this.logs.set(recorder, rest);
    else this.logs.delete(recorder);
  }

  /** Returns false once the match is over or off, so that its score can never be shown again. */
  follow(list) {
    const [was, match] = [this.match, list.fixtures.find(x => x.number === this.match.number)];
    if (!match || ['state', 'date', 'home', 'away'].some(x => match[x] !== was[x])) return false;
    if (match.time !== was.time) this.#untilMs = 0;
    this.match = match;
    return teamsOf(match).every(x => activeTeams(list).includes(x));
  }

  /** The referee's score, or else that of the club that has recorded more goals. Nothing if none is shown. */
  scoreAt(nowMs) {
    if (nowMs >= this.#untilMs || this.logs.size === 0) return undefined;
    const goals = this.logs.get('') ?? [...this.logs.values()].reduce((a, b) => (b.length > a.length ? b : a));
    const [home, away] = teamsOf(this.match).map(team => goals.filter(x => x.team === team).length);
    return { home, away };
  }
}
