// The demo league that the guide's tasks share, and what is stored in it.
import { after, afterEach, before } from 'node:test';
import { eventually } from '../cluster/real_cluster.mjs';
import { accounts, Demo } from './demo.mjs';

export const demo = new Demo();

before(() => demo.start(), { timeout: 120000 });
afterEach(() => demo.browser.releaseAll());
after(() => demo.stop());

export const api = (method, target, body) => demo.api(accounts.secretary, method, target, body);
export const secretary = () => demo.phone(accounts.secretary, demo.address);
export const visitor = (address = demo.address) => demo.phone(null, address);

/** The date so many days from today. */
export const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);

/** The newest season of all divisions, without the cup. */
export async function season() {
  const { leagues } = await api('GET', '/v1/leagues');
  const found = await api('GET', `/v1/pyramids/millbrook/seasons/${leagues[0].seasons.at(-1)}`);
  return { ...found, divisions: found.divisions.filter(x => !x.division.cup) };
}

/** Every match by date, with its division's key, its teams' names and its title. */
export async function matches() {
  const all = (await season()).divisions.flatMap(({ list }) => {
    const nameOf = key => list.teams.find(x => x.team === key).name;
    return list.fixtures.map(x => ({
      ...x,
      league: list.league,
      path: `/v1/leagues/${list.league}/seasons/${list.season}`,
      page: `/league/${list.league}/${list.season}/match/${x.number}`,
      homeName: nameOf(x.home),
      awayName: nameOf(x.away),
      title: `${nameOf(x.home)} v ${nameOf(x.away)}`
    }));
  });
  return all.sort((x, y) => x.date.localeCompare(y.date));
}

export const isComing = x => x.state === 'SCHEDULED' && x.date > inDays(0);
export const isDue = x => x.state === 'SCHEDULED' && x.date && x.date <= inDays(0);
export const playedBy = team => x => x.home === team || x.away === team;
export const scoreOf = x => x.score && `${x.score.home}–${x.score.away}`;

/** Waits until the stored match fits, and returns it. */
export const stored = (match, fits) =>
  eventually(async () => {
    const now = (await matches()).find(x => x.page === match.page);
    return fits(now) && now;
  }, `${match.title}: ${fits}`);

export const squadOf = async team =>
  (await api('GET', `/v1/leagues/millbrook.1/teams/${team}`)).squad.map(x => x.name);

const officials = new Set();

/** The account of a team's official, which is created when it is first needed. */
export async function officialOf(team) {
  const account = `millbrook/${team}-official`;
  if (officials.has(account)) return account;
  officials.add(account);
  const body = { account, name: 'Jo Carter', role: 'TEAM_OWNER', teams: [team] };
  const { invitation_code: invitation } = await api('POST', '/v1/accounts', body);
  await api('POST', `/v1/accounts/${encodeURIComponent(account)}/activation`, {
    invitation,
    password: demo.password
  });
  return account;
}

/** Sets a score with the plus buttons of a club's or a referee's card, from 0–0. */
export async function addGoals(card, home, away) {
  const plus = card.getByRole('button', { name: 'Add a goal for' });
  for (const [side, goals] of [home, away].entries())
    for (let i = 0; i < goals; ++i) await plus.nth(side).click();
}
