// Who may do what over HTTP: every operation of the document, as every role, about what is the
// account's own and about what is not. What is right is in the table below, and docs/reference/catalogue.md
// says the same.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { eventually, longTokenMs, pause, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { operationsOf } from './document.mjs';

const words = {
  all: 'all',
  pyramid: 'own league',
  league: 'own league',
  teams: 'own teams',
  sponsors: 'own sponsors',
  account: 'own account',
  // Own teams or own account. The catalogue shows a role's first scope.
  either: 'own teams',
  '-': ''
};
const roles = ['administrator', 'owner', 'sponsor', 'viewer', 'operator'];

/** About whom a role may: "all", only the account's own …, or "-" for nobody. */
const rights = rowsOf(`
  account.addfactor    account  account  account   account  account
  account.create       pyramid  -        -         -        all
  account.delete       pyramid  account  account   account  all
  account.get          pyramid  account  account   account  all
  account.invite       pyramid  -        -         -        all
  account.matches      account  account  account   account  account
  account.removefactor account  account  account   account  account
  account.resetfactor  pyramid  -        -         -        all
  account.rights       account  account  account   account  account
  account.setpassword  account  account  account   account  account
  account.unlock       pyramid  -        -         -        all
  account.update       pyramid  -        -         -        all
  alias.list           all      all      all       all      all
  availability.get     pyramid  account  account   account  all
  availability.list    pyramid  -        -         -        all
  availability.set     pyramid  account  account   account  all
  calendar.get         all      all      all       all      all
  calendar.propose     pyramid  -        -         -        all
  calendar.set         pyramid  -        -         -        all
  changes.get          pyramid  -        -         -        all
  bank.preview         pyramid  -        -         -        all
  charge.create        pyramid  -        -         -        all
  charge.reduce        pyramid  -        -         -        all
  fine.decide          pyramid  -        -         -        all
  money.balances       pyramid  -        -         -        all
  money.close          pyramid  -        -         -        all
  money.renumber       pyramid  -        -         -        all
  money.status         pyramid  -        -         -        all
  money.undo           pyramid  -        -         -        all
  money.configure      pyramid  -        -         -        all
  money.open           pyramid  -        -         -        all
  money.remind         pyramid  -        -         -        all
  money.reverse        pyramid  -        -         -        all
  money.summary        pyramid  -        -         -        all
  payment.record       pyramid  -        -         -        all
  tariff.get           pyramid  -        -         -        all
  money.statement      pyramid  teams    -         -        all
  club.create          pyramid  -        -         -        all
  club.list            all      all      all       all      all
  club.remove          pyramid  -        -         -        all
  club.update          pyramid  -        -         -        all
  cluster.effects.fail   -      -        -         -        all
  cluster.effects.list   -      -        -         -        all
  cluster.effects.pause  -      -        -         -        all
  cluster.effects.resume -      -        -         -        all
  cluster.effects.retry  -      -        -         -        all
  cluster.schedules.list -      -        -         -        all
  crest.get            all      all      all       all      all
  cup.canceldraw       pyramid  -        -         -        all
  cup.create           pyramid  -        -         -        all
  cup.draw             pyramid  -        -         -        all
  cup.forecast         all      all      all       all      all
  cup.get              all      all      all       all      all
  cup.update           pyramid  -        -         -        all
  cup.updateround      pyramid  -        -         -        all
  decision.undo        pyramid  -        -         -        all
  deletion.cancel      pyramid  -        -         -        all
  deletion.get         pyramid  -        -         -        all
  desk.get             pyramid  teams    -         -        all
  desk.update          pyramid  -        -         -        all
  fixture.add          pyramid  -        -         -        all
  fixture.answer       pyramid  -        -         -        all
  fixture.consent      pyramid  teams    -         -        all
  fixture.remove       pyramid  -        -         -        all
  fixture.request      pyramid  teams    -         -        all
  fixture.update       pyramid  -        -         -        all
  fixturelist.draft    pyramid  -        -         -        all
  fixturelist.generate pyramid  -        -         -        all
  fixturelist.get      all      all      all       all      all
  fixtures.change      pyramid  -        -         -        all
  forecast.get         all      all      all       all      all
  forecast.quality     all      all      all       all      all
  goal.list            all      all      all       all      all
  ground.close         pyramid  teams    -         -        all
  ground.create        pyramid  -        -         -        all
  ground.list          all      all      all       all      all
  ground.remove        pyramid  -        -         -        all
  ground.update        pyramid  -        -         -        all
  history.get          pyramid  -        -         -        all
  hosting.resume       -        -        -         -        all
  hosting.setquotas    -        -        -         -        all
  hosting.suspend      -        -        -         -        all
  import.list          pyramid  -        -         -        all
  import.record        pyramid  -        -         -        all
  interpretation.get   pyramid  -        -         -        all
  interpretation.save  pyramid  -        -         -        all
  league.configure     pyramid  -        -         -        all
  league.get           all      all      all       all      all
  league.history       pyramid  -        -         -        all
  league.reserve       pyramid  -        -         -        all
  league.search        all      all      all       all      all
  league.update        pyramid  -        -         -        all
  leagueseason.get     pyramid  -        -         -        all
  leaguetable.get      all      all      all       all      all
  legal.update         pyramid  -        -         -        all
  lineup.get           all      all      all       all      all
  lineup.report        pyramid  teams    -         -        all
  link.list            league   league   league    league   all
  live.list            all      all      all       all      all
  live.record          pyramid  either   account   account  all
  live.remove          pyramid  either   account   account  all
  match.contacts       league   league   league    league   all
  match.report         pyramid  account  account   account  all
  matchday.get         pyramid  -        -         -        all
  minutes.get          all      all      all       all      all
  note.acknowledge     pyramid  -        -         -        all
  notice.list          all      all      all       all      all
  notice.listall       pyramid  league   -         -        all
  notice.post          pyramid  -        -         -        all
  notice.remove        pyramid  -        -         -        all
  notice.update        pyramid  -        -         -        all
  person.distinguish   pyramid  -        -         -        all
  person.duplicates    pyramid  -        -         -        all
  person.erasure       pyramid  -        -         -        all
  person.erasure.preview pyramid -       -         -        all
  person.get           pyramid  -        -         -        all
  person.hide          pyramid  teams    -         -        all
  person.identities    pyramid  -        -         -        all
  person.list          pyramid  -        -         -        all
  person.merge         pyramid  -        -         -        all
  person.rules         pyramid  -        -         -        all
  person.search        pyramid  -        -         -        all
  person.show          pyramid  -        -         -        all
  person.split         pyramid  -        -         -        all
  phone.get            account  account  account   account  account
  phone.share          account  account  account   account  account
  player.add           pyramid  teams    -         -        all
  player.approve       pyramid  -        -         -        all
  player.delete        pyramid  teams    -         -        all
  player.register      pyramid  teams    -         -        all
  player.suspend       pyramid  -        -         -        all
  player.update        pyramid  teams    -         -        all
  pyramid.create       pyramid  -        -         -        all
  pyramid.delete       pyramid  -        -         -        all
  pyramid.describe     all      all      all       all      all
  pyramid.get          all      all      all       all      all
  pyramid.update       pyramid  -        -         -        all
  referee.answer       pyramid  account  account   account  all
  referee.appoint      pyramid  -        -         -        all
  referee.get          pyramid  account  account   account  all
  report.drop          pyramid  -        -         -        all
  result.correct       pyramid  -        -         -        all
  result.create        pyramid  -        -         -        all
  result.report        pyramid  teams    -         -        all
  result.withdraw      pyramid  -        -         -        all
  retention.extend     pyramid  -        -         -        all
  retention.get        pyramid  -        -         -        all
  retention.set        pyramid  -        -         -        all
  rollover.choices     pyramid  -        -         -        all
  rollover.confirm     pyramid  -        -         -        all
  rollover.preview     pyramid  -        -         -        all
  rollover.undo        pyramid  -        -         -        all
  teamdecision.make    pyramid  -        -         -        all
  teamdecision.preview pyramid  -        -         -        all
  teamdecision.undo    pyramid  -        -         -        all
  schedule.change      pyramid  -        -         -        all
  schedule.draft       pyramid  -        -         -        all
  schedule.rearrange   pyramid  -        -         -        all
  schedule.undo        pyramid  -        -         -        all
  season.close         pyramid  -        -         -        all
  season.next          pyramid  -        -         -        all
  season.remove        pyramid  -        -         -        all
  season.reopen        pyramid  -        -         -        all
  season.restore       pyramid  -        -         -        all
  season.update        pyramid  -        -         -        all
  edition.get          all      all      all       all      all
  entry.approve        pyramid  -        -         -        all
  entry.list           pyramid  -        -         -        all
  entry.reject         pyramid  -        -         -        all
  entryform.remove     pyramid  -        -         -        all
  entryform.save       pyramid  -        -         -        all
  renewal.answer       pyramid  teams    -         -        all
  renewal.list         pyramid  league   -         -        all
  signup.list          -        -        -         -        all
  site.get             all      all      all       all      all
  site.update          pyramid  -        -         -        all
  sponsor.remove       pyramid  -        -         -        all
  sponsor.accept       pyramid  teams    -         -        all
  sponsor.create       pyramid  -        -         -        all
  sponsor.list         all      all      all       all      all
  sponsor.propose      pyramid  -        sponsors  -        all
  sponsor.update       pyramid  -        sponsors  -        all
  stats.get            all      all      all       all      all
  table.adjust         pyramid  -        -         -        all
  team.alias           pyramid  -        -         -        all
  team.carried         pyramid  -        -         -        all
  team.create          pyramid  -        -         -        all
  team.duplicates      pyramid  teams    -         -        all
  team.fine            pyramid  -        -         -        all
  team.get             all      all      all       all      all
  team.list            all      all      all       all      all
  team.merge           pyramid  -        -         -        all
  team.move            pyramid  -        -         -        all
  team.update          pyramid  teams    -         -        all
  team.withdraw        pyramid  -        -         -        all
  text.strike          pyramid  -        -         -        all
  token.revoke         pyramid  account  account   account  all
  transfer.accept      pyramid  teams    -         -        all
  transfer.decline     pyramid  teams    -         -        all
  transfer.get         all      all      all       all      all
  transfer.in          pyramid  teams    -         -        all
  transfer.list        all      all      all       all      all
  transfer.out         pyramid  teams    -         -        all
  transfer.propose     pyramid  teams    -         -        all
  usage.get            pyramid  -        -         -        all
  usage.list           -        -        -         -        all
  youth.get            pyramid  -        -         -        all
`);

