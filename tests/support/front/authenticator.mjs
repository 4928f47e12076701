// An authenticator app (RFC 6238), written independently of the server's.
import { createHmac } from 'node:crypto';

/**
 * @param {string} key In Base32.
 * @param {number} seconds Since 1970.
 */
export function codeAt(key, seconds = Date.now() / 1000) {
  const bits = [...key].map(x => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(x).toString(2).padStart(5, '0')).join('');
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(seconds / 30)));
  const mac = createHmac('sha1', Buffer.from(bits.match(/.{8}/gu).map(x => parseInt(x, 2))))
    .update(counter)
    .digest();
  return String((mac.readUInt32BE(mac.at(-1) % 16) % 2 ** 31) % 1e6).padStart(6, '0');
}
