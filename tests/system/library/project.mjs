// A project outside the source tree, which begins as a copy of one of the examples.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isSanitized } from '../../support/build_settings.mjs';

export const source = process.env.TOUCHLINE_SOURCE_DIR;

/** A sanitized runtime only links into a program with the same sanitizers. */
export const skip = isSanitized && 'the build is sanitized';

/** Runs a program, and returns its exit status and everything that it printed. */
export function attempt(program, words, options = {}) {
  const done = spawnSync(program, words, { encoding: 'utf8', input: '', ...options });
  assert.ifError(done.error);
  return { status: done.status, out: done.stdout, text: done.stdout + done.stderr };
}

/** Runs a program that must succeed, and returns its standard output. */
export function succeed(program, words, options = {}) {
  const done = attempt(program, words, options);
  assert.equal(done.status, 0, `${program} ${words.join(' ')}\n${done.text}`);
  return done.out;
}

/** Lets the projects below a temporary folder reuse what earlier runs compiled from the same sources. */
export function useCompilerCache(folder) {
  if (spawnSync('ccache', ['--version']).status !== 0) return;
  Object.assign(process.env, { CMAKE_CXX_COMPILER_LAUNCHER: 'ccache', CCACHE_BASEDIR: folder });
}

/** For tests that link many programs. The others use the compiler's own linker, as most projects do. */
export function useFastLinker() {
  if (spawnSync('mold', ['--version']).status === 0) process.env.LDFLAGS = '-fuse-ld=mold';
}

export class Project {
  constructor(example, folder) {
    this.folder = folder;
    this.build = path.join(folder, 'build');
    cpSync(path.resolve(source, 'examples', example), folder, { recursive: true });
  }

  read(file) {
    return readFileSync(path.join(this.folder, file), 'utf8');
  }

  write(file, text) {
    writeFileSync(path.join(this.folder, file), text);
  }

  /** Replaces a text that must be there, and returns a function that undoes it. */
  edit(file, old, replacement) {
    const before = this.read(file);
    const after = before.replace(old, replacement);
    assert.notEqual(after, before, `${file} does not have ${old}`);
    this.write(file, after);
    return () => this.write(file, before);
  }

  configure(...options) {
    // ccache cannot store the results of a build that looks for modules.
    const noModules = process.env.CMAKE_CXX_COMPILER_LAUNCHER ? ['-DCMAKE_CXX_SCAN_FOR_MODULES=OFF'] : [];
    succeed('cmake', ['-S', this.folder, '-B', this.build, ...noModules, ...options]);
  }

  tryToCompile(...targets) {
    const chosen = targets.length ? ['--target', ...targets] : [];
    return attempt('cmake', ['--build', this.build, '-j2', ...chosen], { maxBuffer: 1 << 26 });
  }

  compile(...targets) {
    const done = this.tryToCompile(...targets);
    assert.equal(done.status, 0, done.text);
  }
}
