#!/usr/bin/python3
"""Keeps a league's events in PostgreSQL, each exactly once. See docs/developer/analysis.md."""

import argparse
import http.client
import json
import logging
import os
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

import psycopg
from psycopg.types.json import Jsonb

PAGE_EVENTS = 1000
WAIT_MS = 10_000
REQUEST_TIMEOUT_S = 60
FIRST_RETRY_S = 0.25
MAX_RETRY_S = 10
RETRIED_STATUSES = {409, 429, 502, 503, 504}
# Any number will do, as long as all consumers of a database use the same one.
CONSUMER_LOCK = 1


class Refused(Exception):
    """The server has answered with an error."""

    def __init__(self, status, text):
        super().__init__(f"the server answered {status}: {text}")
        self.status = status


class Outdated(Exception):
    """The copy no longer matches the server, and must be loaded again."""


class Server:
    """Requests to Touchline's HTTP API, for one subscription."""

    def __init__(self, options, password):
        self.options = options
        self.password = password
        self.token = None

    def send(self, path, body, headers):
        request = urllib.request.Request(
            f"{self.options.server.rstrip('/')}/v1{path}",
            None if body is None else json.dumps(body).encode(),
            {"Content-Type": "application/json", **headers},
        )
        try:
            with urllib.request.urlopen(request, timeout=REQUEST_TIMEOUT_S) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise Refused(error.code, error.read().decode(errors="replace").strip()) from None

    def ask(self, path, body=None):
        """Sends a GET, or a POST if there is a body. Signs in when necessary."""
        if self.token:
            try:
                return self.send(path, body, {"Authorization": f"Bearer {self.token}"})
            except Refused as error:
                if error.status != 401:
                    raise
        account = urllib.parse.quote(self.options.account, safe="")
        self.token = self.send(f"/accounts/{account}/tokens", {"password": self.password}, {})["token"]
        return self.send(path, body, {"Authorization": f"Bearer {self.token}"})

    def ask_subscription(self, action, body=None, **parameters):
        query = urllib.parse.urlencode({"tenant": self.options.league, **parameters})
        return self.ask(f"/subscriptions/{self.options.subscription}/{action}?{query}", body)

    def rewind(self):
        """Only a replay from 0, or a new subscription, gets the history of a restored league."""
        try:
            self.ask_subscription("replay", {"position": 0})
        except Refused as error:
            if error.status != 404:
                raise
            body = {"name": self.options.subscription, "start": "beginning"}
            self.ask(f"/subscriptions?tenant={self.options.league}", body)

    def ask_at_position(self, action, body=None, **parameters):
        try:
            return self.ask_subscription(action, body, **parameters)
        except Refused as error:
            # A restore of the whole cluster has undone the subscription or the position.
            if error.status in (404, 409, 422):
                raise Outdated(error) from None
            raise

    def page_after(self, position, wait_ms):
        page = self.ask_at_position("events", after=position, limit=PAGE_EVENTS, wait_ms=wait_ms)
        if any(event["type"] == "tenant.replaced" for event in page["events"]):
            raise Outdated("the league has been restored")
        if not page["complete"]:
            logging.warning("The league's feed is full, so the events of new entities are missing.")
        return page

    def fixtures_for(self, event):
        """A long fixture list does not fit into its event, so it is read from the season."""
        kind, _, key = event["subject"].partition("/")
        if kind != "fixture-manager" or "facts" in event["data"]:
            return None
        competition, season = key.split("/")
        try:
            return Jsonb(self.ask(f"/leagues/{competition}/seasons/{season}/fixtures")["fixtures"])
        except Refused as error:
            if error.status != 404:
                raise
            return Jsonb([])


def store_page(database, server, page):
    """The events and the position are committed together, so a crash loses and repeats nothing."""
    with database.transaction():
        for event in page["events"]:
            if event["data"].get("deleted"):
                database.execute("DELETE FROM events WHERE subject = %s", [event["subject"]])
            database.execute(
                """INSERT INTO events (id, sequence, type, subject, time, data, fixtures)
                   VALUES (%(id)s, %(sequence)s, %(type)s, %(subject)s, %(time)s, %(data)s, %(fixtures)s)
                   ON CONFLICT (id) DO NOTHING""",
                {**event, "data": Jsonb(event["data"]), "fixtures": server.fixtures_for(event)},
            )
        database.execute("UPDATE progress SET position = %s", [page["position"]])


