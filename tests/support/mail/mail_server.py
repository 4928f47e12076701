"""A mail server on a free port of loopback: what it takes stands in a file, a letter a line.

mail_server.py FILE [--tls CERTIFICATE KEY] [--user NAME PASSWORD]
               [--logins MECHANISM...] [--greeting-delay SECONDS]

The port stands in FILE.port. It refuses receivers that are called refused…, tells those that are
called later… the first time to come again, and of those that are called lost… it takes the first
letter and goes without an answer. While FILE.RCPT or FILE.DATA exists, its lines are the reply to
every RCPT or message.
"""

import argparse
import asyncio
import email
import email.policy
import hmac
import json
import os
import ssl

from aiosmtpd.smtp import SMTP, AuthResult


class Office:
    def __init__(self, file):
        self.file = file
        self.seen = set()

    def is_first(self, kind, address):
        first = address.startswith(kind) and address not in self.seen
        self.seen.add(address) if first else None
        return first

    def forced_reply(self, command):
        try:
            with open(f"{self.file}.{command}", encoding="utf-8") as lines:
                return "\r\n".join(lines.read().splitlines())
        except FileNotFoundError:
            return None

    async def handle_RCPT(self, server, session, envelope, address, options):
        if reply := self.forced_reply("RCPT"):
            return reply
        if address.startswith("refused"):
            return f"550 5.1.1 <{address}> is nobody here"
        if self.is_first("later", address):
            return "451 4.7.1 Come again in a moment"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if reply := self.forced_reply("DATA"):
            return reply
        letter = email.message_from_bytes(envelope.content, policy=email.policy.default)
        part = lambda kind: body.get_content() if (body := letter.get_body((kind,))) else ""
        lines = envelope.content.split(b"\r\n")
        with open(self.file, "a", encoding="utf-8") as out:
            out.write(
                json.dumps(
                    {
                        "from": envelope.mail_from,
                        "to": envelope.rcpt_tos[0],
                        "receivers": len(envelope.rcpt_tos),
                        "encrypted": session.ssl is not None,
                        "user": (session.auth_data or b"").decode(),
                        "headers": {name.lower(): str(value) for name, value in letter.items()},
                        "longest_line": max(map(len, lines)),
                        "text": part("plain"),
                        "html": part("html"),
                    }
                )
                + "\n"
            )
        if self.is_first("lost", envelope.rcpt_tos[0]):
            server.transport.abort()
        return "250 OK"


class Server(SMTP):
    """Offers more login mechanisms than aiosmtpd does, and can delay its greeting."""

    def __init__(self, office, arguments):
        super().__init__(office, **options_of(arguments))
        self.arguments = arguments

    async def push(self, status):
        if isinstance(status, str) and status.startswith("220 mail.test"):
            await asyncio.sleep(self.arguments.greeting_delay)
        await super().push(status)

    async def auth_GSSAPI(self, _, words):
        return AuthResult(success=False, handled=False)

    auth_NTLM = auth_GSSAPI

    async def auth_CRAM__MD5(self, _, words):
        challenge = b"<1@mail.test>"
        login, digest = (await self.challenge_auth(challenge)).split()
        expected = hmac.new(self.arguments.user[1].encode(), challenge, "md5").hexdigest()
        return AuthResult(success=digest.decode() == expected, handled=False, auth_data=login)


def options_of(said):
    mechanisms = {"PLAIN", "LOGIN", "GSSAPI", "NTLM", "CRAM-MD5"}
    out = {"hostname": "mail.test", "auth_exclude_mechanism": mechanisms - set(said.logins)}
    if said.tls:
        out["tls_context"] = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        out["tls_context"].load_cert_chain(*said.tls)
        out["require_starttls"] = True
    if said.user:
        known = [x.encode() for x in said.user]

        def check(server, session, envelope, mechanism, data):
            fits = [data.login, data.password] == known
            return AuthResult(success=fits, handled=False, auth_data=data.login)

        out |= {"authenticator": check, "auth_required": True, "auth_require_tls": bool(said.tls)}
    return out


async def serve(said):
    office = Office(said.file)
    server = await asyncio.get_running_loop().create_server(
        lambda: Server(office, said), "127.0.0.1", 0
    )
    with open(said.file + ".new", "w", encoding="utf-8") as out:
        out.write(str(server.sockets[0].getsockname()[1]))
    os.rename(said.file + ".new", said.file + ".port")
    await server.serve_forever()


parser = argparse.ArgumentParser()
parser.add_argument("file")
parser.add_argument("--tls", nargs=2)
parser.add_argument("--user", nargs=2)
parser.add_argument("--logins", nargs="+", default=["PLAIN", "LOGIN"])
parser.add_argument("--greeting-delay", type=float, default=0)
asyncio.run(serve(parser.parse_args()))
