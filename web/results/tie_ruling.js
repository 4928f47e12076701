// What follows when a cup tie is overturned: a replay or not, and whether the loser plays on.
import { checkField, selectField } from '../components/controls.js';
import { p } from '../components/elements.js';
import { readCup } from '../shared/league_data.js';
import { isCupTie, nextConqueror } from '../signed_in/cup_ties.js';
import { texts } from '../fixtures/texts/matches.js';

const keep = 'LATER_RESULT_STANDS';

/**
 * The ruling for an award, if it needs one, and the fields that choose it.
 * @param {import('../fixtures/league_matches.js').LeagueMatch} item
 * @param {string} award
 * @param {string} chosen Empty until the secretary has chosen.
 * @param {(ruling: string) => void} change
 * @returns {{ruling?: string, fields?: any}}
 */
export function tieRuling({ match, division }, award, chosen, change) {
  const cup = isCupTie(match) && match.score && ['TO_HOME', 'TO_AWAY'].includes(award) && readCup(division.where).data;
  if (!cup) return {};
  const words = texts.result.ruling;
  const teams = award === 'TO_HOME' ? [match.home, match.away] : [match.away, match.home];
  const [winner, loser] = teams.map(x => division.names.get(x));
  const conqueror = nextConqueror(cup, match, teams[1]);
  const losersPlayOn = cup.stages.some(x => x.section !== 'MAIN_DRAW');
  const usual = losersPlayOn ? 'DISQUALIFIED' : 'NO_RULING';
  const ruling = chosen || (award === match.score.award ? (match.score.ruling ?? 'NO_RULING') : usual);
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
        })
  ];
  return { ruling: ruling === 'NO_RULING' ? undefined : ruling, fields };
}
