// A mistake in an application of the long form gives one readable error: while it is built, or when it starts.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { Installed } from '../packaging/installed.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { cached } from '../../support/build_settings.mjs';
import { Project, attempt, skip, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

const inProto = [
  ['a duplicate number', 'number: 1001', 'number: 1000', /counter.proto:\d+: error: Get has the same number 1000 as demo.Add/],
  ['a number of the runtime', 'number: 1001', 'number: 52', /Get has the number 52. Choose one from 1000 to 9999/],
  ['a name of the runtime', '"counter.get"', '"account.get"', /same name account.get as touchline.AccountGet/],
  ['a route of the runtime', 'GET /v1/counters/', 'GET /v1/accounts/', /same route .* as touchline.AccountGet/],
  ['a route without allow', /(GET [^]*?)( *allow.*\n)+/, '$1', /Get has the route .* but no `allow` option/],
  ['an unknown field in a key', 'key: "{name}"', 'key: "{nam}"', /Add has \{nam\} in its receiver's key/],
  ['an unknown field in a route', 'counters/{name}', 'counters/{id}', /Add has \{id\} in its route/],
  ['an unknown reply', 'reply: "Count"', 'reply: "Total"', /Add has the reply "Total"/],
  ['no mode', 'mode: READ', '', /Get has no `mode`/],
  ['no receiver', /receiver.*/, '', /Add has no receiver/],
  ['a GET that changes state', 'mode: READ', 'mode: SYNCHRONOUS', /Get has a GET route but changes state/],
  ['OWN_ACCOUNT without an account', 'MEMBER about: ANYONE', 'MEMBER about: OWN_ACCOUNT', /no `account` field/]
];

const handlerOf = input => `static decided<event> decide(const state&, const ${input}&, const header&);\n`;

const inSource = [
  ['a missing handler', / {2}static decided<event> decide\(const state& count[^]*?\n {2}}\n/, '', /no handler for it/, /demo::Get/],
  ['a missing apply', /\bapply\(/g, 'add_to(', /has no `apply`/, /counter/],
  ['an apply that takes a copy', 'apply(state& count', 'apply(state count', /`apply` works on a copy/, /counter/],
  ['an apply that returns a copy', /void apply\(state& count[^]*?\n {2}}/, 'state apply(const state& count, event) { return count; }', /works on a copy/],
  ['a missing kind', /.*kind = .*/, '', /An entity needs `kind`/, /counter/],
  ['a deadline without a handler', 'using messages', 'static int64_t deadline_ms(const state&);\nusing messages', /`deadline_ms` but no handler/],
  ['a handler without a deadline', 'using messages', `${handlerOf('deadline_passed')}using messages`, /has no deadline. Add/],
  ['both timers and a deadline', 'using messages',
    `static int64_t deadline_ms(const state&);\n${handlerOf('deadline_passed')}${handlerOf('timer_fired')}using messages`, /both timers and/],
  ['a wanted_effect without a key', 'using messages',
    'static std::optional<standing_effect> wanted_effect(const state&);\nusing messages', /`wanted_effect` has the wrong form/],
  ['a type that is no message', 'demo::Get>', 'demo::Get, demo::Count>', /not a catalogue message/, /demo::Count/]
];

/** Expressions for the application, and why each does not start. */
const atStart = [
  ['app', /counter.add goes to entities of the kind "counter", but there is no such entity type/],
  ['app.entity<adder>()', /counter.get goes to entities of the kind "counter", which do not handle it/],
  ['app.entity<counter>().entity<counter>()', /Two entity types have the kind "counter"/],
  ['app.entity<counter>().entity<other>()', /"other" handles counter.add, but is not among its receivers/],
  ['app.entity<counter>().entity<reserved>()', /The kind "cluster" is reserved/],
  ['app.entity<counter>().revision(3, "2.0.0")', /Revision 3 is out of sequence/],
  ['app.entity<counter>().version("two")', /"two" is not a valid version/],
  ['app.entity<counter>().revision(2, "2.0.0").version("1.0.0")', /1.0.0 is older than the last revision/],
  ['app.entity<counter>().route("GET /a", {}, {.name = "a"})', /The route "GET .a" has no function/],
  ['application{"My Counter", counter_messages()}.entity<counter>()', /The application's name/]
];

describe('the counter, built against the installed package', { skip }, () => {
  let installed;
  let counter;
  before(() => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    useFastLinker();
    counter = new Project(path.join(source, 'tests/data/long_form_counter'), path.join(installed.folder, 'my counter'));
    counter.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`, `-DCMAKE_CXX_COMPILER=${cached('CMAKE_CXX_COMPILER')}`);
    counter.compile();
  });
  after(() => installed?.remove());

  test('sees neither CAF nor a header of the runtime that is not public', () => {
    const headers = succeed('ninja', ['-C', counter.build, '-t', 'deps']);
    assert.match(headers, /touchline\/application.hpp/);
    assert.doesNotMatch(headers, /\/caf\//);
    assert.ok(!headers.includes(path.resolve(source) + '/'));
  });

  test('finds the library through a link, as /lib is one to /usr/lib', () => {
    const root = path.join(installed.folder, 'root');
    mkdirSync(root);
    symlinkSync(path.join(installed.prefix, 'lib'), path.join(root, 'lib'));
    new Project('counter', path.join(installed.folder, 'linked')).configure('-GNinja', `-DCMAKE_PREFIX_PATH=${root}`);
  });

  /** The output of a build that must fail with exactly one error. */
  function failure(file, old, replacement) {
    const undo = counter.edit(file, old, replacement);
    const { status, text } = counter.tryToCompile();
    undo();
    assert.notEqual(status, 0);
    assert.equal(text.match(/\berror: /g)?.length, 1, text);
    assert.ok(text.split('\n').length < 50, text);
    return text;
  }

  for (const [what, old, replacement, ...expected] of inSource)
    test(`${what} is one error of the compiler`, () => {
      const text = failure('main.cpp', old, replacement);
      for (const part of expected) assert.match(text, part);
    });

  test('what only shows when the parts are put together stops the program with status 2', () => {
    const cases = atStart.map(([app], i) => `if (argc == ${i + 1}) return run(${app}, argc, argv);`);
    const undo = counter.edit('main.cpp', /int main[^]*/, `
      #include <touchline/route.hpp>
      struct adder : counter { using messages = message_list<demo::Add>; };
      struct other : counter { static constexpr std::string_view kind = "other"; };
      struct reserved : counter { static constexpr std::string_view kind = "cluster"; };
      int main(int argc, char** argv) {
        application app{"counter", counter_messages()};
        ${cases.join('\n')}
      }`);
    counter.compile();
    undo();
    atStart.forEach(([app, expected], i) => {
      const { status, text } = attempt(path.join(counter.build, 'counter'), Array(i).fill('x'));
      assert.equal(status, 2, app);
      assert.match(text, expected);
      assert.equal(text.trimEnd().split('\n').length, 1, text);
    });
  });

  test('an answer of the wrong type is an error, and records nothing', () => {
    const undo = counter.edit('main.cpp', 'record(add).answer_with(count)', 'record(add).answer_with(add)');
    counter.compile();
    undo();
    const send = (...words) =>
      attempt(path.join(counter.build, 'counter'), ['send', ...words, 'name=x', '--data-dir', 'wrong'], { cwd: counter.folder });
    assert.match(send('counter.add', 'amount=7', '--id', 'a').text, /answers with Add, but .* is Count/);
    assert.deepEqual(JSON.parse(send('counter.get').out), {});
  });

  test('a command never makes new data beside those of a cluster', () => {
    const cwd = path.join(installed.folder, 'unstarted');
    mkdirSync(cwd);
    const create = (...more) =>
      attempt(path.join(counter.build, 'counter'), ['account', 'create', 'ann', '--role', 'viewer', ...more], { cwd }).text;
    assert.match(create('--config', path.join(counter.folder, 'counter.conf')), /No node of this cluster has run/);
    assert.ok(![...readdirSync(cwd), ...readdirSync(counter.folder)].includes('counter-data'));
    mkdirSync(path.join(cwd, 'counter-data/node-1'), { recursive: true });
    writeFileSync(path.join(cwd, 'counter-data/node-1/data.mdb'), '');
    assert.match(create(), /counter-data holds a cluster's data/);
    assert.deepEqual(readdirSync(path.join(cwd, 'counter-data')), ['node-1']);
  });

  test('a secret field is sent from the shell, and never as an argument', async t => {
    const undo = counter.edit('counter.proto', 'int32 amount = 2;', 'int32 amount = 2;\n  string pin = 3 [(touchline.secret) = true];');
    counter.compile();
    undo();
    const run = (words, input = '') =>
      attempt(path.join(counter.build, 'counter'), [...words, '--data-dir', 'secrets'], { cwd: counter.folder, input });
    assert.equal(run(['send', 'counter.add', 'name=x', 'amount=1', '--id', 'a']).status, 0);
    assert.match(run(['send', 'counter.add', 'name=x', 'pin=sesame', '--id', 'b']).text, /Send secret fields with `counter shell`/);
    // The shell needs a running node.
    const [port] = await freePorts(1, 1);
    const words = ['front', '--data-dir', 'secrets', '--listen', `127.0.0.1:${port}`];
    const node = spawn(path.join(counter.build, 'counter'), words, { cwd: counter.folder, stdio: 'ignore' });
    t.after(() => node.kill('SIGKILL'));
    const isReady = () => fetch(`http://127.0.0.1:${port}/readyz`).then(x => x.ok, () => false);
    await eventually(isReady, 'the node is ready');
    assert.equal(run(['shell'], 'send counter.add name=x amount=41 pin=sesame\n').status, 0);
    const history = run(['history', 'counter/x']).out;
    assert.match(history, /"amount":41/);
    assert.doesNotMatch(history, /sesame/);
  });

  for (const [what, old, replacement, expected] of inProto)
    test(`${what} is one error of the build`, () => {
      assert.match(failure('counter.proto', old, replacement), expected);
    });
});
