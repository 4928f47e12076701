// Every command line of the operator's manual works as printed. The lines are taken from the documents, and typed by a
// user with sudo on a bare Debian 12 with systemd and the package. The cases follow one server through its life, so
// each builds on those before it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { codeAt } from '../../support/front/authenticator.mjs';
import { blocksOf, read } from '../documents/pages.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { BootedRoot, whyNoContainer } from './booted_root.mjs';
import { canPack, packArchive, untar } from './packed.mjs';
import { PrintedLines } from './printed_lines.mjs';

const pages = ['install', 'https', 'accounts', 'email', 'cluster', 'backup', 'storage', 'encryption', 'upgrade', 'monitoring', 'shell'];
const manual = new PrintedLines(pages.map(x => `${x}.md`));

/** Lines that are not meant for a server made by setup. */
const isForElsewhere = ({ section, text }) =>
  // Building, and other ways to install: install_test and archive_test.
  ['Install from source', 'Try it'].includes(section) ||
  text.startsWith('tools/package') ||
  // A cluster that is described by hand, and a league without a cluster: tests/system/cluster and tests/league/commands.
  /cluster\.conf|node1\.example|^touchline .*--data-dir/.test(text);

const skip = whyNoContainer();
const server = skip ? undefined : new BootedRoot();
after(() => server?.remove());

/** A case that is not run after an earlier one has failed. */
let hasFailed = false;
const step = (name, run) =>
  test(name, { skip }, async t => {
    if (hasFailed) return t.skip('an earlier step has failed');
    try {
      await run(t);
    } catch (why) {
      hasFailed = true;
      if (server.init) console.log(server.try('sudo journalctl --no-pager --lines 40 _COMM=touchline + _COMM=pebble').text);
      throw why;
    }
  });

const config = '--config /etc/touchline/touchline.conf';
const season = '/usr/share/touchline/data/2022-23/en.1.json';
const password = 'correct horse battery';

/**
 * Types lines of a section (see `PrintedLines.take`), and returns what they print. `fill` has the values for
 * placeholders; `typed` is the answer to a line that asks on the terminal.
 */
function type(page, section, pattern, { block, fill = {}, input, typed } = {}) {
  let said = '';
  for (let { text } of manual.take(`${page}.md`, section, pattern, block)) {
    for (const [name, value] of Object.entries(fill)) text = text.replaceAll(name, value);
    if (typed) server.write('/home/admin/line', text);
    said += server.run(typed ? 'script -qec "sh line" /dev/null' : text, typed ?? input);
  }
  return said;
}

const works = (line, what = line) => eventually(() => server.try(line).status === 0, what, 90_000);
const mainProcess = () => server.run('systemctl show --value --property MainPID touchline');
const hasTeam = key =>
  server.try(`sudo touchline history team/town/${key} ${config}`).stdout.includes(key);
const addTeam = key =>
  server.run(`sudo touchline send team.create league=town.1 name=${key} --id ${key} ${config}`);

const installArchive = 'sudo touchline-*/install-service';
const scriptOf = section => manual.take('install.md', section, /./, 1).map(x => x.text).join('\n');
const [startArchive, removeArchive] = ['Install the archive as a service', 'Uninstall'].map(scriptOf);

step('the archive is installed as a service on a new machine, and removed', async t => {
  server.make({ installed: ['curl', 'jq', 'pebble'], downloaded: ['certbot'] });
  server.write('/etc/hosts', `127.0.0.1 localhost league.example.org ${os.hostname()}\n`);
  await server.boot();
  if (!canPack) return t.skip('this build cannot be packed as an archive');
  untar(packArchive(server.work), server.file('/home/admin'));
  assert.match(server.try('touchline-*/install-service').text, /needs root/);
  server.run('sudo mkdir -p /opt/touchline/var');
  assert.match(server.try(installArchive).text, /holds another installation/);
  server.run('sudo rmdir /opt/touchline/var /opt/touchline');
  server.run(`cd touchline-*/\n${startArchive}`);
  server.run('sudo touchline setup --address league.example.org && sudo systemctl restart touchline');
  await works('curl --fail --cacert /etc/touchline/certs/ca.pem https://league.example.org:8443/readyz');
  server.run('systemctl is-enabled touchline && sudo touchline nodes && sudo touchline health');
  server.run(removeArchive);
  server.run('sudo rm -r /etc/touchline /var/lib/touchline && sudo userdel touchline');
  server.run('sudo journalctl --rotate && sudo find /var/log/journal /run/log/journal -name "*@*" -delete');
});

