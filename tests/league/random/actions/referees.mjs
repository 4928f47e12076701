// Referees' appointments, answers and reports.
import { anyCards, anyScore, scheduledMatch, unplayedMatch } from '../choices.mjs';
import { invariant } from '../findings.mjs';
import { teamsOf } from '../model/matches.mjs';
import { differences, unless } from '../model/values.mjs';
import { changeMatch, doesWhatItSays } from './matches.mjs';
import { fineBookOf } from './money.mjs';
import { forMatchWork, refereeIn, sendAs } from './roles.mjs';

const needsAppointment = invariant('a referee can report only a match to which they are appointed');

const appointmentOf = (league, { key, match }) =>
  league.now[key].desk.appointments.find(x => x.number === match.number);

const isAppointed = (league, chosen) => ['APPOINTED', 'ACCEPTED'].includes(appointmentOf(league, chosen)?.state);

async function appoint(league, { key, match }) {
  const body = { account: await refereeIn(league, key), name: 'Sam Volunteer' };
  const path = league.path(key, `/fixtures/${match.number}/referee`);
  return (await sendAs(league, forMatchWork(league, key), 'PUT', path, body)).ok;
}

/** The account of a match's referee, who is appointed first if it has none. */
export async function refereeOf(league, chosen) {
  if (!isAppointed(league, chosen)) await appoint(league, chosen);
  return refereeIn(league, chosen.key);
}

async function appointAndAnswer(league) {
  const chosen = unplayedMatch(league, league.divisions);
  if (!(await appoint(league, chosen))) return false;
  const [account, accepts] = [await refereeIn(league, chosen.key), league.random.chance(0.7)];
  const path = league.path(chosen.key, `/fixtures/${chosen.match.number}/referee/answer`);
  if (!(await sendAs(league, account, 'POST', path, { account, accepts })).ok) return false;
  await league.check(doesWhatItSays, () =>
    differences(accepts ? 'ACCEPTED' : 'REFUSED', appointmentOf(league, chosen)?.state)
  );
  return true;
}

async function report(league) {
  const chosen = scheduledMatch(league, x => x.date <= league.today);
  const [account, score] = [await refereeIn(league, chosen.key), anyScore(league)];
  const body = { number: chosen.match.number, account, score, cards: anyCards(league, chosen.match) };
  if (!isAppointed(league, chosen)) {
    const reply = await league.client.callInvalid('POST', league.path(chosen.key, '/match-reports'), body, account);
    league.expect(needsAppointment, unless(reply.status === 404, reply.line));
    if (!(await appoint(league, chosen))) return false;
    await league.prepared();
  }
  const ok = await changeMatch(league, chosen, ['POST', '/match-reports', body, account], { state: 'PLAYED', score });
  if (ok) fineBookOf(league).noteReports(chosen.key, league.season, body.number, teamsOf(chosen.match));
  return ok;
}

export const actions = {
  'appoint a referee, who answers': { weight: 3, isCompound: true, run: appointAndAnswer },
  "send a referee's report": { weight: 2, run: report }
};
