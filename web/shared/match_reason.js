// Why a match is void, awarded or postponed, in the language of the page.
import { texts } from '../components/language.js';
import { isSuperseded } from './match_rules.js';

/**
 * A match with a `cause` stores an English sentence as its reason, so it is worded here instead.
 * @param {Api.Fixture} match
 * @param {{teams: {team: string, name: string}[], rules?: Api.SeasonRules}} list Its division's fixtures.
 * @returns {string}
 */
export function reasonOf(match, { teams, rules }) {
  const words = texts.causes;
  const isCause = (/** @type {{team: string}} */ x) => x.team === match.cause_team;
  const name = teams.find(isCause)?.name;
  if (match.cause === 'TEAM_WITHDREW' && name)
    return [words.withdrew(name), rules?.withdrawn?.find(isCause)?.reason].filter(Boolean).join(': ');
  if (match.cause === 'BRACKET_CHANGED') return isSuperseded(match) ? words.bracketChanged : '';
  if (match.cause === 'SEASON_ENDED') return rules?.ending_reason || words.seasonEnded;
  return match.cause === 'FEWER_MEETINGS' ? words.fewerMeetings : (match.reason ?? '');
}
