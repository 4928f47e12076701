// The next matches, whose results the user can assume.
import { percent } from './chances.js';
import { button, classes, div, li, p, span, strong, ul } from '../components/elements.js';
import { card } from '../components/pieces.js';
import { day, versus } from '../shared/words.js';
import { texts } from './texts/forecast.js';

/** A smaller difference between winning and losing is not mentioned. */
const leastStake = 0.02;

/**
 * How a win or a defeat would change a team's chances.
 * @param {string} team
 * @param {Api.Forecast_Stake} stake
 */
const stakeLine = (team, { what, after_win, after_defeat }) =>
  Math.abs(after_win - after_defeat) >= leastStake &&
  p({ class: 'quiet' }, texts.stake(team, texts.inWords[what], percent(after_win), percent(after_defeat)));

/** @type {{key: string, chance: (x: Api.Forecast_Match) => number, words: (x: Api.Forecast_Match) => string}[]} */
const outcomes = [
  { key: 'home', chance: x => x.home_win, words: x => texts.wins(x.home) },
  { key: 'draw', chance: x => x.draw, words: () => texts.draw },
  { key: 'away', chance: x => x.away_win, words: x => texts.wins(x.away) }
];

/** @param {Api.Forecast_Match} x */
const matchOf = x => `${x.home}-${x.away}`;

/**
 * @param {Api.Forecast_Match} x
 * @param {string} chosen
 * @param {(...values: any[]) => any} choose
 */
const nextMatch = (x, chosen, choose) =>
  li(
    { key: matchOf(x), class: 'what-if' },
    div({}, strong({}, versus(x.home, x.away)), ' ', x.date && span({ class: 'quiet' }, day(x.date))),
    div(
      { class: 'what-if-choice', role: 'group', 'aria-label': versus(x.home, x.away) },
      ...outcomes.map(({ key, chance, words }) =>
        button(
          {
            key,
            type: 'button',
            class: classes('button small', chosen === key && 'main'),
            'aria-pressed': String(chosen === key),
            onClick: () => choose(chosen === key ? null : key)
          },
          span({ class: 'what-if-who' }, words(x)),
          span({}, percent(chance(x)))
        )
      )
    ),
    stakeLine(x.home, x.home_stake),
    stakeLine(x.away, x.away_stake)
  );

/**
 * @param {Api.Forecast_Match[]} matches
 * @param {Record<string, string>} chosen The assumed outcomes, by match.
 * @param {(match: string, outcome: string | null) => void} choose
 */
export const nextMatchesCard = (matches, chosen, choose) =>
  card(
    texts.next,
    p({ class: 'quiet' }, texts.whatIf),
    ul({ class: 'rows' }, ...matches.map(x => nextMatch(x, chosen[matchOf(x)], outcome => choose(matchOf(x), outcome))))
  );
