// The page's words come from its text modules, so that all of them can be translated.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';

// Node reads .js files as modules only below a package.json that says so.
const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-texts-'));
cpSync(fileURLToPath(new URL('../../../web', import.meta.url)), folder, { recursive: true });
writeFileSync(path.join(folder, 'package.json'), '{"type": "module"}');
after(() => rmSync(folder, { recursive: true }));

const load = name => import(pathToFileURL(path.join(folder, name)));

Object.assign(globalThis, {
  location: { search: '' },
  localStorage: { getItem: () => null },
  document: { documentElement: {} }
});
Object.defineProperty(globalThis, 'navigator', { value: { languages: [] } });

const { loadParts, offerLanguages } = await load('components/language.js');
await load('texts/english_pages.js');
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
});

test('scores, pairings and weekdays follow the language', async () => {
  const samples = async tag => {
    await useLanguage(tag);
    return [scoreText({ home: 2, away: 1 }), versus('Ash', 'Bay'), weekdayNames().at(-1)];
  };
  assert.deepEqual(await samples('en'), ['2–1', 'Ash v Bay', 'Sunday']);
  assert.deepEqual(await samples('de'), ['2:1', 'Ash – Bay', 'Sonntag']);
});

const filesIn = at =>
  readdirSync(path.join(folder, at), { withFileTypes: true }).flatMap(x =>
    x.isDirectory() ? filesIn(path.join(at, x.name)) : [path.join(at, x.name)]
  );

const scripts = filesIn('.').filter(x => x.endsWith('.js'));
const has = (file, text) => readFileSync(path.join(folder, file), 'utf8').includes(text);

/** The features' text modules. Those of the public pages are sections. */
const textFiles = scripts.filter(x => x.includes('/texts/'));
const sectionFiles = textFiles.filter(x => has(x, 'texts/section.js'));
const modules = textFiles.filter(x => !sectionFiles.includes(x)).map(file => [path.basename(file, '.js'), file]);

/** The name and type of every text, such as "match.title string". */
const outlineOf = (texts, prefix = '') =>
  Object.entries(texts)
    .flatMap(([name, x]) =>
      typeof x === 'object' ? outlineOf(x, `${prefix}${name}.`) : `${prefix}${name} ${typeof x}`
    )
    .sort();

test('German has every text that English has, and no other', async () => {
  const { phrases, sections, ...german } = await translations.de.load();
  assert.ok(phrases);
  assert.deepEqual(outlineOf(german), outlineOf(translations.en));
  await useLanguage('en');
  const onDemand = {};
  for (const file of sectionFiles)
    onDemand[path.basename(file, '.js')] = (await load(file)).texts;
  assert.deepEqual(outlineOf(sections), outlineOf(onDemand));
  const english = {};
  // The query keeps these copies apart from those that the next test loads.
  for (const [part, file] of modules)
    english[part] = (await import(`${pathToFileURL(path.join(folder, file))}?english`)).texts;
  assert.deepEqual(outlineOf((await load('texts/german/parts.js')).parts), outlineOf(english));
});

test('each text module of the signed-in pages exports only the part named after it', async () => {
  const parts = Object.fromEntries(modules.map(([part]) => [part, { part }]));
  await useLanguage('de');
  await loadParts({ de: async () => ({ parts }) });
  for (const [part, file] of modules) assert.deepEqual({ ...(await load(file)) }, { texts: { part } });
});

test('only text modules use English plurals and lists', () => {
  const users = scripts.filter(x => !/(^|\/)texts\//u.test(x) && has(x, 'english_grammar.js'));
  assert.deepEqual(users, []);
});
