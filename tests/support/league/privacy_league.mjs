// A youth league with a marker in every free-text field, and a reader of everything that a server
// publishes. tests/data/stored/2c41290-privacy.tar.xz is this league as release 0.2.0 stored it.
import assert from 'node:assert/strict';
import { inflateRawSync } from 'node:zlib';
import { eventually, longTokenMs, pause } from '../cluster/real_cluster.mjs';

export const password = 'a whole sentence here';
export const league = '/v1/leagues/u12';
export const season = `${league}/seasons/2024-25`;
const teams = ['ash', 'elm', 'fir', 'oak'];

/** HTTP requests to one server. */
export class Server {
  /** @param {string} base */
  constructor(base) {
    this.base = base;
    /** @type {Record<string, string>} */
    this.tokens = {};
  }

  /** `who` is an account; undefined for a visitor. */
  async ask(who, method, target, body) {
    const headers = who ? { authorization: `Bearer ${this.tokens[who]}` } : {};
    if (body) headers['content-type'] = 'application/json';
    for (;;) {
      const reply = await fetch(this.base + target, { method, headers, body: JSON.stringify(body) });
      const bytes = Buffer.from(await reply.arrayBuffer());
      if (reply.status !== 429) return { status: reply.status, text: textOf(bytes) };
      await pause(200);
    }
  }

  /** The JSON answer to a request that must succeed. */
  async must(who, method, target, body) {
    const { status, text } = await this.ask(who, method, target, body);
    assert.ok(status < 300, `${method} ${target}: ${status} ${text}`);
    return text ? JSON.parse(text) : {};
  }

  async signIn(account) {
    const body = { password, lifetime_ms: longTokenMs };
    const reply = await this.must(undefined, 'POST', accountPath(account, '/tokens'), body);
    this.tokens[account] = reply.token;
  }

  /** Activates an account with the code in an answer, and signs in. */
  async activate(account, { invitation_code }) {
    const body = { invitation: invitation_code, password };
    await this.must(undefined, 'POST', accountPath(account, '/activation'), body);
    await this.signIn(account);
  }

  /**
   * Reads every GET route of the OpenAPI document, and the pages with link previews.
   * @returns {Promise<Map<string, {status: number, text: string}>>} the replies by address
   */
  async readEverything(who, query = '') {
    const { paths } = await this.must(undefined, 'GET', '/openapi.json');
    const { closed = [] } = await this.must('op', 'GET', `${league}/transfers`);
    const values = {
      league: ['u12'],
      pyramid: ['u12'],
      season: ['2024-25'],
      team: teams,
      transfer: closed.map(x => x.transfer),
      id: closed.map(x => x.transfer),
      account: ['u12%2Fash', 'u12%2Freferee']
    };
    const pages = ['', '/fixtures', '/match/1', '/match/2', '/match/3', '/match/4', '/team/ash'];
    const targets = [
      ...Object.keys(paths)
        .filter(x => paths[x].get && x.startsWith('/v1/') && x !== '/v1/events')
        .flatMap(x => fill(x, values)),
      ...pages.map(x => `/league/u12/2024-25${x}`),
      '/league/u12',
      '/'
    ];
    const replies = new Map();
    for (const target of targets) replies.set(target, await this.ask(who, 'GET', target + query));
    return replies;
  }

  /** All live events that the logs still have, as one text. */
  async readEvents(who, query = '') {
    const headers = who ? { authorization: `Bearer ${this.tokens[who]}` } : {};
    const idsIn = text => [...text.matchAll(/^id: (.*)\n/gm)].map(x => x[1].split('.'));
    const read = async (more, isComplete) => {
      const stop = new AbortController();
      const options = { headers: { ...headers, ...more }, signal: stop.signal };
      const reply = await fetch(`${this.base}/v1/events${query}`, options);
      assert.equal(reply.status, 200);
      let text = '';
      for await (const chunk of reply.body.pipeThrough(new TextDecoderStream())) {
        text += chunk;
        if (isComplete(text)) break;
      }
      stop.abort();
      return text;
    };
    const [now] = idsIn(await read({}, text => idsIn(text).length > 0));
    const isNow = id => now.every((x, i) => parseInt(id[i], 36) >= parseInt(x, 36) || !x);
    const start = now.map(() => '0').join('.');
    return read({ 'last-event-id': start }, text => text.endsWith('\n\n') && idsIn(text).some(isNow));
  }
}