/** The same where the league sends mail: this one does not, and has no such operations. */
const mailRights = rowsOf(`
  account.setmail      pyramid  account  account   account  all
  mail.get             pyramid  -        -         -        all
  mail.remind          pyramid  -        -         -        all
  mail.repeat          pyramid  -        -         -        all
`);

/** What is no message of the catalogue. "none" is for administrators who belong to no pyramid. */
const ownRights = rowsOf(`
  account.list         all      all      -         -        all
  cluster.actors       none     -        -         -        all
  cluster.dead-letters none     -        -         -        all
  cluster.flows        none     -        -         -        all
  cluster.history      none     -        -         -        all
  cluster.nodes        none     -        -         -        all
  cluster.partitions   none     -        -         -        all
  cluster.state        none     -        -         -        all
  cluster.supervisors  none     -        -         -        all
  cluster.top          none     -        -         -        all
  cluster.views        none     -        -         -        all
  cluster.workflows    none     -        -         -        all
  events.follow        all      all      all       all      all
  factor.confirm       account  account  account   account  account
  fixtures.csv         all      all      all       all      all
  fixtures.ics         all      all      all       all      all
  fixtures.xlsx        all      all      all       all      all
  flow.get             all      all      all       all      all
  home.get             all      all      all       all      all
  league.join          pyramid  -        -         -        all
  league.list          all      all      all       all      all
  league.separate      pyramid  -        -         -        all
  link.create          league   league   league    league   league
  link.revoke          all      all      all       all      all
  money.export         pyramid  -        -         -        all
  person.erase         pyramid  -        -         -        all
  person.export        pyramid  -        -         -        all
  person.export.html   pyramid  -        -         -        all
  positions.get        all      all      all       all      all
  results.csv          all      all      all       all      all
  season.ics           all      all      all       all      all
  league.download      pyramid  -        -         -        all
  league.load          none     -        -         -        all
  season.import        pyramid  -        -         -        all
  subscriptions.acknowledge league league league  league   league
  subscriptions.create league league league  league   league
  subscriptions.delete league league league  league   league
  subscriptions.events league league league  league   league
  subscriptions.get league league league  league   league
  subscriptions.list league league league  league   league
  subscriptions.replay league league league  league   league
  table.csv            all      all      all       all      all
  table.xlsx           all      all      all       all      all
  webhooks.create      pyramid  -        -         -        all
  webhooks.delete      pyramid  -        -         -        all
  webhooks.get         pyramid  -        -         -        all
  webhooks.list        pyramid  -        -         -        all
  webhooks.replay      pyramid  -        -         -        all
  webhooks.secret      pyramid  -        -         -        all
  webhooks.test        pyramid  -        -         -        all
  webhooks.update      pyramid  -        -         -        all
  team.ics             all      all      all       all      all
`);