step('the package is installed, and serves this machine', async () => {
  const said = type('install', 'Install the Debian package', /^(?!tools)/);
  assert.match(said, /Manchester City.* 89/);
  await works('sudo journalctl -u touchline | grep /#/first/');
  server.run('curl --fail http://127.0.0.1:8080/readyz');
});

step('setup makes a server, and its operator needs no options for TLS', async () => {
  const said = type('install', 'Set up a server', /./, { block: 1 });
  const code = said.match(/https:\S+\/#\/first\/(\S+)/)[1];
  const account = JSON.stringify({ code, account: 'ada', name: 'Ada', password });
  const curl = 'curl --fail --cacert /etc/touchline/certs/ca.pem';
  await works(`${curl} https://league.example.org:8443/readyz`);
  server.run(`${curl} --json @- https://league.example.org:8443/v1/first-account`, account);
  server.run(`sudo touchline season replay ${season} ${config}`);
  addTeam('first');

  assert.match(type('install', 'Set up a server'), /once enough nodes have joined[^]*^ +1 +league.example.org:7401 +active[^]*adds up/m);
  assert.match(server.run('sudo cat events.jsonl'), /Manchester City/);
  assert.match(server.try('touchline nodes').text, /The user admin cannot read .* with sudo/);
});

step("the archive takes over the package's server, is upgraded, and hands it back", async t => {
  if (!canPack) return t.skip('this build cannot be packed as an archive');
  assert.match(server.try(installArchive).text, /the Debian package is installed/);
  server.run(`sudo apt remove touchline && ${installArchive} && sudo systemctl start touchline`);
  await eventually(() => hasTeam('first'), "the package's data");
  addTeam('archived');
  const before = mainProcess();
  assert.match(server.run(installArchive), /^Upgraded/);
  assert.ok(![before, '0\n'].includes(mainProcess()));
  server.run(`${removeArchive}\nsudo apt install ./build/touchline_*.deb\nsudo systemctl enable --now touchline`);
  await eventually(() => hasTeam('archived'), "the archive's data");
});

step('certbot gets a certificate, and the running server presents each renewed one', async () => {
  // Pebble stands in for Let's Encrypt, and checks the challenge at port 80 as that does.
  const [certificate, privateKey] = ['pem', 'key'].map(x => `/home/admin/acme/node-1.${x}`);
  const addresses = { listenAddress: '127.0.0.1:14000', managementListenAddress: '127.0.0.1:15000' };
  const pebble = { ...addresses, certificate, privateKey, httpPort: 80, tlsPort: 5001 };
  server.write('/etc/pebble.json', JSON.stringify({ pebble }));
  server.write(
    '/root/.config/letsencrypt/cli.ini',
    'server = https://localhost:14000/dir\nagree-tos = true\nregister-unsafely-without-email = true\n' +
      'non-interactive = true\nno-random-sleep-on-renew = true\n'
  );
  server.run(`touchline certs --out acme --nodes 1
    sudo cp acme/ca.pem /usr/local/share/ca-certificates/acme.crt && sudo update-ca-certificates
    sudo systemd-run -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 pebble -config /etc/pebble.json`);
  await works('curl --fail --output public-ca.pem https://localhost:15000/roots/0');

  type('https', 'Get a public certificate', /./, { block: 1 });
  const live = '/etc/letsencrypt/live/league.example.org';
  const issued = () => server.run(`sudo openssl x509 -noout -serial -in ${live}/cert.pem`);
  const presented = () =>
    server.try('openssl s_client -connect league.example.org:443 | openssl x509 -noout -serial');
  const page = 'curl --fail --cacert public-ca.pem https://league.example.org/readyz';
  await works(page);
  const [first, before] = [issued(), mainProcess()];
  assert.equal(presented().stdout, first);

  type('https', 'Get a public certificate', /--dry-run/);
  server.run('sudo certbot renew --force-renewal');
  const second = issued();
  assert.notEqual(second, first);
  await eventually(() => presented().stdout === second, 'the renewed certificate');
  assert.equal(mainProcess(), before);

  server.run(`sudo cp ${live}/fullchain.pem ${live}/privkey.pem .`);
  type('https', 'Get a public certificate');
  server.run('sudo touchline setup --address league.example.org; sudo systemctl restart touchline');
  await works(page);
});

step("certbot's own files, which only root can read, keep the service from starting", () => {
  const file = server.file('/etc/touchline/touchline.conf');
  const good = fs.readFileSync(file, 'utf8');
  const key = '/etc/letsencrypt/live/league.example.org/privkey.pem';
  fs.writeFileSync(file, good.replace('certs/page.key', key));
  const cause = `The user touchline cannot read ${key}: Permission denied`;
  const checked = server.try('sudo touchline config check');
  assert.equal(checked.status, 1);
  assert.ok(checked.text.includes(cause), checked.text);
  assert.notEqual(server.try('sudo systemctl restart touchline').status, 0);
  server.run('sudo journalctl --sync');
  assert.ok(server.run('sudo journalctl -u touchline').includes(cause));
  fs.writeFileSync(file, good);
  server.run('sudo systemctl reset-failed; sudo systemctl restart touchline');
});

step('the shell, and accounts', () => {
  assert.match(type('shell', 'The shell', /./, { input: 'whoami\n' }), /operator/);
  assert.match(type('shell', 'Run a script'), /team\/town\/first|"node/);
  const code = type('accounts', 'Create an operator', /account create/).trim();
  const input = `${password}\n`;
  type('accounts', 'Create an operator', /activate/, { fill: { CODE: code }, input });
  assert.ok(type('accounts', 'Recover an account', /^sudo/, { fill: { NAME: 'ada' } }).trim());
  assert.match(type('accounts', 'Service tokens'), /scoreboard/);
});

step('Prometheus gets a token', async () => {
  const section = 'Metrics of private leagues';
  const code = type('monitoring', section, /account create/).trim();
  server.run(`sudo touchline account activate ${code} ${config}`, `${password}\n`);
  server.write('/home/admin/login.json', JSON.stringify({ user: 'prometheus', password, lifetime_ms: 2592000000 }));
  server.run(`sudo mkdir /etc/prometheus && sudo cp public-ca.pem /usr/local/share/ca-certificates/public.crt &&
    sudo update-ca-certificates`);
  await works('curl --fail https://league.example.org/readyz');
  type('monitoring', section);
  const header = 'Authorization: Bearer $(cat /etc/prometheus/touchline.token)';
  assert.match(server.run(`curl --fail --header "${header}" https://league.example.org/v1/accounts/prometheus`), /prometheus/);
});

step('an account becomes the treasurer, and its second factor is reset', () => {
  const fill = { NAME: 'town/tess' };
  const code = server.run(`sudo touchline account create ${fill.NAME} --role viewer ${config}`).trim();
  server.run(`sudo touchline account activate ${code} ${config}`, `${password}\n`);
  type('accounts', 'Committee roles', /^sudo/, { fill });
  const send = (method, rest, body, options = '') =>
    JSON.parse(
      server.run(
        `curl -sS -X ${method} ${options} --json @- https://league.example.org/v1/accounts/town%2Ftess/${rest}`,
        JSON.stringify({ password, ...body })
      )
    );
  const key = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
  send('PUT', 'second-factor', { key, code: codeAt(key) }, `--oauth2-bearer ${send('POST', 'tokens').token}`);
  assert.equal(send('POST', 'tokens').field, 'code');
  type('accounts', 'Two-step sign-in', /^sudo/, { fill });
  const { token } = send('POST', 'tokens');
  server.run(`curl --fail --oauth2-bearer ${token} https://league.example.org/v1/pyramids/town/money`);
});

step('backups by hand, by schedule and with a key', async () => {
  assert.match(type('backup', 'Make a backup'), /Backup 1 covers[^]*You can restore/);
  assert.match(type('backup', 'Encrypt backups'), /Backup 1 covers/);
  // The service adds to what root has begun.
  const schedule = blocksOf(read('docs/operator/backup.md')).find(x => x.content.startsWith('backup {'));
  const file = server.file('/etc/touchline/touchline.conf');
  const before = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, before + schedule.content.replace('24h', '1s'));
  type('backup', 'Schedule backups');
  await works('sudo touchline backup list /var/backups/touchline | grep -E "^ +2 "');
  fs.writeFileSync(file, before);
  server.run('sudo systemctl restart touchline');
});

step('backups in a bucket, with the keys in the environment file', async t => {
  const weed = path.join(process.env.TOUCHLINE_BINARY_DIR, 'seaweedfs/bin/weed');
  if (!fs.existsSync(weed)) {
    manual.take('backup.md', 'Use an S3 bucket');
    return t.skip('there is no SeaweedFS; setup/seaweedfs installs it');
  }
  fs.copyFileSync(weed, server.file('/usr/local/bin/weed'));
  const ada = { name: 'ada', actions: ['Admin'], credentials: [{ accessKey: 'ada', secretKey: 'x' }] };
  server.write('/srv/store/s3.json', JSON.stringify({ identities: [ada] }));
  server.run(`sudo systemd-run --unit store weed server -s3 -ip=127.0.0.1 -dir=/srv/store \
    -s3.config=/srv/store/s3.json -master.volumeSizeLimitMB=64 -volume.port=8090`);
  const store = 'http://127.0.0.1:8333';
  await works(`curl --fail -X PUT --aws-sigv4 aws:amz:us-east-1:s3 --user ada:x ${store}/town`);

  type('backup', 'Use an S3 bucket', /sudo install/);
  const keys = `AWS_ENDPOINT_URL=${store}\nAWS_ACCESS_KEY_ID=ada\nAWS_SECRET_ACCESS_KEY=x\n`;
  server.write('/etc/touchline/environment', keys);
  assert.match(type('backup', 'Use an S3 bucket', /./, { fill: { BUCKET: 'town' } }), /Backup 1 covers/);
  const seen = server.run(`sudo cat /proc/${mainProcess().trim()}/environ`);
  assert.ok(seen.includes('AWS_ACCESS_KEY_ID=ada'));
  server.run('sudo systemctl kill --signal KILL store');
});

// Servers 2 and 3 are copies of the service in the same container, with files and ports of their own.
const others = [2, 3];
const otherServices = others.map(id => `server-${id}`).join(' ');

let partitions = 12;
const hasThreeCopies = () =>
  eventually(
    () => {
      const { status, stdout } = server.try('sudo touchline partitions --format json');
      const all = status === 0 ? JSON.parse(stdout).map(x => Object.values(x.replicas)) : [];
      const isComplete = x => x.length === 3 && x.every(y => y.applied_index >= y.last_index);
      return all.length === partitions && all.every(isComplete);
    },
    'three copies of each partition',
    90_000
  );

step('two more servers join, and certificates are renewed', async () => {
  const invitation = type('cluster', 'Add servers', /--invite/).split('\n')[0];
  const unit = fs.readFileSync(server.file('/usr/lib/systemd/system/touchline.service'), 'utf8');
  for (const id of others) {
    const [etc, data] = [`/srv/${id}/etc`, `/srv/${id}/data`];
    const own = unit.replaceAll('/etc/touchline', etc).replaceAll('/var/lib/touchline', data);
    server.write(`/etc/systemd/system/server-${id}.service`, own);
    server.run(`sudo install -d ${etc}; sudo install -d -o touchline -g touchline ${data}`);
    const files = `--config ${etc}/touchline.conf --data-dir ${data}`;
    server.run(
      invitation
        .replace('setup', `setup ${files} --page-port 844${id} --node-port 740${id}`)
        .replace(/touchline$/, `server-${id}`)
    );
    await works(`sudo touchline nodes | grep -E '^ +${id} .* active'`);
    server.run(`sudo touchline config check ${etc}/touchline.conf`);
  }
  await hasThreeCopies();
  type('https', 'Renew node certificates');
  server.run('sudo touchline config check');
});

step('the cluster is inspected, and a leader moved', async () => {
  assert.match(type('cluster', 'Start and stop', /^sudo/), /^ +3 .* active/m);
  const section = 'Move an actor or a leader';
  assert.match(type('cluster', section, /transfer/), /stays pinned/);
  assert.match(type('cluster', section, /partitions$/), /pinned/);
  type('cluster', section, /unpin/);
  const [{ text }] = manual.take('cluster.md', section, /^pin /);
  const script = [text.replace('team/en/arsenal-fc', 'audit/cluster'), 'unpin audit/cluster'];
  assert.match(server.run('sudo touchline shell', `${script.join('\n')}\n`), /stays pinned/);
});

// Only the lines: tests/system/cluster makes the conflict itself.
step('the nodes are compared, and one is run by hand', async () => {
  await hasThreeCopies();
  server.run(`sudo systemctl stop touchline ${otherServices}`);
  const fill = { '/var/lib/touchline/node-3': '/srv/3/data/node-3' };
  type('cluster', 'Resolve a conflict', /./, { block: 1, fill });
  server.run(`sudo systemctl start --no-block ${otherServices}`);
  type('cluster', 'Resolve a conflict', /stop/);
  const [{ text }] = manual.take('cluster.md', 'Resolve a conflict', /--accept-loss/);
  server.run(`sudo systemd-run --unit by-hand --uid admin ${text}`);
  await works(`sudo touchline nodes | grep -E '^ +1 .* active'`);
  server.run('sudo systemctl kill --signal INT by-hand');
  await works('! systemctl is-active by-hand');
  type('cluster', 'Resolve a conflict');
  await hasThreeCopies();
});

step('an upgrade restarts the node, unless policy-rc.d forbids it', async () => {
  const next = 'touchline_99_all.deb';
  server.run(`dpkg-deb --raw-extract build/*.deb next; sed -i 's/^Version: .*/Version: 99/' next/DEBIAN/control
    dpkg-deb --root-owner-group -Znone --build next ${next}`);
  const fill = { 'touchline_VERSION_ARCHITECTURE.deb': next, FILE: next };
  assert.match(type('upgrade', 'Check first', /./, { fill }), /all readable/);

  const before = mainProcess();
  server.write('/usr/sbin/policy-rc.d', '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  server.run('sudo dpkg --install build/*.deb');
  assert.equal(mainProcess(), before);
  fs.rmSync(server.file('/usr/sbin/policy-rc.d'));
  assert.match(type('upgrade', 'Upgrade the nodes', /./, { fill }), /The upgrade is finished/);
  assert.notEqual(mainProcess(), before);
});

step('one server of three is encrypted, with a key file and then with a credential', async () => {
  const id = type('encryption', 'Switch encryption on', /./, { block: 1 }).match(/key (\w{16})/)[1];
  const blocks = blocksOf(read('docs/operator/encryption.md')).map(x => x.content);
  const file = server.file('/etc/touchline/touchline.conf');
  const section = blocks.find(x => x.startsWith('touchline {')).trim().slice(0, -1);
  const encrypted = fs.readFileSync(file, 'utf8').replace('touchline {', section);
  fs.writeFileSync(file, encrypted);
  assert.ok(type('encryption', 'Switch encryption on').includes(`Encryption: key ${id}`));
  await works(`sudo touchline nodes | grep 'key ${id}'`);

  const credential = blocks.find(x => x.startsWith('LoadCredential'));
  server.write('/etc/systemd/system/touchline.service.d/key.conf', `[Service]\n${credential}`);
  fs.writeFileSync(file, encrypted.replace(/key-file = .*/, 'key-credential = "storage-key"'));
  server.run('sudo systemctl daemon-reload; sudo systemctl restart touchline');
  await works(`sudo touchline nodes | grep 'key ${id}'`);

  fs.writeFileSync(file, encrypted.replace('key-file', 'old-key-file'));
  server.run('sudo systemctl restart touchline');
  await hasThreeCopies();
});

