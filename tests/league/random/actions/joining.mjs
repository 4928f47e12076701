// Joining a separate league as the lowest division, and separating it again.
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { differences, only } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';

const joiningKeepsMatches = invariant('joining a league keeps all matches and teams');

/** The key of the separate league's only division, until the rollover gives it a new one. */
export const joinedDivision = 'dale.1';

const isJoined = league => league.now.paths.some(x => x.from === joinedDivision);

async function join(league) {
  if (!league.divisions.includes(joinedDivision) || isJoined(league)) throw new NothingToChoose();
  const kept = () => [league.competitions.map(league.matches), Object.values(league.now.teams).map(x => x.squad)];
  const before = kept();
  const promotion = { league: league.divisions[1], up: 1, down: 1 };
  const body = { joining: 'dale', divisions: [{ league: joinedDivision, name: 'Division 3', tier: 3, promotion }] };
  if (!(await league.sendValid('POST', `${leaguePath}/joined-leagues`, body)).ok) return false;
  await league.check(joiningKeepsMatches, () => differences(before, kept()));
  return true;
}

async function separateAndJoin(league) {
  if (!isJoined(league)) throw new NothingToChoose();
  const before = only(league.now, ['clubs', 'grounds']);
  if (!(await league.sendValid('DELETE', `${leaguePath}/joined-leagues/dale`)).ok || !(await join(league)))
    return false;
  await league.check(joiningKeepsMatches, () =>
    differences(before, only(league.now, ['clubs', 'grounds']), ['revision'])
  );
  return true;
}

export const actions = {
  'join a league': { weight: 0, isCompound: true, run: join },
  'separate a league and join it again': {
    weight: 1,
    beforeSeason: true,
    afterSeason: true,
    isCompound: true,
    run: separateAndJoin
  }
};