/** They need no token: a password or an invitation is in the body. */
const openMessages = ['account.activate', 'token.issue'];
/** What else is open, and what is answered when there is an account and nothing is sent. */
const withoutToken = { 'first-account.create': 400, 'first-account.get': 200, 'legal.read': 200, 'team-link.get': 401, 'team-link.ics': 401, 'sign-in': 400 };
Object.assign(withoutToken, { 'entry.forms': 200, 'entry.send': 400, 'entry.check': 400, 'entry.confirm': 400, 'entry.withdraw': 400 });
Object.assign(withoutToken, { 'alerts.key': 200, 'alerts.subscribe': 400, 'alerts.cancel': 400 });
const open = [...openMessages, ...Object.keys(withoutToken)];

function rowsOf(text) {
  const rows = text
    .trim()
    .split('\n')
    .map(x => x.trim().split(/\s+/));
  return new Map(
    rows.map(([name, ...cells]) => [name, Object.fromEntries(cells.map((x, i) => [roles[i], x]))])
  );
}

const password = 'correct horse';
const season = '2022-23';
const windows = [{ name: 'always', from: '01-01', to: '12-31' }];
const callers = [
  { account: 'boss', role: 'operator', pyramid: '' },
  { account: 'chief', role: 'administrator', pyramid: '', is: 'LEAGUE_ADMINISTRATOR' },
  { account: 'en/admin', role: 'administrator', pyramid: 'en', is: 'LEAGUE_ADMINISTRATOR' },
  { account: 'en/owner', role: 'owner', pyramid: 'en', is: 'TEAM_OWNER', teams: ['a1'] },
  { account: 'en/backer', role: 'sponsor', pyramid: 'en', is: 'SPONSOR', sponsors: ['acme'] },
  { account: 'en/viewer', role: 'viewer', pyramid: 'en', is: 'VIEWER' }
];

