// Results, and changes to the date, place or state of matches.
import { anyDate, anyMatch, anyScore, playedMatch, scheduledMatch, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { cup } from '../league.mjs';
import { addDays } from '../model/dates.mjs';
import { isOpen, pairKey, teamsOf } from '../model/matches.mjs';
import { differences, only } from '../model/values.mjs';
import { forMatchWork, sendAs } from './roles.mjs';

export const doesWhatItSays = invariant('a change does what it says');
const cardsFollowRemoval = invariant("a removed result's cards are kept, removed or set aside, as asked");
const leavesOthersAlone = invariant('a change leaves other matches alone');

/** A level knock-out match is refused without a shoot-out, and any other match with one. */
const endings = [{}, { shootout_home: 4, shootout_away: 3 }];

/** A second leg or a replay must follow the earlier matches of its tie. */
function anyDateFor(league, key, { stage, tie, leg }) {
  const isEarlier = x => x.stage === stage && x.tie === tie && x.leg < leg && x.state !== 'VOID' && x.date;
  const earlier = key === cup && tie > 0 ? league.matches(cup).filter(isEarlier) : [];
  return [anyDate(league), ...earlier.map(x => addDays(x.date, 1))].sort().at(-1);
}

/** The fields of a result that identify its match, with a date if the match needs one. */
function playedOn(league, key, match) {
  return {
    number: match.number,
    date: match.date && match.state !== 'ABANDONED' ? '' : anyDateFor(league, key, match)
  };
}

/**
 * Sends a command about one match, which must then have the `wanted` fields. No other league match may change,
 * although a result can complete the regular season and so add the matches after a split.
 * @param {[method: string, pathBelowSeason: string, body?: object, account?: string]} command
 */
export async function changeMatch(league, { key, match }, [method, rest, body, account], wanted) {
  const groups = () => league.list(key).rules.groups.length;
  const [groupsBefore, last] = [groups(), league.matches(key).at(-1).number];
  const isExpected = x => x.number === match.number || (x.number > last && groups() > groupsBefore);
  const others = () =>
    league.divisions.map(x => league.matches(x).filter(y => !y.play_off && !(x === key && isExpected(y))));
  const before = others();
  const sender = account ?? forMatchWork(league, key);
  if (!(await sendAs(league, sender, method, league.path(key, rest), body)).ok) return false;
  // A void match that gets a date or a result is an extra meeting.
  if (match.state === 'VOID') league.irregular.add(`${key} ${pairKey(teamsOf(match))}`);
  await league.check(doesWhatItSays, () => {
    const after = league.match(key, match.number);
    const found = only(after, Object.keys(wanted));
    if (wanted.score) found.score = only(after?.score, Object.keys(wanted.score));
    return differences(wanted, found);
  });
  await league.check(leavesOthersAlone, () => differences(before, others()));
  return true;
}

export async function enterScore(league, chosen, method = 'POST') {
  const { key, match } = chosen;
  const score = anyScore(league);
  const scorers = league.players(match.home).slice(0, Math.min(score.home, league.random.below(3)));
  const goals = scorers.map(x => ({ team: x.team, player: x.name }));
  for (const ending of endings.slice(0, key === cup || match.play_off ? 2 : 1)) {
    const body = { ...playedOn(league, key, match), score: { ...score, ...ending }, goals };
    if (await changeMatch(league, chosen, [method, '/results', body], { state: 'PLAYED', score })) return true;
  }
  return false;
}

/** Enters a result for each of `matches`, and reads only after the last. */
export async function playOpenMatches(league, key, matches = league.matches(key)) {
  for (const match of matches.filter(isOpen)) {
    const [played, score] = [playedOn(league, key, match), anyScore(league)];
    for (const ending of endings) {
      const body = { ...played, score: { ...score, ...ending } };
      if ((await league.client.call('POST', league.path(key, '/results'), body)).ok) break;
    }
  }
  await league.read();
}

const awards = [
  { award: 'TO_HOME' },
  { award: 'TO_HOME', home: 3 },
  { award: 'TO_AWAY' },
  { award: 'TO_AWAY', away: 3 },
  { award: 'TO_NOBODY' }
];

/** An optional flag: true, false or omitted. */
const anyFlag = ({ random }) => [undefined, true, false][random.below(3)];

export function award(league, chosen, method = 'POST', score = league.random.pick(awards)) {
  const played = method === 'PUT' ? anyFlag(league) : undefined;
  const command = [method, '/results', { number: chosen.match.number, score, played }];
  return changeMatch(league, chosen, command, { state: 'AWARDED', score: only(score, ['award']) });
}

function cardsOn(league, { key, match }) {
  const sheet = league.now[key].desk.sheets.find(x => x.number === match.number);
  return { cards: sheet?.cards ?? [], set_aside_cards: sheet?.set_aside_cards ?? [] };
}

async function removeResult(league) {
  const chosen = playedMatch(league);
  const { key, match } = chosen;
  // A withdrawn team's match becomes a walkover instead.
  const withdrawn = key === cup ? league.now.cup.withdrawn : league.list(key).rules.withdrawn;
  const mayBeAwarded = withdrawn.some(x => key === cup || teamsOf(match).includes(x.team));
  const [keep_cards, { cards }] = [anyFlag(league), cardsOn(league, chosen)];
  const command = ['DELETE', `/results/${match.number}`, keep_cards === undefined ? undefined : { keep_cards }];
  if (!(await changeMatch(league, chosen, command, mayBeAwarded ? {} : { score: undefined }))) return false;
  const wanted = { cards: keep_cards ? cards : [], set_aside_cards: keep_cards === undefined ? cards : [] };
  if (!league.match(key, match.number)?.score)
    await league.check(cardsFollowRemoval, () => differences(wanted, cardsOn(league, chosen)));
  return true;
}

function abandon(league) {
  const chosen = unplayedMatch(league);
  const abandoned = league.random.pick(['STANDS', 'TO_BE_REPLAYED']);
  const body = { ...playedOn(league, chosen.key, chosen.match), score: { home: 1, away: 0 }, abandoned };
  return changeMatch(league, chosen, ['POST', '/results', body], body.date ? {} : { state: 'ABANDONED' });
}

const places = [{}, { ground: 'Far Field' }, { ground: 'The Rec', ground_id: 'the-rec', pitch: '2' }];

function anySlot(league) {
  return { date: anyDate(league), time: league.random.pick(['10:30', '19:45']), ...league.random.pick(places) };
}

export function moveMatch(league, chosen, slot = anySlot(league)) {
  const command = ['PATCH', `/fixtures/${chosen.match.number}`, slot];
  return changeMatch(league, chosen, command, { state: 'SCHEDULED', ...slot });
}

function postpone(league) {
  const chosen = unplayedMatch(league);
  const command = ['PATCH', `/fixtures/${chosen.match.number}`, { postponed: true }];
  return changeMatch(league, chosen, command, { state: 'POSTPONED', date: '' });
}

const batchOf = ({ match }, change) => [
  'POST',
  '/fixtures/changes',
  { matches: [{ number: match.number, ...change }] }
];

function reverse(league) {
  const chosen = unplayedMatch(league);
  const wanted = { home: chosen.match.away, away: chosen.match.home };
  return changeMatch(league, chosen, batchOf(chosen, { reverse: true }), wanted);
}

function makeVoid(league) {
  const chosen = unplayedMatch(league, league.divisions);
  return changeMatch(league, chosen, batchOf(chosen, { make_void: true }), { state: 'VOID' });
}

async function addMatch(league) {
  const { key, match } = scheduledMatch(league);
  const body = { ...only(match, ['home', 'away']), date: anyDate(league) };
  const { ok } = await sendAs(league, forMatchWork(league, key), 'POST', league.path(key, '/fixtures/extra'), body);
  if (!ok) return false;
  league.irregular.add(`${key} ${pairKey(teamsOf(match))}`);
  await league.check(doesWhatItSays, () => differences(body, only(league.matches(key).at(-1), Object.keys(body))));
  return true;
}

async function removeMatch(league) {
  const chosen = scheduledMatch(league);
  const ok = await changeMatch(league, chosen, ['DELETE', `/fixtures/${chosen.match.number}`], { state: undefined });
  if (ok) league.irregular.add(`${chosen.key} ${pairKey(teamsOf(chosen.match))}`);
  return ok;
}

/** Moves a few matches of one competition and enters their results, all in one command. */
async function sendBatch(league) {
  const { key } = unplayedMatch(league);
  const chosen = league.random.sample(league.matches(key).filter(isOpen), 3);
  const wanted = chosen.map(({ number }) => ({ number, date: anyDate(league), score: anyScore(league) }));
  const commands = wanted.flatMap(({ number, date, score }) => [
    { update: { number, date } },
    { enter_result: { number, score } }
  ]);
  if (!(await league.send('POST', league.path(key, '/fixtures/changes'), { commands, confirm: true })).ok) return false;
  const found = ({ number, date, score }) => ({ number, date, score: only(score, ['home', 'away']) });
  // A result can cancel a later leg of its tie.
  const isListed = x => league.match(key, x.number).state !== 'VOID';
  await league.check(doesWhatItSays, () =>
    wanted.filter(isListed).flatMap(x => differences(x, found(league.match(key, x.number))))
  );
  return true;
}

export const actions = {
  'enter a result': { weight: 14, run: league => enterScore(league, unplayedMatch(league)) },
  'correct a result': { weight: 5, afterSeason: true, run: league => enterScore(league, playedMatch(league), 'PUT') },
  'remove a result': { weight: 5, afterSeason: true, run: removeResult },
  'correct a walkover to a score': {
    weight: 3,
    afterSeason: true,
    run: league =>
      enterScore(
        league,
        anyMatch(league, x => x.state === 'AWARDED'),
        'PUT'
      )
  },
  'correct a result to a walkover': {
    weight: 3,
    afterSeason: true,
    run: league => award(league, playedMatch(league, league.divisions), 'PUT')
  },
  'award a match': { weight: 6, run: league => award(league, unplayedMatch(league)) },
  'abandon a match': { weight: 2, run: abandon },
  'postpone a match': { weight: 4, run: postpone },
  'move a match': { weight: 6, run: league => moveMatch(league, unplayedMatch(league)) },
  'reverse a match': { weight: 3, run: reverse },
  'void a match': { weight: 2, run: makeVoid },
  'add an extra match': { weight: 1, run: addMatch },
  'remove a match': { weight: 1, run: removeMatch },
  'send a batch of commands': { weight: 2, run: sendBatch }
};
