# examples/analysis, with a real PostgreSQL.
touchline_node_test(analysis_test analysis_test.mjs
  NEEDS /usr/bin/pg_ctlcluster /usr/lib/python3/dist-packages/psycopg LABELS cluster)