/** What an operation is about. `someone` is an account that is made, changed and invited. */
const english = { pyramid: 'en', league: 'en.1', season, someone: 'en/somebody' };
const scopes = caller => ({
  own: { ...english, team: 'a1', sponsor: 'acme', account: caller.account },
  'a neighbour': { ...english, team: 'a2', sponsor: 'beta', account: 'en/somebody' },
  'another pyramid': {
    pyramid: 'fr',
    league: 'fr.1',
    season,
    team: 'f1',
    sponsor: 'gallia',
    account: 'fr/somebody',
    someone: 'fr/somebody'
  },
  'no pyramid': { account: 'loner', someone: 'loner' }
});

const cluster = new RealCluster({
  name: 'roles',
  front: 'limits {\n    requests-per-second = 100000\n    burst = 100000\n  }'
});
let operations;
let matches;
/** A match of each team, by its number. */
const matchOf = {};
let sent = 0;

async function ask(method, target, { token, body } = {}) {
  const headers = {};
  if (token) headers.authorization = `Bearer ${token}`;
  if (body) headers['content-type'] = 'application/json';
  const options = { method, headers, body: body && JSON.stringify(body) };
  const response = await fetch(cluster.base(1) + target, options);
  // What goes on is not waited for.
  if (response.headers.get('content-type') === 'text/event-stream') {
    await response.body.cancel();
    return { status: response.status, headers: response.headers };
  }
  const text = await response.text();
  const isJson = /json/.test(response.headers.get('content-type') ?? '');
  return {
    status: response.status,
    headers: response.headers,
    body: isJson ? JSON.parse(text) : text
  };
}

async function asBoss(method, target, body) {
  const out = await ask(method, target, { token: callers[0].token, body });
  assert.ok(out.status < 300, `${method} ${target}: ${JSON.stringify(out.body)}`);
  return out.body;
}

const accountPath = (account, rest = '') => `/v1/accounts/${encodeURIComponent(account)}${rest}`;

async function logIn(account, lifetime_ms = longTokenMs) {
  const out = await ask('POST', accountPath(account, '/tokens'), {
    body: { password, lifetime_ms }
  });
  assert.equal(out.status, 200, JSON.stringify(out.body));
  return out.body;
}

async function makeAccount({ account, is, teams, sponsors }) {
  const body = { account, name: account, role: is, teams, sponsors };
  const { invitation_code: invitation } = await asBoss('POST', '/v1/accounts', body);
  const first = { body: { invitation, password } };
  await ask('POST', accountPath(account, '/activation'), first);
}

async function makeLeague(league, teams, sponsors) {
  const at = `/v1/leagues/${league}`;
  for (const team of teams) {
    const squad = [7, 8, 9].map(x => ({ name: `${team} ${x}`, position: 'MF', shirt_number: x }));
    await asBoss('POST', `${at}/teams`, { team, name: team.toUpperCase(), squad });
  }
  for (const sponsor of sponsors) {
    const amount_per_season = { minor_units: 100, currency: 'EUR' };
    await asBoss('POST', `${at}/sponsors`, { sponsor, name: sponsor, amount_per_season });
  }
  await asBoss('PUT', `${at}/rules`, { rules: { windows } });
  await asBoss('POST', `${at}/seasons/${season}/fixtures`, fixtureList(teams));
}

const fixtureList = teams => ({
  league_name: 'A League',
  teams: teams.map(team => ({ team, name: team.toUpperCase() })),
  start: '2022-08-06',
  end: '2023-05-28',
  rules: { rule_set: 'england', tier: 1, start_year: 2022 }
});

