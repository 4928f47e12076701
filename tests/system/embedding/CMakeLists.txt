# Programs that run a node or connect to one, and their tokens.
touchline_tests(embedding_tests
  TESTS embedding_test gateway_actor_test service_token_test
  LINKS touchline_served_cluster touchline_installed_league
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)
