// The matches that a division's fixture list lacks when its teams meet more often.
import { isStruck } from '../shared/match_rules.js';
import { maxEntries, send } from '../signed_in/outbox.js';
import { leaguePath } from '../shared/route.js';
import { texts } from './texts/rules.js';
import { usualMeetings } from '../shared/result_rules.js';

/** @typedef {{home: string, away: string}} Pairing */

/**
 * How often two teams meet. This mirrors `meetings_of` in the fixture manager.
 * @param {{home: string, away: string}} pair
 * @param {Api.SeasonRules} rules
 * @param {number} meetings
 */
function meetingsOf({ home, away }, rules, meetings) {
  const groupOf = team => rules.groups.findIndex(x => x.teams.includes(team));
  const together = groupOf(home) === groupOf(away);
  if (!rules.split) return together ? meetings : 0;
  return meetings + (together && rules.groups.length > 0 ? rules.split.meetings || 1 : 0);
}

/**
 * Every two teams once, round by round, and each team at home in about half of its matches.
 * @param {Api.TeamRef[]} teams
 */
const pairingsOf = teams =>
  teams
    .flatMap((x, i) =>
      teams.slice(0, i).map((y, j) => {
        const [home, away] = (i + j) % 2 ? [x.team, y.team] : [y.team, x.team];
        return { home, away, round: (i + j) % teams.length };
      })
    )
    .sort((x, y) => x.round - y.round);

/**
 * The matches to add when teams meet `meetings` times. A void match counts as a meeting.
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @param {number} meetings
 * @returns {Pairing[]}
 */
export function missingMatches({ entry, teams, fixtures }, meetings) {
  const { rules } = entry.list;
  if (meetings <= usualMeetings(rules) || rules.ending !== 'PLAYED_OUT') return [];
  const listed = fixtures.filter(x => !x.play_off && !x.decider && x.state !== 'REMOVED');
  const count = (home, away) => listed.filter(x => x.home === home && x.away === away).length;
  const missing = [];
  for (const pair of pairingsOf(teams).filter(x => !isStruck(x, rules))) {
    const { home, away } = pair;
    let here = count(home, away);
    let there = count(away, home);
    while (here + there < meetingsOf(pair, rules, meetings)) {
      const meeting = here + there;
      missing.push(here <= there ? { home, away, meeting } : { home: away, away: home, meeting });
      if (here <= there) ++here;
      else ++there;
    }
  }
  return missing.sort((x, y) => x.meeting - y.meeting).map(({ home, away }) => ({ home, away }));
}

/**
 * Adds matches without dates. The server makes those of a withdrawn team walkovers.
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @param {Pairing[]} pairings
 * @returns {Promise<string>} Why not all of them were added; empty if they were.
 */
export async function addMatches({ where, name }, pairings) {
  const label = texts.newMatchIn(name);
  const add = body => send({ method: 'POST', path: `${leaguePath(where)}fixtures/extra`, body, label });
  const outcomes = [];
  // Queued together, so that the outbox still has them if the page is closed meanwhile.
  for (let at = 0; at < pairings.length; at += maxEntries / 2) {
    const part = pairings.slice(at, at + maxEntries / 2);
    outcomes.push(...(await Promise.all(part.map(add))));
  }
  return outcomes.find(x => !x.ok)?.body.detail ?? '';
}
