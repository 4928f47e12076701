// Reads the emails that the simulator's mail server has accepted.

/** The configuration that sends a server's emails there. */
export const mailServer = { host: 'mail.simulator', port: 25 };

const decodeWords = text =>
  text.replace(/(?:=\?utf-8\?b\?[^?]*\?=\s*)*=\?utf-8\?b\?[^?]*\?=/giu, words =>
    Buffer.concat([...words.matchAll(/\?b\?([^?]*)\?=/giu)].map(x => Buffer.from(x[1], 'base64'))).toString()
  );

/** `text` has one character for each byte. */
function splitPart(text) {
  const end = text.indexOf('\r\n\r\n');
  const headers = {};
  for (const line of text.slice(0, end).split(/\r\n(?![ \t])/u)) {
    const [, name, value] = /^([^:]*):\s*(.*)$/su.exec(line);
    headers[name.toLowerCase()] = decodeWords(Buffer.from(value.replaceAll('\r\n', ''), 'latin1').toString());
  }
  return { headers, body: text.slice(end + 4) };
}

function decodeBody({ headers, body }) {
  const bytes =
    headers['content-transfer-encoding'] === 'quoted-printable'
      ? body.replace(/=(\r\n|[\dA-F]{2})/gu, (_, x) => (x === '\r\n' ? '' : String.fromCharCode(parseInt(x, 16))))
      : body;
  return Buffer.from(bytes, 'latin1').toString().replaceAll('\r\n', '\n');
}

/** In the form of `MailServer.emails()`. */
export function parseEmail(bytes) {
  const whole = splitPart(bytes.toString('latin1'));
  const { 'return-path': from, 'delivered-to': to, ...headers } = whole.headers;
  const boundary = /boundary="?([^";]+)/u.exec(headers['content-type'] ?? '')?.[1];
  const sections = boundary ? `\r\n${whole.body}`.split(`\r\n--${boundary}`).slice(1, -1) : [];
  const parts = boundary ? sections.map(x => splitPart(x.slice(2))) : [whole];
  const content = type => parts.filter(x => x.headers['content-type']?.startsWith(type)).map(decodeBody)[0] ?? '';
  return { from, to, headers, text: content('text/plain'), html: content('text/html') };
}
