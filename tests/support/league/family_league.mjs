// A youth league with twin sisters, their father's account, and a namesake at another club.
import { addAccount, claimAccount } from './old_leagues.mjs';
import { eventually } from '../cluster/real_cluster.mjs';

export const admin = 'vy/admin';
export const father = 'vy/marek';
export const people = '/v1/pyramids/vy/people';
export const division = '/v1/leagues/vy';
export const season = `${division}/seasons/2026-27`;
export const born = '2014-09-09';

/** The namesake's name has no accent, so the bytes of this one are only ever Zofia's. */
export const zofia = 'Zofia Wróblewska';

export const texts = {
  suspension: 'Zofia Wróblewska swore at the referee',
  hers: 'Zofia Wróblewska is in hospital',
  both: 'Zofia Wróblewska’s lift also brings Zuzanna Wróblewska',
  firstName: 'Zofia forgot her inhaler',
  twin: `Zuzanna Wróblewska (born ${born}) has a nut allergy`,
  initial: 'Z. Wroblewska had an asthma attack',
  namesake: 'Zofia Wroblewska has a social worker',
  namesakeSuspension: 'Zofia Wroblewska bit an opponent',
  namesakeBorn: 'Zofia Wroblewska (born 2014-02-03) played as a guest',
  list: 'Late: Zuzanna Wróblewska, Zofia Nowak',
  notice: 'Training is off.\nGet well, Zofia Wróblewska!\nSee you soon.',
  account: 'Marek, father of Zofia Wróblewska',
  contact: '07700 900555 (Zofia Wróblewska)',
  link: 'Calendar for Zofia Wróblewska',
  bareLink: 'Zofia Wróblewska',
  namesakeLink: 'Calendar for Zofia Wroblewska',
  longerName: 'Anna Zofia Wroblewska'
};

/**
 * Oak has the twins, Elm the namesake. `op` must be signed in.
 * @param {import('./privacy_league.mjs').Server} server
 * @returns {Promise<{zofia: string, twin: string, namesake: string}>} their keys
 */
export async function fillFamilyLeague(server) {
  const op = (...request) => server.must('op', ...request);
  const squads = {
    oak: [
      [zofia, born],
      ['Zuzanna Wróblewska', born]
    ],
    elm: [['Zofia Wroblewska', '2014-02-03']],
    ash: [['Zofia Nowak', '2014-05-06']],
    fir: [[texts.longerName, '2014-07-08']]
  };
  const teams = Object.keys(squads).map(team => ({ team, name: team[0].toUpperCase() + team.slice(1) }));
  for (const team of teams) {
    const squad = squads[team.team].map(([name, date_of_birth], i) => ({ name, date_of_birth, shirt_number: i + 1 }));
    await op('POST', `${division}/teams`, { ...team, squad });
  }
  const fixtures = ['oak ash', 'elm fir', 'ash oak', 'oak fir', 'oak elm', 'fir oak'].map((pair, i) => {
    const [home, away] = pair.split(' ');
    return { number: i + 1, date: `2026-09-1${i}`, home, away };
  });
  await op('POST', `${season}/fixtures`, { league_name: 'Valley Under 12', teams, fixtures, rules: { meetings: 2 } });
  await addAccount(server, 'op', admin, 'LEAGUE_ADMINISTRATOR', { name: 'Ada Lockwood' });
  await addAccount(server, admin, 'vy/ref', 'VIEWER', { name: 'Rita Okafor' });
  await addAccount(server, admin, father, 'VIEWER', { name: texts.account, contact: texts.contact });
  for (const account of ['vy/oak', 'vy/elm'])
    await eventually(
      () =>
        claimAccount(server, account).then(
          () => true,
          () => false
        ),
      account
    );
  await server.must('vy/elm', 'POST', '/v1/links', { name: texts.namesakeLink });
  for (const name of [texts.link, texts.bareLink]) await server.must('vy/oak', 'POST', '/v1/links', { name });
  const keys = { zofia: 'oak.1', twin: 'oak.2', namesake: 'elm.1' };
  await writeTexts(server, keys);
  return keys;
}

async function writeTexts(server, keys) {
  const must = (...request) => server.must(admin, ...request);
  await must('PATCH', `${season}/desk`, { rules: { cards: true, referees: true } });
  const notes = [
    [1, texts.hers, { team: 'oak', player: zofia }],
    [2, texts.namesake, { team: 'elm', player: 'Zofia Wroblewska' }],
    [3, texts.twin],
    [4, texts.initial]
  ];
  for (const [number, text, goal] of notes) {
    await must('PUT', `${season}/fixtures/${number}/referee`, { account: 'vy/ref', name: 'Rita Okafor' });
    const report = {
      number,
      account: 'vy/ref',
      text,
      score: { home: goal ? 1 : 0, away: 0 },
      goals: goal ? [goal] : []
    };
    await server.must('vy/ref', 'POST', `${season}/match-reports`, report);
  }
  for (const [team, player, name, reason] of [
    ['oak', keys.zofia, zofia, texts.suspension],
    ['elm', keys.namesake, 'Zofia Wroblewska', texts.namesakeSuspension]
  ])
    await must('POST', `${season}/suspensions`, { team, player, name, matches: 1, reason });
  for (const reason of [texts.both, texts.firstName, texts.list, texts.namesakeBorn])
    await must('POST', `${division}/teams/oak/fines`, { amount: { minor_units: 100, currency: 'GBP' }, reason });
  await must('POST', '/v1/pyramids/vy/notices', { title: 'News', text: texts.notice, on_home_page: true });
}

/** What the administrator and Oak's official can read, as one text. */
export async function everythingReadable(server) {
  const targets = [
    people,
    '/v1/accounts',
    '/v1/pyramids/vy/seasons/2026-27/history',
    '/v1/pyramids/vy/notices',
    ...['changes', 'desk', 'goals', 'fixtures'].map(x => `${season}/${x}`),
    ...['oak', 'elm', 'fir'].map(x => `${division}/teams/${x}`)
  ];
  const replies = [await server.must('vy/oak', 'GET', '/v1/links')];
  for (const target of targets) replies.push(await server.must(admin, 'GET', target));
  return JSON.stringify(replies);
}

/** The bytes of the league's download. */
export async function downloadLeague(server) {
  const headers = { authorization: `Bearer ${server.tokens[admin]}` };
  const reply = await fetch(`${server.base}${division}/data`, { headers });
  if (!reply.ok) throw new Error(await reply.text());
  return Buffer.from(await reply.arrayBuffer());
}

/** Creates the operator `op` on a server that has just been started, and signs in. */
export async function signInFirst(front, server, password) {
  const code = /first\/(\S+)/u.exec(await front.firstLink())[1];
  await server.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Operator', password });
  await server.signIn('op');
}