export const accountPath = (account, rest = '') =>
  `/v1/accounts/${encodeURIComponent(account)}${rest}`;

/** Every address that a path template gives with the values of its parameters. */
export function fill(template, values) {
  const name = /{(\w+)}/.exec(template)?.[1];
  if (!name) return [template];
  return (values[name] ?? ['1']).flatMap(x => fill(template.replace(`{${name}}`, x), values));
}

/** A body as text: the files of an XLSX workbook unpacked, the lines of a calendar unfolded. */
function textOf(bytes) {
  if (bytes.subarray(0, 2).toString() !== 'PK') return bytes.toString().replaceAll('\r\n ', '');
  let text = '';
  let entry = bytes.readUInt32LE(bytes.lastIndexOf('PK\x05\x06') + 16);
  while (bytes.readUInt32LE(entry) === 0x02014b50) {
    const file = bytes.readUInt32LE(entry + 42);
    const start = file + 30 + bytes.readUInt16LE(file + 26) + bytes.readUInt16LE(file + 28);
    const data = bytes.subarray(start, start + bytes.readUInt32LE(entry + 20));
    text += bytes.readUInt16LE(entry + 10) === 0 ? data : inflateRawSync(data);
    entry += [28, 30, 32].reduce((sum, at) => sum + bytes.readUInt16LE(entry + at), 46);
  }
  return text;
}

/** The roles of everybody but `op`, the operator. A club's account is created with its team. */
export const accounts = {
  'u12/admin': 'LEAGUE_ADMINISTRATOR',
  'u12/ash': null,
  'u12/elm': null,
  'u12/oak': null,
  'u12/referee': 'VIEWER',
  'pub/admin': 'LEAGUE_ADMINISTRATOR'
};

/**
 * Fills a server on which `op` is signed in. Markers begin with PRIVATE when only ash, elm and the
 * league may read them, and with PUBLIC when everybody may.
 * @param {Server} server
 * @returns {Promise<{calendar: string, handedOn: string}>} the keys of two links
 */
export async function fillLeague(server) {
  const op = (...request) => server.must('op', ...request);
  const windows = [{ name: 'Always', from: '01-01', to: '12-31' }];
  await op('PUT', `${league}/rules`, { rules: { windows } });
  const squads = {
    ash: ['Zofia Quillfeather', 'Wren Marlinspike', 'Ada Seen'],
    elm: ['Eli Seen'],
    fir: ['Zofia Quillfeather', 'Fay Seen'],
    oak: ['Otto Seen']
  };
  for (const team of teams) {
    const squad = squads[team].map((name, i) => ({ name, shirt_number: i + 1, position: 'FW' }));
    const stadium = `PUBLIC-stadium-${team}`;
    await op('POST', `${league}/teams`, { team, name: `Team ${team}`, stadium, squad });
  }
  const pairs = ['ash elm', 'elm ash', 'fir oak', 'ash fir', 'oak elm', 'oak ash', 'elm fir'];
  await op('POST', `${season}/fixtures`, {
    league_name: 'Valley Under 12',
    teams: teams.map(team => ({ team, name: `Team ${team}` })),
    fixtures: pairs.map((pair, i) => {
      const [home, away] = pair.split(' ');
      return { number: i + 1, date: `2024-09-1${i}`, home, away };
    })
  });
  for (const [account, role] of Object.entries(accounts)) {
    const made = role
      ? await op('POST', '/v1/accounts', { account, name: 'Somebody', role })
      : await op('POST', accountPath(account, '/invitations'), {});
    await server.activate(account, made);
  }
  await writeTexts(server);
  await transferAndHide(server);
  const link = async who => (await server.must(who, 'POST', '/v1/links', { name: 'Parents' })).key;
  const handedOn = await link('u12/oak');
  await server.activate('u12/oak', await op('POST', accountPath('u12/oak', '/invitations'), {}));
  return { calendar: await link('u12/ash'), handedOn };
}

