// A server without public reads on the separate leagues that release 0.2.0 stored.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { accountPath, Server } from './privacy_league.mjs';

export { accountPath, password } from './privacy_league.mjs';

const archive = fileURLToPath(new URL('../../data/stored/2c41290-office.tar.xz', import.meta.url));

/**
 * The leagues u14, u16 and pub play the season 2026-27. The first two have teams with the same keys
 * and names. `op` is signed in.
 * @param {import('../front/real_front.mjs').RealFront} front
 */
export async function serveOldLeagues(front) {
  execFileSync('tar', ['-xJf', archive, '-C', front.folder, '--strip-components=1']);
  const config = path.join(front.folder, 'front.conf');
  writeFileSync(config, 'front {\nevents { heartbeat = 200ms }\n}\n');
  await front.start('--config', config);
  const server = new Server(front.base);
  await server.signIn('op');
  return server;
}

/** `by` creates an account, whose holder signs in. */
export async function addAccount(server, by, account, role, more = {}) {
  const body = { account, name: account, role, ...more };
  await server.activate(account, await server.must(by, 'POST', '/v1/accounts', body));
}

/** The holder of a team's own account is invited and signs in. */
export async function claimAccount(server, account) {
  const invited = await server.must('op', 'POST', accountPath(account, '/invitations'), {});
  await server.activate(account, invited);
}
