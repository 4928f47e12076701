# nodes/access/: the way from a program to a league, in this process or in a cluster elsewhere.
touchline_library(access HEADERS actor
  LINKS touchline_cluster)
