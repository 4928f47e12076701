// Who plays in a fixture list, and which matches they must have. `list` is the answer of fixturelist.get.
import { indexed, pairsOf, without } from './values.mjs';

export const slotFields = ['date', 'time', 'ground', 'ground_id', 'pitch'];

export const teamsOf = match => [match.home, match.away];
export const involves = (match, team) => teamsOf(match).includes(team);
export const isOpen = match => !match.score && match.state !== 'VOID';
export const isLeagueMatch = match => !match.play_off && !match.decider;
export const pairKey = teams => [...teams].sort().join(' v ');
export const namesIn = list => indexed(list.teams, 'team', x => x.name);
export const describe = x => `match ${x.number}, ${x.home} v ${x.away}, is ${x.state} (${x.cause})`;

/** The teams whose matches count. */
export function activeTeams({ teams, rules }) {
  const expunged = rules.withdrawn.filter(x => !x.results_stand).map(x => x.team);
  const gone = [...expunged, ...rules.mergers.map(x => x.duplicate), ...rules.moved, ...rules.expelled];
  return teams.map(x => x.team).filter(x => !gone.includes(x));
}

/** The active teams that have not withdrawn. */
export const playingTeams = list =>
  without(
    activeTeams(list),
    list.rules.withdrawn.map(x => x.team)
  );

/** Whether neither team of a match has left. */
export const isBetweenPlayingTeams = (list, match) => teamsOf(match).every(x => playingTeams(list).includes(x));

/** A team that has left has nothing to play, and no match is void for a departure that was reversed. */
export function departureFaults(list) {
  const playing = playingTeams(list);
  const isVoidForDeparture = x => x.state === 'VOID' && ['TEAM_WITHDREW', 'TEAM_MOVED'].includes(x.cause);
  const isWrong = x => (teamsOf(x).every(team => playing.includes(team)) ? isVoidForDeparture(x) : isOpen(x));
  return list.fixtures.filter(isWrong).map(describe);
}

export const usualMeetings = ({ rules }) => rules.meetings || 2;

function meetingsAfterSplit({ rules }, pair) {
  const shareSection = rules.split && rules.groups.some(x => pair.every(team => x.teams.includes(team)));
  return shareSection ? rules.split.meetings || 1 : 0;
}

/**
 * The pairs of active teams that have too few or too many matches. A match that the league voided manually, or by
 * ending the season, takes the place of a meeting. Two teams that have both withdrawn need not meet.
 * @param {number} fewest The lowest number of meetings that the season's rules have had. Raising the number restores
 *   the matches that lowering it voided, but does not add any.
 */
export function wrongMeetings(list, fewest = usualMeetings(list)) {
  const playing = playingTeams(list);
  const isVoidFor = (x, ...causes) => x.state === 'VOID' && causes.includes(x.cause);
  const judge = pair => {
    const matches = list.fixtures.filter(x => isLeagueMatch(x) && pair.includes(x.home) && pair.includes(x.away));
    const canRestore = matches.some(x => isVoidFor(x, 'FEWER_MEETINGS'));
    const [least, most] = [canRestore ? usualMeetings(list) : fewest, usualMeetings(list)].map(
      x => x + meetingsAfterSplit(list, pair)
    );
    const live = matches.filter(x => x.state !== 'VOID').length;
    const calledOff = matches.filter(x => isVoidFor(x, 'NO_CAUSE', 'SEASON_ENDED')).length;
    const tooFew = live + calledOff < least;
    if (!tooFew && live <= most) return [];
    return { pair, tooFew, text: `${pairKey(pair)} should meet ${most} times: ${matches.map(describe).join('; ')}` };
  };
  return pairsOf(activeTeams(list))
    .filter(pair => pair.some(team => playing.includes(team)))
    .flatMap(judge);
}

/** The matches that count, in a form that does not depend on keys or numbers. */
export function byNames(list, fields) {
  const names = namesIn(list);
  return list.fixtures
    .filter(x => x.state !== 'VOID' && !x.decider)
    .map(x => JSON.stringify([names[x.home], names[x.away], ...fields.map(field => x[field])]));
}
