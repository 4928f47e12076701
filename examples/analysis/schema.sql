-- The tables that consumer.py creates and fills.

CREATE TABLE IF NOT EXISTS events (
  id text PRIMARY KEY,
  -- The position in the subscription, which orders the events of each subject.
  sequence bigint NOT NULL,
  type text NOT NULL,
  subject text NOT NULL,
  time timestamptz NOT NULL,
  data jsonb NOT NULL,
  -- If a season's event was too large to include its facts: all its matches when the event was read.
  fixtures jsonb
);

CREATE INDEX IF NOT EXISTS events_by_subject ON events (subject, sequence);

CREATE TABLE IF NOT EXISTS progress (
  is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
  league text NOT NULL,
  position bigint NOT NULL DEFAULT 0,
  -- When all events were last read from the beginning. Set it to NULL to have that done again.
  loaded_at timestamptz,
  -- The text of queries.sql when it was last run. Set it to '' to have it run at the next start.
  queries text NOT NULL DEFAULT ''
);
