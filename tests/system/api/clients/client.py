"""A league's secretary with Python's own library: a body that is written piece by piece, and names as urlencode writes them."""
import json
import sys
import urllib.parse
import urllib.request

base, account, password = sys.argv[1:]


def ask(method, path, body=None, token=None, kind="application/json"):
    headers = {"Content-Type": kind}
    if token:
        headers["Authorization"] = "Bearer " + token
    pieces = None if body is None else iter([body[:5].encode(), body[5:].encode()])
    request = urllib.request.Request(base + path, pieces, headers, method=method)
    with urllib.request.urlopen(request) as reply:
        return json.load(reply)


token = ask("POST", f"/v1/accounts/{account}/tokens", json.dumps({"password": password}))["token"]
ask("POST", "/v1/leagues/py.1/teams", json.dumps({"name": "Ash"}), token)
query = urllib.parse.urlencode({"name": "Python League A+B 2026/27", "into": "py.1"})
done = ask("POST", "/v1/imports?" + query, "date,home,away\n2026-09-05,Ash,Bay\n", token, "text/csv")
print(json.dumps({"league": done["league_name"], "fixtures": done["fixtures"]}))
