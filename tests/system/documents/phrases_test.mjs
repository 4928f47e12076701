// The server's phrases are complete in every language, and the page fills them in as the server does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { filesBelow, read } from '../documents/pages.mjs';
import { phrases, placeholdersOf } from './written_phrases.mjs';

// Node would read a .js file as CommonJS.
const { formatPhrase } = await import(
  'data:text/javascript,' + encodeURIComponent(read('web/components/phrase_format.js'))
);

const catalogues = filesBelow('web/texts').filter(x => x.endsWith('/server.json'));

test('the cases shared with the server hold', () => {
  const { patterns, cases } = JSON.parse(read('tests/data/phrases.json'));
  assert.ok(cases.length > 0);
  for (const x of cases) {
    assert.equal(formatPhrase(x), x.english);
    assert.equal(formatPhrase(x, patterns), x.german ?? x.english);
  }
});

test('a number chooses its branch by the rules of the language', () => {
  for (const { language, kind, numbers } of JSON.parse(read('tests/data/phrases.json')).categories) {
    const patterns = { '@language': language, 't.n': `{n, ${kind}, one {one} few {few} many {many} other {other}}` };
    for (const [n, category] of Object.entries(numbers))
      assert.equal(formatPhrase({ code: 't.n', pattern: '{n}', parameters: { n } }, patterns), category);
  }
});

test('the page chooses how to show a kind of value', () => {
  const phrase = { code: 't.x', pattern: '{a, team}: {b, team}', parameters: { a: 'ash', b: ['bay', 'elm'] } };
  assert.equal(formatPhrase(phrase, {}, { team: x => x.toUpperCase() }), 'ASH: BAY, ELM');
});

test('each code is defined once', () => {
  assert.ok(phrases.length > 500);
  const again = phrases.filter(x => phrases.find(y => y.code === x.code) !== x);
  assert.deepEqual(
    again.map(x => `${x.where}: ${x.code}`),
    []
  );
});

test('each placeholder is given a value', () => {
  const missing = phrases.flatMap(x =>
    placeholdersOf(x.pattern)
      .filter(([name]) => !x.given.includes(name))
      .map(([name]) => `${x.where}: ${x.code} lacks ${name}`)
  );
  assert.deepEqual(missing, []);
});

test('each language has exactly these codes', () => {
  assert.ok(catalogues.length > 0);
  const codes = phrases.map(x => x.code);
  for (const file of catalogues) {
    const translated = Object.keys(JSON.parse(read(file))).filter(x => !x.startsWith('@'));
    assert.deepEqual(
      {
        missing: codes.filter(x => !translated.includes(x)),
        unused: translated.filter(x => !codes.includes(x))
      },
      { missing: [], unused: [] },
      file
    );
  }
});

test('a translation shows the same values as the English, and uses no others', () => {
  const isChoice = kind => ['select', 'plural', 'selectordinal'].includes(kind);
  const shown = pattern =>
    [...new Set(placeholdersOf(pattern).flatMap(x => (isChoice(x[1]) ? [] : [x.join(' ')])))].sort();
  for (const file of catalogues) {
    const patterns = JSON.parse(read(file));
    const wrong = phrases.filter(({ code, pattern, given }) => {
      const translated = patterns[code] ?? pattern;
      return (
        String(shown(translated)) !== String(shown(pattern)) ||
        placeholdersOf(translated).some(([name]) => !given.includes(name))
      );
    });
    assert.deepEqual(
      wrong.map(x => x.code),
      [],
      file
    );
  }
});