/** The body of an operation; `n` makes it another one each time. */
function bodyOf(name, scope, n) {
  const match = matches[scope.pyramid];
  const player = { name: `Player ${n}`, position: 'FW', shirt_number: 10 + (n % 90) };
  const result = { number: match?.number, home: match?.home, away: match?.away, score: { home: 1, away: 1 } };
  const bodies = {
    'account.activate': {},
    'account.create': { account: `${scope.someone}${n}`, name: 'New', role: 'VIEWER' },
    'account.invite': {},
    'account.addfactor': { password, key: '', code: '' },
    'account.removefactor': { password, code: '' },
    'factor.confirm': { code: '' },
    'account.setpassword': { password, new_password: password },
    'account.update': { name: `Name ${n}` },
    'availability.set': { unavailable: [{ start: `2023-01-${10 + (n % 20)}` }] },
    'calendar.set': {
      calendar: { start: '2022-08-06', end: '2023-05-28', days: [{ weekday: 6 }] }
    },
    'bank.preview': { currency: 'EUR', file: btoa('Date,Amount\n2022-08-01,5.00\n') },
    'charge.create': { all_teams: true, title: 'Fee', amount: { minor_units: n, currency: 'EUR' } },
    'charge.reduce': { team: scope.team },
    'fine.decide': {},
    'money.configure': { settings: { payment_days: n % 100 } },
    'money.close': { date: new Date(Date.UTC(1950, 0, n)).toISOString().slice(0, 10) },
    'money.open': {},
    'money.renumber': {},
    'money.undo': { batch: 999_999 },
    'money.remind': {},
    'money.reverse': {},
    'payment.record': { payments: [{ team: scope.team, amount: { minor_units: n, currency: 'EUR' } }] },
    'club.create': { club: `club-${n}`, name: `Club ${n}` },
    'cluster.effects.fail': { kind: 'team', key: 'en/a1', call: 1 },
    'cup.create': { league_name: 'A Cup', teams: fixtureList(['c1', 'c2', 'c3', 'c4']).teams },
    'cup.draw': {},
    'cup.update': { format: { third_place: n % 2 === 0 } },
    'cup.updateround': { round: { name: `Round ${n}` } },
    'club.update': { name: `Club ${n}` },
    'fixtures.change': { matches: [{ number: 1, time: `15:${10 + (n % 50)}` }] },
    'ground.create': { name: `Ground ${n}` },
    'ground.update': { ground: { address: `${n} Mill Lane` } },
    // Joining another league takes the right to administer that one too.
    'league.join': { joining: scope.league },
    'pyramid.update': { settings: { name: `Name ${n}` } },
    'schedule.change': {
      divisions: [{ league: scope.league, matches: [{ number: 1, time: `16:${10 + (n % 50)}` }] }]
    },
    'decision.undo': { number: match?.number },
    'desk.update': {
      rules: {
        one_report_hours: 24 + (n % 9),
        line_ups: true,
        cards: true,
        registration: true,
        referees: true
      }
    },
    'fixture.answer': { granted: false },
    'fixture.consent': { team: scope.team, agrees: true },
    'fixture.request': { team: scope.team, number: matchOf[scope.team], ground: `Ground ${n}` },
    'fixture.add': { home: match?.home, away: match?.away, date: '2023-05-01' },
    'fixture.remove': {},
    'fixture.update': { date: `2023-01-${10 + (n % 20)}` },
    'fixturelist.draft': { wishes: 'teams: Oak, Yew\nfrom: 2029-09-01', seconds: 1 },
    'fixturelist.generate': fixtureList(['x1', 'x2', 'x3', 'x4']),
    'ground.close': { days: [{ from: '2022-12-24', reason: `Reason ${n}` }] },
    'league.reserve': { attempt: 'first' },
    'league.update': { squad_max: 40 + (n % 20) },
    'league.configure': { rules: { squad_max: 40 + (n % 20), windows } },
    'lineup.report': { team: scope.team, number: matchOf[scope.team], players: [{ name: 'Ann' }] },
    'match.report': { number: match?.number, account: scope.account, text: `Text ${n}` },
    // These are sent as a referee. tests/league/matches/match_day_test.mjs sends them for teams.
    'live.record': { number: match?.number, account: scope.account, entry: { id: n, kind: 'KICK_OFF' } },
    'live.remove': { number: match?.number, account: scope.account, entry: n },
    'phone.share': { phone: `07700 900${n}` },
    'link.create': { name: `Link ${n}`, league: scope.league },
    'note.acknowledge': {},
    'notice.post': { title: `Notice ${n}`, on_home_page: true },
    'notice.update': { text: `Text ${n}` },
    'legal.update': { legal_notice: `Text ${n}` },
    'person.distinguish': { person: 'ann', other: `bea-${n}` },
    'person.merge': { person: `ann-${n}`, other: `anna-${n}` },
    'person.split': { ids: ['anna'] },
    'person.hide': { name: `Somebody ${n}`, team: scope.team },
    'text.strike': { text: `Struck ${n}` },
    'player.add': { player },
    'player.approve': { team: scope.team, approved: true },
    'player.register': { team: scope.team, players: [{ player: `${scope.team}.1`, name: 'Ann' }] },
    'player.suspend': { team: scope.team, name: 'Ann', matches: 1 + (n % 9) },
    'referee.answer': { account: scope.account, accepts: true },
    'referee.appoint': { account: `${scope.pyramid}/somebody`, name: 'Somebody' },
    'player.update': { player: { name: `Other ${n}` } },
    'pyramid.create': {
      pyramid: scope.pyramid,
      name: 'A Pyramid',
      tiers: [
        { league: `${scope.pyramid}.1`, name: 'One', teams: fixtureList(['y1', 'y2']).teams }
      ],
      rule_set: 'england',
      first_year: 2030,
      start: '08-06',
      end: '05-28'
    },
    'pyramid.delete': { confirm: scope.pyramid },
    'hosting.setquotas': { quotas: { teams: 1000 } },
    'hosting.suspend': { reason: 'Spam' },
    'retention.extend': { person: 'nobody', months: 12 },
    'retention.set': { months: 120 },
    'result.correct': { ...result, score: { home: 2, away: n % 9 } },
    'result.create': result,
    'result.report': { team: scope.team, number: matchOf[scope.team], score: { home: 1, away: 1 } },
    'result.withdraw': {},
    'season.close': { how: 'WITHOUT_RESULT' },
    'season.next': {},
    'season.reopen': {},
    'season.update': { league_name: `Name ${n}` },
    'season.import': {
      name: `${scope.pyramid} 2010/11`,
      matches: [
        { date: '2010-08-06', team1: 'Oak', team2: 'Yew' },
        { date: '2010-08-13', team1: 'Yew', team2: 'Oak' }
      ]
    },
    'sponsor.accept': { team: scope.team, terms: {} },
    'sponsor.propose': { terms: { amount_per_season: { minor_units: 1, currency: 'EUR' } } },
    'sponsor.create': {
      sponsor: `sponsor-${n}`,
      name: 'New',
      amount_per_season: { minor_units: 1, currency: 'EUR' }
    },
    'sponsor.update': { name: `Name ${n}` },
    'import.record': { import: `import-${n}` },
    'interpretation.save': { statements: [{ parameter: 'column', subject: `#${n}`, value: 'home' }] },
    'site.update': { colour: `#0000${10 + (n % 90)}` },
    'table.adjust': { team: scope.team, points: -1 },
    'team.alias': { add: [`Name ${n}`] },
    'team.fine': { amount: { minor_units: 1 + (n % 9), currency: 'EUR' } },
    'team.create': { team: `team-${n}`, name: 'New' },
    'team.merge': { team: scope.team, duplicate: 'x9' },
    'team.update': { stadium: `Stadium ${n}` },
    'team.withdraw': { team: scope.team },
    'token.issue': {},
    'transfer.in': { player },
    'transfer.out': { shirt_number: 8 },
    'transfer.accept': {},
    'transfer.propose': { with: 'somebody', player: 'nobody' }
  };
  return bodies[name];
}

