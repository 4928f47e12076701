// Each team's chance of reaching each round of a cup, and of winning it.
import { heat, percent } from '../forecast/chances.js';
import { read } from '../components/data.js';
import { dataTable } from '../components/data_table.js';
import { a, div, p, span, unseen } from '../components/elements.js';
import { number } from '../components/formats.js';
import { texts } from '../components/language.js';
import { empty, instead, linkButton } from '../components/pieces.js';
import { crest } from '../shared/league_pieces.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { stageName, teamName } from '../shared/cup_words.js';
import { texts as forecastTexts } from '../forecast/texts/forecast.js';

/**
 * A team has no chance in the rounds before it enters, and needs none for a round it has reached.
 * @param {Api.CupStage} stage
 */
function roundColumn(stage) {
  const chance = team => team.reaches[stage.stage - 1];
  const isAhead = team => stage.stage > team.reached;
  const reached = () => [span({ 'aria-hidden': 'true' }, '✓'), unseen(texts.cup.forecast.reached)];
  return {
    title: stageName(stage),
    class: 'n',
    cell: x => (isAhead(x) ? percent(chance(x)) : chance(x) > 0 ? reached() : '–'),
    cellClass: x => isAhead(x) && heat(chance(x))
  };
}

/** @param {{cup: Api.Cup}} properties */
export function Forecast({ cup }) {
  const words = texts.cup.forecast;
  if (cup.winner) {
    const bracket = linkButton(texts.frame.bracket, toLeague(cup, 'table'));
    return empty(words.over(teamName(cup, cup.winner)), words.overHelp, bracket);
  }
  if (cup.format.places > cup.teams.length) return empty(words.notYet, words.notYetHelp);
  const source = read(`${leaguePath(cup)}cup/forecast`);
  const missing = instead(source, forecastTexts.theForecast, 12);
  if (missing) return missing;
  const teams = source.data.teams.filter(x => !x.eliminated);
  // The title comes first and the rounds follow backwards, because a phone shows only a few columns.
  const stages = cup.stages
    .filter(x => x.section === 'MAIN_DRAW' && teams.some(team => team.reached < x.stage))
    .reverse();
  const teamLink = x => a({ href: toLeague(cup, 'team', x.team) }, crest(x.team, x.name, 18), x.name);
  return div(
    {},
    div(
      { class: 'card flush' },
      dataTable({
        name: forecastTexts.table,
        caption: words.caption,
        class: 'grid-table chances cup-chances',
        columns: [
          { title: forecastTexts.club, class: 'team sticky', cell: teamLink },
          { title: words.wins, class: 'n', cell: x => percent(x.wins), cellClass: x => heat(x.wins) },
          ...stages.map(roundColumn)
        ],
        rows: teams,
        keyOf: x => x.team
      })
    ),
    p({ class: 'quiet' }, `${words.caption}. ${words.how(number(source.data.runs))}`)
  );
}
