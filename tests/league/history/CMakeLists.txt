# A league's history, and undo.
touchline_tests(history_tests TESTS direct_json_test history_cache_test LINKS touchline_installed_league)
touchline_test(slow_store_test SOURCES slow_store_test.cpp LINKS touchline_installed_league touchline_http_client)

touchline_node_test(stored_history_test stored_history_test.mjs LABELS api)
touchline_node_test(undo_property_test undo_property_test.mjs LABELS api)
touchline_node_test(rulings_test rulings_test.mjs LABELS api)
touchline_node_test(chat_test chat_test.mjs LABELS api)
