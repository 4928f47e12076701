// Passwords, tokens, scripts, rules and profiles as Windows editors and PowerShell save them.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { password } from '../../support/league/privacy_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { FaultyServer, program, run } from '../alerts/faulty_server.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('saved-files', RealNode)));
after(() => front.stop());

const encodings = ['utf8', 'utf16le'];
const fromWindows = (text, encoding = 'utf8') => Buffer.from('\ufeff' + text.replaceAll('\n', '\r\n'), encoding);

function save(name, content) {
  const file = path.join(front.folder, name);
  writeFileSync(file, content);
  return file;
}

function preview(option, content) {
  const season = save('Sunday.csv', 'Date,Home,Away\n2026-09-05,Ash,Bay\n');
  return front.run('', 'season', 'import', season, '--preview', option, save('option.json', content));
}

test('a piped password does not include the byte-order mark or the line ending', async () => {
  const { status, errors } = await front.run(fromWindows(password + '\n'), 'account', 'login', 'op');
  assert.equal(status, 0, errors);
});

test('a password that 0.3.0 stored with those marks still works from the same file', async () => {
  const { invitation_code } = await server.must('op', 'POST', '/v1/accounts', {
    account: 'script',
    name: 'Script',
    role: 'OPERATOR'
  });
  await server.must(undefined, 'POST', '/v1/accounts/script/activation', {
    invitation: invitation_code,
    password: `\ufeff${password}\r`
  });
  for (const words of [
    ['account', 'login', 'script'],
    ['shell', '--user', 'script', '-c', 'whoami']
  ]) {
    const { status, errors } = await front.run(fromWindows(password + '\n'), ...words);
    assert.equal(status, 0, errors);
  }
  assert.equal((await front.run(fromWindows('another password\n'), 'account', 'login', 'script')).status, 1);
});

test('a token file may be UTF-8 or UTF-16', async () => {
  const file = path.join(front.folder, 'token');
  await front.run(password, 'account', 'login', 'op', '--token-file', file);
  for (const x of encodings)
    await front.mustRun('account', 'show', 'op', '--token-file', save(x, fromWindows(readFileSync(file, 'utf8'), x)));
});

test("the mail server's password file may be UTF-8 or UTF-16", async t => {
  const server = await FaultyServer.create(t, 'front');
  for (const x of encodings) {
    writeFileSync(server.file('mail-password'), fromWindows('secret\nA note\n', x));
    await run(program, ['alerts', 'test', '--config', server.config]);
  }
});

const script = '# Weekly check\nhelp leagues\n';

test('a script may begin with a byte-order mark', async () => {
  assert.deepEqual(await front.run(fromWindows(script), 'shell'), await front.run(script, 'shell'));
});

test('a script whose lines cannot be told apart is refused', async () => {
  for (const x of [script.replaceAll('\n', '\r'), fromWindows(script, 'utf16le')]) {
    const { status, errors } = await front.run(x, 'shell');
    assert.equal(status, 1);
    assert.match(errors, /line 1: .* UTF-8/u);
  }
});

test('a rules file may be UTF-8 or UTF-16, and have comments', async () => {
  const rules = '{"rule_set": "standard", "meetings": 3}\n';
  for (const x of encodings) {
    const { output, errors } = await preview('--rules', fromWindows('// From the AGM\n' + rules, x));
    assert.match(output, /--meetings \S*3/u, errors);
  }
});

test('a syntax error in a rules file is reported with its line', async () => {
  assert.match((await preview('--rules', '{\n"relegated": 1,\n}')).errors, /line 3/u);
});

test('a profile may be UTF-8 or UTF-16', async () => {
  const layouts = [{ headings: ['Home', 'Away'], columns: { Home: 'away', Away: 'home' } }];
  const profile = JSON.stringify({ profiles: { own: { title: 'Own', layouts } } });
  for (const x of encodings) {
    const { output, errors } = await preview('--profile', fromWindows(profile, x));
    assert.match(output, /Bay v Ash/u, errors);
  }
});
