// A real server whose disk, clock and backup folder a test can break, and a mail server with TLS and a password.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { ShiftedClock } from '../../support/cluster/shifted_clock.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { MailServer } from '../../support/mail/mail_server.mjs';

export const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
export const run = promisify(execFile);
export const mebibyte = 1 << 20;

export class FaultyServer {
  /** `command` is "front" or "node". Everything is removed after the test `t`. */
  static async create(t, command) {
    const server = new FaultyServer(command);
    t.after(() => server.remove());
    const [certificate, key] = [server.file('mail.pem'), server.file('mail.key')];
    const request =
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=mail -addext subjectAltName=IP:127.0.0.1';
    await run('openssl', [...request.split(' '), '-out', certificate, '-keyout', key]);
    fs.writeFileSync(server.file('mail-password'), 'secret\n');
    // Alertmanager does not understand aiosmtpd's prompts for the mechanism LOGIN.
    const login = ['--user', 'league@example.org', 'secret', '--logins', 'PLAIN'];
    server.mail = await MailServer.start(server.folder, '--tls', certificate, key, ...login);
    [server.port, server.nodePort] = await freePorts(2, 0);
    server.configure(server.mailSection());
    return server;
  }

  constructor(command) {
    this.command = command;
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-alerts-'));
    this.config = this.file('touchline.conf');
    this.children = [];
    this.log = '';
  }

  file(name) {
    return path.join(this.folder, name);
  }

  mailSection(alerts = 'delay = 500ms') {
    return `mail {
      server = "127.0.0.1"
      port = ${this.mail.port}
      ca = "${this.file('mail.pem')}"
      user = "league@example.org"
      password-file = "${this.file('mail-password')}"
      from = "league@example.org"
      address = "https://league.example.org"
      alerts {
        to = "operator@example.org"
        ${alerts}
      }
    }\n`;
  }

  configure(sections) {
    const node = `{ id = 1, host = "127.0.0.1", port = ${this.nodePort}, data-directory = "disk/data" }`;
    const own =
      this.command === 'node'
        ? `cluster {\nname = "alerts"\nreplicas = 1\nnodes = [${node}]\n}\ntouchline {\npartitions = 2\n}`
        : 'touchline {\npartitions = 2\ndata-directory = "disk/data"\n}';
    fs.writeFileSync(this.config, `${own}\nfront {\nlisten = "127.0.0.1:${this.port}"\n}\n${sections}`);
  }

  /** Puts the data directory on a small disk. False without the right to mount one. */
  mountDisk() {
    fs.mkdirSync(this.file('disk'));
    this.isMounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=96m', 'tmpfs', this.file('disk')]).status === 0;
    return this.isMounted;
  }

  fillDisk(freeBytes = 0) {
    const { bavail, bsize } = fs.statfsSync(this.file('disk'));
    try {
      fs.appendFileSync(this.file('disk/filler'), Buffer.alloc(bavail * bsize - freeBytes));
    } catch (error) {
      if (error.code !== 'ENOSPC') throw error;
    }
  }

  /** Writes until the full disk refuses. */
  async failToWrite() {
    const season = `${process.env.TOUCHLINE_SOURCE_DIR}/data/2022-23/en.1.json`;
    const writer = this.spawn(program, ['season', 'replay', season, '--config', this.config]);
    await this.until(() => this.log.includes('paused until the disk has free space'), 'a write fails');
    writer.kill('SIGKILL');
  }

  freeDisk() {
    fs.rmSync(this.file('disk/filler'));
  }

  useOwnClock() {
    this.clock = new ShiftedClock(this.folder);
  }

  /** Starts a process that ends with the test. `ended` gives its exit status. */
  spawn(file, words, env = process.env) {
    const child = spawn(file, words, { env, cwd: this.folder, stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.on('data', x => (this.log += x));
    child.ended = once(child, 'close').then(([status]) => status);
    this.children.push(child);
    return child;
  }

  launch() {
    return this.spawn(program, [this.command, '--config', this.config], this.clock?.env);
  }

  async start() {
    this.child = this.launch();
    await this.until(async () => (await this.get('/readyz'))?.ok, 'the server is ready');
  }

  stop(signal = 'SIGTERM') {
    this.child.kill(signal);
    return this.child.ended;
  }

  get(target) {
    return fetch(`http://127.0.0.1:${this.port}${target}`).catch(() => undefined);
  }

  untilMetric(name, value) {
    const line = `${name} ${value}`;
    const isShown = async () =>
      (await (await this.get('/metrics'))?.text())?.split('\n').some(x => `${x} `.startsWith(`${line} `));
    return this.until(isShown, line);
  }

  /** The emails that have this line. */
  emailsWith(line) {
    return this.mail.emails().filter(x => x.text.split(/\r?\n/).includes(line));
  }

  untilEmail(line) {
    return this.until(() => this.emailsWith(line)[0], `an email with "${line}"`);
  }

  until(isTrue, what) {
    return eventually(isTrue, what, 90_000).catch(error => {
      throw new Error([error.message, this.log, ...this.mail.emails().map(x => x.text)].join('\n'));
    });
  }

  async remove() {
    for (const child of this.children) child.kill('SIGKILL');
    await Promise.all(this.children.map(x => x.ended));
    this.mail?.stop();
    if (this.isMounted) await run('umount', ['--lazy', this.file('disk')]);
    fs.rmSync(this.folder, { recursive: true, force: true });
  }
}
