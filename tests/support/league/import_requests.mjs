// Imports over HTTP, and counts the records that a server has written.
import assert from 'node:assert/strict';

/** `query` is a list of [name, value], because names can repeat. */
export async function postImport(server, query, body, type = 'text/csv') {
  const reply = await fetch(`${server.base}/v1/imports?${query.map(x => x.map(encodeURIComponent).join('=')).join('&')}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens.op}`, 'content-type': type },
    body
  });
  return { status: reply.status, body: await reply.json() };
}

/** The sum of all samples of a metric whose line matches. */
export async function metricOf(server, pattern) {
  const lines = (await (await fetch(server.base + '/metrics')).text()).split('\n').filter(x => pattern.test(x));
  assert.notDeepEqual(lines, [], `no metric matches ${pattern}`);
  return lines.reduce((sum, x) => sum + Number(/ (\S+)/.exec(x.replace(/\{.*\}/, ''))[1]), 0);
}

/** Every record moves one entity's last position on, so this changes whenever any of them does. */
export const recordsOf = server => metricOf(server, /^touchline_records_total/);
