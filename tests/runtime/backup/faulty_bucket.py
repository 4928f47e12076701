"""A small S3 store on a free loopback port that fails when a test tells it to.

faulty_bucket.py FOLDER [CERTIFICATE KEY]

The objects are files in FOLDER/objects, whatever the bucket and the prefix. The port is written to
FOLDER/port, and each request is appended to FOLDER/requests as a line of JSON. Signatures are not
checked; bucket_test does that with a real store.

FOLDER/faults is a JSON list. The first entry that matches a request decides what happens:

  method, name   the request's method, and a part of the object's name ("" is a listing)
  with           a header that the request has, in lower case
  times          how many requests it applies to; all if left out
  status, code, message, headers   answer with this error
  action         "drop": close without an answer; "cut": close in the middle of the body;
                 "store-and-drop": lose the answer to a PUT; "hang": never answer;
                 "rival": another writer stores the object first; "corrupt": change a byte
                 of the stored object
"""

import base64
import hashlib
import json
import ssl
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, unquote, urlsplit

folder = Path(sys.argv[1])
objects = folder / "objects"
lock = threading.Lock()


def take_fault(method, name, headers):
    faults = json.loads((folder / "faults").read_text())
    for fault in faults:
        wanted = fault.get("name")
        if (
            fault.get("method", method) == method
            and (wanted is None or (wanted in name if wanted else not name))
            and fault.get("with", "host") in headers
            and fault.get("times", 1) > 0
        ):
            if "times" in fault:
                fault["times"] -= 1
                (folder / "faults").write_text(json.dumps(faults))
            return fault
    return {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def error(self, status, code, message=""):
        return status, f"<Error><Code>{code}</Code><Message>{message}</Message></Error>".encode()

    def listing(self, query):
        prefix = parse_qs(query).get("prefix", [""])[0]
        rows = "".join(
            f"<Contents><Key>{prefix}{x.name}</Key><Size>{x.stat().st_size}</Size>"
            f"<ETag>{hashlib.md5(x.read_bytes()).hexdigest()}</ETag></Contents>"
            for x in sorted(objects.iterdir())
        )
        return 200, f"<ListBucketResult>{rows}</ListBucketResult>".encode()

    def get(self, file):
        if not file.exists():
            return self.error(404, "NoSuchKey")
        if "Range" not in self.headers:
            return 200, file.read_bytes()
        first, last = self.headers["Range"].removeprefix("bytes=").split("-")
        if not first:
            return 206, file.read_bytes()[-int(last) :]
        return 206, file.read_bytes()[int(first) : int(last) + 1 if last else None]

    def put(self, file, body):
        digest = base64.b64encode(hashlib.md5(body).digest()).decode()
        if self.headers.get("Content-MD5", digest) != digest:
            return self.error(400, "BadDigest")
        if file.exists() and self.headers.get("If-None-Match") == "*":
            return self.error(412, "PreconditionFailed")
        file.write_bytes(body)
        return 200, b""

    def outcome(self, fault, url, name, body):
        if "status" in fault:
            return self.error(fault["status"], fault.get("code", ""), fault.get("message", ""))
        if fault.get("action") == "rival":
            (objects / name).write_bytes(b"of another writer")
        if not name:
            return self.listing(url.query)
        if self.command == "PUT":
            answer = self.put(objects / name, body)
            if fault.get("action") == "corrupt":
                (objects / name).write_bytes(body[:60] + bytes([body[60] ^ 1]) + body[61:])
            return answer
        if self.command == "DELETE":
            (objects / name).unlink(missing_ok=True)
            return 204, b""
        return self.get(objects / name)

    def serve(self):
        url = urlsplit(self.path)
        name = "" if url.query else unquote(url.path).rsplit("/", 1)[-1]
        length = int(self.headers.get("Content-Length", 0))
        body = self.rfile.read(length)
        headers = {key.lower(): value for key, value in self.headers.items()}
        with lock:
            fault = take_fault(self.command, name, headers)
            action = fault.get("action")
            with open(folder / "requests", "a") as log:
                print(json.dumps({"method": self.command, "name": name, **headers}), file=log)
            if action not in ("drop", "hang") and len(body) == length:
                status, answer = self.outcome(fault, url, name, body)
        if action == "hang":
            threading.Event().wait()
        self.close_connection = action in ("drop", "store-and-drop", "cut") or len(body) < length
        if self.close_connection and action != "cut":
            return
        self.send_response(status)
        for key, value in fault.get("headers", {}).items():
            self.send_header(key, value)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer[: len(answer) // 2] if action == "cut" else answer)

    do_GET = do_PUT = do_DELETE = serve


objects.mkdir()
server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
if len(sys.argv) > 2:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2], sys.argv[3])
    server.socket = context.wrap_socket(server.socket, server_side=True)
(folder / "port").write_text(str(server.server_port))
server.serve_forever()