async function writeTexts(server) {
  const as = who => (method, target, body) => server.must(who, method, season + target, body);
  const [admin, ash, elm, referee] = ['admin', 'ash', 'elm', 'referee'].map(x => as(`u12/${x}`));
  await admin('PATCH', '/desk', { rules: { line_ups: true, cards: true, referees: true } });
  const request = (number, reason) =>
    ash('POST', '/requests', { team: 'ash', number, date: `2024-10-0${number}`, reason });
  await request(1, 'PRIVATE-granted');
  await admin('POST', '/requests/1/answer', { granted: true, reason: 'PRIVATE-yes' });
  await request(2, 'PRIVATE-declined');
  await admin('POST', '/requests/2/answer', { granted: false, reason: 'PRIVATE-no' });
  await request(2, 'PRIVATE-open');
  await elm('POST', '/requests/3/consent', { team: 'elm', reason: 'PRIVATE-consent' });
  const days = [{ from: '2024-12-01', reason: 'PRIVATE-closed' }];
  await ash('PUT', '/teams/ash/closed-days', { days });
  const suspension = { team: 'ash', name: 'Ada Seen', matches: 1, reason: 'PRIVATE-suspended' };
  await admin('POST', '/suspensions', suspension);
  const fine = { amount: { minor_units: 500, currency: 'GBP' }, reason: 'PRIVATE-fine' };
  await server.must('u12/admin', 'POST', `${league}/teams/ash/fines`, fine);
  await admin('PUT', '/fixtures/7/referee', { account: 'u12/referee', name: 'Rex' });
  await referee('POST', '/fixtures/7/referee/answer', { account: 'u12/referee', accepts: true });
  const moved = { date: '2024-10-03', ground: 'PUBLIC-ground', reason: 'PUBLIC-moved' };
  await admin('PATCH', '/fixtures/3', moved);
  await admin('POST', '/adjustments', { team: 'oak', points: -1, reason: 'PUBLIC-deducted' });
}

/** Zofia is hidden by her new club, Wren by name before the transfer. fir has another Zofia. */
async function transferAndHide(server) {
  const admin = (...request) => server.must('u12/admin', ...request);
  const result = (number, home, away, goals) =>
    admin('POST', `${season}/results`, { number, score: { home, away }, goals });
  const zofia = 'Zofia Quillfeather';
  const wren = 'Wren Marlinspike';
  const hide = (team, person) =>
    server.must(`u12/${team}`, 'POST', `${league}/hidden-people`, { team, ...person });
  const players = [
    { player: 'ash.1', name: zofia },
    { player: 'ash.2', name: wren }
  ];
  await admin('POST', `${season}/line-ups`, { team: 'ash', number: 4, players });
  const goalsOf = team => [zofia, wren].map(player => ({ team, player, minute: 11 }));
  await result(4, 2, 1, [...goalsOf('ash'), { team: 'fir', player: zofia, minute: 77 }]);
  await hide('ash', { name: wren });
  for (const { name } of players) {
    const move = { from_team: 'ash', player: { name } };
    const { transfer } = await admin('POST', `${league}/teams/elm/transfers/in`, move);
    await eventually(
      async () => (await admin('GET', `${league}/transfers/${transfer}`)).state === 'COMPLETED',
      'the transfer is complete'
    );
  }
  await hide('elm', players[0]);
  await result(5, 0, 2, goalsOf('elm'));
}
