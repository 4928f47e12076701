// Services, `entity_for` and `workflow_for` in a project that uses the installed package: their errors, and what the build does with them.
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { cached } from '../../support/build_settings.mjs';
import { blocksOf } from '../documents/pages.mjs';
import { Installed } from '../packaging/installed.mjs';
import { Project, attempt, skip, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

const getNumber = 'option (touchline.read) = 1001;';
const withOption = option => `${getNumber} option ${option};`;

/** Edits of counter.proto. Its rpc `get` is in line 11. */
const inProto = [
  ['an rpc without a number', getNumber, '', /:11: error: rpc get has no number. Add/],
  [
    'an rpc with two numbers',
    getNumber,
    withOption('(touchline.command) = 1002'),
    /:11: error: rpc get has more than one number/
  ],
  [
    'a number that is used twice',
    '= 1001',
    '= 1000',
    /:11: error: Get has the same number 1000 as demo.Add \(counter.proto:9\)/
  ],
  [
    'a request type that is used twice',
    'get(Get)',
    'get(Add)',
    /:11: error: rpc get takes Add, as does rpc add \(counter.proto:9\)/
  ],
  ['a stream of requests', 'get(Get)', 'get(stream Get)', /:11: error: rpc get uses `stream`/],
  ['a stream of replies', '(Get) returns (Count)', '(Get) returns (stream Count)', /:11: error: rpc get uses `stream`/],
  [
    'both forms on one message',
    'message Get {',
    '$& option (touchline.catalogue) = { number: 1001 };',
    /:11: error: .* also has a \(touchline.catalogue\)/
  ],
  [
    'a request type of another file',
    'get(Get)',
    'get(touchline.NoReply)',
    /:11: error: .* declared in touchline\/service.proto/
  ],
  [
    'a nested request type',
    /get\(Get\)([^]*message Get \{)/,
    'get(Get.Inner)$1 message Inner {}',
    /:11: error: .* nested in another message/
  ],
  [
    'a read without a reply',
    '(Get) returns (Count)',
    '(Get) returns (touchline.NoReply)',
    /:11: error: rpc get is a read without a reply/
  ],
  ['no key', 'key: "{name}"', '', /:9: error: rpc add has no key. Add the field `string counter` to Add/],
  ['an unknown field in a key', '"{name}"', '"{nam}"', /:9: error: Add has \{nam\} in its receiver's key/],
  [
    'a key for a query',
    getNumber,
    'option (touchline.query) = 1001; option (touchline.key) = "x";',
    /:11: error: rpc get does not go to an entity/
  ],
  [
    'an effect that is allowed to a role',
    getNumber,
    'option (touchline.effect) = 1001; option (touchline.allow) = MEMBER;',
    /:11: error: Get is an EFFECT/
  ],
  [
    'a route for nobody',
    getNumber,
    withOption('(touchline.allow) = NOBODY; option (touchline.http) = "GET /a"'),
    /:11: error: .* but no `allow`/
  ],
  ['NOBODY beside a role', 'MEMBER]', 'NOBODY]', /:9: error: rpc add is allowed to NOBODY and also to a role/],
  ['an invalid kind', 'key:', 'name: "My Counter" key:', /:6: error: service Counter has the kind "My Counter"/],
  ['an invalid path', 'key:', 'path: "counters" key:', /:6: error: service Counter has the path "counters"/],
  [
    'a field of the type NoReply',
    'int64 value',
    'touchline.NoReply value',
    /:24: error: the field value has a type that is only for services/
  ]
];

const member = declaration => ['static void apply', `${declaration}\n$&`];
const workflowCode = code => [
  'int main',
  `#include <touchline/workflow.hpp>
  using touchline::task;
  using flow = touchline::workflow_for<demo::Add>;
  ${code}\n$&`
];

/** Edits of main.cpp. */
const inSource = [
  ['a wrong reply after an event', 'record(add)', 'record(add).answer_with(add)', /The reply has the wrong type/],
  ['a wrong reply alone', 'record(add)', 'add', /The reply has the wrong type/],
  [
    'a wrong reply in a variable',
    'return record(add);',
    'outcome<demo::Add> x; x.answer_with(add); return x;',
    /The reply has the wrong type/
  ],
  [
    'a reply that cannot be checked',
    'return record(add);',
    'auto x = record(add); x.answer_with(add); return x;',
    /cannot be checked here/
  ],
  ['a wrong late answer', 'record(add)', 'answer_later<demo::Add>("id", add)', /The late answer has the wrong type/],
  ['a late answer without its message', 'record(add)', 'answer_later("id", add)', /Name the message that was deferred/],
  [
    'a wrong deduced result',
    ...member('static auto decide(const state&, const demo::Get& x) { return answer_with(x); }'),
    /wrong result type/
  ],
  [
    'a result of the long form',
    ...member('static touchline::decided<event> decide(const state&, const demo::Get&);'),
    /wrong result type/
  ],
  [
    'a missing handler',
    / {2}static outcome[^]*?\n {2}}\n/,
    '',
    /no handler for a message of its service/,
    /Message = demo::Add/
  ],
  [
    'a handler that is not static',
    ...member('outcome<demo::Get> decide(const state&, const demo::Get&);'),
    /The handler has the wrong form/
  ],
  [
    'a handler that changes the state',
    ...member('static outcome<> decide(state&, const touchline::timer_fired&);'),
    /The handler has the wrong form/
  ],
  [
    'a handler without the state',
    ...member('static outcome<demo::Get> decide(const demo::Get&);'),
    /The handler has the wrong form/
  ],
  [
    'a deadline without a handler',
    ...member('static int64_t deadline_ms(const state&);'),
    /`deadline_ms` but no handler for it. Add: static outcome<>/
  ],
  ['a missing apply', 'void apply', 'void add_to', /has no `apply`/],
  ['a final entity', 'struct counter', '$& final', /cannot be `final`/],
  [
    'a wrong answer of a workflow',
    ...workflowCode('task<> f(flow& w, demo::Add x) { w.answer(x); co_return; }'),
    /answers with another type/
  ],
  [
    "a coroutine's reference parameter",
    ...workflowCode('task<> f(flow&, const std::string&) { co_return; }'),
    /would dangle/
  ],
  ["a coroutine's string_view", ...workflowCode('task<> f(flow&, std::string_view) { co_return; }'), /would dangle/],
  [
    "a coroutine's capture",
    ...workflowCode('auto f(int n) { return [n](flow&) -> task<int> { co_return n; }; }'),
    /would dangle/
  ]
];

/** The lines that are neither blank nor comments. */
const codeOf = text =>
  text
    .split('\n')
    .map(x => x.trim())
    .filter(x => x && !x.startsWith('//'));

test('the counter has at most 30 lines, none of them packed', () => {
  const lines = ['counter.proto', 'main.cpp'].flatMap(x =>
    codeOf(readFileSync(path.join(source, 'examples/counter', x), 'utf8'))
  );
  assert.ok(lines.length <= 30, `It has ${lines.length}.`);
  for (const line of lines) assert.ok(line.length <= 100 && line.split(';').length <= 2, line);
});

describe('a project with a service', { skip }, () => {
  let installed;
  let counter;

  function create(example, folder, generator = 'Ninja') {
    const project = new Project(example, path.join(installed.folder, folder));
    const compiler = `-DCMAKE_CXX_COMPILER=${cached('CMAKE_CXX_COMPILER')}`;
    project.configure(
      `-G${generator}`,
      `-DCMAKE_PREFIX_PATH=${installed.prefix}`,
      compiler,
      '-DCMAKE_CXX_FLAGS=-Wall -Wextra -Werror'
    );
    return project;
  }

  const generated = (project, file) => path.join(project.build, 'counter_messages.generated', file);
  const classesOf = project => ['counter.pb.h', 'counter.pb.cc'].map(x => readFileSync(generated(project, x), 'utf8'));

  before(() => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    useFastLinker();
    counter = create('counter', 'my counter');
    counter.compile();
  });
  after(() => installed?.remove());

  /** The output of a build that must fail. */
  function failure(file, old, replacement) {
    const undo = counter.edit(file, old, replacement);
    const { status, text } = counter.tryToCompile();
    undo();
    assert.notEqual(status, 0);
    return text;
  }

  for (const [file, mistakes] of [
    ['main.cpp', inSource],
    ['counter.proto', inProto]
  ])
    for (const [what, old, replacement, ...expected] of mistakes)
      test(`${what} is one error in ${file}`, () => {
        const text = failure(file, old, replacement);
        assert.equal(text.match(/\berror: /g)?.length, 1, text);
        for (const part of expected) assert.match(text, part);
      });

  test('a coroutine may be a lambda without captures, or take a reference beside a `workflow` of the long form', () => {
    const undo = counter.edit(
      'main.cpp',
      ...workflowCode(`auto f() { return [](flow&, int n) -> task<int> { co_return n; }; }
      task<> g(touchline::workflow<demo::Count>&, const std::string&) { co_return; }`)
    );
    const { status, text } = counter.tryToCompile();
    undo();
    assert.equal(status, 0, text);
  });

  test('`make` says what to do about a message of another file', () => {
    const text = failure('main.cpp', 'return record(add);', '(void)touchline::make<google::protobuf::Empty>({}); $&');
    assert.match(text.match(/\berror: .*/)[0], /only generated for files that import touchline\/service.proto/);
  });

  test("the reference's example holds a room, or passes on the wallet's refusal", () => {
    const [schema, code] = blocksOf(readFileSync(path.join(source, 'docs/reference/services.md'), 'utf8'));
    const hotel = create('counter', 'hotel');
    hotel.write('hotel.proto', schema.content);
    hotel.write('main.cpp', code.content);
    hotel.edit('CMakeLists.txt', /counter/g, 'hotel');
    hotel.compile();
    const send = (...words) =>
      attempt(path.join(hotel.build, 'hotel'), ['send', ...words, '--data-dir', 'data'], { cwd: hotel.folder });
    assert.match(send('room.hold', 'room=12', 'guest=ann', '--id', 'a').text, /There are not enough credits/);
    assert.equal(JSON.parse(send('wallet.change', 'wallet=ann', 'credits=3', '--id', 'b').out).credits, '3');
    assert.equal(JSON.parse(send('room.hold', 'room=12', 'guest=ann', '--id', 'c').out).credits, '2');
    assert.equal(JSON.parse(send('room.get', 'room=12').out).guest, 'ann');
  });

  describe('and one without', () => {
    let longForm;
    before(() => {
      longForm = create(path.join(source, 'tests/data/long_form_counter'), 'long form');
      longForm.compile('counter_messages');
    });

    test('have the same classes and catalogue entries once a message has moved', () => {
      const undo = counter.edit(
        'counter.proto',
        /key: "\{name\}"([^]*= 1000;)/,
        'key: "{name}" path: "/v1/counters/{name}"$1 option (touchline.http) = "POST /v1/counters/{name}";'
      );
      counter.compile('counter_messages');
      undo();
      assert.deepEqual(classesOf(counter), classesOf(longForm));
    });

    test("the latter keeps protoc's own output, its other services and its own `make`", () => {
      longForm.edit(
        'counter.proto',
        /$/,
        'message Page { int32 page_size = 1; }\nservice Grpc { rpc watch(Page) returns (stream Count); }\n'
      );
      longForm.edit(
        'main.cpp',
        'int main',
        '#include <touchline/workflow.hpp>\nnamespace make { int zero = 0; }\nint copy = make::zero;\n$&'
      );
      longForm.compile();
      succeed('protoc', [`-I${installed.prefix}/include`, '-I.', '--cpp_out=.', 'counter.proto'], {
        cwd: longForm.folder
      });
      assert.deepEqual(
        classesOf(longForm),
        ['counter.pb.h', 'counter.pb.cc'].map(x => longForm.read(x))
      );
    });
  });

  for (const generator of ['Ninja', 'Unix Makefiles'])
    test(`is generated again by ${generator} when an import changes, and only then`, () => {
      const project = create('counter', generator, generator);
      const importing = type => `syntax = "proto3";\npackage other;\n${type}\n`;
      project.write('other.proto', importing('import "touchline/service.proto";\nmessage Part {}'));
      project.edit(
        'counter.proto',
        /package demo;([^]*)int64 value = 1;/,
        'package demo; import "other.proto";$1int64 value = 1; other.Part part = 2;'
      );
      project.edit(
        'CMakeLists.txt',
        /touchline_catalogue\(counter_messages.*/,
        'touchline_catalogue(other_messages other.proto)\n$&\ntarget_link_libraries(counter_messages PUBLIC other_messages)'
      );
      project.compile('counter_messages');
      const written = () => statSync(generated(project, 'counter.pb.h')).mtimeMs;
      const first = written();
      project.edit('counter.proto', 'message Get', '// A comment.\n$&');
      project.compile('counter_messages');
      assert.equal(written(), first);
      project.write('other.proto', importing('enum Part { WHOLE = 0; }'));
      project.compile('counter_messages');
      assert.match(classesOf(project)[0], /void set_part\(/);
    });
});
