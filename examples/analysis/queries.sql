-- Questions about a league, as views of its events.

-- Each match as it is now. A correction or an undo is a later event, so the last one counts.
CREATE OR REPLACE VIEW matches AS
WITH facts AS (
  SELECT subject, ARRAY[sequence, place] AS step, fact
  FROM events, jsonb_array_elements(coalesce(
    data -> 'facts',
    jsonb_build_array(jsonb_build_object('generated', jsonb_build_object('fixtures', fixtures)))
  )) WITH ORDINALITY AS listed (fact, place)
  WHERE subject LIKE 'fixture-manager/%'
), starts AS (
  -- A season can be removed and created again.
  SELECT subject, max(step) AS start FROM facts WHERE fact ?| ARRAY['generated', 'removed'] GROUP BY subject
), fixtures AS (
  SELECT DISTINCT ON (subject, number) subject, (fixture ->> 'number')::int AS number, step, fixture
  FROM facts JOIN starts USING (subject), jsonb_array_elements(
    coalesce(fact -> 'generated', fact -> 'changed', fact -> 'play_off_round') -> 'fixtures'
  ) AS fixture
  WHERE step >= start
  ORDER BY subject, number, step DESC
), scores AS (
  SELECT DISTINCT ON (subject, number)
    subject, (fact #>> '{result,fixture}')::int AS number, step, fact #> '{result,score}' AS score
  FROM facts
  WHERE fact ? 'result'
  ORDER BY subject, number, step DESC
), latest AS (
  SELECT subject, number, fixture,
    CASE WHEN scores.step > fixtures.step THEN score ELSE fixture -> 'score' END AS score
  FROM fixtures LEFT JOIN scores USING (subject, number)
)
SELECT
  split_part(subject, '/', 2) AS competition,
  split_part(subject, '/', 3) AS season,
  number,
  nullif(fixture ->> 'date', '')::date AS date,
  fixture ->> 'home' AS home,
  fixture ->> 'away' AS away,
  -- Events leave out fields with default values, such as 0 goals.
  CASE WHEN score IS NOT NULL THEN coalesce((score ->> 'home')::int, 0) END AS home_goals,
  CASE WHEN score IS NOT NULL THEN coalesce((score ->> 'away')::int, 0) END AS away_goals,
  score IS NOT NULL AND coalesce(score ->> 'award', 'BY_GOALS') = 'BY_GOALS' AS is_played
FROM latest
WHERE fixture ->> 'state' IS DISTINCT FROM 'REMOVED';

-- Weeks start on Monday. Walkovers do not count.
CREATE OR REPLACE VIEW goals_per_week AS
SELECT date_trunc('week', date)::date AS week, count(*) AS matches, sum(home_goals + away_goals) AS goals
FROM matches
WHERE is_played
GROUP BY week
ORDER BY week;

CREATE OR REPLACE VIEW home_advantage AS
SELECT competition, season,
  count(*) FILTER (WHERE home_goals > away_goals) AS home_wins,
  count(*) FILTER (WHERE home_goals = away_goals) AS draws,
  count(*) FILTER (WHERE home_goals < away_goals) AS away_wins
FROM matches
WHERE is_played
GROUP BY competition, season
ORDER BY competition, season;

CREATE OR REPLACE VIEW changes_per_day AS
SELECT time::date AS day, type, count(*) AS events
FROM events
GROUP BY day, type
ORDER BY day, type;
