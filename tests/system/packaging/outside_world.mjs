// The servers that Touchline calls, inside a test's own network: DNS for *.example.org, and HTTPS and SMTP with a
// private certificate authority. Also the checks that the archive and the image share.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import { MailServer } from '../../support/mail/mail_server.mjs';
import { program } from './packed.mjs';
import { Process, work } from './sealed_root.mjs';

/** Not 127.0.0.1, which resolvers ask by default. */
export const resolvConf = 'nameserver 127.0.0.54\n';

/** `addresses` maps domains to IP addresses. */
export function startDns(addresses) {
  const alone = ['--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--bind-interfaces'];
  const records = Object.entries(addresses).flatMap(([name, ip]) => [`--address=/${name}/${ip}`, `--local=/${name}/`]);
  return new Process(['/usr/sbin/dnsmasq', ...alone, '--listen-address=127.0.0.54', ...records]).prints(/started/);
}

/** Returns the paths of a new authority, and of a certificate and key for `host`. */
export function certificateFor(host) {
  const folder = path.join(work, host);
  execFileSync(program, ['certs', '--out', folder, '--nodes', '1', '--hosts', host]);
  return ['ca.pem', 'node-1.pem', 'node-1.key'].map(x => path.join(folder, x));
}

/** Returns a function that sends requests to the server on port 8080, and expects them to succeed. */
export const clientWith = token => async (method, target, body) => {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(`http://127.0.0.1:8080${target}`, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${target}: ${text}`);
  return text.startsWith('{') ? JSON.parse(text) : text;
};

export const ada = { account: 'ada', password: 'correct horse battery' };

/** Creates the first account with the link that a server prints, and returns its client. */
export async function firstAccount(server) {
  const [, code] = await server.prints(/#\/first\/([\w-]+)\s/);
  await server.ready();
  return clientWith((await clientWith()('POST', '/v1/first-account', { ...ada, name: 'Ada', code })).token);
}

async function checkSummerTime(api) {
  const settings = { name: 'Vale League', time_zone: 'Europe/Berlin' };
  await api('PATCH', '/v1/pyramids/vale', { settings, divisions: [{ name: 'One', tier: 1 }] });
  const [start, end] = ['2026-10-18', '2026-10-25'];
  const fixtures = '/v1/leagues/vale.1/seasons/2026-27/fixtures';
  const teams = ['ash', 'elm'].map(team => ({ team, name: team }));
  await api('POST', fixtures, { league_name: 'One', teams, start, end });
  for (const [i, date] of [start, end].entries()) await api('PATCH', `${fixtures}/${i + 1}`, { date, time: '10:30' });
  const starts = (await api('GET', `${fixtures}.ics`)).match(/DTSTART.*/g);
  assert.deepEqual(starts, ['DTSTART:20261018T083000Z', 'DTSTART:20261025T093000Z']);
}

export class OutsideWorld {
  async start() {
    const host = 'services.example.org';
    const files = certificateFor(host);
    const [ca, cert, key] = files.map(x => fs.readFileSync(x, 'utf8'));
    this.ca = ca;
    await startDns({ [host]: '127.0.0.1' });
    this.mail = await MailServer.start(work, '--tls', ...files.slice(1));
    const emptyBucket = '<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>';
    this.requests = [];
    this.https = https.createServer({ cert, key }, (request, response) => {
      this.requests.push(request.url);
      response.end(emptyBucket);
    });
    await once(this.https.listen(443, '127.0.0.1'), 'listening');
    this.env = {
      AWS_ENDPOINT_URL: `https://${host}`,
      AWS_ACCESS_KEY_ID: 'test',
      AWS_SECRET_ACCESS_KEY: 'test',
      AWS_REGION: 'test',
      TOUCHLINE_FRONT_WEBHOOKS_HOSTS: host,
      TOUCHLINE_MAIL_SERVER: host,
      TOUCHLINE_MAIL_PORT: this.mail.port,
      TOUCHLINE_MAIL_FROM: 'league@example.org',
      TOUCHLINE_MAIL_ADDRESS: 'https://league.example.org',
      TOUCHLINE_MAIL_ALERTS_TO: 'ops@example.org'
    };
  }

  stop() {
    this.mail?.stop();
    this.https?.close();
  }

  /** Whether the program in `root` accepts the bucket's certificate. */
  async isTrustedBy(root) {
    this.requests = [];
    const listing = root.start(['touchline', 'backup', 'list', 's3://bucket/league'], { env: this.env });
    await listing.ended;
    if (this.requests.some(x => x.startsWith('/bucket'))) return true;
    assert.match(listing.text, /Set AWS_CA_BUNDLE/);
    return false;
  }

  /** Checks time zones, DNS and TLS. `server` is new, and runs in `root` with `env`. */
  async check(root, server) {
    const api = await firstAccount(server);
    await checkSummerTime(api);
    await api('POST', '/v1/webhooks', { name: 'app', url: 'https://services.example.org/hook' });
    const { status, error } = await api('POST', '/v1/webhooks/app/test', {});
    assert.deepEqual([status, error], [200, '']);
    assert.ok(await this.isTrustedBy(root));
    const before = this.mail.emails().length;
    await root.start(['touchline', 'alerts', 'test'], { env: this.env }).output();
    assert.equal(this.mail.emails()[before].encrypted, true);
  }
}
