# touchline demo --cluster. The sample league of the plain demo is tested in tests/browser/guide/.
touchline_node_test(cluster_demo_test cluster_demo_test.mjs LABELS cluster)

touchline_tests(demo_tests
  TESTS faults_refused_test pace_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  LABELS cluster)
