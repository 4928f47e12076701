// Each team's chance of reaching each round of a cup, and of winning it.
import { heat, percent } from '../chances.js';
import { read } from '../components/data.js';
import {
  a,
  caption,
  classes,
  div,
  p,
  span,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
  unseen
} from '../components/elements.js';
import { number } from '../components/formats.js';
import { texts } from '../components/language.js';
import { empty, instead, scroller } from '../components/pieces.js';
import { crest } from '../league_pieces.js';
import { leaguePath, toLeague } from '../route.js';
import { stageName, teamName } from './cup_words.js';

const chanceCell = chance => td({ class: classes('n', heat(chance)) }, percent(chance));

/** A team has no chance in the rounds before it enters, and needs none for a round it has reached. */
function roundCell(team, stage) {
  const chance = team.reaches[stage.stage - 1];
  if (stage.stage > team.reached) return chanceCell(chance);
  return chance > 0
    ? td({ class: 'n' }, span({ 'aria-hidden': 'true' }, '✓'), unseen(texts.cup.forecast.reached))
    : td({ class: 'n' }, '–');
}

export function Forecast({ cup }) {
  const words = texts.cup.forecast;
  if (cup.winner) return empty(words.over(teamName(cup, cup.winner)), words.overHelp);
  const source = read(leaguePath(cup) + 'cup/forecast');
  const missing = instead(source, texts.forecast.theForecast, 12);
  if (missing) return missing;
  const teams = source.data.teams.filter(x => !x.eliminated);
  // The title comes first and the rounds follow backwards, because a phone shows only a few columns.
  const stages = cup.stages
    .filter(x => x.section === 'MAIN_DRAW' && teams.some(team => team.reached < x.stage))
    .reverse();
  const row = team =>
    tr(
      { key: team.team },
      th(
        { scope: 'row', class: 'team sticky' },
        a({ href: toLeague(cup, 'team', team.team) }, crest(team.team, team.name, 18), team.name)
      ),
      chanceCell(team.wins),
      ...stages.map(x => roundCell(team, x))
    );
  return div(
    {},
    div(
      { class: 'card flush' },
      scroller(
        texts.forecast.table,
        table(
          { class: 'grid-table chances cup-chances' },
          caption({ class: 'unseen' }, words.caption),
          thead(
            {},
            tr(
              {},
              th({ scope: 'col', class: 'team sticky' }, texts.forecast.club),
              th({ scope: 'col', class: 'n' }, words.wins),
              ...stages.map(x => th({ scope: 'col', class: 'n' }, stageName(x)))
            )
          ),
          tbody({}, ...teams.map(row))
        )
      )
    ),
    p({ class: 'quiet' }, `${words.caption}. ${words.how(number(source.data.runs))}`)
  );
}
