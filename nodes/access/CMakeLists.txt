# nodes/access/: the way from a program to a league, in this process or in a cluster elsewhere.
touchline_batch(hot connect_access embedded_access league_access league_event league_session written_records)
touchline_library(access HEADERS actor LEVEL warm
  LINKS touchline_cluster touchline_views)
