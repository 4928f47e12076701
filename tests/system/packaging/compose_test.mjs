// The Compose files, without a Docker engine. Docker Compose reads them, and this test starts what it describes: the
// image, and Debian's Caddy with the Caddyfile. Pebble stands in for Let's Encrypt.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { before, test } from 'node:test';
import { ada, certificateFor, resolvConf, startDns } from './outside_world.mjs';
import { source, version } from './packed.mjs';
import { PrintedLines } from './printed_lines.mjs';
import { Process, work } from './sealed_root.mjs';
import { UnpackedImage } from './unpacked_image.mjs';

const tools = path.join(process.env.TOUCHLINE_BINARY_DIR, 'release-tools/bin');
const site = 'https://league.example.org';
const addresses = { server: '172.18.0.2', 'league.example.org': '192.0.2.1', visitor: '198.51.100.7' };
const manual = new PrintedLines(['containers.md']);
const linesOf = (section, pattern) => manual.take('containers.md', section, pattern).map(x => x.text);
const image = new UnpackedImage();
let service, server, proxy, authorised;

// Compose prefers the environment to .env, and a CI machine may set these names.
for (const name of ['IMAGE', 'DOMAIN']) delete process.env[name];

const inWork = { cwd: work, encoding: 'utf8' };
const readCompose = () => spawnSync(path.join(tools, 'docker-compose'), ['config', '--format', 'json'], inWork);
const visit = (url, ...options) =>
  new Process(['curl', '-sSN', '--cacert', 'public-ca.pem', '--interface', addresses.visitor, ...options, url], inWork);
const statusOf = (url, ...options) => visit(url, '-o', '/dev/null', '-w', '%{http_code}', ...options).output();

