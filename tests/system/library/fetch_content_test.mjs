// A project gets Touchline with FetchContent, from a git repository that has no league in it.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { cached } from '../../support/build_settings.mjs';
import { Project, attempt, skip, source, succeed } from './project.mjs';

const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-fetch-'));
after(() => rmSync(folder, { recursive: true, force: true }));

const runtime = [
  'CMakeLists.txt', 'cmake', 'setup', 'text', 'include', 'messages/runtime', 'storage', 'actors/runtime',
  'nodes', 'web'
];

function copyRuntime(name) {
  const copy = path.join(folder, name);
  for (const part of runtime) cpSync(path.join(source, part), path.join(copy, part), { recursive: true });
  return copy;
}

/**
 * Gives the runtime in a project the folders and warnings of this build, so that its objects come from the compiler cache.
 * Returns the CMake variables that must be the same too.
 */
function shareCompilerCache(project) {
  const root = path.join(project.build, 'touchline');
  const launcher = path.join(import.meta.dirname, 'compile_as_top_level');
  const edit = (old, replacement) => project.edit('CMakeLists.txt', old, replacement);
  edit('include(FetchContent)', `set_property(GLOBAL PROPERTY RULE_LAUNCH_COMPILE "'${launcher}'")\n$&`);
  edit('GIT_TAG main', `$& SOURCE_DIR ${root} BINARY_DIR ${root}/build`);
  edit('FetchContent_MakeAvailable(touchline)', '$&\ntarget_compile_options(touchline_warnings INTERFACE -Werror)');
  return ['CMAKE_BUILD_TYPE', 'CMAKE_CXX_FLAGS_RELEASE'];
}

test('the bank builds with FetchContent and passes its simulation', { skip }, () => {
  const repository = copyRuntime('touchline');
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org'];
  for (const words of [['init', '--initial-branch=main'], ['add', '.'], [...author, 'commit', '-m', 'The runtime']])
    succeed('git', words, { cwd: repository });

  const bank = new Project('bank', path.join(folder, 'bank'));
  bank.edit('CMakeLists.txt', 'project(bank CXX)\n', `project(bank CXX)
include(FetchContent)
FetchContent_Declare(touchline GIT_REPOSITORY file://${repository} GIT_TAG main)
FetchContent_MakeAvailable(touchline)
`);
  // With the compilers of this build, CAF and C-Raft come from the machine's cache.
  const settings = ['CMAKE_C_COMPILER', 'CMAKE_CXX_COMPILER'];
  // The release check also builds with CMake's defaults, which compiles the whole runtime.
  if (!process.env.TOUCHLINE_PLAIN_FETCH) settings.push(...shareCompilerCache(bank));
  bank.configure('-GNinja', ...settings.map(x => `-D${x}=${cached(x)}`));
  bank.compile();
  assert.ok(readdirSync(bank.build).includes('bank'));
  assert.match(succeed(path.join(bank.build, 'bank'), ['catalogue']), /transfer\.start/);
  succeed(path.join(bank.build, 'bank_simulation_test'), []);
});

test('the build rejects a file of the runtime that includes the league', () => {
  const tree = copyRuntime('mixed');
  const check = () => attempt('cmake', ['-P', path.join(tree, 'cmake/runtime_boundary.cmake')]);
  assert.equal(check().status, 0, check().text);
  writeFileSync(path.join(tree, 'nodes/cluster/table.cpp'), '#include "messages/league/clubs/teams.hpp"\n');
  assert.notEqual(check().status, 0);
  assert.match(check().text, /nodes\/cluster\/table.cpp is part of the runtime[^]*clubs\/teams.hpp/);
});
