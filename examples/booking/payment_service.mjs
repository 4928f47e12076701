// A payment service to try the example with: node payment_service.mjs [PORT] [KEY]
//
// It keeps its payments in memory, and lists them at GET /payments. A card that begins with "declined" is declined. One
// that begins with "slow" is charged at once, but answered after three seconds, which leaves time to kill a node.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const [port = '8090', secret = 'test-key'] = process.argv.slice(2);

/** By idempotency key. */
const payments = new Map();

async function charge(key, { card, cents }) {
  if (!card || card.startsWith('declined')) return [402];
  if (!payments.has(key))
    payments.set(key, { id: `p${payments.size + 1}`, card, cents: Number(cents), refunded: false, requests: 0 });
  const payment = payments.get(key);
  if (++payment.requests === 1 && card.startsWith('slow')) await setTimeout(3000);
  return [200, { payment: payment.id }];
}

function refund({ payment: id }) {
  const payment = [...payments.values()].find(x => x.id === id);
  if (!payment) return [404];
  payment.refunded = true;
  return [200];
}

async function handle(request) {
  const route = `${request.method} ${request.url}`;
  const key = request.headers['idempotency-key'];
  if (request.headers.authorization !== `Bearer ${secret}`) return [401];
  if (route === 'GET /payments') return [200, [...payments.values()]];
  if (route === 'POST /charges') return key ? charge(key, await json(request)) : [400];
  if (route === 'POST /refunds') return refund(await json(request));
  return [404];
}

const server = createServer(async (request, response) => {
  const [status, body = {}] = await handle(request).catch(() => [400]);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
});
server.listen(Number(port), '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
