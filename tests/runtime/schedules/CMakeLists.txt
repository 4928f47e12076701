# Schedules: expressions, the entity, the test kit and real nodes.
touchline_catalogue(diary_messages diary.proto)
touchline_level(diary_messages cold)
touchline_tests(cron_tests TESTS cron_expression_test cron_schedules_test LINKS diary_messages touchline_testing
  NEEDS diary_program)

add_executable(diary_program diary_program.cpp)
target_link_libraries(diary_program PRIVATE diary_messages touchline_warnings)
touchline_level(diary_program cold)
touchline_node_test(cron_cluster_test cron_cluster_test.mjs NEEDS diary_program LABELS cluster)
