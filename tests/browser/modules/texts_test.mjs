// The page's texts are valid patterns, and every language has all of them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { filesBelow, read } from '../../system/documents/pages.mjs';
import { placeholdersOf } from '../../system/documents/written_phrases.mjs';
import { folder, load } from './prepared_page.mjs';

Object.assign(globalThis, {
  fetch: async address => new Response(readFileSync(address.replace('/page', folder))),
  location: { search: '' },
  localStorage: { getItem: () => null },
  document: { documentElement: {}, querySelector: () => null }
});
Object.defineProperty(globalThis, 'navigator', { value: { languages: [] } });

const { loadParts, offerLanguages } = await load('components/language.js');
await load('texts/pages.js');
const { translations } = await load('texts/translations.js');
const { scoreText, versus } = await load('shared/words.js');
const { weekdayNames } = await load('signed_in/weekday_names.js');

function useLanguage(tag) {
  location.search = `?language=${tag}`;
  return offerLanguages(translations);
}

test('a score is written home first, also in a shoot-out', async () => {
  await useLanguage('en');
  assert.equal(scoreText({ home: 12, away: 0 }), '12–0');
  assert.equal(scoreText({ home: 1, away: 1, shootout_away: 3 }), '1–1 (0–3 pens)');
  assert.equal(scoreText({ home: 2, away: 1, extra_time: true }), '2–1 (a.e.t.)');
  assert.equal(scoreText({ home: 0, away: 0, award: 'TO_AWAY' }), 'Away walkover');
  assert.equal(scoreText({ home: 0, away: 3, award: 'TO_AWAY' }), '0–3');
});

test('scores, pairings and weekdays follow the language', async () => {
  const samples = async tag => {
    await useLanguage(tag);
    return [scoreText({ home: 2, away: 1 }), versus('Ash', 'Bay'), weekdayNames().at(-1)];
  };
  assert.deepEqual(await samples('en'), ['2–1', 'Ash v Bay', 'Sunday']);
  assert.deepEqual(await samples('de'), ['2:1', 'Ash – Bay', 'Sonntag']);
});

test('the signed-in texts arrive in one request, which is repeated after a failure', async context => {
  const { texts } = await load('rules/texts/rules.js');
  await useLanguage('de');
  const { mock } = context.mock.method(globalThis, 'fetch');
  mock.mockImplementationOnce(async () => new Response('{}', { status: 503 }));
  await assert.rejects(loadParts());
  await Promise.all([loadParts(), loadParts()]);
  assert.equal(mock.callCount(), 2);
  assert.equal(texts.title, 'Regeln');
});

const files = filesBelow('web');

/** [["public/home", "web/texts/english/public/home.json", the module's source], …]. */
const parts = files
  .filter(x => x.endsWith('.js'))
  .flatMap(file => {
    const source = read(file);
    const [, json] = /from '(.*\.json)' with/u.exec(source) ?? [];
    const [, part] = /(?:translated|addTexts)\(\s*'([^']+)'/u.exec(source) ?? [];
    return json ? [[part, path.join(file, '..', json), source]] : [];
  });

/** [["match.pair(home, away)", "{home} v {away}"], …]. */
const patternsOf = (texts, prefix = '') =>
  Object.entries(texts).flatMap(([key, x]) =>
    typeof x === 'object' ? patternsOf(x, `${prefix}${key}.`) : [[prefix + key, x]]
  );

const patternsIn = file => (files.includes(file) ? patternsOf(JSON.parse(read(file))) : []);
const translationsOf = part => Object.values(translations).map(x => `${x.folder.replace('/page', 'web')}/${part}.json`);

test('each file of texts belongs to one module, which names it as its part', () => {
  for (const [part, file] of parts)
    assert.ok([`web/texts/english/${part}.json`, `web/components/texts/${part.split('/')[1]}.json`].includes(file), file);
  assert.deepEqual(
    files.filter(x => /\/texts\/.*\.json$/u.test(x) && !x.endsWith('/server.json')).sort(),
    parts.flatMap(([part, file]) => [file, ...translationsOf(part)]).sort()
  );
});

test('each language has every text that English has, and no other', () => {
  const keysIn = file => patternsIn(file).map(([key]) => key);
  const onlyIn = (file, other) => {
    const others = new Set(keysIn(other));
    return keysIn(file).flatMap(x => (others.has(x) ? [] : [`${other} lacks ${x}`]));
  };
  const missing = parts.flatMap(([part, file]) => translationsOf(part).flatMap(x => [...onlyIn(file, x), ...onlyIn(x, file)]));
  assert.deepEqual(missing, []);
});

test('a module that uses the texts about cups or signing in imports them, directly or through others', () => {
  const reachedFrom = start => {
    const all = new Set([start]);
    for (const file of all)
      for (const [, name] of read(file).matchAll(/(?:from|import) '(\.[^']+\.js)'/gu)) all.add(path.join(file, '..', name));
    return all;
  };
  const groups = Object.entries({ cup: 'web/texts/cup.js', account: 'web/components/texts/account.js' });
  for (const file of files.filter(x => x.endsWith('.js'))) {
    const found = /\btexts(?: as (\w+))?.*\/language\.js'/u.exec(read(file));
    for (const [group, module] of found ? groups : [])
      if (new RegExp(`\\b${found[1] ?? 'texts'}\\.${group}\\b`, 'u').test(read(file)))
        assert.ok(reachedFrom(file).has(module), `${file} must import ${module}`);
  }
});

const choices = ['if', 'plural', 'select', 'selectordinal'];

/** What is wrong with a pattern. The `source` of its module may define further kinds. */
function faultsOf(key, pattern, source = '') {
  const names = /\((.*)\)$/u.exec(key)?.[1].split(', ');
  // A text without arguments is shown as it is.
  if (!names) return [];
  const placeholders = placeholdersOf(pattern);
  const isKind = x => ['', 'list', 'ordinal', ...choices].includes(x) || source.includes(` ${x}: `);
  const others = pattern.match(/[,}] ?other \{/gu) ?? [];
  return [
    ...placeholders.flatMap(([name, kind]) => (names.includes(name) && isKind(kind) ? [] : [`unknown {${name}, ${kind}}`])),
    ...(others.length < placeholders.filter(x => choices.includes(x[1])).length ? ['no branch "other"'] : [])
  ];
}

test('faulty patterns are recognised', () => {
  for (const pattern of ['{b}', '{a, plurl}', '{a, plural, one {x}}', '{a, if, true {{b}} other {}}'])
    assert.equal(faultsOf('text(a)', pattern).length, 1, pattern);
});

test('each pattern uses only the names in its key, and known kinds', () => {
  const faults = parts.flatMap(([part, english, source]) =>
    [english, ...translationsOf(part)].flatMap(file =>
      patternsIn(file).flatMap(([key, pattern]) => faultsOf(key, pattern, source).map(x => `${file}: ${key}: ${x}`))
    )
  );
  assert.deepEqual(faults, []);
});
