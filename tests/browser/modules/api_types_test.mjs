// The page's types describe the API that the server has, and the type check notices when the API changes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { servedDocument, typesFile, typesOf } from '../../../tools/page-types.mjs';
import { fetched } from '../../support/packages.mjs';

const ts = await fetched('typescript');
const web = path.resolve(typesFile, '../..');
const document = await servedDocument();

/** What the compiler says about the page if api.d.ts has this text, as "FILE: MESSAGE". */
function findingsWith(types) {
  const { config } = ts.readConfigFile(path.join(web, 'tsconfig.json'), ts.sys.readFile);
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, web);
  const host = ts.createCompilerHost(options);
  host.readFile = file => (file === typesFile ? types : ts.sys.readFile(file));
  return ts
    .createProgram(fileNames, options, host)
    .getSemanticDiagnostics()
    .map(x => `${path.relative(web, x.file.fileName)}: ${ts.flattenDiagnosticMessageText(x.messageText, ' ')}`);
}

test('the types are those of the served document', async () => {
  const isCurrent = readFileSync(typesFile, 'utf8') === (await typesOf(document));
  assert.ok(isCurrent, 'web/types/api.d.ts is out of date. Run tools/page-types.mjs, then tools/check.');
});

test('a renamed field or route fails the type check where the page uses it', async () => {
  const changed = structuredClone(document);
  const { schemas } = changed.components;
  const season = '/v1/leagues/{league}/seasons/{season}';
  const requestOf = operation => operation.requestBody.content['application/json'].schema;
  const renamed = [
    [schemas.Fixture.properties, 'postponed_from', 'shared/match_'],
    [schemas.Standing.properties, 'goals_for', 'tables/league_table.js'],
    [schemas.TeamDetails.properties, 'stadium', 'team_page/page.js'],
    [schemas.LeagueSeason.properties, 'clashes', 'fixtures/league_matches.js'],
    [schemas.Import.properties, 'team_questions', 'imports/import_questions.js'],
    [schemas.CupStage.properties, 'ready_to_draw', 'cups/admin/'],
    [requestOf(changed.paths[`${season}/fixtures/{number}`].patch).properties, 'postponed', 'signed_in/matches.js'],
    [changed.paths, `${season}/forecast/quality`, 'forecast/past.js']
  ];
  for (const [owner, name] of renamed) {
    assert.ok(name in owner, name);
    owner[`${name}_renamed`] = owner[name];
    delete owner[name];
  }
  const findings = findingsWith(await typesOf(changed));
  for (const [, name, file] of renamed) {
    const mention = name.startsWith('/') ? 'forecast/quality' : `'${name}'`;
    assert.ok(
      findings.some(x => x.startsWith(file) && x.includes(mention)),
      `${file} should fail on ${name}`
    );
  }
});
