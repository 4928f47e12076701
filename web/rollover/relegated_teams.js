// Asks which of several parallel divisions each relegated team goes to.
import { action, buttonRow } from '../components/controls.js';
import { fieldset, h2, legend, p, section } from '../components/elements.js';
import { divisionsBelow } from '../setup/promotion.js';
import { texts } from './texts/rollover.js';

/** A large league has more, which are changed in their divisions' lists. */
const mostAsked = 24;
const mostOffered = 16;

/**
 * @param {Api.RolloverPlan} plan
 * @param {Api.Division[]} divisions
 * @param {(team: Api.PlannedTeam, league: string) => void} place
 */
export function relegatedTeams(plan, divisions, place) {
  const entries = new Map(plan.divisions.map(x => [x.from_league, x]));
  const rank = team => divisions.findIndex(x => x.league === team.from_league);
  const asked = plan.divisions
    .flatMap(entry => entry.teams.filter(x => x.move === 'RELEGATED').map(team => ({ team, entry })))
    .map(x => ({
      ...x,
      below: divisionsBelow(x.team.from_league, divisions).flatMap(y => entries.get(y.league) ?? [])
    }))
    .filter(x => x.below.length > 1 && x.below.length <= mostOffered)
    .sort(({ team: x }, { team: y }) => rank(x) - rank(y) || x.position - y.position)
    .slice(0, mostAsked);
  /** @param {(typeof asked)[number]} question */
  const choice = ({ team, entry, below }) =>
    fieldset(
      { key: `${team.from_league} ${team.from_team}` },
      legend({}, team.name),
      buttonRow(
        ...below.map(x =>
          action(x.name, () => place(team, x.league), 'choice', { 'aria-pressed': String(x === entry) })
        )
      )
    );
  const sizes = [...new Set(asked.flatMap(x => x.below))].map(x => `${texts.division(x.name, x.teams.length)}.`);
  return (
    asked.length > 0 &&
    section(
      { class: 'card stack', 'aria-label': texts.whereRelegated },
      h2({}, texts.whereRelegated),
      p({ class: 'quiet' }, texts.whereRelegatedHelp),
      ...asked.map(choice),
      p({ class: 'quiet', role: 'status' }, sizes.join(' '))
    )
  );
}