/** Sends an operation about something. */
async function send(operation, scope, token) {
  const n = ++sent;
  // Accounts are changed and invited that nobody acts for: the others go on with their passwords.
  const isOfSomeone = ['account.invite', 'account.update'].includes(operation.name);
  const isNewSeason = /^(fixturelist\.(draft|generate)|season\.remove)$/.test(operation.name);
  const values = {
    ...scope,
    account: isOfSomeone ? scope.someone : scope.account,
    ...(operation.name === 'league.reserve' && { league: `${scope.pyramid}.9` }),
    ...(operation.name.startsWith('cup.') && { league: `${scope.pyramid}.101` }),
    stage: 1,
    season: isNewSeason ? '2029-30' : scope.season,
    token: callers.find(x => x.account === scope.account)?.spare ?? '0'.repeat(32),
    shirt_number: operation.name === 'player.delete' ? 9 : 7,
    number: operation.name === 'fixture.remove' ? 12 : 1,
    request: 1,
    transfer: 'nothing',
    proposal: 'nothing',
    date: '2022-08-06',
    person: 999999,
    notice: 1,
    form: 1,
    application: 'nothing',
    entry: 1,
    id: 'nothing',
    link: 'nothing',
    club: 'oak',
    ground_id: 'park',
    change: 999999,
    decision: 999999,
    joined: 'nowhere',
    name: 'nothing'
  };
  const target = operation.path.replace(/{(\w+)}/g, (_, name) => encodeURIComponent(values[name]));
  const queries = {
    'cluster.history': '?address=team-manager/en',
    'cluster.state': '?address=team-manager/en',
    'desk.get': `?team=${scope.team}`,
    'link.list': `?league=${scope.league}`,
    'season.import': `?file=2010-11/en.1.json&into=${scope.pyramid}`
  };
  const ofTenant = /^\/v1\/(subscriptions|webhooks)/.test(operation.path) ? `?tenant=${scope.pyramid}` : '';
  const query = queries[operation.name] ?? ofTenant;
  const body = bodyOf(operation.name, scope, n);
  return ask(operation.method, target + query, { token, body });
}

/** Whether an account may do an operation about something. */
function isAllowed(name, caller, scope) {
  const about = (rights.get(name) ?? ownRights.get(name))[caller.role];
  const isOwnPyramid = scope.pyramid === caller.pyramid;
  switch (about) {
    case 'all': {
      // A pyramid shows itself to its own accounts, unless it wants to show itself to others.
      const { path: where } = operations.find(x => x.name === name);
      return !/{(league|pyramid)}/.test(where) || caller.pyramid === '' || isOwnPyramid;
    }
    case 'league':
      return caller.pyramid === '' || isOwnPyramid;
    case 'none':
      return caller.pyramid === '';
    case 'pyramid': {
      if (scope.account === caller.account) return true;
      // Accounts of no pyramid are made and changed by operators, but for one's own.
      if (scope.pyramid === undefined) return caller.pyramid === '' && name === 'account.get';
      return caller.pyramid === '' || isOwnPyramid;
    }
    case 'teams':
      return isOwnPyramid && caller.teams.includes(scope.team);
    case 'sponsors':
      return isOwnPyramid && caller.sponsors.includes(scope.sponsor);
    case 'either':
    case 'account':
      return scope.account === caller.account;
    default:
      return false;
  }
}

