// Downloads and loads leagues over HTTP, and reads everything that a server shows of one.
import assert from 'node:assert/strict';

const authorised = (server, who) => (who ? { authorization: `Bearer ${server.tokens[who]}` } : {});

export const requestFile = (server, who, league) =>
  fetch(`${server.base}/v1/leagues/${league}/data`, { headers: authorised(server, who) });

export async function download(server, who, league) {
  const reply = await requestFile(server, who, league);
  const bytes = Buffer.from(await reply.arrayBuffer());
  assert.equal(reply.status, 200, bytes.toString());
  return bytes;
}

/** @returns {Promise<any>} The reply's JSON, with its `status`. */
export async function load(server, who, body, query = '') {
  const options = { method: 'POST', headers: authorised(server, who), body };
  const reply = await fetch(`${server.base}/v1/league-data${query}`, options);
  return { ...(await reply.json()), status: reply.status };
}
