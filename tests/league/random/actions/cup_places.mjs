// A cup that starts with free places, which teams take through its entry form.
import { invariant } from '../findings.mjs';
import { cup, leaguePath } from '../league.mjs';
import { differences } from '../model/values.mjs';
import { applyOnce, formFor } from './entries.mjs';

const placesAreKept = invariant('a cup with free places has its entered teams, and no matches');

/** More than the teams that enter, so that the draw has to give some up. */
export const cupPlaces = 12;

function checkPlaces(league, teams) {
  const { cup: found } = league.now;
  const keys = list => list.map(x => x.team).sort();
  const live = league.matches(cup).filter(x => !['VOID', 'REMOVED'].includes(x.state));
  league.expect(
    placesAreKept,
    differences([cupPlaces, keys(teams), []], [found.format.places, keys(found.teams), live])
  );
}

async function enterThroughForm(league, form, team) {
  if (!(await applyOnce(league, form, team))) return false;
  const entry = form.applications.at(-1);
  const body = { same_team: true, without_account: true, club_name: league.newName('Club') };
  const { ok } = await league.sendValid('POST', `${leaguePath}/entries/${entry.application}/approval`, body);
  if (!ok) return false;
  form.setStage(entry, 'APPROVED', league.nowMs());
  league.booked.push({ team: team.team, amount: form.terms.fee.minor_units });
  return true;
}

/** The league's own `applicants` enter the new cup, and the last of its teams is taken out and put back. */
export async function fillCupPlaces(league, applicants) {
  const teams = [...league.now.cup.teams];
  checkPlaces(league, teams);
  const form = await formFor(league, 'CUP');
  for (const team of applicants) {
    if (form.taken >= form.terms.capacity || !(await enterThroughForm(league, form, team))) break;
    teams.push(team);
    checkPlaces(league, teams);
  }
  const { team, name } = teams.at(-1);
  const update = async body => (await league.sendValid('PATCH', league.path(cup, '/cup'), body)).ok;
  if (!(await update({ remove_teams: [team] }))) return;
  checkPlaces(league, teams.slice(0, -1));
  if (await update({ add_teams: [{ team, name }] })) checkPlaces(league, teams);
}
