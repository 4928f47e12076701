// The catalogue's messages and their fields, read from the OpenAPI document.

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {'text' | 'integer' | 'flag' | 'choice' | 'money' | 'group' | 'list'} kind
 * @property {string[]} [choices]
 * @property {string} [visibility] Of a text: who may read it, as the catalogue's option says.
 * @property {Field[]} [fields] Of a group, and of the groups of a list.
 * @property {Field} [item] Of a list.
 */

/**
 * @typedef {object} Operation A message that people send.
 * @property {string} name "table.adjust"
 * @property {string} context
 * @property {string} method
 * @property {string} path
 * @property {string[]} inPath Its fields that stand in the path.
 * @property {Field[]} fields All of them.
 * @property {{role: string, about: string}[]} allow
 */

const referred = (document, schema) =>
  schema?.$ref ? document.components.schemas[schema.$ref.split('/').at(-1)] : schema;

const typeOf = schema => (Array.isArray(schema.type) ? schema.type.at(-1) : schema.type);

/**
 * @param {any} document
 * @param {string} name
 * @param {any} schema
 * @param {number} depth
 * @returns {Field}
 */
function fieldOf(document, name, schema, depth = 0) {
  const whole = referred(document, schema);
  if (whole.enum) return { name, kind: 'choice', choices: whole.enum };
  const type = typeOf(whole);
  if (type === 'boolean') return { name, kind: 'flag' };
  if (type === 'integer' || type === 'number') return { name, kind: 'integer' };
  const visibility = schema['x-visibility'];
  if (type === 'array')
    return {
      name,
      kind: 'list',
      visibility,
      item: fieldOf(document, name, whole.items, depth + 1)
    };
  if (type !== 'object') return { name, kind: 'text', visibility };
  const parts = Object.entries(whole.properties ?? {});
  if (parts.length === 2 && whole.properties.minor_units) return { name, kind: 'money' };
  // Nothing that people fill in is deeper.
  const fields = depth > 3 ? [] : parts.map(([part, inner]) => fieldOf(document, part, inner, depth + 1));
  return { name, kind: 'group', fields };
}

/** @returns {Map<string, Operation>} */
export function operationsOf(document) {
  const out = new Map();
  for (const [path, methods] of Object.entries(document.paths))
    for (const [method, said] of Object.entries(methods)) {
      // Queries change nothing, so they have no form.
      if (!said['x-allow'] || said.tags[0] === 'front') continue;
      const body = said.requestBody?.content['application/json']?.schema;
      const inPath = said.parameters.filter(x => x.in === 'path');
      out.set(said.operationId, {
        name: said.operationId,
        context: said.tags[0],
        method: method.toUpperCase(),
        path,
        inPath: inPath.map(x => x.name),
        fields: [
          ...inPath.map(x => [x.name, x.schema]),
          ...Object.entries(referred(document, body)?.properties ?? {})
        ].map(([name, schema]) => fieldOf(document, name, schema)),
        allow: said['x-allow']
      });
    }
  return out;
}
