// A real mail server on loopback; see mail_server.py.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../cluster/real_cluster.mjs';

export class MailServer {
  /** `options` are those of mail_server.py. */
  static async start(folder, ...options) {
    const server = new MailServer();
    server.file = path.join(mkdtempSync(path.join(folder, 'mail-')), 'emails');
    const script = fileURLToPath(new URL('mail_server.py', import.meta.url));
    server.child = spawn('/usr/bin/python3', [script, server.file, ...options], { stdio: 'ignore' });
    await eventually(() => existsSync(`${server.file}.port`), 'the mail server starts');
    server.port = Number(readFileSync(`${server.file}.port`, 'utf8'));
    return server;
  }

  /** The emails that it has accepted, oldest first. */
  emails() {
    const lines = existsSync(this.file) ? readFileSync(this.file, 'utf8').split('\n') : [];
    return lines.slice(0, -1).map(x => JSON.parse(x));
  }

  /** Gives this reply to every recipient, until `accept` is called. */
  refuse(reply) {
    writeFileSync(`${this.file}.RCPT`, reply);
  }

  accept() {
    rmSync(`${this.file}.RCPT`);
  }

  stop() {
    this.child.kill('SIGKILL');
  }
}
