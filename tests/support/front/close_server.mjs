/**
 * Stops an HTTP server without waiting for its clients.
 * @param {import('node:http').Server} server
 */
export function closeServer(server) {
  server.close();
  server.closeAllConnections();
}
