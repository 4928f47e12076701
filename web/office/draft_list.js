// The draft of a fixture list: what of the wishes it does not keep, and its rounds, to be changed by
// hand.
import {
  button,
  div,
  h2,
  input,
  label,
  li,
  p,
  section,
  span,
  strong,
  ul
} from '../components/elements.js';
import { roundsOf } from '../match_list.js';
import { icon, notice } from '../components/pieces.js';
import { day } from '../words.js';
import { texts } from './texts.js';
import { usualTime } from './weeks.js';

/**
 * @typedef {{home: string, away: string, date: string, time: string}} Match
 * @typedef {{name: string, date: string, matches: Match[]}} Round
 */

/** The rounds of an answer, to be changed by hand. @returns {Round[]} */
export const draftOf = list =>
  roundsOf(list.fixtures).map(({ name, fixtures }) => ({
    name,
    date: fixtures[0].date,
    matches: fixtures.map(({ home, away, date, time }) => ({ home, away, date, time }))
  }));

/** A match at the other ground; so are the others of the two, for each is host as often as before. */
const turned = (rounds, { home, away }) =>
  rounds.map(round => ({
    ...round,
    matches: round.matches.map(x =>
      [home, away].includes(x.home) && [home, away].includes(x.away)
        ? { ...x, home: x.away, away: x.home }
        : x
    )
  }));

const onDay = (round, date) => ({
  ...round,
  date,
  matches: round.matches.map(x => ({ ...x, date }))
});

/** Which wishes are not kept, by which matches, and what would have to give. */
export function draftReport({ playable, unmet, contradiction, list }) {
  const names = new Map(list.teams.map(x => [x.team, x.name]));
  const match = number => {
    const x = list.fixtures[number - 1];
    return `${names.get(x.home)} – ${names.get(x.away)}, ${day(x.date)}`;
  };
  if (!unmet.length) return p({ class: 'summary-line' }, texts.wishes.allMet);
  return notice(
    playable ? 'warn' : 'bad',
    playable ? texts.wishes.unmet : texts.wishes.impossible,
    contradiction.length ? texts.wishes.oneMustGive : texts.wishes.unmetHelp,
    ul(
      { class: 'plain' },
      ...(contradiction.length ? contradiction : unmet).map((x, i) =>
        li(
          { key: i },
          strong({}, x.wish),
          x.matches?.length > 0 && ': ' + x.matches.slice(0, 3).map(match).join('; '),
          x.matches?.length > 3 && ` ${texts.wishes.andMore(x.matches.length - 3)}`,
          x.instead?.length > 0 &&
            span({ class: 'quiet' }, ' ', texts.wishes.instead(x.instead.map(y => y.wish)))
        )
      )
    )
  );
}

/** One round: its day, and its matches, of which each can be turned round. */
const draftRound = (round, names, usual, change, turn) =>
  section(
    { class: 'card draft-round', key: round.name, 'aria-label': round.name },
    div(
      { class: 'draft-head' },
      h2({}, round.name),
      label(
        { class: 'field' },
        span({ class: 'unseen' }, texts.newLeague.dayOf(round.name)),
        input({
          type: 'date',
          value: round.date,
          onChange: event => change(onDay(round, event.currentTarget.value))
        })
      )
    ),
    ul(
      {},
      ...round.matches.map(x =>
        li(
          { key: x.home + x.away },
          span(
            { class: 'grow' },
            names.get(x.home),
            ' – ',
            names.get(x.away),
            x.date !== round.date && span({ class: 'quiet' }, ' ', day(x.date)),
            x.time !== usual && span({ class: 'quiet' }, ' ', x.time)
          ),
          button(
            {
              type: 'button',
              class: 'icon-button',
              'aria-label': texts.newLeague.turn(names.get(x.home), names.get(x.away)),
              onClick: () => turn(x)
            },
            icon('M4 8h14l-4-4', 'M20 16H6l4 4')
          )
        )
      )
    )
  );

/** Properties: `rounds`, `teams` with keys and names, `change` gets the rounds as they are to be. */
export function DraftList({ rounds, teams, change }) {
  const names = new Map(teams.map(x => [x.team, x.name]));
  const usual = usualTime(rounds.flatMap(x => x.matches), '');
  return div(
    { class: 'draft' },
    ...rounds.map((round, i) =>
      draftRound(
        round,
        names,
        usual,
        changed => change(rounds.map((x, at) => (at === i ? changed : x))),
        match => change(turned(rounds, match))
      )
    )
  );
}
