// GCC 12 runs both branches of `co_await (a ? b : c)`, so every way of building an application must refuse it. GCC 16
// only does so for steps that are nested in a branch, as docs/reference/library.md describes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { cached } from '../../support/build_settings.mjs';
import { Installed } from '../packaging/installed.mjs';
import { attempt, Project, skip, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

const needs = program => ({ skip: spawnSync(program, ['--version']).status !== 0 && `${program} is not installed` });

describe('a workflow that awaits conditional expressions', { skip }, () => {
  let installed;
  const copy = name => new Project(path.join(source, 'tests/data/conditionals'), path.join(installed.folder, name));
  const options = compiler => [
    '-GNinja',
    `-DCMAKE_PREFIX_PATH=${installed.prefix}`,
    `-DCMAKE_CXX_COMPILER=${compiler}`
  ];

  before(() => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    useFastLinker();
  });
  after(() => installed?.remove());

  for (const compiler of [cached('CMAKE_CXX_COMPILER'), 'clang++-22'])
    test(`takes the documented branches with ${compiler}`, needs(compiler), () => {
      const project = copy(path.basename(compiler));
      project.configure(...options(compiler));
      project.compile();
      const isGcc = !succeed(compiler, ['--version']).includes('clang');
      const expected = {
        express: ['hare swift jet van', isGcc ? 'long-1 long-2 mixed-1 own-1 own-2' : 'long-1 mixed-1 own-1'],
        slow: [
          'tortoise snail barge cart',
          isGcc ? 'long-1 long-2 mixed-1 mixed-2 own-1 own-2' : 'long-2 mixed-2 own-2'
        ]
      };
      for (const [speed, [safe, nested]] of Object.entries(expected)) {
        const booked = succeed(path.join(project.build, 'conditionals'), [speed]).trim().split('\n');
        assert.equal(booked.slice(0, 4).join(' '), safe);
        assert.equal(booked.slice(4).sort().join(' '), nested, `${booked}: docs/reference/library.md is out of date.`);
      }
      if (!isGcc) return;
      const errors = project.tryToCompile('nested_in_both').text.match(/error: .*use_if_instead_of_conditional/gu);
      assert.equal(errors?.length, 3);
    });

  function assertRefused({ status, text }) {
    assert.notEqual(status, 0);
    const message = text.replaceAll(/\s+/gu, ' ');
    assert.match(message, /co_await/u);
    assert.match(message, /GCC 16 or later/u);
  }

  const configureWithGcc12 = project =>
    attempt('cmake', ['-S', project.folder, '-B', project.build, ...options('g++-12')]);

  test('is refused by find_package with GCC 12', needs('g++-12'), () => {
    assertRefused(configureWithGcc12(copy('found')));
  });

  test('is refused by FetchContent with GCC 12', needs('g++-12'), () => {
    const project = copy('fetched');
    project.edit(
      'CMakeLists.txt',
      /find_package.*/u,
      `include(FetchContent)
FetchContent_Declare(touchline SOURCE_DIR "${source}")
FetchContent_MakeAvailable(touchline)`
    );
    assertRefused(configureWithGcc12(project));
  });

  test('is refused by the headers with GCC 12', needs('g++-12'), () => {
    const words = ['-std=c++20', '-E', '-o', '/dev/null', `-I${installed.prefix}/include`, '-xc++', '-'];
    assertRefused(attempt('g++-12', words, { input: '#include <touchline/workflow.hpp>\n' }));
  });
});