const emptyOthers = () =>
  server.run(`sudo systemctl stop ${otherServices}; sudo rm -r /srv/{2/data/node-2,3/data/node-3}`);
const startOthers = () => server.run(`sudo systemctl start ${otherServices}`);
const forgetOld = () => server.run('sudo rm -r /var/lib/touchline/node-1.old');
const oneLeague = 'Restore or move one league';

step('the cluster is restored, as a whole and in part', async () => {
  const backUp = () => server.run(`sudo touchline backup /var/backups/touchline ${config}`);
  const moment = backUp().match(/up to (.*) UTC/)[1];
  addTeam('second');
  backUp();
  addTeam('third');

  const fill = { '2026-12-23 14:30': moment, LEAGUE: 'town.1' };
  emptyOthers();
  type('backup', 'Restore', /stop|mv -T \/var\/lib/);
  // The line for one league is an alternative to the usual one.
  assert.match(type('backup', oneLeague, /--beside/, { fill }), /The consistency check passed/);
  server.run('sudo rm -r /var/lib/touchline/node-1');
  // Copying the signing key is optional. This restore goes without it, and the change of partitions keeps it.
  type('backup', 'Restore', /./, { block: 2 });
  server.run('sudo -u touchline cmp /var/lib/touchline/node-1{,.old}/identity.key');
  // A replacement machine has only a saved copy of the key.
  server.run('sudo mv /var/lib/touchline/node-1/identity.key . && sudo chown admin: identity.key');
  type('backup', 'Restore', /./, { block: 3 });
  server.run('sudo -u touchline cmp /var/lib/touchline/node-1{,.old}/identity.key');
  server.run('sudo rm -r /var/lib/touchline/node-1');
  assert.match(type('backup', 'Restore', /./, { fill }), /The consistency check passed[^]*into copy/);
  startOthers();
  await hasThreeCopies();
  assert.deepEqual(['first', 'second', 'third'].map(hasTeam), [true, true, false]);
  assert.match(backUp(), /^Backup 1 covers/);
  forgetOld();
});

