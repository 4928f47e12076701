// Entry forms: visitors' applications, the league's decisions, and clubs' answers for next season.
import { anyTeam, keyOf } from '../choices.mjs';
import { visitor } from '../client.mjs';
import { invariant } from '../findings.mjs';
import { cup, leaguePath } from '../league.mjs';
import { addDays } from '../model/dates.mjs';
import { EntryForm } from '../model/entry_forms.mjs';
import { playingTeams } from '../model/matches.mjs';
import { pounds } from '../model/money.mjs';
import { differences, indexed, only, unless, without } from '../model/values.mjs';
import { NothingToChoose } from '../random.mjs';
import { addRead, afterRead } from '../reads.mjs';
import { doesWhatItSays } from './matches.mjs';
import { officialOf, sendAs } from './roles.mjs';
import { hasRoom } from './teams.mjs';

const placesInOrder = invariant('places in an entry form go to applications in order');
const runsWhileKept = invariant("an application's flow runs for exactly as long as the application is kept");
const keepsTerms = invariant('an entry form takes applications and answers only while it is open and has room');
const rolloverUsesEntries = invariant("the rollover starts from clubs' answers and approved teams");
const chargesThisSeason = invariant('a charge for all teams is for those of this season');

/** @returns {EntryForm[]} */
const formsOf = ({ records }) => (records.forms ??= []);

addRead('entries', league => {
  if (league.records.forms?.length > 0 || league.records.isOpeningForm)
    return league.client.get(`${leaguePath}/entries`);
  return undefined;
});

afterRead(league => {
  for (const form of formsOf(league)) form.followTime(league.nowMs());
});

export async function checkEntries(league) {
  const forms = formsOf(league);
  await league.check(runsWhileKept, () => {
    const kept = forms.flatMap(x => x.listedAt(league.nowMs())).map(x => x.application);
    return differences(kept.sort(), league.openApplications.toSorted(), [], 'applications with running flows');
  });
  if (forms.length === 0) return;
  const stages = applications => indexed(applications, 'team_name', x => x.stage);
  await league.check(placesInOrder, () => {
    const { entries } = league.now;
    const wanted = forms.map(x => [x.form, x.taken, x.waiting, x.isOpenOn(league.today)]);
    const found = entries.forms.map(x => [x.form, x.taken, x.waiting, x.open]);
    return [
      ...differences(wanted, found, [], 'number, taken, waiting and open of forms'),
      ...differences(stages(forms.flatMap(x => x.listedAt(league.nowMs()))), stages(entries.applications))
    ];
  });
}

const saveForm = (league, form, terms) => league.sendValid('POST', `${leaguePath}/entry-forms`, { form, terms });

/** This season's form of a kind, which is opened when it is first needed. */
export async function formFor(league, kind) {
  const { random, season, records } = league;
  const known = formsOf(league).find(x => x.terms.kind === kind && x.terms.season === season);
  if (known) return known;
  const terms = { kind, season, title: 'Entry', last_day: addDays(league.today, random.pick([1, 10, 400])) };
  if (kind !== 'RENEWAL')
    Object.assign(terms, { league: 'vale.2', capacity: 1, waiting_list: random.below(3), fee: pounds(3000) });
  if (kind === 'CUP') Object.assign(terms, { league: cup, capacity: 2 });
  records.isOpeningForm = true;
  const { ok, json } = await saveForm(league, 0, terms);
  if (!ok) throw new NothingToChoose();
  formsOf(league).push(new EntryForm(json.form, terms));
  return formsOf(league).at(-1);
}

async function extendForm(league) {
  const form = league.random.pick(formsOf(league).filter(x => x.terms.kind !== 'RENEWAL'));
  const terms = { ...form.terms, capacity: form.terms.capacity + 1, last_day: addDays(league.today, 10) };
  if (!(await saveForm(league, form.form, terms)).ok) return false;
  form.terms = terms;
  form.fillPlaces(league.nowMs());
  return true;
}

