// The three-step workflow for Restate. The argument is the port.
import http2 from 'node:http2';
import { installed } from './peer.mjs';

const restate = installed('@restatedev/restate-sdk');

async function run(ctx, value) {
  for (let step = 0; step < 3; ++step) value = await ctx.run('increment', () => value + 1);
  return value;
}

const services = [restate.workflow({ name: 'steps', handlers: { run } })];
http2.createServer(restate.createEndpointHandler({ services })).listen(Number(process.argv[2]), '127.0.0.1');
