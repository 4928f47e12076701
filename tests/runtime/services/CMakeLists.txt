# The short forms: services, `make` and `entity_for`. Their errors are in tests/system/library/services_test.mjs.
touchline_catalogue(desk_messages desk.proto shapes.proto)
touchline_level(desk_messages cold)
touchline_tests(service_tests TESTS entity_for_test make_test service_entries_test LINKS desk_messages touchline_testing)
