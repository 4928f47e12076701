// A courier and a payment service to try the example with: node services.mjs [PORT]
//
// It acts once for each idempotency key, and prints every request. The courier accepts five requests a second. Requests
// for a parcel whose name begins with "broken" fail.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const [port = '8090'] = process.argv.slice(2);

/** By idempotency key. */
const replies = new Map();
/** When the courier got its requests of the last second. */
let recent = [];

function handle(path, key, { parcel = '' }) {
  if (path === '/courier') {
    const now = performance.now();
    recent = [...recent.filter(time => time > now - 1000), now];
    if (recent.length > 5) return [429, { error: 'At most five requests a second are allowed.' }];
  }
  if (parcel.startsWith('broken')) return [500, { error: 'The label printer has failed.' }];
  if (!replies.has(key)) replies.set(key, path === '/courier' ? { booking: `${parcel}:${replies.size}` } : {});
  return [200, replies.get(key)];
}

const server = createServer(async (request, response) => {
  const body = await json(request).catch(() => undefined);
  const key = request.headers['idempotency-key'];
  const [status, reply = {}] = body && key ? handle(request.url, key, body) : [400];
  console.log(status, request.url, key, JSON.stringify(body));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(reply));
});
server.listen(Number(port), '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
