// A PostgreSQL server from Debian's package, which listens only on a socket in its temporary folder.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const versions = '/usr/lib/postgresql';
const program = name => path.join(versions, readdirSync(versions).at(-1), 'bin', name);
const nobody = 65534;

export class RealPostgres {
  // PostgreSQL refuses to run as root, and another user may be unable to enter the tests' TMPDIR.
  folder = mkdtempSync('/tmp/touchline-postgres-');
  connection = `host=${this.folder} port=5432 user=test dbname=postgres`;
  #options = { cwd: this.folder, ...(process.getuid() === 0 && { uid: nobody, gid: nobody }) };
  #client = ['--no-psqlrc', '--quiet', '--no-align', '--tuples-only', this.connection];

  async start() {
    if (this.#options.uid) chownSync(this.folder, nobody, nobody);
    const layout = ['--username=test', '--auth=trust', '--encoding=UTF8', '--no-locale', '--no-sync'];
    execFileSync(program('initdb'), ['-D', 'data', ...layout], this.#options);
    const settings = ['-k', this.folder, '--port=5432', '--listen_addresses=', '--fsync=off', '--jit=off'];
    this.child = spawn(program('postgres'), ['-D', 'data', ...settings], { ...this.#options, stdio: 'ignore' });
    this.ended = once(this.child, 'exit');
    const isReady = () => spawnSync(program('pg_isready'), ['-d', this.connection]).status === 0;
    await eventually(isReady, 'PostgreSQL is ready');
  }

  /** Runs a statement, and returns a line for each row with `|` between its columns. */
  rows(sql) {
    const output = execFileSync(program('psql'), ['-c', sql, ...this.#client], { encoding: 'utf8', timeout: 60_000 });
    return output.split('\n').filter(Boolean);
  }

  /** Holds a lock while `action` runs. SHARE holds up writes, and ACCESS SHARE is the lock of a query. */
  async whileLocked(table, action, mode = 'SHARE') {
    const session = spawn(program('psql'), this.#client);
    session.stdin.write(`BEGIN; LOCK ${table} IN ${mode} MODE; SELECT 1;\n`);
    await once(session.stdout, 'data');
    try {
      await action();
    } finally {
      session.stdin.end();
      await once(session, 'exit');
    }
  }

  async stop() {
    this.child?.kill('SIGQUIT');
    await this.ended;
    rmSync(this.folder, { recursive: true, force: true });
  }
}
