// What follows when a cup tie is overturned: a replay or not, and whether the loser plays on.
import { checkField, selectField } from '../components/controls.js';
import { el, p } from '../components/elements.js';
import { placeInCup } from '../shared/cup_words.js';
import { readCup } from '../shared/league_data.js';
import { isScheduled, isVoid } from '../shared/match_rules.js';
import { pyramidOf } from '../shared/route.js';
import { day } from '../shared/words.js';
import { isCupTie, nextConqueror } from '../signed_in/cup_ties.js';
import { competitionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { Warnings } from '../signed_in/warnings.js';
import { texts } from '../fixtures/texts/matches.js';

const keep = 'LATER_RESULT_STANDS';

/**
 * The double bookings that a team gets by taking over another's later matches in the cup.
 * @param {import('../fixtures/league_matches.js').LeagueMatch} item
 * @param {string} team
 * @param {string} replaced
 */
function inheritedClashes({ match, division }, team, replaced) {
  const season = readLeagueSeason(division.where).data;
  const { league } = division.where;
  const dates = division.fixtures
    .filter(x => x.stage > match.stage && isScheduled(x) && x.date && [x.home, x.away].includes(replaced))
    .map(x => x.date);
  return (season ? competitionsOf(season) : [])
    .filter(x => x.where.league !== league && pyramidOf(x.where.league) === pyramidOf(league))
    .flatMap(({ fixtures, name }) =>
      fixtures
        .filter(x => dates.includes(x.date) && !isVoid(x) && x.state !== 'POSTPONED' && [x.home, x.away].includes(team))
        .map(x => ({ text: texts.result.ruling.clash(division.names.get(team), day(x.date), name) }))
    );
}

/**
 * The ruling for an award, if it needs one, and the fields that choose it.
 * @param {import('../fixtures/league_matches.js').LeagueMatch} item
 * @param {string} award
 * @param {string} chosen Empty until the secretary has chosen.
 * @param {(ruling: string) => void} change
 * @returns {{ruling?: string, fields?: any}}
 */
export function tieRuling(item, award, chosen, change) {
  const { match, division } = item;
  const cup = isCupTie(match) && match.score && ['TO_HOME', 'TO_AWAY'].includes(award) && readCup(division.where).data;
  if (!cup) return {};
  const words = texts.result.ruling;
  const teams = award === 'TO_HOME' ? [match.home, match.away] : [match.away, match.home];
  const [winner, loser] = teams.map(x => division.names.get(x));
  const conqueror = nextConqueror(cup, match, teams[1]);
  const losersPlayOn = cup.stages.some(x => x.section !== 'MAIN_DRAW');
  const usual = losersPlayOn ? 'DISQUALIFIED' : 'NO_RULING';
  const ruling = chosen || (award === match.score.award ? (match.score.ruling ?? 'NO_RULING') : usual);
  const isReplaced = ruling !== keep && placeInCup(cup, match).tie?.winner === teams[1];
  const clashes = isReplaced && [
    ...inheritedClashes(item, teams[0], teams[1]),
    ...(ruling === 'NO_RULING' ? inheritedClashes(item, teams[1], teams[0]) : [])
  ];
  const fields = [
    conqueror &&
      selectField({
        label: words.later(loser, conqueror.name),
        name: 'later-result',
        value: ruling === keep ? keep : usual,
        change,
        options: [
          [usual, words.replay(winner)],
          [keep, words.keep]
        ]
      }),
    conqueror && ruling === keep
      ? p({ class: 'quiet' }, words.keepHelp(conqueror.name, winner, loser))
      : losersPlayOn &&
        checkField({
          label: words.disqualify(loser),
          name: 'disqualify',
          value: ruling === 'DISQUALIFIED',
          change: isOn => change(isOn ? 'DISQUALIFIED' : 'NO_RULING')
        }),
    clashes && el(Warnings, { clashes })
  ];
  return { ruling: ruling === 'NO_RULING' ? undefined : ruling, fields };
}