/** Applies for a new team or a `known` one, and follows the link in the email. */
export async function applyOnce(league, form, known) {
  const newName = league.newName('Late');
  const team_name = known?.name ?? newName;
  const mail = `${keyOf(newName)}@club.test`;
  const path = `${leaguePath}/entry-forms/${form.form}/applications`;
  const reply = await league.client.call('POST', path, { team_name, name: 'Jo Applicant', mail }, visitor);
  league.expect(keepsTerms, unless(reply.ok === (form.isOpenOn(league.today) && form.hasRoom), reply.line));
  if (!reply.ok) return false;
  const findCode = () =>
    league
      .emails()
      .filter(x => x.to.includes(mail))
      .map(x => /#\/entry\/(\S+)/.exec(x.text)?.[1])[0];
  const code = await league.eventually(findCode, `the email to ${mail}`);
  const { ok, json } = await league.sendValid('POST', '/v1/entry/confirmation', { code }, visitor);
  const team = known?.team ?? keyOf(team_name);
  if (ok) form.add({ team, team_name, application: json.application, code }, league.nowMs());
  return ok;
}

/** Two teams often apply together, so that waiting lists fill. */
async function apply(league) {
  const form = await formFor(league, league.random.pick(['THIS_SEASON', 'NEXT_SEASON']));
  const isAccepted = await applyOnce(league, form);
  if (isAccepted && league.random.chance(0.6)) await applyOnce(league, form);
  return isAccepted;
}

function anyApplication(league, ...stages) {
  const formOf = x => formsOf(league).find(form => form.applications.includes(x));
  const all = formsOf(league).flatMap(x => x.applications);
  const entry = league.random.pick(all.filter(x => stages.includes(x.stage)));
  return { form: formOf(entry), entry, path: `${leaguePath}/entries/${entry.application}` };
}

async function approve(league) {
  const { form, entry, path } = anyApplication(league, 'PENDING');
  const [{ team }, key] = [entry, form.terms.league];
  if (form.terms.kind === 'CUP' || !hasRoom(league, key)) throw new NothingToChoose();
  const { ok, json } = await league.sendValid('POST', `${path}/approval`, { without_account: true });
  if (!ok) return false;
  form.setStage(entry, 'APPROVED', league.nowMs());
  league.homes[team] = key;
  league.booked.push({ team, amount: form.terms.fee.minor_units });
  const isTooEarly = form.terms.kind === 'NEXT_SEASON' && form.terms.season === league.season;
  const plays = !isTooEarly && !json.outcome.needs_matches;
  await league.check(doesWhatItSays, () => differences(plays, playingTeams(league.list(key)).includes(team), [], team));
  return true;
}

async function reject(league) {
  const { form, entry, path } = anyApplication(league, 'PENDING', 'WAITING');
  const { ok } = await league.sendValid('POST', `${path}/rejection`, { reason: 'Too far away' });
  if (ok) form.setStage(entry, 'REJECTED', league.nowMs());
  return ok;
}

/** The link in the email stops working if the league moves to another server. */
async function withdraw(league) {
  const { form, entry } = anyApplication(league, 'PENDING', 'WAITING');
  const { ok } = await league.send('POST', '/v1/entry/withdrawal', { code: entry.code }, visitor);
  if (ok) form.setStage(entry, 'WITHDRAWN', league.nowMs());
  return ok;
}

async function answerRenewal(league) {
  const { team } = anyTeam(league, (x, key) => key.startsWith('vale.') && playingTeams(league.list(key)).includes(x));
  const form = await formFor(league, 'RENEWAL');
  // If several teams left, divisions would be too small to promote and relegate.
  const leaves = league.random.chance(0.3) && !Object.values(form.answers).some(x => x.leaves);
  const answer = leaves ? { leaves } : { name: league.newName('Next') };
  const command = ['PUT', league.teamPath(team, '/renewal'), { form: form.form, ...answer }];
  const reply = await sendAs(league, officialOf(league, team), ...command);
  league.expect(keepsTerms, unless(reply.ok === form.isOpenOn(league.today), reply.line));
  if (reply.ok) form.answers[team] = answer;
  return reply.ok;
}

const formsOfSeason = league => formsOf(league).filter(x => x.terms.season === league.season && x.terms.kind !== 'CUP');

/** The placements that this season's forms lead to, as the rollover proposes them. */
export async function enteredPlacements(league) {
  const forms = formsOfSeason(league);
  if (forms.length === 0) return [];
  const { placements } = await league.client.must('GET', league.seasonPath('/rollover/choices'));
  const playing = league.divisions.flatMap(key => playingTeams(league.list(key)));
  const answers = forms.flatMap(x => Object.entries(x.answers)).filter(([team]) => playing.includes(team));
  const approved = forms.filter(x => x.terms.kind === 'NEXT_SEASON').flatMap(x => x.applications);
  const wanted = [
    ...answers.map(([team, x]) => (x.leaves ? `${team} leave` : `${x.name} play`)),
    ...approved
      .filter(x => x.stage === 'APPROVED' && x.team in league.now.teams && !playing.includes(x.team))
      .map(x => `${league.now.teams[x.team].name} play`)
  ];
  const found = placements.map(x => (x.to_league ? `${x.name} play` : `${x.team} leave`));
  league.expect(rolloverUsesEntries, without(wanted, found));
  return placements.map(x => only(x, ['from_league', 'team', 'name', 'to_league']));
}

/** Whether this season's forms decide a placement, whatever an earlier rollover did with its team. */
export function isEntered(league, { team, name }) {
  const nameOf = x => league.now.teams[x.team]?.name;
  return formsOfSeason(league).some(x => team in x.answers || (!team && x.applications.some(y => nameOf(y) === name)));
}

/** The teams that have been approved for next season, and do not play in this one. */
export function nextSeasonsTeams(league) {
  const listed = league.competitions.flatMap(key => league.list(key).teams ?? []).map(x => x.team);
  const applications = formsOfSeason(league).flatMap(x => (x.terms.kind === 'NEXT_SEASON' ? x.applications : []));
  return applications.filter(x => x.stage === 'APPROVED' && !listed.includes(x.team)).map(x => x.team);
}

async function chargeAllTeams(league) {
  const body = { all_teams: true, amount: pounds(700), title: 'Pitch hire' };
  const { ok, json } = await league.sendValid('POST', `${leaguePath}/money/charges`, body);
  if (!ok) return false;
  const charged = json.entries.flatMap(x => x.parts).map(x => x.team);
  league.booked.push(...charged.map(team => ({ team, amount: body.amount.minor_units })));
  const playing = league.divisions.filter(x => x.startsWith('vale.')).flatMap(key => playingTeams(league.list(key)));
  league.expect(chargesThisSeason, [
    ...without(playing, charged).map(x => `${x} are not charged`),
    ...nextSeasonsTeams(league).flatMap(x => unless(!charged.includes(x), `${x} are charged`))
  ]);
  return true;
}

const task = (weight, run) => ({ weight, afterSeason: true, isCompound: true, run });

export const actions = {
  'apply to enter the league': task(2, apply),
  'extend an entry form': task(1, extendForm),
  'approve an application': task(2, approve),
  'reject an application': task(1, reject),
  'withdraw an application': task(1, withdraw),
  'answer for next season': task(1, answerRenewal),
  'charge all teams': task(0, chargeAllTeams)
};
