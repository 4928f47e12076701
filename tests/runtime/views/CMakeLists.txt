# Views: their table, their upkeep on a real node, and the test kit.
touchline_catalogue(notes_messages notes.proto)
touchline_tests(view_tests TESTS kit_views_test row_table_test view_keeper_test view_slots_test LINKS notes_messages touchline_testing)
