// The fields of each operation in /openapi.json, and requests in which one of them is replaced.

/**
 * A field that can hold an ID: text that is not an enumeration, or a whole number.
 * `steps` leads to it, with 0 for the first item of a list.
 * @typedef {{place: 'path' | 'query' | 'body', steps: (string | 0)[], path: string, name: string, isNumber: boolean}} Field
 */

function* leavesOf(document, given, steps, seen = []) {
  if (given.$ref) {
    const schema = document.components.schemas[given.$ref.split('/').at(-1)];
    if (!seen.includes(schema)) yield* leavesOf(document, schema, steps, [...seen, schema]);
  } else if (given.allOf ?? given.oneOf)
    for (const x of given.allOf ?? given.oneOf) yield* leavesOf(document, x, steps, seen);
  else if (given.type === 'array') yield* leavesOf(document, given.items, [...steps, 0], seen);
  else if (given.properties)
    for (const [name, x] of Object.entries(given.properties)) yield* leavesOf(document, x, [...steps, name], seen);
  else if (!given.enum && given.type !== 'boolean' && steps.length > 0)
    yield { steps, isNumber: ['integer', 'number'].includes(given.type) };
}

/** @returns {{name: string, method: string, path: string, isCustom: boolean, isOpen: boolean, fields: Field[]}[]} */
export function operationsIn(document) {
  const fieldsIn = (place, schema, steps) =>
    [...leavesOf(document, schema, steps)].map(x => {
      const names = x.steps.filter(step => step !== 0);
      return { ...x, place, path: names.join('.'), name: names.at(-1) };
    });
  return Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, x]) => ({
      name: x.operationId,
      method: method.toUpperCase(),
      path,
      isCustom: x.tags.includes('front'),
      isOpen: x.security.length === 0,
      fields: [
        ...(x.parameters ?? []).filter(p => p.in !== 'header').flatMap(p => fieldsIn(p.in, p.schema, [p.name])),
        ...fieldsIn('body', x.requestBody?.content['application/json']?.schema ?? {}, [])
      ]
    }))
  );
}

function withValue(within, [step, ...rest], value) {
  if (step === undefined) return value;
  if (step === 0) return [withValue(within?.[0], rest, value), ...(within ?? []).slice(1)];
  return { ...within, [step]: withValue(within?.[step], rest, value) };
}

/** @param {{path: object, query?: object, body?: object}} request */
export const replaced = (request, field, value) => withValue(request, [field.place, ...field.steps], value);

/** The address of a request. */
export function targetOf(operation, request) {
  const path = operation.path.replace(/{(\w+)}/g, (_, name) => encodeURIComponent(request.path[name] ?? '1'));
  const query = new URLSearchParams(request.query).toString();
  return query ? `${path}?${query}` : path;
}

/** The same request as the fields of `touchline send`. */
export function wordsOf(operation, request) {
  const inPath = Object.entries(request.path).filter(([name]) => operation.path.includes(`{${name}}`));
  return [...inPath, ...Object.entries({ ...request.query, ...request.body })].map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`
  );
}
