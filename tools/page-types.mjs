#!/usr/bin/env node
// Writes web/types/api.d.ts from the OpenAPI document of a server that it starts.
//
//   tools/page-types.mjs    uses the program and the test packages that ./test has put in build/
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
process.env.TOUCHLINE_BINARY_DIR ??= path.join(root, 'build');

const { RealFront } = await import('../tests/support/front/real_front.mjs');
const { freePorts } = await import('../tests/support/free_ports.mjs');
const { fetched } = await import('../tests/support/packages.mjs');
const { default: generate, astToString } = await fetched('openapi-typescript/dist/index.mjs');

/**
 * An OpenAPI document, or a part of one.
 * @typedef {Record<string, any>} Description
 */

export const typesFile = path.join(root, 'web/types/api.d.ts');

const heading = `// The API's types. tools/page-types.mjs generates this file from /openapi.json; do not edit it.\n`;

/** @returns {Promise<Description>} */
export async function servedDocument() {
  const front = new RealFront('types');
  try {
    // Only a server that can send email describes the routes for it. This one has nothing to send.
    const config = path.join(front.folder, 'front.conf');
    const [port] = await freePorts(1, 0);
    writeFileSync(
      config,
      `mail {\nserver = "127.0.0.1"\nport = ${port}\nfrom = "a@league.test"\naddress = "https://league.test"\n}\n`
    );
    await front.start('--config', config);
    return await (await fetch(front.base + '/openapi.json')).json();
  } finally {
    await front.stop();
  }
}

/**
 * A schema without its descriptions, in which every field is present. The document marks few fields as required,
 * although replies include empty values.
 * @param {Description} schema
 * @returns {Description}
 */
function simplified(schema) {
  const { type, $ref, enum: values, items, properties, additionalProperties: others, oneOf, anyOf } = schema;
  const fields = properties && Object.entries(properties).map(([name, x]) => [name, simplified(x)]);
  return {
    ...($ref ? { $ref } : { type }),
    ...(values && { enum: values }),
    ...(items && { items: simplified(items) }),
    ...(fields && { properties: Object.fromEntries(fields), required: Object.keys(properties) }),
    ...(type === 'object' && !fields && { additionalProperties: others instanceof Object ? simplified(others) : true }),
    ...((oneOf ?? anyOf) && { oneOf: (oneOf ?? anyOf).map(simplified) })
  };
}

/**
 * One schema that has each operation's request and reply, by a name such as "GET /v1/leagues/{}/teams".
 * @param {Description} document
 */
function routesOf(document) {
  const bodyOf = (/** @type {Description | undefined} */ x) => x?.content?.['application/json']?.schema ?? {};
  const routes = Object.entries(document.paths).flatMap(([address, operations]) =>
    Object.entries(operations).map(([method, { requestBody, responses }]) => {
      const success = Object.entries(responses).find(([status]) => status.startsWith('2'))?.[1];
      const properties = { request: bodyOf(requestBody), reply: bodyOf(success) };
      return [`${method.toUpperCase()} ${address.replaceAll(/\{\w+\}/gu, '{}')}`, { type: 'object', properties }];
    })
  );
  return { type: 'object', properties: Object.fromEntries(routes) };
}

/**
 * The text of api.d.ts: a global namespace with one type for each schema, so that JSDoc can say `Api.Fixture`.
 * @param {Description} document
 */
export async function typesOf(document) {
  const all = Object.entries({ ...document.components.schemas, Routes: routesOf(document) });
  const schemas = Object.fromEntries(all.map(([name, x]) => [name, simplified(x)]));
  const { openapi, info } = document;
  const nodes = await generate(
    { openapi, info, paths: {}, components: { schemas } },
    { silent: true, emptyObjectsUnknown: true }
  );
  const { members } = nodes.find(x => x.name?.text === 'components').members.find(x => x.name.text === 'schemas').type;
  const nameOf = (/** @type {string} */ schema) => schema.replaceAll('.', '_');
  const types = members
    .map(x => `type ${nameOf(x.name.text)} = ${astToString(x.type).trim()};`)
    .join('\n')
    .replaceAll(/components\["schemas"\]\["([^"]+)"\]/gu, (_, name) => nameOf(name))
    .replaceAll(/^ *\/\*\* @enum.*\n/gmu, '')
    .replaceAll(/(?<=[:,] )unknown\b/gu, 'any');
  return `${heading}declare namespace Api {\n${types.replaceAll(/^/gmu, '    ')}\n}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(typesFile, await typesOf(await servedDocument()));
