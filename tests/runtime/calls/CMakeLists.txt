# Calls that wait for an overloaded receiver.
touchline_catalogue(gate_messages gates.proto)
touchline_level(gate_messages cold)
touchline_tests(call_wait_tests TESTS call_waits_test LINKS gate_messages touchline_testing)
