// A real mail server on loopback; see mail_server.py.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../cluster/real_cluster.mjs';
import { machine } from '../machine.mjs';

/** The simulator's mail server refuses the same recipients, but has no options. */
async function startSimulated(options) {
  assert.deepEqual(options, [], 'this test needs a real mail server');
  const [port] = await machine.freePorts(1, 0);
  const always = [
    { prefix: 'refused', reply: '550 5.1.1 There is no such mailbox' },
    { prefix: 'later', reply: '451 4.7.1 Try again later', once: true }
  ];
  const serve = (...first) => machine.simulation.serveMail('127.0.0.1', port, [...first, ...always]);
  const emails = serve();
  return {
    port,
    emails: () => [...emails],
    refuse: reply => serve({ prefix: '', reply }),
    accept: () => serve(),
    stop() {}
  };
}

export class MailServer {
  /** `options` are those of mail_server.py. */
  static async start(folder, ...options) {
    if (machine.simulation) return startSimulated(options);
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