/** Every operation, caller and thing that it may be about, but for the open ones. */
function* everyCase() {
  for (const operation of operations)
    for (const caller of callers)
      for (const [what, scope] of Object.entries(scopes(caller))) {
        const isOfAccount =
          /^(account|phone)\./.test(operation.name) || operation.name === 'token.revoke';
        if (open.includes(operation.name) || (what === 'no pyramid' && !isOfAccount)) continue;
        yield {
          operation,
          caller,
          what,
          scope,
          title: `${operation.name} of ${what} by ${caller.account}`
        };
      }
}

/** How many records every entity has. */
async function everyPosition() {
  // An answer is given again for half a second.
  await pause(600);
  const { actors, next } = await asBoss('GET', '/v1/cluster/actors?limit=1000');
  assert.equal(next, null);
  // Who was only asked has none.
  return Object.fromEntries(
    actors.filter(x => x.position > 0).map(x => [x.address, x.position])
  );
}

before(
  async () => {
    await cluster.start(1);
    await cluster.account('boss', 'operator', password);
    callers[0].token = (await logIn('boss')).token;
    const document = await (await fetch(cluster.base(1) + '/openapi.json')).json();
    operations = operationsOf(document);
    await makeLeague('en.1', ['a1', 'a2', 'a3', 'a4'], ['acme', 'beta']);
    await makeLeague('fr.1', ['f1', 'f2', 'f3', 'f4'], ['gallia']);
    await asBoss('POST', '/v1/pyramids/en/clubs', { name: 'Oak' });
    await asBoss('POST', '/v1/pyramids/en/grounds', { name: 'Park' });
    for (const account of ['en/somebody', 'fr/somebody', 'loner'])
      await asBoss('POST', '/v1/accounts', { account, name: 'Somebody', role: 'VIEWER' });
    for (const caller of callers) {
      if (caller.is) await makeAccount(caller);
      caller.token = (await logIn(caller.account)).token;
      caller.spare = (await logIn(caller.account)).id;
    }
    matches = {};
    for (const pyramid of ['en', 'fr']) {
      const at = `/v1/leagues/${pyramid}.1/seasons/${season}/fixtures`;
      const read = async () => (await ask('GET', at, { token: callers[0].token })).body.fixtures;
      const all = await eventually(read, `the fixtures of ${pyramid}`);
      matches[pyramid] = all[0];
      for (const x of [...all].reverse()) matchOf[x.home] = x.number;
    }
    const running = async () => (await asBoss('GET', '/v1/cluster/flows?state=running')).flows;
    await eventually(
      async () => (await running()).length === 0,
      'everything to come to rest',
      60000
    );
  },
  { timeout: 180000 }
);

after(() => cluster.stop());

test('the table has the operations of the document, and says which are open', () => {
  const named = [...rights.keys(), ...ownRights.keys(), ...open];
  assert.deepEqual(named.sort(), operations.map(x => x.name).sort());
  for (const { name, said } of operations)
    assert.deepEqual(said.security, open.includes(name) ? [] : [{ token: [] }], name);
});

