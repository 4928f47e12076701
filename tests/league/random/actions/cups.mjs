// Creating a cup, its draws, and overturned ties.
import { playedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { earlyMeetings, mainStages, sidesOf } from '../model/cups.mjs';
import { describe, involves, isOpen } from '../model/matches.mjs';
import { differences, only } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { cupPlaces, fillCupPlaces } from './cup_places.mjs';
import { award, playOpenMatches } from './matches.mjs';

const drawKeepsClubsApart = invariant('a draw keeps clubs apart');
const laterResultStands = invariant("an overturned tie can keep the innocent team's later result");
const disqualifiedAreOut = invariant('a disqualified team has no match to play');

const formats = [
  {},
  { third_place: true, preliminary_round: true },
  { rules: { format: 'TWO_LEGS' } },
  { rules: { format: 'REPLAY' } },
  { draw: 'SEEDED_BRACKET', plate: true, preliminary_round: true },
  { draw: 'DRAWN_BRACKET' },
  { draw: 'DRAWN_BRACKET', plate: true, preliminary_round: true, plate_first_match_only: true },
  { draw: 'DRAWN_BRACKET', every_place: true },
  { every_place: true },
  { rounds: [{ groups: { count: 3, advance: 1, best_placed: 1 } }] },
  { draw: 'DRAWN_BRACKET', third_place: true, rules: { format: 'TWO_LEGS' } }
];

async function createCup(league) {
  if (league.now.cup.stages) throw new NothingToChoose();
  const { random, year } = league;
  // The teams of a joined league would enter as guests.
  const own = Object.values(league.now.teams).filter(x => league.homes[x.team]?.startsWith('vale.'));
  const teams = random.sample(own, 9).map(x => only(x, ['team', 'name']));
  // The formats take turns, so that a few seeds cover most of them.
  const format = { ...formats[(2 * random.seed + year) % formats.length] };
  if (format.draw !== 'SEEDED_BRACKET' && !format.rounds && random.chance(0.7)) {
    const clubs = [teams.slice(0, 2), teams.slice(2, 4)];
    format.keep_apart = clubs.map((x, i) => ({ name: `Club ${i + 1}`, teams: x.map(y => y.team) }));
    format.keep_apart_until = random.pick([2, 4]);
  }
  const applicants = (random.seed + year) % 3 === 0 ? teams.splice(-2) : [];
  if (applicants.length > 0) format.places = cupPlaces;
  const body = { league_name: 'Vale Cup', teams, format, start: `${year}-09-09`, end: `${year + 1}-04-28` };
  const { ok } = await league.sendValid('POST', league.path(cup, '/cup'), body);
  if (ok && applicants.length > 0) await fillCupPlaces(league, applicants);
  return ok;
}

export const stagesToDraw = league => (league.now.cup.stages ?? []).filter(x => x.ready_to_draw);

export async function draw(league) {
  const { stage } = league.random.pick(stagesToDraw(league).slice(0, 1));
  const body = { stage, seed: String(league.random.below(99)) };
  if (!(await league.sendValid('POST', league.path(cup, '/cup/draws'), body)).ok) return false;
  const drawn = mainStages(league.now.cup).filter(x => x.stage === stage);
  if (league.now.cup.format.keep_apart.length > 0)
    league.expect(drawKeepsClubsApart, earlyMeetings(league.now.cup, drawn));
  return true;
}

async function cancelDraw(league) {
  if (!league.now.cup.stages) throw new NothingToChoose();
  // A round that follows from the bracket has no draw of its own, so cancelling it is refused.
  const drawn = league.random.chance(0.8) ? league.list(cup).cup.draws : league.now.cup.stages.filter(x => x.drawn);
  const { stage } = league.random.pick(drawn.slice(-1));
  return (await league.send('DELETE', league.path(cup, `/cup/draws/${stage}`))).ok;
}

async function playRound(league) {
  if (!league.matches(cup).some(isOpen) && !(await draw(league))) return false;
  await playOpenMatches(league, cup);
  return true;
}

/** The ties of the main draw that were decided on the pitch. */
const playedTies = league =>
  mainStages(league.now.cup)
    .flatMap(({ stage, ties }) => ties.map(x => ({ ...x, stage })))
    .filter(x => ['ON_GOALS', 'ON_PENALTIES'].includes(x.decided));

function awardToLoser(league, tie, ruling) {
  const match = tie.matches.findLast(x => x.score);
  return award(league, { key: cup, match }, 'PUT', {
    award: match.home === tie.winner ? 'TO_AWAY' : 'TO_HOME',
    ruling
  });
}

async function disqualify(league) {
  const tie = league.random.pick(playedTies(league));
  if (!(await awardToLoser(league, tie, 'DISQUALIFIED'))) return false;
  const left = () => league.matches(cup).filter(x => isOpen(x) && involves(x, tie.winner));
  await league.check(disqualifiedAreOut, () => left().map(describe));
  return true;
}

/** Overturns a tie whose winner has lost their next one. */
async function overturnAndKeepResult(league) {
  const ties = playedTies(league);
  const nextOf = x => ties.find(y => y.stage === x.stage + 1 && sidesOf(y).includes(x.winner) && y.winner !== x.winner);
  const tie = league.random.pick(ties.filter(nextOf));
  const later = () => league.matches(cup).filter(x => x.stage > tie.stage && involves(x, nextOf(tie).winner));
  const summary = () => later().map(x => only(x, ['number', 'home', 'away', 'state', 'score']));
  const before = summary();
  if (!(await awardToLoser(league, tie, 'LATER_RESULT_STANDS'))) return false;
  await league.check(laterResultStands, () => differences(before, summary()));
  return true;
}

export const actions = {
  'create the cup': { weight: 0, isCompound: true, run: createCup },
  'draw a round': { weight: 5, run: draw },
  'cancel a draw': { weight: 1, run: cancelDraw },
  'play a round of the cup': { weight: 2, isCompound: true, run: playRound },
  'overturn a tie': { weight: 3, afterSeason: true, run: league => award(league, playedMatch(league, [cup]), 'PUT') },
  'disqualify a team': { weight: 1, afterSeason: true, run: disqualify },
  'overturn a tie and keep the later result': { weight: 2, afterSeason: true, run: overturnAndKeepResult }
};