step('one league is restored while the cluster runs, and the data is made smaller', async () => {
  const moment = server.run(`sudo touchline backup /var/backups/touchline ${config}`).match(/up to (.*) UTC/)[1];
  addTeam('mistake');
  const fill = { '2026-12-23 14:30': moment, LEAGUE: 'town.1', FOLDER: '/var/backups/touchline' };
  type('backup', oneLeague, /download/, { fill });
  type('backup', oneLeague, /--running/, { fill, typed: 'town\n' });
  assert.deepEqual(['second', 'mistake'].map(hasTeam), [true, false]);
  type('backup', 'Let old backups expire', /./, { fill });
  assert.match(type('backup', 'Erased people'), /No erasures were found|Applied/);
  type('storage', 'Compaction');
  await hasThreeCopies();
});

step('an operator deletes a league', async () => {
  const hasClub = () => server.try(`sudo touchline history team/sunday/ash ${config}`).stdout.includes('ash');
  server.run(`sudo touchline send team.create league=sunday name=Ash --id ash ${config}`);
  await eventually(hasClub, 'the team');
  const lines = manual.take('shell.md', 'Delete a league or an entity').map(x => `${x.text}\n`);
  server.run(`sudo touchline shell ${config}`, lines.join(''));
  await eventually(() => !hasClub(), 'the deletion');
});

