// A folder of JSON files is all that a new language needs.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { sizes } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { cachesOf, front, makeLeague, newPhone, signal, signIn, useOfflineSite } from './offline_site.mjs';
import { buildPage, serveBuild } from './page_builds.mjs';

const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-language-'));
after(() => rmSync(folder, { recursive: true }));

let league;
useOfflineSite(async () => (league = await makeLeague()));

const polish = {
  server: { '@language': 'pl', '@and': 'i' },
  'public/common': { name: 'Polski', locale: 'pl-PL' },
  'public/first_view': {
    table: {
      'progress(done, all, count)':
        '{count, plural, one {# mecz} few {# mecze} many {# meczów} other {# meczu}}; [{done}]'
    }
  },
  'signed_in/rules': { title: 'Zasady' }
};

/** Builds the page with these files, given as objects or as text, in texts/polish. */
function build(name, files, options) {
  const edits = Object.entries(files).map(([file, x]) => [
    `texts/polish/${file}.json`,
    () => (typeof x === 'string' ? x : JSON.stringify(x))
  ]);
  return buildPage(path.join(folder, name), Object.fromEntries(edits), options);
}

test('a new language has its own plurals, falls back to English, and works offline', async () => {
  signal.intercept = await serveBuild(build('packed', polish), front);
  // The server takes its languages from the embedded files of this name.
  assert.ok(readFileSync(path.join(folder, 'packed/page.cpp'), 'utf8').includes('"/page/texts/polish/server.json"'));
  const page = await (await newPhone({ viewport: sizes.desktop, locale: 'pl-PL' })).open(league.address + 'table');
  await page.getByText('12 meczów; [0]').waitFor();
  await page.getByRole('heading', { name: 'Next matches' }).waitFor();
  assert.equal(await page.getAttribute('html', 'lang'), 'pl');

  const cached = async () => Object.values(await cachesOf(page)).flat();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await eventually(async () => (await cached()).includes(league.season + 'table'), 'the saved table');
  assert.deepEqual(
    (await cached()).filter(x => x.includes('polish')),
    ['/page/texts/polish/public.json']
  );
  signal.set('none');
  await page.reload();
  await page.getByText('12 meczów; [0]').waitFor();
});

test('without esbuild it can be chosen too, and a signed-in page needs three of its files', async () => {
  signal.intercept = await serveBuild(build('plain', polish, { isPacked: false }), front);
  const page = await (await newPhone({ viewport: sizes.desktop, hasWorkers: false })).open(league.address + 'table');
  const asked = new Set();
  page.on('request', x => x.url().includes('/polish/') && asked.add(path.basename(x.url())));
  await page.getByRole('button', { name: 'Polski' }).click();
  await page.getByText('12 meczów; [0]').waitFor();
  await signIn(page, 'erika');
  await page.goto(signal.base + league.address + 'rules');
  await page.getByRole('heading', { name: 'Zasady' }).waitFor();
  assert.deepEqual([...asked].sort(), ['public.json', 'server.json', 'signed_in.json']);
});

test('the build says what is wrong with a language', () => {
  for (const [name, files, message] of [
    ['copied', { server: { '@language': 'de', '@and': 'i' } }, /two-letter\s+tag/u],
    ['nameless', { 'public/common': {} }, /needs\s+"name"/u],
    ['cut', { 'public/home': '{"next": ' }, /home\.json\s+is\s+not/u],
    ['comma', { 'public/home': '{"next": "Mecze",\n}' }, /Remove\s+the\s+comma/u]
  ])
    assert.throws(() => build(name, { ...polish, ...files }), message);
});
