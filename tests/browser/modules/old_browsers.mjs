// Finds what the oldest supported Safari lacks in scripts and style sheets, by MDN's compatibility
// data. Scripts are matched by name, not by type: a member counts as missing only when no interface
// of that Safari has a member of that name.
import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import path from 'node:path';

const fetched = createRequire(
  path.join(process.env.TOUCHLINE_BINARY_DIR, 'page-test', 'package.json')
);
const data = fetched('@mdn/browser-compat-data');
const cssTree = fetched('css-tree');

export const oldestSafari = '15.4';

const rank = version => {
  const [major, minor = 0] = version.replace('≤', '').split('.').map(Number);
  return major * 100 + minor;
};

/** Whether a feature works without a prefix or flag, on the Mac or the iPhone. */
const isSupported = feature =>
  ['safari', 'safari_ios'].some(browser =>
    [feature.__compat.support[browser]]
      .flat()
      .some(
        x =>
          /\d/u.test(x?.version_added) &&
          rank(x.version_added) <= rank(oldestSafari) &&
          !(x.version_removed && rank(x.version_removed) <= rank(oldestSafari)) &&
          !(x.prefix || x.alternative_name || x.flags)
      )
  );

const isMissing = feature => Boolean(feature?.__compat) && !isSupported(feature);

const globals = new Map(Object.entries({ ...data.api, ...data.javascript.builtins }));
for (const [name, feature] of Object.entries(data.api.Window))
  if (!globals.has(name)) globals.set(name, feature);
const instances = {
  navigator: 'Navigator',
  document: 'Document',
  crypto: 'Crypto',
  performance: 'Performance',
  window: 'Window'
};

const oldMembers = new Set();
const newMembers = new Set();
// A new interface is found by its own name, so its members need not be.
for (const owner of [...globals.values(), ...Object.values(globals.get('Intl'))])
  if (owner.__compat && isSupported(owner))
    for (const [name, feature] of Object.entries(owner))
      if (feature.__compat && isSupported(feature)) oldMembers.add(name.replace(/_static$/u, ''));
      else if (feature.__compat) newMembers.add(name);

const esbuild = (source, ...options) =>
  execFileSync('esbuild', ['--log-level=error', '--legal-comments=none', ...options], {
    input: source,
    encoding: 'utf8'
  });

/** @returns {string[]} What a script uses and the oldest Safari lacks. */
export function missingInScript(source) {
  const code = esbuild(source, '--minify-whitespace');
  const found = new Set();
  if (code !== esbuild(source, '--minify-whitespace', `--target=safari${oldestSafari}`))
    found.add('newer syntax');
  if (/\(\?<[=!]/u.test(code)) found.add('lookbehind');
  for (const [whole, owner, name] of code.matchAll(/(?<![\w.$])(\w+)\.(\w+)/gu)) {
    const members = /^[A-Z]/u.test(owner) ? globals.get(owner) : data.api[instances[owner]];
    if (isMissing(members?.[name + '_static'] ?? members?.[name])) found.add(whole);
  }
  for (const [, name] of code.matchAll(/(?<![\w.$"'`])([A-Z]\w+|[a-z]+[A-Z]\w+)[.(]/gu))
    if (isMissing(globals.get(name))) found.add(name);
  for (const [, name] of code.matchAll(/(?<!\.)\.(\w+)\(/gu))
    if (newMembers.has(name) && !oldMembers.has(name)) found.add(`.${name}()`);
  return [...found];
}

/** CSS functions by name, wherever the data lists them. */
const cssFunctions = new Map();
(function collect(features) {
  for (const [name, feature] of Object.entries(features)) {
    if (name === '__compat') continue;
    if (!cssFunctions.has(name) || isMissing(cssFunctions.get(name)))
      cssFunctions.set(name, feature);
    collect(feature);
  }
})(data.css.types);

/** @returns {string[]} What a style sheet uses outside `@supports` and the oldest Safari lacks. */
export function missingInStyle(source) {
  const found = new Set();
  const check = (feature, name) => isMissing(feature) && found.add(name);
  const { properties, selectors } = data.css;
  const sheet = cssTree.parse(source, { parseCustomProperty: true });
  cssTree.walk(sheet, function visit(node) {
    const { type, name } = node;
    const property = this.declaration?.property;
    if (type === 'Atrule' && name === 'supports') return this.skip;
    if (type === 'Atrule') check(data.css['at-rules'][name], '@' + name);
    if (type === 'Declaration') check(properties[node.property], node.property);
    if (type === 'Identifier' && !isMissing(properties[property]))
      check(properties[property]?.[name], `${property}: ${name}`);
    if (type === 'Function') check(cssFunctions.get(name), name + '()');
    if (type.startsWith('Pseudo')) check(selectors[name], ':' + name);
    if (type === 'FeatureRange') found.add('media query range');
    if (type === 'NestingSelector' || (type === 'Rule' && this.rule)) found.add('nesting');
    if (type === 'Raw') found.add(`not understood: ${node.value.trim()}`);
    return undefined;
  });
  return [...found];
}
