// A bare Debian 12 that systemd has started in a container. Its network is loopback only, so nothing in it reaches
// another machine.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const env = {
  PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: '/root',
  DEBIAN_FRONTEND: 'noninteractive'
};

/** Why no container can be started here; nothing when one can. */
export function whyNoContainer() {
  const missing = ['mmdebstrap', 'systemd-nspawn'].find(x => spawnSync(x, ['--version']).error);
  if (missing) return `there is no ${missing}`;
  if (spawnSync('unshare', ['--mount', '--net', '--pid', '--fork', 'true']).status !== 0)
    return 'it needs root for namespaces';
}

export class BootedRoot {
  work = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-manual-'));
  root = path.join(this.work, 'root');

  /**
   * Makes the system, with a user "admin" who may use sudo and has Touchline's package in ~/build. That package's
   * dependencies, and those in `downloaded`, can then be installed without a network.
   */
  make({ installed, downloaded }) {
    const script = path.join(process.env.TOUCHLINE_SOURCE_DIR, 'tests/system/packaging/bare_root');
    const packages = ['systemd', 'dbus', 'sudo', ...installed].join(',');
    execFileSync(script, [process.env.TOUCHLINE_BINARY_DIR, this.work, packages]);
    const made = path.join(this.work, 'build');
    this.deb = fs.readdirSync(made).find(x => x.endsWith('.deb'));
    this.write('/etc/apt/apt.conf.d/99test', 'APT::Get::Assume-Yes "true";\n');
    this.write('/etc/sudoers.d/admin', 'Defaults env_keep += DEBIAN_FRONTEND\nadmin ALL=(ALL) NOPASSWD: ALL\n');
    this.write(`/home/admin/build/${this.deb}`, fs.readFileSync(path.join(made, this.deb)));
    const prepare = `useradd admin && chown -R admin: /home/admin && apt-get update &&
      apt-get install --download-only /home/admin/build/*.deb ${downloaded.join(' ')}`;
    const alone = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    execFileSync('unshare', [...alone, '--root', this.root, 'sh', '-c', prepare], { env });
    // From here on the mirror cannot be reached, and its proxy must not be asked for loopback.
    fs.rmSync(this.file('/etc/apt/apt.conf.d/99mmdebstrap'));
  }

  async boot() {
    const how = ['--private-network', '--register=no', '--keep-unit', '--console=pipe', '--boot'];
    how.push('--timezone=off', '--resolv-conf=off');
    // If this process is killed, the container halts.
    const words = ['--pdeathsig', 'TERM', 'systemd-nspawn', '--quiet', '-D', this.root, ...how];
    this.container = spawn('setpriv', words, { stdio: ['ignore', 'ignore', 'inherit'] });
    this.ended = new Promise(done => this.container.once('close', done));
    await eventually(() => {
      const found = spawnSync('pgrep', ['-x', '-P', `${this.container.pid}`, 'systemd']);
      this.init = `${found.stdout}`.trim();
      return this.init && /^(running|degraded)/.test(this.try('systemctl is-system-running').text);
    }, 'systemd in the container');
  }

  file(name) {
    return path.join(this.root, name);
  }

  write(name, content, options) {
    fs.mkdirSync(path.dirname(this.file(name)), { recursive: true });
    fs.writeFileSync(this.file(name), content, options);
  }

  /** Runs a line in admin's shell, and returns its exit status and everything that it printed. */
  try(line, input = '') {
    const enter = ['--target', this.init, '--all', 'env', '--chdir=/home/admin', 'HOME=/home/admin'];
    const user = ['setpriv', '--reuid=admin', '--regid=admin', '--init-groups'];
    const shell = ['bash', '-e', '-o', 'pipefail', '-c', line];
    const how = { env, input, encoding: 'utf8', timeout: 180_000 };
    const { status, stdout, stderr } = spawnSync('nsenter', [...enter, ...user, ...shell], how);
    return { status, stdout, text: stdout + stderr };
  }

  /** The same for a line that must succeed; returns its standard output. */
  run(line, input) {
    const { status, stdout, text } = this.try(line, input);
    assert.equal(status, 0, `${line}\n${text}`);
    return stdout;
  }

  async remove() {
    this.container?.kill('SIGTERM');
    await this.ended;
    execFileSync('rm', ['-rf', '--one-file-system', this.work]);
  }
}
