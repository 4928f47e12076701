// A small league on a real server, with the imports and exports of its competitions.
import assert from 'node:assert/strict';
import { postImport } from './import_requests.mjs';
import { season, settles, SmallLeague } from './small_leagues.mjs';

let leagues = 0;

/** Competitions are named by their numbers: divisions from 1, and cups from 101. */
export class ImportedLeague extends SmallLeague {
  /** Without divisions, the league does not exist until a file is imported. */
  static async create(server, divisions = [], options = {}) {
    const key = `vale${++leagues}`;
    if (divisions.length > 0) await SmallLeague.create(server, key, divisions, options);
    return new ImportedLeague(server, key);
  }

  tryImport(number, file, more = {}) {
    const query = { into: `${this.key}.${number}`, season, ...(file && { file: 'file.csv' }), ...more };
    return postImport(this.server, Object.entries(query), file, 'application/octet-stream');
  }

  /** The report of an import in which nothing is refused. */
  async import(number, file, more) {
    const { status, body } = await this.tryImport(number, file, more);
    assert.equal(status, 200, body.detail);
    assert.deepEqual(body.left_out, []);
    return body;
  }

  undoImport(number) {
    return this.import(number, undefined, { undo: 'newest' });
  }

  async export(number, file = 'fixtures.csv') {
    const headers = { authorization: `Bearer ${this.server.tokens.op}` };
    const reply = await fetch(this.server.base + this.path(number, `/${file}`), { headers });
    assert.equal(reply.status, 200);
    return reply.arrayBuffer();
  }

  change(number, match, fields) {
    return this.send('PATCH', this.path(number, `/fixtures/${match}`), fields);
  }

  async points(number) {
    return (await this.table(number)).rows.map(x => `${x.name} ${x.points}/${x.played}`);
  }

  /** Imports a division's export into a new league, which must get the same table. */
  async copy(number, file) {
    const copy = await ImportedLeague.create(this.server);
    await copy.import(number, await this.export(number, file));
    const expected = await copy.points(number);
    await settles(() => this.points(number), expected, `the table of ${file}`);
    return copy;
  }
}