test('the table is the one in docs/reference/catalogue.md', () => {
  const source = process.env.TOUCHLINE_SOURCE_DIR;
  const text = readFileSync(path.join(source, 'docs/reference/catalogue.md'), 'utf8');
  const [, section] = text.split('## Who may send what');
  const row = /^\| `([\w.]+)` \| `[A-Z]+ [^`]+` \|(.*)\|$/gm;
  const found = [...section.split('\n## ')[0].matchAll(row)].map(([, name, cells]) => [
    name,
    cells.split('|').map(x => x.trim())
  ]);
  const expected = [...rights, ...mailRights].map(([name, of]) => [name, roles.map(x => words[of[x]])]);
  for (const name of openMessages) expected.push([name, ['', '', '', '', '']]);
  const sorted = rows => rows.sort(([a], [b]) => (a < b ? -1 : 1));
  assert.deepEqual(sorted(found), sorted(expected));
  assert.match(section, /League administrator \| Club official \| Sponsor \| Viewer \| Operator \|/);
});

// -- what is refused ------------------------------------------------------------------------------

/** Sends what is to be refused: no entity of the cluster has a record more than before. */
async function refuse(sendAll) {
  const positions = await everyPosition();
  await sendAll();
  assert.deepEqual(await everyPosition(), positions);
}

/** Tokens that are good for nothing. */
async function badTokens() {
  const suspended = 'en/suspended';
  await makeAccount({ account: suspended, is: 'LEAGUE_ADMINISTRATOR' });
  const { token: ofSuspended } = await logIn(suspended);
  await asBoss('PATCH', accountPath(suspended), { suspended: true });
  const revoked = await logIn('boss');
  await asBoss('DELETE', accountPath('boss', `/tokens/${revoked.id}`));
  const [content, signature] = callers[0].token.split('.');
  const changed = (signature[0] === 'A' ? 'B' : 'A') + signature.slice(1);
  return {
    none: undefined,
    nonsense: 'nonsense',
    'one that is forged': `${content}.${changed}`,
    'one that expired': (await logIn('boss', 1)).token,
    'one that was revoked': revoked.token,
    'one of who is suspended': ofSuspended
  };
}

test('without a good token all is refused and nothing changes', async () => {
  const bad = await badTokens();
  const { own } = scopes(callers[0]);
  await refuse(async () => {
    for (const [what, token] of Object.entries(bad))
      for (const operation of operations) {
        const { status, headers, body } = await send(operation, own, token);
        const title = `${operation.name} with ${what}: ${JSON.stringify(body)}`;
        if (open.includes(operation.name)) {
          assert.equal(status, withoutToken[operation.name] ?? 422, title);
          continue;
        }
        assert.deepEqual([status, body.code], [401, 'unauthenticated'], title);
        assert.match(headers.get('www-authenticate'), /^Bearer/, title);
      }
  });
});

test('every role is refused the rest, and nothing changes', async () => {
  const cases = [...everyCase()].filter(x => !isAllowed(x.operation.name, x.caller, x.scope));
  assert.ok(cases.length > 200, `${cases.length}`);
  await refuse(async () => {
    for (const { operation, caller, scope, title } of cases) {
      const { status, body } = await send(operation, scope, caller.token);
      const what = `${title}: ${JSON.stringify(body)}`;
      assert.deepEqual([status, body?.code], [403, 'forbidden'], what);
    }
  });
});

// -- what is not ----------------------------------------------------------------------------------

/** These need a second division or league, a subscription or a change to undo. Their own tests provide them. */
const needsMore = operation =>
  /\/(entries\/{application}|entry-forms|renewal$|joined-leagues|money\/reversals|rollover|second-factor|team-decisions|team-moves|restorations|subscriptions|webhooks|changes\/{change})|^\/v1\/pyramids\/.*\/draft$/.test(operation.path);

/** The routes about people read a whole league and share one check, so most are sent once. */
const isRepeatedScan = ({ operation, caller, what }) =>
  /\/people\/(search|{person})/.test(operation.path) && (caller.account !== 'en/admin' || what !== 'own');

test('every role may do what is for it', async () => {
  // Deleting would take the callers' own accounts away. tests/league/people/account_deletion_test.mjs has it.
  const cases = [...everyCase()].filter(
    x => x.operation.name !== 'account.delete' && !isRepeatedScan(x) && isAllowed(x.operation.name, x.caller, x.scope)
  );
  assert.ok(cases.length > 400, `${cases.length}`);
  // A result is corrected and taken back after it was recorded, nothing is decided about a season
  // that is over, and a new password makes the tokens void.
  const last = [
    'notice.post',
    'notice.update',
    'notice.remove',
    'cup.create',
    'cup.update',
    'cup.updateround',
    'cup.draw',
    'cup.get',
    'cup.forecast',
    'cup.canceldraw',
    'lineup.report',
    'match.report',
    'player.approve',
    'player.register',
    'player.suspend',
    'referee.appoint',
    'referee.answer',
    'fixturelist.generate',
    'season.remove',
    'fixture.request',
    'fixture.consent',
    'fixture.answer',
    'result.create',
    'result.correct',
    'result.withdraw',
    'decision.undo',
    'fixture.remove',
    'sponsor.remove',
    'table.adjust',
    'team.withdraw',
    'season.close',
    'season.reopen',
    'season.next',
    'pyramid.create',
    'pyramid.get',
    'pyramid.update',
    'club.remove',
    'ground.remove',
    'pyramid.delete',
    'deletion.cancel',
    'hosting.suspend',
    'hosting.resume',
    'account.setpassword'
  ];
  const place = x => last.indexOf(x.operation.name);
  for (const x of cases.sort((a, b) => place(a) - place(b))) {
    const { status, body } = await send(x.operation, x.scope, x.caller.token);
    const title = `${x.title}: ${status} ${JSON.stringify(body)}`;
    assert.ok(![401, 403, 405, 429].includes(status) && status < 500, title);
    // What others were refused is done for whom it is for, unless there is nothing to read, no club
    // that is there twice, no season that is over, no request of another club, no match to referee, no
    // crest, no pending call, no file to load and nobody who is hidden.
    const isNothing = /{person}|{(transfer|id|proposal|link)}$|\/(acceptance|consent|crest|effects\/fail|extensions|league-data|live-entries|live-removals|match-reports|merges|splits|next|referee\/answer)$/.test(x.operation.path);
    if (x.caller.role === 'operator' && x.what === 'own' && !isNothing && !needsMore(x.operation))
      assert.ok(status < 300, title);
  }
});
