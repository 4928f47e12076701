// The programs that the build makes for tests.
import path from 'node:path';

/**
 * The path of a program in the build folder. Under CTest, the test must declare it, because
 * `./test -R` builds only the declared ones.
 *
 * @param {string} name
 */
export function builtProgram(name) {
  const declared = process.env.TOUCHLINE_NEEDS?.split(' ');
  if (declared && !declared.includes(name))
    throw new Error(`This test runs ${name}. Add "NEEDS ${name}" to the test's line in CMakeLists.txt.`);
  return path.join(process.env.TOUCHLINE_BINARY_DIR, name);
}