def load_again(database, server):
    """Replaces all events in one transaction, so that queries never see half a league."""
    # The rewind hides an unread `tenant.replaced`, so a crash from here on must lead back here.
    database.execute("UPDATE progress SET loaded_at = NULL")
    server.rewind()
    with database.transaction():
        database.execute("DELETE FROM events")
        position, lag = 0, None
        while lag != 0:
            page = server.page_after(position, wait_ms=0)
            store_page(database, server, page)
            position, lag = page["position"], page["lag"]
        database.execute("UPDATE progress SET loaded_at = now()")
    logging.info("Loaded the league's events up to position %s.", position)
    return position


def take_step(database, server):
    position, is_fresh = database.execute(
        "SELECT position, loaded_at > now() - %s * interval '1 hour' FROM progress",
        [server.options.reload_hours],
    ).fetchone()
    try:
        if is_fresh:
            page = server.page_after(position, WAIT_MS)
            store_page(database, server, page)
            position = page["position"]
        else:
            position = load_again(database, server)
        # This only keeps the server's lag metric right. The position that counts is in the database.
        server.ask_at_position("acknowledgements", {"position": position})
    except Outdated as why:
        logging.info("The events must be loaded again: %s", why)
        database.execute("UPDATE progress SET loaded_at = NULL")
        time.sleep(FIRST_RETRY_S)


def install_views(database):
    """Replacing a view locks out its readers, so it is done only when the file has changed."""
    text = Path(__file__).with_name("queries.sql").read_text()
    if database.execute("UPDATE progress SET queries = %s WHERE queries <> %s", [text, text]).rowcount:
        # Give up and retry before PostgreSQL, after a second, cancels somebody's query as a deadlock.
        database.execute("SET LOCAL lock_timeout = '100ms'")
        database.execute(text)


def prepare(database, league):
    # A second consumer waits here, and takes over when the first one stops.
    database.execute("SELECT pg_advisory_lock(%s)", [CONSUMER_LOCK])
    with database.transaction():
        database.execute(Path(__file__).with_name("schema.sql").read_text())
        database.execute("INSERT INTO progress (league) VALUES (%s) ON CONFLICT DO NOTHING", [league])
        # A mistyped league can be corrected for as long as nothing has been stored.
        database.execute("UPDATE progress SET league = %s, loaded_at = NULL WHERE position = 0", [league])
        install_views(database)
    (stored,) = database.execute("SELECT league FROM progress").fetchone()
    if stored != league:
        sys.exit(f"This database holds the league {stored}. Use another database for {league}.")


def consume(server):
    delay_s = FIRST_RETRY_S
    while True:
        try:
            with psycopg.connect(server.options.database, autocommit=True) as database:
                prepare(database, server.options.league)
                while True:
                    take_step(database, server)
                    delay_s = FIRST_RETRY_S
        except (Refused, OSError, http.client.HTTPException, psycopg.OperationalError) as error:
            if isinstance(error, Refused) and error.status not in RETRIED_STATUSES:
                sys.exit(f"Stopped, because {error}")
            logging.warning("Retrying in %s s: %s", delay_s, error)
            time.sleep(delay_s)
            delay_s = min(2 * delay_s, MAX_RETRY_S)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--server", required=True, help="the address of the Touchline server")
    parser.add_argument("--league", required=True, help="the league's key, such as en")
    parser.add_argument("--account", required=True, help="the account whose password is in ANALYSIS_PASSWORD")
    parser.add_argument("--database", required=True, help="a PostgreSQL connection string")
    parser.add_argument("--subscription", default="analysis", help="a name that no other database uses")
    parser.add_argument("--reload-hours", type=float, default=24, help="how often to reload, for erasures")
    options = parser.parse_args()
    if "ANALYSIS_PASSWORD" not in os.environ:
        parser.error("set ANALYSIS_PASSWORD to the account's password")
    if not options.server.startswith(("http://", "https://")):
        parser.error("--server must start with http:// or https://")
    if options.reload_hours <= 0:
        parser.error("--reload-hours must be greater than 0")
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
    try:
        consume(Server(options, os.environ["ANALYSIS_PASSWORD"]))
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
