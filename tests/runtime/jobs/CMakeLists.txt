# Background jobs, and the rights of a node's own gateway.
touchline_test(job_retries_test SOURCES job_retries_test.cpp LINKS touchline_installed_league touchline_access)

touchline_node_test(failing_jobs_test failing_jobs_test.mjs LABELS cluster)
touchline_node_test(node_jobs_test node_jobs_test.mjs LABELS cluster)
