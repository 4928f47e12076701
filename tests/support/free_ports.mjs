// Ports for the nodes and fronts of tests, taken as tests/support/free_port.hpp takes them.
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

const canListen = port =>
  new Promise(done => {
    const server = createServer();
    server.once('error', () => done(false));
    server.listen(port, '127.0.0.1', () => server.close(() => done(true)));
  });

/** Binds the UDP port of this number until this process ends, unless another test has. */
const mark = port =>
  new Promise(done => {
    const socket = createSocket('udp4').unref();
    socket.once('error', () => socket.close(() => done(false)));
    socket.bind(port, () => done(true));
  });

const takePort = async port => (await mark(port)) && canListen(port);

/**
 * Takes ports in a row that end with `last`, `last` + 1, …. They have five digits and lie below
 * those of outgoing connections and of the stored clusters, unless another range is named.
 */
export async function freePorts(count, last, { from = 13000, to = 23000 } = {}) {
  const decades = (to - from) / 10;
  for (let tried = 0; tried < decades; ++tried) {
    const at = from + ((process.pid + tried) % decades) * 10;
    const ports = Array.from({ length: count }, (_, i) => at + last + i);
    if ((await Promise.all(ports.map(takePort))).every(Boolean)) return ports;
  }
  throw new Error('no ports are free');
}
