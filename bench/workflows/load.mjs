// The load that every system gets.
import assert from 'node:assert/strict';
import http from 'node:http';

const agent = new http.Agent({ keepAlive: true, maxFreeSockets: 4096, timeout: 60000 });

/** Sends JSON to a local port. `fetch` would take several times as much processor time. */
export function post(port, path, body, more = {}) {
  const headers = { 'content-type': 'application/json', ...more };
  return new Promise((resolve, reject) => {
    const request = http.request({ host: '127.0.0.1', port, path, method: 'POST', headers, agent }, response => {
      let text = '';
      response.on('data', x => (text += x));
      response.on('error', reject);
      response.on('end', () =>
        response.statusCode < 300 ? resolve(text) : reject(new Error(`${path}: ${response.statusCode} ${text}`))
      );
    });
    request.on('timeout', () => request.destroy(new Error(`${path} did not answer`)));
    request.on('error', reject).end(JSON.stringify(body));
  }).then(JSON.parse);
}

/** Turns a function that runs one workflow into one that measures, as steps.cpp does. */
export const closedLoop = runWorkflow => async (prefix, clients, seconds) => {
  const latencies = [];
  const began = performance.now();
  let started = 0;
  const client = async () => {
    while (performance.now() - began < seconds * 1000) {
      const value = ++started;
      const at = performance.now();
      assert.equal(await runWorkflow(prefix + value, value), value + 3);
      latencies.push(performance.now() - at);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  const elapsed = (performance.now() - began) / 1000;
  latencies.sort((a, b) => a - b);
  const percentile = share => latencies[Math.floor(latencies.length * share)];
  return { count: latencies.length, seconds: elapsed, median: percentile(0.5), p99: percentile(0.99) };
};