/** Returns the Caddyfile options that choose this authority. */
async function startPebble() {
  const [ca, certificate, privateKey] = certificateFor('127.0.0.1');
  const listen = { listenAddress: '127.0.0.1:14000', managementListenAddress: '127.0.0.1:15000' };
  const config = { pebble: { ...listen, certificate, privateKey, httpPort: 80, tlsPort: 443 } };
  fs.writeFileSync(path.join(work, 'pebble.json'), JSON.stringify(config));
  const env = { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' };
  const pebble = new Process(['pebble', '-config', 'pebble.json'], { cwd: work, env });
  const fetches = (...words) => spawnSync('curl', ['--fail', '--cacert', ca, ...words], inWork).status === 0;
  await pebble.until(() => fetches('-o', 'public-ca.pem', 'https://127.0.0.1:15000/roots/0'));
  await pebble.until(() => fetches('https://127.0.0.1:14000/dir'));
  return `cert_issuer acme https://127.0.0.1:14000/dir {\ntrusted_roots ${ca}\n}\n`;
}

/** Writes .env as a section of the manual does, and returns the resulting services. */
function configure(section) {
  execFileSync('sh', ['-ec', linesOf(section, /\.env/).join('\n').replace('VERSION', version)], inWork);
  const { stdout, stderr } = readCompose();
  assert.equal(stderr, '');
  const { services } = JSON.parse(stdout);
  Object.assign(image.defaults.env, services.server.environment);
  return services;
}

async function startServer() {
  server = image.start(image.defaultCommand);
  await server.ready();
}

before(async () => {
  for (const x of Object.values(addresses)) execFileSync('ip', ['address', 'add', x, 'dev', 'lo']);
  await startDns(addresses);
  fs.writeFileSync(path.join(work, 'resolv.conf'), resolvConf);
  execFileSync('mount', ['--bind', path.join(work, 'resolv.conf'), '/etc/resolv.conf']);

  fs.cpSync(path.join(source, 'packaging/compose'), work, { recursive: true });
  const services = configure('One server with HTTPS');
  service = services.server;
  assert.equal(service.image, `localhost/touchline:${version}`);
  const writable = [...service.volumes.map(x => x.target), ...service.tmpfs];
  image.defaults.volumes = Object.fromEntries(writable.map(x => [x, image.newVolume(x)]));
  await startServer();

  const caddyfile = services.proxy.volumes.find(x => x.target === '/etc/caddy/Caddyfile').source;
  fs.writeFileSync(caddyfile, fs.readFileSync(caddyfile, 'utf8').replace(/^\{\n/m, `{\n${await startPebble()}`));
  proxy = new Process(['caddy', 'run', '--config', caddyfile], { env: { ...services.proxy.environment, HOME: work } });
  await proxy.until(async () => (await visit(`${site}/readyz`, '--fail').ended) === 0);
});

test('the logged link creates the first account, over HTTPS with an automatic certificate', async () => {
  const [, address, code] = await server.prints(/(http\S+)\/#\/first\/([\w-]+)\s/);
  assert.equal(address, site);
  const answer = await visit(
    `${site}/v1/first-account`,
    '--json',
    JSON.stringify({ ...ada, name: 'Ada', code })
  ).output();
  authorised = ['--oauth2-bearer', JSON.parse(answer).token];
  assert.equal(await visit('http://league.example.org/', '-w', '%{redirect_url}').output(), `${site}/`);
  assert.ok((await visit(`${site}/robots.txt`).output()).includes(`${site}/sitemap.xml`));
});

test("the server sees the visitor's address, whatever the visitor claims", async () => {
  const wrong = JSON.stringify({ user: 'nobody', password: 'not the password' });
  assert.equal(await statusOf(`${site}/v1/tokens`, '--json', wrong, '-H', 'X-Forwarded-For: 203.0.113.9'), '401');
  const [line] = await server.prints(/.*nobody.*\n/);
  assert.ok(line.includes(addresses.visitor), line);
});

test('live events arrive while the stream is open', async () => {
  const stream = visit(`${site}/v1/events`, ...authorised);
  await stream.prints(/\n\n/);
  await visit(`${site}/v1/leagues/vale.1/teams`, '--fail', ...authorised, '--json', '{"name":"Ash"}').output();
  await stream.prints(/team\/vale\/ash/);
  await stream.stop();
});

test('the metrics are not public', async () => {
  assert.ok((await fetch('http://127.0.0.1:8080/metrics')).ok);
  assert.equal(await statusOf(`${site}/metrics`), '404');
  assert.equal(service.ports, undefined);
});

test("the health check and the manual's commands work", async () => {
  await image.start(service.healthcheck.test.slice(1)).output();
  await server.prints(/backup 1 has/);
  for (const line of linesOf('Run commands')) await image.start(line.split(' ').slice(4)).output();
});

test('while the server is down, the proxy does not log the key of a link', async () => {
  assert.equal(await server.stop(), 0);
  const url = `${site}/v1/team-link/fixtures.ics?key=hidden-key`;
  assert.equal(await statusOf(url, '--referer', url), '502');
  await proxy.prints(/team-link.*\n/);
  assert.doesNotMatch(proxy.text, /hidden-key/);
});

test('a backup is restored beside the old data, and backups continue', async () => {
  configure('Back up and restore');
  const [line] = linesOf('Back up and restore', / run /);
  await image.start(['touchline', ...line.split(' server ')[1].split(' ')]).output();
  await startServer();
  const { token } = JSON.parse(
    await visit(`${site}/v1/tokens`, '--json', JSON.stringify({ user: 'ada', password: ada.password })).output()
  );
  assert.equal(await statusOf(`${site}/v1/leagues/vale.1/teams/ash`, '--oauth2-bearer', token), '200');
  await server.prints(/backup 1 has/);
});

test('a missing or mistyped domain is reported', async () => {
  fs.writeFileSync(path.join(work, '.env'), 'IMAGE=touchline\n');
  assert.match(readCompose().stderr, /Set DOMAIN in \.env/);
  const env = { TOUCHLINE_FRONT_PUBLIC_ADDRESS: `https://${site}` };
  await image.start(image.defaultCommand, { env }).prints(/must be an address without a path/);
});

test('the release workflow is valid', async () => {
  await new Process([path.join(tools, 'actionlint'), '.github/workflows/release.yml'], { cwd: source }).output();
});