step('the number of partitions is changed', async () => {
  const section = 'Change the number of partitions';
  const onEveryServer = (pattern, block) => {
    const lines = manual.take('cluster.md', section, pattern, block).map(x => x.text);
    for (const line of lines) server.run(line);
    for (const id of others)
      for (const line of lines)
        server.run(
          line
            .replaceAll('/etc/touchline', `/srv/${id}/etc`)
            .replaceAll('/var/lib/touchline/node-1', `/srv/${id}/data/node-${id}`)
            .replace(/(?<=^sudo systemctl \w+ )touchline$/, `server-${id}`)
        );
  };
  addTeam('latest');
  server.run('sudo rm -r /var/backups/touchline.old');
  onEveryServer(/./, 1);
  await hasThreeCopies();
  type('cluster', section, /./, { block: 2 });
  onEveryServer(/./, 3);
  assert.match(type('cluster', section, /./, { block: 4 }), /a new cluster with 24 partitions/);
  onEveryServer(/start/);
  partitions = 24;
  await hasThreeCopies();
  assert.ok(hasTeam('latest'));
  forgetOld();
});

step('the last of three servers recovers the cluster', async () => {
  addTeam('fourth');
  await hasThreeCopies();
  server.run(`sudo systemctl kill --signal KILL ${otherServices}`);
  emptyOthers();
  type('backup', 'Recover from a lost quorum', /stop|sudo mv/);
  type('backup', 'Recover from a lost quorum', /recover/, { typed: 'yes\n' });
  type('backup', 'Recover from a lost quorum');
  await eventually(() => hasTeam('fourth'), 'the recovered league');
  startOthers();
  await hasThreeCopies();
  forgetOld();
});

step('a node is drained and removed', async () => {
  type('cluster', 'Change the nodes', /nodes drain/);
  type('cluster', 'Change the nodes', /undrain/);
  server.run('sudo touchline nodes drain 2');
  await works(`sudo touchline nodes | grep -E '^ +2 .* 0 +${partitions} +[0-9]+ MiB'`);
  type('cluster', 'Change the nodes', /nodes remove/);
  await works('! systemctl is-active server-2');
});

step('removing and purging the package keep the leagues and the keys', () => {
  server.run(`sudo systemctl stop ${otherServices}`);
  type('install', 'Uninstall');
  assert.notEqual(server.try('systemctl is-active touchline').status, 0);
  server.run('sudo ls /var/lib/touchline/node-1/data.mdb /etc/touchline/{backup.key,certs/ca.key}');
});

step('no line of the manual was left out', () => {
  const left = manual.left.filter(x => !isForElsewhere(x));
  assert.deepEqual(
    left.map(x => `docs/operator/${x.page}:${x.line}: ${x.text}`),
    []
  );
});
